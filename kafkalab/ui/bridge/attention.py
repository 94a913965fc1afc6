"""Detects whether anybody is watching a window, and decides when the window rests."""

import time
from collections.abc import Callable, Iterable
from typing import Final

from PySide6.QtCore import QEvent, QObject, QTimer, Signal
from PySide6.QtGui import QCursor, QWindow
from PySide6.QtWidgets import QApplication, QWidget

UNATTENDED_AFTER_S: Final = 60.0
ABANDONED_AFTER_S: Final = 180.0
CHECK_INTERVAL_MS: Final = 1_000
_USE_EVENTS: Final = frozenset(
    {
        QEvent.Type.WindowStateChange,
        QEvent.Type.WindowActivate,
        QEvent.Type.WindowDeactivate,
        QEvent.Type.Show,
        QEvent.Type.Enter,
        QEvent.Type.MouseMove,
        QEvent.Type.Wheel,
    }
)


class Attention(QObject):
    """Tells the rest of the app how much work a window deserves.

    - A window is *unattended* while it is out of sight, or once it has had neither the focus nor a moving pointer for a while.
    - An unattended window *rests*, unless something keeps it awake. It then updates once a second, and does not animate.
    - A window is *abandoned* once it has rested for :data:`ABANDONED_AFTER_S`.

    :param visible_windows: lists the app's visible top-level widgets.
    """

    changed = Signal(bool)
    """Emits :attr:`is_attended`."""
    resting_changed = Signal(bool)
    abandoned_changed = Signal(bool)

    def __init__(
        self, window: QWidget, now_s: Callable[[], float] = time.monotonic, *, visible_windows: Callable[[], Iterable[QWidget]] = tuple
    ) -> None:
        super().__init__(window)
        self.is_attended = True
        self.is_resting = False
        self.is_abandoned = False
        self._window = window
        self._now_s = now_s
        self._visible_windows = visible_windows
        self._used_s = now_s()
        self._is_unused = False
        self._is_stopped = False
        self._resting_since_s = 0.0
        self._needs: list[Callable[[], bool]] = []
        self._pointer = QCursor.pos()
        self._timer = QTimer(self, interval=CHECK_INTERVAL_MS)
        self._timer.timeout.connect(self.check)
        window.installEventFilter(self)

    @property
    def is_in_sight(self) -> bool:
        """False while the window is minimized and none of its dialogs or floating docks are visible."""
        return not self._window.isMinimized() or any(map(self._owns, self._visible_windows()))

    @property
    def is_on_screen(self) -> bool:
        """False while the window itself is hidden or minimized. Some systems also report that it is covered, or on another desktop."""
        handle = self._window.windowHandle()
        return handle is not None and handle.isExposed() and not self._window.isMinimized()

    def start(self) -> None:
        """Start watching the focus and the pointer. Until then, the window is unattended only while it is out of sight."""
        self._timer.start()

    def stop(self) -> None:
        """Stop watching. The native window still receives events while the widget is being destroyed."""
        self._timer.stop()
        self._window.removeEventFilter(self)
        self._is_stopped = True
        self._follow_pointer()

    def keep_awake(self, is_needed: Callable[[], bool]) -> None:
        """Prevent the window from resting while ``is_needed`` returns True."""
        self._needs.append(is_needed)

    def check(self) -> None:
        """Look at the focus and the pointer, and then call :meth:`update`."""
        pointer = QCursor.pos()
        has_focus = self._window.isActiveWindow() or self._owns(QApplication.activeWindow())
        if has_focus or (self._window.underMouse() and pointer != self._pointer):
            self._used_s = self._now_s()
        self._pointer = pointer
        self._is_unused = self._now_s() - self._used_s >= UNATTENDED_AFTER_S
        self.update()

    def update(self) -> None:
        """Update the three states, and emit those that have changed."""
        is_attended = not self._is_unused and self.is_in_sight
        if is_attended != self.is_attended:
            self.is_attended = is_attended
            self._follow_pointer()
            self.changed.emit(is_attended)
        is_resting = not is_attended and not any(is_needed() for is_needed in self._needs)
        if is_resting != self.is_resting:
            self.is_resting = is_resting
            self._resting_since_s = self._now_s()
            self.resting_changed.emit(is_resting)
        is_abandoned = self.is_resting and self._now_s() - self._resting_since_s >= ABANDONED_AFTER_S
        if is_abandoned != self.is_abandoned:
            self.is_abandoned = is_abandoned
            self.abandoned_changed.emit(is_abandoned)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() in _USE_EVENTS:
            self._used_s = self._now_s()
            self._is_unused = False
            self.update()
        return False

    def _follow_pointer(self) -> None:
        """Only the native window sees every mouse move. Filtering all its events is worthwhile only while the window is unattended."""
        handle: QWindow | None = self._window.windowHandle()
        if handle is None:
            return
        if self.is_attended or self._is_stopped:
            handle.removeEventFilter(self)
        else:
            handle.installEventFilter(self)

    def _owns(self, other: QWidget | None) -> bool:
        """Whether ``other`` is one of the window's dialogs or floating docks."""
        while other is not None:
            other = other.parentWidget()
            if other is self._window:
                return True
        return False
