"""A log segment: a file of record batches starting at a base offset, plus its indexes.

Followers and most consumers read the newest batches. The active segment therefore keeps their positions in memory and can locate them
without reading the file. Older batches are located through the sparse index and a short scan of batch headers.
"""

import os
from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from itertools import chain, islice
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.log.disk.storage import DataFile, Storage
from kafkalab.engine.log.segments.index import OffsetIndex, TimeIndex
from kafkalab.engine.log.segments.txn_index import AbortedTransaction, CorruptTransactionIndex, TransactionIndex, encode_entry
from kafkalab.engine.record.batch import HEADER_BYTES, MAGIC, BatchHeader, iter_headers, read_header

RECENT_BATCHES_MAX: Final = 256
"""The number of recent batches whose positions are kept in memory."""
RELATIVE_OFFSET_MAX: Final = 2**31 - 1
"""Index entries store relative offsets as 32-bit integers."""
REPAIR_INTERVAL_BYTES: Final = 4096
_SEARCH_BYTES: Final = 16 * 1024
"""The number of bytes to read at a time when scanning the log between two index entries. By default, there is an index entry every 4
KiB.
"""
_SCAN_BYTES: Final = 1024 * 1024
"""The number of bytes to read at a time when scanning a whole segment."""

LOG_SUFFIX: Final = ".log"
INDEX_SUFFIX: Final = ".index"
TIME_INDEX_SUFFIX: Final = ".timeindex"
TRANSACTION_INDEX_SUFFIX: Final = ".txnindex"
SNAPSHOT_SUFFIX: Final = ".snapshot"
SEGMENT_SUFFIXES: Final = (LOG_SUFFIX, INDEX_SUFFIX, TIME_INDEX_SUFFIX, TRANSACTION_INDEX_SUFFIX)
CLEANED_SUFFIX: Final = ".cleaned"
SWAP_SUFFIX: Final = ".swap"
DELETED_SUFFIX: Final = ".deleted"


def segment_file_name(offset: int, suffix: str) -> str:
    return f"{offset:020d}{suffix}"


class SegmentInfo(NamedTuple):
    """The segment properties that the log exposes to other components."""

    base_offset: int
    size_bytes: int
    max_timestamp: int


