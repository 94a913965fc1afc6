"""Decides which columns the records table has, and carries out the user's changes to them."""

from functools import partial
from typing import Final

from PySide6.QtCore import QObject, QPoint, Qt
from PySide6.QtWidgets import QMenu, QPushButton

from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.search.syntax import comparisons, parse
from kafkalab.records.table.columns import VALUE, with_column
from kafkalab.ui.bridge.record_reader import RemoteListing
from kafkalab.ui.features.records.column_picker import ColumnPicker
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.features.records.table import RecordsTable
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.record_columns import add_column, columns_of

SAMPLE_ENOUGH: Final = 20
"""A suggestion from this many records stays, so that the columns do not change with each reload."""


class ColumnChoice(QObject):
    def __init__(self, context: WindowContext, records: RecordsModel, table: RecordsTable, button: QPushButton) -> None:
        super().__init__(table)
        self._context = context
        self._records = records
        self._table = table
        self._button = button
        self._store = columns_of(context)
        self._listing: RemoteListing | None = None
        self._is_asking = False
        self._shows_matches = False
        """Whether the value is added to the topic's columns, to show where a text search has matched."""
        self._samples: dict[str, tuple[object, int]] = {}
        """For each topic, the formats that its suggestion was made for, and the number of records that it is based on."""
        self._picker: ColumnPicker | None = None
        records.status_changed.connect(self._follow_listing)
        self._store.changed.connect(self._apply)
        button.clicked.connect(self.open_picker)
        table.header.move_requested.connect(self.move)
        table.header.removal_requested.connect(self.remove)
        table.widths_chosen.connect(lambda: self._store.remember_widths(self._topic, table.chosen_widths()))

    @property
    def _topic(self) -> str:
        return "" if self._listing is None else self._listing.query.topic

    def add(self, path: str) -> None:
        if self._listing is not None:
            self._records.reveal(path)
            add_column(self._context, self._topic, path)

    def can_remove(self) -> bool:
        return len(self._store.paths(self._topic)) > 1 and self._listing is not None

    def remove(self, column: int) -> None:
        self.remove_path(self._records.paths[column])

    def move(self, column: int, place: int) -> None:
        paths = list(self._records.paths)
        paths.insert(place, paths.pop(column))
        if self._listing is not None:
            self._store.choose(self._topic, paths)

    def reset(self) -> None:
        if self._listing is not None:
            self._store.reset(self._topic)
            self._follow_listing()

    def fill_menu(self, menu: QMenu, column: int) -> None:
        if column >= 0:
            menu.addAction(tr("Remove column"), partial(self.remove, column)).setEnabled(self.can_remove())
        menu.addAction(tr("Choose columns…"), self.open_picker)
        menu.addAction(tr("Fit columns to their content"), self._table.fit_to_content)
        menu.addAction(tr("Reset columns"), self.reset)

    def open_picker(self) -> ColumnPicker | None:
        if self._listing is None:
            return None
        picker = self._picker = ColumnPicker(self._button, self._records.paths)
        picker.toggled.connect(lambda path, is_on: self.add(path) if is_on else self.remove_path(path))
        picker.path_entered.connect(partial(self._check_path, picker))
        picker.reset_chosen.connect(self.reset)
        picker.destroyed.connect(partial(self._forget_picker, picker), Qt.ConnectionType.DirectConnection)
        self._listing.ask("field_examples", self._records.first_numbers(), then=partial(self._offer, picker))
        picker.open_at(self._button.mapToGlobal(QPoint(self._button.width() - picker.width(), self._button.height() + 2)))
        return picker

    def _forget_picker(self, picker: ColumnPicker, _destroyed: object = None) -> None:
        if self._picker is picker:
            self._picker = None

    def _offer(self, picker: ColumnPicker, examples: dict[str, str]) -> None:
        if picker is self._picker:
            picker.offer(examples)

    def _check_path(self, picker: ColumnPicker, path: str) -> None:
        def checked(problem: str) -> None:
            if not problem:
                self.add(path)
            if picker is self._picker:
                picker.show_problem(tr_message(problem))
                if not problem:
                    picker.close()

        if self._listing is not None:
            self._listing.ask("field_problem", path, then=checked)

    def remove_path(self, path: str) -> None:
        paths = self._store.paths(self._topic)
        if path == VALUE:
            self._shows_matches = False
        if path not in paths:
            self._apply(self._topic)
        elif self.can_remove():
            self._store.choose(self._topic, [other for other in paths if other != path])

    def _follow_listing(self) -> None:
        listing = self._records.listing
        is_new = listing is not self._listing
        self._listing = listing
        self._button.setEnabled(listing is not None)
        if listing is None:
            return
        if is_new:
            self._is_asking = False
            self._shows_matches = _searches_value(listing.query)
        sampled = self._sampled(listing.query)
        needs_suggestion = not self._store.chosen(self._topic) if sampled < SAMPLE_ENOUGH else False
        if needs_suggestion and not self._is_asking:
            self._ask_for_suggestion(listing, sampled)
        # Rows that would be shown with the wrong columns for a moment are held back.
        is_held = needs_suggestion and not sampled and (self._is_asking or self._records.status.is_busy)
        if is_new or is_held != self._records.is_held:
            self._records.is_held = is_held
            self._apply(self._topic)

    def _sampled(self, query: RecordQuery) -> int:
        subject, count = self._samples.get(query.topic, (None, 0))
        return count if subject == self._subject(query) else 0

    def _subject(self, query: RecordQuery) -> object:
        topic = self._context.cluster.topics.get(query.topic)
        return topic and topic.topic_id, query.key_format, query.value_format

    def _ask_for_suggestion(self, listing: RemoteListing, sampled: int) -> None:
        query, rows = listing.query, self._records.rowCount()
        # The matches of a filter are alike, so they only give a first suggestion.
        count = min(rows, 1) if query.filter or query.sort else rows
        if count <= 2 * sampled or (self._records.status.is_busy and not query.filter):
            return

        def take(paths: tuple[str, ...]) -> None:
            self._is_asking = False
            self._samples[query.topic] = self._subject(query), count
            self._records.is_held = False
            self._store.suggest(query.topic, paths)

        self._is_asking = True
        listing.ask("suggest_columns", self._records.first_numbers(), then=take)

    def _apply(self, topic: str) -> None:
        if topic != self._topic:
            return
        paths = self._store.paths(topic)
        self._records.set_paths(with_column(paths, VALUE) if self._shows_matches else paths)
        self._table.lay_out(self._store.widths(topic))
        if self._picker is not None:
            self._picker.mark(self._records.paths)


def _searches_value(query: RecordQuery) -> bool:
    found = comparisons(parse(query.filter)) if query.filter else ()
    return any(comparison.field in ("", VALUE) and comparison.operator in (":", "~") for comparison in found)
