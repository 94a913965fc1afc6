"""Tests for Metadata: lookup by topic id, automatic topic creation and response caching."""

import uuid
from functools import partial
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker import partition_lists
from kafkalab.engine.broker.apis import metadata
from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.broker.response_errors import find_errors
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.metadata_records import (
    BrokerEndpoint,
    FenceBrokerRecord,
    NoOpRecord,
    PartitionRecord,
    RegisterBrokerRecord,
    TopicRecord,
)
from tests.unit.engine.broker import asking

TOPIC_ID = uuid.UUID(int=9)
SERVICES: Any = SimpleNamespace(
    node_id=1,
    cluster_id="c",
    config=BrokerConfig({"auto.create.topics.enable": "false"}),
    image=MetadataImage(),
    rng=Random(1),
    zookeeper=None,
)
SERVICES.controller_for_clients = partial(BrokerServices.controller_for_clients, SERVICES)


def ask(version: int, *topics: dict[str, Any]) -> Any:
    context: Any = SimpleNamespace(access=None, version=version, connection=ConnectionInfo(1, "PLAINTEXT", "127.0.0.1", 5_000))
    request = codec.decode_request(ApiKey.METADATA, version, codec.encode_request_body(ApiKey.METADATA, version, {"topics": topics}))
    try:
        answer = metadata.handle(SERVICES, context, request)
    except ApiError as e:
        answer = metadata.error_response(request, e.error, e.message, version)
    return codec.decode_response(ApiKey.METADATA, version, codec.encode_response_body(ApiKey.METADATA, version, answer))


@pytest.mark.parametrize("version", [10, 11])
def test_topic_ids_and_null_names_are_rejected_before_version_12(version: int) -> None:
    known = {"name": "orders", "topic_id": None}
    for wrong in ({"name": None, "topic_id": TOPIC_ID}, {"name": "orders", "topic_id": TOPIC_ID}, {"name": None, "topic_id": None}):
        told = [(topic.error_code, topic.name, topic.topic_id) for topic in ask(version, known, wrong).topics]
        assert told == [(Errors.INVALID_REQUEST, topic_entry["name"] or "", topic_entry["topic_id"]) for topic_entry in (known, wrong)]


@pytest.mark.parametrize("version", [12, 13])
def test_later_versions_accept_topic_ids(version: int) -> None:
    (topic,) = ask(version, {"name": None, "topic_id": TOPIC_ID}).topics
    assert (topic.error_code, topic.name, topic.topic_id) == (Errors.UNKNOWN_TOPIC_ID, None, TOPIC_ID)


def test_missing_topics_are_created_including_the_offsets_topic() -> None:
    created: list[str] = []
    services = SimpleNamespace(**{**vars(SERVICES), "config": BrokerConfig(), "topic_creation": SimpleNamespace(create=created.extend)})
    body = {"topics": [{"name": "orders"}, {"name": "__consumer_offsets"}, {"name": "a b"}], "allow_auto_topic_creation": True}
    answer = asking.ask(services, ApiKey.METADATA, 9, body)
    assert created == ["orders", "__consumer_offsets"]
    assert [(topic.error_code, topic.is_internal) for topic in answer.topics] == [
        (Errors.UNKNOWN_TOPIC_OR_PARTITION, False),
        (Errors.UNKNOWN_TOPIC_OR_PARTITION, True),
        (Errors.INVALID_TOPIC_EXCEPTION, False),
    ]


def image_with_topic(partitions: int) -> MetadataImage:
    image = MetadataImage()
    points = (BrokerEndpoint(name="PLAINTEXT", host="h", port=1, security_protocol=0),)
    image.replay(RegisterBrokerRecord(broker_id=1, incarnation_id=TOPIC_ID, broker_epoch=5, end_points=points, fenced=False))
    image.replay(TopicRecord(name="orders", topic_id=TOPIC_ID))
    for index in range(partitions):
        image.replay(PartitionRecord(partition_id=index, topic_id=TOPIC_ID, replicas=(1,), isr=(1,), leader=1))
    return image


def serving(partitions: int) -> Any:
    return SimpleNamespace(**{**vars(SERVICES), "image": image_with_topic(partitions), "partition_lists": partition_lists.PartitionLists()})


def all_topics(services: Any, version: int = 12, listener: str = "PLAINTEXT", access: Any = None) -> Any:
    context: Any = SimpleNamespace(access=access, version=version, connection=ConnectionInfo(1, listener, "127.0.0.1", 5_000))
    request: Any = SimpleNamespace(topics=None, include_topic_authorized_operations=False)
    return metadata.handle(services, context, request)


def leaders(services: Any, version: int = 12, listener: str = "PLAINTEXT") -> list[tuple[int, int]]:
    """Return each partition's leader and error code, as decoded by a client."""
    body = all_topics(services, version, listener)
    (topic,) = codec.decode_response(ApiKey.METADATA, version, codec.encode_response_body(ApiKey.METADATA, version, body)).topics
    errors = [(error.name, error.partition, error.code) for error in find_errors(ApiKey.METADATA, version, body)]
    assert errors == [("orders", partition.partition_index, partition.error_code) for partition in topic.partitions if partition.error_code]
    return [(partition.leader_id, partition.error_code) for partition in topic.partitions]


def is_reused(services: Any, version: int = 12) -> bool:
    first = all_topics(services, version)["topics"][0]["partitions"]
    services.image.replay(NoOpRecord())
    return all_topics(services, version)["topics"][0]["partitions"] is first


def test_partitions_are_reused_until_a_record_or_a_snapshot_changes_the_image() -> None:
    services = serving(2)
    assert is_reused(services)
    assert leaders(services) == leaders(services) == [(1, Errors.NONE)] * 2
    services.image.replay(FenceBrokerRecord(id=1, epoch=5))
    assert leaders(services) == leaders(services) == [(-1, Errors.LEADER_NOT_AVAILABLE)] * 2
    list(services.image.replace_with(image_with_topic(3), MetadataDelta()))
    assert leaders(services) == [(1, Errors.NONE)] * 3


def test_each_listener_version_and_client_gets_its_own_response() -> None:
    services = serving(1)
    for version in [*range(14)] * 2:
        assert leaders(services, version) == [(1, Errors.NONE)]
        assert leaders(services, version, "OTHER") == [(-1, Errors.LISTENER_NOT_FOUND if version >= 6 else Errors.LEADER_NOT_AVAILABLE)]
    assert all_topics(services, access=SimpleNamespace(sees_topic=lambda name: False))["topics"] == []


def test_the_number_of_kept_partitions_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(partition_lists, "KEPT_PARTITIONS_MAX", 5)
    services = serving(2)
    assert [is_reused(services, version) for version in (10, 11, 12)] == [True, True, False]
    assert leaders(services) == [(1, Errors.NONE)] * 2
