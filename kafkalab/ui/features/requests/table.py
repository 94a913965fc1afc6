"""Shows requests as a list or as a sequence diagram. The view scrolls to new requests automatically until the user navigates away from the
end.
"""

from collections.abc import Collection
from functools import partial
from math import ceil
from typing import Final

from PySide6.QtCore import QEvent, QItemSelectionModel, QModelIndex, QPoint, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QCursor, QGuiApplication, QKeyEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QMenu

from kafkalab.analysis.requests.row import Row
from kafkalab.ui.features.requests.lanes import LINE_HEIGHT, LaneHeads, MessageLine, lines_of_page
from kafkalab.ui.features.requests.model import ANSWERED, ASKED, CLIENT, COLUMNS, FIGURES, LATENCY, TIME, RequestsModel
from kafkalab.ui.itemmodels.roles import Index
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.request_listing import including, latest, place_of
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.painting import LEFT, RIGHT, colour, draw_name, draw_text, text_width
from kafkalab.ui.widgets.row_table import RowTable
from kafkalab.ui.widgets.table_menu import copy_rows

PADDING: Final = 8
_LONG_LATENCY: Final = "30,000.0"


class RequestsTable(RowTable):
    """The request table, which paints all rows in one pass.

    In sequence diagram mode, a request and its response are drawn on separate lines, possibly with other messages between them. A row
    therefore needs two lines on average.
    """

    chosen = Signal()
    """Emitted when another row is selected or the selected row is updated."""
    moved = Signal()

    def __init__(self, requests: RequestsModel) -> None:
        self.lanes = LaneHeads(requests.wording)
        self.has_lanes = False
        self.selected: Row | None = None
        self._requests = requests
        self._empty_text = ""
        self._lines: list[MessageLine] = []
        self._follows = True
        self._is_placing = self._is_pointed_at = False
        super().__init__(requests, tr("Requests"), role="panel")
        requests.setParent(self)
        self.lanes.hide()
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerItem)
        # Always show the scroll bar. Otherwise, the columns would resize when the scroll bar appears.
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        header = self.horizontalHeader()
        header.setSectionsClickable(False)
        header.setSelectionModel(QItemSelectionModel(requests, self))
        self.selectionModel().selectionChanged.connect(self._selected_by_user)
        self.verticalScrollBar().valueChanged.connect(self._scrolled)

    def content_width(self, rows: Collection[int], column: int) -> int:
        width = super().content_width(rows, column)
        # Columns are measured only once a second, which is too late for the latency of a new row.
        return max(width, ceil(text_width(_LONG_LATENCY, mono_font())) + 2 * PADDING) if column == LATENCY else width

    def measure_columns(self) -> None:
        super().measure_columns()
        visible = self._visible()
        failed = (row for row in self._requests.rows[visible.start : visible.stop] if row.error)
        self.widths.reserve(ANSWERED, max(map(self._error_width, failed), default=0))

    def _error_width(self, row: Row) -> int:
        """Return the width in which a response is elided only after the name of its error."""
        mark, name, _ = self._requests.wording.of(row).answered.partition(row.error)
        return ceil(text_width(f"{mark}{name} …", ui_font())) + 2 * PADDING if name else 0

    def set_empty_text(self, text: str) -> None:
        """Set the text shown while there are no rows."""
        if text != self._empty_text:
            self._empty_text = text
            self.setAccessibleDescription(text)
            self.viewport().update()

    def show_lanes(self, has_lanes: bool) -> None:
        """Switch between the list and the sequence diagram."""
        self.has_lanes, follows = has_lanes, self._follows
        self.lanes.setVisible(has_lanes)
        self.horizontalHeader().setVisible(not has_lanes)
        self.verticalHeader().setDefaultSectionSize(2 * LINE_HEIGHT if has_lanes else ROW_HEIGHT)
        self._follows = follows
        self._show(self._requests.rows, self._default_top_row(self._requests.rows))

    # --- rows that come and go -------------------------------------------------------------------

    @property
    def rows_below(self) -> int:
        """The number of rows below the visible area. These rows hold newer requests."""
        return self.verticalScrollBar().maximum() - self.verticalScrollBar().value()

    def begin(self, rows: list[Row], *, at_top: bool = False) -> None:
        """Show the results of a new filter. The selection is kept if the selected row is among the results."""
        self.lanes.lanes = []
        if self.selected is not None and place_of(self.selected, rows) < 0:
            self._choose(None)
        self._follows = not at_top
        is_on_first_page = self.selected is None or place_of(self.selected, rows) < self._rows_per_page()
        self._show(rows, 0 if at_top and is_on_first_page else self._default_top_row(rows))

    def go_on(self, rows: list[Row], all_rows: list[Row]) -> None:
        """Update the current list without moving the rows that the user is reading or hovering over."""
        old, visible = self._requests.rows, self._visible()
        if not visible or (self._follows and self.selected is None and not self._is_pointed_at):
            self._show(rows, len(rows) if self._follows else 0)
            return
        pointed = self.indexAt(self.viewport().mapFromGlobal(QCursor.pos())).row() if self._is_pointed_at else -1
        anchor = next(place for place in (pointed, self.currentIndex().row(), visible.start) if place in visible)
        read = [*old[visible.start : visible.stop], *filter(None, [self.selected])]
        rows = including(rows, [latest(row, all_rows) for row in read])
        self._show(rows, place_of(old[anchor], rows) - (anchor - visible.start))

    def release_hidden_rows(self) -> None:
        """Release all rows except those in the viewport and the selected row, to save memory while the list is hidden."""
        visible = self._visible()
        first = self._requests.rows[visible.start : visible.stop]
        rows = including(first, list(filter(None, [self.selected])))
        self._show(rows, place_of(first[0], rows) if first else 0)

    def show_newest(self) -> None:
        """Clear the selection, scroll to the newest request, and keep scrolling as more requests arrive."""
        self._choose(None)
        self._follows = True
        self._show(self._requests.rows, len(self._requests.rows))

    def _default_top_row(self, rows: list[Row]) -> int:
        """Return the index of the row to show at the top of the view. The result centers the selected row, or keeps the newest row visible
        if nothing is selected.
        """
        return len(rows) if self.selected is None else place_of(self.selected, rows) - self._rows_per_page() // 2

    def _show(self, rows: list[Row], top: int) -> None:
        self._is_placing, scrolls = True, self.hasAutoScroll()
        self.setAutoScroll(False)
        column = max(0, self.currentIndex().column())
        self._requests.set_rows(rows)
        place = -1 if self.selected is None else place_of(self.selected, rows)
        if place < 0:
            self.selectionModel().clear()
        elif place != self.currentIndex().row() or not self.selectionModel().hasSelection():
            flags = QItemSelectionModel.SelectionFlag
            self.selectionModel().setCurrentIndex(self._requests.index(place, column), flags.ClearAndSelect | flags.Rows)
        self.updateGeometries()
        self.verticalScrollBar().setValue(top)
        self.setAutoScroll(scrolls)
        self._is_placing = False
        self._choose(rows[place] if place >= 0 else None)
        self.viewport().update()
        self.moved.emit()

    def _choose(self, row: Row | None) -> None:
        if row is not self.selected:
            self.selected = row
            self.chosen.emit()

    def _selected_by_user(self) -> None:
        if not self._is_placing:
            chosen = self.selectionModel().selection()
            self._choose(self._requests.rows[chosen.at(0).top()] if chosen.count() else None)
            self.viewport().update()

    def _scrolled(self) -> None:
        if not self._is_placing:
            self._follows = not self.rows_below
            self.viewport().update()
            self.moved.emit()

    def _rows_per_page(self) -> int:
        return max(1, self.viewport().height() // self.verticalHeader().defaultSectionSize())

    def _visible(self) -> range:
        top = self.verticalScrollBar().value()
        return range(top, min(len(self._requests.rows), top + self._rows_per_page() + 1))

    # --- Qt --------------------------------------------------------------------------------------

    def fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        # Omit the standard context menu actions for tables. Those actions read every row, and the rows in this table keep changing.
        if index.isValid():
            menu.addAction(tr("Copy row"), partial(copy_rows, self))
            if not self.has_lanes:
                menu.addAction(tr("Copy cell"), partial(QGuiApplication.clipboard().setText, index.data()))
        if not self.has_lanes:
            self._fill_column_menu(menu.addMenu(tr("Columns")), index.column())

    def indexAt(self, position: QPoint) -> QModelIndex:
        if not self.has_lanes:
            return super().indexAt(position)
        number = position.y() // LINE_HEIGHT
        line = self._lines[number] if 0 <= number < len(self._lines) else None
        return QModelIndex() if line is None else self._requests.index(line.place, ANSWERED if line.is_answer else ASKED)

    def visualRect(self, index: Index) -> QRect:
        numbers = [number for number, line in enumerate(self._lines) if line.place == index.row()] if self.has_lanes else []
        if not numbers:
            return super().visualRect(index)
        return QRect(0, numbers[-1 if index.column() == ANSWERED else 0] * LINE_HEIGHT, self.viewport().width(), LINE_HEIGHT)

    def scrollTo(self, index: Index, hint: QAbstractItemView.ScrollHint = QAbstractItemView.ScrollHint.EnsureVisible) -> None:
        if not self.has_lanes or all(line.place != index.row() for line in self._lines):
            super().scrollTo(index, hint)

    def updateGeometries(self) -> None:
        super().updateGeometries()
        self._align_top()

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        super().scrollContentsBy(dx, dy)
        self._align_top()

    def _align_top(self) -> None:
        """Align the first visible row with the top edge. By default, Qt aligns the last row with the bottom edge when the list is scrolled
        to the end. That would shift all rows whenever a new row arrives.
        """
        self.verticalHeader().setOffsetToSectionPosition(self.verticalScrollBar().value())

    def viewportEvent(self, event: QEvent) -> bool:
        if event.type() in (QEvent.Type.Enter, QEvent.Type.Leave):
            self._is_pointed_at = event.type() == QEvent.Type.Enter
        return super().viewportEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        follows, was_at_end = self._follows, not self.rows_below
        super().resizeEvent(event)
        self._follows = follows
        if follows and was_at_end and self.selected is None:
            self.scrollToBottom()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        visible = self._visible()
        if event.key() == Qt.Key.Key_Escape and (self.selected is not None or self.rows_below):
            self.show_newest()
        elif event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and self.selected is None and visible:
            self.select_newest_in_view()
        elif event.key() in (Qt.Key.Key_Home, Qt.Key.Key_End) and visible:
            self.selectRow(0 if event.key() == Qt.Key.Key_Home else len(self._requests.rows) - 1)
        else:
            super().keyPressEvent(event)

    def select_newest_in_view(self) -> None:
        """Select the newest visible row, as the starting point for keyboard navigation."""
        if visible := self._visible()[: self._rows_per_page()]:
            self.selectRow(visible[-1])

    def paintEvent(self, event: QPaintEvent) -> None:
        rows, area, theme = self._requests.rows, self.viewport().rect(), applied_theme()
        selected = -1 if self.selected is None else self.currentIndex().row()
        with Painter(self.viewport()) as painter:
            painter.fillRect(area, colour(theme.panel))
            if not rows:
                self._lines = []
                painter.setFont(ui_font())
                painter.setPen(colour(theme.muted))
                painter.drawText(area.adjusted(40, 0, -40, 0), Qt.AlignmentFlag.AlignCenter | Qt.TextFlag.TextWordWrap, self._empty_text)
            elif self.has_lanes:
                top, count = self._visible().start, max(2, area.height() // LINE_HEIGHT)
                self._lines = lines_of_page(rows, top, count, is_last=not self.rows_below, selected=selected)
                self.lanes.draw(painter, QRectF(area), rows, self._lines, selected)
            else:
                self._paint_list(painter, selected)

    def _paint_list(self, painter: QPainter, selected: int) -> None:
        theme, width = applied_theme(), self.viewport().width()
        columns = [
            (column, self.columnViewportPosition(column) + PADDING, self.columnWidth(column) - 2 * PADDING)
            for column in range(len(COLUMNS))
        ]
        for place in self._visible():
            row, top = self._requests.rows[place], self.rowViewportPosition(place)
            if place == selected:
                painter.fillRect(0, top, width, ROW_HEIGHT, colour(theme.selection))
                if self.hasFocus():
                    painter.fillRect(0, top, 2, ROW_HEIGHT, colour(theme.accent))
            texts, tone = self._requests.texts(row), self._requests.wording.of(row).tone
            plain = Tone.MUTED if row.is_idle or not row.api else Tone.TEXT
            for column, x, room in columns:
                if room > 0 and texts[column]:
                    ink = theme.tone(tone if column == ANSWERED else Tone.MUTED if column == TIME else plain)
                    font, align = mono_font() if column in FIGURES else ui_font(), RIGHT if column == LATENCY else LEFT
                    (draw_name if column == CLIENT else draw_text)(
                        painter, QRectF(x, top, room, ROW_HEIGHT), texts[column], font, ink, align
                    )
