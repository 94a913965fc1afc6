"""The caption's rules for brokers, controllers and replicas. Does not use Qt."""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Final

from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject, countdown_words, sentences
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Node, Partition
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HEALTH_SIGNS, HealthLevel, NodeState, Tone
from kafkalab.ui.model.diagnoses.election_forecast import needed_brokers
from kafkalab.ui.model.diagnoses.health import voters_of
from kafkalab.ui.model.diagnoses.notice import REPLAY_ELECTION, NoticeAction
from kafkalab.ui.model.diagnoses.trouble import is_below_min_isr
from kafkalab.ui.model.freshness import why_no_topics
from kafkalab.ui.model.listings.failover_outlook import (
    RECENT_MS,
    Fencing,
    fencings,
    has_controller_candidate,
    interruptions,
    is_electing_controller,
    next_leader,
    recent_controller_election,
)
from kafkalab.ui.model.ranking.of_cluster import loss_so_far
from kafkalab.ui.theme.formats import and_list, format_rounded_seconds, short_name

LEADERS_NAMED_MAX: Final = 2


def _is_away(node: Node) -> bool:
    return node.is_down or node.state is NodeState.PAUSED


def _brokers(ids: Collection[int]) -> str:
    return trn("broker {ids}", "brokers {ids}", len(ids), ids=and_list(sorted(ids)))


def _state(node: Node) -> str:
    return (tr("{node} is down.") if node.is_down else tr("{node} is paused.")).format(node=node.title)


def _remedies(subject: Subject, nodes: Sequence[Node]) -> tuple[NoticeAction, ...]:
    """Return the actions for a fault, starting with the one that brings back the first of the nodes that is away."""
    actions = []
    node = next(filter(_is_away, nodes), None)
    if node is not None and node.is_down:
        actions.append(NoticeAction(tr("Restart {node}").format(node=node.name), "restart", node.link))
    elif node is not None:
        actions.append(NoticeAction(tr("Resume {node}").format(node=node.name), "resume", node.link))
    if subject.cluster.faults.cuts:
        actions.append(NoticeAction(tr("Heal all links"), "heal", Link.cluster()))
    actions.append(NoticeAction(tr("Show the failover"), "show", Link.failover()))
    actions += (NoticeAction(tr("Why?"), "why", each.link) for each in ([node] if node else nodes[:1]))
    return tuple(actions)


def _starting(subject: Subject) -> Caption | None:
    cluster = subject.cluster
    if cluster.health.level is not HealthLevel.STARTING or any(map(_is_away, cluster.nodes.values())):
        return None
    if not cluster.can("see_node_states"):
        return Caption(CaptionKind.STARTING, tr("Connecting"))
    return Caption(CaptionKind.STARTING, tr("Starting. A broker can lead partitions once it has registered with the active controller."))


def _silent_broker(subject: Subject) -> Caption | None:
    cluster = subject.cluster
    if not (silent := fencings(cluster, subject.now_ms)) or not has_controller_candidate(cluster):
        return None
    broker = cluster.nodes[silent[0].broker_id]
    led = [partition for partition in subject.partitions if partition.leader == broker.node_id]
    if _is_away(broker):
        first = tr("{node} has stopped sending heartbeats.")
    elif broker.state is NodeState.STARTING:
        first = tr("{node} is starting, but its old session has not expired yet.")
    else:
        first = tr("{node} is running, but its heartbeats no longer arrive.")
    outlook = _after_fencing(subject, silent[0], led)
    if len(outlook) == 1 and any(partition.waits and broker.node_id in partition.silent for partition in subject.troubled):
        outlook.append(tr("Until then, acks=all writes wait for it."))
    text = sentences(first.format(node=broker.title), *outlook)
    is_stopped = any(partition.is_leaderless for partition in subject.troubled)
    return Caption(CaptionKind.SILENT_BROKER, text, Tone.ERROR if is_stopped else Tone.WARN, _remedies(subject, [broker]))


