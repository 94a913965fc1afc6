"""Parses fetched bytes into records. Record positions are found first, and record objects are built only on demand."""

import struct
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import (
    BATCH_LENGTH_MIN,
    CODEC_MASK,
    CONTROL_BIT,
    HEADER_BYTES,
    LENGTH_FIELD_END,
    TRANSACTIONAL_BIT,
    VARLONG_BYTES_MAX,
    BatchHeader,
    malformed,
    read_header,
    read_varint,
    records_payload,
    validate,
)
from kafkalab.engine.record.compression import DECOMPRESSED_BYTES_MAX, LargeRecords
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.columns import Batch, Columns, Located, read_field, read_headers
from kafkalab.records.search.screens import Screen, survivors
from kafkalab.records.search.sieves import NOWHERE, Finder, Sieve

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse

_OUTLINE: Final = struct.Struct(">qi9xhi8xqq6xi")
"""Unpacks these fields from a batch header: base offset, length, attributes, last offset delta, max timestamp, producer id and record
count.
"""
GROUP_BYTES: Final = 512 << 10
"""Batches are searched in groups of about this size, measured before decompression. Grouping saves time, because starting a search costs as
much as scanning about a hundred small records.
"""
GROUP_PAYLOAD_BYTES_MAX: Final = 16 << 20
"""The maximum decompressed size of a group of batches that are searched together. Above this size, the batches are searched one
at a time.
"""


class Fetched(NamedTuple):
    """Consecutive record batches fetched from a partition. The last batch may be truncated."""

    data: bytes
    aborted: Sequence[tuple[int, int]] | None = ()
    """The first offset and producer id of each aborted transaction. None if the data starts at or after the last stable offset."""

    @classmethod
    def committed(cls, result: FetchResponse.Partition) -> Fetched:
        """Take a partition's part of the response to a ``read_committed`` fetch."""
        aborted = [(transaction.first_offset, transaction.producer_id) for transaction in result.aborted_transactions or ()]
        return cls(bytes(result.records or b""), aborted)


_CandidateBatch = tuple[int, TransactionStatus, list[int] | None]
"""A batch that may contain search matches. The tuple holds the batch's byte position, its :class:`TransactionStatus`, and the
positions of the records that may match, if they are already known.
"""
_Selected = tuple[Batch, bytes, list[int]]
"""A batch selected for parsing. The tuple holds the batch, the buffer that contains its records, and the start position of each record to
parse.
"""


class _LargeGroup(Exception):
    """Raised when a group of batches decompresses to more than GROUP_PAYLOAD_BYTES_MAX."""


