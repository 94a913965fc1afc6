"""Finds the word with which a command chooses one of a program's jobs."""

import re
from collections.abc import Sequence
from itertools import takewhile
from typing import Final

_WORD: Final = re.compile(r"[A-Za-z][A-Za-z_:-]*")
_LAUNCHER_WORDS: Final = frozenset({"run", "exec", "python", "node", "java"})


def subcommand_of(command: Sequence[str]) -> str:
    """Return ``seed`` for ``python manage.py seed 10``, and an empty string for ``python worker.py 2 --log debug``.

    Use it only to compare commands. An argument can be a secret, so it must not become part of a name.
    """
    arguments = takewhile(lambda argument: argument == "--" or not argument.startswith("--"), command[1:])
    is_option_value = False
    for argument in arguments:
        if _WORD.fullmatch(argument) and argument not in _LAUNCHER_WORDS and not is_option_value:
            return argument
        is_option_value = argument.startswith("-") and argument != "--" and "=" not in argument
    return ""
