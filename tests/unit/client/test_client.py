"""Tests for the wire client against brokers with scripted responses."""

import socket
import threading
from contextlib import suppress
from typing import Any

import pytest

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, Cancelled, ClientError, NotKafka, TimedOut, TlsRequired, Unsupported
from kafkalab.client.metadata import parse_bootstrap_servers
from kafkalab.client.offsets import LATEST, list_offsets
from kafkalab.common.endpoints import Address
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.fakes.fake_broker import FakeBroker

pytestmark = pytest.mark.integration

ORDERS = TopicPartition("orders", 0)


def client(*addresses: Address) -> KafkaClient:
    return KafkaClient(lambda: addresses, "test", timeout_s=60, request_timeout_s=600)


def led_by(leader: int, *brokers: FakeBroker) -> dict[str, Any]:
    nodes = [{"node_id": node_id, "host": broker.address[0], "port": broker.address[1]} for node_id, broker in enumerate(brokers, 1)]
    return {"brokers": nodes, "topics": [{"name": "orders", "partitions": [{"leader_id": leader}]}]}


def listed(error: Errors) -> dict[str, Any]:
    return {"topics": [{"name": "orders", "partitions": [{"error_code": error, "offset": 42}]}]}


def test_an_old_broker_is_asked_in_its_versions_and_creates_no_topic() -> None:
    named = []

    def metadata(request: Any) -> dict[str, Any]:
        named.append(request.topics)
        return led_by(1, broker)

    old = {ApiKey.API_VERSIONS: 0, ApiKey.METADATA: 2, ApiKey.LIST_OFFSETS: 1, ApiKey.DELETE_GROUPS: -1}
    broker = FakeBroker({ApiKey.METADATA: metadata, ApiKey.LIST_OFFSETS: lambda _: listed(Errors.NONE)}, old)
    with broker, client(broker.address) as wire:
        assert list_offsets(wire, {ORDERS: LATEST})[ORDERS].offset == 42
        assert (wire.version(1, ApiKey.LIST_OFFSETS), named) == (1, [None])
        with pytest.raises(Unsupported, match="no DeleteGroups version in common"):
            wire.send(1, ApiKey.DELETE_GROUPS, {})
        assert len(broker.connections) == 1


@pytest.mark.parametrize("refusal", [None, listed(Errors.NOT_LEADER_OR_FOLLOWER)], ids=["hangs up", "refuses"])
def test_a_request_follows_the_leader(refusal: dict[str, Any] | None) -> None:
    leaders = iter([1, -1, 2])
    with (
        FakeBroker({ApiKey.LIST_OFFSETS: lambda _: refusal}) as old,
        FakeBroker({ApiKey.LIST_OFFSETS: lambda _: listed(Errors.NONE)}) as new,
    ):
        old.answers[ApiKey.METADATA] = new.answers[ApiKey.METADATA] = lambda _: led_by(next(leaders), old, new)
        with client(old.address) as wire:
            assert list_offsets(wire, {ORDERS: LATEST})[ORDERS].offset == 42


def test_a_final_error_is_not_retried() -> None:
    with FakeBroker({ApiKey.LIST_OFFSETS: lambda _: listed(Errors.TOPIC_AUTHORIZATION_FAILED)}) as broker, client(broker.address) as wire:
        broker.answers[ApiKey.METADATA] = lambda _: led_by(1, broker)
        with pytest.raises(BrokerError, match=r"TOPIC_AUTHORIZATION_FAILED \(29\): orders-0"):
            list_offsets(wire, {ORDERS: LATEST})
        assert broker.asked.count(ApiKey.LIST_OFFSETS) == 1
        assert list_offsets(wire, {ORDERS: LATEST}, partial=True) == {}


def test_closing_ends_the_wait_for_a_response() -> None:
    ended = threading.Event()

    def stall(_request: Any) -> None:
        wire.close()
        ended.wait()

    with FakeBroker({ApiKey.METADATA: stall}) as broker, client(broker.address) as wire:
        with pytest.raises(Cancelled):
            wire.retry(wire.metadata)
        ended.set()


def test_a_large_response_arrives_whole() -> None:
    records = bytes(range(256)) * 40_000
    answer = {"responses": [{"topic": "orders", "partitions": [{"records": records}]}]}
    with FakeBroker({ApiKey.FETCH: lambda _: answer}) as broker, client(broker.address) as wire:
        assert wire.send(None, ApiKey.FETCH, {}).responses[0].partitions[0].records == records


@pytest.mark.parametrize(("greeting", "error"), [(b"HTTP/1.1 400 Bad\r\n", NotKafka), (b"\x15\x03\x03\x00\x02\x02\x50", TlsRequired)])
def test_a_non_kafka_protocol_is_identified_in_the_error(greeting: bytes, error: type[ClientError]) -> None:
    def greet() -> None:
        with server.accept()[0] as peer, suppress(ConnectionError):
            peer.sendall(greeting)
            while peer.recv(1000):
                pass

    with socket.create_server(("127.0.0.1", 0)) as server, client(server.getsockname()) as wire:
        threading.Thread(target=greet, name="kafkalab-greeter").start()
        with pytest.raises(ClientError) as caught:
            wire.retry(wire.metadata)
    assert caught.type is error


def test_the_timeout_names_the_last_failure() -> None:
    said = r"The request did not succeed within 0 s: 127.0.0.1:\d+ closed the connection"
    with FakeBroker({ApiKey.METADATA: lambda _: None}) as broker, client(broker.address) as wire, pytest.raises(TimedOut, match=said):
        wire.retry(wire.metadata, timeout_s=0)


def test_bootstrap_addresses_as_people_write_them() -> None:
    assert parse_bootstrap_servers('"PLAINTEXT://a:1, [::1]:2;b"') == [("a", 1), ("::1", 2), ("b", 9092)]
    for wrong in ("a:70000", "a:b", "::1"):
        with pytest.raises(ClientError, match="Use host:port"):
            parse_bootstrap_servers(wrong)
