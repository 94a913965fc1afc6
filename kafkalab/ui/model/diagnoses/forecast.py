"""Predicts which segments of a topic are deleted next, under current or proposed configs."""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from math import inf
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import KEPT_FOR_EVER, RetentionFacts, SegmentFacts
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Group, Partition, Topic
from kafkalab.ui.model.diagnoses.retention import Fate, fates
from kafkalab.ui.theme.formats import format_bytes, join_names, short_name

RETENTION_SETTINGS: Final = ("cleanup.policy", "retention.ms", "retention.bytes")
SOON_MS: Final = 300_000
"""Kafka's default for log.retention.check.interval.ms. Segments that expire within this time may be deleted at the next check."""


class SegmentForecast(NamedTuple):
    """The retention forecast for one segment of a leader replica, under the current and the proposed configs."""

    partition: TopicPartition
    segment: SegmentFacts
    records: int
    present: Fate
    changed: Fate


def retention_of(values: Mapping[str, str], base: RetentionFacts = KEPT_FOR_EVER) -> RetentionFacts:
    """A copy of ``base`` with the given retention configs overridden."""
    return base._replace(
        deletes="delete" in values["cleanup.policy"] if "cleanup.policy" in values else base.deletes,
        retention_ms=int(values.get("retention.ms") or base.retention_ms),
        retention_bytes=int(values.get("retention.bytes") or base.retention_bytes),
    )


def forecast(topic: Topic, changes: Mapping[str, str], now_ms: float) -> list[SegmentForecast]:
    """Predict when each non-empty segment would be deleted if the config ``changes`` were applied. Return the forecasts in deletion
    order.
    """
    rows = []
    for partition in topic.sorted_partitions:
        if (replica := partition.leader_replica) is None:
            continue
        changed = retention_of(changes, replica.retention)
        start = replica.log_start_offset
        under = partial(fates, replica.segment_list, log_start_offset=start, now_ms=now_ms, bytes_per_second=partition.appended.rate)
        old = under(replica.retention, high_watermark=replica.high_watermark)
        # Retention never deletes records above the high watermark. Ignore that restriction in the preview, because those records will be
        # committed soon.
        new = old if changed == replica.retention else under(changed, high_watermark=-1)
        name = partition.topic_partition
        for segment, present, coming in zip(replica.segment_list, old, new, strict=True):
            if segment.size_bytes:
                records = segment.end_offset - max(start, segment.base_offset) - segment.empty_offsets
                rows.append(SegmentForecast(name, segment, max(0, records), present, coming))
    return sorted(rows, key=lambda row: row.changed.due_ms)


def loss_words(topic: Topic, rows: Sequence[SegmentForecast], groups: Iterable[Group], name: str, old: str, new: str) -> str:
    """Describe the data that would be lost by changing a config from ``old`` to ``new``, or return an empty string if there is no loss.
    ``rows`` predicts when each segment would be deleted.
    """
    if _enables_compaction(name, old, new) or not all(map(_are_segments_known, topic.partitions.values())):
        return risk_words(name, old, new)
    lost = [row for row in rows if row.changed.due_ms < min(SOON_MS, row.present.due_ms)]
    if not lost:
        return ""
    records, size = sum(row.records for row in lost), format_bytes(sum(row.segment.size_bytes for row in lost))
    if any(row.changed.due_ms for row in lost):
        words = trn(
            "{n} record ({size}) expires within five minutes.", "{n} records ({size}) expire within five minutes.", records, size=size
        )
    else:
        words = trn(
            "Deletes {n} record ({size}) at the next retention check.",
            "Deletes {n} records ({size}) at the next retention check.",
            records,
            size=size,
        )
    return f"{words} {unread_words(groups, {row.partition: row.segment.end_offset for row in lost})}".strip()


def cleaning_loss_words(topic: Topic, number: int | None, groups: Iterable[Group], now_ms: float) -> str:
    """Describe the data that would be lost if a partition's log were cleaned now. Return an empty string if nothing would be lost. If
    ``number`` is None, consider all partitions in the topic.
    """
    partitions = [partition for partition in topic.partitions.values() if number in (None, partition.partition)]
    lost = [row for row in forecast(topic, {}, now_ms) if number in (None, row.partition.partition) and row.present.due_ms == 0]
    sentences = []
    if not all(map(_are_segments_known, partitions)):
        sentences.append(tr("Deletes the records in all expired segments."))
    elif records := sum(row.records for row in lost):
        size = format_bytes(sum(row.segment.size_bytes for row in lost))
        sentences.append(trn("Deletes {n} expired record ({size}).", "Deletes {n} expired records ({size}).", records, size=size))
        sentences.append(unread_words(groups, {row.partition: row.segment.end_offset for row in lost}))
    if any(replica.outline.cleaner is not None for partition in partitions for replica in partition.replicas.values()):
        sentences.append(tr("Compaction deletes all but the latest record for each key."))
    return " ".join(filter(None, sentences))


def _are_segments_known(partition: Partition) -> bool:
    return (leader := partition.leader_replica) is not None and 0 < leader.segments <= len(leader.segment_list)


def risk_words(name: str, old: str, new: str) -> str:
    """Describe how a config change could lose data, regardless of the topic's current contents. Returns an empty string if there is no
    risk. ``name`` may also be a broker config that sets a topic default.
    """
    name = name.removeprefix("log.")
    if _enables_compaction(name, old, new):
        return tr("Compaction deletes all but the latest record for each key.")
    return (
        tr("Records that exceed the new retention limit are deleted at the next retention check.") if _is_stricter(name, old, new) else ""
    )


def deletion_words(offsets: int, topics: Iterable[Topic | None]) -> str:
    """Return a sentence that says how many records would be deleted from ``topics``. ``offsets`` is the total number of offsets in the
    ranges to delete.
    """
    replicas = (partition.leader_replica for topic in topics if topic is not None for partition in topic.partitions.values())
    if any(replica is not None and replica.empty_offsets for replica in replicas):
        return trn("Deletes at most {n} record.", "Deletes at most {n} records.", offsets)
    return trn("Deletes {n} record.", "Deletes {n} records.", offsets)


def unread_words(groups: Iterable[Group], before: Mapping[TopicPartition, int]) -> str:
    """Return a sentence that names the groups whose committed offsets are still below the offsets in ``before``. Return an empty string if
    there are no such groups.
    """
    behind = [
        group.group_id for group in groups if any(tp in before and place.committed < before[tp] for tp, place in group.partitions.items())
    ]
    return (
        tr("Some of these records have not been read by {groups} yet.").format(
            groups=join_names([short_name(name) for name in sorted(behind)])
        )
        if behind
        else ""
    )


def _enables_compaction(name: str, old: str, new: str) -> bool:
    return name == "cleanup.policy" and "compact" in new and "compact" not in old


def _is_stricter(name: str, old: str, new: str) -> bool:
    if name == "cleanup.policy":
        return "delete" in new and "delete" not in old
    return name in RETENTION_SETTINGS and 0 <= int(new) < (inf if int(old) < 0 else int(old))
