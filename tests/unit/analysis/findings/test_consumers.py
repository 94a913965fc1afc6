"""Tests for distinguishing consumer bugs from correct applications that send similar requests."""

import pytest

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnoses.commits import AssignedTwice, CommitsEachRecord
from kafkalab.analysis.findings.diagnoses.membership import MissedHeartbeats
from kafkalab.analysis.findings.diagnoses.rejected import RejectedRequest
from kafkalab.analysis.findings.diagnoses.unfinished import NeverFetched
from kafkalab.analysis.findings.diagnoses.waiting import AddressNotReached, UnknownTopic
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import QuickFix
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import NodeStopped
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.engine.telemetry.ring import Delivery
from tests.support.clients.wire import fetch
from tests.unit.analysis.requests.rows import fetched, row_of

MEMBER = {"group_id": "billing", "member_id": "a"}
SUBSCRIPTION = b"\0\0" + b"\0\0\0\1" + b"\0\6orders" + b"\0\0\0\0"


def join(**options):
    protocols = [{"name": "range", "metadata": SUBSCRIPTION}]
    request = {**MEMBER, "session_timeout": 10_000, "protocol_type": "consumer", "protocols": protocols}
    return row_of((ApiKey.JOIN_GROUP, 3, request), {"member_id": "a", "protocol_name": "range"}, **options)


def heartbeat(error=0, **options):
    return row_of((ApiKey.HEARTBEAT, 2, {**MEMBER, "generation_id": 1}), {"error_code": error}, error_code=error, **options)


def leave():
    return row_of((ApiKey.LEAVE_GROUP, 2, MEMBER), {})


def commit(offset, member_id="", error=0, **options):
    topics = [{"name": "orders", "partitions": [{"partition_index": 0, "committed_offset": offset}]}]
    response = {"topics": [{"name": "orders", "partitions": [{"partition_index": 0, "error_code": error}]}]}
    return row_of((ApiKey.OFFSET_COMMIT, 7, {**MEMBER, "member_id": member_id, "topics": topics}), response, error_code=error, **options)


def read(start, end, **options):
    batch = build_batch([Record(offset, 0, None, b"1") for offset in range(end)])
    return row_of(fetch("orders", start), fetched("orders", batch), **options)


def send(diagnosis, *rows, connection=1, at_ms=None):
    for row in rows:
        row.origin = row.origin._replace(connection=row.connection._replace(id=connection))
        seen = Seen(row)
        diagnosis.cluster.now_ms = seen.at_ms = row.at_ms if at_ms is None else at_ms
        diagnosis.cluster.take_row(seen)
        diagnosis.on_request(seen)


def findings_after_exit(diagnosis):
    cluster = diagnosis.cluster
    cluster.connections.clear()
    for application in cluster.applications.by_name.values():
        application.latest.connections.clear()
    cluster.applications.mark_exited()
    cluster.applications.settle(cluster.now_ms)
    diagnosis.review()
    return list(diagnosis.findings.values())


@pytest.mark.parametrize(
    ("client_id", "has_rejoined", "advice"),
    [("sarama", False, "Call it in a loop"), ("shop", False, "rebalance callback"), ("sarama", True, "Session.Timeout")],
)
def test_a_member_that_stops_at_a_rebalance_is_not_told_to_increase_its_timeout(client_id, has_rejoined, advice):
    diagnosis = MissedHeartbeats(ClusterMirror())
    send(diagnosis, join(client_id=client_id), heartbeat(Errors.REBALANCE_IN_PROGRESS, client_id=client_id))
    if has_rejoined:
        send(diagnosis, join(client_id=client_id))
    expired = (MemberStep("a", "gone", silent_ms=10_000),)
    diagnosis.on_event(RebalanceStepped(at_ms=0, node_id=1, group_id="billing", coordinator_epoch=0, generation=1, members=expired))
    (finding,) = diagnosis.findings.values()
    assert advice in finding.advice and bool(finding.setting) is has_rejoined


@pytest.mark.parametrize(("connection", "settings"), [(1, []), (2, ["group.id"])], ids=["same consumer", "another consumer"])
def test_only_its_own_join_resolves_the_rejected_commit_of_a_non_member(connection, settings):
    diagnosis = RejectedRequest(ClusterMirror())
    send(diagnosis, commit(5, error=Errors.UNKNOWN_MEMBER_ID))
    send(diagnosis, join(), heartbeat(), commit(5, "a"), connection=connection)
    assert [finding.setting for finding in findings_after_exit(diagnosis)] == settings
    send(diagnosis, commit(5))
    assert not findings_after_exit(diagnosis)


