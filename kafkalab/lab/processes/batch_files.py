"""Builds the command line for a Windows batch file, such as ``mvn.cmd``.

Windows runs a batch file through cmd.exe, for which the usual quoting is not enough: it would run what follows an ``&`` as a command.
"""

from __future__ import annotations

import errno
import os
import re
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

PERCENT_VARIABLE: Final = "KAFKALAB_PERCENT"
"""Holds a percent sign. cmd.exe has no escape for that inside quotes, but does not expand a variable's value again."""
_PLAIN: Final = re.compile(r"[\w#$*+\-./:=?@\\]+")


class BatchCall(NamedTuple):
    command_line: str
    environment: Mapping[str, str]


def is_batch_file(path: str) -> bool:
    return path.lower().endswith((".bat", ".cmd"))


def batch_call(command: Sequence[str], environment: Mapping[str, str]) -> BatchCall:
    """Return a call whose arguments arrive unchanged at a program to which the batch file passes ``%*``.

    :raises OSError: if an argument has a line break, at which cmd.exe would cut the command.
    """
    line = " ".join([f'"{command[0]}"', *map(_quoted, command[1:])])
    if "\n" in line or "\r" in line:
        raise OSError(errno.EINVAL, "an argument of a batch file cannot have a line break")
    if "%" in line:
        line = line.replace("%", f"%{PERCENT_VARIABLE}%")
        environment = {**environment, PERCENT_VARIABLE: "%"}
    system = os.environ.get("SYSTEMROOT", r"C:\Windows")
    return BatchCall(rf'"{system}\System32\cmd.exe" /d /v:off /s /c "{line}"', environment)


def _quoted(argument: str) -> str:
    if _PLAIN.fullmatch(argument):
        return argument
    # Backslashes before a quote are doubled for the program. A doubled quote keeps cmd.exe inside the quotes, which \" would not.
    escaped = re.sub(r'(\\+)(?="|\Z)', r"\1\1", argument).replace('"', '""')
    return f'"{escaped}"'
