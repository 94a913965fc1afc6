"""Asks the reader whether the current filter probably has a mistake."""

from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.records.reading.query import UNTESTED
from kafkalab.ui.bridge.record_reader import RemoteListing
from kafkalab.ui.features.records.model import RecordsModel
from kafkalab.ui.language import tr_message

ATTACHED_OFFSETS_MAX: Final = 2_000


class FilterWarning(QObject):
    """Checks each filter once, when its search first pauses. On an attached cluster, it looks at fewer offsets than the search did."""

    changed = Signal()

    def __init__(self, records: RecordsModel, *, reads_freely: bool) -> None:
        super().__init__(records)
        self._records = records
        self._reads_freely = reads_freely
        self._asked: RemoteListing | None = None
        self._text = ""
        records.status_changed.connect(self._ask)

    @property
    def text(self) -> str:
        mistake = self._text if self._asked is self._records.listing else ""
        count = self._records.status.undecodable
        return f"{tr_message(UNTESTED.format(count=count))} {mistake}".rstrip() if count else mistake

    def _ask(self) -> None:
        listing, status = self._records.listing, self._records.status
        is_stopped = status.has_more and not status.rows
        if listing is None or listing is self._asked or not listing.query.filter or status.is_busy or is_stopped or not status.passed:
            return
        self._asked = listing
        self._text = ""
        listing.ask("filter_warning", None if self._reads_freely else min(status.passed, ATTACHED_OFFSETS_MAX), then=self._take)

    def _take(self, text: str) -> None:
        self._text = tr_message(text)
        self.changed.emit()
