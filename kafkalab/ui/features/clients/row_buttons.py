"""A table cell with the buttons that start and stop an application."""

from collections.abc import Callable, Sequence
from typing import Any, Final

from PySide6.QtCore import QAbstractItemModel, QEvent, QModelIndex, QPersistentModelIndex, QRect, QRectF, Qt
from PySide6.QtGui import QColor, QMouseEvent, QPainter
from PySide6.QtWidgets import QStyleOptionViewItem

from kafkalab.ui.shell.parts.services import CommandButton
from kafkalab.ui.theme.painter import TextDelegate
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.row_table import RowTable

BUTTON_WIDTH: Final = 68
GAP: Final = 6
BUTTONS_WIDTH: Final = 2 * (BUTTON_WIDTH + GAP) + GAP


class RowButtons(TextDelegate):
    """Draws the buttons that ``buttons_of`` returns for each row. The row's context menu has the same actions."""

    def __init__(self, table: RowTable, buttons_of: Callable[[Any], Sequence[CommandButton]]) -> None:
        super().__init__(table)
        self._table = table
        self._buttons_of = buttons_of

    def places(self, cell: QRect, row: int) -> list[tuple[CommandButton, QRect]]:
        """Return a row's buttons with their rectangles, which are aligned to the right."""
        buttons = self._buttons_of(self._table.shown_rows()[row])
        left = cell.right() - len(buttons) * (BUTTON_WIDTH + GAP)
        return [
            (button, QRect(left + place * (BUTTON_WIDTH + GAP), cell.top() + 4, BUTTON_WIDTH, cell.height() - 8))
            for place, button in enumerate(buttons)
        ]

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> None:
        self._table.itemDelegate().paint(painter, option, index)
        theme = applied_theme()
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for button, rectangle in self.places(option.rect, index.row()):
            painter.setPen(QColor(theme.accent if button.is_primary else theme.line))
            painter.setBrush(QColor(theme.accent if button.is_primary else theme.raised))
            painter.drawRoundedRect(QRectF(rectangle).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4)
            painter.setPen(QColor(theme.bg if button.is_primary else theme.text))
            painter.drawText(rectangle, Qt.AlignmentFlag.AlignCenter, button.text)
        painter.restore()

    def editorEvent(
        self, event: QEvent, model: QAbstractItemModel, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> bool:
        if not isinstance(event, QMouseEvent) or event.button() is not Qt.MouseButton.LeftButton:
            return False
        for button, rectangle in self.places(option.rect, index.row()):
            if rectangle.contains(event.position().toPoint()):
                if event.type() is QEvent.Type.MouseButtonRelease:
                    button.press()
                return True
        return False
