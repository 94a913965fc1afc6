"""Defines a class for each Raft state that a quorum member can be in, and the table of valid transitions.

A state object holds data that is only valid in that state, such as a candidate's votes or a leader's view of follower progress. State
objects do not use the clock, network or disk. Transitions are performed by :mod:`~kafkalab.engine.raft.quorum_state`, which creates a new
object each time. Observers (brokers) are always in the Unattached or Follower state.
"""

import uuid
from collections.abc import Collection, Mapping
from enum import Enum
from types import MappingProxyType
from typing import ClassVar, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.raft.voters import VoterKey, VoterSet

UNKNOWN_LEADER: Final = -1
OBSERVER_FORGOTTEN_AFTER_MS: Final = 300_000.0
CAUGHT_UP_WITHIN_MS: Final = 3_600_000.0
OBSERVERS_MAX: Final = 1_000
"""The maximum number of observers that a leader tracks. Without a limit, requests with arbitrary replica ids could use unbounded memory."""


class RaftState(Enum):
    """The role of a member in the current epoch."""

    UNATTACHED = "unattached"
    PROSPECTIVE = "prospective"
    CANDIDATE = "candidate"
    LEADER = "leader"
    FOLLOWER = "follower"
    RESIGNED = "resigned"


VALID_NEXT: Final[Mapping[RaftState, frozenset[RaftState]]] = MappingProxyType(
    {
        # A member re-enters the Unattached state when the epoch is bumped, or when it votes in the current epoch.
        RaftState.UNATTACHED: frozenset({RaftState.UNATTACHED, RaftState.PROSPECTIVE, RaftState.FOLLOWER}),
        RaftState.PROSPECTIVE: frozenset({RaftState.UNATTACHED, RaftState.PROSPECTIVE, RaftState.CANDIDATE, RaftState.FOLLOWER}),
        RaftState.CANDIDATE: frozenset({RaftState.UNATTACHED, RaftState.PROSPECTIVE, RaftState.LEADER, RaftState.FOLLOWER}),
        RaftState.LEADER: frozenset({RaftState.UNATTACHED, RaftState.FOLLOWER, RaftState.RESIGNED}),
        RaftState.FOLLOWER: frozenset({RaftState.UNATTACHED, RaftState.PROSPECTIVE, RaftState.FOLLOWER}),
        # A node goes directly from the Resigned state to the Prospective state only if there are no other voters.
        RaftState.RESIGNED: frozenset({RaftState.UNATTACHED, RaftState.PROSPECTIVE, RaftState.FOLLOWER}),
    }
)
"""The valid transitions from each state. This table is shared by the implementation, the tests and the diagrams."""

OBSERVER_STATES: Final = frozenset({RaftState.UNATTACHED, RaftState.FOLLOWER})


def leader_request_error(state: State, epoch: int, *, is_serving: bool) -> Errors:
    """Check whether this member can serve a request that was sent to the leader of ``epoch``. Return NONE if it can, and an error code
    otherwise.
    """
    if epoch < state.epoch:
        return Errors.FENCED_LEADER_EPOCH
    if epoch > state.epoch:
        return Errors.UNKNOWN_LEADER_EPOCH
    if not isinstance(state, LeaderState):
        return Errors.NOT_LEADER_OR_FOLLOWER
    return Errors.NONE if is_serving else Errors.BROKER_NOT_AVAILABLE


def majority_of(count: int) -> int:
    """Return how many voters are needed for a majority in a quorum with ``count`` voters."""
    return count // 2 + 1


class State:
    """Base class for Raft states. Holds the epoch and this member's vote in that epoch."""

    __slots__ = ("epoch", "voted_directory_id", "voted_id")

    kind: ClassVar[RaftState]

    def __init__(self, epoch: int, voted_id: int | None, voted_directory_id: uuid.UUID | None = None) -> None:
        assert epoch >= 0, "epochs start at 0"
        self.epoch = epoch
        self.voted_id = voted_id
        self.voted_directory_id = voted_directory_id
        """The directory id of the candidate that this member voted for, if known."""

    def voted_for_other_disk(self, candidate_id: int, directory_id: uuid.UUID | None) -> bool:
        """Whether this member has already voted for a candidate with the same node id but a different directory id. A node with a new
        directory id counts as a different voter.
        """
        return self.voted_id == candidate_id and self.voted_directory_id is not None and self.voted_directory_id != directory_id

    @property
    def leader_id(self) -> int:
        """The id of the leader in this epoch, or -1 if the leader is unknown."""
        return UNKNOWN_LEADER

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        """Whether this node would grant its vote to a candidate in this epoch."""
        raise NotImplementedError


