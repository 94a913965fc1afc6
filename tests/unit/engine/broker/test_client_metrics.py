"""Tests for metrics subscriptions and pushed metrics, using a manual clock."""

import gzip
import uuid
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker.client_metrics import INSTANCES_KEPT_MAX, ClientMetricsManager
from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.broker.handlers import BROKER_HANDLERS
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.metadata.delta import MetadataDelta
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.metadata_records import CONFIG_CLIENT_METRICS, ConfigRecord
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.engine.telemetry.levels import ClientMetric, PushedMetrics
from tests.support.clients.otlp_writer import metric, metrics_data
from tests.support.fakes.manual_clock import ManualClock

INTERVAL_MS = 10_000
DEFAULT_INTERVAL_MS = 300_000
PAYLOAD = metrics_data(metric("connections", 3))


class Broker:
    """A broker's manager with one client connection."""

    def __init__(self, **settings: str) -> None:
        self.clock = ManualClock()
        config = BrokerConfig({"node.id": "1"} | {name.replace("_", "."): value for name, value in settings.items()})
        self.is_capturing = False
        self.manager = ClientMetricsManager(config, self.clock, Random(1), lambda: self.is_capturing)
        self.image = MetadataImage()
        self.connection = self.connect()

    def connect(self, port: int = 5_000) -> ConnectionInfo:
        info = ConnectionInfo(port, "PLAINTEXT", "10.0.0.1", port)
        info.software_name, info.software_version = "librdkafka", "2.15.1"
        return info

    def configure(self, name: str, **settings: str | None) -> None:
        """Set or remove a subscription's configs, as if the corresponding metadata records had been committed."""
        delta = MetadataDelta()
        for key, value in settings.items():
            record = ConfigRecord(
                resource_type=CONFIG_CLIENT_METRICS, resource_name=name, name=key.replace("interval_ms", "interval.ms"), value=value
            )
            self.image.replay(record, delta)
        self.manager.publish(delta, self.image)

    def _ask(self, api_key: ApiKey, body: dict[str, Any], connection: ConnectionInfo | None) -> Any:
        ctx: Any = SimpleNamespace(client_id="orders-app", connection=connection or self.connection)
        request = codec.decode_request(api_key, 0, codec.encode_request_body(api_key, 0, body))
        handle, error_response = BROKER_HANDLERS[api_key]
        try:
            answer = handle(SimpleNamespace(client_metrics=self.manager), ctx, request)
        except ApiError as refusal:
            answer = error_response(request, refusal.error, refusal.message, 0)
        assert answer is not None
        return codec.decode_response(api_key, 0, codec.encode_response_body(api_key, 0, answer))

    def subscribe(self, instance_id: uuid.UUID | None = None, connection: ConnectionInfo | None = None) -> Any:
        return self._ask(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, {"client_instance_id": instance_id}, connection)

    def push(self, subscription: Any, metrics: bytes = PAYLOAD, connection: ConnectionInfo | None = None, **changed: Any) -> int:
        body = {
            "client_instance_id": subscription.client_instance_id,
            "subscription_id": subscription.subscription_id,
            "terminating": False,
            "compression_type": Codec.NONE,
            "metrics": metrics,
        }
        return int(self._ask(ApiKey.PUSH_TELEMETRY, body | changed, connection).error_code)


@pytest.fixture
def broker() -> Broker:
    made = Broker()
    made.configure("all", metrics="org.apache.kafka", interval_ms=str(INTERVAL_MS))
    return made


def test_a_subscription_is_returned(broker: Broker) -> None:
    told = broker.subscribe()
    assert told.error_code == 0
    assert told.client_instance_id is not None
    assert told.accepted_compression_types == (4, 3, 1, 2)
    assert (told.push_interval, told.telemetry_max_bytes, told.delta_temporality) == (INTERVAL_MS, 1_048_576, True)
    assert told.requested_metrics == ("org.apache.kafka",)
    assert broker.subscribe().client_instance_id != told.client_instance_id


