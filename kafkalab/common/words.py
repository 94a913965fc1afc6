"""Splits text commands and JVM options into arguments, in the same way on every platform."""

import re
import shlex
from typing import Final

_NETWORK_PATH: Final = r"\\\\[\w.$?-]+\\\w"
_PIECE: Final = re.compile(
    rf"""
      '[^']*'
    | "(?P<quoted_path> (?:[^"\\]*[=:])? (?: (?:[A-Za-z]:|\.\.?)\\[^\\"\s] | {_NETWORK_PATH} ) [^"]* )"
    | "(?:\\.|[^"\\])*+"
    | (?P<rest_of_path> (?: \\\w | (?<=[:.])\\[.$] | {_NETWORK_PATH} ) [^\s"]* )
    | \\.
    | (?P<space> \s )
    """,
    re.VERBOSE | re.DOTALL,
)
"""Matches the parts of a command line that need special handling.

Some alternatives in the regex have no named group. Their purpose is to skip POSIX quotes and escapes, whose contents could be mistaken for
Windows paths.
"""


def split_words(line: str) -> list[str]:
    """Split a line into arguments as a POSIX shell does, but preserve backslashes and apostrophes in Windows paths.

    :raises ValueError: when a quote is not closed.
    """
    try:
        return shlex.split(_PIECE.sub(_for_shlex, line))
    except ValueError:
        # Retry with backslash escapes disabled. If a quoted Windows path ends in a backslash, the first attempt treats the closing quote as
        # escaped.
        lexer = shlex.shlex(line, posix=True)
        lexer.whitespace_split = True
        lexer.commenters = lexer.escape = ""
        return list(lexer)


def split_java_options(value: str) -> list[str]:
    """Split the value of an environment variable such as ``KAFKA_OPTS`` into JVM options.

    :raises ValueError: if a quote is not closed.
    """
    words = split_words(value)
    if len(words) == 1 and value.lstrip().startswith(('"', "'")):
        # The whole value is quoted, but it may still contain several options. This happens in cmd.exe, where set NAME="-Da -Db" includes
        # the quotes in the value.
        return [word.strip() for word in re.split(r"\s(?=-[\w-])", words[0]) if word.strip()]
    return words


def _for_shlex(piece: re.Match[str]) -> str:
    if piece["space"]:
        # Normalize unusual whitespace, such as a non-breaking space copied from a web page.
        return " "
    path = piece["quoted_path"] or piece["rest_of_path"]
    return shlex.quote(path) if path else piece[0]
