"""A titled box with a few lines of monospace text, some of which are marked."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPaintEvent, QResizeEvent, QTextBlockFormat, QTextCharFormat, QTextCursor, QTextFrameFormat
from PySide6.QtWidgets import QFrame, QSizePolicy, QTextEdit, QWidget

from kafkalab.ui.features.clients.evidence import Line
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import Theme, tint
from kafkalab.ui.widgets.basic import ElidedLabel
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.painting import colour

LINE_HEIGHT: Final = 19
LINE_SPACING: Final = 4
PADDING: Final = 11
CHARACTERS_MAX: Final = 2_000


class _Lines(QTextEdit):
    """Draws a band behind each marked line."""

    def __init__(self) -> None:
        super().__init__()
        self.marked: list[int] = []
        self.tint = ""
        self.setReadOnly(True)
        self.setTabChangesFocus(True)
        self.setLineWrapMode(QTextEdit.LineWrapMode.NoWrap)
        self.setProperty("role", "bare")
        self.setProperty("face", "mono")
        self.document().setDocumentMargin(0)
        self.document().setUndoRedoEnabled(False)

    def show_marked(self) -> None:
        """Scroll the first marked line to the middle."""
        rows = self.height() // LINE_HEIGHT
        first = min(min(self.marked, default=0) - rows // 2, self.document().blockCount() - rows)
        self.verticalScrollBar().setValue(max(first, 0) * LINE_HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        top = LINE_SPACING / 2 - self.verticalScrollBar().value()
        with Painter(self.viewport()) as painter:
            for number in self.marked:
                painter.fillRect(QRectF(0, top + number * LINE_HEIGHT, self.width(), LINE_HEIGHT), colour(self.tint))
        super().paintEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.show_marked()


class LinesPane(QWidget):
    """Shows source code or a record's value. The links are placed to the right of the title."""

    def __init__(self, *links: QWidget) -> None:
        super().__init__()
        self.lines: Sequence[Line] = ()
        self._tone = Tone.MUTED
        self._theme = applied_theme()
        self.title = ElidedLabel("", "dock")
        self.title.setFixedHeight(LINE_HEIGHT)
        self.remark = ElidedLabel("", "small")
        self.view = _Lines()
        box = QFrame()
        box.setProperty("role", "inset")
        vbox(hbox(self.remark, margins=(PADDING, 0, PADDING, 0)), self.view, on=box, margins=(0, 7, 0, 4), spacing=5)
        vbox(hbox((self.title, 1), *links, spacing=14), box, on=self, margins=0, spacing=3)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)

    def set_theme(self, theme: Theme) -> None:
        self._theme = theme
        self._fill()

    def set_rows(self, rows: int) -> None:
        """Set how many lines are visible without scrolling."""
        self.view.setFixedHeight(rows * LINE_HEIGHT + LINE_SPACING)

    def show_lines(self, title: str, remark: str, lines: Sequence[Line], tone: Tone) -> None:
        self.title.set_text(title.upper())
        self.remark.set_text(remark)
        self.view.setAccessibleName(title)
        if (lines, tone) != (self.lines, self._tone):
            self.lines = lines
            self._tone = tone
            self._fill()

    def _fill(self) -> None:
        has_marks = any(line.is_marked for line in self.lines)
        self.view.clear()
        cursor = QTextCursor(self.view.document())
        cursor.beginEditBlock()
        for number, line in enumerate(self.lines):
            if number:
                cursor.insertBlock()
            block = QTextBlockFormat()
            block.setTextIndent(PADDING)
            block.setLineHeight(LINE_HEIGHT, QTextBlockFormat.LineHeightTypes.FixedHeight.value)
            cursor.setBlockFormat(block)
            letters = QTextCharFormat()
            letters.setForeground(colour(self._theme.muted if has_marks and not line.is_marked else self._theme.text))
            cursor.insertText(visible(line.text[:CHARACTERS_MAX]), letters)
        frame = QTextFrameFormat()
        frame.setBottomMargin(LINE_SPACING)
        self.view.document().rootFrame().setFrameFormat(frame)
        cursor.endEditBlock()
        self.view.marked = [number for number, line in enumerate(self.lines) if line.is_marked]
        self.view.tint = tint(self._theme, self._tone)
        self.view.show_marked()
