"""Adds a directory to the user's PATH in the Windows registry, or removes it: ``user_path.py add|remove DIRECTORY``.

The installer runs this script with the bundled Python. The value keeps its type, and all other entries stay exactly as they are.
"""

import ntpath
import os
import re
import sys
from typing import Final

NOTHING_TO_DO: Final = 10
"""The exit status if PATH is already as requested. ``setup.nsi`` has the same number."""
LENGTH_MAX: Final = 32_766
"""The longest value that Windows documents for an environment variable, without the terminating null."""


def with_entry(path: str | None, directory: str) -> str | None:
    """Return PATH with the directory as its last entry, unless an entry already leads there.

    :param path: the current value, or None if the user has no PATH.
    :raises ValueError: if PATH cannot hold the directory.
    """
    if ";" in directory or _expanded(directory) != directory:
        raise ValueError("PATH cannot hold a directory whose name contains a semicolon or a variable.")
    if path is None:
        return directory
    entries = path.split(";")
    if any(_is_same(_expanded(entry.strip('"')), directory) for entry in entries):
        return path
    # A final semicolon stays final, so that removing the entry restores the value.
    entries.insert(len(entries) if entries[-1] else -1, directory)
    extended = ";".join(entries)
    if len(extended) > LENGTH_MAX:
        raise ValueError("PATH is too long for another entry.")
    return extended


def without_entry(path: str | None, directory: str) -> str | None:
    """Return PATH without the entry that :func:`with_entry` has added, or None if that entry was the whole value."""
    if path is None:
        return None
    entries = path.split(";")
    positions = [position for position, entry in enumerate(entries) if _is_same(entry, directory)]
    if positions:
        del entries[positions[-1]]
    return ";".join(entries) if entries else None


def _expanded(text: str) -> str:
    # ntpath.expandvars() would also interpret dollar signs and apostrophes, which Windows does not.
    return re.sub(r"%([^%]+)%", lambda variable: os.environ.get(variable[1], variable[0]), text)


def _is_same(entry: str, directory: str) -> bool:
    return ntpath.normcase(entry).rstrip("\\") == ntpath.normcase(directory)


def main(action: str, directory: str) -> int:
    """Edit the registry, and return the exit status."""
    import winreg

    edit = {"add": with_entry, "remove": without_entry}[action]
    with winreg.CreateKeyEx(winreg.HKEY_CURRENT_USER, "Environment", access=winreg.KEY_QUERY_VALUE | winreg.KEY_SET_VALUE) as key:
        try:
            path, kind = winreg.QueryValueEx(key, "Path")
        except FileNotFoundError:
            path = None
            kind = winreg.REG_EXPAND_SZ
        if kind not in (winreg.REG_SZ, winreg.REG_EXPAND_SZ):
            raise ValueError("PATH is not stored as a string.")
        edited = edit(path, directory)
        if edited == path:
            return NOTHING_TO_DO
        if edited is None:
            winreg.DeleteValue(key, "Path")
        else:
            winreg.SetValueEx(key, "Path", 0, kind, edited)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except (OSError, ValueError) as error:
        sys.exit(str(error))
