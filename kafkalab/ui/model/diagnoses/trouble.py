"""Measures the impact of failures: lost records, failing writes and blocked writes. It uses the same partition data that the views
display.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.model.core.faults import CLIENTS, Faults
from kafkalab.ui.model.core.states import ReplicaRole


@dataclass(frozen=True, slots=True)
class Costs:
    """Metrics that describe the current impact of failures. They supplement the counts in :class:`Health`."""

    below_min_isr: int = 0  # partitions on which acks=all writes fail
    unreached: int = 0  # partitions whose leader is isolated from all clients
    awaited: tuple[int, ...] = ()  # ISR members that the leader is waiting for because they are unresponsive
    could_lead: Mapping[int, int] = field(default_factory=dict)
    """For each broker, the number of leaderless partitions that wait for its return."""
    stale_leads: Mapping[int, int] = field(default_factory=dict)
    """For each isolated broker, the number of partitions that it wrongly believes it still leads."""
    unaware: Counter[int] = field(default_factory=Counter)
    """For each running broker, the number of partitions where it has been elected leader but has not taken over yet."""
    is_internal_topic_offline: bool = False  # a partition of an internal topic has no leader


def silent_members(partition: Partition, faults: Faults) -> tuple[int, ...]:
    """The unresponsive ISR members: down, paused or isolated from the leader."""
    leader = partition.serving_leader
    return tuple(
        node_id
        for node_id in partition.isr
        if node_id != leader
        and (
            # The replica may be missing from the model. During a reassignment, a new replica can join the ISR before its broker first
            # reports it.
            ((replica := partition.replicas.get(node_id)) is not None and replica.role is ReplicaRole.OFFLINE)
            or (leader >= 0 and bool(faults) and faults.is_cut(leader, node_id))
        )
    )


def awaited(topics: Mapping[str, Topic], waiting: Iterable[TopicPartition]) -> tuple[int, ...]:
    """Return the ids of the brokers that block acks=all writes on the ``waiting`` partitions."""
    found: set[int] = set()
    for tp in waiting:
        found.update(topics[tp.topic].partitions[tp.partition].silent)
    return tuple(sorted(found))


def is_below_min_isr(topic: Topic, partition: Partition) -> bool:
    """Whether a partition has too few in-sync replicas to accept acks=all writes."""
    return len(partition.isr) < min(topic.min_insync_replicas, len(partition.replica_ids))


def below_min_isr(topics: Mapping[str, Topic], partitions: Iterable[TopicPartition]) -> int:
    """Count the given partitions that have too few in-sync replicas to accept acks=all writes."""
    return sum(is_below_min_isr(topics[tp.topic], topics[tp.topic].partitions[tp.partition]) for tp in partitions)


def blocked(topics: Mapping[str, Topic], waiting: Iterable[TopicPartition]) -> int:
    """Count the ``waiting`` partitions on which records wait for a follower, so not those that are idle or reject writes."""
    partitions = (topics[tp.topic].partitions[tp.partition] for tp in waiting)
    busy = (partition for partition in partitions if partition.uncommitted_since_ms >= 0 or partition.records.rate)
    return sum(not is_below_min_isr(topics[partition.topic], partition) for partition in busy)


def unreached(topics: Mapping[str, Topic], hosted: Mapping[int, set[TopicPartition]], faults: Faults) -> set[TopicPartition]:
    """Return the partitions whose leader is isolated from all clients."""
    found = [node_id for node_id in hosted if faults.is_cut(node_id, CLIENTS)]
    return {tp for node_id in found for tp in hosted[node_id] if topics[tp.topic].partitions[tp.partition].serving_leader == node_id}


def unaware_leaders(topics: Mapping[str, Topic], leaderless: Iterable[TopicPartition]) -> Counter[int]:
    """For each broker, count the partitions for which it was elected leader but has not taken over yet. These partitions are effectively
    leaderless.
    """
    partitions = (topics[tp.topic].partitions[tp.partition] for tp in leaderless)
    return Counter(partition.leader for partition in partitions if partition.is_leader_unaware)


def lost_records(partition: Partition, new_leader: int) -> int:
    """The number of committed records missing on a new leader, according to the latest reports; -1 if unknown."""
    replica = partition.replicas.get(new_leader)
    if replica is None or replica.log_end_offset < 0:
        return -1
    committed = max((replica.high_watermark for replica in partition.replicas.values()), default=-1)
    return max(committed - replica.log_end_offset, 0) if committed >= 0 else -1


def truncated_records(partition: Partition, node_id: int, from_offset: int, to_offset: int) -> int:
    """Count the committed records that a replica removed when it truncated its log. A record counts as committed if it was below the
    replica's high watermark.
    """
    replica = partition.replicas.get(node_id)
    committed = min(from_offset, replica.high_watermark) if replica is not None else -1
    return max(committed - to_offset, 0) if committed >= 0 else 0
