"""Counts the offsets that compaction has emptied, so that the window can say how many records a log holds.

No file has that number. It comes from the batch headers of the compacted segments, each of which is read once.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import HEADER_BYTES

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.log.segments.segment import Segment

BATCHES_PER_SAMPLE_MAX: Final = 5_000
"""For all logs of a broker together. The node serves no request while it reads."""
_CHUNK_BYTES: Final = 4_096


@dataclass(slots=True)
class _Count:
    position: int = 0
    records: int = 0
    has_failed: bool = False


class RecordCounts:
    """Keeps the count of each compacted segment, and goes on with unfinished ones in the next sample."""

    def __init__(self) -> None:
        self._counts: dict[TopicPartition, dict[tuple[Segment, int, int], _Count]] = {}  # by segment, its size and its first offset
        self._batches_left = BATCHES_PER_SAMPLE_MAX

    @property
    def is_exhausted(self) -> bool:
        """Whether this sample may read no more."""
        return self._batches_left <= 0

    def begin_sample(self) -> None:
        """Allow more reading."""
        self._batches_left = BATCHES_PER_SAMPLE_MAX

    def empty_offsets(self, log: Log) -> dict[int, int] | None:
        """The offsets without a record, by the base offset of their segment. None while they are not all counted."""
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
                count = counts[key] = known.get(key) or _Count()
                if self._finish(count, segment, start):
                    empty[segment.base_offset] = end - start - count.records
            start = max(start, end)
        return empty if len(empty) == len(counts) else None

    def forget(self, tp: TopicPartition) -> None:
        """The partition is not reported any more."""
        self._counts.pop(tp, None)

    def _finish(self, count: _Count, segment: Segment, start: int) -> bool:
        if count.position + HEADER_BYTES <= segment.size and not count.has_failed and not self.is_exhausted:
            try:
                for position, header in segment.headers(count.position, chunk_bytes=_CHUNK_BYTES):
                    if not header.is_control:
                        count.records += max(0, min(header.record_count, header.next_offset - start))
                    count.position = position + header.size_bytes
                    self._batches_left -= 1
                    if self._batches_left <= 0:
                        break
            except (OSError, ApiError):
                # The next fetch or compaction meets the same fault, and reports it.
                count.has_failed = True
        return count.position + HEADER_BYTES > segment.size
