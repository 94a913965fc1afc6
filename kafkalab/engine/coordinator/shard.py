"""A shard: the state that belongs to one partition of a coordinator's topic, on the leader of that partition."""

from __future__ import annotations

from typing import Final, Protocol

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.timers import TimerTable
from kafkalab.engine.coordinator.writes import PendingWrites, WritableLog
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue


class ShardContext:
    """What a shard knows of its partition, and its access to the log and the clock."""

    def __init__(self, tp: TopicPartition, leader_epoch: int, log: WritableLog, clock: Clock, *, write_timeout_ms: float) -> None:
        self.topic_partition: Final = tp
        self.leader_epoch = leader_epoch
        """Also the epoch of the coordinator."""
        self.is_active = False
        """Whether the log is loaded and requests are accepted."""
        self.awaits_commit = False
        """Whether the log is loaded up to the high watermark, and the rest waits for other replicas."""
        self.writes: Final = PendingWrites(tp, log, clock, timeout_ms=write_timeout_ms)
        self.timers: Final = TimerTable(clock, self.writes.write)


class CoordinatorShard(Protocol):
    """What the runtime expects of a shard."""

    @property
    def context(self) -> ShardContext:
        """The context that the shard was made with."""

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        """Apply a committed record: while the log is loaded, and after each write. Nothing else changes the state that
        the next coordinator will have.

        :raises DecodeError: when the record contradicts itself.
        """

    def begin(self, load_ms: float) -> None:
        """The log is loaded, which took ``load_ms``: requests may come from now on."""

    def close(self) -> None:
        """This broker is no longer the leader. All pending writes have been answered."""
