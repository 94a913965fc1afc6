"""Splits shell text into tokens. Words keep their quotes and variables, and invalid syntax is left for the parser to judge.

Shell text is not always read as ``sh`` would read it. A :class:`Dialect` holds what depends on where the text comes from.
"""

import re
from collections.abc import Iterator
from functools import cache
from typing import Final, Literal, NamedTuple, cast

TokenKind = Literal["comment", "redirection", "operator", "word", "other"]


class Token(NamedTuple):
    kind: TokenKind
    text: str
    end: int


class Dialect(NamedTuple):
    """Regular expressions for the parts of a shell's syntax. A word is a sequence of the last four."""

    gap: str
    redirection: str
    operator: str
    escape: str
    quoted: str
    expansion: str
    plain_character: str

    @property
    def word(self) -> str:
        return f"(?:{self.escape}|{self.quoted}|{self.expansion}|{self.plain_character})++"


NAME: Final = r"[A-Za-z_][A-Za-z0-9_]*"
_PARENTHESES: Final = r"\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*+\)"
_ARRAY: Final = rf"={_PARENTHESES}"
EXPANSION: Final = rf"\${_PARENTHESES}|`[^`]*`|\$\{{(?:[^{{}}]|\{{[^{{}}]*\}})*+\}}|\$(?:{NAME}|[0-9@*#?!$])"
DOUBLE_QUOTED: Final = rf'"(?:\\.|{EXPANSION}|[^"])*+"?'
ANSI_QUOTED: Final = r"\$'(?:\\.|[^'\\])*+'"

POSIX: Final = Dialect(
    gap=r"[ \t]+|\\\n",
    redirection=r"[0-9&]?(?:<<<|<<-?|>>|[<>]&?)",
    operator=r"\(\s?\)|[;&|()\n]",
    escape=r"\\[^\n]",
    quoted=rf"{ANSI_QUOTED}|'[^']*'?|{DOUBLE_QUOTED}",
    expansion=rf"{EXPANSION}|{_ARRAY}",
    plain_character=r"[^\s;&|<>()\\]",
)
"""A script for ``sh`` or Bash. A quote that is not closed lasts to the end. The ``()`` of a function is one operator, and ``&&`` is two."""

POSIX_IN_YAML: Final = POSIX._replace(gap=r"[^\S\n]+|\\\s|\n\s{0,200}(?=--\w)", escape=r"\\\S|(?<=\S)\\[ ](?!\s|--)")
"""YAML folds the line break after a backslash into a space, and an option never starts a command. Both are treated as continuations."""

VARIABLE: Final = rf"\$(?P<name>{NAME})|\$\{{(?P<braced>{NAME})(?:(?P<sign>:?-)(?P<default>(?:\$\{{{NAME}\}}|[^{{}}])*+))?\}}"
SUBSTITUTION_START: Final = r"`|\$[({@*#?$!0-9-]"

ON_WINDOWS: Final = Dialect(
    gap=r"\s+",
    redirection=r"[0-9]?(?:[<>]&[0-9]|>>|>|<(?!<))",
    operator=r"&&|\|\||[|()]|;(?=\s|$)",
    escape=r"""\\["'$`&|<>()\#\\]""",
    quoted=r"""'(?P<single>[^']*)'|"(?P<double>(?:\\[^\n]|[^"\\])*+)\"""",
    expansion=VARIABLE,
    plain_character=rf"""(?!{SUBSTITUTION_START}|\\\s|;(?:\s|$))[^\s&|<>()"']""",
)
"""One line that may have Windows paths, so a backslash before an ordinary character is plain, and so is a semicolon inside a word.

Syntax that cmd.exe lacks, such as ``$(`` and ``<<``, is a token of the kind ``other``.
"""


def next_token(text: str, position: int, dialect: Dialect) -> Token | None:
    """Return the first token at or after a position, or None if there is none."""
    pattern = _token_pattern(dialect)
    while found := pattern.match(text, position):
        position = found.end()
        if found.lastgroup != "gap":
            return Token(cast("TokenKind", found.lastgroup), found[0], position)
    return None


def tokenize(text: str, dialect: Dialect) -> Iterator[Token]:
    position = 0
    while token := next_token(text, position, dialect):
        yield token
        position = token.end


def words_in(text: str, dialect: Dialect) -> list[str]:
    """Return everything that looks like a word, even inside a comment."""
    return [found[0] for found in re.finditer(dialect.word, text, re.DOTALL)]


@cache
def _token_pattern(dialect: Dialect) -> re.Pattern[str]:
    kinds = {
        "gap": dialect.gap,
        "comment": r"\#[^\n]*",
        "redirection": dialect.redirection,
        "operator": dialect.operator,
        "word": dialect.word,
        "other": r"<<|\$[^\n]|.",
    }
    return re.compile("|".join(f"(?P<{kind}>{pattern})" for kind, pattern in kinds.items()), re.DOTALL)
