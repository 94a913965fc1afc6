"""Tests that the client honors a response's throttle time before its next request to that broker (KIP-219)."""

import threading
import time
from typing import Any

import pytest

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled, Throttled
from kafkalab.client.throttles import Throttles
from kafkalab.client.topics import create_topic
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.sending import Sending
from tests.support.clients.request_fields import own_fields
from tests.support.fakes.fake_broker import FakeBroker

pytestmark = pytest.mark.integration

DAY_MS = 86_400_000


def throttling(api_key: ApiKey, throttle_ms: int, **versions_max: int) -> FakeBroker:
    return FakeBroker({api_key: lambda _: {"throttle_time": throttle_ms}}, {ApiKey[name]: high for name, high in versions_max.items()})


@pytest.mark.parametrize("api_key", [ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.METADATA, ApiKey.CREATE_TOPICS, ApiKey.LIST_GROUPS])
def test_the_wait_is_announced_and_can_be_cancelled(api_key: ApiKey) -> None:
    cancel, told = threading.Event(), []

    def on_throttle(wait: Throttled) -> None:
        told.append(str(wait))
        cancel.set()

    with (
        throttling(api_key, DAY_MS) as broker,
        KafkaClient(lambda: [broker.address], "test", timeout_s=DAY_MS, cancel=cancel, on_throttle=on_throttle) as client,
    ):
        client.send(None, api_key, own_fields(api_key, {"acks": 1}))
        with pytest.raises(Cancelled):
            client.send(None, api_key, own_fields(api_key, {"acks": 1}))
    assert broker.asked == [api_key]
    assert len(told) == 1 and told[0].startswith("This client is throttled by a quota")


def test_the_next_request_follows_the_throttle_time() -> None:
    with throttling(ApiKey.LIST_GROUPS, 200) as broker, KafkaClient(lambda: [broker.address], "test") as client:
        began = time.monotonic()
        client.send(None, ApiKey.LIST_GROUPS, {})
        client.send(None, ApiKey.LIST_GROUPS, {})
        assert time.monotonic() - began >= 0.19


def test_throttling_survives_reconnects_and_a_wait_beyond_the_timeout_fails() -> None:
    with throttling(ApiKey.LIST_GROUPS, DAY_MS) as broker, KafkaClient(lambda: [broker.address], "test") as client:
        client.send(None, ApiKey.LIST_GROUPS, {})
        broker.connections[0].shutdown(2)
        with pytest.raises(Throttled, match="This client is throttled by a quota"):
            client.retry(lambda: client.send(None, ApiKey.LIST_GROUPS, {}))
        assert len(broker.connections) == 1


def test_a_request_for_any_broker_goes_to_one_that_does_not_throttle() -> None:
    with (
        throttling(ApiKey.LIST_GROUPS, DAY_MS) as first,
        throttling(ApiKey.LIST_GROUPS, 0) as second,
        KafkaClient(lambda: [first.address, second.address], "test") as client,
    ):
        for _ in range(3):
            client.send(None, ApiKey.LIST_GROUPS, {})
    assert (len(first.asked), len(second.asked)) == (1, 2)


def test_a_broker_before_kafka_2_has_delayed_the_response_itself() -> None:
    with throttling(ApiKey.LIST_GROUPS, DAY_MS, API_VERSIONS=1) as broker, KafkaClient(lambda: [broker.address], "test") as client:
        client.send(None, ApiKey.LIST_GROUPS, {})
        client.send(None, ApiKey.LIST_GROUPS, {})
    assert len(broker.asked) == 2


def test_a_command_of_the_host_is_not_repeated_during_the_throttle_time() -> None:
    refusal = {"throttle_time": DAY_MS, "topics": [{"name": "orders", "error_code": Errors.THROTTLING_QUOTA_EXCEEDED}]}
    with (
        FakeBroker({ApiKey.CREATE_TOPICS: lambda _: refusal}) as broker,
        pytest.raises(HostError, match="Creating: This client is throttled by a quota"),
        AdminClient(lambda: [broker.address], threading.Event()).task("Creating", 60) as client,
    ):
        create_topic(client, "orders", 1, 1, {})
    assert len(broker.asked) == 1


def test_the_producer_waits_beyond_the_timeout_with_no_record_in_doubt() -> None:
    def metadata(_request: Any) -> dict[str, Any]:
        node = {"node_id": 1, "host": broker.address[0], "port": broker.address[1]}
        return {"brokers": [node], "topics": [{"name": "orders", "partitions": [{"leader_id": 1}]}]}

    written = {"throttle_time": DAY_MS, "responses": [{"name": "orders", "partition_responses": [{"index": 0}]}]}
    broker = FakeBroker({ApiKey.METADATA: metadata, ApiKey.INIT_PRODUCER_ID: lambda _: {}, ApiKey.PRODUCE: lambda _: written})
    sending, told = Sending("orders", (NewRecord(None, bytes(900_000)) for _ in range(2)), 2), []
    with broker, KafkaClient(lambda: [broker.address], "test") as client:
        sending.producer.on_retry = lambda reason: (told.append(type(reason)), client.close())
        with pytest.raises(Cancelled):
            sending.run(client)
    assert (told, sending.producer.acknowledged, sending.producer.in_doubt) == ([Throttled], 1, 0)


def test_a_client_whose_time_has_run_out_is_not_reported_as_throttled() -> None:
    waits: list[Throttled] = []
    Throttles(-1.0, waits.append).wait(("localhost", 9092), lambda: False)
    assert waits == []
