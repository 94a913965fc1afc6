"""Sorts and filters the records table from its header."""

from functools import partial

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QMenu

from kafkalab.records.reading.query import Start
from kafkalab.records.table.columns import OFFSET, PARTITION, SIZE, TIME
from kafkalab.records.table.results import Sort
from kafkalab.ui.features.records.column_choice import ColumnChoice
from kafkalab.ui.features.records.counts_popover import CountsPopover
from kafkalab.ui.features.records.coverage_bar import coverage_text
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.features.records.query_bar import QueryBar
from kafkalab.ui.features.records.summary_entries import preferred_histogram
from kafkalab.ui.features.records.table import RecordsTable
from kafkalab.ui.language import tr


class ColumnActions(QObject):
    def __init__(self, records: RecordsModel, table: RecordsTable, bar: QueryBar, choice: ColumnChoice) -> None:
        super().__init__(table)
        self._records = records
        self._header = table.header
        self._bar = bar
        self._choice = choice
        self._header.sort_requested.connect(self._cycle_sort)
        self._header.counts_requested.connect(self.open_counts)
        table.column_menu_opening.connect(self._fill_menu)
        records.status_changed.connect(self._show_order)
        records.paths_changed.connect(self._follow_paths, Qt.ConnectionType.QueuedConnection)

    def open_counts(self, column: int) -> CountsPopover | None:
        # Qt moves the sort arrow to any column that is clicked.
        self._show_order()
        if (listing := self._records.listing) is None:
            return None
        path, coverage = self._records.paths[column], coverage_text(listing.query, self._records.status)
        popover = CountsPopover(self._header, path, self._records.summary(column), coverage, can_remove=self._choice.can_remove())
        popover.condition_chosen.connect(self._bar.add_condition)
        popover.sort_chosen.connect(partial(self._sort, path))
        popover.removal_chosen.connect(partial(self._choice.remove_path, path))
        popover.open_at(self._header.below(column))
        return popover

    def _log_order_path(self) -> str:
        """Return the column by which the log itself is sorted, or an empty string if there is none."""
        if self._bar.latest.isChecked():
            # A key keeps its row when its value changes.
            return ""
        return OFFSET if self._bar.partition is not None else TIME if self._records.is_in_time_order else ""

    def _order(self) -> Sort:
        return self._bar.sort or Sort(self._log_order_path(), self._bar.start is Start.NEWEST)

    def _sort(self, path: str, is_descending: bool) -> None:
        if path == self._log_order_path():
            self._bar.start_at(Start.NEWEST if is_descending else Start.OLDEST)
        else:
            self._bar.sort_by(Sort(path, is_descending))
        self._show_order()

    def _cycle_sort(self, column: int) -> None:
        """Sort amounts from the largest and text from A, then the other way, and then not at all."""
        path, order, summary = self._records.paths[column], self._order(), self._records.summary(column)
        is_amount = path in (TIME, OFFSET, SIZE) or (path != PARTITION and summary is not None and preferred_histogram(summary) is not None)
        if order.path != path:
            self._sort(path, is_amount)
        elif order.is_descending == is_amount or self._bar.sort is None:
            self._sort(path, not order.is_descending)
        else:
            self._bar.sort_by(None)
        self._show_order()

    def _follow_paths(self) -> None:
        if self._bar.sort is not None and self._bar.sort.path not in self._records.paths:
            self._bar.sort_by(None)
        self._show_order()

    def _show_order(self) -> None:
        order, paths = self._order(), self._records.paths
        direction = Qt.SortOrder.DescendingOrder if order.is_descending else Qt.SortOrder.AscendingOrder
        self._header.setSortIndicator(paths.index(order.path) if order.path in paths else -1, direction)

    def _fill_menu(self, menu: QMenu, column: int) -> None:
        if column >= 0:
            path = self._records.paths[column]
            menu.addAction(tr("Show counts"), partial(self.open_counts, column))
            menu.addAction(tr("Sort ascending"), partial(self._sort, path, False))
            menu.addAction(tr("Sort descending"), partial(self._sort, path, True))
            menu.addSeparator()
        self._choice.fill_menu(menu, column)
