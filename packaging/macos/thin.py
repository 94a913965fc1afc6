"""Extracts a single architecture's slice from a universal binary, and checks the slice's signature and minimum macOS version.

Each slice has its own signature, with hashes relative to the start of the slice. The signature therefore remains valid after extraction.
"""

import hashlib
import struct
from pathlib import Path
from typing import Final

from kafkalab.common.mach_o import FAT_MAGICS, load_commands, minimum_macos, slice_of

CODE_SIGNATURE: Final = 0x1D
CODE_DIRECTORY: Final = 0xFADE0C02
HASHES: Final = {1: "sha1", 2: "sha256"}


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
        part = slice_of(whole, architecture)
        if part is not None:
            path.write_bytes(part)
            saved += len(whole) - len(part)
    return saved


def too_new(folder: Path, architecture: str, macos: str) -> list[str]:
    """Describe the binaries in a directory tree that declare a later minimum version than ``macos``, such as ``13.0``."""
    oldest = tuple(map(int, macos.split(".")))
    minimums = {path: minimum_macos(path, architecture) for path in sorted(folder.rglob("*")) if path.is_file()}
    return [f"{path.relative_to(folder)} requires macOS {each[0]}.{each[1]}" for path, each in minimums.items() if each > oldest]


def is_signed(binary: bytes) -> bool:
    """Whether a single-architecture binary has a signature whose hashes match every page."""
    for command, at in load_commands(binary):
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
