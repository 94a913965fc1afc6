"""Predicts when each log segment will be deleted and which config causes the deletion, or explains why the segment is kept.

The logic mirrors ``engine.log.partition.retention``, which deletes whole segments, oldest first. Each retention check, such as the size or
age check, stops at the first segment that must be kept.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from math import inf

from kafkalab.engine.telemetry.levels import RetentionFacts, SegmentFacts
from kafkalab.records.times import format_time
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_bytes, format_span


@dataclass(frozen=True, slots=True)
class Fate:
    """A prediction of whether and when retention will delete a segment."""

    words: str  # the text to display, such as "in 6 d 23 h" or "kept"
    setting: str  # the name of the Kafka config that determines the outcome
    due_ms: float  # estimated time until deletion; 0 means at the next retention check, and infinity means never
    reason: Callable[[], str] = field(compare=False)
    """The full explanation. It is built lazily, because a log has hundreds of segments and only one tooltip is shown at a time."""
    is_kept: bool = False
    """Whether no limit applies. ``due_ms`` is also infinite for a size limit while nothing is written."""

    def __str__(self) -> str:
        return f"{self.words} · {self.setting}"


def _kept(setting: str, why: str) -> Fate:
    return Fate(tr("kept"), setting, inf, partial(str, why), is_kept=True)


def _due(setting: str, why: Callable[[], str]) -> Fate:
    return Fate(
        tr("at the next retention check"),
        setting,
        0,
        lambda: why() + " " + tr("Brokers check for expired segments at the interval set by log.retention.check.interval.ms."),
    )


def fates(
    segments: Sequence[SegmentFacts],
    retention: RetentionFacts,
    *,
    log_start_offset: int,
    high_watermark: int,
    now_ms: float,
    bytes_per_second: float = 0.0,
    count: int | None = None,
) -> list[Fate]:
    """Forecast retention for each segment, oldest first.

    :param bytes_per_second: the log's growth rate. Used to predict whether the size limit or the age limit will be reached first.
    :param count: forecast only this many segments.
    """
    found: list[Fate] = []
    newer_bytes = sum(segment.size_bytes for segment in segments)
    newest_ms = -1  # the newest timestamp in this or any earlier segment, because segments are deleted in order
    for number, segment in enumerate(segments[:count]):
        newer_bytes -= segment.size_bytes
        newest_ms = max(newest_ms, segment.max_timestamp)
        is_last = number + 1 == len(segments)
        if is_last and not segment.size_bytes:
            fate = _kept(tr("empty"), tr("The next record is appended here."))
        elif not is_last and segment.end_offset <= log_start_offset:
            fate = _due(tr("log start offset"), lambda: tr("All records in this segment are before the log start offset."))
        elif not retention.deletes:
            fate = _kept("cleanup.policy=compact", tr("Compaction keeps the latest record for each key, regardless of age."))
        else:
            # The last segment is still being written to. Size-based retention deletes this segment only if retention.bytes is 0.
            by_size = _by_size(retention, newer_bytes, bytes_per_second) if not is_last or not retention.retention_bytes else None
            by_age = _by_age(retention, newest_ms, now_ms)
            fate = _first_of(by_size, by_age)
        if fate.due_ms == 0:
            if 0 <= high_watermark < segment.end_offset:
                fate = _kept(
                    tr("not fully replicated"),
                    tr("Records above the high watermark are never deleted, because a replica in the ISR may not have them yet."),
                )
            else:
                # This segment will be deleted, so it does not delay the deletion of newer segments.
                newest_ms = -1
        found.append(fate)
    return found


def _by_size(retention: RetentionFacts, newer_bytes: int, bytes_per_second: float) -> Fate | None:
    limit = retention.retention_bytes
    if limit < 0:
        return None
    missing = limit - newer_bytes
    if missing <= 0:
        return _due("retention.bytes", lambda: _size_limit_text(limit))
    # If nothing is being written, the size limit is never reached and only the age limit applies.
    due_ms = missing / bytes_per_second * 1000 if bytes_per_second > 0 else inf
    return Fate(tr("after another {size}").format(size=format_bytes(missing)), "retention.bytes", due_ms, lambda: _size_limit_text(limit))


def _size_limit_text(limit: int) -> str:
    return tr("retention.bytes={limit}: the segment is deleted once the total size of newer segments reaches {size}.").format(
        limit=limit, size=format_bytes(limit)
    )


def _by_age(retention: RetentionFacts, newest_ms: int, now_ms: float) -> Fate | None:
    limit = retention.retention_ms
    if limit < 0 or newest_ms < 0:
        return None
    # Add 1 ms, because the segment must be strictly older than the limit.
    left_ms = newest_ms + limit + 1 - now_ms
    if left_ms <= 0:
        return _due("retention.ms", lambda: _age_limit_text(limit, newest_ms))
    return Fate(tr("in {span}").format(span=plain_span(left_ms)), "retention.ms", left_ms, lambda: _age_limit_text(limit, newest_ms))


def _age_limit_text(limit: int, newest_ms: int) -> str:
    return tr("retention.ms={limit}: the segment is deleted {span} after the timestamp of its newest record ({time}).").format(
        limit=limit, span=plain_span(limit), time=format_time(newest_ms)
    )


def _first_of(by_size: Fate | None, by_age: Fate | None) -> Fate:
    """Return the forecast for whichever retention limit, size or age, is reached first. Its explanation also mentions the other limit."""
    if by_size is None or by_age is None:
        return (
            by_size or by_age or _kept("retention.ms=-1", tr("retention.ms=-1 and retention.bytes=-1: nothing is deleted by age or size."))
        )
    first, other = (by_size, by_age) if by_size.due_ms < by_age.due_ms else (by_age, by_size)
    return replace(first, reason=lambda: first.reason() + "\n" + tr("Otherwise, {fate}: {why}").format(fate=other, why=other.reason()))


def policy_words(retention: RetentionFacts) -> str:
    """Describe a log's retention policy, such as ``kept for 7 d (retention.ms)``."""
    if not retention.deletes:
        return tr("compacted by key (cleanup.policy=compact)")
    if retention.retention_bytes < 0:
        words = tr("kept forever (retention.ms=-1)") if retention.retention_ms < 0 else tr("kept for {span} (retention.ms)")
    elif retention.retention_ms < 0:
        words = tr("kept up to {size} (retention.bytes)")
    else:
        words = tr("kept for {span} (retention.ms), with a size limit of {size} (retention.bytes)")
    return words.format(span=plain_span(retention.retention_ms), size=format_bytes(retention.retention_bytes))


