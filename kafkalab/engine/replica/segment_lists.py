"""Reports each replica's log segments to telemetry.

Telemetry recordings store every reported value in full. To keep recordings small, each sample lists only the newest segments. Older
segments are reported separately and less often.
"""

from bisect import bisect_left
from operator import attrgetter
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.telemetry.levels import (
    SEGMENTS_REPORTED_MAX,
    SEGMENTS_SAMPLED_MAX,
    OlderSegmentsKey,
    OlderSegmentsLevel,
    RetentionFacts,
    SegmentFacts,
    SegmentsKey,
    SegmentsLevel,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.log.segments.segment import SegmentInfo
    from kafkalab.engine.telemetry.hub import TelemetrySink
    from kafkalab.engine.telemetry.storage import SentFetch


class _OlderSegmentsInputs(NamedTuple):
    """The inputs from which an ``OlderSegmentsLevel`` was built."""

    segments: list[SegmentInfo]
    end_offset: int
    empty: Mapping[int, int]


class SegmentLists:
    """Reports log segments to telemetry, and remembers which older segments have already been reported for each replica."""

    def __init__(self, node_id: int, sink: TelemetrySink) -> None:
        self._node_id = node_id
        self._sink = sink
        self._older: dict[TopicPartition, _OlderSegmentsInputs] = {}

    def tell(self, log: Log, empty: Mapping[int, int] | None, last_fetch: SentFetch | None = None) -> None:
        """Report a log's segments to telemetry.

        For each segment, ``empty`` gives the number of offsets that no longer have a record. It is None if these offsets have not been
        counted.
        """
        segments, config = log.segments()[-SEGMENTS_REPORTED_MAX:], log.config
        older = self._report_older(log.topic_partition, segments, empty or {})
        level = SegmentsLevel(
            segments=_segment_details(segments[older:], log.log_end_offset, empty or {}),
            older=older,
            flushed_offset=log.recovery_point,
            recovered_offset=log.recovered_offset,
            deleted=log.recently_deleted,
            last_fetch=last_fetch,
            last_write_ms=_last_write_ms(log),
            omitted=log.segment_count - len(segments),
            empty_offsets=-1 if empty is None else sum(empty.values()),
            first_dirty_offset=-1 if log.first_dirty_offset is None else log.first_dirty_offset,
            retention=RetentionFacts(
                deletes=config.deletes_old_segments,
                retention_ms=config.retention_ms,
                retention_bytes=config.retention_bytes,
                segment_ms=config.max_segment_ms,
                segment_bytes=config.segment_bytes,
            ),
        )
        self._sink.level(SegmentsKey(self._node_id, *log.topic_partition), level)

    def forget(self, tp: TopicPartition) -> None:
        """Stop reporting a replica that is deleted or offline."""
        self._clear_older(tp)
        self._sink.level(SegmentsKey(self._node_id, *tp), None)

    def _report_older(self, tp: TopicPartition, segments: list[SegmentInfo], empty: Mapping[int, int]) -> int:
        """Report the inactive segments to telemetry, unless the previous report is still valid. Return how many entries in ``segments`` are
        covered by the report.
        """
        if len(segments) <= SEGMENTS_SAMPLED_MAX:
            self._clear_older(tp)
            return 0
        if (told := self._older.get(tp)) is not None and told.empty == empty:
            count = bisect_left(segments, told.end_offset, key=attrgetter("base_offset"))
            is_continued = 0 < len(segments) - count <= SEGMENTS_SAMPLED_MAX and segments[count].base_offset == told.end_offset
            if is_continued and segments[:count] == told.segments[-count:]:
                return count
        self._older[tp] = _OlderSegmentsInputs(segments[:-1], segments[-1].base_offset, empty)
        self._sink.level(OlderSegmentsKey(self._node_id, *tp), OlderSegmentsLevel(segments=_segment_details(segments, -1, empty)[:-1]))
        return len(segments) - 1

    def _clear_older(self, tp: TopicPartition) -> None:
        if self._older.pop(tp, None) is not None:
            self._sink.level(OlderSegmentsKey(self._node_id, *tp), None)


def _last_write_ms(log: Log) -> int:
    try:
        return log.last_write_ms()
    except OSError:
        # A failed disk is handled by the next read or write, not by telemetry.
        return -1


def _segment_details(segments: list[SegmentInfo], log_end_offset: int, empty: Mapping[int, int]) -> tuple[SegmentFacts, ...]:
    """Build the telemetry details for each segment. The last segment in the list is treated as active."""
    ends = [*(segment.base_offset for segment in segments[1:]), log_end_offset]
    return tuple(
        SegmentFacts(
            segment.base_offset, end, segment.size_bytes, segment.max_timestamp, segment is segments[-1], empty.get(segment.base_offset, 0)
        )
        for segment, end in zip(segments, ends, strict=True)
    )
