"""Draws the rows of trees and tables, including their text colors, status symbols, topic color swatches, monospace numbers and rounded
selection highlight.
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QModelIndex, QObject, QPersistentModelIndex, QPoint, QRect, QRectF, QSize, Qt
from PySide6.QtGui import QColor, QFontMetrics, QPainter
from PySide6.QtWidgets import QAbstractItemView, QStyle, QStyleOptionViewItem

from kafkalab.ui.itemmodels.roles import LEFT, Cell, ColourRole, GlyphRole, MonoRole, NameRole, RemarkRole, ToneRole
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.eliding import fit_annotated_name, fit_sentence
from kafkalab.ui.theme.fonts import mono_font, symbol_font, ui_font
from kafkalab.ui.theme.painter import TextDelegate
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import RADIUS_FIELD, ROW_HEIGHT, topic_colour
from kafkalab.ui.widgets.painting import rounded

GLYPH_WIDTH: Final = 16
SQUARE: Final = 9
EDGE: Final = 4
CHARACTERS_MEASURED_MAX: Final = 300

_Index = QModelIndex | QPersistentModelIndex
_SELECTED: Final = QStyle.StateFlag.State_Selected
_KEYBOARD_FOCUS: Final = QStyle.StateFlag.State_HasFocus | QStyle.StateFlag.State_KeyboardFocusChange


def _cell_of(model: QAbstractItemModel, index: _Index) -> Cell:
    if (read := getattr(model, "cell", None)) is not None:
        cell: Cell = read(index)
        return cell
    data = model.data
    alignment = data(index, Qt.ItemDataRole.TextAlignmentRole)
    return Cell(
        str(data(index, Qt.ItemDataRole.DisplayRole) or ""),
        data(index, ToneRole) or Tone.TEXT,
        bool(data(index, MonoRole)),
        bool(data(index, NameRole)),
        LEFT if alignment is None else alignment | Qt.AlignmentFlag.AlignVCenter,
        data(index, ColourRole),
        data(index, GlyphRole) or "",
        data(index, RemarkRole) or "",
    )


@lru_cache(maxsize=4_096)
def _fitted(text: str, remark: str, is_mono: bool, is_name: bool, width: int) -> str:
    metrics = QFontMetrics(mono_font() if is_mono else ui_font())
    return fit_annotated_name(text, remark, metrics, width) if is_name else fit_sentence(text, metrics, width)


@lru_cache(maxsize=4_096)
def _text_width(text: str, is_mono: bool) -> int:
    # Qt rounds the width to the nearest pixel, but elides by the exact width.
    return QFontMetrics(mono_font() if is_mono else ui_font()).horizontalAdvance(visible(text)) + 2 if text else 0


def _width_of(cell: Cell) -> int:
    text, _, is_mono, _, _, colour, glyph, _ = cell
    return _text_width(text[:CHARACTERS_MEASURED_MAX], is_mono) + GLYPH_WIDTH * ((colour is not None) + bool(glyph))


_colour = lru_cache(maxsize=None)(QColor.fromString)


class RowDelegate(TextDelegate):
    """Draws one cell. A selected row is highlighted with a single rounded rectangle that spans all its cells."""

    def __init__(self, parent: QObject | None = None, *, padding: int = 8, height: int = ROW_HEIGHT, edge: int | None = None) -> None:
        super().__init__(parent)
        self._padding = padding
        self._height = height
        self._edge = padding if edge is None else edge
        """Left padding of the first cell."""

    def sizeHint(self, option: QStyleOptionViewItem, index: _Index) -> QSize:
        font = mono_font() if index.data(MonoRole) else ui_font()
        width = QFontMetrics(font).horizontalAdvance(visible(str(index.data() or ""))) + self._padding * 2
        return QSize(width, self._height)

    def width_of(self, column: Sequence[_Index]) -> int:
        """The width needed to show these cells of one column in full, or 0 if they are empty."""
        widest = max((_width_of(_cell_of(index.model(), index)) for index in column), default=0)
        return widest and widest + self._padding + (self._padding if column[0].column() else self._edge)

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: _Index) -> None:
        theme = applied_theme()
        area: QRect = option.rect
        state: QStyle.StateFlag = option.state
        view = option.widget
        assert isinstance(view, QAbstractItemView), "the delegate is for rows of views"
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if _SELECTED in state:
            self._paint_selection(painter, area, index, view)
        inner = area.adjusted(self._padding if index.column() else self._edge, 0, -self._padding, 0)
        text, tone, is_mono, is_name, alignment, topic, glyph, remark = _cell_of(view.model(), index)
        # Use the muted color instead of Tone.OFF, which is too faint for text.
        colour = _colour(theme.muted if tone == Tone.OFF else theme.tone(tone))
        if topic is not None:
            rounded(
                painter, QRectF(inner.left(), inner.center().y() - SQUARE / 2 + 0.5, SQUARE, SQUARE), 1.5, topic_colour(topic, theme), None
            )
            inner.setLeft(inner.left() + GLYPH_WIDTH)
        if glyph:
            painter.setFont(symbol_font())
            painter.setPen(colour)
            painter.drawText(QRect(inner.left(), inner.top(), GLYPH_WIDTH, inner.height()), int(Qt.AlignmentFlag.AlignVCenter), str(glyph))
            inner.setLeft(inner.left() + GLYPH_WIDTH - 2)
        if text:
            painter.setFont(mono_font() if is_mono else ui_font())
            painter.setPen(colour)
            painter.drawText(inner, alignment, _fitted(text, remark, is_mono, is_name, inner.width()))
        if _KEYBOARD_FOCUS in state:
            painter.setPen(QColor(theme.accent))
            painter.setBrush(Qt.BrushStyle.NoBrush)
            painter.drawRoundedRect(QRectF(area).adjusted(1.5, 1.5, -1.5, -1.5), RADIUS_FIELD, RADIUS_FIELD)
        painter.restore()

    def _paint_selection(self, painter: QPainter, area: QRect, index: _Index, view: QAbstractItemView) -> None:
        # Each cell draws its own slice of the row's highlight, so the highlight stays correct when columns are reordered.
        band = QRectF(EDGE, area.top(), view.viewport().width() - 2 * EDGE, area.height())
        is_last = not view.indexAt(area.topRight() + QPoint(1, area.height() // 2)).isValid()
        painter.setClipRect(area.adjusted(0, 0, view.width() if is_last else 0, 0))
        rounded(painter, band, RADIUS_FIELD, applied_theme().selection, None)
        painter.setClipping(False)
