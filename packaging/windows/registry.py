"""Reads and writes the user's PATH in Wine's registry, independently of the installer's own code."""

import re
from typing import Final

from trial import require
from windows import wine
from windows.wine import Program

KEY: Final = r"HKEY_CURRENT_USER\Environment"
FILE: Final = wine.DRIVE_C / "environment.reg"
"""A file is exact for any length and any character, unlike the arguments and the output of reg.exe."""


def set_path(path: str) -> None:
    """Store PATH as an expandable string."""
    content = f"{path}\0".encode("utf-16-le").hex(",")
    FILE.write_text(f'Windows Registry Editor Version 5.00\n\n[{KEY}]\n"Path"=hex(2):{content}\n', encoding="utf-16", newline="\r\n")
    _reg("import", wine.windows_path(FILE))


def require_path(expected: str, when: str) -> None:
    """Exit with an error unless PATH is an expandable string with exactly this text."""
    _reg("export", KEY, wine.windows_path(FILE), "/y")
    exported = FILE.read_text(encoding="utf-16").replace("\\\n", "")
    value = re.search(r'^"Path"=hex\(2\):(.*)$', exported, re.MULTILINE)
    if value is None:
        raise SystemExit(f"FAILED: {when}, PATH is missing or is not an expandable string")
    path = bytes.fromhex(value[1].replace(",", "")).decode("utf-16-le").removesuffix("\0")
    require(path == expected, f"{when}, PATH has {len(path)} characters instead of {len(expected)}, and ends with {path[-120:]!r}")


def _reg(*words: str) -> None:
    reg = Program("reg", *words)
    require(reg.end() == 0, f"reg {words[0]} failed: {reg.said}")
