"""Follows where a stepping application stands in each partition, and which offsets its gate has opened."""

from collections import defaultdict
from collections.abc import Container, Iterable
from typing import Final, NamedTuple

from kafkalab.engine.broker.step_gates import GatedReader, OpenRange
from kafkalab.engine.common.ids import TopicPartition

CURRENT_WITHIN_MS: Final = 2_000
"""A reader whose last fetch is this much older than another's has left the partition, as after a leader change or a rebalance."""


class Unread(NamedTuple):
    """The offsets of a partition that the gate keeps back."""

    offsets: range
    reads_committed: bool


class Positions:
    """A client leaves a partition out of its fetches while it has records to work on, so a reader is kept until its instance is gone."""

    def __init__(self) -> None:
        self.ranges: dict[TopicPartition, OpenRange] = {}
        self.readers: dict[TopicPartition, list[GatedReader]] = {}

    def take(self, reported: Iterable[GatedReader], connected: Container[str], given_away: Container[TopicPartition]) -> None:
        """Update the readers.

        :param connected: the instances that have a connection.
        :param given_away: the partitions that the application's groups have assigned only to other applications.
        """
        by_partition: defaultdict[TopicPartition, list[GatedReader]] = defaultdict(list)
        for reader in reported:
            by_partition[reader.partition].append(reader)
        for partition in list(self.readers):
            self.readers[partition] = [reader for reader in self.readers[partition] if reader.instance in connected]
        for partition, readers in by_partition.items():
            least_idle_ms = min(reader.idle_ms for reader in readers)
            self.readers[partition] = [reader for reader in readers if reader.idle_ms <= least_idle_ms + CURRENT_WITHIN_MS]
        self.readers = {partition: readers for partition, readers in self.readers.items() if readers and partition not in given_away}

    def first_unread(self, partition: TopicPartition) -> int:
        """Return the first offset that one of a partition's readers may not fetch."""
        opened = self.ranges.get(partition)
        return min(
            opened.end_offset if opened is not None and opened.admits(reader.topic_id, reader.instance, reader.offset) else reader.offset
            for reader in self.readers[partition]
        )

    def reads_committed(self, partition: TopicPartition) -> bool:
        return all(reader.reads_committed for reader in self.readers[partition])

    def open(self, partition: TopicPartition, end_offset: int) -> None:
        """Let a partition's readers fetch up to an offset. Markers and aborted records before it pass too."""
        readers = self.readers[partition]
        topic_id = readers[-1].topic_id
        start_offset = self.first_unread(partition)
        opened = self.ranges.get(partition)
        if opened is not None and opened.topic_id == topic_id and opened.end_offset == start_offset:
            # A retry may seek back to a record of an earlier step.
            start_offset = opened.start_offset
        self.ranges[partition] = OpenRange(topic_id, start_offset, end_offset, frozenset(reader.instance for reader in readers))
