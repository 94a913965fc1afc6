"""Applies the escaping of control characters to every ``kafkalab`` command."""

import sys
import threading
import traceback
from typing import Any

from typer.core import TyperGroup

from kafkalab.common.terminal_output import escape_output


class EscapingGroup(TyperGroup):
    """Runs a command with its output escaped."""

    def main(self, *args: Any, **kwargs: Any) -> Any:
        escape_output()
        if sys.stderr is not None and sys.stderr.isatty():
            threading.excepthook = _print_thread_exception
        return super().main(*args, **kwargs)


def _print_thread_exception(failure: threading.ExceptHookArgs) -> None:
    """Print like Python's default hook, but without its color codes, which would be escaped."""
    if issubclass(failure.exc_type, SystemExit):
        return
    thread = failure.thread or threading.current_thread()
    sys.stderr.write(f"Exception in thread {thread.name}:\n")
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