class Chunk:
    """The record batches from one fetch response. Only complete batches that start before ``end_offset`` are included."""

    def __init__(self, topic: str, partition: int, fetched: Fetched, end_offset: int, sieve: Sieve | None) -> None:
        self._topic, self._partition, self._sieve = topic, partition, sieve
        self._data = data = fetched.data
        self._candidate_batches: list[_CandidateBatch] = []
        self.holes: list[tuple[int, int]] = []
        """The offset ranges that contain no records."""
        self.first_offset = next_offset = int.from_bytes(data[:8], "big")
        coming_aborts = sorted(fetched.aborted or (), reverse=True)
        aborting: set[int] = set()
        plain, otherwise = TransactionStatus.PLAIN, TransactionStatus.UNDECIDED if fetched.aborted is None else TransactionStatus.COMMITTED
        find: Finder | None = None
        place = timestamp_ms = -1
        position, size, unpack = 0, len(data), _OUTLINE.unpack_from
        while position + HEADER_BYTES <= size:
            base_offset, length, attributes, last_delta, max_timestamp_ms, producer_id, count = unpack(data, position)
            end = position + LENGTH_FIELD_END + length
            if end > size or length < BATCH_LENGTH_MIN:
                break
            if base_offset > next_offset:
                self.holes.append((next_offset, base_offset))
                next_offset = base_offset
            if base_offset >= end_offset:
                break
            next_offset, timestamp_ms, transaction_status = base_offset + last_delta + 1, max_timestamp_ms, plain
            if count <= last_delta:
                self._record_gaps(position)
            if attributes & (TRANSACTIONAL_BIT | CONTROL_BIT):
                while coming_aborts and coming_aborts[-1][0] < next_offset:
                    aborting.add(coming_aborts.pop()[1])
                if attributes & CONTROL_BIT:
                    transaction_status = TransactionStatus.CONTROL
                    aborting.discard(producer_id)
                else:
                    transaction_status = TransactionStatus.ABORTED if producer_id in aborting else otherwise
            if sieve is None or attributes & (CODEC_MASK | CONTROL_BIT):
                self._candidate_batches.append((position, transaction_status, None))
            elif place < end:
                # Search the raw bytes of all uncompressed batches in one pass. This is faster than starting a new search for each batch.
                find = find or sieve(data)
                try:
                    starts, place = _locate(data, position + HEADER_BYTES, end, find, place)
                    if starts:
                        self._candidate_batches.append((position, transaction_status, starts))
                except ApiError, IndexError:
                    self._candidate_batches.append((position, transaction_status, None))
            position = end
        self.next_offset = next_offset
        self.size_bytes = position
        self.last_timestamp_ms = timestamp_ms
        self.first_timestamp_ms = read_header(data).base_timestamp if position else -1

    def transaction_statuses(self) -> Iterator[tuple[int, TransactionStatus]]:
        """Yield the byte position and :class:`TransactionStatus` of each batch. A batch is skipped if a quick scan of its raw
        bytes shows that it cannot match the search filter.
        """
        return ((position, transaction_status) for position, transaction_status, _ in self._candidate_batches)

    def records(self, *, backwards: bool, screen: Screen | None = None) -> Iterator[ListedRecord]:
        """Yield the records that may match the search filter. The other records are rejected before parsing, by quick checks on the raw
        bytes and on whole batches.

        A batch that cannot be read yields a single UNREADABLE record.
        """
        groups = self._groups() if self._sieve or screen else [[candidate] for candidate in self._candidate_batches]
        for group in reversed(groups) if backwards else groups:
            yield from self._records_of(group, screen, step=-1 if backwards else 1)

    def _groups(self) -> list[list[_CandidateBatch]]:
        groups: list[list[_CandidateBatch]] = []
        for candidate in self._candidate_batches:
            if groups and candidate[0] - groups[-1][0][0] < GROUP_BYTES:
                groups[-1].append(candidate)
            else:
                groups.append([candidate])
        return groups

    def _records_of(self, group: list[_CandidateBatch], screen: Screen | None, step: int) -> Iterator[ListedRecord]:
        try:
            selected = self._select(group, screen)
        except (ApiError, IndexError, _LargeGroup) as error:
            if len(group) == 1:
                yield self._unreadable(read_header(self._data, group[0][0]), error)
            else:
                for candidate in group[::step]:
                    yield from self._records_of([candidate], screen, step)
            return
        for (header, transaction_status), payload, starts in selected[::step]:
            try:
                for start in starts[::step]:
                    yield self._record(payload, start, header, transaction_status)
            except (ApiError, IndexError) as error:
                yield self._unreadable(header, error)

    def _unreadable(self, header: BatchHeader, error: Exception) -> ListedRecord:
        reason = why_unreadable(header, error).encode()
        place = (self._topic, self._partition, header.last_offset, header.max_timestamp)
        return ListedRecord(*place, None, reason, (), header, TransactionStatus.UNREADABLE)

    def _select(self, group: list[_CandidateBatch], screen: Screen | None) -> list[_Selected]:
        """Select the records that may match the search filter, in log order. This step runs only fast checks, which look at raw bytes or at
        a whole batch. Control records are always selected.
        """
        data = self._data
        selected: dict[int, _Selected] = {}
        searched: list[_CandidateBatch] = []
        batches: list[Batch] = []
        for candidate in group:
            position, transaction_status, starts = candidate
            header = read_header(data, position)
            validate(data, position, header)
            batch = Batch(header, transaction_status)
            if header.is_control:
                payload = bytes(records_payload(data, position, header))
                selected[position] = batch, payload, _locate(payload, 0, len(payload), None)[0]
            elif starts is not None and screen is None:
                selected[position] = batch, data, starts
            else:
                searched.append(candidate)
                batches.append(batch)
        if batches:
            columns = Columns(self._partition, batches, partial(self._located, searched, batches))
            if kept := columns.located.starts if screen is None else survivors(screen, columns):
                payload, starts, counts = columns.located
                passed = taken = 0
                for (position, _, _), batch, count in zip(searched, batches, counts, strict=True):
                    passed += count
                    if count and (end := bisect_right(kept, starts[passed - 1], taken)) > taken:
                        selected[position], taken = (batch, payload, kept[taken:end]), end
        return [selected[position] for position in sorted(selected)]

    def _located(self, group: list[_CandidateBatch], batches: list[Batch]) -> Located:
        """Join the batches' decompressed records into one buffer, and find where each record starts.

        A record is left out if a quick scan of its raw bytes shows that it cannot match the search filter.
        """
        parts, size = [], 0
        for (position, _, _), (header, _) in zip(group, batches, strict=True):
            parts.append(records_payload(self._data, position, header))
            size += len(parts[-1])
            if size > GROUP_PAYLOAD_BYTES_MAX and len(group) > 1:
                raise _LargeGroup
        payload = b"".join(parts)
        located, find, place, begin = Located(payload, [], []), None, -1, 0
        for (position, _, starts), part in zip(group, parts, strict=True):
            if starts is None:
                find = find or (self._sieve(payload) if self._sieve else None)
                starts, place = _locate(payload, begin, begin + len(part), find, place)
            else:
                shift = begin - position - HEADER_BYTES
                starts = [start + shift for start in starts]
            located.starts.extend(starts)
            located.counts.append(len(starts))
            begin += len(part)
        return located

    def _record(self, payload: bytes, at: int, header: BatchHeader, transaction_status: TransactionStatus) -> ListedRecord:
        timestamp_delta, at = read_varint(payload, at + 1, VARLONG_BYTES_MAX)
        offset_delta, at = read_varint(payload, at)
        key, at = read_field(payload, at)
        value, at = read_field(payload, at)
        headers = read_headers(payload, at) if payload[at] else ()
        timestamp_ms = header.max_timestamp if header.is_log_append_time else header.base_timestamp + timestamp_delta
        offset = header.base_offset + offset_delta
        return ListedRecord(self._topic, self._partition, offset, timestamp_ms, key, value, headers, header, transaction_status)

    def _record_gaps(self, position: int) -> None:
        header = read_header(self._data, position)
        try:
            payload = bytes(records_payload(self._data, position, header)) if header.record_count else b""
            starts, _ = _locate(payload, 0, len(payload), None)
            deltas = [read_varint(payload, read_varint(payload, start + 1, VARLONG_BYTES_MAX)[1])[0] for start in starts]
        except ApiError, IndexError:
            return  # Report the corrupt batch instead of its records.
        expected = 0
        for delta in [*deltas, header.last_offset_delta + 1]:
            if delta > expected:
                self.holes.append((header.base_offset + expected, header.base_offset + delta))
            expected = delta + 1


