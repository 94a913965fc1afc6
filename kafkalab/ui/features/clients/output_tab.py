"""The Output tab of an application's page."""

from __future__ import annotations

from bisect import bisect_left
from typing import NamedTuple

from PySide6.QtCore import QAbstractItemModel, Qt
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QShortcut
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from kafkalab.ui.features.clients.output_view import OutputView, occurrences, shown_text
from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.output import output_rows, output_version
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_count, format_date
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, EmptyState, LinkLabel
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.cards import GAP, card


class _Match(NamedTuple):
    row: int
    start: int


class _SearchField(QLineEdit):
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
        else:
            super().keyPressEvent(event)


class OutputTab(RosterPage):
    """Shows the output up to the displayed time. It follows the end, unless the user has scrolled up."""

    PARTS = (Part.OUTPUT, Part.APPLICATIONS, Part.STATUSES, Part.FINDINGS)

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        self._name: str | None = None
        self._version: object = None
        self._is_held = False
        self._matches: list[_Match] = []
        self.view = OutputView()
        self.search = _SearchField()
        self.search.setPlaceholderText(tr("Search the output…"))
        self.search.setAccessibleName(tr("Search the output"))
        self.search.setClearButtonEnabled(True)
        self.search.setProperty("find", True)
        self.search.setFixedWidth(240)
        self.search.textChanged.connect(self._search)
        self.previous = self._step_button("↑", tr("Previous match"), -1, QKeySequence.StandardKey.FindPrevious, "Shift+Return")
        self.following = self._step_button("↓", tr("Next match"), 1, QKeySequence.StandardKey.FindNext, "Return")
        self.count = ElidedLabel("", "muted")
        self.follow = LinkLabel(tr("Follow latest"))
        self.follow.clicked.connect(self._follow)
        self.copy = QPushButton(tr("Copy all"))
        self.copy.clicked.connect(self._copy_all)
        self._body = QWidget()
        tools = hbox(self.search, self.previous, self.following, (self.count, 1), self.follow, self.copy, spacing=8)
        vbox(tools, (card(self.view), 1), on=self._body, margins=(DOCK_PADDING, GAP, DOCK_PADDING, GAP), spacing=GAP)
        self._empty = EmptyState(tr("What the program prints appears here."))
        if (recording := context.player.history.recording) is not None and not recording.about.has_contents:
            self._empty.set_sentence(tr("This recording was saved without keys and values, so it has no output."))
        elif recording is not None and not recording.about.has_output:
            self._empty.set_sentence(tr("This recording was saved without the output of programs."))
        self._column.addWidget(self._body)
        self._column.addWidget(self._empty)
        self.view.verticalScrollBar().valueChanged.connect(self._scrolled)
        self.view.selectionChanged.connect(self._show_count)
        context.moment_changed.connect(self._start_over)

    def _step_button(self, arrow: str, name: str, step: int, keys: QKeySequence.StandardKey, keys_in_field: str) -> QPushButton:
        button = QPushButton(arrow)
        button.setAccessibleName(name)
        button.setToolTip(visible_lines(name))
        button.clicked.connect(lambda: self._step(step))
        for shortcut in (QShortcut(keys, self), QShortcut(QKeySequence(keys_in_field), self.search)):
            shortcut.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
            shortcut.activated.connect(button.click)
        return button

    def refresh(self) -> None:
        super().refresh()
        context = self._context
        application = self._roster.application
        name = "" if application is None else application.name
        version = None if application is None else output_version(context.cluster, application)
        mark = None if application is None else context.findings.marks.get(application.link)
        tone = mark.sign.tone if mark is not None and mark.evidence is not None else Tone.MUTED
        if tone != self.view.exception_tone:
            self.view.exception_tone = tone
            self.view.viewport().update()
        if name == self._name and version == self._version:
            return
        rows = [] if application is None else output_rows(context.cluster, application)
        is_other = name != self._name
        self._name = name
        self._version = version
        self._is_held = False
        if is_other:
            self.view.replace_rows(rows)
        elif not self.view.continue_rows(rows):
            self._is_held = True
            self._version = None
        has_lines = any(row.source != "mark" for row in self.view.rows)
        self._body.setVisible(has_lines)
        self._empty.setVisible(not has_lines)
        self.follow.setVisible(not self.view.is_at_end)
        self._find_matches()

    def show_moment(self, at_ms: float) -> None:
        """Select the first line that was printed at or after a time."""
        self.refresh()
        if rows := self.view.rows:
            number = next((number for number, row in enumerate(rows) if row.at_ms >= at_ms), len(rows) - 1)
            self.view.select(number, 0, 0)

    def facts_table(self) -> QAbstractItemModel:
        """Return the lines, for export."""
        rows = [(format_date(row.at_ms), "" if row.source == "mark" else row.source, row.text) for row in self.view.rows]
        return text_table((tr("Time"), tr("Stream", "stdout or stderr"), tr("Output")), rows)

    def _start_over(self) -> None:
        self._name = None
        self._refresh_when_seen()

    def _scrolled(self) -> None:
        self.follow.setVisible(not self.view.is_at_end)
        if self._is_held and self.view.is_at_end:
            self.refresh()

    def _follow(self) -> None:
        self.view.setFocus()
        self.view.scroll_to_end()

    def _copy_all(self) -> None:
        QGuiApplication.clipboard().setText("".join(row.text + "\n" for row in self.view.rows if row.source != "mark"))

    def _search(self, text: str) -> None:
        self.view.searched = visible(text).replace("İ", "i").lower()
        self.view.viewport().update()
        self._find_matches()
        if self._matches:
            self._select(self._matches[-1])
        else:
            cursor = self.view.textCursor()
            cursor.clearSelection()
            self.view.setTextCursor(cursor)

    def _find_matches(self) -> None:
        """Find the first match in each line."""
        self._matches = []
        if searched := self.view.searched:
            for number, row in enumerate(self.view.rows):
                if (start := next(occurrences(shown_text(row), searched), None)) is not None:
                    self._matches.append(_Match(number, start))
        for button in (self.previous, self.following):
            button.setEnabled(bool(self._matches))
        self._show_count()

    def _place(self) -> tuple[int, bool]:
        """Return the index of the first match at or below the cursor, and whether it is selected."""
        cursor = self.view.textCursor()
        place = bisect_left(self._matches, cursor.blockNumber(), key=lambda match: match.row)
        return place, cursor.hasSelection() and place < len(self._matches) and self._matches[place].row == cursor.blockNumber()

    def _step(self, step: int) -> None:
        if self._matches:
            place, is_selected = self._place()
            self._select(self._matches[(place + (step if is_selected else min(step, 0))) % len(self._matches)])

    def _select(self, match: _Match) -> None:
        self.view.select(match.row, match.start, match.start + len(self.view.searched))

    def _show_count(self) -> None:
        place, is_selected = self._place()
        if not self.view.searched:
            text = trn("{n} line", "{n} lines", sum(row.source != "mark" for row in self.view.rows))
        elif is_selected:
            text = tr("{number} of {total}").format(number=format_count(place + 1), total=format_count(len(self._matches)))
        else:
            text = trn("{n} line matches", "{n} lines match", len(self._matches))
        self.count.set_text(text)
