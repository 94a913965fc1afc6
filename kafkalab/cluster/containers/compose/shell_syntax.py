"""Splits the shell scripts of Compose services into statements. Words keep their quotes and variables."""

import re
from dataclasses import dataclass, field
from typing import Final

from kafkalab.common.shell_tokens import POSIX_IN_YAML, next_token

_OPENERS: Final = ("for", "while", "until", "if", "case", "{")
_CLOSERS: Final = ("done", "fi", "esac", "}")
_PREFIXES: Final = ("while", "until", "if", "{", "do", "then", "elif", "else", "!", *_CLOSERS)
_COMPOSE_PIECE: Final = re.compile(r"""'([^']*)'|"((?:\\.|[^"\\])*)"|(\s+(?:\\\s)?|\\\n)|(\\.|[^\s'"\\]+)|(.)""", re.DOTALL)


@dataclass(slots=True)
class Statement:
    """A simple command, or a keyword such as ``do``."""

    words: list[str] = field(default_factory=list)
    redirections: dict[str, str] = field(default_factory=dict)
    """The word after each redirection operator."""
    document: str = ""
    """The text of the here-document."""
    defines_function: bool = False
    end: int = 0
    """For a statement that opens a block, the index of the statement that closes it."""


def parse_script(text: str) -> list[Statement]:
    """Parse a script. Invalid syntax is not an error: the statements are recognized as far as possible."""
    statements = [Statement()]
    position = 0
    redirection = ""
    awaiting_document: list[Statement] = []
    while token := next_token(text, position, POSIX_IN_YAML):
        position = token.end
        current = statements[-1]
        if token.kind == "redirection":
            redirection = token.text.rstrip("-")
        elif token.kind == "word" and redirection:
            current.redirections[redirection] = token.text
            if redirection == "<<":
                awaiting_document.append(current)
            redirection = ""
        elif token.text == "{" and current.words[:1] == ["function"]:
            statements[-1:] = [Statement(current.words[1:], defines_function=True), Statement(["{"]), Statement()]
        elif token.kind == "word":
            current.words.append(token.text)
            if len(current.words) == 1 and token.text in _PREFIXES:
                statements.append(Statement())
        elif token.kind != "comment":
            if token.text.startswith("(") and token.text.endswith(")"):
                current.words = current.words[-1:]
                current.defines_function = True
            statements.append(Statement())
            while token.text == "\n" and awaiting_document:
                position = _read_document(awaiting_document.pop(0), text, position)
    return _with_block_ends([statement for statement in statements if statement.words])


def _read_document(statement: Statement, text: str, start: int) -> int:
    delimiter = re.escape(statement.redirections["<<"].strip("'\"\\"))
    end = re.compile(rf"^[ \t]*{delimiter}[ \t]*$", re.MULTILINE).search(text, start)
    statement.document = text[start : end.start() if end else None]
    return end.end() if end else len(text)


def _with_block_ends(statements: list[Statement]) -> list[Statement]:
    opened = []
    for index, statement in enumerate(statements):
        if statement.words[0] in _OPENERS:
            statement.end = len(statements)
            opened.append(statement)
        elif statement.words[0] in _CLOSERS and opened:
            opened.pop().end = index
    return statements


def split_command(text: str) -> list[str]:
    """Split a ``command`` or ``entrypoint`` string into arguments, as Compose does.

    A script with a comment or an unclosed quote is kept whole.
    """
    words: list[list[str]] = [[]]
    for piece in _COMPOSE_PIECE.finditer(text):
        if piece[5] or (piece[4] == "#" and "\n" in text):
            return [text]
        if piece[3]:
            words.append([])
        else:
            words[-1].append(piece[1] if piece[1] is not None else re.sub(r"(?s)\\(.)", _unescaped, piece[2] or piece[4] or ""))
    return ["".join(pieces) for pieces in words if pieces]


def _unescaped(escape: re.Match[str]) -> str:
    return {"n": "\n", "t": "\t", "\n": " "}.get(escape[1], escape[1])
