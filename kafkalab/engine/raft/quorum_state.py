"""The state of one quorum member (role, epoch, vote and high watermark) and its transitions.

Invariants:

* A state transition is persisted before it takes effect. Otherwise a member could forget its vote after a restart, which could lead to two
  leaders.
* Epochs never decrease. Once a member has voted or learned who the leader is, that vote or leader stays fixed for the rest of the epoch.
* The high watermark never decreases.

Callbacks handle the side effects of a transition, such as requests and timers.
"""

import logging
from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.election_timeouts import ElectionTimeouts
from kafkalab.engine.raft.quorum_state_store import ElectionState, QuorumStateStore
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import (
    OBSERVER_STATES,
    UNKNOWN_LEADER,
    VALID_NEXT,
    CandidateState,
    FollowerState,
    LeaderState,
    ProspectiveState,
    ResignedState,
    State,
    UnattachedState,
)
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import Address, VoterKey, VoterSet

log = logging.getLogger(__name__)


class QuorumState:
    """The Raft state machine. The other Raft components use it to read the current state and to request transitions."""

    def __init__(
        self,
        local_key: VoterKey,
        *,
        log: SnapshottedLog,
        history: VoterHistory,
        addresses: AddressBook,
        store: QuorumStateStore,
        clock: Clock,
        timeouts: ElectionTimeouts,
        on_transition: Callable[[State, State, str], None],
        on_high_watermark: Callable[[int], None],
        on_fatal: Callable[[str], None],
    ) -> None:
        """
        :param on_transition: called after each transition with the old state, the new one, and the cause.
        :param on_high_watermark: called with the high watermark after it has advanced.
        :param on_fatal: called with the reason when a transition cannot be persisted.
        """
        self.local_key: Final = local_key
        self.node_id: Final = local_key.id
        self._log = log
        self._history = history
        self._addresses = addresses
        self._store = store
        self._clock = clock
        self._timeouts = timeouts
        self._on_transition = on_transition
        self._on_high_watermark = on_high_watermark
        self._on_fatal = on_fatal
        self._persisted = ElectionState()
        self.state: State = UnattachedState(0, voted_id=None, deadline_ms=0.0)
        """The current Raft state. Each transition creates a new state object."""
        self.fetch_timer_started_ms = clock.now_ms()
        """When a follower last restarted its fetch timeout."""
        self.high_watermark = -1
        """The offset below which all records are committed, or -1 if unknown."""
        self.is_serving = True
        """Whether this quorum member is serving clients and replicas. False once shutdown has started."""
        self.is_closed = False
        """Whether the member has stopped."""

    # --- questions -----------------------------------------------------------------------------

    @property
    def state_name(self) -> str:
        """The name of the current Raft state, or "observer" if this member is an observer."""
        return self.state.kind.value if self.is_voter or self.is_leader else "observer"

    @property
    def epoch(self) -> int:
        return self.state.epoch

    @property
    def leader_id(self) -> int:
        """The id of the leader in the current epoch, or -1 if the leader is unknown."""
        return self.state.leader_id

    @property
    def is_leader(self) -> bool:
        return isinstance(self.state, LeaderState)

    @property
    def voters(self) -> VoterSet:
        """The latest voter set in the log."""
        return self._history.voters

    @property
    def is_voter(self) -> bool:
        return self._history.voters.is_voter(self.local_key)

    @property
    def can_start_election(self) -> bool:
        """Whether this member may start an election. Voters can always do so. A removed voter can also start an election until its removal
        is known to be committed.

        A removed voter may be the only member that can win an election. Other members may not have received the removal record yet, so they
        may still need that voter for a majority. However, it will not vote for them, because their logs are shorter than its own (Raft
        thesis, 4.2.2).
        """
        return self._history.may_be_voter(self.local_key, self.high_watermark)

    @property
    def leader_address(self) -> Address | None:
        """The leader's address, or None if it is unknown."""
        return self._addresses.of_leader(self.state.leader_id)

    # --- start -------------------------------------------------------------------------------------

    def restore(self) -> None:
        """Restore the persisted state. This is not a transition, so no callbacks are called.

        :raises QuorumStateError: when the quorum-state file is invalid.
        :raises StorageError: when the quorum-state file cannot be read.
        :raises ApiError: KAFKA_STORAGE_ERROR when the disk cannot be written.
        """
        persisted = self._persisted = self._store.read() or ElectionState()
        last_epoch = self._log.end_position[0]
        if last_epoch > persisted.epoch:
            # The log has a later epoch than the quorum-state file. This can happen if the log was copied from another node without that
            # file.
            persisted = ElectionState(last_epoch)
        epoch, leader_id = persisted.epoch, persisted.leader_id
        # Use the shorter initial election timeout, whichever state is restored. The node has just started and has not heard from a leader
        # yet.
        deadline_ms = self._clock.now_ms() + self._timeouts.election_ms()
        state: State
        if leader_id == self.node_id and self.can_start_election:
            # This node was the leader before it restarted. It may have lost records that other replicas already have, so it must not lead
            # or vote in this epoch again.
            state = self._resigned(epoch, (), deadline_ms)
        elif leader_id in self.voters and leader_id != self.node_id:
            state = FollowerState(
                epoch,
                leader_id=leader_id,
                voted_id=persisted.voted_id,
                voted_directory_id=persisted.voted_directory_id,
                deadline_ms=deadline_ms,
            )
        else:
            state = UnattachedState(
                epoch, voted_id=persisted.voted_id, voted_directory_id=persisted.voted_directory_id, deadline_ms=deadline_ms
            )
        self.state = state
        self._persist(state)

    # --- what other members report -----------------------------------------------------------------

    def maybe_transition(self, leader_id: int, epoch: int, cause: str, address: Address | None = None) -> None:
        """Process the epoch and leader reported by another member.

        If a new leader is reported, transition to Follower. If the epoch is newer but its leader is unknown, transition to Unattached.
        """
        state = self.state
        if leader_id < 0 or (address is None and self._addresses.of(leader_id, state.leader_id) is None):
            # If the leader's address is not known, act as if the leader were unknown.
            leader_id = UNKNOWN_LEADER
        if self.is_closed or epoch < state.epoch:
            return
        if address is not None and leader_id >= 0 and (epoch > state.epoch or state.leader_id in (leader_id, UNKNOWN_LEADER)):
            self._addresses.note_leader(leader_id, address)
        if epoch > state.epoch:
            if leader_id in (UNKNOWN_LEADER, self.node_id):
                self.transition_to_unattached(epoch, cause)
            else:
                self.transition_to_follower(epoch, leader_id, cause)
        elif leader_id == UNKNOWN_LEADER or leader_id == state.leader_id:
            return
        elif state.leader_id == UNKNOWN_LEADER and leader_id != self.node_id:
            self.transition_to_follower(epoch, leader_id, cause)
        else:
            log.error(
                "Node %d follows leader %d of epoch %d, but another member reports leader %d",
                self.node_id,
                state.leader_id,
                epoch,
                leader_id,
            )

    def extend_fetch_timeout(self) -> None:
        """Reset the fetch timeout after a response from the leader."""
        state = self.state
        assert isinstance(state, FollowerState), "only followers wait for a leader's answers"
        state.deadline_ms = self._clock.now_ms() + self._timeouts.fetch_ms()
        self.fetch_timer_started_ms = self._clock.now_ms()

    # --- transitions -------------------------------------------------------------------------------

    def transition_to_unattached(self, epoch: int, cause: str, *, voted: VoterKey | None = None) -> None:
        """Move to a newer epoch, or cast a vote in the current epoch.

        An epoch bump alone does not reset the election timeout. Otherwise, a candidate that can never win could keep other members from
        starting an election. Granting a vote does reset the timeout, because the candidate receiving the vote may win.
        """
        old = self.state
        deadline_ms = self._clock.now_ms() + self._timeouts.election_ms()
        is_lost = isinstance(old, ProspectiveState) and old.is_lost
        if voted is None and not is_lost and isinstance(old, UnattachedState | ProspectiveState | CandidateState | ResignedState):
            deadline_ms = old.deadline_ms
        state = UnattachedState(
            epoch,
            voted_id=None if voted is None else voted.id,
            voted_directory_id=None if voted is None else voted.directory_id,
            deadline_ms=deadline_ms,
        )
        self._transition(state, cause)

    def transition_to_follower(self, epoch: int, leader_id: int, cause: str) -> None:
        """Follow the leader of an epoch."""
        old = self.state
        is_same_epoch = epoch == old.epoch
        state = FollowerState(
            epoch,
            leader_id=leader_id,
            voted_id=old.voted_id if is_same_epoch else None,
            voted_directory_id=old.voted_directory_id if is_same_epoch else None,
            deadline_ms=self._clock.now_ms() + self._timeouts.fetch_ms(),
        )
        self._transition(state, cause)
        self.fetch_timer_started_ms = self._clock.now_ms()

    def transition_to_prospective(self, cause: str, *, retries: int) -> ProspectiveState:
        """Start a pre-vote."""
        old = self.state
        state = ProspectiveState(
            old.epoch,
            local_key=self.local_key,
            voters=self.voters.ids,
            leader_id=old.leader_id,
            voted_id=old.voted_id,
            voted_directory_id=old.voted_directory_id,
            deadline_ms=self._clock.now_ms() + self._timeouts.election_ms(),
            retries=retries,
        )
        self._transition(state, cause)
        return state

    def return_to_unattached(self, old: ProspectiveState, cause: str) -> None:
        """Abandon a pre-vote and return to the Unattached state. The member waits for a leader until the pre-vote's deadline. Any vote that
        it has cast in this epoch is preserved.
        """
        state = UnattachedState(old.epoch, voted_id=old.voted_id, voted_directory_id=old.voted_directory_id, deadline_ms=old.deadline_ms)
        self._transition(state, cause)

    def transition_to_candidate(self, old: ProspectiveState, cause: str) -> CandidateState:
        """Start an election in the next epoch. This member votes for itself."""
        state = CandidateState(
            old.epoch + 1,
            local_key=self.local_key,
            voters=self.voters.ids,
            deadline_ms=self._clock.now_ms() + self._timeouts.election_ms(),
            retries=old.retries,
            cause=cause,
        )
        self._transition(state, cause)
        return state

    def transition_to_leader(self, old: CandidateState, cause: str) -> None:
        """Become the leader after winning an election."""
        state = LeaderState(
            old.epoch,
            local_key=self.local_key,
            voters=self.voters,
            epoch_start_offset=self._log.log_end_offset,
            now_ms=self._clock.now_ms(),
        )
        self._timeouts.handle_leader_known()
        self._transition(state, cause)

    def resign(self, cause: str) -> None:
        """Resign as leader and nominate the voters with the longest logs as preferred successors."""
        old = self.state
        assert isinstance(old, LeaderState), "only a leader resigns"
        deadline_ms = self._clock.now_ms() + self._timeouts.election_ms()
        self._transition(self._resigned(old.epoch, old.preferred_successors(), deadline_ms), cause)

    def _resigned(self, epoch: int, preferred_successors: tuple[int, ...], deadline_ms: float) -> ResignedState:
        return ResignedState(
            epoch,
            local_key=self.local_key,
            others=self._addresses.other_voters,
            preferred_successors=preferred_successors,
            deadline_ms=deadline_ms,
        )

    def _transition(self, state: State, cause: str) -> None:
        old = self.state
        assert state.kind in VALID_NEXT[old.kind], f"{state.kind.value} cannot follow {old.kind.value}"
        is_allowed = self.can_start_election or isinstance(old, LeaderState) or state.kind in OBSERVER_STATES
        assert is_allowed, f"an observer cannot be {state.kind.value}"
        assert state.epoch >= old.epoch, "epochs only rise"
        if state.epoch == old.epoch:
            assert old.voted_id is None or state.voted_id == old.voted_id, "a vote is never changed"
            assert state.leader_id in (old.leader_id, UNKNOWN_LEADER) or old.leader_id == UNKNOWN_LEADER, "an epoch has one leader"
        self._persist(state)
        self.state = state
        self._on_transition(old, state, cause)

    def _persist(self, state: State) -> None:
        version = self._history.kraft_version
        election = ElectionState(
            state.epoch, state.leader_id, state.voted_id, state.voted_directory_id if version > 0 else None, min(version, 1)
        )
        if election != self._persisted:
            try:
                self._store.write(election)
            except StorageError as error:
                self._on_fatal(str(error))
                raise ApiError(Errors.KAFKA_STORAGE_ERROR, str(error)) from error
            self._persisted = election

    # --- commits -----------------------------------------------------------------------------------

    def maybe_commit(self) -> None:
        """If this member is the leader, commit the records that a majority has flushed."""
        state = self.state
        if isinstance(state, LeaderState) and not self.is_closed:
            end_offset = state.committed_end()
            if end_offset is not None:
                self.advance_high_watermark(end_offset)

    def advance_high_watermark(self, high_watermark: int) -> None:
        """Advance the high watermark. A value below the current high watermark is ignored."""
        if high_watermark <= self.high_watermark:
            return
        assert high_watermark <= self._log.log_end_offset, "the high watermark cannot be beyond the log"
        self.high_watermark = high_watermark
        self._on_high_watermark(high_watermark)
