"""Delayed produce requests (acks=all), which wait until their records are committed.

Each partition in a request is tracked separately. A partition completes when its high watermark passes the appended records, or when this
broker loses leadership. A timer enforces the request's deadline. Each request gets exactly one response.
"""

from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    import uuid

    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.common.time import Timer
    from kafkalab.engine.log.partition.log import AppendInfo


class NamedPartition(Protocol):
    """The partition attributes needed by the ledger, which tracks what happens to each produced record."""

    topic_id: uuid.UUID
    topic_partition: TopicPartition


type StoredBatch = tuple[NamedPartition, int, int, AppendInfo, bytes, float]
"""An appended client batch: (partition, leader epoch, acks, offsets, original bytes, monotonic time). A plain tuple is used for speed."""


@dataclass(slots=True, eq=False)
class ProduceResult:
    """The result for one partition in a produce request."""

    error: int = 0
    base_offset: int = -1
    append_time_ms: int = -1
    """The log append time, or -1 if the records keep the producer's timestamps."""
    log_start_offset: int = -1
    batch: StoredBatch | None = None
    """The appended batch. The ledger uses it to track what happens to the records. This field remains set even if an error occurs after the
    append.
    """
    message: str | None = None
    record_errors: Sequence[tuple[int, str]] = ()
    """An (index within the batch, error message) pair for each invalid record."""
    required_offset: int = -1
    """The offset that the high watermark must reach before an acks=all write is acknowledged."""
    operation: DelayedProduce | None = None
    """The delayed produce request waiting on this partition, or None if there is no such request."""


class DelayedProduce:
    """A delayed acks=all produce request, which completes once every partition has a result."""

    __slots__ = ("application", "client_id", "is_internal", "remaining", "respond", "results", "timer")

    def __init__(
        self,
        results: list[ProduceResult],
        remaining: int,
        respond: Callable[[list[ProduceResult]], None],
        client_id: str | None,
        application: str = "",
    ) -> None:
        self.results = results
        self.remaining = remaining
        self.respond = respond
        self.client_id = client_id
        self.application = application
        self.is_internal = client_id is None
        """Whether this is an internal write by a coordinator. An internal write succeeds as soon as it is committed, even if the ISR has
        since dropped below its minimum size.
        """
        self.timer: Timer | None = None

    def settle(self, result: ProduceResult, error: int, message: str | None = None) -> None:
        """Set the outcome for one partition. Send the Produce response once all partitions have an outcome."""
        result.operation = None
        if error:
            result.error = error
            result.message = message
        self.remaining -= 1
        if self.remaining == 0:
            if self.timer is not None:
                self.timer.cancel()
                self.timer = None
            self.respond(self.results)

    def expire(self) -> None:
        """Set a timeout error for each partition that is still waiting. The records may still be committed after the timeout."""
        self.timer = None
        if self.remaining == 0:
            return
        for result in self.results:
            if result.operation is self:
                result.operation = None
                result.error = Errors.REQUEST_TIMED_OUT
        self.remaining = 0
        self.respond(self.results)


class ProduceWaiters:
    """The acks=all writes that are waiting for one partition's high watermark to advance. They are sorted by the offset that the high
    watermark must reach.
    """

    __slots__ = ("results",)

    def __init__(self) -> None:
        self.results: deque[ProduceResult] = deque()
        """One entry per waiting acks=all write. Writes that have timed out may remain at the front of the queue."""

    def add(self, result: ProduceResult) -> None:
        """Queue an acks=all write until the high watermark reaches its ``required_offset``."""
        results = self.results
        if results and results[-1].required_offset > result.required_offset:
            # A write can occasionally be queued out of offset order. This happens when a producer retries a batch that has been appended
            # but not yet committed.
            self.results = deque(sorted([*results, result], key=lambda pending: pending.required_offset))
        else:
            while results and results[0].operation is None:
                results.popleft()
            results.append(result)

    def pop_committed(self, high_watermark: int) -> ProduceResult | None:
        """Remove and return the first waiting acks=all write whose records are committed.

        Writes are removed one at a time, because a response callback may append and commit more records.
        """
        results = self.results
        while results and (results[0].required_offset <= high_watermark or results[0].operation is None):
            result = results.popleft()
            if result.operation is not None:
                return result
        return None

    def fail(self, error: Errors) -> None:
        """Fail all of this partition's waiting acks=all writes with the given error."""
        results, self.results = self.results, deque()
        for result in results:
            if result.operation is not None:
                result.operation.settle(result, error)
