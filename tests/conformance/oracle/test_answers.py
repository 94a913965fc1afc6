"""Tests that Apache Kafka and KafkaLab give identical responses, including error messages, to the same sequence of requests.

The requests were observed from real clients and tools: security APIs with security disabled, zero timeouts, pagination, and rejected group
members.
"""

import struct
import time
import uuid
from collections.abc import Iterator, Mapping
from typing import Any, Final

import pytest

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache import apache_kafka
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]

CONFIG: Final = {"offsets.topic.num.partitions": "1", "num.partitions": "2", "group.consumer.assignment.interval.ms": "0"}
Request = tuple[ApiKey, int, Mapping[str, Any]]

ANYTHING: Final = {"resource_type_filter": 1, "pattern_type_filter": 1, "operation": 1, "permission_type": 1}
ENTRY: Final = {"resource_type": 2, "resource_name": "a", "principal": "User:a", "host": "*", "operation": 3, "permission_type": 3}
SECURITY: Final[tuple[Request, ...]] = (
    *((ApiKey.SASL_HANDSHAKE, version, {"mechanism": "PLAIN"}) for version in range(2)),
    *((ApiKey.SASL_AUTHENTICATE, version, {"auth_bytes": b"x"}) for version in range(3)),
    *((ApiKey.DESCRIBE_ACLS, version, ANYTHING) for version in (1, 2, 3)),
    *((ApiKey.CREATE_ACLS, version, {"creations": [ENTRY, ENTRY]}) for version in (1, 2, 3)),
    *((ApiKey.DELETE_ACLS, version, {"filters": [ANYTHING]}) for version in (1, 2, 3)),
    *((ApiKey.CREATE_DELEGATION_TOKEN, version, {"renewers": [], "max_lifetime": -1}) for version in (1, 2, 3)),
    *((ApiKey.RENEW_DELEGATION_TOKEN, version, {"hmac": b"1", "renew_period": 1}) for version in (1, 2)),
    *((ApiKey.EXPIRE_DELEGATION_TOKEN, version, {"hmac": b"1", "expiry_time_period": 1}) for version in (1, 2)),
    *((ApiKey.DESCRIBE_DELEGATION_TOKEN, version, {"owners": None}) for version in (1, 2, 3)),
)


def join(
    group: str,
    *,
    member: str = "",
    session_ms: int = 10_000,
    kind: str = "consumer",
    protocol: str | None = "range",
    metadata: bytes = b"",
) -> Request:
    body = {
        "group_id": group,
        "session_timeout": session_ms,
        "rebalance_timeout": 10_000,
        "member_id": member,
        "protocol_type": kind,
        "protocols": [] if protocol is None else [{"name": protocol, "metadata": metadata}],
    }
    return ApiKey.JOIN_GROUP, 9, body


def commit(version: int, *, member: str, generation: int, group: str = "committed") -> Request:
    topics = [
        {"name": name, "partitions": [{"partition_index": index, "committed_offset": 1}]}
        for name, index in (("a", 0), ("none", 0), ("a", 9))
    ]
    body = {"group_id": group, "generation_id_or_member_epoch": generation, "member_id": member, "topics": topics}
    return ApiKey.OFFSET_COMMIT, version, body


def groups(version: int = 5, **filters: list[str]) -> Request:
    return ApiKey.LIST_GROUPS, version, {"states_filter": [], "types_filter": [], **filters}


GROUPS: Final[tuple[Request, ...]] = (
    join("no-kind", kind="", protocol=None),
    groups(),
    join("made-up", member="made-up"),
    *(join("short", session_ms=timeout) for timeout in (1, -1, 1_800_001)),
    join("no-protocol", protocol=None),
    groups(),
    (ApiKey.DESCRIBE_GROUPS, 6, {"groups": ["no-kind", "short"]}),
    (ApiKey.DELETE_GROUPS, 2, {"groups_names": ["no-kind", "short"]}),
    *(commit(version, member="x", generation=3) for version in (8, 9)),
    commit(9, member="", generation=-1),
    *(commit(version, member="x", generation=3) for version in (8, 9)),
    *(groups(version) for version in (3, 4, 5)),
    *(groups(types_filter=[kind]) for kind in ("classic", "Classic", "consumer")),
    groups(states_filter=["empty"]),
)


