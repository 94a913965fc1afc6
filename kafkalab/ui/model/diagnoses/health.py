"""Computes the status for the health indicator in the top bar. The status summarizes the cluster's most severe problem, and is based on the
same data as the other views.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import TypedDict

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.ensemble import Ensemble
from kafkalab.ui.model.core.entities import Node, Quorum
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HEALTH_SIGNS, NODE_SIGNS, HealthLevel, NodeState
from kafkalab.ui.model.diagnoses.progress import logs_under_way, logs_words
from kafkalab.ui.theme.formats import format_count


@dataclass(frozen=True, slots=True)
class Health:
    """A one-word cluster status and its reason, as shown by the health indicator in the top bar."""

    level: HealthLevel = HealthLevel.STARTING
    text: str = field(default_factory=lambda: tr("Starting"))  # "Degraded · 9 under-replicated"
    link: Link = field(default_factory=Link.cluster)  # points to the cause of the problem
    under_replicated: int = 0
    leaderless: int = 0
    waiting: int = 0  # number of partitions on which acks=all writes are blocked even though there is a leader
    has_contact: bool = True  # if KafkaLab cannot reach an attached cluster, the text says so, and the level says little


class _Counts(TypedDict):
    under_replicated: int
    leaderless: int
    waiting: int


def judge(
    nodes: Sequence[Node],
    *,
    quorum_leader: int,
    had_quorum: bool,
    is_majority_unavailable: bool = False,
    under_replicated: Collection[TopicPartition],
    leaderless: Collection[TopicPartition],
    waiting: Collection[TopicPartition] = (),
    awaited: Sequence[int] = (),
    is_starting: bool = False,
    cuts: int = 0,
    unaware: int = 0,
    is_internal: Callable[[TopicPartition], bool] = lambda _: False,
) -> Health:
    """Evaluate cluster health. A cut network link is mentioned only if there is no more severe problem.

    :param is_majority_unavailable: whether most quorum voters are unavailable. In that case, the quorum leader keeps its role for a few
        seconds but commits nothing.
    :param waiting: partitions on which acks=all writes are blocked.
    :param awaited: the brokers that the blocked acks=all writes are waiting for.
    :param is_starting: whether the cluster is starting, in which case missing nodes and leaders are expected.
    :param unaware: the number of partitions that are leaderless because the newly elected leader has not taken over yet.
    :param is_internal: tells the partitions that get no count, because no page shows them by default.
    """
    trouble = [node for node in nodes if node.state not in (NodeState.IN_SERVICE, NodeState.STARTING)]
    starting = [node for node in nodes if node.state is NodeState.STARTING]
    counts = _Counts(under_replicated=len(under_replicated), leaderless=len(leaderless), waiting=len(waiting))
    if starting and not trouble and (is_starting or not had_quorum):
        return Health(HealthLevel.STARTING, _startup_text(nodes), starting[0].link, **counts)
    if quorum_leader < 0 or is_majority_unavailable:
        if not had_quorum:
            return Health(HealthLevel.STARTING, tr("Starting") if starting or not trouble else tr("Not started"), Link.cluster(), **counts)
        text = tr("No quorum") if is_majority_unavailable else tr("No active controller")
        return Health(HealthLevel.NO_QUORUM, text, Link.quorum(), **counts)
    if leaderless and is_starting and not trouble:
        return Health(HealthLevel.STARTING, tr("Starting · electing leaders"), Link.cluster(), **counts)
    if (under_replicated or waiting) and is_starting and not trouble and not cuts:
        return Health(HealthLevel.STARTING, tr("Starting · replicas catching up"), Link.cluster(), **counts)
    culprit = trouble[0].link if trouble else None
    if leaderless and unaware == len(leaderless):
        text = trn("Degraded · {n} partition waiting for its leader", "Degraded · {n} partitions waiting for their leaders", unaware)
        if all(map(is_internal, leaderless)):
            text = tr("Degraded · internal topics")
        return Health(HealthLevel.DEGRADED, text, Link.of_partition(*min(leaderless)), **counts)
    if leaderless:
        text = trn("Offline · {n} partition has no leader", "Offline · {n} partitions have no leader", len(leaderless))
        if all(map(is_internal, leaderless)):
            text = tr("Offline · internal topics")
        return Health(HealthLevel.OFFLINE, text, culprit or Link.of_partition(*min(leaderless)), **counts)
    if waiting:
        text = (
            trn("Degraded · acks=all blocked, {n} link down", "Degraded · acks=all blocked, {n} links down", cuts)
            if cuts and not trouble
            else _blocked_writes_text(awaited)
        )
        return Health(HealthLevel.DEGRADED, text, culprit or Link.of_partition(*min(waiting)), **counts)
    if under_replicated:
        text = tr("Degraded · {count} under-replicated").format(count=format_count(len(under_replicated)))
        if all(map(is_internal, under_replicated)):
            text = tr("Degraded · internal topics")
        return Health(HealthLevel.DEGRADED, text, culprit or Link.of_partition(*min(under_replicated)), **counts)
    if trouble:
        node = trouble[0]
        state = tr("down") if node.is_down else NODE_SIGNS[node.state].word
        text = (
            tr("Degraded · {node} {state}").format(node=node.name, state=state)
            if len(trouble) == 1
            else tr("Degraded · {count} nodes offline").format(count=len(trouble))
        )
        return Health(HealthLevel.DEGRADED, text, node.link, **counts)
    if starting:
        return Health(HealthLevel.STARTING, _startup_text(nodes), starting[0].link, **counts)
    if cuts:
        return Health(
            HealthLevel.DEGRADED,
            trn("Degraded · {n} network link down", "Degraded · {n} network links down", cuts),
            Link.cluster(),
            **counts,
        )
    return Health(HealthLevel.HEALTHY, tr("Healthy"), Link.cluster(), **counts)


def judge_zookeeper(health: Health, nodes: Sequence[Node], ensemble: Ensemble) -> Health:
    """Adapt the health status to ZooKeeper mode, where the ensemble and the controller can fail independently."""
    if health.level is HealthLevel.NO_QUORUM:
        if ensemble.leader_id < 0:
            return replace(health, text=tr("No ZooKeeper quorum"), link=Link.ensemble())
        return replace(health, level=HealthLevel.NO_CONTROLLER, text=tr("No controller"), link=Link.controller())
    for node in nodes if health.level is HealthLevel.DEGRADED else ():
        if node.state is NodeState.FENCED and ensemble.session_of(node.node_id) is None:
            return replace(health, text=tr("Degraded · {node} has no session").format(node=node.name), link=node.link)
    return health


def voters_of(nodes: Sequence[Node], quorum: Quorum) -> list[Node]:
    """The voting controllers. A controller that is down cannot report its role, so the leader's voter set is used if available."""
    members = quorum.members
    listed = members[quorum.leader_id].voters if quorum.leader_id in members else ()
    if listed:
        return [node for node in nodes if node.node_id in listed]
    return [node for node in nodes if node.is_controller and not (node.node_id in members and members[node.node_id].is_observer)]


