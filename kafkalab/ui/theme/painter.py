"""The painter, delegate and tooltip helper that views use to display untrusted text."""

import textwrap
from typing import Any, Final

from PySide6.QtCore import QEvent, QLocale, QModelIndex, QPersistentModelIndex, QPoint, QRect, Qt
from PySide6.QtGui import QHelpEvent, QPaintEngine, QPainter
from PySide6.QtWidgets import QAbstractItemView, QStyledItemDelegate, QStyleOptionViewItem, QToolTip, QWidget

from kafkalab.ui.theme.plain_text import visible, visible_lines

TIP_CHARACTERS_MAX: Final = 3_000
TIP_COLUMNS: Final = 120


class Painter(QPainter):
    """A ``QPainter`` that sanitizes all text with :func:`visible` before drawing it."""

    def drawText(self, *arguments: Any) -> Any:
        """Like ``QPainter.drawText``. The text must be the last argument."""
        return QPainter.drawText(self, *arguments[:-1], visible(arguments[-1]))  # type: ignore[call-overload]


def is_vector(painter: QPainter) -> bool:
    """Whether a painter writes an SVG image. Such a painter must be given shapes and text, instead of cached pixmaps."""
    return painter.paintEngine().type() == QPaintEngine.Type.SVG


def show_tip(position: QPoint, text: str, widget: QWidget, area: QRect | None = None) -> None:
    """Show a tooltip until the pointer leaves the given area of the widget. An empty string hides the tooltip."""
    lines = visible_lines(text[:TIP_CHARACTERS_MAX] + ("…" if len(text) > TIP_CHARACTERS_MAX else "")).split("\n")
    # Wrap the text here, because Qt wraps plain-text tooltips only at the screen width.
    QToolTip.showText(position, "\n".join(textwrap.fill(line, TIP_COLUMNS) for line in lines), widget, area or QRect())


class TextDelegate(QStyledItemDelegate):
    """The base class for all delegates. Item text and tooltips are displayed as plain text."""

    def displayText(self, value: Any, locale: QLocale | QLocale.Language) -> str:
        return visible(value) if isinstance(value, str) else super().displayText(value, locale)

    def tip_of(self, index: QModelIndex | QPersistentModelIndex) -> str:
        """Return an item's tooltip."""
        return str(index.data(Qt.ItemDataRole.ToolTipRole) or "")

    def helpEvent(
        self, event: QHelpEvent, view: QAbstractItemView, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> bool:
        if event.type() != QEvent.Type.ToolTip:
            return super().helpEvent(event, view, option, index)
        text = self.tip_of(index)
        show_tip(event.globalPos(), text, view.viewport(), option.rect)
        event.setAccepted(bool(text))
        return bool(text)