def beat(member: str, epoch: int, *, group: str = "new", version: int = 1, **fields: Any) -> Request:
    body = {"group_id": group, "member_id": member, "member_epoch": epoch, "rebalance_timeout": -1}
    return ApiKey.CONSUMER_GROUP_HEARTBEAT, version, body | fields


def enter(member: str, *, topics: list[str] | None = None, **fields: Any) -> Request:
    wanted = {"subscribed_topic_names": ["a"] if topics is None else topics, "rebalance_timeout": 10_000, "topic_partitions": []}
    return beat(member, 0, **wanted | fields)


def describe(*groups: str, version: int = 1) -> Request:
    return ApiKey.CONSUMER_GROUP_DESCRIBE, version, {"group_ids": groups, "include_authorized_operations": True}


def fetched(member: str | None, epoch: int) -> Request:
    return ApiKey.OFFSET_FETCH, 9, {"groups": [{"group_id": "new", "topics": None, "member_id": member, "member_epoch": epoch}]}


def leave(group: str, *members: tuple[str, str | None]) -> Request:
    return ApiKey.LEAVE_GROUP, 5, {"group_id": group, "members": [{"member_id": m, "group_instance_id": i} for m, i in members]}


MALFORMED: Final = ("(a", "[a", "*", "a**", "a{1001}", "(?=a)", "(a)\\1", "a\\", "[b-a]", "(?P<>a)")
CONSUMER_GROUPS: Final[tuple[Request, ...]] = (
    # Invalid requests.
    enter(""),
    enter("m", group=""),
    enter("m", instance_id=""),
    enter("m", rack_id=" "),
    enter("m", rebalance_timeout=-1),
    enter("m", topic_partitions=None),
    enter("m", subscribed_topic_names=None),
    enter("m", server_assignor="sticky"),
    *(enter("m", group="regex", subscribed_topic_regex=regex) for regex in MALFORMED),
    *(beat("m", epoch) for epoch in (-3, -2, -1, 1)),
    describe("new", ""),
    # One member, then two.
    enter("m"),
    beat("m", 2),
    beat("m", 2, topic_partitions=[]),
    *(beat("m", epoch) for epoch in (1, 3)),
    beat("other", 2),
    describe("new"),
    groups(),
    enter("n", server_assignor="range"),
    describe("new"),
    beat("m", 2, topic_partitions=[]),
    beat("n", 3),
    describe("new"),
    beat("m", 2),
    beat("m", 2, topic_partitions=[]),
    # Offsets.
    *(commit(version, member="m", generation=epoch, group="new") for version in (8, 9) for epoch in (-1, 1, 2, 3, 4)),
    commit(9, member="x", generation=3, group="new"),
    *(fetched(member, epoch) for member, epoch in ((None, -1), ("m", 2), ("m", 3), ("m", 4), ("x", 3))),
    (ApiKey.OFFSET_DELETE, 0, {"group_id": "new", "topics": [{"name": n, "partitions": [{"partition_index": 0}]} for n in "ab"]}),
    # Static members.
    enter("s1", instance_id="s", topics=["b"]),
    enter("s2", instance_id="s", topics=["b"]),
    beat("s2", 4, instance_id="s"),
    beat("s1", 4, instance_id="t"),
    beat("s1", -2, instance_id="s"),
    enter("s2", instance_id="s", topics=["b"]),
    beat("s1", 4, instance_id="s"),
    describe("new"),
    leave("new", ("s1", "s"), ("", "s"), ("none", None), ("n", None)),
    describe("new"),
    # Subscriptions.
    beat("m", 3, subscribed_topic_names=["a", "b", "missing"]),
    beat("m", 3, subscribed_topic_names=[]),
    describe("new"),
    # Other types of groups.
    (ApiKey.DESCRIBE_GROUPS, 6, {"groups": ["new"]}),
    (ApiKey.DELETE_GROUPS, 2, {"groups_names": ["new"]}),
    enter("m", group="no-kind-2"),
    beat("m", -1),
    beat("m", -1),
    describe("new"),
    groups(types_filter=["consumer"]),
    (ApiKey.DELETE_GROUPS, 2, {"groups_names": ["new"]}),
    describe("new"),
)


