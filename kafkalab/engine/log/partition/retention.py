"""Selects the segments that retention deletes.

Retention deletes whole segments based on three criteria: the log start offset, ``retention.bytes`` and ``retention.ms``. Each check starts
at the oldest segment and stops at the first segment that must be kept. Only segments below the high watermark are deleted, so the log start
offset never exceeds the high watermark.
"""

from collections.abc import Callable, Sequence
from enum import StrEnum
from typing import NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.segments.segment import Segment


class Cause(StrEnum):
    """Why segments were deleted."""

    LOG_START = translatable("log start offset")
    SIZE = "retention.bytes"
    AGE = "retention.ms"


class Expired(NamedTuple):
    """The number of consecutive segments to delete, and the reason, such as ``retention.ms``. The number excludes older segments that are
    already being deleted for another reason.
    """

    segments: int
    cause: Cause


def expired_segments(
    segments: Sequence[Segment], config: LogConfig, *, log_start_offset: int, log_end_offset: int, high_watermark: int, wall_ms: int
) -> list[Expired]:
    """Return the number of segments to delete for each reason. The reasons are checked in this order: the log start offset,
    ``retention.bytes``, then ``retention.ms``.
    """
    found: list[Expired] = []
    at = 0

    def apply(is_expired: Callable[[int, Segment], bool], cause: Cause) -> None:
        nonlocal at
        first = at
        while at < len(segments):
            is_last = at + 1 == len(segments)
            segment = segments[at]
            end_offset = log_end_offset if is_last else segments[at + 1].base_offset
            # Do not delete an empty active segment, because the log would have to recreate it immediately.
            if end_offset > high_watermark or (is_last and not segment.size) or not is_expired(at, segment):
                break
            at += 1
        if at > first:
            found.append(Expired(at - first, cause))

    apply(lambda number, _: number + 1 < len(segments) and segments[number + 1].base_offset <= log_start_offset, Cause.LOG_START)
    if not config.deletes_old_segments:
        return found
    if config.retention_bytes >= 0:
        excess = sum(segment.size for segment in segments[at:]) - config.retention_bytes

        def is_in_excess(_: int, segment: Segment) -> bool:
            nonlocal excess
            if excess < segment.size:
                return False
            excess -= segment.size
            return True

        apply(is_in_excess, Cause.SIZE)
    if config.retention_ms >= 0:
        apply(lambda _, segment: wall_ms - segment.largest_timestamp() > config.retention_ms, Cause.AGE)
    return found