class UnattachedState(State):
    """The state in which no leader is known for the epoch. A voter starts an election if no leader appears before the deadline."""

    __slots__ = ("deadline_ms",)
    kind = RaftState.UNATTACHED

    def __init__(self, epoch: int, *, voted_id: int | None, deadline_ms: float, voted_directory_id: uuid.UUID | None = None) -> None:
        super().__init__(epoch, voted_id, voted_directory_id)
        self.deadline_ms = deadline_ms

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        if is_pre_vote:
            return is_log_up_to_date
        if self.voted_id is not None:
            # Grant the vote again to the same candidate, which may not have received the first response.
            return self.voted_id == candidate_id
        return is_log_up_to_date


class ProspectiveState(State):
    """The state in which a member runs a pre-vote to find out whether it could win an election. A pre-vote does not change any member's
    epoch or vote.
    """

    __slots__ = ("_leader_id", "deadline_ms", "granted", "rejected", "retries", "voters")
    kind = RaftState.PROSPECTIVE

    def __init__(
        self,
        epoch: int,
        *,
        local_key: VoterKey,
        voters: frozenset[int],
        leader_id: int,
        voted_id: int | None,
        deadline_ms: float,
        retries: int,
        voted_directory_id: uuid.UUID | None = None,
    ) -> None:
        super().__init__(epoch, voted_id, voted_directory_id)
        assert voters, "there must be voters"
        self._leader_id = leader_id
        self.voters = voters
        self.deadline_ms = deadline_ms
        self.retries = retries
        """The number of elections this member has lost since it last had a known leader."""
        # This node's own vote counts only if it is still a voter. A removed voter can keep starting elections until it learns that the
        # removal has been committed.
        self.granted = {local_key.id} & voters
        self.rejected: set[int] = set()

    @property
    def leader_id(self) -> int:
        return self._leader_id

    def record(self, voter_id: int, *, granted: bool) -> None:
        """Record a voter's response. Pre-votes are not binding, so the latest response wins."""
        assert voter_id in self.voters, "votes come from voters only"
        self.granted.discard(voter_id)
        self.rejected.discard(voter_id)
        (self.granted if granted else self.rejected).add(voter_id)

    @property
    def is_won(self) -> bool:
        return len(self.granted) >= majority_of(len(self.voters))

    @property
    def is_lost(self) -> bool:
        return len(self.voters) - len(self.rejected) < majority_of(len(self.voters))

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        if is_pre_vote:
            return is_log_up_to_date
        if self.voted_id is not None:
            return self.voted_id == candidate_id
        # Reject the vote if a leader is known, because this epoch's election is already over.
        return self._leader_id == UNKNOWN_LEADER and is_log_up_to_date


class CandidateState(State):
    """The candidate state. The member collects votes for one epoch until a majority has granted or rejected its request."""

    __slots__ = ("cause", "deadline_ms", "granted", "is_backing_off", "rejected", "retries", "unreachable", "voters")
    kind = RaftState.CANDIDATE

    def __init__(
        self,
        epoch: int,
        *,
        local_key: VoterKey,
        voters: frozenset[int],
        deadline_ms: float,
        retries: int,
        cause: str,
    ) -> None:
        super().__init__(epoch, local_key.id, local_key.directory_id)
        assert voters, "there must be voters"
        self.voters = voters
        self.deadline_ms = deadline_ms
        self.retries = retries
        self.cause = cause
        """Why the election was started."""
        self.is_backing_off = False
        # This node's own vote counts only if it is still a voter. A removed voter can keep starting elections until it learns that the
        # removal has been committed.
        self.granted = {local_key.id} & voters
        self.rejected: set[int] = set()
        self.unreachable: set[int] = set()
        """Voters that did not respond to the last request. They may still respond to a retry."""

    def record(self, voter_id: int, *, granted: bool) -> None:
        """Record a voter's response. A voter cannot change its vote, so a second response must match the first."""
        assert voter_id in self.voters, "votes come from voters only"
        self.unreachable.discard(voter_id)
        if voter_id in self.granted or voter_id in self.rejected:
            return
        (self.granted if granted else self.rejected).add(voter_id)
        assert not self.granted & self.rejected, "a voter has one vote per epoch"

    @property
    def is_won(self) -> bool:
        return len(self.granted) >= majority_of(len(self.voters))

    @property
    def is_lost(self) -> bool:
        """Whether the candidate can no longer win, because too many voters have rejected it or are unreachable."""
        return len(self.voters) - len(self.rejected) - len(self.unreachable) < majority_of(len(self.voters))

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        return is_pre_vote and is_log_up_to_date