def reads(*owned: int) -> bytes:
    """Build the subscription for a consumer that subscribes to topic ``a`` and owns the given partitions."""
    partitions = struct.pack(f">ih1si{len(owned)}i", 1, 1, b"a", len(owned), *owned) if owned else struct.pack(">i", 0)
    return struct.pack(">hih1si", 1, 1, 1, b"a", -1) + partitions


def classic(api_key: ApiKey, generation: int, member: str = "old") -> Request:
    version = {ApiKey.HEARTBEAT: 4, ApiKey.SYNC_GROUP: 5}[api_key]
    named = {"protocol_type": "consumer", "protocol_name": "range", "assignments": []}
    return api_key, version, {"group_id": "mixed", "generation_id": generation, "member_id": member} | named


MIGRATION: Final[tuple[Request, ...]] = (
    enter("new", group="mixed"),
    join("mixed", member="old", metadata=reads(), kind="connect"),
    join("mixed", member="old", metadata=reads()),
    describe("mixed"),
    *(classic(api_key, generation) for api_key in (ApiKey.SYNC_GROUP, ApiKey.HEARTBEAT) for generation in (2, 3, 4)),
    classic(ApiKey.HEARTBEAT, 3, "new"),
    classic(ApiKey.HEARTBEAT, 3, "none"),
    beat("new", 2, group="mixed", topic_partitions=[]),
    beat("new", 3, group="mixed", topic_partitions=[]),
    classic(ApiKey.HEARTBEAT, 3),
    join("mixed", member="old", metadata=reads()),
    classic(ApiKey.SYNC_GROUP, 3),
    classic(ApiKey.HEARTBEAT, 3),
    describe("mixed"),
    commit(9, member="old", generation=3, group="mixed"),
    commit(9, member="old", generation=2, group="mixed"),
    beat("new", -1, group="mixed"),
    *(beat(member, epoch, group="mixed") for member in ("new", "old") for epoch in (3, -1)),
    describe("mixed"),
    groups(),
    classic(ApiKey.HEARTBEAT, 3),
    classic(ApiKey.SYNC_GROUP, 3),
    join("mixed", member="old", metadata=reads(1)),
    (ApiKey.DESCRIBE_GROUPS, 6, {"groups": ["mixed"]}),
    leave("mixed", ("old", None)),
    (ApiKey.DESCRIBE_GROUPS, 6, {"groups": ["mixed"]}),
)


def page(limit: int, cursor: tuple[str, int] | None = None, *topics: str) -> Request:
    named = None if cursor is None else {"topic_name": cursor[0], "partition_index": cursor[1]}
    body = {"topics": [{"name": name} for name in topics], "response_partition_limit": limit, "cursor": named}
    return ApiKey.DESCRIBE_TOPIC_PARTITIONS, 0, body


