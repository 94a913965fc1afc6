"""Tests that the share group and streams group tools match Kafka's output, against an Apache Kafka node and clients."""

import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.apache import apache_kafka
from tests.support.apache.apache_tools import Said, Tools
from tests.support.clients.operations import results_at
from tests.support.clients.our_tools import compare
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]
SETTINGS = {
    "log.cleaner.dedupe.buffer.size": str(16 << 20),
    "offsets.topic.num.partitions": "1",
    "group.streams.initial.rebalance.delay.ms": "0",
    **{f"share.coordinator.state.topic.{name}": "1" for name in ("num.partitions", "replication.factor", "min.isr")},
    **{f"group.{kind}.{bound}heartbeat.interval.ms": "200" for kind in ("share", "streams") for bound in ("", "min.")},
}
Same = Callable[..., Said]


@pytest.fixture(scope="module")
def same(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Same]:
    folder, source = tmp_path_factory.mktemp("newer-groups"), Path(__file__).parents[1] / "java" / "NewerGroups.java"
    with Tools() as kafka, apache_kafka.combined_node(folder / "node", config=SETTINGS) as address:

        def has_settled() -> bool:
            lags = [row.get("lag") for row in results_at(address, "share-groups --describe --group workers")]
            return lags == [0, 0] and len(results_at(address, "streams-groups --list --state Empty")) == 2

        command = apache_kafka.java_client(
            str(source), address, str(folder / "state"), jars=apache_kafka.classpath(profile="streams-tests")
        )
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as members:
            try:
                assert members.stdout and members.stdout.readline() == "ready\n"
                wait_for(has_settled, "the groups", 90)
                yield lambda name, line, **options: compare(kafka, name, f"--bootstrap-server {address} {line}", **options)
            finally:
                members.kill()


@pytest.mark.parametrize(
    ("name", "group", "topic"), [("share-groups", "workers", "--topic"), ("streams-groups", "counts", "--input-topic")]
)
def test_groups_with_members(same: Same, name: str, group: str, topic: str) -> None:
    for view in ("--offsets", "--members", "--state"):
        assert group in same(name, f"--describe --group {group} {view}").out
        same(name, f"--describe --all-groups {view} --verbose")
    for line in ("--list", "--list --state", "--list --state stable", "--describe --group absent"):
        same(name, line)
    for action in ("--delete", f"--delete-offsets {topic} orders", f"--reset-offsets {topic} orders --to-earliest --execute"):
        same(name, f"--group {group} {action}")
    assert f"use kafka-{name}.sh" in same("consumer-groups", f"--describe --group {group}").err


def test_changes_of_share_groups(same: Same) -> None:
    for line in (
        "--reset-offsets --topic orders --to-earliest --execute",
        "--reset-offsets --topic orders:1 --to-latest --execute",
        "--reset-offsets --all-topics --to-datetime 2020-01-01T00:00:00.000 --dry-run",
        "--describe --verbose",
        "--describe --members",
        "--delete-offsets --topic orders --topic absent",
        "--describe",
        "--delete --group counts",
    ):
        same("share-groups", f"--group queue-@@ {line}")


def test_changes_of_streams_groups(same: Same) -> None:
    for line in (
        "--reset-offsets --all-input-topics --shift-by -2 --execute",
        "--reset-offsets --input-topic orders:1 --to-current --dry-run --export",
        "--reset-offsets --input-topic __consumer_offsets --to-latest --dry-run",
        "--reset-offsets --input-topic orders --to-offset 1 --execute --delete-internal-topic absent",
        "--delete-offsets --input-topic orders:0",
        "--delete-offsets --all-input-topics",
        "--delete --delete-all-internal-topics --group workers",
    ):
        same("streams-groups", f"--group @@ {line}")


def test_the_other_tools_on_apache_kafka(same: Same) -> None:
    for kind in ("", "--share", "--streams", "--consumer"):
        same("groups", f"--list {kind}")
    same("broker-api-versions", "")
    same("get-offsets", "--topic orders")
    same("log-dirs", "--describe --topic-list orders")
    same("transactions", "describe-producers --topic orders --partition 0")
    same("metadata-quorum", "describe --status", mask=r"HighWatermark.*")
    same("metadata-quorum", "remove-controller -i 7 -d AAAAAAAAAAAAAAAAAAABBA")
    same("leader-election", "--election-type preferred --topic orders --partition 0")
    same("reassign-partitions", "--list")
    for action in ("--reset-offsets --topic orders --to-offset 2 --execute", "--describe", "--delete-offsets --topic orders:0", "--delete"):
        same("consumer-groups", f"--group readers-@@ {action}")
