"""Replica telemetry. This module periodically reports the offsets, segments and log summary of each replica that has changed."""

from typing import TYPE_CHECKING

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.replica.outlines import ReplicaOutlines
from kafkalab.engine.replica.record_counts import RecordCounts
from kafkalab.engine.replica.segment_lists import SegmentLists
from kafkalab.engine.telemetry.levels import SEGMENTS_INTERVAL_MS, ReplicaKey, ReplicaLevel, until_sample_ms

if TYPE_CHECKING:
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.telemetry.hub import TelemetrySink


class ReplicaLevels:
    """Periodically sends telemetry for the partitions that have changed. The timer runs only while there are unreported changes."""

    def __init__(self, *, node_id: int, clock: Clock, sink: TelemetrySink, logs: LogManager) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._changed: list[HostedPartition] = []
        self._timer = Alarm(clock)
        self._segments_changed: dict[HostedPartition, None] = {}
        self._segments_timer = Alarm(clock)
        self._counts = RecordCounts()
        self._segments = SegmentLists(node_id, sink)
        self.outlines = ReplicaOutlines(node_id, sink, logs)

    def mark(self, partition: HostedPartition) -> None:
        """Mark the partition as changed, so that it is included in the next telemetry sample."""
        if partition.is_changed:
            return
        partition.is_changed = True
        self._changed.append(partition)
        if not self._timer.is_set and self._sink.keeps_levels:
            self._timer.set(until_sample_ms(self._clock.now_ms()), self._report_offsets)

    def mark_segments(self, partition: HostedPartition) -> None:
        """Include the partition in the next sample of segments, even if its offsets have not changed."""
        # A partition that is marked as changed either gets there through the next sample of offsets, or is no longer reported.
        if partition.is_changed or not self._sink.keeps_levels:
            return
        self._segments_changed[partition] = None
        if not self._segments_timer.is_set:
            self._segments_timer.set(until_sample_ms(self._clock.now_ms(), SEGMENTS_INTERVAL_MS), self._sample_segments)

    def _report_offsets(self) -> None:
        changed, self._changed = self._changed, []
        for partition in changed:
            partition.is_changed = False
            self.mark_segments(partition)
            topic, index = partition.topic_partition
            log = partition.log
            self.outlines.report_epochs(log)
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
        # Offsets and segments must be sampled together, because the active segment ends at the log end offset.
        self._report_offsets()
        self._segments_timer.cancel()
        changed, self._segments_changed = self._segments_changed, {}
        self._counts.begin_sample()
        for partition in changed:
            log = partition.log
            empty = self._counts.empty_offsets(log)
            self._segments.tell(log, empty, partition.last_fetch)
            self.outlines.tell(log, self._counts.remains(partition.topic_partition))
            if empty is None and self._counts.is_exhausted:
                self.mark(partition)

    def forget(self, partition: HostedPartition) -> None:
        """Stop reporting a replica that is deleted or offline."""
        if partition.is_changed:
            self._changed.remove(partition)
        # Leave is_changed set, so that later calls to mark() for this partition do nothing.
        partition.is_changed = True
        topic, index = partition.topic_partition
        self._segments_changed.pop(partition, None)
        self._counts.forget(partition.topic_partition)
        self.outlines.forget(partition.topic_partition)
        self._sink.level(ReplicaKey(self._node_id, topic, index), None)
        self._segments.forget(partition.topic_partition)

    def close(self) -> None:
        """Cancel the timers."""
        self._timer.cancel()
        self._segments_timer.cancel()
