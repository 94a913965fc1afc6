"""Decides which records in a batch survive compaction.

In the dirty section, a record is kept if its offset is in the offset map. In the clean section, it is kept unless a later record has the
same key. Tombstones and markers are also kept until their delete horizon.
"""

from collections.abc import Generator, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.compaction.cleaned_batch import KeptRecords, empty_batch, rebuild_with, with_horizon
from kafkalab.engine.log.compaction.cleaned_transactions import CleanedTransactions
from kafkalab.engine.log.compaction.cleaning_stats import CleaningStats
from kafkalab.engine.log.compaction.offset_map import LatestOffsets, OffsetMap, RecordStarts, short_keys
from kafkalab.engine.log.producers.producer_state import ProducerState
from kafkalab.engine.record.batch import (
    DELETE_HORIZON_BIT,
    HEADER_BYTES,
    NO_PRODUCER_ID,
    BatchHeader,
    records_of,
    records_payload,
    validate,
)
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import ControlType, decode_key
from kafkalab.engine.record.keys import Stretch, add_starts, iter_stretches

STEP_RECORDS_MAX: Final = 1024
"""The maximum number of records to process before yielding."""


class _LastRecord(NamedTuple):
    """A producer's last data batch, or its last marker if it has no data batches."""

    last_data_offset: int | None
    producer_epoch: int


class BatchFilter:
    """Decides which records to retain in each batch during one compaction run.

    :param offset_map: the fully built offset map for the dirty section.
    :param latest_offsets: the offsets in the map, sorted.
    """

    def __init__(
        self,
        offset_map: OffsetMap,
        latest_offsets: LatestOffsets,
        record_starts: RecordStarts,
        stats: CleaningStats,
        *,
        first_dirty_offset: int,
        last_stable_offset: int,
        now_ms: int,
        delete_retention_ms: int,
    ) -> None:
        self._map = offset_map
        self._latest_offsets = latest_offsets
        self._record_starts = record_starts
        self._stats = stats
        self._first_dirty_offset = first_dirty_offset
        self._last_stable_offset = last_stable_offset
        self._now_ms = now_ms
        self._delete_retention_ms = delete_retention_ms
        self._producers: dict[int, _LastRecord] = {}

    def keep_last_of(self, producers: ProducerState) -> None:
        """Retain the last batch from each of the given producers, even if compaction removes all records in that batch."""
        self._producers = {
            producer_id: _LastRecord(entry.batches[-1].last_offset if entry.batches else None, entry.epoch)
            for producer_id, entry in producers.entries.items()
        }

    def filter(self, chunk: bytes, at: int, header: BatchHeader, transactions: CleanedTransactions) -> Iterator[bytes | bool | None]:
        """Filter a batch incrementally, yielding None whenever the caller may pause. The final item is the result: True to keep the batch,
        False to drop it, or the bytes of the rebuilt batch.
        """
        horizon = header.base_timestamp if header.attributes & DELETE_HORIZON_BIT else None
        if header.is_control:
            is_obsolete = transactions.on_marker(header, control_type_of(chunk, at, header))
            drops_all = is_obsolete and horizon is not None and horizon <= self._now_ms
        else:
            is_obsolete = False
            drops_all = transactions.on_records(header)
        keeps_empty = self._is_last_of_producer(header) or header.next_offset == self._last_stable_offset
        if drops_all or not header.record_count:
            self._stats.records_dropped += header.record_count
            if not keeps_empty:
                yield False
            elif not header.record_count:
                yield True
            else:
                yield empty_batch(header)
            return
        if header.is_control:
            if is_obsolete and horizon is None:
                yield with_horizon(chunk, at, header, self._now_ms + self._delete_retention_ms)
            else:
                yield True
            return
        selection = KeptRecords()
        keeps_tombstones = horizon is None or self._now_ms < horizon
        # Check whether the offset map covers every record in the batch and the batch has no offset gaps.
        is_in_map = (
            header.base_offset >= self._first_dirty_offset
            and header.last_offset <= self._map.latest_offset
            and header.record_count == header.last_offset_delta + 1
            and not header.is_transactional
        )
        if is_in_map:
            self._select_by_offset(header, keeps_tombstones, selection)
        else:
            data, start, stop = records_data(chunk, at, header)
            looked_at = 0
            starts: list[int] = []
            for stretch in iter_stretches(data, header.record_count, start, stop):
                self._select_by_key(header, stretch, len(starts), keeps_tombstones, selection)
                starts += stretch.starts
                looked_at += len(stretch.keys)
                if looked_at >= STEP_RECORDS_MAX:
                    yield None
                    looked_at = 0
            selection.starts = [*starts, stop]
        count = len(selection.chosen)
        self._stats.records_dropped += header.record_count - count
        needs_horizon = selection.has_tombstones and horizon is None
        if not count:
            yield empty_batch(header) if keeps_empty else False
        elif count == header.record_count and not needs_horizon:
            yield True
        else:
            # Validate the original checksum first, because the rebuilt batch gets a new checksum that would hide any corruption.
            validate(chunk, at, header)
            if is_in_map:
                data, start, stop = records_data(chunk, at, header)
                selection.starts = self._record_starts.take(header.base_offset, start) or (
                    yield from _find_starts(header, data, start, stop)
                )
            if needs_horizon:
                horizon = self._now_ms + self._delete_retention_ms
            yield rebuild_with(header, data, selection, horizon)

    def _select_by_offset(self, header: BatchHeader, keeps_tombstones: bool, selection: KeptRecords) -> None:
        """Use offsets to decide which records to retain, so that their keys do not have to be read. The offset map must cover the whole
        batch.
        """
        tagged_offsets = self._latest_offsets.between(header.base_offset, header.last_offset)
        if not keeps_tombstones:
            tagged_offsets = [tagged for tagged in tagged_offsets if not tagged & 1]
        base = header.base_offset
        selection.chosen = [(tagged >> 1) - base for tagged in tagged_offsets]
        selection.has_tombstones = any(tagged & 1 for tagged in tagged_offsets)

    def _select_by_key(self, header: BatchHeader, stretch: Stretch, first: int, keeps_tombstones: bool, selection: KeptRecords) -> None:
        keys, has_value = stretch.keys, stretch.has_value
        numbers = range(first, first + len(keys))
        latest = self._map.latest_offset
        if header.base_offset + stretch.offset_deltas[0] > latest:
            selection.chosen.extend(numbers)
            selection.has_tombstones = selection.has_tombstones or not all(values_by_record(stretch))
            return
        base = header.base_offset
        if base + stretch.offset_deltas[-1] <= latest and None not in keys and (has_value is True or keeps_tombstones):
            found = list(map(self._map.get, short_keys(keys)))  # type: ignore[arg-type]
            if found.count(None) == len(found):
                chosen = list(numbers)
            else:
                chosen = [
                    number
                    for number, tagged, delta in zip(numbers, found, stretch.offset_deltas, strict=True)
                    if tagged is None or base + delta >= tagged >> 1
                ]
        else:
            chosen = []
            for number, key, delta, is_value in zip(numbers, keys, stretch.offset_deltas, values_by_record(stretch), strict=True):
                offset = base + delta
                if offset > latest:
                    chosen.append(number)
                elif key is None:
                    # Count keyless records only in the clean section. Keyless records in the dirty section were already counted when that
                    # section was read.
                    self._stats.records_without_key += offset < self._first_dirty_offset
                else:
                    tagged = self._map.get(short_keys((key,))[0])
                    if (tagged is None or offset >= tagged >> 1) and (is_value or keeps_tombstones):
                        chosen.append(number)
        selection.chosen.extend(chosen)
        if has_value is not True and not selection.has_tombstones:
            values = values_by_record(stretch)
            selection.has_tombstones = not all(values[number - first] for number in chosen)

    def _is_last_of_producer(self, header: BatchHeader) -> bool:
        if header.producer_id <= NO_PRODUCER_ID:
            return False
        last = self._producers.get(header.producer_id)
        if last is None:
            return False
        if last.last_data_offset is not None:
            return header.last_offset == last.last_data_offset
        return header.is_control and header.producer_epoch == last.producer_epoch


