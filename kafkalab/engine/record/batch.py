"""Record batches in message format v2. Kafka sends, stores and replicates records in batches.

Batches are handled as raw bytes. The broker parses the 61-byte header. For client batches, it also scans the records, but does not create
record objects. The checksum does not cover the base offset or leader epoch, so a leader can set those fields without recomputing it.

A malformed batch raises :class:`ApiError`, so that the error can be returned to the client that sent the batch.
"""

import struct
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple, Self

from crc32c import crc32c

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.compression import Codec, compress, decompress

HEADER_BYTES: Final = 61
LENGTH_FIELD_END: Final = 12
"""The position at which the length field ends. The batch length excludes these first 12 bytes."""
STAMP_BYTES: Final = 16
"""The size of the header prefix that the leader overwrites: base offset, length and leader epoch."""
CRC_START: Final = 21
BATCH_LENGTH_MIN: Final = HEADER_BYTES - LENGTH_FIELD_END
MAGIC: Final = 2
NO_PRODUCER_ID: Final = -1
NO_SEQUENCE: Final = -1
NO_TIMESTAMP: Final = -1
SEQUENCE_MAX: Final = 2**31 - 1

CODEC_MASK: Final = 0x07
LOG_APPEND_TIME_BIT: Final = 0x08
TRANSACTIONAL_BIT: Final = 0x10
CONTROL_BIT: Final = 0x20
DELETE_HORIZON_BIT: Final = 0x40

Buffer = bytes | bytearray | memoryview

_HEADER: Final = struct.Struct(">qiibIhiqqqhii")
EXTENT: Final = struct.Struct(">qi11xi")
"""Unpacks only a batch's base offset, length and last offset delta. Used on hot paths, where parsing the whole header is too slow."""
_STAMP: Final = struct.Struct(">qii")
_HEAD: Final = struct.Struct(">qiibI")
_AFTER_CRC: Final = struct.Struct(">hiqqqhii")
_unpack_header = _HEADER.unpack_from
_new_tuple = tuple.__new__


class BatchHeader(NamedTuple):
    """The batch header fields, in wire order."""

    base_offset: int
    batch_length: int
    partition_leader_epoch: int
    magic: int
    crc: int
    attributes: int
    last_offset_delta: int
    base_timestamp: int
    max_timestamp: int
    producer_id: int
    producer_epoch: int
    base_sequence: int
    record_count: int

    @property
    def size_bytes(self) -> int:
        """The total size of the batch, including its header."""
        return LENGTH_FIELD_END + self.batch_length

    @property
    def last_offset(self) -> int:
        return self.base_offset + self.last_offset_delta

    @property
    def next_offset(self) -> int:
        return self.base_offset + self.last_offset_delta + 1

    @property
    def codec(self) -> int:
        return self.attributes & CODEC_MASK

    @property
    def is_log_append_time(self) -> bool:
        return self.attributes & LOG_APPEND_TIME_BIT != 0

    @property
    def is_transactional(self) -> bool:
        return self.attributes & TRANSACTIONAL_BIT != 0

    @property
    def is_control(self) -> bool:
        return self.attributes & CONTROL_BIT != 0

    @property
    def last_sequence(self) -> int:
        """The sequence number of the last record, or -1 if the batch has no producer id. Sequence numbers wrap from 2**31-1 to 0."""
        if self.base_sequence == NO_SEQUENCE:
            return NO_SEQUENCE
        return (self.base_sequence + self.last_offset_delta) & SEQUENCE_MAX


class Record(NamedTuple):
    """One decoded record. ``timestamp`` is the append time if the batch uses LogAppendTime."""

    offset: int
    timestamp: int
    key: bytes | None
    value: bytes | None
    headers: tuple[tuple[str, bytes | None], ...] = ()


class BinaryName(str):
    """A record header key that is not valid UTF-8. As in Java, invalid bytes appear as U+FFFD. Re-encoding the key produces the original
    bytes.
    """

    content: bytes

    def __new__(cls, content: bytes) -> Self:
        name = super().__new__(cls, content.decode(errors="replace"))
        name.content = content
        return name

    def __getnewargs__(self) -> tuple[bytes]:  # type: ignore[override]
        return (self.content,)


def header_name(content: bytes) -> str:
    try:
        return content.decode()
    except UnicodeDecodeError:
        return BinaryName(content)