class FollowerState(State):
    """The state in which a member fetches from the epoch's leader."""

    __slots__ = ("_leader_id", "deadline_ms", "has_fetched")
    kind = RaftState.FOLLOWER

    def __init__(
        self, epoch: int, *, leader_id: int, voted_id: int | None, deadline_ms: float, voted_directory_id: uuid.UUID | None = None
    ) -> None:
        super().__init__(epoch, voted_id, voted_directory_id)
        assert leader_id >= 0, "a follower has a leader"
        self._leader_id = leader_id
        self.deadline_ms = deadline_ms
        self.has_fetched = False
        """Whether the leader has responded to a fetch in this epoch and has not resigned since."""

    @property
    def leader_id(self) -> int:
        return self._leader_id

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        return is_pre_vote and is_log_up_to_date and not self.has_fetched


class ResignedState(State):
    """The state of a leader that has resigned. The member cannot vote or become a follower in this epoch, but it grants pre-votes for the
    next epoch.
    """

    __slots__ = ("_local_id", "deadline_ms", "preferred_successors", "unacknowledged")
    kind = RaftState.RESIGNED

    def __init__(
        self,
        epoch: int,
        *,
        local_key: VoterKey,
        others: Collection[int],
        preferred_successors: tuple[int, ...],
        deadline_ms: float,
    ) -> None:
        super().__init__(epoch, local_key.id, local_key.directory_id)
        self._local_id = local_key.id
        self.unacknowledged = set(others)
        self.preferred_successors = preferred_successors
        self.deadline_ms = deadline_ms

    @property
    def leader_id(self) -> int:
        return self._local_id

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        return is_pre_vote and is_log_up_to_date


class ReplicaProgress:
    """The leader's view of a replica's replication progress."""

    __slots__ = (
        "directory_id",
        "end_offset",
        "last_caught_up_wall_ms",
        "last_fetch_ms",
        "last_fetch_wall_ms",
        "leader_end_at_last_fetch",
        "voter_directory_id",
    )

    def __init__(self, now_ms: float) -> None:
        self.end_offset = -1
        self.last_fetch_ms = now_ms
        self.last_fetch_wall_ms = -1
        self.last_caught_up_wall_ms = -1
        self.leader_end_at_last_fetch = -1
        self.directory_id: uuid.UUID | None = None
        """The directory id that the replica sends in its fetch requests."""
        self.voter_directory_id: uuid.UUID | None = None
        """The replica's directory id as listed in the voter set, or None for a static voter."""

    def advance(self, end_offset: int, leader_end: int, *, now_ms: float, wall_ms: int) -> None:
        """Update the replica's progress after it sends a fetch request for ``end_offset``."""
        if end_offset >= leader_end:
            self.last_caught_up_wall_ms = wall_ms
        elif self.leader_end_at_last_fetch >= 0 and end_offset >= self.leader_end_at_last_fetch:
            self.last_caught_up_wall_ms = max(self.last_caught_up_wall_ms, self.last_fetch_wall_ms)
        self.end_offset = end_offset
        self.leader_end_at_last_fetch = leader_end
        self.last_fetch_ms = now_ms
        self.last_fetch_wall_ms = wall_ms


