"""Per-member rebalance progress, as reported by the group coordinator."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.telemetry.events import Event

Phase = Literal["active", "joining", "gone"]
"""A member's phase in a rebalance.

``joining`` means that a classic group member has sent a JoinGroup request and is waiting for its new assignment.
"""


class MemberStep(NamedTuple):
    """A member's state after a rebalance step."""

    member_id: str
    phase: Phase
    name: str = ""  # the member's instance id or client id; may be empty if the member has left
    owned: tuple[tuple[str, int], ...] = ()
    target: tuple[tuple[str, int], ...] | None = None  # the target assignment (KIP-848); None in classic groups
    silent_ms: int = 0  # time since the last heartbeat, if the session expired
    is_late: bool = False  # True if the member was removed for exceeding its rebalance timeout
    application: str = ""  # empty in older recordings, or if the coordinator has not seen the member's connection
    instance: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RebalanceStepped(Event):
    """A group's members or state changed."""

    group_id: str
    coordinator_epoch: int
    generation: int
    members: tuple[MemberStep, ...]  # the members that changed
    cause: str = ""
    removal: str = ""  # the reason members were removed; empty if no member was removed
    is_settled: bool = False  # True if the group is Stable or Empty, in which case ``members`` lists every member
    is_delayed: bool = False  # True if a previously empty group is waiting for group.initial.rebalance.delay.ms
