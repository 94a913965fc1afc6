"""Reports a quorum member's events and state to telemetry."""

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import METADATA_TOPIC, uuid_to_text
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import CandidateState, FollowerState, ProspectiveState, State
from kafkalab.engine.telemetry.elections import ElectionTimerChanged, VoteCounted, VotesRequested
from kafkalab.engine.telemetry.events import LogTruncated, QuorumLeaderElected, RaftStateChanged, VoteAnswered
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import QuorumKey, QuorumLevel, until_sample_ms


class RaftReporter:
    """Emits events immediately, and reports the member's state at most once per ``LEVEL_INTERVAL_MS``."""

    def __init__(self, quorum: QuorumState, *, log: SnapshottedLog, clock: Clock, sink: TelemetrySink) -> None:
        self._quorum = quorum
        directory_id = quorum.local_key.directory_id
        self._directory_id = "" if directory_id is None else uuid_to_text(directory_id)
        self._log = log
        self._clock = clock
        self._sink = sink
        self._timer = Alarm(clock)
        self._last_level: QuorumLevel | None = None
        self._is_stopped = False
        self._timer_started_ms = self._deadline_ms = 0.0  # the election timer that was reported last
        self._is_fetch_timer_reported = False

    def start(self) -> None:
        """Report the initial state."""
        self._emit_level()

    def stop(self) -> None:
        """Stop sending telemetry. The last reported Raft state remains visible until the code that manages this node removes it."""
        self._is_stopped = True
        self._timer.cancel()

    def state_changed(self, old: State, new: State, cause: str) -> None:
        """Report a Raft state transition. An observer only updates its reported state, and does not emit an event."""
        if (old.kind, old.epoch, old.leader_id) == (new.kind, new.epoch, new.leader_id):
            return
        self._report_fetch_timer(old)
        self._is_fetch_timer_reported = False
        if self._quorum.is_voter:
            self._sink.emit(
                RaftStateChanged(
                    at_ms=self._clock.wall_ms(),
                    node_id=self._quorum.node_id,
                    old_state=old.kind.value,
                    new_state=new.kind.value,
                    epoch=new.epoch,
                    leader_id=new.leader_id,
                    cause=cause,
                )
            )
        self._emit_level()

    def timer_set(self, kind: str, deadline_ms: float) -> None:
        """Report when the member will start its next election. A timer that survives a state transition keeps its start time."""
        if kind == "backoff":
            # The backoff replaces the fetch timer of a follower whose leader has resigned.
            self._is_fetch_timer_reported = True
        if deadline_ms != self._deadline_ms:
            self._timer_started_ms, self._deadline_ms = self._clock.now_ms(), deadline_ms
        self._emit_timer(kind, self._timer_started_ms, deadline_ms)

    def fetch_failed(self) -> None:
        """Report that a follower's fetch timer is running down."""
        self._report_fetch_timer(self._quorum.state)

    def leader_responded(self) -> None:
        """Report that a follower's fetch timer is no longer running down."""
        if self._is_fetch_timer_reported:
            self._is_fetch_timer_reported = False
            self._emit_timer("", self._clock.now_ms(), self._clock.now_ms())

    def _report_fetch_timer(self, state: State) -> None:
        if isinstance(state, FollowerState) and not self._is_fetch_timer_reported:
            self._is_fetch_timer_reported = True
            self._emit_timer("fetch", self._quorum.fetch_timer_started_ms, state.deadline_ms)

    def _emit_timer(self, kind: str, started_ms: float, deadline_ms: float) -> None:
        if self._quorum.is_voter:
            now_ms = self._clock.now_ms()
            self._sink.emit(
                ElectionTimerChanged(
                    at_ms=self._clock.wall_ms(),
                    node_id=self._quorum.node_id,
                    kind=kind,
                    elapsed_ms=now_ms - started_ms,
                    remaining_ms=deadline_ms - now_ms,
                )
            )

    def votes_requested(self, state: ProspectiveState | CandidateState) -> None:
        """Report the start of a round of votes or pre-votes."""
        self._sink.emit(
            VotesRequested(
                at_ms=self._clock.wall_ms(),
                node_id=self._quorum.node_id,
                epoch=state.epoch,
                pre_vote=isinstance(state, ProspectiveState),
                voters=tuple(sorted(state.voters)),
            )
        )
        self.timer_set("election", state.deadline_ms)

    def vote_counted(self, state: ProspectiveState | CandidateState, voter_id: int) -> None:
        """Report a response that the member has recorded."""
        self._sink.emit(
            VoteCounted(
                at_ms=self._clock.wall_ms(),
                node_id=self._quorum.node_id,
                voter_id=voter_id,
                epoch=state.epoch,
                granted=voter_id in state.granted,
                pre_vote=isinstance(state, ProspectiveState),
            )
        )

    def vote_answered(self, candidate_id: int, epoch: int, *, is_granted: bool, is_pre_vote: bool, is_log_up_to_date: bool) -> None:
        """Report the member's response to a vote request."""
        state = self._quorum.state
        if is_granted:
            refusal = ""
        elif not is_log_up_to_date:
            refusal = "log"
        else:
            refusal = "leader" if is_pre_vote or state.voted_id is None else "voted"
        self._report_fetch_timer(state)
        self._sink.emit(
            VoteAnswered(
                at_ms=self._clock.wall_ms(),
                node_id=self._quorum.node_id,
                candidate_id=candidate_id,
                epoch=epoch,
                granted=is_granted,
                pre_vote=is_pre_vote,
                refusal=refusal,
            )
        )

    def elected(self, epoch: int, votes: tuple[int, ...], cause: str) -> None:
        """Report that the member won an election."""
        self._sink.emit(
            QuorumLeaderElected(at_ms=self._clock.wall_ms(), node_id=self._quorum.node_id, epoch=epoch, votes=votes, cause=cause)
        )

    def truncated(self, from_offset: int, to_offset: int) -> None:
        """Report that this node truncated the uncommitted tail of its log."""
        self._sink.emit(
            LogTruncated(
                at_ms=self._clock.wall_ms(),
                node_id=self._quorum.node_id,
                topic=METADATA_TOPIC,
                partition=0,
                from_offset=from_offset,
                to_offset=to_offset,
                cause=translatable("the uncommitted records diverged from the log of leader {node_id}").format(
                    node_id=self._quorum.leader_id
                ),
            )
        )
        self.level_changed()

    def level_changed(self) -> None:
        """Schedule a telemetry update of the member's Raft state. Called when one of its offsets changes."""
        if not self._timer.is_set and not self._is_stopped and self._sink.keeps_levels:
            self._timer.set(until_sample_ms(self._clock.now_ms()), self._emit_level)

    def _emit_level(self) -> None:
        self._timer.cancel()
        if self._is_stopped or not self._sink.keeps_levels:
            return
        quorum, snapshot = self._quorum, self._log.latest_snapshot_id
        level = QuorumLevel(
            state=quorum.state_name,
            epoch=quorum.epoch,
            leader_id=quorum.leader_id,
            high_watermark=quorum.high_watermark,
            log_end_offset=self._log.log_end_offset,
            directory_id=self._directory_id,
            snapshot_end_offset=-1 if snapshot is None else snapshot.end_offset,
            snapshot_epoch=-1 if snapshot is None else snapshot.epoch,
            voters=tuple(sorted(quorum.voters.ids)),
        )
        if level != self._last_level:
            self._last_level = level
            self._sink.level(QuorumKey(quorum.node_id), level)
