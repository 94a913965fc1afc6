"""Applies the escaping of control characters to every ``kafkalab`` command."""

from __future__ import annotations

import sys
import threading
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from typer.core import TyperGroup

from kafkalab.engine.common.terminal_output import escape_controls, escape_output


class EscapingGroup(TyperGroup):
    """Runs a command with its output escaped."""

    def main(self, *args: Any, **kwargs: Any) -> Any:
        escape_output()
        if sys.stderr is not None and sys.stderr.isatty():
            threading.excepthook = _print_thread_exception
        return super().main(*args, **kwargs)

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        with _escaped_usage_errors():
            return super().parse_args(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        with _escaped_usage_errors():
            return super().invoke(ctx)


@contextmanager
def _escaped_usage_errors() -> Iterator[None]:
    """Escape the message of a usage error. Rich prints it in color, and therefore bypasses the escaping stream."""
    try:
        yield
    except Exception as error:
        # The errors' base class is in a different package in each Typer version.
        if hasattr(error, "format_message") and hasattr(error, "message"):
            error.message = escape_controls(error.message)
        raise


def _print_thread_exception(failure: threading.ExceptHookArgs) -> None:
    """Print like Python's default hook, but without its color codes, which would be escaped."""
    if issubclass(failure.exc_type, SystemExit):
        return
    thread = failure.thread or threading.current_thread()
    sys.stderr.write(f"Exception in thread {thread.name}:\n")
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
