"""Converts between record batches and legacy message sets (message formats 0 and 1). Clients used message sets before Kafka 0.11.

Logs contain only record batches (format 2). Message sets appear only in Produce requests before version 3 and in Fetch responses before
version 4.

A message set is a sequence of messages, each with its own offset and CRC-32. Format 1 adds a timestamp. A compressed message, called a
wrapper, has another message set as its value. Neither format supports record headers, producer ids, transactions or zstd.
"""

import struct
import zlib
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import (
    CODEC_MASK,
    HEADER_BYTES,
    LENGTH_FIELD_END,
    LOG_APPEND_TIME_BIT,
    MAGIC,
    NO_TIMESTAMP,
    BatchHeader,
    Buffer,
    Record,
    build_batch,
    records_of,
    validate,
)
from kafkalab.engine.record.compression import Codec, LargeRecords, compress, decompress

PRODUCE_BATCHES_FROM: Final = 3
FETCH_BATCHES_FROM: Final = 4
"""The first Produce and Fetch versions that carry record batches instead of message sets."""
MAGIC_AT: Final = 16
"""The position of the format version, which is the same in a message and in a record batch."""
CONVERTED_BYTES_MAX: Final = 64 * 1024 * 1024
CONVERTED_RECORDS_MAX: Final = 250_000
"""The default limits on how many bytes a message format conversion may decompress and how many records it may process. A conversion at
these limits blocks the broker for a few seconds.
"""

_PREFIX: Final = struct.Struct(">qiI")
"""The fields before the checksummed part of a message: offset, length and CRC-32."""
_INT32: Final = struct.Struct(">i")
_INT64: Final = struct.Struct(">q")
_NULL: Final = _INT32.pack(-1)
_LENGTH_MIN: Final = (14, 22)
"""The length of a message with no key or value, indexed by message format version."""
_LZ4_FLAGS_AT: Final = 4
_LZ4_CONTENT_SIZE_BIT: Final = 0x08


class ConversionBudget:
    """Limits the memory and CPU time spent on message format conversion. A limit is needed because a few kilobytes of compressed data can
    contain millions of records.
    """

    def __init__(self, bytes_max: int = CONVERTED_BYTES_MAX, records_max: int = CONVERTED_RECORDS_MAX) -> None:
        self.bytes_left = bytes_max
        self.records_left = records_max

    def take_records(self, count: int) -> None:
        """:raises ApiError: MESSAGE_TOO_LARGE if ``count`` more records would exceed the budget."""
        if count > self.records_left:
            raise ApiError(Errors.MESSAGE_TOO_LARGE, "There are too many records to convert between message formats")
        self.records_left -= count

    def decompress(self, codec: int, data: bytes) -> bytes:
        """:raises ApiError: MESSAGE_TOO_LARGE if the result exceeds the budget, or INVALID_RECORD if the data is corrupt."""
        try:
            payload = decompress(codec, data, bytes_max=max(0, self.bytes_left))
        except ApiError as error:
            # Halve the remaining byte limit when decompression fails. This bounds the work wasted on invalid data, but still lets the other
            # partitions in the request be converted.
            self.bytes_left //= 2
            if isinstance(error, LargeRecords):
                raise ApiError(Errors.MESSAGE_TOO_LARGE, error.message) from None
            raise
        self.bytes_left -= len(payload)
        return payload


class OldMessage(NamedTuple):
    """A format 0 or format 1 message, together with the byte range that it occupies in the message set."""

    start: int
    end: int
    offset: int
    crc: int
    magic: int
    attributes: int
    timestamp: int
    key: bytes | None
    value: bytes | None
    is_intact: bool
    """Whether the message matches its checksum."""

    @property
    def codec(self) -> int:
        return self.attributes & CODEC_MASK

    @property
    def is_log_append_time(self) -> bool:
        return self.magic > 0 and self.attributes & LOG_APPEND_TIME_BIT != 0


def is_message_set(data: Buffer) -> bool:
    """Whether the data starts with a message in format 0 or 1."""
    return len(data) > MAGIC_AT and data[MAGIC_AT] < MAGIC


