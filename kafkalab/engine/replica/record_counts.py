"""Counts the offsets that compaction removed, so that the UI can show how many records a log holds.

The record count is not stored anywhere, so it is computed from the batch headers in the compacted segments. Each segment is scanned only
once. The scan also finds the earliest delete horizon and collects a limited number of offset gaps.
"""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.compaction.batch_filter import records_data, values_by_record
from kafkalab.engine.record.batch import DELETE_HORIZON_BIT, HEADER_BYTES, BatchHeader
from kafkalab.engine.record.keys import Stretch, iter_stretches
from kafkalab.engine.telemetry.outlines import HOLES_TOLD_MAX

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.log.segments.segment import Segment

BATCHES_PER_SAMPLE_MAX: Final = 5_000
"""The maximum number of batches to read per telemetry sample, across all of a broker's logs. The broker cannot handle requests during these
reads.
"""
_CHUNK_BYTES: Final = 4_096
_DECODED_RECORDS_MAX: Final = 4_096
"""Batches with more records than this are not decoded."""
_RECORDS_PER_HEADER: Final = 4
"""Reading this many records costs about as much as reading one batch header."""


class CompactionGaps(NamedTuple):
    """The offset gaps and delete horizon of a compacted log. See :class:`~kafkalab.engine.telemetry.outlines.OutlineLevel`."""

    holes: tuple[tuple[int, int], ...] = ()
    holes_from: int = 0
    delete_horizon_ms: int = -1


@dataclass(slots=True)
class _Count:
    next_offset: int  # the offset after the last record seen
    end_offset: int = 0
    position: int = 0
    records: int = 0
    has_failed: bool = False
    # the offset gaps, or None if they are unknown or there are too many to list
    holes: list[tuple[int, int]] | None = field(default_factory=list)
    delete_horizon_ms: int = -1

    def note_records(self, first_offset: int, end_offset: int) -> None:
        if self.holes is not None and first_offset > self.next_offset:
            self.holes.append((self.next_offset, first_offset))
            if len(self.holes) > HOLES_TOLD_MAX:
                self.holes = None
        self.next_offset = max(self.next_offset, end_offset)


class RecordCounts:
    """Counts the records that compaction removed from each segment, and caches the results. Only a limited number of batches are counted
    per telemetry sample, so a count may take several samples to finish.
    """

    def __init__(self) -> None:
        # The inner dict is keyed by (segment, size, first offset).
        self._counts: dict[TopicPartition, dict[tuple[Segment, int, int], _Count]] = {}
        self._batches_left = BATCHES_PER_SAMPLE_MAX

    @property
    def is_exhausted(self) -> bool:
        """Whether the maximum number of batches has already been read for the current telemetry sample."""
        return self._batches_left <= 0

    def begin_sample(self) -> None:
        """Start a new telemetry sample. This resets the number of batches that may still be read."""
        self._batches_left = BATCHES_PER_SAMPLE_MAX

    def empty_offsets(self, log: Log) -> dict[int, int] | None:
        """Return how many offsets in each segment no longer have a record, keyed by the segment's base offset. Return None if counting has
        not finished yet.
        """
        known = self._counts.pop(log.topic_partition, {})
        if not log.first_dirty_offset:
            return {}
        counts = self._counts[log.topic_partition] = {}
        segments = log.inactive_segments()
        ends = [*(segment.base_offset for segment in segments), log.active_base_offset][1:]
        empty: dict[int, int] = {}
        start = log.log_start_offset
        for segment, end in zip(segments, ends, strict=True):
            if segment.base_offset < log.first_dirty_offset and end > start:
                key = segment, segment.size, start
                count = counts[key] = known.get(key) or _Count(start)
                count.end_offset = end
                if self._finish(count, segment, start):
                    empty[segment.base_offset] = end - start - count.records
            start = max(start, end)
        return empty if len(empty) == len(counts) else None

    def remains(self, tp: TopicPartition) -> CompactionGaps:
        """Return the offset gaps and the delete horizon that :meth:`empty_offsets` has found so far."""
        counts = self._counts.get(tp)
        if not counts:
            return CompactionGaps()
        holes: list[tuple[int, int]] = []
        holes_from = 0
        for (_, size, _), count in reversed(counts.items()):
            if count.holes is None or count.position + HEADER_BYTES <= size or len(holes) + len(count.holes) >= HOLES_TOLD_MAX:
                holes_from = count.end_offset
                break
            for first, end in reversed([*count.holes, (count.next_offset, count.end_offset)]):
                if first < end:
                    holes.append((first, holes.pop()[1] if holes and holes[-1][0] == end else end))
        horizons = [count.delete_horizon_ms for count in counts.values() if count.delete_horizon_ms >= 0]
        return CompactionGaps(tuple(reversed(holes)), holes_from, min(horizons, default=-1))

    def forget(self, tp: TopicPartition) -> None:
        """Drop a partition's cached counts when telemetry is no longer reported for it."""
        self._counts.pop(tp, None)

    def _finish(self, count: _Count, segment: Segment, start: int) -> bool:
        if count.position + HEADER_BYTES <= segment.size and not count.has_failed and not self.is_exhausted:
            try:
                for position, header in segment.headers(count.position, chunk_bytes=_CHUNK_BYTES):
                    if not header.is_control:
                        count.records += max(0, min(header.record_count, header.next_offset - start))
                    if header.record_count and header.next_offset > start:
                        self._count_batch(count, segment, position, header)
                    count.position = position + header.size_bytes
                    self._batches_left -= 1
                    if self._batches_left <= 0:
                        break
            except OSError, ApiError:
                # Do not report the error here. The next fetch or compaction will hit the same error and report it.
                count.has_failed = True
        return count.position + HEADER_BYTES > segment.size

    def _count_batch(self, count: _Count, segment: Segment, position: int, header: BatchHeader) -> None:
        has_holes = count.holes is not None and header.record_count <= header.last_offset_delta
        is_older = bool(header.attributes & DELETE_HORIZON_BIT) and not 0 <= count.delete_horizon_ms <= header.base_timestamp
        stretches = self._stretches(segment, position, header) if has_holes or is_older else []
        # Use the delete horizon only if the batch still contains a marker or a tombstone. A batch keeps its delete horizon even after its
        # last tombstone is removed.
        if is_older and (header.is_control or not all(all(values_by_record(stretch)) for stretch in stretches)):
            count.delete_horizon_ms = header.base_timestamp
        if not has_holes:
            count.note_records(header.base_offset, header.next_offset)
        elif not stretches:
            count.holes = None
        else:
            for offset in (header.base_offset + delta for stretch in stretches for delta in stretch.offset_deltas):
                count.note_records(offset, offset + 1)

    def _stretches(self, segment: Segment, position: int, header: BatchHeader) -> list[Stretch]:
        if header.record_count > _DECODED_RECORDS_MAX:
            return []
        data, first, end = records_data(segment.file.read(position, header.size_bytes), 0, header)
        self._batches_left -= header.record_count // _RECORDS_PER_HEADER + len(data) // _CHUNK_BYTES
        return list(iter_stretches(data, header.record_count, first, end))
