"""Tests that rejected requests become findings unless a success follows."""

from types import SimpleNamespace
from typing import Any, cast

import pytest

from kafkalab.analysis.findings.diagnoses.rejected import RejectedRequest
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.wire import fetch, produce
from tests.unit.analysis.requests.rows import produced, row_of


@pytest.fixture
def diagnosis() -> RejectedRequest:
    return RejectedRequest(ClusterMirror())


def write(error: int = 0, topic: str = "orders", records: int = 1, client_id: str = "shop") -> Row:
    return row_of(produce(topic, *[b"order"] * records), produced(topic, 0, error), error_code=error, client_id=client_id)


def examine(diagnosis: RejectedRequest, seconds: float, *rows: Row, weight: int = 1) -> list[Finding]:
    """Run one round of analysis on requests that completed at the given time."""
    diagnosis.cluster.now_ms = seconds * 1000
    for row in rows:
        row.arrived_ms = row.ended_ms = seconds * 1000
        seen = Seen(row)
        seen.weight = weight
        diagnosis.cluster.take_row(seen)
        diagnosis.on_request(seen)
    diagnosis.review()
    diagnosis.expire_stale()
    return list(diagnosis.findings.values())


def test_a_denied_write_is_resolved_only_by_the_same_client_and_topic(diagnosis: RejectedRequest) -> None:
    (finding,) = examine(diagnosis, 1, write(Errors.TOPIC_AUTHORIZATION_FAILED))
    assert (
        finding.text
        == "shop received TOPIC_AUTHORIZATION_FAILED in response to Produce for orders-0. Reason: the ACLs do not allow this request."
    )
    assert examine(diagnosis, 600, write(topic="refunds"), write(client_id="billing")) == [finding]
    assert examine(diagnosis, 601, write())[0].is_resolved


def test_one_error_for_several_topics_is_one_finding(diagnosis: RejectedRequest) -> None:
    (finding,) = examine(diagnosis, 1, *(write(Errors.TOPIC_AUTHORIZATION_FAILED, topic) for topic in "ab"))
    assert "for a-0, b-0." in finding.text and not finding.topic


def test_a_retriable_error_is_reported_after_a_grace_period_and_removed_by_a_success(diagnosis: RejectedRequest) -> None:
    assert not examine(diagnosis, 1, write(Errors.NOT_ENOUGH_REPLICAS))
    assert examine(diagnosis, 11)[0].error == "NOT_ENOUGH_REPLICAS"
    assert not examine(diagnosis, 12, write())


def test_a_client_that_exits_after_a_retriable_error_is_reported_immediately(diagnosis: RejectedRequest) -> None:
    examine(diagnosis, 1, write(Errors.NOT_LEADER_OR_FOLLOWER))
    diagnosis.cluster.connections.clear()
    assert [examine(diagnosis, seconds)[0].is_resolved for seconds in (2, 63, 64)] == [False, True, True]


def test_a_retry_counts_even_if_its_node_reports_first(diagnosis: RejectedRequest) -> None:
    examine(diagnosis, 2, write())
    examine(diagnosis, 1, write(Errors.NOT_LEADER_OR_FOLLOWER))
    assert not examine(diagnosis, 30)


def test_a_retry_that_sampling_may_have_skipped_is_not_missed(diagnosis: RejectedRequest) -> None:
    examine(diagnosis, 1, write(Errors.NOT_LEADER_OR_FOLLOWER))
    assert not examine(diagnosis, 30, write(topic="refunds"), weight=100)


@pytest.mark.parametrize(("records", "is_resolved"), [(1, False), (2, True)])
def test_a_later_write_resolves_an_oversized_batch_only_if_it_can_be_split(
    diagnosis: RejectedRequest, records: int, is_resolved: bool
) -> None:
    examine(diagnosis, 1, write(Errors.MESSAGE_TOO_LARGE, records=records))
    assert examine(diagnosis, 2, write())[0].is_resolved is is_resolved


def test_a_failed_fetch_is_reported_only_if_it_keeps_failing(diagnosis: RejectedRequest) -> None:
    error = Errors.KAFKA_STORAGE_ERROR
    response = {"responses": [{"topic": "orders", "partitions": [{"partition_index": 0, "high_watermark": 0, "error_code": error}]}]}
    first, *retries = (row_of(fetch("orders"), response, error_code=error) for _ in range(3))
    assert not examine(diagnosis, 1, first) and not examine(diagnosis, 20)
    assert examine(diagnosis, 21, *retries)[0].topic == "orders"


@pytest.mark.parametrize(("error", "count"), [(Errors.TOPIC_ALREADY_EXISTS, 0), (Errors.POLICY_VIOLATION, 1)])
def test_an_admin_error_is_reported_unless_it_is_expected(diagnosis: RejectedRequest, error: Errors, count: int) -> None:
    request = (ApiKey.CREATE_TOPICS, 4, {"topics": [{"name": "orders", "num_partitions": 1, "replication_factor": 1}]})
    response = {"topics": [{"name": "orders", "error_code": error, "error_message": "Too {few} replicas."}]}
    findings = examine(diagnosis, 1, row_of(request, response, error_code=error))
    assert [finding.text.partition("Reason: ")[2] for finding in findings] == ["Too {few} replicas."] * count


def look_up(error: int = 0) -> Row:
    request = (ApiKey.METADATA, 8, {"topics": [{"name": "orders"}], "allow_auto_topic_creation": True})
    return row_of(request, {"topics": [{"name": "orders", "error_code": error}]}, error_code=error, client_id="shop")


@pytest.fixture
def after_auto_creation(diagnosis: RejectedRequest) -> RejectedRequest:
    examine(diagnosis, 1, look_up(Errors.UNKNOWN_TOPIC_OR_PARTITION))
    diagnosis.cluster.topics["orders"] = cast(Any, SimpleNamespace(internal=False))
    return diagnosis


def test_a_client_that_gives_up_on_an_auto_created_topic_gets_a_hint_until_it_retries(after_auto_creation: RejectedRequest) -> None:
    assert not examine(after_auto_creation, 5)
    (finding,) = examine(after_auto_creation, 11)
    assert finding.text.endswith("The topic exists now, but the client has not retried.") and not finding.is_warning
    after_auto_creation.cluster.connections.clear()
    assert examine(after_auto_creation, 12) == [finding]
    assert not examine(after_auto_creation, 13, look_up())


def test_a_client_that_goes_on_to_work_has_not_given_up_on_an_auto_created_topic(after_auto_creation: RejectedRequest) -> None:
    assert not examine(after_auto_creation, 20, write(topic="refunds"))


def test_a_client_that_exits_has_not_given_up_on_an_auto_created_topic(after_auto_creation: RejectedRequest) -> None:
    after_auto_creation.cluster.connections.clear()
    assert not examine(after_auto_creation, 20)