# --- reading message sets ------------------------------------------------------------------------


def iter_messages(data: bytes) -> Iterator[OldMessage]:
    """Yield the messages in a message set. Compressed wrapper messages are not decompressed. As in Kafka, a trailing partial message is
    ignored.

    :raises ApiError: CORRUPT_MESSAGE or INVALID_RECORD if a message is malformed.
    """
    start = 0
    while start + MAGIC_AT < len(data):
        offset, length, crc = _PREFIX.unpack_from(data, start)
        magic, end = data[start + MAGIC_AT], start + LENGTH_FIELD_END + length
        if magic >= MAGIC:
            error = Errors.INVALID_RECORD if magic == MAGIC else Errors.CORRUPT_MESSAGE
            raise ApiError(error, f"A message set cannot contain message format {magic}")
        if length < _LENGTH_MIN[magic]:
            raise ApiError(Errors.CORRUPT_MESSAGE, f"A message of {length} bytes is smaller than its own header")
        if end > len(data):
            return
        body = data[start + MAGIC_AT : end]
        timestamp = _INT64.unpack_from(body, 2)[0] if magic else NO_TIMESTAMP
        key, at = _read_nullable(body, 2 + magic * _INT64.size)
        value, _ = _read_nullable(body, at)
        yield OldMessage(start, end, offset, crc, magic, body[1], timestamp, key, value, zlib.crc32(body) == crc)
        start = end


def _read_nullable(body: bytes, at: int) -> tuple[bytes | None, int]:
    start = at + _INT32.size
    size = int.from_bytes(body[at:start], signed=True)
    end = start + max(0, size)
    if end > len(body):
        raise ApiError(Errors.CORRUPT_MESSAGE, "A key or value is longer than its message")
    return None if size < 0 else body[start:end], end


def records_in(message: OldMessage, budget: ConversionBudget) -> list[Record]:
    """Return the records in a message. An uncompressed message holds one record, while a compressed wrapper message can hold several.

    :raises ApiError: if the message is corrupt or invalid, or if converting it would exceed the limits in ``budget``.
    """
    if not message.is_intact:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"Record is corrupt (stored crc = {message.crc})")
    if not message.codec:
        budget.take_records(1)
        return [Record(message.offset, message.timestamp, message.key, message.value)]
    if message.codec >= Codec.ZSTD:
        raise ApiError(Errors.INVALID_RECORD, f"Message format {message.magic} does not support compression type id {message.codec}")
    block = message.value or b""
    if message.codec == Codec.LZ4 and message.magic == 0:
        block = _with_lz4_checksum(block, covers_from=_LZ4_FLAGS_AT)
    records: list[Record] = []
    for inner in iter_messages(budget.decompress(message.codec, block)):
        if inner.codec or inner.magic != message.magic:
            raise ApiError(Errors.INVALID_RECORD, "Inner messages must be uncompressed and have the same format as their wrapper")
        records += records_in(inner, budget)
    if not records:
        raise ApiError(Errors.INVALID_RECORD, "A compressed message must contain at least one message")
    # In format 1, inner offsets are relative, and the wrapper has the absolute offset of the last record.
    if message.magic and (shift := message.offset - records[-1].offset) > 0:
        records = [record._replace(offset=record.offset + shift) for record in records]
    return [record._replace(timestamp=message.timestamp) for record in records] if message.is_log_append_time else records


def up_convert(data: bytes, budget: ConversionBudget) -> bytes:
    """Convert a producer's message set to one record batch with the same codec. A record batch is returned unchanged.

    :raises ApiError: with the error to return to the producer.
    """
    if len(data) > MAGIC_AT and data[MAGIC_AT] == MAGIC:
        return data
    first: OldMessage | None = None
    records: list[Record] = []
    for message in iter_messages(data):
        if first is None:
            first = message
        elif first.codec or message.codec:
            raise ApiError(Errors.INVALID_RECORD, "A compressed message must be the only message for its partition")
        elif message.magic != first.magic:
            raise ApiError(Errors.INVALID_RECORD, "All messages for a partition must have the same format")
        records += records_in(message, budget)
    if first is None:
        raise ApiError(Errors.INVALID_RECORD, "The message set has no complete message")
    if any(record.timestamp < NO_TIMESTAMP for record in records):
        raise ApiError(Errors.INVALID_TIMESTAMP, "A message cannot have a negative timestamp")
    return build_batch(records, codec=first.codec)


