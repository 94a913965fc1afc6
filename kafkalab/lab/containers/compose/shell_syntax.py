"""Splits the shell scripts of Compose services into statements. Words keep their quotes and variables."""

import re
from dataclasses import dataclass, field
from typing import Final

_PARENTHESES: Final = r"\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*+\)"
EXPANSION: Final = rf"\${_PARENTHESES}|`[^`]*`|\$\{{(?:[^{{}}]|\{{[^{{}}]*\}})*+\}}|\$(?:[A-Za-z_][A-Za-z0-9_]*|[0-9@*#?!$])"
DOUBLE_QUOTED: Final = rf'"(?:\\.|{EXPANSION}|[^"])*+"?'
ANSI_QUOTED: Final = r"\$'(?:\\.|[^'\\])*+'"
_ESCAPED_SPACE: Final = r"(?<=\S)\\[ ](?!\s|--)"
WORD: Final = re.compile(
    rf"""(?:{ANSI_QUOTED}|'[^']*'?|{DOUBLE_QUOTED}|{EXPANSION}|={_PARENTHESES}|\\\S|{_ESCAPED_SPACE}|[^\s;&|<>()\\])++""", re.DOTALL
)
# YAML folds the line break after a backslash into a space, and an option never starts a command. Both are treated as continuations.
_TOKEN: Final = re.compile(
    rf"""(?P<gap>[^\S\n]+|\\\s|\n\s{{0,200}}(?=--\w)|\#[^\n]*)|(?P<function>\(\s?\))|(?P<redirect>[0-9&]?(?:<<<|<<-?|>>|[<>]&?))
    |(?P<word>{WORD.pattern})|.""",
    re.DOTALL | re.VERBOSE,
)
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
    statements, position, operator = [Statement()], 0, ""
    awaiting_document: list[Statement] = []
    while token := _TOKEN.match(text, position):
        position, current = token.end(), statements[-1]
        if token["redirect"]:
            operator = token[0].rstrip("-")
        elif token["word"] and operator:
            current.redirections[operator] = token[0]
            awaiting_document += [current] if operator == "<<" else []
            operator = ""
        elif token[0] == "{" and current.words[:1] == ["function"]:
            statements[-1:] = [Statement(current.words[1:], defines_function=True), Statement(["{"]), Statement()]
        elif token["word"]:
            current.words.append(token[0])
            statements += [Statement()] if len(current.words) == 1 and token[0] in _PREFIXES else []
        elif not token["gap"]:
            if token["function"]:
                current.words, current.defines_function = current.words[-1:], True
            statements.append(Statement())
            while token[0] == "\n" and awaiting_document:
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
