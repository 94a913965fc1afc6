"""Explains that records are missing from a list because they were deleted."""

from collections.abc import Iterable, Sequence
from typing import Final

from kafkalab.analysis.explanations import EXPIRED_ON_ARRIVAL
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.log.partition.retention import Cause
from kafkalab.engine.telemetry.frameworks import is_repartition_topic
from kafkalab.engine.telemetry.storage import DeletedSegment
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.theme.formats import format_recent_time

REPORT_SKEW_MS: Final = 1_000
"""How much earlier than a deletion the finding about it can be dated."""


def why_deleted(partitions: Sequence[Partition], findings: Iterable[Finding], now_ms: float) -> str:
    """Say when and why the records of some partitions of a topic were deleted. Empty if they have records, or never had any."""
    emptied = [partition for partition in partitions if partition.log_start_offset > 0]
    if not emptied or any(partition.log_start_offset < partition.log_end_offset for partition in partitions):
        return ""
    offsets = sum(partition.log_start_offset for partition in emptied)
    sentences = [trn("All records have been deleted ({n} offset).", "All records have been deleted ({n} offsets).", offsets)]
    last = max(filter(None, map(_last_expired, emptied)), key=lambda segment: segment.at_ms, default=None)
    if last is not None:
        text = tr("Retention deleted the last segment at {time}, because of {config}.")
        sentences.append(text.format(time=format_recent_time(last.at_ms, now_ms), config=last.cause))
        expiries = (each for each in findings if each.kind == EXPIRED_ON_ARRIVAL and each.topic == emptied[0].topic)
        if any(finding.last_ms >= last.at_ms - REPORT_SKEW_MS for finding in expiries):
            sentences.append(tr("The records' timestamps were already older than retention.ms when they arrived."))
    elif is_repartition_topic(emptied[0].topic):
        sentences.append(_purge_words())
    return " ".join(sentences)


def why_offset_is_missing(partitions: Sequence[Partition], offset: int) -> str:
    """Explain why the list of a repartition topic starts after the offset that was asked for. Empty in any other case."""
    if not partitions or not all(is_repartition_topic(each.topic) and 0 <= offset < each.log_start_offset for each in partitions):
        return ""
    return tr("Offset {offset} is no longer in the log.").format(offset=offset) + " " + _purge_words()


def _purge_words() -> str:
    return tr(
        "Kafka Streams purges the records of a repartition topic once it has processed them. Look for the original record in the "
        "application's input topic, or raise repartition.purge.interval.ms and write it again."
    )


def _last_expired(partition: Partition) -> DeletedSegment | None:
    """Return the segment whose deletion emptied a partition, unless a request had deleted its records."""
    replica = partition.leader_replica
    if replica is None or not replica.deleted_segments:
        return None
    last = replica.deleted_segments[-1]
    return last if last.end_offset == partition.log_start_offset and last.cause in (Cause.AGE, Cause.SIZE) else None
