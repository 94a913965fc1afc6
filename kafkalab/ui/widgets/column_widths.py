"""Sizes a table's columns by their content."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Final

from PySide6.QtCore import QByteArray, QObject, Signal
from PySide6.QtWidgets import QHeaderView, QTableView

from kafkalab.ui.itemmodels.tables import ColumnLayout

SQUEEZED_MIN: Final = 96
"""A column is not narrowed below this width to make the table fit. The table scrolls instead."""
YIELDING_MIN: Final = 64
"""The same limit while another column has reserved its width."""
NAME_SQUEEZED_MIN: Final = 220
"""The same limit for the first column, whose names tell the rows apart."""
SPARE_WIDTH_MAX: Final = 240
"""The most unused width that the growing column takes. More would put its names too far from their values."""


def share_width(wanted: Mapping[int, int], least: Mapping[int, int], room: int) -> dict[int, int]:
    """Give each column the width that it wants. If there is not enough room, narrow the widest columns, but none below its least width."""

    def capped(cap: int) -> dict[int, int]:
        return {column: min(width, max(cap, least[column])) for column, width in wanted.items()}

    low, high = 0, max(wanted.values(), default=0)
    while low < high:
        cap = (low + high + 1) // 2
        low, high = (cap, high) if sum(capped(cap).values()) <= room else (low, cap - 1)
    return capped(low)


class ColumnWidths(QObject):
    """Fits every column that the user has not resized.

    A column remembers the widest content that it has shown, so that the layout does not jump when rows change or are filtered. In a
    table with a yielding column, it gives up that room before another column's text is cut off.
    """

    changed_by_user = Signal()

    def __init__(self, table: QTableView, columns: Sequence[ColumnLayout]) -> None:
        super().__init__(table)
        self.fills_table = False
        """Whether all unused width goes to the growing column, or to all columns if none grows."""
        self._table = table
        self._header = table.horizontalHeader()
        self._is_adjusting = False
        self.set_columns(columns, {})
        self._header.sectionResized.connect(self._resized)

    def set_columns(self, columns: Sequence[ColumnLayout], chosen: Mapping[int, int]) -> None:
        """Start again with other columns. ``chosen`` has the widths of those that the user has resized."""
        self._growing = next((place for place, column in enumerate(columns) if column.grows), None)
        self._yielding = {place for place, column in enumerate(columns) if column.yields}
        self._initial = {place: column.width for place, column in enumerate(columns) if column.width is not None}
        self._content: dict[int, int] = {}
        self._reserved: dict[int, int] = {}
        self._chosen = set(chosen)
        self._apply({**self._initial, **chosen})

    def chosen(self) -> dict[int, int]:
        """Return the widths of the visible columns that the user has resized."""
        return {column: self._header.sectionSize(column) for column in self._shown() if column in self._chosen}

    def measure(self, width_of: Callable[[int], int]) -> None:
        """Widen the columns to fit new content. ``width_of`` returns 0 for a column without text."""
        widths = {column: width_of(column) for column in self._shown()}
        wider = {column: width for column, width in widths.items() if width > self._content.get(column, 0)}
        if wider:
            self._content |= wider
            self.fit()
        if self._yielding and self._cuts_off(widths):
            self._content = {column: width for column, width in widths.items() if width}
            self.fit()

    def reserve(self, column: int, width: int) -> None:
        """Narrow the other columns before this one gets less than ``width``. It stops stretching, which would ignore its content."""
        if width > self._reserved.get(column, 0):
            self._reserved[column] = width
            with self.adjusting():
                self._header.setSectionResizeMode(column, QHeaderView.ResizeMode.Interactive)
            self.fit()

    def forget_content(self) -> None:
        """Let the columns shrink when they are next measured."""
        self._content.clear()
        self._reserved.clear()

    def forget_choices(self) -> None:
        """Also fit the columns that the user has resized."""
        self._chosen.clear()

    def forget_choice(self, column: int) -> None:
        """Fit one column again."""
        self._chosen.discard(column)

    def fit(self) -> None:
        """Divide the table's width among the columns."""
        header, shown = self._header, self._shown()
        titles = {column: 0 if header.isHidden() else header.sectionSizeHint(column) for column in shown if column not in self._chosen}
        wanted = {column: max(title, self._content.get(column) or self._initial_width(column)) for column, title in titles.items()}
        room = self._table.viewport().width() - sum(header.sectionSize(column) for column in shown if column in self._chosen)
        if sum(wanted.values()) > room and self._content:
            # Empty columns give way before any text is shortened.
            empty = (column for column in titles if column not in self._content and self._table.itemDelegateForColumn(column) is None)
            wanted |= {column: titles[column] for column in empty if titles[column]}
        squeezed = YIELDING_MIN if self._reserved else SQUEEZED_MIN
        least = {column: max(title, NAME_SQUEEZED_MIN if column == 0 else squeezed) for column, title in titles.items()}
        least |= {column: titles[column] for column in self._yielding & titles.keys()}
        least |= {column: max(least[column], width) for column, width in self._reserved.items() if column in least}
        for column in self._yielding & wanted.keys():
            excess = max(sum(wanted.values()) - room, 0)
            wanted[column] = min(wanted[column], max(wanted[column] - excess, least[column]))
        widths = share_width(wanted, least, room)
        spare = max(room - sum(widths.values()), 0)
        if self._growing is not None and self._growing in widths:
            widths[self._growing] += spare if self.fills_table else min(spare, SPARE_WIDTH_MAX)
        elif self.fills_table:
            widths = {column: width + spare // len(widths) for column, width in widths.items()}
        self._apply(widths)

    def save(self) -> QByteArray:
        """Return the header's state. Fitted columns are stored with their initial widths, which tells them from resized columns."""
        fitted = {column: self._header.sectionSize(column) for column in self._shown() if column not in self._chosen}
        self._apply({column: self._initial_width(column) for column in fitted})
        state = self._header.saveState()
        self._apply(fitted)
        return state

    def restore(self, state: QByteArray) -> None:
        """Apply a state that :meth:`save` returned."""
        with self.adjusting():
            if not self._header.restoreState(state):
                return
            # The state may have columns that the table has lost since.
            self._header.doItemsLayout()
            if self._header.sortIndicatorSection() >= self._header.count():
                self._header.setSortIndicator(-1, self._header.sortIndicatorOrder())
            self._table.doItemsLayout()
        own = (column for column in self._shown() if not self._stretches(column))
        self._chosen = {column for column in own if self._header.sectionSize(column) != self._initial_width(column)}
        self.fit()

    @contextmanager
    def adjusting(self) -> Iterator[None]:
        """Mark width changes that the user did not make."""
        before, self._is_adjusting = self._is_adjusting, True
        try:
            yield
        finally:
            self._is_adjusting = before

    def _cuts_off(self, widths: Mapping[int, int]) -> bool:
        fitted = widths.keys() - self._yielding - self._chosen
        return any(widths[column] > self._header.sectionSize(column) for column in fitted)

    def _initial_width(self, column: int) -> int:
        return self._initial.get(column, self._header.defaultSectionSize())

    def _shown(self) -> list[int]:
        header = self._header
        return [column for column in map(header.logicalIndex, range(header.count())) if not header.isSectionHidden(column)]

    def _stretches(self, column: int) -> bool:
        """Whether Qt gives the column whatever width the others leave."""
        is_last = self._header.stretchLastSection() and [column] == self._shown()[-1:]
        return is_last or self._header.sectionResizeMode(column) is QHeaderView.ResizeMode.Stretch

    def _apply(self, widths: Mapping[int, int]) -> None:
        with self.adjusting():
            for column, width in widths.items():
                if self._header.sectionResizeMode(column) is not QHeaderView.ResizeMode.Stretch:
                    self._header.resizeSection(column, width)

    def _resized(self, column: int, before: int, after: int) -> None:
        # Hiding or showing a column changes its width to or from 0.
        if not self._is_adjusting and before and after and not self._stretches(column):
            self._chosen.add(column)
            self.changed_by_user.emit()