def _after_fencing(subject: Subject, fencing: Fencing, led: Sequence[Partition]) -> list[str]:
    when = tr("When its session expires,") if fencing.left_ms is None else tr("In {time}").format(time=countdown_words(fencing.left_ms))
    heirs: dict[int, list[Partition]] = {}
    for partition in led:
        heirs.setdefault(next_leader(subject.cluster, partition), []).append(partition)
    stranded = [partition for partition in heirs.pop(-1, []) if len(partition.isr) == 1]
    if len(heirs) == 1:
        ((heir, partitions),) = heirs.items()
        text = tr("{when} the controller will give up on it, and make broker {id} the leader of {partitions}.")
        text = text.format(when=when, id=heir, partitions=subject.name_of(partitions))
    elif heirs:
        text = tr("{when} the controller will give up on it, and elect {leaders}.").format(
            when=when, leaders=_leaders_words(subject, heirs)
        )
    elif any(fencing.broker_id in partition.isr and partition.leader != fencing.broker_id for partition in subject.partitions):
        text = tr("{when} the controller will give up on it, and remove it from the ISR.").format(when=when)
    else:
        text = tr("{when} the controller will give up on it.").format(when=when)
    if stranded:
        return [text, tr("No other in-sync replica can take over {partitions}.").format(partitions=subject.name_of(stranded))]
    return [text]


def _leaders_words(subject: Subject, led: Mapping[int, Sequence[Partition]]) -> str:
    """Pair each new leader with its partitions."""
    if len(led) > LEADERS_NAMED_MAX:
        return tr("new leaders for {partitions}").format(partitions=subject.name_of([each for some in led.values() for each in some]))
    return and_list(
        tr("broker {id} for {partitions}").format(id=node_id, partitions=subject.name_of(some)) for node_id, some in led.items()
    )


def _controller_election(subject: Subject) -> Caption | None:
    cluster = subject.cluster
    if not is_electing_controller(cluster) or not any(node.state is NodeState.IN_SERVICE for node in cluster.nodes.values()):
        return None
    text = sentences(
        tr("There is no active controller, so a new one is being elected."),
        tr("Until then, no partition can get a new leader or change its ISR.")
        if subject.troubled or any(map(_is_away, cluster.brokers))
        else tr("The brokers keep serving their partitions."),
    )
    return Caption(CaptionKind.CONTROLLER_ELECTION, text, Tone.WARN, _remedies(subject, cluster.controllers))


def _blocked_start(subject: Subject) -> Caption | None:
    cluster = subject.cluster
    broker = next((node for node in cluster.brokers if node.state is NodeState.STARTING), None)
    keepers = cluster.zookeepers if cluster.is_zookeeper_mode else voters_of(cluster.controllers, cluster.quorum)
    if broker is None or not keepers or 2 * sum(map(_is_away, keepers)) < len(keepers):
        return None
    if cluster.is_zookeeper_mode:
        text = tr("{node} cannot start until it has registered with ZooKeeper. That needs a majority of the ZooKeeper servers.")
    else:
        text = tr(
            "{node} cannot start until it has registered with the active controller. Electing one needs a majority of the controllers."
        )
    return Caption(CaptionKind.BLOCKED_START, text.format(node=broker.title), Tone.ERROR, _remedies(subject, keepers))


def _no_quorum(subject: Subject) -> Caption | None:
    if subject.cluster.health.level is not HealthLevel.NO_QUORUM or (caption := cluster_notice(subject)) is None:
        return None
    return caption._replace(kind=CaptionKind.NO_QUORUM)


def _no_leader(subject: Subject) -> Caption | None:
    cluster = subject.cluster
    if not cluster.can("see_node_states") or cluster.faults.cuts or cluster.controller_id < 0:
        return None
    waiting: dict[tuple[int, ...], list[Partition]] = {}
    for partition in subject.troubled:
        if partition.leader < 0 and (needed := needed_brokers(subject.topics[partition.topic], partition, cluster.nodes)):
            waiting.setdefault(needed, []).append(partition)
    if not waiting:
        return None
    needed = min(waiting, key=lambda ids: (len(ids), -len(waiting[ids])))
    partitions = waiting[needed]
    if len(needed) == 1:
        outlook = tr("The controller will elect a leader when {brokers} is back.")
    else:
        outlook = tr("A crash can lose records, so the controller will elect a leader only when {brokers} are back.")
    outlook = outlook.format(brokers=_brokers(needed))
    actions = _remedies(subject, [cluster.nodes[node_id] for node_id in needed])
    for broker in cluster.brokers:
        if broker.state is NodeState.IN_SERVICE and (stale := [each for each in partitions if broker.node_id in each.replicas]):
            text = tr("{node} is online, but may be missing records of {partitions}.").format(
                node=broker.title, partitions=subject.name_of(stale)
            )
            return Caption(CaptionKind.STALE_BROKER, sentences(text, outlook), Tone.ERROR, actions)
    text = tr("There is no leader for {partitions}.").format(partitions=subject.name_of(partitions))
    return Caption(CaptionKind.NO_LEADER, sentences(text, outlook), Tone.ERROR, actions)


