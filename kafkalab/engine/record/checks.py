"""Validates client records without creating record objects.

A large compressed batch is decompressed and validated one chunk at a time (:func:`check_pieces`). If a single record is larger than a
chunk, only the start of that record is checked.
"""

import itertools
from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import (
    HEADER_BYTES,
    NO_TIMESTAMP,
    VARINT_BYTES_MAX,
    VARLONG_BYTES_MAX,
    BatchHeader,
    Buffer,
    malformed,
    read_varint,
)
from kafkalab.engine.record.compression import PIECE_BYTES, decompressed_pieces

RECORD_BYTES_MIN: Final = 6
"""The minimum record size, excluding the length field: one byte each for the attributes, timestamp delta, offset delta, null key, null
value and header count.
"""

STREAMED_RECORDS_MAX: Final = 10_000_000
"""The record limit for batches that are too large to decompress in one piece. Even at this limit, validating a batch can block other
clients for seconds.
"""
HEADERS_MAX: Final = 1_000_000
"""The maximum number of headers in a record that is decompressed in several chunks. This limits how long validation can block other
clients.
"""

_STRIDES_MIN: Final = 16
_REPEATS_MIN: Final = 4
"""How many times the same record size must repeat before the parser tries its fast path for equal-sized records. Trying too early wastes
time: a few records can have the same size by chance, and each attempt costs as much as parsing ten records.
"""
_LOW_BYTE: Final = tuple((byte >> 1 & 0x3F) ^ -(byte & 1) for byte in range(256))
"""Maps the first byte of a zigzag varint to its contribution to the value. A table lookup is faster than the bit operations."""
_HIGH_WEIGHT: Final = tuple(-64 if byte & 1 else 64 for byte in range(256))
"""Maps the first byte of a zigzag varint to the multiplier for its second byte. The first byte determines the sign."""
_UNUSUAL: Final = -(2**14)
"""Marks a record length that is invalid, padded or longer than two bytes. It stays negative if the other byte's part is added."""
_SHORT_STEP: Final = tuple(1 + length if length >= RECORD_BYTES_MIN else _UNUSUAL for length in _LOW_BYTE)
"""Maps a one-byte record length to the distance to the next record."""
_LOW_STEP: Final = tuple(2 + length if length >= 0 else _UNUSUAL for length in _LOW_BYTE)
_HIGH_STEP: Final = tuple(64 * byte if 0 < byte < 0x80 else _UNUSUAL for byte in range(256))
"""The same for a two-byte length: the distance is the sum of the entries for its two bytes."""
_DELTA_MIN: Final = -(2**63)
_NOT_HIGHER: Final = {delta: bytes(byte for byte in range(128) if (byte >> 1) ^ -(byte & 1) <= delta) for delta in range(-64, 64)}
"""A lookup table for timestamp deltas that fit in a one-byte varint. For each delta, it lists the byte values that encode an equal or
smaller delta.
"""
_CONTINUED: Final = bytes(range(0x80, 0x100))
"""The byte values that have the varint continuation bit set."""
_CONTINUED_NON_NEGATIVE: Final = bytes(range(0x80, 0x100, 2))
"""The possible first bytes of a non-negative multi-byte varint."""
_IS_UPWARDS: Final = bytes(1 - (byte & 1) for byte in range(256))


