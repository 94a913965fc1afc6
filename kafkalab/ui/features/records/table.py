"""The table of records."""

import re
from collections.abc import Collection, Mapping
from functools import cache, lru_cache
from typing import Final

from PySide6.QtCore import QItemSelectionModel, QModelIndex, QRect, QSignalBlocker, Qt, QTimer, Signal
from PySide6.QtGui import QColor, QFont, QKeyEvent, QKeySequence, QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractItemView, QMenu

from kafkalab.records.table.columns import HEADERS, VALUE
from kafkalab.ui.features.records.lines import Cell, Line
from kafkalab.ui.features.records.model import MARGIN_ROWS, RecordsModel
from kafkalab.ui.features.records.summary_header import PADDING, WIDTH_MIN, SummaryHeader
from kafkalab.ui.itemmodels.record_columns import Run
from kafkalab.ui.itemmodels.tables import ColumnLayout
from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import ROW_HEIGHT, Theme
from kafkalab.ui.widgets.painting import metrics, text_width
from kafkalab.ui.widgets.row_table import RowTable

HOLD_MS: Final = 100
CHARACTERS_FITTED_MAX: Final = 40
HEADER_CHARACTERS_FITTED_MAX: Final = 20
"""Long keys and headers must leave room for the values."""
VALUE_WIDTH_MIN: Final = 200
RESERVED_WIDTH_MAX: Final = 110
LEAD_WIDTH: Final = 60
CHARACTER_WIDTH_MIN: Final = 3
SAVE_PAUSE_MS: Final = 400
NAME_CHARACTERS_MAX: Final = 120
_NAME: Final = re.compile(r"[A-Za-z/][\w./:-]*", re.ASCII)


@cache
def _colours(theme: Theme) -> dict[str, QColor]:
    tones = {tone: QColor(theme.tone(tone)) for tone in ("text", "muted", "accent", "warn", "error", "selection")}
    return {**tones, "match": tones["text"], "panel": QColor(theme.panel)}


