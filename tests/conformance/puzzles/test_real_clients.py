"""Repeats each puzzle's outcome, and its fix, with real clients on a real cluster. The puzzles' own clients are models."""

from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Any

import kafka
import pytest
from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

from kafkalab import Lab
from tests.support.clients.consuming import read_to_end, take
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.thorough

TOPIC = "orders"
ORDER = b"order 1"
CONFIG = {
    "broker.session.timeout.ms": "3000",
    "broker.heartbeat.interval.ms": "300",
    "replica.lag.time.max.ms": "4000",
    "offsets.topic.num.partitions": "1",
    "group.initial.rebalance.delay.ms": "0",
}


class Shop:
    """A producer that remembers what it was told about each order."""

    def __init__(self, lab: Lab, config: dict[str, Any]) -> None:
        self.errors: list[KafkaError | None] = []
        self.producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "linger.ms": 0, "log_level": 0, **config})

    def send(self, *orders: bytes) -> Shop:
        for order in orders:
            self.producer.produce(TOPIC, order, on_delivery=lambda error, _: self.errors.append(error))
        return self

    def outcome(self) -> KafkaError | None:
        assert self.producer.flush(WAIT_S) == 0
        return self.errors[-1]


@pytest.fixture
def start() -> Iterator[Callable[..., Lab]]:
    labs: list[Lab] = []

    def start_lab(brokers: int = 1, config: dict[str, Any] | None = None) -> Lab:
        lab = Lab(brokers=brokers, controllers=1, config=CONFIG)
        labs.append(lab)
        lab.start()
        lab.create_topic(TOPIC, 1, brokers, config)
        return lab

    yield start_lab
    for lab in labs:
        lab.close()


def log_of(lab: Lab) -> list[bytes]:
    return read_to_end(lab.bootstrap_servers, TOPIC)


def partition_of(lab: Lab) -> Any:
    return lab.describe().partition(TOPIC, 0)


def hold_copies(lab: Lab) -> int:
    """Stop replication, and return the leader."""
    partition = partition_of(lab)
    rule = lab.add_rule("Fetch", node=partition.leader, topic=TOPIC, from_nodes=True, hold=True)
    rule.wait(len(partition.replicas) - 1)
    return int(partition.leader)


def await_failover(lab: Lab, old_leader: int) -> None:
    wait_for(lambda: partition_of(lab).leader != old_leader, "the end of the old leader's session")
    lab.clear_rules()


# --- a producer's retries ----------------------------------------------------------------------------------


@pytest.mark.parametrize(("retries", "believes_failure"), [(0, True), (5, False)])
def test_false_failure(start, retries, believes_failure):
    lab = start()
    lab.add_rule("Produce", close=True, after_work=True, times=1)
    assert (Shop(lab, {"retries": retries}).send(ORDER).outcome() is not None) == believes_failure
    assert ORDER in log_of(lab)


@pytest.mark.parametrize(("config", "copies"), [({}, 2), ({"max.in.flight": 1}, 2), ({"enable.idempotence": True}, 1)])
def test_order_twice(start, config, copies):
    lab = start()
    lab.add_rule("Produce", close=True, after_work=True, times=1)
    assert Shop(lab, config).send(ORDER).outcome() is None
    assert log_of(lab) == [ORDER] * copies


def test_twice_anyway(start):
    lab = start()
    lab.add_rule("Produce", drop="response", times=1)
    crashed = Shop(lab, {"enable.idempotence": True}).send(ORDER)
    wait_for(lambda: partition_of(lab).high_watermark == 1, "the first write")
    crashed.producer.purge()
    assert crashed.outcome() is not None
    assert Shop(lab, {"enable.idempotence": True}).send(ORDER).outcome() is None
    assert log_of(lab) == [ORDER, ORDER]


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({"enable_idempotence": False}, [b"order 2", ORDER]),
        ({"enable_idempotence": True}, [ORDER, b"order 2"]),
        ({"enable_idempotence": False, "max_in_flight_requests_per_connection": 1}, [ORDER, b"order 2"]),
    ],
)
def test_swap_orders(start, config, expected):
    lab = start()
    with closing(kafka.KafkaProducer(bootstrap_servers=lab.bootstrap_servers, acks="all", retries=100, **config)) as producer:
        producer.send(TOPIC, b"order 0").get(WAIT_S)
        lab.add_rule("Produce", hold=True, times=1)
        first = producer.send(TOPIC, ORDER)
        held = lab.wait_until_held()
        second = producer.send(TOPIC, b"order 2")
        with pytest.raises(kafka.errors.KafkaTimeoutError):
            second.get(1)
        lab.fail_held(held.id, "NOT_ENOUGH_REPLICAS")
        first.get(WAIT_S)
        second.get(WAIT_S)
    assert log_of(lab)[1:] == expected


# --- a consumer's commits ----------------------------------------------------------------------------------