# --- writing message sets ------------------------------------------------------------------------


def down_convert(data: bytes, position: int, header: BatchHeader, magic: int, from_offset: int, budget: ConversionBudget) -> bytes:
    """Convert the batch at ``position`` to a message set with the same codec.

    Record headers, transaction markers and records before ``from_offset`` are dropped, so the result can be empty.

    :raises ApiError: with the error to return to the consumer.
    """
    # Validate the stored batch first. The converted messages get new checksums, which would hide any corruption from the consumer.
    validate(data, position, header)
    if header.is_control or not header.record_count:
        return b""
    if header.codec == Codec.ZSTD:
        raise ApiError(Errors.UNSUPPORTED_COMPRESSION_TYPE, f"Message format {magic} does not support zstd")
    budget.take_records(header.record_count)
    payload = budget.decompress(header.codec, data[position + HEADER_BYTES : position + header.size_bytes])
    plain = header._replace(attributes=header.attributes & ~CODEC_MASK, batch_length=HEADER_BYTES - LENGTH_FIELD_END + len(payload))
    records = [record for record in records_of(bytes(HEADER_BYTES) + payload, 0, plain) if record.offset >= from_offset]
    try:
        return build_message_set(records, magic, codec=header.codec, is_log_append_time=header.is_log_append_time)
    except struct.error:
        raise ApiError(Errors.CORRUPT_MESSAGE, "The offset or timestamp of a record is out of range") from None


def build_message_set(records: Sequence[Record], magic: int, *, codec: int = Codec.NONE, is_log_append_time: bool = False) -> bytes:
    """Encode records in message format 0 or 1, keeping their offsets."""
    if not records:
        return b""
    attributes = LOG_APPEND_TIME_BIT if magic and is_log_append_time else 0
    base_offset = records[0].offset if magic and codec else 0
    messages = b"".join(
        [_message(magic, attributes, offset - base_offset, timestamp, key, value) for offset, timestamp, key, value, _ in records]
    )
    if not codec:
        return messages
    block = compress(codec, messages)
    if codec == Codec.LZ4 and magic == 0:
        block = _with_lz4_checksum(block, covers_from=0)
    return _message(magic, attributes | codec, records[-1].offset, max(record.timestamp for record in records), None, block)


def _message(magic: int, attributes: int, offset: int, timestamp: int, key: bytes | None, value: bytes | None) -> bytes:
    body = b"".join(
        (
            bytes((magic, attributes)),
            _INT64.pack(timestamp) if magic else b"",
            _NULL if key is None else _INT32.pack(len(key)) + key,
            _NULL if value is None else _INT32.pack(len(value)) + value,
        )
    )
    return _PREFIX.pack(offset, _INT32.size + len(body), zlib.crc32(body)) + body


def _with_lz4_checksum(frame: bytes, *, covers_from: int) -> bytes:
    """Recompute the header checksum of an LZ4 frame.

    The standard checksum covers the header from the flags field onward. In message format 0, the checksum also covers the preceding magic
    number (KIP-57).
    """
    from xxhash import xxh32_intdigest

    if len(frame) <= _LZ4_FLAGS_AT:
        return frame
    at = _LZ4_FLAGS_AT + 2 + (_INT64.size if frame[_LZ4_FLAGS_AT] & _LZ4_CONTENT_SIZE_BIT else 0)
    return frame[:at] + bytes((xxh32_intdigest(frame[covers_from:at]) >> 8 & 0xFF,)) + frame[at + 1 :]