def read_header(buf: Buffer, pos: int = 0) -> BatchHeader:
    """Parse the batch header at ``pos``. The caller must ensure that 61 bytes are available."""
    return _new_tuple(BatchHeader, _unpack_header(buf, pos))


def iter_headers(buf: Buffer) -> Iterator[tuple[int, BatchHeader]]:
    """Yield the position and header of each complete batch, ignoring a trailing partial batch.

    :raises ApiError: CORRUPT_MESSAGE if a batch length is smaller than the header size.
    """
    pos, end = 0, len(buf)
    while pos + HEADER_BYTES <= end:
        header: BatchHeader = _new_tuple(BatchHeader, _unpack_header(buf, pos))
        if header.batch_length < BATCH_LENGTH_MIN:
            raise ApiError(Errors.CORRUPT_MESSAGE, f"A batch of {header.batch_length} bytes is smaller than its own header")
        size = LENGTH_FIELD_END + header.batch_length
        if pos + size > end:
            return
        yield pos, header
        pos += size


def batches_up_to_epoch(buf: bytes | memoryview, leader_epoch: int) -> bytes | memoryview:
    """Return ``buf`` up to, but not including, the first batch with an epoch above ``leader_epoch``. Usually this is the whole buffer."""
    pos, end = 0, len(buf)
    while pos + HEADER_BYTES <= end:
        _, batch_length, epoch = _STAMP.unpack_from(buf, pos)
        if epoch > leader_epoch:
            return buf[:pos]
        if batch_length < BATCH_LENGTH_MIN:
            # The batch length is invalid. Stop scanning, and let the append reject the batch.
            break
        pos += LENGTH_FIELD_END + batch_length
    return buf


def validate(buf: Buffer, pos: int, header: BatchHeader) -> None:
    """Run the checks that apply to all batches, whether they come from clients or from other brokers.

    The record count is not required to match the offset range, because compaction removes records from batches.
    :func:`validate_client_batch` adds that check for client batches.

    :raises ApiError: CORRUPT_MESSAGE for a wrong length or checksum, INVALID_RECORD for an unsupported format or invalid counts.
    """
    if header.batch_length < BATCH_LENGTH_MIN:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"A batch of {header.batch_length} bytes is smaller than its own header")
    end = pos + LENGTH_FIELD_END + header.batch_length
    if end > len(buf):
        raise ApiError(Errors.CORRUPT_MESSAGE, f"A batch of {header.size_bytes} bytes is truncated after {len(buf) - pos} bytes")
    if header.magic != MAGIC:
        raise ApiError(Errors.INVALID_RECORD, f"Record batches must have magic version {MAGIC}, not {header.magic}")
    if crc32c(memoryview(buf)[pos + CRC_START : end]) != header.crc:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"Record is corrupt (stored crc = {header.crc}) at offset {header.base_offset}")
    if header.record_count < 0 or header.last_offset_delta < 0:
        raise ApiError(
            Errors.INVALID_RECORD,
            f"A batch cannot have {header.record_count} records and a last offset delta of {header.last_offset_delta}",
        )


def validate_client_batch(header: BatchHeader) -> None:
    """Validate the header of a batch sent by a client.

    :raises ApiError: INVALID_RECORD, with the same message as Kafka.
    """
    if header.base_offset != 0:
        raise ApiError(
            Errors.INVALID_RECORD, f"The baseOffset of the record batch in the append should be 0, but it is {header.base_offset}"
        )
    if header.record_count <= 0:
        raise ApiError(Errors.INVALID_RECORD, f"Invalid reported count for record batch: {header.record_count}")
    if header.record_count != header.last_offset_delta + 1:
        raise ApiError(
            Errors.INVALID_RECORD,
            f"Inconsistent batch offset range [{header.base_offset}, {header.last_offset}] and count of records {header.record_count}",
        )
    if header.is_control:
        raise ApiError(Errors.INVALID_RECORD, "Clients are not allowed to write control records")
    if header.producer_id >= 0 and header.base_sequence < 0:
        raise ApiError(
            Errors.INVALID_RECORD,
            f"Invalid sequence number {header.base_sequence} in record batch with producerId {header.producer_id}",
        )


def stamp(buf: bytearray, pos: int, base_offset: int, leader_epoch: int) -> None:
    """Write the base offset and leader epoch into the batch at ``pos``. The checksum does not cover these fields."""
    _STAMP.pack_into(buf, pos, base_offset, int.from_bytes(buf[pos + 8 : pos + LENGTH_FIELD_END], "big", signed=True), leader_epoch)


