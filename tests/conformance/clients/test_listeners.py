"""Tests for brokers with two listeners. Every response must advertise the addresses of the listener that the client used."""

import sys
from collections.abc import Iterator, Mapping
from typing import Any, Final

import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.clients.consuming import take
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.retention import LATE_RETENTION
from tests.support.waiting import wait_for

BATCH: Final = build_batch([Record(0, 1_700_000_000_000, b"k", b"v", ())])
# macOS has only one IPv4 loopback address, so on macOS the two listeners differ only in their advertised hosts.
OTHER: Final = ("127.0.0.1", "localhost") if sys.platform == "darwin" else ("127.0.0.2", "127.0.0.2")
CONFIG: Final = {
    "listeners": f"NEAR://127.0.0.1:0,FAR://{OTHER[0]}:0",
    "advertised.listeners": f"NEAR://127.0.0.1:0,FAR://{OTHER[1]}:0",
    "listener.security.protocol.map": "NEAR:PLAINTEXT,FAR:PLAINTEXT",
    "inter.broker.listener.name": "FAR",
}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=2, controllers=1, config={**CONFIG, **LATE_RETENTION}) as running:
        running.create_topic("orders", partitions=1, replication_factor=1)
        yield running


@pytest.fixture(params=["NEAR", "FAR"])
def addresses(request: pytest.FixtureRequest, lab: Lab) -> Mapping[int, str]:
    """The broker addresses on one of the listeners."""
    return dict(enumerate(lab.listeners[request.param].split(","), 1))


def told(nodes: Any, name: str = "node_id") -> dict[int, str]:
    return {getattr(node, name): f"{node.host}:{node.port}" for node in nodes}


def test_the_bootstrap_address_uses_the_local_listener(lab: Lab) -> None:
    assert list(lab.listeners) == ["NEAR", "FAR"]
    assert lab.bootstrap_servers == lab.listeners["NEAR"] == ",".join(node.address for node in lab.describe().nodes[:2])


def test_broker_and_coordinator_addresses_match_the_clients_listener(addresses: Mapping[int, str]) -> None:
    with RawClient(addresses[1]) as client:
        assert told(client.ask(ApiKey.METADATA, 12, {"topics": []}).brokers) == addresses
        assert told(client.ask(ApiKey.DESCRIBE_CLUSTER, 1, {}).brokers, "broker_id") == addresses

        def find_coordinator() -> Any:
            # The first request triggers creation of the coordinator's topic.
            (found,) = client.ask(ApiKey.FIND_COORDINATOR, 4, {"key_type": 0, "coordinator_keys": ["billing"]}).coordinators
            return None if found.error_code else found

        assert told([wait_for(find_coordinator, "a coordinator")]).items() <= addresses.items()


def test_a_client_that_asks_the_wrong_broker_is_sent_to_the_right_one_on_its_listener(lab: Lab, addresses: Mapping[int, str]) -> None:
    topic = lab.describe().topics["orders"]
    leader = topic.partitions[0].leader
    (other,) = set(addresses) - {leader}
    with RawClient(addresses[other]) as client:
        partition = {"index": 0, "records": BATCH}
        topics = [{"name": "orders", "partition_data": [partition]}]
        refused = client.ask(ApiKey.PRODUCE, 11, {"transactional_id": None, "acks": 1, "timeout": 1_000, "topic_data": topics})
        assert refused.responses[0].partition_responses[0].current_leader.leader_id == leader
        assert told(refused.node_endpoints) == {leader: addresses[leader]}
        metadata = client.ask(ApiKey.METADATA, 12, {"topics": [{"name": "orders"}]})
        asked = {"partition": 0, "fetch_offset": 0, "partition_max_bytes": 1_000}
        body = {"max_bytes": 1_000, "topics": [{"topic_id": metadata.topics[0].topic_id, "partitions": [asked]}]}
        assert told(client.ask(ApiKey.FETCH, 16, body).node_endpoints) == {leader: addresses[leader]}


def test_produce_and_consume_work_on_both_listeners(lab: Lab, addresses: Mapping[int, str]) -> None:
    topic = f"by-{addresses[1].replace(':', '-')}"
    lab.create_topic(topic, partitions=2, replication_factor=2)
    producer = Producer({"bootstrap.servers": addresses[2], "acks": "all"})
    for number in range(100):
        producer.produce(topic, str(number).encode(), partition=number % 2)
    assert producer.flush(30) == 0
    consumer = Consumer({"bootstrap.servers": addresses[1], "group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    assert {int(message.value()) for message in take(consumer, 100)} == set(range(100))
    consumer.close()
