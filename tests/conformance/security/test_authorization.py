"""Tests for ACL and quota enforcement. With the ``oracle`` marker, the same tests run against Apache Kafka."""

import time
from importlib import import_module
from typing import Any

import pytest

from kafkalab.client.acls import creation_body, filter_body
from kafkalab.engine.common.acls import AclFilter, AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.clients.stream_thread import word_count
from tests.support.clusters.guarded_cluster import USERS, GuardedCluster, acl, apache, errors_in, ours, plain, shared_apache, shared_ours
from tests.support.clusters.guarded_requests import CASES, Case, refusals
from tests.support.waiting import wait_for

__all__ = ["apache", "ours", "shared_apache", "shared_ours"]
pytestmark = pytest.mark.timeout(300)
REFUSED = Errors.TOPIC_AUTHORIZATION_FAILED


@pytest.fixture(params=["ours", pytest.param("apache", marks=[pytest.mark.oracle, pytest.mark.needs_java])])
def cluster(request: pytest.FixtureRequest) -> Any:
    return request.getfixturevalue(request.param)


# --- every API -----------------------------------------------------------------------------------


def test_every_served_api_has_a_rule_in_its_file_and_a_case_here() -> None:
    served = {spec.key for spec in API_SPECS.values() if spec.on_broker or spec.on_controller}
    assert [key.name for key in served if not hasattr(import_module(f"kafkalab.engine.broker.apis.{key.name.lower()}"), "authorize")] == []
    open_to_all = {key for key in served if any(word in key.name for word in ("API_VERSIONS", "SASL", "TELEMETRY", "DELEGATION_TOKEN"))}
    for on_controller in (False, True):
        wanted = {key for key in served - open_to_all if (API_SPECS[key].on_controller if on_controller else API_SPECS[key].on_broker)}
        assert {case.key for case in CASES if case.controller == on_controller} == wanted


@pytest.mark.parametrize("case", CASES, ids=str)
def test_an_api_is_allowed_to_exactly_these_users(ours: GuardedCluster, case: Case) -> None:
    assert {user for user in USERS if not refusals(case.ask(ours, user, "open"))} == set(case.allowed.split())
    if callable(case.body):
        assert len(refusals(case.ask(ours, "All", "secret", "open"))) == 1


# --- what stays hidden ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("key", "body", "version"),
    [
        (ApiKey.METADATA, {"topics": None}, None),
        (ApiKey.METADATA, {"topics": []}, 0),
        (ApiKey.DESCRIBE_TOPIC_PARTITIONS, {}, None),
        (ApiKey.LIST_GROUPS, {}, None),
        (ApiKey.LIST_TRANSACTIONS, {}, None),
        (ApiKey.DESCRIBE_TRANSACTIONS, {"transactional_ids": ["open"]}, None),
        (ApiKey.OFFSET_FETCH, {"group_id": "open", "topics": None}, 7),
    ],
)
def test_lists_leave_out_what_the_client_may_not_describe(cluster: GuardedCluster, key: ApiKey, body: Any, version: int | None) -> None:
    assert "secret" in repr(cluster.ask("admin", key, body, version))
    shown = repr(cluster.ask("Describe", key, body, version))
    assert "open" in shown and "secret" not in shown


def test_authorized_operations_include_the_implied_ones(cluster: GuardedCluster) -> None:
    (topic,) = cluster.ask("Read", ApiKey.DESCRIBE_TOPIC_PARTITIONS, {"topics": [{"name": "open"}]})["topics"]
    (group,) = cluster.ask("Read", ApiKey.DESCRIBE_GROUPS, {"groups": ["open"], "include_authorized_operations": True})["groups"]
    assert topic["topic_authorized_operations"] == group["authorized_operations"] == 1 << AclOperation.READ | 1 << AclOperation.DESCRIBE


@pytest.mark.parametrize(("user", "topics"), [("Read", {"open"}), ("admin", {"open", "secret"})])
def test_a_regular_expression_matches_only_visible_topics(cluster: GuardedCluster, user: str, topics: set[str]) -> None:
    member = {"group_id": f"open-{user}", "member_id": "m", "member_epoch": 0, "rebalance_timeout": 60_000, "topic_partitions": []}

    def assigned() -> Any:
        answer = cluster.ask(user, ApiKey.CONSUMER_GROUP_HEARTBEAT, {**member, "subscribed_topic_regex": "open|secret"})
        member["member_epoch"] = answer["member_epoch"]
        return (answer["assignment"] or {}).get("topic_partitions") or None

    assert {topic["topic_id"] for topic in wait_for(assigned, "an assignment")} == {cluster.topic_ids[name] for name in topics}
    described = cluster.ask("Describe", ApiKey.CONSUMER_GROUP_DESCRIBE, {"group_ids": [member["group_id"]]})
    assert errors_in(described) == [REFUSED] * ("secret" in topics)


