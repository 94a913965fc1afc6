"""Collects the licence of every bundled component into the bundle's ``licenses`` directory. The build fails if a licence is missing.

Most wheels include their own licence. The ``licenses/`` directory next to this file has the licences for the remaining wheels and for
libraries embedded in wheels or in CPython.
"""

import re
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

HERE: Final = Path(__file__).resolve().parent
TEXTS: Final = HERE / "licenses"
LICENCE_FILE: Final = re.compile(r"LICEN[CS]E|COPYING|NOTICE", re.IGNORECASE)
MODULE: Final = re.compile(r"\.(pyd|(abi3[\w-]*|cpython-[\w-]+)\.so)$")
"""Matches Python extension modules, which are covered by their package's licence or by CPython's licence."""
LIBRARY: Final = re.compile(r"\.(dll|exe|dylib|so(\.\d+)*)$|^Qt[A-Za-z]+$")
"""Qt's macOS libraries have no file extension."""
QT: Final = ("LGPL-3.0.txt", "GPL-3.0.txt", "qt.txt")


@dataclass(frozen=True, slots=True)
class Part:
    """A bundled third-party component that is not a separate package."""

    name: str
    files: str = ""
    """A pattern that matches the paths of this component's binaries."""
    inside: str = ""
    """A pattern that matches other binaries into which this component is linked on at least one platform."""
    texts: tuple[str, ...] = ()
    """File names in ``licenses/``, if they differ from the component name."""


PARTS: Final = (
    Part("cpython", r"/(lib)?python[\d.]*\.(dll|exe|dylib|so)", r"/lib-dynload/"),
    Part("qt", r"/(PySide6|shiboken6)/(.*/)?(lib)?(Qt|q|pyside|shiboken|xdg|bradient|compose|ibus|adwaita)[^/]*$", texts=QT),
    Part("icu", r"/libicu"),
    Part("openssl", r"/lib(ssl|crypto)", r"/(_ssl|_hashlib|_rust|librdkafka)\b", ("Apache-2.0.txt",)),
    Part("libffi", r"/(libffi|ffi-\d+\.dll)", r"/(_ctypes|_cffi_backend)\."),
    Part("zlib", r"/(zlib|(lib)?z-\w+)\.dll|/libz\.", r"/(zlib|librdkafka|Qt6?Core)\b"),
    Part("zstd", r"/zstd(-\w+)?\.dll|/libzstd\.", r"/(librdkafka|cramjam)\b"),
    Part("curl", r"/libcurl", r"/librdkafka\b"),
    Part("visual-cpp-runtime", r"/(vcruntime|msvcp|concrt|vcomp|vccorlib)140"),
    Part("bzip2", r"/libbz2\.", r"/(_bz2|cramjam)\."),
    Part("xz", r"/liblzma\.", r"/(_lzma|cramjam)\."),
    Part("lz4", inside=r"/cramjam\."),
    Part("expat", r"/libexpat\.", r"/pyexpat\."),
    Part("mpdecimal", r"/libmpdec[.-]", r"/_decimal\."),
    Part("sqlite", r"/(lib)?sqlite3\."),
    Part("cyrus-sasl", inside=r"/librdkafka\.dylib"),
    Part("libuv", inside=r"/(uv|win)loop/loop\."),
    Part("libyaml", inside=r"/_yaml\."),
    Part("abseil", inside=r"/(_re2|_protoc_compiler)\.", texts=("Apache-2.0.txt",)),
    Part("protoc", inside=r"/_protoc_compiler\.", texts=("protobuf.txt",)),
    Part("pcre2", inside=r"Qt6?Core\b"),
    Part("double-conversion", inside=r"Qt6?Core\b"),
    Part("harfbuzz", inside=r"Qt6?Gui\b"),
    Part("freetype", inside=r"Qt6?Gui\b"),
    Part("libpng", inside=r"Qt6?Gui\b"),
    Part("mingw-w64", inside=r"/KafkaLab\.exe"),
    Part("nsis", inside=r"/KafkaLab\.exe"),
)
COVERED: Final = re.compile(r"/(KafkaLab|kafkalab)\.exe$|/librdkafka|/numpy[./].*(scipy_openblas|lib(gfortran|quadmath|gcc_s))")
"""Our own executables, and libraries whose licence is included in their wheel."""
WHEELS_WITHOUT_TEXT: Final = {"pyside6_essentials": QT, "shiboken6": QT, "grpcio_tools": ("Apache-2.0.txt",)}


def collect(bundle: Path) -> None:
    """Populate a bundle's ``licenses`` directory. The rest of the bundle must already be complete."""
    into = bundle / "licenses"
    files = sorted(path for path in bundle.rglob("*") if path.is_file())
    lacking = []
    for info in sorted(bundle.glob("**/site-packages/*.dist-info")):
        name = info.name.partition("-")[0]
        own = [path for path in _files_of_wheel(info) if LICENCE_FILE.search(str(path.relative_to(info.parent)))]
        for path in own:
            # Within a wheel several files may be called LICENSE.
            _copy(path, into / name / Path(*(part for part in path.relative_to(info.parent).parts[1:] if part != "licenses")))
        for text in WHEELS_WITHOUT_TEXT.get(name, ()):
            _copy(TEXTS / text, into / name / text)
        if not own and name not in WHEELS_WITHOUT_TEXT:
            lacking.append(f"the package {name}")
    binaries = [f"/{path.relative_to(bundle).as_posix()}" for path in files if LIBRARY.search(path.name) or MODULE.search(path.name)]
    for part in PARTS:
        if any(pattern and re.search(pattern, path) for pattern in (part.files, part.inside) for path in binaries):
            for text in part.texts or (f"{part.name}.txt",):
                _copy(TEXTS / text, into / part.name / text)
    known = [MODULE.pattern, COVERED.pattern, *(part.files for part in PARTS if part.files)]
    lacking += [path[1:] for path in binaries if not any(re.search(pattern, path) for pattern in known)]
    if lacking:
        raise SystemExit("Add license texts for these components in packaging/licences.py:\n" + "\n".join(f"  {part}" for part in lacking))


def collect_from_debian(library: Path, bundle: Path) -> None:
    """Add the copyright file from the Debian package that provides a system library. Also add any licences that the copyright file refers
    to.
    """
    # On a system where /lib is merged into /usr, dpkg may list the file under either path.
    owner = subprocess.run(["dpkg", "-S", f"*/{library.resolve().name}"], capture_output=True, text=True, check=False).stdout
    package = owner.partition(":")[0]
    text = Path("/usr/share/doc") / package / "copyright"
    if not package or not text.is_file():
        raise SystemExit(f"{library} has no license text, because it does not belong to a system package with a copyright file.")
    _copy(text, bundle / "licenses" / package / "copyright")
    for name in re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", text.read_text(encoding="utf-8", errors="replace")):
        if (common := Path("/usr/share/common-licenses") / name).is_file():
            _copy(common, bundle / "licenses" / "common-licenses" / name)


def _files_of_wheel(info: Path) -> Iterator[Path]:
    """A wheel's non-module files that remain in the bundle."""
    for line in (info / "RECORD").read_text(encoding="utf-8").splitlines():
        path = info.parent / line.partition(",")[0]
        if path.is_file() and path.suffix not in (".py", ".pyc"):
            yield path


def _copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, target)
