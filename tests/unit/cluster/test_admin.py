"""Tests for the host's commands against brokers with scripted responses."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.client import client as client_module
from kafkalab.client.topics import write_first
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.commands.cluster import ClientCommands
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.common.endpoints import Address
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.fakes.fake_broker import FakeBroker

pytestmark = pytest.mark.integration

BATCH = build_batch([Record(0, 1, None, b"ready")])


class Commands(ClientCommands):
    """Commands for a fake host. The host's telemetry reflects each change immediately."""

    def __init__(self, *addresses: Address) -> None:
        self._admin = AdminClient(lambda: addresses, threading.Event())

    def _describe_topic(self, name: str) -> Any:
        return SimpleNamespace(partitions=range(2))

    def _wait_for_levels(self, settled: object, timeout: float, topic: str | None = None) -> bool:
        return True


def created(error: Errors, message: str | None = None) -> dict[str, Any]:
    return {"topics": [{"name": "orders", "error_code": error, "error_message": message}]}


def test_a_topic_is_created_as_asked() -> None:
    seen: list[Any] = []

    def answer(request: Any) -> dict[str, Any]:
        seen.append(request)
        return created(Errors.NONE)

    with FakeBroker({ApiKey.CREATE_TOPICS: answer}) as broker:
        Commands(broker.address).create_topic("orders", 3, 2, {"retention.ms": "1000"}, timeout=5)
    topic = seen[0].topics[0]
    assert (topic.name, topic.num_partitions, topic.replication_factor) == ("orders", 3, 2)
    assert [(config.name, config.value) for config in topic.configs] == [("retention.ms", "1000")]


