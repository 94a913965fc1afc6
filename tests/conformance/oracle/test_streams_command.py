"""Tests that Kafka's StreamsGroupCommand prints the same output for Apache Kafka and KafkaLab, and that KafkaLab's tool matches the Kafka
4.4 tool.
"""

import re
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache import apache_kafka
from tests.support.apache.apache_tools import Tools
from tests.support.clients.operations import run_at
from tests.support.clients.our_tools import compare
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import NODES, StreamThread
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(400),
]
HAS_DESCRIPTIONS = apache_kafka.VERSION >= "4.4"
SETTINGS = {
    "offsets.topic.num.partitions": "1",
    "group.streams.initial.rebalance.delay.ms": "0",
    "group.streams.assignment.interval.ms": "0",
    "group.streams.num.standby.replicas": "1",
    "group.streams.max.session.timeout.ms": "600000",
    "group.streams.session.timeout.ms": "600000",
}
OF_KAFKA = {
    "log.cleaner.dedupe.buffer.size": str(16 << 20),
    "group.streams.topology.description.plugin.class": "org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin",
}
VIEWS = ("", "--members", "--state")
READING = [
    *(f"--list {more}" for more in ("", "--state", "--state stable", "--state empty")),  # Kafka's NotReady filter matches no groups.
    *(f"--describe --group {group} {view}" for group in ("running", "stopped", "waiting") for view in VIEWS),
    *(f"--describe --group running {view} --verbose" for view in VIEWS),
    # Before Kafka 4.4, an empty group's assignment epoch lags behind its group epoch.
    *(f"--describe --group stopped {view} --verbose" for view in VIEWS if HAS_DESCRIPTIONS),
    "--describe --all-groups --state",
    "--describe --group absent",
    *(f"--describe --group {group} --topology" for group in ("running", "waiting") if HAS_DESCRIPTIONS),
]
CHANGING = [
    *(f"--group running {action}" for action in ("--delete", "--delete-offsets --input-topic orders")),
    "--group running --reset-offsets --input-topic orders --to-earliest --execute",
    "--group stopped --reset-offsets --all-input-topics --to-earliest --execute",
    "--group stopped --reset-offsets --input-topic orders:0 --to-latest --dry-run --export",
    "--group stopped --delete-offsets --input-topic orders",
    "--group stopped --delete --delete-all-internal-topics",
    "--group absent --delete",
    "--list",
]


def fill(address: str) -> None:
    """Create three Streams applications: one with two running instances, one that is stopped, and one whose source topic is missing. Using
    a single partition ensures that both assignors give the same result.
    """
    assert run_at(address, "topics --create --topic orders --partitions 1").code == 0
    with RawClient(address) as client:
        wait_for(
            lambda: not client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": ["g"]}).coordinators[0].error_code, "a coordinator"
        )

        def start(name: str, group: str, source: str = "orders") -> StreamThread:
            part = {"subtopology_id": "0", "source_topics": [source], "state_changelog_topics": [{"name": f"{group}-counts-changelog"}]}
            thread = StreamThread(client.ask, name, group=group, version=int(HAS_DESCRIPTIONS), topology={"subtopologies": [part]})
            wait_for(lambda: not thread.join().error_code, "the thread has joined")
            if source == "orders":
                wait_for(lambda: not thread.beat().error_code and any(thread.running), "its task")
            return thread

        def commit(thread: StreamThread) -> None:
            body = {"group_id": thread.group, "member_id": thread.name, "generation_id_or_member_epoch": thread.epoch}
            topics = [{"name": "orders", "partitions": [{"partition_index": 0, "committed_offset": 0}]}]
            assert not client.ask(ApiKey.OFFSET_COMMIT, 9, body | {"topics": topics}).topics[0].partitions[0].error_code

        first, _, stopped, _ = start("a", "running"), start("b", "running"), start("a", "stopped"), start("a", "waiting", "absent")
        first.beat()
        commit(first)
        commit(stopped)
        stopped.send(-1)
        if HAS_DESCRIPTIONS:
            description: Any = {"subtopologies": [{"subtopology_id": "0", "nodes": NODES}]}
            sent = {"group_id": "running", "member_id": "a", "topology_description": description}
            assert not client.ask(ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, sent).error_code


@pytest.fixture(scope="module")
def addresses(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    """The addresses of the KafkaLab node and the Apache Kafka node."""
    with ExitStack() as stack:
        theirs = stack.enter_context(apache_kafka.combined_node(tmp_path_factory.mktemp("kafka") / "node", config=SETTINGS | OF_KAFKA))
        both = [stack.enter_context(Lab(brokers=1, controllers=1, config=SETTINGS)).bootstrap_servers, theirs]
        for address in both:
            fill(address)
        yield both


def test_the_command_prints_the_same_for_both_clusters(addresses: list[str]) -> None:
    with Tools() as kafka:

        def printed(address: str, line: str) -> tuple[int, list[str]]:
            said = kafka.run("streams-groups", "--bootstrap-server", address, *line.split())
            # Columns are as wide as the coordinator's address.
            text = re.sub(r" +", " ", re.sub(r"\S+:\d{4,5}\b", "ADDRESS", said.everything))
            # Kafka lists members in the order of their hashes.
            return said.code, sorted(output_line for output_line in text.splitlines() if not output_line.startswith("\t"))

        def differences(lines: list[str]) -> list[str]:
            both = ((line, *(printed(address, line) for address in addresses)) for line in lines)
            return [f"{line}\n  ours:    {ours}\n  Kafka's: {theirs}" for line, ours, theirs in both if ours != theirs]

        found = differences(READING)
        assert "STANDBY: 0:[0];" in "".join(printed(addresses[0], "--describe --group running --members")[1])
        for line in READING if HAS_DESCRIPTIONS else ():
            try:
                compare(kafka, "streams-groups", f"--bootstrap-server {addresses[0]} {line}")
            except AssertionError as difference:
                found.append(str(difference))
        found += differences(CHANGING)
    assert not found, "\n".join(found)
