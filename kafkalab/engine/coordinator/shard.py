"""Coordinator shards. A shard holds the state for one partition of a coordinator's internal topic, and runs on that partition's leader."""

from typing import Final, Protocol

from kafkalab.engine.common.holds import Holds
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.timers import TimerTable
from kafkalab.engine.coordinator.writes import PendingWrites, WritableLog
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue


class ShardContext:
    """Holds a shard's partition state and gives the shard access to the log and the clock."""

    def __init__(
        self, tp: TopicPartition, leader_epoch: int, log: WritableLog, clock: Clock, holds: Holds, *, write_timeout_ms: float
    ) -> None:
        self.topic_partition: Final = tp
        self.leader_epoch = leader_epoch
        """The partition's leader epoch, which also serves as the coordinator epoch."""
        self.is_active = False
        """Whether the log is loaded and requests are accepted."""
        self.awaits_commit = False
        """Whether loading has reached the high watermark and is waiting for the rest of the log to be replicated."""
        self.writes: Final = PendingWrites(tp, log, clock, timeout_ms=write_timeout_ms)
        self.timers: Final = TimerTable(clock, self.writes.write)
        self.holds: Final = holds


class CoordinatorShard(Protocol):
    """The interface that every coordinator shard must implement."""

    @property
    def context(self) -> ShardContext:
        """The context that the shard was created with."""

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        """Apply a committed record. Called during loading and after each write. A shard must not change its persistent state in any other
        way.

        :raises DecodeError: if the record is inconsistent.
        """

    def begin(self, load_ms: float) -> None:
        """Called once the log has been loaded and the shard can accept requests. ``load_ms`` is the time that loading took."""

    def close(self) -> None:
        """Called when this broker loses leadership, after all pending writes have been completed."""