@pytest.mark.parametrize(
    ("start", "member_id", "is_closed", "count"),
    [(0, "", False, 1), (5, "", False, 0), (0, "", True, 0), (0, "a", False, 0)],
    ids=["concurrent", "handover", "restart", "members"],
)
def test_a_partition_that_is_assigned_twice(start, member_id, is_closed, count):
    diagnosis = AssignedTwice(ClusterMirror())
    send(diagnosis, read(0, 9), commit(5, member_id))
    if is_closed:
        diagnosis.cluster.connections.clear()
    send(diagnosis, read(start, 9), commit(9, member_id), connection=2)
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("records", "latency_ms", "count"), [(600, 0.8, 1), (600, 0.1, 0), (100, 0.8, 0)])
def test_default_kafka_go_commits_are_reported_only_if_they_slow_down_a_backlog(records, latency_ms, count):
    diagnosis, client_id = CommitsEachRecord(ClusterMirror()), "shop@host (github.com/segmentio/kafka-go)"
    send(diagnosis, read(0, records, client_id=client_id))
    send(diagnosis, *(commit(offset, client_id=client_id, latency_ms=latency_ms) for offset in range(records)))
    assert [finding.setting for finding in diagnosis.findings.values()] == ["ReaderConfig.CommitInterval"] * count


@pytest.mark.parametrize(("end", "count"), [(10_000, 1), (40, 0)])
def test_commits_of_single_records_are_reported_without_their_fetch_if_there_is_a_backlog(end, count):
    diagnosis = CommitsEachRecord(ClusterMirror())
    replica = lv.ReplicaLevel(True, 0, 0, end, end, 0, 1, last_stable_offset=end)
    diagnosis.cluster.take_levels(
        {lv.PartitionKey("orders", 0): lv.PartitionLevel(1, 0, 0, (1,), (1,)), lv.ReplicaKey(1, "orders", 0): replica}
    )
    send(diagnosis, *(commit(offset) for offset in range(40)))
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("left_ms", "count"), [(3_010, 1), (9_000, 0)], ids=["impatient", "standby"])
def test_a_consumer_that_leaves_as_soon_as_its_join_completes(left_ms, count):
    diagnosis = NeverFetched(ClusterMirror())
    send(diagnosis, row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"})), join(latency_ms=3_000), at_ms=1)
    send(diagnosis, leave(), at_ms=left_ms)
    assert len(findings_after_exit(diagnosis)) == count


def test_a_member_can_leave_over_a_new_connection():
    diagnosis = NeverFetched(ClusterMirror())
    send(diagnosis, join(), at_ms=1)
    (client,) = diagnosis.cluster.applications.by_name["pay-api"].clients()
    (connection,) = diagnosis.cluster.connections
    client.sessions[0].disconnect(connection, 2)
    send(diagnosis, leave(), connection=2, at_ms=3)
    assert [session.has_left for session in client.sessions] == [True]


@pytest.mark.parametrize(("instances", "groups"), [(["41"], ["billing"]), (["42"], []), (["42", "41"], ["billing"])])
def test_a_missing_topic_is_attributed_to_a_group_only_if_the_same_process_uses_that_group(instances, groups):
    def in_process(row, instance):
        row.origin = row.origin._replace(connection=row.connection._replace(application="kcat", instance=instance))
        return row

    diagnosis = UnknownTopic(ClusterMirror())
    send(diagnosis, in_process(row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {}), "41"))
    request = (ApiKey.METADATA, 8, {"topics": [{"name": "nope"}], "allow_auto_topic_creation": False})
    for instance in instances:
        send(diagnosis, in_process(row_of(request, {"topics": [{"name": "nope", "error_code": 3}]}, error_code=3), instance))
    diagnosis.review()
    assert [finding.group for finding in diagnosis.findings.values()] == groups


