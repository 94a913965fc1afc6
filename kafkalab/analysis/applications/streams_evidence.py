"""Keeps what one Kafka Streams application has logged and reported about its own processing."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.telemetry.drops import DroppedRecord, Drops
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.engine.telemetry.client_reports import STREAMS_ENTRIES_MAX, StreamsReport, SubtopologyDrops, SubtopologyItem

RECORDS_MAX: Final = 200
"""How many dropped records are listed for each reason. Each is repeated in every update of the summary."""


@dataclass(slots=True)
class LoggedDrops:
    """The records that were logged with one reason."""

    total: int = 0
    records: dict[RecordPosition, DroppedRecord] = field(default_factory=dict)
    last_ms: float = 0.0

    def add(self, record: DroppedRecord | None, now_ms: float) -> None:
        """Count a line. A record that misses several windows, or is processed again, has several lines and counts once."""
        self.last_ms = now_ms
        if record is None or self.records.pop(record.position, None) is None:
            self.total += 1
        if record is not None:
            self.records[record.position] = record
        if len(self.records) > RECORDS_MAX:
            del self.records[next(iter(self.records))]


@dataclass(slots=True)
class StreamsEvidence:
    """The evidence about one ``application.id``. It accumulates across restarts."""

    group: str
    logged: dict[str, LoggedDrops] = field(default_factory=dict)
    """Keyed by reason."""
    is_output_complete: bool = True
    counted: Counter[str] = field(default_factory=Counter)
    """The drop counters, keyed by sub-topology."""
    counted_ms: float = 0.0
    """When a counter last rose."""
    items: set[SubtopologyItem] = field(default_factory=set)
    items_since_ms: float = 0.0

    @property
    def drops(self) -> list[Drops]:
        return [
            Drops(reason, each.total, tuple(each.records.values()), self.group, self.is_output_complete, each.last_ms)
            for reason, each in self.logged.items()
        ]

    @property
    def report(self) -> StreamsReport:
        counters = tuple(SubtopologyDrops(name, drops) for name, drops in sorted(self.counted.items()))
        return StreamsReport(counters, tuple(sorted(self.items)), self.group, self.counted_ms)

    def take_counters(self, report: StreamsReport, before: StreamsReport | None, now_ms: float) -> None:
        """Add what a client has counted since its report ``before``."""
        known = {} if before is None else dict(before.counters)
        for name, drops in report.counters:
            if name in self.counted or len(self.counted) < STREAMS_ENTRIES_MAX:
                added = max(0, drops - known.get(name, 0))
                self.counted[name] += added
                if added:
                    self.counted_ms = now_ms

    def take_items(self, report: StreamsReport, first_started_ms: float) -> None:
        """Add a client's items. Those from before the oldest running instance are removed, because the topology may have changed."""
        if first_started_ms > self.items_since_ms:
            self.items.clear()
            self.items_since_ms = first_started_ms
        for item in report.items:
            if len(self.items) < STREAMS_ENTRIES_MAX:
                self.items.add(item)
