"""Small widgets shared by the tabs and dialogs that modify the cluster."""

from collections.abc import Callable, Hashable, Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QLineEdit, QSizePolicy, QVBoxLayout, QWidget

from kafkalab.client.tool_lines import command_line
from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import DOCK_PADDING, Chooser, ElidedLabel, set_role
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox
from kafkalab.ui.widgets.copy_box import CopyBox
from kafkalab.ui.widgets.row_table import RowTable

FIELD_WIDTH: Final = 200


class PlainTable[Row](RowTable):
    """A sortable table without a toolbar."""

    def __init__(self, name: str, columns: Sequence[Column[Row]], key: Callable[[Row], Hashable]) -> None:
        source = TableModel(columns, key, lambda _: None)
        shown = SortedTable(source, source)
        super().__init__(shown, name, edge=DOCK_PADDING)
        source.setParent(self)
        self.source, self.shown = source, shown
        self.sortByColumn(-1, Qt.SortOrder.AscendingOrder)
        self.setSortingEnabled(True)
        self.horizontalHeader().setStretchLastSection(True)


class ToolLine(CopyBox):
    """Shows the Kafka CLI command that is equivalent to a change."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(tr("Show CLI commands"))
        self._context = context
        self._shown: Sequence[str] | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.show_tool(())

    def show_tool(self, words: Sequence[str]) -> None:
        """Show a Kafka CLI command and its arguments, or clear the display if ``words`` is empty."""
        if words != self._shown:
            self._shown = words
            access = self._context.gateway.access()
            # If there is no properties file with the user's credentials, make the CLI command connect to the same listener as the app.
            address = self._context.gateway.bootstrap_servers() if access.properties_file else access.bootstrap_servers
            if words and (properties := access.properties_file or access.own_properties_file):
                words = [*words, "--command-config", str(properties)]
            line = command_line(words, address) if words else ""
            self.set_words(line, name=tr("Show CLI commands"), tip=line)


class StatusLine(ElidedLabel):
    """A status line that shows its severity with a symbol as well as a colour."""

    def say(self, text: str, role: str = "muted") -> None:
        """Show a message. ``role`` is ``ok``, ``warn``, ``error`` or ``muted``."""
        sign = {"ok": "✓ ", "warn": "▲ ", "error": "✕ "}.get(role, "")
        self.set_text(sign + text if text else "")
        set_role(self, role)


def text_field(name: str, placeholder: str = "", width: int = FIELD_WIDTH) -> QLineEdit:
    """Create a fixed-width text field."""
    field = QLineEdit()
    field.setAccessibleName(name)
    field.setPlaceholderText(placeholder)
    field.setFixedWidth(width)
    return field


def chooser(name: str) -> Chooser:
    """A combo box as wide as the other fields."""
    made = Chooser(name)
    made.setMinimumWidth(FIELD_WIDTH)
    return made


def stage_column(page: QWidget) -> QVBoxLayout:
    """Set up a page with a vertical layout, no margins, and the same background as the central pane."""
    set_background(page, "stage")
    column = vbox(on=page, margins=0, spacing=0)
    return column


def padded_row(*widgets: QWidget, grows: QWidget | None = None) -> QHBoxLayout:
    """Lay out widgets horizontally, using the central pane's standard margins."""
    row = hbox(margins=(DOCK_PADDING, 5, DOCK_PADDING, 3), spacing=6)
    for widget in widgets:
        row.addWidget(widget, int(widget is grows))
    return row