@pytest.mark.parametrize(("topic", "count"), [("billing-counts-repartition", 0), ("other-counts-repartition", 1)])
def test_kafka_streams_may_ask_for_its_internal_topics_before_they_exist(topic, count):
    diagnosis = UnknownTopic(ClusterMirror())
    request = (ApiKey.METADATA, 8, {"topics": [{"name": topic}], "allow_auto_topic_creation": False})
    send(diagnosis, join(), row_of(request, {"topics": [{"name": topic, "error_code": 3}]}, error_code=3))
    diagnosis.review()
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("client_id", "count"), [("billing-StreamThread-1-consumer", 0), ("billing", 1)])
def test_kafka_streams_may_close_without_leaving(client_id, count):
    diagnosis = MissedHeartbeats(ClusterMirror())
    send(diagnosis, join(client_id=client_id))
    diagnosis.cluster.connections.clear()
    expired = (MemberStep("a", "gone", silent_ms=10_000),)
    diagnosis.on_event(RebalanceStepped(at_ms=0, node_id=1, group_id="billing", coordinator_epoch=0, generation=1, members=expired))
    assert len(diagnosis.findings) == count


def test_the_actions_of_several_findings_are_withdrawn_together():
    diagnosis = MissedHeartbeats(ClusterMirror())
    for group in ("billing", "shipping"):
        diagnosis.report(Client("shop.py", ""), "", subject=group, action=QuickFix("Remove member", "remove_exited_members", ()))
    diagnosis.review()
    assert [finding.action for finding in diagnosis.findings.values()] == [None, None]


@pytest.mark.parametrize(("has_failover", "count"), [(False, 1), (True, 0)])
def test_coordinator_lookups_during_a_failover_do_not_mean_an_unreachable_address(has_failover, count):
    diagnosis = AddressNotReached(ClusterMirror())
    cluster, response = diagnosis.cluster, {"node_id": 2, "host": "localhost", "port": 9093}
    if has_failover:
        cluster.take_event(NodeStopped(at_ms=0, node_id=3, cause=""))
    send(diagnosis, *(row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), response) for _ in range(6)), at_ms=1_000)
    cluster.now_ms = 60_000
    diagnosis.review()
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("metadata", "count"), [(Delivery.DELIVERED, 1), (Delivery.LOST, 0)])
def test_a_lookup_that_the_client_abandons_counts_if_it_has_received_the_metadata(metadata, count):
    diagnosis = AddressNotReached(ClusterMirror())
    broker = {"node_id": 1, "host": "localhost", "port": 19093}
    lookup = row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), broker, delivery=Delivery.LOST)
    send(diagnosis, row_of((ApiKey.METADATA, 4, {"topics": []}), {"brokers": [broker]}, delivery=metadata), *[lookup] * 6, at_ms=1_000)
    send(diagnosis, lookup, at_ms=2_500)
    diagnosis.cluster.now_ms = 3_000
    diagnosis.review()
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(("is_connected", "count"), [(False, 1), (True, 0)])
def test_a_coordinator_that_the_client_is_connected_to_is_not_unreachable(is_connected, count):
    diagnosis = AddressNotReached(ClusterMirror())
    lookup = row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {"node_id": 2, "host": "localhost", "port": 19093})
    send(diagnosis, *[lookup] * 6, at_ms=1_000)
    if is_connected:
        (connection,) = diagnosis.cluster.connections.values()
        diagnosis.cluster.connections[2, 0, 1] = connection._replace(local_address="127.0.0.1:19093")
    diagnosis.cluster.now_ms = 60_000
    diagnosis.review()
    assert len(diagnosis.findings) == count


@pytest.mark.parametrize(
    ("seeker", "witness", "count"), [("process", "process", 0), ("container", "process", 1), ("process", "container", 1)]
)
def test_an_address_that_one_local_process_has_reached_is_reachable_for_another(seeker, witness, count):
    diagnosis = AddressNotReached(ClusterMirror())
    arrival = {"known_by": witness, "local_address": "127.0.0.1:19093"}
    send(diagnosis, row_of((ApiKey.API_VERSIONS, 0, {}), {}, client_id="shop", connection=arrival), at_ms=500)
    coordinator = {"node_id": 2, "host": "localhost", "port": 19093}
    lookup = row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), coordinator, connection={"known_by": seeker})
    send(diagnosis, *[lookup] * 6, at_ms=1_000)
    diagnosis.cluster.now_ms = 60_000
    diagnosis.review()
    assert len(diagnosis.findings) == count
