"""Compression codecs for record batches, using the same framing as Kafka's clients.

A few kilobytes of compressed data can expand to gigabytes of zeros and still be valid records. A high compression ratio is not a reason to
reject a batch, so this module limits memory use instead. Data below a size limit is decompressed all at once. Larger data is streamed
(:func:`decompressed_pieces`), as in Kafka.
"""

import struct
import zlib
from collections.abc import Callable, Iterable, Iterator
from enum import IntEnum
from typing import Any, Final

import cramjam

from kafkalab.engine.common.errors import ApiError, Errors

DECOMPRESSED_BYTES_MAX: Final = 256 * 1024 * 1024
"""The memory limit for decompressing a whole batch."""
PIECE_BYTES: Final = 1024 * 1024
"""The chunk size for reading large batches. LZ4 blocks cannot be split and may be up to four times this size."""
STREAMED_BYTES_MAX: Final = 2**31 - 1
"""The largest payload that Kafka clients can produce. Reading a payload of this size blocks other clients for about a second."""
_GUESS_BYTES_MIN: Final = 32 * 1024
"""The minimum initial size of the decompression buffer. It is kept small because the buffer is zeroed for every batch, and zeroing a large
buffer would take longer than decompressing a small batch.
"""
_GROWTH: Final = 8
_TOO_SMALL: Final = "failed to write whole buffer"

_XERIAL_MAGIC: Final = b"\x82SNAPPY\x00"
_XERIAL_HEADER: Final = _XERIAL_MAGIC + struct.pack(">ii", 1, 1)
_XERIAL_BLOCK_BYTES: Final = 32 * 1024

# An LZ4 frame header that specifies independent 64 KiB blocks without checksums. This is the only frame format that Kafka's Java client can
# read.
_LZ4_FRAME_HEADER: Final = bytes.fromhex("04224d18604082")
_LZ4_BLOCK_BYTES: Final = 64 * 1024
_LZ4_STORED_BIT: Final = 0x80000000
_LZ4_END_MARK: Final = b"\x00\x00\x00\x00"
_LZ4_FLAGS_AT: Final = 4
_LZ4_INDEPENDENT_BIT: Final = 0x20
_LZ4_BLOCK_CHECKSUM_BIT: Final = 0x10
_LZ4_CONTENT_SIZE_BIT: Final = 0x08
_LZ4_CONTENT_CHECKSUM_BIT: Final = 0x04
_LZ4_CHECKSUM_BYTES: Final = 4
_ZSTD_LEVEL: Final = 3
_ZSTD_WINDOW_LOG_MAX: Final = 27
_LZ4_FAST_LEVEL: Final = 9
"""Kafka's default LZ4 level, which selects the fast compressor. All other levels select the high-compression compressor."""


class Codec(IntEnum):
    """The compression type: the low three bits of a batch's attributes."""

    NONE = 0
    GZIP = 1
    SNAPPY = 2
    LZ4 = 3
    ZSTD = 4


CODEC_BY_NAME: Final = {"uncompressed": Codec.NONE, "gzip": Codec.GZIP, "snappy": Codec.SNAPPY, "lz4": Codec.LZ4, "zstd": Codec.ZSTD}
"""Maps each ``compression.type`` value to its codec. The value ``producer`` is not included, because it means that the producer's codec is
kept.
"""


class LargeRecords(ApiError):
    """The decompressed records exceed the size limit."""

    def __init__(self, codec: int, bytes_max: int) -> None:
        super().__init__(Errors.INVALID_RECORD, f"The decompressed {Codec(codec).name.lower()} records are larger than {bytes_max} bytes")


def compress(codec: int, data: bytes | memoryview, *, level: int | None = None) -> bytes:
    """Compress records. ``level`` is a codec-specific compression level, or None for the codec's default."""
    if codec == Codec.NONE:
        return bytes(data)
    if codec == Codec.ZSTD:
        return bytes(cramjam.zstd.compress(data, level=_ZSTD_LEVEL if level is None else level))
    return b"".join(_compressed_parts(codec, (data,), level))


