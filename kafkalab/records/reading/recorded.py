"""Reads the record batches that a recording's captured requests contain."""

from bisect import bisect_right
from collections.abc import Collection, Mapping

from kafkalab.records.reading.batches import Fetched
from kafkalab.records.reading.query import RecordedPartition
from kafkalab.records.record import TransactionStatus


class RecordedLogs:
    """A topic's partitions as far as they were captured. The other offsets appear as gaps."""

    def __init__(self, topic: str, partitions: Mapping[int, RecordedPartition]) -> None:
        self.topic = topic
        self._partitions = partitions

    def ranges(self, partition: int | None) -> dict[int, range | None]:
        return {number: recorded.offsets for number, recorded in self._partitions.items() if partition in (None, number)}

    def offsets_at(self, partitions: Collection[int], timestamp_ms: int) -> dict[int, int]:
        def first(recorded: RecordedPartition) -> int:
            return next((batch.header.base_offset for batch in recorded.batches if batch.header.max_timestamp >= timestamp_ms), -1)

        return {number: first(self._partitions[number]) for number in partitions}

    def fetch(self, partition: int, offset: int, size_bytes: int) -> Fetched:
        batches = self._partitions[partition].batches
        start = bisect_right(batches, offset, key=lambda batch: batch.header.next_offset)
        if start == len(batches):
            return Fetched(b"")
        # The markers that end transactions may not have been captured, so one result must not mix different outcomes.
        transaction_status, data, producers = batches[start].transaction_status, bytearray(), set()
        for place in range(start, len(batches)):
            if batches[place].transaction_status is not transaction_status or (data and len(data) >= size_bytes):
                break
            data += batches[place].data
            producers.add(batches[place].header.producer_id)
        aborted = [(0, producer_id) for producer_id in producers if transaction_status is TransactionStatus.ABORTED]
        return Fetched(bytes(data), None if transaction_status is TransactionStatus.UNDECIDED else aborted)
