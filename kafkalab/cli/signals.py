"""Handles Ctrl+C and SIGTERM for commands that need to clean up and print a report before they exit."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

EXIT_STOPPED: Final = 130
"""The exit status that shells use for Ctrl+C."""


@contextmanager
def stopped_by_signals() -> Iterator[threading.Event]:
    """Yield an event that is set on Ctrl+C or SIGTERM. This gives the command a chance to delete its partial output file and report how far
    it got.
    """
    cancel = threading.Event()
    before = {number: signal.signal(number, lambda *_: cancel.set()) for number in (signal.SIGINT, signal.SIGTERM)}
    try:
        yield cancel
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
