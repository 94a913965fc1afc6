"""An idempotent producer loses no first batch in a new topic, and survives the loss of a partition's state."""

import pytest
from confluent_kafka import Producer

from kafkalab import Errors, Lab
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.lab.control.client import ControlClient
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def pair():
    with Lab(brokers=2, controllers=1, fast=True) as lab:
        yield lab


@pytest.fixture
def send(pair, topic):
    """Return a function that sends one batch to a broker, and returns the error."""

    def send(node_id, sequence, *, producer_id=7):
        batch = build_batch(
            [Record(0, 1_700_000_000_000, None, b"x", ())], producer_id=producer_id, producer_epoch=0, base_sequence=sequence
        )
        body = {"acks": -1, "timeout": 30_000, "topic_data": [{"name": topic, "partition_data": [{"index": 0, "records": batch}]}]}
        with RawClient(pair.describe().node(node_id).address) as client:
            return client.ask(ApiKey.PRODUCE, 9, body).responses[0].partition_responses[0].error_code

    return send


def create(lab, topic, replicas):
    lab.create_topic(topic, partitions=1, replication_factor=len(replicas))
    lead(lab, topic, replicas)


def lead(lab, topic, replicas):
    lab.reassign(topic, 0, replicas)
    if lab.wait_for_leader(topic) != replicas[0]:
        lab.elect_leaders(topic, 0)
    lab.wait_until_healthy()


def test_the_second_batch_waits_for_a_first_one_that_met_an_unknown_topic(pair, topic, send):
    assert send(1, 0) == Errors.UNKNOWN_TOPIC_OR_PARTITION
    assert send(1, 1) == Errors.UNKNOWN_TOPIC_OR_PARTITION
    create(pair, topic, [1])
    assert [send(1, sequence) for sequence in (1, 0, 1)] == [Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, 0, 0]


def test_another_producer_does_not_wait(pair, topic, send):
    send(1, 0)
    create(pair, topic, [1])
    assert send(1, 5, producer_id=8) == 0


def test_a_first_batch_that_another_leader_stored_is_not_awaited(pair, topic, send):
    create(pair, topic, [2, 1])
    assert send(1, 0) == Errors.NOT_LEADER_OR_FOLLOWER
    assert send(2, 0) == 0
    lead(pair, topic, [1, 2])
    assert send(1, 1) == 0


def test_a_first_batch_that_went_with_its_topic_is_not_awaited(pair, topic, send):
    send(1, 0)
    create(pair, topic, [2])
    assert send(2, 0) == 0
    pair.delete_topic(topic)
    create(pair, topic, [1])
    assert send(1, 1) == 0


def reset(lab):
    ControlClient(lab.control_url, lab.control_token).post("reset")
    lab.create_topic("orders", partitions=3)


def recreate(lab):
    lab.delete_topic("orders")
    lab.create_topic("orders", partitions=3)


def lose_power(lab):
    lab.power_loss(1)
    lab.restart(1)


@pytest.mark.expects_warnings
@pytest.mark.parametrize("disturb", [reset, recreate, lose_power])
def test_a_live_idempotent_producer_survives(disturb):
    with Lab(brokers=1, controllers=1, fast=True, control=True) as lab:
        lab.create_topic("orders", partitions=3)
        errors = []
        producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "enable.idempotence": True, "error_cb": errors.append})
        outcomes = {}

        def is_delivered(value, partition):
            producer.produce("orders", value, partition=partition, on_delivery=lambda error, _: outcomes.update({value: error}))
            producer.flush(60)
            return outcomes[value] is None

        for number in range(3):
            # Each round also writes to a partition for the first time.
            for partition in range(number + 1):
                wait_for(lambda: is_delivered(f"{number}-{partition}", partition), "a delivery")  # noqa: B023
            disturb(lab)
        wait_for(lambda: is_delivered("last", 0), "the last delivery")
        assert [error for error in errors if error.fatal()] == []
        assert [record.value for record in lab.find_records("orders")].count(b"last") == 1
        producer.close()


def test_an_applications_count_includes_the_deleted_topics_of_a_name():
    with Lab(brokers=1, controllers=1, fast=True, capture_mb=8) as lab:
        lab.create_topic("orders", partitions=3)
        producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": "shop", "log_level": 2})
        errors = []
        for _ in range(3):
            recreate(lab)
            for _ in range(10):
                producer.produce("orders", b"x", partition=0, on_delivery=lambda error, _: errors.append(error))
            producer.flush(60)
            lab.ledger("orders")
        (summary,) = lab.applications()
        assert summary.writes[0].acknowledged == errors.count(None)
        producer.close()
