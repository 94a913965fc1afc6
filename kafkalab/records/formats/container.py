"""Decodes a key or value that is an Avro object container file: a schema followed by blocks of records.

fastavro's container reader is not used, because it limits neither a block's decompressed size nor its declared record count.
"""

import mmap
import zlib
from functools import lru_cache
from typing import Any, Final

import cramjam

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import read_varint
from kafkalab.engine.record.compression import Codec, LargeRecords, decompress
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.avro import AvroSchema, from_registry
from kafkalab.records.formats.base import Decoded, FormatError
from kafkalab.records.formats.frames import CONTAINER_MAGIC, UNPACKED_BYTES_MAX, damaged, inflated, unpacks_too_large
from kafkalab.records.formats.plain import HEX
from kafkalab.records.formats.schema import brief

BLOCKS_MAX: Final = 10_000
"""A container with more blocks is shown as hex."""
_MARKER_BYTES: Final = 16
_CHECKSUM_BYTES: Final = 4
_LONG_BYTES_MAX: Final = 10


class _Cursor:
    """Reads bytes sequentially.

    :raises IndexError, ApiError: when the data is truncated or a varint is invalid.
    """

    def __init__(self, content: bytes) -> None:
        self._content, self._at = content, 0

    @property
    def is_at_end(self) -> bool:
        return self._at == len(self._content)

    def number(self) -> int:
        number, self._at = read_varint(self._content, self._at, _LONG_BYTES_MAX)
        return number

    def take(self, size_bytes: int) -> bytes:
        if not 0 <= size_bytes <= len(self._content) - self._at:
            raise IndexError(size_bytes)
        self._at += size_bytes
        return self._content[self._at - size_bytes : self._at]

    def sized(self) -> bytes:
        return self.take(self.number())


def decode(content: bytes) -> Decoded:
    """Decode an Avro container to an array of records. If the container has exactly one record, that record is not wrapped in an array."""
    if not content.startswith(CONTAINER_MAGIC):
        raise FormatError(translatable("The data does not start with the Avro container header (Obj followed by byte 1)."))
    try:
        source, count, payload = _unpacked(_Cursor(content[len(CONTAINER_MAGIC) :]))
    except LookupError, ApiError, UnicodeDecodeError:
        raise FormatError(translatable("The Avro container is corrupt or truncated.")) from None
    schema = _schema(source)
    if isinstance(schema, str):
        raise FormatError(schema)
    records = schema.read_many(payload, count)
    data = records[0] if len(records) == 1 else records
    return Decoded(data, write_json(data), HEX.choice, "Avro container")


@lru_cache(maxsize=32)
def _schema(source: str) -> AvroSchema | str:
    """Parse a schema, or return an error message if parsing fails. The result is cached, because a topic's records usually share a
    schema.
    """
    try:
        schema = from_registry(source, {})
    except FormatError as error:
        return str(error)
    assert isinstance(schema, AvroSchema)
    return schema


def _unpacked(cursor: _Cursor) -> tuple[str, int, bytes]:
    """Parse a container, and return its schema text, record count and record bytes."""
    header: dict[bytes, bytes] = {}
    entries = 0
    while count := cursor.number():
        if count < 0:
            cursor.number()  # A negative count is followed by a size in bytes.
        if (entries := entries + abs(count)) > BLOCKS_MAX:
            raise IndexError(entries)
        header.update((cursor.sized(), cursor.sized()) for _ in range(abs(count)))
    marker, codec = cursor.take(_MARKER_BYTES), header.get(b"avro.codec", b"null").decode()
    payload, records = bytearray(), 0
    for _ in range(BLOCKS_MAX + 1):
        if cursor.is_at_end:
            return header[b"avro.schema"].decode(), records, bytes(payload)
        count, block = cursor.number(), cursor.sized()
        if count < 0 or cursor.take(_MARKER_BYTES) != marker:
            raise IndexError(count)
        records += count
        payload += _decompressed(codec, block, UNPACKED_BYTES_MAX - len(payload))
    raise FormatError(translatable("The Avro container has more than {count} blocks.").format(count=f"{BLOCKS_MAX:,}"))


def _decompressed(codec: str, block: bytes, bytes_max: int) -> bytes:
    try:
        match codec:
            case "null":
                return block
            case "deflate":
                return inflated(block, -zlib.MAX_WBITS, bytes_max)
            case "snappy":
                unpacked = decompress(Codec.SNAPPY, block[:-_CHECKSUM_BYTES], bytes_max=bytes_max)
                if zlib.crc32(unpacked).to_bytes(_CHECKSUM_BYTES) != block[-_CHECKSUM_BYTES:]:
                    raise damaged()
                return unpacked
            case "zstandard":
                return decompress(Codec.ZSTD, block, bytes_max=bytes_max)
            case "bzip2" | "xz":
                return _decompress_with_cramjam(cramjam.xz if codec == "xz" else cramjam.bzip2, block, bytes_max)
    except LargeRecords:
        raise unpacks_too_large() from None
    except ApiError:
        raise damaged() from None
    raise FormatError(translatable("The Avro container is compressed with {codec}, which is not supported.").format(codec=brief(codec, 40)))


def _decompress_with_cramjam(codec: Any, block: bytes, bytes_max: int) -> bytes:
    """Decompress a block with cramjam, because the bundled Python has no lzma module.

    The output is written to a fixed-size, memory-mapped buffer, which enforces the size limit. The unused part of the buffer takes no
    physical memory.
    """
    with mmap.mmap(-1, max(bytes_max, 0) + 1) as buffer:
        try:
            size_bytes = codec.decompress_into(block, buffer)
        except cramjam.DecompressionError as error:
            raise (unpacks_too_large() if "whole buffer" in str(error) else damaged()) from None
        return buffer[:size_bytes]
