"""Manages a log's segments: lookups by offset and timestamp, rolling, truncation, replacement and deletion.

Only a few inactive segments keep their indexes in memory: the ones that were searched most recently. As a result, memory usage does not
grow with the size of the log.
"""

from bisect import bisect_right
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.segments.deleted_segments import DeletedSegments
from kafkalab.engine.log.segments.segment import SWAP_SUFFIX, Segment
from kafkalab.engine.log.segments.txn_index import AbortedTransaction
from kafkalab.engine.record.batch import HEADER_BYTES, BatchHeader
from kafkalab.engine.record.checks import shapes_of

INDEXED_SEGMENTS_MAX: Final = 2
"""The maximum number of inactive segments per log whose indexes are kept in memory."""


class TimestampOffset(NamedTuple):
    """The result of an offset lookup by timestamp."""

    timestamp: int
    offset: int
    leader_epoch: int


def base_offset(segment: Segment) -> int:
    """The sort key for segments."""
    return segment.base_offset


class LogSegments(list[Segment]):
    """The segments, sorted by base offset. The list is never empty, and its last segment is active. Disk errors raise OSError."""

    __slots__ = ("_clock", "_deleted", "_directory", "_indexed", "_storage", "active")

    def __init__(self, segments: Iterable[Segment], storage: Storage, clock: Clock, directory: Path) -> None:
        super().__init__(segments)
        self.active = self[-1]
        """The segment that receives appends."""
        self._storage = storage
        self._clock = clock
        self._directory = directory
        self._deleted = DeletedSegments(clock)
        # Inactive segments whose indexes are in memory, least recently used first.
        self._indexed: list[Segment] = []
        for segment in self[:-1]:
            segment.evict_indexes()

    # --- search ---------------------------------------------------------------------------------------

    def number_of(self, offset: int) -> int:
        """Find the segment that contains the given offset, and return its index in the segment list."""
        return max(0, bisect_right(self, offset, key=base_offset) - 1)

    def use_indexes(self, segment: Segment) -> None:
        """Mark a segment's indexes as recently used, and evict the least recently used indexes from memory. Call this before searching the
        segment.
        """
        indexed = self._indexed
        active = self.active
        if segment is active or (indexed and indexed[-1] is segment):
            return
        if segment in indexed:
            indexed.remove(segment)
        indexed.append(segment)
        if len(indexed) > INDEXED_SEGMENTS_MAX:
            oldest = indexed.pop(0)
            if oldest is not active:
                oldest.evict_indexes()

    def batches(self, from_offset: int, log_start_offset: int, end_offset: int) -> Iterator[tuple[BatchHeader, bytes]]:
        """Yield the batches below ``end_offset``, starting with the batch that contains ``from_offset``."""
        for segment in self[self.number_of(max(from_offset, log_start_offset)) :]:
            position = segment.locate(from_offset) if from_offset > segment.base_offset else 0
            for _, header, data in segment.batches(position):
                if header.base_offset >= end_offset:
                    return
                yield header, data

    def offset_for_timestamp(self, timestamp: int, log_start_offset: int) -> TimestampOffset | None:
        """Find the first record whose timestamp is at or after ``timestamp``."""
        for segment in self:
            if segment.max_timestamp < timestamp:
                continue
            self.use_indexes(segment)
            position = segment.position_before(timestamp)
            for _, header, data in segment.batches(position):
                if header.max_timestamp < timestamp or header.last_offset < log_start_offset:
                    continue
                for record in shapes_of(data, 0, header):
                    if record.timestamp >= timestamp and record.offset >= log_start_offset:
                        return TimestampOffset(record.timestamp, record.offset, header.partition_leader_epoch)
        return None

    def max_timestamp(self) -> TimestampOffset | None:
        """Return the largest timestamp in the log and the offset of the first record with that timestamp."""
        newest = max(self, key=lambda segment: segment.max_timestamp)
        if newest.max_timestamp < 0:
            return None
        self.use_indexes(newest)
        position = newest.locate(newest.max_timestamp_offset)
        for _, header, data in newest.batches(position):
            if header.max_timestamp == newest.max_timestamp:
                for record in shapes_of(data, 0, header):
                    if record.timestamp == header.max_timestamp:
                        return TimestampOffset(record.timestamp, record.offset, header.partition_leader_epoch)
        return None

    def aborted_between(self, from_offset: int, to_offset: int) -> list[AbortedTransaction]:
        """Return the aborted transactions that overlap an offset range. The result may also include a few transactions outside
        the range.
        """
        found: list[AbortedTransaction] = []
        for segment in self[self.number_of(from_offset) :]:
            if segment.transactions.collect(from_offset, to_offset, found):
                break
        return found

    def newest_aborted(self, count: int) -> list[AbortedTransaction]:
        """Return the ``count`` most recently aborted transactions, ordered by marker offset."""
        found: list[AbortedTransaction] = []
        for segment in reversed(self):
            found[:0] = segment.transactions.entries[len(found) - count :]
            if len(found) == count:
                break
        return found

    def find(self, offset: int) -> tuple[Segment, int] | None:
        """Find the first batch that ends at or after ``offset``. Return its segment and its position in that segment."""
        first = self.number_of(offset)
        self.use_indexes(self[first])
        for segment in self[first:]:
            position = segment.locate(offset) if offset > segment.base_offset else 0
            if position < segment.size:
                return segment, position
        return None

    def aborted_among(self, offset: int, size: int, log_end_offset: int) -> list[AbortedTransaction]:
        """Return the aborted transactions that overlap the ``size`` bytes of records starting at ``offset``. The result may also include a
        few transactions outside that range.
        """
        number = self.number_of(offset)
        found: list[AbortedTransaction] = []
        # Most logs have no aborted transactions. In that case there is no need to compute the end offset of the read.
        with_any = [segment for segment in self[number:] if segment.transactions.entries]
        if with_any:
            to_offset = self._upper_bound(offset, size, log_end_offset)
            for segment in with_any:
                if segment.transactions.collect(offset, to_offset, found):
                    break
        return found

    def position_of(self, offset: int) -> tuple[Segment, int]:
        """Return the segment and file position at which to start reading ``offset``. If compaction removed that offset and the rest of its
        segment, the read starts in a later segment.
        """
        number = self.number_of(offset)
        segment = self[number]
        start = segment.locate(offset)
        while start >= segment.size and number + 1 < len(self):
            number += 1
            segment, start = self[number], 0
        return segment, start

    def _upper_bound(self, offset: int, size: int, log_end_offset: int) -> int:
        """Return an exclusive upper bound on the offsets that a read can return, if the read starts at ``offset`` and covers ``size``
        bytes.
        """
        segment, start = self.position_of(offset)
        number = self.number_of(segment.base_offset)
        bound = segment.upper_bound(start + size)
        if bound is not None:
            return bound
        return self[number + 1].base_offset if number + 1 < len(self) else log_end_offset

    # --- change ---------------------------------------------------------------------------------------

    def deactivate(self) -> None:
        """Write the active segment's indexes before a roll. Call :meth:`begin` next."""
        self.active.become_inactive()
        self._indexed.append(self.active)
        if len(self._indexed) > INDEXED_SEGMENTS_MAX:
            self._indexed.pop(0).evict_indexes()

    def begin(self, base_offset: int, config: LogConfig) -> Segment:
        """Create a new active segment. If the current active segment is empty, it is replaced."""
        is_replaced = not self.active.size
        if is_replaced:
            self.active.remove_files()
        segment = self._create(base_offset)
        if config.preallocate:
            segment.reserve(config.segment_bytes)
        if is_replaced:
            self.pop()
        self.append(segment)
        self.active = segment
        return segment

    def truncate_to(self, offset: int) -> int:
        """Remove the batch that contains ``offset`` and all later batches. Return the new log end offset."""
        keep = self.number_of(offset) + 1
        for segment in self[keep:]:
            segment.remove_files()
        del self[keep:]
        active = self.active = self[-1]
        end_offset = offset
        position = active.locate(offset)
        for _, header in active.headers(position, chunk_bytes=HEADER_BYTES):
            end_offset = min(offset, header.base_offset)
            break
        active.truncate(position)
        active.truncate_transactions(end_offset)
        active.prepare_to_append(end_offset)
        return end_offset

    def remove_files(self) -> None:
        """Remove the files of all segments. Call :meth:`start_at` next."""
        for segment in self:
            segment.remove_files()

    def start_at(self, offset: int) -> None:
        """Replace all segments with a single empty segment that starts at ``offset``."""
        self.active = self._create(offset)
        self[:] = [self.active]

    def delete_oldest(self, count: int, delay_ms: float) -> None:
        """Remove the ``count`` oldest inactive segments from the log. Their files are deleted after ``delay_ms``."""
        deleted = self[:count]
        del self[:count]
        for segment in deleted:
            self._deleted.add(segment, delay_ms)

    def replace(self, replaced: list[Segment], cleaned: Segment, delay_ms: float) -> None:
        """Replace adjacent inactive segments with a compacted segment. The compacted segment's files and directory entries must already be
        synced.

        The replacement takes several file renames. If the broker crashes after the first rename, recovery completes the replacement.
        """
        first = self.index(replaced[0])
        assert self[first : first + len(replaced)] == replaced, "adjacent segments of this log are replaced"
        assert first + len(replaced) < len(self), "the active segment is not compacted"
        cleaned.change_suffix(SWAP_SUFFIX)
        self[first : first + len(replaced)] = [cleaned]
        for segment in replaced:
            self._deleted.add(segment, delay_ms)
        cleaned.change_suffix("")

    def complete(self) -> None:
        """Write every segment's indexes to disk as part of a clean shutdown."""
        active = self.active
        if not active.size:
            # Create the segment file, which must exist at the next startup even if the log is empty.
            active.file.truncate(0)
        active.release()
        for segment in self:
            if segment is active or segment.indexes_dirty:
                segment.write_indexes()
        # No fsync is needed. After a power failure, the last segment's indexes are checked at startup and rebuilt if necessary.
        active.indexes_unsynced = False

    def moved(self, directory: Path) -> None:
        """Update the path after the log's directory has been renamed."""
        self._directory = directory
        self._deleted.moved(directory)
        for segment in self:
            segment.moved(directory)

    def close_files(self) -> None:
        """Close the segment files. They are reopened on demand."""
        for segment in self:
            segment.close()

    def abandon(self) -> None:
        """Close the segment files. Any files left over from deleted segments are removed at the next startup."""
        self._deleted.close()
        self.close_files()

    def _create(self, base_offset: int) -> Segment:
        segment = Segment(self._storage, self._directory, base_offset, size=0, created_ms=self._clock.wall_ms())
        # Create the file even though it is empty, because segments are discovered at startup by listing their files.
        segment.file.truncate(0)
        return segment
