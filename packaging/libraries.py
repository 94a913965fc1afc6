"""Checks that every library needed by a bundle's binaries is in the bundle or provided by the system."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

import lief

from kafkalab.common.mach_o import FAT_MAGICS

lief.logging.disable()

BINARY: Final = re.compile(r"\.(so(\.\d+)*|dll|pyd|exe|dylib)$|^[^.]+$", re.IGNORECASE)
FROM_WINDOWS: Final = re.compile(
    r"^(api-ms-win-.*|ext-ms-.*|advapi32|authz|avicap32|bcrypt|bcryptprimitives|cfgmgr32|combase|comctl32|comdlg32|crypt32|d2d1|d3d9|d3d11|d3d12"
    r"|dbghelp|dcomp|dnsapi|dwmapi|dwrite|dxgi|gdi32|icuuc|icuin|icu|imm32|iphlpapi|kernel32|mpr|mscms|msvcrt|mswsock|netapi32|normaliz|ntdll|ole32|oleaut32"
    r"|opengl32|pdh|powrprof|propsys|psapi|rpcrt4|sechost|secur32|setupapi|shcore|shell32|shlwapi|ucrtbase|user32|userenv|uxtheme"
    r"|version|winhttp|winmm|winspool|wintrust|wldap32|ws2_32|wtsapi32|uiautomationcore)(\.dll|\.drv)?$",
    re.IGNORECASE,
)
FROM_MACOS: Final = re.compile(r"^(/usr/lib/|/System/Library/)")


def binaries(folder: Path) -> Iterator[tuple[Path, lief.Binary]]:
    """All executables and libraries in a directory tree."""
    return binaries_of(sorted(folder.rglob("*")))


def binaries_of(paths: Iterable[Path]) -> Iterator[tuple[Path, lief.Binary]]:
    """The executables and libraries among the given files."""
    for path in paths:
        if not path.is_file() or path.is_symlink() or not BINARY.search(path.name) or path.stat().st_size < 512:
            continue
        parsed = _parse(path)
        if isinstance(parsed, lief.PE.Binary | lief.ELF.Binary | lief.MachO.Binary):
            yield path, parsed


def _parse(path: Path) -> object:
    with path.open("rb") as file:
        if file.read(4) not in FAT_MAGICS:
            return lief.parse(str(path))
    # A macOS universal binary. Bundles are reduced to one architecture before they are checked.
    several = lief.MachO.parse(str(path))
    return None if several is None else several.take(lief.MachO.Header.CPU_TYPE.ARM64)


def wanted_by(binary: lief.Binary) -> list[str]:
    """The libraries that a binary is linked with."""
    if isinstance(binary, lief.MachO.Binary):
        # A dylib's load commands include its own name.
        own = lief.MachO.LoadCommand.TYPE.ID_DYLIB
        return [library.name for library in binary.libraries if library.command != own]
    return [str(library) for library in binary.libraries]


def missing(folder: Path, *, from_system: re.Pattern[str]) -> dict[str, list[Path]]:
    """Find the required libraries that are neither in the directory nor provided by the system. Each library is returned with the binaries
    that need it.
    """
    found = dict(binaries(folder))
    names = {path.name.lower() for path in folder.rglob("*") if path.is_file() or path.is_symlink()}
    lacking: dict[str, list[Path]] = {}
    for path, binary in found.items():
        for library in wanted_by(binary):
            if not from_system.search(library) and library.rpartition("/")[2].lower() not in names:
                lacking.setdefault(library, []).append(path.relative_to(folder))
    return lacking


def require_all(folder: Path, *, from_system: re.Pattern[str]) -> None:
    """Exit with an error that names any missing library."""
    lacking = missing(folder, from_system=from_system)
    if lacking:
        lines = [f"  {library}: wanted by {', '.join(map(str, users[:3]))}" for library, users in sorted(lacking.items())]
        raise SystemExit("These libraries are neither bundled nor provided by the OS:\n" + "\n".join(lines))
