"""Formats commands so that they run in both Windows PowerShell 5.1 and PowerShell 7."""

import re
from collections.abc import Sequence
from typing import Final

_BARE: Final = re.compile(r"-\w+|(--)?[\w./\\][\w.:=/\\-]*")
"""PowerShell would split a word such as ``-a.b``, and would take ``a,b`` for an array."""
_TOOL: Final = re.compile(r"(?:[\w./]*/)?((?:kafka|connect|zookeeper)-[a-z2-]+)(?:\.sh)?")
_SPECIAL_IN_BATCH_FILE: Final = re.compile(r'[&|<>^%"\r\n]')
_LEGACY_ARGUMENTS: Final = "$PSNativeCommandArgumentPassing = 'Legacy'"
"""Makes PowerShell 7 pass arguments as 5.1 does, so that one spelling suits both."""


def string(text: str) -> str:
    """Return a string literal in which nothing is expanded."""
    # PowerShell treats typographic single quotes as plain quotes.
    return "'" + re.sub("(['‘’‚‛])", r"\1\1", text) + "'"


def command(words: Sequence[str], piped: str = "") -> str:
    """Format a call of a program. One of Kafka's tools loses its directory and its ``.sh``.

    :param piped: an expression that yields the lines for the program's stdin.
    """
    program, *arguments = words
    if tool := _TOOL.fullmatch(program):
        program = tool[1]
        if any(map(_SPECIAL_IN_BATCH_FILE.search, arguments)):
            # The installer's tools are batch files, so cmd.exe would interpret these arguments. kafkalab is always an executable.
            arguments.insert(0, program)
            program = "kafkalab"
    call = program if _BARE.fullmatch(program) else f"& {string(program)}"
    line = " ".join([call, *(_argument(_escaped(word) if _needs_escaping(word) else word) for word in arguments)])
    if piped:
        line = f"{piped} | {line}"
    return f"& {{ {_LEGACY_ARGUMENTS}; {line} }}" if any(map(_needs_escaping, arguments)) else line


def _argument(word: str) -> str:
    return word if _BARE.fullmatch(word) else string(word)


def _needs_escaping(word: str) -> bool:
    """Whether 5.1 would garble an argument. It only puts quotes around one that has white space, and escapes nothing."""
    return not word or '"' in word or (word.endswith("\\") and _has_space(word))


def _escaped(word: str) -> str:
    """Escape an argument for the program's own parser of the command line."""
    # 5.1 looks for white space only after an even number of quotes, even if they are escaped.
    gets_quotes = any(map(_has_space, word.split('"')[::2])) and not word.endswith("\\")
    if word and (gets_quotes or not _has_space(word)):
        return re.sub(r'(\\*)"', r'\1\1\\"', word)
    return '"' + re.sub(r'(\\+)(?="|\Z)', r"\1\1", word).replace('"', '""') + '"'


def _has_space(text: str) -> bool:
    return any(map(str.isspace, text))
