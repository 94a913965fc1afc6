"""Tests for Apache Kafka 3.9 brokers on KafkaLab's ZooKeeper ensemble, while the ensemble leader and the controller are killed."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

from kafkalab import Lab
from tests.support.apache.apache_zookeeper import ApacheServer, apache_broker
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.needs_java

CHROOT = "/apache"
"""Keeps these brokers separate from the lab's own broker."""
BROKERS = (11, 12, 13)
PARTITIONS = 6


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(brokers=1, zookeeper=3) as started:
        yield started


@pytest.fixture
def brokers(lab: Lab, tmp_path: Path) -> Iterator[dict[int, ApacheServer]]:
    with ExitStack() as stack:
        with ThreadPoolExecutor(len(BROKERS)) as pool:
            started = {
                replica_id: pool.submit(stack.enter_context, apache_broker(tmp_path, replica_id, lab.zookeeper_connect + CHROOT))
                for replica_id in BROKERS
            }
        yield {broker_id: future.result() for broker_id, future in started.items()}


@pytest.fixture
def tree(lab: Lab, brokers: dict[int, ApacheServer]) -> Iterator[KazooClient]:
    client = KazooClient(lab.zookeeper_connect + CHROOT, timeout=30, connection_retry={"max_tries": -1, "max_delay": 0.2})
    client.start(WAIT_S)
    yield client
    client.stop()
    client.close()


def value_of(tree: KazooClient, path: str) -> Any:
    """Return the znode's value, or None if the znode is missing or the connection is down."""
    try:
        tree.sync(path)
        return json.loads(tree.get(path)[0])
    except KazooException:
        return None


def test_apache_brokers_survive_zookeeper_leader_and_controller_failover(
    lab: Lab, brokers: dict[int, ApacheServer], tree: KazooClient
) -> None:
    settings = {"bootstrap.servers": ",".join(broker.address for broker in brokers.values()), "log_level": 0}
    admin, producer = AdminClient(settings), Producer({**settings, "enable.idempotence": True})
    acknowledged: list[bytes] = []

    def create(topic: str, replicas: int) -> None:
        admin.create_topics([NewTopic(topic, PARTITIONS, replicas)], request_timeout=WAIT_S)[topic].result()

    def write(phase: str) -> None:
        expected = len(acknowledged) + 10 * PARTITIONS
        for number in range(10 * PARTITIONS):
            producer.produce(
                "orders",
                f"{phase} {number}".encode(),
                partition=number % PARTITIONS,
                on_delivery=lambda error, message: error or acknowledged.append(message.value()),
            )
        producer.flush(WAIT_S)
        assert len(acknowledged) == expected

    def registrations() -> dict[int, Any]:
        return {
            broker_id: wait_for(lambda broker_id=broker_id: value_of(tree, f"/brokers/ids/{broker_id}"), "a registration")
            for broker_id in brokers
        }

    create("orders", 3)
    write("healthy")
    first_controller, registered = value_of(tree, "/controller")["brokerid"], registrations()

    # Sessions and watches move to the other servers, so brokers do not re-register and the controller does not change.
    first_leader = lab.describe().zookeeper_leader
    lab.kill(first_leader)
    create("after-the-leader", 3)
    write("new ZooKeeper leader")
    assert lab.describe().zookeeper_leader not in (-1, first_leader)
    assert (registrations(), value_of(tree, "/controller_epoch")) == (registered, 1)

    # The new ensemble leader expires the session, and the re-registered watches trigger the controller election.
    brokers.pop(first_controller).process.kill()
    wait_for(lambda: value_of(tree, "/controller_epoch") == 2, "a new controller")
    assert value_of(tree, "/controller")["brokerid"] in brokers
    write("new controller")
    for partition in range(PARTITIONS):
        path = f"/brokers/topics/orders/partitions/{partition}/state"
        wait_for(lambda path=path: set(value_of(tree, path)["isr"]) == set(brokers), "an ISR without the killed broker")
    # Create a new admin client, because librdkafka would keep waiting for the old controller.
    admin = AdminClient(settings)

    # The first leader has caught up and is needed for a majority. A config change propagates through a notification znode.
    lab.restart(first_leader)
    wait_for(lambda: lab.describe().node(first_leader).quorum_state == "following", "the first leader's return")
    lab.kill(lab.describe().zookeeper_leader)
    create("after-both", 2)
    entry = ConfigEntry("retention.ms", "123456789", incremental_operation=AlterConfigOpType.SET)
    for future in admin.incremental_alter_configs([ConfigResource("topic", "orders", incremental_configs=[entry])]).values():
        future.result()
    for broker in brokers.values():
        wait_for(lambda broker=broker: "retention.ms -> 123456789" in broker.log, "the setting at each broker")
    admin.delete_topics(["after-both"], request_timeout=WAIT_S)["after-both"].result()
    wait_for(lambda: tree.exists("/brokers/topics/after-both") is None, "the topic's deletion")
    write("third ZooKeeper leader")

    consumer = Consumer({**settings, "group.id": "reader"})
    consumer.assign([TopicPartition("orders", partition, 0) for partition in range(PARTITIONS)])
    read = [message.value() for message in consumer.consume(len(acknowledged), WAIT_S)]
    consumer.close()
    assert sorted(read) == sorted(acknowledged)
    assert registrations() == {broker_id: registered[broker_id] for broker_id in brokers}
