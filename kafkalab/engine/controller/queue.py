"""The controller's operation queue. Operations run one at a time, and each sees the committed results of the previous operation.

An operation computes its records and its response from the committed metadata image. The records are appended to the metadata log as one
batch. Once they are committed and replayed, the response is sent and the next operation starts. The image changes only when records are
replayed, so uncommitted records have no effect. An operation with no records completes immediately.
"""

import logging
from collections import deque
from collections.abc import Callable, Sequence
from functools import partial
from typing import Protocol

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import METADATA_VERSION
from kafkalab.engine.common.time import Clock
from kafkalab.engine.controller.operation import Plan, QueuedOperation
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, MetadataImage
from kafkalab.engine.metadata.record_versions import encode_for
from kafkalab.engine.protocol.metadata_records import MetadataRecord

log = logging.getLogger(__name__)


class MetadataWriter(Protocol):
    """The Raft interface that the queue depends on."""

    def append(self, values: Sequence[bytes], on_commit: Callable[[bool], None]) -> int:
        """Append one batch as the leader and return its last offset. ``on_commit`` is called with False if this node loses leadership
        before the batch is committed.
        """

    @property
    def leader_id(self) -> int:
        """The id of the quorum leader, or -1 if it is unknown."""


class OperationQueue:
    """Runs controller operations against the metadata image and appends their records to the log."""

    def __init__(self, clock: Clock, raft: MetadataWriter, image: MetadataImage, refusal: Callable[[], ApiError]) -> None:
        """``refusal`` is a callback that builds the error for an operation whose records may or may not have been committed."""
        self._clock = clock
        self._raft = raft
        self._image = image
        self._refusal = refusal
        self._waiting: deque[QueuedOperation] = deque()
        # the current operation, while it is being prepared or is waiting for its records to be replayed
        self._pending: QueuedOperation | None = None
        self._draining = False
        self.check: Callable[[Sequence[MetadataRecord]], None] = lambda _records: None
        """A hook that validates an operation's records before they are appended. It rejects them by raising ``ApiError``."""

    def __len__(self) -> int:
        """The number of operations that are waiting or in progress."""
        return len(self._waiting) + (self._pending is not None)

    @property
    def decided(self) -> Plan | None:
        """The :class:`Plan` computed by the operation in progress, which includes the records to write."""
        return None if self._pending is None else self._pending.decided

    def add(self, operation: QueuedOperation) -> None:
        """Queue an operation. It runs immediately if the queue is idle."""
        self._waiting.append(operation)
        self._drain()

    def clear(self) -> list[QueuedOperation]:
        """Remove and return all queued operations. The caller must fail each operation with an error."""
        forgotten = [] if self._pending is None else [self._pending]
        forgotten += self._waiting
        self._pending = None
        self._waiting.clear()
        return forgotten

    def _drain(self) -> None:
        # This method can be called recursively. With a single-node quorum, append() commits synchronously, and sending the response can
        # trigger new requests. Let the loop in the outermost call process those requests.
        if self._draining:
            return
        self._draining = True
        try:
            while self._waiting and self._pending is None:
                self._start(self._waiting.popleft())
        finally:
            self._draining = False

    def _start(self, operation: QueuedOperation) -> None:
        if operation.deadline_ms is not None and self._clock.now_ms() >= operation.deadline_ms:
            operation.refuse(ApiError(Errors.REQUEST_TIMED_OUT, "The request timed out in the controller's queue."))
            return
        if (prepare := operation.prepare) is not None:
            self._pending, operation.prepare = operation, None
            prepare(partial(self._prepared, operation))
            return
        try:
            plan = operation.decided = operation.plan()
            self.check(plan.records)
        except ApiError as refusal:
            operation.refuse(refusal)
            return
        except AssertionError:
            raise
        except Exception:
            log.exception("%s failed", operation.name)
            operation.refuse(ApiError(Errors.UNKNOWN_SERVER_ERROR))
            return
        if not plan.records:
            if plan.on_committed is not None:
                plan.on_committed(self._image.offset)
            operation.respond(plan.response or {})
            return
        self._pending = operation
        try:
            level = self._image.features.get(METADATA_VERSION_FEATURE, METADATA_VERSION)
            operation.last_offset = self._raft.append(
                [encode_for(record, level) for record in plan.records], partial(self._appended, operation)
            )
        except ApiError as refusal:
            # This node has lost leadership, but the notification from Raft has not arrived yet.
            self._pending = None
            operation.refuse(refusal)
            return
        self.complete()

    def _prepared(self, operation: QueuedOperation) -> None:
        if self._pending is operation:
            self._pending = None
            self._waiting.appendleft(operation)
            self._drain()

    def _appended(self, operation: QueuedOperation, committed: bool) -> None:
        # Only a failed commit is handled here. After a successful commit, the response is sent when the records are replayed.
        if not committed and self._pending is operation:
            self._pending = None
            operation.refuse(self._refusal())
            self._drain()

    def complete(self) -> None:
        """Called after the metadata image has changed. Completes the current operation if all its records have been replayed."""
        operation = self._pending
        if operation is None or operation.last_offset is None or self._image.offset < operation.last_offset:
            return
        self._pending = None
        plan = operation.decided
        assert plan is not None, "an operation with records has a plan"
        if plan.on_committed is not None:
            plan.on_committed(operation.last_offset)
        operation.respond(plan.response or {})
        self._drain()
