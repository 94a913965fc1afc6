"""Explains why compaction or retention has not run on a replica yet, based on the log cleaner status that the broker reports."""

from typing import Final

from kafkalab.engine.telemetry.cleaner_wording import why_limited, why_stopped
from kafkalab.engine.telemetry.outlines import CleanerFacts, CleanerLimit, CleanerState
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Replica
from kafkalab.ui.model.diagnoses.retention import Fate, fates, plain_span
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.theme.formats import format_bytes

CENTURY_MS: Final = 100 * 365 * 86_400_000
"""A log cleanup delay of about a century or more is treated as "never". Kafka has no special value that means "never" for these delays, so
users set a huge number instead.
"""


class _SpanFormatter(WindowVoice):
    def span(self, value_ms: float) -> str:
        return plain_span(value_ms)


def cleaning_words(cluster: ClusterModel, replica: Replica) -> str:
    """Explain a replica's log cleanup status in up to three sentences. Returns an empty string if the broker has not reported the log's
    state, which is the case for external clusters.
    """
    if replica.outline.check_interval_ms < 0 or not replica.segment_list:
        return ""
    node = cluster.nodes.get(replica.node_id)
    now_ms = cluster.now_ms + (0 if node is None else node.clock_offset_s * 1000)
    if (facts := replica.outline.cleaner) is None:
        return _retention(replica, now_ms)
    if why := why_stopped(facts, _SpanFormatter()):
        return why
    if facts.state is CleanerState.RUNNING:
        return tr("Compaction is running.")
    sentences = (_ratio(replica, facts), why_limited(facts, now_ms, _SpanFormatter()), _active(replica, facts, now_ms))
    return " ".join(filter(None, (*sentences, _tombstones(replica, now_ms))))


def _ratio(replica: Replica, facts: CleanerFacts) -> str:
    if not facts.cleanable_bytes:
        return ""
    total_bytes = facts.clean_bytes + facts.cleanable_bytes
    if facts.state is not CleanerState.DUE:
        text = tr(
            "Compaction starts when more than {limit:g}% of the log is dirty (min.cleanable.dirty.ratio). Currently {dirty} of "
            "{total} is dirty."
        )
    elif facts.is_overdue:
        text = tr("Compaction is due because a record is older than max.compaction.lag.ms. The log cleaner checks every {span}.")
    else:
        text = tr("Compaction is due: {dirty} of {total} is dirty. The log cleaner checks every {span} (log.cleaner.backoff.ms).")
    return text.format(
        limit=facts.min_dirty_ratio * 100,
        dirty=format_bytes(facts.cleanable_bytes),
        total=format_bytes(total_bytes),
        span=plain_span(replica.outline.check_interval_ms),
    )


def _active(replica: Replica, facts: CleanerFacts, now_ms: float) -> str:
    if facts.cleanable_bytes or facts.limit is not CleanerLimit.ACTIVE_SEGMENT:
        return ""
    if replica.outline.rolls_after_ms < 0:
        return tr("The log is fully compacted.") if facts.clean_bytes else tr("The log is empty.")
    left_ms = replica.outline.rolls_after_ms - now_ms
    if left_ms <= 0:
        return tr(
            "The active segment is never cleaned. This segment has reached its maximum age and will roll when the next record arrives."
        )
    if left_ms > CENTURY_MS:
        text = tr("The active segment is never cleaned; it rolls at {size} (segment.bytes).")
    else:
        text = tr(
            "The active segment is never cleaned. It will roll when it reaches {size}, or on the first write after it reaches its"
            " maximum age in {span}."
        )
    return text.format(size=format_bytes(replica.retention.segment_bytes), span=plain_span(left_ms))


def _tombstones(replica: Replica, now_ms: float) -> str:
    if (horizon_ms := replica.outline.delete_horizon_ms) < 0:
        return ""
    if horizon_ms <= now_ms:
        return tr("The next compaction removes tombstones or markers whose delete.retention.ms has expired.")
    return tr("Tombstones and markers are kept for another {span} (delete.retention.ms).").format(span=plain_span(horizon_ms - now_ms))


def oldest_segment_forecast(replica: Replica, now_ms: float, bytes_per_second: float = 0.0) -> Fate | None:
    """Predict when retention will delete the oldest segment. Returns None if the broker has not reported that segment."""
    if not replica.segment_list or len(replica.segment_list) < replica.segments:
        return None
    return fates(
        replica.segment_list,
        replica.retention,
        log_start_offset=replica.log_start_offset,
        high_watermark=replica.high_watermark,
        now_ms=now_ms,
        bytes_per_second=bytes_per_second,
        count=1,
    )[0]


def _retention(replica: Replica, now_ms: float) -> str:
    if (oldest := oldest_segment_forecast(replica, now_ms)) is None:
        return tr("Retention deletes whole segments, oldest first. The broker checks for expired segments every {span}.").format(
            span=plain_span(replica.outline.check_interval_ms)
        )
    if oldest.due_ms == 0:
        text = tr(
            "The oldest segment has expired ({setting}). The broker checks for expired segments every {span} "
            "(log.retention.check.interval.ms)."
        )
        return text.format(setting=oldest.setting, span=plain_span(replica.outline.check_interval_ms))
    if oldest.is_kept:
        return oldest.reason() if replica.size_bytes else tr("The log is empty.")
    return tr("Retention deletes whole segments. The oldest will be deleted {when} ({setting}).").format(
        when=oldest.words, setting=oldest.setting
    )
