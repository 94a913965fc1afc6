"""Diagnoses why a group does not stabilize."""

from collections import Counter, deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from kafkalab.analysis.applications.roles import AWAY_AFTER_MS
from kafkalab.analysis.applications.state import Progress, Verdict
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, listed, seconds
from kafkalab.analysis.findings.libraries import KAFKA_PYTHON
from kafkalab.analysis.findings.members import SeenMember
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Severity
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.events import Event, GroupStateChanged
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel
from kafkalab.engine.telemetry.rebalances import RebalanceStepped

GROUPS_MAX: Final = 200

_Partition = tuple[str, int]


class _StableGroup(NamedTuple):
    at_ms: float
    size: int


class RebalanceLoop(ClientDiagnosis):
    """Detects a group that rebalances repeatedly and keeps returning to the same member count.

    A group that only grows or only shrinks is not reported. A batch job or a test suite also joins and leaves again and again, so a warning
    needs a member that stays in the group and is interrupted each time.
    """

    kind = "rebalance-loop"
    lesson = "rebalance"
    title = translatable("Rebalance loop")
    advice = translatable(
        "Keep one consumer open and subscribe once. Set {setting} so that restarting a consumer does not trigger a rebalance."
    )
    setting = "group.instance.id"
    events = (GroupStateChanged,)
    WINDOW_MS: Final = 120_000
    RETURNS_MIN: Final = 6
    CALM_MS_MIN: Final = 15_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._settled: Recent[str, deque[_StableGroup]] = Recent(GROUPS_MAX)
        self._causes: Recent[str, str] = Recent(GROUPS_MAX)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, GroupStateChanged)
        name = event.group_id
        now_ms = self.cluster.now_ms
        if event.old_state in ("Stable", "Empty"):
            self._causes[name] = event.cause
        if event.new_state != "Stable":
            return
        members = [each for each in self.cluster.members.values() if each.group == name and each.heard_ms >= now_ms - self.WINDOW_MS]
        applications = {member.client.application for member in members}
        if any(self.cluster.excuses(application, self.CALM_MS_MIN) for application in applications):
            return
        settled = self._settled.setdefault(name, deque(maxlen=1_000))
        settled.append(_StableGroup(event.at_ms, event.members))
        while settled[0].at_ms < event.at_ms - self.WINDOW_MS:
            settled.popleft()
        if members and sum(rebalance.size == event.members for rebalance in settled) >= self.RETURNS_MIN:
            self._report(event, members, settled)

    def _report(self, event: GroupStateChanged, members: list[SeenMember], settled: deque[_StableGroup]) -> None:
        name = event.group_id
        # Report the client that has used the most member ids. If this problem is already being reported for the group, keep reporting the
        # same client.
        ((busiest, _),) = Counter(member.client for member in reversed(members)).most_common(1)
        client = next((Client.of(each) for each in self.findings.values() if each.group == name and not each.is_resolved), busiest)
        if self._is_crash_loop(client, name):
            return
        text = translatable("Group {group} has rebalanced at least {times} times in {span}. Most recent cause: {cause}.").format(
            group=name, times=len(settled), span=seconds(event.at_ms - settled[0].at_ms), cause=self._causes.get(name, event.cause)
        )
        remaining = [member for member in members if member.gone_ms > event.at_ms]
        severity: Severity = "hint"
        setting = ""
        if len(members) - len(remaining) < self.RETURNS_MIN // 2:
            # kafka-python 3.0 sometimes rejoins repeatedly even when the application is not at fault.
            if self.cluster.library(client) == KAFKA_PYTHON:
                advice = translatable(
                    "kafka-python rejoins the group if a rebalance completes between polls. Pass a longer timeout to poll()."
                )
            else:
                advice = translatable("Existing members keep requesting rebalances. Subscribe once instead of before every poll.")
        elif any(member.joined_ms <= settled[-self.RETURNS_MIN].at_ms for member in remaining):
            severity = "warning"
            setting = self.setting
            advice = self.advice
        elif self._reads_in_batches(client, name):
            return
        else:
            severity = self.graded(client, name, is_warning=False)
            advice = translatable(
                "This is normal for a batch job or a test suite. In a service, keep one consumer open and subscribe once."
            )
        proof = [member.join for member in members if member.client == client]
        self.report(client, text, subject=name, group=name, proof=proof, severity=severity, advice=advice, setting=setting)

    def _is_crash_loop(self, client: Client, group: str) -> bool:
        """Whether a consumer keeps restarting at the same offset. That is the problem then, and it has its own finding."""
        return any(progress.attempts >= self.RETURNS_MIN // 2 for progress in self._partitions(client, group))

    def _reads_in_batches(self, client: Client, group: str) -> bool:
        """Whether a consumer commits, leaves, and comes back after a pause."""
        # The role would not do, because a partition has none for a moment while its group's new assignment is being reported.
        committed = (progress for progress in self._partitions(client, group) if progress.committed is not None)
        return any((progress.usage.return_ms or 0.0) >= AWAY_AFTER_MS for progress in committed)

    def _partitions(self, client: Client, group: str) -> Iterator[Progress]:
        application = self.cluster.applications.by_name.get(client.application)
        for reading in () if application is None else application.readings.values():
            if reading.group == group:
                yield from reading.partitions.values()


@dataclass(slots=True)
class _ClassicRebalance:
    """What a classic group's events say about its current rebalance. Each field is keyed by member id, or holds member ids."""

    rejoined: set[str] = field(default_factory=set)
    owned: dict[str, set[_Partition]] = field(default_factory=dict)
    """The assignment when the group was last stable."""
    unassigned: dict[str, set[_Partition]] = field(default_factory=dict)
    """The partitions that this assignment took from a member and left unowned. A cooperative assignor does that, and assigns them once
    the member has given them up and rejoined.
    """


class _Blocker(NamedTuple):
    """A member that its group is waiting for."""

    member_id: str
    member: SeenMember
    partitions: set[_Partition]
    """The partitions that it must give up. Empty if it must only rejoin."""


class RebalanceBlocked(ClientDiagnosis):
    """Detects a rebalance that waits for a member that sends heartbeats, but does not do its part.

    Most libraries send heartbeats in the background, but rejoin and give up partitions only while they are polled. The finding is withdrawn
    if the member responds in time, because it was then merely busy.
    """

    kind = "rebalance-blocked"
    lesson = "rebalance"
    title = translatable("Rebalance blocked by a member")
    advice = translatable(
        "Close consumers that are no longer used, and poll the others regularly. The group can wait for a member until {setting} expires."
    )
    setting = "max.poll.interval.ms"
    events = (RebalanceStepped, GroupStateChanged)
    warns_after_ms = 30_000
    lasts_ms = 0
    rests_on_timing = True
    RESPONDS_WITHIN_MS: Final = 8_000
    """Long enough for the next heartbeat, which by default comes after at most 5 s, and for the member's response."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._classic: Recent[str, _ClassicRebalance] = Recent(GROUPS_MAX)
        for name, group in cluster.groups.items():
            if group.group_type == "classic":
                self._classic[name] = _ClassicRebalance(owned={state.member_id: set(state.assignment) for state in group.members})
        self._awaited_ms: dict[str, float] = {}  # since when the groups have been waiting, keyed by member id
        self._reported: dict[tuple[Client, str], _Blocker] = {}

    def on_event(self, event: Event) -> None:
        if isinstance(event, GroupStateChanged):
            if event.old_state == "PreparingRebalance" and event.group_id in self._classic:
                self._classic[event.group_id].rejoined.clear()
            return
        assert isinstance(event, RebalanceStepped)
        if any(step.target is not None for step in event.members):
            return
        rebalance = self._classic[event.group_id] = self._classic.get(event.group_id) or _ClassicRebalance()
        rebalance.rejoined.update(step.member_id for step in event.members if step.phase == "joining")
        rebalance.rejoined.difference_update(step.member_id for step in event.members if step.phase != "joining")
        if event.is_settled:
            owned = {step.member_id: set(step.owned) for step in event.members}
            assigned = set().union(*owned.values())
            rebalance.unassigned = {member_id: left for member_id, before in rebalance.owned.items() if (left := before - assigned)}
            rebalance.owned = owned

    def review(self) -> None:
        now_ms = self.cluster.now_ms
        blockers = [blocker for name, group in self.cluster.groups.items() for blocker in self._blockers(name, group)]
        self._awaited_ms = {blocker.member_id: self._awaited_ms.get(blocker.member_id, now_ms) for blocker in blockers}
        before = self._reported
        self._reported = {}
        for blocker in blockers:
            key = (blocker.member.client, blocker.member.group)
            is_overdue = now_ms - self._awaited_ms[blocker.member_id] >= self.RESPONDS_WITHIN_MS
            if key in before or (is_overdue and not self.cluster.excuses(blocker.member.client.application)):
                self._reported.setdefault(key, blocker)
        for blocker in self._reported.values():
            self._report(blocker)
        for key in before.keys() - self._reported.keys():
            if self._is_present(before[key]):
                self.findings.pop(key, None)
            else:
                self.resolve(*key)

    def causes(self) -> Iterator[tuple[str, Verdict]]:
        """Tell the applications that are left without partitions whom they are waiting for."""
        for (client, name), blocker in self._reported.items():
            if (client, name) not in self.findings:
                continue
            reason = translatable("Group {group} is waiting for {client} to take part in a rebalance.").format(group=name, client=client)
            for state in self.cluster.groups[name].members:
                if state.member_id != blocker.member_id and not state.assignment:
                    yield self.cluster.client_of(state).application, Verdict("waiting", reason, group=name)

    def _blockers(self, name: str, group: GroupLevel) -> Iterator[_Blocker]:
        rebalance = self._classic.get(name)
        if len(group.members) < 2 or (group.state == "Stable" and (rebalance is None or not rebalance.unassigned)):
            return
        for state, member in self.cluster.members_of(group):
            if member.connection not in self.cluster.connections:
                continue
            if group.group_type == "consumer":
                if partitions := _wanted_by_others(state, group):
                    yield _Blocker(state.member_id, member, partitions)
            elif group.group_type != "classic" or rebalance is None:
                return
            elif group.state == "PreparingRebalance":
                if member.must_rejoin and rebalance.rejoined and state.member_id not in rebalance.rejoined:
                    yield _Blocker(state.member_id, member, set())
            elif group.state == "Stable" and "cooperative" in group.protocol:
                subscribed = member.topics & self.cluster.topics.keys()
                unassigned = rebalance.unassigned.get(state.member_id, ())
                if partitions := {(topic, partition) for topic, partition in unassigned if topic in subscribed}:
                    yield _Blocker(state.member_id, member, partitions)

    def _is_present(self, blocker: _Blocker) -> bool:
        group = self.cluster.groups.get(blocker.member.group)
        is_member = group is not None and any(state.member_id == blocker.member_id for state in group.members)
        return is_member and blocker.member.connection in self.cluster.connections

    def _report(self, blocker: _Blocker) -> None:
        member = blocker.member
        since_ms = self._awaited_ms[blocker.member_id]
        if blocker.partitions:
            text = translatable("Group {group} has been waiting at least {span} for {client} to give up {partitions}.")
        else:
            text = translatable("Group {group} has been waiting at least {span} for {client} to rejoin.")
        text = text.format(
            group=member.group,
            span=seconds(self.cluster.now_ms - since_ms),
            client=member.client,
            partitions=listed([f"{topic}-{partition}" for topic, partition in sorted(blocker.partitions)]),
        )
        cause = translatable(
            "Member {member} is still connected, but is probably not being polled: it is busy, or was abandoned without being closed."
        ).format(member=blocker.member_id)
        proof = [member.join, member.heartbeat]
        self.report(member.client, joined((text, cause), " "), subject=member.group, group=member.group, proof=proof, since_ms=since_ms)


def _wanted_by_others(member: GroupMemberLevel, group: GroupLevel) -> set[_Partition]:
    """Return the partitions that a member still owns, although the target assignment gives them to other members (KIP-848)."""
    extra = set(member.assignment).difference(member.target or ())
    if not extra:
        return extra
    return extra.intersection(partition for other in group.members for partition in other.target or ())


DIAGNOSES: Final = (RebalanceLoop, RebalanceBlocked)
