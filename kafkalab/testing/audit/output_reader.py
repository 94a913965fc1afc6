"""Reads an application's output topics as a ``read_committed`` consumer would."""

from collections.abc import Collection, Iterator
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.batches import Chunk
from kafkalab.records.reading.logs import FetchedLogs, OutOfRange
from kafkalab.records.record import ListedRecord, Standing

FETCH_BYTES: Final = 1 << 20


class OutputReader:
    def __init__(self, client: KafkaClient) -> None:
        self._client = client
        self._read_offsets: dict[TopicPartition, int] = {}

    def end_offsets(self, partitions: Collection[TopicPartition], *, read_committed: bool) -> dict[TopicPartition, int]:
        """Return the end offsets of the partitions that are not empty."""
        listed = list_offsets(self._client, dict.fromkeys(partitions, LATEST), read_committed=read_committed)
        return {partition: end.offset for partition, end in listed.items() if end.offset > 0}

    def new_records(self, partition: TopicPartition, end_offset: int) -> Iterator[ListedRecord]:
        """Yield the records before ``end_offset`` that have not been read yet."""
        topic = partition.topic
        logs = FetchedLogs(self._client, topic)
        while (offset := self._read_offsets.get(partition, 0)) < end_offset:
            try:
                chunk = Chunk(topic, partition.partition, logs.fetch(partition.partition, offset, FETCH_BYTES), end_offset, None)
            except OutOfRange as deleted:
                self._read_offsets[partition] = max(deleted.start_offset, offset + 1)
                continue
            for record in chunk.records(backwards=False):
                if record.standing in (Standing.PLAIN, Standing.COMMITTED):
                    yield record
            self._read_offsets[partition] = max(chunk.next_offset, offset + 1)
