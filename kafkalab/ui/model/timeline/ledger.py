"""Adds an entry to the timeline and the Failover tab when acknowledged records are lost."""

from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.ledger import RecordsLost
from kafkalab.analysis.wording import words_of
from kafkalab.ui.language import trn
from kafkalab.ui.model.core.failover import FailoverHistory, Mark
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, JoinedRow, TimelineRows, dots

MERGE_WINDOW_MS: Final = 30_000.0
"""Data loss reports within this interval are merged into one timeline row. One incident can produce several reports, because an isolated
former leader continues to acknowledge writes that will be lost.
"""


class LedgerNarrator:
    """Adds timeline rows for losses that the ledger detects."""

    def __init__(self, timeline: TimelineRows, failover: FailoverHistory) -> None:
        self._failover = failover
        self._timeline = timeline
        self._growing: dict[tuple[str, int, int], tuple[JoinedRow, Mark]] = {}  # keyed by (topic, partition, epoch)
        self.event_writers: Final[EventWriters] = {RecordsLost: self._records_lost}

    def _records_lost(self, event: RecordsLost) -> None:
        self._growing = {
            key: (joined, mark) for key, (joined, mark) in self._growing.items() if event.at_ms - mark.at_ms <= MERGE_WINDOW_MS
        }
        key = event.topic, event.partition, event.leader_epoch
        if key not in self._growing:
            link = Link.of_partition(event.topic, event.partition)
            row = self._timeline.tell(event, "✕", Tone.ERROR, link)
            mark = self._failover.mark(event.at_ms, _mark_label(event, event.records), Tone.ERROR, link)
            self._growing[key] = JoinedRow(row, total=event.records), mark
            return
        joined, mark = self._growing[key]
        joined.total += event.records
        self._failover.relabel(mark, _mark_label(event, joined.total))
        words = words_of(replace(event, records=joined.total), self._timeline.voice)
        self._timeline.rewrite(joined.row, words.headline, dots(*words.details))


def _mark_label(event: RecordsLost, records: int) -> str:
    return f"{event.topic}-{event.partition}: " + trn("{n} record lost", "{n} records lost", records)
