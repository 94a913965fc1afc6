"""Handles Vote, BeginQuorumEpoch and EndQuorumEpoch requests from other members.

A member always responds to vote requests, even if its local voter set includes neither the member itself nor the candidate. The local set
may be out of date. The member may not have fetched the latest voter change yet (KIP-853), or may not have restarted since the voters were
changed in its config.
"""

import uuid
from collections.abc import Sequence
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.elections import Elections
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.reporter import RaftReporter
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import UNKNOWN_LEADER, FollowerState, ProspectiveState
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        BeginQuorumEpochRequest,
        BeginQuorumEpochResponse,
        EndQuorumEpochRequest,
        EndQuorumEpochResponse,
        VoteRequest,
        VoteResponse,
    )


class ElectionRequests:
    """Handles incoming election requests. Any resulting Raft state transition is applied before the response is sent."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        cluster_id: str | None,
        elections: Elections,
        log: SnapshottedLog,
        history: VoterHistory,
        reporter: RaftReporter,
        config: RaftConfig,
    ) -> None:
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._elections = elections
        self._log = log
        self._history = history
        self._reporter = reporter
        self._config = config

    def _validate_request(self, request: VoteRequest | BeginQuorumEpochRequest | EndQuorumEpochRequest) -> Errors:
        """Validate a request and return an error code, or NONE if the request is valid. A request is rejected if this node has stopped, the
        cluster id is wrong, or the partition is not the metadata log.
        """
        if self._quorum.is_closed:
            return Errors.BROKER_NOT_AVAILABLE
        if messages.is_foreign(request, self._cluster_id):
            return Errors.INCONSISTENT_CLUSTER_ID
        return Errors.NONE if messages.targets_metadata_partition(request) else Errors.INVALID_REQUEST

    def _partition(self, error: Errors) -> BeginQuorumEpochResponse.Partition.Body:
        state = self._quorum.state
        return {"partition_index": 0, "error_code": error, "leader_id": state.leader_id, "leader_epoch": state.epoch}

    def _response(self, error: Errors) -> BeginQuorumEpochResponse.Body:
        """Build a BeginQuorumEpoch or EndQuorumEpoch response. Both have the same format."""
        leader = messages.node_endpoints(self._quorum.state.leader_id, self._quorum.leader_address)
        return {
            "error_code": Errors.NONE,
            "topics": [{"topic_name": METADATA_TOPIC, "partitions": [self._partition(error)]}],
            "node_endpoints": leader,
        }

    def _vote(self, error: Errors, *, is_granted: bool = False) -> VoteResponse.Body:
        leader = messages.node_endpoints(self._quorum.state.leader_id, self._quorum.leader_address)
        partition: VoteResponse.Partition.Body = {**self._partition(error), "vote_granted": is_granted}
        return {"error_code": Errors.NONE, "topics": [{"topic_name": METADATA_TOPIC, "partitions": [partition]}], "node_endpoints": leader}

    def _is_local_key(self, voter_id: int, directory_id: uuid.UUID | None) -> bool:
        """Whether the voter id and directory id in a request match this node."""
        if voter_id == -1:
            # Older request versions do not identify the recipient.
            return True
        own = self._quorum.local_key.directory_id
        return voter_id == self._quorum.local_key.id and (directory_id is None or own is None or directory_id == own)

    @property
    def _has_static_voters(self) -> bool:
        return self._history.kraft_version == 0 and len(self._history.voters) > 0

    def handle_vote(self, request: VoteRequest) -> VoteResponse.Body:
        """Handle a vote or pre-vote request."""
        quorum = self._quorum
        if refusal := self._validate_request(request):
            return {"error_code": refusal}
        vote = request.topics[0].partitions[0]
        candidate = VoterKey.of(vote.replica_id, vote.replica_directory_id)
        epoch, is_pre_vote = vote.replica_epoch, vote.pre_vote
        newest_allowed = epoch if is_pre_vote else epoch - 1
        if vote.last_offset < 0 or not 0 <= vote.last_offset_epoch <= newest_allowed:
            return self._vote(Errors.INVALID_REQUEST)
        if epoch < quorum.state.epoch:
            return self._vote(Errors.FENCED_LEADER_EPOCH)
        if candidate.id < 0:
            return self._vote(Errors.INVALID_REQUEST)
        if candidate.id == quorum.node_id:
            return self._vote(Errors.INCONSISTENT_VOTER_SET)
        if epoch > quorum.state.epoch:
            quorum.transition_to_unattached(epoch, translatable("controller {node_id} started an election").format(node_id=candidate.id))
        if not self._is_local_key(request.voter_id, vote.voter_directory_id):
            return self._vote(Errors.INVALID_VOTER_KEY)
        is_log_up_to_date = (vote.last_offset_epoch, vote.last_offset) >= self._log.end_position
        is_granted = (is_pre_vote or not quorum.state.voted_for_other_disk(*candidate)) and quorum.state.grants_vote(
            candidate.id, is_log_up_to_date=is_log_up_to_date, is_pre_vote=is_pre_vote
        )
        if is_granted and not is_pre_vote and quorum.state.voted_id is None:
            # The state transition writes the vote to disk, which must happen before the response is sent.
            quorum.transition_to_unattached(
                epoch, translatable("this node voted for controller {node_id}").format(node_id=candidate.id), voted=candidate
            )
        self._reporter.vote_answered(
            candidate.id, epoch, is_granted=is_granted, is_pre_vote=is_pre_vote, is_log_up_to_date=is_log_up_to_date
        )
        state = quorum.state
        if not is_granted and is_pre_vote and isinstance(state, ProspectiveState) and candidate.id in state.rejected:
            # Ask the sender for its pre-vote again. The sender rejected our earlier request because it still had a leader. It is now
            # requesting pre-votes itself, so it must have lost that leader. Its log is behind ours, so it will grant our request this time.
            self._elections.request_vote(state, candidate.id)
        return self._vote(Errors.NONE, is_granted=is_granted)

    def _handle_leader_claim(self, request: BeginQuorumEpochRequest | EndQuorumEpochRequest, claim: str) -> Errors:
        """Shared handling for BeginQuorumEpoch and EndQuorumEpoch requests, in which the sender claims leadership of an epoch."""
        partition = request.topics[0].partitions[0]
        state, leader_id, epoch = self._quorum.state, partition.leader_id, partition.leader_epoch
        if epoch < state.epoch:
            return Errors.FENCED_LEADER_EPOCH
        address = messages.claimed_address(request, self._config.listener_name)
        is_unknown = self._has_static_voters and leader_id not in self._history.voters
        if leader_id < 0 or leader_id == self._quorum.node_id or (is_unknown and address is None):
            return Errors.INVALID_REQUEST
        if epoch == state.epoch and state.leader_id not in (UNKNOWN_LEADER, leader_id):
            return Errors.INVALID_REQUEST
        self._quorum.maybe_transition(leader_id, epoch, claim.format(node_id=leader_id), address)
        return Errors.NONE

    def handle_begin_quorum_epoch(self, request: BeginQuorumEpochRequest) -> BeginQuorumEpochResponse.Body:
        """Handle a BeginQuorumEpoch request, in which a new leader announces its epoch."""
        if refusal := self._validate_request(request):
            return {"error_code": refusal}
        partition = request.topics[0].partitions[0]
        error = self._handle_leader_claim(request, translatable("controller {node_id} was elected"))
        if error is Errors.NONE and not self._is_local_key(request.voter_id, partition.voter_directory_id):
            # The request was addressed to a different voter, but the leader id and epoch in the request are still valid.
            error = Errors.INVALID_VOTER_KEY
        return self._response(error)

    def handle_end_quorum_epoch(self, request: EndQuorumEpochRequest) -> EndQuorumEpochResponse.Body:
        """Handle an EndQuorumEpoch request, in which a leader resigns and lists its preferred successors."""
        if refusal := self._validate_request(request):
            return {"error_code": refusal}
        partition = request.topics[0].partitions[0]
        error = self._handle_leader_claim(request, translatable("controller {node_id} was the leader"))
        state = self._quorum.state
        if error is Errors.NONE and isinstance(state, FollowerState) and self._quorum.can_start_election:
            # A leader that has resigned can never become the leader again in the same epoch, so this member is now free to vote for other
            # candidates.
            state.has_fetched = False
            candidates = [VoterKey.of(voter.candidate_id, voter.candidate_directory_id) for voter in partition.preferred_candidates]
            candidates = candidates or [VoterKey(voter_id) for voter_id in getattr(partition, "preferred_successors", ())]
            backoff_ms = self._succession_backoff_ms(candidates)
            self._elections.start_election_after(
                backoff_ms,
                translatable("controller {node_id} resigned").format(node_id=partition.leader_id),
                is_successor=backoff_ms == 0.0,
            )
        return self._response(error)

    def _succession_backoff_ms(self, candidates: Sequence[VoterKey]) -> float:
        """Return the delay before starting an election after the leader resigns.

        The leader's most preferred successor starts an election immediately. The other successors act as fallbacks, and wait progressively
        longer.
        """
        longest_ms = self._config.election_backoff_max_ms
        for position, candidate in enumerate(candidates):
            if self._is_local_key(candidate.id, candidate.directory_id):
                if position == 0:
                    return 0.0
                return float(min(longest_ms, (longest_ms >> min(len(candidates) - 1, 31)) << min(position - 1, 31)))
        return float(longest_ms)
