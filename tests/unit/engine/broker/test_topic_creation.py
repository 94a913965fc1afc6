"""Tests for automatic topic creation and its error reporting."""

import logging
from collections.abc import Callable, Mapping
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker.topic_creation import FAILURES_KEPT_MAX, TopicCreation
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS, OFFSETS_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import TopicCreationFailed
from tests.support.fakes.logged_events import LoggingSink
from tests.support.fakes.manual_clock import ManualClock

TOO_FEW = (Errors.INVALID_REPLICATION_FACTOR, "Unable to replicate the partition 3 time(s).")


class Controller:
    """Holds requests until the test responds to them."""

    def __init__(self) -> None:
        self.asked: list[tuple[list[Mapping[str, Any]], Callable[[Any | None], None]]] = []

    def send(self, api_key: ApiKey, body: Mapping[str, Any], on_response: Callable[[Any | None], None], *, timeout_ms: float) -> None:
        assert api_key is ApiKey.CREATE_TOPICS
        self.asked.append((body["topics"], on_response))

    def answer(self, error: Errors = Errors.NONE, message: str | None = None) -> None:
        topics, respond = self.asked.pop(0)
        rows = [SimpleNamespace(name=topic["name"], error_code=int(error), error_message=message) for topic in topics]
        respond(SimpleNamespace(topics=rows))


class Broker:
    def __init__(self, **config: str) -> None:
        self.controller = Controller()
        self.sink = LoggingSink()
        self.image = SimpleNamespace(brokers={1: object()})
        self.creation = TopicCreation(
            self.controller,  # type: ignore[arg-type]
            BrokerConfig({key.replace("_", "."): value for key, value in config.items()}),
            self.image,  # type: ignore[arg-type]
            node_id=1,
            clock=ManualClock(),
            sink=self.sink,
        )

    def fail(self, name: str, error: Errors = Errors.INVALID_REPLICATION_FACTOR, message: str | None = "why") -> None:
        self.creation.create([name])
        self.controller.answer(error, message)

    @property
    def told(self) -> list[tuple[str, str]]:
        return [(event.topic, event.cause) for event in self.sink.of(TopicCreationFailed)]


def test_each_topic_has_at_most_one_pending_request() -> None:
    broker = Broker(num_partitions="4")
    broker.creation.create(["orders", "bills", "orders"])
    broker.creation.create(["bills", "more"])
    # The replication factor is not set on this broker, so the controller's default applies.
    assert broker.controller.asked[0][0] == [{"name": name, "num_partitions": 4, "replication_factor": -1} for name in ("orders", "bills")]
    assert [topic["name"] for topic in broker.controller.asked[1][0]] == ["more"]
    broker.controller.answer()
    broker.creation.create(["orders"])
    assert len(broker.controller.asked) == 2


def test_the_topics_of_coordinators_get_settings_of_their_own() -> None:
    broker = Broker(
        offsets_topic_replication_factor="2",
        offsets_topic_num_partitions="5",
        default_replication_factor="1",
        transaction_state_log_num_partitions="6",
        transaction_state_log_min_isr="1",
    )
    broker.creation.create(sorted(INTERNAL_TOPICS))
    ((topics, _),) = broker.controller.asked
    assert [(topic["name"], topic["num_partitions"], topic["replication_factor"]) for topic in topics] == [
        (OFFSETS_TOPIC, 5, 2),
        ("__share_group_state", 50, 3),
        (TRANSACTIONS_TOPIC, 6, 3),
    ]
    assert [{config["name"]: config["value"] for config in topic["configs"]} for topic in topics] == [
        {"cleanup.policy": "compact", "compression.type": "producer", "segment.bytes": "104857600"},
        {
            "cleanup.policy": "delete",
            "compression.type": "producer",
            "min.insync.replicas": "2",
            "retention.ms": "-1",
            "segment.bytes": "104857600",
        },
        {
            "cleanup.policy": "compact",
            "compression.type": "uncompressed",
            "min.insync.replicas": "1",
            "segment.bytes": "104857600",
            "unclean.leader.election.enable": "false",
        },
    ]


@pytest.mark.expects_warnings
def test_a_failure_is_reported_once_with_its_cause(caplog: pytest.LogCaptureFixture) -> None:
    broker = Broker(default_replication_factor="3", offsets_topic_replication_factor="2")
    for _ in range(3):
        broker.fail("orders", *TOO_FEW)
        broker.fail(OFFSETS_TOPIC, *TOO_FEW)
    assert broker.told == [
        ("orders", "default.replication.factor is 3, but the cluster has only 1 broker"),
        (OFFSETS_TOPIC, "offsets.topic.replication.factor is 2, but the cluster has only 1 broker"),
    ]
    assert [record.getMessage() for record in caplog.records if record.levelno == logging.WARNING] == [
        f"[TopicCreationFailed node=1] topic {topic} was requested by a client but cannot be created: INVALID_REPLICATION_FACTOR; {cause}"
        for topic, cause in broker.told
    ]


@pytest.mark.expects_warnings
def test_new_and_recurring_causes_are_reported(caplog: pytest.LogCaptureFixture) -> None:
    broker = Broker(default_replication_factor="3")
    broker.fail("orders", *TOO_FEW)
    broker.image.brokers[2] = object()
    broker.fail("orders", *TOO_FEW)
    broker.image.brokers[3] = object()
    broker.fail("orders", Errors.NONE)
    del broker.image.brokers[3]
    broker.fail("orders", *TOO_FEW)
    broker.fail("a.b", Errors.INVALID_TOPIC_EXCEPTION, "Topic 'a.b' collides with existing topic: a_b")
    broker.fail("a.c", Errors.POLICY_VIOLATION, None)
    assert [cause.removeprefix("default.replication.factor is 3, but ") for _, cause in broker.told] == [
        "the cluster has only 1 broker",
        "the cluster has only 2 brokers",
        "the cluster has only 2 brokers",
        "Topic 'a.b' collides with existing topic: a_b",
        "POLICY_VIOLATION",
    ]
    assert sum(record.levelno == logging.WARNING for record in caplog.records) == 5


@pytest.mark.expects_warnings
def test_a_common_cause_of_many_failures_is_one_warning(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    broker = Broker(default_replication_factor="3")
    for number in range(FAILURES_KEPT_MAX + 10):
        broker.fail(f"topic-{number}", *TOO_FEW)
    levels = [record.levelno for record in caplog.records]
    assert (levels[0], set(levels[1:])) == (logging.WARNING, {logging.INFO})
    assert len(broker.creation._failures) == FAILURES_KEPT_MAX


def test_existing_topics_are_not_reported() -> None:
    broker = Broker()
    broker.fail("orders", Errors.TOPIC_ALREADY_EXISTS, "Topic 'orders' already exists.")
    broker.creation.create(["orders"])
    broker.controller.asked.pop()[1](None)
    assert not broker.told
    broker.creation.create(["orders"])
    assert len(broker.controller.asked) == 1, "it may be asked for again"
