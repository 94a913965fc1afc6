"""A store's entries as a table."""

from collections.abc import Sequence

from kafkalab.records.streams.results import StoreEntry
from kafkalab.ui.features.streams.store.words import state_words, time_words
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.row_table import RowTable


class EntryTable(RowTable):
    def __init__(self) -> None:
        columns: list[Column[StoreEntry]] = [
            Column(tr("Key"), lambda entry: entry.key, name=True, width=160),
            Column(tr("Start", "of a window"), lambda entry: time_words(entry.start_ms), width=100, is_optional=True),
            Column(tr("End", "of a window"), lambda entry: time_words(entry.end_ms), width=100, is_optional=True),
            Column(tr("Value"), _value_words, width=200, grows=True),
            Column(tr("State"), state_words, width=100, is_optional=True),
            Column(tr("Latest event time"), lambda entry: time_words(max(entry.times_ms, default=None)), width=140),
        ]
        entries = TableModel(columns, lambda entry: entry.offset, lambda _: None)
        super().__init__(entries, tr("Store entries"), role="panel")
        entries.setParent(self)
        self.entries = entries

    def show_entries(self, entries: Sequence[StoreEntry]) -> None:
        if list(entries) == self.entries.rows:
            return
        self.entries.set_rows(entries)
        for place, column in enumerate(self.entries.columns()):
            if column.is_optional:
                self.setColumnHidden(place, not any(map(column.text, entries)))


def _value_words(entry: StoreEntry) -> str:
    if entry.foreign_key is not None:
        return tr("refers to {key}").format(key=entry.foreign_key)
    return entry.value or ""
