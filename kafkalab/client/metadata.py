"""Parses bootstrap addresses and Metadata responses."""

import re
import uuid
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.client.errors import ClientError
from kafkalab.common.endpoints import Address
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import MetadataResponse

DEFAULT_PORT: Final = 9092
_ADDRESS: Final = re.compile(r"(?:\w+://)?(?:\[([\w:.%]+)\]|([\w.-]+))(?::([0-9]{1,5}))?/?")


class BrokerMetadata(NamedTuple):
    """An online broker."""

    node_id: int
    address: Address
    rack: str | None


class PartitionMetadata(NamedTuple):
    """A partition's metadata. ``leader`` is -1 if the partition has no leader. Azure Event Hubs lists no replicas."""

    partition: int
    leader: int
    leader_epoch: int
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    offline_replicas: tuple[int, ...]

    @property
    def known_replicas(self) -> tuple[int, ...]:
        """The replicas, or only the leader if none is listed."""
        return (self.leader,) if self.leader >= 0 and not self.replicas else self.replicas

    @property
    def known_isr(self) -> tuple[int, ...]:
        """The ISR, or only the leader if no replica is listed."""
        return self.isr if self.replicas else self.known_replicas


class TopicMetadata(NamedTuple):
    """A topic's metadata, with sorted partitions. Brokers before Kafka 2.8 do not return a topic id."""

    name: str
    topic_id: uuid.UUID | None
    is_internal: bool
    partitions: tuple[PartitionMetadata, ...]
    error: Errors


class ClusterMetadata(NamedTuple):
    """A parsed Metadata response. In KRaft mode, ``controller_id`` is an arbitrary broker that forwards requests to the controller."""

    cluster_id: str | None
    controller_id: int
    brokers: Mapping[int, BrokerMetadata]
    topics: Mapping[str, TopicMetadata]


def read_metadata(response: MetadataResponse) -> ClusterMetadata:
    """Parse a Metadata response."""
    brokers = {broker.node_id: BrokerMetadata(broker.node_id, (broker.host, broker.port), broker.rack) for broker in response.brokers}
    topics = {}
    for topic in response.topics:
        partitions = sorted(map(_read_partition, topic.partitions))
        # The name can be null only if the topic was requested by id.
        name = topic.name or ""
        topics[name] = TopicMetadata(name, topic.topic_id, topic.is_internal, tuple(partitions), Errors.of(topic.error_code))
    return ClusterMetadata(response.cluster_id, response.controller_id, brokers, topics)


def _read_partition(partition: MetadataResponse.Partition) -> PartitionMetadata:
    return PartitionMetadata(
        partition.partition_index,
        partition.leader_id,
        partition.leader_epoch,
        partition.replica_nodes,
        partition.isr_nodes,
        partition.offline_replicas,
    )


def parse_bootstrap_servers(text: str) -> list[Address]:
    """Parse a ``host:port,host:port`` address list. A listener name prefix is ignored, and the port is optional."""
    addresses = []
    for word in re.findall(r"[^\s,;\"']+", text):
        match = _ADDRESS.fullmatch(word)
        if match is None or not 0 < (port := int(match[3] or DEFAULT_PORT)) < 2**16:
            raise ClientError(translatable("{text} is not a valid address. Use host:port, such as localhost:9092.").format(text=word))
        addresses.append((match[1] or match[2], port))
    return addresses


def by_topic(entries: Iterable[tuple[TopicPartition, Any]], name: str = "name", partitions: str = "partitions") -> list[Any]:
    """Group partition entries by topic for a request. ``name`` and ``partitions`` are the field names to use."""
    topics: dict[str, list[Any]] = {}
    for partition, entry in entries:
        topics.setdefault(partition.topic, []).append(entry)
    return [{name: topic, partitions: nested} for topic, nested in topics.items()]
