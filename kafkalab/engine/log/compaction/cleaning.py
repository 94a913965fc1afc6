"""Compacts one log in small steps, so that the event loop stays responsive.

The first pass reads the dirty section and builds a map of each key's latest offset. The second pass copies all segments up to the end of
that section, dropping superseded records. A batch that keeps all its records is copied unchanged. Other batches are rebuilt with the same
offsets, sequence numbers and timestamps.

Empty batches are removed, with two exceptions. A producer's last batch is kept because it holds the producer's sequence number. The last
batch before the last stable offset is kept so that consumers can reach that offset.

Tombstones and the markers of completed transactions are kept for ``delete.retention.ms`` after compaction first processes them. The time at
which they expire is called the delete horizon. It is stored in the batch's base timestamp field (KIP-534).

A compacted segment replaces the original only after its data and directory entry are synced. Otherwise a power failure could lose both the
old file and the new file. Compaction is aborted if the log is truncated or segments are deleted in the meantime.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.compaction.batch_filter import STEP_RECORDS_MAX, BatchFilter, control_type_of, records_data, values_by_record
from kafkalab.engine.log.compaction.cleaned_transactions import CleanedTransactions
from kafkalab.engine.log.compaction.cleaning_stats import CleaningStats
from kafkalab.engine.log.compaction.offset_map import LatestOffsets, OffsetMap, RecordStarts, short_keys, tagged_offset
from kafkalab.engine.log.disk.storage import DataFile, Storage
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.segments.segment import (
    CLEANED_SUFFIX,
    INDEX_SUFFIX,
    LOG_SUFFIX,
    RELATIVE_OFFSET_MAX,
    TIME_INDEX_SUFFIX,
    TRANSACTION_INDEX_SUFFIX,
    Segment,
)
from kafkalab.engine.record.batch import (
    HEADER_BYTES,
    MAGIC,
    BatchHeader,
    iter_headers,
    read_header,
    validate,
)
from kafkalab.engine.record.keys import Stretch, iter_stretches

READ_BYTES: Final = 256 * 1024


class CleaningAborted(Exception):
    """Raised when the log is truncated or segments are deleted during compaction."""


class SyncFiles(NamedTuple):
    """A compaction step that asks the caller to sync the given files and then their directory. Compaction resumes once the sync
    completes.
    """

    files: list[DataFile]
    directory: Path


class Cleaning:
    """A single compaction run. Iterate over :meth:`steps` to execute it."""

    def __init__(
        self,
        log: Log,
        storage: Storage,
        *,
        first_dirty_offset: int,
        first_uncleanable_offset: int,
        last_stable_offset: int,
        offset_map: OffsetMap,
        wall_ms: int,
        read_bytes: int = READ_BYTES,
    ) -> None:
        self.log = log
        self.stats = CleaningStats()
        self.end_offset = first_dirty_offset
        """The log's first dirty offset after this compaction. The value is valid only once the compaction has finished."""
        self._storage = storage
        self._config = log.config
        self._first_dirty_offset = first_dirty_offset
        self._first_uncleanable_offset = first_uncleanable_offset
        self._map = offset_map
        self._latest_offsets = LatestOffsets()
        self._record_starts = RecordStarts(offset_map.entries_max)
        self._read_bytes = max(read_bytes, HEADER_BYTES)
        self._cleaned: Segment | None = None
        self._filter = BatchFilter(
            offset_map,
            self._latest_offsets,
            self._record_starts,
            self.stats,
            first_dirty_offset=first_dirty_offset,
            last_stable_offset=last_stable_offset,
            now_ms=wall_ms,
            delete_retention_ms=log.config.delete_retention_ms,
        )
        self._truncations = log.truncations

    def steps(self) -> Iterator[int | SyncFiles]:
        """Compact the log. Each step yields the number of bytes read and written, or the files to sync before the next step.

        :raises CleaningAborted: when the log changes during compaction.
        :raises ApiError: when a batch is corrupt.
        :raises OSError: when the disk fails.
        """
        yield from self._build_map()
        self._check()
        self.stats.keys = len(self._map)
        end_offset = self._map.latest_offset + 1
        for _ in self._latest_offsets.fill(self._map.latest()):
            yield 0
        transactions = CleanedTransactions()
        for group in group_segments(
            segments_between(self.log.inactive_segments(), 0, end_offset),
            self._config.segment_bytes,
            self._config.segment_index_bytes,
            self._first_uncleanable_offset,
        ):
            yield from self._clean_group(group, transactions)
        self._check()
        self.end_offset = end_offset

    def discard(self) -> None:
        """Remove the partially written segment if the compaction is aborted."""
        if self._cleaned is not None:
            self._cleaned.remove_files()
            self._cleaned = None

    # --- the dirty part -----------------------------------------------------------------------------

    def _build_map(self) -> Iterator[int]:
        start, end = self._first_dirty_offset, self._first_uncleanable_offset
        dirty = segments_between(self.log.inactive_segments(), start, end)
        transactions = CleanedTransactions()
        transactions.add_aborted(self.log.aborted_between(start, end))
        # If a compaction was requested manually, the log's dirty section may be empty. The compaction still removes tombstones that are
        # past their delete horizon.
        self._map.latest_offset = min(start, end) - 1
        for number, segment in enumerate(dirty):
            position = segment.index.lookup(start - segment.base_offset) if start > segment.base_offset else 0
            for chunk, batches, size_bytes in self._chunks(segment, position):
                records = 0
                for at, header in batches:
                    if header.is_control:
                        transactions.on_marker(header, control_type_of(chunk, at, header))
                    elif not transactions.on_records(header) and header.last_offset >= start:
                        # Verify the checksum before reading the keys. A corrupt key could match another key, and cause that key's latest
                        # record to be removed.
                        validate(chunk, at, header)
                        data, first, stop = records_data(chunk, at, header)
                        starts: list[int] = []
                        for stretch in iter_stretches(data, header.record_count, first, stop):
                            if not self._add_keys_to_map(header, stretch):
                                return
                            starts += stretch.starts
                            records += len(stretch.keys)
                            if records >= STEP_RECORDS_MAX:
                                yield 0
                                records = 0
                        starts.append(stop)
                        self._record_starts.put(header.base_offset, starts)
                    self._map.latest_offset = max(self._map.latest_offset, header.last_offset)
                yield size_bytes
            next_offset = dirty[number + 1].base_offset if number + 1 < len(dirty) else end
            self._map.latest_offset = max(self._map.latest_offset, next_offset - 1)

    def _add_keys_to_map(self, header: BatchHeader, stretch: Stretch) -> bool:
        keys, deltas, has_value = stretch.keys, stretch.offset_deltas, stretch.has_value
        base = header.base_offset
        if (all(keys) or None not in keys) and base + deltas[0] >= self._first_dirty_offset:
            if isinstance(deltas, range) and isinstance(has_value, bool):
                tagged_offsets = range(tagged_offset(base + deltas.start, has_value), tagged_offset(base + deltas.stop, has_value), 2)
                return self._map.put(short_keys(keys), tagged_offsets)  # type: ignore[arg-type]
        chosen = [
            (key, tagged_offset(base + delta, is_value))
            for key, delta, is_value in zip(keys, deltas, values_by_record(stretch), strict=True)
            if key is not None and base + delta >= self._first_dirty_offset
        ]
        if not self._map.put(short_keys([key for key, _ in chosen]), [tagged for _, tagged in chosen]):
            return False
        self.stats.records_without_key += keys.count(None)
        return True

    # --- copying ------------------------------------------------------------------------------------

    def _clean_group(self, group: list[Segment], transactions: CleanedTransactions) -> Iterator[int | SyncFiles]:
        first = group[0]
        cleaned = Segment(self._storage, self.log.directory, first.base_offset, size=0, created_ms=first.created_ms, suffix=CLEANED_SUFFIX)
        # Remove any files left behind by an aborted compaction.
        cleaned.remove_files()
        cleaned.file.truncate(0)
        self._cleaned = cleaned
        self._filter.keep_last_of(self.log.producer_state)
        is_changed = len(group) > 1
        for number, segment in enumerate(group):
            end = group[number + 1].base_offset if number + 1 < len(group) else segment.last_offset() + 1
            transactions.add_aborted(self.log.aborted_between(segment.base_offset, end))
            for chunk, batches, size_bytes in self._chunks(segment, 0):
                out = _Output(chunk)
                records = 0
                for at, header in batches:
                    if header.last_offset < self._first_dirty_offset or header.is_transactional:
                        # Verify the checksum, because corruption could make the batch look obsolete. Non-transactional batches in the dirty
                        # section were already verified when the offset map was built.
                        validate(chunk, at, header)
                    for kept in self._filter.filter(chunk, at, header, transactions):
                        if kept is None:
                            # Yield so that filtering a large batch is spread over several steps.
                            yield 0
                        else:
                            out.add(at, header, kept)
                    records += header.record_count
                    if records >= STEP_RECORDS_MAX:
                        yield 0
                        records = 0
                self._check(segment)
                written = out.write_to(cleaned, self._config.index_interval_bytes)
                is_changed = is_changed or out.is_changed
                yield size_bytes + written
        before = sum(segment.size for segment in group)
        self.stats.bytes_before += before
        self.stats.bytes_after += cleaned.size
        retained, transactions.retained = transactions.retained, []
        if not is_changed:
            self.discard()
            return
        cleaned.become_inactive()
        kinds = [INDEX_SUFFIX, TIME_INDEX_SUFFIX]
        for transaction in retained:
            cleaned.add_aborted(transaction)
        if retained:
            kinds.append(TRANSACTION_INDEX_SUFFIX)
        files = [cleaned.file, *(self._storage.open(str(cleaned.path(kind))) for kind in kinds)]
        yield SyncFiles(files, self.log.directory)
        for file in files:
            file.close()
        cleaned.unsynced = cleaned.indexes_unsynced = False
        for segment in group:
            self._check(segment)
        # Preserve the file's modification time, because retention falls back to it when a segment has no record timestamps.
        self._storage.set_modified_ms(cleaned.path(LOG_SUFFIX), self._storage.modified_ms(group[-1].path(LOG_SUFFIX)))
        self._cleaned = None
        self.log.replace_segments(cleaned, group)
        # The renames must be durable before the checkpoint is written and the replaced files are removed.
        yield SyncFiles([], self.log.directory)

    # --- reading ------------------------------------------------------------------------------------

    def _chunks(self, segment: Segment, position: int) -> Iterator[tuple[bytes, list[tuple[int, BatchHeader]], int]]:
        """Read the segment in chunks. For each chunk, yield its data and details about its complete batches: their positions, their headers
        and their total size.
        """
        size = segment.size
        next_bytes = 0  # the size of the next batch, if its header was included in the previous chunk
        while position < size:
            self._check(segment)
            chunk = segment.file.read(position, min(max(self._read_bytes, next_bytes + HEADER_BYTES), size - position))
            if len(chunk) < max(HEADER_BYTES, next_bytes) or read_header(chunk).size_bytes < HEADER_BYTES:
                raise _corrupt_batch_error(segment, position)
            used = 0
            if batches := list(iter_headers(chunk)):
                for at, header in batches:
                    if header.magic != MAGIC:
                        raise _corrupt_batch_error(segment, position + at)
                used = batches[-1][0] + batches[-1][1].size_bytes
                yield chunk, batches, used
            position += used
            next_bytes = read_header(chunk, used).size_bytes if len(chunk) - used >= HEADER_BYTES else 0
            if position + next_bytes > size:
                raise _corrupt_batch_error(segment, position)

    def _check(self, segment: Segment | None = None) -> None:
        if self.log.truncations != self._truncations:
            raise CleaningAborted(f"{self.log.topic_partition}: the log was truncated")
        if segment is not None and not self.log.is_inactive(segment):
            raise CleaningAborted(f"{self.log.topic_partition}: segment {segment.base_offset} was deleted")


