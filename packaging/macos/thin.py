"""Extracts a single architecture's slice from a universal binary, and checks the slice's signature and minimum macOS version.

Each slice has its own signature, with hashes relative to the start of the slice. The signature therefore remains valid after extraction.
"""

import hashlib
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import Final

FAT_MAGICS: Final = (b"\xca\xfe\xba\xbe", b"\xca\xfe\xba\xbf")
CPU_TYPES: Final = {"arm64": 0x0100000C, "x86_64": 0x01000007}
CODE_SIGNATURE: Final = 0x1D
MINIMUM_VERSION_AT: Final = {0x24: 8, 0x32: 12}
"""The position of the minimum macOS version in the load commands LC_VERSION_MIN_MACOSX and LC_BUILD_VERSION."""
MAGIC: Final = b"\xcf\xfa\xed\xfe"
CODE_DIRECTORY: Final = 0xFADE0C02
HASHES: Final = {1: "sha1", 2: "sha256"}
_HEADER_SIZE: Final = 32


def thin(folder: Path, architecture: str) -> int:
    """Reduce each universal binary in a directory tree to one slice, and return the bytes saved."""
    saved = 0
    for path in folder.rglob("*"):
        if not path.is_file() or path.is_symlink():
            continue
        with path.open("rb") as file:
            if file.read(4) not in FAT_MAGICS:
                continue
        whole = path.read_bytes()
        part = _slice(whole, architecture)
        if part is not None:
            path.write_bytes(part)
            saved += len(whole) - len(part)
    return saved


def _slice(whole: bytes, architecture: str) -> bytes | None:
    # Big-endian entries: CPU type, subtype, offset, size, alignment. Offset and size are 64-bit in the newer format.
    entry = struct.Struct(">IIQQII" if whole[3] == 0xBF else ">IIIII")
    (count,) = struct.unpack_from(">I", whole, 4)
    for index in range(count):
        processor, _, offset, size, *_ = entry.unpack_from(whole, 8 + index * entry.size)
        if processor == CPU_TYPES[architecture]:
            return whole[offset : offset + size]
    return None


def too_new(folder: Path, architecture: str, macos: str) -> list[str]:
    """Describe the binaries in a directory tree that declare a later minimum version than ``macos``, such as ``13.0``."""
    oldest = tuple(map(int, macos.split(".")))
    minimums = {path: _minimum_macos(path, architecture) for path in sorted(folder.rglob("*")) if path.is_file()}
    return [f"{path.relative_to(folder)} requires macOS {each[0]}.{each[1]}" for path, each in minimums.items() if each > oldest]


def _minimum_macos(path: Path, architecture: str) -> tuple[int, int]:
    with path.open("rb") as file:
        binary = file.read(len(MAGIC))
    if binary in FAT_MAGICS:
        binary = _slice(path.read_bytes(), architecture) or b""
    elif binary == MAGIC:
        binary = path.read_bytes()
    # A universal file can also hold static libraries, which are never loaded.
    if not binary.startswith(MAGIC):
        return 0, 0
    for command, at in _load_commands(binary):
        if command in MINIMUM_VERSION_AT:
            _patch, minor, major = struct.unpack_from("<BBH", binary, at + MINIMUM_VERSION_AT[command])
            return major, minor
    return 0, 0


def _load_commands(binary: bytes) -> Iterator[tuple[int, int]]:
    """The type and position of each load command in a single-architecture binary."""
    at = _HEADER_SIZE
    for _ in range(struct.unpack_from("<I", binary, 16)[0]):
        command, size = struct.unpack_from("<II", binary, at)
        yield command, at
        at += size


def is_signed(binary: bytes) -> bool:
    """Whether a single-architecture binary has a signature whose hashes match every page."""
    for command, at in _load_commands(binary):
        if command == CODE_SIGNATURE:
            offset, length = struct.unpack_from("<II", binary, at + 8)
            return _pages_are_whole(binary, binary[offset : offset + length])
    return False


def _pages_are_whole(binary: bytes, signature: bytes) -> bool:
    (blobs_count,) = struct.unpack_from(">I", signature, 8)
    checked = False
    for index in range(blobs_count):
        start = struct.unpack_from(">I", signature, 16 + index * 8)[0]
        if struct.unpack_from(">I", signature, start)[0] != CODE_DIRECTORY:
            continue
        hashes_at, _, _, pages_count, code_size = struct.unpack_from(">5I", signature, start + 16)
        hash_size, kind, _, page_bits = struct.unpack_from(">4B", signature, start + 36)
        page_size = 1 << page_bits
        for page in range(pages_count):
            at = start + hashes_at + page * hash_size
            found = hashlib.new(HASHES[kind], binary[page * page_size : min((page + 1) * page_size, code_size)]).digest()
            if found[:hash_size] != signature[at : at + hash_size]:
                return False
        checked = True
    return checked
