"""The filter field for a table or tree, with keyboard navigation between the field and the rows."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QLineEdit

from kafkalab.ui.language import tr
from kafkalab.ui.theme.plain_text import visible_lines


class FilterField(QLineEdit):
    """A text field for filtering rows. The Down and Return keys move the focus to the rows, and Escape clears the filter. *Edit ▸ Find*
    locates the field by its ``find`` property.
    """

    def __init__(self, rows: QAbstractItemView, tip: str) -> None:
        super().__init__()
        self._rows = rows
        self.setPlaceholderText(tr("Filter…"))
        self.setAccessibleName(tr("Filter: {table}").format(table=rows.accessibleName()))
        self.setToolTip(visible_lines(tip))
        self.setClearButtonEnabled(True)
        self.setProperty("find", True)

    def set_rows(self, rows: QAbstractItemView) -> None:
        """Change the view that receives the focus when the user leaves the field."""
        self._rows = rows

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
        elif event.key() in (Qt.Key.Key_Down, Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if not self._rows.selectionModel().hasSelection():
                self._rows.setCurrentIndex(self._rows.model().index(0, 0))
        else:
            super().keyPressEvent(event)
            return
        self._rows.setFocus(Qt.FocusReason.ShortcutFocusReason)


def type_into(field: QLineEdit, text: str) -> None:
    """Redirect typed text to the filter field while the table or tree has focus."""
    field.show()
    field.setFocus(Qt.FocusReason.OtherFocusReason)
    field.end(False)
    field.insert(text)
