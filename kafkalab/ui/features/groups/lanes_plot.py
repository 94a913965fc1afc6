"""Draws rebalances on a common time scale, with one lane per partition."""

from collections.abc import Sequence
from itertools import cycle
from math import inf, isfinite
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QRectF, Qt
from PySide6.QtGui import QColor, QFontMetrics, QHelpEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.groups.lanes import Chart, Lane, Span
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_name, fit_sentence
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock, format_ms
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_SECONDARY_PX, RADIUS_FIELD, TINT_ALPHA, TOPIC_COLOURS
from kafkalab.ui.widgets.painting import colour

NAME_WIDTH_MAX: Final = 220
CONTEXT_SHARE: Final = 0.2
"""The share of the width at each end of a lane that shows the owner before and after the rebalance."""
ROW_MIN: Final = 26
ROW_MAX: Final = 32
GAP_WIDTH_MIN: Final = 5.0
LABEL_WIDTH_MIN: Final = 24
LANES_DESCRIBED_MAX: Final = 50
_LEFT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft
_RIGHT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight


class _ChartRow(NamedTuple):
    chart: Chart
    first_ms: float  # where the chart's time axis starts
    colours: dict[str, str]  # keyed by owner
    lane: Lane | None  # None for the chart's heading


def span_words(span: Span) -> str:
    """The label for a span. A pause or a wait includes its duration, if it has ended."""
    length_ms = span.end_ms - span.start_ms
    return f"{span.words} · {format_ms(length_ms)}" if span.kind != "owned" and isfinite(length_ms) else span.words


