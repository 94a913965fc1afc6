"""A panel that opens next to a control, and closes on Escape or a click elsewhere."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.painting import colour, pen


class Popover(QWidget):
    def __init__(self, parent: QWidget, name: str) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setAccessibleName(name)

    def open_at(self, corner: QPoint) -> None:
        """Show it with its top left corner at a screen position, or as near as its window allows."""
        self.adjustSize()
        self._move_into_window(corner)
        self.show()

    def _move_into_window(self, corner: QPoint) -> None:
        parent = self.parentWidget()
        assert parent is not None
        room = parent.window().geometry()
        x = max(room.left(), min(corner.x(), room.right() - self.width()))
        y = max(room.top(), min(corner.y(), room.bottom() - self.height()))
        self.move(x, y)

    def resizeEvent(self, event: QResizeEvent) -> None:
        if self.isVisible():
            self._move_into_window(self.pos())

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = applied_theme()
        with Painter(self) as painter:
            painter.fillRect(self.rect(), colour(theme.panel))
            painter.setPen(pen(theme.muted))
            painter.drawRect(self.rect().adjusted(0, 0, -1, -1))
