"""Real clients for testing findings, and helpers that wait for a finding."""

import itertools
from collections.abc import Callable
from contextlib import ExitStack, suppress
from typing import Any, Final

from confluent_kafka import Consumer, KafkaException, Producer

from kafkalab import Lab
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.telemetry.running_clock import running_ms
from tests.support.waiting import WAIT_S, wait_for

HOUR_MS: Final = 3_600_000
PATIENT_NODES: Final = {"broker.session.timeout.ms": HOUR_MS, "replica.lag.time.max.ms": HOUR_MS}
"""Keep brokers from being fenced on a busy machine. Fencing a broker would suppress findings about its clients."""
TIMEOUTS_MS: Final = (1_000, 4_000, 16_000)
"""Timeouts for a client that must time out. The longer values are fallbacks for machines too slow to meet the shorter ones."""
_OF_MEMBERSHIP: Final = ("JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup")


class Patients(ExitStack):
    """The clients of one test, closed on exit. The topic and the group have the same name."""

    def __init__(self, lab: Lab, topic: str) -> None:
        super().__init__()
        self.lab = lab
        self.topic = topic
        self.consumers: list[Consumer] = []
        self._was_starved: Callable[[], bool] = lambda: False

    def producer(self, client_id: str = "writer", **settings: Any) -> Producer:
        """Create a producer. Setting names use underscores instead of dots."""
        producer = Producer(self._settings(client_id, settings))
        self.callback(_close, producer)
        return producer

    def write(self, count: int, partition: int = 0) -> None:
        producer = self.producer()
        for number in range(count):
            producer.produce(self.topic, b"%d" % number, partition=partition)
        assert producer.flush(WAIT_S) == 0

    def consumer(self, client_id: str, *topics: str, **settings: Any) -> Consumer:
        """Create a consumer in the test's group. The consumer reads from the earliest offset, and subscribes to the test's topic by
        default.
        """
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

    def read_one(self, consumer: Consumer) -> None:
        """Write a record, and poll until the consumer receives a record. Errors are ignored, because the consumer may exceed a short poll
        interval on a busy machine.
        """
        self.write(1)
        wait_for(lambda: (message := consumer.poll(0.1)) is not None and not message.error(), "a record")

    def with_short_session(self, scenario: Callable[[int], None], *, falls_silent: bool = False) -> None:
        """Run a scenario, passing it the session timeout for its classic group member.

        If the scenario fails and the broker's data shows that the member was starved of CPU, retry with a longer timeout.

        :param falls_silent: the member is meant to stop its heartbeats without leaving.
        """
        for timeout_ms in TIMEOUTS_MS[:-1]:
            self._was_starved = lambda timeout_ms=timeout_ms: self._longest_silence_ms(falls_silent=falls_silent) > 0.9 * timeout_ms
            try:
                return scenario(timeout_ms)
            except AssertionError:
                if not self._was_starved():
                    raise
            finally:
                self._was_starved = lambda: False
            self.close()
            wait_for(lambda: not getattr(self.lab.describe().groups.get(self.topic), "members", ()), "an empty group")
            self.lab.clear_findings()
            self.lab.clear_requests()
        return scenario(TIMEOUTS_MS[-1])

    def _longest_silence_ms(self, *, falls_silent: bool) -> float:
        """Return the longest gap between the member's requests, from its first JoinGroup until it left or disconnected."""
        rows = self.lab.requests(connections=True)
        own = [row for row in rows if row.api in _OF_MEMBERSHIP and self.topic in row.groups]
        if not own:
            return 0.0
        ends = [row.arrived_ms for row in own if row.api == "LeaveGroup"]
        ends += [row.arrived_ms for row in rows if row.kind == "closed" and row.id[:3] == own[-1].id[:3]]
        end_ms = min(ends, default=own[-1].ended_ms if falls_silent else running_ms())
        times = [*(row.arrived_ms for row in own if row.arrived_ms < end_ms), end_ms]
        return max((later - earlier for earlier, later in itertools.pairwise(times)), default=0.0)

    def found(self, kind: str, when: Callable[[Finding], bool] = lambda _: True, *, polls: bool = True) -> Finding:
        """Wait for the first finding of a kind while polling the consumers."""

        def look() -> Finding | None:
            if polls:
                self.poll()
            finding = next(filter(when, self.lab.findings(kind=kind)), None)
            assert finding is not None or not self._was_starved(), "the machine has starved the member"
            return finding

        return wait_for(look, f"a finding of kind {kind}")

    def kinds(self) -> set[str]:
        return {finding.kind for finding in self.lab.findings()}

    def _settings(self, client_id: str, settings: dict[str, Any]) -> dict[str, Any]:
        given = {name.replace("_", "."): value for name, value in settings.items()}
        return {"bootstrap.servers": self.lab.bootstrap_servers, "client.id": client_id, "log_level": 0, **given}


def _close(producer: Producer) -> None:
    with suppress(KafkaException):  # A fenced producer cannot end its transaction.
        producer.close()
