"""Predicts when a silent broker is fenced and who takes over its partitions, and measures what a failover has interrupted."""

from collections.abc import Iterable
from math import inf
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.elections import QuorumElection
from kafkalab.ui.model.core.entities import Node, Partition, Session
from kafkalab.ui.model.core.rates import SAMPLE_INTERVAL_MS
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from kafkalab.ui.model.diagnoses.election_forecast import Step, leader_after
from kafkalab.ui.model.diagnoses.health import voters_of

OVERDUE_SHARE: Final = 0.4
"""A broker without a known fault counts as silent once less than this share of its session is left."""
RECENT_MS: Final = 30_000.0
"""How long a completed change, such as an election, remains news."""


class Fencing(NamedTuple):
    """A silent broker that will be fenced unless it is heard again."""

    broker_id: int
    left_ms: float | None = None  # None if the session is unknown, as in a recording from version 1.1
    timeout_ms: float | None = None


class Interruptions(NamedTuple):
    """The partitions on which writes were interrupted, as the Failover tab draws them."""

    leaderless: tuple[TopicPartition, ...]  # had no serving leader for a time
    stalled: tuple[TopicPartition, ...]  # kept their leader, but acks=all writes waited for a follower
    longest_gap_ms: float  # the longest time without a leader


def session_of(cluster: ClusterModel, broker_id: int) -> Session | None:
    """Return a broker's session with the active controller or with ZooKeeper, or None if none is known."""
    if cluster.is_zookeeper_mode:
        session = cluster.ensemble.session_of(broker_id)
        return None if session is None else Session(session.expires_at_ms, session.timeout_ms)
    controller = cluster.nodes.get(cluster.controller_id)
    return None if controller is None else controller.sessions.get(broker_id)


def fencings(cluster: ClusterModel, now_ms: float) -> list[Fencing]:
    """List the silent brokers in the order in which their sessions expire. Without a quorum, no session expires."""
    if not cluster.can("see_node_states") or cluster.health.level is HealthLevel.NO_QUORUM:
        return []
    # Count down in step with the samples, so that all views show the same time, however often each one refreshes.
    if now_ms - cluster.sampled_at_ms < 2 * SAMPLE_INTERVAL_MS:
        now_ms = cluster.sampled_at_ms
    found = []
    for broker in cluster.brokers:
        if broker.fenced:
            continue
        if (session := session_of(cluster, broker.node_id)) is not None:
            left_ms = min(max(session.expires_at_ms - now_ms, 0.0), session.timeout_ms)
            if _cannot_renew(cluster, broker) or left_ms < OVERDUE_SHARE * session.timeout_ms:
                found.append(Fencing(broker.node_id, left_ms, session.timeout_ms))
        elif broker.broker_epoch >= 0 and broker.state in (NodeState.KILLED, NodeState.CRASHED, NodeState.PAUSED):
            found.append(Fencing(broker.node_id))
    return sorted(found, key=lambda fencing: inf if fencing.left_ms is None else fencing.left_ms)


def _cannot_renew(cluster: ClusterModel, broker: Node) -> bool:
    # A broker that is starting, but is not fenced, still has the session of its previous process.
    if broker.is_down or broker.state in (NodeState.PAUSED, NodeState.STARTING):
        return True
    keepers = [node.node_id for node in cluster.zookeepers if not node.is_down] if cluster.is_zookeeper_mode else [cluster.controller_id]
    links = (cluster.faults.between(broker.node_id, keeper) for keeper in keepers)
    return all(link is not None and link.is_cut and (link.is_alike or link.is_unheard(broker.node_id)) for link in links)


def next_leader(cluster: ClusterModel, partition: Partition) -> int:
    """Return the broker that will lead once the partition's silent leader is fenced. -1 if the leader is fine, or none is known."""
    silent = {fencing.broker_id: fencing.left_ms for fencing in fencings(cluster, cluster.now_ms)}
    if partition.leader not in silent:
        return -1
    order = list(silent)
    fenced_by_then = order[: order.index(partition.leader) + 1]
    heir = leader_after(cluster.topics[partition.topic], partition, cluster.nodes, (Step(node_id, "fenced") for node_id in fenced_by_then))
    # The controller elects even a silent broker, if its session lasts longer.
    is_order_unknown = heir in silent and silent[heir] in (None, silent[partition.leader])
    return -1 if is_order_unknown else heir


def has_controller_candidate(cluster: ClusterModel) -> bool:
    """False if only a broker can be the controller, and none is running."""
    return not cluster.is_zookeeper_mode or any(not node.is_down and node.state is not NodeState.PAUSED for node in cluster.brokers)


def is_electing_controller(cluster: ClusterModel) -> bool:
    """Whether there is no active controller, but enough nodes are running to elect one."""
    if not cluster.can("see_node_states") or cluster.controller_id >= 0:
        return False
    if cluster.is_zookeeper_mode:
        return cluster.ensemble.leader_id >= 0 and cluster.ensemble.holder_id < 0 and has_controller_candidate(cluster)
    voters = voters_of(cluster.controllers, cluster.quorum)
    running = [node.node_id for node in voters if not node.is_down and node.state is not NodeState.PAUSED]
    return any(2 * (len(running) - len(cluster.faults.cut_off_from(node_id, running))) > len(voters) for node_id in running)


def recent_controller_election(cluster: ClusterModel, now_ms: float) -> QuorumElection | None:
    """Return the election of the active controller, if it was recent and was not part of the cluster's startup."""
    if not cluster.quorum.elections or len(cluster.failover.quorum) < 2:
        return None
    election = cluster.quorum.elections[-1]
    is_current = election.leader == cluster.controller_id and now_ms - election.at_ms < RECENT_MS
    is_after_startup = any(broker.state is not NodeState.STARTING and broker.since_ms < election.at_ms for broker in cluster.brokers)
    return election if is_current and is_after_startup else None


def interruptions(cluster: ClusterModel, partitions: Iterable[TopicPartition], since_ms: float) -> Interruptions:
    """Tell which of the partitions have been without a leader since the given time, and which were only stalled."""
    history = cluster.failover
    gaps_ms = {tp: history.longest_gap(since_ms, cluster.now_ms, [tp])[0] for tp in partitions}
    return Interruptions(
        tuple(tp for tp, gap_ms in gaps_ms.items() if gap_ms),
        tuple(tp for tp, gap_ms in gaps_ms.items() if not gap_ms and history.longest_wait(since_ms, cluster.now_ms, [tp])),
        max(gaps_ms.values(), default=0.0),
    )
