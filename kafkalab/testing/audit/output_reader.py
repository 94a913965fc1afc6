"""Reads an application's output topics as a ``read_committed`` consumer would."""

from collections.abc import Collection, Iterator

from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.cursor import Cursor
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.record import ListedRecord


class OutputReader:
    def __init__(self, client: KafkaClient) -> None:
        self._client = client
        self._cursors: dict[TopicPartition, Cursor] = {}

    def end_offsets(self, partitions: Collection[TopicPartition], *, read_committed: bool) -> dict[TopicPartition, int]:
        """Return the end offsets of the partitions that are not empty."""
        listed = list_offsets(self._client, dict.fromkeys(partitions, LATEST), read_committed=read_committed)
        return {partition: end.offset for partition, end in listed.items() if end.offset > 0}

    def new_records(self, partition: TopicPartition, end_offset: int) -> Iterator[ListedRecord]:
        """Yield the records before ``end_offset`` that have not been read yet."""
        cursor = self._cursors.setdefault(partition, Cursor(partition.partition))
        return cursor.records(FetchedLogs(self._client, partition.topic), end_offset)
