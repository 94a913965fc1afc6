"""The bar above a request list. It contains the filter field, example filters, and a toggle between the list and the sequence diagram.
While the user is tracing a record, rebalance or transaction, a title replaces the filter field.
"""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QButtonGroup, QMenu, QPushButton, QWidget

from kafkalab.ui.features.requests.table import RequestsTable
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import ElidedLabel, segment_button
from kafkalab.ui.widgets.boxes import hbox
from kafkalab.ui.widgets.filter_field import FilterField
from kafkalab.ui.widgets.form import TYPING_PAUSE_MS

EXAMPLES: Final = {
    "!is:idle": translatable("Hide empty fetches and heartbeats"),
    "error:any": translatable("Error responses"),
    "is:denied": translatable("Denied requests"),
    "is:undelivered": translatable("Undelivered responses"),
    "Produce,OffsetCommit": translatable("Specific APIs"),
    "!Fetch": translatable("Exclude an API"),
    "latency>100": translatable("Slower than 100 ms"),
    "app:*": translatable("An application (* is a wildcard)"),
    "client:*": translatable("A client ID"),
    "topic:*": translatable("A topic"),
    "group:*": translatable("A group"),
    "acks=0": translatable("Any field in a request or response"),
    "record:*": translatable("Text in a key or value"),
}
"""Example filters. When the user inserts an example that ends with ``*``, the ``*`` is selected so that typing replaces it."""


class _Field(FilterField):
    """The filter field. Pressing Down moves to the request list, and selects the newest visible row if nothing is selected yet."""

    def keyPressEvent(self, event: QKeyEvent) -> None:
        assert isinstance(self._rows, RequestsTable)
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.returnPressed.emit()
            return
        if event.key() == Qt.Key.Key_Down and self._rows.selected is None:
            self._rows.select_newest_in_view()
        super().keyPressEvent(event)


class FilterBar(QWidget):
    """The filter bar. Its signals are emitted only for user actions."""

    filter_changed = Signal()
    help_requested = Signal()

    def __init__(self, table: RequestsTable) -> None:
        super().__init__()
        self.field = table.filter_field = _Field(
            table, tr("All terms must match. Use ! to negate a term and commas to separate alternatives.")
        )
        self.field.setPlaceholderText(tr("Filter: topic:payments !Fetch error:any latency>100"))
        self._typing = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._typing.timeout.connect(self.filter_changed)
        self.filter_changed.connect(self._typing.stop)
        self.field.textChanged.connect(lambda: self._typing.start())
        self.field.returnPressed.connect(self.filter_changed)
        self.examples = QPushButton(tr("Examples") + " ▾")
        self.examples.clicked.connect(lambda: self.examples_menu().popup(self.examples.mapToGlobal(self.examples.rect().bottomLeft())))
        self.back = QPushButton("← " + tr("All requests"))
        self.title = ElidedLabel("", "strong")
        self.forms = QButtonGroup(self)
        self.forms.addButton(segment_button(tr("List")), 0)
        self.forms.addButton(segment_button(tr("Lanes"), tr("Shows the requests as a sequence diagram")), 1)
        self.forms.button(0).setChecked(True)
        forms = hbox(*self.forms.buttons(), spacing=3)
        hbox((self.field, 1), self.examples, self.back, (self.title, 1), forms, on=self, margins=0, spacing=8)
        self.show_picked("")

    def show_picked(self, title: str) -> None:
        """Hide the filter field and show ``title``, which describes what the user is tracing. If the title is empty, show the filter field
        again.
        """
        self.title.set_text(title)
        for widget in (self.field, self.examples, self.back, self.title):
            widget.setVisible(bool(title) == (widget in (self.back, self.title)))

    def add_term(self, text: str) -> None:
        """Add a term to the filter. The user can undo this edit in the filter field."""
        self.field.end(False)
        self.field.insert(f" {text}" if self.field.text().strip() else text)
        self.filter_changed.emit()

    def examples_menu(self) -> QMenu:
        """Build the menu of filter examples, which serves as quick help. Choosing an entry adds its term to the filter."""
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for example, meaning in EXAMPLES.items():
            menu.addAction(f"{tr(meaning)}\t{caption(example)}", partial(self._insert_example, example))
        menu.addSeparator()
        menu.addAction(tr("Filter syntax reference"), self.help_requested.emit)
        return menu

    def _insert_example(self, example: str) -> None:
        self.add_term(example)
        self.field.setFocus()
        self.field.cursorBackward(True, int(example.endswith("*")))
