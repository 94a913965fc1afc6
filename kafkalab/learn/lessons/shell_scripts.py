"""Translates the commands of a lesson, which are written for a POSIX shell, into PowerShell.

A line is a comment, a call of a program, or fixed text that goes to a program or a file. The text comes from ``echo``, ``printf`` or
``seq``, or from a ``for`` loop that repeats one of them.
"""

import re
import sys
from collections.abc import Iterator, Sequence
from enum import Enum
from typing import Final

from kafkalab.client import powershell
from kafkalab.common.shell_tokens import POSIX, tokenize

UNTRANSLATED: Final = "# These commands need a POSIX shell, such as Git Bash."
UTF8_PIPES: Final = "$OutputEncoding = [Text.UTF8Encoding]::new($false)"
"""Windows PowerShell 5.1 would send a question mark for each character that is not ASCII."""
_PIECE: Final = re.compile(
    r"""'(?P<single>[^']*)'|"(?P<double>(?:[^"\\$`]|\\.)*)"|\\(?P<escaped>[^\n])|(?P<bare>[\w@%+=:,./[\]-])""", re.DOTALL
)
"""The parts of a word that stand for fixed text."""
_PRINTF_ESCAPES: Final = {"\\n": "\n", "\\t": "\t", "\\\\": "\\", "%%": "%"}
_PROGRAM: Final = re.compile(r"(?:[\w./]*/)?(?:kafka|connect|zookeeper)-[a-z2-]+(?:\.sh)?|kafkalab|kcat|docker|java|python")
"""Other names may be missing on Windows, or mean something else in PowerShell, as ``curl`` and ``sort`` do."""


class _Operator(Enum):
    PIPE = "|"
    TO_FILE = ">"
    SEMICOLON = ";"


_Token = str | _Operator


class _UntranslatableError(Exception):
    """The script uses more of the shell's language than this module knows."""


def for_platform(script: str, platform: str = sys.platform) -> str:
    """Return a script in the form for a platform's usual shell."""
    return to_powershell(script) if platform == "win32" else script


def to_powershell(script: str) -> str:
    """Translate a script. If that is not possible, return it unchanged below a comment that says so."""
    try:
        return "\n".join(" ".join(filter(None, (_statement(tokens), comment))) for tokens, comment in _lines(script))
    except _UntranslatableError:
        return f"{UNTRANSLATED}\n{script}"


def _lines(script: str) -> Iterator[tuple[list[_Token], str]]:
    """Yield the tokens and the comment of each line."""
    tokens: list[_Token] = []
    comment = ""
    script += "\n"
    for token in tokenize(script, POSIX):
        if token.text == "\n":
            yield tokens, comment
            tokens = []
            comment = ""
        elif token.kind == "comment":
            comment = token.text
        elif token.text in _Operator:
            tokens.append(_Operator(token.text))
        elif token.kind == "word" and not script.startswith(">", token.end):
            tokens.append(_fixed_text(token.text))
        else:
            raise _UntranslatableError
    if tokens:
        raise _UntranslatableError


def _fixed_text(word: str) -> str:
    """Return a word without its quotes."""
    text = ""
    end = 0
    while piece := _PIECE.match(word, end):
        if piece["double"] is None:
            text += piece["single"] or piece["escaped"] or piece["bare"] or ""
        else:
            text += re.sub(r'\\(?:\n|([$`"\\]))', r"\1", piece["double"])
        end = piece.end()
    if end < len(word):
        raise _UntranslatableError
    return text


def _statement(tokens: Sequence[_Token]) -> str:
    match tokens:
        case []:
            return ""
        case [*source, _Operator.TO_FILE, str(path)] if not path.startswith("/"):
            text = _text(source)
            return f"{text} | Set-Content -Encoding {'ascii' if text.isascii() else 'utf8'} -LiteralPath {powershell.string(path)}"
    if _Operator.PIPE not in tokens:
        return _call(tokens)
    pipe = tokens.index(_Operator.PIPE)
    text = _text(tokens[:pipe])
    line = _call(tokens[pipe + 1 :], text)
    return line if text.isascii() else f"{UTF8_PIPES}\n{line}"


def _call(tokens: Sequence[_Token], piped: str = "") -> str:
    words = _words(tokens)
    if not words or not _PROGRAM.fullmatch(words[0]):
        raise _UntranslatableError
    return powershell.command(words, piped)


def _words(tokens: Sequence[_Token]) -> list[str]:
    words = [token for token in tokens if isinstance(token, str)]
    if len(words) < len(tokens):
        raise _UntranslatableError
    return words


def _text(tokens: Sequence[_Token]) -> str:
    """Return an expression that yields the lines which a command prints."""
    match tokens:
        case ["for", str(), "in", *loop, _Operator.SEMICOLON, "done"] if _Operator.SEMICOLON in loop:
            count = loop.index(_Operator.SEMICOLON)
            if _words(loop[:count]) and loop[count + 1 : count + 2] == ["do"]:
                return f"1..{count} | ForEach-Object {{ {_text(loop[count + 2 :])} }}"
        case ["seq", str(last)]:
            return _range("1", last)
        case ["seq", str(first), str(last)]:
            return _range(first, last)
        case ["echo", str(first), *others] if not first.startswith("-"):
            return powershell.string(" ".join([first, *_words(others)]))
        case ["printf", str(template), *values]:
            lines = _printed(template, _words(values)).removesuffix("\n").split("\n")
            return ", ".join(map(powershell.string, lines))
    raise _UntranslatableError


def _range(first: str, last: str) -> str:
    # PowerShell would count down, where seq prints nothing.
    if not all(re.fullmatch("[0-9]{1,9}", number) for number in (first, last)) or int(first) > int(last):
        raise _UntranslatableError
    return f"{int(first)}..{int(last)}"


def _printed(template: str, values: Sequence[str]) -> str:
    """Return the output of ``printf``, which repeats its template until it has used all values."""
    parts = re.findall(r"[\\%].?|[^\\%]+", template)
    unused = list(values)
    output = ""
    while True:
        for part in parts:
            if part == "%s":
                output += unused.pop(0) if unused else ""
            elif part[0] in "\\%" and part not in _PRINTF_ESCAPES:
                raise _UntranslatableError
            else:
                output += _PRINTF_ESCAPES.get(part, part)
        if not unused or "%s" not in parts:
            return output
