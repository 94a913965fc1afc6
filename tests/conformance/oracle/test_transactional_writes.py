"""Tests that Apache Kafka and KafkaLab respond identically to the same sequence of transactional writes."""

import time
from collections.abc import Sequence
from typing import Any

import pytest

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch, iter_headers
from tests.conformance.oracle.test_transactions import Node, Request, add, add_as_broker, describe, end, nodes, producer_of

__all__ = ["nodes"]

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
]
Nodes = tuple[Node, Node]
NOW_MS = int(time.time() * 1000)


def compare(nodes: Nodes, requests: Sequence[Request]) -> None:
    """Send the same requests to both nodes and compare the responses."""
    answers = [(request, *(readable(node.ask(request)) for node in nodes)) for request in requests]
    different = [
        f"{request}\n  ours   {ours}\n  theirs {theirs}" for request, ours, theirs in answers if comparable(ours, theirs) != theirs
    ]
    assert not different, "\n".join(different)


def readable(answer: Any) -> Any:
    """Replace the batches in a response with their headers, and drop marker timestamps.

    Aborted transactions that start beyond the readable range are omitted, because Apache Kafka lists some of them.
    """
    if isinstance(answer, dict):
        if aborted := answer.get("aborted_transactions"):
            answer = {
                **answer,
                "aborted_transactions": [
                    transaction for transaction in aborted if transaction["first_offset"] < answer["last_stable_offset"]
                ],
            }
        return {name: readable(value) for name, value in answer.items() if name not in ("timestamp", "last_timestamp")}
    if isinstance(answer, list):
        return [readable(item) for item in answer]
    if isinstance(answer, (bytes, bytearray, memoryview)):
        return [header._replace(crc=0, base_timestamp=0, max_timestamp=0) for _, header in iter_headers(answer)]
    return answer


def comparable(ours: Any, theirs: Any) -> Any:
    """Drop error messages from our response wherever Kafka's response has none."""
    if isinstance(ours, dict) and isinstance(theirs, dict):
        return {name: comparable(value, theirs.get(name)) for name, value in ours.items()}
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [comparable(*pair) for pair in zip(ours, theirs, strict=True)]
    return None if theirs is None and isinstance(ours, str) else ours


def write(
    name: str | None,
    producer_id: int,
    epoch: int,
    sequence: int,
    partition: int = 0,
    *,
    version: int = 11,
    transactional: bool = True,
    topic: str = "a",
) -> Request:
    batch = build_batch(
        [Record(0, NOW_MS, None, b"v")],
        producer_id=producer_id,
        producer_epoch=epoch,
        base_sequence=sequence,
        transactional=transactional,
    )
    topics = [{"name": topic, "partition_data": [{"index": partition, "records": batch}]}]
    return ApiKey.PRODUCE, version, {"transactional_id": name, "acks": -1, "timeout": 5_000, "topic_data": topics}


def mark(
    producer_id: int,
    epoch: int,
    *,
    topic: str = "a",
    partition: int = 0,
    is_commit: bool = True,
    transaction: int | None = None,
    **more: Any,
) -> Request:
    marker = {
        "producer_id": producer_id,
        "producer_epoch": epoch,
        "transaction_result": is_commit,
        "topics": [{"name": topic, "partition_indexes": [partition]}],
        "coordinator_epoch": 0,
    }
    if transaction is not None:
        marker["transaction_version"] = transaction
    return ApiKey.WRITE_TXN_MARKERS, 1 if transaction is None else 2, {"markers": [marker | more]}


def commit_offset(name: str, producer_id: int, epoch: int, offset: int, *, group: str = "g", version: int = 4, **more: Any) -> Request:
    row = {"partition_index": 0, "committed_offset": offset, "committed_leader_epoch": -1, "committed_metadata": ""}
    body = {
        "transactional_id": name,
        "group_id": group,
        "producer_id": producer_id,
        "producer_epoch": epoch,
        "generation_id_or_member_epoch": -1,
        "member_id": "",
        "group_instance_id": None,
        "topics": [{"name": "a", "partitions": [row]}, {"name": "nothing", "partitions": [row]}],
    }
    return ApiKey.TXN_OFFSET_COMMIT, version, body | more


def add_group(name: str, producer_id: int, epoch: int, group: str) -> Request:
    return ApiKey.ADD_OFFSETS_TO_TXN, 4, {"transactional_id": name, "producer_id": producer_id, "producer_epoch": epoch, "group_id": group}


def offset_of(group: str, *, is_stable: bool, all_topics: bool = False) -> Request:
    topics = None if all_topics else [{"name": "a", "partition_indexes": (0, 1)}]
    asked = {"group_id": group, "member_id": None, "member_epoch": -1, "topics": topics}
    return ApiKey.OFFSET_FETCH, 9, {"groups": [asked], "require_stable": is_stable}


@pytest.mark.parametrize("version", [9, 10, 11])
def test_records_of_announced_and_other_partitions(nodes: Nodes, version: int) -> None:
    name = f"write-{version}"
    own = producer_of(nodes, name)
    compare(nodes, [write(name, own, 0, 0, version=version), write(None, own, 0, 0, version=version)])
    compare(nodes, [add(name, own, 0, 0), write(name, own, 0, 0, 1, version=version), write(name, own, 0, 7, version=version)])
    compare(nodes, [write(name, own, 0, sequence, version=version) for sequence in (0, 0, 1, 3, 2)])
    compare(nodes, [write(name, own, epoch, 3, version=version) for epoch in (-1, 1)])
    compare(nodes, [write(name, own, 0, 3, version=version, transactional=False), write("stranger", own + 500, 0, 0, version=version)])
    compare(
        nodes,
        [
            end(name, own, 0, is_commit=True, version=4),
            describe(name),
            write(name, own, 0, 3, version=version),
            write(name, own, 0, 2, version=version),
        ],
    )


