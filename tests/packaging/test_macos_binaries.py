"""Tests for reading the minimum macOS version that a binary declares."""

import struct
from pathlib import Path

from macos import thin


def binary(major: int, minor: int = 0, *, is_old_format: bool = False) -> bytes:
    version, sdk = major << 16 | minor << 8, 99 << 16
    declaration = struct.pack("<4I", 0x24, 16, version, sdk) if is_old_format else struct.pack("<6I", 0x32, 24, 1, version, sdk, 0)
    uuid = struct.pack("<II16x", 0x1B, 24)
    return thin.MAGIC + struct.pack("<12xI12x", 2) + uuid + declaration


def universal(**slices: bytes) -> bytes:
    head, body = thin.FAT_MAGICS[0] + struct.pack(">I", len(slices)), b""
    for architecture, content in slices.items():
        head += struct.pack(">5I", thin.CPU_TYPES[architecture], 0, 8 + 20 * len(slices) + len(body), len(content), 0)
        body += content
    return head + body


def test_binaries_that_require_a_newer_macos_are_named(tmp_path: Path) -> None:
    files = {
        "exact.so": binary(13),
        "old.dylib": binary(10, 15, is_old_format=True),
        "minor.so": binary(13, 3, is_old_format=True),
        "QtCore": universal(x86_64=binary(12), arm64=binary(26)),
        "static.a": universal(arm64=b"!<arch>\n" + b"1" * 60),
        "module.py": b"",
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    assert thin.too_new(tmp_path, "x86_64", "13.0") == ["minor.so requires macOS 13.3"]
    assert thin.too_new(tmp_path, "arm64", "15.0") == ["QtCore requires macOS 26.0"]
