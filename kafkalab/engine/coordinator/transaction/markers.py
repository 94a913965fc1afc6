"""Sends transaction markers to partition leaders.

The leader of each partition appends a marker that tells consumers whether the transaction was committed. Leaders may be unavailable or may
change, so requests are retried until every marker is written. Markers for the same broker are batched while a request is in flight.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.transaction.states import TransactionState
from kafkalab.engine.coordinator.transaction.transitions import partitions_of
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import WriteTxnMarkersRequest, WriteTxnMarkersResponse

RETRY_MS: Final = 100
NO_LEADER: Final = -1

LeaderOf = Callable[[TopicPartition], int | None]
"""A function that returns a partition's leader id, ``NO_LEADER`` if the partition is leaderless, or None if it has been deleted."""
Send = Callable[[int, "WriteTxnMarkersRequest.Body", Callable[["WriteTxnMarkersResponse | None"], None]], None]
"""Sends a WriteTxnMarkers request to a broker. The callback receives the response, or None if no response arrived."""

_WRITTEN: Final = frozenset({Errors.NONE, Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT, Errors.UNSUPPORTED_VERSION})
"""Error codes that are treated as success. They mean that either the transaction marker was written or the partition cannot contain
transactional records.
"""
_FENCED: Final = frozenset({Errors.INVALID_PRODUCER_EPOCH, Errors.TRANSACTION_COORDINATOR_FENCED})
"""Errors indicating that a newer coordinator has taken over."""


class _PendingMarkers:
    """A transaction with markers still to be written."""

    __slots__ = ("coordinator_epoch", "is_cancelled", "missing", "transactional_id", "value")

    def __init__(self, transactional_id: str, value: TransactionLogValue, coordinator_epoch: int) -> None:
        self.transactional_id = transactional_id
        self.value = value
        self.coordinator_epoch = coordinator_epoch
        self.missing = set(partitions_of(value))
        self.is_cancelled = False

    def marker(self, partitions: Iterable[TopicPartition]) -> WriteTxnMarkersRequest.Marker.Body:
        by_topic: dict[str, list[int]] = {}
        for tp in sorted(partitions):
            by_topic.setdefault(tp.topic, []).append(tp.partition)
        return {
            "producer_id": self.value.producer_id,
            "producer_epoch": self.value.producer_epoch,
            "transaction_result": self.value.transaction_status == TransactionState.PREPARE_COMMIT,
            "topics": [{"name": name, "partition_indexes": indexes} for name, indexes in by_topic.items()],
            "coordinator_epoch": self.coordinator_epoch,
            "transaction_version": self.value.client_transaction_version,
        }


class MarkerSender:
    """Sends transaction markers, and notifies the coordinator once all markers for a transaction are written."""

    def __init__(self, clock: Clock, *, leader_of: LeaderOf, send: Send, on_written: Callable[[str, TransactionLogValue], None]) -> None:
        self._leader_of = leader_of
        self._send = send
        self._on_written = on_written
        self._endings: dict[str, _PendingMarkers] = {}
        self._queues: dict[int, dict[_PendingMarkers, set[TopicPartition]]] = {}
        """The markers queued for the next request to each broker."""
        self._busy: set[int] = set()
        """The brokers with a request in flight."""
        self._retries: dict[_PendingMarkers, set[TopicPartition]] = {}
        self._timer = Alarm(clock)

    def write(self, transactional_id: str, value: TransactionLogValue, *, coordinator_epoch: int) -> None:
        """Write the markers for a transaction that is in the PrepareCommit or PrepareAbort state."""
        self.cancel(transactional_id)
        ending = self._endings[transactional_id] = _PendingMarkers(transactional_id, value, coordinator_epoch)
        self._enqueue(ending, set(ending.missing))

    def missing(self, transactional_id: str, partitions: frozenset[TopicPartition]) -> Collection[TopicPartition]:
        """Return the partitions in the transaction whose markers have not been written yet."""
        ending = self._endings.get(transactional_id)
        return partitions if ending is None else ending.missing

    def cancel(self, transactional_id: str) -> None:
        """Stop sending markers for a transactional id that has moved to another coordinator."""
        ending = self._endings.pop(transactional_id, None)
        if ending is not None:
            ending.is_cancelled = True

    def close(self) -> None:
        """Stop sending requests."""
        for transactional_id in list(self._endings):
            self.cancel(transactional_id)
        self._timer.cancel()

    def _enqueue(self, ending: _PendingMarkers, partitions: set[TopicPartition]) -> None:
        brokers = set()
        for tp in partitions:
            leader = self._leader_of(tp)
            if leader is None:
                ending.missing.discard(tp)
            elif leader == NO_LEADER:
                self._retry(ending, tp)
            else:
                self._queues.setdefault(leader, {}).setdefault(ending, set()).add(tp)
                brokers.add(leader)
        self._finish(ending)
        for broker_id in sorted(brokers):
            self._flush(broker_id)

    def _flush(self, broker_id: int) -> None:
        if broker_id in self._busy:
            return
        batch = {ending: tps for ending, tps in self._queues.pop(broker_id, {}).items() if not ending.is_cancelled}
        if not batch:
            return
        self._busy.add(broker_id)
        markers = [ending.marker(partitions) for ending, partitions in batch.items()]
        self._send(broker_id, {"markers": markers}, lambda response: self._on_response(broker_id, batch, response))

    def _on_response(
        self, broker_id: int, batch: Mapping[_PendingMarkers, set[TopicPartition]], response: WriteTxnMarkersResponse | None
    ) -> None:
        self._busy.discard(broker_id)
        results: dict[tuple[int, TopicPartition], Errors] = {}
        if response is not None:
            for marker in response.markers:
                for topic in marker.topics:
                    for partition in topic.partitions:
                        place = TopicPartition(topic.name, partition.partition_index)
                        results[marker.producer_id, place] = Errors(partition.error_code)
        for ending, partitions in batch.items():
            for tp in partitions:
                error = results.get((ending.value.producer_id, tp), Errors.REQUEST_TIMED_OUT)
                if error in _WRITTEN:
                    ending.missing.discard(tp)
                elif error in _FENCED:
                    if self._endings.get(ending.transactional_id) is ending:
                        self.cancel(ending.transactional_id)
                else:
                    self._retry(ending, tp)
            self._finish(ending)
        self._flush(broker_id)

    def _finish(self, ending: _PendingMarkers) -> None:
        if not ending.missing and not ending.is_cancelled:
            self.cancel(ending.transactional_id)
            self._on_written(ending.transactional_id, ending.value)

    def _retry(self, ending: _PendingMarkers, tp: TopicPartition) -> None:
        self._retries.setdefault(ending, set()).add(tp)
        if not self._timer.is_set:
            self._timer.set(RETRY_MS, self._retry_all)

    def _retry_all(self) -> None:
        retries, self._retries = self._retries, {}
        for ending, partitions in retries.items():
            if not ending.is_cancelled:
                self._enqueue(ending, partitions)