def closing_words(retention: RetentionFacts) -> str:
    """Describe when the active segment will be rolled. Returns an empty string if the broker did not report this information."""
    if retention.segment_bytes < 0:
        return ""
    return tr(
        "New records are appended to this segment. It rolls when it reaches {size} (segment.bytes), or {span} after its first record "
        "(segment.ms)."
    ).format(size=format_bytes(retention.segment_bytes), span=plain_span(retention.segment_ms))


def short_ago(span_ms: float) -> str:
    """Format an age using only its largest unit, such as ``3 min ago``, so that it fits a narrow column."""
    unit_ms = next((unit_ms for unit_ms in (86_400_000, 3_600_000, 60_000, 1000) if span_ms >= unit_ms), 0)
    return tr("{span} ago").format(span=plain_span(span_ms // unit_ms * unit_ms)) if unit_ms else tr("now")


def plain_span(span_ms: float) -> str:
    """Format a duration, omitting zero components: ``7 d`` rather than ``7 d 0 h``."""
    units = ((86_400_000, 3_600_000, tr("{count} d")), (3_600_000, 60_000, tr("{count} h")), (60_000, 1_000, tr("{count} min")))
    for unit_ms, next_unit_ms, words in units:
        if span_ms >= unit_ms:
            return words.format(count=int(span_ms // unit_ms)) if span_ms % unit_ms < next_unit_ms else format_span(span_ms)
    return format_span(span_ms) if span_ms >= 1_000 else f"{span_ms:.0f} ms"
