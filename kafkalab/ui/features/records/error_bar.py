"""The list of errors above the records of a dead-letter topic. Clicking an error searches for its records."""

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from kafkalab.records.reading.shown import ErrorGroups
from kafkalab.records.search.syntax import quote
from kafkalab.ui.bridge.record_reader import RemoteListing
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.language import tr, trn
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.plain_text import caption, visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import FlowLayout, label, segment_button
from kafkalab.ui.widgets.boxes import vbox

RECOUNT_PAUSE_MS: Final = 2_000
ERROR_WIDTH: Final = 380


class ErrorBar(QWidget):
    """Hidden until a listed record turns out to be a dead letter, so other topics are not read twice."""

    def __init__(self, records: RecordsModel, search: QLineEdit) -> None:
        super().__init__()
        self._records, self._search = records, search
        self._subject: object = None
        self._counted_ends = -1
        self._asked: RemoteListing | None = None
        self._conditions: list[str] = []
        self.buttons: list[QPushButton] = []
        self.title = label("", "muted")
        self._row = FlowLayout(4)
        vbox(self.title, self._row, on=self, margins=(DOCK_PADDING, 0, DOCK_PADDING, 8), spacing=4)
        self._pause = QTimer(self, singleShot=True, interval=RECOUNT_PAUSE_MS)
        for signal in (self._pause.timeout, records.status_changed, records.lines_arrived):
            signal.connect(self._count)
        search.textChanged.connect(self._mark_chosen)
        self.hide()

    def _count(self) -> None:
        listing, ends = self._records.listing, self._records.status.end_offsets
        query = listing and listing.query
        if (subject := query and (query.topic, query.partition, query.recorded)) != self._subject:
            self._subject, self._counted_ends = subject, -1
            self._pause.stop()
            self.hide()
        is_due = ends != self._counted_ends and listing is not self._asked and not self._pause.isActive()
        if listing is not None and is_due and self._records.has_dead_letters:
            self._asked = listing
            listing.ask("error_groups", listing.query, then=partial(self._show, ends))

    def _show(self, ends: int, found: ErrorGroups | None) -> None:
        self._asked, self._counted_ends = None, ends
        self._pause.start()
        self.setVisible(found is not None)
        if found is None:
            return
        title = trn("{n} failed record", "{n} failed records", found.dead_letters)
        if not found.is_complete:
            title = tr("{records} among the newest {count}").format(records=title, count=format_count(found.records))
        if others := found.dead_letters - sum(count for _, count in found.groups):
            title += " · " + tr("{count} with other errors").format(count=format_count(others))
        self.title.setText(title)
        self._conditions = [f"dead_letter = {quote(error)}" for error, _ in found.groups]
        while len(self.buttons) < len(found.groups):
            self._add_button()
        for index, button in enumerate(self.buttons):
            button.setVisible(index < len(found.groups))
        for button, (error, count) in zip(self.buttons, found.groups, strict=False):
            shown = button.fontMetrics().elidedText(error or tr("no error given"), Qt.TextElideMode.ElideRight, ERROR_WIDTH)
            button.setText(caption(f"{format_count(count)} × {shown}"))
            button.setToolTip(visible_lines(error))
        self._mark_chosen()

    def _add_button(self) -> None:
        button = segment_button("")
        index = len(self.buttons)
        button.clicked.connect(lambda is_on: self._choose(self._conditions[index] if is_on else ""))
        self.buttons.append(button)
        self._row.addWidget(button)

    def _choose(self, condition: str) -> None:
        self._search.setText(condition)
        self._search.setCursorPosition(0)
        self._search.returnPressed.emit()

    def _mark_chosen(self) -> None:
        for button, condition in zip(self.buttons, self._conditions, strict=False):
            button.setChecked(condition == self._search.text())
