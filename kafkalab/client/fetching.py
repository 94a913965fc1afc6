"""Sends the Fetch requests of all of KafkaLab's readers, and decides what an empty response proves."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import topic_values
from kafkalab.client.errors import Unsupported, check
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import by_partition
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchRequest, FetchResponse

MAX_WAIT_MS: Final = 3_000
"""How long a broker may take to read from tiered storage. Before Kafka 3.8, it interrupts a slower read, which can break the partition for
other consumers too (KAFKA-15931). Other reads do not wait, because ``min_bytes`` is 0.
"""
PROBE_BYTES: Final = 16 << 10
_POLICY: Final = "cleanup.policy"
_TIERING: Final = ("remote.storage.enable", "confluent.tier.enable", "redpanda.remote.read")


class FetchPosition(NamedTuple):
    """What to fetch from one partition."""

    offset: int
    size_bytes: int


def send_fetch(
    client: KafkaClient, leader: int, positions: Mapping[TopicPartition, FetchPosition], size_bytes: int, *, read_committed: bool
) -> dict[TopicPartition, FetchResponse.Partition]:
    """Send one Fetch request. The result is empty if a quota throttles the client.

    A partition without records and without an error may still have records. A broker responds in that way if a read from tiered storage is
    late, and before Kafka 4.2, it reads only one partition of a request from there.
    """
    entries = (
        (key, {"partition": key.partition, "fetch_offset": position.offset, "partition_max_bytes": position.size_bytes})
        for key, position in positions.items()
    )
    body: FetchRequest.Body = {
        "topics": by_topic(entries, "topic"),
        "replica_id": -1,
        "max_wait": MAX_WAIT_MS,
        "min_bytes": 0,
        "max_bytes": size_bytes,
        "isolation_level": int(read_committed),
    }
    response = client.send(leader, ApiKey.FETCH, body)
    check(response.error_code)
    return by_partition(response.responses, "topic")


def stable_end(result: FetchResponse.Partition) -> int:
    """Return the offset up to which a ``read_committed`` fetch returns records."""
    return result.high_watermark if result.last_stable_offset < 0 else result.last_stable_offset


def emptied_by_compaction(client: KafkaClient, leader: int, stable_ends: Mapping[TopicPartition, int]) -> set[TopicPartition]:
    """Return the partitions that have no records left before their last stable offsets. Each one's ``read_committed`` fetch was empty.

    Older brokers' compaction can remove a log's last batches. That is assumed only if the topic is compacted and not tiered, and if the
    last offset is empty too.
    """
    try:
        configs = topic_values(client, {key.topic for key in stable_ends}, (_POLICY, *_TIERING))
    except Unsupported:
        return set()
    probes = {key: FetchPosition(end - 1, PROBE_BYTES) for key, end in stable_ends.items() if _may_have_gaps(configs.get(key.topic, {}))}
    if not probes:
        return set()
    results = send_fetch(client, leader, probes, PROBE_BYTES, read_committed=True)
    if any(result.records for result in results.values()):
        # The size limit may have emptied the other partitions.
        return set()
    return {key for key, result in results.items() if not result.error_code}


def _may_have_gaps(config: Mapping[str, str]) -> bool:
    return "compact" in config.get(_POLICY, "") and all(config.get(name) != "true" for name in _TIERING)
