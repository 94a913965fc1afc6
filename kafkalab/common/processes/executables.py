"""Finds the file that a command name refers to."""

import os
import shutil
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Final

WINDOWS_EXTENSIONS: Final = (".com", ".exe", ".bat", ".cmd")
"""The files that Windows can start as a process, in order of precedence. ``PATHEXT`` also lists scripts that only a shell can open."""
_HEADER_BYTES: Final = 128


def find_executable(name: str, environment: Mapping[str, str] = os.environ, directory: str = "") -> str | None:
    """Return the path to start for a command such as ``npm`` or ``./gradlew``, or None if there is no such executable.

    :param directory: the command's working directory, unless it is this process's.
    """
    if sys.platform == "win32":
        return find_on_windows(name, environment, directory)
    else:
        if os.path.dirname(name):
            return shutil.which(os.path.join(directory, name.removeprefix("./")) if directory else name)
        return shutil.which(name, path=os.pathsep.join(os.path.join(directory, each) for each in os.get_exec_path(environment)))


def startable(command: Sequence[str], environment: Mapping[str, str]) -> list[str]:
    """Return a command with the path of its executable, where the system would not find the same file. Programs print their first word.

    Windows does not find scripts such as ``mvn.cmd``, and other systems search the program's ``PATH`` instead of this process's.
    A script without ``#!`` is given to ``sh``, as shells and ``env`` do.
    """
    name, *arguments = command
    path = find_executable(name)
    if sys.platform != "win32" and path is not None and os.path.isfile(path) and _is_bare_script(path):
        return ["/bin/sh", "--", path, *arguments]
    if path is None or (sys.platform != "win32" and path == find_executable(name, environment) and os.path.isabs(path)):
        return list(command)
    return [path, *arguments]


def _is_bare_script(path: str) -> bool:
    """Whether a file is text that does not name its interpreter."""
    with suppress(OSError), open(path, "rb") as file:
        first_line = file.readline(_HEADER_BYTES)
        return not first_line.startswith(b"#!") and b"\0" not in first_line
    return False


def find_on_windows(name: str, environment: Mapping[str, str] = os.environ, directory: str = "") -> str | None:
    """Search as ``cmd.exe`` does.

    Gradle, Maven and npm put a shell script without an extension next to their Windows wrapper. Unlike ``shutil.which``, this searches
    the command's own directory and environment.
    """
    names = [name] if name.lower().endswith(WINDOWS_EXTENSIONS) else [name + extension for extension in WINDOWS_EXTENSIONS]
    directories = [os.curdir]
    if not os.path.dirname(name):
        on_path = [each.strip('"') for each in os.get_exec_path(environment) if each]
        directories = on_path if "NoDefaultCurrentDirectoryInExePath" in os.environ else [os.curdir, *on_path]
    # An absolute path has no forward slashes, which cmd.exe would read as options.
    paths = (os.path.abspath(os.path.join(directory, searched, each)) for searched in directories for each in names)
    return next(filter(os.path.isfile, paths), None)
