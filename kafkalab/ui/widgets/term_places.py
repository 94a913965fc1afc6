"""Draws the dotted line below Kafka's terms, and opens a term's card when the pointer rests on it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QLineF, QObject, QPoint, QPointF, QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QCursor, QFontMetricsF, QHelpEvent, QPaintDevice, QPainter, QPen
from PySide6.QtWidgets import QWidget

from kafkalab.ui.terms import spans_of
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible

DOTS: Final = (1.0, 2.0)
"""In pixels: a dot, and the gap after it."""
BELOW_BASELINE_PX: Final = 2.5


class TermAsked(NamedTuple):
    """See :func:`show_term`."""

    term_id: str
    widget: QWidget
    area: QRect
    remark: str
    focus: bool


class TermGuide(QObject):
    """A child of the main window, through which its widgets and dialogs reach the feature that has the cards."""

    asked = Signal(object)  # TermAsked


def show_term(widget: QWidget, term_id: str, area: QRect | None = None, *, remark: str = "", focus: bool = False) -> None:
    """Explain a term beside an area of a widget, by default at the pointer.

    :param focus: the card takes the keyboard, and stays until Escape. Otherwise it goes when the pointer leaves.
    """
    main = widget
    while (above := main.parentWidget()) is not None:
        main = above
    if (guide := main.findChild(TermGuide, options=Qt.FindChildOption.FindDirectChildrenOnly)) is not None:
        area = QRect(widget.mapFromGlobal(QCursor.pos()) - QPoint(8, 8), QSize(16, 16)) if area is None else area
        guide.asked.emit(TermAsked(term_id, widget, area, remark, focus))


class TermPlaces(QObject):
    """Where a widget has drawn terms. A term is dotted only at its first place, since more lines would distract, and explained at all.

    :param remark: what the widget itself has to say at a point, by default its tooltip. The card shows that too.
    """

    def __init__(self, widget: QWidget, remark: Callable[[QPoint], str] | None = None) -> None:
        super().__init__(widget)
        self._widget, self._remark = widget, remark
        self.dotted: dict[str, QRect] = {}
        self._places: dict[tuple[int, int], tuple[str, QRect]] = {}  # by their corners, so that a redrawn word replaces itself
        widget.installEventFilter(self)

    def clear(self) -> None:
        """Call before the widget is drawn anew."""
        self.dotted.clear()
        self._places.clear()

    def underline(
        self, painter: QPainter, box: QRectF, align: Qt.AlignmentFlag, text: str, shown: str, show: Callable[[str], str] = visible
    ) -> None:
        """Mark the terms of a text that was just drawn in the vertical middle of a box, with the painter's font and colour.

        :param shown: what was drawn. A term that was cut off gets no line.
        :param show: how a text becomes what is drawn.
        """
        metrics = QFontMetricsF(painter.font())
        spare = box.width() - metrics.horizontalAdvance(shown)
        left = box.left() + (spare if align & Qt.AlignmentFlag.AlignRight else spare / 2 if align & Qt.AlignmentFlag.AlignHCenter else 0)
        top = box.center().y() - metrics.height() / 2
        for span in spans_of(text):
            before, through = show(text[: span.start]), show(text[: span.end])
            start, end = (round(left + metrics.horizontalAdvance(part)) for part in (before, through))
            area = QRect(start, round(top), end - start, round(metrics.height()) + 2)
            if shown.startswith(through) and end <= box.right() + 2:
                self._places[area.x(), area.y()] = span.id, area
                if self.dotted.setdefault(span.id, area).intersects(area):
                    _draw_dots(painter, start, end, round(top + metrics.ascent()) + BELOW_BASELINE_PX)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if not isinstance(event, QHelpEvent) or event.type() != QEvent.Type.ToolTip:
            return False
        for term_id, area in self._places.values():
            if area.contains(event.pos()):
                show_term(self._widget, term_id, area, remark=self._remark(event.pos()) if self._remark else _tip_of(self._widget))
                return True
        return False


def _tip_of(widget: QWidget | None) -> str:
    """The tooltip that Qt would have shown."""
    return "" if widget is None else widget.toolTip() or _tip_of(widget.parentWidget())


def _draw_dots(painter: QPainter, left: float, right: float, y: float) -> None:
    before = painter.pen()
    dotted = QPen(before.color(), 1.0, Qt.PenStyle.CustomDashLine, Qt.PenCapStyle.FlatCap)
    dotted.setDashPattern(DOTS)
    painter.setPen(dotted)
    painter.drawLine(QLineF(QPointF(left, y), QPointF(right, y)))
    painter.setPen(before)


class TermPainter(Painter):
    """A painter with which ``draw_text`` marks terms. An exported picture is drawn with a plain one, and has no dotted lines."""

    def __init__(self, device: QPaintDevice, places: TermPlaces) -> None:
        super().__init__(device)
        self.places = places
