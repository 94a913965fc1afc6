"""Stores a group's recent rebalances. Each rebalance is a sequence of steps reported by the coordinator."""

from collections import deque
from dataclasses import dataclass, field
from typing import Final

from kafkalab.engine.telemetry.levels import GroupLevel
from kafkalab.engine.telemetry.rebalances import MemberStep, RebalanceStepped
from kafkalab.ui.model.core.client_names import MemberOrigin, member_name, short_client_name
from kafkalab.ui.model.core.states import REBALANCING

REBALANCES_KEPT_MAX: Final = 20
ORIGINS_KEPT_MAX: Final = 200
STEPS_MAX: Final = 10_000
"""The maximum number of steps stored for one rebalance. If the group is still not stable when the limit is reached, the remaining steps are
recorded as a new rebalance.
"""


@dataclass(slots=True, eq=False)
class Rebalance:
    """A single rebalance. It starts when a change triggers the group to rebalance, and ends when the group becomes Stable or Empty."""

    began_ms: float
    old_generation: int
    before: dict[str, MemberStep]
    generation: int = -1
    cause: str = ""
    steps: list[tuple[float, MemberStep]] = field(default_factory=list)
    ended_ms: float | None = None
    is_cut_short: bool = False
    """True if the end of the rebalance was not observed, for example because another coordinator took over."""
    is_delayed: bool = False
    """True if the group was empty, so the coordinator delayed the rebalance to wait for more members."""
    away_since_ms: dict[str, float] = field(default_factory=dict)
    """When each static member announced that it was leaving temporarily (KIP-848), keyed by member id. It keeps its assignment."""

    @property
    def is_absence(self) -> bool:
        """Whether the group only waited for static members to return. Its epoch did not change, so it did not rebalance."""
        return bool(self.away_since_ms) and self.generation == self.old_generation


class RebalanceLog:
    """Tracks one group's members and records its rebalances."""

    def __init__(self) -> None:
        self.rebalances: deque[Rebalance] = deque(maxlen=REBALANCES_KEPT_MAX)
        self.origins: dict[str, MemberOrigin] = {}
        """The group's current and former members, keyed by member id."""
        self._members: dict[str, MemberStep] = {}
        self._stored: set[str] = set()
        """The member ids at the end of the last rebalance. A classic group persists only these members, so members that joined later are
        lost when the coordinator changes.
        """
        self._generation = 0
        self._coordinator_epoch = -1
        self._open: Rebalance | None = None
        self._missed_beginning = False
        self._must_rejoin: set[str] = set()
        """Members that must revoke partitions in a cooperative rebalance. They then rejoin for a second round (KIP-429)."""

    @property
    def is_absence(self) -> bool:
        """Whether the latest change in the group was a static member's absence rather than a rebalance."""
        return bool(self.rebalances) and not self._missed_beginning and self.rebalances[-1].is_absence

    def observe(self, level: GroupLevel, now_ms: float) -> None:
        """Update the members from a group state report, unless newer events were already applied."""
        for member in level.members:
            self._remember(member.member_id, MemberOrigin.of(member))
        is_rebalancing = level.state in REBALANCING
        is_new_coordinator = level.coordinator_epoch > self._coordinator_epoch
        is_current = level.generation >= self._generation + (self._open is not None)
        if is_new_coordinator or (is_current and not is_rebalancing):
            self._interrupt(now_ms)
            self._missed_beginning = is_rebalancing
            self._generation, self._coordinator_epoch = level.generation, level.coordinator_epoch
            self._members = {
                member.member_id: MemberStep(member.member_id, "active", member_name(member), member.assignment, member.target)
                for member in level.members
            }
            self._stored = set(self._members)

    def _remember(self, member_id: str, origin: MemberOrigin) -> None:
        # After a coordinator change, a member's process is unknown until the member reconnects.
        known = self.origins.pop(member_id, origin)
        self.origins[member_id] = origin if origin.instance and not known.is_static else known
        if len(self.origins) > ORIGINS_KEPT_MAX:
            del self.origins[next(iter(self.origins))]

    def step(self, event: RebalanceStepped) -> None:
        """Add an event to the history of the current rebalance, or start recording a new rebalance."""
        if event.coordinator_epoch < self._coordinator_epoch:
            return
        for step in event.members:
            if step.name and step.phase != "gone":
                self._remember(step.member_id, MemberOrigin(step.name, step.application, step.instance))
        steps = [step for step in map(_with_display_name, event.members) if step != self._members.get(step.member_id)]
        if event.coordinator_epoch > self._coordinator_epoch and not event.is_settled:
            steps = [*self._forgotten(), *steps]
        if event.is_settled:
            absent = self._members.keys() - {step.member_id for step in event.members}
            steps += [MemberStep(member_id, "gone") for member_id in sorted(absent)]
        if not self._missed_beginning and (steps or self._open is not None or not event.is_settled):
            self._record(event, steps)
        for step in steps:
            if step.phase == "gone":
                self._members.pop(step.member_id, None)
            else:
                self._members[step.member_id] = step
        self._generation, self._coordinator_epoch = event.generation, event.coordinator_epoch
        self._missed_beginning &= not event.is_settled
        if event.is_settled:
            self._stored = set(self._members)

    def _forgotten(self) -> list[MemberStep]:
        """Return a "gone" step for each member that was dropped when the group moved to a new coordinator. A member is dropped if its first
        JoinGroup request was still pending on the old coordinator. The client then rejoins with a new member id.
        """
        return [MemberStep(key, "gone") for key, member in self._members.items() if member.phase == "joining" and key not in self._stored]

    def _record(self, event: RebalanceStepped, steps: list[MemberStep]) -> None:
        if self._open is None:
            if not any(step.member_id in self._must_rejoin and step.phase == "joining" for step in steps):
                self.rebalances.append(Rebalance(event.at_ms, self._generation, dict(self._members)))
            self._open, self._must_rejoin = self.rebalances[-1], set()
        rebalance = self._open
        # Keep the step times in ascending order, even if the coordinator's clock was set back.
        at_ms = max(event.at_ms, rebalance.steps[-1][0] if rebalance.steps else rebalance.began_ms)
        rebalance.steps += [(at_ms, step) for step in steps]
        rebalance.generation, rebalance.cause = event.generation, rebalance.cause or event.cause
        rebalance.is_delayed |= event.is_delayed
        if not event.is_settled and event.generation == rebalance.old_generation:
            # Only a static member's departure unsettles a group without a new epoch.
            for step in event.members:
                if step.target is not None and step.member_id in self._members:
                    rebalance.away_since_ms.setdefault(step.member_id, at_ms)
        rebalance.ended_ms = at_ms if event.is_settled else None
        if event.is_settled:
            owned = {partition for step in event.members for partition in step.owned}
            self._must_rejoin = {
                known.member_id for known in self._members.values() if known.phase == "joining" and set(known.owned) - owned
            }
            self._open = None
        elif len(rebalance.steps) >= STEPS_MAX:
            self._interrupt(at_ms)

    def _interrupt(self, at_ms: float) -> None:
        if self._open is not None:
            self._open.ended_ms, self._open.is_cut_short = at_ms, True
            self._open = None


def _with_display_name(step: MemberStep) -> MemberStep:
    """If a member uses a default client id, display its application name instead. This matches how members are named in group state
    reports.
    """
    name = short_client_name(step.application, step.name) if step.application and step.phase != "gone" else step.name
    return step._replace(name=name, application="", instance="")
