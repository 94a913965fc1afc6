"""Tracks the transactions that coordinators report. Also tracks the partitions where those transactions are blocking the last stable
offset.

A READ_COMMITTED consumer reads up to the last stable offset, which is the first offset of the oldest open transaction. A single producer
that never commits therefore blocks all READ_COMMITTED consumers of the partition.
"""

from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import ReplicaLevel, TransactionKey, TransactionLevel
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Partition, Transaction

HELD_LONG_MS: Final = 2_000
"""A partition is flagged if an open transaction holds back its last stable offset for longer than this. Most transactions take a few
milliseconds.
"""


class Transactions:
    """All transactional ids, and the partitions with an open transaction."""

    def __init__(self) -> None:
        self.by_id: dict[str, Transaction] = {}
        self._ids: dict[int, str] = {}  # maps producer id to transactional id
        self._held: dict[TopicPartition, Partition] = {}

    def of_producer(self, producer_id: int) -> Transaction | None:
        """Return the transaction for a producer id, or None if no coordinator reports it."""
        return self.by_id.get(self._ids.get(producer_id, ""))

    def held_by(self, transaction: Transaction) -> list[Partition]:
        """Return the partitions whose last stable offset is blocked by this transaction, sorted by name."""
        held = [partition for partition in self._held.values() if partition.open_producer_id == transaction.producer_id]
        return sorted(held, key=lambda partition: partition.topic_partition)

    def apply_levels(self, levels: LevelChanges, change: ChangeSet) -> None:
        """Apply state updates from the transaction coordinators."""
        for key, level in levels.of(TransactionKey):
            change.parts.add(Part.TRANSACTIONS)
            known = self.by_id.get(key.transactional_id)
            if known is not None:
                self._ids.pop(known.producer_id, None)
            if level is None:
                self.by_id.pop(key.transactional_id, None)
            else:
                self.by_id[key.transactional_id] = _entity(key.transactional_id, level)
                self._ids[level.producer_id] = key.transactional_id

    def stable_offset_reported(self, partition: Partition, level: ReplicaLevel, now_ms: float, change: ChangeSet) -> None:
        """Apply the last stable offset reported by a partition leader."""
        is_held = level.open_producer_id >= 0 and level.last_stable_offset < level.high_watermark
        if is_held and (level.open_producer_id, level.last_stable_offset) != (partition.open_producer_id, partition.last_stable_offset):
            partition.held_since_ms = now_ms
            self._mark(partition, False, change)
        partition.last_stable_offset = level.last_stable_offset
        partition.open_producer_id = level.open_producer_id if is_held else -1
        if is_held:
            self._held[partition.topic_partition] = partition
            change.parts.add(Part.TRANSACTIONS)
        elif self._held.pop(partition.topic_partition, None) is not None:
            self._mark(partition, False, change)
            change.parts.add(Part.TRANSACTIONS)

    def sample(self, now_ms: float, change: ChangeSet) -> None:
        """Flag the partitions that a transaction has blocked for more than ``HELD_LONG_MS``."""
        for partition in self._held.values():
            self._mark(partition, now_ms - partition.held_since_ms >= HELD_LONG_MS, change)

    def forget_topic(self, topic: str) -> None:
        """Drop the state of a deleted topic."""
        for tp in [tp for tp in self._held if tp.topic == topic]:
            del self._held[tp]

    def _mark(self, partition: Partition, is_held_long: bool, change: ChangeSet) -> None:
        if partition.is_held_long != is_held_long:
            partition.is_held_long = is_held_long
            change.touch_partition(partition.topic_partition)


def _entity(transactional_id: str, level: TransactionLevel) -> Transaction:
    return Transaction(
        transactional_id=transactional_id,
        state=level.state,
        producer_id=level.producer_id,
        producer_epoch=level.producer_epoch,
        partitions=tuple(TopicPartition(*place) for place in level.partitions),
        timeout_ms=level.timeout_ms,
        started_ms=level.started_ms,
        changed_ms=level.changed_ms,
        coordinator_id=level.coordinator_id,
    )
