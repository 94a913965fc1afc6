"""Tests for the consumer protocol (KIP-848) with librdkafka and Java consumers."""

import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, ConsumerGroupState, ConsumerGroupType, Producer
from confluent_kafka.admin import AdminClient

from kafkalab import Lab
from tests.conformance.conftest import FAST_FAILOVER
from tests.support.apache import apache_kafka
from tests.support.thorough import thorough
from tests.support.waiting import wait_for

WAIT_S = 60
SHORT_SESSIONS = {
    "group.consumer.min.session.timeout.ms": "6000",
    "group.consumer.session.timeout.ms": "6000",
    "group.consumer.min.heartbeat.interval.ms": "2000",
    "group.consumer.heartbeat.interval.ms": "2000",
}
"""librdkafka abandons a heartbeat after about one interval, and does not ask again for an assignment that it lost that way. The interval
must therefore be longer than any response takes on a busy machine.
"""


@pytest.fixture
def lab() -> Iterator[Lab]:
    """Three brokers with short group sessions, so that a killed member is detected within the test timeout."""
    with Lab(config=SHORT_SESSIONS) as running:
        yield running


def settings(lab: Lab, group: str, **more: Any) -> dict[str, Any]:
    return {
        "bootstrap.servers": lab.bootstrap_servers,
        "group.id": group,
        "group.protocol": "consumer",
        "auto.offset.reset": "earliest",
        "log_level": 0,
    } | {name.replace("_", "."): value for name, value in more.items()}


class Readers:
    """The group members started by this test. They are polled in turn."""

    def __init__(self, lab: Lab, topic: str, count: int, **more: Any) -> None:
        self.lab = lab
        self.group = f"{topic}-group"
        self.seen: list[bytes] = []
        self.consumers: list[Consumer] = []
        self._topic = topic
        self._more = more
        for _ in range(count):
            self.add()

    def add(self, **more: Any) -> None:
        consumer = Consumer(settings(self.lab, self.group, **self._more, **more))
        consumer.subscribe([self._topic])
        self.consumers.append(consumer)

    def sizes(self) -> list[int]:
        """How many partitions each member has, in ascending order."""
        return sorted(len(consumer.assignment()) for consumer in self.consumers)

    def poll_until(self, done: Callable[[], bool], what: str) -> None:
        deadline = time.monotonic() + WAIT_S
        while not done():
            assert time.monotonic() < deadline, f"not in time: {what}; {self.sizes()}, {len(self.seen)} read"
            for consumer in self.consumers:
                self.seen += [m.value() for m in consumer.consume(100, timeout=0.02) if m.error() is None]

    def read_new(self, count: int, *, is_once: bool = True) -> None:
        """Produce records and check that each is consumed exactly once, or at least once if ``is_once`` is False."""
        producer = Producer({"bootstrap.servers": self.lab.bootstrap_servers, "acks": "all", "enable.idempotence": True})
        before = len(self.seen)
        sent = [b"%d" % (before + i) for i in range(count)]
        for value in sent:
            producer.produce(self._topic.removeprefix("^").removesuffix(".*"), value, key=value)
        assert producer.flush(WAIT_S) == 0
        self.poll_until(lambda: set(sent) <= set(self.seen[before:]), "the new records")
        if is_once:
            assert sorted(self.seen[before:]) == sorted(sent)

    def close(self) -> None:
        for consumer in self.consumers:
            consumer.close()


@pytest.mark.real_timeouts
def test_members_come_and_go(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=6, replication_factor=3)
    readers = Readers(lab, topic, 3)
    try:
        readers.poll_until(lambda: readers.sizes() == [2, 2, 2], "two partitions each")
        readers.read_new(300)
        readers.consumers.pop().close()
        readers.poll_until(lambda: readers.sizes() == [3, 3], "three partitions each")
        readers.read_new(300)
        readers.add()
        readers.add()
        readers.poll_until(lambda: readers.sizes() == [1, 1, 2, 2], "one or two partitions each")
        readers.read_new(300)
        # A member whose partitions stay the same reaches the new epoch only with its next heartbeat.
        readers.poll_until(lambda: lab.describe().groups[readers.group].state == "Stable", "a stable group")
        admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
        group = admin.describe_consumer_groups([readers.group])[readers.group].result(WAIT_S)
        assert (group.type, group.state, group.partition_assignor) == (ConsumerGroupType.CONSUMER, ConsumerGroupState.STABLE, "uniform")
        assert sorted(len(member.target_assignment.topic_partitions) for member in group.members) == [1, 1, 2, 2]
        listed = admin.list_consumer_groups(types={ConsumerGroupType.CONSUMER}).result(WAIT_S)
        assert readers.group in [listing.group_id for listing in listed.valid]
    finally:
        readers.close()