def blame_machine(health: Health) -> Health:
    """Return a copy of the health status, with the reason changed to say that the machine is overloaded."""
    if health.level is HealthLevel.HEALTHY:
        return health
    return replace(
        health, text=tr("{state} · this machine is overloaded").format(state=HEALTH_SIGNS[health.level].word), link=Link.cluster()
    )


def _startup_text(nodes: Sequence[Node]) -> str:
    """Describe the startup progress. While brokers are loading their logs, which can take minutes, report the loading progress. Otherwise,
    report how many brokers have started.
    """
    logs = logs_under_way(nodes)
    if logs is not None:
        return tr("Starting · {progress}").format(progress=logs_words(logs))
    brokers = [node for node in nodes if node.is_broker]
    served = sum(node.state is NodeState.IN_SERVICE for node in brokers)
    return (
        trn("Starting · {served} of {n} broker online", "Starting · {served} of {n} brokers online", len(brokers), served=served)
        if served
        else tr("Starting")
    )


def _blocked_writes_text(broker_ids: Sequence[int]) -> str:
    if not broker_ids:
        return tr("Degraded · acks=all blocked")
    if len(broker_ids) == 1:
        return tr("Degraded · acks=all blocked by broker {id}").format(id=broker_ids[0])
    return tr("Degraded · acks=all blocked by {count} brokers").format(count=len(broker_ids))