def _other_interruption(subject: Subject) -> Caption | None:
    """Leave cut links, and leaders that have not taken over, to the cluster's notice."""
    is_interrupted = any(partition.is_leaderless for partition in subject.troubled)
    return cluster_notice(subject) if is_interrupted or subject.cluster.faults.cuts else None


def _too_few_in_sync(subject: Subject) -> Caption | None:
    short = [partition for partition in subject.troubled if is_below_min_isr(subject.topics[partition.topic], partition)]
    if not short:
        return None
    missing = sorted({node_id for partition in short for node_id in partition.replica_ids if node_id not in partition.isr})
    text = tr("The ISR of {partitions} is smaller than min.insync.replicas, so acks=all writes fail until enough replicas have caught up.")
    actions = _remedies(subject, [subject.cluster.nodes[node_id] for node_id in missing])
    return Caption(CaptionKind.TOO_FEW_IN_SYNC, text.format(partitions=subject.name_of(short)), Tone.ERROR, actions)


def _has_moved_from(broker: Node, partition: Partition) -> bool:
    """Whether a partition got a new leader because this broker went away, and not for an earlier reason."""
    election = partition.election
    if election is None or election.old_leader != broker.node_id:
        return False
    if broker.state is NodeState.STOPPED:
        # A controlled shutdown hands the partitions over before the broker stops.
        return broker.node_id not in election.candidates.new_isr
    return election.at_ms >= broker.since_ms


def _left_isr_words(subject: Subject) -> str:
    rebalancing = (group for group in subject.cluster.groups.values() if group.is_rebalancing)
    if any(tp.topic in subject.topics for group in rebalancing for tp in group.partitions):
        return tr("It has left the ISR, and writes continue without it. A group that is rebalancing may not read until it has finished.")
    return tr("It has left the ISR, and reads and writes continue without it.")


def _failed_over(subject: Subject) -> Caption | None:
    broker = max(filter(_is_away, subject.cluster.brokers), key=lambda node: node.since_ms, default=None)
    if broker is None:
        return None
    hosted = [partition for partition in subject.troubled if broker.node_id in partition.replicas]
    if any(broker.node_id in partition.isr for partition in hosted):
        return cluster_notice(subject)
    moved = [partition for partition in hosted if _has_moved_from(broker, partition)]
    actions = _remedies(subject, [broker])
    if not moved:
        effect = _left_isr_words(subject) if hosted else tr("It has none of the replicas shown here.")
        return Caption(CaptionKind.BROKER_OFFLINE, sentences(_state(broker), effect), Tone.WARN, actions)
    gap_ms = interruptions(subject.cluster, (partition.topic_partition for partition in moved), broker.since_ms).longest_gap_ms
    led: dict[int, list[Partition]] = {}
    for partition in moved:
        led.setdefault(partition.leader, []).append(partition)
    effect = (
        tr("After {span} without a leader, the controller elected {leaders}.") if gap_ms else tr("The controller has elected {leaders}.")
    )
    effect = effect.format(span=format_rounded_seconds(gap_ms), leaders=_leaders_words(subject, led))
    if any(partition.election is not None and partition.election.may_lose for partition in moved):
        isr = tr("The election was unclean, so records may have been lost.")
    elif len(isrs := {frozenset(partition.isr) for partition in hosted}) == 1:
        isr = tr("The ISR has shrunk to {brokers}.").format(brokers=_brokers(isrs.pop()))
    else:
        isr = tr("The ISRs have shrunk.")
    loss = loss_so_far(subject.cluster) if subject.is_project else ""
    return Caption(CaptionKind.FAILED_OVER, sentences(_state(broker), loss, effect, isr), Tone.WARN, actions)


def _catching_up(subject: Subject) -> Caption | None:
    for broker in subject.cluster.brokers:
        behind = [
            partition for partition in subject.troubled if broker.node_id in partition.replicas and broker.node_id not in partition.isr
        ]
        if behind and broker.state is NodeState.STARTING:
            text = tr("{node} is starting. It will copy the records that it missed, and then rejoin the ISR.")
        elif behind and broker.state is NodeState.IN_SERVICE:
            text = tr("{node} is behind on {partitions}. It will join the ISR once it has copied the leader's records.")
        else:
            continue
        return Caption(CaptionKind.CATCHING_UP, text.format(node=broker.title, partitions=subject.name_of(behind)), Tone.WARN)
    return None


