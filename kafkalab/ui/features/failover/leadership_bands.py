"""Paints the colored bars in the failover view that show when each node was the leader. Bars with the same style are drawn in a single
call.
"""

from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import QLineF, QRectF, Qt
from PySide6.QtGui import QBrush, QFont, QPainter, QPainterPath

from kafkalab.ui.language import tr
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_count, format_seconds
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, LEFT, colour, draw_text, pen, text_width

RADIUS: Final = 3.0


class _Label(NamedTuple):
    rect: QRectF
    text: str
    tone: str
    font: QFont
    align: Qt.AlignmentFlag


class LeadershipBands:
    """Collects the visible bars of the leadership timeline, and then paints them.

    :param x: maps a time in ms to an x coordinate.
    :param edges: the x coordinates of the start and end of the time axis.
    :param dense: use small text, for closely spaced rows.
    """

    def __init__(self, theme: Theme, x: Callable[[float], float], edges: tuple[float, float], height: float, *, dense: bool) -> None:
        self._theme = theme
        self._x = x
        self._edges = edges
        self._height = height
        self._font = ui_font(tokens.FONT_SECONDARY_PX) if dense else ui_font()
        self._small = ui_font(tokens.FONT_SECONDARY_PX, semibold=True)
        self._led: dict[str, QPainterPath] = {}
        self._held: list[QRectF] = []
        self._gaps: list[QRectF] = []
        self._words: list[_Label] = []

    def place(self, start_ms: float, end_ms: float, y: float) -> QRectF | None:
        """Return the rectangle for a time span in a row, or None if the span is not visible."""
        left, right = self._edges
        start, end = max(self._x(start_ms), left), min(self._x(end_ms), right)
        return None if end <= left or start >= right else QRectF(start, y, max(end - start, 1.0), self._height)

    def add_led(self, rect: QRectF, fill: str, texts: Sequence[str]) -> None:
        """Add a bar for a period during which there was a leader. The bar is labeled with the first entry in ``texts`` that fits."""
        self._led.setdefault(fill, QPainterPath()).addRoundedRect(rect, RADIUS, RADIUS)
        text = next((text for text in texts if text_width(text, self._font) <= rect.width() - 12), "")
        if text:
            self._words.append(_Label(rect.adjusted(8, 0, -4, 0), text, self._theme.text, self._font, LEFT))

    def add_held(self, rect: QRectF, length_ms: float, affected: int) -> None:
        """Add a period in which there was a leader but replication stalled. ``affected`` is the number of stalled partitions in the row, or
        0 if all of them stalled.
        """
        self._held.append(rect)
        long = tr("{count} stalled for {span}") if affected else tr("replication stalled for {span}")
        span = format_seconds(length_ms)
        texts = (long.format(count=format_count(affected), span=span), tr("stalled for {span}").format(span=span), span)
        self._add_fitting_label(rect, texts, self._theme.warn, self._small)

    def add_gap(self, rect: QRectF, length_ms: float) -> None:
        """Add a period that had no leader."""
        self._gaps.append(rect.adjusted(0.75, 0.75, -0.75, -0.75))
        self._add_fitting_label(rect, (format_seconds(length_ms),), self._theme.error, self._small)

    def _add_fitting_label(self, rect: QRectF, texts: Sequence[str], tone: str, font: QFont) -> None:
        text = next((text for text in texts if text_width(text, font) + 4 <= rect.width()), "")
        if text:
            self._words.append(_Label(rect, text, tone, font, CENTRE))

    def paint(self, painter: QPainter) -> None:
        """Paint all the bars in the leadership timeline."""
        theme = self._theme
        painter.setPen(Qt.PenStyle.NoPen)
        for fill, path in self._led.items():
            # The tint is translucent, so cover the grid lines first.
            painter.fillPath(path, colour(theme.panel))
            painter.fillPath(path, colour(fill, tokens.TINT_ALPHA))
        if self._held:
            painter.setBrush(QBrush(colour(theme.warn, 110), Qt.BrushStyle.BDiagPattern))
            painter.drawRects(self._held)
        if self._gaps:
            painter.setBrush(colour(theme.panel))
            painter.drawRects(self._gaps)
            painter.setPen(pen(theme.error, tokens.STROKE_HAIRLINE, (3.0, 2.5)))
            # Draw the outlines as separate lines, because drawing dashed rectangles takes eight times as long.
            painter.drawLines([side for rect in self._gaps for side in _sides(rect)])
        for words in self._words:
            if words.tone == theme.warn:
                # Give the text a solid background, because it would be unreadable on the hatching.
                width = text_width(words.text, words.font) + 8
                plate = QRectF(words.rect.center().x() - width / 2, words.rect.top() + 2, width, words.rect.height() - 4)
                painter.fillRect(plate, colour(theme.panel))
            draw_text(painter, words.rect, words.text, words.font, words.tone, words.align, elide=False)


def _sides(rect: QRectF) -> tuple[QLineF, QLineF, QLineF, QLineF]:
    return (
        QLineF(rect.topLeft(), rect.topRight()),
        QLineF(rect.bottomLeft(), rect.bottomRight()),
        QLineF(rect.topLeft(), rect.bottomLeft()),
        QLineF(rect.topRight(), rect.bottomRight()),
    )
