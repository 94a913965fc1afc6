"""Detects whether anybody is watching a window."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QEvent, QObject, QTimer, Signal
from PySide6.QtGui import QCursor
from PySide6.QtWidgets import QWidget

UNATTENDED_AFTER_S: Final = 60.0
CHECK_INTERVAL_MS: Final = 1_000
_WINDOW_EVENTS: Final = frozenset(
    {QEvent.Type.WindowStateChange, QEvent.Type.WindowActivate, QEvent.Type.WindowDeactivate, QEvent.Type.Enter}
)


class Attention(QObject):
    """A window is unattended while it is minimized, or once it has had neither the focus nor a moving pointer for a while."""

    changed = Signal(bool)

    def __init__(self, window: QWidget, now_s: Callable[[], float] = time.monotonic) -> None:
        super().__init__(window)
        self.is_attended = True
        self._window = window
        self._now_s = now_s
        self._used_s = now_s()
        self._pointer = QCursor.pos()
        self._timer = QTimer(self, interval=CHECK_INTERVAL_MS)
        self._timer.timeout.connect(self.check)
        self._timer.start()
        window.installEventFilter(self)

    def check(self) -> None:
        """Update :attr:`is_attended`."""
        pointer = QCursor.pos()
        if self._window.isActiveWindow() or (self._window.underMouse() and pointer != self._pointer):
            self._used_s = self._now_s()
        self._pointer = pointer
        is_attended = not self._window.isMinimized() and self._now_s() - self._used_s < UNATTENDED_AFTER_S
        if is_attended != self.is_attended:
            self.is_attended = is_attended
            self.changed.emit(is_attended)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() in _WINDOW_EVENTS:
            self._used_s = self._now_s()
            self.check()
        return False
