"""Builds the installers for Windows, macOS and Linux, and writes them and their checksums to ``dist/``.

Usage: ``python packaging/make_installers.py [windows] [macos] [linux]``. Without arguments, all installers are built.
"""

import hashlib
import importlib
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

sys.path.insert(0, str(Path(__file__).resolve().parent))

import bundle  # requires the sys.path entry added above
from linux.qt_system_packages import apt_get, line_for_root
from windows import sign

DIST: Final = Path(__file__).resolve().parents[1] / "dist"
PLATFORMS: Final = ("windows", "macos", "linux")
TOOLS: Final = {
    "makensis": "nsis",
    "x86_64-w64-mingw32-gcc": "gcc-mingw-w64-x86-64",
    "dpkg-deb": "dpkg",
    "strip": "binutils",
    "gcc": "gcc libc6-dev",
    **(sign.TOOLS if sign.is_wanted() else {}),
}
"""Required build tools and their Debian packages."""


def install_tools(tools: Mapping[str, str] = TOOLS) -> None:
    """Report any missing tools and install them. Uses sudo unless running as root."""
    missing = sorted({package for program, packages in tools.items() if shutil.which(program) is None for package in packages.split()})
    if not missing:
        return
    if shutil.which("apt-get") is None:
        raise SystemExit(f"To build installers, first install the equivalents of these Debian packages: {', '.join(missing)}")
    print(f"Installing system packages: {' '.join(missing)}", flush=True)
    if not (apt_get("update") and apt_get("install", "--no-install-recommends", *missing)):
        raise bundle.NotFetched(line_for_root(missing))


def write_checksums() -> None:
    """Write ``SHA256SUMS`` for the files in ``dist/``."""
    lines = []
    for path in sorted(DIST.iterdir()):
        if path.is_file() and path.name != "SHA256SUMS":
            with path.open("rb") as file:
                lines.append(f"{hashlib.file_digest(file, 'sha256').hexdigest()}  {path.name}\n")
    (DIST / "SHA256SUMS").write_text("".join(lines), encoding="utf-8")


def main(wanted: list[str]) -> None:
    """Build the requested installers."""
    for name in wanted:
        if name not in PLATFORMS:
            raise SystemExit(f"Unknown platform {name!r}. Choose from: {', '.join(PLATFORMS)}")
    install_tools()
    DIST.mkdir(exist_ok=True)
    for name in wanted or PLATFORMS:
        for path in importlib.import_module(f"{name}.build").build(DIST):
            print(f"{path.stat().st_size / 1e6:8.1f} MB  {path.relative_to(DIST.parent)}", flush=True)
    write_checksums()


if __name__ == "__main__":
    main(sys.argv[1:])