class _Output:
    """Collects the batches that compaction keeps from one chunk of a segment. Adjacent unchanged batches are copied in a single
    operation.
    """

    __slots__ = ("_chunk", "_notes", "_parts", "_raw_end", "_raw_start", "is_changed")

    def __init__(self, chunk: bytes) -> None:
        self._chunk = memoryview(chunk)
        self._parts: list[bytes | memoryview] = []
        self._notes: list[tuple[int, int, int]] = []
        self._raw_start = self._raw_end = 0
        self.is_changed = False

    def add(self, at: int, header: BatchHeader, kept: bytes | bool) -> None:
        if kept is True:
            if at != self._raw_end:
                self._flush_unchanged()
                self._raw_start = at
            self._raw_end = at + header.size_bytes
            self._notes.append((header.last_offset, header.max_timestamp, header.size_bytes))
            return
        self.is_changed = True
        if isinstance(kept, bytes):
            self._flush_unchanged()
            self._parts.append(kept)
            self._notes.append((header.last_offset, read_header(kept).max_timestamp, len(kept)))

    def _flush_unchanged(self) -> None:
        if self._raw_end > self._raw_start:
            self._parts.append(self._chunk[self._raw_start : self._raw_end])
        self._raw_start = self._raw_end

    def write_to(self, segment: Segment, index_interval_bytes: int) -> int:
        self._flush_unchanged()
        if not self._parts:
            return 0
        body = self._parts[0] if len(self._parts) == 1 else b"".join(self._parts)
        segment.write(b"", body)
        for last_offset, max_timestamp, size in self._notes:
            segment.note_batch(last_offset, max_timestamp, size, index_interval_bytes)
        return len(body)


