"""Writes the same numbered input records for every audit test case. They are written in three stages, so that the application has input
before, during and after a fault.
"""

import math
import threading
from collections import defaultdict
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from enum import IntEnum
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import partitions_of
from kafkalab.client.topics import retry_on_new
from kafkalab.cluster.admin import CLIENT_ID
from kafkalab.cluster.new_topics import NewTopic, create_missing
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.lab.cluster import ClusterHost
from kafkalab.records.writing.producer import NewRecord, Producer
from kafkalab.testing.audit.feed import Feed

ROUNDS_PER_STAGE: Final = 4
ROUND_INTERVAL_S: Final = 0.2
WRITE_TIMEOUT_S: Final = 120.0
"""The timeout for writing input records. It must leave enough time for a failover to complete after a broker is killed."""

ExtraRecord = Callable[[Feed], NewRecord]
"""A function that builds an extra record to inject into an input topic as part of a fault."""


class FedRecord(NamedTuple):
    """Identifies an input record."""

    topic: str
    number: int


class Stage(IntEnum):
    """A phase of an audit run. One third of the input records is written in each phase."""

    BEFORE_FAULT = 1
    DURING_FAULT = 2
    AFTER_FAULT = 3


def numbers_in(feed: Feed, stage: Stage) -> range:
    """Return the numbers of the input records to write during the given phase of an audit run."""
    return range(math.ceil(feed.size * (stage - 1) / len(Stage)), math.ceil(feed.size * stage / len(Stage)))


def numbered_record(feed: Feed, number: int) -> NewRecord:
    """Return an input record. Its number becomes its key, unless it has a key already."""
    record = feed.record(number)
    return record._replace(key=b"%d" % number) if record.key is None else record


class FiniteFeed:
    """Creates an audit's input topics, and writes the input records on a background thread. The producer is idempotent, so its retries
    during a fault cannot duplicate any input.
    """

    def __init__(self, host: ClusterHost, feeds: Sequence[Feed]) -> None:
        create_missing(host, [NewTopic(feed.topic) for feed in feeds])
        self.feeds = feeds
        self._closing = threading.Event()
        self._client = KafkaClient(
            host.own_bootstrap_servers, CLIENT_ID, timeout_s=WRITE_TIMEOUT_S, cancel=self._closing, security=host.access.security
        )
        self._producers = {feed.topic: Producer(feed.topic, codec=0) for feed in feeds}
        self._writer = ThreadPoolExecutor(1, "kafkalab-feed")
        self._writes: list[Future[None]] = []
        self.partitions = retry_on_new(self._client, lambda: {feed.topic: partitions_of(self._client, feed.topic) for feed in feeds})
        self.locations: dict[str, dict[int, tuple[TopicPartition, int]]] = {feed.topic: {} for feed in feeds}
        """The partition and offset of each written record, keyed by topic and record number. While :attr:`is_writing` is true, read
        only a copy.
        """
        self.topics_with_own_keys = {feed.topic for feed in feeds if any(key is not None for key in feed.keys)}
        self.started_ms: dict[Stage, float] = {}
        """When the writing of each stage began, on the running clock."""
        self.released = 0 if feeds else len(Stage)
        """How many of the three input stages (before, during and after the fault) have been queued for writing."""

    @property
    def is_writing(self) -> bool:
        """Whether any queued input records have not been written yet.

        :raises ClientError: if a write has failed.
        """
        while self._writes and self._writes[0].done():
            self._writes.pop(0).result()
        return bool(self._writes)

    def release(self, stage: Stage, interval_s: float = ROUND_INTERVAL_S) -> None:
        """Queue the input records for all stages up to and including ``stage``. Stages that were queued earlier are skipped."""
        while self.released < stage:
            self.released += 1
            self._writes.append(self._writer.submit(self._write_stage, Stage(self.released), interval_s))

    def insert(self, extra: ExtraRecord) -> None:
        """Write one extra record to the partition of each input topic's first record, after the records that are already queued."""
        for feed in self.feeds:
            partition = TopicPartition(feed.topic, feed.partition(0, len(self.partitions[feed.topic])))
            self._writes.append(self._writer.submit(self._write, partition, [extra(feed)]))

    def close(self) -> None:
        self._closing.set()
        self._writer.shutdown(cancel_futures=True)
        self._client.close()

    def _write_stage(self, stage: Stage, interval_s: float) -> None:
        self.started_ms[stage] = running_ms()
        for index in range(ROUNDS_PER_STAGE):
            for feed in self.feeds:
                numbers = numbers_in(feed, stage)
                size = math.ceil(len(numbers) / ROUNDS_PER_STAGE)
                self._write_round(feed, numbers[index * size : (index + 1) * size])
            self._client.pause(interval_s)

    def _write_round(self, feed: Feed, numbers: range) -> None:
        partitions = self.partitions[feed.topic]
        batches = defaultdict(list)
        for number in numbers:
            batches[TopicPartition(feed.topic, feed.partition(number, len(partitions)))].append(number)
        for partition, batch in batches.items():
            self._write(partition, [numbered_record(feed, number) for number in batch])
            _, last_offset = self._producers[feed.topic].last_written
            for offset, number in enumerate(batch, last_offset - len(batch) + 1):
                self.locations[feed.topic][number] = partition, offset

    def _write(self, partition: TopicPartition, records: Sequence[NewRecord]) -> None:
        producer = self._producers[partition.topic]
        producer.add([record._replace(partition=partition.partition) for record in records], producer.metadata(self._client))
        retry_on_new(self._client, lambda: producer.flush(self._client))
