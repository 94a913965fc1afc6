"""Table models with declarative column definitions. They display cluster data that changes over time, such as connections or partitions."""

import re
from collections.abc import Callable, Hashable, Sequence
from dataclasses import KW_ONLY, dataclass
from enum import Enum
from functools import lru_cache
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QObject, Qt, Signal

from kafkalab.ui.itemmodels.roles import LEFT, NO_PARENT, RIGHT, Cell, ColourRole, Index, LinkRole, MonoRole, NameRole, SortRole, ToneRole
from kafkalab.ui.itemmodels.row_filter import RowFilterError, Term, parse_filter
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.terms import as_term
from kafkalab.ui.theme.plain_text import visible

type MakeDelegate = Callable[[Any], Any]
"""Given a ``RowTable``, returns an item delegate. Models cannot import either type."""


class Order(Enum):
    """A sort order."""

    ASCENDING = Qt.SortOrder.AscendingOrder
    DESCENDING = Qt.SortOrder.DescendingOrder


@dataclass(frozen=True)
class ColumnLayout:
    """How a table lays out a column."""

    header: str
    _: KW_ONLY
    width: int | None = None
    """The width while the column has no text. Keep it unchanged: a saved width that differs from it counts as the user's choice."""
    delegate: MakeDelegate | None = None  # draws the cells instead of the table
    grows: bool = False  # takes some of the width that is left once all columns fit
    stretches: bool = False  # takes exactly the width that the other columns leave
    yields: bool = False  # is narrowed before any other column
    hidden: bool = False  # stays hidden until the user enables it in the header menu
    is_optional: bool = False  # the table's owner decides when it is shown
    shown_at: int | None = None  # the position of a column that was added at the end, until the user moves it
    initial_order: Order | None = None  # sorts the rows of a ``TablePanel`` until the user chooses an order


# Do not use slots here, because a frozen dataclass with slots cannot be instantiated through a generic alias such as ``Column[str](…)``.
@dataclass(frozen=True)
class Column[Row](ColumnLayout):
    """One column of a table, with the functions that fill its cells."""

    text: Callable[[Row], str]
    sort: Callable[[Row], Any] | None = None
    mono: bool = False
    name: bool = False  # the cell holds a name, which is elided in the middle
    tone: Callable[[Row], Tone] | None = None
    tip: str = ""
    detail: Callable[[Row], str] | None = None  # extra tooltip text
    colour: Callable[[Row], int] | None = None  # topic color index, drawn as a square before the text
    term: str | None = None  # overrides the glossary term linked from the header; "" disables the link
    label: Callable[[Row], str] | None = None  # drawn instead of the text, which is still used for filtering and copying

    @property
    def right(self) -> bool:
        """Whether the column is right-aligned, as numeric columns are."""
        return self.mono and self.sort is not None


class TableModel[Row](QAbstractTableModel):
    """A table model with fixed columns and a single row type. Rows are identified by key, so the selection is preserved when rows move."""

    rows_replaced = Signal()

    def __init__(
        self,
        columns: Sequence[Column[Row]],
        key: Callable[[Row], Hashable],
        link: Callable[[Row], Link | None],
        parent: QObject | None = None,
    ) -> None:
        super().__init__(parent)
        self._columns = tuple(columns)
        self._key = key
        self._link = link
        self._rows: list[Row] = []
        self._keys: list[Hashable] = []

    def set_rows(self, rows: Sequence[Row]) -> None:
        """Replace the rows."""
        self._replace(list(rows), [self._key(row) for row in rows])

    def _replace(self, rows: list[Row], keys: list[Hashable]) -> None:
        if keys == self._keys:
            self._rows = rows
            if rows:
                self.dataChanged.emit(self.index(0, 0), self.index(len(rows) - 1, len(self._columns) - 1))
        else:
            # Emit a single layout change, as Qt's proxy model does. Signaling a row removal would make Qt select a neighboring row.
            self.layoutAboutToBeChanged.emit()
            places = {key: place for place, key in enumerate(keys)}
            before = self.persistentIndexList()
            moves = [(places.get(self._keys[index.row()], -1), index.column()) for index in before]
            self._rows, self._keys = rows, keys
            self.changePersistentIndexList(before, [self.index(row, column) for row, column in moves])
            self.layoutChanged.emit()
        self.rows_replaced.emit()

    def place_of(self, link: Link) -> int:
        """Return the index of the row for the given :class:`Link`, or -1 if there is no such row."""
        return next((place for place, row in enumerate(self._rows) if self._link(row) == link), -1)

    def cell(self, index: Index) -> Cell:
        """Return the data needed to draw a cell."""
        row, column = self._rows[index.row()], self._columns[index.column()]
        tone = Tone.TEXT if column.tone is None else column.tone(row)
        colour = None if column.colour is None else column.colour(row)
        return Cell((column.label or column.text)(row), tone, column.mono, column.name, RIGHT if column.right else LEFT, colour)

    @property
    def rows(self) -> Sequence[Row]:
        """The rows, in the order in which they were supplied."""
        return self._rows

    def columns(self) -> Sequence[Column[Row]]:
        """The column definitions, in the order in which they were supplied."""
        return self._columns

    def rowCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else len(self._rows)

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return len(self._columns)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if orientation is not Qt.Orientation.Horizontal or not 0 <= section < len(self._columns):
            return None
        column = self._columns[section]
        if role == Qt.ItemDataRole.DisplayRole:
            return tr(column.header) if column.term is None else as_term(tr(column.header), column.term)
        if role == Qt.ItemDataRole.ToolTipRole:
            return tr(column.tip or column.header)
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return RIGHT if column.right else LEFT
        return None

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if not 0 <= index.row() < len(self._rows):
            return None
        row = self._rows[index.row()]
        column = self._columns[index.column()]
        if role == Qt.ItemDataRole.DisplayRole:
            return column.text(row)
        if role == Qt.ItemDataRole.ToolTipRole:
            return "\n".join(filter(None, (visible(column.text(row)), column.detail(row) if column.detail is not None else "")))
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return f"{tr(column.header)}: {column.text(row)}"
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return RIGHT if column.right else LEFT
        if role == SortRole:
            return column.sort(row) if column.sort is not None else column.text(row)
        if role == MonoRole:
            return column.mono
        if role == NameRole:
            return column.name
        if role == ToneRole:
            return column.tone(row) if column.tone is not None else Tone.TEXT
        if role == ColourRole and column.colour is not None:
            return column.colour(row)
        if role == LinkRole:
            return self._link(row)
        return None


