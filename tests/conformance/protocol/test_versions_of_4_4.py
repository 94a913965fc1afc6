"""Tests for ApiVersions v5, TxnOffsetCommit v6 and DeleteGroups v3. Each case runs against KafkaLab and Apache Kafka 4.4."""

import uuid
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any, Final

import pytest

from kafkalab import Lab
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from tests.conformance.oracle.test_transactional_writes import commit_offset, offset_of
from tests.conformance.oracle.test_transactions import CONFIG, Node, end, init
from tests.support.apache import apache_kafka
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(300)

WITH_JAVA: Final = (pytest.mark.oracle, pytest.mark.needs_java)
SOFTWARE: Final = {"client_software_name": "test", "client_software_version": "1"}
OWN: Final = "the node's own cluster id"


@pytest.fixture(scope="module", params=["KafkaLab", pytest.param("4.4.0", marks=WITH_JAVA)])
def node(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    with ExitStack() as stack:
        if request.param == "KafkaLab":
            address = stack.enter_context(Lab(brokers=1, controllers=1, combined=True, config=CONFIG)).bootstrap_servers
        else:
            directory = tmp_path_factory.mktemp("apache") / "logs"
            address = stack.enter_context(apache_kafka.combined_node(directory, config=CONFIG, version=request.param))
        yield Node(stack.enter_context(RawClient(address)))


def metadata(node: Node) -> Any:
    return node.ask((ApiKey.METADATA, 12, {"topics": [{"name": "a"}]}))


def join(node: Node, group: str) -> int:
    """Join a consumer group as member ``m``, and return the member epoch."""
    body = {"group_id": group, "member_id": "m", "rebalance_timeout": 60_000, "subscribed_topic_names": ["b"], "topic_partitions": []}
    answer = node.ask((ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, body))
    assert answer["error_code"] == Errors.NONE
    return int(answer["member_epoch"])


def leave(node: Node, group: str) -> None:
    node.ask((ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, {"group_id": group, "member_id": "m", "member_epoch": -1}))


class Transaction:
    """A transaction started by a new producer. It commits offsets for a group with the same name as the producer."""

    def __init__(self, node: Node, name: str) -> None:
        self._node = node
        answer = node.ask(init(name))
        self.producer = (name, answer["producer_id"], answer["producer_epoch"])
        self.topic_id = metadata(node)["topics"][0]["topic_id"]

    def add(self, partitions: dict[uuid.UUID | None, list[int]], version: int = 6, **member: Any) -> dict[tuple[Any, int], int]:
        """Add offset 7 for these partitions, and return the errors by topic id and partition."""
        topics = [
            {"name": "a", "topic_id": topic_id, "partitions": [{"partition_index": index, "committed_offset": 7} for index in indexes]}
            for topic_id, indexes in partitions.items()
        ]
        answer = self._node.ask(commit_offset(*self.producer, 7, group=self.producer[0], version=version, topics=topics, **member))
        return {
            (topic.get("topic_id"), row["partition_index"]): row["error_code"] for topic in answer["topics"] for row in topic["partitions"]
        }

    def add_one(self, version: int = 6, **member: Any) -> int:
        (error,) = self.add({self.topic_id: [0]}, version, **member).values()
        return error


def test_each_api_is_served_in_the_versions_of_4_4(node: Node) -> None:
    rows = node.ask((ApiKey.API_VERSIONS, 5, SOFTWARE))["api_keys"]
    served = {spec.key for spec in API_SPECS.values() if spec.on_broker or spec.on_controller}
    listed = {row["api_key"]: (row["min_version"], row["max_version"]) for row in rows if row["api_key"] in served}
    assert listed == {key: (API_SPECS[key].advertised_min_version, API_SPECS[key].max_version) for key in listed}
    assert [listed[key][1] for key in (ApiKey.API_VERSIONS, ApiKey.TXN_OFFSET_COMMIT, ApiKey.DELETE_GROUPS)] == [5, 6, 3]


@pytest.mark.parametrize(
    ("cluster_id", "node_id", "error"),
    [
        (None, -1, Errors.NONE),
        (OWN, 1, Errors.NONE),
        (OWN, 2, Errors.REBOOTSTRAP_REQUIRED),
        (OWN, -2, Errors.REBOOTSTRAP_REQUIRED),
        ("another", 1, Errors.REBOOTSTRAP_REQUIRED),
        ("", 1, Errors.REBOOTSTRAP_REQUIRED),
        (OWN, -1, Errors.INVALID_REQUEST),
        (None, 1, Errors.INVALID_REQUEST),
    ],
)
def test_a_client_at_the_wrong_node_is_told_so(node: Node, cluster_id: str | None, node_id: int, error: Errors) -> None:
    meant = {"cluster_id": metadata(node)["cluster_id"] if cluster_id == OWN else cluster_id, "node_id": node_id}
    answer = node.ask((ApiKey.API_VERSIONS, 5, {**SOFTWARE, **meant}))
    assert (answer["error_code"], bool(answer["api_keys"])) == (error, error is Errors.NONE)


def test_offsets_are_committed_by_topic_id(node: Node) -> None:
    transaction, unknown = Transaction(node, "by-id"), uuid.UUID(int=77)
    assert transaction.add({None: [0]}) == {(None, 0): Errors.UNKNOWN_TOPIC_ID}
    assert transaction.add({transaction.topic_id: [0, 9], unknown: [1]}) == {
        (transaction.topic_id, 0): Errors.NONE,
        (transaction.topic_id, 9): Errors.UNKNOWN_TOPIC_OR_PARTITION,
        (unknown, 1): Errors.UNKNOWN_TOPIC_ID,
    }

    def committed() -> dict[int, int]:
        rows = node.ask(offset_of("by-id", is_stable=False))["groups"][0]["topics"][0]["partitions"]
        return {row["partition_index"]: row["committed_offset"] for row in rows}

    assert committed() == {0: -1, 1: -1}
    assert node.ask(end(*transaction.producer, is_commit=True))["error_code"] == Errors.NONE
    wait_for(lambda: committed() == {0: 7, 1: -1}, "the transaction's offset")
    assert transaction.add_one() == Errors.INVALID_PRODUCER_EPOCH


@pytest.mark.parametrize(
    ("version", "no_group", "stale"),
    [(5, Errors.ILLEGAL_GENERATION, Errors.ILLEGAL_GENERATION), (6, Errors.GROUP_ID_NOT_FOUND, Errors.STALE_MEMBER_EPOCH)],
)
def test_version_6_tells_a_missing_group_from_a_stale_member(node: Node, version: int, no_group: Errors, stale: Errors) -> None:
    name = f"members-{version}"
    transaction = Transaction(node, name)
    assert transaction.add_one(version, member_id="m", generation_id_or_member_epoch=1) == no_group
    epoch = join(node, name)
    errors = [transaction.add_one(version, member_id="m", generation_id_or_member_epoch=epoch + ahead) for ahead in (-1, 0, 1)]
    assert errors == [stale, Errors.NONE, stale]
    assert transaction.add_one(version, member_id="other", generation_id_or_member_epoch=epoch) == Errors.UNKNOWN_MEMBER_ID
    node.ask(end(*transaction.producer, is_commit=False))
    leave(node, name)


def test_groups_are_deleted_in_version_3(node: Node) -> None:
    join(node, "busy")
    join(node, "left")
    leave(node, "left")
    results = node.ask((ApiKey.DELETE_GROUPS, 3, {"groups_names": ["busy", "left", "unknown"]}))["results"]
    leave(node, "busy")
    assert {row["group_id"]: (row["error_code"], row["error_message"]) for row in results} == {
        "busy": (Errors.NON_EMPTY_GROUP, None),
        "left": (Errors.NONE, None),
        "unknown": (Errors.GROUP_ID_NOT_FOUND, None),
    }
