"""Changes the voter set on the leader, one voter at a time (KIP-853).

A voter change takes effect as soon as its record is appended to the leader's log. The response is sent later, when the record is committed.
A new leader rejects changes until it has committed a record in its own epoch. Before that point, a pending change from the previous leader
could still become committed.

While kraft.version is 0, the voters are static. The leader keeps their endpoints and directory ids in memory, because it needs them to
upgrade kraft.version.
"""

import logging
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft import voter_messages as messages
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.leader_log import LeaderLog
from kafkalab.engine.raft.messages import is_foreign
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.states import LeaderState, leader_request_error
from kafkalab.engine.raft.voter_history import BOOTSTRAP_OFFSET, VoterHistory, voters_value
from kafkalab.engine.raft.voters import Address, Voter, VoterKey, VoterSet
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.record.quorum_records import encode_kraft_version
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        AddRaftVoterResponse,
        ApiVersionsResponse,
        RemoveRaftVoterRequest,
        UpdateRaftVoterRequest,
        UpdateRaftVoterResponse,
    )

log = logging.getLogger(__name__)

_API_VERSIONS_VERSION: Final = 4
"""The version of the ApiVersions request that is sent to a new voter. Apache Kafka 4.3 controllers reject version 5."""

Respond = Callable[["AddRaftVoterResponse.Body"], None]
"""The response callback for AddRaftVoter and RemoveRaftVoter requests, which share a response format."""
_NO_COMMIT_YET: Final = "Request timed out waiting for leader to establish HWM and fence previous voter changes"


@dataclass(slots=True, eq=False)
class _PendingChange:
    """The voter change in progress. There is at most one at a time."""

    key: VoterKey
    respond: Respond | None
    timer: Timer
    endpoints: Mapping[str, Address]
    ack_when_committed: bool
    last_offset: int | None = None


