"""Builds the Linux bundle as a Debian package, and as an archive that requires only glibc."""

import re
import shutil
import struct
import subprocess
import tarfile
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import bundle
import icons
import libraries
import licences

from kafkalab.cli.qt_libraries import PACKAGE_BY_LIBRARY
from kafkalab.cli.tools.launchers import write_launchers

HERE: Final = Path(__file__).resolve().parent
GLIBC_MAX: Final = (2, 36)
"""Debian 12's glibc version. Python and the wheels need 2.35, so on Ubuntu 22.04 the app uses the desktop's libraries."""
FROM_BASE: Final = re.compile(r"^(lib(c|m|dl|rt|pthread|resolv|util|nsl|anl|stdc\+\+|gcc_s)\.so|ld-linux)")
"""The libraries that always come from the system: glibc and the C++ runtime. Package managers themselves depend on the C++ runtime, and
bundling a newer version would require a newer glibc.
"""
MORE_PACKAGES: Final = ("libc6 (>= 2.35)", "libstdc++6", "libgcc-s1", "zlib1g")
ICON_SIZES: Final = (16, 32, 48, 64, 128, 256)
ARCHITECTURE: Final = "amd64"


def build(dist: Path) -> list[Path]:
    """Build the bundle, the Debian package and the archive."""
    python = bundle.make_bundle(bundle.LINUX)
    _leave_out_icu_data(python)
    folder = bundle.LINUX.folder
    launcher = (HERE / "kafkalab.sh").read_text(encoding="utf-8").replace("bin/PYTHON", bundle.LINUX.python)
    (folder / "kafkalab").write_text(launcher, encoding="utf-8")
    (folder / "kafkalab").chmod(0o755)
    shutil.copy(HERE / "start.py", folder)
    write_launchers(folder / "bin", program="../kafkalab", windows=False)
    licences.collect(folder)
    wanted = sorted(libraries.missing(python, from_system=FROM_BASE))
    return [_make_package(dist, wanted), _make_archive(dist, wanted)]


def _leave_out_icu_data(python: Path) -> None:
    """Replace 31 MB of locale data with ICU's stub data library. Qt uses the locale data for collation and legacy encodings, and the app
    needs neither.
    """
    for library in python.rglob("libicudata.so.*"):
        version = library.name.rpartition(".")[2]
        header = struct.pack("<HBBHHBBBB4s4s12xQ32x", 32, 0xDA, 0x27, 20, 0, 0, 0, 2, 0, b"ToCP", b"\x01\0\0\0", 0)
        source = library.with_name("icudata.c")
        source.write_text(f"const _Alignas(16) unsigned char icudt{version}_dat[] = {{{', '.join(map(str, header))}}};\n", encoding="utf-8")
        bundle.run("gcc", "-shared", "-nostdlib", "-s", f"-Wl,-soname,{library.name}", "-o", library, source)
        source.unlink()


# --- the Debian package ------------------------------------------------------------------------------


