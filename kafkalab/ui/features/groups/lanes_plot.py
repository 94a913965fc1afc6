"""Draws a rebalance as a timeline. Each member has its own row, and an extra row shows the unassigned partitions."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from math import inf, isfinite
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QLineF, QRectF, Qt
from PySide6.QtGui import QColor, QHelpEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.groups.lanes import Span
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_name, fit_sentence
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock, format_ms
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_SECONDARY_PX, RADIUS_FIELD, ink_on, topic_colour

NAME_WIDTH: Final = 140
CONTEXT_WIDTH: Final = 100
"""The width reserved at each end of the plot for showing the assignments before and after the rebalance."""
AXIS_HEIGHT: Final = 22
ROW: Final = 24
SPANS_DESCRIBED_MAX: Final = 50
_LEFT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft
_RIGHT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight


class _LaneRow(NamedTuple):
    title: str  # empty if this row continues the previous row
    spans: list[Span]


def span_words(span: Span) -> str:
    """The label for a time span in the timeline. It includes the duration, if that was measured."""
    length_ms = span.end_ms - span.start_ms
    return f"{format_ms(length_ms)} · {span.words}" if span.kind != "holds" and isfinite(length_ms) else span.words


def lane_name(span: Span) -> str:
    """Return the title of the timeline row in which a span is drawn."""
    return span.member or "✕ " + tr("no owner")


def _rows(spans: Sequence[Span]) -> list[_LaneRow]:
    """Arrange time spans into rows. A member's spans share a row unless they overlap. Each span that represents unassigned partitions gets
    its own row.
    """
    rows = []
    for title, own in groupby(spans, key=lane_name):
        lane: list[_LaneRow] = []
        for span in own:
            free = (row for row in lane if all(other.end_ms <= span.start_ms or span.end_ms <= other.start_ms for other in row.spans))
            if not span.member or (row := next(free, None)) is None:
                lane.append(row := _LaneRow("" if lane else title, []))
            row.spans.append(span)
        rows += lane
    return rows


class LanesPlot(QWidget):
    """The chart of a rebalance. The time axis spans from the first step of the rebalance to the last."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._rows: list[_LaneRow] = []
        self._first_ms = self._began_ms = self._last_ms = 0.0
        self.setAccessibleName(tr("Rebalance timeline"))

    def show_spans(self, spans: Sequence[Span], began_ms: float) -> None:
        """Replace the time intervals shown in the rebalance timeline."""
        self._rows, self._began_ms = _rows(spans), began_ms
        self._first_ms = min([began_ms, *(span.start_ms for span in spans if span.start_ms > -inf)])
        self.setMinimumHeight(AXIS_HEIGHT + ROW * len(self._rows))
        self.setAccessibleDescription("; ".join(f"{lane_name(span)}: {span_words(span)}" for span in spans[:SPANS_DESCRIBED_MAX]))
        self.update()

    def show_until(self, at_ms: float) -> None:
        """Set the end of the time axis. The caller passes either the time at which the rebalance finished or the current time."""
        if at_ms != self._last_ms:
            self._last_ms = at_ms
            self.update()

    def _x(self, at_ms: float) -> float:
        left, right = NAME_WIDTH, self.width() - DOCK_PADDING
        share = (at_ms - self._first_ms) / max(1.0, self._last_ms - self._first_ms)
        return max(left, min(right, left + CONTEXT_WIDTH + share * max(1, right - left - 2 * CONTEXT_WIDTH)))

    def _area(self, span: Span, row: int) -> QRectF:
        left = self._x(span.start_ms)
        return QRectF(left + 0.5, AXIS_HEIGHT + row * ROW + 3.5, max(2.0, self._x(span.end_ms) - left - 1), ROW - 6)

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QHelpEvent) and 0 <= (row := (event.y() - AXIS_HEIGHT) // ROW) < len(self._rows):
            near = [span for span in self._rows[row].spans if self._area(span, row).adjusted(-4, -4, 4, 4).contains(event.pos())]
            show_tip(event.globalPos(), "\n".join(map(span_words, near)), self)
            return True
        return super().event(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = self._context.theme
        with Painter(self) as painter:
            painter.fillRect(event.rect(), QColor(theme.bg))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setFont(ui_font(FONT_SECONDARY_PX))
            if self._rows:
                self._paint_axis(painter)
            first = max(0, (event.rect().top() - AXIS_HEIGHT) // ROW)
            for number, row in enumerate(self._rows[first : first + event.rect().height() // ROW + 2], first):
                top = AXIS_HEIGHT + number * ROW + 0.5
                if row.title:
                    painter.setPen(QColor(theme.line))
                    painter.drawLine(QLineF(0, top, self.width(), top))
                    painter.setPen(QColor(theme.text if row.spans[0].member else theme.error))
                    room = NAME_WIDTH - DOCK_PADDING - 6
                    painter.drawText(QRectF(DOCK_PADDING, top, room, ROW), _LEFT, fit_name(row.title, painter.fontMetrics(), room))
                for span in row.spans:
                    self._paint_span(painter, span, self._area(span, number))

    def _paint_axis(self, painter: QPainter) -> None:
        theme = self._context.theme
        began, last = self._x(self._began_ms), self._x(self._last_ms)
        painter.setPen(QColor(theme.line))
        for x in (began, last):
            painter.drawLine(QLineF(x, 4, x, self.minimumHeight()))
        painter.setPen(QColor(theme.muted))
        painter.drawText(QRectF(0, 0, began - 5, AXIS_HEIGHT), _RIGHT, tr("started at {time}").format(time=format_clock(self._began_ms)))
        painter.drawText(QRectF(last + 5, 0, CONTEXT_WIDTH, AXIS_HEIGHT), _LEFT, "+" + format_ms(max(0, self._last_ms - self._began_ms)))

    def _paint_span(self, painter: QPainter, span: Span, area: QRectF) -> None:
        theme = self._context.theme
        if span.kind == "holds" and span.partitions:
            topic = self._context.cluster.topics.get(span.partitions[0][0])
            fill = topic_colour(-1 if topic is None else topic.colour, theme)
            ink = ink_on(fill)
            painter.setPen(Qt.PenStyle.NoPen)
        else:
            fill, ink = theme.bg, {"unowned": theme.error, "silent": theme.warn}.get(span.kind, theme.muted)
            painter.setPen(QPen(QColor(ink), 1, Qt.PenStyle.DashLine if span.kind == "unowned" else Qt.PenStyle.DotLine))
        painter.setBrush(QColor(fill))
        painter.drawRoundedRect(area, RADIUS_FIELD, RADIUS_FIELD)
        words, metrics = span_words(span), painter.fontMetrics()
        place, side = area.adjusted(6, 0, -4, 0), _LEFT
        if span.kind == "unowned" and metrics.horizontalAdvance(words) > place.width():
            before = QRectF(NAME_WIDTH, area.top(), area.left() - NAME_WIDTH - 6, area.height())
            after = QRectF(area.right() + 6, area.top(), self.width() - area.right() - 6, area.height())
            place, side = max((place, _LEFT), (before, _RIGHT), (after, _LEFT), key=lambda candidate: candidate[0].width())
        painter.setPen(QColor(ink))
        # Elide partition lists in the middle, to keep the partition numbers at the end visible.
        fit = fit_name if span.kind in ("holds", "unowned") and span.partitions else fit_sentence
        painter.drawText(place, side, fit(words, metrics, place.width()))
