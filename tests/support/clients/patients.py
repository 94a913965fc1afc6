"""Real clients for the tests of findings, and the wait for a finding."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack, suppress
from typing import Any

from confluent_kafka import Consumer, KafkaException, Producer

from kafkalab import Lab
from kafkalab.engine.telemetry.findings import Finding
from tests.support.waiting import WAIT_S, wait_for


class Patients(ExitStack):
    """The clients of one test, whose topic and group have one name. They are closed at the end."""

    def __init__(self, lab: Lab, topic: str) -> None:
        super().__init__()
        self.lab = lab
        self.topic = topic
        self.consumers: list[Consumer] = []

    def producer(self, client_id: str = "writer", **settings: Any) -> Producer:
        """Settings have underscores for dots."""
        producer = Producer(self._settings(client_id, settings))
        self.callback(_close, producer)
        return producer

    def write(self, count: int, partition: int = 0) -> None:
        producer = self.producer()
        for number in range(count):
            producer.produce(self.topic, b"%d" % number, partition=partition)
        assert producer.flush(WAIT_S) == 0

    def consumer(self, client_id: str, *topics: str, **settings: Any) -> Consumer:
        """A member of the test's group that reads from the beginning. Without topics it subscribes to the test's."""
        usual = {"group_id": self.topic, "auto_offset_reset": "earliest", "fetch_wait_max_ms": 50}
        if settings.get("group_protocol") != "consumer":
            usual["heartbeat_interval_ms"] = 100
        consumer = Consumer(self._settings(client_id, {**usual, **settings}))
        consumer.subscribe(list(topics or [self.topic]))
        self.consumers.append(consumer)
        self.callback(self.leave, consumer)
        return consumer

    def leave(self, consumer: Consumer) -> None:
        if consumer in self.consumers:
            self.consumers.remove(consumer)
            consumer.close()

    def poll(self) -> None:
        for consumer in self.consumers:
            consumer.poll(0)

    def found(self, kind: str, when: Callable[[Finding], bool] = lambda _: True, *, polls: bool = True) -> Finding:
        """The first finding of a kind, once there is one. The consumers poll meanwhile."""

        def look() -> Finding | None:
            if polls:
                self.poll()
            return next(filter(when, self.lab.findings(kind=kind)), None)

        return wait_for(look, f"a finding of kind {kind}")

    def kinds(self) -> set[str]:
        return {finding.kind for finding in self.lab.findings()}

    def _settings(self, client_id: str, settings: dict[str, Any]) -> dict[str, Any]:
        given = {name.replace("_", "."): value for name, value in settings.items()}
        return {"bootstrap.servers": self.lab.bootstrap_servers, "client.id": client_id, "log_level": 0, **given}


def _close(producer: Producer) -> None:
    with suppress(KafkaException):  # A fenced producer cannot end its transaction.
        producer.close()
