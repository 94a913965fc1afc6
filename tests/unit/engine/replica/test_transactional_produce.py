"""Tests for producing transactional batches."""

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.replica.world import Answer, World


@pytest.fixture
def orders(world: World) -> World:
    world.create("orders", (1, 2, 3), (1, 2, 3))
    world.settle()
    return world


def batch(world: World, sequence: int = 0, *, producer_id: int = 7, epoch: int = 0, transactional: bool = True) -> bytes:
    return world.batch(b"%d" % sequence, producer_id=producer_id, producer_epoch=epoch, base_sequence=sequence, transactional=transactional)


def write(world: World, sequence: int = 0, *, version: int = 13, transactional_id: str | None = "t") -> Answer:
    return world.produce(1, "orders", batch=batch(world, sequence), version=version, transactional_id=transactional_id)


def outcome(world: World, answer: Answer) -> tuple[Errors, int]:
    world.settle(500)
    return answer.error, answer.first.base_offset


def test_the_first_batch_waits_for_the_coordinator_and_the_next_does_not(orders: World) -> None:
    first = write(orders)
    assert orders.ends("orders")[1] == (0, 0)
    assert outcome(orders, first) == (Errors.NONE, 0)
    second = write(orders, 1)
    assert orders.ends("orders")[1] == (1, 2)
    assert outcome(orders, second) == (Errors.NONE, 1)


@pytest.mark.parametrize(
    ("error", "by_version"),
    [
        (Errors.TRANSACTION_ABORTABLE, {10: Errors.INVALID_TXN_STATE, 11: Errors.TRANSACTION_ABORTABLE, 12: Errors.TRANSACTION_ABORTABLE}),
        (Errors.INVALID_TXN_STATE, dict.fromkeys((10, 11, 12), Errors.INVALID_TXN_STATE)),
        (Errors.PRODUCER_FENCED, dict.fromkeys((10, 11, 12), Errors.INVALID_PRODUCER_EPOCH)),
        (Errors.INVALID_PRODUCER_ID_MAPPING, dict.fromkeys((10, 11, 12), Errors.INVALID_PRODUCER_ID_MAPPING)),
        (Errors.COORDINATOR_LOAD_IN_PROGRESS, dict.fromkeys((10, 11, 12), Errors.NOT_ENOUGH_REPLICAS)),
        (
            Errors.CONCURRENT_TRANSACTIONS,
            {10: Errors.NOT_ENOUGH_REPLICAS, 11: Errors.NOT_ENOUGH_REPLICAS, 12: Errors.CONCURRENT_TRANSACTIONS},
        ),
    ],
)
def test_coordinator_errors_are_mapped_for_each_client_version(orders: World, error: Errors, by_version: dict[int, Errors]) -> None:
    orders.unconfirmed["t"] = error
    for version, expected in by_version.items():
        assert outcome(orders, write(orders, version=version)) == (expected, -1)
    assert orders.ends("orders")[1] == (0, 0)


def test_a_missing_coordinator_is_a_reason_to_try_again(orders: World) -> None:
    orders.coordinator = None
    assert outcome(orders, write(orders)) == (Errors.NOT_ENOUGH_REPLICAS, -1)
    orders.coordinator = 3
    orders.sever(1, 3)
    assert outcome(orders, write(orders)) == (Errors.NOT_ENOUGH_REPLICAS, -1)


def test_the_next_transaction_waits_while_the_previous_one_ends(orders: World) -> None:
    orders.unconfirmed["t"] = Errors.CONCURRENT_TRANSACTIONS
    answer = write(orders)
    orders.settle(50)
    assert answer.body is None
    del orders.unconfirmed["t"]
    assert outcome(orders, answer) == (Errors.NONE, 0)


def test_no_batch_overtakes_another_that_is_being_verified(orders: World) -> None:
    # The writes arrive on different connections, as when a client reconnects after a timeout.
    answers = [write(orders, sequence) for sequence in (0, 0, 1, 2)]
    assert [outcome(orders, answer) for answer in answers] == [(Errors.NONE, offset) for offset in (0, 0, 1, 2)]
    assert orders.values(1, "orders") == [b"0", b"1", b"2"]


def test_no_batch_overtakes_another_that_could_not_be_verified(orders: World) -> None:
    orders.unconfirmed["t"] = Errors.NOT_COORDINATOR
    assert outcome(orders, write(orders, 0, version=11))[0] == Errors.NOT_ENOUGH_REPLICAS
    del orders.unconfirmed["t"]
    assert outcome(orders, write(orders, 1, version=11))[0] == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
    assert [outcome(orders, write(orders, sequence, version=11))[0] for sequence in (0, 1)] == [Errors.NONE] * 2


def test_a_transaction_that_ends_while_its_batch_is_being_verified_gets_no_more_records(orders: World) -> None:
    answer = write(orders, version=11)
    marker = {
        "producer_id": 7,
        "producer_epoch": 0,
        "transaction_result": False,
        "topics": [{"name": "orders", "partition_indexes": [0]}],
        "coordinator_epoch": 1,
    }
    orders.brokers[1].handle(ApiKey.WRITE_TXN_MARKERS, {"markers": [marker]}, 1)
    assert outcome(orders, answer) == (Errors.INVALID_TXN_STATE, -1)
    log = orders.brokers[1].partition(("orders", 0)).log
    assert log.last_stable_offset(log.log_end_offset) == log.log_end_offset == 1


def test_without_verification_the_first_batch_is_appended_at_once(orders: World) -> None:
    orders.brokers[1].config.apply_dynamic({}, {"transaction.partition.verification.enable": "false"})
    write(orders, version=11)
    assert orders.ends("orders")[1] == (0, 1)


def test_transactional_batches_need_a_transactional_id(orders: World) -> None:
    assert outcome(orders, write(orders, transactional_id=None)) == (Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, -1)


def test_each_partition_has_its_own_result(orders: World) -> None:
    def produce(*batches: bytes) -> Answer:
        data = {
            "topic_id": orders.topic_ids["orders"],
            "partition_data": [{"index": index, "records": batch} for index, batch in enumerate(batches)],
        }
        return orders.brokers[1].handle(
            ApiKey.PRODUCE, {"transactional_id": "t", "acks": -1, "timeout": 1_000, "topic_data": [data]}, version=13
        )

    orders.unconfirmed["t"] = Errors.TRANSACTION_ABORTABLE
    answer = produce(batch(orders), batch(orders, transactional=False))
    orders.settle()
    errors = [Errors(part.error_code) for part in answer.body.responses[0].partition_responses]
    assert errors == [Errors.TRANSACTION_ABORTABLE, Errors.NONE]
    with pytest.raises(Exception, match="more than one producer ID"):
        produce(batch(orders), batch(orders, producer_id=8))