@lru_cache(maxsize=2048)
def _fit(text: str, room: int, is_match: bool = False) -> str:
    if len(text) <= NAME_CHARACTERS_MAX and _NAME.fullmatch(text):
        # Names such as com.example.OrderPaid often differ only at the end.
        return metrics(_font(is_match)).elidedText(text, Qt.TextElideMode.ElideMiddle, room)
    # Measuring is slow for long text, so first cut off what cannot fit in any case.
    shown = visible(text)[: max(0, room) // CHARACTER_WIDTH_MIN + 1]
    return metrics(_font(is_match)).elidedText(shown, Qt.TextElideMode.ElideRight, room)


def _font(is_match: bool = False) -> QFont:
    return ui_font(semibold=is_match)


class RecordsTable(RowTable):
    """The records table. It paints all rows in one pass, because a delegate would need several calls from Qt into Python per cell."""

    copy_requested = Signal()
    column_menu_opening = Signal(QMenu, int)
    """Emitted so that the table's owner can add the entries for a column, which is -1 if the pointer is on none."""
    widths_chosen = Signal()

    def __init__(self, records: RecordsModel) -> None:
        header = SummaryHeader(records)
        super().__init__(records, tr("Records"), role="panel", header=header)
        self.header = header
        self._records = records
        self._empty_text = ""
        self._laid_out: object = None
        self._held: list[Line | None] = []
        self._has_missing_lines = False
        """Whether any visible rows were still loading when the table was last painted. If so, the table must be repainted when more rows
        arrive.
        """
        self._hold = QTimer(self, singleShot=True, interval=HOLD_MS)
        self._hold.timeout.connect(self._drop_held)
        records.modelReset.connect(self._drop_held)
        self.widths.fills_table = True
        self._saving = QTimer(self, singleShot=True, interval=SAVE_PAUSE_MS)
        self._saving.timeout.connect(self.widths_chosen)
        self.widths.changed_by_user.connect(self._saving.start)
        # This attribute lets Qt scroll by copying pixels, so that only newly exposed rows need to be painted.
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerItem)
        header.setSortIndicatorShown(True)
        header.setFocusProxy(None)  # type: ignore[arg-type]
        header.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        header.sectionMoved.connect(self._dragged)
        header.column_entered.connect(self._scroll_to_column)
        # Give the header its own selection model. If it shared the table's model, it would query every selected row on each repaint.
        header.setSelectionModel(QItemSelectionModel(records, self))
        records.lines_arrived.connect(self._show_lines)
        records.summaries_changed.connect(self._follow_count)
        records.rowsInserted.connect(self._keep_scroll_position)
        self.verticalScrollBar().valueChanged.connect(self._scrolled)

    def set_empty_text(self, text: str) -> None:
        """Set the text shown while there are no rows."""
        if text != self._empty_text:
            self._empty_text = text
            self.setAccessibleDescription(text)
            self.viewport().update()

    def selected_ranges(self) -> list[range]:
        """Return the selected row ranges, from top to bottom."""
        selection = self.selectionModel().selection()
        spans = {(selection.at(index).top(), selection.at(index).bottom() + 1) for index in range(selection.count())}
        return [range(*span) for span in sorted(spans)]

    def visible_rows(self) -> range:
        first = max(0, self.rowAt(0))
        return range(first, min(self._records.rowCount(), first + self.viewport().height() // ROW_HEIGHT + 2))

    def fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        # Omit the standard table menu entries. They copy the displayed text, in which keys and values may be truncated.
        self._fill_column_menu(menu.addMenu(tr("Columns")), index.column())

    def lay_out(self, widths: Mapping[str, int]) -> None:
        """Size the model's current columns. ``widths`` has those that the user has resized."""
        records = self._records
        layout = records.listing and records.listing.query.topic, records.paths, dict(widths)
        if layout != self._laid_out:
            self._laid_out = layout
            self._held = []
            columns = [
                ColumnLayout("", width=VALUE_WIDTH_MIN if path == VALUE else WIDTH_MIN, grows=path == VALUE) for path in records.paths
            ]
            self.widths.set_columns(columns, {column: widths[path] for column, path in enumerate(records.paths) if path in widths})
        self._show_summaries()
        self.widths.fit()
        self._need_visible_rows()
        self.viewport().update()

    def chosen_widths(self) -> dict[str, int]:
        return {self._records.paths[column]: width for column, width in self.widths.chosen().items()}

    def fit_to_content(self) -> None:
        super().fit_to_content()
        self.widths_chosen.emit()

    def content_width(self, rows: Collection[int], column: int) -> int:
        path = self._records.paths[column]
        if path == VALUE:
            self.widths.reserve(column, VALUE_WIDTH_MIN)
            return VALUE_WIDTH_MIN
        cells = (line.cells[column] for line in map(self._records.line, rows) if line is not None)
        limit = HEADER_CHARACTERS_FITTED_MAX if path == HEADERS else CHARACTERS_FITTED_MAX
        widths = [text_width(cell.text[:limit], _font()) for cell in cells if cell.span == 1]
        if not widths:
            return 0
        # If the table is too narrow, summaries are shortened before short cells are.
        self.widths.reserve(column, min(int(max(widths)) + 2 * PADDING + 1, RESERVED_WIDTH_MAX))
        return int(max(*widths, self.header.summary_width(column))) + 2 * PADDING + 1

    def _fill_column_menu(self, menu: QMenu, current: int) -> None:
        self.column_menu_opening.emit(menu, current)

    def _dragged(self, column: int, before: int, after: int) -> None:
        """Undo Qt's move of a section, because the model orders the columns."""
        with QSignalBlocker(self.header):
            self.header.moveSection(after, before)
        self.header.move_requested.emit(column, after)

    def _scroll_to_column(self, column: int) -> None:
        bar, left = self.horizontalScrollBar(), self.header.sectionPosition(column)
        bar.setValue(min(left, max(bar.value(), left + self.columnWidth(column) - self.viewport().width())))

    def _follow_count(self) -> None:
        # The columns keep their widths while the numbers are still changing.
        if self._records.status.coverage.is_busy:
            self.header.viewport().update()
        else:
            self._show_summaries()

    def _show_summaries(self) -> None:
        self._hide_empty_columns()
        self.measure_columns()
        self.header.viewport().update()

    def _hide_empty_columns(self) -> None:
        for column in range(self._records.columnCount()):
            if self._records.is_empty(column) != self.isColumnHidden(column):
                self.setColumnHidden(column, self._records.is_empty(column))

    def _need_visible_rows(self) -> None:
        rows = self.visible_rows()
        self._records.need(rows.start, rows.stop)

    def _show_lines(self) -> None:
        self._hide_empty_columns()
        self.measure_columns()
        if self._has_missing_lines:
            self._has_missing_lines = False
            self.viewport().update()

    def _keep_scroll_position(self, _parent: QModelIndex, first: int, last: int) -> None:
        """Keep the visible rows in place when new records are added in live tail mode."""
        bar = self.verticalScrollBar()
        if first == 0 and (bar.value() > 0 or self.selected_ranges()):
            self.updateGeometries()
            bar.setValue(bar.value() + last + 1)
            self.viewport().update()
        self._need_visible_rows()

    def _scrolled(self, value: int) -> None:
        if value and value >= self.verticalScrollBar().maximum() - MARGIN_ROWS:
            self._records.reached_end()

    def _lines(self, rows: range, *, is_whole: bool) -> list[Line | None]:
        """Return the row contents to paint. While new rows are loading, the previous contents are kept briefly. This prevents flicker when
        the user jumps or new records arrive.
        """
        lines = list(map(self._records.line, rows))
        if all(lines):
            self._held = lines
            self._hold.stop()
        else:
            self._has_missing_lines = True
            if self._held and not self._hold.isActive():
                self._hold.start()
        # Reuse the previous row contents only in a full repaint. In a partial repaint, Qt has already scrolled those rows to a new
        # position, so they would appear twice.
        return self._held if self._held and is_whole else lines

    def _drop_held(self) -> None:
        self._held = []
        self.viewport().update()

    def _paint_cell(self, painter: QPainter, cell: Cell, x: int, baseline: int, room: int) -> None:
        if len(cell.runs) > 1:
            self._paint_runs(painter, cell.runs, x, baseline, room)
            return
        text, tone = cell.runs[0]
        if text:
            shown = _fit(text, room)
            painter.setPen(_colours(applied_theme())[tone])
            painter.drawText(round(x + room - text_width(shown, _font())) if cell.is_figure else x, baseline, shown)

    def _paint_runs(self, painter: QPainter, runs: tuple[Run, ...], x: float, baseline: int, room: float) -> None:
        runs = tuple((visible(text), tone) for text, tone in runs)
        for index, (text, tone) in enumerate(runs):
            if index + 1 < len(runs) and runs[index + 1][1] == "match" and len(text) > 4:
                # Keep the search match visible even if it is preceded by a lot of text.
                spare = room - text_width(runs[index + 1][0], _font(True)) - PADDING
                if text_width(text, _font()) > spare:
                    text = metrics(_font()).elidedText(
                        text, Qt.TextElideMode.ElideLeft, LEAD_WIDTH if spare > LEAD_WIDTH else LEAD_WIDTH / 3
                    )
            font = _font(tone == "match")
            shown = _fit(text, int(room), tone == "match")
            painter.setPen(_colours(applied_theme())[tone])
            painter.setFont(font)
            painter.drawText(round(x), baseline, shown)
            if shown != text:
                break
            x, room = x + text_width(shown, font), room - text_width(shown, font)
        painter.setFont(_font())

    # --- Qt ------------------------------------------------------------------------------------

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.Copy):
            self.copy_requested.emit()
        elif event.key() == Qt.Key.Key_Escape and self.selected_ranges():
            self.selectionModel().clear()
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        rows, area, colours = self.visible_rows(), self.viewport().rect(), _colours(applied_theme())
        self._records.need(rows.start, rows.stop)
        with Painter(self.viewport()) as painter:
            painter.fillRect(event.rect(), colours["panel"])
            if not rows:
                painter.setFont(ui_font())
                painter.setPen(colours["muted"])
                painter.drawText(area.adjusted(40, 0, -40, 0), Qt.AlignmentFlag.AlignCenter | Qt.TextFlag.TextWordWrap, self._empty_text)
                return
            painter.setFont(_font())
            columns = range(self._records.columnCount())
            lefts = [self.columnViewportPosition(column) + PADDING for column in columns]
            widths = [self.columnWidth(column) for column in columns]
            selected, current = self.selected_ranges(), self.currentIndex().row() if self.hasFocus() else -1
            ascent = round((ROW_HEIGHT - metrics(_font()).height()) / 2 + metrics(_font()).ascent())
            for row, line in zip(rows, self._lines(rows, is_whole=event.rect() == area), strict=False):
                band = QRect(0, self.rowViewportPosition(row), area.width(), ROW_HEIGHT)
                if not band.intersects(event.rect()):
                    continue
                if any(row in row_range for row_range in selected):
                    painter.fillRect(band, colours["selection"])
                if row == current:
                    painter.fillRect(0, band.top(), 2, ROW_HEIGHT, colours["accent"])
                if line is None:
                    continue
                for column, cell in enumerate(line.cells):
                    if widths[column] > 2 * PADDING:
                        room = sum(widths[column : column + cell.span]) - 2 * PADDING
                        self._paint_cell(painter, cell, lefts[column], band.top() + ascent, room)
