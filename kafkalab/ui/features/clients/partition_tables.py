"""The tables of the partitions that an application reads and writes."""

from collections.abc import Callable, Hashable, Sequence
from functools import partial
from heapq import nlargest
from typing import Any, Final

from PySide6.QtCore import QModelIndex, QRectF
from PySide6.QtGui import QPainter, QResizeEvent
from PySide6.QtWidgets import QHeaderView, QMenu, QStyleOptionViewItem

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.clients.partitions import ReadRow, WriteRow
from kafkalab.ui.itemmodels.roles import Index
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.lag_trend import signed
from kafkalab.ui.model.state.groups import offset_lag_words
from kafkalab.ui.shell.changes.parts import PlainTable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.theme.formats import UNKNOWN, format_count, format_date, format_offset
from kafkalab.ui.theme.painter import TextDelegate
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.actions import disable_item
from kafkalab.ui.widgets.painting import rounded

BAR_SCALE_MIN: Final = 10
ROWS_MEASURED_MAX: Final = 3


class _Bar(TextDelegate):
    """Draws a row's amount as a bar, relative to the largest amount in the table."""

    def __init__(self, table: PartitionTable[Any]) -> None:
        super().__init__(table)
        self._table = table

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        self._table.itemDelegate().paint(painter, option, index)
        theme = applied_theme()
        bar = QRectF(option.rect).adjusted(8, 8, -8, -8)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        rounded(painter, bar, 4, theme.bg, None)
        if (fraction := self.fraction(index.row())) > 0:
            bar.setWidth(max(bar.width() * fraction, 4))
            rounded(painter, bar, 4, theme.tone(self._table.tone), None)
        painter.restore()

    def fraction(self, row_number: int) -> float:
        amounts: list[int] = [row.amount for row in self._table.shown_rows()]
        return amounts[row_number] / max(BAR_SCALE_MIN, *amounts)


class _ShareBar(_Bar):
    """Draws a partition's share of the records."""

    def fraction(self, row_number: int) -> float:
        row: WriteRow = self._table.shown_rows()[row_number]
        return row.share


def _offset_column(header: str, offset: Callable[[ReadRow], int], **options: Any) -> Column[ReadRow]:
    return Column(header, lambda row: format_offset(offset(row)), offset, mono=True, width=76, **options)


def _commit_time(row: ReadRow) -> str:
    return format_date(row.place.commit_ms) if row.place and row.place.commit_ms > 0 else ""


_LAG: Final = _offset_column(
    translatable("Lag"),
    lambda row: row.amount,
    detail=lambda row: offset_lag_words([row.place] if row.place else []),
    is_optional=True,
)
_NEW_LAG: Final = _offset_column(translatable("New lag"), lambda row: row.amount, is_optional=True)
_BAR: Final = Column[ReadRow]("", lambda _: "", width=80, delegate=_Bar, is_optional=True)
_INSTANCE: Final = Column[ReadRow](
    translatable("Instance"), lambda row: row.instance or UNKNOWN, tone=lambda _: Tone.MUTED, width=90, is_optional=True
)
_COMMITTED: Final = _offset_column(translatable("Committed"), lambda row: row.committed, term="commit", is_optional=True)
_START_OFFSET: Final = _offset_column(translatable("Start offset"), lambda row: row.committed, is_optional=True)
_RESET_TO: Final = _offset_column(translatable("Reset to"), lambda row: row.reset_to, tone=lambda _: Tone.ACCENT, is_optional=True)
_SHIFT: Final = Column[ReadRow](
    translatable("Shift"), lambda row: signed(row.shift) if row.shift else "", lambda row: row.shift, mono=True, width=64, is_optional=True
)
_FETCHED: Final = _offset_column(translatable("Fetched"), lambda row: row.fetched, is_optional=True)
_LOG_START: Final = _offset_column(translatable("Log start"), lambda row: row.start, is_optional=True)
_OFFSET_LAG: Final = _offset_column(translatable("Offset lag"), lambda row: row.offset_lag, is_optional=True)
_READ_COLUMNS: Final[tuple[Column[ReadRow], ...]] = (
    Column(
        translatable("Partition"),
        lambda row: f"{row.partition} · {row.group}" if row.names_group else str(row.partition),
        lambda row: row.partition,
        name=True,
        detail=lambda row: row.group,
        width=150,
        stretches=True,
    ),
    *(_LAG, _BAR, _INSTANCE, _COMMITTED, _START_OFFSET, _RESET_TO, _SHIFT, _FETCHED, _LOG_START),
    _offset_column(translatable("Log end"), lambda row: row.end),
    _OFFSET_LAG,
    Column[ReadRow](translatable("Member"), lambda row: row.place.member_id if row.place else "", hidden=True),
    Column[ReadRow](translatable("Committed at"), _commit_time, hidden=True),
    _offset_column(translatable("Behind (ms)"), lambda row: round(row.place.lag_ms) if row.place else -1, hidden=True),
    _NEW_LAG,
)
WRITE_COLUMNS: Final[tuple[Column[WriteRow], ...]] = (
    Column(translatable("Partition"), lambda row: str(row.partition), lambda row: row.partition, name=True, width=150, stretches=True),
    Column(translatable("Leader"), lambda row: row.leader, tone=lambda _: Tone.MUTED, width=90),
    Column(translatable("Records"), lambda row: format_count(row.amount), lambda row: row.amount, mono=True, width=84),
    Column(translatable("Share"), lambda row: f"{row.share:.0%}", lambda row: row.share, mono=True, width=70),
    Column("", lambda _: "", width=120, delegate=_ShareBar),
)


