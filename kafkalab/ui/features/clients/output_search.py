"""The search field of the output, which steps through the rows that match."""

from bisect import bisect_left

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent, QKeySequence, QShortcut
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from kafkalab.ui.features.clients.output_text import shown_text
from kafkalab.ui.features.clients.output_view import OutputView, occurrences
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.listings.output_entries import lowered
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.widgets.basic import ElidedLabel
from kafkalab.ui.widgets.boxes import hbox


class _SearchField(QLineEdit):
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
        else:
            super().keyPressEvent(event)


class OutputSearch(QWidget):
    """The field, the buttons for the previous and the next match, and a count. The panel filters the rows."""

    def __init__(self, view: OutputView, panel: QWidget) -> None:
        super().__init__()
        self._view = view
        self._matches: list[int] = []  # row numbers
        self._line_count = 0
        self.field = _SearchField()
        self.field.setPlaceholderText(tr("Search the output…"))
        self.field.setAccessibleName(tr("Search the output"))
        self.field.setClearButtonEnabled(True)
        self.field.setProperty("find", True)
        self.field.setMinimumWidth(90)
        self.field.setMaximumWidth(240)
        self.previous = self._step_button(panel, "↑", tr("Previous match"), -1, QKeySequence.StandardKey.FindPrevious, "Shift+Return")
        self.following = self._step_button(panel, "↓", tr("Next match"), 1, QKeySequence.StandardKey.FindNext, "Return")
        self.count = ElidedLabel("", "muted")
        hbox((self.field, 2), self.previous, self.following, (self.count, 1), on=self, margins=0, spacing=8)
        view.selectionChanged.connect(self._show_count)

    @property
    def text(self) -> str:
        """What is searched for, in lower case."""
        return lowered(self.field.text())

    def find_matches(self) -> None:
        """Call this when the view's rows have changed."""
        rows = self._view.rows
        searched = self.text
        self._view.searched = visible(searched)
        if searched:
            # The first row of an entry also stands for its logger and its other hidden parts.
            self._matches = [number for number, row in enumerate(rows) if searched in lowered(f"{row.text}\n{row.printed.text}")]
        else:
            self._matches = []
            self._line_count = sum(entry.line_count for entry in {each for row in rows for each in row.entries} if not entry.is_mark)
        for button in (self.previous, self.following):
            button.setVisible(bool(searched))
            button.setEnabled(bool(self._matches))
        self._show_count()

    def select_last(self) -> None:
        if self._matches:
            self._select(self._matches[-1])

    def _step_button(self, panel: QWidget, arrow: str, name: str, step: int, keys: QKeySequence.StandardKey, in_field: str) -> QPushButton:
        button = QPushButton(arrow)
        button.setAccessibleName(name)
        button.setToolTip(visible_lines(name))
        button.clicked.connect(lambda: self._step(step))
        for shortcut in (QShortcut(keys, panel), QShortcut(QKeySequence(in_field), self.field)):
            shortcut.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
            shortcut.activated.connect(button.click)
        return button

    def _place(self) -> tuple[int, bool]:
        """Return the index of the first match at or below the cursor, and whether it is selected."""
        cursor = self._view.textCursor()
        place = bisect_left(self._matches, cursor.blockNumber())
        return place, cursor.hasSelection() and place < len(self._matches) and self._matches[place] == cursor.blockNumber()

    def _step(self, step: int) -> None:
        if self._matches:
            place, is_selected = self._place()
            self._select(self._matches[(place + (step if is_selected else min(step, 0))) % len(self._matches)])

    def _select(self, number: int) -> None:
        text = shown_text(self._view.rows[number])
        start = next(occurrences(text, self._view.searched), None)
        if start is None:
            self._view.select(number, 0, len(text))
            self._view.horizontalScrollBar().setValue(0)
        else:
            self._view.select(number, start, start + len(self._view.searched))

    def _show_count(self) -> None:
        place, is_selected = self._place()
        if not self.text:
            text = trn("{n} line", "{n} lines", self._line_count) if self._line_count else ""
        elif is_selected:
            text = tr("{number} of {total}").format(number=format_count(place + 1), total=format_count(len(self._matches)))
        elif not self._matches:
            text = tr("None here")
        else:
            text = trn("{n} line matches", "{n} lines match", len(self._matches))
        self.count.set_text(text)
