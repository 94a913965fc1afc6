"""Runs a command line in the system's shell. On Windows, the most common syntax of ``sh`` works too."""

import sys
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.common.processes.batch_files import CMD, BatchCall, cmd_call

_SHELL: Final = (CMD, "/d", "/s", "/c") if sys.platform == "win32" else ("/bin/sh", "-c")


def shell_command(line: str) -> tuple[str, ...]:
    """Return the command that runs a line in the system's shell."""
    return (*_SHELL, line)


def shell_line_of(command: Sequence[str]) -> str | None:
    """Return the line of a :func:`shell_command`, or None for any other command."""
    return command[-1] if tuple(command[:-1]) == _SHELL else None


def windows_call(line: str, environment: Mapping[str, str]) -> BatchCall:
    """Return the call that runs a line on Windows.

    :raises ValueError: if the line cannot be translated.
    """
    # Imported lazily, because every start of a program loads this module.
    from kafkalab.common.processes.cmd_translation import for_cmd

    return cmd_call(for_cmd(line, environment), environment)


def why_not_runnable(line: str) -> str:
    """Return why this system's shell cannot be given a line, or an empty string."""
    if _SHELL[0] == CMD:
        try:
            windows_call(line, {})
        except ValueError as e:
            return str(e)
    return ""
