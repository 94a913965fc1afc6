"""The time slider for the recording, with a mark for each event and a handle at the displayed time."""

from bisect import bisect_left
from collections.abc import Iterator
from math import ceil
from operator import attrgetter
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QPointF, QRectF, Qt, QTimer
from PySide6.QtGui import QColor, QFont, QHelpEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPen, QWheelEvent
from PySide6.QtWidgets import QAbstractSlider, QWidget

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.language import tr
from kafkalab.ui.model.ranking.entry import RANK_SIGNS
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.formats import format_clock, format_clock_second
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.tokens import FONT_CAPITALS_PX

MINUTE_MS: Final = 60_000
LIVE_SPAN_MIN_MS: Final = 2 * MINUTE_MS
"""The minimum time range that the slider covers in live mode. With a shorter range, the event markers would move distractingly fast."""
LABEL_STEPS_S: Final = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 21_600)
LABEL_PITCH_PX: Final = 110
EDGE_PX, KNOB_PX, MARK_PX, SNAP_PX = 8, 6, 3, 4
LINE_Y: Final = 9
LIVE_VALUE: Final = 100
ROWS_PER_MARK_MAX: Final = 50
KEY_STEPS_MS: Final[dict[int, int]] = {
    Qt.Key.Key_Left: -1_000,
    Qt.Key.Key_Right: 1_000,
    Qt.Key.Key_PageUp: -30_000,
    Qt.Key.Key_PageDown: 30_000,
}
_AT: Final = attrgetter("at_ms")


class _Mark(NamedTuple):
    """The start of an entry in the ranked list, or another event."""

    at_ms: float
    text: str
    rank: Rank = Rank.ADVICE


def _worst_first(mark: _Mark) -> Rank:
    return mark.rank


