"""Converts between the text in input fields, and a command's arguments and variables. Does not use Qt."""

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterable, Sequence
from typing import Final

from kafkalab.common.processes.shell import shell_line_of
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import short_name

IS_WINDOWS: Final = sys.platform == "win32"
_POSIX_QUOTED: Final = re.compile(r"""\\.|"(?:\\.|[^"\\])*"|'[^']*'""", re.DOTALL)
_WINDOWS_QUOTED: Final = re.compile(r'\\[\\"]|"(?:\\[\\"]|[^"])*+"')
_POSIX_OPERATOR: Final = re.compile(r"[|&;<>]+")
_WINDOWS_OPERATOR: Final = re.compile(r"[|&<>]+")
_WINDOWS_PIECE: Final = re.compile(r'(?P<backslashes>\\*)"|(?P<space>\s)|\\+|[^\\"\s]+')
_ASSIGNMENT: Final = re.compile(r"(?:export\s+)?(?P<name>[A-Za-z_][\w.-]*)=(?P<value>.*)")
_QUOTES: Final = "\"'"
_COMMENT: Final = re.compile(r"\s#")
_QUOTED_VALUE: Final = re.compile(r"""(?P<quote>["'])(?P<value>.*?)(?P=quote)(?:\s+#.*)?""")


def split_command(text: str, *, is_windows: bool = IS_WINDOWS, has_environment_field: bool = True) -> tuple[str, ...]:
    """Split a command as the platform's shell would.

    :raises ValueError: if a quote is not closed, or the command needs a real shell.
    """
    text = text.replace("^\n" if is_windows else "\\\n", "")
    try:
        words = _split_for_windows(text) if is_windows else [_with_home(word) for word in shlex.split(text)]
    except ValueError:
        raise ValueError(tr("The command has a quote that is not closed, or ends with a backslash.")) from None
    unquoted = (_WINDOWS_QUOTED if is_windows else _POSIX_QUOTED).sub(" ", text)
    if (operator := (_WINDOWS_OPERATOR if is_windows else _POSIX_OPERATOR).search(unquoted)) is not None:
        problem = tr("The command does not run in a shell, so {operator} does not work. Use a script, or {shell}.")
        raise ValueError(problem.format(operator=operator[0], shell='cmd /c "…"' if is_windows else "sh -c '…'"))
    if words and (assignment := _ASSIGNMENT.fullmatch(words[0])) is not None:
        if has_environment_field:
            problem = tr("Set {name} under Environment, not in the command.")
        else:
            problem = tr("The command does not run in a shell. Set {name} in a script.")
        raise ValueError(problem.format(name=short_name(assignment["name"])))
    return tuple(words)


def join_command(command: Sequence[str], *, is_windows: bool = IS_WINDOWS) -> str:
    """Return the text that :func:`split_command` turns into these arguments."""
    return " ".join(map(_quoted_for_windows if is_windows else _quoted_for_posix, command))


def command_text(command: Sequence[str]) -> str:
    """Return a command as the user has written it, in a field or in a Procfile."""
    return shell_line_of(command) or join_command(command)


def parse_variables(text: str) -> tuple[tuple[str, str], ...]:
    """Parse lines of the form ``NAME=value``, as in a ``.env`` file.

    A ``#`` after whitespace starts a comment, except in a quoted value. There are no escapes, and nothing is expanded.

    :raises ValueError: if a line has another form.
    """
    variables = {}
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if not line or line.startswith("#"):
            continue
        assignment = _ASSIGNMENT.fullmatch(line)
        if assignment is None:
            raise ValueError(tr("Line {number} of the environment is not of the form NAME=value.").format(number=number))
        variables[assignment["name"]] = _parse_value(assignment["value"])
    return tuple(variables.items())


def format_variables(variables: Iterable[tuple[str, str]]) -> str:
    """Return the text that :func:`parse_variables` turns into these variables."""
    return "\n".join(f"{name}={_format_value(value)}" for name, value in variables)


def _parse_value(text: str) -> str:
    if _is_quoted(text) and not _safe_quotes(text[1:-1]):
        # Without escapes, this is the only way to write such a value.
        return text[1:-1]
    if (quoted := _QUOTED_VALUE.fullmatch(text)) is not None:
        return quoted["value"]
    return _COMMENT.split(text)[0].rstrip()


def _format_value(value: str) -> str:
    if value == value.strip() and _parse_value(value) == value:
        return value
    quote = (_safe_quotes(value) or _QUOTES)[0]
    return quote + value + quote


def _safe_quotes(value: str) -> str:
    """Return the quotes that can enclose a value without a part of it looking like a closing quote and a comment."""
    return "".join(quote for quote in _QUOTES if not re.search(rf"{quote}\s+#", value))


def _is_quoted(value: str) -> bool:
    return len(value) >= 2 and value[0] in _QUOTES and value[0] == value[-1]


def _with_home(word: str) -> str:
    return os.path.expanduser(word) if word.startswith("~/") else word


def _split_for_windows(text: str) -> list[str]:
    """Follow the C runtime's rules, under which a backslash is special only before a quote."""
    words = []
    word: str | None = None
    is_in_quotes = False
    for piece in _WINDOWS_PIECE.finditer(text + " "):
        if piece["space"] and not is_in_quotes:
            if word is not None:
                words.append(word)
            word = None
        elif piece["backslashes"] is None:
            word = (word or "") + piece[0]
        else:
            pairs, odd = divmod(len(piece["backslashes"]), 2)
            word = (word or "") + "\\" * pairs + '"' * odd
            is_in_quotes ^= not odd
    if is_in_quotes:
        raise ValueError
    return words


def _quoted_for_posix(word: str) -> str:
    return word if re.fullmatch(r"[\w@%+=:,./{}-]+", word) else shlex.quote(word)


def _quoted_for_windows(word: str) -> str:
    quoted = subprocess.list2cmdline([word])
    if _WINDOWS_OPERATOR.search(word) and not quoted.startswith('"'):
        # Only a space makes list2cmdline add quotes.
        return '"' + subprocess.list2cmdline([" " + word])[2:]
    return quoted
