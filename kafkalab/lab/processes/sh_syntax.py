"""Parses the part of the syntax of ``sh`` that can be translated for Windows, and expands its variables.

The line may also have Windows paths, so a backslash before an ordinary character stays, and so does a semicolon inside a word.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.texts import translatable

NESTING_MAX: Final = 20
_NAME: Final = r"[A-Za-z_][A-Za-z_0-9]*"
_VARIABLE: Final = rf"\$(?P<name>{_NAME})|\$\{{(?P<braced>{_NAME})(?:(?P<sign>:?-)(?P<default>(?:\$\{{{_NAME}\}}|[^{{}}])*+))?\}}"
_SUBSTITUTION: Final = r"`|\$[({@*#?$!0-9-]"
_ESCAPE: Final = r"""\\["'$`&|<>()\#\\]"""
_QUOTED: Final = r""" '(?P<single>[^']*)' | "(?P<double>(?:\\.|[^"\\])*+)" """
_TOKEN: Final = re.compile(
    rf"""
    (?P<comment> \#.* )
  | (?P<redirection> [0-9]? (?: [<>]&[0-9] | >> | > | <(?!<) ) )
  | (?P<operator> && | \|\| | [|()] | ;(?=\s|$) )
  | (?P<word> (?: {_ESCAPE} | {_QUOTED} | {_VARIABLE} | (?!{_SUBSTITUTION}|\\\s|;(?:\s|$)) [^\s&|<>()"'] )++ )
  | (?P<other> << | \$. | \S )
    """,
    re.VERBOSE,
)
_UNQUOTED_PART: Final = re.compile(rf"^\\\\ | (?P<escape>{_ESCAPE}) | {_QUOTED} | {_VARIABLE} | (?P<other>{_SUBSTITUTION}) | .", re.VERBOSE)
_DOUBLE_QUOTED_PART: Final = re.compile(
    rf"""^\\\\(?=\w) | (?P<escape>\\["$`\\]) | {_VARIABLE} | (?P<other>{_SUBSTITUTION}) | .""", re.VERBOSE
)
"""In both patterns, two backslashes at the start are those of a network path."""
_HOME: Final = re.compile(r"~(?=/|$)")


class UntranslatableError(ValueError):
    """A line uses syntax that has no equivalent in cmd.exe."""

    def __init__(self, syntax: str) -> None:
        text = translatable("“{syntax}” cannot be translated for Windows here. Quote it if it is text, or move the command to a script.")
        super().__init__(text.format(syntax=syntax))


class Redirection(NamedTuple):
    operator: str
    target: str = ""
    """Empty if the operator names a stream, as ``2>&1`` does."""


@dataclass(slots=True)
class Command:
    """A simple command, or a list in parentheses. The words are as they are written."""

    operator: str = ""
    """What joins it to the command before it."""
    words: list[str] = field(default_factory=list)
    group: list[Command] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)


class Piece(NamedTuple):
    """A part of an expanded word."""

    text: str
    source: Literal["line", "variable"]
    is_quoted: bool
    allows_percent: bool = False
    """Whether ``%NAME%`` in it refers to a variable."""


def parse_line(line: str) -> list[Command]:
    """Return a line's commands.

    :raises UntranslatableError: if the line is incomplete, or uses other syntax.
    """
    return _parse_list(_TOKEN.finditer(line), 0)


def _parse_list(tokens: Iterator[re.Match[str]], depth: int) -> list[Command]:
    commands = [Command()]
    is_closed = False
    for token in tokens:
        command = commands[-1]
        is_empty = not (command.words or command.group)
        if token["comment"]:
            break
        if token["word"] and not command.group:
            command.words.append(token[0])
        elif token["redirection"]:
            command.redirections.append(_redirection(token[0], tokens))
        elif token[0] == "(" and is_empty and depth < NESTING_MAX:
            command.group = _parse_list(tokens, depth + 1)
        elif token[0] == ")" and depth:
            is_closed = True
            break
        elif token["operator"] in ("&&", "||", "|", ";") and not is_empty:
            commands.append(Command(token[0]))
        else:
            # A word may be a secret.
            raise UntranslatableError(")" if token["word"] else token[0])
    if depth and not is_closed:
        raise UntranslatableError("(")
    last = commands[-1]
    if last == Command(";") or (last == Command() and not depth):
        commands.pop()
    elif not (last.words or last.group):
        raise UntranslatableError(last.operator or (last.redirections[0].operator if last.redirections else "()"))
    return commands


def _redirection(operator: str, tokens: Iterator[re.Match[str]]) -> Redirection:
    if "&" in operator:
        return Redirection(operator)
    target = next(tokens, None)
    if target is None or not target["word"]:
        raise UntranslatableError(operator)
    return Redirection(operator, target[0])


def expand(word: str, values: Mapping[str, str]) -> list[Piece]:
    """Remove a word's quotes, and replace its variables. The names in ``values`` are in upper case.

    :raises UntranslatableError: if it has another kind of substitution.
    """
    if _HOME.match(word):
        return [Piece(values.get("USERPROFILE", "~"), "variable", is_quoted=True), *_pieces(word[1:], values, is_quoted=False)]
    return list(_pieces(word, values, is_quoted=False))


def _pieces(text: str, values: Mapping[str, str], *, is_quoted: bool) -> Iterator[Piece]:
    for found in (_DOUBLE_QUOTED_PART if is_quoted else _UNQUOTED_PART).finditer(text):
        part = found.groupdict()
        if part["other"]:
            raise UntranslatableError(found[0])
        if part["escape"]:
            yield Piece(found[0][1], "line", is_quoted=True)
        elif part.get("single") is not None:
            yield Piece(part["single"], "line", is_quoted=True)
        elif part.get("double") is not None:
            yield Piece("", "line", is_quoted=True)
            yield from _pieces(part["double"], values, is_quoted=True)
        elif name := part["name"] or part["braced"]:
            value = values.get(name.upper())
            default = [piece._replace(source="variable") for piece in _pieces(part["default"] or "", values, is_quoted=is_quoted)]
            if value is None or (not value and part["sign"] == ":-"):
                yield from default
            else:
                yield Piece(value, "variable", is_quoted)
        else:
            yield Piece(found[0], "line", is_quoted, allows_percent=True)


def split_fields(pieces: list[Piece]) -> list[list[Piece]]:
    """Split an expanded word at the white space in its unquoted variables. One that is empty and has no quotes disappears."""
    fields: list[list[Piece]] = [[]]
    for piece in pieces:
        if piece.is_quoted or piece.source == "line":
            fields[-1].append(piece)
            continue
        for index, text in enumerate(re.split(r"[ \t\n]+", piece.text)):
            if index:
                fields.append([])
            if text:
                fields[-1].append(piece._replace(text=text))
    return list(filter(None, fields))
