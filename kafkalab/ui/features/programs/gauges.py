"""Three charts of a built-in client's recent activity. The first shows buffer usage, the second shows either batches or lag, and the third
shows in-flight requests.
"""

from collections.abc import Sequence
from itertools import pairwise
from math import ceil
from typing import Final, NamedTuple

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.programs import HISTORY_MAX, ProgramStatus
from kafkalab.ui.features.programs.words import batch_words
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count, format_ms
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_CAPITALS_PX, FONT_SECONDARY_PX, RADIUS_CARD
from kafkalab.ui.widgets.painting import RIGHT, colour, draw_text, line_rect, pen, rounded, text_width
from kafkalab.ui.widgets.term_places import TermPainter, TermPlaces

HEIGHT: Final = 88
GAP: Final = 10
LINE: Final = 18
AXIS_WIDTH: Final = 30


class Gauge(NamedTuple):
    """A bar chart of one client metric. Each bar represents one periodic status report from the client. The chart is scaled to its highest
    bar.
    """

    title: str
    value: str
    detail: str
    bars: Sequence[float]
    tone: Tone = Tone.ACCENT


def gauges_of(program: ProgramStatus) -> list[Gauge]:
    """The charts for a built-in client."""
    report, history, spec = program.report, program.history, program.spec
    if spec.is_shared:
        limit = f"max.poll.records {format_count(spec.number('max.poll.records'))}"
        failures = [later.failed - earlier.failed for earlier, later in pairwise(history)]
        return [
            Gauge(tr("Records held"), format_count(report.buffered), limit, [sample.buffered for sample in history]),
            Gauge(tr("Failed"), format_count(report.failed), tr("released, rejected, or not confirmed"), failures, Tone.WARN),
        ]
    filled = tr("{used} of {limit}").format(used=format_bytes(report.buffered_bytes), limit=format_bytes(report.buffer_max_bytes))
    buffer = Gauge(
        tr("Records in the buffer"),
        format_count(report.buffered),
        filled,
        [sample.buffered for sample in history],
        Tone.WARN if report.is_blocked else Tone.ACCENT,
    )
    if spec.kind == "producer":
        limits = f"batch.size {format_bytes(spec.number('batch.size'))} · linger.ms {format_count(spec.number('linger.ms'))}"
        sizes = [sample.batched_records / sample.batches if sample.batches else 0 for sample in history]
        middle = Gauge(tr("Records per batch"), batch_words(history) or UNKNOWN, limits, sizes)
    else:
        remaining = tr("{count} left to fetch").format(count=format_count(report.lag)) if report.lag else tr("nothing left to fetch")
        # The lag is unknown until the consumer has a position in one of its partitions.
        behind = remaining if any(partition.lag >= 0 for partition in report.partitions) else ""
        middle = Gauge(tr("Consumed but uncommitted"), format_count(report.uncommitted), behind, [sample.uncommitted for sample in history])
    if throttle_ms := max((sample.throttle_ms for sample in history), default=0):
        timing = tr("throttled by up to {time}").format(time=format_ms(throttle_ms))
    else:
        timing = tr("round trip {time}").format(time=format_ms(report.round_trip_ms))
    return [
        buffer,
        middle,
        Gauge(tr("Requests in flight"), format_count(report.in_flight), timing, [sample.in_flight for sample in history]),
    ]


class Gauges(QWidget):
    """Paints the charts side by side."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._gauges: list[Gauge] = []
        self._is_alive = False
        self._terms = TermPlaces(self)
        self.setFixedHeight(HEIGHT)
        self.setAccessibleName(tr("librdkafka statistics for the last 15 seconds"))
        self.setToolTip(visible_lines(self.accessibleName()))

    def show_program(self, program: ProgramStatus) -> None:
        """Update the charts with a client's latest metrics."""
        self._gauges, self._is_alive = gauges_of(program), program.is_alive
        self.setAccessibleDescription("; ".join(f"{gauge.title}: {gauge.value}, {gauge.detail}" for gauge in self._gauges))
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        self._terms.clear()
        with TermPainter(self, self._terms) as painter:
            for place, gauge in enumerate(self._gauges):
                step = (self.width() - 2 * DOCK_PADDING + GAP) // len(self._gauges)
                self._paint(painter, gauge, QRectF(DOCK_PADDING + place * step, 0, step - GAP, HEIGHT))

    def _paint(self, painter: QPainter, gauge: Gauge, card: QRectF) -> None:
        theme = self._context.theme
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        rounded(painter, card, RADIUS_CARD, theme.panel, pen(theme.line))
        inner = card.adjusted(GAP, 4, -GAP, -3)
        head = QRectF(inner.left(), inner.top(), inner.width(), LINE)
        draw_text(painter, head.adjusted(0, 0, -text_width(gauge.value, mono_font()) - 4, 0), gauge.title, ui_font(), theme.muted)
        draw_text(painter, head, gauge.value, mono_font(), theme.text, RIGHT)
        draw_text(painter, head.translated(0, inner.height() - LINE), gauge.detail, ui_font(FONT_SECONDARY_PX), theme.muted)
        chart = inner.adjusted(AXIS_WIDTH, LINE + 3, 0, -LINE - 2)
        top = ceil(max([2.0, *gauge.bars]))
        for text, y in ((str(top) if top < 10_000 else f"{top / 1000:.0f}k", chart.top() + 4), ("0", chart.bottom() - 4)):
            draw_text(
                painter, line_rect(inner.left(), y, AXIS_WIDTH - 4), text, mono_font(FONT_CAPITALS_PX), theme.muted, RIGHT, elide=False
            )
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, False)
        painter.fillRect(QRectF(chart.left(), chart.bottom(), chart.width(), 1), colour(theme.line))
        width, scale = chart.width() / HISTORY_MAX, chart.height() / top
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(theme.tone(gauge.tone) if self._is_alive else theme.off))
        painter.drawRects(
            [
                QRectF(chart.right() - age * width, chart.bottom() - bar * scale, width, bar * scale)
                for age, bar in enumerate(reversed(gauge.bars), 1)
                if bar
            ]
        )
