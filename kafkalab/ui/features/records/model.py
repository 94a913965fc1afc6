"""The table model for a record listing. It keeps cell text only for the rows near the viewport."""

import time
from bisect import bisect_left, bisect_right
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from itertools import islice, pairwise
from typing import Any, Final, NamedTuple

from PySide6.QtCore import QAbstractTableModel, QObject, Qt, Signal

from kafkalab.records.reading.query import RecordQuery, Start, Status
from kafkalab.records.reading.shown import ShownCell, ShownRow
from kafkalab.records.record import TransactionStatus
from kafkalab.records.times import format_time
from kafkalab.ui.bridge.record_reader import RecordReader, RemoteListing
from kafkalab.ui.features.records.wording import WORDS_BY_STATUS, other_partitions_text, plain_tip
from kafkalab.ui.itemmodels.roles import NO_PARENT, Index
from kafkalab.ui.itemmodels.tables import ColumnLayout
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count

PARTITION, OFFSET, TIME, KEY, VALUE, HEADERS, SIZE = range(7)
COLUMNS: Final = (
    ColumnLayout(translatable("Partition"), width=72),
    ColumnLayout(translatable("Offset"), width=84),
    ColumnLayout(translatable("Time"), width=104),
    ColumnLayout(translatable("Key"), width=120),
    ColumnLayout(translatable("Value"), width=200, stretches=True),
    ColumnLayout(translatable("Headers"), width=110),
    ColumnLayout(translatable("Size"), width=70),
)
FIGURES: Final = (PARTITION, OFFSET, SIZE)
FIRST_ROWS: Final = 200
MORE_ROWS: Final = 1000
ALL_ROWS: Final = 1 << 40
CACHED_ROWS_MAX: Final = 4000
MARGIN_ROWS: Final = 30

Run = tuple[str, str]
"""A piece of a cell's text, as a (text, color) pair. The color is the name of a theme color, or "match" to highlight a search result."""


class Line(NamedTuple):
    row: ShownRow
    cells: tuple[tuple[Run, ...], ...]


