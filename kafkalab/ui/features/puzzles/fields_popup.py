"""Shows a waiting message's protocol name and fields."""

from typing import Final

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QFrame, QWidget

from kafkalab.learn.puzzles.fields import field_tree, protocol_name
from kafkalab.learn.puzzles.world.frames import Frame
from kafkalab.ui.features.puzzles.words import shown
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.message_tree import MessageTree

WIDTH: Final = 440
HEIGHT: Final = 380


class FieldsPopup(QFrame):
    """Escape or a click outside closes it."""

    def __init__(self, frame: Frame, parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("role", "palette")
        name = shown(protocol_name(frame))
        self.setAccessibleName(name)
        self.tree = MessageTree(name)
        self.tree.show_fields(field_tree(frame))
        vbox(label(name, "heading"), self.tree, on=self, margins=10, spacing=8)
        self.resize(WIDTH, HEIGHT)

    def open_at(self, corner: QPoint) -> None:
        screen = self.screen().availableGeometry()
        self.move(min(corner.x(), screen.right() - WIDTH), min(corner.y(), screen.bottom() - HEIGHT))
        self.show()
        self.tree.setFocus()
