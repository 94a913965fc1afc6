"""Passes calls from daemon threads to the Qt thread.

Emitting a signal from an object that another thread is destroying crashes the process. Daemon threads can outlive both their window and
the application, so they share one sender that belongs to the application and is closed before Python destroys it.
"""

import atexit
import threading
from collections.abc import Callable
from functools import cache

from PySide6.QtCore import QCoreApplication, QObject, Qt, Signal
from shiboken6 import isValid


class Relay(QObject):
    """Runs callbacks in the Qt thread, in the order in which they were posted."""

    _posted = Signal(object)

    def __init__(self) -> None:
        super().__init__(QCoreApplication.instance())
        self._lock = threading.RLock()
        self._is_open = True
        self._posted.connect(self._call, Qt.ConnectionType.QueuedConnection)
        # Exit handlers run in reverse order, so this one runs before PySide's, which destroys the application.
        atexit.register(self._close)

    def post(self, callback: Callable[[], object]) -> None:
        """Queue a callback from any thread. It is dropped if the process is exiting."""
        with self._lock:
            if self._is_open:
                self._posted.emit(callback)

    def post_to(self, receiver: QObject, callback: Callable[[], object]) -> None:
        """Like :meth:`post`, but the callback is also dropped if ``receiver`` has been destroyed by the time it would run."""
        self.post(lambda: callback() if isValid(receiver) else None)

    def _call(self, callback: Callable[[], object]) -> None:
        callback()

    def _close(self) -> None:
        with self._lock:
            self._is_open = False


@cache
def application_relay() -> Relay:
    """Return the application's relay. Call this function in the Qt thread."""
    return Relay()
