"""Small widgets that the parts of the exercise panel share."""

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import LinkLabel, label, release_focus
from kafkalab.ui.widgets.boxes import STRETCH, Part, hbox, vbox


def paragraph(text: str = "", role: str = "") -> QLabel:
    """Create a plain-text label whose long words do not widen the panel."""
    made = label(text, role, wrap=True)
    made.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    made.setMinimumWidth(1)
    made.setProperty("prose", True)
    return made


def link(name: str, text: str, run: Callable[[], object], role: str = "link") -> QPushButton:
    made = LinkLabel(text)
    made.setObjectName(f"exercise.{name}")
    made.setProperty("role", role)
    made.clicked.connect(lambda: run())
    return made


class Column(QWidget):
    """A column whose contents are replaced as a whole."""

    def __init__(self) -> None:
        super().__init__()
        self._content = QWidget()
        self._layout = vbox(self._content, on=self, margins=0)

    def fill(self, *parts: Part, spacing: int = 6) -> None:
        release_focus(self._content)
        self._content.hide()
        # One of its buttons may have caused the change.
        self._content.deleteLater()
        self._content = QWidget()
        vbox(*parts, on=self._content, margins=0, spacing=spacing)
        self._layout.addWidget(self._content)
        self._content.show()


class Fold(QWidget):
    """A title that shows or hides the content below it."""

    clicked = Signal()

    def __init__(self, name: str, title: str, content: QWidget) -> None:
        super().__init__()
        self._title = title
        self._content = content
        self._button = link(name, title, lambda: self.set_open(content.isHidden()), "hint")
        self._button.clicked.connect(self.clicked)
        self._button.setCheckable(True)
        self._button.setAccessibleName(title)
        # Without the stretch, Qt would measure the neighboring texts at the width of the link.
        vbox(hbox(self._button, STRETCH), content, on=self, margins=0, spacing=4)
        self.set_open(False)

    def set_open(self, is_open: bool) -> None:
        self._content.setVisible(is_open)
        self._button.setChecked(is_open)
        self._button.setText(caption(f"{'▾' if is_open else '▸'} {self._title}"))
