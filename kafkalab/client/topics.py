"""Creating, describing and deleting topics, adding partitions, and deleting records."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import has_own_values
from kafkalab.client.errors import NO_SUCH_TOPIC, BrokerError, ClientError, check
from kafkalab.client.metadata import by_topic
from kafkalab.client.offsets import log_ranges
from kafkalab.client.partition_requests import Outcomes, ask_leaders, checked
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        CreatePartitionsRequest,
        CreateTopicsRequest,
        DeleteRecordsResponse,
        DeleteTopicsRequest,
        DescribeTopicPartitionsRequest,
        DescribeTopicPartitionsResponse,
    )


PAGE_PARTITIONS: Final = 2000
"""The number of partitions per DescribeTopicPartitions page. This matches the default in Kafka's clients, and the broker's default for
max.request.partition.size.limit.
"""


def described_topics(
    ask: Callable[[Api, Any], DescribeTopicPartitionsResponse], names: Iterable[str], page_partitions: int = PAGE_PARTITIONS
) -> Iterator[DescribeTopicPartitionsResponse.Topic]:
    """Yield the topics from all DescribeTopicPartitions pages. A topic whose partitions span several pages is yielded once per page."""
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
            raise ClientError(translatable("The broker returned the same DescribeTopicPartitions page twice."))
        seen.add((name, index))
        left, cursor = [topic_name for topic_name in left if topic_name >= name], {"topic_name": name, "partition_index": index}


def creation_request(
    client: KafkaClient,
    name: str,
    partitions: int,
    replication_factor: int,
    configs: Mapping[str, str],
    assignment: Sequence[Sequence[int]] = (),
) -> CreateTopicsRequest.Body:
    """Build a CreateTopics request. If the partition count or replication factor is -1, the broker derives it from ``assignment`` or uses
    its default.
    """
    topic: CreateTopicsRequest.Topic.Body = {
        "name": name,
        "num_partitions": partitions,
        "replication_factor": replication_factor,
        "assignments": [{"partition_index": index, "broker_ids": brokers} for index, brokers in enumerate(assignment)],
        "configs": [{"name": key, "value": value} for key, value in configs.items()],
    }
    return {"topics": [topic], "timeout": client.broker_timeout_ms}


def create_topic(
    client: KafkaClient,
    name: str,
    partitions: int,
    replication_factor: int,
    configs: Mapping[str, str],
    assignment: Sequence[Sequence[int]] = (),
) -> None:
    """Create a topic. If the response is lost, the call still succeeds as long as the topic exists with the requested settings."""
    body = creation_request(client, name, partitions, replication_factor, configs, assignment)

    def is_as_wanted() -> bool:
        found = client.topic(name, fresh=True).partitions
        has_replicas = replication_factor == -1 or {len(state.replicas) for state in found} == {replication_factor}
        return partitions in (-1, len(found)) and has_replicas and has_own_values(client, name, configs)

    client.retry_change(
        lambda: checked(client.send(client.controller(), ApiKey.CREATE_TOPICS, body).topics[0]),
        lambda error: error is Errors.TOPIC_ALREADY_EXISTS and retry_on_new(client, is_as_wanted),
    )


def retry_on_new[T](client: KafkaClient, attempt: Callable[[], T]) -> T:
    """Retry an operation on newly created partitions. Unknown partition errors are retried too, because broker metadata may lag."""

    def once() -> T:
        try:
            return attempt()
        except BrokerError as e:
            raise BrokerError(Errors.LEADER_NOT_AVAILABLE if e.error is Errors.UNKNOWN_TOPIC_OR_PARTITION else e.error, e.message) from e

    return client.retry(once)


def write_first(client: KafkaClient, topic: str, batch: bytes, partition: int = 0) -> None:
    """Write a batch with acks=all to a topic that may have just been created. Retries may duplicate the batch."""
    body = produce_body(topic, {partition: batch}, client.broker_timeout_ms)

    def attempt() -> None:
        checked(client.send(client.leader(TopicPartition(topic, partition)), ApiKey.PRODUCE, body).responses[0].partition_responses[0])

    retry_on_new(client, attempt)


def deletion_request(client: KafkaClient, names: Sequence[str]) -> DeleteTopicsRequest.Body:
    """Build a DeleteTopics request that is valid in all API versions."""
    return {"topics": [{"name": name} for name in names], "topic_names": names, "timeout": client.broker_timeout_ms}


def delete_topic(client: KafkaClient, name: str) -> None:
    """Delete a topic by name."""

    def attempt() -> None:
        result = client.send(client.controller(), ApiKey.DELETE_TOPICS, deletion_request(client, [name])).responses[0]
        # Replace Kafka's error message, which misleadingly says that the server does not host the partition.
        check(
            result.error_code,
            translatable("Topic {topic!r} does not exist.").format(topic=name)
            if result.error_code in NO_SUCH_TOPIC
            else result.error_message,
        )

    client.retry_change(attempt, lambda error: error in NO_SUCH_TOPIC, final=NO_SUCH_TOPIC)


def add_partitions(client: KafkaClient, topic: str, total: int) -> None:
    """Increase a topic's partition count, and wait until the leaders of the new partitions respond."""
    before = len(client.retry(lambda: client.topic(topic, fresh=True)).partitions)
    if total <= before:
        singular = translatable("{topic} already has 1 partition. The partition count can only be increased.")
        text = (
            singular if before == 1 else translatable("{topic} already has {count} partitions. The partition count can only be increased.")
        )
        raise ClientError(text.format(topic=topic, count=before))
    body: CreatePartitionsRequest.Body = {
        "topics": [{"name": topic, "count": total, "assignments": None}],
        "timeout": client.broker_timeout_ms,
    }
    client.retry_change(
        lambda: checked(client.send(client.controller(), ApiKey.CREATE_PARTITIONS, body).results[0]),
        lambda error: error is Errors.INVALID_PARTITIONS,
    )
    retry_on_new(client, lambda: log_ranges(client, [TopicPartition(topic, number) for number in range(before, total)]))


def delete_records(client: KafkaClient, before: Mapping[TopicPartition, int]) -> None:
    """Advance the log start offsets. Nothing is deleted if any offset is out of range."""
    for partition, offsets in log_ranges(client, before).items():
        if not 0 <= before[partition] <= offsets.stop:
            text = translatable("The offset for {partition} must be between 0 and the high watermark ({end}).")
            raise ClientError(text.format(partition=partition, end=offsets.stop))

    for partition, failure in delete_records_in_each(client, before).failures.items():
        if not isinstance(failure, BrokerError):
            raise failure
        if failure.error is Errors.POLICY_VIOLATION:
            text = translatable("Records can only be deleted from {topic} if its cleanup.policy includes delete.")
            raise ClientError(text.format(topic=partition.topic))
        raise BrokerError(failure.error, str(partition))


def delete_records_in_each(client: KafkaClient, before: Mapping[TopicPartition, int]) -> Outcomes:
    """Advance the log start offsets, and return a separate result for each partition. An offset of -1 means the high watermark."""

    def ask(leader: int, led: Iterable[TopicPartition]) -> Sequence[DeleteRecordsResponse.Topic]:
        topics = by_topic((partition, {"partition_index": partition.partition, "offset": before[partition]}) for partition in led)
        return client.send(leader, ApiKey.DELETE_RECORDS, {"topics": topics, "timeout": client.broker_timeout_ms}).topics

    return ask_leaders(client, before, ask)
