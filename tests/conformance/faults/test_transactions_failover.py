"""Tests for killing brokers and producers mid-transaction. Consumers must see either all of a transaction's records exactly once, or none
of them.
"""

from collections import Counter
from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest
from confluent_kafka import KafkaException, Producer

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from tests.conformance.conftest import FAST_FAILOVER, SHORT_SESSIONS
from tests.support.apache import apache_kafka
from tests.support.clients.consuming import read_to_end
from tests.support.clients.program import Program
from tests.support.clients.raw_client import RawClient
from tests.support.clients.steady_load import WAIT_S
from tests.support.waiting import wait_for

PARTITIONS = 3
TOPIC = "orders"
PRODUCER = "copier"
GROUP_KEY, TRANSACTION_KEY = 0, 1
COPIER = "org.apache.kafka.tools.TransactionalMessageCopier"


class Writer:
    """Writes each number to all partitions in a separate transaction, and records the outcome."""

    def __init__(self, lab: Lab, seed: int) -> None:
        self._lab = lab
        self._rng = Random(seed)
        self.committed: set[int] = set()
        self.aborted: set[int] = set()
        self.unknown: set[int] = set()
        self._next = 0
        self._producer = self._begin_anew()

    def _begin_anew(self) -> Producer:
        """Create a producer to replace the previous one."""
        settings = {
            "bootstrap.servers": self._lab.bootstrap_servers,
            "transactional.id": PRODUCER,
            "log_level": 0,
            "topic.metadata.refresh.interval.ms": 1_000,
            "reconnect.backoff.max.ms": 200,
        }
        producer = Producer(settings)
        persist(lambda: producer.init_transactions(WAIT_S))
        return producer

    def write(self, count: int) -> None:
        for _ in range(count):
            self._write_one()

    def _write_one(self) -> None:
        number = self._next
        self._next += 1
        try:
            self._producer.begin_transaction()
            for partition in range(PARTITIONS):
                self._producer.produce(TOPIC, str(number), partition=partition)
            if self._rng.random() < 0.2:
                self._producer.flush(WAIT_S)
                persist(lambda: self._producer.abort_transaction(WAIT_S))
                self.aborted.add(number)
            else:
                persist(lambda: self._producer.commit_transaction(WAIT_S))
                self.committed.add(number)
        except KafkaException as refused:
            error = refused.args[0]
            if error.txn_requires_abort():
                persist(lambda: self._producer.abort_transaction(WAIT_S))
                self.aborted.add(number)
            else:
                self.unknown.add(number)
                self._producer = self._begin_anew()

    def die(self) -> None:
        """Crash in the middle of a transaction, then restart."""
        number = self._next
        self._next += 1
        self._producer.begin_transaction()
        for partition in range(PARTITIONS):
            self._producer.produce(TOPIC, str(number), partition=partition)
        self._producer.flush(WAIT_S)
        self._producer = self._begin_anew()
        self.aborted.add(number)


def persist(call: Callable[[], None]) -> None:
    """Retry the call after each retriable error."""
    for _ in range(20):
        try:
            call()
        except KafkaException as refused:
            if not refused.args[0].retriable():
                raise
        else:
            return
    raise AssertionError("the error does not pass")


def coordinator(lab: Lab, key: str = PRODUCER, key_type: int = TRANSACTION_KEY) -> int:
    def found() -> int | None:
        for server in lab.bootstrap_servers.split(","):
            try:
                with RawClient(server) as client:
                    answer = client.ask(ApiKey.FIND_COORDINATOR, 4, {"key_type": key_type, "coordinator_keys": [key]}).coordinators[0]
            except OSError:
                continue
            if not answer.error_code:
                return int(answer.node_id)
        return None

    return wait_for(found, f"the coordinator of {key}")


def check(lab: Lab, writer: Writer) -> None:
    """Assert that there are no lost records, duplicates or partial transactions."""
    read = [Counter(map(int, read_to_end(lab.bootstrap_servers, TOPIC, partition))) for partition in range(PARTITIONS)]
    for numbers in read:
        assert max(numbers.values()) == 1, "a record is there twice"
        assert not numbers.keys() & writer.aborted, "an aborted record is read"
        assert writer.committed <= numbers.keys(), "a committed record is lost"
    for number in writer.unknown:
        assert len({number in numbers for numbers in read}) == 1, f"transaction {number} is torn"


