"""The table model for a record listing. It keeps cell text only for the rows near the viewport."""

import time
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice, pairwise
from typing import Any, Final

from PySide6.QtCore import QAbstractTableModel, QObject, Qt, Signal

from kafkalab.records.reading.query import RecordQuery, Start, Status
from kafkalab.records.reading.shown import ShownRow
from kafkalab.records.table.columns import KEY, PLAIN_COLUMNS, TIME, VALUE, side_of
from kafkalab.records.table.results import Summary
from kafkalab.records.times import format_time
from kafkalab.ui.bridge.record_reader import RecordReader, RemoteListing
from kafkalab.ui.features.records.lines import Line, LineLayout
from kafkalab.ui.features.records.summary_entries import description
from kafkalab.ui.features.records.wording import other_partitions_text, plain_tip
from kafkalab.ui.itemmodels.record_columns import column_titles, full_title
from kafkalab.ui.itemmodels.roles import NO_PARENT, Index
from kafkalab.ui.language import tr_message

FIRST_ROWS: Final = 200
MORE_ROWS: Final = 1000
ALL_ROWS: Final = 1 << 40
CACHED_ROWS_MAX: Final = 4000
MARGIN_ROWS: Final = 30


class RecordsModel(QAbstractTableModel):
    """The records table model. It keeps showing the results of the last valid query until a new query is accepted."""

    status_changed = Signal()
    lines_arrived = Signal()
    values_changed = Signal()
    """Emitted when listed keys have received new values."""
    paths_changed = Signal()
    summaries_changed = Signal()

    def __init__(self, reader: RecordReader, parent: QObject | None = None, *, reads_freely: bool = True) -> None:
        """:param reads_freely: False if each count of all records needs its own request from the user."""
        super().__init__(parent)
        self._reads_freely = reads_freely
        self._reader = reader
        self.listing: RemoteListing | None = None
        self.status = Status(is_busy=False)
        self.mistake = ""
        """The error message for the most recently submitted filter, if that filter is invalid."""
        self.is_live = False
        self.is_in_time_order = True
        """Whether all fetched rows are in timestamp order. This is not guaranteed, because rows are in log order and producers set the
        timestamps.
        """
        self.has_dead_letters = False
        """Whether any fetched row is a dead letter or a retry record."""
        self._next: RemoteListing | None = None
        self._rows: dict[int, Line] = {}
        self._near = range(0)
        """The numbers of the rows in view."""
        self._stale: set[int] = set()
        """The cached rows that may have changed. They are shown until they have been fetched again."""
        self._removed: list[int] = []
        """The numbers of the removed rows, in order."""
        self._is_fetching = self._is_stopped = False
        self._layout = LineLayout(PLAIN_COLUMNS, "")
        self.titles = column_titles(self.paths)
        self.is_held = False
        """Whether the columns are not known yet, so that no rows are fetched."""
        self.wants_all = False
        """Whether the summaries are to cover all records."""
        self._filled: set[str] = set()
        """The columns in which a record of this topic has had a value."""
        self._revealed: set[str] = set()
        self._topic = ""

    @property
    def paths(self) -> tuple[str, ...]:
        """The field of each column."""
        return self._layout.paths

    @property
    def is_counting_all(self) -> bool:
        return self.wants_all and self.status.coverage.is_busy and not self.status.error

    @property
    def is_busy(self) -> bool:
        return self._next is not None or self.status.is_busy

    @property
    def cached_rows(self) -> int:
        return len(self._rows)

    def open(self, query: RecordQuery | None) -> None:
        """List the records for a new query. Pass None to clear the list."""
        if self._next is not None:
            self._next.close()
        self._next, self.mistake = None, ""
        old = self.listing.query if self.listing else None
        is_resorted = query is not None and old is not None and query != old and replace(query, sort=old.sort) == old
        if self.wants_all and not (is_resorted and self._reads_freely):
            # The old list stays if the new filter is invalid, and must not go on counting.
            self.wants_all = False
            self._summarize()
        if query is None or old is None or replace(query, filter=old.filter, sort=old.sort) != old:
            self._show(None)
        if query is not None and not self._reader.is_closed:
            self._next = self._reader.open(query, MORE_ROWS if query.filter or query.is_latest else FIRST_ROWS, self)
        self.status_changed.emit()

    def set_paths(self, paths: Sequence[str]) -> None:
        """Change the columns. The rows and their selection stay."""
        if not self._reads_freely and not set(paths) <= set(self.paths):
            self.wants_all = False
        if tuple(paths) != self.paths:
            self._replace_columns(LineLayout(paths, time.strftime("%Y-%m-%d ")))
        self._summarize()
        self.paths_changed.emit()

    def _replace_columns(self, layout: LineLayout) -> None:
        before, after = len(self.paths), len(layout.paths)
        if after > before:
            self.beginInsertColumns(NO_PARENT, before, after - 1)
        elif after < before:
            self.beginRemoveColumns(NO_PARENT, after, before - 1)
        self._layout = layout
        self.titles = column_titles(layout.paths)
        self._rows = {number: layout.line(line.row) for number, line in self._rows.items() if number in self._near}
        self._stale = set(self._rows)
        if after > before:
            self.endInsertColumns()
        elif after < before:
            self.endRemoveColumns()
        self.headerDataChanged.emit(Qt.Orientation.Horizontal, 0, after - 1)
        self._repaint()

    def count_all(self, wants_all: bool) -> None:
        """Start or cancel counting the records that the summaries do not cover yet."""
        self.wants_all = wants_all
        self._summarize()
        if wants_all:
            self.status = replace(self.status, coverage=self.status.coverage._replace(is_busy=True))
        self.status_changed.emit()

    def _summarize(self) -> None:
        if self.listing is not None:
            # A sorted list has rows only once they are counted.
            self.listing.ask("summarize", () if self.is_held and not self.listing.query.sort else self.paths, self.wants_all)

    def summary(self, column: int) -> Summary | None:
        return self.status.summaries.get(self.paths[column])

    def is_empty(self, column: int) -> bool:
        """Whether a column has had nothing to show, although there are records."""
        path = self.paths[column]
        return bool(self._filled) and column != self._layout.lead and path not in self._filled and path not in self._revealed

    def reveal(self, path: str) -> None:
        """Show a column even if it is empty, until another topic is listed."""
        self._revealed.add(path)

    def first_numbers(self) -> list[int]:
        """Return the numbers of the rows at the top, as a sample of the records."""
        return [number for numbers in self.numbers(range(min(self.rowCount(), FIRST_ROWS))) for number in numbers]

    def want(self, rows: int) -> None:
        """Request ``rows`` more rows from the reader. Pass 0 to stop reading."""
        self._is_stopped = rows == 0
        if self.listing is not None:
            self.listing.ask("want", rows)

    def reached_end(self) -> None:
        """Load more rows if available. Called when the user scrolls near the last row."""
        if self.status.has_more and not self.is_busy and not self._is_stopped:
            self.want(MORE_ROWS)

    def follow(self, is_live: bool) -> None:
        self.is_live = is_live
        if self.listing is not None:
            self.listing.ask("follow", is_live)
        self.status_changed.emit()

    def catch_up(self) -> None:
        """Add the records that have arrived since the query ran, once."""
        if self.listing is not None:
            self.listing.ask("catch_up")

    def number(self, row: int) -> int:
        """Convert a table row index to the corresponding row number in the query results."""
        number = row - self.status.tail_rows + self.status.sorted_rows.numbers.start
        removed = self._removed
        return number + bisect_right(range(len(removed)), number, key=lambda place: removed[place] - place) if removed else number

    def numbers(self, rows: range) -> list[range]:
        """Convert a range of table rows to the ranges of their numbers."""
        first = self.number(rows.start)
        stop = self.number(rows.stop)
        gaps = self._removed[bisect_left(self._removed, first) : bisect_left(self._removed, stop)]
        return [range(before + 1, after) for before, after in pairwise([first - 1, *gaps, stop]) if before + 1 < after]

    def line(self, row: int) -> Line | None:
        """The row's content, or None until :meth:`need` has fetched it."""
        return self._rows.get(self.number(row))

    def need(self, first: int, stop: int) -> None:
        """Fetch the given row range and nearby rows. Only one request is in flight at a time, so fast scrolling does not build up
        a queue.
        """
        self._near = range(self.number(first), self.number(stop))
        if self.listing is not None and not (self._is_fetching or self.is_held) and self._missing(first, stop, MARGIN_ROWS):
            # After a jump, prefetch only a few rows, because the user is waiting for the result. During steady scrolling, prefetch more
            # rows to avoid sending a request for every frame.
            margin = MARGIN_ROWS if self._missing(first, stop, 0) else 2 * MARGIN_ROWS
            self._is_fetching = True
            apply = partial(self._apply_rows, self.status.latest.revision, self._layout)
            self.listing.ask("rows", self._missing(first, stop, margin), self._layout.fields, then=apply)

    def _missing(self, first: int, stop: int, margin: int) -> list[int]:
        near = self.numbers(range(max(0, first - margin), min(self.rowCount(), stop + margin)))
        return [number for numbers in near for number in numbers if number not in self._rows or number in self._stale]

    def _apply_rows(self, revision: int, layout: LineLayout, rows: dict[int, ShownRow]) -> None:
        self._is_fetching = False
        for number, row in rows.items():
            line = self._rows[number] = self._layout.line(row)
            self._filled.update(path for path, cell in zip(self.paths, line.cells, strict=True) if not cell.is_empty)
        was_stale = bool(self._stale)
        if revision == self.status.latest.revision and layout is self._layout:
            self._stale.difference_update(rows)
        else:
            self._stale.update(rows)
        if was_stale or self._stale:
            self._repaint()
        self.has_dead_letters |= any(row.error is not None for row in rows.values())
        if self.is_in_time_order and any(self._is_out_of_time_order(first) for number in rows for first in (number - 1, number)):
            self.is_in_time_order = False
            self.status_changed.emit()
        for number in list(islice(self._rows, max(0, len(self._rows) - CACHED_ROWS_MAX))):
            del self._rows[number]
            self._stale.discard(number)
        self.lines_arrived.emit()

    def _repaint(self) -> None:
        if self.rowCount():
            self.dataChanged.emit(self.index(0, 0), self.index(self.rowCount() - 1, len(self.paths) - 1))

    def _remove(self, numbers: Iterable[int]) -> None:
        for number in set(numbers).difference(self._removed):
            place = bisect_left(self._removed, number)
            row = number + self.status.tail_rows - place
            self.beginRemoveRows(NO_PARENT, row, row)
            self._removed.insert(place, number)
            self.endRemoveRows()

    def _is_out_of_time_order(self, number: int) -> bool:
        """Whether the timestamps of this row and the next row are out of order for the current read direction."""
        pair = self._rows.get(number), self._rows.get(number + 1)
        times = [line.row.timestamp_ms for line in pair if line is not None and line.row.timestamp_ms >= 0]
        if len(times) < len(pair) or self.listing is None or self.listing.query.sort is not None:
            return False
        return times[0] < times[1] if self.listing.query.start is Start.NEWEST else times[0] > times[1]

    def _show(self, listing: RemoteListing | None) -> None:
        if self.listing is not None:
            self.listing.close()
        self.beginResetModel()
        self.listing, self._next, self.status, self._rows = listing, None, Status(is_busy=listing is not None), {}
        self._is_fetching = self._is_stopped = self.has_dead_letters = False
        self._stale = set()
        self._removed = []
        if listing is None or listing.query.sort is None:
            self.is_in_time_order = True
        self._layout = LineLayout(self.paths, time.strftime("%Y-%m-%d "))
        if listing is not None and listing.query.topic != self._topic:
            self._topic = listing.query.topic
            self._filled = set()
            self._revealed = set()
        self.endResetModel()
        self.summaries_changed.emit()
        if listing is not None and self.is_live:
            listing.ask("follow", True)

    # --- the reader's reports ------------------------------------------------------------------

    def on_status(self, listing: RemoteListing, status: Status) -> None:
        if listing is self._next:
            self._show(listing)
        is_summarized = status.coverage != self.status.coverage or status.summaries != self.status.summaries
        if status.sorted_rows != self.status.sorted_rows:
            self.beginResetModel()
            self.status = status
            self.endResetModel()
        is_revised = status.latest.revision != self.status.latest.revision
        if (added := status.tail_rows - self.status.tail_rows) > 0:
            self.beginInsertRows(NO_PARENT, 0, added - 1)
            self.status = replace(status, rows=self.status.rows)
            self.endInsertRows()
        if status.rows > self.status.rows:
            self.beginInsertRows(NO_PARENT, self.rowCount(), self.rowCount() + status.rows - self.status.rows - 1)
            self.status = status
            self.endInsertRows()
        self.status = status
        self._remove(status.latest.removed)
        if is_revised:
            self._stale = set(self._rows)
            self._repaint()
            self.values_changed.emit()
        if is_summarized:
            self._filled.update(path for path, (counts, _) in status.summaries.items() if counts.distinct or counts.undecodable)
            self.summaries_changed.emit()
        self.status_changed.emit()

    def on_filter_error(self, listing: RemoteListing, mistake: str) -> None:
        listing.close()
        self._next, self.mistake = None, tr_message(mistake)
        self.status_changed.emit()

    def on_failure(self, listing: RemoteListing, reason: str) -> None:
        self.open(None)
        self.status = Status(is_busy=False, error=reason)
        self.status_changed.emit()

    # --- Qt ------------------------------------------------------------------------------------

    def rowCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else self.status.rows + self.status.tail_rows - len(self._removed)

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else len(self.paths)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if orientation is Qt.Orientation.Vertical or not 0 <= section < len(self.paths):
            return None
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return ": ".join(filter(None, (full_title(self.paths[section]), description(self.summary(section)))))
        return self.titles[section] if role == Qt.ItemDataRole.DisplayRole else None

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role not in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole) or (line := self.line(index.row())) is None:
            return None
        text, path = line.cells[index.column()].text, self.paths[index.column()]
        if role == Qt.ItemDataRole.DisplayRole:
            return text
        if path == TIME:
            return format_time(line.row.timestamp_ms)
        problem = tr_message(line.row.problem) if side_of(path) in (KEY, VALUE) else ""
        return plain_tip(text, problem, other_partitions_text(line.row.other_partitions) if side_of(path) == KEY else "")