class Segment:
    """Stores record batches starting at ``base_offset``. The log validates the batch order before appending."""

    __slots__ = (
        "_index",
        "_lasts",
        "_max_timestamp",
        "_max_timestamp_offset",
        "_recent_from",
        "_starts",
        "_storage",
        "_time_index",
        "_transactions",
        "_transactions_unsynced",
        "base_offset",
        "bytes_since_index",
        "created_ms",
        "directory",
        "file",
        "first_timestamp",
        "indexes_dirty",
        "indexes_unsynced",
        "is_reserved",
        "size",
        "suffix",
        "unsynced",
    )

    def __init__(self, storage: Storage, directory: Path, base_offset: int, *, size: int, created_ms: int, suffix: str = "") -> None:
        self.base_offset = base_offset
        self.directory = directory
        # The file name suffix used while the segment is not part of the log: .cleaned, .swap or .deleted.
        self.suffix = suffix
        self.size = size
        self.created_ms = created_ms
        # The path must be formatted exactly as pathlib would format it, because storage backends look up files by path.
        self.file = storage.open(f"{directory}{os.sep}{segment_file_name(base_offset, LOG_SUFFIX)}{suffix}")
        self.bytes_since_index = 0
        self.first_timestamp = -1
        # Whether the in-memory indexes have changes that have not been written to the index files.
        self.indexes_dirty = size == 0
        # Whether the index files still need an fsync. After a power failure, a partially written file could look like a valid index.
        self.indexes_unsynced = False
        self.unsynced = False
        self.is_reserved = False
        self._storage = storage
        self._index: OffsetIndex | None = OffsetIndex() if size == 0 else None
        self._time_index: TimeIndex | None = TimeIndex() if size == 0 else None
        self._transactions: TransactionIndex | None = TransactionIndex() if size == 0 else None
        self._transactions_unsynced = False
        self._max_timestamp = -1
        self._max_timestamp_offset = base_offset
        # The last offset and file position of each recent batch. These arrays cover the offsets from _recent_from onwards.
        self._lasts = array("q")
        self._starts = array("q")
        self._recent_from = base_offset if size == 0 else RELATIVE_OFFSET_MAX + base_offset + 1

    # --- properties --------------------------------------------------------------------------

    @property
    def index(self) -> OffsetIndex:
        index = self._index
        if index is None:
            # Reload the index without fully validating it, because it was valid when it was evicted from memory. If the file is missing,
            # use an empty index, so that searches scan from the start of the segment.
            index = self._index = self._load_index(is_trusted=True) or OffsetIndex()
        return index

    @property
    def time_index(self) -> TimeIndex:
        index = self._time_index
        if index is None:
            index = self._time_index = self._load_time_index(is_trusted=True) or TimeIndex()
        return index

    def evict_indexes(self) -> None:
        """Evict the indexes from memory, unless they have changes that have not been written to disk. They are reloaded on the next
        search.
        """
        if not self.indexes_dirty and self.max_timestamp >= 0:
            self._index = self._time_index = None

    @property
    def transactions(self) -> TransactionIndex:
        """The index of aborted transactions whose markers are in this segment. A corrupt index is treated as empty."""
        if self._transactions is None:
            try:
                self._transactions = TransactionIndex.load(self._storage.read(self.path(TRANSACTION_INDEX_SUFFIX)), self.base_offset)
            except FileNotFoundError, CorruptTransactionIndex:
                self._transactions = TransactionIndex()
        return self._transactions

    def note_no_transactions(self) -> None:
        """Record that this segment has no transaction index file, so that later lookups do not try to read one."""
        self._transactions = TransactionIndex()

    def transactions_are_sane(self) -> bool:
        """Whether the transaction index is valid or absent."""
        if self._transactions is None:
            try:
                self._transactions = TransactionIndex.load(self._storage.read(self.path(TRANSACTION_INDEX_SUFFIX)), self.base_offset)
            except FileNotFoundError:
                self._transactions = TransactionIndex()
            except CorruptTransactionIndex:
                return False
        return True

    @property
    def max_timestamp(self) -> int:
        """The largest timestamp in the segment, or -1 if the segment is empty."""
        if self._max_timestamp < 0 and self.size:
            time_index = self.time_index
            if len(time_index) and self._max_timestamp < 0:
                self._max_timestamp = time_index.last_timestamp
                self._max_timestamp_offset = self.base_offset + time_index.last_relative_offset
        return self._max_timestamp

    @property
    def max_timestamp_offset(self) -> int:
        """The last offset in the batch with the largest timestamp. If several batches have that timestamp, the first one is used."""
        return self._max_timestamp_offset if self.max_timestamp >= 0 else self.base_offset

    def info(self) -> SegmentInfo:
        return SegmentInfo(self.base_offset, self.size, self.max_timestamp)

    def index_is_full(self, index_bytes_max: int) -> bool:
        """Whether either index is full."""
        return self.index.is_full(index_bytes_max) or self.time_index.is_full(index_bytes_max)

    # --- append -----------------------------------------------------------------------------------

    def write(self, head: bytes, body: bytes | memoryview) -> None:
        """Append bytes to the file. Call :meth:`note_batch` afterwards for each batch.

        :raises OSError: on a disk failure. Any partially written data is removed first.
        """
        try:
            self.file.append(head, body)
        except OSError:
            self.file.truncate(self.size)
            raise
        self.unsynced = True

    def note_batch(self, last_offset: int, max_timestamp: int, size: int, index_interval_bytes: int) -> None:
        """Update the indexes and the segment size for a batch that has just been appended."""
        position = self.size
        if max_timestamp > self._max_timestamp:
            self._max_timestamp = max_timestamp
            self._max_timestamp_offset = last_offset
        if self.first_timestamp < 0:
            self.first_timestamp = max_timestamp
        if self.bytes_since_index > index_interval_bytes:
            base_offset = self.base_offset
            self.index.append(last_offset - base_offset, position)
            self.time_index.maybe_append(self._max_timestamp, self._max_timestamp_offset - base_offset)
            self.bytes_since_index = 0
            self.indexes_dirty = True
        self.bytes_since_index += size
        lasts = self._lasts
        if len(lasts) >= RECENT_BATCHES_MAX:
            half = RECENT_BATCHES_MAX // 2
            self._recent_from = lasts[half - 1] + 1
            del lasts[:half], self._starts[:half]
        lasts.append(last_offset)
        self._starts.append(position)
        self.size = position + size

    def add_aborted(self, transaction: AbortedTransaction) -> None:
        """Add an aborted transaction to the index. The abort marker must be the most recently appended batch."""
        transactions = self.transactions
        file = self._storage.open(str(self.path(TRANSACTION_INDEX_SUFFIX)))
        if not transactions.entries:
            # This is the first entry in the index, so anything already in the file is corrupt or stale. Discard it.
            file.truncate(0)
        file.append(encode_entry(transaction), b"")
        file.close()
        transactions.entries.append(transaction)
        self._transactions_unsynced = True

    def truncate_transactions(self, offset: int) -> None:
        """Remove the aborted transactions whose markers are at or after ``offset``."""
        transactions = self.transactions
        kept = transactions.kept_before(offset)
        if kept == len(transactions):
            return
        del transactions.entries[kept:]
        if kept:
            self._storage.replace(self.path(TRANSACTION_INDEX_SUFFIX), transactions.dump(), sync=False)
            self._transactions_unsynced = True
        else:
            self._storage.remove(self.path(TRANSACTION_INDEX_SUFFIX))

    def clear_transactions(self) -> None:
        """Remove the transaction index. The caller rebuilds it."""
        self._transactions = TransactionIndex()
        self._storage.remove(self.path(TRANSACTION_INDEX_SUFFIX))

    # --- search and read ----------------------------------------------------------------------------

    def locate(self, offset: int) -> int:
        """Return the position of the first batch that ends at or after ``offset``, or the segment size if there is no such batch."""
        if offset >= self._recent_from:
            at = bisect_left(self._lasts, offset)
            return self._starts[at] if at < len(self._starts) else self.size
        try:
            return self._search(offset)
        except ApiError:
            # The search may have failed because of a corrupt index rather than a corrupt batch. Rebuild the indexes and try again.
            self.repair_indexes()
            return self._search(offset)

    def _search(self, offset: int) -> int:
        indexed, start = self.index.entry_before(offset - self.base_offset)
        for position, header in self.headers(start, chunk_bytes=_SEARCH_BYTES):
            if position == start and indexed >= 0 and not self.base_offset <= header.last_offset <= self.base_offset + indexed:
                raise ApiError(Errors.CORRUPT_MESSAGE, f"{self.directory.name}, segment {self.base_offset}: its index is corrupt")
            if header.last_offset >= offset:
                return position
        return self.size

    def position_before(self, timestamp: int) -> int:
        """Return a file position such that all records before it are older than ``timestamp``."""
        if not self._is_time_index_entry_valid(timestamp):
            self.repair_indexes()
        return self.index.lookup(self.time_index.lookup(timestamp))

    def _is_time_index_entry_valid(self, timestamp: int) -> bool:
        """Look up ``timestamp`` in the time index, and return whether the entry matches the batch that it points to."""
        older, relative = self.time_index.entry_before(timestamp)
        if relative < 0:
            return True
        position = self.locate(self.base_offset + relative)
        return any(header.max_timestamp == older for _, header in islice(self.headers(position, chunk_bytes=HEADER_BYTES), 1))

    def repair_indexes(self) -> None:
        """Rebuild both indexes if the batches are valid.

        :raises ApiError: CORRUPT_MESSAGE if a batch is invalid. The indexes are left unchanged.
        """
        for _ in self.headers():
            pass
        lasts, starts, recent_from = self._lasts, self._starts, self._recent_from
        self.rebuild_indexes(REPAIR_INTERVAL_BYTES)
        self._lasts, self._starts, self._recent_from = lasts, starts, recent_from

    def read(self, start: int, limit: int, max_bytes: int, min_one: bool, region_from: int) -> bytes | FileRegion:
        """Read up to ``max_bytes`` of complete batches between the positions ``start`` and ``limit``.

        :param min_one: return the first batch even if it exceeds ``max_bytes``.
        :param region_from: if the result is at least this many bytes, return it as a file region instead of reading it into memory.
        """
        if limit - start > max_bytes:
            limit = self._floor_boundary(start, start + max_bytes, min_one)
        size = limit - start
        if size <= 0:
            return b""
        return self.file.read(start, size) if size < region_from else self.file.region(start, size)

    def upper_bound(self, position: int) -> int | None:
        """Return an exclusive upper bound for the offsets in all batches that start before ``position``. This does not read the log file.

        Return None if the only known bound is the end of the segment.
        """
        starts = self._starts
        if starts and position >= starts[0]:
            at = bisect_left(starts, position) - 1
            return self._lasts[max(at, 0)] + 1
        relative = self.index.ceiling_offset(position)
        return None if relative is None else self.base_offset + relative

    def offset_after(self, position: int) -> int:
        """Return the first offset after the batch that ends at the given file position."""
        starts = self._starts
        if starts and position > starts[0]:
            return self._lasts[bisect_left(starts, position) - 1] + 1
        indexed, start = self.index.floor_entry(position - 1)
        offset = self.base_offset
        for at, header in self.headers(
            start if start and self._index_entry_matches_batch(start, indexed) else 0, chunk_bytes=_SEARCH_BYTES
        ):
            offset = header.next_offset
            if at + header.size_bytes >= position:
                break
        return offset

    def _floor_boundary(self, start: int, limit: int, min_one: bool) -> int:
        starts = self._starts
        if starts and start >= starts[0]:
            at = bisect_right(starts, limit) - 1
            if starts[at] > start or not min_one:
                return starts[at]
            return starts[at + 1] if at + 1 < len(starts) else self.size
        indexed, boundary = self.index.floor_entry(limit)
        if boundary > start and self._index_entry_matches_batch(boundary, indexed):
            return boundary
        boundary = start
        for position, header in self.headers(start, chunk_bytes=_SEARCH_BYTES):
            end = position + header.size_bytes
            if end > limit and not (min_one and position == start):
                break
            boundary = end
            if end >= limit:
                break
        return boundary

    def _index_entry_matches_batch(self, position: int, indexed: int) -> bool:
        """Check that an offset index entry matches the batch that it points to. A corrupt entry could make every fetch return a partial
        batch, and the consumer would never advance.
        """
        try:
            _, header = next(self.headers(position, chunk_bytes=HEADER_BYTES))
        except ApiError, StopIteration:
            return False
        return self.base_offset <= header.last_offset <= self.base_offset + indexed

    def headers(self, position: int = 0, *, chunk_bytes: int = _SCAN_BYTES) -> Iterator[tuple[int, BatchHeader]]:
        """Yield the position and header of each existing batch, starting at ``position``, which must be a batch boundary.

        :raises ApiError: CORRUPT_MESSAGE if a batch is invalid.
        """
        limit = self.size
        while position + HEADER_BYTES <= limit:
            chunk = self.file.read(position, min(chunk_bytes, limit - position))
            if len(chunk) < HEADER_BYTES:
                return
            at = 0
            while at + HEADER_BYTES <= len(chunk):
                header = read_header(chunk, at)
                size = header.size_bytes
                if size < HEADER_BYTES or position + at + size > limit or header.magic != MAGIC:
                    raise ApiError(
                        Errors.CORRUPT_MESSAGE, f"{self.directory.name}, segment {self.base_offset}: no batch at position {position + at}"
                    )
                yield position + at, header
                at += size
            position += at

    def batches(self, position: int = 0, *, data_from: int = -1) -> Iterator[tuple[int, BatchHeader, bytes]]:
        """Yield (position, header, bytes) for each batch, starting at ``position``. Stop at the first incomplete or invalid batch.

        :param data_from: batches that end before this offset are yielded without their bytes, unless their header is invalid.
        """
        limit = self.size
        while position + HEADER_BYTES <= limit:
            chunk = self.file.read(position, min(_SCAN_BYTES, limit - position))
            if len(chunk) < HEADER_BYTES:
                return
            first_size = read_header(chunk).size_bytes
            if first_size < HEADER_BYTES or position + first_size > limit:
                return
            if first_size > len(chunk):
                chunk = self.file.read(position, first_size)
            used = 0
            for at, header in iter_headers(chunk):
                used = at + header.size_bytes
                is_left_out = header.last_offset < data_from and header.last_offset_delta >= 0
                yield position + at, header, b"" if is_left_out else chunk[at:used]
            position += used

    def last_offset(self) -> int:
        """The offset of the last record, or ``base_offset - 1`` if the segment is empty."""
        last = self.base_offset - 1
        for _, header in self.headers(self.index.last_position, chunk_bytes=_SEARCH_BYTES):
            last = header.last_offset
        return last

    # --- change -------------------------------------------------------------------------------------

    def truncate(self, position: int) -> None:
        """Truncate the file and its indexes at ``position``, which must be a batch boundary."""
        index, time_index = self.index, self.time_index
        self.file.truncate(position)
        self.size = position
        self.unsynced = True
        index.truncate(position)
        last_kept = self.base_offset - 1
        bytes_since_index = 0
        max_timestamp, max_timestamp_offset = -1, self.base_offset
        # Recompute the largest timestamp. Use the time index up to the last indexed batch, then scan the headers of the remaining batches.
        time_index.truncate(index.last_relative_offset + 1)
        if len(time_index):
            max_timestamp, max_timestamp_offset = time_index.last_timestamp, self.base_offset + time_index.last_relative_offset
        for at, header in self.headers(index.last_position, chunk_bytes=_SEARCH_BYTES):
            last_kept = header.last_offset
            if header.max_timestamp > max_timestamp:
                max_timestamp, max_timestamp_offset = header.max_timestamp, header.last_offset
            bytes_since_index = at + header.size_bytes - index.last_position
        self._max_timestamp, self._max_timestamp_offset = max_timestamp, max_timestamp_offset
        self.bytes_since_index = bytes_since_index
        self.indexes_dirty = True
        self._lasts, self._starts = array("q"), array("q")
        self._recent_from = last_kept + 1 if position else self.base_offset
        if position == 0:
            self.first_timestamp = -1

    def prepare_to_append(self, next_offset: int) -> None:
        """Prepare a segment that was loaded from disk to become the active segment. ``next_offset`` is the offset for the next appended
        record.
        """
        index = self.index
        self._recent_from = next_offset
        max_timestamp, max_timestamp_offset = self.max_timestamp, self.max_timestamp_offset
        for at, header in self.headers(index.last_position, chunk_bytes=_SEARCH_BYTES):
            if header.max_timestamp > max_timestamp:
                max_timestamp, max_timestamp_offset = header.max_timestamp, header.last_offset
            self.bytes_since_index = at + header.size_bytes - index.last_position
        self._max_timestamp, self._max_timestamp_offset = max_timestamp, max_timestamp_offset
        if self.size and self.first_timestamp < 0:
            for _, header in self.headers(0, chunk_bytes=HEADER_BYTES):
                self.first_timestamp = header.max_timestamp
                break

    def rebuild_indexes(self, index_interval_bytes: int) -> None:
        """Rebuild both indexes from the batches."""
        found = self.headers()
        first = next(found, None)
        self.start_over()
        for _, header in found if first is None else chain((first,), found):
            self.note_batch(header.last_offset, header.max_timestamp, header.size_bytes, index_interval_bytes)

    def start_over(self) -> None:
        """Reset the segment's size and indexes, as if the file were empty. The caller must then call :meth:`note_batch` for each batch."""
        self.size = 0
        self._index, self._time_index = OffsetIndex(), TimeIndex()
        self._max_timestamp, self._max_timestamp_offset = -1, self.base_offset
        self.first_timestamp = -1
        self.bytes_since_index = 0
        self.indexes_dirty = True
        self._lasts, self._starts = array("q"), array("q")
        self._recent_from = self.base_offset

    def reserve(self, size: int) -> None:
        """Preallocate space on disk."""
        self.file.reserve(size)
        self.is_reserved = True

    def release(self) -> None:
        """Free the unused part of the preallocated space."""
        if self.is_reserved:
            self.file.truncate(self.size)
            self.is_reserved = False

    def become_inactive(self) -> None:
        """Write the indexes and discard the cached batch positions, because the segment will receive no more appends."""
        self.release()
        self.write_indexes()
        self._lasts, self._starts = array("q"), array("q")
        self._recent_from = RELATIVE_OFFSET_MAX + self.base_offset + 1

    def write_indexes(self) -> None:
        """Bring the index files up to date. As in Kafka, the last time index entry holds the segment's largest timestamp."""
        time_index = self.time_index
        if self._max_timestamp > time_index.last_timestamp:
            time_index.maybe_append(self._max_timestamp, self._max_timestamp_offset - self.base_offset)
            self.indexes_dirty = True
        if self.indexes_dirty:
            self._storage.write_derived(self.path(INDEX_SUFFIX), self.index.dump())
            self._storage.write_derived(self.path(TIME_INDEX_SUFFIX), time_index.dump())
            self.indexes_dirty = False
            self.indexes_unsynced = True

    def unsynced_files(self) -> list[DataFile]:
        """Return the files that still need an fsync. The caller must close all of them except the log file."""
        files = [self.file] if self.unsynced else []
        suffixes = [INDEX_SUFFIX, TIME_INDEX_SUFFIX] if self.indexes_unsynced else []
        if self._transactions_unsynced:
            # The transaction index must be synced. The other indexes are rebuilt at startup if they are missing, but a missing transaction
            # index is taken to mean that no transaction was aborted.
            suffixes.append(TRANSACTION_INDEX_SUFFIX)
        return files + [self._storage.open(str(self.path(suffix))) for suffix in suffixes]

    def note_synced(self, size: int) -> None:
        """Record a completed fsync that covered the first ``size`` bytes. If the segment's size changed during the fsync, the segment still
        counts as unsynced.
        """
        self.indexes_unsynced = self._transactions_unsynced = False
        if self.size == size:
            self.unsynced = False

    def close(self) -> None:
        self.file.close()

    def moved(self, directory: Path) -> None:
        self.directory = directory
        self.file.moved(str(self.path(LOG_SUFFIX)))

    def change_suffix(self, suffix: str) -> None:
        """Rename the files. They are closed first, because Windows cannot rename open files."""
        self.file.close()
        for kind in SEGMENT_SUFFIXES:
            old = self.path(kind)
            if self._storage.exists(old):
                self._storage.rename(old, self.directory / (segment_file_name(self.base_offset, kind) + suffix))
        self.suffix = suffix
        self.file.moved(str(self.path(LOG_SUFFIX)))

    def largest_timestamp(self) -> int:
        """The largest timestamp in the segment, or the file's modification time if no record has a timestamp."""
        largest = self.max_timestamp
        return largest if largest >= 0 else self.modified_ms()

    def modified_ms(self) -> int:
        """The modification time of the segment file."""
        return self._storage.modified_ms(self.path(LOG_SUFFIX))

    def remove_files(self) -> None:
        self.file.close()
        for suffix in SEGMENT_SUFFIXES:
            self._storage.remove(self.path(suffix))

    def path(self, suffix: str) -> Path:
        return self.directory / (segment_file_name(self.base_offset, suffix) + self.suffix)

    def load_indexes(self) -> bool:
        """Load both indexes if they are not in memory. Return False if either index is missing or corrupt."""
        if self._index is None:
            self._index = self._load_index()
        if self._time_index is None:
            self._time_index = self._load_time_index()
        # The time index of a non-empty segment must have at least one entry, which holds the largest timestamp.
        return self._index is not None and self._time_index is not None and (self.size == 0 or len(self._time_index) > 0)

    def _load_index(self, *, is_trusted: bool = False) -> OffsetIndex | None:
        try:
            return OffsetIndex.load(self._storage.read(self.path(INDEX_SUFFIX)), self.size, is_trusted=is_trusted)
        except FileNotFoundError:
            return None

    def _load_time_index(self, *, is_trusted: bool = False) -> TimeIndex | None:
        try:
            return TimeIndex.load(self._storage.read(self.path(TIME_INDEX_SUFFIX)), is_trusted=is_trusted)
        except FileNotFoundError:
            return None
