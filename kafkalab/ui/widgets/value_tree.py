"""The base class for tree widgets that show names and values."""

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import QTreeWidget

from kafkalab.ui.itemmodels.roles import Index
from kafkalab.ui.widgets.delegates import RowDelegate


class ValueTree(QTreeWidget):
    """A tree with a name column and a value column, and no header."""

    def __init__(self, name: str, delegate: type[RowDelegate] = RowDelegate) -> None:
        super().__init__()
        self.setItemDelegate(delegate(self, padding=4, height=21))
        self.setAccessibleName(name)
        self.setColumnCount(2)
        self.setHeaderHidden(True)
        self.setIndentation(12)
        self.setUniformRowHeights(True)

    def drawBranches(self, painter: QPainter, rect: QRect, index: Index) -> None:
        # Draw the expand arrow here, because the window's style sheet disables Qt's default arrows.
        if self.model().hasChildren(index):
            painter.setPen(self.palette().placeholderText().color())
            painter.drawText(rect, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter, "▾" if self.isExpanded(index) else "▸")
