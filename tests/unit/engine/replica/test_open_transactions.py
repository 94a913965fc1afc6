"""Tests for what consumers can read from leaders, followers and new leaders while a transaction is open."""

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_records
from tests.unit.engine.replica.world import Answer, World

COMMITTED = {"isolation_level": 1, "max_wait": 20_000}


class Producer:
    """Writes transactions into ``orders-0``."""

    def __init__(self, world: World, producer_id: int) -> None:
        self._world = world
        self._producer_id = producer_id
        self._sequence = 0

    def write(self) -> None:
        batch = self._world.batch(b"v", producer_id=self._producer_id, producer_epoch=0, base_sequence=self._sequence, transactional=True)
        self._sequence += 1
        leader = self._world.leader_of("orders")
        answer = self._world.produce(leader, "orders", batch=batch, transactional_id=str(self._producer_id))
        self._world.until(lambda: answer.is_settled)
        assert answer.error == Errors.NONE

    def end(self, *, is_commit: bool = True) -> Answer:
        marker = {
            "producer_id": self._producer_id,
            "producer_epoch": 0,
            "transaction_result": is_commit,
            "topics": [{"name": "orders", "partition_indexes": [0]}],
            "coordinator_epoch": 1,
        }
        return self._world.brokers[self._world.leader_of("orders")].handle(ApiKey.WRITE_TXN_MARKERS, {"markers": [marker]}, 1)


@pytest.fixture
def orders(world: World) -> World:
    world.create("orders", (1, 2, 3))
    world.settle()
    return world


def offsets(answer: Answer) -> list[int]:
    return [record.offset for record in iter_records(answer.first.records)]


def stable_offsets(world: World) -> set[int]:
    """The last stable offset on each broker that is up."""
    world.settle(1_000)
    partitions = [broker.partition(("orders", 0)) for broker in world.brokers.values() if broker.is_up]
    return {partition.log.last_stable_offset(partition.high_watermark) for partition in partitions}


def test_a_consumer_of_committed_records_is_answered_when_the_transaction_ends(orders: World) -> None:
    first_producer, other = Producer(orders, 7), Producer(orders, 8)
    first_producer.write()  # 0
    other.write()  # 1
    waiting = orders.fetch(1, "orders", 0, **COMMITTED)
    orders.produce(1, "orders", b"plain")  # 2
    orders.settle()
    other.end()  # 3
    orders.settle()
    assert not waiting.is_settled
    first_producer.end(is_commit=False)  # 4
    assert orders.until(lambda: waiting.is_settled) < 10
    assert offsets(waiting) == [0, 1, 2, 3, 4]
    assert [(transaction.producer_id, transaction.first_offset) for transaction in waiting.first.aborted_transactions] == [(7, 0)]


def test_a_consumer_is_not_served_before_the_marker_is_committed(orders: World) -> None:
    Producer(orders, 7).write()
    waiting = orders.fetch(1, "orders", 0, **COMMITTED)
    orders.sever(1, 2)
    Producer(orders, 7).end()
    orders.settle(1_000)
    assert orders.ends("orders")[1] == (1, 2)
    assert not waiting.is_settled
    orders.mend()
    orders.until(lambda: waiting.is_settled)
    assert offsets(waiting) == [0, 1]


def test_followers_and_new_leaders_know_the_open_transactions(orders: World) -> None:
    producer = Producer(orders, 7)
    orders.produce(1, "orders", b"plain")  # 0
    producer.write()  # 1
    orders.produce(1, "orders", b"plain")  # 2
    assert stable_offsets(orders) == {1}
    orders.kill(1)
    orders.fence(1)
    assert stable_offsets(orders) == {1}
    # The transaction continues on the new leader without being verified again.
    orders.coordinator = None
    producer.write()  # 3
    producer.end()  # 4
    assert stable_offsets(orders) == {5}
    orders.boot(1)
    assert stable_offsets(orders) == {5}


def test_records_of_an_open_transaction_can_be_deleted(orders: World) -> None:
    producer = Producer(orders, 7)
    producer.write()  # 0
    producer.write()  # 1
    orders.produce(1, "orders", b"plain")  # 2
    orders.settle()
    body = {"timeout": 1_000, "topics": [{"name": "orders", "partitions": [{"partition_index": 0, "offset": 1}]}]}
    answer = orders.brokers[1].handle(ApiKey.DELETE_RECORDS, body)
    orders.until(lambda: answer.is_settled)
    assert (answer.error, answer.first.low_watermark) == (Errors.NONE, 1)
    assert stable_offsets(orders) == {1}
    assert orders.fetch(1, "orders", 0, **COMMITTED).error == Errors.OFFSET_OUT_OF_RANGE
    producer.end()  # 3
    assert stable_offsets(orders) == {4}


def test_a_marker_that_is_truncated_leaves_its_transaction_open(orders: World) -> None:
    producer = Producer(orders, 7)
    producer.write()  # 0
    assert stable_offsets(orders) == {0}
    orders.sever(1, 2)
    orders.sever(1, 3)
    orders.deaf.add(1)
    producer.end()  # 1, on broker 1 only
    orders.elect("orders", 0, leader=2, isr=(2, 3))
    orders.settle()
    orders.produce(2, "orders", b"plain")  # 1
    orders.settle()
    orders.mend()
    orders.hear_again(1)
    orders.settle(2_000)
    assert stable_offsets(orders) == {0}
    producer.end()  # 2
    assert stable_offsets(orders) == {3}
