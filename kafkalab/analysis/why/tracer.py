"""Traces events back to their causes and builds a causal chain."""

from collections.abc import Collection
from dataclasses import replace
from itertools import groupby
from math import inf
from typing import Final

from kafkalab.analysis.telemetry.ledger import RecordsLost
from kafkalab.analysis.why.chain import Chain, ChainStep, ClusterResource
from kafkalab.analysis.why.faults import CLIENTS, absences, link_faults, obstacles
from kafkalab.analysis.why.history import EventHistory
from kafkalab.analysis.why.zookeeper import succession
from kafkalab.analysis.wording import words_of
from kafkalab.analysis.wording.faults import cut_off
from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.protocol.apis import ApiRole, api_names_with
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.engine.telemetry.rules import RuleChanged, RuleHit
from kafkalab.engine.telemetry.voice import Voice

SAME_COMMIT_TOLERANCE_MS: Final = 1_000.0
"""The maximum difference between the timestamps of events from the same controller commit. Each event is timestamped separately, so the
times can differ on a busy machine.
"""
STEPS_MAX: Final = 40
"""The maximum number of steps to trace in a chain of causes."""
_UNCLEAN: Final = "unclean.leader.election.enable"
_MEMBER_APIS: Final = frozenset(api_names_with(ApiRole.HEARTBEAT, ApiRole.MEMBERSHIP)) - {"LeaveGroup"}
_BEGINS_REBALANCE: Final = frozenset({"PreparingRebalance", "Assigning", "NotReady"})
_SETTLED: Final = frozenset({"Stable", "Empty", "Dead"})