def check_records(
    payload: Buffer, header: BatchHeader, *, at: int = 0, first: int = 0, keys_required: bool = False, timestamp_min: int | None = None
) -> tuple[int, bool]:
    """Validate the records sent by a client. Validation starts at position ``at`` in ``payload``, and ``first`` is the index of the record
    at that position.

    Return the largest timestamp and whether any individual record must be rejected. A record is rejected if it has no key and the topic is
    compacted, or if its timestamp is before ``timestamp_min``.

    :raises ApiError: INVALID_RECORD if the bytes do not match the header.
    """
    is_refused = False
    data = payload if isinstance(payload, bytes) else bytes(payload)
    total = len(data)
    delta_min = _DELTA_MIN if timestamp_min is None else timestamp_min - header.base_timestamp
    delta_of_none = NO_TIMESTAMP - header.base_timestamp
    largest = _DELTA_MIN
    try:
        for index in range(first, header.record_count):
            # Most varints are one or two bytes long. Longer varints fall back to the general reader.
            byte = data[at]
            if byte < 0x80:
                at += 1
                length = _LOW_BYTE[byte]
            elif (high := data[at + 1]) < 0x80:
                at += 2
                length = _LOW_BYTE[byte] + _HIGH_WEIGHT[byte] * high
            else:
                length, at = read_varint(data, at)
            end = at + length
            if length < 0 or end > total:
                raise malformed(f"record {index} is longer than its batch")
            at += 1
            byte = data[at]
            if byte < 0x80:
                at += 1
                delta = _LOW_BYTE[byte]
            else:
                delta, at = read_varint(data, at, VARLONG_BYTES_MAX)
            if delta > largest:
                largest = delta
            if delta < delta_min and delta != delta_of_none:
                is_refused = True
            byte = data[at]
            if byte < 0x80:
                at += 1
                delta = _LOW_BYTE[byte]
            elif (high := data[at + 1]) < 0x80:
                at += 2
                delta = _LOW_BYTE[byte] + _HIGH_WEIGHT[byte] * high
            else:
                delta, at = read_varint(data, at)
            if delta != index:
                raise malformed(f"record {index} has an unexpected offset delta of {delta}")
            byte = data[at]
            if byte < 0x80:
                at += 1
                size = _LOW_BYTE[byte]
            else:
                size, at = read_varint(data, at)
            if size > 0:
                at += size
            elif size < 0:
                if size != -1:
                    raise malformed(f"record {index} has an invalid key size of {size}")
                if keys_required:
                    is_refused = True
            byte = data[at]
            if byte < 0x80:
                at += 1
                size = _LOW_BYTE[byte]
            elif (high := data[at + 1]) < 0x80:
                at += 2
                size = _LOW_BYTE[byte] + _HIGH_WEIGHT[byte] * high
            else:
                size, at = read_varint(data, at)
            if size > 0:
                at += size
            elif size < -1:
                raise malformed(f"record {index} has an invalid value size of {size}")
            count = data[at]
            at += 1
            if count:
                at = _skip_headers(data, at - 1, end, index)
            if at != end:
                raise malformed(f"record {index} does not match its declared length")
    except IndexError:
        raise malformed("the records are truncated") from None
    if at != total:
        raise malformed("unexpected bytes after the last record")
    return max(NO_TIMESTAMP, header.base_timestamp + largest), is_refused


def check_record_bounds(payload: Buffer, header: BatchHeader, at: int = 0) -> int:
    """Validate only the record lengths and the record count in ``payload[at:]``. Return the largest timestamp.

    :raises ApiError: INVALID_RECORD if the records do not match the header.
    """
    data = payload if isinstance(payload, bytes) else bytes(payload)
    at, left, largest = _skip_records(data, at, header.record_count, _DELTA_MIN)
    if left or at != len(data):
        raise malformed("the records do not match the batch length")
    return max(NO_TIMESTAMP, header.base_timestamp + largest)