class LanesPlot(QWidget):
    """Shows charts one above the other. Equal lengths stand for equal times."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._rows: list[_ChartRow] = []
        self._headings: list[_ChartRow] = []
        self._now_ms = 0.0
        self._name_width = 0
        self.setAccessibleName(tr("Rebalance timeline"))

    def show_charts(self, charts: Sequence[Chart]) -> None:
        """Replace the charts."""
        self._headings = [_ChartRow(chart, _first_ms(chart), _colours(chart), None) for chart in charts]
        self._rows = [heading._replace(lane=lane) for heading in self._headings for lane in (None, *heading.chart.lanes)]
        lanes = [lane for chart in charts for lane in chart.lanes]
        metrics = QFontMetrics(ui_font())
        self._name_width = min(NAME_WIDTH_MAX, max((metrics.horizontalAdvance(lane.title) for lane in lanes), default=0) + 2)
        self.setMinimumHeight(ROW_MIN * len(self._rows))
        self.setAccessibleDescription(
            "; ".join(f"{lane.title}: {', '.join(map(span_words, lane.spans))}" for lane in lanes[:LANES_DESCRIBED_MAX])
        )
        self.update()

    def show_time(self, now_ms: float) -> None:
        """Extend the time axis while a rebalance is in progress."""
        if now_ms != self._now_ms and any(heading.chart.ended_ms is None for heading in self._headings):
            self.update()
        self._now_ms = now_ms

    @property
    def _row_height(self) -> int:
        return max(ROW_MIN, min(ROW_MAX, self.height() // max(1, len(self._rows))))

    def _x(self, row: _ChartRow, at_ms: float) -> float:
        left, right = self._name_width + 2 * DOCK_PADDING, self.width() - DOCK_PADDING
        longest_ms = max((self._now_ms if chart.ended_ms is None else chart.ended_ms) - first_ms for chart, first_ms, *_ in self._headings)
        share = CONTEXT_SHARE + (1 - 2 * CONTEXT_SHARE) * (at_ms - row.first_ms) / max(1.0, longest_ms)
        return left + max(0.0, min(1.0, share)) * (right - left)

    def _area(self, number: int, span: Span) -> QRectF:
        row, height = self._rows[number], self._row_height
        left, right = self._x(row, span.start_ms), self._x(row, span.end_ms)
        width = max(GAP_WIDTH_MIN if span.kind == "unowned" else 1.0, right - left - 2)
        return QRectF((left + right - width) / 2, number * height + 2.5, width, height - 5)

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QHelpEvent) and 0 <= (number := event.y() // self._row_height) < len(self._rows):
            spans = () if (lane := self._rows[number].lane) is None else lane.spans
            near = [span for span in spans if self._area(number, span).adjusted(-4, -4, 4, 4).contains(event.pos())]
            show_tip(event.globalPos(), "\n".join(map(span_words, near)), self)
            return True
        return super().event(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme, height = self._context.theme, self._row_height
        with Painter(self) as painter:
            painter.fillRect(event.rect(), QColor(theme.panel))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            first = max(0, event.rect().top() // height)
            for number, (chart, _, colours, lane) in enumerate(self._rows[first : event.rect().bottom() // height + 1], first):
                line = QRectF(DOCK_PADDING, number * height, self.width() - 2 * DOCK_PADDING, height)
                if lane is None:
                    self._paint_heading(painter, chart, line)
                    continue
                painter.setFont(ui_font())
                painter.setPen(QColor(theme.text))
                painter.drawText(line, _LEFT, fit_name(lane.title, painter.fontMetrics(), self._name_width))
                # Paint the gaps last, because a very short one is widened and overlaps its neighbors.
                for span in sorted(lane.spans, key=lambda span: span.kind == "unowned"):
                    self._paint_span(painter, span, self._area(number, span), colours, is_under_way=chart.ended_ms is None)

    def _paint_heading(self, painter: QPainter, chart: Chart, line: QRectF) -> None:
        theme = self._context.theme
        painter.setFont(ui_font(semibold=True))
        painter.setPen(QColor(theme.text))
        painter.drawText(line, _LEFT, chart.title)
        room = line.width() - painter.fontMetrics().horizontalAdvance(chart.title) - DOCK_PADDING
        facts = " · ".join(filter(None, (chart.summary, tr("started at {time}").format(time=format_clock(chart.began_ms)))))
        painter.setFont(ui_font())
        painter.setPen(QColor(theme.muted))
        painter.drawText(line, _RIGHT, fit_sentence(facts, painter.fontMetrics(), room))

    def _paint_span(self, painter: QPainter, span: Span, area: QRectF, colours: dict[str, str], *, is_under_way: bool) -> None:
        theme = self._context.theme
        if span.kind == "owned":
            ink = QColor(theme.text)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(colour(colours[span.words], TINT_ALPHA))
        else:
            is_gap = span.kind == "unowned"
            # A pause that has ended is part of a routine rebalance.
            ink = QColor(theme.warn if is_gap and is_under_way and not isfinite(span.end_ms) else theme.muted)
            painter.setPen(QPen(ink, 1, Qt.PenStyle.DashLine if is_gap else Qt.PenStyle.DotLine))
            painter.setBrush(QColor(theme.panel))
        painter.drawRoundedRect(area, RADIUS_FIELD, RADIUS_FIELD)
        place = area.adjusted(8, 0, -6, 0)
        if place.width() >= LABEL_WIDTH_MIN:
            painter.setFont(ui_font() if span.kind == "owned" else ui_font(FONT_SECONDARY_PX))
            painter.setPen(ink)
            side = _LEFT if span.kind == "owned" else Qt.AlignmentFlag.AlignCenter
            painter.drawText(place, side, _fitted_label(span, painter.fontMetrics(), place.width()))


def _fitted_label(span: Span, metrics: QFontMetrics, width: float) -> str:
    """Shorten a span's label to fit. A duration is shown whole or not at all."""
    if span.kind == "owned":
        return fit_name(span.words, metrics, width)
    length_ms = span.end_ms - span.start_ms
    short = format_ms(length_ms) if span.kind == "unowned" and isfinite(length_ms) else fit_sentence(span.words, metrics, width)
    return next((text for text in (span_words(span), short) if metrics.horizontalAdvance(text) <= width), "")


def _colours(chart: Chart) -> dict[str, str]:
    owners = dict.fromkeys(span.words for lane in chart.lanes for span in lane.spans if span.kind == "owned")
    return dict(zip(owners, cycle(TOPIC_COLOURS)))


def _first_ms(chart: Chart) -> float:
    """The time of the first change. If a member went silent, this is before the rebalance began."""
    return min([chart.began_ms, *(span.start_ms for lane in chart.lanes for span in lane.spans if span.start_ms > -inf)])
