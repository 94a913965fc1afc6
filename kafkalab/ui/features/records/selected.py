"""Actions for the selected record. The user can view the record in the inspector or a separate window, copy it, save it, or create a filter
from it.
"""

from collections.abc import Callable
from functools import cached_property, partial
from itertools import chain, islice
from pathlib import Path
from typing import Final, cast

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from kafkalab.analysis.trace.results import TracedRecord, TraceSubject, Transaction
from kafkalab.records.changes.results import SourcedRecord
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.shown import CELL_CHARACTERS, Detail
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.fields import TRANSACTION_WORDS
from kafkalab.records.search.syntax import quote
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.features.records.detail import RecordDetail
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.features.records.table import RecordsTable
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.record_parties import RecordParties
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import DetailTraceMenu, is_traced, show_trace
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.form import FormDialog
from kafkalab.ui.widgets.saving import ask_path, write_failure

RESEND: Final = "records.resend"
RESEND_DEAD_LETTERS: Final = "records.resend_dead_letters"
DELETE_KEY: Final = "records.delete_key"
COPIED_ROWS_MAX: Final = 5000


def record_pane(context: WindowContext, parties: QWidget, *buttons: QWidget) -> RecordDetail:
    """Build the inspector's view of the record that is selected on the visible page."""
    registry, pane, trace = context.registry, RecordDetail(context, parties), QPushButton(tr("Trace", "a value") + " ▾")
    resend = ActionButton(registry[RESEND_DEAD_LETTERS], text=tr("Resend…"))
    resend.setProperty("role", "primary")
    pane.dead_letter.recognized.connect(resend.setVisible)
    for button in (resend, ActionButton(registry[RESEND]), trace, *buttons):
        pane.buttons.addWidget(button)

    def offer_traces() -> None:
        if (detail := pane.detail) is not None:
            DetailTraceMenu(context, lambda use: use(detail), trace).open_below(trace)

    trace.clicked.connect(offer_traces)
    return pane


def _traced(record: ListedRecord) -> TracedRecord:
    epoch = -1 if record.batch is None else record.batch.partition_leader_epoch
    transaction = cast("Transaction | None", TRANSACTION_WORDS.get(record.transaction_status))
    return TracedRecord(record.topic, record.partition, record.offset, record.timestamp_ms, epoch, transaction=transaction)