def test_without_a_subscription_no_metrics_are_requested() -> None:
    told = Broker().subscribe()
    assert (told.error_code, told.requested_metrics, told.push_interval) == (0, (), DEFAULT_INTERVAL_MS)


def test_subscriptions_are_combined(broker: Broker) -> None:
    broker.configure("more", metrics="org.apache.kafka,a.b", interval_ms="20000")
    assert broker.subscribe().requested_metrics == ("a.b", "org.apache.kafka")
    broker.configure("more", metrics="*", interval_ms="500")
    told = broker.subscribe()
    assert (told.requested_metrics, told.push_interval) == (("*",), 500)
    # A subscription cannot raise the push interval above the default interval.ms.
    broker.configure("all", interval_ms="600000")
    broker.configure("more", metrics=None, interval_ms=None)
    assert broker.subscribe().push_interval == DEFAULT_INTERVAL_MS


@pytest.mark.parametrize(
    ("match", "is_asked"),
    [
        ("client_id=orders-.*", True),
        ("client_id=orders", False),
        ("client_software_name=librdkafka,client_software_version=2.*", True),
        ("client_software_name=librdkafka,client_software_version=1.*", False),
        ("client_source_address=10[.]0[.]0[.]1,client_source_port=5000", True),
        ("client_instance_id=x", False),
    ],
)
def test_clients_are_matched(match: str, is_asked: bool) -> None:
    broker = Broker()
    broker.configure("some", metrics="*", match=match)
    assert broker.subscribe().requested_metrics == (("*",) if is_asked else ())


def test_software_may_be_unknown() -> None:
    broker = Broker()
    broker.configure("some", metrics="*", match="client_software_name=unknown")
    broker.connection.software_name = broker.connection.software_version = ""
    assert broker.subscribe().requested_metrics == ("*",)


@pytest.mark.expects_warnings
def test_an_invalid_subscription_of_another_controller_has_no_effect(broker: Broker) -> None:
    broker.configure("theirs", metrics="*", match="client_id=(?!a).*")
    assert broker.subscribe().requested_metrics == ("org.apache.kafka",)


def test_a_client_pushes_once_per_interval(broker: Broker) -> None:
    told = broker.subscribe()
    broker.clock.advance(INTERVAL_MS / 2)
    # The first push may come early.
    assert broker.push(told) == Errors.NONE
    assert broker.connection.stats.pushed == PushedMetrics(
        uuid_to_text(told.client_instance_id), broker.clock.wall_ms(), (ClientMetric("connections", (), 3, False),)
    )
    broker.clock.advance(INTERVAL_MS - 1)
    assert broker.push(told) == Errors.THROTTLING_QUOTA_EXCEEDED
    broker.clock.advance(1)
    assert broker.push(told) == Errors.NONE


def test_a_client_asks_once_per_interval(broker: Broker) -> None:
    told = broker.subscribe()
    broker.clock.advance(INTERVAL_MS - 1)
    again = broker.subscribe(told.client_instance_id)
    assert (again.error_code, again.client_instance_id) == (Errors.THROTTLING_QUOTA_EXCEEDED, None)
    broker.clock.advance(1)
    assert broker.subscribe(told.client_instance_id).subscription_id == told.subscription_id
    assert broker.push(told) == Errors.NONE
    assert broker.subscribe(told.client_instance_id).error_code == Errors.THROTTLING_QUOTA_EXCEEDED


def test_a_changed_subscription_is_fetched_at_once(broker: Broker) -> None:
    told = broker.subscribe()
    assert broker.push(told) == Errors.NONE
    broker.configure("all", metrics="a.b")
    assert broker.push(told) == Errors.UNKNOWN_SUBSCRIPTION_ID
    changed = broker.subscribe(told.client_instance_id)
    assert (changed.error_code, changed.requested_metrics) == (Errors.NONE, ("a.b",))
    assert changed.subscription_id != told.subscription_id
    broker.clock.advance(INTERVAL_MS)
    assert broker.push(changed) == Errors.NONE


