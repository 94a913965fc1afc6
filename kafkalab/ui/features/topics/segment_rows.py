"""Builds table rows for a replica's segments, with each segment's size, age and expected deletion time."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from PySide6.QtCore import QObject

from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.records.times import format_time
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.entities import Replica
from kafkalab.ui.model.diagnoses.retention import Fate, closing_words, fates
from kafkalab.ui.theme.formats import format_ago, format_bytes, format_offset


@dataclass(frozen=True, slots=True)
class SegmentRow:
    """The table row for a log segment, including computed values such as its age."""

    facts: SegmentFacts
    state: str
    age_ms: float  # age of the newest record; -1 if the segment is empty
    fate: Fate
    state_detail: str = ""

    @property
    def offsets(self) -> int:
        """The number of offsets that the segment spans. A compacted segment contains fewer records than offsets."""
        return self.facts.end_offset - self.facts.base_offset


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


def _newest(row: SegmentRow) -> str:
    timestamp = row.facts.max_timestamp
    return format_time(timestamp) if timestamp >= 0 else "–"


def _age(row: SegmentRow) -> str:
    # Show a dash if the segment's age is negative. This can happen when record timestamps are in the future.
    return "–" if row.age_ms < 0 else format_ago(row.age_ms)


SEGMENT_COLUMNS: Final = (
    Column[SegmentRow](
        translatable("Base offset"), lambda row: format_offset(row.facts.base_offset), lambda row: row.facts.base_offset, mono=True
    ),
    Column[SegmentRow](translatable("Size"), lambda row: format_bytes(row.facts.size_bytes), lambda row: row.facts.size_bytes, mono=True),
    Column[SegmentRow](
        translatable("Age"), _age, lambda row: row.age_ms, mono=True, tip=translatable("The age of the segment's newest record")
    ),
    Column[SegmentRow](translatable("State"), lambda row: tr(row.state), detail=lambda row: row.state_detail),
    Column[SegmentRow](
        translatable("Deleted"),
        lambda row: str(row.fate),
        lambda row: row.fate.due_ms,
        tip=translatable(
            "When the segment will be deleted, and the config that determines this. If it will not be deleted, the reason is shown."
        ),
        detail=lambda row: row.fate.reason(),
    ),
    Column[SegmentRow](
        translatable("Offsets"),
        lambda row: format_offset(row.offsets),
        lambda row: row.offsets,
        mono=True,
        tip=translatable("The number of offsets in the segment. A compacted segment can have fewer records than offsets"),
    ),
    Column[SegmentRow](
        translatable("Newest record"),
        _newest,
        lambda row: row.facts.max_timestamp,
        mono=True,
        tip=translatable("Time-based retention is measured from this timestamp"),
    ),
)


def segment_table(parent: QObject | None = None) -> TableModel[SegmentRow]:
    """Create an empty table for the rows that :func:`segment_rows` returns."""
    return TableModel(SEGMENT_COLUMNS, lambda row: row.facts.base_offset, lambda row: None, parent)
