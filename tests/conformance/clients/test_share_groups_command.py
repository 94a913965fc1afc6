"""Tests for kafka-share-groups.sh with a librdkafka share consumer as the member. Kafka's own tool prints the same output."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
from confluent_kafka import Producer, ShareConsumer

from kafkalab import Lab
from kafkalab.testing.pool import discard, start_lab
from tests.support.apache import apache_kafka
from tests.support.apache.apache_tools import Tools
from tests.support.clients.operations import file_with, results_at, run_at
from tests.support.clients.our_tools import compare
from tests.support.waiting import WAIT_S, wait_for

SETTINGS = {
    "group.share.assignment.interval.ms": 0,
    "group.share.min.heartbeat.interval.ms": 100,
    "group.share.heartbeat.interval.ms": 100,
    "offsets.topic.num.partitions": 2,
    "share.coordinator.state.topic.num.partitions": 2,
}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    lab = start_lab({"brokers": 2, "controllers": 1, "config": SETTINGS})
    lab.create_topic("jobs", 2, 2)
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers})
    for number in range(10):
        producer.produce("jobs", b"%d" % number, partition=number % 2)
    assert producer.flush(WAIT_S) == 0
    yield lab
    discard(lab)


def offsets(lab: Lab, group: str) -> list[tuple[int, int]]:
    rows = results_at(lab.bootstrap_servers, f"share-groups --describe --group {group}")
    return [(row["start_offset"], row["lag"]) for row in rows]


@contextmanager
def working(lab: Lab, group: str, count: int) -> Iterator[list[int]]:
    """Run a member that accepts ``count`` records and stays in the group until the block exits."""
    with closing(ShareConsumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": group})) as consumer:
        consumer.subscribe(["jobs"])
        values: list[int] = []
        wait_for(lambda: values.extend(int(message.value()) for message in consumer.poll(0.1)) or len(values) >= count, "the records")
        consumer.commit_sync()
        yield sorted(values)


def test_a_group_is_reset_described_and_deleted(lab: Lab, tmp_path: Path) -> None:
    def tool(line: str) -> str:
        said = run_at(lab.bootstrap_servers, f"share-groups --group workers {line}")
        return said.out + said.err

    tool("--reset-offsets --topic jobs --to-offset 3 --execute")
    assert offsets(lab, "workers") == [(3, 2), (3, 2)]
    backup = tool("--reset-offsets --all-topics --to-current --export --dry-run")
    with working(lab, "workers", 4) as values:
        assert (values, offsets(lab, "workers")) == ([6, 7, 8, 9], [(5, 0), (5, 0)])
        assert "is not empty" in tool("--reset-offsets --topic jobs --to-earliest --execute")
    wait_for(lambda: "Empty" in tool("--describe --state"), "an empty group")
    tool(f"--reset-offsets --from-file {file_with(tmp_path, backup)} --execute")
    with working(lab, "workers", 4) as values:
        assert values == [6, 7, 8, 9]
    wait_for(lambda: "Successful" in tool("--delete-offsets --topic jobs"), "the deletion of offsets")
    assert "no offset information" in tool("--describe")
    assert "successful" in tool("--delete")
    assert "workers" not in run_at(lab.bootstrap_servers, "share-groups --list").out


@pytest.mark.oracle
@pytest.mark.needs_java
def test_kafkas_tool_prints_the_same(lab: Lab, tmp_path: Path) -> None:
    run_at(lab.bootstrap_servers, "configs --alter --group busy --add-config share.auto.offset.reset=earliest")
    plan = file_with(tmp_path, "jobs,0,2\njobs,1,99\n")
    since_4_4 = (
        "--reset-offsets --topic jobs:0 --to-offset 4 --execute",
        "--reset-offsets --all-topics --to-current --export --dry-run",
        f"--reset-offsets --from-file {plan} --execute",
        f"--reset-offsets --from-file {plan} --topic jobs --execute",
        "--reset-offsets --topic jobs --execute",
        "--reset-offsets --to-latest --execute",
    )
    with Tools() as kafka, working(lab, "busy", 10):

        def same(line: str) -> None:
            compare(kafka, "share-groups", f"--bootstrap-server {lab.bootstrap_servers} {line}")

        for line in ("--offsets", "--members", "--state"):
            same(f"--describe --group busy {line} --verbose")
        for line in ("--delete", "--delete-offsets --topic jobs", "--reset-offsets --topic jobs --to-earliest --execute"):
            same(f"--group busy {line}")
        same("--list --state")
        for line in (
            "--describe",
            "--reset-offsets --topic jobs --to-earliest --execute",
            *(since_4_4 if apache_kafka.VERSION >= "4.4" else ()),
            "--describe --verbose",
            "--delete-offsets --topic jobs --topic absent",
            "--describe",
            *(("--reset-offsets --all-topics --to-latest --dry-run",) if apache_kafka.VERSION >= "4.4" else ()),
            "--delete",
        ):
            same(f"--group queue-@@ {line}")
