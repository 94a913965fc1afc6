"""A built-in consumer that polls, commits and seeks only when the user tells it to."""

import heapq
from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from queue import SimpleQueue
from typing import Final

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, TopicPartition

from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.lab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.lab.workload.programs.running import POLL_S, RunningProgram, Statistics
from kafkalab.lab.workload.programs.spec import ManualStep, ProgramSpec

POLL_TIMEOUT_S: Final = 2.0
"""How long a poll waits for its first record."""
OTHER_PARTITIONS_TIMEOUT_S: Final = 0.75
"""How much longer it waits for the partitions that have not responded yet."""
LOOKUP_TIMEOUT_S: Final = 2.0
BUFFERED_MAX: Final = 1_000


class ManualConsumer(RunningProgram):
    """A group member whose partitions are paused between polls, so that it takes part in rebalances without fetching. Unless auto-commit
    is enabled, it does not commit when it stops or loses a partition.

    Like the Java consumer, it keeps the rest of a fetch response for the following polls. It returns the oldest records first, so that
    after a crash the next poll repeats what was not committed, whichever broker responds first.
    """

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None] | None) -> None:
        super().__init__(spec, bootstrap_servers, send)
        self.steps: Final[SimpleQueue[ManualStep]] = SimpleQueue()
        """The steps to take once the consumer has joined its group. Any thread may add to it."""
        self._is_assigned = False
        self._positions: dict[int, int] = {}  # set by a poll or a seek; otherwise, reading starts at the committed offset
        self._buffer: deque[Message] = deque()  # fetched, but not yet returned by a poll
        self._unheard: set[int] = set()  # the partitions for which the current fetch has returned neither a record nor the log end
        self._committed: dict[int, int] = {}
        self._assigned_at: dict[int, int] = {}
        self._is_committed_stale = False
        self._is_polling = False
        self._last_poll: int | None = None

    def run(self) -> None:
        # Auto-commit must cover only the records that a poll has returned, and not those in the buffer.
        own = {"enable.auto.offset.store": False, "enable.partition.eof": True, "on_commit": self._on_commit}
        consumer = Consumer({**self._settings, **own})
        consumer.subscribe([self._spec.topic], on_assign=self._on_assign, on_revoke=self._on_revoke)
        while not self.stopping.is_set():
            self._receive(consumer, POLL_S)
            if self._is_committed_stale:
                # The lookup fails while the group has no coordinator, and is then repeated.
                with suppress(KafkaException):
                    self._look_up_committed(consumer)
            if self._is_assigned and not self.steps.empty():
                try:
                    self._take(consumer, self.steps.get())
                except KafkaException as e:
                    self._failed += 1
                    self.record_error(e.args[0])
        consumer.close()
        self._send_final_counts()

    def _take(self, consumer: Consumer, step: ManualStep) -> None:
        owned = {each.partition for each in consumer.assignment()}
        offsets = {partition: offset for partition, offset in (step.offsets or self._positions).items() if partition in owned}
        if step.verb == "poll":
            self._poll(consumer)
        elif step.verb == "seek":
            self._seek(offsets)
            self._assigned_at = {partition: offset for partition, offset in self._assigned_at.items() if partition not in offsets}
        elif offsets:
            self._is_committed_stale = True
            consumer.commit(offsets=self._listed(offsets), asynchronous=False)

    def _listed(self, offsets: Mapping[int, int]) -> list[TopicPartition]:
        return [TopicPartition(self._spec.topic, partition, offset) for partition, offset in offsets.items()]

    def _seek(self, offsets: Mapping[int, int]) -> None:
        self._discard({partition for partition, offset in offsets.items() if offset != self._positions.get(partition)})
        self._positions |= offsets

    def _discard(self, partitions: Collection[int]) -> None:
        self._buffer = deque(message for message in self._buffer if message.partition() not in partitions)

    def _poll(self, consumer: Consumer) -> None:
        received = 0
        self._is_polling = True
        try:
            if not self._buffer:
                self._fetch(consumer)
            polled = [self._buffer.popleft() for _ in range(min(len(self._buffer), self._spec.number("max.poll.records")))]
            # As in Kafka's consumers, a poll's records are grouped by partition. Sorting by age would suggest an order across partitions.
            for message in sorted(polled, key=lambda message: message.partition() or 0):
                partition, offset = message.partition() or 0, message.offset() or 0
                consumer.store_offsets(message)
                self._positions[partition] = offset + 1
                self._count(self._done.total(), partition, message.key(), message.value(), offset)
                received += 1
        finally:
            self._is_polling, self._last_poll = False, received

    def _fetch(self, consumer: Consumer) -> None:
        """Fill the buffer. Pausing makes librdkafka drop the records that it holds, so take them all out first."""
        ends_s = running_s() + POLL_TIMEOUT_S
        self._unheard = {each.partition for each in consumer.assignment()}
        try:
            consumer.resume(consumer.assignment())
            # Seek only now, because resuming returns to the record after the last one that was received.
            for position in self._listed(self._positions):
                consumer.seek(position)
            while not self._receive(consumer, POLL_S) and running_s() < ends_s and not self.stopping.is_set():
                pass
            ends_s = running_s() + OTHER_PARTITIONS_TIMEOUT_S
            while self._buffer and self._unheard and running_s() < ends_s:
                self._receive(consumer, POLL_S)
            ends_s, limit = running_s() + POLL_S, max(BUFFERED_MAX, self._spec.number("max.poll.records"))
            while len(self._buffer) < limit and (self._receive(consumer, max(ends_s - running_s(), 0)) or running_s() < ends_s):
                pass
        finally:
            self._buffer = deque(_oldest_first(self._buffer))
            consumer.pause(consumer.assignment())

    def _receive(self, consumer: Consumer, timeout_s: float) -> bool:
        """Serve the client's callbacks, and return whether a record was added to the buffer."""
        if (message := consumer.poll(timeout_s)) is None:
            return False
        self._unheard -= {message.partition()}
        if (error := message.error()) is None:
            self._buffer.append(message)
        elif error.code() != KafkaError._PARTITION_EOF:
            self.record_error(error)
            if error.code() == KafkaError.UNKNOWN_TOPIC_OR_PART:
                # The topic was deleted. If it is created again, the same offsets will belong to other records.
                self._recent, self._last_poll = [], None
        return error is None

    def _look_up_committed(self, consumer: Consumer) -> None:
        found = consumer.committed(owned, LOOKUP_TIMEOUT_S) if (owned := consumer.assignment()) else []
        self._committed = {each.partition: each.offset for each in found if each.offset >= 0}
        for partition in {each.partition for each in found} - self._positions.keys():
            self._assigned_at[partition] = self._committed.get(partition, -1)
        self._is_committed_stale = False

    def _on_commit(self, error: KafkaError | None, partitions: list[TopicPartition]) -> None:
        self._is_committed_stale |= error is None

    def _on_assign(self, consumer: Consumer, partitions: list[TopicPartition]) -> None:
        spec = self._spec
        if spec.text("group.protocol") == "consumer" or spec.text("partition.assignment.strategy") == "cooperative-sticky":
            consumer.incremental_assign(partitions)
        else:
            consumer.assign(partitions)
        consumer.pause(partitions)
        self._is_assigned = self._is_committed_stale = True

    def _on_revoke(self, consumer: Consumer, partitions: list[TopicPartition]) -> None:
        self._discard({each.partition for each in partitions})
        for each in partitions:
            self._positions.pop(each.partition, None)
            self._assigned_at.pop(each.partition, None)

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        assigned = [partition for partition in topic.get("partitions", {}).values() if partition["desired"]]
        return replace(
            report,
            is_joined=statistics["cgrp"]["join_state"] == "steady",
            is_polling=self._is_polling,
            last_poll=self._last_poll,
            partitions=tuple(self._partition(each["partition"], each["leader"]) for each in assigned),
        )

    def _partition(self, partition: int, leader: int) -> PartitionReport:
        committed = self._committed.get(partition, -1)
        position = self._positions.get(partition, committed)
        uncommitted = max(position - committed, 0) if committed >= 0 else self._done[partition]
        report = PartitionReport(partition, leader, self._done[partition], uncommitted=uncommitted, position=position, committed=committed)
        return report._replace(assigned_at=self._assigned_at.get(partition))


def _oldest_first(messages: Iterable[Message]) -> Iterable[Message]:
    """Interleave the partitions by timestamp. Each partition keeps its own order, whatever its timestamps are."""
    by_partition: defaultdict[int, list[Message]] = defaultdict(list)
    for message in messages:
        by_partition[message.partition() or 0].append(message)
    return heapq.merge(*(by_partition[partition] for partition in sorted(by_partition)), key=lambda message: message.timestamp()[1])
