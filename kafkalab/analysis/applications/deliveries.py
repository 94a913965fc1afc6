"""Keeps the latest Fetch responses sent to each application, so that the user can inspect a record that a consumer is stuck on."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Set
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.applications.odd_records import Inspection, find_odd_record
from kafkalab.analysis.applications.requests import Sample
from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.record.batch import Record
from kafkalab.engine.record.compression import Codec

KEPT_BYTES_MAX: Final = 8_000_000
ROW_OVERHEAD_BYTES: Final = 2_000
RECORDS_BEFORE: Final = 20
RECORDS_AFTER: Final = 200
RECORDS_DECODED_MAX: Final = 10_000
"""The maximum number of records to decode from one Fetch response."""


class _Delivery(NamedTuple):
    row: Row
    offsets: dict[tuple[str, int], range]
    size_bytes: int
    at_ms: float


class Deliveries:
    """A bounded store of Fetch responses. When the store is full, it finds the application that uses the most space and evicts that
    application's oldest responses.
    """

    def __init__(self) -> None:
        self._kept: dict[str, deque[_Delivery]] = {}
        self._sizes: Counter[str] = Counter()

    def clear(self) -> None:
        self._kept.clear()
        self._sizes.clear()

    def keep_only(self, applications: Set[str]) -> None:
        """Drop the responses that were sent to any other application."""
        for name in self._kept.keys() - applications:
            del self._kept[name], self._sizes[name]

    def add(self, sample: Sample) -> None:
        row = sample.row
        offsets = {
            (part.topic, part.partition): range(part.batches[0].header.base_offset, part.batches[-1].header.next_offset)
            for part in sample.partitions
            if part.batches
        }
        if not offsets or (frame := row.response_frame) is None:
            return
        size_bytes = ROW_OVERHEAD_BYTES + row.request_size + len(frame.kept)
        self._kept.setdefault(row.application, deque()).append(_Delivery(row, offsets, size_bytes, sample.at_ms + row.latency_ms))
        self._sizes[row.application] += size_bytes
        while self._sizes.total() > KEPT_BYTES_MAX:
            name, _ = self._sizes.most_common(1)[0]
            self._sizes[name] -= self._kept[name].popleft().size_bytes
            if not self._kept[name]:
                del self._kept[name], self._sizes[name]

    def inspect(self, application: str, topic: str, partition: int, offset: int, *, checks_later_fields: bool = False) -> Inspection:
        """Compare the record at an offset with the neighboring records that the application received."""
        missing = set(range(offset - RECORDS_BEFORE, offset + RECORDS_AFTER))
        records: list[Record] = []
        inspection = Inspection()
        for delivery in reversed(self._kept.get(application, ())):
            offsets = delivery.offsets.get((topic, partition), range(0))
            wanted = missing.intersection(range(max(offsets.start, offset - RECORDS_BEFORE), min(offsets.stop, offset + RECORDS_AFTER)))
            if not wanted:
                continue
            missing -= wanted
            (part,) = (part for part in partitions_of(delivery.row) if (part.topic, part.partition) == (topic, partition))
            records += (record for record in islice(part.records(), RECORDS_DECODED_MAX) if record.offset in wanted)
            if offset in wanted:
                header = next(batch.header for batch in part.batches if offset < batch.header.next_offset)
                inspection = Inspection(codec=Codec(header.codec), requests=(delivery.row.id,), delivered_ms=delivery.at_ms)
        records.sort(key=lambda record: record.offset)
        return inspection._replace(odd=find_odd_record(records, offset, checks_later_fields=checks_later_fields))
