"""Tests for the three share tools and the underlying share consumer. oracle/test_share_tools.py compares them with Kafka's."""

import shlex
from collections.abc import Iterator

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.client.configs import alter_at
from kafkalab.client.share_consumer import AcquiredRecord, ShareConsumer
from kafkalab.engine.protocol.metadata_records import CONFIG_GROUP
from kafkalab.testing.pool import discard, start_lab
from tests.support.apache.apache_tools import Said
from tests.support.clients.administration import client_of
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

SETTINGS = {"group.share.assignment.interval.ms": 0, "share.coordinator.state.topic.num.partitions": 1, "offsets.topic.num.partitions": 1}
READ = "console-share-consumer --timeout-ms 60000"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    lab = start_lab({"brokers": 2, "controllers": 1, "config": SETTINGS})
    yield lab
    discard(lab)


def tool(lab: Lab, line: str) -> Said:
    return run_tool(*shlex.split(line), "--bootstrap-server", lab.bootstrap_servers)


def fill(lab: Lab, name: str, count: int, partitions: int = 1, transactions: int = 0) -> None:
    """Create a topic with numbered records, and a group with the same name. The group reads from the earliest offset."""
    lab.create_topic(name, partitions, 2)
    with client_of(lab) as client:
        for broker in lab.broker_ids:
            alter_at(client, broker, CONFIG_GROUP, {name: {"share.auto.offset.reset": "earliest"}})
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, **({"transactional.id": name} if transactions else {})})
    if transactions:
        producer.init_transactions(WAIT_S)
    for _ in range(transactions or 1):
        if transactions:
            producer.begin_transaction()
        for number in range(count):
            producer.produce(name, b"%d" % number, partition=number % partitions)
        assert producer.flush(WAIT_S) == 0
        if transactions:
            producer.commit_transaction(WAIT_S)


def test_only_unaccepted_records_are_redelivered(lab: Lab) -> None:
    fill(lab, "jobs", 4)
    read = f"{READ} --topic jobs --group jobs --formatter-property print.delivery=true"
    assert tool(lab, f"{read} --max-messages 1").out == "Delivery:1\t0\n"
    assert tool(lab, f"{read} --max-messages 1 --release").out.endswith("\t1\n")
    assert tool(lab, f"{read} --max-messages 1 --reject").out.endswith("\t1\n")
    rest = json_lines(tool(lab, f"{READ} --topic jobs --group jobs --max-messages 2 --json"))
    assert [record["value"] for record in rest] == ["2", "3"] and all(record["delivery_count"] >= 1 for record in rest)


def test_the_verifiable_tool_follows_its_pattern(lab: Lab) -> None:
    fill(lab, "checked", 3)
    line = "verifiable-share-consumer --topic checked --group-id checked --acknowledgement-mode sync --ack-pattern accept,renew,reject"
    events = json_lines(tool(lab, f"{line} --max-messages 4"))
    assert [event["ackTypeCounts"] for event in events if event["name"] == "offsets_acknowledged"] == [
        {"ACCEPT": 1, "RENEW": 1, "REJECT": 1},
        {"REJECT": 1},
    ]


def test_threads_share_the_records_of_two_leaders(lab: Lab) -> None:
    fill(lab, "many", 2_000, partitions=2)
    *each, total = json_lines(
        tool(lab, "share-consumer-perf-test --topic many --group many --num-records 2000 --threads 2 --show-consumer-stats --json")
    )
    assert total["records"] == sum(result["records"] for result in each) == 2_000 and len(each) == 2


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        (f"{READ} --topic t --reject --release", "At most one of --reject and --release"),
        (f"{READ} --topic t --command-property auto.offset.reset=earliest", "share.auto.offset.reset=earliest"),
        (f"{READ} --topic t --command-property share.acquire.mode=some", "batch_optimized, record_limit"),
        (f"{READ} --topic 'no name'", "InvalidTopicException"),
        ("verifiable-share-consumer --topic t --group-id g --acknowledgement-mode sync --ack-pattern renew", "non-RENEW"),
        ("share-consumer-perf-test --topic t --num-records 1 --threads 0", "at least 1"),
    ],
)
def test_errors_are_named(lab: Lab, line: str, complaint: str) -> None:
    said = tool(lab, line)
    assert said.code == 1 and complaint in said.err


@pytest.mark.expects_warnings
def test_a_consumer_skips_markers_and_follows_a_new_leader(lab: Lab) -> None:
    fill(lab, "moved", 2, transactions=2)
    with client_of(lab) as client, ShareConsumer(client, "moved", ["moved"], max_records=3, limits_records=True) as consumer:

        def accept(count: int) -> list[int]:
            taken: list[AcquiredRecord] = []
            while len(taken) < count:
                taken += wait_for(lambda: consumer.poll(0.1), "records")
                for delivery in taken:
                    consumer.acknowledge(delivery)
                assert not consumer.commit()
            return [delivery.record.offset for delivery in taken]

        assert accept(2) == [0, 1]
        old = client.leader(wait_for(lambda: consumer.poll(0.1), "records")[0].partition)
        lab.reassign("moved", 0, [broker_id for broker_id in lab.broker_ids if broker_id != old])
        assert accept(2) == [3, 4]
