"""Tests that a bundle includes its components' licence texts, and that the build fails if one is missing."""

from collections.abc import Sequence
from pathlib import Path

import licences
import pytest
from bundle import LINUX_LIBRARIES, MACOS_LIBRARIES, WINDOWS_LIBRARIES

PACKAGES = "python/Lib/site-packages"


def make_bundle(folder: Path, *files: str) -> Path:
    for name in files:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(name, encoding="utf-8")
    return folder


def add_wheel(bundle: Path, name: str, *files: str) -> None:
    make_bundle(bundle / PACKAGES, *files, f"{name}-1.0.dist-info/RECORD")
    (bundle / PACKAGES / f"{name}-1.0.dist-info" / "RECORD").write_text("".join(f"{file},,\n" for file in files), encoding="utf-8")


def test_libraries_and_wheels_get_their_texts(tmp_path: Path) -> None:
    make_bundle(tmp_path, "python/python314.dll", "python/DLLs/ffi-8.dll", "python/DLLs/_ssl.pyd")
    add_wheel(tmp_path, "pyside6_essentials", "PySide6/Qt/lib/libQt6Core.so.6", "PySide6/Qt/lib/libicuuc.so.73")
    add_wheel(tmp_path, "two", "two-1.0.dist-info/licenses/LICENSE", "two/vendored/LICENSE")
    licences.collect(tmp_path)
    for name, words in {
        "qt/LGPL-3.0.txt": "GNU LESSER GENERAL PUBLIC LICENSE",
        "qt/GPL-3.0.txt": "GNU GENERAL PUBLIC LICENSE",
        "icu/icu.txt": "Unicode",
        "openssl/Apache-2.0.txt": "Apache License",
        "libffi/libffi.txt": "Anthony Green",
        "cpython/cpython.txt": "Python Software Foundation",
        "two/LICENSE": "dist-info",
        "two/vendored/LICENSE": "vendored",
    }.items():
        assert words in (tmp_path / "licenses" / name).read_text(encoding="utf-8")


def test_the_linux_python_and_its_libraries_get_their_texts(tmp_path: Path) -> None:
    libraries = [f"python/lib/{name}" for name in LINUX_LIBRARIES]
    licences.collect(make_bundle(tmp_path, "python/lib/python3.15/lib-dynload/math.cpython-315-x86_64-linux-gnu.so", *libraries))
    parts = {path.name for path in (tmp_path / "licenses").iterdir()}
    assert parts == {"cpython", "openssl", "libffi", "bzip2", "xz", "expat", "mpdecimal", "sqlite", "zstd"}


@pytest.mark.parametrize("files", [MACOS_LIBRARIES, [f"{name}.dll" for name in WINDOWS_LIBRARIES]], ids=["macOS", "Windows"])
def test_sqlite_and_zstd_are_bundled_with_their_texts(tmp_path: Path, files: Sequence[str]) -> None:
    licences.collect(make_bundle(tmp_path, *files))
    assert "disclaims copyright" in (tmp_path / "licenses" / "sqlite" / "sqlite.txt").read_text(encoding="utf-8")
    assert "Zstandard" in (tmp_path / "licenses" / "zstd" / "zstd.txt").read_text(encoding="utf-8")


def test_the_zlib_in_a_windows_wheel_gets_its_text(tmp_path: Path) -> None:
    licences.collect(make_bundle(tmp_path, f"{PACKAGES}/confluent_kafka.libs/libz-a1a0da34.dll"))
    assert [path.name for path in (tmp_path / "licenses").iterdir()] == ["zlib"]


@pytest.mark.parametrize("suffix", ["abi3.so", "abi3t-x86_64-linux-gnu.so", "cpython-315-darwin.so", "pyd"])
def test_the_licence_of_a_wheel_covers_its_extension_modules(tmp_path: Path, suffix: str) -> None:
    add_wheel(tmp_path, "fast", "fast-1.0.dist-info/LICENSE", f"fast/_native.{suffix}")
    licences.collect(tmp_path)
    assert [path.name for path in (tmp_path / "licenses").iterdir()] == ["fast"]


@pytest.mark.parametrize("library", ["novel.dll", "libnovel.so.2", "libnovel.dylib", "PySide6/Qt/lib/libavcodec.so.61"])
def test_an_unknown_library_ends_the_build(tmp_path: Path, library: str) -> None:
    with pytest.raises(SystemExit, match=library):
        licences.collect(make_bundle(tmp_path, f"{PACKAGES}/{library}"))


@pytest.mark.parametrize("library", ["libscipy_openblas64_-13e2df51.dll", "scipy_openblas_64-741ecb88.dll"])
def test_the_licence_of_numpy_covers_its_openblas(tmp_path: Path, library: str) -> None:
    add_wheel(tmp_path, "numpy", "numpy-1.0.dist-info/LICENSE.txt", f"numpy.libs/{library}")
    licences.collect(tmp_path)
    assert [path.name for path in (tmp_path / "licenses").iterdir()] == ["numpy"]


def test_a_wheel_without_a_text_ends_the_build(tmp_path: Path) -> None:
    add_wheel(tmp_path, "bare", "bare/license.py")
    with pytest.raises(SystemExit, match="the package bare"):
        licences.collect(tmp_path)


def test_license_texts_and_their_references_match() -> None:
    named = {text for part in licences.PARTS for text in part.texts or (f"{part.name}.txt",)}
    assert named.union(*licences.WHEELS_WITHOUT_TEXT.values()) == {path.name for path in licences.TEXTS.iterdir()}
