"""The view of programs' output: the messages as plain text, with columns on both sides, folds and links."""

from collections.abc import Callable, Iterator
from typing import Final

from PySide6.QtCore import QEvent, QRectF, Qt, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QGuiApplication,
    QHelpEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QResizeEvent,
    QTextBlock,
    QWheelEvent,
)
from PySide6.QtWidgets import QMenu, QWidget

from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.ui.features.clients.output_columns import OutputColumns
from kafkalab.ui.features.clients.output_text import ROW_SPACING, OutputText, utf16_length
from kafkalab.ui.language import tr
from kafkalab.ui.model.listings.output_entries import lowered
from kafkalab.ui.model.listings.service_output import ShownRow
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.basic import PRESS_KEYS
from kafkalab.ui.widgets.painting import colour

MATCH_ALPHA: Final = 56
HIGHLIGHTS_MAX: Final = 50
"""How many matches are highlighted in one row."""


class _Margin(QWidget):
    """The columns on one side. Its tooltip is the line as it was printed."""

    def __init__(self, view: OutputView, paint: Callable[[QPainter], None]) -> None:
        super().__init__(view)
        self._view = view
        self._paint = paint
        self.setMouseTracking(True)

    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self) as painter:
            self._paint(painter)

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QHelpEvent) and event.type() == QEvent.Type.ToolTip:
            row = self._view.row_at(event.pos().y())
            show_tip(event.globalPos(), "" if row is None else row.printed.text.expandtabs(4), self)
            return True
        return super().event(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.setCursor(Qt.CursorShape.PointingHandCursor if self._view.is_clickable(event) else Qt.CursorShape.ArrowCursor)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self._view.take_click(event)

    def wheelEvent(self, event: QWheelEvent) -> None:
        self._view.wheelEvent(event)


class OutputView(OutputText):
    """Only the visible rows get their tints and columns."""

    fold_toggled = Signal(object)  # emits the ShownRow
    record_requested = Signal(object)  # emits the RecordPosition

    def __init__(self, columns: OutputColumns) -> None:
        super().__init__()
        self.columns: Final = columns
        self.searched = ""
        """The text to highlight, in lower case."""
        self.setAccessibleName(tr("Output"))
        self.left: Final = _Margin(self, self._paint_left)
        self.right: Final = _Margin(self, self._paint_right)
        self.viewport().setMouseTracking(True)
        self.updateRequest.connect(self._update_margins)
        self.fit_columns()

    def fit_columns(self) -> None:
        """Call this when the columns have changed. Unless lines wrap, the right column lies over their ends."""
        left = self.columns.left_width
        right = self.columns.right_width(self.width())
        reserved = right if self.is_wrapped else 0
        if (left, reserved) != (self.viewportMargins().left(), self.viewportMargins().right()):
            self.setViewportMargins(left, 0, reserved, 0)
        viewport = self.viewport().geometry()
        self.left.setGeometry(viewport.left() - left, viewport.top(), left, viewport.height())
        self.right.setGeometry(viewport.right() + 1 + reserved - right, viewport.top(), right, viewport.height())
        self.right.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents, not self.is_wrapped)
        self.viewport().update()
        self._update_margins()

    def set_wrapped(self, is_wrapped: bool) -> None:
        super().set_wrapped(is_wrapped)
        self.fit_columns()

    def row_at(self, y: float) -> ShownRow | None:
        return next((row for row, _, area in self.visible_rows() if area.top() <= y < area.bottom()), None)

    def is_clickable(self, event: QMouseEvent) -> bool:
        row = self.row_at(event.position().y())
        return row is not None and (row.can_fold or self._link_at(row, event) is not None)

    def take_click(self, event: QMouseEvent) -> None:
        row = self.row_at(event.position().y())
        if row is None or event.button() != Qt.MouseButton.LeftButton:
            return
        if (record := self._link_at(row, event)) is not None:
            self.record_requested.emit(record)
        elif row.can_fold:
            self.fold_toggled.emit(row)

    def _link_at(self, row: ShownRow, event: QMouseEvent) -> RecordPosition | None:
        link = self.columns.link_area(QRectF(self.right.rect()))
        return self.columns.record_of(row) if self.right.mapFromGlobal(event.globalPosition()).x() >= link.left() else None

    def _paint_left(self, painter: QPainter) -> None:
        for row, block, area in self.visible_rows():
            area.setWidth(self.left.width())
            self._paint_band(painter, row, area)
            self.columns.paint_left(painter, row, _first_line(block, area))

    def _paint_right(self, painter: QPainter) -> None:
        text_start = self.viewport().x() + self.contentOffset().x() - self.right.x()
        for row, block, area in self.visible_rows():
            area.setWidth(self.right.width())
            if self.is_wrapped:
                self._paint_band(painter, row, area)
            text_end = text_start + block.layout().lineAt(0).naturalTextWidth()
            self.columns.paint_right(painter, row, _first_line(block, area), text_end)

    def _paint_band(self, painter: QPainter, row: ShownRow, area: QRectF) -> None:
        if (band := self.columns.band(row)) is not None:
            painter.fillRect(area, colour(band))

    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self.viewport()) as painter:
            for row, block, area in self.visible_rows():
                self._paint_band(painter, row, area)
                for found in self._highlights(block):
                    painter.fillRect(
                        found.translated(self.contentOffset().x(), area.top() + ROW_SPACING / 2),
                        colour(applied_theme().accent, MATCH_ALPHA),
                    )
        super().paintEvent(event)

    def _highlights(self, block: QTextBlock) -> Iterator[QRectF]:
        """Yield the areas of the matches, relative to the block. Of a match that wraps, only the first line is highlighted."""
        text = block.text() if self.searched else ""
        for _, start in zip(range(HIGHLIGHTS_MAX), occurrences(text, self.searched), strict=False):
            first, last = (utf16_length(text[:end]) for end in (start, start + len(self.searched)))
            line = block.layout().lineForTextPosition(first)
            left, right = (line.cursorToX(position)[0] for position in (first, last))  # type: ignore[index]
            yield QRectF(left, line.y(), right - left, line.height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.fit_columns()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        super().mouseMoveEvent(event)
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor if self.is_clickable(event) else Qt.CursorShape.IBeamCursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        if not self.textCursor().hasSelection():
            self.take_click(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Space folds and unfolds. Enter shows the row's record, or else does the same."""
        row = self._row_at_cursor() if event.key() in PRESS_KEYS else None
        record = None if row is None or event.key() == Qt.Key.Key_Space else self.columns.record_of(row)
        if record is not None:
            self.record_requested.emit(record)
        elif row is not None and row.can_fold:
            self.fold_toggled.emit(row)
        else:
            super().keyPressEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        is_by_mouse = event.reason() == QContextMenuEvent.Reason.Mouse
        row = self.row_at(event.pos().y()) if is_by_mouse else self._row_at_cursor()
        menu = self.menu_for(row)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.popup(event.globalPos())

    def menu_for(self, row: ShownRow | None) -> QMenu:
        menu = QMenu(self)
        menu.addAction(tr("Copy"), self.copy).setEnabled(self.textCursor().hasSelection())
        if row is not None and not row.entry.is_mark:
            printed = "".join(line.text + "\n" for line in row.message.rows)
            menu.addAction(tr("Copy message as printed"), lambda: QGuiApplication.clipboard().setText(printed))
        menu.addAction(tr("Select all"), self.selectAll)
        if row is not None and (record := self.columns.record_of(row)) is not None:
            menu.addAction(tr("Show record"), lambda: self.record_requested.emit(record))
        return menu

    def _row_at_cursor(self) -> ShownRow | None:
        return self.rows[self.textCursor().blockNumber()] if self.rows else None

    def _update_margins(self) -> None:
        self.left.update()
        self.right.update()


def _first_line(block: QTextBlock, area: QRectF) -> QRectF:
    return QRectF(area.left(), area.top(), area.width(), block.layout().lineAt(0).height() + ROW_SPACING)


def occurrences(text: str, searched: str) -> Iterator[int]:
    """Yield where a text in lower case occurs, ignoring case."""
    text = lowered(text)
    start = text.find(searched) if searched else -1
    while start >= 0:
        yield start
        start = text.find(searched, start + len(searched))
