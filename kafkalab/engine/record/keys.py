"""Extracts record keys for compaction without creating record objects.

Records from one producer usually have the same size and layout. This module detects consecutive records with the same layout by comparing
the bytes at the same position in each record. It then extracts all their keys in a single call. Other records are parsed one at a time, and
only their length and key are read.

Batches in the log were validated when they were appended, but a malformed batch still raises an error.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import chain, repeat
from struct import Struct
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import VARLONG_BYTES_MAX, read_varint

STRETCH_RECORDS_MAX: Final = 1024
"""The maximum number of records to parse into one :class:`Stretch`. The limit lets the caller yield to other work regularly."""

_RUN_RECORDS_MIN: Final = 32
"""Keys are extracted in bulk if at least this many consecutive records have the same size. With fewer records, it is faster to parse them
individually.
"""
_WALK_RECORDS_MIN: Final = 128
_LAST_BYTES: Final = bytes(range(0x80))
_MORE_BYTES: Final = bytes(range(0x80, 0x100))
_HEAD_BYTES_MAX: Final = 22
"""The maximum size of a record's leading fields: length, attributes, timestamp delta, offset delta, and the first byte of the key
length.
"""
_LOW_LENGTHS: Final = tuple(-(1 << 20) if byte & 1 else 1 + ((byte & 0x7F) >> 1) for byte in range(0x100))
_HIGH_LENGTHS: Final = tuple(1 + (byte << 6) for byte in range(0x80))
"""Lookup tables for the first and second bytes of a record's length varint. Adding the two entries gives the record size, including the
length field. A negative length gives a negative size.
"""
_KEY_SIZES: Final = tuple(-1 if byte & 0x81 else byte >> 1 for byte in range(0x100))
"""A lookup table that decodes a key length from the first byte of its varint. The entry is -1 if the key is null or the varint has more
than one byte.
"""


class Stretch(NamedTuple):
    """A group of consecutive records in a batch. Fields that hold a sequence have one element per record."""

    keys: Sequence[bytes | None]
    offset_deltas: Sequence[int]
    starts: Sequence[int]
    """The position of each record in the batch's payload; a record ends where the next one starts."""
    end: int
    has_value: Sequence[bool] | bool
    """Indicates which records have a value. This is either one flag per record, or a single bool that applies to all records."""


def iter_stretches(data: bytes, record_count: int, at: int = 0, end: int | None = None) -> Iterator[Stretch]:
    """Yield a batch's records in order, grouped into :class:`Stretch` objects.

    :param data: contains the decompressed records from ``at`` to ``end``.
    :raises ApiError: CORRUPT_MESSAGE if the data does not contain exactly ``record_count`` valid records.
    """
    if end is None:
        end = len(data)
    left = record_count
    walk = _WALK_RECORDS_MIN
    while left:
        if left >= _RUN_RECORDS_MIN:
            run = _find_run(data, at, end, min(left, STRETCH_RECORDS_MAX))
            if run is not None:
                yield run
                left -= len(run.keys)
                at = run.end
                walk = _WALK_RECORDS_MIN
                continue
        # The next records vary in size, so parse them one at a time. Each time the fast path for equal-sized records fails, parse more
        # records this way before trying it again.
        stretch = _walk(data, at, min(left, walk))
        yield stretch
        left -= len(stretch.keys)
        at = stretch.end
        walk = min(walk * 4, STRETCH_RECORDS_MAX)
    if at != end:
        raise _malformed("the records do not match the batch length")


def add_starts(starts: list[int], data: bytes, at: int, count: int) -> int:
    """Append the positions of the next ``count`` records to ``starts``, and return the end position of the last record.

    :raises ApiError: CORRUPT_MESSAGE if the data is truncated.
    """
    append = starts.append
    try:
        for _ in range(count):
            append(at)
            # As in the other loops here, varints of one and two bytes are decoded inline for speed.
            byte = data[at]
            if byte < 0x80:
                at += 1 + (byte >> 1)
            elif (second := data[at + 1]) < 0x80:
                at += 2 + ((byte & 0x7F | second << 7) >> 1)
            else:
                length, at = read_varint(data, at)
                at += length
                if length < 0:
                    raise _malformed("a length is negative")
    except IndexError:
        raise _malformed("the records are truncated") from None
    return at


def timestamp_delta(data: bytes, start: int) -> tuple[int, int, int]:
    """Return the timestamp delta of the record at ``start``, and the start and end positions of that field."""
    at = start + 2 if data[start] < 0x80 else start + 3 if data[start + 1] < 0x80 else read_varint(data, start)[1] + 1
    byte = data[at]
    if byte < 0x80:
        return (byte >> 1) ^ -(byte & 1), at, at + 1
    delta, end = read_varint(data, at, VARLONG_BYTES_MAX)
    return delta, at, end


