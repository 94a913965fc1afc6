"""The details of a controller election. The election diagram draws them, and the timeline leaves them out."""

from dataclasses import dataclass

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ElectionTimerChanged(Event):
    """The state of the timer that makes a voter start an election.

    Every fetch response restarts a follower's timer, so that timer is reported only when a fetch fails or an election is under way.
    """

    kind: str  # "fetch", "election" or "backoff"; empty if the leader responds again
    elapsed_ms: float
    remaining_ms: float


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class VotesRequested(Event):
    """``node_id`` sent a vote request to each of the other voters."""

    epoch: int
    pre_vote: bool
    voters: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class VoteCounted(Event):
    """``node_id`` received the response to its vote request."""

    voter_id: int
    epoch: int
    granted: bool
    pre_vote: bool