@pytest.mark.parametrize("assignor", ["range", "uniform"])
def test_assignors(lab: Lab, topic: str, assignor: str) -> None:
    lab.create_topic(topic, partitions=4, replication_factor=1)
    readers = Readers(lab, topic, 2, group_remote_assignor=assignor)
    try:
        readers.poll_until(lambda: readers.sizes() == [2, 2], "two partitions each")
        parts = sorted(sorted(tp.partition for tp in consumer.assignment()) for consumer in readers.consumers)
        assert assignor == "uniform" or parts == [[0, 1], [2, 3]]
    finally:
        readers.close()


def test_regular_expressions(lab: Lab, topic: str) -> None:
    lab.create_topic(f"{topic}-a", partitions=2, replication_factor=1)
    readers = Readers(lab, f"^{topic}-.*", 1)
    try:
        readers.poll_until(lambda: readers.sizes() == [2], "the partitions of the first topic")
        lab.create_topic(f"{topic}-b", partitions=3, replication_factor=1)
        readers.poll_until(lambda: readers.sizes() == [5], "the partitions of both topics")
    finally:
        readers.close()


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_the_coordinator_is_killed(topic: str) -> None:
    with Lab(config=FAST_FAILOVER) as lab:
        _kill_the_coordinator(lab, topic)


def _kill_the_coordinator(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=4, replication_factor=3)
    readers = Readers(lab, topic, 2)
    admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
    try:
        readers.poll_until(lambda: readers.sizes() == [2, 2], "two partitions each")
        readers.read_new(200)
        before = [consumer.assignment() for consumer in readers.consumers]
        coordinator = admin.describe_consumer_groups([readers.group])[readers.group].result(WAIT_S).coordinator.id
        lab.kill(coordinator)
        readers.read_new(200)
        assert [consumer.assignment() for consumer in readers.consumers] == before
        readers.add()
        readers.poll_until(lambda: readers.sizes() == [1, 1, 2], "one or two partitions each")
        readers.read_new(200)
    finally:
        readers.close()


# librdkafka's cooperative-sticky strategy is excluded, because the user data in its assignments prevents protocol migration. Apache Kafka
# has the same limitation.
@pytest.mark.parametrize("strategy", ["range", thorough("roundrobin")])
def test_a_group_moves_to_the_consumer_protocol_and_back_while_it_reads(lab: Lab, topic: str, strategy: str) -> None:
    lab.create_topic(topic, partitions=6, replication_factor=3)
    classic = {"group_protocol": "classic", "partition_assignment_strategy": strategy, "session_timeout_ms": 6_000}
    admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
    readers = Readers(lab, topic, 0)
    try:
        for _ in range(3):
            readers.add(**classic)
        for kind, more in ((ConsumerGroupType.CONSUMER, {}), (ConsumerGroupType.CLASSIC, classic)):
            for _ in range(3):
                readers.poll_until(lambda: readers.sizes() == [2, 2, 2], "two partitions each")
                # A change of group type can make a member's epoch stale. That member can no longer commit, so its records are read again.
                readers.read_new(60, is_once=False)
                readers.consumers.pop(0).close()
                # When librdkafka 2.16 acknowledges a new assignment and the response restores the previous assignment, the client ignores
                # that change.
                readers.poll_until(lambda: readers.sizes() == [3, 3], "three partitions each")
                readers.read_new(60, is_once=False)
                readers.add(**more)
            readers.poll_until(lambda: readers.sizes() == [2, 2, 2], "two partitions each")
            readers.read_new(60, is_once=False)
            listed = admin.list_consumer_groups().result(WAIT_S)
            assert {group.type for group in listed.valid if group.group_id == readers.group} == {kind}
    finally:
        readers.close()


MEMBER = """
import json, sys
from confluent_kafka import Consumer
consumer = Consumer(json.loads(sys.argv[1]))
consumer.subscribe([sys.argv[2]])
while True:
    consumer.poll(0.1)
    print(len(consumer.assignment()), flush=True)
"""


@pytest.mark.thorough
def test_a_member_is_killed(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=4, replication_factor=1)
    readers = Readers(lab, topic, 1)
    victim = subprocess.Popen(
        [sys.executable, "-c", MEMBER, json.dumps(settings(lab, readers.group)), topic], stdout=subprocess.PIPE, text=True
    )
    try:
        readers.poll_until(lambda: readers.sizes() == [2], "half of the partitions")
        assert victim.stdout is not None
        wait_for(lambda: victim.stdout is not None and victim.stdout.readline().strip() == "2", "the other half")
        victim.kill()
        readers.poll_until(lambda: readers.sizes() == [4], "all partitions")
    finally:
        victim.kill()
        victim.wait()
        assert victim.stdout is not None
        victim.stdout.close()
        readers.close()


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
def test_java_consumer(lab: Lab, topic: str) -> None:
    source = Path(__file__).parents[1] / "java" / "ConsumerProtocol.java"
    command = ["java", "-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", apache_kafka.classpath(), str(source)]
    done = subprocess.run([*command, lab.bootstrap_servers, topic], capture_output=True, text=True, timeout=240, check=False)
    assert done.stdout.splitlines() == ["two members: 3 3", "regex: 8", "one member: 8", "read 1000", "CONSUMER Stable uniform"], (
        done.stdout + done.stderr[-3_000:]
    )
