"""Keeps the latest Fetch responses sent to each application, so that the user can inspect a record that a consumer is stuck on."""

from collections import Counter, deque
from collections.abc import Container, Iterator, Set
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.applications.odd_records import Inspection, Outline, find_odd_record
from kafkalab.analysis.applications.requests import Sample
from kafkalab.analysis.requests.partitions import PartitionFacts, partitions_of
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
    asked_offsets: dict[tuple[str, int], int]
    size_bytes: int
    at_ms: float


class FetchedOffsets(NamedTuple):
    """What one response delivered from one partition."""

    offsets: range
    at_ms: float
    """When the response was sent."""


class KeptRecords(NamedTuple):
    records: list[Record]
    """In the order of their offsets."""
    known_offsets: set[int]
    """The offsets in batches that were captured whole. Those without a record hold a marker, or were compacted."""

    def covers(self, offsets: range) -> bool:
        return len(offsets) <= len(self.known_offsets) and self.known_offsets.issuperset(offsets)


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
        asked_offsets = {(part.topic, part.partition): part.asked_offset for part in sample.partitions if part.batches}
        delivery = _Delivery(row, offsets, asked_offsets, size_bytes, sample.at_ms + row.latency_ms)
        self._kept.setdefault(row.application, deque()).append(delivery)
        self._sizes[row.application] += size_bytes
        while self._sizes.total() > KEPT_BYTES_MAX:
            name, _ = self._sizes.most_common(1)[0]
            self._sizes[name] -= self._kept[name].popleft().size_bytes
            if not self._kept[name]:
                del self._kept[name], self._sizes[name]

    def inspect(
        self,
        application: str,
        topic: str,
        partition: int,
        offset: int,
        *,
        checks_later_fields: bool = False,
        handled: Container[Outline] = (),
    ) -> Inspection:
        """Compare the record at an offset with the neighboring records that the application received."""
        inspection = Inspection()
        for delivery, part, _ in self._sources(application, topic, partition, range(offset, offset + 1)):
            header = next(batch.header for batch in part.batches if offset < batch.header.next_offset)
            inspection = Inspection(codec=Codec(header.codec), requests=(delivery.row.id,), delivered_ms=delivery.at_ms)
        kept = self.records(application, topic, partition, range(offset - RECORDS_BEFORE, offset + RECORDS_AFTER))
        return inspection._replace(odd=find_odd_record(kept.records, offset, checks_later_fields=checks_later_fields, handled=handled))

    def records(self, application: str, topic: str, partition: int, offsets: range) -> KeptRecords:
        """Return the records in a range that the application has received, as far as they were captured."""
        kept = KeptRecords([], set())
        for _, part, wanted in self._sources(application, topic, partition, offsets):
            decoded = list(islice(part.records(), RECORDS_DECODED_MAX))
            kept.records.extend(record for record in decoded if record.offset in wanted)
            if len(decoded) < RECORDS_DECODED_MAX:
                for header in (batch.header for batch in part.batches if batch.is_whole):
                    kept.known_offsets.update(range(max(header.base_offset, offsets.start), min(header.next_offset, offsets.stop)))
        kept.records.sort(key=lambda record: record.offset)
        return kept

    def fetches_of(self, application: str, instance: str, since_ms: float) -> dict[tuple[str, int], list[FetchedOffsets]]:
        """Return what an instance has received from each partition since some time, oldest first."""
        fetches: dict[tuple[str, int], list[FetchedOffsets]] = {}
        for delivery in self._kept.get(application, ()):
            if delivery.row.instance == instance and delivery.at_ms >= since_ms:
                for partition, offsets in delivery.offsets.items():
                    # A batch can start before the offset that was asked for.
                    delivered = range(max(offsets.start, delivery.asked_offsets[partition]), offsets.stop)
                    fetches.setdefault(partition, []).append(FetchedOffsets(delivered, delivery.at_ms))
        return fetches

    def _sources(
        self, application: str, topic: str, partition: int, offsets: range
    ) -> Iterator[tuple[_Delivery, PartitionFacts, set[int]]]:
        """Yield the latest response that has each of the offsets, with the offsets that it provides."""
        missing = set(offsets)
        for delivery in reversed(self._kept.get(application, ())):
            delivered = delivery.offsets.get((topic, partition), range(0))
            wanted = missing.intersection(range(max(delivered.start, offsets.start), min(delivered.stop, offsets.stop)))
            if wanted:
                missing -= wanted
                (part,) = (part for part in partitions_of(delivery.row) if (part.topic, part.partition) == (topic, partition))
                yield delivery, part, wanted