class VoterChanges:
    """Handles AddRaftVoter, RemoveRaftVoter and UpdateRaftVoter, and upgrades kraft.version."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        local: Voter,
        cluster_id: str | None,
        history: VoterHistory,
        addresses: AddressBook,
        leader_log: LeaderLog,
        network: Network,
        clock: Clock,
        config: RaftConfig,
    ) -> None:
        self._quorum = quorum
        self._local = local
        self._cluster_id = cluster_id
        self._history = history
        self._addresses = addresses
        self._leader_log = leader_log
        self._network = network
        self._clock = clock
        self._config = config
        self._pending: _PendingChange | None = None
        # The static voters, with the endpoints and directory ids that they reported. Used only while kraft.version is 0.
        self._static_voters: VoterSet | None = None

    # --- leadership ----------------------------------------------------------------------------

    def begin(self) -> None:
        """Called when this member becomes the leader."""
        self._static_voters = None
        if self._history.kraft_version == 0:
            self._static_voters = self._history.voters.with_changed(self._local, ignore_directory=True)

    def end(self) -> None:
        """Called when this quorum member loses leadership."""
        self._static_voters = None
        self._finish(Errors.NOT_LEADER_OR_FOLLOWER, None)

    def handle_high_watermark(self, high_watermark: int) -> None:
        """Complete the pending voter change if its record is now committed."""
        pending = self._pending
        if pending is not None and pending.last_offset is not None and high_watermark > pending.last_offset:
            self._finish(Errors.NONE, None)
        offset = self._history.voters_offset
        if offset is not None and offset < high_watermark and not self._history.voters.is_voter(self._local.key):
            # The change that removes this leader from the voter set is now committed, so resign. The response to the pending request must
            # be sent first.
            self._quorum.resign(translatable("this node was removed from the voter set"))

    def controls_of_new_leader(self) -> list[tuple[ControlType, bytes]]:
        """Return the control records that describe the voter set. A new leader includes them in its first batch.

        The records are needed only if the log does not contain the voter set yet, or if the leader's own entry in the voter set is
        outdated.
        """
        version, voters = self._history.kraft_version, self._history.voters
        changed = voters.with_changed(self._local) if self._local.endpoints and voters.needs_change(self._local) else None
        if version == 0 or (self._history.voters_offset != BOOTSTRAP_OFFSET and changed is None):
            return []
        return [(ControlType.KRAFT_VERSION, encode_kraft_version(version)), (ControlType.KRAFT_VOTERS, voters_value(changed or voters))]

    # --- requests ------------------------------------------------------------------------------

    def handle_add(self, request: AddRaftVoterRequest, respond: Respond) -> None:
        """Handle AddRaftVoter: promote a caught-up observer to voter."""
        state = self._leader_state_or_reject(request, respond)
        if state is None:
            return
        key = VoterKey.of(request.voter_id, request.voter_directory_id)
        endpoints = _endpoints(request.listeners)
        if key.id < 0 or key.directory_id is None:
            respond(messages.voter_response(Errors.INVALID_REQUEST, "Add voter request didn't include a valid voter"))
            return
        name = self._config.listener_name
        if name not in endpoints:
            listed = ", ".join(f"{listener}={host}:{port}" for listener, (host, port) in endpoints.items())
            message = f"Add voter request didn't include the endpoint ({listed}) for the default listener {name}"
            respond(messages.voter_response(Errors.INVALID_REQUEST, message))
            return
        try:
            voters = self._changeable_voters("adding")
            if key.id in voters:
                raise ApiError(Errors.DUPLICATE_VOTER, f"The voter id for {key} is already part of the set of voters {voters}.")
        except ApiError as refusal:
            respond(messages.voter_response(refusal.error, refusal.message))
            return
        pending = self._begin("add", key, respond, endpoints, ack_when_committed=request.ack_when_committed)
        self._network.send(
            key.id,
            ApiKey.API_VERSIONS,
            {"client_software_name": "kafkalab", "client_software_version": __version__},
            lambda response: self._handle_api_versions(pending, state, response),
            timeout_ms=self._config.request_timeout_ms,
            version=_API_VERSIONS_VERSION,
        )

    def _handle_api_versions(self, pending: _PendingChange, state: LeaderState, response: ApiVersionsResponse | None) -> None:
        if self._pending is not pending or self._quorum.state is not state:
            return
        key = pending.key
        if response is None or response.error_code != Errors.NONE:
            error = "no response" if response is None else Errors.name_of(response.error_code)
            message = f"Aborted add voter operation for {key} since API_VERSIONS returned an error {error}"
            self._finish(Errors.REQUEST_TIMED_OUT, message)
            return
        supported = next((feature for feature in response.supported_features if feature.name == KRAFT_VERSION_FEATURE), None)
        low, high = (0, 0) if supported is None else (supported.min_version, supported.max_version)
        level = self._history.kraft_version
        if supported is None or not low <= level <= high:
            message = (
                f"Aborted add voter operation for {key} since the {KRAFT_VERSION_FEATURE} range (min: {low}, max: {high}) "
                f"doesn't support the finalized version {level}"
            )
            self._finish(Errors.INVALID_REQUEST, message)
            return
        if not state.is_caught_up(key, self._clock.now_ms()):
            self._finish(Errors.REQUEST_TIMED_OUT, f"Aborted add voter operation for {key} since it is lagging behind")
            return
        voters = self._history.voters.with_voter(Voter(key=key, endpoints=pending.endpoints, min_version=low, max_version=high))
        assert voters is not None, "there is one change at a time"
        pending.last_offset = self._append(voters)
        if not pending.ack_when_committed and pending.respond is not None:
            respond, pending.respond = pending.respond, None
            respond(messages.voter_response(Errors.NONE))

    def handle_remove(self, request: RemoveRaftVoterRequest, respond: Respond) -> None:
        """Handle RemoveRaftVoter."""
        if self._leader_state_or_reject(request, respond) is None:
            return
        key = VoterKey.of(request.voter_id, request.voter_directory_id)
        if key.id < 0 or key.directory_id is None:
            respond(messages.voter_response(Errors.INVALID_REQUEST, "Remove voter request didn't include a valid voter"))
            return
        try:
            voters = self._changeable_voters("removing")
            remaining = voters.without_voter(key)
            if remaining is None:
                raise ApiError(Errors.VOTER_NOT_FOUND, f"Cannot remove voter {key} from the set of voters {voters}")
        except ApiError as refusal:
            respond(messages.voter_response(refusal.error, refusal.message))
            return
        pending = self._begin("remove", key, respond, {}, ack_when_committed=True)
        pending.last_offset = self._append(remaining)

    def handle_update(self, request: UpdateRaftVoterRequest) -> UpdateRaftVoterResponse.Body:
        """Handle UpdateRaftVoter, in which a voter reports its endpoints and supported kraft.version range."""
        if is_foreign(request, self._cluster_id):
            return self._update_response(Errors.INCONSISTENT_CLUSTER_ID)
        state = self._quorum.state
        error = leader_request_error(state, request.current_leader_epoch, is_serving=self._quorum.is_serving)
        if error is not Errors.NONE:
            return self._update_response(error)
        assert isinstance(state, LeaderState), "other states are refused above"
        key = VoterKey.of(request.voter_id, request.voter_directory_id)
        endpoints = _endpoints(request.listeners)
        feature = request.k_raft_version_feature
        low, high = feature.min_supported_version, feature.max_supported_version
        if key.id < 0 or key.directory_id is None or self._config.listener_name not in endpoints or not 0 <= low <= high:
            return self._update_response(Errors.INVALID_REQUEST)
        try:
            self._update(Voter(key=key, endpoints=endpoints, min_version=low, max_version=high))
        except ApiError as refusal:
            return self._update_response(refusal.error)
        state.note_alive(key, self._clock.now_ms())
        return self._update_response(Errors.NONE)

    def _update(self, voter: Voter) -> None:
        is_static = self._history.kraft_version == 0
        if self._pending is not None or not self._has_committed:
            raise ApiError(Errors.REQUEST_TIMED_OUT)
        if is_static:
            if self._static_voters is None:
                raise ApiError(Errors.REQUEST_TIMED_OUT)
            voters = self._static_voters
        else:
            voters = self._changeable_voters("updating")
        if not voter.supports(self._history.kraft_version):
            raise ApiError(Errors.INVALID_REQUEST)
        changed = voters.with_changed(voter, ignore_directory=is_static)
        if changed is None:
            raise ApiError(Errors.VOTER_NOT_FOUND)
        if is_static:
            self._static_voters = changed
        else:
            self._append(changed)

    def upgrade(self, epoch: int, level: int, *, validate_only: bool) -> None:
        """Upgrade kraft.version. Every voter must have reported that it supports the level.

        :raises ApiError: INVALID_UPDATE_VERSION, or NOT_CONTROLLER when the epoch has changed.
        """
        state = self._quorum.state
        if not isinstance(state, LeaderState) or state.epoch != epoch:
            raise ApiError(Errors.NOT_CONTROLLER, "Upgrade kraft version failed because the replica is not the current leader")
        name, present = KRAFT_VERSION_FEATURE, self._history.kraft_version
        if present == level:
            return
        invalid = f"Invalid upgrade of {name} from version {_format_kraft_version(present)} to {_format_kraft_version(level)}"
        if present > level:
            raise ApiError(Errors.INVALID_UPDATE_VERSION, f"{invalid} because the new version is a downgrade")
        voters = self._static_voters
        if voters is None:
            raise ApiError(Errors.INVALID_UPDATE_VERSION, invalid)
        if any(not voter.supports(level) or voter.key.directory_id is None for voter in voters):
            message = f"Invalid upgrade of {name} to {_format_kraft_version(level)} because not all of the voters support it"
            raise ApiError(Errors.INVALID_UPDATE_VERSION, message)
        if validate_only:
            return
        self._static_voters = None
        controls = [(ControlType.KRAFT_VERSION, encode_kraft_version(level))]
        if voters != self._history.voters:
            controls.append((ControlType.KRAFT_VOTERS, voters_value(voters)))
        self._leader_log.append_controls(controls)

    # --- helpers ------------------------------------------------------------------------------

    def _leader_state_or_reject(self, request: AddRaftVoterRequest | RemoveRaftVoterRequest, respond: Respond) -> LeaderState | None:
        """Return the :class:`LeaderState` if this node can handle the request as leader. Otherwise send an error response and
        return None.
        """
        state = self._quorum.state
        if is_foreign(request, self._cluster_id):
            message = f'The given id "{request.cluster_id}" doesn\'t match the cluster id "{self._cluster_id}"'
            respond(messages.voter_response(Errors.INCONSISTENT_CLUSTER_ID, message))
            return None
        error = leader_request_error(state, state.epoch, is_serving=self._quorum.is_serving)
        if error is not Errors.NONE:
            respond(messages.voter_response(error))
            return None
        assert isinstance(state, LeaderState), "other states are refused above"
        return state

    def _changeable_voters(self, doing: str) -> VoterSet:
        """Check that a voter change is currently allowed, and return the voter set.

        :raises ApiError: REQUEST_TIMED_OUT if another change is in progress, or UNSUPPORTED_VERSION if the voters are static.
        """
        if self._pending is not None:
            raise ApiError(Errors.REQUEST_TIMED_OUT, "Request timed out waiting for leader to handle previous voter change request")
        if not self._has_committed:
            raise ApiError(Errors.REQUEST_TIMED_OUT, _NO_COMMIT_YET)
        high_watermark = self._quorum.high_watermark
        level = self._history.kraft_version
        if level == 0:
            message = f"Cluster doesn't support {doing} voter because the {KRAFT_VERSION_FEATURE} feature is {level}"
            raise ApiError(Errors.UNSUPPORTED_VERSION, message)
        offset = self._history.voters_offset
        if offset is None or offset >= high_watermark:
            message = f"Request timed out waiting for voters to commit the latest voter change at {offset} with HWM {high_watermark}"
            raise ApiError(Errors.REQUEST_TIMED_OUT, message)
        return self._history.voters

    @property
    def _has_committed(self) -> bool:
        """Whether a record from the current epoch has been committed. Until then, a voter change that the previous leader started could
        still be committed.
        """
        state = self._quorum.state
        return isinstance(state, LeaderState) and self._quorum.high_watermark > state.epoch_start_offset

    def _begin(
        self, what: str, key: VoterKey, respond: Respond, endpoints: Mapping[str, Address], *, ack_when_committed: bool
    ) -> _PendingChange:
        timer = self._clock.call_later(self._config.request_timeout_ms, lambda: self._expire(pending))
        pending = _PendingChange(key, respond, timer, endpoints, ack_when_committed)
        self._pending = pending
        address = endpoints.get(self._config.listener_name)
        if address is not None:
            self._addresses.note_joining(key.id, address)
        log.info("Node %d received a request to %s voter %s", self._local.key.id, what, key)
        return pending

    def _expire(self, pending: _PendingChange) -> None:
        if self._pending is pending:
            self._finish(Errors.REQUEST_TIMED_OUT, None)

    def _append(self, voters: VoterSet) -> int:
        return self._leader_log.append_controls([(ControlType.KRAFT_VOTERS, voters_value(voters))])

    def _finish(self, error: Errors, message: str | None) -> None:
        pending, self._pending = self._pending, None
        if pending is None:
            return
        self._addresses.forget_joining()
        pending.timer.cancel()
        if pending.respond is not None:
            pending.respond(messages.voter_response(error, message))

    def _update_response(self, error: Errors) -> UpdateRaftVoterResponse.Body:
        state, address = self._quorum.state, self._quorum.leader_address
        return messages.update_response(error, state.leader_id, state.epoch, address)


def _format_kraft_version(kraft_version: int) -> str:
    """Format a kraft.version level as Kafka's error messages do."""
    return f"KRAFT_VERSION_{kraft_version}"


def _endpoints(listeners: Iterable[AddRaftVoterRequest.Listener | UpdateRaftVoterRequest.Listener]) -> dict[str, Address]:
    return {listener.name: (listener.host, listener.port) for listener in listeners}
