"""The strip at the foot of the window: marks of the last minutes, the newest event, and work in progress.

Dropped events and the frame rate appear only when they are bad.
"""

from __future__ import annotations

from math import ceil
from typing import Final

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QAction, QColor, QFont, QMouseEvent, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.states import Tone
from kafkalab.ui.model.timeline.rows import TimelineRow
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.formats import format_clock_second, short_name
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import FONT_CAPITALS_PX
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, LinkLabel, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox

HEIGHT: Final = 54
MINUTE_MS: Final = 60_000
SPAN_MS: Final = 5 * MINUTE_MS
MARKS_MAX: Final = 500
SLOW_FRAME_MS: Final = 100.0
"""From this time for a frame on, the user notices that the window lags."""
DROPPED_TIP: Final = translatable("Events that arrived faster than the window could take them. Rates and offsets are never dropped.")
FRAMES_TIP: Final = translatable("Frames per second while something moves, and the 99th percentile of the time that a frame takes.")


class _Marks(QWidget):
    """A line of time that ends now, with a mark for each event. It is redrawn when it has moved by some pixels."""

    clicked = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._drawn: object = None
        self.setCursor(Qt.CursorShape.PointingHandCursor)

    def refresh(self) -> None:
        cluster = self._context.cluster
        state = cluster.now_ms // 2_000, cluster.timeline[-1].number if cluster.timeline else -1
        if state != self._drawn:
            self._drawn = state
            self.update()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self.clicked.emit()

    def paintEvent(self, event: QPaintEvent) -> None:
        cluster, theme, scale = self._context.cluster, self._context.theme, (self.width() - 3) / SPAN_MS
        start_ms = cluster.now_ms - SPAN_MS
        with Painter(self) as painter:
            painter.fillRect(0, 6, self.width(), 2, QColor(theme.line))
            # The worse marks are drawn last, and so stay in sight.
            for row in sorted(cluster.timeline[-MARKS_MAX:], key=lambda row: (row.tone is Tone.ERROR, row.tone is Tone.WARN)):
                painter.fillRect(round((row.at_ms - start_ms) * scale), 1, 3, 12, QColor(theme.tone(_tone_of(row))))
            font = QFont(mono_font())
            font.setPixelSize(FONT_CAPITALS_PX)
            painter.setFont(font)
            painter.setPen(QColor(theme.muted))
            for at_ms in range(max(0, ceil(start_ms / MINUTE_MS)) * MINUTE_MS, int(cluster.now_ms), MINUTE_MS):
                area = QRectF(min(max((at_ms - start_ms) * scale - 18, 0), self.width() - 36), 13, 36, 12)
                painter.drawText(area, int(Qt.AlignmentFlag.AlignCenter), format_clock_second(at_ms)[:5])


def _tone_of(row: TimelineRow) -> Tone:
    return Tone.MUTED if row.tone in (Tone.TEXT, Tone.OFF) else row.tone


class TimeStrip(QWidget):
    """The timeline, folded."""

    def __init__(self, context: WindowContext, timeline: QAction) -> None:
        super().__init__()
        self._context = context
        self._frames = ""
        self.setFixedHeight(HEIGHT)
        self._marks = _Marks(context)
        self._marks.clicked.connect(timeline.trigger)
        self._time, self._glyph = ElidedLabel("", "mono-muted"), ElidedLabel()
        self.newest = ElidedLabel()
        self.status = ElidedLabel("", "muted")
        self.status.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        for fixed, width in ((self._time, 62), (self._glyph, 14)):
            fixed.setFixedWidth(width)
            fixed.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)
        self.cancel = LinkLabel(tr("Cancel"))
        self.cancel.clicked.connect(self._cancel_job)
        self.opener = LinkLabel(tr("Timeline") + " ▴")
        self.opener.clicked.connect(timeline.trigger)
        timeline.toggled.connect(lambda is_open: self.opener.setText(tr("Timeline") + (" ▾" if is_open else " ▴")))
        row = hbox(spacing=8)
        for widget, stretch in ((self._time, 0), (self._glyph, 0), (self.newest, 2), (self.status, 1), (self.cancel, 0), (self.opener, 0)):
            row.addWidget(widget, stretch)
        vbox((self._marks, 1), row, on=self, margins=(DOCK_PADDING, 4, DOCK_PADDING, 2), spacing=0)
        context.gateway.busy_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Show the present state."""
        cluster = self._context.cluster
        self._marks.refresh()
        if cluster.timeline:
            row = cluster.timeline[-1]
            self._time.set_text(format_clock_second(row.at_ms))
            self._glyph.set_text(row.glyph)
            set_role(self._glyph, _tone_of(row).value)
            words = " · ".join(filter(None, (row.headline, row.detail)))
            self.newest.set_text(words.replace(row.link.name, short_name(row.link.name)))
        jobs = self._named_jobs()
        busy = [job.text for job in jobs] + [command.text for command in self._context.gateway.under_way]
        texts = [busy[0].removesuffix("…") + "…" + (f" (+{len(busy) - 1})" if busy[1:] else "")] if busy else []
        dropped = trn("{n} event dropped", "{n} events dropped", cluster.dropped) if cluster.dropped else ""
        bad = {text: tr(tip) for text, tip in ((dropped, DROPPED_TIP), (self._frames, FRAMES_TIP)) if text}
        self.status.set_text(" · ".join([*texts, *bad]), "\n".join(bad.values()))
        set_role(self.status, "warn" if bad else "muted")
        self.cancel.setVisible(bool(jobs))

    def _named_jobs(self) -> list[Job]:
        return [job for job in self._context.jobs.running if job.text and not job.cancelled.is_set()]

    def _cancel_job(self) -> None:
        if jobs := self._named_jobs():
            jobs[0].cancel()
        self.refresh()

    def show_frames(self, per_second: float, p99_ms: float) -> None:
        """Take note of the frame rate, which is 0 while nothing moves."""
        self._frames = f"{per_second:.0f} fps · p99 {p99_ms:.0f} ms" if per_second and p99_ms >= SLOW_FRAME_MS else ""
