"""Looks up topics, partitions and brokers, and explains why a lookup failed."""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import partial

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, did_you_mean, refusal
from kafkalab.cli.tools.frame.java import hash_order, parse_int, string_hash
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.metadata import BrokerMetadata, PartitionMetadata
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey


def partition_order(partitions: Iterable[TopicPartition]) -> list[TopicPartition]:
    """Order partitions by ``TopicPartition.hashCode``, to match the unsorted output of Kafka's tools."""
    return hash_order(partitions, lambda partition: 31 * (31 + partition.partition) + string_hash(partition.topic))


def commas(items: Iterable[object], separator: str = ",") -> str:
    """Join items into a string."""
    return separator.join(map(str, items))


def brokers_in_service(client: KafkaClient) -> Mapping[int, BrokerMetadata]:
    """The brokers that are registered and not fenced."""
    return client.retry(lambda: client.metadata(())).brokers


def in_service_hint(brokers: Iterable[int]) -> str:
    """Build the hint that is shown when a broker id does not match any online broker."""
    return f"Online brokers: {commas(sorted(brokers), ', ')}. Stopped and fenced brokers are not included."


def partitions_in_topics(client: KafkaClient, topics: Collection[str] | None) -> dict[TopicPartition, PartitionMetadata]:
    """The partitions of the given topics, or of all topics. Unknown topics are skipped."""
    listed = client.retry(lambda: client.metadata(topics)).topics
    # The response may contain more topics than the caller asked for. With very old brokers, the client always requests all topics, because
    # requesting a topic by name would auto-create it.
    found = [listed[name] for name in (listed if topics is None else topics) if name in listed]
    return {TopicPartition(topic.name, partition.partition): partition for topic in found for partition in topic.partitions}


def require_topics(client: KafkaClient, topics: Collection[str], unknown: str = "") -> dict[TopicPartition, PartitionMetadata]:
    """Return the partitions of the given topics, and fail if a topic does not exist. ``unknown`` is the error message, with ``{}`` as the
    placeholder for the topic name.
    """
    partitions = partitions_in_topics(client, topics)
    for name in sorted(set(topics) - {partition.topic for partition in partitions}):
        try:
            topic = client.retry(partial(client.topic, name), final=[Errors.UNKNOWN_TOPIC_OR_PARTITION])
        except BrokerError as e:
            if e.error is Errors.UNKNOWN_TOPIC_OR_PARTITION:
                raise refusal(e.error, unknown.format(name), hint=partition_hint(client, TopicPartition(name, 0))) from e
            raise refusal(e.error) from e
        partitions |= {TopicPartition(name, partition.partition): partition for partition in topic.partitions}
    return partitions


def partition_hint(client: KafkaClient, partition: TopicPartition) -> str | None:
    """Explain why a partition is unavailable, if the metadata shows the cause."""
    with suppress(ClientError):
        try:
            partitions = client.topic(partition.topic).partitions
        except BrokerError as e:
            if e.error is not Errors.UNKNOWN_TOPIC_OR_PARTITION:
                raise
            return f"There is no topic '{partition.topic}'. {did_you_mean(partition.topic, client.metadata().topics) or ''}".rstrip()
        if not 0 <= partition.partition < len(partitions):
            return f"The partitions of {partition.topic} are numbered from 0 to {len(partitions) - 1}."
        if (state := partitions[partition.partition]).leader < 0:
            return f"{partition} has no leader. Its replicas are on these brokers: {commas(state.replicas, ', ')}."
    return None


def require_version(call: ToolCall, api_key: ApiKey, version: int, feature: str) -> None:
    """Reject an option if the broker's API version is too old to support it. The broker would otherwise silently ignore the option."""
    if (call.client.retry(lambda: call.client.version(None, api_key)) or 0) < version:
        message = f"The broker is too old for {feature}, which needs version {version} of {API_SPECS[api_key].name}."
        raise refusal(Errors.UNSUPPORTED_VERSION, message)


def error_data(error: ToolError | None) -> dict[str, str | None]:
    """Build the error fields of a ``--json`` result. The fields are present even if the operation succeeded."""
    return {"error": None} if error is None else {"error": error.error.name if error.error else "FAILED", "message": error.message}


def lenient_status(call: ToolCall, failures: object) -> int:
    """Return the exit status for an operation. Used where Kafka's tool exits with status 0 even if the operation fails.

    For compatibility with Kafka, the status is normally 0. With ``--json``, a failure results in status 1. Scripts written for Kafka are
    unaffected, because Kafka's tools have no ``--json`` option.
    """
    return int(call.is_json and bool(failures))


def known(number: int) -> int | None:
    """Return the value of a numeric response field, or None if it is -1, which means "not set"."""
    return number if number >= 0 else None


def broker_ids(call: ToolCall) -> list[int]:
    """Parse the broker ids given in ``--broker-list``."""
    try:
        return [parse_int(broker.strip()) for broker in call.text("broker-list", "").split(",") if broker]
    except ToolError as e:
        raise ToolError(e.message, hint="--broker-list takes the ids of brokers, such as 1,2,3.") from e
