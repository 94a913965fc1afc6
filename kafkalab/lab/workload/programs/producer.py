"""A producer that sends numbered records at a steady rate."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from string import ascii_uppercase
from typing import Final

from confluent_kafka import KafkaError, KafkaException, Message, Producer

from kafkalab.client.partitioner import partition_of
from kafkalab.lab.workload.pacing import Pace
from kafkalab.lab.workload.programs.buffer_watch import BufferWatch
from kafkalab.lab.workload.programs.order_records import BUILT_IN_CUSTOMERS, order_text
from kafkalab.lab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.lab.workload.programs.running import POLL_S, RunningProgram, Statistics
from kafkalab.lab.workload.programs.spec import ProgramSpec

FLUSH_TIMEOUT_S: Final = 10.0
TICK_MIN_S: Final = 0.002
NOTED_RATE_MAX: Final = 300
"""Above this many records per second, the keys of buffered records are not reported, because hashing them would slow the producer."""
BUFFERED_RECORDS_MAX: Final = 1_000_000
"""The maximum number of buffered records. A limit is needed because each record keeps a Python callback in memory. With default settings,
the buffer's byte limit is reached first.
"""


class RunningProducer(RunningProgram):
    """A built-in producer. When stopped, it flushes its buffer. Records that are not delivered in time count as failed."""

    def __init__(self, spec: ProgramSpec, bootstrap_servers: str, send: Callable[[ProgramReport], None] | None, first_number: int) -> None:
        super().__init__(spec, bootstrap_servers, send)
        self._first_number = first_number
        self._keys, self._value_bytes = spec.number("keys"), spec.value_bytes
        self._buffer = BufferWatch()
        self._notes_keys = self._is_reporting and spec.text("partitioner") == "murmur2_random" and spec.number("rate") <= NOTED_RATE_MAX
        self._handed_over = 0
        self._in_transaction = 0  # number of records in the open transaction
        self._is_blocked = False
        self._waits_since_s: float | None = None  # when the producer started waiting for buffer space for its next record
        self._all_batches = self._all_batched_records = 0

    def run(self) -> None:
        producer = Producer({**self._settings, "queue.buffering.max.messages": BUFFERED_RECORDS_MAX})
        try:
            if self._spec.number("transaction_records"):
                producer.init_transactions()
                producer.begin_transaction()
            self._send_records(producer)
            self._finish(producer)
        finally:
            # A producer that runs in a thread must be closed explicitly. A producer in its own process is cleaned up when the process
            # exits.
            if not self._is_reporting:
                _close(producer)

    def _send_records(self, producer: Producer) -> None:
        pace = Pace(self._spec.number("rate"), time.monotonic())
        while not self.stopping.is_set() and self._done.total() + self._failed < self._records_max:
            self._produce(producer, min(pace.take(time.monotonic()), self._records_max - self._handed_over))
            producer.poll(pace.next_in_s(TICK_MIN_S, POLL_S))

    def _finish(self, producer: Producer) -> None:
        if self._flush(producer):
            producer.purge()
            producer.flush(1.0)
        elif self._in_transaction:
            self._end_transaction(producer)
        # Wait for one more statistics callback from librdkafka, so that the final batches are counted.
        before = self._last
        while self._is_reporting and self._last is before:
            producer.poll(POLL_S)
        self._send_final_counts()

    def _flush(self, producer: Producer) -> int:
        """Flush the buffered records on shutdown, and return the number that remain unsent."""
        return producer.flush(FLUSH_TIMEOUT_S)

    def _record(self, number: int) -> tuple[str | None, str]:
        """The key and value of a record."""
        if not self._value_bytes:
            customers = BUILT_IN_CUSTOMERS[: max(self._keys, 0)]
            return customers[number % len(customers)] if customers else _key(number, self._keys), order_text(number)
        return _key(number, self._keys), f'{{"number":{number},"padding":"'.ljust(self._value_bytes - 2, ".") + '"}'

    def _produce(self, producer: Producer, count: int) -> None:
        partition, transaction_records = self._spec.number("partition"), self._spec.number("transaction_records")
        for _ in range(count):
            number = self._first_number + self._handed_over
            key, value = self._record(number)
            try:
                producer.produce(self._spec.topic, value, key, partition, on_delivery=partial(self._delivered, number))
                self._is_blocked = False
                if key is not None and self._notes_keys:
                    self._buffer.add(number, key)
            except BufferError:
                self._is_blocked = True
                if self._may_wait():
                    return
                self._failed += 1
                self.record_error(KafkaError(KafkaError._QUEUE_FULL, "No room in the buffer within max.block.ms"))
            except KafkaException as e:
                self._is_blocked = False
                self._failed += 1
                self.record_error(e.args[0])
            self._waits_since_s = None
            self._handed_over += 1
            if transaction_records:
                self._in_transaction += 1
                if self._in_transaction == transaction_records:
                    self._end_transaction(producer)

    def _may_wait(self) -> bool:
        now_s = time.monotonic()
        if self._waits_since_s is None:
            self._waits_since_s = now_s
        return now_s - self._waits_since_s < self._spec.number("max.block.ms") / 1000

    def _end_transaction(self, producer: Producer) -> None:
        end = self._spec.text("transaction_end")
        if end == "never":
            return
        # Flush first, so that aborted records appear in the log. Otherwise, an abort would discard the buffered records before they were
        # sent.
        producer.flush()
        if end == "commit":
            producer.commit_transaction()
        else:
            producer.abort_transaction()
        producer.begin_transaction()
        self._in_transaction = 0

    def _delivered(self, number: int, error: KafkaError | None, message: Message) -> None:
        if self._is_reporting:
            self._buffer.settle(number, -1 if (partition := message.partition()) is None else partition)
        if error is None:
            self._count(number, message.partition() or 0, message.key())
        else:
            self._failed += 1
            self.record_error(error)

    def counts(self) -> ProgramReport:
        return replace(
            super().counts(), handed_over=self._handed_over, all_batches=self._all_batches, all_batched_records=self._all_batched_records
        )

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        batches, batched_records = (topic["batchcnt"]["cnt"], topic["batchcnt"]["sum"]) if topic else (0, 0)
        self._all_batches += batches
        self._all_batched_records += batched_records
        # Skip partition -1, a placeholder in which librdkafka queues records until it knows the topic's partitions.
        partitions = [partition for partition in topic.get("partitions", {}).values() if partition["partition"] >= 0]
        if partitions:
            fixed = self._spec.number("partition")
            self._buffer.place(lambda key: fixed if fixed >= 0 else partition_of(key.encode(), len(partitions)))
        return replace(
            report,
            all_batches=self._all_batches,
            all_batched_records=self._all_batched_records,
            is_blocked=self._is_blocked,
            buffered=statistics["msg_cnt"],
            buffered_bytes=statistics["msg_size"],
            buffer_max_bytes=statistics["msg_size_max"],
            batches=batches,
            batched_records=batched_records,
            batched_bytes=topic["batchsize"]["sum"] if topic else 0,
            partitions=tuple(map(self._partition, partitions)),
        )

    def _partition(self, statistics: Statistics) -> PartitionReport:
        partition, waiting = statistics["partition"], self._buffer.waiting(statistics, time.monotonic() * 1000)
        return PartitionReport(partition, statistics["leader"], self._done[partition], waiting=waiting)


def _close(producer: Producer) -> None:
    with suppress(KafkaException):  # Ignore errors, because a producer that has already failed raises the same error again here.
        producer.purge()
        producer.flush(1.0)
    producer.close()


def _key(number: int, keys: int) -> str | None:
    """Return a key from the sequence A to Z, A1 to Z1, and so on. These keys are short enough to label records in the UI."""
    if keys <= 0:
        return f"#{number}" if keys else None
    round_number, letter = divmod(number % keys, len(ascii_uppercase))
    return f"{ascii_uppercase[letter]}{round_number or ''}"
