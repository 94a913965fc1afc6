"""Composes the notice at the bottom of the central pane. In a sentence or two, the notice describes the current outage and its worst effect
on clients.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.ensemble import CONTROLLER_PATH, Ensemble
from kafkalab.ui.model.core.entities import Node, Quorum
from kafkalab.ui.model.core.faults import CLIENTS, Faults, FaultyLink, NameOf, party_list
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.outages import Outage
from kafkalab.ui.model.core.states import HealthLevel, NodeState, Tone
from kafkalab.ui.model.diagnoses.health import Health, voters_of
from kafkalab.ui.model.diagnoses.progress import logs_words
from kafkalab.ui.model.diagnoses.trouble import Costs
from kafkalab.ui.theme.formats import and_list, format_rounded_seconds

REPLAY_ELECTION: Final = "election.replay"
"""The action that replays the latest controller election."""
NAMED_MAX: Final = 3
"""The maximum number of names to list in a status message. The message must fit on one line, so a longer list is replaced by a count."""
_ONLY_SHOW: Final = frozenset(
    {
        "why",
        "compare_keys",
        "show",
        "proof",
        "record",
        "oldest_waiting",
        "lesson",
        "ledger.show",
        "connect.call",
        "offers/dismiss",
        "schemas.rejected",
        "schemas.subject",
        REPLAY_ELECTION,
    }
)


@dataclass(frozen=True, slots=True)
class NoticeAction:
    """A button in a notice.

    ``action`` is "restart", "resume", "heal", "show" (go to the link's target), "why" (explain the target's state) or "clients" (open the
    table of all clients). Findings also use "record", "proof", "fix" and "lesson".
    """

    label: str
    action: str
    link: Link
    subject: object = None
    """An optional argument to pass to the button's handler in place of ``link``. For example, a *Why?* button passes the event or error to
    explain (see ``model/why.py``).
    """

    @property
    def is_command(self) -> bool:
        """Whether the action modifies the cluster."""
        return self.action not in _ONLY_SHOW


@dataclass(frozen=True, slots=True)
class Notice:
    """A short description of how a fault affects clients, with suggested actions."""

    headline: str
    detail: str = ""
    actions: tuple[NoticeAction, ...] = ()
    tone: Tone = Tone.TEXT

    @classmethod
    def of_sentences(cls, sentences: Sequence[str], actions: tuple[NoticeAction, ...], tone: Tone = Tone.TEXT) -> Notice:
        """Build a :class:`Notice` whose headline is the first sentence. Empty sentences are skipped."""
        present = [sentence for sentence in sentences if sentence]
        return cls(present[0] if present else "", " ".join(present[1:]), actions, tone)

    @property
    def text(self) -> str:
        """The headline and the detail as one paragraph."""
        return f"{self.headline} {self.detail}" if self.detail else self.headline


def compose_notice(
    nodes: Sequence[Node],
    health: Health,
    outages: Mapping[int, Outage],
    faults: Faults,
    costs: Costs,
    quorum: Quorum,
    name_of: NameOf,
    ensemble: Ensemble | None = None,
) -> Notice | None:
    """Build a notice that describes the cluster's problems, or return None if the cluster is healthy.

    :param ensemble: the ZooKeeper ensemble, if the cluster runs in ZooKeeper mode.
    """
    if health.level in (HealthLevel.HEALTHY, HealthLevel.STARTING):
        return None
    out = [node for node in nodes if node.state not in (NodeState.IN_SERVICE, NodeState.STARTING)]
    cuts = faults.cuts
    cut_links = _cut_links_text(cuts, name_of) if cuts else ""
    if ensemble is not None and health.level in (HealthLevel.NO_QUORUM, HealthLevel.NO_CONTROLLER):
        sentences = _no_controller_text(nodes, out, health, costs, ensemble)
        needed_first = sorted(out, key=lambda node: node.is_zookeeper == (ensemble.leader_id >= 0))
        actions = _actions(needed_first, cuts, health.link)
        return Notice.of_sentences([cut_links, *sentences], actions, Tone.ERROR)
    if health.level is HealthLevel.NO_QUORUM:
        # List the controllers first, because a restarted broker cannot be unfenced until the quorum is restored.
        controllers_first = sorted(out, key=lambda node: not node.is_controller)
        if quorum.leader_id >= 0:
            sentences = [_state_text(out), _majority_lost_text(nodes, out, quorum), _worst_impact_text(health, costs)]
        elif _has_running_broker(nodes):
            sentences = [tr("The controller quorum has no leader."), _available_operations_text(health, costs)]
        else:
            sentences = [tr("The quorum has no leader and all brokers are down. Reads and writes are unavailable.")]
        if starting := [node for node in nodes if _is_starting(node)]:
            sentences.append(tr("{names} cannot finish starting without an active controller.").format(names=_names(starting)))
        return Notice.of_sentences([cut_links, *sentences], _actions(controllers_first, cuts, health.link), Tone.ERROR)
    # Sort the offline brokers by how many leaderless partitions they could lead, highest first.
    helpful = sorted(out, key=lambda node: -costs.could_lead.get(node.node_id, 0))
    actions = _actions(helpful, cuts, Link.quorum() if ensemble is None else Link.controller())
    brokers = [node for node in out if node.is_broker]
    if brokers:
        return _offline_brokers_notice(nodes, brokers, health, outages, cuts, costs, actions)
    cost = _worst_impact_text(health, costs)
    if out:
        return Notice.of_sentences([_state_text(out), _majority_lost_text(nodes, out, quorum), cost], actions)
    if cuts:
        return Notice(cut_links, cost or _session_warning(nodes, faults, ensemble) or _harmless_cut_words(cuts, quorum, name_of), actions)
    coming = [_startup_text(node) for node in nodes if _is_starting(node)]
    if not coming and not cost:
        return None
    return Notice.of_sentences(
        [*coming[:1], cost],
        (NoticeAction(tr("Show details"), "show", health.link), NoticeAction(tr("Show the failover"), "show", Link.failover())),
    )


def starvation_notice(health: Health, costs: Costs, *, has_quorum: bool = True) -> Notice:
    """Build the warning for CPU starvation. It does not name any node, because fenced brokers and lost elections are only symptoms of the
    CPU shortage.
    """
    if health.level is HealthLevel.NO_QUORUM and has_quorum:
        cost = tr("The quorum has no leader because requests between the controllers are timing out.")
    elif health.level in (HealthLevel.HEALTHY, HealthLevel.STARTING):
        cost = tr("Requests are slow, and healthy nodes may time out.")
    else:
        cost = _worst_impact_text(health, Costs(below_min_isr=costs.below_min_isr)) or tr("Healthy nodes are timing out.")
    return Notice(tr("This machine is overloaded: the nodes are waiting for CPU time."), cost)


def _majority_lost_text(nodes: Sequence[Node], out: Sequence[Node], quorum: Quorum) -> str:
    """Describe a quorum that has lost a majority of its voters. The leader takes a few seconds to detect this, and remains the leader until
    then.
    """
    if any(node.is_zookeeper for node in out):
        return _ensemble_text(nodes, out)
    voters = {node.node_id for node in voters_of(nodes, quorum)}
    count = len(voters - {node.node_id for node in out})
    if 2 * count <= len(voters):
        return tr("A quorum needs {needed} of the {total} voters. Leader election and topic creation are unavailable.").format(
            needed=len(voters) // 2 + 1, total=len(voters)
        )
    return trn(
        "{count} of {n} controller still forms a quorum.", "{count} of {n} controllers still form a quorum.", len(voters), count=count
    )


def _ensemble_text(nodes: Sequence[Node], out: Sequence[Node]) -> str:
    total = sum(node.is_zookeeper for node in nodes)
    count = total - sum(node.is_zookeeper for node in out)
    if 2 * count > total:
        return tr("ZooKeeper still has a quorum ({count} of {total} servers).").format(count=count, total=total)
    return (
        tr("ZooKeeper needs {needed} of its {total} servers to form a quorum.").format(needed=total // 2 + 1, total=total)
        if total > 1
        else ""
    )


def _no_controller_text(nodes: Sequence[Node], out: Sequence[Node], health: Health, costs: Costs, ensemble: Ensemble) -> list[str]:
    """Build the warning text for a ZooKeeper-mode cluster that has no ZooKeeper leader or no controller."""
    seat = ensemble.znode(CONTROLLER_PATH)
    servers = [node for node in out if node.is_zookeeper]
    if ensemble.leader_id < 0:
        is_minority = 2 * len(servers) >= sum(node.is_zookeeper for node in nodes)
        lost = [_state_text(servers) if servers else "", _ensemble_text(nodes, out) if is_minority else tr("ZooKeeper has no leader.")]
    elif holder := [node for node in nodes if node.node_id == ensemble.holder_id]:
        held = tr("Broker {id} owns the /controller znode until its session expires.").format(id=ensemble.holder_id)
        lost = [_state_text(holder) if holder[0] in out else "", held]
    elif seat is not None and (not seat.owner or seat.owner in ensemble.sessions):
        lost = [tr("No broker can become the controller while the /controller znode exists.")]
    else:
        lost = [tr("No broker is currently the controller.")]
    rest = (
        _available_operations_text(health, costs)
        if _has_running_broker(nodes)
        else tr("All brokers are down. Reads and writes are unavailable.")
    )
    return [*lost, rest]


def _session_warning(nodes: Sequence[Node], faults: Faults, ensemble: Ensemble | None) -> str:
    """Build the warning for a broker that cannot reach ZooKeeper. Such a broker stays online only until its session expires."""
    servers = [node.node_id for node in nodes if node.is_zookeeper and not node.is_down]
    alone = [node for node in nodes if node.is_broker and len(faults.cut_off_from(node.node_id, servers)) == len(servers)]
    if ensemble is None or not alone:
        return ""
    return trn(
        "{nodes} will be fenced when its session expires.",
        "{nodes} will be fenced when their sessions expire.",
        len(alone),
        nodes=_names(alone),
    )


def _has_running_broker(nodes: Sequence[Node]) -> bool:
    return any(node.is_broker and not node.is_down and node.state is not NodeState.PAUSED and not _is_starting(node) for node in nodes)


def _startup_text(node: Node) -> str:
    name = _names([node])
    return (
        tr("{name} is starting: {progress}.").format(name=name, progress=logs_words(node.logs))
        if node.logs
        else tr("{name} is starting.").format(name=name)
    )


def _is_starting(node: Node) -> bool:
    return node.is_broker and node.state is NodeState.STARTING


def _offline_brokers_notice(
    nodes: Sequence[Node],
    brokers: Sequence[Node],
    health: Health,
    outages: Mapping[int, Outage],
    cuts: Sequence[FaultyLink],
    costs: Costs,
    actions: tuple[NoticeAction, ...],
) -> Notice:
    """The notice for offline brokers."""
    is_cut_off = all(any(cut.touches(node.node_id) for cut in cuts) and not node.is_down for node in brokers)
    state = _state_text(brokers, is_cut_off=is_cut_off)
    if health.level is HealthLevel.OFFLINE and not any(node.is_broker and node.state is NodeState.IN_SERVICE for node in nodes):
        return Notice(state, tr("No brokers are online. Reads and writes are unavailable."), actions, Tone.ERROR)
    stale = [node for node in brokers if node.node_id in costs.stale_leads]
    if stale:
        return Notice(state, _stale_leaders_text(stale, health), actions)
    known = [outages[node.node_id] for node in brokers if node.node_id in outages]
    return Notice(state, _worst_impact_text(health, costs, include_under_replicated=False) or _recovery_text(known), actions)


def _worst_impact_text(health: Health, costs: Costs, *, include_under_replicated: bool = True) -> str:
    """Describe the worst current effect on clients. Returns an empty string if reads and writes still work.

    :param include_under_replicated: if there is no worse problem, mention under-replicated partitions even though clients do not notice
        them.
    """
    if health.leaderless and costs.unaware.total() == health.leaderless:
        return trn(
            "Broker {ids} was elected leader but has not started serving requests yet. Writes to its partitions are blocked.",
            "Brokers {ids} were elected leaders but have not started serving requests yet. Writes to their partitions are blocked.",
            len(costs.unaware),
            ids=and_list(sorted(costs.unaware)),
        )
    if health.leaderless:
        if costs.below_min_isr:
            return trn(
                "{n} partition has no leader, so writes to it are blocked. On some other partitions, acks=all writes fail until the ISR "
                "grows.",
                "{n} partitions have no leader, so writes to them are blocked. On some other partitions, acks=all writes fail until the "
                "ISR grows.",
                health.leaderless,
            )
        if health.waiting:
            return trn(
                "{n} partition has no leader, so writes to it are blocked. On some other partitions, acks=all writes are blocked "
                "until the ISR shrinks.",
                "{n} partitions have no leader, so writes to them are blocked. On some other partitions, acks=all writes are blocked "
                "until the ISR shrinks.",
                health.leaderless,
            )
        return trn(
            "{n} partition has no leader, so writes to it are blocked.",
            "{n} partitions have no leader, so writes to them are blocked.",
            health.leaderless,
        )
    if costs.unreached:
        return trn(
            "Clients cannot reach the leader for {n} partition, so reads and writes on that partition time out.",
            "Clients cannot reach the leaders for {n} partitions, so reads and writes on those partitions time out.",
            costs.unreached,
        )
    if costs.below_min_isr:
        return trn(
            "{n} partition has fewer in-sync replicas than min.insync.replicas, so acks=all writes fail.",
            "{n} partitions have fewer in-sync replicas than min.insync.replicas, so acks=all writes fail.",
            costs.below_min_isr,
        )
    if health.waiting:
        if not costs.awaited:
            return trn(
                "acks=all writes are blocked on {n} partition: the followers cannot keep up with the leader.",
                "acks=all writes are blocked on {n} partitions: the followers cannot keep up with the leader.",
                health.waiting,
            )
        if len(costs.awaited) == 1:
            return trn(
                "acks=all writes are blocked on {n} partition until broker {id} responds or leaves the ISR.",
                "acks=all writes are blocked on {n} partitions until broker {id} responds or leaves the ISR.",
                health.waiting,
                id=costs.awaited[0],
            )
        return trn(
            "acks=all writes are blocked on {n} partition until brokers {ids} respond or leave the ISR.",
            "acks=all writes are blocked on {n} partitions until brokers {ids} respond or leave the ISR.",
            health.waiting,
            ids=and_list(costs.awaited),
        )
    if costs.awaited:
        return trn(
            "A write with acks=all would wait until broker {ids} responds or leaves the ISR.",
            "A write with acks=all would wait until brokers {ids} respond or leave the ISR.",
            len(costs.awaited),
            ids=and_list(costs.awaited),
        )
    if costs.is_internal_topic_offline:
        return tr("An internal topic has partitions without a leader, so some groups or transactions may have no coordinator.")
    if health.under_replicated and include_under_replicated:
        return trn(
            "{n} partition is under-replicated, but reads and writes continue.",
            "{n} partitions are under-replicated, but reads and writes continue.",
            health.under_replicated,
        )
    return ""


def _harmless_cut_words(cuts: Sequence[FaultyLink], quorum: Quorum, name_of: NameOf) -> str:
    """Describe network partitions that do not affect any client."""
    if any(cut.touches(member.node_id) for cut in cuts for member in quorum.voters):
        return tr("{node} leads the quorum in epoch {epoch}. Every partition has a leader, and all replicas are in sync.").format(
            node=name_of(quorum.leader_id).capitalize(), epoch=quorum.epoch
        )
    return tr("Every partition has a leader, and all replicas are in sync.")


def _recovery_text(outages: Sequence[Outage]) -> str:
    """Describe how long writes were interrupted after brokers went offline. The text names no client, because only the first write to each
    partition is known, and other clients may have resumed much later.
    """
    ended = [outage for outage in outages if outage.led_after_ms >= 0 and not outage.is_superseded]
    if not ended:
        return tr("Every partition has a leader, so writes can continue.")
    worst = max(ended, key=lambda outage: (outage.led_after_ms, outage.last_written_after_ms))
    span = format_rounded_seconds(worst.led_after_ms)
    if not worst.resumed_words:
        return tr("New leaders were elected after {span}, so writes can continue.").format(span=span)
    return tr("New leaders were elected after {span}; {resumed}.").format(span=span, resumed=worst.resumed_words)


def _stale_leaders_text(stale: Sequence[Node], health: Health) -> str:
    """Describe isolated brokers that still act as leaders."""
    names = _names(stale)
    if not health.leaderless:
        return trn(
            "{nodes} has not detected that it lost leadership, and clients with stale metadata are still using it. Records written to"
            " it without acks=all will be lost.",
            "{nodes} have not detected that they lost leadership, and clients with stale metadata are still using them. Records "
            "written to them without acks=all will be lost.",
            len(stale),
            nodes=names,
        )
    leaderless = trn("{n} partition has no leader.", "{n} partitions have no leader.", health.leaderless)
    still = trn(
        "{nodes} has not detected that it lost leadership, and clients with stale metadata are still using it.",
        "{nodes} have not detected that they lost leadership, and clients with stale metadata are still using them.",
        len(stale),
        nodes=names,
    )
    return f"{leaderless} {still}"


def _available_operations_text(health: Health, costs: Costs) -> str:
    """Describe the operations that still work without an active controller."""
    if health.leaderless:
        is_affected = health.waiting or costs.awaited or costs.below_min_isr
        others = tr("acks=all writes to other partitions are blocked") if is_affected else tr("other partitions are not affected")
        return trn(
            "{n} partition has no leader, and none can be elected; {others}.",
            "{n} partitions have no leader, and none can be elected; {others}.",
            health.leaderless,
            others=others,
        )
    if health.waiting:
        return trn(
            "acks=all writes are blocked on {n} partition because unresponsive replicas cannot be removed from the ISR without an "
            "active controller.",
            "acks=all writes are blocked on {n} partitions because unresponsive replicas cannot be removed from the ISR without an "
            "active controller.",
            health.waiting,
        )
    return _worst_impact_text(health, costs, include_under_replicated=False) or tr(
        "Reads and writes continue, but leader election and topic creation are unavailable."
    )


def _names(nodes: Sequence[Node]) -> str:
    if len(nodes) == 1:
        return nodes[0].title
    ids = and_list(node.node_id for node in nodes)
    if all(node.is_broker for node in nodes):
        return tr("Brokers {ids}").format(ids=ids)
    if all(node.is_zookeeper for node in nodes):
        return tr("ZooKeeper {ids}").format(ids=ids)
    return tr("Controllers {ids}").format(ids=ids) if all(node.is_controller for node in nodes) else tr("Nodes {ids}").format(ids=ids)


def _state_text(nodes: Sequence[Node], *, is_cut_off: bool = False) -> str:
    count, names = len(nodes), _names(nodes)
    if all(node.state is NodeState.PAUSED for node in nodes):
        if is_cut_off:
            return trn("{nodes} is isolated and paused.", "{nodes} are isolated and paused.", count, nodes=names)
        return trn("{nodes} is paused.", "{nodes} are paused.", count, nodes=names)
    if all(node.state is NodeState.STOPPED for node in nodes):
        return trn("{nodes} is stopped.", "{nodes} are stopped.", count, nodes=names)
    if all(node.is_down for node in nodes):
        return trn("{nodes} is down.", "{nodes} are down.", count, nodes=names)
    if is_cut_off:
        return trn("{nodes} is isolated and offline.", "{nodes} are isolated and offline.", count, nodes=names)
    return trn("{nodes} is offline.", "{nodes} are offline.", count, nodes=names)


def _cut_links_text(cuts: Sequence[FaultyLink], name_of: NameOf) -> str:
    """Describe which network links are cut, for example that a broker is isolated from the controllers."""
    common = set.intersection(*({cut.a, cut.b} for cut in cuts)) - {CLIENTS}
    if not common:
        return trn("{n} network link is down.", "{n} network links are down.", len(cuts))
    party = min(common)
    name = name_of(party)
    others = [cut.other(party) for cut in cuts]
    names = party_list(others, name_of) if len(others) <= NAMED_MAX else tr("{count} others", "nodes").format(count=len(others))
    if all(cut.is_unheard(party) for cut in cuts):
        is_one = len(others) == 1 and others != [CLIENTS]
        text = tr("{target} is not receiving traffic from {source}.") if is_one else tr("{target} cannot receive traffic from {source}.")
        return text.format(target=names[:1].upper() + names[1:], source=name)
    name = f"{name[:1].upper()}{name[1:]}"
    if all(cut.is_unheard(other) for cut, other in zip(cuts, others, strict=True)):
        return tr("{target} is not receiving traffic from {source}.").format(target=name, source=names)
    return tr("{name} is isolated from {names}.").format(name=name, names=names)


def _actions(out: Sequence[Node], cuts: Sequence[FaultyLink], office: Link) -> tuple[NoticeAction, ...]:
    actions: list[NoticeAction] = []
    if cuts:
        actions.append(NoticeAction(tr("Heal all links"), "heal", Link.cluster()))
    if out:
        node = out[0]
        if node.state is NodeState.PAUSED:
            actions.append(NoticeAction(tr("Resume {node}").format(node=node.name), "resume", node.link))
        elif node.is_down:
            actions.append(NoticeAction(tr("Restart {node}").format(node=node.name), "restart", node.link))
    actions.append(NoticeAction(tr("Show the failover"), "show", Link.failover()))
    actions.append(NoticeAction(tr("Why?"), "why", out[0].link if out else _likely_source(cuts) if cuts else office))
    return tuple(actions)


def _likely_source(cuts: Sequence[FaultyLink]) -> Link:
    """Return the likely source of a network problem. If several network links are down and they all involve the same node, return that
    node. Otherwise, return the first link that is down.
    """
    common = set.intersection(*({cut.a, cut.b} for cut in cuts)) - {CLIENTS}
    return Link.node(min(common)) if common and len(cuts) > 1 else cuts[0].link
