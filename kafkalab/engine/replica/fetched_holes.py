"""Finds gaps in a fetched offset range. A gap is a run of offsets for which the consumer receives no records. The ledger needs to know
about the gaps in order to count the delivered records.
"""

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.log.compaction.batch_filter import records_data
from kafkalab.engine.record.batch import BatchHeader
from kafkalab.engine.record.keys import iter_stretches

if TYPE_CHECKING:
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.log.segments.segment import Segment
    from kafkalab.engine.protocol.messages import FetchResponse

STEPS_MAX: Final = 5_000
"""The maximum number of steps that one :class:`HoleFinder` may take. Reading one batch header, 4 records or 4 KiB of data counts as one
step. Each step blocks the node for about two microseconds.
"""
_RECORDS_PER_STEP: Final = 4
_STEP_BYTES: Final = 4_096


class HoleFinder:
    """Finds holes: offsets for which the consumer receives no record.

    Holes are caused by compaction, transaction markers, and aborted records that a read_committed consumer skips.
    """

    def __init__(self) -> None:
        self._steps_left = STEPS_MAX

    def find(
        self, log: Log, start: int, end: int, aborted: Sequence[FetchResponse.AbortedTransaction.Body]
    ) -> list[tuple[int, int]] | None:
        """Return the offset ranges between ``start`` and ``end`` for which the consumer receives no records. The whole range must have just
        been read from a single segment. Return None if the search exceeds :data:`STEPS_MAX`.

        :raises OSError: on a disk failure.
        :raises ApiError: if a batch is corrupt.
        """
        found = log.find(start) if self._steps_left > 0 else None
        if found is None:
            return None
        holes: list[tuple[int, int]] = []
        next_offset = start
        for first, after in self._records(*found, end, aborted):
            if first > next_offset:
                holes.append((next_offset, first))
            next_offset = max(next_offset, after)
        if next_offset < end:
            holes.append((next_offset, end))
        return holes if self._steps_left >= 0 else None

    def _records(
        self, segment: Segment, position: int, end: int, aborted: Sequence[FetchResponse.AbortedTransaction.Body]
    ) -> Iterator[tuple[int, int]]:
        """Yield the (start, end) offsets of each range that contains records."""
        coming = sorted(((transaction["first_offset"], transaction["producer_id"]) for transaction in aborted), reverse=True)
        aborting: set[int] = set()
        for at, header in segment.headers(position, chunk_bytes=_STEP_BYTES):
            if header.base_offset >= end:
                return
            while coming and coming[-1][0] <= header.last_offset:
                aborting.add(coming.pop()[1])
            self._steps_left -= 1
            if header.is_control:
                aborting.discard(header.producer_id)
            elif header.record_count and not (header.is_transactional and header.producer_id in aborting):
                yield from self._batch_ranges(segment, at, header)
            if self._steps_left < 0:
                return

    def _batch_ranges(self, segment: Segment, position: int, header: BatchHeader) -> Iterator[tuple[int, int]]:
        if header.record_count > header.last_offset_delta:
            yield header.base_offset, header.next_offset
            return
        self._steps_left -= header.record_count // _RECORDS_PER_STEP + header.size_bytes // _STEP_BYTES
        if self._steps_left >= 0:
            data, first, end = records_data(segment.file.read(position, header.size_bytes), 0, header)
            for stretch in iter_stretches(data, header.record_count, first, end):
                yield from ((header.base_offset + delta, header.base_offset + delta + 1) for delta in stretch.offset_deltas)