def _make_package(dist: Path, wanted: list[str]) -> Path:
    version = bundle.version()
    root = bundle.BUILD / "debian"
    shutil.rmtree(root, ignore_errors=True)
    share = root / "usr" / "share"
    for folder in (root / "DEBIAN", root / "usr" / "bin", share / "applications", share / "metainfo", share / "doc" / "kafkalab"):
        folder.mkdir(parents=True)
    shutil.copytree(bundle.LINUX.folder, root / "usr" / "lib" / "kafkalab", symlinks=True)
    (root / "usr" / "bin" / "kafkalab").symlink_to("../lib/kafkalab/kafkalab")
    # Link only the .sh scripts into /usr/bin, because Confluent's packages already use the names without an extension.
    for script in (bundle.LINUX.folder / "bin").glob("*.sh"):
        (root / "usr" / "bin" / script.name).symlink_to(f"../lib/kafkalab/bin/{script.name}")
    for entry in ("kafkalab.desktop", "kafkalab-recording.desktop"):
        shutil.copy(HERE / entry, share / "applications")
    # The shared-mime-info and desktop-file-utils package triggers register the MIME type for recording files.
    (share / "mime" / "packages").mkdir(parents=True)
    shutil.copy(HERE / "kafkalab-mime.xml", share / "mime" / "packages" / "kafkalab.xml")
    _write_metainfo(share / "metainfo" / "kafkalab.metainfo.xml")
    shutil.copy(bundle.ROOT / "LICENSE", share / "doc" / "kafkalab" / "copyright")
    for size in ICON_SIZES:
        icons.paint(size, share / "icons" / "hicolor" / f"{size}x{size}" / "apps" / "kafkalab.png")
    scalable = share / "icons" / "hicolor" / "scalable" / "apps"
    scalable.mkdir(parents=True)
    shutil.copy(icons.SVG, scalable / "kafkalab.svg")
    needed = {" | ".join(reversed(PACKAGE_BY_LIBRARY[name])) for name in wanted if name in PACKAGE_BY_LIBRARY}
    size_kib = sum(path.stat().st_size for path in root.rglob("*") if path.is_file() and not path.is_symlink()) // 1024
    control = {
        "Package": "kafkalab",
        "Version": version,
        "Architecture": ARCHITECTURE,
        "Maintainer": "KafkaLab <kafkalab@localhost>",
        "Installed-Size": str(size_kib),
        "Depends": ", ".join(sorted({*MORE_PACKAGES, *needed})),
        "Section": "devel",
        "Priority": "optional",
        "Description": "Desktop app that runs a real Kafka cluster\n Learn Kafka, debug your clients and test them under failure.",
    }
    (root / "DEBIAN" / "control").write_text("".join(f"{name}: {value}\n" for name, value in control.items()), encoding="utf-8")
    links = " ".join(sorted(f"/usr/bin/{link.name}" for link in (root / "usr" / "bin").iterdir()))
    (root / "DEBIAN" / "preinst").write_text((HERE / "preinst").read_text(encoding="utf-8").replace("LINKS", links), encoding="utf-8")
    (root / "DEBIAN" / "preinst").chmod(0o755)
    path = dist / f"kafkalab_{version}_{ARCHITECTURE}.deb"
    bundle.run("dpkg-deb", "--root-owner-group", "-Zzstd", "-z12", "--build", root, path)
    shutil.rmtree(root)
    return path


def _write_metainfo(path: Path) -> None:
    text = (HERE / "kafkalab.metainfo.xml").read_text(encoding="utf-8")
    path.write_text(text.replace("VERSION", bundle.version()).replace("DATE", datetime.now(UTC).date().isoformat()), encoding="utf-8")


# --- the archive -------------------------------------------------------------------------------------


def _make_archive(dist: Path, wanted: list[str]) -> Path:
    """Build the archive, including the libraries that are missing on systems without a desktop. See ``start.py``."""
    folder = bundle.LINUX.folder
    _copy_libraries(wanted, folder / "lib")
    shutil.copy(icons.paint(256, bundle.BUILD / "kafkalab.png"), folder)
    name = f"KafkaLab-{bundle.version()}-linux-x64"
    path = dist / f"{name}.tar.gz"
    with tarfile.open(path, "w:gz", compresslevel=9) as archive:
        archive.add(folder, name, filter=_of_root)
    return path


def _of_root(info: tarfile.TarInfo) -> tarfile.TarInfo:
    info.uid = info.gid = 0
    info.uname = info.gname = "root"
    return info


def _copy_libraries(wanted: list[str], into: Path) -> None:
    """Copy the named system libraries and their transitive dependencies."""
    shutil.rmtree(into, ignore_errors=True)
    into.mkdir()
    waiting = list(wanted)
    while waiting:
        name = waiting.pop()
        if (into / name).exists():
            continue
        source = _on_this_system(name)
        if source is None:
            raise SystemExit(f"{name} is not installed. Run make setup to install Qt's system libraries.")
        _check_glibc(source)
        shutil.copy(source.resolve(), into / name)
        licences.collect_from_debian(source, bundle.LINUX.folder)
        waiting += [library for library in _needed_by(source) if not FROM_BASE.search(library)]


def _on_this_system(name: str) -> Path | None:
    listed = subprocess.run(["/sbin/ldconfig", "-p"], check=True, capture_output=True, text=True).stdout
    found = re.search(rf"^\s+{re.escape(name)} \([^)]*x86-64[^)]*\) => (\S+)$", listed, re.MULTILINE)
    return Path(found.group(1)) if found else None


def _needed_by(library: Path) -> Iterator[str]:
    for _, binary in libraries.binaries_of([library.resolve()]):
        yield from libraries.wanted_by(binary)


def _check_glibc(library: Path) -> None:
    for major, minor in re.findall(rb"GLIBC_(\d+)\.(\d+)", library.resolve().read_bytes()):
        if (int(major), int(minor)) > GLIBC_MAX:
            raise SystemExit(f"{library} requires glibc {int(major)}.{int(minor)}. Build the installers on an older system.")
