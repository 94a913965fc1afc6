"""Tests that KafkaLab and Apache Kafka 4.4 behave identically for share requests and for VerifiableShareConsumer."""

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab import Lab
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.conformance.conftest import PATIENT_FAILOVER
from tests.support.apache import apache_kafka
from tests.support.clients.program import Program
from tests.support.clients.raw_client import RawClient
from tests.support.clients.share_member import ShareMember, acquired, configure_group, join, rows
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.expects_warnings,
    pytest.mark.timeout(600),
]
GAP, ACCEPT, RELEASE, REJECT, RENEW = AcknowledgeType
WITH_DEAD_LETTERS = "4.4.0"
SETTINGS = {
    "offsets.topic.num.partitions": "1",
    "share.coordinator.state.topic.num.partitions": "1",
    "group.share.min.record.lock.duration.ms": "1000",
    "group.share.min.heartbeat.interval.ms": "200",
    "group.share.heartbeat.interval.ms": "200",
}
OF_ONE_NODE = {
    "log.cleaner.dedupe.buffer.size": str(16 << 20),
    "share.coordinator.state.topic.replication.factor": "1",
    "share.coordinator.state.topic.min.isr": "1",
}


@pytest.fixture(scope="module")
def addresses(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, str]]:
    folder = tmp_path_factory.mktemp("share-delivery") / "node"
    with (
        apache_kafka.combined_node(folder, config=SETTINGS | OF_ONE_NODE, version=WITH_DEAD_LETTERS) as theirs,
        Lab(brokers=1, controllers=1, config=SETTINGS) as lab,
    ):
        yield lab.bootstrap_servers, theirs


class Queue:
    """A single-partition topic containing three batches of eight records, plus a share group named after the topic. All responses are
    saved.
    """

    def __init__(self, stack: ExitStack, address: str, name: str, settings: dict[str, str]) -> None:
        self.address, self.name, self.notes = address, name, []
        self.admin = AdminClient({"bootstrap.servers": address})
        client = stack.enter_context(RawClient(address))
        self.create(name, {})
        configure_group(self.admin, name, {"share.auto.offset.reset": "earliest", **settings})
        topic_id = join(client.ask, name, name)
        for first in (0, 8, 16):
            batch = build_batch([Record(0, 1 << 40, b"k", b"%d" % offset, (("h", b"1"),)) for offset in range(first, first + 8)])
            body = {"acks": -1, "timeout": 30_000, "topic_data": [{"name": name, "partition_data": [{"index": 0, "records": batch}]}]}
            assert not client.ask(ApiKey.PRODUCE, 9, body).responses[0].partition_responses[0].error_code
        self.a, self.b = (
            ShareMember(stack.enter_context(RawClient(address)).ask, topic_id, member_id, group_id=name) for member_id in "ab"
        )

    def create(self, name: str, config: dict[str, str]) -> None:
        self.admin.create_topics([NewTopic(name, 1, 1, config={"retention.ms": "-1", **config})])[name].result(WAIT_S)

    def take(self, member: ShareMember, **fields: Any) -> list[tuple[int, int, int]]:
        """Fetch records that should be available. Save individual offsets rather than ranges, because Kafka never merges a range again
        after splitting it.
        """
        response = member.fetch(**{"max_wait": 20_000, **fields})
        self.note([(offset, count) for first, last, count in acquired(response) for offset in range(first, last + 1)])
        return acquired(response)

    def note(self, *answers: object) -> None:
        self.notes += answers


def acquire_modes(queue: Queue) -> None:
    queue.take(queue.a, max_records=3, share_acquire_mode=1)
    queue.take(queue.b, max_records=3, share_acquire_mode=1)
    queue.take(queue.a, max_records=3)
    queue.note(queue.b.acknowledge((3, 5, ACCEPT, RELEASE, REJECT)))
    queue.take(queue.b)
    queue.take(queue.b, max_wait=300)


