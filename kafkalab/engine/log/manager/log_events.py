"""Emits the log manager's telemetry events."""

from typing import Any

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.compaction.cleaning_stats import CleaningStats
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.partition.retention import Cause
from kafkalab.engine.log.segments.segment import SegmentInfo
from kafkalab.engine.telemetry.events import LogCompacted, LogRecovered, LogUncleanable, ReplicaFailed, SegmentsDeleted
from kafkalab.engine.telemetry.hub import TelemetrySink


class LogEvents:
    """Emits telemetry events for one broker's logs."""

    def __init__(self, sink: TelemetrySink, clock: Clock, node_id: int) -> None:
        self._sink = sink
        self._clock = clock
        self._node_id = node_id

    def _common_fields(self, tp: TopicPartition) -> dict[str, Any]:
        """Return the fields common to all log events."""
        return {"at_ms": self._clock.wall_ms(), "node_id": self._node_id, "topic": tp.topic, "partition": tp.partition}

    def recovered(self, log: Log, missing_offsets: int = 0) -> None:
        """Emit a recovery event for a log. This is done after an unclean shutdown, or if the log end offset is below the checkpointed
        recovery point.
        """
        about = self._common_fields(log.topic_partition)
        kept = tuple(map(str, log.recovery_kept_files))
        self._sink.emit(
            LogRecovered(
                **about,
                log_end_offset=log.log_end_offset,
                cut_bytes=log.recovery_truncated_bytes,
                kept_files=kept,
                missing_offsets=missing_offsets,
                zeroed_bytes=log.recovery_zeroed_bytes,
            )
        )

    def replica_failed(self, tp: TopicPartition, cause: str) -> None:
        """Report that a replica's files are unusable."""
        self._sink.emit(ReplicaFailed(**self._common_fields(tp), cause=cause))

    def segments_deleted(self, log: Log, cause: Cause, segments: list[SegmentInfo]) -> None:
        """Report that segments were deleted by retention."""
        size_bytes = sum(segment.size_bytes for segment in segments)
        self._sink.emit(
            SegmentsDeleted(
                **self._common_fields(log.topic_partition),
                count=len(segments),
                size_bytes=size_bytes,
                log_start_offset=log.log_start_offset,
                cause=cause.value,
            )
        )

    def compacted(self, log: Log, stats: CleaningStats) -> None:
        """Report a completed compaction."""
        self._sink.emit(
            LogCompacted(
                **self._common_fields(log.topic_partition),
                bytes_before=stats.bytes_before,
                bytes_after=stats.bytes_after,
                records_dropped=stats.records_dropped,
                first_dirty_offset=log.first_dirty_offset or 0,
                duration_ms=stats.duration_ms,
            )
        )

    def uncleanable(self, log: Log, cause: str) -> None:
        """Report that the cleaner marked a log as uncleanable."""
        self._sink.emit(LogUncleanable(**self._common_fields(log.topic_partition), cause=cause))
