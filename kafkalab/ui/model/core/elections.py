"""Describes partition leader elections and controller elections, including what triggered them and how the winner was chosen."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.terms import as_term


class Method(NamedTuple):
    """How a leader was chosen."""

    english: str
    tone: Tone

    @property
    def words(self) -> str:
        """The translated description."""
        return tr(self.english)


METHODS: Final[Mapping[str, Method]] = MappingProxyType(
    {
        "isr": Method(translatable("in sync"), Tone.TEXT),
        "preferred": Method(translatable("preferred"), Tone.TEXT),
        "elr": Method(translatable("eligible (ELR)"), Tone.TEXT),
        "last known leader": Method(translatable("last known leader"), Tone.WARN),
        "unclean": Method(translatable("unclean"), Tone.ERROR),
        "none": Method(translatable("no eligible replica"), Tone.ERROR),
    }
)
"""The ways to elect a leader, keyed by the name that the controller reports. They are listed in the order in which the controller tries
them (KIP-966).
"""
_RAFT_STATES: Final = frozenset(
    {
        translatable("unattached"),
        translatable("prospective"),
        translatable("candidate"),
        translatable("leader"),
        translatable("follower"),
        translatable("resigned"),
        translatable("observer"),
        translatable("voted"),
    }
)
_ROLE_TERMS: Final = {"leader": "active-controller", "follower": "voter"}
"""Maps Raft roles to glossary terms. Without this mapping, the glossary would explain "leader" and "follower" as partition
replica roles.
"""


def raft_state(state: str) -> str:
    """Translate a quorum member's Raft state for display."""
    if state in _ROLE_TERMS:
        return as_term(tr(state), _ROLE_TERMS[state])
    return tr(state) if state in _RAFT_STATES else state


class Candidates(NamedTuple):
    """The replicas from which the controller chose a partition's leader."""

    replicas: tuple[int, ...] = ()  # in the order of the assignment
    old_isr: tuple[int, ...] = ()
    new_isr: tuple[int, ...] = ()
    old_elr: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class LeaderElection:
    """The details of a partition leader election."""

    at_ms: float
    leader: int
    old_leader: int
    epoch: int
    method: str  # a key of :data:`METHODS`, or empty if it was not reported
    cause: str
    gap_ms: float = -1.0  # how long the partition had no leader before this election; -1 if no gap was observed
    lost: int = -1  # number of committed records missing on the new leader; -1 if unknown
    candidates: Candidates = field(default_factory=Candidates)

    @property
    def sign(self) -> Method:
        """The label and color that indicate how the leader was elected."""
        return METHODS.get(self.method, Method(translatable("elected"), Tone.TEXT))

    @property
    def may_lose(self) -> bool:
        """Whether the new leader may be missing committed records."""
        return self.method in ("unclean", "last known leader")

    def with_loss(self, lost: int) -> LeaderElection:
        """Return a copy of this election, updated to show that at least ``lost`` records were lost."""
        return replace(self, lost=max(lost, self.lost))

    @property
    def loss_words(self) -> str:
        """Describe the data loss; empty if no loss is possible."""
        if not self.may_lose:
            return ""
        if self.lost < 0:
            return tr("records may be lost")
        return trn("{n} replicated record lost", "{n} replicated records lost", self.lost) if self.lost else tr("no loss observed")


@dataclass(frozen=True, slots=True)
class QuorumElection:
    """The details of a controller election."""

    at_ms: float
    leader: int
    epoch: int
    votes: tuple[int, ...]
    cause: str
    gap_ms: float = -1.0  # how long the cluster had no active controller before this election; -1 if no such gap was observed