class SelectedRecord(QObject):
    condition_chosen = Signal(str)
    history_chosen = Signal(str)
    """Emits the condition that finds all records of a key."""

    def __init__(self, context: WindowContext, records: RecordsModel, table: RecordsTable) -> None:
        super().__init__(table)
        self._context, self._records, self._table = context, records, table
        self.detail: Detail | None = None
        """The selected record's details, or None. This is also None while the record is loading, so that actions never use the previous
        record.
        """
        self._number: int | None = None
        self._second_number: int | None = None
        self._is_fetching = False
        self._is_stale = False
        self._pane: RecordDetail | None = None
        table.selectionModel().selectionChanged.connect(self._on_selection_changed)
        records.modelReset.connect(self._clear_selection)
        records.values_changed.connect(self._fetch)
        table.clicked.connect(self.show_pane)
        table.activated.connect(self.open_window)
        table.copy_requested.connect(self.copy_rows)
        table.menu_opening.connect(self.fill_menu)

    @cached_property
    def parties(self) -> RecordParties:
        return RecordParties(self._context)

    @cached_property
    def delete_key(self) -> ActionButton:
        return ActionButton(self._context.registry[DELETE_KEY])

    @property
    def pane(self) -> RecordDetail:
        if self._pane is None:
            more = QPushButton("⋯")
            more.setAccessibleName(tr("More"))
            more.setToolTip(tr("More"))
            more.clicked.connect(lambda: self._open_menu(more))
            self._pane = record_pane(self._context, self.parties, self.delete_key, more)
            self._pane.offer_filters(self.condition_chosen.emit)
        return self._pane

    def show_pane(self) -> None:
        if self.detail is not None and self._table.isVisible():
            self._context.inspector.show_detail(self.pane)
            self.delete_key.setVisible(self._is_compacted())
            if self.pane.detail is not self.detail:
                self.pane.show_record(self.detail, self._query)
                self.parties.show_record(self._with_parties(self.detail.record))

    def hide_pane(self) -> None:
        if self._pane is not None and not self._pane.isHidden():
            self._context.inspector.show_detail(None)

    def fill_menu(self, menu: QMenu) -> None:
        registry = self._context.registry
        menu.addActions([registry[RESEND_DEAD_LETTERS], registry[RESEND], registry["records.export"]])
        menu.addAction(tr("Open in a new window"), self.open_window)
        menu.addSeparator()
        if self._number is not None:
            menu.addMenu(DetailTraceMenu(self._context, self._with_detail, menu))
        chosen = self.condition_chosen
        if self._records.listing is not None and self._records.listing.query.is_latest:
            menu.addAction(tr("Show this key's history"), partial(self._with_detail, self._show_history))
            chosen = self.history_chosen
        filter_by_key = partial(self._with_detail, lambda detail: chosen.emit(_key_condition(detail)))
        menu.addAction(tr("Show only records with this key"), filter_by_key)
        menu.addAction(tr("Browse partition from this offset"), partial(self._with_detail, self._show_partition))
        menu.addSeparator()
        menu.addAction(tr("Copy key"), partial(self._copy_text, "key"))
        menu.addAction(tr("Copy value"), partial(self._copy_text, "value"))
        menu.addAction(tr("Copy value as hex"), partial(self._with_detail, lambda detail: _copy((detail.record.value or b"").hex())))
        menu.addAction(tr("Copy records as JSON"), self.copy_rows)
        menu.addAction(tr("Save value to a file…"), partial(self._with_detail, self._save))
        if self._is_compacted():
            menu.addSeparator()
            menu.addAction(registry[DELETE_KEY])

    def open_window(self) -> None:
        self._with_detail(self._open_window)

    def copy_rows(self) -> None:
        ranges = self._table.selected_ranges()

        def take(lines: list[str]) -> None:
            _copy("\n".join(lines))
            if len(lines) < sum(map(len, ranges)):
                self._context.tell(
                    trn(
                        "Only {n} record was copied. Use Export to get them all.",
                        "Only {n} records were copied. Use Export to get them all.",
                        len(lines),
                    )
                )

        if ranges and self._records.listing is not None:
            self._records.listing.ask("json_lines", list(map(self._records.number, islice(chain(*ranges), COPIED_ROWS_MAX))), then=take)

    def _is_compacted(self) -> bool:
        listing = self._records.listing
        topic = None if listing is None else self._context.cluster.topics.get(listing.query.topic)
        return topic is not None and topic.is_compacted and not topic.internal

    def _with_parties(self, record: ListedRecord) -> TracedRecord | None:
        """Return None for a record that Kafka itself wrote."""
        topic = self._context.cluster.topics.get(record.topic)
        return _traced(record) if record.is_data and topic is not None and not topic.internal else None

    @property
    def _query(self) -> RecordQuery | None:
        return None if self._records.listing is None else self._records.listing.query

    def _clear_selection(self) -> None:
        self._is_fetching = False
        self._select(None)
        self._select_second(None)

    def _on_selection_changed(self) -> None:
        ranges, row = self._table.selected_ranges(), self._table.currentIndex().row()
        self._select(self._records.number(row if any(row in row_range for row_range in ranges) else ranges[0].start) if ranges else None)
        numbers = [self._records.number(row) for row in islice(chain(*ranges), 3)]
        self._select_second(next(number for number in numbers if number != self._number) if len(numbers) == 2 else None)

    def _select_second(self, number: int | None) -> None:
        """Compare two records while exactly two are selected."""
        listing = self._records.listing
        self._second_number = number

        def compare(query: RecordQuery, records: list[ListedRecord]) -> None:
            if number == self._second_number:
                self.pane.changes.set_also_selected(SourcedRecord(records[0], query))

        if number is not None and listing is not None:
            listing.ask("records", [number], then=partial(compare, listing.query))
        elif self._pane is not None:
            self._pane.changes.set_also_selected(None)

    def _select(self, number: int | None) -> None:
        if number != self._number:
            self._number, self.detail = number, None
            if number is None:
                self.hide_pane()
            self._fetch()

    def _fetch(self) -> None:
        self._is_stale = self._is_fetching
        if self._number is not None and not self._is_fetching and self._records.listing is not None:
            self._is_fetching = True
            self._records.listing.ask("detail", self._number, then=partial(self._apply_detail, self._number))

    def _apply_detail(self, number: int, detail: Detail) -> None:
        self._is_fetching = False
        if number == self._number and detail != self.detail:
            # A new value of the selected key must not reopen an inspector that the user has closed.
            is_wanted = self.detail is None or (self._pane is not None and self._pane.isVisible())
            self.detail = detail
            self._context.registry.refresh()
            if is_wanted:
                self.show_pane()
        if self._is_stale:
            self._fetch()

    def _with_detail(self, use: Callable[[Detail], object]) -> None:
        if self.detail is not None:
            use(self.detail)
        elif self._number is not None and self._records.listing is not None:
            self._records.listing.ask("detail", self._number, then=use)

    def _copy_text(self, side: str) -> None:
        if self._number is not None and self._records.listing is not None:
            self._records.listing.ask("text", self._number, side, then=_copy)

    def _show_history(self, detail: Detail) -> None:
        """A trace matches short texts, so the history of any other key is a search in this topic."""
        text = "" if detail.key is None or detail.key.tree is not None else detail.key.text.strip()
        if (
            0 < len(text) <= CELL_CHARACTERS
            and text.encode(errors="replace") == detail.record.key
            and is_traced(self._context, detail.record.topic)
        ):
            show_trace(self._context, TraceSubject(text, "key"))
        else:
            self.history_chosen.emit(_key_condition(detail))

    def _show_partition(self, detail: Detail) -> None:
        show_records(self._context, detail.record.topic, detail.record.partition, detail.record.offset)

    def _save(self, detail: Detail) -> None:
        context, record = self._context, detail.record

        def write(path: Path) -> None:
            context.jobs.start(
                lambda _job: replace_file(path, record.value or b""),
                text=tr("Saving {path}").format(path=path),
                only_reads=True,
                on_result=lambda _: context.tell(tr("Saved to {path}").format(path=path)),
                on_error=lambda error: context.tell(write_failure(path, error), error=True),
            )

        ask_path(context.window, f"{record.topic}-{record.partition}-{record.offset}.bin", "", write)

    def _open_menu(self, button: QPushButton) -> None:
        menu = QMenu(button)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.fill_menu(menu)
        menu.popup(button.mapToGlobal(button.rect().bottomLeft()))

    def _open_window(self, detail: Detail) -> None:
        parties = RecordParties(self._context)
        pane = RecordDetail(self._context, parties)
        pane.offer_filters(self.condition_chosen.emit)
        parties.show_record(self._with_parties(detail.record))
        pane.show_record(detail, self._query)
        window = FormDialog(self._context.window, pane.title.whole_text())
        window.body.addWidget(pane)
        window.resize(620, 600)
        window.show()


def _key_condition(detail: Detail) -> str:
    if detail.key is None:
        return "key = null"
    text = detail.key.text
    return f"key {'=' if len(text) <= CELL_CHARACTERS else 'contains'} {quote(text[:CELL_CHARACTERS])}"


def _copy(text: str) -> None:
    QGuiApplication.clipboard().setText(text)