def _find_run(data: bytes, start: int, data_end: int, limit: int) -> Stretch | None:
    """Return the consecutive records, beginning at ``start``, that all have the same layout. Return None if there are too few of them to
    parse in bulk.
    """
    try:
        length, body = read_varint(data, start)
        _, offset_at = read_varint(data, body + 1, VARLONG_BYTES_MAX)
        first_delta, key_size_at = read_varint(data, offset_at)
        key_size, key_at = read_varint(data, key_size_at)
        value_size_at = key_at + max(key_size, 0)
        value_size, value_at = read_varint(data, value_size_at)
    except IndexError:
        raise _malformed("the records are truncated") from None
    step = body - start + length
    if length < 0 or key_size < -1 or value_size < -1 or value_at + max(value_size, 0) > start + step:
        raise _malformed("a field is longer than its record")
    count = min(limit, (data_end - start) // step)
    # First check that the record, key and value lengths are the same in all records. Then check that the timestamp and offset deltas take
    # the same number of bytes in each record.
    columns = [*range(start, body), *range(key_size_at, key_at), *range(value_size_at, value_at)]
    for column in columns:
        values = data[column : column + step * count : step]
        count = len(values) - len(values.lstrip(values[:1]))
        if count < _RUN_RECORDS_MIN:
            return None
    for first, end in ((body + 1, offset_at), (offset_at, key_size_at)):
        for column in range(first, end):
            values = data[column : column + step * count : step]
            count = len(values) - len(values.lstrip(_LAST_BYTES if column + 1 == end else _MORE_BYTES))
            if count < _RUN_RECORDS_MIN:
                return None
    stop = start + step * count
    last_delta, _ = read_varint(data, offset_at + step * (count - 1))
    deltas: Sequence[int]
    if last_delta - first_delta == count - 1:
        # The offsets must be consecutive, because they are strictly increasing and the size of their range equals the record count.
        deltas = range(first_delta, last_delta + 1)
    else:
        deltas = [read_varint(data, position)[0] for position in range(offset_at, stop, step)]
    keys: Sequence[bytes | None]
    if key_size < 0:
        keys = [None] * count
    else:
        cut = _column_struct(key_at - start, key_size, step)
        keys = list(chain.from_iterable(cut.iter_unpack(memoryview(data)[start:stop])))
    return Stretch(keys, deltas, range(start, stop, step), stop, value_size >= 0)


@lru_cache(maxsize=1024)
def _column_struct(before: int, size: int, step: int) -> Struct:
    return Struct(f"{before}x{size}s{step - before - size}x")


def _walk(data: bytes, at: int, count: int) -> Stretch:
    keys: list[bytes | None] = []
    starts: list[int] = []
    tombstones: set[int] = set()
    low, high, sizes = _LOW_LENGTHS, _HIGH_LENGTHS, _KEY_SIZES
    try:
        for _ in repeat(None, count):
            starts.append(at)
            # For speed, this loop uses lookup tables and keeps its integers small. In CPython, bit shifts are slow and every int above 256
            # requires an allocation.
            head = data[at : at + _HEAD_BYTES_MAX]
            if head[0] < 0x80:
                end, place = at + low[head[0]], 2
            elif head[1] < 0x80:
                end, place = at + low[head[0]] + high[head[1]], 3
            else:
                length, place = read_varint(head, 0)
                end, place = at + place + length, place + 1
            while head[place] >= 0x80:  # skip the timestamp delta
                place += 1
            place += 1
            while head[place] >= 0x80:  # skip the offset delta
                place += 1
            size = sizes[head[place + 1]]
            if size >= 0:
                at += place + 2
                stop = at + size
                keys.append(data[at:stop])
            else:
                size, at = read_varint(data, at + place + 1)
                stop = at + max(size, 0)
                keys.append(data[at:stop] if size >= 0 else None)
            if data[stop] & 1:
                # An odd zigzag varint encodes a negative number. The only valid negative length is -1, which means a null value, so this
                # record is a tombstone.
                tombstones.add(starts[-1])
            if stop >= end:
                raise _malformed("a field is longer than its record")
            at = end
    except IndexError:
        raise _malformed("the records are truncated") from None
    if at > len(data):
        raise _malformed("the records are truncated")
    has_value = [start not in tombstones for start in starts] if tombstones else True
    return Stretch(keys, _offset_deltas(data, starts), starts, at, has_value)


def _offset_deltas(data: bytes, starts: Sequence[int]) -> Sequence[int]:
    first, last = _offset_delta(data, starts[0]), _offset_delta(data, starts[-1])
    if last - first == len(starts) - 1:
        # The offsets must be consecutive, because they are strictly increasing and the size of their range equals the record count.
        return range(first, last + 1)
    return [_offset_delta(data, start) for start in starts]


def _offset_delta(data: bytes, start: int) -> int:
    return read_varint(data, timestamp_delta(data, start)[2])[0]


def _malformed(what: str) -> ApiError:
    return ApiError(Errors.CORRUPT_MESSAGE, f"Record is corrupt: {what}")
