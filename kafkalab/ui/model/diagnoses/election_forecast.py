"""Predicts leader elections by running the controller's own rule on the state that it has reported."""

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Literal, NamedTuple

from kafkalab.engine.common.ids import ZERO_UUID, TopicPartition
from kafkalab.ui.model.core.entities import Node, Partition, Topic
from kafkalab.ui.model.core.states import NodeState


class Step(NamedTuple):
    """Something that the controller learns about a broker."""

    broker_id: int
    kind: Literal["fenced", "registered after a crash", "unfenced"]


class _Start(NamedTuple):
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    leader: int
    elr: tuple[int, ...]
    last_known_elr: tuple[int, ...]
    active: frozenset[int]
    min_isr: int
    allows_unclean_election: bool


def leader_after(topic: Topic, partition: Partition, nodes: Mapping[int, Node], steps: Iterable[Step]) -> int:
    """Return a partition's leader after these steps, or -1."""
    hosts = [nodes[node_id] for node_id in partition.replica_ids if node_id in nodes]
    active = frozenset(node.node_id for node in hosts if not node.fenced and node.state is not NodeState.STOPPING)
    min_isr = min(topic.min_insync_replicas, len(partition.replica_ids))
    start = _Start(
        partition.replica_ids,
        partition.isr,
        partition.leader,
        partition.elr,
        partition.last_known_elr,
        active,
        min_isr,
        topic.allows_unclean_election,
    )
    return _elected(start, tuple(steps)) if hosts else -1


@lru_cache(maxsize=1_024)
def _elected(start: _Start, steps: tuple[Step, ...]) -> int:
    """Cached, because thousands of partitions share a few states."""
    # Import the metadata records lazily, because they would slow down the app's startup.
    from kafkalab.engine.controller.partition_change import Election, PartitionChangeContext, PartitionTarget, partition_change
    from kafkalab.engine.metadata.registrations import PartitionRegistration

    state = PartitionRegistration(
        start.replicas, start.isr, start.leader, 0, 0, eligible_leader_replicas=start.elr, last_known_elr=start.last_known_elr
    )
    active = set(start.active)
    # Eligible leader replicas change the outcome only in states that cannot arise without them.
    given = PartitionChangeContext(active.__contains__, start.min_isr, elr_enabled=bool(start.elr or not start.isr))
    election = Election.UNCLEAN if start.allows_unclean_election else Election.ONLINE
    for broker_id, kind in steps:
        if kind == "unfenced":
            active.add(broker_id)
            target = PartitionTarget()
        else:
            active.discard(broker_id)
            isr = tuple(member for member in state.isr if member != broker_id)
            target = PartitionTarget(isr=isr, unclean_broker=-1 if kind == "fenced" else broker_id)
        if (record := partition_change(ZERO_UUID, 0, state, given, target, election)) is not None:
            state = state.changed_by(record)
    return state.leader


def _return_of(broker: Node) -> list[Step]:
    # It is not known how a starting broker had ended, so assume the worse.
    has_crashed = broker.state in (NodeState.KILLED, NodeState.CRASHED, NodeState.STARTING)
    unfenced = Step(broker.node_id, "unfenced")
    return [Step(broker.node_id, "registered after a crash"), unfenced] if has_crashed else [unfenced]


def needed_brokers(topic: Topic, partition: Partition, nodes: Mapping[int, Node]) -> tuple[int, ...]:
    """Return brokers whose return gives a partition a leader, and of which none can be left out. Empty if no return does."""

    def is_enough(brokers: Iterable[Node]) -> bool:
        return leader_after(topic, partition, nodes, (step for broker in brokers for step in _return_of(broker))) >= 0

    needed = [
        nodes[node_id] for node_id in sorted(partition.replica_ids) if node_id in nodes and nodes[node_id].state is not NodeState.IN_SERVICE
    ]
    if not needed or not is_enough(needed):
        return ()
    # Rather do without a replica that is out of date, or that would have to be restarted after a crash.
    for broker in sorted(needed, key=lambda node: (node.node_id in (*partition.isr, *partition.elr), -len(_return_of(node)))):
        others = [other for other in needed if other is not broker]
        if others and is_enough(others):
            needed = others
    return tuple(broker.node_id for broker in needed)


def awaited_brokers(topics: Mapping[str, Topic], nodes: Mapping[int, Node], leaderless: Iterable[TopicPartition]) -> Counter[int]:
    """For each broker, count the leaderless partitions that wait for its return."""
    found: Counter[int] = Counter()
    for tp in leaderless:
        partition = topics[tp.topic].partitions[tp.partition]
        found.update(needed_brokers(topics[tp.topic], partition, nodes) if partition.leader < 0 else partition.isr)
    return found
