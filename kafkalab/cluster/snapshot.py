"""The cluster snapshot types returned by :meth:`ClusterHost.describe`."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.keys import Level, LevelKey, Lifetime, spec_of
from kafkalab.engine.telemetry.levels import (
    BrokerKey,
    BrokerLevel,
    ConnectionKey,
    GroupKey,
    GroupOffsetKey,
    LinksKey,
    LinkState,
    PartitionKey,
    PartitionLevel,
    QuorumKey,
    ReplicaKey,
    TopicKey,
)
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.engine.telemetry.zookeeper import EnsembleKey, ZkBrokerKey


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeSnapshot(ByFields):
    """A node's state, as tracked by KafkaLab's node supervisor. For a broker, this also includes the state that the controller reports."""

    node_id: int
    roles: frozenset[str]
    state: str  # "starting", "running", "paused", "stopping", "stopped", "killed", "crashed"
    address: str  # host:port for clients, or the controller listener on a controller-only node
    pid: int | None  # the process id while the node is running
    failure: str | None  # why the node crashed or failed to start
    broker_epoch: int  # -1 if not registered or not a broker
    fenced: bool  # whether the controller considers the broker fenced
    quorum_state: str | None  # "leader", "follower", …; "observer" for a broker; None if not running
    """For a ZooKeeper node, this is "looking", "synchronizing", "following" or "leading". It is None for a broker in ZooKeeper mode."""

    @property
    def is_running(self) -> bool:
        """Whether the node is up and responding."""
        return self.state == "running"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ReplicaSnapshot(ByFields):
    """A replica's state, as reported by the broker that hosts it."""

    node_id: int
    is_leader: bool
    log_start_offset: int
    log_end_offset: int
    high_watermark: int
    size_bytes: int
    segments: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionSnapshot(ByFields):
    """A partition's committed metadata, together with the offsets of its replicas."""

    topic: str
    partition: int
    leader: int  # -1 if there is no leader
    leader_epoch: int
    partition_epoch: int
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    high_watermark: int  # as reported by the leader; -1 if no leader has reported it
    log_end_offsets: Mapping[int, int]  # keyed by broker id; offline brokers are omitted
    replica_states: Mapping[int, ReplicaSnapshot]

    @property
    def is_healthy(self) -> bool:
        """Whether the partition has a leader and all replicas are in sync."""
        return self.leader != -1 and set(self.isr) == set(self.replicas)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicSnapshot(ByFields):
    """A topic and its partitions."""

    name: str
    topic_id: str
    internal: bool
    replication_factor: int
    min_insync_replicas: int
    partitions: tuple[PartitionSnapshot, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupMemberSnapshot(ByFields):
    """A group member and its assigned partitions."""

    member_id: str
    instance_id: str | None
    client_id: str
    client_host: str
    assignment: tuple[TopicPartition, ...]
    epoch: int = -1
    """The member epoch in a consumer group (KIP-848)."""
    target: tuple[TopicPartition, ...] | None = None
    """The target assignment; None in classic groups."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupSnapshot(ByFields):
    """A consumer group's state, as reported by its coordinator."""

    group_id: str
    state: str
    coordinator: int
    generation: int
    protocol: str
    members: tuple[GroupMemberSnapshot, ...]
    committed: Mapping[TopicPartition, int]
    type: str = "classic"
    """The group type, such as ``classic`` or ``consumer`` (KIP-848). In a ``consumer`` group, ``generation`` holds the group epoch."""
    assignment_epoch: int = -1


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClusterSnapshot(ByFields):
    """A point-in-time snapshot of the whole cluster."""

    cluster_id: str
    bootstrap_servers: str
    controller: int  # the active controller (a broker in ZooKeeper mode); -1 if unknown
    quorum_epoch: int  # in ZooKeeper mode, this holds the controller epoch
    nodes: tuple[NodeSnapshot, ...]
    topics: Mapping[str, TopicSnapshot]
    groups: Mapping[str, GroupSnapshot]
    connections: int
    network_faults: tuple[LinkState, ...] = ()  # one entry for each direction of an affected link

    def node(self, node_id: int) -> NodeSnapshot:
        """Look up a node by id.

        :raises KeyError: when there is no such node.
        """
        for node in self.nodes:
            if node.node_id == node_id:
                return node
        raise KeyError(node_id)

    @property
    def zookeeper_leader(self) -> int:
        """The id of the ensemble's leader, or -1 if there is none."""
        return next((node.node_id for node in self.nodes if node.is_running and node.quorum_state == "leading"), -1)

    def partition(self, topic: str, partition: int) -> PartitionSnapshot:
        """Look up a partition by topic name and partition number.

        :raises KeyError: when there is no such partition.
        """
        for found in self.topics[topic].partitions:
            if found.partition == partition:
                return found
        raise KeyError(TopicPartition(topic, partition))

    def leader(self, topic: str, partition: int) -> int:
        """The id of a partition's leader, or -1 if there is none."""
        return self.partition(topic, partition).leader


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeFacts(ByFields):
    """The node state that KafkaLab tracks directly rather than through telemetry."""

    node_id: int
    roles: frozenset[str]
    state: str
    address: str
    pid: int | None
    failure: str | None
    old_broker_epoch: int = -1  # the broker epoch before the broker was last restarted


def build_snapshot(
    *, cluster_id: str, bootstrap_servers: str, nodes: Iterable[NodeFacts], levels: Mapping[LevelKey, Level]
) -> ClusterSnapshot:
    """Build a cluster snapshot from the latest telemetry values and the node states."""
    view = LevelView(levels)
    states = {key.node_id: member.state for key, member in view.of(QuorumKey).items()}
    states.update({key.node_id: server.state for key, server in view.of(EnsembleKey).items()})
    controller, quorum_epoch = active_controller(levels)
    links = view.get(LinksKey())
    return ClusterSnapshot(
        cluster_id=cluster_id,
        bootstrap_servers=bootstrap_servers,
        controller=controller,
        quorum_epoch=quorum_epoch,
        nodes=tuple(_node(facts, view.get(BrokerKey(facts.node_id)), states.get(facts.node_id)) for facts in nodes),
        topics=MappingProxyType(_topics(view)),
        groups=MappingProxyType(_groups(view)),
        connections=len(view.of(ConnectionKey)),
        network_faults=() if links is None else links.links,
    )


def build_topic_snapshot(name: str, levels: Mapping[LevelKey, Level]) -> TopicSnapshot | None:
    """Build a topic's snapshot from its gauges. Return None if the topic does not exist."""
    return _topics(LevelView(levels)).get(name)


def active_controller(levels: Mapping[LevelKey, Level]) -> tuple[int, int]:
    """Return (leader id, epoch) for the latest quorum epoch known to any member. The leader id is -1 if there is no leader.

    If a controller was elected through ZooKeeper, return that controller instead. During a migration, the KRaft quorum can already have a
    leader while the ZooKeeper controller still runs the cluster.
    """
    view = LevelView(levels)
    of_quorum, elected = _quorum_leader(view), _elected_broker(view)
    return of_quorum if elected[0] < 0 and (of_quorum[0] >= 0 or not elected[1]) else elected


def _elected_broker(view: LevelView) -> tuple[int, int]:
    brokers = view.of(ZkBrokerKey)
    epoch = max((broker.controller_epoch for broker in brokers.values()), default=0)
    for key, broker in brokers.items():
        if broker.controller_id == key.node_id and broker.controller_epoch == epoch:
            return key.node_id, epoch
    return -1, epoch


def _quorum_leader(view: LevelView) -> tuple[int, int]:
    leader_id, epoch = -1, 0
    for key, value in view.of(QuorumKey).items():
        if value.epoch >= epoch:
            if value.epoch > epoch:
                leader_id, epoch = -1, value.epoch
            # Take the leader from the leader's own telemetry, because other nodes may still believe that a dead node is the leader.
            if value.state == "leader":
                leader_id = key.node_id
    return leader_id, epoch


def _node(facts: NodeFacts, broker: BrokerLevel | None, quorum_state: str | None) -> NodeSnapshot:
    return NodeSnapshot(
        node_id=facts.node_id,
        roles=facts.roles,
        state=facts.state,
        address=facts.address,
        pid=facts.pid,
        failure=facts.failure,
        broker_epoch=broker.broker_epoch if broker is not None else -1,
        fenced=("broker" in facts.roles) and (broker is None or broker.fenced),
        quorum_state=quorum_state,
    )


def _topics(view: LevelView) -> dict[str, TopicSnapshot]:
    replicas: dict[TopicPartition, dict[int, ReplicaSnapshot]] = {}
    for key, value in view.of(ReplicaKey).items():
        replicas.setdefault(TopicPartition(key.topic, key.partition), {})[key.node_id] = ReplicaSnapshot(
            node_id=key.node_id,
            is_leader=value.is_leader,
            log_start_offset=value.log_start_offset,
            log_end_offset=value.log_end_offset,
            high_watermark=value.high_watermark,
            size_bytes=value.size_bytes,
            segments=value.segments,
        )
    partitions: dict[str, list[tuple[int, PartitionLevel]]] = {}
    for partition_key, state in view.of(PartitionKey).items():
        partitions.setdefault(partition_key.topic, []).append((partition_key.partition, state))
    topics = [(key.topic, level) for key, level in view.of(TopicKey).items()]
    topics.sort(key=lambda item: item[1].order)
    return {
        name: TopicSnapshot(
            name=name,
            topic_id=level.topic_id,
            internal=level.internal,
            replication_factor=level.replication_factor,
            min_insync_replicas=level.min_insync_replicas,
            partitions=tuple(
                _partition(TopicPartition(name, number), partition, replicas.get(TopicPartition(name, number), {}))
                for number, partition in sorted(partitions.get(name, ()), key=lambda item: item[0])
            ),
        )
        for name, level in topics
    }


def _partition(tp: TopicPartition, level: PartitionLevel, replicas: dict[int, ReplicaSnapshot]) -> PartitionSnapshot:
    leader = replicas.get(level.leader)
    return PartitionSnapshot(
        topic=tp.topic,
        partition=tp.partition,
        leader=level.leader,
        leader_epoch=level.leader_epoch,
        partition_epoch=level.partition_epoch,
        replicas=level.replicas,
        isr=level.isr,
        high_watermark=leader.high_watermark if leader is not None else -1,
        log_end_offsets=MappingProxyType({node_id: replica.log_end_offset for node_id, replica in sorted(replicas.items())}),
        replica_states=MappingProxyType(dict(sorted(replicas.items()))),
    )


def _groups(view: LevelView) -> dict[str, GroupSnapshot]:
    committed: dict[str, dict[TopicPartition, int]] = {}
    for key, value in view.of(GroupOffsetKey).items():
        committed.setdefault(key.group_id, {})[TopicPartition(key.topic, key.partition)] = value.offset
    groups = sorted(view.of(GroupKey).items(), key=lambda item: item[0])
    return {
        key.group_id: GroupSnapshot(
            group_id=key.group_id,
            state=value.state,
            coordinator=value.coordinator_id,
            generation=value.generation,
            protocol=value.protocol,
            members=tuple(
                GroupMemberSnapshot(
                    member_id=member.member_id,
                    instance_id=member.instance_id,
                    client_id=member.client_id,
                    client_host=member.client_host,
                    assignment=tuple(TopicPartition(topic, partition) for topic, partition in member.assignment),
                    epoch=member.epoch,
                    target=None if member.target is None else tuple(TopicPartition(*pair) for pair in member.target),
                )
                for member in value.members
            ),
            committed=MappingProxyType(dict(sorted(committed.get(key.group_id, {}).items()))),
            type=value.group_type,
            assignment_epoch=value.assignment_epoch,
        )
        for key, value in groups
    }


def keys_of_node(node_id: int, keys: Iterable[LevelKey]) -> list[LevelKey]:
    """Return the telemetry keys to remove when the given node exits."""
    node_keys: list[Any] = [key for key in keys if spec_of(type(key)).lifetime is Lifetime.NODE]
    return [key for key in node_keys if key.node_id == node_id]


def keys_of_host(keys: Iterable[LevelKey]) -> list[LevelKey]:
    """Return the keys of the gauges to remove when the cluster host process dies and takes all nodes down with it."""
    return [key for key in keys if spec_of(type(key)).lifetime in (Lifetime.NODE, Lifetime.HOST)]