def controller_news(subject: Subject) -> Caption | None:
    """Describe a recent controller election, or a controller that is away while the quorum works."""
    cluster = subject.cluster
    if cluster.health.level is HealthLevel.NO_QUORUM:
        return None
    away = [node for node in cluster.controllers if _is_away(node)]
    if (election := recent_controller_election(cluster, subject.now_ms)) is not None:
        elected = tr("{node} won the election, and is now the active controller.").format(node=cluster.nodes[election.leader].title)
        replay = NoticeAction(tr("Replay the election"), REPLAY_ELECTION, Link.quorum())
        if not away:
            return Caption(CaptionKind.CONTROLLER_ELECTED, elected, Tone.MUTED, (replay,))
        return Caption(CaptionKind.CONTROLLER_ELECTED, sentences(_state(away[0]), elected), Tone.WARN, (*_remedies(subject, away), replay))
    if not away or away[0].is_broker:
        return None
    text = sentences(_state(away[0]), tr("The other controllers are still a majority, so they can elect leaders."))
    return Caption(CaptionKind.CONTROLLER_DOWN, text, Tone.WARN, _remedies(subject, away))


def cluster_notice(subject: Subject) -> Caption | None:
    """Return what the banner on other pages says, but counting only the topics on screen."""
    cluster = subject.cluster
    if cluster.notice is None or (notice := cluster.notice_about(subject.topics)) is None:
        return None
    is_grave = Tone.ERROR in (notice.tone, HEALTH_SIGNS[cluster.health.level].tone)
    return Caption(CaptionKind.CLUSTER_NOTICE, notice.text, Tone.ERROR if is_grave else Tone.WARN, notice.actions)


def broker_back(subject: Subject) -> Caption | None:
    """Explain why a broker that has just returned does not lead its partitions again."""
    for broker in subject.cluster.brokers:
        if subject.now_ms - broker.since_ms >= RECENT_MS:
            continue
        led_before = [
            partition
            for partition in subject.partitions
            if (election := partition.election) is not None
            and election.old_leader == broker.node_id == partition.replica_ids[0]
            and election.at_ms < broker.since_ms
            and broker.node_id in partition.isr
        ]
        if led_before:
            text = tr("{node} has caught up and is back in the ISR. It follows {partitions} until a preferred leader election.")
            return Caption(CaptionKind.BROKER_BACK, text.format(node=broker.title, partitions=subject.name_of(led_before)))
    return None


def healthy(subject: Subject) -> Caption:
    """Say what the displayed topics can survive."""
    if not any(topic.partitions for topic in subject.topics.values()):
        return Caption(CaptionKind.HEALTHY, why_no_topics(subject.cluster))
    if subject.troubled:
        text = tr("Not every replica of {partitions} is in sync.").format(partitions=subject.name_of(subject.troubled))
        return Caption(CaptionKind.CATCHING_UP, text, Tone.WARN)
    if not all(topic.has_known_replicas for topic in subject.topics.values()):
        return Caption(CaptionKind.HEALTHY, tr("Every partition has a leader. The cluster does not report its replicas."))
    if len(subject.topics) == 1:
        state = tr("Every partition of {topic} has a leader (★), and all replicas are in sync.")
        state = state.format(topic=short_name(next(iter(subject.topics))))
    else:
        state = tr("Every partition has a leader, and all replicas are in sync.")
    if alone := subject.shown_of(subject.cluster.unreplicated):
        outlook = tr("There is no follower to take over {partitions} if a broker fails.").format(partitions=subject.name_of(alone))
    else:
        outlook = tr("If a leader's broker fails, a follower takes over.")
    return Caption(CaptionKind.HEALTHY, sentences(state, outlook))


FAULT_RULES: Final[tuple[Callable[[Subject], Caption | None], ...]] = (
    _starting,
    _controller_election,
    _blocked_start,
    _no_quorum,
    _silent_broker,
    _no_leader,
    _other_interruption,
    _too_few_in_sync,
    _failed_over,
    _catching_up,
)
"""Causes come before their symptoms. Only the first rule that applies is used."""
