"""Appends to the metadata log on the leader. Records can be fetched immediately and are committed once a majority of voters has flushed
them.
"""

from collections.abc import Callable, Sequence
from functools import partial

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.raft.commits import CommitFeed
from kafkalab.engine.raft.fetch_server import FetchServer
from kafkalab.engine.raft.metadata_log import values_batch
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.reporter import RaftReporter
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import LeaderState
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.record.quorum_records import control_batch


class LeaderLog:
    """Appends batches while this member is the leader."""

    def __init__(
        self,
        quorum: QuorumState,
        *,
        log: SnapshottedLog,
        history: VoterHistory,
        feed: CommitFeed,
        fetch_server: FetchServer,
        reporter: RaftReporter,
        clock: Clock,
    ) -> None:
        self._quorum = quorum
        self._log = log
        self._history = history
        self._feed = feed
        self._fetch_server = fetch_server
        self._reporter = reporter
        self._clock = clock

    def append(self, values: Sequence[bytes], on_commit: Callable[[bool], None]) -> int:
        """Append records as one batch; see :meth:`~kafkalab.engine.raft.node.RaftNode.append`."""
        state = self._quorum.state
        if not isinstance(state, LeaderState) or not self._quorum.is_serving:
            raise ApiError(Errors.NOT_CONTROLLER, "This node is not the quorum leader")
        assert values, "a batch needs records"
        data = values_batch(values, base_offset=self._log.log_end_offset, epoch=state.epoch, timestamp_ms=self._clock.wall_ms())
        last_offset = self._append_and_flush(state, data)
        self._feed.wait_for(last_offset, on_commit)
        return last_offset

    def append_controls(self, controls: Sequence[tuple[ControlType, bytes]]) -> int:
        """Append control records as one batch and return the last offset. Voter changes take effect immediately."""
        state = self._quorum.state
        assert isinstance(state, LeaderState), "only a leader appends"
        data = control_batch(controls, base_offset=self._log.log_end_offset, epoch=state.epoch, timestamp_ms=self._clock.wall_ms())
        return self._append_and_flush(state, data, is_control=True)

    def _append_and_flush(self, state: LeaderState, data: bytes, *, is_control: bool = False) -> int:
        appended = self._log.append_as_leader(data, state.epoch, client=False)
        if is_control:
            self._history.catch_up(self._log)
        else:
            self._history.skip_to(self._log.log_end_offset)
        # Complete the waiting fetches now, so that the followers can write the records while the leader is still flushing them. This is
        # safe because the leader counts toward the majority only after its flush completes.
        self._fetch_server.release()
        self._log.flush(partial(self._handle_flushed, state, self._log.log_end_offset))
        self._reporter.level_changed()
        return appended.last_offset

    def _handle_flushed(self, state: LeaderState, end_offset: int, refusal: ApiError | None) -> None:
        """Called when the leader has flushed its own log up to ``end_offset``."""
        if refusal is None and self._quorum.state is state:
            state.flushed_end_offset = max(state.flushed_end_offset, end_offset)
            # Defer the commit, so that the append returns its offset to the caller before any commit callback runs.
            self._clock.call_later(0, self._quorum.maybe_commit)