def bad_acknowledgements(queue: Queue) -> None:
    a = queue.a
    queue.take(a, max_records=1), queue.take(queue.b, max_records=1)
    for batches in (
        [(8, 9, ACCEPT)],
        [(0, 8, ACCEPT)],
        [(16, 17, ACCEPT)],
        [(0, 2**40, ACCEPT)],
        [(0, 3, ACCEPT), (2, 4, ACCEPT)],
        [(3, 0, ACCEPT)],
        [(0, 3)],
        [(0, 3, ACCEPT, ACCEPT)],
        [(0, 3, 9)],
        [(0, 3, RENEW)],
        [(2, 3, ACCEPT)],
        [(2, 3, ACCEPT)],
        [(0, 1, ACCEPT), (4, 7, GAP)],
        [(0, 7, RELEASE)],
    ):
        queue.note((batches, a.acknowledge(*batches)))
    queue.note(Errors(rows(a.fetch((8, 8, ACCEPT), max_records=0))[0].acknowledge_error_code))


def sessions(queue: Queue) -> None:
    a = queue.a
    queue.note(a.acknowledge(share_session_epoch=1), a.fetch(share_session_epoch=-1).error_code)
    queue.note(a.fetch((0, 0, ACCEPT), share_session_epoch=0).error_code)
    queue.take(a, max_records=1), queue.take(queue.b)
    queue.note(*(a.acknowledge((0, 0, ACCEPT), share_session_epoch=epoch) for epoch in (0, 5)))
    for fields in ({"member_id": ""}, {"member_id": "x" * 37}, {"group_id": None}, {"is_renew_ack": True}):
        queue.note(a.fetch(share_session_epoch=1, **fields).error_code)
    queue.note(a.acknowledge((0, 0, ACCEPT), index=3), a.acknowledge((0, 1, ACCEPT), share_session_epoch=-1))
    queue.take(queue.b)
    queue.note(a.fetch().error_code)


def locks(queue: Queue) -> None:
    queue.take(queue.a)
    queue.note(queue.a.acknowledge((0, 23, RENEW), is_renew_ack=True))
    queue.take(queue.b)
    queue.note(queue.a.acknowledge((0, 23, ACCEPT)))


def poison(queue: Queue) -> None:
    queue.take(queue.b, max_records=8), queue.b.acknowledge((0, 7, ACCEPT))
    queue.take(queue.b, max_records=8), queue.b.acknowledge((8, 15, ACCEPT))
    while taken := queue.take(queue.a, max_wait=1_500):
        queue.a.acknowledge(*((first, last, RELEASE if first == 16 else ACCEPT) for first, last, _ in taken))


def dead_letters(queue: Queue) -> None:
    queue.create("dlq.letters", {"errors.deadletterqueue.group.enable": "true"})
    queue.take(queue.a)
    queue.note(queue.a.acknowledge((0, 2, REJECT, RELEASE, GAP)))
    queue.take(queue.a)
    queue.note(queue.a.acknowledge((1, 1, RELEASE)))
    consumer = Consumer({"bootstrap.servers": queue.address, "group.id": "letters"})
    consumer.assign([TopicPartition("dlq.letters", 0, 0)])
    queue.note(*sorted((message.value(), message.key(), message.headers()) for message in consumer.consume(2, WAIT_S)))
    consumer.close()


def missing_dead_letter_topic(queue: Queue) -> None:
    queue.take(queue.a, max_records=1)
    queue.note(queue.a.acknowledge((0, 7, REJECT)))
    queue.take(queue.a)


@pytest.mark.parametrize(
    ("script", "settings"),
    [
        (acquire_modes, {}),
        (bad_acknowledgements, {}),
        (sessions, {}),
        (locks, {"share.record.lock.duration.ms": "3000"}),
        (poison, {}),
        (
            dead_letters,
            {"errors.deadletterqueue.topic.name": "dlq.letters", "errors.deadletterqueue.copy.record.enable": "true"}
            | {"share.delivery.count.limit": "2"},
        ),
        (missing_dead_letter_topic, {"errors.deadletterqueue.topic.name": "dlq.absent"}),
    ],
)
@pytest.mark.leaves_sessions
def test_share_delivery_responses_match_apache_kafka(
    addresses: tuple[str, str], script: Callable[[Queue], None], settings: dict[str, str]
) -> None:
    with ExitStack() as stack:
        ours, theirs = queues = [Queue(stack, address, script.__name__, settings) for address in addresses]
        for queue in queues:
            script(queue)
    assert ours.notes == theirs.notes and ours.notes[0]


