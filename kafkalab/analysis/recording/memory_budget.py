"""Estimates how much memory a recording's blocks would need when decoded, without decoding them.

A file size limit is not enough. One byte of MessagePack can become an 80-byte object, and a million identical bytes compress to almost
nothing. MessagePack libraries limit the length of each container but not the total, so this module scans the MessagePack headers itself.
"""

from typing import Final

from kafkalab.analysis.recording.blocks import Block, BlockKind

BASE_BYTES: Final = 100_000_000
BYTES_PER_FILE_BYTE: Final = 5_000
BLOCK_MEMORY_BYTES_MAX: Final = 500_000_000
"""A file is rejected if decoding one of its blocks would take more memory."""
_REFERENCE_BYTES: Final = 16
"""The memory used by the two references to each decoded value. One reference is in the raw decoded data, and the other is in the object
that is built from that data.
"""
_OBJECT_BYTES: Final = 64
_CHARACTER_BYTES: Final = 4

_HEADERS: Final[dict[int, tuple[str, int, int]]] = {
    **{0x80 + length: ("map", 0, length) for length in range(16)},
    **{0x90 + length: ("array", 0, length) for length in range(16)},
    **{0xA0 + length: ("string", 0, length) for length in range(32)},
    **{0xC4 + index: ("binary", width, 0) for index, width in enumerate((1, 2, 4))},
    **{0xC7 + index: ("extension", width, 0) for index, width in enumerate((1, 2, 4))},
    **{0xCA + index: ("number", 0, length) for index, length in enumerate((4, 8, 1, 2, 4, 8, 1, 2, 4, 8))},
    **{0xD4 + index: ("extension", 0, length) for index, length in enumerate((1, 2, 4, 8, 16))},
    **{0xD9 + index: ("string", width, 0) for index, width in enumerate((1, 2, 4))},
    **{0xDC + index: ("array", width, 0) for index, width in enumerate((2, 4))},
    **{0xDE + index: ("map", width, 0) for index, width in enumerate((2, 4))},
    **dict.fromkeys(range(0xE0, 0xFB), ("number", 0, 0)),
}
"""Maps a MessagePack format byte to (type, width of the length field, fixed length if there is no length field).

Formats that are not listed decode to singletons.
"""


class MemoryBudget:
    """Limits the memory used to decode a file, in proportion to the file's size on disk."""

    def __init__(self, file_bytes: int) -> None:
        self._left_bytes = BASE_BYTES + BYTES_PER_FILE_BYTE * file_bytes

    def admits(self, block: Block) -> bool:
        """Whether a block can be decoded within the memory budget. A block is inspected and counted against the budget only if it is very
        large or highly compressed.
        """
        worst_case_bytes = block.unpacked_bytes * (_REFERENCE_BYTES + _OBJECT_BYTES)
        if worst_case_bytes <= min(BYTES_PER_FILE_BYTE * len(block.packed), BLOCK_MEMORY_BYTES_MAX):
            return True
        limit_bytes = min(self._left_bytes, BLOCK_MEMORY_BYTES_MAX)
        try:
            size_bytes = _decoded_bytes(memoryview(block.unpack()), limit_bytes, has_chunks=block.kind == BlockKind.REQUESTS)
        except RecursionError:
            return False
        self._left_bytes -= size_bytes
        return size_bytes <= limit_bytes


def _decoded_bytes(data: memoryview, limit_bytes: int, *, has_chunks: bool = False) -> int:
    """Estimate the decoded size of one value. Counting stops once the estimate exceeds the limit.

    :param has_chunks: whether to treat binary values as nested MessagePack data. Extension values are always treated that way.
    """
    total = at = 0
    values_left = 1
    while values_left and at < len(data) and total <= limit_bytes:
        header = _HEADERS.get(data[at])
        values_left -= 1
        at += 1
        if header is None:
            continue
        kind, width, length = header
        if width:
            length = int.from_bytes(data[at : at + width])
            at += width
        total += _OBJECT_BYTES
        if kind in ("array", "map"):
            count = length if kind == "array" else 2 * length
            values_left += count
            total += count * _REFERENCE_BYTES
            continue
        if kind == "extension":
            at += 1  # Skip the extension type code.
        total += length * _CHARACTER_BYTES if kind == "string" else length
        if kind == "extension" or (kind == "binary" and has_chunks):
            total += _decoded_bytes(data[at : at + length], limit_bytes - total)
        at += length
    return total
