"""Tests for compression codecs: compatibility with Java and other libraries, and protection against decompression bombs."""

import gzip
import random
import struct

import cramjam
import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record import compression
from kafkalab.engine.record.compression import (
    PIECE_BYTES,
    Codec,
    LargeRecords,
    compress,
    compress_pieces,
    decompress,
    decompressed_pieces,
)

COMPRESSING = [codec for codec in Codec if codec != Codec.NONE]


@pytest.mark.parametrize("codec", list(Codec))
@pytest.mark.parametrize("data", [b"", b"x", b"abc" * 100_000, bytes(range(256)) * 700], ids=["empty", "one", "long", "bytes"])
def test_round_trip(codec: Codec, data: bytes) -> None:
    assert decompress(codec, compress(codec, data)) == data
    assert decompress(codec, memoryview(compress(codec, memoryview(data)))) == data


@pytest.mark.parametrize(("codec", "level"), [(Codec.GZIP, 1), (Codec.GZIP, -1), (Codec.LZ4, 9), (Codec.LZ4, 17), (Codec.ZSTD, 19)])
def test_levels(codec: Codec, level: int) -> None:
    data = b"some records " * 1000
    packed = compress(codec, data, level=level)
    assert len(packed) < len(data)
    assert decompress(codec, packed) == data


@pytest.mark.integration
def test_lz4_levels_differ_and_the_default_is_the_fast_compressor() -> None:
    chance = random.Random(1)
    data = b"".join(b'{"id":%d,"name":"user-%d"}' % (i, chance.randrange(10**6)) for i in range(8_000))
    fast = compress(Codec.LZ4, data)
    assert compress(Codec.LZ4, data, level=9) == fast
    sizes = [len(compress(Codec.LZ4, data, level=level)) for level in (17, 8, 3)]
    assert sizes[0] < sizes[1] < sizes[2] < len(fast)
    for level in range(1, 18):
        assert (
            decompress(Codec.LZ4, compress(Codec.LZ4, data + bytes(100_000) + chance.randbytes(100_000), level=level))[:100] == data[:100]
        )


def test_framed_and_raw_snappy_is_read() -> None:
    data = b"xerial frames have blocks " * 5000
    framed = compress(Codec.SNAPPY, data)
    assert framed[:16] == b"\x82SNAPPY\x00" + struct.pack(">ii", 1, 1)
    assert decompress(Codec.SNAPPY, bytes(cramjam.snappy.compress_raw(data))) == data


def test_lz4_frames_have_independent_blocks() -> None:
    # Java's reader rejects any other header. The third header byte is the checksum of the preceding two.
    for level in (None, 3, 9):
        assert compress(Codec.LZ4, b"data" * 100, level=level)[:7] == bytes.fromhex("04224d18604082")
    with pytest.raises(ApiError, match="dependent blocks are not supported") as error:
        decompress(Codec.LZ4, bytes(cramjam.lz4.compress(b"linked blocks " * 10_000)))
    assert error.value.error == Errors.INVALID_RECORD


def test_frames_of_other_settings_are_read() -> None:
    data = b"several members " * 10_000
    assert decompress(Codec.GZIP, gzip.compress(data[:100]) + gzip.compress(data[100:])) == data


@pytest.mark.parametrize("codec", COMPRESSING)
def test_decompression_bombs_are_rejected(codec: Codec, monkeypatch: pytest.MonkeyPatch) -> None:
    bomb = compress(codec, bytes(3_000_000))
    monkeypatch.setattr(compression, "DECOMPRESSED_BYTES_MAX", 2_000_000)
    with pytest.raises(ApiError) as error:
        decompress(codec, bomb)
    assert error.value.error == Errors.INVALID_RECORD


@pytest.mark.exhaustive
@pytest.mark.parametrize("codec", COMPRESSING)
def test_large_records_of_zeros_are_valid(codec: Codec) -> None:
    assert decompress(codec, compress(codec, bytes(30_000_000))) == bytes(30_000_000)


@pytest.mark.exhaustive
@pytest.mark.parametrize("codec", list(Codec))
def test_pieces_are_small_and_complete(codec: Codec) -> None:
    data = b"".join(b'{"id":%d,"name":"user-%d"}' % (i, i * i) for i in range(100_000)) + bytes(5_000_000)
    pieces = list(decompressed_pieces(codec, compress(codec, data)))
    assert b"".join(pieces) == data
    if codec != Codec.NONE:
        assert max(map(len, pieces)) <= PIECE_BYTES
    packed = compress_pieces(codec, pieces, bytes_max=len(data))
    assert packed is not None and decompress(codec, packed) == data
    assert compress_pieces(codec, pieces, bytes_max=10_000) is None


def test_pieces_of_frames_of_other_settings() -> None:
    data = b"several members " * 100_000
    parts = data[:100], data[100:]
    assert b"".join(decompressed_pieces(Codec.GZIP, b"".join(map(gzip.compress, parts)))) == data
    assert b"".join(decompressed_pieces(Codec.ZSTD, b"".join(compress(Codec.ZSTD, part) for part in parts))) == data
    assert b"".join(decompressed_pieces(Codec.SNAPPY, bytes(cramjam.snappy.compress_raw(data)))) == data
    lz4 = cramjam.lz4.Compressor(block_linked=False, content_checksum=True)
    lz4.compress(data)
    assert b"".join(decompressed_pieces(Codec.LZ4, bytes(lz4.finish()))) == data


@pytest.mark.parametrize("codec", COMPRESSING)
def test_the_total_size_of_pieces_is_limited(codec: Codec, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(compression, "STREAMED_BYTES_MAX", 2_000_000)
    with pytest.raises(LargeRecords, match="larger than 2000000 bytes"):
        for _ in decompressed_pieces(codec, compress(codec, bytes(3_000_000))):
            pass


@pytest.mark.parametrize("codec", [Codec.LZ4, Codec.ZSTD])
def test_corrupt_data_is_decompressed_only_once(codec: Codec, monkeypatch: pytest.MonkeyPatch) -> None:
    made: list[int] = []

    def counted(size: int) -> bytearray:
        made.append(size)
        return bytearray(size)

    monkeypatch.setattr(compression, "bytearray", counted, raising=False)
    packed = compress(codec, bytes(1_000_000))
    with pytest.raises(ApiError):
        decompress(codec, packed[:-5])
    tried = len(made)
    decompress(codec, packed)
    assert sum(made[tried:]) < 5_000_000 and tried <= len(made) - tried


@pytest.mark.parametrize("codec", COMPRESSING)
def test_cut_streams_are_invalid_records(codec: Codec) -> None:
    packed = compress(codec, b"record after record " * 1000)
    for cut in (packed[:-1], packed[: len(packed) // 2], packed[:5]):
        for read in (decompress, lambda codec, cut: list(decompressed_pieces(codec, cut))):
            with pytest.raises(ApiError) as error:
                read(codec, cut)
            assert error.value.error == Errors.INVALID_RECORD


@given(codec=st.sampled_from(COMPRESSING), data=st.binary(max_size=300))
def test_arbitrary_bytes_decompress_or_are_rejected(codec: Codec, data: bytes) -> None:
    for read in (decompress, lambda codec, data: list(decompressed_pieces(codec, data))):
        try:
            read(codec, data)
        except ApiError as error:
            assert error.error == Errors.INVALID_RECORD


@pytest.mark.parametrize("codec", [5, 6, 7])
def test_unknown_codecs_are_rejected(codec: int) -> None:
    with pytest.raises(ApiError) as error:
        decompress(codec, b"x")
    assert error.value.error == Errors.INVALID_RECORD