@pytest.mark.thorough
@pytest.mark.expects_warnings
@pytest.mark.timeout(300)
@pytest.mark.parametrize("victim", ["coordinator", "leader"])
def test_brokers_are_killed_in_transactions(victim: str) -> None:
    with Lab(config=FAST_FAILOVER) as lab:
        lab.create_topic(TOPIC, partitions=PARTITIONS, replication_factor=3, config={"min.insync.replicas": 2})
        writer = Writer(lab, seed=1)
        for _ in range(3):
            writer.write(20)
            broker_id = coordinator(lab) if victim == "coordinator" else lab.describe().leader(TOPIC, 0)
            lab.kill(broker_id)
            writer.write(20)
            lab.restart(broker_id)
            lab.wait_until_healthy(WAIT_S)
            writer.die()
        writer.write(20)
        assert len(writer.committed) > 50
        check(lab, writer)


# --- exactly once, from one topic to another -------------------------------------------------------

RECORDS = 20_000
"""Enough for the copier to be busy through all failures."""


COPIER_TIMEOUT_MS = 20_000
"""A new copier starts by fetching the committed offsets. If the previous copier was killed while committing offsets, the offsets are
unavailable until its transaction times out.
"""


def copier_command(lab: Lab, size: int, *flags: str) -> list[str]:
    """Return the command for Apache Kafka's own copier, which commits its input offsets and its output in one transaction."""
    words = ["--broker-list", lab.bootstrap_servers, "--input-topic", "input", "--input-partition", "0", "--output-topic", "output"]
    words += ["--consumer-group", "copiers", "--transactional-id", PRODUCER, "--transaction-size", str(size), "--enable-random-aborts"]
    return apache_kafka.java_client(COPIER, *words, "--transaction-timeout", str(COPIER_TIMEOUT_MS), *flags)


def wait_for_copies(lab: Lab, copier: Program, more: int) -> None:
    """Wait until the output has grown by ``more`` offsets, including transaction markers."""

    def end() -> int | None:
        assert copier.is_running, "the copier has neither failed nor finished"
        ends = [lab.describe().partition("output", partition).high_watermark for partition in range(PARTITIONS)]
        return None if min(ends) < 0 else sum(ends)

    start = wait_for(end, "leaders of the output")
    wait_for(lambda: (end() or 0) >= start + more, f"{more} records to be copied")


@pytest.mark.expects_warnings
@pytest.mark.timeout(400)
@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.parametrize("flags", [(), ("--group-mode", "--use-group-metadata")], ids=["assigned", "subscribed"])
def test_every_record_is_copied_once(tmp_path: Path, flags: tuple[str, ...]) -> None:
    with Lab(config=SHORT_SESSIONS) as lab:
        lab.create_topic("input", partitions=1, replication_factor=3)
        lab.create_topic("output", partitions=PARTITIONS, replication_factor=3, config={"min.insync.replicas": 2})
        producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "enable.idempotence": True})
        for number in range(RECORDS):
            producer.produce("input", str(number), key=str(number))
        assert producer.flush(WAIT_S) == 0
        # Iterating over all brokers covers both the group coordinator and the transaction coordinator. Each copier except the last is
        # killed when its ``with`` block exits.
        for broker_id in lab.broker_ids:
            with Program(copier_command(lab, 25, *flags), tmp_path / "copier.log") as copier:
                lab.wait_until_healthy(WAIT_S)
                wait_for_copies(lab, copier, 200)
                lab.kill(broker_id)
                wait_for_copies(lab, copier, 100)
            lab.restart(broker_id)
        with Program(copier_command(lab, 2_000, *flags), tmp_path / "copier.log") as copier:
            copier.finish()

        def read() -> Counter[int]:
            return Counter(int(value) for index in range(PARTITIONS) for value in read_to_end(lab.bootstrap_servers, "output", index))

        wait_for(lambda: len(read()) >= RECORDS, "the markers of the last commit")
        assert read() == dict.fromkeys(range(RECORDS), 1)
