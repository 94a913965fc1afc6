"""Draws a dotted underline below each Kafka term, and shows the term's definition on hover."""

from collections.abc import Callable
from functools import cache, lru_cache
from typing import Final, NamedTuple
from weakref import WeakValueDictionary

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QBrush, QCursor, QFont, QFontMetricsF, QHelpEvent, QImage, QPaintDevice, QPainter
from PySide6.QtWidgets import QMainWindow, QWidget
from shiboken6 import isValid

from kafkalab.ui.terms import BASIC_TERMS, spans_of
from kafkalab.ui.theme.painter import Painter, is_vector
from kafkalab.ui.theme.plain_text import visible

DOTS_APART_PX: Final = 3
BELOW_BASELINE_PX: Final = 2


class TermRequest(NamedTuple):
    """A request to show the popup that explains a glossary term. See :func:`show_term`."""

    term_id: str
    widget: QWidget
    area: QRect
    remark: str
    focus: bool


class TermGuide(QObject):
    """Forwards glossary lookups from widgets and dialogs to the glossary feature. This object is a child of the main window."""

    asked = Signal(object)  # emits a TermRequest


def show_term(widget: QWidget, term_id: str, area: QRect | None = None, *, remark: str = "", focus: bool = False) -> None:
    """Show a term's definition in a popup next to the given area of a widget. By default, the popup appears at the mouse pointer.

    :param focus: give the popup keyboard focus and keep it open until the user presses Escape. Otherwise, the popup closes when the mouse
        pointer leaves.
    """
    main = widget
    while (above := main.parentWidget()) is not None:
        main = above
    if (guide := main.findChild(TermGuide, options=Qt.FindChildOption.FindDirectChildrenOnly)) is not None:
        area = QRect(widget.mapFromGlobal(QCursor.pos()) - QPoint(8, 8), QSize(16, 16)) if area is None else area
        guide.asked.emit(TermRequest(term_id, widget, area, remark, focus))


class TermPlaces(QObject):
    """Tracks where a widget has drawn glossary terms.

    To limit clutter, an advanced term is underlined only once per pane, but hovering over any occurrence shows its definition in a popup.

    :param remark: a function that takes a position in the widget and returns extra text for the popup. By default, the widget's tooltip is
        used.
    """

    def __init__(self, widget: QWidget, remark: Callable[[QPoint], str] | None = None) -> None:
        super().__init__(widget)
        self._widget, self._remark = widget, remark
        self.is_diagram = False
        self.magnification = 1.0  # widget pixels per unit of the painter
        self.dotted: dict[str, QRect] = {}
        self.places: dict[tuple[int, int], tuple[str, QRect]] = {}  # keyed by position, so redrawing a word replaces its entry
        widget.installEventFilter(self)

    def clear(self) -> None:
        """Reset the underline state. Call this before the widget is repainted."""
        self.dotted.clear()
        self.places.clear()

    def underline(
        self, painter: QPainter, box: QRectF, align: Qt.AlignmentFlag, text: str, shown: str, show: Callable[[str], str] = visible
    ) -> None:
        """Underline the glossary terms in text that was just drawn. The text must be vertically centered in the box. The painter's current
        font and color are used.

        :param shown: the text as drawn. Elided terms are not underlined.
        :param show: converts a string to its displayed form.
        """
        if is_vector(painter):
            return
        font = painter.font()
        ascent, height = _heights(font)
        left, top = box.left(), box.center().y() - height / 2
        if share := _alignment_fraction(align):
            left += share * (box.width() - _width(font, shown))
        for span in spans_of(text):
            before, through = show(text[: span.start]), show(text[: span.end])
            start, end = round(left + _width(font, before)), round(left + _width(font, through))
            if shown.startswith(through) and end <= box.right() + 2:
                area = QRect(start, round(top), end - start, round(height) + 2)
                self.places[start, round(top)] = span.id, area
                if self._may_underline(span.id) and self.dotted.setdefault(span.id, area).intersects(area):
                    painter.fillRect(start, round(top + ascent) + BELOW_BASELINE_PX, end - start, 1, _dots(painter.pen().color().rgba()))

    def _may_underline(self, term_id: str) -> bool:
        if term_id in BASIC_TERMS:
            return False
        key = id(_pane_of(self._widget)), term_id
        first = _FIRST_USES.get(key, self)
        if first is not self and isValid(first) and term_id in first.dotted and first._widget.isVisible():
            # If a diagram and a label both contain the term, underline it in the diagram. Otherwise, the diagram's cached image would
            # depend on which widget was painted first.
            if not self.is_diagram:
                return False
            if not first.is_diagram:
                first._widget.update()
        _FIRST_USES[key] = self
        return True

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if not isinstance(event, QHelpEvent) or event.type() != QEvent.Type.ToolTip:
            return False
        for term_id, drawn in self.places.values():
            area = QRect(drawn.topLeft() * self.magnification, drawn.size() * self.magnification)
            if area.contains(event.pos()):
                show_term(self._widget, term_id, area, remark=self._remark(event.pos()) if self._remark else _tip_of(self._widget))
                return True
        return False


_FIRST_USES: Final[WeakValueDictionary[tuple[int, str], TermPlaces]] = WeakValueDictionary()
"""Maps (pane identity, term id) to the widget that underlines the term in that pane."""


def _pane_of(widget: QWidget) -> QWidget:
    """Return the page, dock or dialog that contains a widget."""
    while not widget.isWindow() and (parent := widget.parentWidget()) is not None and not isinstance(parent, QMainWindow):
        widget = parent
    return widget


def _tip_of(widget: QWidget | None) -> str:
    """Return the tooltip that Qt would normally show for a widget, which may be inherited from a parent."""
    return "" if widget is None else widget.toolTip() or _tip_of(widget.parentWidget())


@cache
def _alignment_fraction(align: Qt.AlignmentFlag) -> float:
    """Return how much of the spare width goes to the left of the text: 0 if it is left-aligned, 0.5 if centered and 1 if right-aligned."""
    return 1.0 if align & Qt.AlignmentFlag.AlignRight else 0.5 if align & Qt.AlignmentFlag.AlignHCenter else 0.0


@cache
def _heights(font: QFont) -> tuple[float, float]:
    metrics = QFontMetricsF(font)
    return metrics.ascent(), metrics.height()


@lru_cache(maxsize=1_024)
def _width(font: QFont, text: str) -> float:
    return QFontMetricsF(font).horizontalAdvance(text)


@cache
def _dots(rgba: int) -> QBrush:
    """A dotted texture brush, which is many times faster than a dashed pen."""
    texture = QImage(DOTS_APART_PX, 1, QImage.Format.Format_ARGB32)
    texture.fill(0)
    texture.setPixel(0, 0, rgba)
    return QBrush(texture)


class TermPainter(Painter):
    """A painter that makes ``draw_text`` underline glossary terms. Exports use a plain painter, so they have no underlines."""

    def __init__(self, device: QPaintDevice, places: TermPlaces) -> None:
        super().__init__(device)
        self.places = places
        places.is_diagram = True
