"""Describing the partitions of topics, adding more, and deleting their records."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.errors import BrokerError, ClientError, check
from kafkalab.engine.client.metadata import by_topic
from kafkalab.engine.client.offsets import log_ranges
from kafkalab.engine.client.partition_requests import Outcomes, ask_leaders
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        CreatePartitionsRequest,
        DeleteRecordsResponse,
        DescribeTopicPartitionsRequest,
        DescribeTopicPartitionsResponse,
    )

PAGE_PARTITIONS: Final = 2000
"""Kafka's default, for clients and for a broker's max.request.partition.size.limit."""


def described_topics(
    ask: Callable[[Api, Any], DescribeTopicPartitionsResponse], names: Iterable[str], page_partitions: int = PAGE_PARTITIONS
) -> Iterator[DescribeTopicPartitionsResponse.Topic]:
    """The topics in all pages of DescribeTopicPartitions. A topic comes once for each page that has some of its partitions."""
    left = sorted(names)
    cursor: DescribeTopicPartitionsRequest.Cursor.Body | None = None
    seen: set[tuple[str, int]] = set()
    while left:
        body: DescribeTopicPartitionsRequest.Body = {
            "topics": [{"name": name} for name in left],
            "response_partition_limit": max(1, page_partitions),
            "cursor": cursor,
        }
        response = ask(ApiKey.DESCRIBE_TOPIC_PARTITIONS, body)
        yield from response.topics
        if response.next_cursor is None:
            return
        name, index = response.next_cursor.topic_name, response.next_cursor.partition_index
        if (name, index) in seen:
            raise ClientError(translatable("The broker repeats a page of DescribeTopicPartitions."))
        seen.add((name, index))
        left, cursor = [one for one in left if one >= name], {"topic_name": name, "partition_index": index}


def add_partitions(client: KafkaClient, topic: str, total: int) -> None:
    """Raise the number of a topic's partitions, and wait until the new ones have leaders that respond."""
    before = len(client.retry(lambda: client.topic(topic, fresh=True)).partitions)
    if total <= before:
        raise ClientError(translatable("{topic} has {count} partitions, and Kafka can only add more.").format(topic=topic, count=before))
    body: CreatePartitionsRequest.Body = {
        "topics": [{"name": topic, "count": total, "assignments": None}],
        "timeout": client.broker_timeout_ms,
    }
    is_repeated = False

    def attempt() -> None:
        nonlocal is_repeated
        may_be_done, is_repeated = is_repeated, True
        result = client.send(client.controller(), ApiKey.CREATE_PARTITIONS, body).results[0]
        if not (may_be_done and result.error_code == Errors.INVALID_PARTITIONS):
            check(result.error_code, result.error_message)

    def await_leaders() -> None:
        try:
            log_ranges(client, [TopicPartition(topic, number) for number in range(before, total)])
        except BrokerError as e:
            # The partitions exist, however long a broker takes to learn of them.
            check(Errors.LEADER_NOT_AVAILABLE if e.error is Errors.UNKNOWN_TOPIC_OR_PARTITION else e.error, e.message)

    client.retry(attempt)
    client.retry(await_leaders)


def delete_records(client: KafkaClient, before: Mapping[TopicPartition, int]) -> None:
    """Move the log starts of partitions to these offsets. Nothing is deleted if one of them is outside its log."""
    for partition, offsets in log_ranges(client, before).items():
        if not 0 <= before[partition] <= offsets.stop:
            text = translatable("The offset for {partition} must be from 0 to {end}, its high watermark.")
            raise ClientError(text.format(partition=partition, end=offsets.stop))

    for partition, failure in delete_records_in_each(client, before).failures.items():
        if not isinstance(failure, BrokerError):
            raise failure
        if failure.error is Errors.POLICY_VIOLATION:
            text = translatable("Records of {topic} can only be deleted while its cleanup.policy includes delete.")
            raise ClientError(text.format(topic=partition.topic))
        raise BrokerError(failure.error, str(partition))


def delete_records_in_each(client: KafkaClient, before: Mapping[TopicPartition, int]) -> Outcomes:
    """Move the log starts of those partitions whose leaders agree; -1 stands for the high watermark."""

    def ask(leader: int, led: Iterable[TopicPartition]) -> Sequence[DeleteRecordsResponse.Topic]:
        topics = by_topic((one, {"partition_index": one.partition, "offset": before[one]}) for one in led)
        return client.send(leader, ApiKey.DELETE_RECORDS, {"topics": topics, "timeout": client.broker_timeout_ms}).topics

    return ask_leaders(client, before, ask)