class PartitionTable[Row](PlainTable[Row]):
    """A table of partitions. A double click opens a partition's records."""

    def __init__(self, context: WindowContext, name: str, columns: Sequence[Column[Row]], key: Callable[[Row], Hashable]) -> None:
        super().__init__(name, columns, key)
        self.tone = Tone.ACCENT
        # Shorten long partition names rather than push the numbers out of the card.
        self.horizontalHeader().setStretchLastSection(False)
        self.activated.connect(lambda index: show_records(context, *self.shown.rows[index.row()].partition))


class ReadsTable(PartitionTable[ReadRow]):
    """Shows how far each partition has been read, or where a reset would move its offset."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context, tr("Partitions"), _READ_COLUMNS, lambda row: (row.partition, row.group))
        self._context = context
        self._relevant: dict[Column[ReadRow], bool] = {}
        self._fitting: dict[Column[ReadRow], bool] = {}
        self.menu_opening.connect(self._add_row_actions)

    def show_rows(self, rows: Sequence[ReadRow], *, is_share_group: bool, is_resetting: bool) -> None:
        """Replace the rows, and show the columns that say something about them."""
        self.source.set_rows(rows)
        self._relevant = {
            _LAG: not is_resetting,
            _NEW_LAG: is_resetting,
            _BAR: not is_resetting,
            _INSTANCE: not is_resetting and any(row.instance for row in rows),
            _COMMITTED: not is_share_group,
            _START_OFFSET: is_share_group,
            _RESET_TO: is_resetting,
            _SHIFT: is_resetting,
            _FETCHED: not is_resetting and any(row.fetched >= 0 for row in rows),
            _LOG_START: is_resetting or any(row.start > 0 for row in rows),
            _OFFSET_LAG: not is_resetting and any(row.amount < 0 <= row.offset_lag for row in rows),
        }
        self._choose_columns()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self._relevant:
            self._choose_columns()

    def _choose_columns(self) -> None:
        """Leave out the least important columns rather than shorten the partitions' names."""
        fitting = dict(self._relevant)
        header = self.horizontalHeader()
        rows = self.shown.rows
        longest = nlargest(ROWS_MEASURED_MAX, range(len(rows)), key=lambda place: len(rows[place].partition.topic))
        widths = {
            column: max(header.sectionSizeFromContents(place).width(), self.content_width(longest, place) or column.width or 0)
            for place, column in enumerate(_READ_COLUMNS)
            if fitting.get(column, not column.hidden)
        }
        for column in (_BAR, _INSTANCE, _LOG_START, _FETCHED):
            if sum(widths.values()) > self.width() - self.verticalScrollBar().sizeHint().width():
                widths.pop(column, None)
                fitting[column] = False
        # Until this changes, the user's choices in the Columns menu apply.
        if fitting != self._fitting:
            self._fitting = fitting
            # A preview is as wide as the page, where stretched names would be far from their numbers.
            with self.widths.adjusting():
                # Qt postpones the collapse of hidden columns, and drops it if no column stretches by then.
                header.resizeSections()
                header.setSectionResizeMode(0, QHeaderView.ResizeMode.Interactive if fitting[_RESET_TO] else QHeaderView.ResizeMode.Stretch)
            self.show_optional_columns(lambda column: fitting[column])

    def _add_row_actions(self, menu: QMenu, index: QModelIndex) -> None:
        context = self._context
        row: ReadRow = self.shown.rows[index.row()]
        offset = next((offset for offset in (row.reset_to, row.committed, row.fetched) if offset >= 0), row.start)
        menu.addAction(tr("Show records from here"), partial(show_records, context, *row.partition, max(row.start, min(offset, row.end))))
        group = context.cluster.groups.get(row.group)
        if group and not group.members and (place := group.partitions.get(row.partition)):
            deletion = call("set_offsets", row.group, {str(row.partition): None})
            undo = call("set_offsets", row.group, {str(row.partition): (place.committed, place.metadata)})
            item = menu.addAction(tr("Delete this offset"), lambda: context.undo.do(deletion, undo))
            disable_item(menu, item, context.gateway.why_not())
