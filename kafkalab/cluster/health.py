"""Cluster health checks, based on telemetry and on which nodes are running."""

from collections.abc import Mapping, Sequence

from kafkalab.cluster.snapshot import ClusterSnapshot, NodeFacts, active_controller
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import BrokerKey, PartitionKey, TopicKey
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.engine.telemetry.zookeeper import EnsembleKey

_NAMED_MAX = 3
_NODES_OF_ROLES = (
    (translatable("broker"), translatable("brokers")),
    (translatable("controller"), translatable("controllers")),
    (translatable("zookeeper"), translatable("ZooKeeper nodes")),
)


def why_unhealthy(nodes: Sequence[NodeFacts], levels: Mapping[LevelKey, Level], *, partitions: bool, only_running: bool) -> str | None:
    """Return a sentence fragment that explains why the cluster is unhealthy, or None if it is healthy.

    :param partitions: whether all partitions must have a leader and be fully in sync.
    :param only_running: whether to ignore nodes that are not running.
    """
    view = LevelView(levels)
    running = [node for node in nodes if node.state == "running"]
    if not only_running and len(running) < len(nodes):
        return joined(_state_of(translatable("node"), node) for node in nodes if node.state != "running")
    if missing := _ensemble_unhealthy_reason(
        [node.node_id for node in running if ZOOKEEPER in node.roles], view, needs_all=not only_running
    ):
        return missing
    controller_id, epoch = active_controller(levels)
    if controller_id == -1 and not any("controller" in node.roles for node in nodes):
        return translatable("no broker is currently the controller (epoch {epoch})").format(epoch=epoch)
    if controller_id == -1:
        return translatable("the controller quorum has no leader (epoch {epoch})").format(epoch=epoch)
    if not any("broker" in node.roles for node in running):
        return translatable("no broker is running")
    for node in running:
        if "broker" in node.roles and (missing := why_offline(node, levels)):
            return missing
    return _unhealthy_partitions(view) if partitions else None


def _ensemble_unhealthy_reason(servers: Sequence[int], view: LevelView, *, needs_all: bool) -> str | None:
    known = {node_id: level for node_id in servers if (level := view.get(EnsembleKey(node_id))) is not None}
    # Ignore ZooKeeper servers that are still in an older epoch. An isolated former leader keeps reporting itself as the leader until
    # syncLimit expires.
    epoch = max((level.epoch for level in known.values()), default=0)
    states = {node_id: level.state for node_id, level in known.items() if level.epoch == epoch}
    if servers and "leading" not in states.values():
        return translatable("the ZooKeeper ensemble has no leader")
    apart = [node_id for node_id in servers if needs_all and states.get(node_id) not in ("following", "leading")]
    return translatable("ZooKeeper node {node_id} is not following the leader").format(node_id=apart[0]) if apart else None


def why_never_ready(nodes: Sequence[NodeFacts]) -> str | None:
    """Return the reason the cluster can never become ready, or None if it may still become ready.

    A cluster needs at least one running broker. If it has controllers, a majority of them must be running. The same applies to ZooKeeper
    servers.
    """
    for role, nouns in _NODES_OF_ROLES:
        mine = [node for node in nodes if role in node.roles]
        gone = [node for node in mine if node.state in ("stopped", "killed", "crashed")]
        needed = 1 if role == "broker" else len(mine) // 2 + 1
        if mine and len(mine) - len(gone) < needed:
            why = joined((joined((_state_of(role, node), node.failure), ": ") for node in gone), "; ")
            text = translatable("only {left} of {count} {nodes} are still available ({reason})")
            return text.format(left=len(mine) - len(gone), count=len(mine), nodes=nouns, reason=why)
    return None


def _state_of(role: str, node: NodeFacts) -> str:
    return translatable("{role} {node_id} is {state}").format(role=role, node_id=node.node_id, state=translatable(str(node.state)))


def why_offline(node: NodeFacts, levels: Mapping[LevelKey, Level]) -> str | None:
    """Return a sentence fragment that explains why a broker is offline, or None if it is online."""
    level = LevelView(levels).get(BrokerKey(node.node_id))
    # Check for a different broker epoch rather than a higher one. The epoch can decrease during a migration, when it changes from a
    # ZooKeeper zxid to a metadata log offset.
    if level is None or level.broker_epoch in (-1, node.old_broker_epoch):
        return translatable("broker {node_id} is not registered").format(node_id=node.node_id)
    if level.fenced:
        return translatable("broker {node_id} is fenced").format(node_id=node.node_id)
    if level.in_controlled_shutdown:
        return translatable("broker {broker_id} is shutting down").format(broker_id=node.node_id)
    return None


def why_no_leader(cluster: ClusterSnapshot, topic: str, partition: int, other_than: int | None) -> str | None:
    """Return a sentence fragment that explains why a partition has no usable leader. Return None if its leader is serving clients."""
    try:
        state = cluster.partition(topic, partition)
    except KeyError:
        return translatable("the partition does not exist")
    if state.leader == -1:
        return translatable("no leader has been elected")
    if state.leader == other_than:
        return translatable("broker {node_id} is still the leader").format(node_id=state.leader)
    if not any(node.node_id == state.leader and node.is_running for node in cluster.nodes):
        return translatable("broker {node_id} is not running, and no new leader has been elected").format(node_id=state.leader)
    replica = state.replica_states.get(state.leader)
    if replica is None or not replica.is_leader:
        return translatable("broker {node_id} was elected but is not serving as the leader yet").format(node_id=state.leader)
    return None


def _unhealthy_partitions(view: LevelView) -> str | None:
    expected = sum(topic.partitions for topic in view.of(TopicKey).values())
    partitions = view.of(PartitionKey)
    found = len(partitions)
    bad = []
    for key, level in partitions.items():
        if level.leader == -1:
            bad.append(translatable("{topic}-{partition} has no leader").format(topic=key.topic, partition=key.partition))
        elif set(level.isr) != set(level.replicas):
            bad.append(
                translatable("{topic}-{partition} has {isr} of {replicas} replicas in sync").format(
                    topic=key.topic, partition=key.partition, isr=sorted(level.isr), replicas=sorted(level.replicas)
                )
            )
    if len(bad) > _NAMED_MAX:
        return translatable("{names} and {count} more").format(names=joined(bad[:_NAMED_MAX]), count=len(bad) - _NAMED_MAX)
    if bad:
        return joined(bad)
    return translatable("found {found} of {expected} partitions").format(found=found, expected=expected) if found != expected else None
