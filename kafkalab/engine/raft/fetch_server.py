"""The leader side of Raft replication: serves fetches and uses them to track each replica's progress.

If this node is not the leader, it responds with the leader's id. The leader responds immediately if it has new records or a higher high
watermark, or if the replica has diverged or needs a snapshot. Otherwise it holds the fetch until there is something to send.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.raft import messages
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.fetch_purgatory import DelayedFetch, FetchPurgatory
from kafkalab.engine.raft.metadata_log import divergence
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import LeaderState, leader_request_error
from kafkalab.engine.raft.voters import VoterKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchRequest, FetchResponse


class FetchServer:
    """Handles Fetch requests for the metadata log."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        cluster_id: str | None,
        log: SnapshottedLog,
        clock: Clock,
        config: RaftConfig,
    ) -> None:
        self._quorum = quorum
        self._cluster_id = cluster_id
        self._log = log
        self._clock = clock
        self._config = config
        self._waiting = FetchPurgatory(clock)

    def handle_fetch(self, request: FetchRequest, respond: Callable[[FetchResponse.Body], None]) -> None:
        """Respond to a fetch, either immediately or when new records arrive."""
        if messages.is_foreign(request, self._cluster_id):
            respond(messages.fetch_error(Errors.INCONSISTENT_CLUSTER_ID))
            return
        partition = messages.only_fetch_partition(request)
        if partition is None:
            respond(messages.fetch_error(Errors.INVALID_REQUEST))
            return
        error = self._refusal(request, partition)
        state = self._quorum.state
        if error is not Errors.NONE:
            respond(self._answer(error))
            return
        assert isinstance(state, LeaderState), "other states are refused above"
        snapshot_id = self._log.snapshot_for_fetch(partition.fetch_offset, partition.last_fetched_epoch)
        if snapshot_id is not None:
            respond(self._answer(Errors.NONE, snapshot_id=snapshot_id))
            return
        diverging = divergence(self._log, partition.fetch_offset, partition.last_fetched_epoch)
        if diverging is not None:
            # Do not update the replica's progress, because the replica is about to truncate its log.
            respond(self._answer(Errors.NONE, diverging=diverging))
            return
        if self._update_progress(state, request, partition):
            # This call may advance the high watermark and complete the fetches in the purgatory. The current fetch is not in the purgatory
            # yet, so it is handled separately below.
            self._quorum.maybe_commit()
            if self._quorum.state is not state:
                respond(self._answer(self._refusal(request, partition)))
                return
        fetch = DelayedFetch(
            offset=partition.fetch_offset,
            high_watermark=partition.high_watermark,
            # Use the size limit for the whole request, because Kafka's followers set the per-partition limit to 0.
            max_bytes=max(0, min(request.max_bytes, self._config.fetch_max_bytes)),
            respond=respond,
        )
        body = self._response_if_ready(fetch)
        if body is not None or request.max_wait <= 0:
            respond(body or self._answer(Errors.NONE))
        else:
            self._waiting.add(fetch, request.max_wait, lambda late: late.respond(self._answer(Errors.NONE)))

    def _refusal(self, request: FetchRequest, partition: FetchRequest.Partition) -> Errors:
        epoch = partition.current_leader_epoch
        if request.max_wait < 0 or partition.fetch_offset < 0 or epoch < 0 or not 0 <= partition.last_fetched_epoch <= epoch:
            return Errors.INVALID_REQUEST
        return leader_request_error(self._quorum.state, epoch, is_serving=self._quorum.is_serving)

    def _update_progress(self, state: LeaderState, request: FetchRequest, partition: FetchRequest.Partition) -> bool:
        """Record a replica's fetch offset. Return True if the replica is a voter and its offset has advanced."""
        key = VoterKey.of(max(request.replica_state.replica_id, getattr(request, "replica_id", -1)), partition.replica_directory_id)
        now_ms = self._clock.now_ms()
        progress = state.replica(key, now_ms)
        if progress is None:
            return False
        progress.directory_id = key.directory_id
        old_end = progress.end_offset
        progress.advance(partition.fetch_offset, self._log.log_end_offset, now_ms=now_ms, wall_ms=self._clock.wall_ms())
        return progress.end_offset > old_end and state.voter(key) is progress

    def _response_if_ready(self, fetch: DelayedFetch) -> FetchResponse.Body | None:
        """Build the response to a validated fetch, or return None if there is nothing new to send."""
        if fetch.offset < self._log.log_start_offset:
            # The requested records were deleted from the start of the log while the fetch was waiting. This can only happen to a replica
            # that is far behind.
            return self._answer(Errors.NONE)
        if fetch.offset < self._log.log_end_offset:
            return self._answer(Errors.NONE, records=self._log.read(fetch.offset, fetch.max_bytes))
        if fetch.high_watermark < self._quorum.high_watermark:
            return self._answer(Errors.NONE)
        return None

    def _answer(
        self, error: Errors, *, records: bytes = b"", diverging: tuple[int, int] | None = None, snapshot_id: SnapshotId | None = None
    ) -> FetchResponse.Body:
        state = self._quorum.state
        is_leader = isinstance(state, LeaderState)
        return messages.fetch_response(
            self._quorum.leader_address,
            error,
            state.leader_id,
            state.epoch,
            high_watermark=self._quorum.high_watermark if is_leader else -1,
            log_start_offset=self._log.log_start_offset if is_leader else -1,
            records=records,
            diverging=diverging,
            snapshot_id=snapshot_id,
        )

    def release(self) -> None:
        """Complete the waiting fetches that are now ready."""
        self._waiting.release(self._response_if_ready)

    def fail_delayed_fetches(self) -> None:
        """Fail all waiting fetches after losing leadership, so that the followers look for the new leader."""
        for fetch in self._waiting.clear():
            fetch.respond(self._answer(Errors.NOT_LEADER_OR_FOLLOWER))

    def stop(self) -> None:
        """Drop all waiting fetches."""
        self._waiting.clear()