class Scrubber(QAbstractSlider):
    """The time slider. Clicking near an event marker seeks to that event. The slider's range does not change while the user is dragging
    it. Its ``value`` is for screen readers: the handle's position in percent.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._player = context.player
        self._history = context.player.history
        self._drawn: object = None
        self._held: tuple[float, float] | None = None
        self._wanted_x = 0.0
        # Mouse events can arrive faster than seeks complete, so only the latest position is used.
        self._drag = QTimer(self, singleShot=True, interval=0)
        self._drag.timeout.connect(self._follow_pointer)
        self._is_showing_value = False
        self.setOrientation(Qt.Orientation.Horizontal)
        self.setRange(0, LIVE_VALUE)
        self.setValue(LIVE_VALUE)
        self.valueChanged.connect(self._follow_value)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(tr("Playback position"))
        self.setAccessibleDescription(
            tr("Use the arrow keys to move by 1 second, or by 0.1 seconds with Shift. Press Space to play or pause.")
        )

    @property
    def span(self) -> tuple[float, float]:
        """The start and end times of the slider."""
        start_ms, end_ms = self._history.start_ms, self._history.end_ms
        span_ms_min = LIVE_SPAN_MIN_MS if self._player.has_cluster else 1
        return self._held or (min(start_ms, self._history.live.gaps.moved(end_ms, -span_ms_min)), end_ms)

    @property
    def _track_width(self) -> int:
        return max(self.width() - 2 * EDGE_PX, 1)

    def x_of(self, at_ms: float) -> float:
        """The x coordinate of a timestamp."""
        start_ms, end_ms = self.span
        gaps = self._history.live.gaps
        fraction = gaps.span_ms(start_ms, at_ms) / max(gaps.span_ms(start_ms, end_ms), 1)
        return EDGE_PX + min(max(fraction, 0), 1) * (self.width() - 2 * EDGE_PX)

    @property
    def _pixel_ms(self) -> float:
        """The time that one pixel stands for. Time in which the computer slept takes no room."""
        return self._history.live.gaps.span_ms(*self.span) / self._track_width

    def _time_at(self, x: float) -> float:
        start_ms, _ = self.span
        return self._history.live.gaps.moved(start_ms, (x - EDGE_PX) * self._pixel_ms)

    def _marks(self, from_ms: float, until_ms: float) -> list[_Mark]:
        """Return the marks in a period, the worst first. Only errors and warnings have a color. They come from the present, so that the
        slider looks the same while it is dragged.
        """
        findings = self._context.findings.of(self._history.live)
        problems = [_Mark(entry.since_ms, entry.sentence, entry.rank) for entry in findings.entries if entry.is_problem]
        problems += (_Mark(entry.since_ms, entry.headline, entry.rank) for entry in findings.resolved())
        if (outage := self._history.live.episodes.outage) is not None and problems:
            # It keeps the color that it had at its worst.
            problems.append(_Mark(outage.since_ms, outage.headline, outage.rank))
        from_ms = max(from_ms, self._history.start_ms)
        marks = [mark for mark in problems if from_ms <= mark.at_ms <= until_ms]
        return sorted([*marks, *self._events(from_ms, until_ms)], key=_worst_first)

    def _events(self, from_ms: float, until_ms: float) -> Iterator[_Mark]:
        """Yield the first event in each short section of the slider. Routine events are left out."""
        rows = self._history.rows
        stretch_ms = MARK_PX * self._pixel_ms
        place = bisect_left(rows, from_ms, key=_AT)
        while place < len(rows) and rows[place].at_ms <= until_ms:
            after = bisect_left(rows, rows[place].at_ms + stretch_ms, place + 1, key=_AT)
            section = rows[place : min(after, place + ROWS_PER_MARK_MAX)]
            if (row := next((row for row in section if not row.is_routine), None)) is not None:
                yield _Mark(row.at_ms, row.headline)
            place = after

    def _mark_near(self, x: float) -> _Mark | None:
        return next(iter(self._marks(self._time_at(x - SNAP_PX), self._time_at(x + SNAP_PX))), None)

    def refresh(self) -> None:
        """Redraw the slider only if any of its elements has visibly moved."""
        rows, player = self._history.live.timeline, self._player
        end_ms = self._history.end_ms
        state = end_ms // 2_000, rows[-1].number if rows else -1, player.is_past and round(self.x_of(player.at_ms))
        if state != self._drawn:
            self._drawn = state
            self._show_value()
            self.update()

    def _show_value(self) -> None:
        fraction = (self.x_of(self._player.at_ms) - EDGE_PX) / self._track_width if self._player.is_past else 1
        self._is_showing_value = True
        self.setValue(round(fraction * LIVE_VALUE))
        self._is_showing_value = False

    def _follow_value(self, value: int) -> None:
        if not self._is_showing_value and not self._history.is_empty:
            self._wanted_x = EDGE_PX + self._track_width * value / LIVE_VALUE
            self._follow_pointer()

    def paintEvent(self, event: QPaintEvent) -> None:
        theme, history = self._context.theme, self._history
        with Painter(self) as painter:
            if history.is_empty:
                painter.fillRect(EDGE_PX, LINE_Y - 1, self.width() - 2 * EDGE_PX, 2, QColor(theme.line))
                return
            first, knob, last = self.x_of(history.start_ms), self.x_of(self._player.at_ms), self.width() - EDGE_PX
            painter.fillRect(QRectF(EDGE_PX, LINE_Y, first - EDGE_PX, 1), QColor(theme.line))
            painter.fillRect(QRectF(first, LINE_Y - 2, last - first, 4), QColor(theme.line))
            for mark in reversed(self._marks(*self.span)):
                is_problem = mark.rank <= Rank.WARNING
                color = QColor(theme.tone(RANK_SIGNS[mark.rank].tone) if is_problem else theme.off)
                height = 14 if is_problem else 8
                painter.fillRect(round(self.x_of(mark.at_ms)) - 1, LINE_Y - height // 2, MARK_PX, height, color)
            self._draw_times(painter)
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(QColor(theme.text if self.hasFocus() else theme.panel), 1.5))
            painter.setBrush(QColor(theme.accent))
            painter.drawEllipse(QPointF(knob, LINE_Y), KNOB_PX, KNOB_PX)

    def _draw_times(self, painter: QPainter) -> None:
        pitch_ms = LABEL_PITCH_PX * self._pixel_ms
        step_ms = next((1_000 * seconds for seconds in LABEL_STEPS_S if 1_000 * seconds >= pitch_ms), ceil(pitch_ms))
        font = QFont(mono_font())
        font.setPixelSize(FONT_CAPITALS_PX)
        painter.setFont(font)
        painter.setPen(QColor(self._context.theme.muted))
        for at_ms in self._label_times(step_ms):
            text = format_clock_second(at_ms)[: 5 if step_ms >= MINUTE_MS else None]
            width = painter.fontMetrics().horizontalAdvance(text) + 2
            area = QRectF(min(max(self.x_of(at_ms) - width / 2, 0), self.width() - width), LINE_Y + 7, width, 12)
            painter.drawText(area, int(Qt.AlignmentFlag.AlignCenter), text)

    def _label_times(self, step_ms: int) -> Iterator[int]:
        """Yield multiples of ``step_ms`` that are at least that far apart on the slider, and not in a gap."""
        gaps = self._history.live.gaps
        earliest_ms, end_ms = self.span
        while (at_ms := max(0, ceil(earliest_ms / step_ms)) * step_ms) < int(end_ms):
            earliest_ms = gaps.moved(at_ms, 0)
            if earliest_ms < at_ms + 1:
                yield at_ms
                earliest_ms = gaps.moved(at_ms, step_ms - 1)

    # --- mouse and keyboard ----------------------------------------------------------------------

    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton and not self._history.is_empty:
            self._held, self._wanted_x = self.span, event.position().x()
            mark = self._mark_near(self._wanted_x)
            if mark is None or not self._player.show_event(mark.at_ms):
                self._follow_pointer()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        if self._held is not None and event.position().x() != self._wanted_x:
            self._wanted_x = event.position().x()
            self._drag.start()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if self._drag.isActive():
            self._drag.stop()
            self._follow_pointer()
        self._held = None
        self.update()

    def _follow_pointer(self) -> None:
        if self._wanted_x >= self.width() - EDGE_PX:
            self._player.go_live()
        else:
            self._player.show(self._time_at(self._wanted_x))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        player, key = self._player, event.key()
        if key in KEY_STEPS_MS:
            if player.is_past or KEY_STEPS_MS[key] < 0:
                step_ms = KEY_STEPS_MS[key] / (10 if event.modifiers() & Qt.KeyboardModifier.ShiftModifier else 1)
                player.show(self._history.live.gaps.moved(player.at_ms, step_ms))
        elif key == Qt.Key.Key_Home:
            player.show(self._history.start_ms)
        elif key == Qt.Key.Key_End:
            player.go_live()
        elif key == Qt.Key.Key_Space:
            self._context.registry["time.play"].trigger()
        else:
            QWidget.keyPressEvent(self, event)

    def wheelEvent(self, event: QWheelEvent) -> None:
        # Scrolling over the slider by accident must not leave the live view.
        event.ignore()

    def event(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent) and not self._history.is_empty:
            mark = self._mark_near(event.pos().x())
            at_ms = max(self._time_at(event.pos().x()), self._history.start_ms)
            text = f"{format_clock(mark.at_ms)}  {mark.text}" if mark else format_clock_second(at_ms)
            show_tip(event.globalPos(), text + "\n" + tr("Click or drag to view the cluster at an earlier time."), self, None)
            return True
        return super().event(event)
