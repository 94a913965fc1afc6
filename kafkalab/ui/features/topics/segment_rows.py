"""Determines the state, age and expected deletion time of each of a replica's segments."""

from dataclasses import dataclass
from typing import Final

from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.ui.language import translatable
from kafkalab.ui.model.core.entities import Replica
from kafkalab.ui.model.diagnoses.retention import Fate, closing_words, fates


@dataclass(frozen=True, slots=True)
class SegmentRow:
    """A log segment, together with computed values such as its age."""

    facts: SegmentFacts
    state: str
    age_ms: float  # age of the newest record; -1 if the segment is empty
    fate: Fate
    state_detail: str = ""


ACTIVE: Final = translatable("active")
COMPACTED: Final = translatable("compacted")
PARTLY_COMPACTED: Final = translatable("partially compacted")
DIRTY: Final = translatable("to be compacted")
CLOSED: Final = translatable("closed")


def segment_state(facts: SegmentFacts, first_dirty_offset: int) -> str:
    """A short label for a segment's retention and compaction state."""
    if facts.is_active:
        return ACTIVE
    if first_dirty_offset < 0:
        return CLOSED
    if facts.end_offset <= first_dirty_offset:
        return COMPACTED
    return DIRTY if facts.base_offset >= first_dirty_offset else PARTLY_COMPACTED


def segment_rows(replica: Replica | None, now_ms: float, bytes_per_second: float = 0.0) -> list[SegmentRow]:
    """Build the rows for a replica's segments, newest first.

    :param bytes_per_second: the growth rate of the replica's log.
    """
    if replica is None:
        return []
    coming = fates(
        replica.segment_list,
        replica.retention,
        log_start_offset=replica.log_start_offset,
        high_watermark=replica.high_watermark,
        now_ms=now_ms,
        bytes_per_second=bytes_per_second,
    )
    return [
        SegmentRow(
            facts,
            segment_state(facts, replica.first_dirty_offset),
            now_ms - facts.max_timestamp if facts.max_timestamp >= 0 else -1.0,
            fate,
            closing_words(replica.retention) if facts.is_active else "",
        )
        for facts, fate in reversed(list(zip(replica.segment_list, coming, strict=True)))
    ]
