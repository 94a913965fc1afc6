"""The table model for the timeline. Filtering preserves the original row numbers."""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from math import inf
from typing import Any, Final

from PySide6.QtCore import QAbstractTableModel, QIdentityProxyModel, Qt

from kafkalab.ui.itemmodels.roles import NO_PARENT, Index, LinkRole, MonoRole, ToneRole
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import TimelineRow
from kafkalab.ui.theme.formats import format_clock, format_date

TIME, GLYPH, HEADLINE, DETAIL = range(4)
HEADERS: Final = (translatable("Time"), "", translatable("What happened"), translatable("Details and cause"))

RowTest = Callable[[TimelineRow], bool]


def row_test(text: str, scope: RowTest | None = None) -> RowTest | None:
    """Build a predicate from the filter text. A row must contain every word, except that a word prefixed with ``!`` must not appear. Return
    None if nothing is filtered out. A row must also pass ``scope``.
    """
    words = text.casefold().split()
    wanted = [word for word in words if not word.startswith("!")]
    unwanted = [word[1:] for word in words if len(word) > 1 and word.startswith("!")]
    if not wanted and not unwanted:
        return scope

    def passes(row: TimelineRow) -> bool:
        if scope is not None and not scope(row):
            return False
        said = f"{row.headline} {row.detail} {row.kind} {row.link}".casefold()
        return all(word in said for word in wanted) and not any(word in said for word in unwanted)

    return passes


class TimelineModel(QAbstractTableModel):
    """The timeline table model. When no filter is set, its row indexes match the cluster model's timeline indexes."""

    def __init__(self, rows: Sequence[TimelineRow], format_time: Callable[[float], str] = format_clock) -> None:
        super().__init__()
        self._rows = rows
        self._format_time = format_time
        self._test: RowTest | None = None
        self._numbers: list[int] = []  # indexes of the rows that match the filter, in ascending order
        self._count = len(self._rows)
        self.shown_until_ms = inf
        """When the user rewinds, rows later than this time are grayed out."""
        self._hides_details = False

    @property
    def total(self) -> int:
        """The total number of rows, including rows hidden by the filter."""
        return len(self._rows)

    def hide_details(self, hide: bool) -> None:
        """Hide or show the details that explain each event's cause."""
        self._hides_details = hide
        if self._count:
            self.dataChanged.emit(self.index(0, 0), self.index(self._count - 1, DETAIL))

    def set_rows(self, rows: Sequence[TimelineRow]) -> None:
        """Replace the rows of a model that has no filter. The selected row stays selected."""
        self.layoutAboutToBeChanged.emit()
        places = {(row.at_ms, row.headline): place for place, row in enumerate(rows)}
        before = self.persistentIndexList()
        held = [(self._rows[index.row()], index.column()) for index in before]
        self._rows = rows
        self._count = len(rows)
        self.changePersistentIndexList(before, [self.index(places.get((row.at_ms, row.headline), -1), column) for row, column in held])
        self.layoutChanged.emit()

    def set_filter(self, text: str, scope: RowTest | None = None) -> None:
        """Show only rows that pass the filter."""
        self.beginResetModel()
        self._test = row_test(text, scope)
        self._numbers = [] if self._test is None else [row.number for row in self._rows if self._test(row)]
        self._count = len(self._rows) if self._test is None else len(self._numbers)
        self.endResetModel()

    def apply(self, changes: ChangeSet) -> None:
        """Apply changes from the cluster model."""
        if Part.TIMELINE not in changes:
            return
        if self._test is None:
            self._apply_plain(changes)
        else:
            self._apply_filtered(changes)

    def _apply_plain(self, changes: ChangeSet) -> None:
        removed = min(changes.timeline_removed, self._count)
        if removed:
            self.beginRemoveRows(NO_PARENT, 0, removed - 1)
            self._count -= removed
            self.endRemoveRows()
        # A row that arrives late is inserted in time order, which shifts the newer rows down. Notify the view that those rows have changed.
        total = len(self._rows)
        if 0 <= changes.timeline_rewritten_from < self._count:
            self.dataChanged.emit(self.index(changes.timeline_rewritten_from, 0), self.index(self._count - 1, DETAIL))
        if total > self._count:
            self.beginInsertRows(NO_PARENT, self._count, total - 1)
            self._count = total
            self.endInsertRows()

    def _apply_filtered(self, changes: ChangeSet) -> None:
        assert self._test is not None
        first_number = self._rows[0].number if len(self._rows) else 0
        gone = bisect_left(self._numbers, first_number)
        if gone:
            self.beginRemoveRows(NO_PARENT, 0, gone - 1)
            del self._numbers[:gone]
            self._count -= gone
            self.endRemoveRows()
        start = len(self._rows) - changes.timeline_added
        if changes.timeline_rewritten_from >= 0:
            start = min(start, changes.timeline_rewritten_from)
        start = max(0, start)
        if start >= len(self._rows):
            return
        # Apply the filter to the updated rows again, because they may have started or stopped matching.
        kept = bisect_left(self._numbers, first_number + start)
        if kept < self._count:
            self.beginRemoveRows(NO_PARENT, kept, self._count - 1)
            del self._numbers[kept:]
            self._count = kept
            self.endRemoveRows()
        passing = [self._rows[place].number for place in range(start, len(self._rows)) if self._test(self._rows[place])]
        if passing:
            self.beginInsertRows(NO_PARENT, self._count, self._count + len(passing) - 1)
            self._numbers += passing
            self._count = len(self._numbers)
            self.endInsertRows()

    def row_at(self, row: int) -> TimelineRow | None:
        """Return the timeline entry displayed in the given table row."""
        if not 0 <= row < self._count:
            return None
        place = row if self._test is None else self._numbers[row] - self._rows[0].number
        return self._rows[place] if 0 <= place < len(self._rows) else None

    def rowCount(self, parent: Index = NO_PARENT) -> int:
        return 0 if parent.isValid() else self._count

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return len(HEADERS)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role == Qt.ItemDataRole.DisplayRole and orientation is Qt.Orientation.Horizontal:
            return tr(HEADERS[section])
        return None

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        row = self.row_at(index.row())
        if row is None:
            return None
        column, detail = index.column(), "" if self._hides_details else row.detail
        if role == Qt.ItemDataRole.DisplayRole:
            return (self._format_time(row.at_ms), row.glyph, row.headline, detail)[column]
        if role == Qt.ItemDataRole.ToolTipRole:
            return f"{format_date(row.at_ms)}  {row.headline}\n{detail}"
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return f"{format_clock(row.at_ms)}, {row.headline}, {detail}"
        if role == ToneRole:
            return Tone.OFF if row.at_ms > self.shown_until_ms else Tone.MUTED if column in (TIME, DETAIL) else row.tone
        if role == MonoRole:
            return column == TIME or (column == HEADLINE and row.is_printed)
        if role == LinkRole:
            return row.link
        return None


class RedactedTimeline(QIdentityProxyModel):
    """The timeline for export. It has no record contents, so it leaves out what programs have printed too."""

    def __init__(self, timeline: TimelineModel) -> None:
        super().__init__()
        self._timeline = timeline
        self.setSourceModel(timeline)

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        row = self._timeline.row_at(index.row())
        if row is not None and row.redacted_headline and index.column() == HEADLINE and role == Qt.ItemDataRole.DisplayRole:
            return row.redacted_headline
        return super().data(index, role)
