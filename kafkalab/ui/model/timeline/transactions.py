"""Timeline rows for transactions that timed out."""

from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows


class TransactionNarrator:
    """Adds timeline rows for transaction events. Ordinary commits and aborts are too frequent to include."""

    def __init__(self, timeline: TimelineRows) -> None:
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {ev.TransactionTimedOut: self._timed_out}

    def _timed_out(self, event: ev.TransactionTimedOut) -> None:
        self._timeline.tell(event, "▲", Tone.WARN, Link.transaction(event.transactional_id))