def compress_pieces(codec: int, pieces: Iterable[bytes], *, level: int | None = None, bytes_max: int) -> bytes | None:
    """Like :func:`compress`, but takes the records in chunks. Return None if the result exceeds ``bytes_max``."""
    parts = []
    size = 0
    for part in _compressed_parts(codec, pieces, level):
        size += len(part)
        if size > bytes_max:
            return None
        parts.append(part)
    return b"".join(parts)


def _compressed_parts(codec: int, pieces: Iterable[bytes | memoryview], level: int | None) -> Iterator[bytes]:
    if codec == Codec.NONE:
        yield from map(bytes, pieces)
    elif codec == Codec.GZIP:
        gzip = zlib.compressobj(-1 if level is None else level, zlib.DEFLATED, 31)
        yield from map(gzip.compress, pieces)
        yield gzip.flush()
    elif codec == Codec.SNAPPY:
        yield _XERIAL_HEADER
        for piece in pieces:
            yield from _xerial_blocks(memoryview(piece))
    elif codec == Codec.LZ4:
        yield _LZ4_FRAME_HEADER
        for piece in pieces:
            yield from _lz4_blocks(memoryview(piece), level)
        yield _LZ4_END_MARK
    else:
        assert codec == Codec.ZSTD, f"{codec} is not a codec"
        from compression import zstd  # Python can be built without it, and only unusually large batches need it.

        compressor = zstd.ZstdCompressor(_ZSTD_LEVEL if level is None else level)
        yield from map(compressor.compress, pieces)
        yield compressor.flush()


def decompress(codec: int, data: bytes | memoryview, *, bytes_max: int | None = None) -> bytes:
    """Decompress records. Framing variants used by other client libraries are also accepted.

    :param bytes_max: the maximum decompressed size. Defaults to :data:`DECOMPRESSED_BYTES_MAX`.
    :raises LargeRecords: if the result would exceed ``bytes_max``.
    :raises ApiError: INVALID_RECORD if the data is corrupt.
    """
    budget = DECOMPRESSED_BYTES_MAX if bytes_max is None else bytes_max
    try:
        if codec == Codec.NONE:
            return bytes(data)
        if codec == Codec.GZIP:
            return _decompress_gzip(data, budget)
        if codec == Codec.SNAPPY:
            return _decompress_snappy(memoryview(data), budget)
        if codec == Codec.LZ4:
            return _decompress_lz4(data, budget)
        if codec == Codec.ZSTD:
            return decompress_within(cramjam.zstd.decompress_into, data, budget)
    except SizeLimitExceeded:
        raise LargeRecords(codec, budget) from None
    except (cramjam.DecompressionError, zlib.error, _CorruptBlock) as error:
        raise _decompression_error(codec, error) from error
    raise _unknown(codec)


def decompressed_pieces(codec: int, data: bytes | memoryview) -> Iterator[bytes]:
    """Like :func:`decompress`, but yield the result in pieces to keep memory use low.

    :raises LargeRecords: when the result exceeds :data:`STREAMED_BYTES_MAX`, or when a single Snappy block exceeds
        :data:`DECOMPRESSED_BYTES_MAX`. A Snappy block cannot be decompressed in parts.
    :raises ApiError: INVALID_RECORD when the data is corrupt.
    """
    total = 0
    try:
        for piece in _pieces(codec, data):
            total += len(piece)
            if total > STREAMED_BYTES_MAX:
                raise LargeRecords(codec, STREAMED_BYTES_MAX)
            if piece:
                yield piece
    except SizeLimitExceeded:
        raise LargeRecords(codec, DECOMPRESSED_BYTES_MAX) from None
    except (cramjam.DecompressionError, zlib.error, EOFError, _CorruptBlock) as error:
        raise _decompression_error(codec, error) from error


def _pieces(codec: int, data: bytes | memoryview) -> Iterator[bytes]:
    if codec == Codec.NONE:
        return iter((bytes(data),))
    if codec == Codec.GZIP:
        return _gzip_pieces(bytes(data))
    if codec == Codec.SNAPPY:
        return _snappy_pieces(memoryview(data), DECOMPRESSED_BYTES_MAX)
    if codec == Codec.LZ4:
        return _lz4_pieces(memoryview(data))
    if codec == Codec.ZSTD:
        return _zstd_pieces(bytes(data))
    raise _unknown(codec)


