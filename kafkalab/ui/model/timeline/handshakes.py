"""Timeline rows for failed TLS handshakes and SASL logins."""

from dataclasses import replace
from typing import Final

from kafkalab.analysis.wording import words_of
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows, dots


class HandshakeNarrator:
    """Adds timeline rows for failed handshakes. A client tries each broker in turn, so identical failures on several brokers are merged
    into one row.
    """

    def __init__(self, timeline: TimelineRows) -> None:
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {ev.HandshakeFailed: self._failed}

    def _failed(self, event: ev.HandshakeFailed) -> None:
        voice = self._timeline.voice
        words = words_of(replace(event, count=1), voice)
        key = ("handshake", words.headline, event.peer.rpartition(":")[0], event.listener, event.detail)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "✕", Tone.ERROR, Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, "", total=event.count)
            return
        joined.total += event.count
        self._timeline.rewrite(joined.row, words.headline, dots(*words_of(replace(event, count=joined.total), voice).details))