def _find_starts(header: BatchHeader, data: bytes, start: int, stop: int) -> Generator[None, None, list[int]]:
    """Return the start position of each record in a batch, plus the end position of the last record. This generator yields periodically so
    that the caller can pause.
    """
    starts: list[int] = []
    while left := header.record_count - len(starts):
        if starts:
            yield None
        start = add_starts(starts, data, start, min(left, STEP_RECORDS_MAX))
    if start != stop:
        raise ApiError(
            Errors.CORRUPT_MESSAGE, f"Record is corrupt: the records do not match the size of the batch at offset {header.base_offset}"
        )
    return [*starts, stop]


def records_data(chunk: bytes, at: int, header: BatchHeader) -> tuple[bytes, int, int]:
    """Return a decompressed buffer containing a batch's records, and the start and end positions of the records within it."""
    if header.codec == Codec.NONE:
        return chunk, at + HEADER_BYTES, at + header.size_bytes
    payload = bytes(records_payload(chunk, at, header))
    return payload, 0, len(payload)


def values_by_record(stretch: Stretch) -> Sequence[bool]:
    return [stretch.has_value] * len(stretch.keys) if isinstance(stretch.has_value, bool) else stretch.has_value


def control_type_of(chunk: bytes, at: int, header: BatchHeader) -> ControlType | None:
    """Return the control record type of a batch, or None if the batch is empty. Unknown types are treated as LEADER_CHANGE, which
    compaction never removes.
    """
    if not header.record_count:
        return None
    control_type = decode_key(next(records_of(chunk, at, header)).key)
    return ControlType.LEADER_CHANGE if control_type is None else control_type