UPDATE: Final = {"feature": "group.version", "max_version_level": 9, "upgrade_type": 1}
OTHERS: Final[tuple[Request, ...]] = (
    *(page(limit, cursor, "b", "a") for limit in (-1, 0, 1, 5) for cursor in (None, ("a", 1), ("b", 0), ("c", 0), ("a", -1))),
    (ApiKey.LIST_PARTITION_REASSIGNMENTS, 0, {"timeout": 0, "topics": None}),
    (ApiKey.LIST_PARTITION_REASSIGNMENTS, 0, {"timeout": 0, "topics": [{"name": "a", "partition_indexes": [0]}]}),
    (ApiKey.ELECT_LEADERS, 2, {"timeout": 0, "topic_partitions": []}),
    (ApiKey.DESCRIBE_PRODUCERS, 0, {"topics": [{"name": "a", "partition_indexes": [0, 9]}, {"name": "a b", "partition_indexes": [0]}]}),
    (ApiKey.INIT_PRODUCER_ID, 4, {"transactional_id": "", "transaction_timeout": 1, "producer_id": -1, "producer_epoch": -1}),
    (ApiKey.INIT_PRODUCER_ID, 4, {"transactional_id": None, "transaction_timeout": 1, "producer_id": 5, "producer_epoch": -1}),
)


def plain(value: Any) -> Any:
    """Normalize a response for comparison and display. Topic ids differ, and Kafka returns many collections in arbitrary order."""
    if isinstance(value, tuple):
        return sorted(map(plain, value), key=repr)
    if isinstance(value, uuid.UUID):
        return "id"
    slots = getattr(type(value), "__slots__", None)
    return {name: plain(getattr(value, name)) for name in slots} if slots else value


class Node:
    """A node with two topics and a ready coordinator."""

    def __init__(self, client: RawClient) -> None:
        self._client = client
        wanted = [{"name": name, "num_partitions": 2, "replication_factor": 1} for name in ("a", "b")]
        created = self.ask((ApiKey.CREATE_TOPICS, 7, {"topics": wanted, "timeout": 30_000, "validate_only": False}))
        assert [topic["error_code"] for topic in created["topics"]] == [0, 0]
        wait_for(lambda: not self.ask((ApiKey.FIND_COORDINATOR, 3, {"key": "g", "key_type": 0}))["error_code"], "a coordinator")
        wait_for(lambda: not self.ask((ApiKey.DESCRIBE_GROUPS, 5, {"groups": ["g"]}))["groups"][0]["error_code"], "its groups")

    def ask(self, request: Request) -> Any:
        return plain(self._client.ask(*request))


@pytest.fixture(scope="module")
def theirs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    with apache_kafka.combined_node(tmp_path_factory.mktemp("apache") / "logs", config=CONFIG) as address, RawClient(address) as client:
        yield Node(client)


@pytest.fixture(scope="module")
def ours() -> Iterator[Node]:
    with Lab(brokers=1, controllers=1, combined=True, config=CONFIG) as lab, RawClient(lab.bootstrap_servers) as client:
        yield Node(client)


@pytest.mark.parametrize(
    "asked", [SECURITY, GROUPS, CONSUMER_GROUPS, MIGRATION, OTHERS], ids=["security", "groups", "consumer groups", "migration", "others"]
)
@pytest.mark.leaves_sessions
def test_responses_match_apache_kafka(ours: Node, theirs: Node, asked: tuple[Request, ...]) -> None:
    answers = []
    for request in asked:
        mine, kafkas = ours.ask(request), theirs.ask(request)
        deadline = time.monotonic() + 10
        while request[0] is ApiKey.LIST_GROUPS and mine != kafkas and time.monotonic() < deadline:
            # Apache Kafka lists a new group once its state is committed.
            mine, kafkas = ours.ask(request), theirs.ask(request)
        answers.append((request, mine, kafkas))
    different = [f"{request}\n  ours   {mine}\n  theirs {kafkas}" for request, mine, kafkas in answers if mine != kafkas]
    assert not different, "\n".join(different)


def test_a_feature_is_updated_whatever_the_timeout_is(ours: Node, theirs: Node) -> None:
    request = (ApiKey.UPDATE_FEATURES, 2, {"timeout": 0, "feature_updates": [UPDATE], "validate_only": True})
    assert ours.ask(request)["error_code"] == theirs.ask(request)["error_code"] == 95
