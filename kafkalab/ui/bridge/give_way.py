"""Makes a CPU-bound thread yield while the UI paints.

Qt calls into Python hundreds of times per frame. If another thread is busy, each call may have to wait up to 5 ms (Python's thread switch
interval) for the GIL.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Generator, Iterable
from contextlib import suppress
from functools import cache
from typing import Final, TypeVar

from PySide6.QtCore import QCoreApplication, QObject, Qt, Signal

Item = TypeVar("Item")

TURN_S: Final = 0.008
WAIT_MAX_S: Final = 0.1


class _Relay(QObject):
    """Sets events in the Qt thread."""

    asked = Signal(object)

    def __init__(self) -> None:
        super().__init__(QCoreApplication.instance())
        self.asked.connect(self._answer, Qt.ConnectionType.QueuedConnection)

    def _answer(self, answered: threading.Event) -> None:
        answered.set()


@cache
def _relay() -> _Relay:
    """Return the application's relay. It outlives every window, because emitting a signal from an object that is being destroyed would
    crash the app.
    """
    return _Relay()


class GiveWay:
    """Keeps a busy worker thread from starving the UI.

    Create this object in the Qt thread, and call it frequently from the worker thread. If the worker has used up its time slice, the call
    blocks until the Qt event loop has run once.
    """

    def __init__(self) -> None:
        self._relay = _relay()
        self._turn_end_s = 0.0

    def __call__(self) -> None:
        if time.perf_counter() >= self._turn_end_s:
            answered = threading.Event()
            # The application may already have ended.
            with suppress(RuntimeError):
                self._relay.asked.emit(answered)
                answered.wait(WAIT_MAX_S)
            self._turn_end_s = time.perf_counter() + TURN_S

    def between(self, items: Iterable[Item]) -> Generator[Item, None, None]:
        try:
            for item in items:
                yield item
                self()
        finally:
            if isinstance(items, Generator):
                items.close()
