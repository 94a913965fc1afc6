"""Tests for streams groups on a running cluster: internal topics and kafka-streams-groups.sh."""

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.operations import results_at, run_at
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import NODES, StreamThread, statuses, word_count
from tests.support.waiting import wait_for

SETTINGS = {
    "offsets.topic.num.partitions": "1",
    "group.streams.initial.rebalance.delay.ms": "0",
    "group.streams.assignment.interval.ms": "0",
}
DESCRIBED = """\
Topologies:
   Sub-topology: 0
    Source: in (topics: [orders])
      --> count
    Processor: count (stores: [counts])
      --> out
      <-- in
    Sink: out (topic: counted)
      <-- count
"""


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, config=SETTINGS) as running, RawClient(running.bootstrap_servers) as client:
        running.create_topic("orders", partitions=3, replication_factor=1)
        body = {"coordinator_keys": ["g"]}
        wait_for(lambda: not client.ask(ApiKey.FIND_COORDINATOR, 4, body).coordinators[0].error_code, "a coordinator")
        yield running


def test_the_broker_creates_internal_topics_and_the_tool_manages_the_group(lab: Lab) -> None:
    address = lab.bootstrap_servers
    with RawClient(address) as client:
        thread = StreamThread(client.ask, "a", version=1)
        wait_for(lambda: thread.join().error_code == Errors.NONE, "the member has joined")
        wait_for(lambda: not thread.beat().error_code and len(thread.assigned.active) == 6, "its tasks")
        said = run_at(address, "topics --describe --topic g-counts-changelog").out
        assert "PartitionCount: 3" in said and "cleanup.policy=compact" in said
        assert "ACTIVE: 0:[0,1,2]; 1:[0,1,2];" in run_at(address, "streams-groups --describe --group g --members").out
        assert len(results_at(address, "streams-groups --describe --group g")) == 6
        assert "No topology description" in run_at(address, "streams-groups --describe --group g --topology").out
        sent = {"group_id": "g", "member_id": "a", "topology_description": {"subtopologies": [{"subtopology_id": "0", "nodes": NODES}]}}
        assert client.ask(ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, sent).error_code == Errors.NONE
        assert run_at(address, "streams-groups --describe --group g --topology").out == DESCRIBED + "\n\n"
        assert "is not EMPTY" in run_at(address, "streams-groups --delete --group g").out
        thread.send(-1)
    assert run_at(address, "streams-groups --delete --group g --delete-all-internal-topics").code == 0
    wait_for(lambda: "g-" not in run_at(address, "topics --list").out, "the internal topics are deleted")


@pytest.mark.expects_warnings
def test_members_hear_why_an_internal_topic_cannot_be_created(lab: Lab) -> None:
    topology = word_count("h")
    topology["subtopologies"][1]["state_changelog_topics"][0]["replication_factor"] = 3
    with RawClient(lab.bootstrap_servers) as client:
        thread = StreamThread(client.ask, "a", group="h", topology=topology)
        wait_for(lambda: "Creation failed: h-counts-changelog (Unable to replicate" in repr(statuses(thread.join())), "the cause")