def test_a_streams_application_needs_describe_on_its_topics_and_create_on_the_internal_ones(ours: GuardedCluster) -> None:
    def join(user: str, source: str = "open") -> Any:
        member = {"group_id": "open-app", "member_id": user, "rebalance_timeout": 60_000, "topology": word_count("open-app", source)}
        return ours.ask(user, ApiKey.STREAMS_GROUP_HEARTBEAT, member)

    assert join("All", "secret")["error_code"] == REFUSED
    assert "Unauthorized to CREATE on topics open-app-words-repartition, open-app-counts-changelog." in repr(join("Read")["status"])
    wait_for(lambda: "Internal topics are missing" not in repr(join("All")["status"]), "the internal topics")
    assert errors_in(ours.ask("Describe", ApiKey.STREAMS_GROUP_DESCRIBE, {"group_ids": ["open-app"]})) == []
    hidden = {"group_id": "open-hidden", "member_id": "m", "rebalance_timeout": 60_000, "topology": word_count("open-app", "secret")}
    ours.insist(ApiKey.STREAMS_GROUP_HEARTBEAT, hidden)
    assert errors_in(ours.ask("Describe", ApiKey.STREAMS_GROUP_DESCRIBE, {"group_ids": ["open-hidden"]})) == [REFUSED]


def test_the_offsets_of_a_share_group_need_permissions_on_each_topic(ours: GuardedCluster) -> None:
    def topics(partition: Any = None) -> list[dict[str, Any]]:
        return [{"topic_name": name, **({} if partition is None else {"partitions": [partition]})} for name in ("secret", "open")]

    alter = {"group_id": "open-queue", "topics": topics({"partition_index": 0, "start_offset": 0})}
    ours.insist(ApiKey.ALTER_SHARE_GROUP_OFFSETS, alter)
    for user, key, body in (
        ("Read", ApiKey.ALTER_SHARE_GROUP_OFFSETS, alter),
        ("Describe", ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, {"groups": [{"group_id": "open-queue", "topics": topics(0)}]}),
        ("All", ApiKey.DELETE_SHARE_GROUP_OFFSETS, {"group_id": "open-queue", "topics": topics()}),
    ):
        assert errors_in(ours.ask(user, key, body)) == [REFUSED], key.name
    everything = {"groups": [{"group_id": "open-queue", "topics": None}]}
    assert "secret" in repr(ours.ask("admin", ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, everything))
    assert "secret" not in repr(ours.ask("Describe", ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, everything))


def test_deleting_by_id_tells_the_name_only_with_describe(cluster: GuardedCluster) -> None:
    cluster.create_topic("open-old")
    by_id = {"timeout": 30_000, "topics": [{"name": None, "topic_id": cluster.topic_ids["open-old"]}]}
    assert errors_in(cluster.ask("Read", ApiKey.DELETE_TOPICS, {"timeout": 30_000, "topics": [{"name": "open-old"}]})) == [REFUSED]
    rows = [cluster.ask(user, ApiKey.DELETE_TOPICS, by_id)["responses"][0] for user in ("nobody", "Read", "Delete")]
    assert [(row["name"], row["error_code"]) for row in rows] == [(None, REFUSED), ("open-old", REFUSED), ("open-old", 0)]


# --- records -------------------------------------------------------------------------------------


def test_a_fetch_session_follows_changes_of_acls(cluster: GuardedCluster) -> None:
    denial = acl("Read", "Read", "Topic", "open", deny=True)
    session_id = cluster.ask("Read", ApiKey.FETCH, {**cluster.fetch_body("open"), "session_epoch": 0})["session_id"]
    seen = []
    for epoch, change in enumerate((cluster.add, cluster.remove), 1):
        change(denial)
        (partition,) = cluster.ask("Read", ApiKey.FETCH, {"session_id": session_id, "session_epoch": epoch})["responses"][0]["partitions"]
        seen.append((partition["error_code"], bool(partition["records"])))
    assert seen == [(REFUSED, False), (0, True)]


