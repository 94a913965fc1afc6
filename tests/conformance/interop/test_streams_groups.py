"""Tests for streams groups in a mixed cluster. Both kinds of broker must respond identically and take over each other's groups."""

import itertools
from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.engine.coordinator.partitioning import partition_of
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import StreamThread, statuses, word_count
from tests.support.clusters.mixed_cluster import THEIR_BROKER, MixedCluster, mixed_cluster
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(600),
    pytest.mark.expects_warnings,
]
SETTINGS = {
    "group.streams.initial.rebalance.delay.ms": "0",
    "group.streams.assignment.interval.ms": "0",
    "group.streams.num.standby.replicas": "1",
    "group.streams.max.session.timeout.ms": "600000",
    "group.streams.session.timeout.ms": "600000",
    "default.replication.factor": "2",
    "min.insync.replicas": "1",
    "offsets.topic.num.partitions": "2",
}
LOADING = (Errors.NOT_COORDINATOR, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE)
AT_OURS, AT_THEIRS = 0, 1
"""Partitions of the offsets topic."""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[MixedCluster]:
    with mixed_cluster(tmp_path_factory.mktemp("streams"), "ours", config=SETTINGS) as running:
        running.create_topic("orders", [[1, 2, 3]] * 3)
        running.create_topic("payments", [[1, 2, 3]] * 2)
        running.create_topic(OFFSETS_TOPIC, [[1, 3, 2], [3, 2, 1]], {"cleanup.policy": "compact"})
        yield running


def group_at(partition: int, stem: str) -> str:
    return next(name for number in itertools.count() if partition_of(name := f"{stem}-{number}", 2) == partition)


def thread(cluster: MixedCluster, name: str, group: str, **at_joining: Any) -> StreamThread:
    def ask(api_key: Any, version: int, body: Mapping[str, Any]) -> Any:
        def attempt() -> Any:
            leader = cluster.leaders(OFFSETS_TOPIC)[partition_of(group, 2)]
            with RawClient(cluster.their_address if leader == THEIR_BROKER else cluster.lab.brokers[leader]) as client:
                answer = client.ask(api_key, version, body)
            first = (getattr(answer, "groups", None) or getattr(answer, "results", [answer]))[0]
            if first.error_code in LOADING:
                raise ConnectionError(f"broker {leader} answers {first}")  # Retried, and quoted after a timeout.
            return answer

        return wait_for(attempt, "the coordinator's answer")

    return StreamThread(ask, name, group=group, **at_joining)


def settle(*threads: StreamThread) -> None:
    def is_stable() -> bool:
        assert [thread.beat().error_code for thread in threads] == [Errors.NONE] * len(threads)
        return bool(threads[0].described().group_state == "Stable") and all(thread.running == thread.assigned for thread in threads)

    wait_for(is_stable, "a stable group")


def conversation(cluster: MixedCluster, group: str) -> list[object]:
    """Return a coordinator's responses, omitting parts that depend on timing or task placement."""
    heard: list[object] = []

    def note(answer: Any) -> None:
        heard.append((Errors(answer.error_code).name, answer.error_message, statuses(answer)))

    def part(**fields: Any) -> dict[str, Any]:
        return {"subtopologies": [{"subtopology_id": "0", "source_topics": ["orders"], **fields}]}

    first = thread(cluster, "a", group, user_endpoint={"host": "a", "port": 80}, client_tags=[{"key": "zone", "value": "1"}])
    note(first.send(3))
    for wrong in (
        {"member_id": ""},
        {"rebalance_timeout": -1},
        {"topology": None},
        {"standby_tasks": None},
        {"topology": part(source_topic_regex=["o.*"])},
        {"topology": part(source_topics=[OFFSETS_TOPIC])},
        {"topology": part(source_topics=["no name"])},
        {"topology": part(source_topics=[])},
        {"topology": part(state_changelog_topics=[{"name": "log", "partitions": 2}])},
        {"topology": part(repartition_source_topics=[{"name": "unwritten"}])},
    ):
        note(first.join(**wrong))
    for stem, topology in (
        ("absent", part(source_topics=["d", "c", "b", "a"])),
        ("unequal", part(source_topics=["orders", "payments"], copartition_groups=[{"source_topics": [0, 1]}])),
        ("taken", part(state_changelog_topics=[{"name": "payments"}])),
    ):
        other = thread(cluster, "a", group_at(partition_of(group, 2), stem), topology=topology)
        note(other.join())
        heard.append((other.described().group_state, other.epoch, repr(other.described().topology)))
    heard.append([code for code, _ in statuses(first.join())])
    settle(first)
    (member,) = first.described().members
    member.member_epoch = 0  # The epoch depends on whether both internal topics appeared at the same time.
    (served,) = first.beat(endpoint_information_epoch=-1).partitions_by_user_endpoint
    served.active_partitions = sorted(map(repr, served.active_partitions))  # Kafka 4.4 returns the partitions in hash order.
    heard += [repr(member), repr(first.described().topology), repr(served)]
    second = thread(cluster, "b", group)
    note(second.join(topology=word_count(group, "payments")))
    note(second.join())
    settle(first, second)
    heard.append(sorted(tuple(map(len, stream_thread.assigned)) for stream_thread in (first, second))[0][0])
    heard.append(first.send(first.epoch + 1).error_code)
    note(first.beat(active_tasks=[{"subtopology_id": "1", "partitions": [3]}]))
    note(first.send(-1, shutdown_application=True))
    note(second.beat())
    note(first.beat())
    note(second.send(-1))
    heard.append(second.described().group_state)
    return [repr(response).replace(group, "GROUP") for response in heard]


def test_coordinator_responses_match_apache_kafka(cluster: MixedCluster) -> None:
    ours, theirs = (conversation(cluster, group_at(partition, "alike")) for partition in (AT_OURS, AT_THEIRS))
    assert [(our_response, other) for our_response, other in zip(ours, theirs, strict=True) if our_response != other] == []


def test_a_group_outlives_its_coordinator_without_a_rebalance(cluster: MixedCluster) -> None:
    fail_over(cluster, AT_OURS, 1)
    fail_over(cluster, AT_THEIRS, THEIR_BROKER)


def fail_over(cluster: MixedCluster, partition: int, coordinator: int) -> None:
    assert cluster.leaders(OFFSETS_TOPIC)[partition] == coordinator
    group, deleted = group_at(partition, "moved"), thread(cluster, "a", group_at(partition, "deleted"))
    deleted.join()
    deleted.send(-1)
    assert deleted.ask(ApiKey.DELETE_GROUPS, 2, {"groups_names": [deleted.group]}).results[0].error_code == Errors.NONE
    first, second, third = (thread(cluster, name, group, user_endpoint={"host": name, "port": 80}) for name in "abc")
    first.join()
    second.join()
    settle(first, second)

    def state() -> object:
        described = first.described()
        # After loading a group, Kafka omits the partition counts when it describes internal topics.
        sources = [part.source_topics for part in described.topology.subtopologies]
        return described.group_state, described.group_epoch, sources, sorted(map(repr, described.members))

    before = state()
    cluster.kill(coordinator)
    cluster.wait_led_without(OFFSETS_TOPIC, coordinator)
    settle(first, second)
    assert state() == before
    assert deleted.described().error_code == Errors.GROUP_ID_NOT_FOUND
    third.join()
    settle(first, second, third)
    assert [len(member.assigned.active) for member in (first, second, third)] == [2, 2, 2]
