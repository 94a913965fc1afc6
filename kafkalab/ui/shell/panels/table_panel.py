"""A table panel with a filter field, a row count, sortable rows and an empty state."""

from collections.abc import Callable, Hashable, Sequence
from typing import Final

from PySide6.QtCore import QModelIndex, QStringListModel, Qt, QTimer, Signal
from PySide6.QtWidgets import QWidget

from kafkalab.ui.itemmodels.row_filter import column_name
from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_selection import TableSelection
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, completer, set_role
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox
from kafkalab.ui.widgets.row_table import RowTable

RECENT_FILTERS_MAX: Final = 10


class TablePanel[Row](QWidget):
    """Shows the rows passed to :meth:`set_rows`.

    :param settings_key: the key under which columns and sort order are saved.
    :param kind: the kind of entity that each row represents. Set this to connect the table to the shared selection and context menus.
    :param empty: shown instead of the table when there are no rows.
    :param former_column_counts: the numbers of columns in releases that had more or fewer at the end, latest first. Their saved columns
        still apply.
    :param role: the background, which is ``panel`` in a card.
    """

    current_changed = Signal(object)  # emits the current row, or None
    activated = Signal(object)  # emits the row on double-click or Return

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
        empty: QWidget | None = None,
        former_column_counts: Sequence[int] = (),
        role: str = "stage",
    ) -> None:
        super().__init__()
        self._key = key
        self.source = TableModel(columns, key, link, self)
        self.model = SortedTable(self.source, self)
        self.table = RowTable(self.model, name, edge=DOCK_PADDING, role=role)
        orders = ((place, column.initial_order.value) for place, column in enumerate(columns) if column.initial_order is not None)
        self.table.sortByColumn(*next(orders, (-1, Qt.SortOrder.AscendingOrder)))
        self.table.setSortingEnabled(True)
        self.table.keep_columns(context.settings, settings_key, former_column_counts)
        self.table.selectionModel().currentRowChanged.connect(self._current_changed)
        self.table.activated.connect(self._activated)
        if kind is not None:
            TableSelection(self.table, context.selection, kind, context.show_context_menu)
        self.filter = self.table.make_filter_field()
        self._settings, self._recent_key = context.settings, f"recent_filters/{settings_key}"
        self._completions = QStringListModel(self)
        self.filter.setCompleter(completer(self._completions, self))
        self.filter.editingFinished.connect(self._remember_filter)
        self._remember_filter()
        self.model.rows_replaced.connect(self._rows_replaced)
        self._has_current = False
        self.count = ElidedLabel("", "muted")
        self.head = hbox(self.filter, (self.count, 1), margins=(DOCK_PADDING, 6, DOCK_PADDING, 4), spacing=8)
        """The row above the table. Append extra controls to it."""
        self._summary = ""
        self._empty = empty
        column = vbox(self.head, (self.table, 1), on=self, margins=0, spacing=0)
        if empty is not None:
            column.addWidget(empty, 1)
            self.table.hide()
        set_background(self, role)

    def set_rows(self, rows: Sequence[Row], summary: str = "") -> None:
        """Replace the rows. ``summary``, such as "8 topics · 5.95 GB", appears next to the filter."""
        self._summary = summary
        self.source.set_rows(rows)
        if self._empty is not None:
            self.table.setVisible(bool(rows))
            self._empty.setVisible(not rows)

    def show_head(self, is_shown: bool) -> None:
        """Show or hide the filter field and the row count."""
        self.filter.setVisible(is_shown)
        self.count.setVisible(is_shown)

    @property
    def current(self) -> Row | None:
        """The selected row."""
        return self.row_at(self.table.currentIndex())

    def select_key(self, key: Hashable) -> None:
        """Select the row with this key. Clears the selection if no visible row matches."""
        current = self.current
        if current is None or self._key(current) != key:
            place = next((place for place, row in enumerate(self.model.rows) if self._key(row) == key), -1)
            self.table.setCurrentIndex(self.model.index(place, 0))
            # Defer scrolling, because a newly shown table does not have its final height yet.
            QTimer.singleShot(0, self, lambda: self.table.scrollTo(self.table.currentIndex()))

    def row_at(self, index: QModelIndex) -> Row | None:
        """Return the row for a table index."""
        return self.model.rows[index.row()] if index.isValid() else None

    def _current_changed(self, index: QModelIndex) -> None:
        self._has_current = index.isValid()
        self.current_changed.emit(self.row_at(index))

    def _activated(self, index: QModelIndex) -> None:
        self.activated.emit(self.row_at(index))

    def _remember_filter(self) -> None:
        """Offer recent filters and the column names as completions."""
        recent = self._settings.text(self._recent_key, "").splitlines()
        if (text := self.filter.text().strip()) and not self.model.problem:
            recent = list(dict.fromkeys([text, *recent]))[:RECENT_FILTERS_MAX]
            self._settings.put(self._recent_key, "\n".join(recent))
        names = [column_name(tr(column.header)) + (">" if column.right else ":") for column in self.model.columns() if column.header]
        self._completions.setStringList([*recent, *names])

    def _rows_replaced(self) -> None:
        if self._has_current and not self.table.currentIndex().isValid():
            self._current_changed(QModelIndex())
        shown, total = self.model.rowCount(), self.source.rowCount()
        if self.model.problem:
            self.count.set_text(f"✕ {tr_message(self.model.problem)}")
        elif shown == total:
            self.count.set_text(self._summary or (trn("{n} row", "{n} rows", total) if total else ""))
        else:
            self.count.set_text(tr("{shown} of {total} shown").format(shown=format_count(shown), total=format_count(total)))
        set_role(self.count, "error" if self.model.problem else "muted")