class Tracer:
    """Builds one causal chain. The caller adds the outcome that needs explaining. The tracer then adds the recorded causes of that
    outcome.
    """

    def __init__(self, history: EventHistory, say: Voice) -> None:
        self.history = history
        self.say = say
        self._steps: list[tuple[float, ChainStep]] = []
        self._seen: set[int] = set()
        self._effect_ms = inf
        """The timestamp of the effect that is currently being explained. Causes are always listed before their effect, even if they have
        later timestamps.
        """

    def chain(self) -> Chain:
        """Return the causal chain built so far. If a node was isolated by cutting several network links, those cuts are combined into one
        step.
        """
        ordered = [step for _, step in sorted(self._steps, key=lambda placed: placed[0])]
        steps: list[ChainStep] = []
        for _, alike in groupby(ordered, _command_of):
            first, *more = alike
            if more and isinstance(first.event, ev.LinkCut):
                targets = [step.event.target for step in (first, *more) if isinstance(step.event, ev.LinkCut)]
                first = replace(first, headline=cut_off(first.event, list(dict.fromkeys(targets)), self.say))
            steps.append(first)
        return Chain(tuple(steps))

    def add(self, step: ChainStep) -> None:
        """Add a step to the chain of causes. Use this method for steps that have no corresponding telemetry event."""
        if all(step != known for _, known in self._steps):
            self._steps.append((min(step.at_ms, self._effect_ms), step))

    def missing(self, at_ms: float, sentence: str) -> None:
        """Add a note to the explanation, saying that a cause was not recorded."""
        self.add(ChainStep(at_ms, sentence, is_missing=True))

    def tell(self, *events: ev.Event | None) -> None:
        """Add events to the causal chain without tracing their causes."""
        for event in events:
            if event is not None and id(event) not in self._seen:
                self._seen.add(id(event))
                self._add_event(event)

    def trace(self, *events: ev.Event | None) -> bool:
        """Add events and their causes to the causal chain. Return False if there were no events to add."""
        for event in events:
            if event is not None and id(event) not in self._seen:
                self._seen.add(id(event))
                later_ms, self._effect_ms = self._effect_ms, min(self._effect_ms, event.at_ms)
                if len(self._seen) <= STEPS_MAX:
                    self._trace_causes(event)
                else:
                    self.missing(0.0, self.say.tr("Earlier causes are not shown."))
                self._add_event(event)
                self._effect_ms = later_ms
        return any(event is not None for event in events)

    def _add_event(self, event: ev.Event) -> None:
        words = words_of(event, self.say)
        reason = ", ".join(words.details) if _needs_details(event) else ""
        step = ChainStep(event.at_ms, words.headline, words.details, _subject_of(event), event, reason=reason)
        self._steps.append((min(event.at_ms, self._effect_ms), step))

    def _trace_causes(self, event: ev.Event) -> None:
        history = self.history
        match event:
            case ev.PartitionChanged():
                self._partition_changed(event)
            case ev.BrokerFenced() if (ended := self._last_session(event)) is not None:
                self.trace(ended)
                # If the fenced broker was the controller, it could not be fenced until a new controller was elected. Include that election
                # among the causes.
                self.trace(
                    *history.find(zk.ControllerElectionStepped, ended.at_ms, event.at_ms, lambda election: election.step == "won")[-1:]
                )
            case ev.BrokerFenced() if event.silent_ms:
                self.silence(event.broker_id, [event.node_id], event.at_ms - event.silent_ms, event.at_ms)
            case ev.BrokerFenced():
                # If the broker re-registered at the same moment that it was fenced, it must have restarted before its old session expired.
                started = history.latest(ev.NodeStarted, event.at_ms, lambda start: start.node_id == event.broker_id)
                registered = history.find(ev.BrokerRegistered, event.at_ms, event.at_ms, lambda other: other.broker_id == event.broker_id)
                self.trace(started if registered else None)
            case ev.NodeStarted():
                self.trace(*absences(history, event.node_id, event.at_ms - 1, event.at_ms))
            case ev.QuorumLeaderElected():
                self._quorum_leader_elected(event)
            case zk.ZkSessionEnded() if event.is_expired and event.broker_id >= 0:
                self.silence(event.broker_id, self._servers(), event.at_ms - event.timeout_ms, event.at_ms)
            case zk.ZkSessionChanged() if event.state == "expired":
                self.trace(history.latest(zk.ZkSessionEnded, event.at_ms, lambda other: other.session_id == event.session_id))
            case zk.EnsembleLeaderElected():
                self._ensemble_leader_elected(event)
            case zk.ControllerElectionStepped():
                self._election_stepped(event)
            case ev.LogTruncated() | RecordsLost() | ev.FirstWriteAcknowledged():
                self.trace(self.election(event.topic, event.partition, event.at_ms))
            case ev.CoordinatorLoaded():
                self.trace(self.election(OFFSETS_TOPIC, event.partition, event.at_ms))
            case RuleHit():
                self.rule(event.applied.rule_id, event.at_ms)

    # --- nodes and rules ---------------------------------------------------------------------------

    def silence(self, node_id: int, peers: Collection[int] | None, since_ms: float, until_ms: float) -> None:
        """Explain why a node was unreachable from its peers during a time range, and add the explanation to the chain of causes. If
        ``peers`` is None, all other nodes are considered.
        """
        if not self.trace(*obstacles(self.history, node_id, peers, since_ms, until_ms)):
            self.missing(
                until_ms, self.say.tr("No recorded fault explains why {node} stopped responding.").format(node=self.say.node(node_id))
            )

    def rule(self, rule_id: int, at_ms: float) -> None:
        """Add the event that created or enabled a fault rule to the chain of causes."""
        self.tell(self.history.latest(RuleChanged, at_ms, lambda event: event.rule_id == rule_id and event.change in ("added", "on")))

    def _quorum_leader_elected(self, event: ev.QuorumLeaderElected) -> None:
        history = self.history
        former = history.latest(ev.QuorumLeaderElected, event.at_ms, lambda election: election.epoch < event.epoch)
        since_ms = -inf if former is None else former.at_ms
        changes = history.find(ev.RaftStateChanged, since_ms, event.at_ms)
        own = [change for change in changes if change.node_id == event.node_id]
        # Find the start of the election: the last time that the winning node stopped being a follower or leader. To keep the explanation
        # short, omit any unsuccessful voting rounds that followed.
        stood = next((change for change in reversed(own) if change.old_state in ("follower", "leader")), own[0] if own else None)
        if former is not None:
            resigned = next((change for change in changes if (change.node_id, change.new_state) == (former.node_id, "resigned")), None)
            began_ms = min((change.at_ms for change in (stood, resigned) if change is not None), default=event.at_ms)
            if resigned is None:
                self.silence(former.node_id, [event.node_id], began_ms, began_ms)
            else:
                faults = obstacles(history, former.node_id, None, began_ms, resigned.at_ms)
                others = {change.node_id for change in changes} | set(former.votes)
                self.trace(
                    *faults or [absence for other in sorted(others) for absence in absences(history, other, began_ms, began_ms)], resigned
                )
        votes = history.find(
            ev.VoteAnswered,
            since_ms,
            event.at_ms,
            lambda vote: (vote.candidate_id, vote.epoch, vote.pre_vote) == (event.node_id, event.epoch, False),
        )
        self.tell(stood, next((change for change in own if (change.new_state, change.epoch) == ("candidate", event.epoch)), None), *votes)

    # --- ZooKeeper ---------------------------------------------------------------------------------

    def _servers(self) -> set[int] | None:
        """Return the ids of the ZooKeeper servers, or None if no startup event was recorded for any server."""
        return {started.node_id for started in self.history.find(ev.NodeStarted, where=lambda event: event.role == ZOOKEEPER)} or None

    def _last_session(self, fenced: ev.BrokerFenced) -> zk.ZkSessionEnded | None:
        """Return the event that reports the end of a broker's ZooKeeper session. Events from before the broker last came online are
        ignored.
        """
        history, broker_id = self.history, fenced.broker_id
        back = history.latest(ev.BrokerUnfenced, fenced.at_ms - 1, lambda event: event.broker_id == broker_id)
        since_ms = -inf if back is None else back.at_ms
        ends = history.find(
            zk.ZkSessionEnded, since_ms, fenced.at_ms + SAME_COMMIT_TOLERANCE_MS, lambda event: event.broker_id == broker_id
        )
        return next((end for end in ends if end.ephemerals), None)

    def _ensemble_leader_elected(self, event: zk.EnsembleLeaderElected) -> None:
        history = self.history
        if (former := history.latest(zk.EnsembleLeaderElected, event.at_ms, lambda election: election.epoch < event.epoch)) is None:
            return
        looks = history.find(zk.EnsembleStateChanged, former.at_ms, event.at_ms, lambda change: change.new_state == "looking")
        began_ms, servers = looks[0].at_ms if looks else event.at_ms, self._servers()
        # Either the leader became unreachable, or its followers did.
        if not self.trace(*obstacles(history, former.node_id, servers, began_ms, began_ms)):
            self.trace(
                *(absence for other in sorted(servers or former.followers) for absence in absences(history, other, began_ms, began_ms))
            )
        self.tell(*looks[:1])

    def _election_stepped(self, event: zk.ControllerElectionStepped) -> None:
        is_of_winner = event.step in ("won", "read", "pushed")
        steps = succession(self.history, event.controller_epoch - is_of_winner)
        if event.step in ("read", "pushed"):
            self.trace(steps.won)
            self.tell(steps.read)
        elif event.step == "won" and steps.vacant is not None:
            self.trace(steps.vacant)
        elif event.step != "lost" and not self.trace(steps.ended) and steps.former is not None and steps.vacant is not None:
            self.missing(
                steps.vacant.at_ms - 1,
                self.say.tr(
                    "A client or the controller itself deleted the /controller znode while the controller's ZooKeeper session was "
                    "still active."
                ),
            )

    # --- partitions --------------------------------------------------------------------------------

    def changes(self, topic: str, partition: int, until_ms: float = inf) -> list[ev.PartitionChanged]:
        """Return a partition's changes up to ``until_ms``, newest first, ignoring any deleted topic with the same name."""
        deleted = self.history.latest(ev.TopicDeleted, until_ms, lambda event: event.topic == topic)
        since_ms = -inf if deleted is None else deleted.at_ms
        return self.history.find(
            ev.PartitionChanged, since_ms, until_ms, lambda event: (event.topic, event.partition) == (topic, partition)
        )[::-1]

    def election(self, topic: str, partition: int, until_ms: float = inf) -> ev.PartitionChanged | None:
        """Return a partition's last leader change at or before ``until_ms``."""
        return next((change for change in self.changes(topic, partition, until_ms) if change.old_leader != change.new_leader), None)

    def departure(self, topic: str, partition: int, broker_id: int, until_ms: float) -> ev.PartitionChanged | None:
        """Return the last change that removed a broker from a partition's ISR, at or before ``until_ms``."""
        return next(
            (change for change in self.changes(topic, partition, until_ms) if broker_id in {*change.old_isr} - {*change.new_isr}), None
        )

    def setting(self, topic: str, name: str, until_ms: float) -> ev.SettingsChanged | None:
        """Return the last change to a topic config at or before ``until_ms``."""
        return self.history.latest(
            ev.SettingsChanged,
            until_ms,
            lambda event: (event.kind, event.name) == ("topic", topic) and name in (change.name for change in event.changes),
        )

    def _partition_changed(self, event: ev.PartitionChanged) -> None:
        history, at_ms = self.history, event.at_ms
        is_election = event.old_leader != event.new_leader
        replaced = {event.old_leader} - {-1} if is_election and event.election != "preferred" else set()
        for broker_id in sorted({*event.old_isr} - {*event.new_isr} | replaced):
            near = history.find(ev.BrokerFenced, at_ms - SAME_COMMIT_TOLERANCE_MS, at_ms + SAME_COMMIT_TOLERANCE_MS)
            if not self.trace(*(other for other in near if (other.broker_id, other.node_id) == (broker_id, event.node_id))):
                # The event already states its cause (a shutdown, a reassignment or follower lag), so do not report the cause as unknown.
                self.trace(*obstacles(history, broker_id, [event.old_leader], at_ms, at_ms))
        if not is_election or event.new_leader < 0:
            return
        earlier = [
            change for change in self.changes(event.topic, event.partition, at_ms) if change.new_leader_epoch < event.new_leader_epoch
        ]
        if event.old_leader < 0:
            leaderless = next((change for change in earlier if change.old_leader != change.new_leader), None)
            if not self.trace(leaderless):
                self.missing(at_ms, self.say.tr("No recorded event explains why the partition lost its leader."))
            elif leaderless is not None:
                self.tell(
                    *history.find(
                        ev.BrokerUnfenced,
                        leaderless.at_ms,
                        at_ms + SAME_COMMIT_TOLERANCE_MS,
                        lambda other: other.broker_id == event.new_leader,
                    )[:1]
                )
        if event.new_leader not in event.old_isr:
            self.trace(self.departure(event.topic, event.partition, event.new_leader, at_ms))
        if event.election == "unclean":
            self.tell(self.setting(event.topic, _UNCLEAN, at_ms))

    # --- groups ------------------------------------------------------------------------------------

    def rebalances(self, group_id: str, since_ms: float, until_ms: float) -> bool:
        """Find a group's rebalances in a time range, and add their start and completion events to the causal chain. Return whether any were
        found.
        """
        history = self.history
        # Search slightly past the end of the range, because a group's state change is reported just after the corresponding rebalance step.
        states = history.find(ev.GroupStateChanged, since_ms, until_ms + SAME_COMMIT_TOLERANCE_MS, lambda event: event.group_id == group_id)
        late = [change for change in states if change.at_ms > until_ms]
        states = states[: len(states) - len(late)]
        if late and (not states or states[-1].new_state not in _SETTLED):
            states.append(late[0])
        told = [change for change in states if change.new_state in _BEGINS_REBALANCE | _SETTLED or change.old_state in _SETTLED]
        steps = history.find(RebalanceStepped, since_ms, until_ms, lambda event: event.group_id == group_id)
        if steps:
            self._coordinator_moved(steps[0])
        for step in _ends([step for step in steps if step.removal]):
            self._members_removed(step)
        self.tell(*_ends(told))
        if len(told) > len(_ends(told)):
            self.missing(told[-STEPS_MAX // 4].at_ms - 1, self.say.tr("Additional group changes are not shown."))
        return bool(told or steps)

    def _coordinator_moved(self, first: RebalanceStepped) -> None:
        before = self.history.latest(
            RebalanceStepped, first.at_ms, lambda event: event.group_id == first.group_id and event.at_ms < first.at_ms
        )
        if before is None or before.coordinator_epoch == first.coordinator_epoch:
            return
        moves = self.history.find(
            ev.PartitionChanged,
            before.at_ms,
            first.at_ms,
            lambda event: (event.topic, event.old_leader, event.new_leader) == (OFFSETS_TOPIC, before.node_id, first.node_id),
        )
        # The events do not say which __consumer_offsets partition stores the group. Report a cause only if all candidate partitions changed
        # leaders for the same reason.
        if len({move.cause for move in moves}) == 1:
            self._partition_changed(moves[0])
        if before.node_id != first.node_id:
            text = self.say.tr("{new} has replaced {old} as the coordinator of {group}")
            headline = text.format(new=self.say.node(first.node_id), old=self.say.node(before.node_id), group=first.group_id)
            self.add(ChainStep(first.at_ms, headline, thing=ClusterResource(first.node_id)))

    def _members_removed(self, event: RebalanceStepped) -> None:
        say, history = self.say, self.history
        for gone in (step for step in event.members if step.phase == "gone"):
            named = history.latest(RebalanceStepped, event.at_ms, lambda step, key=gone.member_id: _name_in(step, key))  # type: ignore[misc]
            name = gone.member_id if named is None else _name_in(named, gone.member_id)
            thing = ClusterResource(group_id=event.group_id)
            if gone.silent_ms:
                since_ms = event.at_ms - gone.silent_ms
                hits = [hit for hit in history.find(RuleHit, since_ms, event.at_ms) if _affects_member(hit, gone, name)]
                if not self.trace(*hits[:1], *link_faults(history, event.node_id, [CLIENTS], since_ms, event.at_ms)):
                    text = say.tr(
                        "The brokers cannot tell why {member} stopped responding. It may have crashed, hung or lost its network connection."
                    )
                    self.missing(since_ms, text.format(member=name))
            headline = say.tr("{member} is no longer a member of {group}").format(member=name, group=event.group_id)
            self.add(ChainStep(event.at_ms, headline, (say.message(event.removal),), thing, event))


def _ends[E: Event](events: list[E]) -> list[E]:
    """Shorten a long list of events by dropping the middle."""
    each = STEPS_MAX // 4
    return events if len(events) <= 2 * each else [*events[:each], *events[-each:]]


def _affects_member(hit: RuleHit, member: MemberStep, name: str) -> bool:
    """Whether a fault rule was applied to a group request from this member. If the member's application is unknown, only the client id is
    compared.
    """
    is_other_process = bool(member.application) and (hit.application, hit.instance) != (member.application, member.instance)
    return hit.api in _MEMBER_APIS and hit.client_id == name and not is_other_process


def _name_in(event: RebalanceStepped, member_id: str) -> str:
    return next((step.name for step in event.members if step.member_id == member_id), "")


def _command_of(step: ChainStep) -> object:
    event = step.event
    return (event.source, event.both_ways) if isinstance(event, ev.LinkCut) else id(step)


def _needs_details(event: ev.Event) -> bool:
    """Whether an event's details must be shown. This is necessary when the headline omits the cause, for example when a node was killed by
    a power loss.
    """
    is_unclean = isinstance(event, ev.PartitionChanged) and event.election == "unclean"
    return is_unclean or isinstance(event, ev.NodeKilled | ev.NodeCrashed | ev.SegmentsDeleted | ev.SettingsChanged)


def _subject_of(event: ev.Event) -> ClusterResource:
    match event:
        case ev.LinkCut() | ev.LinkImpaired() | ev.LinkHealed():
            return ClusterResource(event.target if event.source == CLIENTS else event.source)
        case ev.SettingsChanged():
            return ClusterResource(topic=event.name if event.kind == "topic" else "")
        case ev.LogTruncated():
            return ClusterResource(event.node_id, event.topic, event.partition, offsets=range(event.to_offset, event.from_offset))
    node_id = getattr(event, "broker_id", event.node_id)
    return ClusterResource(node_id, getattr(event, "topic", ""), getattr(event, "partition", -1), getattr(event, "group_id", ""))