class RecordsModel(QAbstractTableModel):
    """The records table model. It keeps showing the results of the last valid query until a new query is accepted."""

    status_changed = Signal()
    lines_arrived = Signal()
    values_changed = Signal()
    """Emitted when listed keys have received new values."""

    def __init__(self, reader: RecordReader, parent: QObject | None = None) -> None:
        super().__init__(parent)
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
        self._rows: dict[int, ShownRow | Line] = {}
        self._stale: set[int] = set()
        """The cached rows that may have changed. They are shown until they have been fetched again."""
        self._removed: list[int] = []
        """The numbers of the removed rows, in order."""
        self._is_fetching = self._is_stopped = False
        self._today = ""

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
        if query is None or old is None or replace(query, filter=old.filter) != old:
            self._show(None)
        if query is not None and not self._reader.is_closed:
            self._next = self._reader.open(query, MORE_ROWS if query.filter or query.is_latest else FIRST_ROWS, self)
        self.status_changed.emit()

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
        number = row - self.status.tail_rows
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
        number = self.number(row)
        found = self._rows.get(number)
        if isinstance(found, ShownRow):
            found = self._rows[number] = self._line(found)
        return found

    def need(self, first: int, stop: int) -> None:
        """Fetch the given row range and nearby rows. Only one request is in flight at a time, so fast scrolling does not build up
        a queue.
        """
        if self.listing is not None and not self._is_fetching and self._missing(first, stop, MARGIN_ROWS):
            # After a jump, prefetch only a few rows, because the user is waiting for the result. During steady scrolling, prefetch more
            # rows to avoid sending a request for every frame.
            margin = MARGIN_ROWS if self._missing(first, stop, 0) else 2 * MARGIN_ROWS
            self._is_fetching = True
            self.listing.ask("rows", self._missing(first, stop, margin), then=partial(self._apply_rows, self.status.latest.revision))

    def _missing(self, first: int, stop: int, margin: int) -> list[int]:
        near = self.numbers(range(max(0, first - margin), min(self.rowCount(), stop + margin)))
        return [number for numbers in near for number in numbers if number not in self._rows or number in self._stale]

    def _apply_rows(self, revision: int, rows: dict[int, ShownRow]) -> None:
        self._is_fetching = False
        self._rows.update(rows)
        was_stale = bool(self._stale)
        if revision == self.status.latest.revision:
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
            self.dataChanged.emit(self.index(0, 0), self.index(self.rowCount() - 1, len(COLUMNS) - 1))

    def _remove(self, numbers: Iterable[int]) -> None:
        for number in set(numbers).difference(self._removed):
            place = bisect_left(self._removed, number)
            row = number + self.status.tail_rows - place
            self.beginRemoveRows(NO_PARENT, row, row)
            self._removed.insert(place, number)
            self.endRemoveRows()

    def _is_out_of_time_order(self, number: int) -> bool:
        """Whether the timestamps of this row and the next row are out of order for the current read direction."""
        pair = [cached.row if isinstance(cached, Line) else cached for cached in (self._rows.get(number), self._rows.get(number + 1))]
        times = [row.timestamp_ms for row in pair if row is not None and row.timestamp_ms >= 0]
        if len(times) < len(pair) or self.listing is None:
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
        self.is_in_time_order = True
        self._today = time.strftime("%Y-%m-%d ")
        self.endResetModel()
        if listing is not None and self.is_live:
            listing.ask("follow", True)

    def _line(self, row: ShownRow) -> Line:
        is_dim = row.transaction_status in (TransactionStatus.ABORTED, TransactionStatus.CONTROL)
        tone = "muted" if is_dim else "text"
        value = _runs(row.value, tone)
        if row.transaction_status > TransactionStatus.COMMITTED:
            transaction_status = WORDS_BY_STATUS[row.transaction_status]
            value = ((f"{transaction_status.glyph} {tr(transaction_status.word)}  ", transaction_status.tone), *value)
        elif row.problem:
            value = (("▲ ", "warn"), *value)
        when = UNKNOWN if row.timestamp_ms < 0 else format_time(row.timestamp_ms).removeprefix(self._today)
        place = ((str(row.partition), tone),), ((format_count(row.offset), tone),), ((when, "muted"),)
        headers = _runs(row.headers, "muted")
        if row.error and not row.headers.match:
            headers = ((f"✕ {row.error}  ", "error"), *headers)
        key = _runs(row.key, tone)
        if row.other_partitions:
            key = (("▲ ", "warn"), *key)
        return Line(row, (*place, key, value, headers, ((format_bytes(row.size_bytes), tone),)))

    # --- the reader's reports ------------------------------------------------------------------

    def on_status(self, listing: RemoteListing, status: Status) -> None:
        if listing is self._next:
            self._show(listing)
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

    def columns(self) -> tuple[ColumnLayout, ...]:
        """The column definitions."""
        return COLUMNS

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else len(COLUMNS)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if orientation is Qt.Orientation.Vertical:
            return None
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return Qt.AlignmentFlag.AlignVCenter | (Qt.AlignmentFlag.AlignRight if section in FIGURES else Qt.AlignmentFlag.AlignLeft)
        return tr(COLUMNS[section].header) if role == Qt.ItemDataRole.DisplayRole else None

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role not in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole) or (line := self.line(index.row())) is None:
            return None
        text = "".join(text for text, _ in line.cells[index.column()])
        if role == Qt.ItemDataRole.DisplayRole:
            return text
        if index.column() == TIME:
            return format_time(line.row.timestamp_ms)
        problem = tr_message(line.row.problem) if index.column() in (KEY, VALUE) else ""
        return plain_tip(text, problem, other_partitions_text(line.row.other_partitions) if index.column() == KEY else "")


def _runs(cell: ShownCell | None, tone: str) -> tuple[Run, ...]:
    if cell is None:
        return (("∅ null", "muted"),)
    return ((cell.before, "muted"), (cell.match, "match"), (cell.after, "muted")) if cell.match else ((cell.before, tone),)
