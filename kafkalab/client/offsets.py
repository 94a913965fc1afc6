"""Looks up the earliest and latest offsets of partitions, and offsets by timestamp (ListOffsets)."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, ClientError, ConnectionFailed
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import Ask, Outcomes, ask_leaders, by_partition
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ListOffsetsRequest, ListOffsetsResponse

LATEST: Final = -1
EARLIEST: Final = -2
MAX_TIMESTAMP: Final = -3
"""Requests the offset of the record with the highest timestamp (KIP-734)."""
MAX_TIMESTAMP_FROM: Final = 7
"""The first ListOffsets version that supports MAX_TIMESTAMP (Kafka 3.0)."""


class ListedOffset(NamedTuple):
    """The result of an offset lookup.

    Both fields are -1 if there is no record at or after the timestamp. ``timestamp_ms`` is also -1 when looking up the earliest or latest
    offset.
    """

    offset: int
    timestamp_ms: int


def list_offsets(
    client: KafkaClient,
    timestamps: Mapping[TopicPartition, int],
    *,
    read_committed: bool = False,
    partial: bool = False,
    on_error: Callable[[TopicPartition, Errors], None] = lambda _partition, _error: None,
) -> dict[TopicPartition, ListedOffset]:
    """Look up the first offset at or after a timestamp in each partition.

    :param timestamps: the timestamp for each partition, in milliseconds, or a special value from this module such as ``MAX_TIMESTAMP``.
    :param partial: if True, make a single attempt and omit failed partitions instead of retrying until all partitions succeed.
    :param on_error: called for each error that a leader returns.
    """
    found: dict[TopicPartition, ListedOffset] = {}
    ask = _list_offsets_sender(client, timestamps, read_committed)

    def attempt() -> dict[TopicPartition, ListedOffset]:
        failure: ClientError | None = None
        for leader, led in client.by_leader([partition for partition in timestamps if partition not in found], partial=partial).items():
            try:
                topics = ask(leader, led)
            except ConnectionFailed as e:
                failure = e
                continue
            for partition, result in by_partition(topics).items():
                if result.error_code:
                    on_error(partition, Errors.of(result.error_code))
                    failure = BrokerError(Errors.of(result.error_code), str(partition))
                else:
                    found[partition] = ListedOffset(result.offset, result.timestamp)
        if failure is not None and not partial:
            raise failure
        if len(found) < len(timestamps):
            client.forget_routes()
        return found

    return attempt() if partial else client.retry(attempt)


def list_each_offset(client: KafkaClient, timestamps: Mapping[TopicPartition, int], final: Collection[Errors] = ()) -> Outcomes:
    """Like :func:`list_offsets`, but each partition succeeds or fails independently."""
    return ask_leaders(client, timestamps, _list_offsets_sender(client, timestamps, read_committed=False), final)


def _list_offsets_sender(client: KafkaClient, timestamps: Mapping[TopicPartition, int], read_committed: bool) -> Ask:
    options: ListOffsetsRequest.Body = {"replica_id": -1, "isolation_level": int(read_committed), "timeout": client.broker_timeout_ms}

    def ask(leader: int, led: Iterable[TopicPartition]) -> Sequence[ListOffsetsResponse.Topic]:
        topics = by_topic((partition, {"partition_index": partition.partition, "timestamp": timestamps[partition]}) for partition in led)
        return client.send(leader, ApiKey.LIST_OFFSETS, options | {"topics": topics}).topics

    return ask


def partitions_of(client: KafkaClient, topic: str) -> list[TopicPartition]:
    """Return a topic's current partitions."""
    return [TopicPartition(topic, state.partition) for state in client.retry(lambda: client.topic(topic, fresh=True)).partitions]


def log_ranges(client: KafkaClient, partitions: Iterable[TopicPartition]) -> dict[TopicPartition, range]:
    """Return each partition's offset range, from the log start offset to the high watermark."""
    starts = list_offsets(client, dict.fromkeys(partitions, EARLIEST))
    ends = list_offsets(client, dict.fromkeys(starts, LATEST))
    return {partition: range(starts[partition].offset, ends[partition].offset) for partition in sorted(starts)}
