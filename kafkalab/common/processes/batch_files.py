"""Builds command lines for cmd.exe, such as the one that runs the batch file ``mvn.cmd``.

Windows runs a batch file through cmd.exe, for which the usual quoting is not enough: it would run what follows an ``&`` as a command.
"""

import errno
import os
import re
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

CMD: Final = os.environ.get("SYSTEMROOT", r"C:\Windows") + r"\System32\cmd.exe"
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
    line = " ".join([f'"{command[0]}"', *(word if _PLAIN.fullmatch(word) else quoted(word) for word in command[1:])])
    if "\n" in line or "\r" in line:
        raise OSError(errno.EINVAL, "an argument of a batch file cannot have a line break")
    return cmd_call(with_literal_percents(line), environment)


def cmd_call(line: str, environment: Mapping[str, str]) -> BatchCall:
    """Return the call that makes cmd.exe run a line. The usual quoting of arguments would change the line's quotes."""
    if PERCENT_VARIABLE in line:
        environment = {**environment, PERCENT_VARIABLE: "%"}
    return BatchCall(f'"{CMD}" /d /v:off /s /c "{line}"', environment)


def with_literal_percents(text: str) -> str:
    """Keep the cmd.exe of a :func:`cmd_call` from expanding ``%NAME%`` in a text."""
    return text.replace("%", f"%{PERCENT_VARIABLE}%")


def quoted(argument: str) -> str:
    """Quote an argument for both cmd.exe and the program that it starts."""
    # Backslashes before a quote are doubled for the program. A doubled quote keeps cmd.exe inside the quotes, which \" would not.
    escaped = re.sub(r'(\\+)(?="|\Z)', r"\1\1", argument).replace('"', '""')
    return f'"{escaped}"'
