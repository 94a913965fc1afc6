"""Chooses the command that opens a source file in an editor. Does not use Qt.

The path is untrusted, because it may come from a recording. It is never passed to a shell, or to a program that chooses by file type what
to do with it.
"""

import os
import re
import shlex
import shutil
import sys
from collections.abc import Callable, Iterator
from pathlib import PurePosixPath, PureWindowsPath
from typing import Final

from kafkalab.common.processes.login_shell import tool_environment
from kafkalab.common.texts import translatable

_SOURCE_SUFFIXES: Final = frozenset(
    {".py", ".pyw", ".java", ".kt", ".scala", ".groovy", ".clj", ".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx", ".go"}
    | {".cs", ".fs", ".vb"}
)
"""An IDE opens some other files as a project, and then runs its build."""
_KNOWN_EDITORS: Final = (
    *(f"{name} --goto {{path}}:{{line}}" for name in ("code", "codium", "cursor")),
    *(f"{name} --line {{line}} {{path}}" for name in ("pycharm", "idea", "goland", "rider", "webstorm")),
    *(f"{name} {{path}}:{{line}}" for name in ("subl", "zed")),
    "notepad++ -n{line} {path}",
    "kate --line {line} {path}",
    *(f"{name} +{{line}} {{path}}" for name in ("gnome-text-editor", "gedit", "xed", "pluma", "geany")),
    "mousepad {path}",
)
_OPENERS: Final = frozenset({"xdg-open", "gio", "kde-open", "start", "explorer", "cmd", "powershell", "pwsh", "sh", "bash", "zsh"})
_PLACEHOLDER: Final = re.compile(r"\{(path|line)\}")
_LOCAL_WINDOWS_PATH: Final = re.compile(r'[A-Za-z]:[\\/][^:*?"<>|]*')
_SAFE_FOR_BATCH_FILE: Final = re.compile(r"[\w .:\\/+@-]*")
"""Windows runs a .cmd file through cmd.exe, which interprets characters such as & and % even in a quoted argument."""
_MACOS_DIRECTORIES: Final = ("/usr/local/bin", "/opt/homebrew/bin")
"""An app that the Finder has started does not have these in its PATH."""


class NoEditorError(Exception):
    """The file cannot be opened. The message is translatable."""


def find_program(name: str) -> str | None:
    """Return a program's absolute path. Unlike Windows, this never chooses a program in the current directory."""
    directories = [*os.get_exec_path(tool_environment()), *(_MACOS_DIRECTORIES if sys.platform == "darwin" else ())]
    candidates = (os.path.join(directory, name) for directory in directories)
    suffixes = ("", ".exe", ".cmd", ".bat") if sys.platform == "win32" else ("",)
    for candidate in filter(os.path.isabs, candidates):
        for suffix in suffixes:
            if (sys.platform != "win32" or PureWindowsPath(candidate + suffix).suffix) and (found := shutil.which(candidate + suffix)):
                return found
    return None


def editor_command(
    path: str,
    line: int,
    setting: str = "",
    *,
    platform: str = sys.platform,
    find: Callable[[str], str | None] = find_program,
    is_file: Callable[[str], bool] = os.path.isfile,
) -> list[str]:
    """Return the program and the arguments that show a line of a file.

    :param setting: the user's own command, with the placeholders ``{path}`` and ``{line}``.
    :raises NoEditorError: if the file must not be opened, or there is no editor.
    """
    # Even looking at a network path would send the user's credentials to its server.
    if not _is_local(path, platform) or not is_file(path):
        raise NoEditorError(translatable("The file is not on this machine."))
    if PurePosixPath(path).suffix.lower() not in _SOURCE_SUFFIXES:
        raise NoEditorError(translatable("Only source files are opened."))
    values = {"path": path, "line": str(max(line, 1))}
    for name, *template in _templates(setting, platform):
        program = find(name)
        arguments = [_PLACEHOLDER.sub(lambda found: values[found[1]], word) for word in template]
        if program is not None and _is_safe(program, arguments):
            return [program, *arguments]
    raise NoEditorError(translatable("No editor was found. You can choose one in Preferences."))


def _is_local(path: str, platform: str) -> bool:
    if not path.isprintable():
        return False
    if platform == "win32":
        return _LOCAL_WINDOWS_PATH.fullmatch(path) is not None
    return path.startswith("/") and not path.startswith("//")


def _is_safe(program: str, arguments: list[str]) -> bool:
    is_batch_file = PureWindowsPath(program).suffix.lower() in (".cmd", ".bat")
    return not is_batch_file or all(map(_SAFE_FOR_BATCH_FILE.fullmatch, arguments))


def _templates(setting: str, platform: str) -> Iterator[list[str]]:
    if setting.strip():
        yield _own_template(setting, platform)
    else:
        yield from map(str.split, _KNOWN_EDITORS)
    if platform == "win32":
        yield ["notepad.exe", "{path}"]
    elif platform == "darwin":
        yield ["/usr/bin/open", "-t", "{path}"]


def _own_template(setting: str, platform: str) -> list[str]:
    try:
        words = [word.strip('"') for word in shlex.split(setting, posix=False)] if platform == "win32" else shlex.split(setting)
    except ValueError:
        raise NoEditorError(translatable("The editor command in Preferences has an unclosed quote.")) from None
    name = PureWindowsPath(words[0]).stem.lower()
    is_opener = name in _OPENERS or (name == "open" and {"-t", "-e", "-a", "-b"}.isdisjoint(words))
    if is_opener or _PLACEHOLDER.search(words[0]):
        raise NoEditorError(translatable("The editor command in Preferences could run the file. Name an editor instead."))
    return words if any("{path}" in word for word in words) else [*words, "{path}"]
