"""Parses the part of the syntax of ``sh`` that can be translated for Windows, and expands its variables."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

from kafkalab.common.shell_tokens import ON_WINDOWS, SUBSTITUTION_START, VARIABLE, Token, tokenize
from kafkalab.common.texts import translatable

NESTING_MAX: Final = 20
_UNQUOTED_PART: Final = re.compile(
    rf"^\\\\ | (?P<escape>{ON_WINDOWS.escape}) | {ON_WINDOWS.quoted} | {VARIABLE} | (?P<other>{SUBSTITUTION_START}) | .", re.VERBOSE
)
_DOUBLE_QUOTED_PART: Final = re.compile(
    rf"""^\\\\(?=\w) | (?P<escape>\\["$`\\]) | {VARIABLE} | (?P<other>{SUBSTITUTION_START}) | .""", re.VERBOSE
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
    return _parse_list(tokenize(line, ON_WINDOWS), 0)


def _parse_list(tokens: Iterator[Token], depth: int) -> list[Command]:
    commands = [Command()]
    is_closed = False
    for token in tokens:
        command = commands[-1]
        is_empty = not (command.words or command.group)
        if token.kind == "comment":
            break
        if token.kind == "word" and not command.group:
            command.words.append(token.text)
        elif token.kind == "redirection":
            command.redirections.append(_redirection(token.text, tokens))
        elif token.text == "(" and is_empty and depth < NESTING_MAX:
            command.group = _parse_list(tokens, depth + 1)
        elif token.text == ")" and depth:
            is_closed = True
            break
        elif token.kind == "operator" and token.text in ("&&", "||", "|", ";") and not is_empty:
            commands.append(Command(token.text))
        else:
            # A word may be a secret.
            raise UntranslatableError(")" if token.kind == "word" else token.text)
    if depth and not is_closed:
        raise UntranslatableError("(")
    last = commands[-1]
    if last == Command(";") or (last == Command() and not depth):
        commands.pop()
    elif not (last.words or last.group):
        raise UntranslatableError(last.operator or (last.redirections[0].operator if last.redirections else "()"))
    return commands


def _redirection(operator: str, tokens: Iterator[Token]) -> Redirection:
    if "&" in operator:
        return Redirection(operator)
    target = next(tokens, None)
    if target is None or target.kind != "word":
        raise UntranslatableError(operator)
    return Redirection(operator, target.text)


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
