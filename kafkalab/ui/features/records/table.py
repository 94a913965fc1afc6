"""The table of records."""

from collections.abc import Collection
from functools import cache
from typing import Final

from PySide6.QtCore import QItemSelectionModel, QModelIndex, QRect, Qt, QTimer, Signal
from PySide6.QtGui import QColor, QFontMetricsF, QKeyEvent, QKeySequence, QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractItemView, QMenu

from kafkalab.ui.features.records.model import COLUMNS, FIGURES, HEADERS, MARGIN_ROWS, VALUE, Line, RecordsModel, Run
from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import ROW_HEIGHT, Theme
from kafkalab.ui.widgets.row_table import RowTable

PADDING: Final = 8
HOLD_MS: Final = 100
CHARACTERS_FITTED_MAX: Final = 40
HEADER_CHARACTERS_FITTED_MAX: Final = 20
"""Long keys and headers must leave room for the values."""


@cache
def _colours(theme: Theme) -> dict[str, QColor]:
    tones = {tone: QColor(theme.tone(tone)) for tone in ("text", "muted", "accent", "warn", "error", "selection")}
    return {**tones, "match": tones["text"], "panel": QColor(theme.panel)}


class RecordsTable(RowTable):
    """The records table. It paints all rows in one pass, because a delegate would need several calls from Qt into Python per cell."""

    copy_requested = Signal()

    def __init__(self, records: RecordsModel) -> None:
        super().__init__(records, tr("Records"), role="panel")
        self._records = records
        self._empty_text = self._fitted_topic = ""
        self._held: list[Line | None] = []
        self._has_missing_lines = False
        """Whether any visible rows were still loading when the table was last painted. If so, the table must be repainted when more rows
        arrive.
        """
        self._hold = QTimer(self, singleShot=True, interval=HOLD_MS)
        self._hold.timeout.connect(self._drop_held)
        records.modelReset.connect(self._drop_held)
        self._metrics = QFontMetricsF(mono_font())
        self._advance = self._metrics.horizontalAdvance("0")
        # This attribute lets Qt scroll by copying pixels, so that only newly exposed rows need to be painted.
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerItem)
        header = self.horizontalHeader()
        header.setSortIndicatorShown(True)
        # Give the header its own selection model. If it shared the table's model, it would query every selected row on each repaint.
        header.setSelectionModel(QItemSelectionModel(records, self))
        records.lines_arrived.connect(self._show_lines)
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

    def content_width(self, rows: Collection[int], column: int) -> int:
        texts = ("".join(text for text, _ in line.cells[column]) for line in map(self._records.line, rows) if line is not None)
        limit = HEADER_CHARACTERS_FITTED_MAX if column == HEADERS else None if column == VALUE else CHARACTERS_FITTED_MAX
        return max((int(self._width(text[:limit])) + 2 * PADDING + 1 for text in texts), default=0)

    def _show_lines(self) -> None:
        listing = self._records.listing
        if listing is not None and listing.query.topic != self._fitted_topic:
            self._fitted_topic = listing.query.topic
            self.widths.forget_content()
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
        rows = self.visible_rows()
        self._records.need(rows.start, rows.stop)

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

    def _width(self, text: str) -> float:
        return len(text) * self._advance if text.isascii() else self._metrics.horizontalAdvance(text)

    def _fit(self, text: str, room: float) -> str:
        text, count = visible(text), max(0, int(room / self._advance))
        if not text.isascii():
            return self._metrics.elidedText(text[: 2 * count + 1], Qt.TextElideMode.ElideRight, room)
        return text if len(text) <= count else text[: count - 1] + "…" if count else ""

    def _paint_runs(self, painter: QPainter, runs: tuple[Run, ...], x: float, baseline: int, room: float) -> None:
        runs = tuple((visible(text), tone) for text, tone in runs)
        for index, (text, tone) in enumerate(runs):
            if index + 1 < len(runs) and runs[index + 1][1] == "match" and len(text) > 4:
                # Keep the search match visible even if it is preceded by a lot of text.
                spare = room - self._width(runs[index + 1][0]) - self._advance
                if self._width(text) > spare:
                    text = self._metrics.elidedText(
                        text, Qt.TextElideMode.ElideLeft, (8.5 if spare > 9 * self._advance else 2.5) * self._advance
                    )
            shown = self._fit(text, room)
            painter.setPen(_colours(applied_theme())[tone])
            painter.setFont(mono_font(bold=tone == "match"))
            painter.drawText(round(x), baseline, shown)
            if shown != text:
                break
            x, room = x + self._width(shown), room - self._width(shown)
        painter.setFont(mono_font())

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
            painter.setFont(mono_font())
            columns = [
                (column, self.columnViewportPosition(column) + PADDING, self.columnWidth(column) - 2 * PADDING)
                for column in range(len(COLUMNS))
            ]
            selected, current = self.selected_ranges(), self.currentIndex().row() if self.hasFocus() else -1
            ascent = round((ROW_HEIGHT - self._metrics.height()) / 2 + self._metrics.ascent())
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
                baseline = band.top() + ascent
                for column, x, room in columns:
                    runs = line.cells[column]
                    if len(runs) > 1 and room > 0:
                        self._paint_runs(painter, runs, x, baseline, room)
                    elif room > 0:
                        shown = self._fit(runs[0][0], room)
                        painter.setPen(colours[runs[0][1]])
                        painter.drawText(round(x + room - self._width(shown)) if column in FIGURES else x, baseline, shown)
