"""Timeline rows for log recovery, truncation, compaction, deletion and failures."""

from typing import Final

from kafkalab.analysis.wording.logs import cut
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.faults import NameOf
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows, dots
from kafkalab.ui.theme.formats import format_bytes, join_names


class LogNarrator:
    """Adds timeline rows for events that affect replica logs."""

    def __init__(self, timeline: TimelineRows, name_of: NameOf) -> None:
        self._timeline = timeline
        self._name_of = name_of
        self.event_writers: Final[EventWriters] = {
            ev.LogTruncated: self._log_truncated,
            ev.LogRecovered: self._log_recovered,
            ev.LogDirectoryFailed: self._directory_failed,
            ev.ReplicaFailed: self._replica_failed,
            ev.LogCompacted: self._log_compacted,
            ev.LogUncleanable: self._log_uncleanable,
            ev.SegmentsDeleted: self._segments_deleted,
        }

    def _log_truncated(self, event: ev.LogTruncated) -> None:
        # Do not show a metadata log truncation as a warning, because Raft truncates only uncommitted records. Truncation is routine after a
        # contested election, and can happen even during a normal startup.
        glyph, tone = ("▼", Tone.TEXT) if event.topic == METADATA_TOPIC else ("▲", Tone.WARN)
        self._timeline.tell(event, glyph, tone, Link.replica(event.topic, event.partition, event.node_id))
        # Start a new timeline row for any further ISR changes. If they were merged into an earlier row, a replica would appear to have
        # rejoined the ISR before it truncated its log.
        self._timeline.close("isr")

    def _log_recovered(self, event: ev.LogRecovered) -> None:
        if event.is_damaged:
            self._timeline.tell(event, "✕", Tone.WARN, Link.of_partition(event.topic, event.partition))
            return
        key: tuple[object, ...] = ("recovered", event.node_id)
        name = self._name_of(event.node_id)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "✓", Tone.TEXT, Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, name, total=event.cut_bytes)
            return
        joined.names.append(name)
        joined.total += event.cut_bytes
        headline = trn("{name} recovered {n} log", "{name} recovered {n} logs", len(joined.names), name=name)
        self._timeline.rewrite(joined.row, headline, cut(joined.total, self._timeline.voice))

    def _directory_failed(self, event: ev.LogDirectoryFailed) -> None:
        self._timeline.tell(event, "✕", Tone.ERROR, Link.node(event.node_id))

    def _replica_failed(self, event: ev.ReplicaFailed) -> None:
        self._timeline.tell(event, "✕", Tone.ERROR, Link.of_partition(event.topic, event.partition))

    def _log_compacted(self, event: ev.LogCompacted) -> None:
        name = f"{event.topic}-{event.partition}"
        key: tuple[object, ...] = ("compacted", event.node_id)
        saved = event.bytes_before - event.bytes_after
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "▼", Tone.TEXT, Link.of_partition(event.topic, event.partition))
            self._timeline.keep_joinable(key, row, name, total=saved)
            return
        joined.names.append(name)
        joined.total += saved
        headline = tr("{node} compacted {names}").format(
            node=self._name_of(event.node_id), names=join_names(list(dict.fromkeys(joined.names)))
        )
        # Compaction can make a log larger, because it rewrites batches.
        freed = tr("{size} freed").format(size=format_bytes(joined.total)) if joined.total >= 0 else ""
        self._timeline.rewrite(joined.row, headline, freed)

    def _log_uncleanable(self, event: ev.LogUncleanable) -> None:
        self._timeline.tell(event, "▲", Tone.WARN, Link.of_partition(event.topic, event.partition))

    def _segments_deleted(self, event: ev.SegmentsDeleted) -> None:
        name = f"{event.topic}-{event.partition}"
        key: tuple[object, ...] = ("segments deleted", event.node_id, event.cause)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            row = self._timeline.tell(event, "▼", Tone.TEXT, Link.of_partition(event.topic, event.partition))
            self._timeline.keep_joinable(key, row, name, total=event.size_bytes)
            return
        joined.names.append(name)
        joined.total += event.size_bytes
        headline = tr("{node} deleted old segments from {names}").format(
            node=self._name_of(event.node_id), names=join_names(list(dict.fromkeys(joined.names)))
        )
        self._timeline.rewrite(joined.row, headline, dots(tr_message(event.cause), format_bytes(joined.total)))
