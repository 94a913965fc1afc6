"""Runs elections: sends pre-vote and vote requests and counts the responses (KIP-595, KIP-996)."""

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.election_timeouts import ElectionTimeouts
from kafkalab.engine.raft.leader_duties import RETRY_BACKOFF_MAX_MS
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.reporter import RaftReporter
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import (
    UNKNOWN_LEADER,
    CandidateState,
    FollowerState,
    ProspectiveState,
    ResignedState,
    State,
    UnattachedState,
)

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import VoteRequest, VoteResponse


class Elections:
    """Starts an election when the member's current Raft state times out. All timers are cancelled on a state transition."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        log: SnapshottedLog,
        cluster_id: str | None,
        network: Network,
        clock: Clock,
        timeouts: ElectionTimeouts,
        reporter: RaftReporter,
        config: RaftConfig,
    ) -> None:
        self._quorum = quorum
        self._log = log
        self._cluster_id = cluster_id
        self._network = network
        self._clock = clock
        self._timeouts = timeouts
        self._reporter = reporter
        self._config = config
        self._timers: set[Timer] = set()

    # --- deadlines -----------------------------------------------------------------------------

    def begin(self, state: State) -> None:
        """Start the timer after a transition to the Follower, Unattached or Resigned state. For the Prospective and Candidate states, the
        timer is started along with the election.
        """
        if isinstance(state, FollowerState):
            self._watch_leader(state)
        elif isinstance(state, UnattachedState):
            if self._quorum.can_start_election:
                self._reporter.timer_set("election", state.deadline_ms)
                self._schedule_at(state.deadline_ms, lambda: self.start_election(translatable("no leader is known")))
        elif isinstance(state, ResignedState):
            self._reporter.timer_set("election", state.deadline_ms)
            self._schedule_at(
                state.deadline_ms,
                lambda: self._quorum.transition_to_unattached(state.epoch + 1, translatable("this node resigned in the previous epoch")),
            )

    def stop(self) -> None:
        """Cancel all timers when leaving a state."""
        for timer in self._timers:
            timer.cancel()
        self._timers.clear()

    def _schedule_at(self, deadline_ms: float, action: Callable[[], None]) -> None:
        def due() -> None:
            self._timers.discard(timer)
            action()

        timer = self._clock.call_later(max(0.0, deadline_ms - self._clock.now_ms()), due)
        self._timers.add(timer)

    def _watch_leader(self, state: FollowerState) -> None:
        """Start an election if the leader has not responded by the deadline. Each response extends the deadline."""
        if not self._quorum.can_start_election:
            return
        if state.deadline_ms > self._clock.now_ms():
            self._schedule_at(state.deadline_ms, lambda: self._watch_leader(state))
            return
        no_answer = translatable("no fetch response from controller {node_id} for {ms} ms").format(
            node_id=state.leader_id, ms=self._config.fetch_timeout_ms
        )
        self.start_election(no_answer if state.has_fetched else translatable("the leader is not responding"))

    def handle_voters_changed(self) -> None:
        """Called when the voter set changes. Checks again whether this follower is allowed to start elections."""
        state = self._quorum.state
        if isinstance(state, FollowerState):
            self.stop()
            if self._quorum.can_start_election:
                self._quorum.extend_fetch_timeout()
                self._watch_leader(state)

    # --- elections -----------------------------------------------------------------------------

    def start_election_after(self, backoff_ms: float, cause: str, *, is_successor: bool) -> None:
        """Start an election after a delay, unless there is a new leader by then."""
        self.stop()
        deadline_ms = self._clock.now_ms() + backoff_ms
        self._reporter.timer_set("backoff", deadline_ms)
        self._schedule_at(deadline_ms, lambda: self.start_election(cause, is_successor=is_successor))

    def start_election(self, cause: str, *, retries: int = 0, is_successor: bool = False) -> None:
        """Start an election. It begins with a pre-vote, unless this member is the previous leader's preferred successor."""
        self._timeouts.handle_election_started()
        state = self._quorum.transition_to_prospective(cause, retries=retries)
        if state.is_won or is_successor:
            self._become_candidate(state, cause)
        else:
            self._request_votes(state)

    def _become_candidate(self, prospective: ProspectiveState, cause: str) -> None:
        state = self._quorum.transition_to_candidate(prospective, cause)
        if state.is_won:
            self._become_leader(state)
        else:
            self._request_votes(state)

    def _become_leader(self, candidate: CandidateState) -> None:
        self._quorum.transition_to_leader(
            candidate, translatable("controllers {ids} voted for this node").format(ids=_format_ids(candidate.granted))
        )

    def _request_votes(self, state: ProspectiveState | CandidateState) -> None:
        self._reporter.votes_requested(state)
        self._schedule_at(state.deadline_ms, lambda: self._handle_timeout(state))
        for voter in self._quorum.voters:
            if voter.key.id != self._quorum.node_id:
                self.request_vote(state, voter.key.id)

    def _handle_timeout(self, state: ProspectiveState | CandidateState) -> None:
        if self._quorum.state is not state:
            return
        if isinstance(state, CandidateState):
            self.start_election(translatable("retry after a round of votes without a majority"), retries=state.retries + 1)
        elif state.leader_id != UNKNOWN_LEADER and state.rejected:
            # Another voter can still reach the leader, so go back to following that leader.
            self._quorum.transition_to_follower(state.epoch, state.leader_id, translatable("this node did not win a majority of pre-votes"))
        else:
            self.start_election(translatable("retry after a round of pre-votes without a majority"), retries=state.retries)

    def request_vote(self, state: ProspectiveState | CandidateState, voter_id: int, attempt: int = 0) -> None:
        """Request a voter's pre-vote or vote, retrying until it responds."""
        if self._quorum.state is not state or self._quorum.is_closed:
            return
        last_epoch, end_offset = self._log.end_position
        voter = self._quorum.voters.get(voter_id)
        partition: VoteRequest.Partition.Body = {
            "partition_index": 0,
            "replica_epoch": state.epoch,
            "replica_id": self._quorum.node_id,
            "replica_directory_id": self._quorum.local_key.directory_id,
            "voter_directory_id": None if voter is None else voter.key.directory_id,
            "last_offset_epoch": last_epoch,
            "last_offset": end_offset,
            "pre_vote": isinstance(state, ProspectiveState),
        }
        body: VoteRequest.Body = {
            "cluster_id": self._cluster_id,
            "voter_id": voter_id,
            "topics": [{"topic_name": METADATA_TOPIC, "partitions": [partition]}],
        }
        self._network.send(
            voter_id,
            ApiKey.VOTE,
            body,
            lambda response: self._handle_vote_response(state, voter_id, attempt, response),
            timeout_ms=self._config.request_timeout_ms,
        )

    def _handle_vote_response(
        self, state: ProspectiveState | CandidateState, voter_id: int, attempt: int, response: VoteResponse | None
    ) -> None:
        if self._quorum.is_closed:
            return
        partitions = response.topics[0].partitions if response is not None and len(response.topics) == 1 else ()
        partition = partitions[0] if len(partitions) == 1 else None
        if response is not None and Errors.UNSUPPORTED_VERSION in (response.error_code, partition.error_code if partition else 0):
            if self._quorum.state is state and isinstance(state, ProspectiveState):
                # The voter runs an older version that does not support pre-votes, so go straight to the real election.
                self._become_candidate(state, translatable("a voter does not support pre-votes"))
            return
        if partition is None or response is None or response.error_code != Errors.NONE:
            if self._quorum.state is state and isinstance(state, CandidateState) and voter_id not in state.granted | state.rejected:
                state.unreachable.add(voter_id)
                self._maybe_back_off(state)
            self._retry(state, voter_id, attempt)
            return
        address = messages.leader_address_in(response, partition.leader_id)
        cause = translatable("reported in a vote response from controller {node_id}").format(node_id=voter_id)
        self._quorum.maybe_transition(partition.leader_id, partition.leader_epoch, cause, address)
        # Ignore a late response that belongs to an earlier election.
        if self._quorum.state is not state:
            return
        if partition.error_code != Errors.NONE or partition.leader_epoch < state.epoch:
            # Retry the request if the response has an error or is from an older epoch, because such a response does not count as a vote.
            self._retry(state, voter_id, attempt)
            return
        state.record(voter_id, granted=partition.vote_granted)
        self._reporter.vote_counted(state, voter_id)
        if isinstance(state, CandidateState):
            if state.is_won:
                self._become_leader(state)
            else:
                self._maybe_back_off(state)
        elif state.is_won:
            self._become_candidate(
                state, translatable("this node received pre-votes from controllers {ids}").format(ids=_format_ids(state.granted))
            )
        elif state.leader_id == UNKNOWN_LEADER:
            if state.is_lost:
                self._quorum.return_to_unattached(state, translatable("this node's pre-vote request was rejected"))
        elif state.is_lost or (voter_id == state.leader_id and not partition.vote_granted):
            self._quorum.transition_to_follower(state.epoch, state.leader_id, translatable("the current leader is still alive"))

    def _maybe_back_off(self, state: CandidateState) -> None:
        """Back off if the candidate can no longer win. The backoff is just long enough to make another split vote unlikely."""
        if not state.is_lost or state.is_backing_off:
            return
        state.is_backing_off = True
        deadline_ms = min(state.deadline_ms, self._clock.now_ms() + self._timeouts.backoff_ms(state.retries))
        self._reporter.timer_set("backoff", deadline_ms)
        self._schedule_at(deadline_ms, lambda: self._handle_timeout(state))

    def _retry(self, state: ProspectiveState | CandidateState, voter_id: int, attempt: int) -> None:
        delay_ms = self._config.retry_delay_ms(attempt, RETRY_BACKOFF_MAX_MS)
        self._schedule_at(self._clock.now_ms() + delay_ms, lambda: self.request_vote(state, voter_id, attempt + 1))


def _format_ids(node_ids: Iterable[int]) -> str:
    """Format the node ids as a string, in ascending order."""
    return ", ".join(str(node_id) for node_id in sorted(node_ids))
