"""A read-only text of rows that keeps the reader's place and selection while the rows change."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final, NamedTuple

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QResizeEvent, QTextBlock, QTextCharFormat, QTextCursor, QTextDocument, QTextOption
from PySide6.QtWidgets import QPlainTextDocumentLayout, QPlainTextEdit

from kafkalab.ui.model.listings.service_output import RowKey, ShownRow
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.painting import colour

ROW_SPACING: Final = 6
ROWS_BELOW_MIN: Final = 3


def shown_text(row: ShownRow) -> str:
    return f"── {row.text} ──" if row.entry.is_mark else visible(row.text.expandtabs(4))


def utf16_length(text: str) -> int:
    """Return the length by which Qt counts positions."""
    return len(text.encode("utf-16-le")) // 2


class _Place(NamedTuple):
    row: ShownRow
    column: int


class _SpacedLayout(QPlainTextDocumentLayout):
    """Adds space between rows. A plain-text layout ignores line heights."""

    def blockBoundingRect(self, block: QTextBlock) -> QRectF:
        return super().blockBoundingRect(block).adjusted(0, 0, 0, ROW_SPACING)


class OutputText(QPlainTextEdit):
    """Each row is a block. Only the rows that have changed are written, so that a flood is cheap to add."""

    def __init__(self) -> None:
        super().__init__()
        self.rows: Sequence[ShownRow] = ()
        document = QTextDocument(self)
        self._layout = _SpacedLayout(document)
        document.setDocumentLayout(self._layout)
        self.setDocument(document)
        self.setReadOnly(True)
        self.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard)
        self.setUndoRedoEnabled(False)
        self.setTabChangesFocus(True)
        self.setLineWrapMode(QPlainTextEdit.LineWrapMode.NoWrap)
        # Wrapping at spaces would leave the "at" of each Java frame on a line of its own.
        self.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)
        self.setProperty("role", "bare")
        self.setProperty("face", "mono")

    @property
    def is_at_end(self) -> bool:
        bar = self.verticalScrollBar()
        return bar.value() >= bar.maximum()

    @property
    def is_wrapped(self) -> bool:
        return self.lineWrapMode() != QPlainTextEdit.LineWrapMode.NoWrap

    def scroll_to_end(self) -> None:
        self.verticalScrollBar().setValue(self.verticalScrollBar().maximum())

    def set_wrapped(self, is_wrapped: bool) -> None:
        was_at_end = self.is_at_end
        top = self.firstVisibleBlock().blockNumber()
        self.setLineWrapMode(QPlainTextEdit.LineWrapMode.WidgetWidth if is_wrapped else QPlainTextEdit.LineWrapMode.NoWrap)
        if was_at_end:
            self.scroll_to_end()
        else:
            self._scroll_to(top)

    def replace_rows(self, rows: Sequence[ShownRow]) -> None:
        """Show other output, starting at its end."""
        self.rows = ()
        self.clear()
        self._write(rows)
        self.moveCursor(QTextCursor.MoveOperation.StartOfBlock)
        self.scroll_to_end()

    def continue_rows(self, rows: Sequence[ShownRow]) -> bool:
        """Show newer output. Return False, and change nothing, if that would remove lines that the user has scrolled to."""
        if not self.is_at_end and rows:
            top = self.rows[self.firstVisibleBlock().blockNumber()]
            if top.printed.at_ms <= rows[0].printed.at_ms and all(row.key != top.key for row in rows):
                return False
        self.rearrange_rows(rows, follows=self.is_at_end)
        return True

    def rearrange_rows(self, rows: Sequence[ShownRow], *, follows: bool) -> None:
        """Show the same output in other rows, and keep the selection. Unless the view follows the end, its first row stays in place."""
        if not (self.rows and rows):
            self.replace_rows(rows)
            return
        first = self.firstVisibleBlock()
        top = self.rows[first.blockNumber()]
        lines_above = self.verticalScrollBar().value() - first.firstLineNumber()
        left = self.horizontalScrollBar().value()
        anchor = self._place_of(self.textCursor().anchor())
        position = self._place_of(self.textCursor().position())
        self._write(rows)
        self._restore_selection(anchor, position)
        self.horizontalScrollBar().setValue(left)
        if follows:
            self.scroll_to_end()
        else:
            self._scroll_to(self._nearest(top), lines_above)
        self.viewport().update()

    def select(self, number: int, start: int, end: int) -> None:
        """Select a part of a row's shown text, and scroll to it."""
        block = self.document().findBlockByNumber(number)
        text = block.text()
        cursor = QTextCursor(block)
        cursor.setPosition(block.position() + utf16_length(text[:start]))
        cursor.setPosition(block.position() + utf16_length(text[:end]), QTextCursor.MoveMode.KeepAnchor)
        self.setTextCursor(cursor)
        self.centerCursor()

    def clear_selection(self) -> None:
        if (cursor := self.textCursor()).hasSelection():
            top = self.verticalScrollBar().value()
            cursor.movePosition(QTextCursor.MoveOperation.StartOfBlock)
            self.setTextCursor(cursor)
            self.verticalScrollBar().setValue(top)

    def show_below(self, key: RowKey) -> None:
        """If a row is at the lower edge, scroll so that the rows after it are in sight."""
        for row, block, _ in list(self.visible_rows())[-ROWS_BELOW_MIN:]:
            if row.key == key and not self.is_at_end:
                self._scroll_to(max(0, block.blockNumber() - 1))

    def visible_rows(self) -> Iterator[tuple[ShownRow, QTextBlock, QRectF]]:
        """Yield the rows in the viewport, each with an area that has its text in the middle."""
        block = self.firstVisibleBlock()
        top = self.blockBoundingGeometry(block).translated(self.contentOffset()).top() - ROW_SPACING / 2
        while block.isValid() and block.blockNumber() < len(self.rows) and top <= self.viewport().height():
            self._layout.ensureBlockLayout(block)
            height = block.layout().boundingRect().height() + ROW_SPACING
            yield self.rows[block.blockNumber()], block, QRectF(0, top, self.viewport().width(), height)
            top += height
            block = block.next()

    def resizeEvent(self, event: QResizeEvent) -> None:
        was_at_end = self.is_at_end
        super().resizeEvent(event)
        if was_at_end:
            self.scroll_to_end()

    def _write(self, rows: Sequence[ShownRow]) -> None:
        dropped, kept = _overlap(self.rows, rows)
        self.rows = rows
        document = self.document()
        cursor = QTextCursor(document)
        if kept:
            cursor.setPosition(document.findBlockByNumber(dropped).position(), QTextCursor.MoveMode.KeepAnchor)
            cursor.removeSelectedText()
            last = document.findBlockByNumber(kept - 1)
            cursor.setPosition(last.position() + last.length() - 1)
        cursor.beginEditBlock()
        cursor.movePosition(QTextCursor.MoveOperation.End, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        separator = "\n" if kept else ""
        for is_muted, alike in groupby(rows[kept:], _is_muted):
            letters = QTextCharFormat()
            if is_muted:
                letters.setForeground(colour(applied_theme().muted))
            cursor.insertText(separator + "\n".join(map(shown_text, alike)), letters)
            separator = "\n"
        cursor.endEditBlock()

    def _place_of(self, position: int) -> _Place:
        block = self.document().findBlock(position)
        return _Place(self.rows[block.blockNumber()], position - block.position())

    def _restore_selection(self, anchor: _Place, position: _Place) -> None:
        cursor = QTextCursor(self.document())
        cursor.setPosition(self._position_of(anchor))
        cursor.setPosition(self._position_of(position), QTextCursor.MoveMode.KeepAnchor)
        if (cursor.anchor(), cursor.position()) != (self.textCursor().anchor(), self.textCursor().position()):
            self.setTextCursor(cursor)

    def _position_of(self, place: _Place) -> int:
        number = self._nearest(place.row)
        block = self.document().findBlockByNumber(number)
        return block.position() + (min(place.column, block.length() - 1) if self.rows[number].key == place.row.key else 0)

    def _nearest(self, wanted: ShownRow) -> int:
        """Return the number of a row that was shown before. If it is gone, that of the first one which is not older."""
        for number, row in enumerate(self.rows):
            if row.key == wanted.key:
                return number
        return next((number for number, row in enumerate(self.rows) if row.entry.at_ms >= wanted.entry.at_ms), len(self.rows) - 1)

    def _scroll_to(self, number: int, lines_above: int = 0) -> None:
        block = self.document().findBlockByNumber(number)
        self._layout.ensureBlockLayout(block)
        self.verticalScrollBar().setValue(block.firstLineNumber() + lines_above)


def _is_muted(row: ShownRow) -> bool:
    return row.entry.is_mark or row.is_repeat_count or (row.can_fold and row.message.is_config_dump)


def _overlap(before: Sequence[ShownRow], after: Sequence[ShownRow]) -> tuple[int, int]:
    """Return how many old rows come before the first new one, and how many are the same from there on."""
    dropped = next((number for number, row in enumerate(before) if after and row.key == after[0].key), len(before))
    kept = 0
    for old, new in zip(before[dropped:], after, strict=False):
        if old.key != new.key or old.text != new.text:
            break
        kept += 1
    return dropped, kept