def test_records_that_add_their_partition(nodes: Nodes) -> None:
    own = producer_of(nodes, "adds")
    compare(nodes, [write("adds", own, 0, sequence, version=12) for sequence in (1, 0, 1)])
    compare(nodes, [write("adds", own, 0, 0, 1, version=12), write("adds", own, 0, 0, 9, version=12)])
    compare(
        nodes,
        [
            end("adds", own, 0, is_commit=False),
            describe("adds"),
            write("adds", own, 0, 2, version=12),
            write("adds", own, 1, 1, version=12),
        ],
    )
    compare(nodes, [write("adds", own, 1, 0, version=12), end("adds", own, 1, is_commit=True)])


@pytest.mark.parametrize("transaction", [None, 0, 2])
@pytest.mark.leaves_sessions
def test_markers(nodes: Nodes, transaction: int | None) -> None:
    name = f"mark-{transaction}"
    own = producer_of(nodes, name)
    compare(nodes, [add_as_broker(name, own, 0, 0), write(name, own, 0, 0), mark(own, -1, transaction=transaction)])
    compare(nodes, [mark(own, 0, transaction=transaction, partition=9), mark(own, 0, transaction=transaction, topic="nothing")])
    compare(nodes, [mark(own, epoch, transaction=transaction) for epoch in (0, 1, 1, 0, 2)])
    compare(nodes, [mark(own, 2, transaction=transaction, coordinator_epoch=epoch) for epoch in (5, 4, 5)])
    compare(
        nodes,
        [mark(own + 700, 3, transaction=transaction), mark(-1, 0, transaction=transaction), (ApiKey.WRITE_TXN_MARKERS, 1, {"markers": []})],
    )


@pytest.mark.parametrize("version", [0, 2, 3, 4, 5])
def test_offsets(nodes: Nodes, version: int) -> None:
    name = group = f"offsets-{version}"
    own = producer_of(nodes, name)
    at: dict[str, Any] = {"group": group, "version": version}
    compare(nodes, [commit_offset(name, own, epoch, 5, **at) for epoch in (1, -1)])
    if version < 5:
        compare(nodes, [commit_offset(name, own, 0, 5, **at), add_group(name, own, 0, group)])
    compare(
        nodes,
        [
            commit_offset(name, own, 0, 5, **at),
            commit_offset(name, own, 0, 6, **at),
            commit_offset(name, own, 0, 6, group="", version=version),
        ],
    )
    compare(
        nodes,
        [
            commit_offset("stranger", own + 500, 0, 5, **at),
            commit_offset(name, own, 0, 6, generation_id_or_member_epoch=3, member_id="m", **at),
        ],
    )
    fetches = [offset_of(group, is_stable=is_stable, all_topics=all_topics) for is_stable in (False, True) for all_topics in (False, True)]
    compare(nodes, fetches)
    compare(nodes, [end(name, own, 0, is_commit=True, version=5 if version == 5 else 4), describe(name), *fetches])
    compare(nodes, [commit_offset(name, own, 0, 7, **at)])


def read(offset: int, *, isolation_level: int) -> Request:
    part = {"partition": 1, "fetch_offset": offset, "partition_max_bytes": 1 << 20}
    body = {
        "max_wait": 0,
        "min_bytes": 0,
        "max_bytes": 1 << 20,
        "isolation_level": isolation_level,
        "session_id": 0,
        "session_epoch": -1,
        "topics": [{"topic": "a", "partitions": [part]}],
    }
    return ApiKey.FETCH, 12, body


def find_offset(timestamp: int, *, isolation_level: int) -> Request:
    topics = [{"name": "a", "partitions": [{"partition_index": 1, "timestamp": timestamp}]}]
    return ApiKey.LIST_OFFSETS, 7, {"replica_id": -1, "isolation_level": isolation_level, "topics": topics}


def test_readers_of_open_and_ended_transactions(nodes: Nodes) -> None:
    views: list[Request] = [(ApiKey.DESCRIBE_PRODUCERS, 0, {"topics": [{"name": "a", "partition_indexes": (1,)}]})]
    for isolation_level in (0, 1):
        views += [read(offset, isolation_level=isolation_level) for offset in range(8)]
        views += [find_offset(timestamp, isolation_level=isolation_level) for timestamp in (-1, -2, -3, NOW_MS)]
    first_producer, other = producer_of(nodes, "one"), producer_of(nodes, "other")
    compare(
        nodes,
        [
            add("one", first_producer, 0, 1),
            add("other", other, 0, 1),
            write("one", first_producer, 0, 0, 1),
            write("other", other, 0, 0, 1),
        ],
    )
    compare(nodes, [write(None, -1, -1, -1, 1, transactional=False), write("one", first_producer, 0, 1, 1), *views])
    compare(nodes, [end("other", other, 0, is_commit=False, version=4), describe("other"), *views])
    topics = [{"name": "a", "partitions": [{"partition_index": 1, "offset": 1}]}]
    compare(nodes, [(ApiKey.DELETE_RECORDS, 2, {"topics": topics, "timeout": 5_000}), *views])
    compare(nodes, [end("one", first_producer, 0, is_commit=False, version=5), describe("one"), *views])
