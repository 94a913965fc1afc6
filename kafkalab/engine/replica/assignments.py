"""Reports this broker's replica-to-directory assignments to the controller (KIP-858).

One request is in flight at a time, and it carries all pending assignments. A request that gets no response is retried, which is safe
because it is idempotent.
"""

import logging
import uuid
from collections.abc import Callable
from itertools import islice
from typing import TYPE_CHECKING, Final, Protocol

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AssignReplicasToDirsRequest, AssignReplicasToDirsResponse
    from kafkalab.engine.replica.controller_sender import ControllerSender

log = logging.getLogger(__name__)

RETRY_BACKOFF_MS: Final = 100.0
REQUEST_TIMEOUT_MS: Final = 10_000.0
ASSIGNMENTS_PER_REQUEST_MAX: Final = 2_250

# The error codes that need no retry. They mean either that the controller recorded the directory assignment, or that the replica is no
# longer assigned to this broker. In the latter case, a metadata update will follow.
_SETTLED: Final = frozenset({Errors.NONE, Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NOT_LEADER_OR_FOLLOWER})

Replica = tuple[uuid.UUID, int]
"""Identifies a replica by its topic id and partition index."""


class DirectoryReports(Protocol):
    """The interface for telling the controller which log directory holds each replica, and which replicas were lost. Implemented by
    :class:`DirectoryAssignments` and its ZooKeeper-mode counterpart.
    """

    def report(self, replica: Replica, directory: uuid.UUID, on_recorded: Callable[[], None] | None = None) -> None: ...

    def forget(self, replica: Replica) -> None: ...

    def close(self) -> None: ...


class _Assignment:
    __slots__ = ("directory", "on_recorded")

    def __init__(self, directory: uuid.UUID, on_recorded: Callable[[], None] | None) -> None:
        self.directory = directory
        self.on_recorded = on_recorded


class DirectoryAssignments:
    """Sends one broker's directory assignments to the controller."""

    def __init__(self, *, node_id: int, clock: Clock, channel: ControllerSender, broker_epoch: Callable[[], int]) -> None:
        self._node_id = node_id
        self._channel = channel
        self._broker_epoch = broker_epoch
        self._waiting: dict[Replica, _Assignment] = {}
        self._in_flight: dict[Replica, _Assignment] = {}
        self._timer = Alarm(clock)
        self._is_closed = False

    def report(self, replica: Replica, directory: uuid.UUID, on_recorded: Callable[[], None] | None = None) -> None:
        """Tell the controller which log directory a replica is in or is moving to. This replaces any earlier directory assignment for the
        replica.

        ``on_recorded`` is called once the controller has recorded the assignment.
        """
        under_way = self._in_flight.get(replica)
        if on_recorded is None and under_way is not None and under_way.directory == directory and replica not in self._waiting:
            return
        self._waiting[replica] = _Assignment(directory, on_recorded)
        if not self._in_flight and not self._timer.is_set:
            self._timer.set(0.0, self._send)

    def forget(self, replica: Replica) -> None:
        """Discard a replica's pending log directory assignment."""
        self._waiting.pop(replica, None)
        self._in_flight.pop(replica, None)

    def close(self) -> None:
        """Stop sending requests, and ignore any later responses."""
        self._is_closed = True
        self._timer.cancel()

    def _send(self) -> None:
        if self._is_closed or not self._waiting:
            return
        batch = dict(islice(self._waiting.items(), ASSIGNMENTS_PER_REQUEST_MAX))
        for replica in batch:
            del self._waiting[replica]
        self._in_flight = batch
        tree: dict[uuid.UUID, dict[uuid.UUID, list[int]]] = {}
        for (topic_id, index), assignment in batch.items():
            tree.setdefault(assignment.directory, {}).setdefault(topic_id, []).append(index)
        body: AssignReplicasToDirsRequest.Body = {
            "broker_id": self._node_id,
            "broker_epoch": self._broker_epoch(),
            "directories": [
                {
                    "id_": directory,
                    "topics": [
                        {"topic_id": topic_id, "partitions": [{"partition_index": index} for index in indexes]}
                        for topic_id, indexes in topics.items()
                    ],
                }
                for directory, topics in tree.items()
            ],
        }
        self._channel.send(ApiKey.ASSIGN_REPLICAS_TO_DIRS, body, self._on_response, timeout_ms=REQUEST_TIMEOUT_MS)

    def _on_response(self, response: AssignReplicasToDirsResponse | None) -> None:
        if self._is_closed:
            return
        batch, self._in_flight = self._in_flight, {}
        recorded: list[_Assignment] = []
        if response is not None and response.error_code == Errors.NONE:
            for directory in response.directories:
                for topic in directory.topics:
                    for answer in topic.partitions:
                        if answer.error_code in _SETTLED and (
                            done := batch.pop((topic.topic_id or ZERO_UUID, answer.partition_index), None)
                        ):
                            recorded.append(done)
        elif response is not None:
            log.info(
                "the controller rejected the log directory assignments of broker %d: %s", self._node_id, Errors.name_of(response.error_code)
            )
        for replica, assignment in batch.items():
            self._waiting.setdefault(replica, assignment)
        for assignment in recorded:
            if assignment.on_recorded is not None:
                assignment.on_recorded()
        if self._waiting and not self._timer.is_set and not self._in_flight:
            self._timer.set(RETRY_BACKOFF_MS if batch else 0.0, self._send)
