"""Detects partitions whose high watermark is stuck or advancing slowly. Producers that use acks=all have to wait on these partitions.

The check only compares the leader's log end offset with its high watermark, so it detects a stall regardless of the cause.
"""

from collections.abc import Mapping
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import ReplicaLevel
from kafkalab.ui.model.core.entities import Node, Partition

STALLED_AFTER_MS: Final = 2_000.0
"""A partition is considered stalled if it has uncommitted records and its high watermark has not advanced for this long. Records are
normally committed within a few milliseconds.
"""
SLOW_COMMIT_MS: Final = 500.0
"""A commit that takes at least this long is flagged as slow, even though the write succeeds."""
SLOW_SHOWN_MS: Final = 5_000.0
"""How long a slow commit stays flagged, unless another commit follows."""


class Commits:
    """Watches the leaders' high watermarks."""

    def __init__(self) -> None:
        self._uncommitted: dict[TopicPartition, Partition] = {}
        self._slow: dict[TopicPartition, Partition] = {}
        self._batch_ms = 0.0
        self._unseen_ms = 0.0

    def start_batch(self, now_ms: float) -> None:
        """Note that gauges have arrived. After a long gap, as in a resting window, a commit may have finished at the start of the gap."""
        gap_ms = now_ms - self._batch_ms
        self._unseen_ms = gap_ms if gap_ms >= SLOW_COMMIT_MS else 0.0
        self._batch_ms = now_ms

    def update(self, partition: Partition, moved: bool, level: ReplicaLevel, now_ms: float) -> None:
        """Apply the offsets reported by a partition leader. ``moved`` is True if the high watermark changed."""
        tp = partition.topic_partition
        if 0 <= partition.awaited_offset <= level.high_watermark:
            took_ms = now_ms - partition.awaited_since_ms
            partition.slow_commit_ms = took_ms if took_ms - self._unseen_ms >= SLOW_COMMIT_MS else 0.0
            if partition.slow_commit_ms:
                self._slow[tp], partition.slow_commit_at_ms = partition, now_ms
            partition.awaited_offset = -1
        if level.high_watermark >= level.log_end_offset:
            partition.uncommitted_since_ms = -1.0
            self._uncommitted.pop(tp, None)
            return
        if partition.awaited_offset < 0:
            partition.awaited_offset, partition.awaited_since_ms = level.log_end_offset, now_ms
        if partition.uncommitted_since_ms < 0 or moved:
            partition.uncommitted_since_ms = now_ms
            self._uncommitted[tp] = partition

    def stalled(self, nodes: Mapping[int, Node], now_ms: float) -> dict[TopicPartition, Partition]:
        """Return the partitions that have uncommitted records and whose high watermark has not advanced for ``STALLED_AFTER_MS``."""
        for tp, partition in list(self._slow.items()):
            if now_ms - partition.slow_commit_at_ms > SLOW_SHOWN_MS:
                del self._slow[tp]
                partition.slow_commit_ms = 0.0
        found = {}
        for tp, partition in self._uncommitted.items():
            leader = nodes.get(partition.leader)
            if leader is None:
                continue
            # Measure the stall up to the leader's last telemetry report, not up to the current time. Reports can be late on a busy machine,
            # so the leader may have committed all records since then.
            watched_ms = leader.reported_at_ms - max(partition.uncommitted_since_ms, leader.reports_since_ms)
            if watched_ms >= STALLED_AFTER_MS:
                found[tp] = partition
        return found

    def forget(self, tp: TopicPartition) -> None:
        """Stop tracking a deleted partition."""
        self._uncommitted.pop(tp, None)
        self._slow.pop(tp, None)
