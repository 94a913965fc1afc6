"""The menu of saved filters and example filters."""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QInputDialog, QLineEdit, QMenu, QPushButton

from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import Observed
from kafkalab.ui.bridge.saved_items import FILTERS
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines

EXAMPLES: Final = (
    "key = eu-180586",
    "/timeout|refused/i",
    'value.amount > 100 and key ~ "^eu-"',
    "value.items[*].sku = LAMP-204",
    "headers.source != web",
    "timestamp > -2h and size > 1000",
    "value = null",
    "transaction != aborted and transaction != control",
)


class SavedFilters(QPushButton):
    """The menu button for saved filters. Filters are saved by name and shared across all topics and clusters."""

    def __init__(self, context: WindowContext, field: QLineEdit) -> None:
        super().__init__(tr("Filters") + " ▾")
        self._context, self._field = context, field
        self.setToolTip(tr("Saved filters and examples"))
        self.clicked.connect(lambda: self.build_menu().popup(self.mapToGlobal(self.rect().bottomLeft())))

    def saved(self) -> dict[str, str]:
        return {name: text for name, text in self._context.saved.under(FILTERS).items() if isinstance(text, str)}

    def build_menu(self) -> QMenu:
        menu, saved = QMenu(self), self.saved()
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.setToolTipsVisible(True)
        for name in sorted(saved):
            menu.addAction(caption(name), partial(self._use, saved[name])).setToolTip(visible_lines(saved[name]))
        menu.addSeparator()
        menu.addAction(tr("Save this filter…"), self._ask_name).setEnabled(bool(self._field.text().strip()))
        if saved:
            removals = menu.addMenu(tr("Delete a saved filter"))
            for name in sorted(saved):
                removals.addAction(caption(name), partial(self._change, tr("Delete the filter {name}"), name, None))
        menu.addSeparator()
        examples = menu.addMenu(tr("Examples"))
        for text in EXAMPLES:
            examples.addAction(text, partial(self._use, text))
        menu.addAction(tr("Search help"), partial(self._context.show_help, "records.md#search"))
        return menu

    def _use(self, text: str) -> None:
        # Select the old text and overwrite it, instead of calling setText, so that the user can undo the change.
        self._field.selectAll()
        self._field.insert(text)
        self._field.setFocus()

    def _ask_name(self) -> None:
        dialog, text = QInputDialog(self), self._field.text().strip()
        dialog.setWindowTitle(tr("Save filter"))
        dialog.setLabelText(tr("Name"))
        dialog.setTextValue(text[:60])
        dialog.textValueSelected.connect(lambda name: self._change(tr("Save the filter {name}"), name.strip() or text[:60], text))
        dialog.finished.connect(dialog.deleteLater)
        dialog.open()

    def _change(self, title: str, name: str, text: str | None) -> None:
        before = self.saved().get(name)
        self._store(name, text)
        expectation = Expectation.of_value(Observed(FILTERS + name, name, lambda: self.saved().get(name)), before, text)
        self._context.undo.push(title.format(name=name), partial(self._store, name, before), partial(self._store, name, text), expectation)

    def _store(self, name: str, text: str | None) -> None:
        self._context.saved.put(FILTERS + name, text)
