"""Tests for reading the minimum macOS version that a binary declares."""

from pathlib import Path

from macos import thin

from tests.packaging.mach_o_samples import binary, universal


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
