"""Topic metrics and their table columns."""

from math import inf
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.levels import RetentionFacts
from kafkalab.ui.itemmodels.tables import Column, Order
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.entities import Topic
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.retention import plain_span, short_ago
from kafkalab.ui.model.record_counts import RecordCount, count_records
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count, format_rate


class TopicRow(NamedTuple):
    """A topic's metrics, summed across its partition leaders."""

    topic: Topic
    records: RecordCount
    size_bytes: int  # -1 if unknown
    records_per_second: float
    retention: RetentionFacts | None
    under_replicated: int
    leaderless: int
    idle_ms: float  # time since the last write; infinite if there are no records
    is_by_timestamp: bool  # the time of the last write is unknown, so idle_ms is the age of the newest record's timestamp


def topic_row(topic: Topic, now_ms: float, retention: RetentionFacts | None = None, newest_ms: int = -1) -> TopicRow:
    """Build a topic's table row. ``retention`` and ``newest_ms`` are used as fallbacks for external clusters, which do not report their
    segments.
    """
    under_replicated = leaderless = 0
    size, rate = -1, 0.0
    last_write_ms = -1
    for partition in topic.partitions.values():
        under_replicated += partition.is_under_replicated
        leaderless += partition.is_leaderless
        rate += partition.records.rate
        replica = partition.leader_replica or next(iter(partition.replicas.values()), None)
        if replica is None:
            continue
        if replica.size_bytes >= 0:
            size = max(size, 0) + replica.size_bytes
        last_write_ms = max(last_write_ms, replica.last_write_ms)
        # Check the last two segments, because the active segment may be empty.
        for segment in replica.segment_list[-2:]:
            retention, newest_ms = replica.retention, max(newest_ms, segment.max_timestamp)
    is_by_timestamp = last_write_ms < 0 and not rate
    since_ms = newest_ms if is_by_timestamp else last_write_ms
    idle_ms = 0.0 if rate else inf if since_ms < 0 else max(0.0, now_ms - since_ms)
    records = count_records(topic, may_be_compacted=retention is not None and not retention.deletes)
    return TopicRow(topic, records, size, rate, retention, under_replicated, leaderless, idle_ms, is_by_timestamp)


def _last_write(row: TopicRow) -> str:
    if row.idle_ms == inf:
        return UNKNOWN
    ago = short_ago(row.idle_ms)
    return tr("dated {ago}").format(ago=ago) if row.is_by_timestamp else ago


def _retention(row: TopicRow) -> str:
    kept = row.retention
    if kept is None:
        return UNKNOWN
    if not kept.deletes:
        return tr("compacted")
    limits = [show(limit) for show, limit in ((plain_span, kept.retention_ms), (format_bytes, kept.retention_bytes)) if limit >= 0]
    return ", ".join(limits) or tr("no limit")


def _retention_ms(row: TopicRow) -> float:
    kept = row.retention
    return kept.retention_ms if kept is not None and kept.deletes and kept.retention_ms >= 0 else inf


def _health(row: TopicRow) -> str:
    if row.leaderless:
        return "✕ " + tr("{count} leaderless").format(count=format_count(row.leaderless))
    return f"▲ {row.under_replicated} / {len(row.topic.partitions)}" if row.under_replicated else ""


COLUMNS: Final[tuple[Column[TopicRow], ...]] = (
    Column(
        translatable("Topic"),
        lambda row: row.topic.name,
        name=True,
        colour=lambda row: row.topic.colour,
        width=144,
        grows=True,
        initial_order=Order.ASCENDING,
    ),
    Column(
        translatable("Partitions"),
        lambda row: format_count(len(row.topic.partitions)),
        lambda row: len(row.topic.partitions),
        mono=True,
        width=76,
    ),
    Column(
        translatable("Replicas"),
        lambda row: str(row.topic.replication_factor) if row.topic.has_known_replicas else UNKNOWN,
        lambda row: row.topic.replication_factor,
        mono=True,
        width=68,
    ),
    Column(
        translatable("Records"),
        lambda row: str(row.records),
        lambda row: row.records.records,
        mono=True,
        tip=translatable(
            "Number of records below the high watermark, including transaction markers. ≤ indicates an upper bound, because compaction "
            "may have removed some records."
        ),
        width=86,
    ),
    Column(
        translatable("Size"),
        lambda row: format_bytes(row.size_bytes) if row.size_bytes >= 0 else UNKNOWN,
        lambda row: row.size_bytes,
        mono=True,
        tip=translatable("Total size, counting one replica per partition"),
        width=76,
    ),
    Column(translatable("Rate"), lambda row: format_rate(row.records_per_second), lambda row: row.records_per_second, mono=True, width=76),
    Column(translatable("Retention"), _retention, _retention_ms, mono=True, width=86),
    Column(
        translatable("Under-replicated"),
        _health,
        lambda row: max(row.under_replicated, row.leaderless),
        mono=True,
        tone=lambda row: Tone.ERROR if row.leaderless else Tone.WARN if row.under_replicated else Tone.MUTED,
        width=124,
    ),
    Column(
        translatable("Last write"),
        _last_write,
        lambda row: row.idle_ms,
        mono=True,
        tone=lambda _: Tone.MUTED,
        tip=translatable("When a broker last stored a record. If that is unknown, “dated” gives the newest record's timestamp."),
        width=100,
    ),
)
