"""The steps of a rebalance, member by member, as the group's coordinator sees them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.telemetry.events import Event

Phase = Literal["active", "joining", "gone"]
"""``joining``: a member of a classic group has sent JoinGroup, and has no new assignment yet."""


class MemberStep(NamedTuple):
    """A member after a step."""

    member_id: str
    phase: Phase
    name: str = ""  # its instance id or client id; may be empty when it is gone
    owned: tuple[tuple[str, int], ...] = ()
    target: tuple[tuple[str, int], ...] | None = None  # what it shall own (KIP-848); None in classic groups
    silent_ms: int = 0  # of a member whose session has expired: the time since its last heartbeat
    is_late: bool = False  # it is gone because it did not follow a rebalance within its rebalance timeout


@dataclass(frozen=True, slots=True, kw_only=True)
class RebalanceStepped(Event):
    """Members have changed, or the group's state has."""

    group_id: str
    coordinator_epoch: int
    generation: int
    members: tuple[MemberStep, ...]  # those that have changed
    cause: str = ""
    removal: str = ""  # why the members that are gone were removed; empty if none is gone
    is_settled: bool = False  # the group is Stable or Empty, and ``members`` includes all that it has
    is_delayed: bool = False  # a group that was empty now waits for group.initial.rebalance.delay.ms
