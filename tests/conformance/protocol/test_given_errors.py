"""Tests for a broker's telemetry about the requests it handled and the errors it returned."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from kafkalab import Lab
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import ClosedConnectionLevel, ConnectionLevel
from kafkalab.engine.telemetry.requests import CONNECTION_CLOSED, ERRORS_KEPT_MAX
from tests.support.clients.raw_client import RawClient, exchange
from tests.support.clusters.retention import LATE_RETENTION
from tests.support.waiting import wait_for

Request = tuple[ApiKey, int, Mapping[str, Any]]


@pytest.fixture(scope="module")
def small_lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, port=0, config={"offsets.topic.num.partitions": 1, **LATE_RETENTION}) as lab:
        lab.create_topic("small", partitions=1, config={"max.message.bytes": 500})
        with RawClient(lab.bootstrap_servers) as client:
            wait_for(lambda: not client.ask(*produce(1)).responses[0].partition_responses[0].error_code, "a leader")
        wait_for(lambda: closed(lab) or None, "the report of the first connection")
        yield lab


def produce(size: int, partition: int = 0) -> Request:
    part = {"index": partition, "records": build_batch([Record(0, 1, None, b"x" * size)])}
    return ApiKey.PRODUCE, 9, {"acks": -1, "timeout": 30_000, "topic_data": [{"name": "small", "partition_data": [part]}]}


def fetch(offset: int, **more: int) -> Request:
    part = {"partition": 0, "fetch_offset": offset, "partition_max_bytes": 10_000}
    return ApiKey.FETCH, 12, {"topics": [{"topic": "small", "partitions": [part]}], **more}


def closed(lab: Lab) -> dict[int, ConnectionLevel]:
    return {level.connection_id: level.last for level in lab.hub.levels().values() if isinstance(level, ClosedConnectionLevel)}


def after(lab: Lab, *requests: Request) -> ConnectionLevel:
    """Send these requests, disconnect immediately, and return the connection's final telemetry."""
    before = closed(lab)
    with RawClient(lab.bootstrap_servers) as client:
        client.ask_at_once(*requests)
    return wait_for(lambda: next((level for number, level in closed(lab).items() if number not in before), None), "the report")


def requests_of(lab: Lab, level: ConnectionLevel) -> list[Row]:
    return [row for row in lab.requests() if row.connection.address == level.address]


def test_each_request_has_its_size_and_response(small_lab: Lab) -> None:
    level = after(small_lab, produce(10), produce(600), produce(700), produce(10))
    requests = requests_of(small_lab, level)
    assert [request.error_code for request in requests] == [0, Errors.MESSAGE_TOO_LARGE, Errors.MESSAGE_TOO_LARGE, 0]
    assert {(request.api_key, request.version) for request in requests} == {(ApiKey.PRODUCE, 9)}
    assert sum(request.request_size for request in requests) == level.bytes_in
    assert sum(request.response_size for request in requests) == level.bytes_out
    (error,) = level.errors
    assert (error.error, error.subject, error.times, level.last_error) == ("MESSAGE_TOO_LARGE", "small-0", 2, "MESSAGE_TOO_LARGE")
    assert {("batch_bytes", 770), ("max_message_bytes", 500)} <= set(error.numbers)


def test_the_latency_includes_the_wait_for_records(small_lab: Lab) -> None:
    (request,) = requests_of(small_lab, after(small_lab, fetch(0, max_wait=60, min_bytes=1_000_000)))
    assert request.latency_ms >= 30


def test_a_fetch_beyond_the_log_has_the_offsets(small_lab: Lab) -> None:
    (error,) = after(small_lab, fetch(9_000)).errors
    assert error.error == "OFFSET_OUT_OF_RANGE"
    assert {("fetch_offset", 9_000), ("log_start_offset", 0)} <= set(error.numbers)


def test_a_rejection_of_the_controller_has_its_message(small_lab: Lab) -> None:
    topic = {"name": "wide", "num_partitions": 1, "replication_factor": 5}
    (error,) = after(small_lab, (ApiKey.CREATE_TOPICS, 7, {"topics": [topic], "timeout": 30_000})).errors
    assert (error.error, error.subject) == ("INVALID_REPLICATION_FACTOR", "wide")
    assert "5" in error.message


def test_a_rejected_member_has_the_limits(small_lab: Lab) -> None:
    join = {"group_id": "g", "session_timeout": 1, "protocol_type": "consumer", "protocols": [{"name": "range", "metadata": b""}]}
    (error,) = after(small_lab, (ApiKey.JOIN_GROUP, 7, join)).errors
    numbers = dict(error.numbers)
    assert (error.error, error.subject, numbers["session_timeout_ms"]) == ("INVALID_SESSION_TIMEOUT", "g", 1)
    assert numbers["min_session_timeout_ms"] > 1


def test_only_the_newest_errors_are_kept(small_lab: Lab) -> None:
    level = after(small_lab, *(produce(1, partition) for partition in range(1, 101)))
    assert (len(requests_of(small_lab, level)), len(level.errors)) == (100, ERRORS_KEPT_MAX)
    assert level.errors[-1].subject == "small-100"


def test_a_disconnected_client_is_listed_with_its_name_and_the_reason(small_lab: Lab) -> None:
    frame = bytearray(b"".join(codec.encode_request(ApiKey.METADATA, 1, 1, "too-new", {"topics": []})))
    frame[7] = 99  # the version
    assert exchange(small_lab.bootstrap_servers, bytes(frame), 30) == b""
    level = wait_for(
        lambda: next((connection for connection in closed(small_lab).values() if connection.client_id == "too-new"), None), "the report"
    )
    assert level.last_error == CONNECTION_CLOSED
    assert "version 99 is not supported" in level.errors[0].message
