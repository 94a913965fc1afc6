"""Searches the captured requests for the records that a ledger entry refers to. If the records were lost, the capture holds the only
remaining copy.
"""

from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from kafkalab.analysis.requests.partitions import PartitionFacts, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record

TIMESTAMP_TOLERANCE_MS: Final = 1_000.0
"""The tolerance for matching timestamps. It is needed because the ledger and the request capture read the clock at different stages of
handling a request.
"""


class SentRecord(NamedTuple):
    """A record as sent by its producer, with the offset that the broker assigned."""

    offset: int
    key: bytes | None
    value: bytes | None


class ProduceMark(NamedTuple):
    """The fields that the ledger uses to identify a Produce request."""

    at_ms: float
    node_id: int
    client_id: str
    topic: str
    partition: int
    offset: int
    """The offset of one of the request's records; -1 if unknown."""
    application: str = ""
    """The application name, or an empty string to match any application."""


def request_of(rows: Iterable[Row], mark: ProduceMark) -> list[Row]:
    """Find the captured Produce request that ``mark`` describes.

    Look for a request that wrote a record at ``mark.offset``. If there is none, use the failed request that is closest in time.
    """
    found: list[tuple[bool, float, Row]] = []
    for row, facts in _writes(rows, mark.node_id, mark.application, mark.client_id, (mark.topic, mark.partition), mark.at_ms, mark.at_ms):
        has_offset = 0 <= facts.offset <= mark.offset < facts.offset + max(facts.record_count, 1)
        if has_offset or facts.error_code or not row.is_delivered:
            found.append((not has_offset, abs(row.at_ms - mark.at_ms), row))
    return [min(found, key=lambda candidate: candidate[:2])[2]] if found else []


def appends_of(rows: Iterable[Row], entry: LedgerEntry) -> Iterator[tuple[Row, PartitionFacts]]:
    """Yield the Produce requests whose responses show that they wrote to a ledger entry's offset range.

    Requests sent to other leaders are ignored, because a different leader may have assigned the same offsets to different records.
    """
    span = entry.step.at_ms, max(entry.last_ms, entry.step.at_ms)
    for row, facts in _writes(rows, entry.step.node_id, entry.step.application, entry.client_id, (entry.topic, entry.partition), *span):
        if 0 <= facts.offset < entry.end_offset and facts.offset + max(facts.record_count, 1) > entry.start_offset:
            yield row, facts


def _writes(
    rows: Iterable[Row], node_id: int, application: str, client_id: str, key: tuple[str, int], first_ms: float, last_ms: float
) -> Iterator[tuple[Row, PartitionFacts]]:
    since_ms, until_ms = first_ms - TIMESTAMP_TOLERANCE_MS, last_ms + TIMESTAMP_TOLERANCE_MS
    for row in rows:
        is_own = (row.api_key, row.node_id, row.client_id) == (ApiKey.PRODUCE, node_id, client_id) and application in ("", row.application)
        if is_own and row.at_ms <= until_ms and row.at_ms + (row.latency_ms or 0.0) >= since_ms and key[0] in row.topics:
            yield from ((row, facts) for facts in partitions_of(row) if (facts.topic, facts.partition) == key)


def records_of(rows: Iterable[Row], entry: LedgerEntry) -> Iterator[SentRecord]:
    """Yield the offset, key and value of each of :func:`whole_records_of`."""
    return (SentRecord(record.offset, record.key, record.value) for record in whole_records_of(rows, entry))


def whole_records_of(rows: Iterable[Row], entry: LedgerEntry) -> Iterator[Record]:
    """Yield the records that a ledger entry refers to. Records are read only from batches that were captured in full."""
    for _, facts in appends_of(rows, entry):
        for record in facts.records():
            if entry.start_offset <= (offset := facts.offset + record.offset) < entry.end_offset:
                yield record._replace(offset=offset)
