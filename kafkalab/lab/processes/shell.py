"""Runs a command line in the system's shell. On Windows, the most common syntax of ``sh`` works too."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Mapping, Sequence
from typing import Final

_CMD: Final = os.environ.get("SYSTEMROOT", r"C:\Windows") + r"\System32\cmd.exe"
_SHELL: Final = (_CMD, "/d", "/s", "/c") if sys.platform == "win32" else ("/bin/sh", "-c")
_TOKEN: Final = re.compile(r"""(?P<operator>[&|]+)|(?P<word>(?:"[^"]*"|'[^']*'|[^\s&|])+)""")
_WORD_PART: Final = re.compile(r""""[^"]*"|'[^']*'|[^"']+|["']""")
_VARIABLE: Final = re.compile(r"\$(?:(?P<name>[A-Za-z_]\w*)|\{(?P<braced>[A-Za-z_]\w*)(?::-(?P<default>[^}]*))?\})", re.ASCII)
_ASSIGNMENT: Final = re.compile(r"[A-Za-z_]\w*=", re.ASCII)
_SPECIAL: Final = re.compile(r"[&|<>()^]")


def shell_command(line: str) -> tuple[str, ...]:
    """Return the command that runs a line in the system's shell."""
    return (*_SHELL, line)


def shell_line_of(command: Sequence[str]) -> str | None:
    """Return the line of a :func:`shell_command`, or None for any other command."""
    return command[-1] if tuple(command[:-1]) == _SHELL else None


def cmd_call(line: str, environment: Mapping[str, str]) -> str:
    """Return the whole command line that makes cmd.exe run a line. The usual quoting of arguments would change the line's quotes."""
    return f'"{_CMD}" /d /s /c "{for_cmd(line, environment)}"'


def for_cmd(line: str, environment: Mapping[str, str]) -> str:
    """Translate ``$NAME``, ``${NAME:-default}``, ``NAME=value program``, ``./program`` and single quotes for cmd.exe."""
    values = {name.upper(): value for name, value in environment.items()}
    expects_program = True

    def translate(token: re.Match[str]) -> str:
        nonlocal expects_program
        word = token["word"]
        if word is None:
            expects_program = True
            return token[0]
        if expects_program and _ASSIGNMENT.match(word):
            assignment = _expanded(word, values, is_quoted=True).replace('"', "")
            return f'set "{assignment}" &&'
        if expects_program:
            word = word.replace("/", "\\")
        expects_program = False
        return _expanded(word, values, is_quoted=False)

    return _TOKEN.sub(translate, line)


def _expanded(word: str, values: Mapping[str, str], *, is_quoted: bool) -> str:
    def value_of(variable: re.Match[str]) -> str:
        return values.get((variable["name"] or variable["braced"]).upper()) or variable["default"] or ""

    def escaped_value_of(variable: re.Match[str]) -> str:
        return _SPECIAL.sub(r"^\g<0>", value_of(variable))

    parts = []
    for part in _WORD_PART.findall(word):
        if len(part) > 1 and part.startswith("'"):
            parts.append('"' + part[1:-1].replace('"', '""') + '"')
        else:
            parts.append(_VARIABLE.sub(value_of if is_quoted or part.startswith('"') else escaped_value_of, part))
    return "".join(parts)
