"""librdkafka clients that run throughout a migration: a producer of numbered records and a transactional copier."""

import logging
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition

from tests.support.waiting import wait_for

SOURCE, COPY = "numbers", "copied"
PARTITIONS = 3
PAUSE_S = 0.01
PATIENCE_S = 90.0
SILENCE_S = 12.0
_QUIET = logging.getLogger("librdkafka")
_QUIET.propagate = False
_QUIET.addHandler(logging.NullHandler())


class NumberedLoad:
    """Produces and copies numbered records. Record n goes to partition n % PARTITIONS. The copier is a group member, and commits its
    offsets in the same transaction as the copied records.
    """

    def __init__(self, bootstrap_servers: str) -> None:
        self._common: dict[str, Any] = {
            "bootstrap.servers": bootstrap_servers,
            "reconnect.backoff.max.ms": 200,
            "retry.backoff.max.ms": 200,
            "logger": _QUIET,
        }
        self.acknowledged: list[int] = []
        self.copied = self.copier_starts = 0
        self.problems: list[str] = []
        self._stop_producing, self._stop_copying = threading.Event(), threading.Event()

    @contextmanager
    def running(self) -> Iterator[None]:
        """Run the load. On exit, wait until all records are delivered and copied."""
        producer, copier = threading.Thread(target=self._produce), threading.Thread(target=self._copy)
        producer.start()
        copier.start()
        try:
            yield
            self._stop_producing.set()
            producer.join()
            wait_for(lambda: len(self._read(COPY)) >= len(self.acknowledged), "the copier to catch up", PATIENCE_S)
        finally:
            self._stop_producing.set()
            self._stop_copying.set()
            producer.join()
            copier.join()

    def await_progress(self) -> None:
        """Wait until more records have been acknowledged and copied."""
        acknowledged, copied = len(self.acknowledged), self.copied
        wait_for(lambda: len(self.acknowledged) > acknowledged + PARTITIONS and self.copied > copied, "the clients to go on", PATIENCE_S)

    def _produce(self) -> None:
        def delivered(error: KafkaError | None, message: Any) -> None:
            if error is None:
                self.acknowledged.append(int(message.value()))
            else:
                self.problems.append(f"record {int(message.value())} was not delivered: {error}")

        producer = Producer({**self._common, "enable.idempotence": True, "message.timeout.ms": int(PATIENCE_S * 1000)})
        number = 0
        while not self._stop_producing.wait(PAUSE_S):
            producer.produce(SOURCE, b"%d" % number, partition=number % PARTITIONS, on_delivery=delivered)
            producer.poll(0)
            number += 1
        producer.flush(0 if self._stop_copying.is_set() else PATIENCE_S)

    def _copy(self) -> None:
        command = [sys.executable, str(Path(__file__).with_name("copier.py")), self._common["bootstrap.servers"], SOURCE, COPY]
        while not self._stop_copying.is_set():
            self.copier_starts += 1
            with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as copier:
                self._heard_s = time.monotonic()
                listening = threading.Thread(target=self._listen, args=(copier.stdout,))
                listening.start()
                while listening.is_alive() and time.monotonic() - self._heard_s < SILENCE_S and not self._stop_copying.is_set():
                    listening.join(0.1)
                copier.kill()
                listening.join()

    def _listen(self, lines: Iterable[bytes]) -> None:
        for line in lines:
            self.copied += int(line)
            self._heard_s = time.monotonic()

    def _read(self, topic: str) -> list[int]:
        consumer = Consumer({**self._common, "group.id": "reader", "enable.partition.eof": True, "enable.auto.commit": False})
        numbers, ended = [], set()
        try:
            consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in range(PARTITIONS)])
            while len(ended) < PARTITIONS:
                message = consumer.poll(PATIENCE_S)
                assert message is not None, f"{topic} cannot be read"
                if (error := message.error()) is None:
                    numbers.append(int(message.value() or b""))
                elif error.code() == KafkaError._PARTITION_EOF:
                    ended.add(message.partition())
        finally:
            consumer.close()
        return numbers

    def mismatches(self) -> list[str]:
        """Describe how the two topics differ from the acknowledged records. Each topic must contain every record exactly once, in order
        within each partition.
        """
        found = list(self.problems[:5])
        for topic in (SOURCE, COPY):
            numbers = self._read(topic)
            if lost := set(self.acknowledged) - set(numbers):
                found.append(f"{topic} lacks {len(lost)} acknowledged records, such as {min(lost)}")
            if twice := [number for number, count in Counter(numbers).items() if count > 1]:
                found.append(f"{topic} has {len(twice)} records twice, such as {twice[0]}")
            rows = ([number for number in numbers if number % PARTITIONS == partition] for partition in range(PARTITIONS))
            if any(row != sorted(row) for row in rows):
                found.append(f"{topic} is out of order")
        return found
