"""Finds the dirty part of a log that can be compacted."""

from dataclasses import dataclass
from itertools import islice

from kafkalab.engine.log.compaction.cleaning import segments_between
from kafkalab.engine.log.config import LONG_MAX
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.segments.segment import Segment
from kafkalab.engine.record.batch import HEADER_BYTES
from kafkalab.engine.telemetry.outlines import CleanerLimit


@dataclass(frozen=True, slots=True, kw_only=True)
class LogToClean:
    """A log that is a candidate for compaction (``cleanup.policy=compact``), along with the offset range of its dirty section."""

    log: Log
    first_dirty_offset: int
    first_uncleanable_offset: int
    """The base offset of the first segment that must not be compacted yet."""
    limit: CleanerLimit
    """The reason why the segment at ``first_uncleanable_offset`` cannot be compacted yet."""
    limit_ends_ms: int
    """The time at which the first uncleanable segment will be older than ``min.compaction.lag.ms``. The value is -1 if the segment is
    uncleanable for a different reason.
    """
    last_stable_offset: int
    clean_bytes: int
    cleanable_bytes: int
    is_overdue: bool
    """Whether any dirty record is older than ``max.compaction.lag.ms``."""

    @property
    def total_bytes(self) -> int:
        return self.clean_bytes + self.cleanable_bytes

    @property
    def cleanable_ratio(self) -> float:
        return self.cleanable_bytes / self.total_bytes if self.total_bytes else 0.0

    @property
    def has_segments(self) -> bool:
        """Whether any segment, dirty or not, precedes the first uncleanable offset."""
        return self.first_uncleanable_offset > self.log.log_start_offset

    @property
    def is_due(self) -> bool:
        if self.is_overdue and self.cleanable_bytes:
            return True
        return self.cleanable_ratio > self.log.config.min_cleanable_dirty_ratio


def log_to_clean(log: Log, last_stable_offset: int, wall_ms: int) -> LogToClean:
    """Compute the current compaction state of a log.

    :raises OSError: when a file cannot be read.
    """
    first_dirty_offset = log.log_start_offset if log.first_dirty_offset is None else log.first_dirty_offset
    if not log.log_start_offset <= first_dirty_offset <= log.log_end_offset:
        # The first dirty offset is out of range, because the log start offset has advanced or the log was truncated.
        first_dirty_offset = log.log_start_offset
    inactive = log.inactive_segments()
    # Exclude open transactions, the active segment and records younger than min.compaction.lag.ms.
    limit = max(first_dirty_offset, min(last_stable_offset, log.active_base_offset))
    dirty = segments_between(inactive, first_dirty_offset, log.active_base_offset)
    why, limit_ends_ms = _limit_of(log, last_stable_offset), -1
    if log.config.min_compaction_lag_ms > 0:
        for segment in segments_between(dirty, first_dirty_offset, limit):
            if (old_enough_ms := segment.largest_timestamp() + log.config.min_compaction_lag_ms) > wall_ms:
                limit = max(first_dirty_offset, segment.base_offset)
                why, limit_ends_ms = CleanerLimit.MIN_LAG, min(old_enough_ms, LONG_MAX)
                break
    behind = segments_between(inactive, limit, log.active_base_offset)
    first_uncleanable_offset = behind[0].base_offset if behind else log.active_base_offset
    return LogToClean(
        log=log,
        first_dirty_offset=first_dirty_offset,
        first_uncleanable_offset=first_uncleanable_offset,
        limit=why if behind else CleanerLimit.ACTIVE_SEGMENT,
        limit_ends_ms=limit_ends_ms,
        last_stable_offset=last_stable_offset,
        clean_bytes=sum(segment.size for segment in segments_between(inactive, -1, first_dirty_offset)),
        cleanable_bytes=sum(
            segment.size
            for segment in segments_between(inactive, min(first_dirty_offset, first_uncleanable_offset), first_uncleanable_offset)
        ),
        is_overdue=_is_overdue(log, dirty, wall_ms),
    )


def _limit_of(log: Log, last_stable_offset: int) -> CleanerLimit:
    if last_stable_offset >= log.active_base_offset:
        return CleanerLimit.ACTIVE_SEGMENT
    is_open = any(first_offset <= last_stable_offset for first_offset, _, _ in islice(log.producer_state.open_transactions(), 1))
    return CleanerLimit.OPEN_TRANSACTION if is_open else CleanerLimit.HIGH_WATERMARK


def _is_overdue(log: Log, dirty: list[Segment], wall_ms: int) -> bool:
    clean_until_ms = wall_ms - log.config.max_compaction_lag_ms
    if clean_until_ms <= 0:
        return False
    return any(0 < _first_timestamp(segment) < clean_until_ms for segment in dirty)


def _first_timestamp(segment: Segment) -> int:
    if segment.first_timestamp < 0 and segment.size:
        for _, header in segment.headers(0, chunk_bytes=HEADER_BYTES):
            segment.first_timestamp = header.max_timestamp
            break
    return segment.first_timestamp
