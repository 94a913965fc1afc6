"""The leader's background tasks. A new leader announces its epoch to the other voters. If the leader stops receiving fetches from a
majority, it resigns and notifies the other voters.
"""

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.states import LeaderState, ResignedState
from kafkalab.engine.raft.voters import VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        BeginQuorumEpochRequest,
        BeginQuorumEpochResponse,
        EndQuorumEpochRequest,
        EndQuorumEpochResponse,
    )

CHECK_QUORUM_FACTOR: Final = 1.5
"""The check quorum timeout, as a multiple of the fetch timeout. A leader resigns unless a majority of voters fetch within that time. Kafka
uses the same value.
"""
RETRY_BACKOFF_MAX_MS: Final = 250.0


class LeaderDuties:
    """Manages the leader's timers and outgoing requests until the next state transition."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        cluster_id: str | None,
        addresses: AddressBook,
        network: Network,
        clock: Clock,
        config: RaftConfig,
        on_resignation_acknowledged: Callable[[], None],
    ) -> None:
        """``on_resignation_acknowledged`` is called once all other voters have acknowledged the resignation."""
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._addresses = addresses
        self._network = network
        self._clock = clock
        self._config = config
        self._on_resignation_acknowledged = on_resignation_acknowledged
        self._announcing: Timer | None = None
        self._checking: Timer | None = None
        self._retries: set[Timer] = set()

    def stop(self) -> None:
        """Cancel all timers when leaving a state."""
        for timer in (self._announcing, self._checking, *self._retries):
            if timer is not None:
                timer.cancel()
        self._announcing = self._checking = None
        self._retries.clear()

    # --- leading -------------------------------------------------------------------------------

    def begin(self, state: LeaderState) -> None:
        """Send BeginQuorumEpoch to all other voters. The request is repeated for any voter that is not fetching."""
        self._announce_to(state, state.voters)

    def handle_voters_changed(self, state: LeaderState, new_ids: set[int]) -> None:
        """Send BeginQuorumEpoch to the new voters after a voter set change."""
        self.stop()
        self._announce_to(state, new_ids)

    def _announce_to(self, state: LeaderState, voter_ids: Iterable[int]) -> None:
        for voter_id in voter_ids:
            self._announce(state, voter_id)
        if state.voters:
            self._schedule_announcements(state)
            # Schedule the quorum check instead of running it now. If writing the quorum-state file was slow, the check's deadline may
            # already have passed. An immediate check could then make this node resign while the caller still treats it as the leader.
            self._checking = self._clock.call_later(0, lambda: self._check_quorum(state))

    def _schedule_announcements(self, state: LeaderState) -> None:
        period_ms = self._config.fetch_timeout_ms / 2

        def announce() -> None:
            silent_since_ms = self._clock.now_ms() - period_ms
            for voter_id, progress in state.voters.items():
                if progress.last_fetch_ms <= silent_since_ms:
                    self._announce(state, voter_id)
            self._announcing = self._clock.call_later(period_ms, announce)

        self._announcing = self._clock.call_later(period_ms, announce)

    def _announce(self, state: LeaderState, voter_id: int) -> None:
        voter = self._quorum.voters.get(voter_id)
        partition: BeginQuorumEpochRequest.Partition.Body = {
            "partition_index": 0,
            "voter_directory_id": None if voter is None else voter.key.directory_id,
            "leader_id": self._quorum.node_id,
            "leader_epoch": state.epoch,
        }
        body: BeginQuorumEpochRequest.Body = {
            "cluster_id": self._cluster_id,
            "voter_id": voter_id,
            "leader_endpoints": self._addresses.own_endpoints(),
            "topics": [{"topic_name": METADATA_TOPIC, "partitions": [partition]}],
        }

        def handle_response(response: BeginQuorumEpochResponse | None) -> None:
            self._handle_leader_and_epoch(response, voter_id)

        self._network.send(
            voter_id,
            ApiKey.BEGIN_QUORUM_EPOCH,
            body,
            handle_response,
            timeout_ms=self._config.request_timeout_ms,
        )

    def _handle_leader_and_epoch(self, response: BeginQuorumEpochResponse | EndQuorumEpochResponse | None, voter_id: int) -> bool:
        """Process the epoch and leader reported in a response. Return whether the peer accepted the request."""
        if response is None or self._quorum.is_closed:
            return False
        if response.error_code != Errors.NONE or len(response.topics) != 1 or len(response.topics[0].partitions) != 1:
            return False
        partition = response.topics[0].partitions[0]
        address = messages.leader_address_in(response, partition.leader_id)
        self._quorum.maybe_transition(
            partition.leader_id, partition.leader_epoch, translatable("reported by controller {node_id}").format(node_id=voter_id), address
        )
        return partition.error_code == Errors.NONE

    def _check_quorum(self, state: LeaderState) -> None:
        """Resign if the leader no longer receives fetches from a majority, because the other voters may have elected a new leader."""
        limit_ms = self._config.fetch_timeout_ms * CHECK_QUORUM_FACTOR
        remaining_ms = state.majority_fetched_ms() + limit_ms - self._clock.now_ms()
        if remaining_ms <= 0:
            self._quorum.resign(translatable("no fetch requests from a majority of the controllers for {ms:.0f} ms").format(ms=limit_ms))
            return
        self._checking = self._clock.call_later(remaining_ms, lambda: self._check_quorum(state))

    # --- resigning -----------------------------------------------------------------------------

    def announce_resignation(self, state: ResignedState) -> None:
        """Notify all other voters that this leader has resigned, retrying until each voter acknowledges the request."""
        for voter_id in tuple(state.unacknowledged):
            self._announce_resignation_to(state, voter_id, 0)

    def _preferred_candidates(self, state: ResignedState) -> list[VoterKey]:
        voters = self._quorum.voters
        return [voter.key if (voter := voters.get(node_id)) is not None else VoterKey(node_id) for node_id in state.preferred_successors]

    def _announce_resignation_to(self, state: ResignedState, voter_id: int, attempt: int) -> None:
        if self._quorum.state is not state or self._quorum.is_closed:
            return
        partition: EndQuorumEpochRequest.Partition.Body = {
            "partition_index": 0,
            "leader_id": self._quorum.node_id,
            "leader_epoch": state.epoch,
            "preferred_successors": state.preferred_successors,
            "preferred_candidates": [
                {"candidate_id": key.id, "candidate_directory_id": key.directory_id} for key in self._preferred_candidates(state)
            ],
        }
        body: EndQuorumEpochRequest.Body = {
            "cluster_id": self._cluster_id,
            "leader_endpoints": self._addresses.own_endpoints(),
            "topics": [{"topic_name": METADATA_TOPIC, "partitions": [partition]}],
        }

        def handle_response(response: EndQuorumEpochResponse | None) -> None:
            is_accepted = self._handle_leader_and_epoch(response, voter_id)
            if self._quorum.state is not state or self._quorum.is_closed:
                return
            if not is_accepted:
                self._retry(attempt, lambda: self._announce_resignation_to(state, voter_id, attempt + 1))
                return
            state.unacknowledged.discard(voter_id)
            if not state.unacknowledged:
                self._on_resignation_acknowledged()

        self._network.send(voter_id, ApiKey.END_QUORUM_EPOCH, body, handle_response, timeout_ms=self._config.request_timeout_ms)

    def _retry(self, attempt: int, action: Callable[[], None]) -> None:
        def again() -> None:
            self._retries.discard(timer)
            action()

        timer = self._clock.call_later(self._config.retry_delay_ms(attempt, RETRY_BACKOFF_MAX_MS), again)
        self._retries.add(timer)