def stamped_head(header: BatchHeader, base_offset: int, leader_epoch: int) -> bytes:
    """Return the first :data:`STAMP_BYTES` bytes of a batch, with the given base offset and leader epoch.

    The rest of the batch is stored unchanged.
    """
    return _STAMP.pack(base_offset, header.batch_length, leader_epoch)


def rebuild(header: BatchHeader, payload: bytes, *, attributes: int, max_timestamp: int) -> bytes:
    """Re-encode a batch with a new payload, attributes or timestamp. Used for recompression and for setting the log append time."""
    after_crc = (
        _AFTER_CRC.pack(
            attributes,
            header.last_offset_delta,
            header.base_timestamp,
            max_timestamp,
            header.producer_id,
            header.producer_epoch,
            header.base_sequence,
            header.record_count,
        )
        + payload
    )
    head = _HEAD.pack(
        header.base_offset, CRC_START - LENGTH_FIELD_END + len(after_crc), header.partition_leader_epoch, MAGIC, crc32c(after_crc)
    )
    return head + after_crc


def records_payload(buf: Buffer, pos: int, header: BatchHeader) -> Buffer:
    """Return a batch's decompressed record data.

    :raises ApiError: INVALID_RECORD if the records cannot be decompressed or exceed the broker's size limit.
    """
    block = memoryview(buf)[pos + HEADER_BYTES : pos + header.size_bytes]
    codec = header.codec
    if codec == Codec.NONE:
        return block
    return decompress(codec, block)


def iter_records(buf: Buffer) -> Iterator[Record]:
    """Iterate in order over the records in every complete batch in ``buf``, including control records.

    :raises ApiError: INVALID_RECORD when the records do not match the header of their batch.
    """
    for pos, header in iter_headers(buf):
        yield from records_of(buf, pos, header)


def records_of(buf: Buffer, pos: int, header: BatchHeader) -> Iterator[Record]:
    """Decode the records in the batch at ``pos``.

    :raises ApiError: INVALID_RECORD if the records do not match the batch header.
    """
    payload = bytes(records_payload(buf, pos, header))
    base_offset, base_timestamp = header.base_offset, header.base_timestamp
    append_time = header.max_timestamp if header.is_log_append_time else None
    at = 0
    try:
        for _ in range(header.record_count):
            length, at = read_varint(payload, at)
            end = at + length
            if length < 0 or end > len(payload):
                raise malformed("a record is longer than its batch")
            timestamp_delta, at = read_varint(payload, at + 1, VARLONG_BYTES_MAX)
            offset_delta, at = read_varint(payload, at)
            key, at = _read_nullable(payload, at, end)
            value, at = _read_nullable(payload, at, end)
            header_count, at = read_varint(payload, at)
            if header_count < 0 or header_count > end - at:
                raise malformed(f"a record has an invalid header count of {header_count}")
            headers: tuple[tuple[str, bytes | None], ...] = ()
            if header_count:
                found = []
                for _ in range(header_count):
                    name, at = _read_nullable(payload, at, end)
                    if name is None:
                        raise malformed("a header has no key")
                    content, at = _read_nullable(payload, at, end)
                    found.append((header_name(name), content))
                headers = tuple(found)
            if at != end:
                raise malformed("a record does not match its declared length")
            timestamp = base_timestamp + timestamp_delta if append_time is None else append_time
            yield _new_tuple(Record, (base_offset + offset_delta, timestamp, key, value, headers))
    except IndexError:
        raise malformed("the records are truncated") from None
    if at != len(payload):
        raise malformed("unexpected bytes after the last record")


def values_of(buf: Buffer, pos: int, header: BatchHeader) -> list[bytes]:
    """Decode only the record values in the batch at ``pos``. This is intended for logs that do not use the other record fields. Null values
    are returned as empty bytes.

    :raises ApiError: INVALID_RECORD if the records do not match the header.
    """
    payload = bytes(records_payload(buf, pos, header))
    values = []
    at = 0
    try:
        for _ in range(header.record_count):
            length, at = read_varint(payload, at)
            end = at + length
            # Skip the attributes, the timestamp delta and the offset delta.
            at += 1
            while payload[at] >= 0x80:
                at += 1
            at += 1
            while payload[at] >= 0x80:
                at += 1
            key_size, at = read_varint(payload, at + 1)
            size, at = read_varint(payload, at + max(0, key_size))
            stop = at + max(0, size)
            if not at <= stop < end <= len(payload):
                raise malformed("a record is longer than its batch")
            values.append(payload[at:stop])
            at = end
    except IndexError:
        raise malformed("the records are truncated") from None
    if at != len(payload):
        raise malformed("unexpected bytes after the last record")
    return values


