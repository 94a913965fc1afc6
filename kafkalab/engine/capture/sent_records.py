"""Finds the records of a ledger entry in the captured requests. For lost records that is the only copy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from kafkalab.engine.capture.partitions import PartitionFacts, partitions_of
from kafkalab.engine.capture.row import Row
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ledger import LedgerEntry

STAMPS_APART_MS: Final = 1_000.0
"""The ledger and the capture stamp one request at different moments of its way."""


class SentRecord(NamedTuple):
    """A record as its producer sent it, with the offset that the broker gave it."""

    offset: int
    key: bytes | None
    value: bytes | None


def appends_of(rows: Iterable[Row], entry: LedgerEntry) -> Iterator[tuple[Row, PartitionFacts]]:
    """The Produce requests whose answers have offsets of an entry. Other leaders have given the same offsets to other records."""
    since_ms, until_ms = entry.step.at_ms - STAMPS_APART_MS, max(entry.last_ms, entry.step.at_ms) + STAMPS_APART_MS
    for row in rows:
        is_own = (row.api_key, row.node_id, row.client_id) == (ApiKey.PRODUCE, entry.step.node_id, entry.client_id)
        if is_own and row.at_ms <= until_ms and row.at_ms + (row.latency_ms or 0.0) >= since_ms and entry.topic in row.topics:
            for facts in partitions_of(row):
                is_within = 0 <= facts.offset < entry.end_offset and facts.offset + max(facts.record_count, 1) > entry.start_offset
                if is_within and (facts.topic, facts.partition) == (entry.topic, entry.partition):
                    yield row, facts


def records_of(rows: Iterable[Row], entry: LedgerEntry) -> Iterator[SentRecord]:
    """The records of an entry, as far as the capture has kept their batches whole."""
    for _, facts in appends_of(rows, entry):
        for record in facts.records():
            if entry.start_offset <= (offset := facts.offset + record.offset) < entry.end_offset:
                yield SentRecord(offset, record.key, record.value)
