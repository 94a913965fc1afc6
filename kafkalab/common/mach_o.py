"""Reads the headers of macOS binaries. A universal binary holds one slice for each architecture."""

import struct
from collections.abc import Iterator
from pathlib import Path
from typing import Final

MAGIC: Final = b"\xcf\xfa\xed\xfe"
FAT_MAGICS: Final = (b"\xca\xfe\xba\xbe", b"\xca\xfe\xba\xbf")
CPU_TYPES: Final = {"arm64": 0x0100000C, "x86_64": 0x01000007}
_MINIMUM_VERSION_AT: Final = {0x24: 8, 0x32: 12}
"""The position of the minimum macOS version in the load commands LC_VERSION_MIN_MACOSX and LC_BUILD_VERSION."""
_HEADER_SIZE: Final = 32


def slice_of(whole: bytes, architecture: str) -> bytes | None:
    """Return an architecture's slice of a universal binary, or None if it has none."""
    # Big-endian entries: CPU type, subtype, offset, size, alignment. Offset and size are 64-bit in the newer format.
    entry = struct.Struct(">IIQQII" if whole[3] == 0xBF else ">IIIII")
    (count,) = struct.unpack_from(">I", whole, 4)
    for index in range(count):
        processor, _, offset, size, *_ = entry.unpack_from(whole, 8 + index * entry.size)
        if processor == CPU_TYPES[architecture]:
            return whole[offset : offset + size]
    return None


def minimum_macos(path: Path, architecture: str) -> tuple[int, int]:
    """Return the oldest macOS that a binary declares for an architecture, or ``(0, 0)`` for any other file."""
    with path.open("rb") as file:
        binary = file.read(len(MAGIC))
    if binary in FAT_MAGICS:
        binary = slice_of(path.read_bytes(), architecture) or b""
    elif binary == MAGIC:
        binary = path.read_bytes()
    # A universal file can also hold static libraries, which are never loaded.
    if not binary.startswith(MAGIC):
        return 0, 0
    for command, at in load_commands(binary):
        if command in _MINIMUM_VERSION_AT:
            _patch, minor, major = struct.unpack_from("<BBH", binary, at + _MINIMUM_VERSION_AT[command])
            return major, minor
    return 0, 0


def load_commands(binary: bytes) -> Iterator[tuple[int, int]]:
    """Yield the type and position of each load command in a single-architecture binary."""
    at = _HEADER_SIZE
    for _ in range(struct.unpack_from("<I", binary, 16)[0]):
        command, size = struct.unpack_from("<II", binary, at)
        yield command, at
        at += size
