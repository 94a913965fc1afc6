"""Reads small pieces of a replica's log for inspection. The node only copies bytes, and the caller decodes them in its own thread."""

from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.log.disk.region import NO_REGIONS
from kafkalab.engine.log.segments.txn_index import AbortedTransaction
from kafkalab.engine.record.batch import iter_headers

if TYPE_CHECKING:
    from kafkalab.engine.log.partition.log import Log


class IndexEntry(NamedTuple):
    """An entry of a segment's offset index."""

    number: int
    relative_offset: int
    position: int


class BatchPlace(NamedTuple):
    """A batch's location on disk, and the offset index entry that was used to find the batch."""

    path: str  # the segment's .log file
    base_offset: int  # the segment's base offset
    position: int
    index_entry: IndexEntry | None  # None if the lookup scans from the start of the segment
    is_active: bool  # whether this is the active segment, whose index stays in memory until the segment rolls


class LogPiece(NamedTuple):
    """Complete batches from one segment, with the log state needed to interpret them."""

    log_start_offset: int
    log_end_offset: int
    high_watermark: int
    is_compacted: bool
    data: bytes = b""  # empty if no batch ends at or after the offset
    place: BatchPlace | None = None  # the location of the first batch
    aborted: tuple[AbortedTransaction, ...] = ()
    open_since: tuple[tuple[int, int], ...] = ()  # (producer id, first offset) of open transactions


def read_piece(log: Log, high_watermark: int, offset: int, max_bytes: int) -> LogPiece:
    """Read the first batch that ends at or after ``offset``, plus as many subsequent batches as fit in ``max_bytes``.

    :raises OSError: if the disk fails.
    :raises ApiError: CORRUPT_MESSAGE if there is no valid batch at the read position.
    """
    piece = LogPiece(log.log_start_offset, log.log_end_offset, high_watermark, log.config.compacted)
    offset = max(offset, log.log_start_offset)
    if offset >= log.log_end_offset or (found := log.find(offset)) is None:
        return piece
    segment, position = found
    data = segment.read(position, segment.size, max_bytes, True, NO_REGIONS)
    assert isinstance(data, bytes), "there are no regions"
    end_offset = max((header.next_offset for _, header in iter_headers(data)), default=offset)
    relative_offset, indexed_position = segment.index.entry_before(offset - segment.base_offset)
    entry = None if relative_offset < 0 else IndexEntry(segment.index.number_of(relative_offset), relative_offset, indexed_position)
    return piece._replace(
        data=data,
        place=BatchPlace(str(segment.path(".log")), segment.base_offset, position, entry, segment.base_offset == log.active_base_offset),
        aborted=tuple(log.aborted_between(offset, end_offset)),
        open_since=tuple((producer_id, first) for first, _, producer_id in log.producer_state.open_transactions()),
    )