def why_unreadable(header: BatchHeader, error: Exception) -> str:
    """Name the offsets of a batch whose records could not be decoded, and the reason."""
    first = header.base_offset
    last = header.last_offset
    if isinstance(error, LargeRecords):
        text = translatable("Offsets {first} to {last} could not be read, because their batch decompresses to more than {size} MiB.")
        return text.format(first=first, last=last, size=DECOMPRESSED_BYTES_MAX >> 20)
    text = translatable("Offsets {first} to {last} could not be read, because their batch is corrupt: {reason}")
    return text.format(first=first, last=last, reason=error if isinstance(error, ApiError) else malformed("the records are truncated"))


def _locate(payload: bytes, at: int, end: int, find: Finder | None, place: int = -1) -> tuple[list[int], int]:
    """Use ``find`` to locate the records in ``payload[at:end]`` that may match the search. If ``find`` is None, all records are included.

    Returns the start position of each candidate record, just after its length prefix. Also returns the position of the first possible match
    beyond the last of these records.
    """
    starts = []
    if find is not None and place < at:
        place = find(at)
    while at < end and place < end:
        low = payload[at]
        if low < 0x80:
            start = at + 1
            at = start + (low >> 1)
        elif (high := payload[at + 1]) < 0x80:
            start = at + 2
            at = start + ((low & 0x7F) >> 1 | high << 6)
        else:
            length, start = read_varint(payload, at)
            at = start + length if length > 0 else NOWHERE
        if place < at:
            if at > end:
                raise malformed("a record is longer than its batch")
            starts.append(start)
            if find is not None:
                place = find(at)
    return starts, place
