"""Messages for events that affect a replica's log files."""

import logging
from typing import Final

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def _truncated(event: ev.LogTruncated, say: Voice) -> Words:
    values = {"name": f"{event.topic}-{event.partition}", "node": say.node(event.node_id), "to_offset": say.number(event.to_offset)}
    if event.to_offset > event.from_offset:
        return Words(
            say.tr("{name} on {node}: log discarded and restarted at offset {to_offset}").format(**values), say.message(event.cause)
        )
    headline = say.tr("{name} on {node}: log truncated to offset {to_offset}").format(**values)
    # Records below the log start offset had already been deleted.
    count = event.from_offset - max(event.to_offset, event.old_start_offset)
    return Words(headline, say.message(event.cause), say.trn("{n} record removed", "{n} records removed", count))


def _recovered(event: ev.LogRecovered, say: Voice) -> Words:
    if event.is_damaged:
        return _damaged(event, say)
    text = say.tr("{name} recovered the log for {topic}-{partition}")
    return Words(text.format(name=say.node(event.node_id), topic=event.topic, partition=event.partition), cut(event.cut_bytes, say))


def _damaged(event: ev.LogRecovered, say: Voice) -> Words:
    headline = say.tr("{name} on {node}: damaged log truncated to offset {offset}").format(
        name=f"{event.topic}-{event.partition}", node=say.node(event.node_id), offset=say.number(event.log_end_offset)
    )
    return Words(headline, say.tr("records may be lost"), _damage_detail(event, say))


def _damage_detail(event: ev.LogRecovered, say: Voice) -> str:
    if event.zeroed_bytes:
        return say.tr("{size} of zero-filled data removed").format(size=say.size(event.zeroed_bytes))
    if not event.kept_files:
        recovery_point = event.log_end_offset + event.missing_offsets
        return say.tr("the log had been flushed up to offset {offset}").format(offset=say.number(recovery_point))
    first, *others = event.kept_files
    files = f"{first} … {others[-1]}" if others else first
    return say.tr("{size} moved to {files}").format(size=say.size(event.cut_bytes), files=files)


def cut(cut_bytes: int, say: Voice) -> str:
    """Describe how much data was removed during log recovery."""
    return say.tr("{size} of incomplete records removed").format(size=say.size(cut_bytes)) if cut_bytes else say.tr("no incomplete records")


def _directory_failed(event: ev.LogDirectoryFailed, say: Voice) -> Words:
    headline = say.trn(
        "a log directory containing {n} replica failed on {node}",
        "a log directory containing {n} replicas failed on {node}",
        event.replicas,
        node=say.node(event.node_id),
    )
    return Words(headline, say.message(event.cause))


def _replica_failed(event: ev.ReplicaFailed, say: Voice) -> Words:
    text = say.tr("{node} cannot access its log files for {topic}-{partition}")
    return Words(text.format(node=say.node(event.node_id), topic=event.topic, partition=event.partition), say.message(event.cause))


def _compacted(event: ev.LogCompacted, say: Voice) -> Words:
    return Words(
        say.tr("{node} compacted {names}").format(names=f"{event.topic}-{event.partition}", node=say.node(event.node_id)),
        f"{say.size(event.bytes_before)} → {say.size(event.bytes_after)}",
        say.trn("{n} record removed", "{n} records removed", event.records_dropped),
    )


def _uncleanable(event: ev.LogUncleanable, say: Voice) -> Words:
    text = say.tr("{name} on {node} is no longer being compacted")
    return Words(text.format(name=f"{event.topic}-{event.partition}", node=say.node(event.node_id)), say.message(event.cause))


def _segments_deleted(event: ev.SegmentsDeleted, say: Voice) -> Words:
    headline = say.trn(
        "{name} on {node}: {n} old segment deleted, log now starts at offset {log_start_offset}",
        "{name} on {node}: {n} old segments deleted, log now starts at offset {log_start_offset}",
        event.count,
        name=f"{event.topic}-{event.partition}",
        node=say.node(event.node_id),
        log_start_offset=say.number(event.log_start_offset),
    )
    return Words(headline, say.message(event.cause), say.size(event.size_bytes))


WORDINGS: Final[Wordings] = {
    ev.LogTruncated: Wording(_truncated),
    ev.LogRecovered: Wording(_recovered, lambda event: logging.WARNING if event.is_damaged else logging.INFO),
    ev.LogDirectoryFailed: Wording(_directory_failed, logging.ERROR),
    ev.ReplicaFailed: Wording(_replica_failed, logging.ERROR),
    ev.LogCompacted: Wording(_compacted),
    ev.LogUncleanable: Wording(_uncleanable, logging.WARNING),
    ev.SegmentsDeleted: Wording(_segments_deleted),
}
