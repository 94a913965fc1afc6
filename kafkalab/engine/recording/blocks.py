"""Blocks: the compressed pieces of a recording, the same in memory and in a file."""

from __future__ import annotations

import struct
import zlib
from collections.abc import Iterator
from enum import Enum
from typing import IO, Final, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.compression import Codec, compress, decompress

BLOCK_BYTES_MAX: Final = 64_000_000
"""Packed or unpacked. A block ends after some 256 kB, unless one frame is larger."""
OVERHEAD_BYTES: Final = 250
"""The memory of a block beside its data."""
_HEAD: Final = struct.Struct(">cddII")
_CHECKSUM_BYTES: Final = 4


class BlockKind(bytes, Enum):
    """A reader skips kinds that it does not know."""

    LAYOUTS = b"L"
    ABOUT = b"A"
    STATE = b"S"
    """One frame that stands for all before it. It is read only if those are gone."""
    FRAMES = b"F"
    REQUESTS = b"R"
    END = b"E"


class Block(NamedTuple):
    """The times are those of its first and last frame; 0 in a block without frames."""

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
        """Its data; empty if that is malformed, or larger than the block says."""
        try:
            return decompress(Codec.ZSTD, self.packed, bytes_max=self.unpacked_bytes)
        except ApiError:
            return b""


class OversizedBlock(Exception):
    """A block says that it is larger than :data:`BLOCK_BYTES_MAX`."""


def make_block(kind: bytes, data: bytes, first_ms: float = 0.0, last_ms: float = 0.0) -> Block:
    """Compress data."""
    return Block(kind, first_ms, last_ms, len(data), compress(Codec.ZSTD, data, level=1))


def write_block(file: IO[bytes], block: Block) -> None:
    """Append a block to a file."""
    head = _HEAD.pack(block.kind, block.first_ms, block.last_ms, block.unpacked_bytes, len(block.packed))
    file.write(head + block.packed + _checksum(head, block.packed))


def read_blocks(file: IO[bytes]) -> Iterator[Block]:
    """The blocks from the file's position up to the first that is incomplete or damaged.

    :raises OversizedBlock: for an intact block that unpacks to too much.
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