def _decompression_error(codec: int, error: Exception) -> ApiError:
    return ApiError(Errors.INVALID_RECORD, f"The {Codec(codec).name.lower()} records cannot be decompressed: {error}")


def _unknown(codec: int) -> ApiError:
    return ApiError(Errors.INVALID_RECORD, f"Unknown compression type id: {codec}")


class _CorruptBlock(Exception):
    """Raised when this module's own frame parser, rather than a library, finds corrupt data."""


class SizeLimitExceeded(Exception):
    """The result exceeds the size limit."""


def decompress_within(decompress_into: Callable[[Any, bytearray], int], data: bytes | memoryview, budget: int) -> bytes:
    """Call one of cramjam's ``decompress_into`` functions.

    :raises SizeLimitExceeded: if the result would exceed ``budget`` bytes.
    """
    # Start with a buffer of the estimated decompressed size, which is nearly always enough. This avoids allocating a maximum-size buffer
    # for data that turns out to be corrupt.
    guess = max(_GUESS_BYTES_MIN, 16 * len(data))
    while True:
        output = bytearray(min(guess, budget))
        try:
            size = decompress_into(data, output)
        except cramjam.DecompressionError as error:
            if _TOO_SMALL not in str(error):
                raise
            if guess >= budget:
                raise SizeLimitExceeded from None
            guess *= _GROWTH
        else:
            return bytes(memoryview(output)[:size])


def _decompress_gzip(data: bytes | memoryview, budget: int) -> bytes:
    parts: list[bytes] = []
    rest = bytes(data)
    while True:
        stream = zlib.decompressobj(31)
        part = stream.decompress(rest, budget + 1)
        budget -= len(part)
        if budget < 0:
            raise SizeLimitExceeded
        if not stream.eof:
            raise _CorruptBlock("the stream is truncated")
        parts.append(part)
        rest = stream.unused_data
        if not rest:
            return parts[0] if len(parts) == 1 else b"".join(parts)


def _gzip_pieces(rest: bytes) -> Iterator[bytes]:
    while rest:
        stream = zlib.decompressobj(31)
        while not stream.eof:
            piece = stream.decompress(rest, PIECE_BYTES)
            rest = stream.unconsumed_tail
            if not piece and not rest and not stream.eof:
                raise _CorruptBlock("the stream is truncated")
            yield piece
        rest = stream.unused_data


def _xerial_blocks(data: memoryview) -> Iterator[bytes]:
    for start in range(0, len(data), _XERIAL_BLOCK_BYTES):
        block = bytes(cramjam.snappy.compress_raw(data[start : start + _XERIAL_BLOCK_BYTES]))
        yield len(block).to_bytes(4, "big")
        yield block


def _decompress_snappy(data: memoryview, budget: int) -> bytes:
    parts: list[bytes] = []
    for part in _snappy_pieces(data, budget):
        budget -= len(part)
        if budget < 0:
            raise SizeLimitExceeded
        parts.append(part)
    return parts[0] if len(parts) == 1 else b"".join(parts)


def _snappy_pieces(data: memoryview, block_bytes_max: int) -> Iterator[bytes]:
    if bytes(data[:8]) != _XERIAL_MAGIC:
        # librdkafka and some other clients write a single raw Snappy block, without the xerial framing.
        yield _snappy_block(data, block_bytes_max)
        return
    if len(data) < len(_XERIAL_HEADER):
        raise _CorruptBlock("the header is incomplete")
    pos, end = len(_XERIAL_HEADER), len(data)
    while pos < end:
        size = int.from_bytes(data[pos : pos + 4], "big")
        pos += 4
        if size > end - pos or pos > end:
            raise _CorruptBlock("a block is longer than the remaining data")
        yield _snappy_block(data[pos : pos + size], block_bytes_max)
        pos += size


def _snappy_block(block: memoryview, budget: int) -> bytes:
    size = cramjam.snappy.decompress_raw_len(block)
    if size > budget:
        raise SizeLimitExceeded
    return bytes(cramjam.snappy.decompress_raw(block))