class SortedTable(TableModel[Any]):
    """A filtered and sorted view of another table model. The sort is stable, so rows that tie keep their order from the previous sort.

    ``QSortFilterProxyModel`` would call into Python for every comparison, which is too slow for a thousand continuously updated rows.
    """

    def __init__(self, source: TableModel[Any], parent: QObject | None = None) -> None:
        super().__init__(source._columns, source._key, source._link, parent)
        self.source = source
        self.problem = ""
        """The error message for the latest filter, or an empty string if the filter was applied."""
        self._is_frozen = False
        self._terms: list[Term] = []
        self._sort_column = -1
        self._is_descending = False
        source.rows_replaced.connect(self._on_source_changed)
        self._arrange()

    def set_filter(self, text: str) -> None:
        """Show only the rows that match a filter (see ``row_filter``). If the filter is invalid, the previous filter stays active."""
        try:
            self._terms, self.problem = parse_filter(text, [tr(column.header) for column in self._columns]), ""
        except RowFilterError as error:
            self.problem = str(error)
        self._arrange()

    def set_frozen(self, frozen: bool) -> None:
        """Freeze or unfreeze the row order. While it is frozen, values are still updated and new rows are appended at the end."""
        self._is_frozen = frozen
        if not frozen:
            self._arrange()

    def sort(self, column: int, order: Qt.SortOrder = Qt.SortOrder.AscendingOrder) -> None:
        self._sort_column, self._is_descending = column, order is Qt.SortOrder.DescendingOrder
        self._arrange()

    def _on_source_changed(self) -> None:
        self._arrange(keep_order=self._is_frozen and bool(self._rows))

    def _arrange(self, *, keep_order: bool = False) -> None:
        pairs = list(zip(self.source._keys, self.source._rows, strict=True))
        if self._terms:
            pairs = [pair for pair in pairs if self._passes(pair[1])]
        is_sorted = 0 <= self._sort_column < len(self._columns)
        if keep_order or is_sorted:
            places = {key: place for place, key in enumerate(self._keys)}
            pairs.sort(key=lambda pair: places.get(pair[0], len(places)))
        if is_sorted and not keep_order:
            column = self._columns[self._sort_column]
            value_of = column.sort or column.text
            pairs.sort(key=lambda pair: _sort_key(value_of(pair[1])), reverse=self._is_descending)
        self._replace([row for _, row in pairs], [key for key, _ in pairs])

    def _passes(self, row: object) -> bool:
        columns = self._columns

        def text_of(column: int) -> str:
            return columns[column].text(row) if column >= 0 else "\n".join([spec.text(row) for spec in columns])

        def value_of(column: int) -> object:
            return (columns[column].sort or columns[column].text)(row)

        return all(term.holds(text_of, value_of) for term in self._terms)


def _sort_key(value: object) -> tuple[int, Any]:
    if isinstance(value, (int, float)):
        return 0, value
    return (1, tuple(map(_sort_key, value))) if isinstance(value, tuple) else (2, natural(str(value)))


@lru_cache(maxsize=16_384)
def natural(text: str) -> str:
    """A natural sort key, so that ``orders-2`` sorts before ``orders-10``."""
    return re.sub(r"\d+", lambda digits: digits[0].zfill(20), text.casefold())


def text_table(headers: Sequence[str], rows: Sequence[Sequence[str]], parent: QObject | None = None) -> TableModel[Sequence[str]]:
    """Build a table model from rows of plain strings."""
    columns = [Column[Sequence[str]](header, lambda row, at=at: row[at]) for at, header in enumerate(headers)]  # type: ignore[misc]
    model: TableModel[Sequence[str]] = TableModel(columns, tuple, lambda _: None, parent)
    model.set_rows(rows)
    return model
