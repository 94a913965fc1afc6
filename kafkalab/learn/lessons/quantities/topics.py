"""Provides lessons with information about topics, partitions and their logs."""

from kafkalab.client.configs import topic_values
from kafkalab.cluster.snapshot import PartitionSnapshot
from kafkalab.engine.common.config.topic_definitions import ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, partition_named, quantity


def partition_of(facts: Facts, wanted: TopicPartition) -> PartitionSnapshot | None:
    """Return a partition's snapshot, or None if the partition does not exist."""
    topic = facts.snapshot.topics.get(wanted.topic)
    return None if topic is None else next((partition for partition in topic.partitions if partition.partition == wanted.partition), None)


def partitions_at(facts: Facts, place: str) -> tuple[PartitionSnapshot, ...]:
    """Resolve a name to partitions. A topic name selects all of the topic's partitions; any other name is read as a single partition."""
    if (topic := facts.snapshot.topics.get(place)) is not None:
        return topic.partitions
    named = partition_named(place)
    found = None if named is None else partition_of(facts, named)
    return () if found is None else (found,)


@quantity("partitions", "TOPIC")
def partitions(facts: Facts, topic: str) -> Value:
    """The number of partitions in a topic."""
    return None if (found := facts.snapshot.topics.get(topic)) is None else len(found.partitions)


@quantity("topic-id", "TOPIC")
def topic_id(facts: Facts, topic: str) -> Value:
    """The topic id, which changes when a topic is re-created."""
    return None if (found := facts.snapshot.topics.get(topic)) is None else found.topic_id


@quantity("under-replicated", "PLACE")
def under_replicated(facts: Facts, place: str) -> Value:
    """The number of partitions with at least one out-of-sync replica."""
    found = partitions_at(facts, place)
    return sum(len(partition.isr) < len(partition.replicas) for partition in found) if found else None


@quantity("leader-share", "NODE TOPIC")
def leader_share(facts: Facts, node_id: int, topic: str) -> Value:
    """The percentage of a topic's partitions that a broker leads."""
    found = partitions_at(facts, topic)
    return round(100 * sum(partition.leader == node_id for partition in found) / len(found)) if found else None


def _check_setting(_topic: str, name: str) -> None:
    if name not in ZOOKEEPER_TOPIC_CONFIGS:
        raise unknown_word(name, ZOOKEEPER_TOPIC_CONFIGS)


@quantity("setting", "TOPIC KEY", check=_check_setting)
def setting(facts: Facts, topic: str, name: str) -> Value:
    """The effective value of a topic config."""
    values = facts.ask(("setting", topic, name), lambda client: topic_values(client, [topic], [name]))
    return (values or {}).get(topic, {}).get(name)


@quantity("leader", "PARTITION")
def leader(facts: Facts, partition: TopicPartition) -> Value:
    """The partition's leader, according to the controller."""
    return None if (found := partition_of(facts, partition)) is None or found.leader < 0 else found.leader


@quantity("acting-leaders", "PARTITION")
def acting_leaders(facts: Facts, partition: TopicPartition) -> Value:
    """The brokers that are currently acting as the partition's leader, whether or not the controller agrees."""
    found = partition_of(facts, partition)
    return (
        None if found is None else tuple(sorted(node_id for node_id, replica in found.replica_states.items() if replica.is_leader)) or None
    )


@quantity("follower", "PARTITION [NUMBER]")
def follower(facts: Facts, partition: TopicPartition, number: int = 1) -> Value:
    """The partition's nth follower."""
    found = partition_of(facts, partition)
    followers = [] if found is None else [node_id for node_id in found.replicas if node_id != found.leader]
    return followers[number - 1] if 0 < number <= len(followers) else None


@quantity("leader-epoch", "PARTITION")
def leader_epoch(facts: Facts, partition: TopicPartition) -> Value:
    """The leader epoch."""
    return None if (found := partition_of(facts, partition)) is None else found.leader_epoch


@quantity("replicas", "PARTITION")
def replicas(facts: Facts, partition: TopicPartition) -> Value:
    """The brokers that host a replica of the partition."""
    return None if (found := partition_of(facts, partition)) is None else found.replicas


@quantity("isr", "PARTITION")
def isr(facts: Facts, partition: TopicPartition) -> Value:
    """The in-sync replicas."""
    return None if (found := partition_of(facts, partition)) is None else tuple(sorted(found.isr))


@quantity("isr-size", "PARTITION")
def isr_size(facts: Facts, partition: TopicPartition) -> Value:
    """The number of in-sync replicas."""
    return None if (found := partition_of(facts, partition)) is None else len(found.isr)


def _add_log_quantity(name: str, field: str) -> None:
    @quantity(name, "PLACE [NODE]")
    def total(facts: Facts, place: str, node_id: int | None = None) -> Value:
        states = [
            partition.replica_states.get(partition.leader if node_id is None else node_id) for partition in partitions_at(facts, place)
        ]
        return sum(getattr(state, field) for state in states) if states and None not in states else None


_add_log_quantity("log-start", "log_start_offset")
_add_log_quantity("log-end", "log_end_offset")
_add_log_quantity("high-watermark", "high_watermark")
_add_log_quantity("segments", "segments")
_add_log_quantity("log-bytes", "size_bytes")