def _lz4_blocks(data: memoryview, level: int | None) -> Iterator[bytes]:
    for start in range(0, len(data), _LZ4_BLOCK_BYTES):
        block = data[start : start + _LZ4_BLOCK_BYTES]
        if level is None or level == _LZ4_FAST_LEVEL:
            packed = bytes(cramjam.lz4.compress_block(block, store_size=False))
        else:
            # The cramjam library supports LZ4's high-compression mode only for whole frames, so compress the data into a frame and then
            # extract the block. The input is small enough to fit in a single independent block.
            frame = bytes(cramjam.lz4.compress(block, level=level))
            start_of_block = len(_LZ4_FRAME_HEADER) + 4
            size = int.from_bytes(frame[len(_LZ4_FRAME_HEADER) : start_of_block], "little") & ~_LZ4_STORED_BIT
            packed = frame[start_of_block : start_of_block + size]
        if len(packed) < len(block):
            yield len(packed).to_bytes(4, "little")
            yield packed
        else:
            yield (len(block) | _LZ4_STORED_BIT).to_bytes(4, "little")
            yield bytes(block)


def _decompress_lz4(data: bytes | memoryview, budget: int) -> bytes:
    _check_lz4_flags(data)
    return decompress_within(cramjam.lz4.decompress_into, data, budget)


def _check_lz4_flags(data: bytes | memoryview) -> None:
    if len(data) > _LZ4_FLAGS_AT and not data[_LZ4_FLAGS_AT] & _LZ4_INDEPENDENT_BIT:
        # Java consumers must be able to read every batch that the broker accepts, and their LZ4 reader requires
        # independent blocks.
        raise _CorruptBlock("dependent blocks are not supported")


def _lz4_pieces(data: memoryview) -> Iterator[bytes]:
    """Yield the decompressed blocks of an LZ4 frame. LZ4 checksums are ignored, because the batch has its own checksum."""
    _check_lz4_flags(data)
    if len(data) < len(_LZ4_FRAME_HEADER):
        raise _CorruptBlock("the header is incomplete")
    flags = data[_LZ4_FLAGS_AT]
    # Codes 4 to 7 correspond to block sizes of 64 KiB, 256 KiB, 1 MiB and 4 MiB.
    output = bytearray(1 << (8 + 2 * (data[_LZ4_FLAGS_AT + 1] >> 4 & 0x07)))
    pos = len(_LZ4_FRAME_HEADER) + (8 if flags & _LZ4_CONTENT_SIZE_BIT else 0)
    checksum_bytes = _LZ4_CHECKSUM_BYTES if flags & _LZ4_BLOCK_CHECKSUM_BIT else 0
    while True:
        mark = int.from_bytes(data[pos : pos + 4], "little")
        size = mark & ~_LZ4_STORED_BIT
        pos += 4
        if pos + size + checksum_bytes > len(data):
            raise _CorruptBlock("a block is longer than the remaining data")
        if not mark:
            break
        block = data[pos : pos + size]
        if mark & _LZ4_STORED_BIT:
            yield bytes(block)
        else:
            yield bytes(memoryview(output)[: cramjam.lz4.decompress_block_into(block, output)])
        pos += size + checksum_bytes
    if pos + (_LZ4_CHECKSUM_BYTES if flags & _LZ4_CONTENT_CHECKSUM_BIT else 0) != len(data):
        raise _CorruptBlock("unexpected bytes after the frame")


def _zstd_pieces(rest: bytes) -> Iterator[bytes]:
    from compression import zstd

    while rest:
        # The decompressor also needs memory for the zstd window. The window is usually 2 MiB and, as in Kafka, is limited to 128 MiB.
        frame = zstd.ZstdDecompressor(options={zstd.DecompressionParameter.window_log_max: _ZSTD_WINDOW_LOG_MAX})
        try:
            piece = frame.decompress(rest, PIECE_BYTES)
            while not frame.eof:
                yield piece
                if frame.needs_input:
                    raise _CorruptBlock("the stream is truncated")
                piece = frame.decompress(b"", PIECE_BYTES)
        except zstd.ZstdError as error:
            raise _CorruptBlock(str(error)) from error
        yield piece
        rest = frame.unused_data