def run_consumer(lab: Lab, handle: Callable[[Consumer], None]) -> None:
    """Handle the order if the group still receives it. A failed commit that is not caught ends the run, like a crash."""
    config = {"group.id": "billing", "enable.auto.commit": False, "auto.offset.reset": "earliest", "log_level": 0}
    timeouts = {"session.timeout.ms": 6_000, "socket.timeout.ms": 2_000}
    with closing(Consumer({"bootstrap.servers": lab.bootstrap_servers, **config, **timeouts})) as consumer:
        (committed,) = consumer.committed([TopicPartition(TOPIC, 0)], WAIT_S)
        if committed.offset > 0:
            return
        consumer.assign([TopicPartition(TOPIC, 0)])
        take(consumer, 1)
        with suppress(KafkaException):
            handle(consumer)


def bills_after_failure(lab: Lab, code: Callable[[Consumer, list[bytes]], None], *, is_commit_stored: bool) -> int:
    """Run a consumer whose commits time out, and then run it again undisturbed."""
    assert Shop(lab, {}).send(ORDER).outcome() is None
    bills: list[bytes] = []
    with lab.add_rule("OffsetCommit", error="REQUEST_TIMED_OUT", after_work=is_commit_stored) as rule:
        run_consumer(lab, lambda consumer: code(consumer, bills))
        assert rule.hits
    run_consumer(lab, lambda consumer: code(consumer, bills))
    return len(bills)


def commit_first(consumer: Consumer, bills: list[bytes]) -> None:
    consumer.commit(asynchronous=False)
    bills.append(ORDER)


def bill_first(consumer: Consumer, bills: list[bytes]) -> None:
    bills.append(ORDER)
    consumer.commit(asynchronous=False)


def skip_billed(consumer: Consumer, bills: list[bytes]) -> None:
    if ORDER not in bills:
        bills.append(ORDER)
    consumer.commit(asynchronous=False)


@pytest.mark.parametrize(("code", "bills"), [(commit_first, 0), (bill_first, 1)])
def test_never_bill(start, code, bills):
    assert bills_after_failure(start(), code, is_commit_stored=True) == bills


@pytest.mark.parametrize(("code", "bills"), [(bill_first, 2), (skip_billed, 1)])
def test_bill_twice(start, code, bills):
    assert bills_after_failure(start(), code, is_commit_stored=False) == bills


@pytest.mark.parametrize(("cancels", "is_commit_stored", "expected"), [(True, True, 0), (False, True, 1), (False, False, 1)])
def test_failed_commit(start, cancels, is_commit_stored, expected):
    lab = start()
    assert Shop(lab, {}).send(ORDER).outcome() is None
    rule = lab.add_rule("OffsetCommit", error="REQUEST_TIMED_OUT", after_work=is_commit_stored)
    bills: list[bytes] = []

    def handle(consumer: Consumer) -> None:
        bills.append(ORDER)
        with pytest.raises(KafkaException):
            consumer.commit(asynchronous=False)
        rule.remove()
        if cancels:
            bills.remove(ORDER)
        else:
            consumer.commit(asynchronous=False)

    run_consumer(lab, handle)
    run_consumer(lab, lambda consumer: bill_first(consumer, bills))
    assert len(bills) == expected


# --- replicas ----------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("acks", "expected"), [(1, []), ("all", [ORDER])])
def test_lose_an_order(start, acks, expected):
    lab = start(3, {"min.insync.replicas": 2})
    leader = hold_copies(lab)
    shop = Shop(lab, {"acks": acks}).send(ORDER)
    wait_for(lambda: partition_of(lab).log_end_offsets[leader] == 1, "the leader's write")
    if acks == 1:
        assert shop.outcome() is None
    lab.kill(leader)
    await_failover(lab, leader)
    assert shop.outcome() is None
    assert log_of(lab) == expected


@pytest.mark.parametrize(("required", "expected"), [(3, KafkaError.NOT_ENOUGH_REPLICAS), (2, None)])
def test_stop_the_shop(start, required, expected):
    lab = start(3, {"min.insync.replicas": required})
    leader = partition_of(lab).leader
    lab.kill(leader)
    await_failover(lab, leader)
    error = Shop(lab, {"retries": 2}).send(ORDER).outcome()
    assert (None if error is None else error.code()) == expected


@pytest.mark.parametrize(("is_unclean", "expected"), [(True, []), (False, [ORDER])])
def test_stale_leader(start, is_unclean, expected):
    lab = start(2, {"min.insync.replicas": 1, "unclean.leader.election.enable": is_unclean})
    leader = hold_copies(lab)
    assert Shop(lab, {}).send(ORDER).outcome() is None
    lab.kill(leader)
    await_failover(lab, leader)
    assert (partition_of(lab).leader != -1) == is_unclean
    lab.restart(leader)
    assert log_of(lab) == expected


@pytest.mark.parametrize(("required", "is_acknowledged"), [(1, True), (2, False)])
def test_last_replica(start, required, is_acknowledged):
    lab = start(3, {"min.insync.replicas": required})
    leader = hold_copies(lab)
    shop = Shop(lab, {"retries": 0, "request.timeout.ms": 15_000}).send(ORDER)
    assert (shop.outcome() is None) == is_acknowledged
    assert partition_of(lab).isr == (leader,)
    lab.power_loss(leader)
    await_failover(lab, leader)
    lab.restart(leader)
    assert log_of(lab) == []
