"""A producer that sends numbered records at a steady rate."""

from __future__ import annotations

import time
from dataclasses import replace
from functools import partial
from string import ascii_uppercase
from typing import Final

from confluent_kafka import KafkaError, KafkaException, Message, Producer

from kafkalab.workload.pacing import Pace
from kafkalab.workload.programs.report import PartitionReport, ProgramReport
from kafkalab.workload.programs.running import POLL_S, RunningProgram, Statistics

FLUSH_TIMEOUT_S: Final = 10.0
TICK_MIN_S: Final = 0.002
BUFFERED_RECORDS_MAX: Final = 1_000_000
"""Each has a Python callback. With the default buffer, the limit in bytes is reached first."""


class RunningProducer(RunningProgram):
    """A stop sends what is buffered; records that are not delivered in time count as failed."""

    _number = 0
    _is_blocked = False

    def run(self) -> None:
        producer = Producer({**self._settings, "queue.buffering.max.messages": BUFFERED_RECORDS_MAX})
        pace = Pace(self._spec.number("rate"), time.monotonic())
        while not self.stopping.is_set():
            self._produce(producer, pace.take(time.monotonic()))
            producer.poll(pace.next_in_s(TICK_MIN_S, POLL_S))
        if producer.flush(FLUSH_TIMEOUT_S):
            producer.purge()
            producer.flush(1.0)
        self._send_final_counts()

    def _produce(self, producer: Producer, count: int) -> None:
        keys, size, partition = (self._spec.number(name) for name in ("keys", "value_bytes", "partition"))
        for _ in range(count):
            value = f'{{"number":{self._number},"padding":"'.ljust(size - 2, ".") + '"}'
            key = _key(self._number % keys) if keys else None
            try:
                producer.produce(self._spec.topic, value, key, partition, on_delivery=partial(self._delivered, self._number))
            except BufferError:
                self._is_blocked = True
                return
            except KafkaException as e:
                self._failed += 1
                self._take_error(e.args[0])
            self._is_blocked = False
            self._number += 1

    def _delivered(self, number: int, error: KafkaError | None, message: Message) -> None:
        if error is None:
            self._count(number, message)
        else:
            self._failed += 1
            self._take_error(error)

    def _complete(self, report: ProgramReport, statistics: Statistics, topic: Statistics) -> ProgramReport:
        return replace(
            report,
            is_blocked=self._is_blocked,
            buffered=statistics["msg_cnt"],
            buffered_bytes=statistics["msg_size"],
            buffer_max_bytes=statistics["msg_size_max"],
            batches=topic["batchcnt"]["cnt"] if topic else 0,
            batched_records=topic["batchcnt"]["sum"] if topic else 0,
            batched_bytes=topic["batchsize"]["sum"] if topic else 0,
            # Partition -1 holds records until the topic's partitions are known.
            partitions=tuple(self._partition(one) for one in topic.get("partitions", {}).values() if one["partition"] >= 0),
        )

    def _partition(self, one: Statistics) -> PartitionReport:
        # The length of a partition's queue is left out: librdkafka reports 0 for the part that a broker's thread has taken.
        return PartitionReport(one["partition"], one["leader"], self._done[one["partition"]])


def _key(index: int) -> str:
    """A to Z, then A1 to Z1, and so on: short enough to be written on a record in the window."""
    round_number, letter = divmod(index, len(ascii_uppercase))
    return f"{ascii_uppercase[letter]}{round_number or ''}"