def _skip_records(data: bytes, at: int, left: int, largest: int) -> tuple[int, int, int]:
    """Skip complete records, starting at position ``at``. ``left`` is the maximum number to skip.

    Return the new position, the number of remaining records and the largest timestamp delta. Runs of equal-sized records are common and are
    skipped in one step.
    """
    total = len(data)
    last_step = 0
    last_delta_byte = -1
    left_at_new_size = left
    repeats_min = _REPEATS_MIN
    window = _STRIDES_MIN
    try:
        while left > 0:
            byte = data[at]
            if byte < 0x80:
                step = _SHORT_STEP[byte]
                delta_at = at + 2
            else:
                step = _LOW_STEP[byte] + _HIGH_STEP[data[at + 1]]
                delta_at = at + 3
            if step < 0:
                length, body = read_varint(data, at)
                if length < RECORD_BYTES_MIN:
                    raise malformed(f"a record has an invalid length of {length}")
                step = body - at + length
                delta_at = body + 1
            end = at + step
            if end > total:
                break
            # Most records were created in the same millisecond as the one before.
            if data[delta_at] != last_delta_byte:
                byte = data[delta_at]
                if byte < 0x80:
                    last_delta_byte = byte
                    delta = _LOW_BYTE[byte]
                elif (high := data[delta_at + 1]) < 0x80:
                    delta = _LOW_BYTE[byte] + _HIGH_WEIGHT[byte] * high
                else:
                    delta = read_varint(data, delta_at, VARLONG_BYTES_MAX)[0]
                if delta > largest:
                    largest = delta
            at = end
            left -= 1
            if step != last_step:
                last_step = step
                left_at_new_size = left
            elif left_at_new_size - left >= repeats_min:
                window = min(window, left, (total - at) // step)
                run = _count_equal_sized(data, at, data[at - step : delta_at - 1], step, window)
                largest = _largest_delta(data, delta_at + step, step, run, largest)
                at += run * step
                left -= run
                window = max(_STRIDES_MIN, window * 8 if run == window else 0)
                # A short run did not pay for the attempt, so wait longer before the next one.
                repeats_min = _REPEATS_MIN if run >= _STRIDES_MIN else 2 * repeats_min
    except IndexError:
        pass  # the next record is incomplete
    return at, left, largest


def _count_equal_sized(data: bytes, at: int, length_field: bytes, step: int, count_max: int) -> int:
    """Count the consecutive records from position ``at`` that start with ``length_field``."""
    count = count_max
    for index, byte in enumerate(length_field):
        column = data[at + index : at + index + step * count : step]
        count = len(column) - len(column.lstrip(bytes((byte,))))
    return count


def _largest_delta(data: bytes, first: int, step: int, count: int, largest: int) -> int:
    """Read ``count`` timestamp deltas that are spaced ``step`` bytes apart. Return the maximum of those deltas and ``largest``."""
    column = data[first : first + step * count : step]
    if not column.isascii():
        found = _largest_long_delta(data, column, first, step, count)
        if found is None:
            deltas = (read_varint(data, position, VARLONG_BYTES_MAX)[0] for position in range(first, first + step * count, step))
            found = max(deltas)
        return max(largest, found)
    # In this case, every timestamp delta fits in one byte. This is common, because the records in a batch are usually produced within
    # milliseconds of each other.
    higher = column.translate(None, _NOT_HIGHER[min(max(largest, -64), 63)]) if largest >= -64 else column
    return max((byte >> 1) ^ -(byte & 1) for byte in set(higher)) if higher else largest


def _largest_long_delta(data: bytes, column: bytes, first: int, step: int, count: int) -> int | None:
    """Return the largest of ``count`` multi-byte timestamp deltas that are spaced ``step`` bytes apart. Return None if the varints differ
    in length or are all negative.
    """
    columns = [column]
    while not columns[-1].isascii():
        if columns[-1].translate(None, _CONTINUED) or len(columns) == VARLONG_BYTES_MAX - 1:
            return None  # the varints differ in length, or are so long that they need individual validation
        start = first + len(columns)
        columns.append(data[start : start + step * count : step])
    if column.translate(None, _CONTINUED_NON_NEGATIVE):
        is_upwards = column.translate(_IS_UPWARDS)
        columns = [bytes(itertools.compress(digits, is_upwards)) for digits in columns]
        if not columns[0]:
            return None
    number = 0
    while columns:
        high = max(column := columns.pop())
        number = number << 7 | high & 0x7F
        if columns and column.count(high) < len(column):
            is_high = list(map(high.__eq__, column))
            columns = [bytes(itertools.compress(digits, is_high)) for digits in columns]
    return number >> 1


def _skip_headers(data: bytes, at: int, end: int, index: int) -> int:
    count, at = read_varint(data, at)
    if count < 0 or count > end - at:
        raise malformed(f"record {index} has an invalid header count of {count}")
    for _ in range(count):
        size, at = read_varint(data, at)
        if size < 0:
            raise malformed(f"a header of record {index} has no key")
        at += size
        size, at = read_varint(data, at)
        if size < -1:
            raise malformed(f"a header of record {index} has an invalid value size of {size}")
        if size > 0:
            at += size
        if at > end:
            raise malformed(f"a header of record {index} is longer than the record")
    return at


# --- in pieces --------------------------------------------------------------------------------------


class RecordShape(NamedTuple):
    """A record's metadata and field sizes, without its contents. A null field has size -1."""

    offset: int
    timestamp: int
    key_bytes: int
    value_bytes: int
    size_bytes: int
    """The value of the record's length field."""


def shapes_of(buf: Buffer, pos: int, header: BatchHeader) -> Iterator[RecordShape]:
    """Yield a :class:`RecordShape` for each record in the batch at ``pos``. Records of any size are supported.

    :raises ApiError: INVALID_RECORD if the records do not match the header.
    """
    reader = _PieceReader(decompressed_pieces(header.codec, memoryview(buf)[pos + HEADER_BYTES : pos + header.size_bytes]))
    for _ in range(header.record_count):
        yield _next_shape(reader, header)
    if not reader.is_at_end():
        raise malformed("unexpected bytes after the last record")


def check_pieces(
    pieces: Iterator[bytes], header: BatchHeader, *, in_full: bool, keys_required: bool = False, timestamp_min: int | None = None
) -> tuple[int, bool]:
    """Validate records that are decompressed in chunks.

    This is equivalent to :func:`check_records` if ``in_full`` is set, and to :func:`check_record_bounds` otherwise.

    :raises ApiError: INVALID_RECORD if the records do not match the header.
    """
    if header.record_count > STREAMED_RECORDS_MAX:
        raise ApiError(Errors.INVALID_RECORD, f"A batch has {header.record_count} records, more than the limit of {STREAMED_RECORDS_MAX}")
    reader = _PieceReader(pieces)
    count = left = header.record_count
    largest = _DELTA_MIN
    is_refused = False
    while left:
        start = reader.at
        end, still_left, largest = _skip_records(reader.data, start, left, largest)
        if still_left < left:
            if in_full:
                part = header._replace(record_count=count - still_left)
                is_refused |= check_records(
                    reader.data[start:end], part, first=count - left, keys_required=keys_required, timestamp_min=timestamp_min
                )[1]
            reader.skip(end - start)
            left = still_left
        elif len(reader.data) - start >= PIECE_BYTES or not reader.read_next_chunk():
            # The next record is either larger than a chunk or incomplete.
            shape = _next_shape(reader, header)
            if shape.offset - header.base_offset != count - left:
                raise malformed(f"record {count - left} has an unexpected offset delta of {shape.offset - header.base_offset}")
            largest = max(largest, shape.timestamp - header.base_timestamp)
            is_refused |= keys_required and shape.key_bytes < 0
            is_refused |= timestamp_min is not None and NO_TIMESTAMP != shape.timestamp < timestamp_min
            left -= 1
    if not reader.is_at_end():
        raise malformed("unexpected bytes after the last record")
    return max(NO_TIMESTAMP, header.base_timestamp + largest), is_refused


class _PieceReader:
    """Reads sequentially through chunked data, discarding the chunks that it has consumed."""

    __slots__ = ("_passed", "_pieces", "at", "data")

    def __init__(self, pieces: Iterator[bytes]) -> None:
        self._pieces = pieces
        # The number of bytes that have already been read and dropped from the buffer.
        self._passed = 0
        self.data = next(pieces, b"")
        self.at = 0
        """The position of the next byte in ``data``."""

    @property
    def position(self) -> int:
        """The number of bytes consumed so far."""
        return self._passed + self.at

    def read_next_chunk(self) -> bool:
        """Append the next chunk to the unread data. Return False if there are no more chunks."""
        piece = next(self._pieces, None)
        if piece is None:
            return False
        self._passed += self.at
        self.data = self.data[self.at :] + piece
        self.at = 0
        return True

    def is_at_end(self) -> bool:
        """Whether there is no more data."""
        return self.at == len(self.data) and not self.read_next_chunk()

    def skip(self, size: int) -> None:
        """Skip ``size`` bytes.

        :raises ApiError: INVALID_RECORD if fewer bytes remain.
        """
        while size > len(self.data) - self.at:
            size -= len(self.data) - self.at
            self.at = len(self.data)
            if not self.read_next_chunk():
                raise malformed("the records are truncated")
        self.at += size

    def number(self, bytes_max: int = VARINT_BYTES_MAX) -> int:
        """Read a varint.

        :raises ApiError: INVALID_RECORD if the varint is truncated or too long.
        """
        while len(self.data) - self.at < bytes_max and self.read_next_chunk():
            pass
        try:
            value, self.at = read_varint(self.data, self.at, bytes_max)
        except IndexError:
            raise malformed("the records are truncated") from None
        return value


def _next_shape(reader: _PieceReader, header: BatchHeader) -> RecordShape:
    length = reader.number()
    end = reader.position + length
    reader.skip(1)
    timestamp_delta = reader.number(VARLONG_BYTES_MAX)
    offset_delta = reader.number()
    sizes = []
    for what in ("key", "value"):
        size = reader.number()
        if size < -1 or reader.position + size > end:
            raise malformed(f"a record of {length} bytes has an invalid {what} size of {size}")
        reader.skip(max(0, size))
        sizes.append(size)
    header_count = reader.number()
    if not 0 <= header_count <= HEADERS_MAX:
        raise malformed(f"a record cannot have {header_count} headers")
    for _ in range(header_count):
        name_size = reader.number()
        if name_size < 0:
            raise malformed("a header has no key")
        reader.skip(name_size)
        reader.skip(max(0, reader.number()))
    if reader.position != end:
        raise malformed("a record does not match its declared length")
    timestamp = header.max_timestamp if header.is_log_append_time else header.base_timestamp + timestamp_delta
    return RecordShape(header.base_offset + offset_delta, timestamp, sizes[0], sizes[1], length)