def build_batch(
    records: Sequence[Record],
    *,
    base_offset: int = 0,
    leader_epoch: int = -1,
    codec: int = Codec.NONE,
    producer_id: int = -1,
    producer_epoch: int = -1,
    base_sequence: int = -1,
    timestamp_type: int = 0,
    control: bool = False,
    transactional: bool = False,
) -> bytes:
    """Encode records into a batch, including its checksum.

    The records get consecutive offsets starting at ``base_offset``. Their existing offsets are ignored.
    """
    assert records, "a batch has at least one record"
    base_timestamp = records[0].timestamp
    max_timestamp = base_timestamp
    out = bytearray()
    body = bytearray()
    for index, record in enumerate(records):
        if record.timestamp > max_timestamp:
            max_timestamp = record.timestamp
        body.clear()
        body.append(0)
        _write_varint(body, record.timestamp - base_timestamp)
        _write_varint(body, index)
        _write_nullable(body, record.key)
        _write_nullable(body, record.value)
        _write_varint(body, len(record.headers))
        for name, content in record.headers:
            _write_nullable(body, name.content if isinstance(name, BinaryName) else name.encode())
            _write_nullable(body, content)
        _write_varint(out, len(body))
        out += body
    header = BatchHeader(
        base_offset=base_offset,
        batch_length=0,
        partition_leader_epoch=leader_epoch,
        magic=MAGIC,
        crc=0,
        attributes=0,
        last_offset_delta=len(records) - 1,
        base_timestamp=base_timestamp,
        max_timestamp=max_timestamp,
        producer_id=producer_id,
        producer_epoch=producer_epoch,
        base_sequence=base_sequence,
        record_count=len(records),
    )
    attributes = (
        codec
        | (LOG_APPEND_TIME_BIT if timestamp_type else 0)
        | (TRANSACTIONAL_BIT if transactional else 0)
        | (CONTROL_BIT if control else 0)
    )
    payload = bytes(out) if codec == Codec.NONE else compress(codec, bytes(out))
    return rebuild(header, payload, attributes=attributes, max_timestamp=max_timestamp)


VARINT_BYTES_MAX: Final = 5
VARLONG_BYTES_MAX: Final = 10


def read_varint(data: Buffer, at: int, bytes_max: int = VARINT_BYTES_MAX) -> tuple[int, int]:
    """Decode a zigzag varint. Return its value and the position of the next byte.

    :raises IndexError: if the varint is truncated.
    :raises ApiError: INVALID_RECORD if the varint is longer than ``bytes_max`` bytes.
    """
    byte = data[at]
    at += 1
    if byte < 0x80:
        return (byte >> 1) ^ -(byte & 1), at
    value = byte - 0x80
    shift = 7
    while (byte := data[at]) >= 0x80:
        at += 1
        value += (byte - 0x80) << shift
        shift += 7
        if shift == 7 * bytes_max:
            raise malformed("a varint has too many bytes")
    value += byte << shift
    return (value >> 1) ^ -(value & 1), at + 1


def encode_varint(value: int) -> bytes:
    """Encode a zigzag varint."""
    out = bytearray()
    _write_varint(out, value)
    return bytes(out)


def _write_varint(out: bytearray, value: int) -> None:
    value = value << 1 if value >= 0 else (-value << 1) - 1
    while value >= 0x80:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    out.append(value)


def _read_nullable(data: bytes, at: int, end: int) -> tuple[bytes | None, int]:
    size, at = read_varint(data, at)
    if size < 0:
        if size != -1:
            raise malformed(f"a field has an invalid size of {size}")
        return None, at
    stop = at + size
    if stop > end:
        raise malformed("a field is longer than its record")
    return data[at:stop], stop


def _write_nullable(out: bytearray, content: bytes | None) -> None:
    if content is None:
        out.append(1)
    else:
        _write_varint(out, len(content))
        out += content


def malformed(what: str) -> ApiError:
    """Build the error to raise when records do not match their batch header."""
    return ApiError(Errors.INVALID_RECORD, f"Invalid record: {what}")
