"""Base class for custom-painted views with a time axis that can be dragged and zoomed.

The view scrolls automatically to keep the current time at its right edge. Automatic scrolling stops when the user drags the axis back in
time. It resumes when the user presses Home or drags to the end.
"""

from time import perf_counter
from typing import Final

from PySide6.QtCore import QPointF, Qt, QTimer
from PySide6.QtGui import QHideEvent, QKeyEvent, QMouseEvent, QPaintEvent, QResizeEvent, QShowEvent, QWheelEvent
from PySide6.QtWidgets import QWidget

from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.widgets.painted_view import PaintedView

SPAN_MS: Final = 30_000.0
SPAN_MIN_MS: Final = 2_000.0
SPAN_MAX_MS: Final = 600_000.0
REDRAW_INTERVAL_MS: Final = 125
LABELS_WIDTH: Final = 127.0
RIGHT_MARGIN: Final = 22.0


class TimeView(PaintedView):
    """A view with labeled rows and a horizontal time axis. Subclasses draw and scroll the rows."""

    def __init__(self, model: ClusterModel, parent: QWidget | None = None) -> None:
        super().__init__(model, parent)
        self.span_ms = SPAN_MS
        self.labels_width = LABELS_WIDTH
        self._end_ms = -1.0  # the time shown at the right edge, or -1 to keep following the current time
        self._grip: tuple[float, float] | None = None  # mouse x and right-edge time when the drag started
        self._timer = QTimer(self)
        self._timer.setInterval(REDRAW_INTERVAL_MS)
        self._timer.timeout.connect(self.invalidate)
        self._timer.timeout.connect(self._update_timer)

    # --- for subclasses ------------------------------------------------------------------------

    def scroll_rows(self, rows: int) -> None:
        """Scroll down by this many rows; up if negative."""
        raise NotImplementedError

    def rows_shown(self) -> int:
        """The number of rows in view."""
        raise NotImplementedError

    @property
    def follows(self) -> bool:
        """Whether the view scrolls automatically to keep up with the current time."""
        return self._end_ms < 0 or self.model.now_ms < self._end_ms

    def follow(self) -> None:
        """Scroll automatically, so that the current time stays at the right edge of the view."""
        self._end_ms = -1.0
        self._update_timer()
        self.invalidate()

    def set_span(self, span_ms: float) -> None:
        """Set the length of the visible time range."""
        self.span_ms = min(max(span_ms, SPAN_MIN_MS), SPAN_MAX_MS)
        self._update_timer()
        self.invalidate()

    def show_until(self, end_ms: float) -> None:
        """Scroll so that ``end_ms`` is at the right edge. If that time is in the future, follow the current time instead."""
        self.stop_at(-1.0 if end_ms >= self.model.now_ms else end_ms)

    def set_resting(self, is_resting: bool) -> None:
        """Scroll only once a second while nobody is watching."""
        super().set_resting(is_resting)
        self._update_timer()

    def stop_at(self, end_ms: float) -> None:
        """Keep scrolling automatically until ``end_ms`` reaches the right edge of the view, and then stop."""
        self._end_ms = end_ms
        self._update_timer()
        self.invalidate()

    # --- time ----------------------------------------------------------------------------------

    @property
    def right_ms(self) -> float:
        """The time at the right edge."""
        return self.model.now_ms if self.follows else self._end_ms

    def x_of(self, at_ms: float) -> float:
        """Convert a timestamp to an x coordinate."""
        share = (at_ms - (self.right_ms - self.span_ms)) / self.span_ms
        return self.labels_width + share * self.bands_width()

    def bands_width(self) -> float:
        """The width of the time axis."""
        return max(self.canvas.width() - self.labels_width - RIGHT_MARGIN, 50.0)

    def _update_timer(self) -> None:
        if self.isVisible() and self.follows:
            # Redraw each time the axis has moved by two pixels. A higher frame rate would make no visible difference.
            shortest_ms = RESTING_INTERVAL_MS if self.is_resting else REDRAW_INTERVAL_MS
            self._timer.setInterval(int(min(max(self.span_ms / self.bands_width() * 2, shortest_ms), 1_000)))
            if not self._timer.isActive():
                self._timer.start()
        else:
            self._timer.stop()

    def showEvent(self, event: QShowEvent) -> None:
        """Resume automatic scrolling when the view is shown."""
        super().showEvent(event)
        self._update_timer()
        self.invalidate()

    def hideEvent(self, event: QHideEvent) -> None:
        """Stop the timer."""
        self._timer.stop()
        super().hideEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the frame rate to the new width."""
        super().resizeEvent(event)
        self._update_timer()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the view, and report how long painting took."""
        begun = perf_counter()
        super().paintEvent(event)
        self.painted.emit((perf_counter() - begun) * 1000)

    # --- mouse and keyboard --------------------------------------------------------------------

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll the rows. Ctrl+wheel zooms, and Shift+wheel or a horizontal wheel scrolls the time axis."""
        steps = event.angleDelta().y() / 120
        sideways = event.angleDelta().x() / 120
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.set_span(self.span_ms * 0.8**steps)
        elif event.modifiers() & Qt.KeyboardModifier.ShiftModifier or sideways:
            self._move_in_time((sideways or steps) * self.span_ms / 10)
        else:
            self.scroll_rows(-int(steps * 3) or (-1 if steps > 0 else 1))
        event.accept()

    def pinch(self, factor: float, around: QPointF) -> None:
        self.set_span(self.span_ms / factor)

    def _move_in_time(self, span_ms: float) -> None:
        self.show_until(self.right_ms - span_ms)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select a row, and start dragging the time axis."""
        super().mousePressEvent(event)
        if event.button() is Qt.MouseButton.LeftButton and self.to_canvas(event.position()).x() > self.labels_width:
            self._grip = (self.to_canvas(event.position()).x(), self.right_ms)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Drag the time axis."""
        if self._grip is not None and event.buttons() & Qt.MouseButton.LeftButton:
            moved = self.to_canvas(event.position()).x() - self._grip[0]
            if abs(moved) > 3 or not self.follows:
                self.show_until(self._grip[1] - moved / self.bands_width() * self.span_ms)
            return
        super().mouseMoveEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """End the drag."""
        self._grip = None
        super().mouseReleaseEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle key presses. Plus and minus zoom, Home resumes automatic scrolling, and Page Up and Page Down scroll the rows."""
        match event.key():
            case Qt.Key.Key_Plus | Qt.Key.Key_Equal:
                self.set_span(self.span_ms * 0.8)
            case Qt.Key.Key_Minus:
                self.set_span(self.span_ms / 0.8)
            case Qt.Key.Key_Home:
                self.follow()
            case Qt.Key.Key_PageDown:
                self.scroll_rows(self.rows_shown() - 1)
            case Qt.Key.Key_PageUp:
                self.scroll_rows(1 - self.rows_shown())
            case _:
                super().keyPressEvent(event)
