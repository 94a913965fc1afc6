"""Tests that a command for one topic does not read the gauges of the other topics."""

from collections.abc import Callable, Iterator
from contextlib import closing
from typing import Any

import pytest

from kafkalab.client import reassignments, topics
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.snapshot import build_snapshot
from kafkalab.engine.telemetry.hub import HubSubscription, TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import PartitionKey, PartitionLevel, ReplicaKey, ReplicaLevel, TopicKey, TopicLevel
from kafkalab.lab.cluster import LocalCluster


def gauges_of(topic: str) -> dict[LevelKey, Level]:
    return {
        ReplicaKey(1, topic, 0): ReplicaLevel(True, 0, 0, 7, 7, 100, 1),
        PartitionKey(topic, 0): PartitionLevel(1, 0, 0, (1,), (1,)),
        TopicKey(topic): TopicLevel(topic_id=topic, partitions=1, replication_factor=1, internal=False, min_insync_replicas=1, order=0),
    }


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[LocalCluster]:
    """A cluster that is not started. Instead of sending requests, its commands publish the gauges that the nodes would."""
    with closing(LocalCluster(ClusterOptions())) as cluster:
        for number in range(50):
            cluster.hub.take_in([], gauges_of(f"t{number}"), 0)
        monkeypatch.setattr(topics, "create_topic", lambda client, name, *_: cluster.hub.take_in([], gauges_of(name), 0))
        monkeypatch.setattr(topics, "delete_topic", lambda client, name: cluster.hub.forget(gauges_of(name)))
        monkeypatch.setattr(reassignments, "elect_leaders", lambda *_, unclean: None)
        monkeypatch.setattr(reassignments, "reassign_one", lambda *_: None)
        yield cluster


@pytest.fixture
def counts(cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """The number of gauges in each read from the hub."""
    found: list[int] = []

    def count(owner: type, name: str, gauges_in: Callable[[Any], Any]) -> None:
        method = getattr(owner, name)

        def counted(*args: Any) -> Any:
            result = method(*args)
            found.append(len(gauges_in(result)))
            return result

        monkeypatch.setattr(owner, name, counted)

    count(TelemetryHub, "levels", dict)
    count(TelemetryHub, "topic_levels", dict)
    count(HubSubscription, "drain", lambda drained: drained[1])
    return found


@pytest.mark.parametrize(
    ("command", "arguments"),
    [("create_topic", ["new"]), ("delete_topic", ["t1"]), ("elect_leaders", ["t1"]), ("reassign", ["t1", 0, [1]])],
)
def test_a_command_reads_only_its_topic(cluster: LocalCluster, counts: list[int], command: str, arguments: list[object]) -> None:
    getattr(cluster, command)(*arguments)
    assert max(counts) <= len(gauges_of("t1"))


def test_a_new_topic_is_described_as_in_the_cluster_snapshot(cluster: LocalCluster) -> None:
    created = cluster.create_topic("new")
    assert created == build_snapshot(cluster_id="", bootstrap_servers="", nodes=(), levels=cluster.hub.levels()).topics["new"]


def test_the_gauges_of_a_topic_follow_removals() -> None:
    hub = TelemetryHub()
    hub.take_in([], gauges_of("a") | gauges_of("b"), 0)
    hub.forget([ReplicaKey(1, "a", 0), ReplicaKey(2, "a", 0), *gauges_of("b")])
    assert hub.topic_levels("a").keys() == {TopicKey("a"), PartitionKey("a", 0)}
    assert hub.topic_levels("b") == {}
