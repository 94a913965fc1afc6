"""Autocompletes field names in the search box, using the fields of the listed records."""

from collections.abc import Collection

from PySide6.QtCore import QStringListModel, Qt
from PySide6.QtWidgets import QLineEdit

from kafkalab.records.search.syntax import FIELDS, begun_field
from kafkalab.ui.bridge.record_reader import RemoteListing
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.widgets.basic import Completer


class FieldCompleter(Completer):
    """Autocompletes field names in the record filter. The names come from earlier queries on the topic. The current results cannot be used,
    because a partially typed filter returns no records.
    """

    def __init__(self, field: QLineEdit, records: RecordsModel) -> None:
        super().__init__(field)
        self._field, self._records = field, records
        self._names = QStringListModel(sorted(FIELDS), self)
        self._topic = ""
        self._sampled: RemoteListing | None = None
        self._is_typing = False
        self.setModel(self._names)
        self.setWidget(field)
        self.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
        self.activated.connect(self._insert)
        field.textEdited.connect(self._typed)
        field.returnPressed.connect(self._entered)

    def _typed(self) -> None:
        records, listing = self._records, self._records.listing
        if listing is not None and listing.query.topic != self._topic:
            self._topic = listing.query.topic
            self._names.setStringList(sorted(FIELDS))
        if listing is not None and listing is not self._sampled and records.rowCount():
            self._sampled = listing
            listing.ask("field_examples", records.first_numbers(), then=self._add_names)
        self._is_typing = True
        self._update_popup()

    def _entered(self) -> None:
        self._is_typing = False

    def _add_names(self, names: Collection[str]) -> None:
        if not (known := set(self._names.stringList())).issuperset(names):
            self._names.setStringList(sorted(known.union(names)))
            self._update_popup()

    def _typed_prefix(self) -> str:
        # Qt reports the cursor position in UTF-16 code units, so slice the encoded text.
        before = self._field.text().encode("utf-16-le", "replace")[: 2 * self._field.cursorPosition()]
        return begun_field(before.decode("utf-16-le", "replace"))

    def _update_popup(self) -> None:
        begun = self._typed_prefix()
        self.setCompletionPrefix(begun)
        has_more = self.completionCount() > 1 or self.currentCompletion() not in ("", begun)
        if self._is_typing and len(begun) > 1 and has_more and self._field.window().focusWidget() is self._field:
            self.complete()
        elif (popup := self.popup()) is not None:
            popup.hide()

    def _insert(self, name: str) -> None:
        self._field.cursorBackward(True, len(self._typed_prefix()))
        self._field.insert(name)
        self._is_typing = False
        self._update_popup()