class VerifiableShareConsumer(Program):
    """A consumer that prints a JSON event for each record batch and each acknowledgement result."""

    def __init__(self, address: str, output: Path, mode: str) -> None:
        options = f"--bootstrap-server {address} --topic work --group-id workers --acknowledgement-mode {mode}"
        super().__init__(apache_kafka.java_client("org.apache.kafka.tools.VerifiableShareConsumer", *options.split()), output)

    def offsets(self, name: str) -> list[tuple[int, int, int]]:
        """Return (time, partition, offset) tuples from the events with the given name, excluding failures."""
        events = (json.loads(line) for line in self.said.splitlines() if line.startswith("{"))
        events = (event for event in events if event["name"] == name and event.get("success", True))
        return [
            (event["timestamp"], row["partition"], offset) for event in events for row in event["partitions"] for offset in row["offsets"]
        ]


def share_work(address: str, folder: Path, replicas: int, *faults: Callable[[], object]) -> tuple[int, int]:
    """Run two consumers, and write records before and after each fault. Returns the record count and the delivery count."""
    admin, producer = AdminClient({"bootstrap.servers": address}), Producer({"bootstrap.servers": address, "enable.idempotence": True})
    admin.create_topics([NewTopic("work", 3, replicas)])["work"].result(WAIT_S)
    configure_group(admin, "workers", {"share.auto.offset.reset": "earliest", "share.record.lock.duration.ms": "15000"})
    written: set[tuple[int, int]] = set()

    def write(count: int) -> None:
        for number in range(count):
            producer.produce(
                "work", b"job", partition=number % 3, on_delivery=lambda _, message: written.add((message.partition(), message.offset()))
            )
        assert producer.flush(WAIT_S) == 0

    def offsets(name: str) -> list[tuple[int, int, int]]:
        return first.offsets(name) + second.offsets(name)

    def both_have_worked() -> bool:
        write(30)
        return bool(first.offsets("records_consumed") and second.offsets("records_consumed"))

    folder.mkdir()
    with (
        VerifiableShareConsumer(address, folder / "sync.log", "sync") as first,
        VerifiableShareConsumer(address, folder / "async.log", "async") as second,
    ):
        wait_for(both_have_worked, "both consumers have records", 3 * WAIT_S)
        for fault in (*faults, tuple):
            write(3_000)
            fault()
            write(3_000)
            wait_for(lambda: written <= {entry[1:] for entry in offsets("records_consumed")}, "all records are delivered", 3 * WAIT_S)
        confirmed = {entry[1:]: entry[0] for entry in sorted(offsets("offsets_acknowledged"), reverse=True)}
        assert not [entry for entry in offsets("records_consumed") if entry[0] > confirmed.get(entry[1:], entry[0])]
        return len(written), len(offsets("records_consumed"))


@pytest.mark.parametrize("side", ["KafkaLab", "Apache Kafka"])
@pytest.mark.leaves_sessions
def test_verifiable_share_consumers_get_each_record_once(addresses: tuple[str, str], side: str, tmp_path: Path) -> None:
    records, deliveries = share_work(addresses[side != "KafkaLab"], tmp_path / "consumers", 1)
    print(f"{side}: {deliveries} deliveries of {records} records")  # noqa: T201
    assert deliveries == records


def test_verifiable_share_consumers_lose_nothing_while_each_broker_is_killed(tmp_path: Path) -> None:
    with Lab(controllers=1, config=SETTINGS | PATIENT_FAILOVER) as lab:
        faults = [step for node in (1, 2, 3) for step in (lambda node=node: lab.kill(node), lambda node=node: lab.restart(node))]
        records, deliveries = share_work(lab.bootstrap_servers, tmp_path / "consumers", 3, *faults)
    print(f"with three kills: {deliveries} deliveries of {records} records")  # noqa: T201