def segments_between(segments: list[Segment], start: int, end: int) -> list[Segment]:
    """Return the segments that overlap the offset range [``start``, ``end``)."""
    if start >= end:
        return []
    return [
        segment
        for number, segment in enumerate(segments)
        if segment.base_offset < end and (number + 1 == len(segments) or segments[number + 1].base_offset > start)
    ]


def group_segments(
    segments: list[Segment], segment_bytes_max: int, index_bytes_max: int, first_uncleanable_offset: int
) -> list[list[Segment]]:
    """Group adjacent segments that can be merged into a single segment, so that repeated compaction does not produce many tiny segments."""
    groups: list[list[Segment]] = []
    size = index_bytes = time_index_bytes = 0
    for number, segment in enumerate(segments):
        last_offset = (segments[number + 1].base_offset if number + 1 < len(segments) else first_uncleanable_offset) - 1
        own_index_bytes, own_time_index_bytes = segment.index.size_bytes, segment.time_index.size_bytes
        if (
            groups
            and size + segment.size <= segment_bytes_max
            and index_bytes + own_index_bytes <= index_bytes_max
            and time_index_bytes + own_time_index_bytes <= index_bytes_max
            and (not segment.size or last_offset - groups[-1][0].base_offset <= RELATIVE_OFFSET_MAX)
        ):
            groups[-1].append(segment)
            size += segment.size
            index_bytes += own_index_bytes
            time_index_bytes += own_time_index_bytes
        else:
            groups.append([segment])
            size, index_bytes, time_index_bytes = segment.size, own_index_bytes, own_time_index_bytes
    return groups


def _corrupt_batch_error(segment: Segment, position: int) -> ApiError:
    name = Path(segment.path(LOG_SUFFIX)).name
    return ApiError(Errors.CORRUPT_MESSAGE, f"Log segment may be corrupt: no batch at position {position} of {name}")
