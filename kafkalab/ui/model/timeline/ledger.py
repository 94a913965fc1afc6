"""Losses of acknowledged records in the timeline."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from kafkalab.engine.telemetry.ledger import RecordsLost
from kafkalab.engine.telemetry.wording import words_of
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, JoinedRow, TimelineRows, dots

GROWS_FOR_MS: Final = 30_000.0
"""A deposed leader that is cut off goes on acknowledging. Its loss has one row for each span of this length."""


class LedgerNarrator:
    """Writes what the ledger finds."""

    def __init__(self, timeline: TimelineRows) -> None:
        self._timeline = timeline
        self._growing: dict[tuple[str, int, int], JoinedRow] = {}  # by topic, partition and epoch
        self.event_writers: Final[EventWriters] = {RecordsLost: self._records_lost}

    def _records_lost(self, event: RecordsLost) -> None:
        self._growing = {key: one for key, one in self._growing.items() if event.at_ms - one.row.at_ms <= GROWS_FOR_MS}
        key = event.topic, event.partition, event.leader_epoch
        if (joined := self._growing.get(key)) is None:
            row = self._timeline.tell(event, "✕", Tone.ERROR, Link.of_partition(event.topic, event.partition))
            self._growing[key] = JoinedRow(row, total=event.records)
            return
        joined.total += event.records
        words = words_of(replace(event, records=joined.total), self._timeline.voice)
        self._timeline.rewrite(joined.row, words.headline, dots(*words.details))
