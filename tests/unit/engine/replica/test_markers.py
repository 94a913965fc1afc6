"""Tests for WriteTxnMarkers on partitions with three replicas."""

from typing import Any

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.replica.world import Answer, World


def write(world: World, producer_id: int, sequence: int = 0, *, index: int = 0, epoch: int = 0) -> None:
    """Produce a transactional batch."""
    batch = world.batch(b"v", producer_id=producer_id, producer_epoch=epoch, base_sequence=sequence, transactional=True)
    answer = world.produce(world.leader_of("orders", index), "orders", index=index, batch=batch, transactional_id=f"t{producer_id}")
    world.settle()
    assert answer.error == Errors.NONE


def marker(producer_id: int, *topics: tuple[str, list[int]], epoch: int = 0, is_commit: bool = True, **more: Any) -> dict[str, Any]:
    return {
        "producer_id": producer_id,
        "producer_epoch": epoch,
        "transaction_result": is_commit,
        "topics": [{"name": name, "partition_indexes": indexes} for name, indexes in topics],
        "coordinator_epoch": 1,
        **more,
    }


def end(world: World, *markers: dict[str, Any], node_id: int = 1, version: int = 2) -> Answer:
    if version == 2:
        markers = tuple({"transaction_version": 0} | marker for marker in markers)
    return world.brokers[node_id].handle(ApiKey.WRITE_TXN_MARKERS, {"markers": markers}, version)


def errors(answer: Answer) -> dict[tuple[int, str, int], Errors]:
    return {
        (marker.producer_id, topic.name, part.partition_index): Errors(part.error_code)
        for marker in answer.body.markers
        for topic in marker.topics
        for part in topic.partitions
    }


@pytest.fixture
def orders(world: World) -> World:
    world.create("orders", (1, 2, 3), (1, 2, 3), (2, 3))
    world.settle()
    return world


@pytest.mark.parametrize("version", [1, 2])
def test_the_response_follows_when_all_replicas_have_the_markers(orders: World, version: int) -> None:
    write(orders, 7)
    write(orders, 7, index=1)
    write(orders, 8)
    orders.settle()
    answer = end(orders, marker(7, ("orders", [0, 1])), marker(8, ("orders", [0]), is_commit=False), version=version)
    assert answer.body is None
    orders.settle()
    assert errors(answer) == {(7, "orders", 0): Errors.NONE, (7, "orders", 1): Errors.NONE, (8, "orders", 0): Errors.NONE}
    for broker in orders.brokers.values():
        orders.settle(600)
        partition = broker.partition(("orders", 0))
        assert partition.log.last_stable_offset(partition.high_watermark) == 4
        assert [transaction.producer_id for transaction in partition.log.aborted_transactions(0, partition.log.read(0, 1 << 20))] == [8]


def test_each_partition_has_its_own_error(orders: World) -> None:
    write(orders, 7, epoch=3)
    answer = end(orders, marker(7, ("orders", [0, 1, 2, 9]), ("parcels", [0]), epoch=2), marker(9))
    orders.settle()
    assert errors(answer) == {
        (7, "orders", 0): Errors.INVALID_PRODUCER_EPOCH,
        (7, "orders", 1): Errors.NONE,
        (7, "orders", 2): Errors.UNKNOWN_TOPIC_OR_PARTITION,
        (7, "orders", 9): Errors.UNKNOWN_TOPIC_OR_PARTITION,
        (7, "parcels", 0): Errors.UNKNOWN_TOPIC_OR_PARTITION,
    }
    assert errors(end(orders, marker(7, ("orders", [0]), epoch=3), node_id=2)) == {(7, "orders", 0): Errors.NOT_LEADER_OR_FOLLOWER}
    assert end(orders).body.markers == ()


def test_the_version_of_the_transaction_decides_about_the_epoch(orders: World) -> None:
    write(orders, 7, epoch=3)
    answer = end(orders, marker(7, ("orders", [0]), epoch=3, transaction_version=2))
    assert errors(answer) == {(7, "orders", 0): Errors.INVALID_PRODUCER_EPOCH}
    answer = end(orders, marker(7, ("orders", [0]), epoch=4, transaction_version=2))
    orders.settle()
    assert errors(answer) == {(7, "orders", 0): Errors.NONE}
    assert (
        orders.brokers[1]
        .handle(ApiKey.DESCRIBE_PRODUCERS, {"topics": [{"name": "orders", "partition_indexes": [0]}]})
        .first.active_producers[0]
        .current_txn_start_offset
        == -1
    )


def test_a_marker_that_cannot_be_committed_in_time_is_answered(orders: World) -> None:
    orders.sever(1, 2)
    orders.sever(1, 3)
    answer = end(orders, marker(7, ("orders", [0])))
    orders.deaf |= {1}
    orders.settle(29_000)
    assert answer.body is None
    orders.settle(2_000)
    assert errors(answer) == {(7, "orders", 0): Errors.REQUEST_TIMED_OUT}