def test_another_broker_knows_the_subscription_id(broker: Broker) -> None:
    told = broker.subscribe()
    other = Broker()
    other.configure("all", metrics="org.apache.kafka", interval_ms=str(INTERVAL_MS))
    assert other.push(told) == Errors.NONE


def test_a_terminating_client_pushes_early_and_then_no_more(broker: Broker) -> None:
    told = broker.subscribe()
    assert broker.push(told) == Errors.NONE
    assert broker.push(told, terminating=True) == Errors.NONE
    assert broker.push(told, terminating=True) == Errors.INVALID_REQUEST


@pytest.mark.parametrize("reserved", [None, uuid.UUID(int=1)])
def test_a_push_needs_an_instance_id(broker: Broker, reserved: uuid.UUID | None) -> None:
    assert broker.push(broker.subscribe(), client_instance_id=reserved) == Errors.INVALID_REQUEST


def test_an_unknown_compression_is_rejected(broker: Broker) -> None:
    told = broker.subscribe()
    assert broker.push(told, compression_type=5) == Errors.UNSUPPORTED_COMPRESSION_TYPE
    # The client requests its subscription again to choose another compression type.
    assert broker.subscribe(told.client_instance_id).error_code == Errors.NONE


@pytest.mark.parametrize("codec_id", list(Codec))
def test_metrics_are_decompressed(broker: Broker, codec_id: Codec) -> None:
    assert broker.push(broker.subscribe(), compress(codec_id, PAYLOAD), compression_type=codec_id) == Errors.NONE
    assert broker.connection.stats.pushed is not None and len(broker.connection.stats.pushed.metrics) == 1


def test_large_metrics_are_rejected() -> None:
    broker = Broker(telemetry_max_bytes="1000")
    told = broker.subscribe()
    assert told.telemetry_max_bytes == 1_000
    assert broker.push(told, bytes(1_001)) == Errors.TELEMETRY_TOO_LARGE
    broker.clock.advance(DEFAULT_INTERVAL_MS)
    # As in Kafka, the size limit also applies after decompression, but the error code is different.
    assert broker.push(told, gzip.compress(bytes(1_001)), compression_type=Codec.GZIP) == Errors.INVALID_RECORD


@pytest.mark.parametrize("codec_id", list(Codec))
def test_unreadable_metrics_are_rejected_and_the_last_ones_stay(broker: Broker, codec_id: Codec) -> None:
    told = broker.subscribe()
    assert broker.push(told) == Errors.NONE
    before = broker.connection.stats.pushed
    broker.clock.advance(INTERVAL_MS)
    assert broker.push(told, b"\xffnonsense", compression_type=codec_id) == Errors.INVALID_RECORD
    broker.clock.advance(INTERVAL_MS)
    assert broker.push(told, b"", compression_type=codec_id) == Errors.NONE
    assert broker.connection.stats.pushed == before


def test_a_client_is_forgotten_when_it_disconnects(broker: Broker) -> None:
    told = broker.subscribe()
    assert broker.subscribe(told.client_instance_id).error_code == Errors.THROTTLING_QUOTA_EXCEEDED
    (forget,) = broker.connection.when_closed.values()
    forget()
    assert broker.subscribe(told.client_instance_id, broker.connect(5_001)).error_code == Errors.NONE


def test_a_silent_client_is_forgotten(broker: Broker) -> None:
    told = broker.subscribe()
    broker.push(told, terminating=True)
    broker.clock.advance(59_999)
    assert broker.push(told, terminating=True) == Errors.INVALID_REQUEST
    broker.clock.advance(60_000)
    assert broker.push(told) == Errors.NONE


@pytest.mark.integration
def test_the_number_of_remembered_clients_is_limited(broker: Broker) -> None:
    first, second = broker.subscribe(), broker.subscribe()
    broker.push(first)
    for _ in range(INSTANCES_KEPT_MAX - 1):
        broker.subscribe()
    assert broker.subscribe(second.client_instance_id).error_code == Errors.NONE
    assert broker.push(first, terminating=True) == Errors.NONE