def test_a_rejection_names_the_operation_and_the_error() -> None:
    answer = created(Errors.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition 5 time(s)")
    with FakeBroker({ApiKey.CREATE_TOPICS: lambda _: answer}) as broker, pytest.raises(RequestRejected) as caught:
        Commands(broker.address).create_topic("orders", 3, 5, {}, timeout=5)
    assert str(caught.value) == ("Creating topic 'orders': INVALID_REPLICATION_FACTOR (38): Unable to replicate the partition 5 time(s)")


def test_retriable_errors_are_retried_on_another_broker() -> None:
    answers: Iterator[dict[str, Any] | None] = iter([None, created(Errors.NOT_CONTROLLER), created(Errors.NONE)])
    with socket.create_server(("127.0.0.1", 0)) as closed:
        unused = closed.getsockname()
    with FakeBroker({ApiKey.CREATE_TOPICS: lambda _: next(answers)}) as broker:
        Commands(unused, broker.address).create_topic("orders", 1, 1, {}, timeout=10)
        assert broker.asked == [ApiKey.CREATE_TOPICS] * 3


def test_a_broker_that_only_rejects_is_skipped() -> None:
    cut_off = FakeBroker({ApiKey.CREATE_TOPICS: lambda _: created(Errors.REQUEST_TIMED_OUT)})
    with cut_off, FakeBroker({ApiKey.CREATE_TOPICS: lambda _: created(Errors.NONE)}) as other:
        Commands(cut_off.address, other.address).create_topic("orders")
    assert cut_off.asked == other.asked == [ApiKey.CREATE_TOPICS]


def metadata_of(partitions: int, replicas: int, *errors: Errors) -> Callable[[Any], dict[str, Any]]:
    """Script the topic's Metadata responses: the given errors first, then success."""
    refusals = list(errors)

    def tell(_request: Any) -> dict[str, Any]:
        places = [
            {"partition_index": index, "error_code": 0, "leader_id": 1, "replica_nodes": range(replicas), "isr_nodes": range(replicas)}
            for index in range(partitions)
        ]
        error = refusals.pop(0) if refusals else Errors.NONE
        return {"brokers": [], "topics": [{"name": "orders", "error_code": error, "topic_id": None, "partitions": places}]}

    return tell


def configs_of(**own: str) -> Callable[[Any], dict[str, Any]]:
    entries = [{"name": name.replace("_", "."), "value": value, "config_source": 1, "synonyms": []} for name, value in own.items()]
    result = {"error_code": 0, "error_message": None, "resource_type": 2, "resource_name": "orders", "configs": entries}
    return lambda _request: {"results": [result]}


LOST: list[dict[str, Any] | None] = [None, created(Errors.REQUEST_TIMED_OUT)]
"""Cases in which a request's outcome is unknown: either the client got no response, or the broker got no response from the controller."""


@pytest.mark.parametrize("lost", LOST)
def test_a_retried_create_checks_the_existing_topic(lost: dict[str, Any] | None) -> None:
    """On a busy machine a request may time out, and the retry then reports that the topic already exists."""
    answers: list[dict[str, Any] | None] = []
    scripts = {
        ApiKey.CREATE_TOPICS: lambda _: answers.pop(0),
        ApiKey.METADATA: metadata_of(3, 2, Errors.UNKNOWN_TOPIC_OR_PARTITION),
        ApiKey.DESCRIBE_CONFIGS: configs_of(retention_ms="1000"),
    }
    with FakeBroker(scripts) as broker:
        for partitions, replication_factor, retention_ms, is_ours in (
            (3, 2, "1000", True),
            (-1, -1, "1000", True),
            (4, 2, "1000", False),
            (3, 1, "1000", False),
            (3, 2, "2000", False),
        ):
            answers[:] = [lost, created(Errors.TOPIC_ALREADY_EXISTS)]
            with nullcontext() if is_ours else pytest.raises(RequestRejected, match="TOPIC_ALREADY_EXISTS"):
                Commands(broker.address).create_topic("orders", partitions, replication_factor, {"retention.ms": retention_ms}, timeout=5)


def test_a_topic_that_was_there_before_is_rejected_immediately() -> None:
    with socket.create_server(("127.0.0.1", 0)) as closed:
        unused = closed.getsockname()
    answer = created(Errors.TOPIC_ALREADY_EXISTS)
    with FakeBroker({ApiKey.CREATE_TOPICS: lambda _: answer}) as broker, pytest.raises(RequestRejected, match="TOPIC_ALREADY_EXISTS"):
        Commands(unused, broker.address).create_topic("orders", 1, 1, {}, timeout=5)
    assert broker.asked == [ApiKey.CREATE_TOPICS]


def test_a_retried_delete_accepts_a_missing_resource() -> None:
    gone = {"name": "orders", "topic_id": None, "error_code": Errors.UNKNOWN_TOPIC_OR_PARTITION, "error_message": None}
    deletions = iter([None, {"responses": [gone]}, {"responses": [gone]}])
    ended = {"partition_index": 2, "error_code": Errors.NO_REASSIGNMENT_IN_PROGRESS, "error_message": None}
    answer = {"error_code": 0, "error_message": None, "responses": [{"name": "orders", "partitions": [ended]}]}
    cancellations = iter([None, answer, answer])
    scripts = {
        ApiKey.DELETE_TOPICS: lambda _: next(deletions),
        ApiKey.ALTER_PARTITION_REASSIGNMENTS: lambda _: next(cancellations),
    }
    with FakeBroker(scripts) as broker:
        Commands(broker.address).delete_topic("orders", timeout=5)
        with pytest.raises(RequestRejected, match=r"UNKNOWN_TOPIC_OR_PARTITION \(3\): Topic 'orders' does not exist\."):
            Commands(broker.address).delete_topic("orders", timeout=5)
        Commands(broker.address).reassign("orders", 2, None, timeout=5)
        with pytest.raises(RequestRejected, match="NO_REASSIGNMENT_IN_PROGRESS"):
            Commands(broker.address).reassign("orders", 2, None, timeout=5)


@pytest.mark.parametrize("message", ["no controller yet", "no controller yet."])
def test_a_timeout_reports_the_last_error(message: str, monkeypatch: pytest.MonkeyPatch) -> None:
    now_s = [0.0]
    monkeypatch.setattr(client_module, "time", SimpleNamespace(monotonic=lambda: now_s[0]))

    def answer(_request: Any) -> dict[str, Any]:
        now_s[0] += 3.0
        return created(Errors.NOT_CONTROLLER, message)

    said = r"did not succeed within 5 s: NOT_CONTROLLER \(41\): no controller yet\.$"
    with FakeBroker({ApiKey.CREATE_TOPICS: answer}) as broker, pytest.raises(HostError, match=said):
        Commands(broker.address).create_topic("orders", 1, 1, {}, timeout=5)
    assert now_s == [6.0]


def test_the_error_says_when_no_broker_is_available() -> None:
    with pytest.raises(HostError, match="no broker is running"):
        Commands().delete_topic("orders", timeout=0.05)


def test_a_topic_is_deleted_by_name() -> None:
    seen: list[str] = []

    def answer(request: Any) -> dict[str, Any]:
        seen.append(request.topics[0].name)
        return {"responses": [{"name": "orders", "topic_id": None, "error_code": 0, "error_message": None}]}

    with FakeBroker({ApiKey.DELETE_TOPICS: answer}) as broker:
        Commands(broker.address).delete_topic("orders", timeout=5)
    assert seen == ["orders"]


def test_leaders_are_elected_where_it_is_needed() -> None:
    seen: list[Any] = []

    def answer(request: Any) -> dict[str, Any]:
        seen.append(request)
        none_needed = {"partition_id": 1, "error_code": Errors.ELECTION_NOT_NEEDED.value, "error_message": None}
        results = [{"partition_id": 0, "error_code": 0, "error_message": None}, none_needed]
        return {"error_code": 0, "replica_election_results": [{"topic": "orders", "partition_result": results}]}

    with FakeBroker({ApiKey.ELECT_LEADERS: answer}) as broker:
        Commands(broker.address).elect_leaders("orders", unclean=False, timeout=5)
        Commands(broker.address).elect_leaders(None, unclean=True, timeout=5)
    assert [(topic.topic, tuple(topic.partitions)) for topic in seen[0].topic_partitions] == [("orders", (0, 1))]
    assert seen[1].topic_partitions is None
    assert [request.election_type for request in seen] == [0, 1]


def test_an_election_that_is_impossible_is_rejected() -> None:
    result = {"partition_id": 0, "error_code": Errors.PREFERRED_LEADER_NOT_AVAILABLE.value, "error_message": "it is fenced"}
    answer = {"error_code": 0, "replica_election_results": [{"topic": "orders", "partition_result": [result]}]}
    said = r"Electing leaders: PREFERRED_LEADER_NOT_AVAILABLE \(80\): it is fenced"
    with FakeBroker({ApiKey.ELECT_LEADERS: lambda _: answer}) as broker, pytest.raises(RequestRejected, match=said):
        Commands(broker.address).elect_leaders("orders", 0, unclean=False, timeout=5)


def test_a_reassignment_is_requested_and_canceled() -> None:
    seen: list[Any] = []

    def answer(request: Any) -> dict[str, Any]:
        seen.append(request.topics[0].partitions[0].replicas)
        result = {"partition_index": 2, "error_code": 0, "error_message": None}
        return {"error_code": 0, "error_message": None, "responses": [{"name": "orders", "partitions": [result]}]}

    with FakeBroker({ApiKey.ALTER_PARTITION_REASSIGNMENTS: answer}) as broker:
        Commands(broker.address).reassign("orders", 2, [3, 1], timeout=5)
        Commands(broker.address).reassign("orders", 2, None, timeout=5)
    assert seen[0] == (3, 1) and seen[1] is None


def test_a_record_goes_to_the_leader_with_acks_all() -> None:
    seen: list[Any] = []

    def produced(request: Any) -> dict[str, Any]:
        seen.append(request)
        partition = {"index": 0, "error_code": 0, "base_offset": 0}
        return {"responses": [{"name": "orders", "partition_responses": [partition]}]}

    with FakeBroker({ApiKey.PRODUCE: produced}) as leader:

        def metadata(request: Any) -> dict[str, Any]:
            partition = {"partition_index": 0, "error_code": 0, "leader_id": 2, "replica_nodes": [2], "isr_nodes": [2]}
            return {
                "brokers": [{"node_id": 2, "host": leader.address[0], "port": leader.address[1]}],
                "topics": [{"name": "orders", "error_code": 0, "topic_id": None, "partitions": [partition]}],
            }

        with FakeBroker({ApiKey.METADATA: metadata}) as bootstrap, Commands(bootstrap.address)._admin.task("Writing", 5) as client:
            write_first(client, "orders", BATCH)
    assert seen[0].acks == -1
    assert bytes(seen[0].topic_data[0].partition_data[0].records) == BATCH
