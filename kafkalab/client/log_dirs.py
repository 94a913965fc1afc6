"""Describes broker log directories and moves replicas between them (KIP-113)."""

from collections.abc import Collection, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import by_partition, checked, error_of
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterReplicaLogDirsRequest, DescribeLogDirsResponse


class TopicPartitionReplica(NamedTuple):
    """Identifies a partition's replica on one broker."""

    broker: int
    partition: TopicPartition

    def __str__(self) -> str:
        return f"{self.partition}-{self.broker}"


class ReplicaDirs(NamedTuple):
    """The current and future log directory for each replica. Replicas in offline directories are omitted."""

    current: dict[TopicPartitionReplica, str]
    future: dict[TopicPartitionReplica, str]


def describe_log_dirs(
    client: KafkaClient, broker: int, partitions: Collection[TopicPartition] | None = None
) -> Sequence[DescribeLogDirsResponse.Result]:
    """A broker's DescribeLogDirs results, for the given partitions or all partitions."""
    topics = None if partitions is None else by_topic(((partition, partition.partition) for partition in partitions), "topic")
    return tuple(client.retry(lambda: checked(client.send(broker, ApiKey.DESCRIBE_LOG_DIRS, {"topics": topics}))).results)


def replica_dirs(client: KafkaClient, replicas: Collection[TopicPartitionReplica]) -> ReplicaDirs:
    """Look up the log directories of the given replicas."""
    dirs = ReplicaDirs({}, {})
    for broker in {replica.broker for replica in replicas}:
        for directory in describe_log_dirs(client, broker, [replica.partition for replica in replicas if replica.broker == broker]):
            for partition, log in by_partition(directory.topics).items():
                (dirs.future if log.is_future_key else dirs.current)[TopicPartitionReplica(broker, partition)] = directory.log_dir
    return dirs


def move_to_dirs(client: KafkaClient, targets: Mapping[TopicPartitionReplica, str]) -> dict[TopicPartitionReplica, BrokerError]:
    """Start moving replicas between log directories, and return the errors.

    If a replica does not exist yet, the broker returns REPLICA_NOT_AVAILABLE but remembers the requested directory and creates the replica
    there later.
    """
    wanted: dict[int, dict[str, list[tuple[TopicPartition, int]]]] = {}
    for (broker, partition), path in targets.items():
        wanted.setdefault(broker, {}).setdefault(path, []).append((partition, partition.partition))
    refusals = {}
    for broker, paths in wanted.items():
        body: AlterReplicaLogDirsRequest.Body = {"dirs": [{"path": path, "topics": by_topic(entries)} for path, entries in paths.items()]}
        response = client.retry(partial(client.send, broker, ApiKey.ALTER_REPLICA_LOG_DIRS, body))
        for partition, result in by_partition(response.results, "topic_name").items():
            if error := error_of(result):
                refusals[TopicPartitionReplica(broker, partition)] = error
    return refusals
