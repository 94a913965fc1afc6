"""Telemetry of replicas: samples of the offsets, segments and outlines of those that have changed."""

from __future__ import annotations

from types import MappingProxyType
from typing import TYPE_CHECKING

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.replica.outlines import ReplicaOutlines
from kafkalab.engine.replica.record_counts import RecordCounts
from kafkalab.engine.telemetry.levels import (
    SEGMENTS_INTERVAL_MS,
    SEGMENTS_TOLD_MAX,
    ReplicaKey,
    ReplicaLevel,
    RetentionFacts,
    SegmentFacts,
    SegmentsKey,
    SegmentsLevel,
    until_sample_ms,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.telemetry.hub import TelemetrySink


class ReplicaLevels:
    """Samples changed partitions. The timer runs only while something has changed."""

    def __init__(self, *, node_id: int, clock: Clock, sink: TelemetrySink, logs: LogManager) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._changed: list[HostedPartition] = []
        self._timer = Alarm(clock)
        self._segments_changed: dict[HostedPartition, None] = {}
        self._segments_timer = Alarm(clock)
        self._counts = RecordCounts()
        self.outlines = ReplicaOutlines(node_id, sink, logs)

    def mark(self, partition: HostedPartition) -> None:
        """Include the partition in the next sample."""
        if partition.is_changed:
            return
        partition.is_changed = True
        self._changed.append(partition)
        if not self._timer.is_set and self._sink.keeps_levels:
            self._timer.set(until_sample_ms(self._clock.now_ms()), self._tell_offsets)

    def _tell_offsets(self) -> None:
        changed, self._changed = self._changed, []
        if not self._segments_timer.is_set and changed:
            self._segments_timer.set(until_sample_ms(self._clock.now_ms(), SEGMENTS_INTERVAL_MS), self._sample_segments)
        for partition in changed:
            partition.is_changed = False
            self._segments_changed[partition] = None
            topic, index = partition.topic_partition
            log = partition.log
            self.outlines.tell_epochs(log)
            self._sink.level(
                ReplicaKey(self._node_id, topic, index),
                ReplicaLevel(
                    is_leader=partition.is_leader,
                    leader_epoch=partition.leader_epoch,
                    log_start_offset=log.log_start_offset,
                    log_end_offset=log.log_end_offset,
                    high_watermark=partition.high_watermark,
                    size_bytes=log.size_bytes,
                    segments=log.segment_count,
                    isr=partition.isr.committed,
                    last_stable_offset=log.last_stable_offset(partition.high_watermark),
                    open_producer_id=log.producer_state.oldest_open_producer,
                ),
            )

    def _sample_segments(self) -> None:
        # Offsets and segments must be of the same time, because the active segment ends at the log end offset.
        self._tell_offsets()
        self._segments_timer.cancel()
        changed, self._segments_changed = self._segments_changed, {}
        self._counts.begin_sample()
        for partition in changed:
            topic, index = partition.topic_partition
            log = partition.log
            empty = self._counts.empty_offsets(log)
            self._sink.level(SegmentsKey(self._node_id, topic, index), segments_level(log, empty))
            self.outlines.tell(log, self._counts.remains(partition.topic_partition))
            if empty is None and self._counts.is_exhausted:
                self.mark(partition)

    def forget(self, partition: HostedPartition) -> None:
        """The replica is deleted or offline."""
        if partition.is_changed:
            self._changed.remove(partition)
        # So that a late call to mark() has no effect.
        partition.is_changed = True
        topic, index = partition.topic_partition
        self._segments_changed.pop(partition, None)
        self._counts.forget(partition.topic_partition)
        self.outlines.forget(partition.topic_partition)
        self._sink.level(ReplicaKey(self._node_id, topic, index), None)
        self._sink.level(SegmentsKey(self._node_id, topic, index), None)

    def close(self) -> None:
        """Cancel the timers."""
        self._timer.cancel()
        self._segments_timer.cancel()


def segments_level(log: Log, empty: Mapping[int, int] | None = MappingProxyType({})) -> SegmentsLevel:
    """A log's newest segments. ``empty`` has the offsets without a record by segment; None if they are not counted."""
    segments = log.segments()
    omitted = max(0, len(segments) - SEGMENTS_TOLD_MAX)
    del segments[:omitted]
    ends = [segment.base_offset for segment in segments[1:]]
    ends.append(log.log_end_offset)
    active = len(segments) - 1
    return SegmentsLevel(
        segments=tuple(
            SegmentFacts(
                one.base_offset, end, one.size_bytes, one.max_timestamp, number == active, empty.get(one.base_offset, 0) if empty else 0
            )
            for number, (one, end) in enumerate(zip(segments, ends, strict=True))
        ),
        omitted=omitted,
        empty_offsets=-1 if empty is None else sum(empty.values()),
        first_dirty_offset=-1 if log.first_dirty_offset is None else log.first_dirty_offset,
        retention=RetentionFacts(
            deletes=log.config.deletes_old_segments,
            retention_ms=log.config.retention_ms,
            retention_bytes=log.config.retention_bytes,
            segment_ms=log.config.max_segment_ms,
            segment_bytes=log.config.segment_bytes,
        ),
    )
