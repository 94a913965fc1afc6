"""Puts the records of a trace in time order."""

from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.ledger.passages import RUN_MS_MAX
from kafkalab.analysis.trace.results import TracedRecord

NEIGHBORS_MAX: Final = 20


def in_time_order(records: Iterable[TracedRecord]) -> list[TracedRecord]:
    """Sort records by time. Where the times are too close to tell, a record comes before those that its readers wrote.

    Kafka Streams and Connect copy the input's timestamp, and append times are known only roughly.
    """
    ordered: list[TracedRecord] = []
    for record in sorted(records, key=lambda record: (record.at_ms, record.timestamp_ms, record.position)):
        neighbors = range(max(0, len(ordered) - NEIGHBORS_MAX), len(ordered))
        at = next((at for at in neighbors if _must_precede(record, ordered[at])), len(ordered))
        is_moved = at < len(ordered) and record.written_ms is not None
        ordered.insert(at, record._replace(written_ms=ordered[at].at_ms) if is_moved else record)
    return ordered


def _must_precede(record: TracedRecord, other: TracedRecord) -> bool:
    if record.at_ms - other.at_ms > RUN_MS_MAX or record.topic == other.topic:
        return False
    if (letter := other.dead_letter) is not None:
        is_earlier_attempt = record.dead_letter is not None and record.dead_letter.origin == letter.origin and record.dead_letter.is_retry
        is_original = record.position in (letter.origin, letter.source) and record.position not in other.replaced_originals
        if is_original or (is_earlier_attempt and not letter.is_retry):
            return True
    return record.timestamp_ms == other.timestamp_ms and _was_read_by(record, other.writer) and not _was_read_by(other, record.writer)


def _was_read_by(record: TracedRecord, application: str) -> bool:
    return any(reader.application == application and reader.fetch_count for reader in record.readers)
