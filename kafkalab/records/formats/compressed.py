"""Opens keys and values that an application has compressed itself. This is unrelated to the compression of batches."""

from collections.abc import Callable
from functools import partial
from typing import Final

import cramjam

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.compression import Codec, LargeRecords, SizeLimitExceeded, decompress, decompress_within
from kafkalab.records.formats.frames import UNPACKED_BYTES_MAX, damaged, unpacks_too_large

_CODECS: Final[dict[bytes, tuple[str, Callable[[bytes], bytes]]]] = {
    b"\x1f\x8b\x08": ("gzip", partial(decompress, Codec.GZIP, bytes_max=UNPACKED_BYTES_MAX)),
    b"\x28\xb5\x2f\xfd": ("zstd", partial(decompress, Codec.ZSTD, bytes_max=UNPACKED_BYTES_MAX)),
    # A batch's LZ4 frame must have independent blocks, but the lz4 libraries link them by default.
    b"\x04\x22\x4d\x18": ("lz4", partial(decompress_within, cramjam.lz4.decompress_into, budget=UNPACKED_BYTES_MAX)),
    b"\xff\x06\x00\x00sNaPpY": ("snappy", partial(decompress_within, cramjam.snappy.decompress_into, budget=UNPACKED_BYTES_MAX)),
    b"\x82SNAPPY\x00": ("snappy", partial(decompress, Codec.SNAPPY, bytes_max=UNPACKED_BYTES_MAX)),
}
MAGICS: Final = tuple(_CODECS)
"""Compressed data starts with one of these, and text never does."""


def unpack(content: bytes) -> tuple[str, bytes]:
    """Return the codec's name and the original bytes of data that starts with one of ``MAGICS``.

    :raises FormatError: if the data is corrupt, or too large when decompressed.
    """
    name, decompressor = next(codec for magic, codec in _CODECS.items() if content.startswith(magic))
    try:
        return name, decompressor(content)
    except LargeRecords, SizeLimitExceeded:
        raise unpacks_too_large() from None
    except ApiError, cramjam.DecompressionError:
        raise damaged() from None