def test_rejected_records_are_not_written(cluster: GuardedCluster) -> None:
    with pytest.raises(ConnectionError):
        cluster.connect("Write").ask(ApiKey.PRODUCE, 9, {**cluster.produce_body("secret"), "acks": 0})
    assert errors_in(cluster.ask("Write", ApiKey.PRODUCE, cluster.produce_body("secret", "open"))) == [REFUSED]
    assert cluster.insist(ApiKey.FETCH, cluster.fetch_body("secret"))["responses"][0]["partitions"][0]["high_watermark"] == 1
    batch = build_batch([Record(0, 1, None, b"")], producer_id=1, producer_epoch=0, base_sequence=0, transactional=True)
    body = {"transactional_id": "secret", "acks": -1, "topic_data": [{"name": "open", "partition_data": [{"records": batch}]}]}
    assert errors_in(cluster.ask("Write", ApiKey.PRODUCE, body, 9)) == [Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]


def test_invalid_acls_fail_alone_and_none_is_stored_twice(cluster: GuardedCluster) -> None:
    good = acl("twice", "Read", "Topic", "t")
    bad = [good._replace(resource_name=""), good._replace(resource_type=ResourceType.CLUSTER), good._replace(principal="alice")]
    for _ in range(2):
        results = cluster.ask("admin", ApiKey.CREATE_ACLS, {"creations": [creation_body(binding) for binding in (good, *bad)]})["results"]
        assert errors_in(results) == [Errors.INVALID_REQUEST] * 3
        assert [(result["error_message"] or "")[:18] for result in results] == [
            "",
            "Invalid empty reso",
            "The only valid nam",
            "Could not parse pr",
        ]
    deleted = cluster.insist(ApiKey.DELETE_ACLS, {"filters": [filter_body(AclFilter(principal=good.principal))] * 2})
    assert [len(result["matching_acls"]) for result in deleted["filter_results"]] == [1, 1]


# --- quotas --------------------------------------------------------------------------------------


def test_a_producer_over_its_quota_is_answered_and_then_muted(cluster: GuardedCluster) -> None:
    with cluster.quota("Write", "producer_byte_rate", 10_000):
        client, began = cluster.connect("Write"), time.monotonic()
        answer = plain(client.ask(ApiKey.PRODUCE, 9, cluster.produce_body("open", size=111_000)))
        # The quota allows a ten-second burst, and up to one more second passes before the response.
        assert not errors_in(answer) and 100 < answer["throttle_time"] < 1_120
        client.ask(ApiKey.METADATA, 12, {"topics": []})
        assert time.monotonic() - began >= answer["throttle_time"] / 1_000 - 0.05
        assert cluster.ask("All", ApiKey.PRODUCE, cluster.produce_body("open", size=111_000))["throttle_time"] == 0
    assert client.ask(ApiKey.PRODUCE, 9, cluster.produce_body("open", size=111_000)).throttle_time == 0


def test_a_throttled_fetch_is_empty_and_not_charged(cluster: GuardedCluster) -> None:
    cluster.create_topic("open-large", 300_000)
    with cluster.quota("Read", "consumer_byte_rate", 10_000):
        answer = cluster.connect("Read").ask(ApiKey.FETCH, 12, cluster.fetch_body("open-large"))
        assert not answer.responses and 19_000 < answer.throttle_time < 20_050
        answer = cluster.connect("Read").ask(ApiKey.FETCH, 12, cluster.fetch_body("open"))
        assert answer.responses and not answer.throttle_time


def test_request_time_throttles_for_at_most_one_window(cluster: GuardedCluster) -> None:
    with cluster.quota("bob", "request_percentage", 1e-7):
        client = cluster.connect("bob")
        assert wait_for(lambda: client.ask(ApiKey.METADATA, 12, {"topics": None}).throttle_time or None, "a throttle time") == 1_000


def test_mutations_are_rejected_after_a_burst_and_old_clients_only_wait(cluster: GuardedCluster) -> None:
    def ask(key: ApiKey, version: int, name: str) -> tuple[list[int], int]:
        topic = {
            "name": name,
            "num_partitions": 2,
            "replication_factor": 1,
            "count": 3,
            "assignments": None if key is ApiKey.CREATE_PARTITIONS else [],
        }
        answer = plain(cluster.connect("All").ask(key, version, {"topics": [topic], "timeout": 30_000}))
        return errors_in(answer), round(answer["throttle_time"] / 1_000_000)

    exceeded = [Errors.THROTTLING_QUOTA_EXCEEDED]
    with cluster.quota("All", "controller_mutation_rate", 0.001):
        assert ask(ApiKey.CREATE_TOPICS, 7, "open-first") == ([], 0)
        assert ask(ApiKey.CREATE_TOPICS, 7, "open-second") == (exceeded, 2)
        assert ask(ApiKey.CREATE_PARTITIONS, 3, "open-first") == (exceeded, 2)
        assert ask(ApiKey.DELETE_TOPICS, 6, "open-first") == (exceeded, 2)
        assert ask(ApiKey.CREATE_TOPICS, 5, "open-third") == ([], 4)