class LeaderState(State):
    """The leader's state. It tracks each voter's replication progress, from which the high watermark is computed."""

    __slots__ = (
        "_local_key",
        "epoch_start_offset",
        "flushed_end_offset",
        "is_announced",
        "is_voter",
        "observers",
        "voters",
    )
    kind = RaftState.LEADER

    def __init__(
        self,
        epoch: int,
        *,
        local_key: VoterKey,
        voters: VoterSet,
        epoch_start_offset: int,
        now_ms: float,
    ) -> None:
        super().__init__(epoch, local_key.id, local_key.directory_id)
        self._local_key = local_key
        self.epoch_start_offset = epoch_start_offset
        """The offset of the LEADER_CHANGE record. The high watermark cannot advance until a majority has replicated this record (Raft
        paper, figure 8).
        """
        self.flushed_end_offset = epoch_start_offset
        self.is_voter: bool
        """Whether the leader is still in the voter set. A leader that has been removed keeps leading until the removal is committed. During
        that time, it does not count toward the majority.
        """
        self.voters: dict[int, ReplicaProgress] = {}
        """The replication progress of every voter except the leader, keyed by node id."""
        self.observers: dict[VoterKey, ReplicaProgress] = {}
        self.is_announced = False
        """Whether the Raft listener has been notified that this node is the leader."""
        self.set_voters(voters, now_ms)

    @property
    def leader_id(self) -> int:
        return self._local_key.id

    def grants_vote(self, candidate_id: int, *, is_log_up_to_date: bool, is_pre_vote: bool) -> bool:
        return False

    def set_voters(self, voters: VoterSet, now_ms: float) -> None:
        """Replace the voter set, preserving known replica progress.

        A new voter gets a grace period in which to send its first fetch, just as all voters do after an election.
        """
        old = self.voters
        self.voters = {}
        self.is_voter = voters.is_voter(self._local_key)
        for voter in voters:
            if voter.is_voter(self._local_key):
                continue
            known = old.pop(voter.key.id, None)
            if known is not None and known.voter_directory_id not in (None, voter.key.directory_id):
                old[voter.key.id] = known
                known = None
            progress = known or self.observers.pop(voter.key, None) or ReplicaProgress(now_ms)
            progress.voter_directory_id = voter.key.directory_id
            if known is None:
                progress.last_fetch_ms = now_ms
            self.voters[voter.key.id] = progress
        for voter_id, progress in old.items():
            self.observers.setdefault(VoterKey(voter_id, progress.voter_directory_id or progress.directory_id), progress)

    def voter(self, key: VoterKey) -> ReplicaProgress | None:
        """The progress of another voter, or None if the key does not identify a voter."""
        progress = self.voters.get(key.id)
        if progress is None or progress.voter_directory_id not in (None, key.directory_id):
            return None
        return progress

    def note_alive(self, key: VoterKey, now_ms: float) -> None:
        """Record that a replica has sent a request other than Fetch. A voter that sends such a request counts as reachable in the leader's
        quorum check.
        """
        progress = self.voter(key)
        if progress is not None:
            progress.last_fetch_ms = now_ms

    def replica(self, key: VoterKey, now_ms: float) -> ReplicaProgress | None:
        """Return the progress of a voter or observer. Return None for a new observer if the observer limit has been reached."""
        progress = self.voter(key) or self.observers.get(key)
        if progress is None and key.id >= 0 and key.id != self._local_key.id:
            self.expire_inactive_observers(now_ms)
            if len(self.observers) < OBSERVERS_MAX:
                progress = self.observers[key] = ReplicaProgress(now_ms)
        return progress

    def is_caught_up(self, key: VoterKey, now_ms: float) -> bool:
        """Whether an observer has recently caught up with the leader's log. Such an observer can become a voter without delaying
        commits.
        """
        progress = self.observers.get(key)
        return progress is not None and progress.last_caught_up_wall_ms > 0 and progress.last_fetch_ms > now_ms - CAUGHT_UP_WITHIN_MS

    def expire_inactive_observers(self, now_ms: float) -> None:
        """Remove observers that have not fetched for five minutes."""
        oldest_ms = now_ms - OBSERVER_FORGOTTEN_AFTER_MS
        for key in [key for key, progress in self.observers.items() if progress.last_fetch_ms < oldest_ms]:
            del self.observers[key]

    def committed_end(self) -> int | None:
        """Return the offset up to which a majority of voters have flushed the log. Return None if a majority has not yet flushed any record
        from this epoch.
        """
        ends = [progress.end_offset for progress in self.voters.values()]
        if self.is_voter:
            ends.append(self.flushed_end_offset)
        ends.sort(reverse=True)
        end = ends[majority_of(len(ends)) - 1]
        return end if end > self.epoch_start_offset else None

    def majority_fetched_ms(self) -> float:
        """Return the last time at which the leader was in contact with a majority of voters. Every voter in that majority has fetched at or
        after this time.

        The leader counts toward the majority as long as it is a voter.
        """
        times = sorted((progress.last_fetch_ms for progress in self.voters.values()), reverse=True)
        needed = majority_of(len(times) + self.is_voter) - self.is_voter
        return times[needed - 1] if needed else float("inf")

    def preferred_successors(self) -> tuple[int, ...]:
        """Return the other voters, sorted so that the voter with the longest log comes first."""
        return tuple(sorted(self.voters, key=lambda voter_id: (-self.voters[voter_id].end_offset, voter_id)))
