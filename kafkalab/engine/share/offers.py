"""Finds the next record batches to deliver from a share-partition. Batches are always sent whole, and the client skips any records that it
has not acquired.
"""

from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.record.batch import HEADER_BYTES, BatchHeader, iter_headers

if TYPE_CHECKING:
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.share.partition import SharePartition


class RecordOffer(NamedTuple):
    """The records that are available to a share consumer, from offset ``first`` (inclusive) to ``end`` (exclusive). They have been read
    from the log but not yet acquired.
    """

    first: int
    end: int
    records: bytes | FileRegion
    has_more: bool  # whether the log has more records to read
    boundaries: list[int]  # where the records that have never been delivered are split into ranges


def find_offer(
    share: SharePartition, max_records: int, max_bytes: int, *, is_exact: bool, batch_size: int, min_one: bool, region_from: int
) -> RecordOffer | None:
    """Read the next records to deliver from a share-partition, or return None if there are none. The log is read in the same way as for a
    regular Fetch request.

    :param is_exact: enforce ``max_records`` even in the middle of a batch (KIP-1206).
    :raises ApiError, OSError, StorageError: if the log cannot be read.
    """
    log, bound = share.partition.log, share.partition.high_watermark
    if share.settings.reads_committed:
        bound = log.last_stable_offset(bound)
    share.follow_log_start()
    while (plan := share.window.plan(max_records, bound, share.settings)) is not None:
        first, end, end_max = plan
        head = _batch_from(log, first)
        if head is None or head.base_offset > first:
            share.skip(first, bound if head is None else min(bound, head.base_offset))
            continue
        tail = head if end <= head.next_offset else _batch_from(log, end - 1)
        read_end = min(bound, tail.next_offset) if tail is not None and tail.base_offset < end else end
        records = log.read_chunk(first, max_bytes, max_offset=read_end, min_one=min_one, region_from=region_from)
        if not records:
            return None
        read_end = log.end_of_read(first, records)
        end = min(read_end, end if is_exact else end_max)
        if share.settings.reads_committed:
            _skip_aborted(share, first, read_end, records)
        if share.window.count_available(first, end):
            boundaries = [] if is_exact else _batch_boundaries(log, max(first, share.window.end_offset), end, batch_size)
            return RecordOffer(first, end, records, read_end < bound, boundaries)
    return None


def _batch_boundaries(log: Log, first: int, end: int, batch_size: int) -> list[int]:
    """Return the offsets at which to split a range so that each part but the last has whole batches and at least ``batch_size`` offsets.

    :raises OSError, StorageError: if the log cannot be read.
    """
    boundaries: list[int] = []
    offset = first + max(1, batch_size)
    while offset < end and (batch := _batch_from(log, offset)) is not None and batch.base_offset < end:
        if batch.base_offset < offset:
            offset = batch.next_offset
        else:
            boundaries.append(batch.base_offset)
            offset = batch.base_offset + max(1, batch_size)
    return boundaries


def _batch_from(log: Log, offset: int) -> BatchHeader | None:
    """Return the header of the first batch that ends at or after ``offset``."""
    found = log.find(offset)
    return None if found is None else next((header for _, header in found[0].headers(found[1], chunk_bytes=HEADER_BYTES)), None)


def _skip_aborted(share: SharePartition, first: int, end: int, records: bytes | FileRegion) -> None:
    """Skip the records of aborted transactions.

    Share consumers do not receive a list of aborted transactions, so the leader has to filter these records out.
    """
    by_producer: dict[int, list[range]] = {}
    for aborted in share.partition.log.aborted_between(first, end):
        by_producer.setdefault(aborted.producer_id, []).append(range(aborted.first_offset, aborted.last_offset + 1))
    if by_producer:
        for _, header in iter_headers(records.read() if isinstance(records, FileRegion) else records):
            if header.is_transactional and any(header.base_offset in offsets for offsets in by_producer.get(header.producer_id, ())):
                share.skip(max(first, header.base_offset), header.next_offset)
