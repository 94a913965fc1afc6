"""Tests that DescribeTopicPartitions returns the same pages as Apache Kafka 4.3.1."""

import uuid
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.image import MetadataImage, PartitionRegistration, TopicImage
from kafkalab.engine.protocol.apis import ApiKey
from tests.unit.engine.broker.asking import ask

TOPICS = ("a", "b", "c")


@pytest.fixture
def services() -> Any:
    """A broker with three topics of two partitions each."""
    image = MetadataImage()
    for number, name in enumerate(TOPICS):
        topic = TopicImage(name=name, topic_id=uuid.UUID(int=number + 1), created_offset=0)
        for index in range(2):
            topic.partitions[index] = PartitionRegistration(replicas=(1,), isr=(1,), leader=1, leader_epoch=0, partition_epoch=0)
        image.topics_by_name[name] = topic
    return SimpleNamespace(image=image, config=BrokerConfig())


def describe(services: Any, topics: tuple[str, ...], limit: int, cursor: tuple[str, int] | None = None) -> Any:
    body = {
        "topics": [{"name": name} for name in topics],
        "response_partition_limit": limit,
        "cursor": None if cursor is None else {"topic_name": cursor[0], "partition_index": cursor[1]},
    }
    return ask(services, ApiKey.DESCRIBE_TOPIC_PARTITIONS, 0, body)


def page(answer: Any) -> tuple[list[tuple[str, int]], tuple[str, int] | None]:
    told = [(topic.name, partition.partition_index) for topic in answer.topics for partition in topic.partitions]
    following = answer.next_cursor
    return told, None if following is None else (following.topic_name, following.partition_index)


@pytest.mark.parametrize("limit", [-5, 0, 1])
def test_a_page_has_at_least_one_partition(services: Any, limit: int) -> None:
    assert page(describe(services, (), limit)) == ([("a", 0)], ("a", 1))


def test_the_cursor_leads_through_all_pages(services: Any) -> None:
    assert page(describe(services, (), 3, ("a", 1))) == ([("a", 1), ("b", 0), ("b", 1)], ("c", 0))
    assert page(describe(services, (), 3, ("c", 0))) == ([("c", 0), ("c", 1)], None)
    # A topic may have been deleted between two pages.
    assert page(describe(services, (), 3, ("bb", 1))) == ([("c", 0), ("c", 1)], None)


def test_the_cursor_must_be_a_requested_topic(services: Any) -> None:
    assert page(describe(services, ("c", "a"), 1, ("c", 1))) == ([("c", 1)], None)
    for cursor in (("b", 0), ("a", -1)):
        refused = describe(services, ("c", "a"), 1, cursor)
        assert [(topic.name, topic.error_code) for topic in refused.topics] == [(name, Errors.INVALID_REQUEST) for name in ("c", "a")]
