"""Keeps a follower's own entry in the voter set up to date (KIP-853).

A voter sends its listeners to the leader if they differ from the listeners stored in the voter set. An observer that is configured to
auto-join asks to be added as a voter. If the voter set still lists the observer with an old directory id, the observer first asks for that
entry to be removed.
"""

import logging
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import voter_messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.states import FollowerState
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import Voter

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AddRaftVoterResponse, Api, BodyFor, RemoveRaftVoterResponse, UpdateRaftVoterResponse

log = logging.getLogger(__name__)

_EXPECTED: Final = frozenset({Errors.NONE, Errors.REQUEST_TIMED_OUT, Errors.DUPLICATE_VOTER, Errors.VOTER_NOT_FOUND})


class Membership:
    """Periodically checks that this node's entry in the voter set is up to date. The interval between checks is the fetch timeout. The
    checks continue for as long as the node follows the same leader.
    """

    def __init__(
        self,
        quorum: QuorumState,
        *,
        local: Voter,
        is_joining: bool,
        cluster_id: str | None,
        history: VoterHistory,
        network: Network,
        clock: Clock,
        config: RaftConfig,
    ) -> None:
        self._quorum = quorum
        self._local = local
        self._is_joining = is_joining
        self._cluster_id = cluster_id
        self._history = history
        self._network = network
        self._config = config
        self._timer = Alarm(clock)
        self._has_updated_leader = False

    def begin(self, state: FollowerState) -> None:
        """Start periodically checking this node's entry in the voter set. Called when the node starts following a leader."""
        self.stop()
        if self._local.endpoints:
            self._has_updated_leader = False
            self._schedule_check(state)

    def stop(self) -> None:
        """Stop the periodic check."""
        self._timer.cancel()

    def _schedule_check(self, state: FollowerState) -> None:
        self._timer.set(self._config.fetch_timeout_ms, lambda: self._check(state))

    def _check(self, state: FollowerState) -> None:
        if self._quorum.state is not state:
            return
        self._schedule_check(state)
        if self._quorum.is_voter:
            if self._should_update():
                update = voter_messages.update_request(self._cluster_id, self._local, epoch=state.epoch)
                self._send(state, ApiKey.UPDATE_RAFT_VOTER, update, self._handle_update_response)
        elif self._is_joining and self._history.kraft_version > 0:
            old = self._history.voters.get(self._local.key.id)
            if old is not None:
                self._send(
                    state,
                    ApiKey.REMOVE_RAFT_VOTER,
                    voter_messages.remove_request(self._cluster_id, old.key),
                    partial(_log_rejection, ApiKey.REMOVE_RAFT_VOTER),
                )
            else:
                body = voter_messages.add_request(self._cluster_id, self._local, timeout_ms=self._config.request_timeout_ms)
                self._send(state, ApiKey.ADD_RAFT_VOTER, body, partial(_log_rejection, ApiKey.ADD_RAFT_VOTER))

    def _should_update(self) -> bool:
        if self._history.kraft_version == 0:
            # Send this node's listener endpoints once to each new leader, which needs them in order to upgrade kraft.version.
            return not self._has_updated_leader
        return self._history.voters.needs_change(self._local)

    def _send(self, state: FollowerState, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], handle: Callable[[DecodedT], None]) -> None:
        def answered(response: DecodedT | None) -> None:
            if response is not None and self._quorum.state is state:
                handle(response)

        self._network.send(state.leader_id, api_key, body, answered, timeout_ms=self._config.request_timeout_ms)

    def _handle_update_response(self, response: UpdateRaftVoterResponse) -> None:
        leader = response.current_leader
        address = (leader.host, leader.port) if leader.host else None
        self._quorum.maybe_transition(leader.leader_id, leader.leader_epoch, translatable("reported in the leader's response"), address)
        # Do not retry if the leader does not support the request.
        self._has_updated_leader = response.error_code in (Errors.NONE, Errors.UNSUPPORTED_VERSION)


def _log_rejection(api_key: ApiKey, response: AddRaftVoterResponse | RemoveRaftVoterResponse) -> None:
    if response.error_code not in _EXPECTED:
        log.warning("The leader rejected %s with error %s: %s", api_key.name, response.error_code, response.error_message)
