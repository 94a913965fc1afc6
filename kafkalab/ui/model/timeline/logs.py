"""Logs in the timeline: recovered, truncated, compacted, deleted, failed."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.faults import NameOf
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows, dots
from kafkalab.ui.theme.formats import format_bytes, format_count, format_offset, join_names


class LogNarrator:
    """Writes what happens to the files of replicas."""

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
        name = f"{event.topic}-{event.partition}"
        records = event.from_offset - event.to_offset
        headline = tr("{name} on {node}: log truncated to offset {to_offset}").format(
            name=name, node=self._name_of(event.node_id), to_offset=format_offset(event.to_offset)
        )
        self._timeline.add(
            event,
            "▲",
            Tone.WARN,
            headline,
            dots(tr_message(event.cause), trn("{n} record removed", "{n} records removed", records)),
            Link.replica(event.topic, event.partition, event.node_id),
        )
        # A replica that joins an ISR from here on was truncated before: it belongs below this row, not into a row above it.
        self._timeline.close("isr")

    def _log_recovered(self, event: ev.LogRecovered) -> None:
        key: tuple[object, ...] = ("recovered", event.node_id)
        name = self._name_of(event.node_id)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            headline = tr("{name} recovered the log of {topic}-{partition}").format(name=name, topic=event.topic, partition=event.partition)
            row = self._timeline.add(event, "✓", Tone.TEXT, headline, _cut(event.cut_bytes), Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, name, total=event.cut_bytes)
            return
        joined.names.append(name)
        joined.total += event.cut_bytes
        self._timeline.rewrite(
            joined.row, trn("{name} recovered {n} log", "{name} recovered {n} logs", len(joined.names), name=name), _cut(joined.total)
        )

    def _directory_failed(self, event: ev.LogDirectoryFailed) -> None:
        headline = trn(
            "{node} lost a log directory with {n} replica",
            "{node} lost a log directory with {n} replicas",
            event.replicas,
            node=self._name_of(event.node_id),
        )
        self._timeline.add(event, "✕", Tone.ERROR, headline, tr_message(event.cause), Link.node(event.node_id))

    def _replica_failed(self, event: ev.ReplicaFailed) -> None:
        headline = tr("{node} cannot use its log files of {topic}-{partition}").format(
            node=self._name_of(event.node_id), topic=event.topic, partition=event.partition
        )
        self._timeline.add(event, "✕", Tone.ERROR, headline, tr_message(event.cause), Link.of_partition(event.topic, event.partition))

    def _log_compacted(self, event: ev.LogCompacted) -> None:
        name = f"{event.topic}-{event.partition}"
        key: tuple[object, ...] = ("compacted", event.node_id)
        saved = event.bytes_before - event.bytes_after
        joined = self._timeline.joinable(key, event)
        if joined is None:
            node = self._name_of(event.node_id)
            detail = dots(
                f"{format_bytes(event.bytes_before)} → {format_bytes(event.bytes_after)}",
                tr("{count} records removed").format(count=format_count(event.records_dropped)),
            )
            row = self._timeline.add(
                event,
                "▼",
                Tone.TEXT,
                tr("{name} on {node} compacted").format(name=name, node=node),
                detail,
                Link.of_partition(event.topic, event.partition),
            )
            self._timeline.keep_joinable(key, row, name, total=saved)
            return
        joined.names.append(name)
        joined.total += saved
        headline = tr("{node} compacted {names}").format(
            node=self._name_of(event.node_id), names=join_names(list(dict.fromkeys(joined.names)))
        )
        self._timeline.rewrite(joined.row, headline, tr("{size} saved").format(size=format_bytes(joined.total)))

    def _log_uncleanable(self, event: ev.LogUncleanable) -> None:
        name = f"{event.topic}-{event.partition}"
        headline = tr("{name} on {node} is no longer compacted").format(name=name, node=self._name_of(event.node_id))
        self._timeline.add(event, "▲", Tone.WARN, headline, tr_message(event.cause), Link.of_partition(event.topic, event.partition))

    def _segments_deleted(self, event: ev.SegmentsDeleted) -> None:
        name = f"{event.topic}-{event.partition}"
        key: tuple[object, ...] = ("segments deleted", event.node_id, event.cause)
        joined = self._timeline.joinable(key, event)
        if joined is None:
            node = self._name_of(event.node_id)
            headline = trn(
                "{name} on {node}: {n} old segment deleted, log start {log_start_offset}",
                "{name} on {node}: {n} old segments deleted, log start {log_start_offset}",
                event.count,
                name=name,
                node=node,
                log_start_offset=format_offset(event.log_start_offset),
            )
            detail = dots(tr_message(event.cause), format_bytes(event.size_bytes))
            row = self._timeline.add(event, "▼", Tone.TEXT, headline, detail, Link.of_partition(event.topic, event.partition))
            self._timeline.keep_joinable(key, row, name, total=event.size_bytes)
            return
        joined.names.append(name)
        joined.total += event.size_bytes
        headline = tr("{node} deleted old segments of {names}").format(
            node=self._name_of(event.node_id), names=join_names(list(dict.fromkeys(joined.names)))
        )
        self._timeline.rewrite(joined.row, headline, dots(tr_message(event.cause), format_bytes(joined.total)))


def _cut(cut_bytes: int) -> str:
    return tr("{size} of incomplete records removed").format(size=format_bytes(cut_bytes)) if cut_bytes else tr("no incomplete records")
