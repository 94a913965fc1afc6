"""A recording consists of compressed blocks, which have the same format in memory and on disk."""

import struct
import zlib
from collections.abc import Iterator
from enum import Enum
from typing import IO, Final, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.compression import Codec, compress, decompress

BLOCK_BYTES_MAX: Final = 64_000_000
"""The size limit for a recording block. It applies to both the compressed and the uncompressed size. A block is normally about 1 MB, but
a single large telemetry frame can make it larger.
"""
OVERHEAD_BYTES: Final = 250
"""The memory overhead of a block, excluding its data."""
_HEAD: Final = struct.Struct(">cddII")
_CHECKSUM_BYTES: Final = 4


class BlockKind(bytes, Enum):
    """The type of a block. Readers skip blocks of unknown types."""

    LAYOUTS = b"L"
    ABOUT = b"A"
    STATE = b"S"
    """A snapshot of the cluster state after all earlier frames have been applied. It is read only if those frames are no longer in the
    recording.
    """
    FRAMES = b"F"
    REQUESTS = b"R"
    END = b"E"


class Block(NamedTuple):
    """A compressed block with the timestamps of its first and last frames. Both timestamps are 0 if the block has no frames."""

    kind: bytes
    first_ms: float
    last_ms: float
    unpacked_bytes: int
    packed: bytes

    @property
    def size_bytes(self) -> int:
        return len(self.packed) + OVERHEAD_BYTES

    @property
    def is_history(self) -> bool:
        return self.kind in (BlockKind.STATE, BlockKind.FRAMES)

    def unpack(self) -> bytes:
        """Decompress the data. The result is empty if the data is malformed or exceeds its declared size."""
        try:
            return decompress(Codec.ZSTD, self.packed, bytes_max=self.unpacked_bytes)
        except ApiError:
            return b""


class OversizedBlock(Exception):
    """Raised when a block declares a size above :data:`BLOCK_BYTES_MAX`."""


def make_block(kind: bytes, data: bytes, first_ms: float = 0.0, last_ms: float = 0.0) -> Block:
    """Compress data into a block."""
    return Block(kind, first_ms, last_ms, len(data), compress(Codec.ZSTD, data, level=3))


def write_block(file: IO[bytes], block: Block) -> None:
    """Append a block to a file."""
    head = _HEAD.pack(block.kind, block.first_ms, block.last_ms, block.unpacked_bytes, len(block.packed))
    file.write(head + block.packed + _checksum(head, block.packed))


def read_blocks(file: IO[bytes]) -> Iterator[Block]:
    """Read blocks from the current file position, stopping at an incomplete or corrupt block.

    :raises OversizedBlock: if an intact block's uncompressed size exceeds the limit.
    """
    while len(head := file.read(_HEAD.size)) == _HEAD.size:
        kind, first_ms, last_ms, unpacked_bytes, packed_bytes = _HEAD.unpack(head)
        packed = file.read(min(packed_bytes, BLOCK_BYTES_MAX))
        if file.read(_CHECKSUM_BYTES) != _checksum(head, packed):
            return
        if unpacked_bytes > BLOCK_BYTES_MAX:
            raise OversizedBlock
        yield Block(kind, first_ms, last_ms, unpacked_bytes, packed)


def _checksum(head: bytes, packed: bytes) -> bytes:
    return zlib.crc32(packed, zlib.crc32(head)).to_bytes(_CHECKSUM_BYTES)
