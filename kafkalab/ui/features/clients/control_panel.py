"""Arranges the table of applications above their combined output."""

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QWidget

from kafkalab.ui.features.clients.output_panel import OutputPanel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.tools import is_tool
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.cards import GAP, card, splitter

ROW_HEIGHT: Final = 30
CARD_FRAME: Final = 12
TABLE_SHARE_MAX: Final = 0.55
FILTER_FROM_ROWS: Final = 9
"""With fewer rows, the filter field is not worth its height."""


class ControlPanel[Row](QWidget):
    """The table is as high as its rows, until the user moves the divider. Several rows can be selected."""

    def __init__(self, context: WindowContext, panel: TablePanel[Row], application_of: Callable[[Row], Application]) -> None:
        super().__init__()
        self._context = context
        self._application_of = application_of
        self._is_moved = False
        self._shown_names: set[str] = set()
        self.panel = panel
        self.output = OutputPanel(context)
        self._splitter = splitter(Qt.Orientation.Vertical, (card(panel), 0), (self.output, 1))
        vbox(self._splitter, on=self, margins=GAP)
        table = panel.table
        table.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        table.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        table.selectionModel().selectionChanged.connect(self._take_selection)
        panel.model.rows_replaced.connect(self._fit)
        self._splitter.splitterMoved.connect(self._note_move)
        context.services.chosen_applications = self._chosen

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _selected(self) -> list[Application]:
        indexes = self.panel.table.selectionModel().selectedRows()
        return [self._application_of(self.panel.model.rows[index.row()]) for index in indexes]

    def _chosen(self) -> list[Application]:
        selected = self._selected()
        return selected if len(selected) > 1 and self.isVisible() else []

    def _take_selection(self) -> None:
        """Show the output of the rows that the user selects here. A row that was selected on another page does not hide the others."""
        selected = self._selected() if self.panel.table.hasFocus() else self._chosen()
        names = {application.name for application in selected}
        if names != self._shown_names:
            self._shown_names = names
            self.output.set_services(names)
        self._context.registry.refresh()

    def _note_move(self) -> None:
        self._is_moved = True

    def _fit(self) -> None:
        panel = self.panel
        count = panel.source.rowCount()
        services = sum(not is_tool(self._application_of(row)) for row in panel.source.rows)
        panel.show_head(services >= FILTER_FROM_ROWS or bool(panel.filter.text()))
        if not self._is_moved:
            wanted = panel.head.sizeHint().height() + panel.table.horizontalHeader().sizeHint().height() + count * ROW_HEIGHT + CARD_FRAME
            available = self._splitter.height() - GAP
            height = min(wanted, int(available * TABLE_SHARE_MAX))
            self._splitter.setSizes([height, available - height])
