"""A complete table: filter field, count, sortable rows, and what is shown while it is empty."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from typing import Generic

from PySide6.QtCore import QModelIndex, Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QLineEdit, QVBoxLayout, QWidget

from kafkalab.ui.itemmodels.tables import Column, Row, SortedTable, TableModel
from kafkalab.ui.language import tr
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.panels.context import WindowContext
from kafkalab.ui.panels.row_table import RowTable
from kafkalab.ui.panels.table_selection import TableSelection
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel


class TablePanel(QWidget, Generic[Row]):
    """Shows the rows passed to :meth:`set_rows`.

    :param settings_key: the name under which columns and sort order are kept.
    :param kind: the kind of the rows' links, if the table shares the window's selection and context menus.
    :param sort: the column to sort by at first; -1 keeps the order of the rows.
    :param empty: shown instead of a table without rows.
    """

    current_changed = Signal(object)  # the row, or None
    activated = Signal(object)  # the row, by double click or Return

    def __init__(
        self,
        context: WindowContext,
        settings_key: str,
        name: str,
        columns: Sequence[Column[Row]],
        key: Callable[[Row], Hashable],
        *,
        link: Callable[[Row], Link | None] = lambda _: None,
        kind: LinkKind | None = None,
        widths: Sequence[int] = (),
        sort: int = -1,
        descending: bool = False,
        empty: QWidget | None = None,
    ) -> None:
        super().__init__()
        self.source = TableModel(columns, key, link, self)
        self.model = SortedTable(self.source, self)
        self.table = RowTable(self.model, name, widths=widths, edge=DOCK_PADDING)
        self.table.sortByColumn(sort, Qt.SortOrder.DescendingOrder if descending else Qt.SortOrder.AscendingOrder)
        self.table.setSortingEnabled(True)
        self.table.keep_columns(context.settings, settings_key)
        self.table.selectionModel().currentRowChanged.connect(self._current_changed)
        self.table.activated.connect(self._activated)
        context.adopt(self.table)
        if kind is not None:
            TableSelection(self.table, context.selection, kind, context.show_context_menu)
        self.filter = QLineEdit()
        self.filter.setPlaceholderText(tr("Filter…"))
        self.filter.setAccessibleName(tr("Filter: {table}").format(table=name))
        self.filter.setFixedWidth(200)
        self.filter.textChanged.connect(self._filter)
        self.count = ElidedLabel("", "muted")
        self.head = QHBoxLayout()
        """The row above the table. Further controls go at its end."""
        self.head.setContentsMargins(DOCK_PADDING, 6, DOCK_PADDING, 4)
        self.head.setSpacing(8)
        self.head.addWidget(self.filter)
        self.head.addWidget(self.count, 1)
        self._summary = ""
        self._empty = empty
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addLayout(self.head)
        column.addWidget(self.table, 1)
        if empty is not None:
            column.addWidget(empty, 1)
            self.table.hide()
        self.setProperty("role", "stage")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)

    def set_rows(self, rows: Sequence[Row], summary: str = "") -> None:
        """Replace the rows. ``summary`` stands beside the filter, such as "8 topics · 5.95 GB"."""
        self.source.set_rows(rows)
        self._summary = summary
        if self._empty is not None:
            self.table.setVisible(bool(rows))
            self._empty.setVisible(not rows)
        self._show_count()

    @property
    def current(self) -> Row | None:
        """The selected row."""
        return self.row_at(self.table.currentIndex())

    def row_at(self, index: QModelIndex) -> Row | None:
        """The row at an index of the table."""
        return self.source.rows[self.model.mapToSource(index).row()] if index.isValid() else None

    def _current_changed(self, index: QModelIndex) -> None:
        self.current_changed.emit(self.row_at(index))

    def _activated(self, index: QModelIndex) -> None:
        self.activated.emit(self.row_at(index))

    def _filter(self, text: str) -> None:
        self.model.set_filter(text)
        self._show_count()

    def _show_count(self) -> None:
        shown, total = self.model.rowCount(), self.source.rowCount()
        counts = tr("{shown} of {total} shown").format(shown=format_count(shown), total=format_count(total))
        self.count.set_text(self._summary if shown == total and self._summary else counts)
