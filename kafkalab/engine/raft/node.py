"""A member of the metadata quorum: handles elections, replication and commits for ``__cluster_metadata``.

This implements Kafka's Raft protocol (KIP-595), including pre-votes (KIP-996). The voters elect one leader per epoch, and the other members
fetch from it. A record is committed once a majority of voters have written it to disk. With kraft.version 0, the voter set is read from the
config. With higher versions, it is stored in the log (KIP-853). Brokers are observers: they fetch but never take part in elections.

Invariants:

- State is persisted before other members can rely on it. Votes and epochs are written to ``quorum-state``, and log records are flushed
  before they count toward the high watermark. If a member's disk fails, the member stops without sending any more messages.
- After a state transition, the old state's timers are cancelled, and responses to requests sent in that state are ignored.
- The listener receives committed records in order, exactly once. It is told that this node is the leader only after a record from the new
  epoch has been committed and all earlier records have been delivered.

:class:`RaftNode` wires the components together. :class:`QuorumState` holds the state and performs transitions. The other components send
and handle requests and append to the log.
"""

import logging
import uuid
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft.addresses import AddressBook
from kafkalab.engine.raft.commits import CommitFeed
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.describe_quorum import describe_quorum
from kafkalab.engine.raft.election_requests import ElectionRequests
from kafkalab.engine.raft.election_timeouts import ElectionTimeouts
from kafkalab.engine.raft.elections import Elections
from kafkalab.engine.raft.fetch_server import FetchServer
from kafkalab.engine.raft.fetcher import Fetcher
from kafkalab.engine.raft.leader_duties import LeaderDuties
from kafkalab.engine.raft.leader_log import LeaderLog
from kafkalab.engine.raft.listener import RaftListener
from kafkalab.engine.raft.membership import Membership
from kafkalab.engine.raft.quorum_state import QuorumState
from kafkalab.engine.raft.quorum_state_store import QuorumStateStore
from kafkalab.engine.raft.reporter import RaftReporter
from kafkalab.engine.raft.snapshot_cleaner import SnapshotCleaner
from kafkalab.engine.raft.snapshot_records import SnapshotWriter
from kafkalab.engine.raft.snapshot_server import SnapshotServer
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import UNKNOWN_LEADER, CandidateState, FollowerState, LeaderState, ResignedState, State, UnattachedState
from kafkalab.engine.raft.voter_changes import VoterChanges
from kafkalab.engine.raft.voter_history import VoterHistory
from kafkalab.engine.raft.voters import KRAFT_VERSION_MAX, KRAFT_VERSION_MIN, Address, Voter, VoterKey, VoterSet
from kafkalab.engine.record.control import ControlType, LeaderChange, encode_leader_change
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import (
        AddRaftVoterRequest,
        AddRaftVoterResponse,
        BeginQuorumEpochRequest,
        BeginQuorumEpochResponse,
        DescribeQuorumRequest,
        DescribeQuorumResponse,
        EndQuorumEpochRequest,
        EndQuorumEpochResponse,
        FetchRequest,
        FetchResponse,
        FetchSnapshotRequest,
        FetchSnapshotResponse,
        RemoveRaftVoterRequest,
        RemoveRaftVoterResponse,
        UpdateRaftVoterRequest,
        UpdateRaftVoterResponse,
        VoteRequest,
        VoteResponse,
    )

log = logging.getLogger(__name__)

SHUTDOWN_WAIT_MS: Final = 1_000.0
"""During shutdown, how long a leader waits for the other voters to acknowledge its resignation."""


class RaftNode:
    """A member of the metadata quorum. The ``handle_*`` methods process requests from other members and from clients."""

    def __init__(
        self,
        *,
        node_id: int,
        directory_id: uuid.UUID | None,
        cluster_id: str | None,
        voters: Mapping[int, Address],
        log: SnapshottedLog,
        store: QuorumStateStore,
        clock: Clock,
        rng: Random,
        network: Network,
        sink: TelemetrySink,
        config: RaftConfig,
        listener: RaftListener,
        on_fatal: Callable[[str], None],
        endpoints: Mapping[str, Address] | None = None,
        bootstrap_servers: Sequence[Address] = (),
        can_become_voter: bool = False,
    ) -> None:
        """:param voters: the statically configured voters. Empty if the voter set is stored in the log.
        :param on_fatal: called with the reason after a fatal error, such as a disk failure, has stopped the member.
        :param endpoints: this member's listener endpoints, keyed by listener name. Required for a dynamic quorum.
        :param bootstrap_servers: the nodes to contact in order to discover the leader. Defaults to the voters.
        :param can_become_voter: true for controllers. A controller can be added as a voter at any time, and can also be configured to join
            the voter set automatically.
        """
        assert voters or bootstrap_servers, "a member needs voters or bootstrap servers"
        key = VoterKey.of(node_id, directory_id)
        local = Voter(key=key, endpoints=endpoints or {}, min_version=KRAFT_VERSION_MIN, max_version=KRAFT_VERSION_MAX)
        self.node_id: Final = node_id
        self._log: Final = log
        self._clock: Final = clock
        self._listener: Final = listener
        self._on_fatal: Final = on_fatal
        self._history: Final = VoterHistory(VoterSet.static(voters, config.listener_name))
        self._history.reload(log)
        self._history.on_change = self._handle_voters_changed
        self._addresses: Final = AddressBook(
            local=local, history=self._history, listener_name=config.listener_name, bootstrap_servers=bootstrap_servers
        )
        timeouts = ElectionTimeouts(config, rng)
        self._quorum: Final = QuorumState(
            key,
            log=log,
            history=self._history,
            addresses=self._addresses,
            store=store,
            clock=clock,
            timeouts=timeouts,
            on_transition=self._handle_transition,
            on_high_watermark=self._handle_high_watermark,
            on_fatal=self._handle_fatal,
        )
        self._reporter: Final = RaftReporter(self._quorum, log=log, clock=clock, sink=sink)
        self._elections: Final = Elections(
            self._quorum,
            log=log,
            cluster_id=cluster_id,
            network=network,
            clock=clock,
            timeouts=timeouts,
            reporter=self._reporter,
            config=config,
        )
        self._requests: Final = ElectionRequests(
            self._quorum,
            cluster_id=cluster_id,
            elections=self._elections,
            log=log,
            history=self._history,
            reporter=self._reporter,
            config=config,
        )
        # Components used while this node is a follower.
        self._fetcher: Final = Fetcher(
            self._quorum,
            cluster_id=cluster_id,
            log=log,
            history=self._history,
            addresses=self._addresses,
            timeouts=timeouts,
            reporter=self._reporter,
            network=network,
            clock=clock,
            rng=rng,
            config=config,
            can_become_voter=can_become_voter,
            on_fatal=self._handle_fatal,
        )
        self._membership: Final = Membership(
            self._quorum,
            local=local,
            is_joining=can_become_voter and config.auto_join,
            cluster_id=cluster_id,
            history=self._history,
            network=network,
            clock=clock,
            config=config,
        )
        # Components used while this node is the leader.
        self._duties: Final = LeaderDuties(
            self._quorum,
            cluster_id=cluster_id,
            addresses=self._addresses,
            network=network,
            clock=clock,
            config=config,
            on_resignation_acknowledged=self._handle_resignation_acknowledged,
        )
        self._fetch_server: Final = FetchServer(self._quorum, cluster_id=cluster_id, log=log, clock=clock, config=config)
        self._snapshot_server: Final = SnapshotServer(self._quorum, cluster_id=cluster_id, log=log, clock=clock, config=config)
        self._feed: Final = CommitFeed(
            log=log, listener=listener, clock=clock, on_delivered=self._handle_delivered, on_fatal=self._handle_fatal
        )
        self._leader_log: Final = LeaderLog(
            self._quorum,
            log=log,
            history=self._history,
            feed=self._feed,
            fetch_server=self._fetch_server,
            reporter=self._reporter,
            clock=clock,
        )
        self._changes: Final = VoterChanges(
            self._quorum,
            local=local,
            cluster_id=cluster_id,
            history=self._history,
            addresses=self._addresses,
            leader_log=self._leader_log,
            network=network,
            clock=clock,
            config=config,
        )
        self._cleaner: Final = SnapshotCleaner(
            log, history=self._history, clock=clock, retention_bytes=config.retention_bytes, retention_ms=config.retention_ms
        )
        self._is_started = False
        self._on_shutdown: Callable[[], None] | None = None
        self._shutdown_deadline: Timer | None = None

    # --- properties --------------------------------------------------------------------------------

    @property
    def state(self) -> State:
        """The current Raft state. Each transition creates a new state object."""
        return self._quorum.state

    @property
    def state_name(self) -> str:
        """The name of the current Raft state, or "observer" if this member is an observer."""
        return self._quorum.state_name

    @property
    def epoch(self) -> int:
        return self._quorum.state.epoch

    @property
    def leader_id(self) -> int:
        """The id of the leader in the current epoch, or -1 if the leader is unknown."""
        return self._quorum.state.leader_id

    @property
    def is_leader(self) -> bool:
        return self._quorum.is_leader

    @property
    def is_voter(self) -> bool:
        return self._quorum.is_voter

    @property
    def is_serving(self) -> bool:
        """Whether this quorum member is serving requests. False once shutdown has started."""
        return self._quorum.is_serving

    @property
    def high_watermark(self) -> int:
        """The offset below which all records are committed, or -1 if unknown."""
        return self._quorum.high_watermark

    @property
    def log_end_offset(self) -> int:
        return self._log.log_end_offset

    @property
    def voter_set(self) -> VoterSet:
        """The latest voter set in the log."""
        return self._history.voters

    @property
    def voter_ids(self) -> frozenset[int]:
        """The node ids of the voters."""
        return self._history.voters.ids

    @property
    def kraft_version(self) -> int:
        """The finalized kraft.version: 0 if the voters are configured statically, or 1 if they are stored in the log."""
        return self._history.kraft_version

    @property
    def is_cluster_id_rejected(self) -> bool:
        """Whether this member's fetches are rejected because the quorum has a different cluster id."""
        return self._fetcher.is_cluster_id_rejected

    def address_of(self, node_id: int) -> Address | None:
        """Return a quorum member's address, or None if it is unknown."""
        return self._addresses.of(node_id, self.leader_id)

    # --- start and stop ----------------------------------------------------------------------------

    def start(self) -> None:
        """Restore the persisted state and look for a leader.

        :raises QuorumStateError: if the quorum-state file is invalid.
        :raises StorageError: if the file cannot be read.
        :raises ApiError: KAFKA_STORAGE_ERROR if the disk cannot be written.
        """
        assert not self._is_started, "a member starts once"
        self._is_started = True
        self._quorum.restore()
        state = self._quorum.state
        self._reporter.start()
        self._cleaner.start()
        snapshot_id = self._log.latest_snapshot_id
        if snapshot_id is not None and snapshot_id.end_offset > 0:
            # Start the high watermark at the end of the snapshot, because a snapshot contains only committed records.
            self._quorum.advance_high_watermark(snapshot_id.end_offset)
        if (state.leader_id, state.epoch) != (UNKNOWN_LEADER, 0):
            self._listener.handle_leader_change(state.leader_id, state.epoch)
        if self.is_voter and len(self._history.voters) == 1:
            self._elections.start_election(translatable("this node is the only voter"))
        else:
            self._begin(state)

    def shutdown(self, on_done: Callable[[], None]) -> None:
        """Shut down gracefully. A leader resigns first. ``on_done`` is called later, never from within this call."""
        if self._quorum.is_closed:
            self._clock.call_later(0, on_done)
            return
        assert self._on_shutdown is None, "a member shuts down once"
        self._on_shutdown = on_done
        self._quorum.is_serving = False
        is_leader = self._quorum.is_leader
        if is_leader and self._addresses.other_voters:
            # Do not wait indefinitely for the voters to acknowledge the resignation. They will eventually detect that the leader has
            # stopped.
            deadline = self._clock.call_later(SHUTDOWN_WAIT_MS, self._finish_shutdown)
            self._quorum.resign(translatable("this node is shutting down"))
            # Save the reference to the timer only after resign() returns. That way, if resign() fails with a disk error, the timer is not
            # cancelled and still completes the shutdown.
            self._shutdown_deadline = deadline
            return
        if is_leader:
            self._quorum.resign(translatable("this node is shutting down"))
        self._finish_shutdown()

    def _handle_resignation_acknowledged(self) -> None:
        if self._on_shutdown is not None:
            self._finish_shutdown()

    def _finish_shutdown(self) -> None:
        on_done, self._on_shutdown = self._on_shutdown, None
        self.abandon()
        if on_done is not None:
            self._clock.call_later(0, on_done)

    def abandon(self) -> None:
        """Stop immediately, without telling the other members."""
        self._quorum.is_closed = True
        self._quorum.is_serving = False
        if self._shutdown_deadline is not None:
            self._shutdown_deadline.cancel()
        self._stop_state()
        self._fetch_server.stop()
        self._feed.stop()
        self._cleaner.stop()
        self._reporter.stop()

    def handle_disk_failed(self, why: str) -> None:
        """Stop this quorum member after a disk failure, as Kafka does.

        The failed write may not have reached the disk, so the member must not send any message implying that the write succeeded. The
        caller must abort its operation by raising an exception.
        """
        self._handle_fatal(why)

    def _handle_fatal(self, why: str) -> None:
        """Stop this quorum member and the node that it runs on after a fatal error, as Kafka does."""
        self.abandon()
        self._on_fatal(why)

    # --- what follows from a change of the quorum's state ------------------------------------------

    def _handle_transition(self, old: State, new: State, cause: str) -> None:
        """Handle a Raft state transition. Cancel the old state's timers and requests, notify the listener, and start the new state's timers
        and requests.
        """
        self._stop_state()
        self._reporter.state_changed(old, new, cause)
        if isinstance(old, LeaderState):
            self._fetch_server.fail_delayed_fetches()
            self._feed.fail_waiting()
            self._changes.end()
            if old.is_announced:
                self._listener.handle_resigned()
        if (new.epoch, new.leader_id) != (old.epoch, old.leader_id):
            self._listener.handle_leader_change(new.leader_id, new.epoch)
        if self._on_shutdown is not None and new.epoch > old.epoch:
            # A new leader is taking over. Defer the shutdown so that this node can still respond to the new leader's request.
            self._clock.call_later(0, self._finish_shutdown)
        if isinstance(old, CandidateState) and isinstance(new, LeaderState):
            self._start_leading(old, new)
        else:
            self._begin(new)

    def _stop_state(self) -> None:
        """Cancel the timers and requests of the current state."""
        self._elections.stop()
        self._duties.stop()
        self._membership.stop()
        self._fetcher.stop()

    def _begin(self, state: State) -> None:
        """Start the timers and requests for a new Raft state. The Prospective and Candidate states are handled by the election code
        instead.
        """
        self._elections.begin(state)
        if isinstance(state, FollowerState):
            self._fetcher.restart()
            self._membership.begin(state)
        elif isinstance(state, UnattachedState):
            if not self._quorum.can_start_election or self._history.kraft_version > 0:
                # Also send Fetch requests to discover the leader, because this member may have no way to win an election. For example, all
                # the voters that it knows may have changed address, or it may have been removed from the voter set without being told.
                self._fetcher.restart()
        elif isinstance(state, ResignedState):
            self._duties.announce_resignation(state)

    def _start_leading(self, candidate: CandidateState, state: LeaderState) -> None:
        votes = tuple(sorted(candidate.granted))
        self._reporter.elected(state.epoch, votes, candidate.cause)
        self._changes.begin()
        # Announce the epoch first, so that the other members can start fetching while the LeaderChange record is being written.
        self._duties.begin(state)
        change = LeaderChange(self.node_id, tuple(sorted(self.voter_ids)), votes)
        self._leader_log.append_controls(
            [(ControlType.LEADER_CHANGE, encode_leader_change(change)), *self._changes.controls_of_new_leader()]
        )

    def _handle_voters_changed(self) -> None:
        """Handle a change to the voter set. This changes which nodes count toward a majority, and may change this member's role."""
        state, voters = self._quorum.state, self._history.voters
        log.info("Node %d: the voter set is %s as of offset %s", self.node_id, voters, self._history.voters_offset)
        self._reporter.level_changed()
        if isinstance(state, LeaderState):
            before = set(state.voters)
            state.set_voters(voters, self._clock.now_ms())
            self._duties.handle_voters_changed(state, set(state.voters) - before)
        else:
            self._elections.handle_voters_changed()

    def _handle_high_watermark(self, high_watermark: int) -> None:
        """Called when the high watermark advances."""
        self._reporter.level_changed()
        self._fetch_server.release()
        self._feed.advance(high_watermark)
        if self._quorum.is_leader and not self._quorum.is_closed:
            self._changes.handle_high_watermark(high_watermark)

    def _handle_delivered(self) -> None:
        """Called after committed records are delivered to the Raft listener.

        If this node has just become the leader, notify the listener once all records from earlier epochs have been delivered.
        """
        state = self._quorum.state
        if not isinstance(state, LeaderState) or state.is_announced or self._quorum.is_closed:
            return
        if self._feed.next_offset > state.epoch_start_offset:
            state.is_announced = True
            self._listener.handle_became_leader(state.epoch)

    # --- the log -----------------------------------------------------------------------------------

    def append(self, values: Sequence[bytes], on_commit: Callable[[bool], None]) -> int:
        """Append records as one batch. Only the leader can append.

        ``on_commit(True)`` is called after the batch is delivered to the listener. If this node loses leadership first,
        ``on_commit(False)`` is called instead, and the batch may or may not be committed later.

        :returns: the offset of the last record.
        :raises ApiError: NOT_CONTROLLER if this node is not the leader.
        """
        return self._leader_log.append(values, on_commit)

    def create_snapshot(self, snapshot_id: SnapshotId, *, last_contained_ms: int) -> SnapshotWriter | None:
        """Start writing a snapshot that covers the records delivered to the listener so far. Return None if a newer snapshot already
        exists.

        :raises OSError: on a disk failure.
        """
        assert snapshot_id.end_offset <= self.high_watermark, "a snapshot contains only committed records"
        controls = self._history.controls_at(snapshot_id.end_offset - 1)
        return self._log.create_snapshot(snapshot_id, last_contained_ms=last_contained_ms, wall_ms=self._clock.wall_ms(), controls=controls)

    def upgrade_kraft_version(self, epoch: int, level: int, *, validate_only: bool) -> None:
        """Upgrade kraft.version.

        :raises ApiError: INVALID_UPDATE_VERSION, or NOT_CONTROLLER when the epoch has changed.
        """
        self._changes.upgrade(epoch, level, validate_only=validate_only)

    # --- requests ----------------------------------------------------------------------------------

    def handle_vote(self, request: VoteRequest) -> VoteResponse.Body:
        """Handle a vote or pre-vote request."""
        return self._requests.handle_vote(request)

    def handle_begin_quorum_epoch(self, request: BeginQuorumEpochRequest) -> BeginQuorumEpochResponse.Body:
        """Handle a BeginQuorumEpoch request, in which a new leader announces its epoch."""
        return self._requests.handle_begin_quorum_epoch(request)

    def handle_end_quorum_epoch(self, request: EndQuorumEpochRequest) -> EndQuorumEpochResponse.Body:
        """Handle an EndQuorumEpoch request, in which a leader resigns and lists its preferred successors."""
        return self._requests.handle_end_quorum_epoch(request)

    def handle_fetch(self, request: FetchRequest, respond: Callable[[FetchResponse.Body], None]) -> None:
        """Respond to a metadata log fetch, either immediately or when new records arrive."""
        self._fetch_server.handle_fetch(request, respond)

    def handle_fetch_snapshot(self, request: FetchSnapshotRequest) -> FetchSnapshotResponse.Body:
        """Handle a FetchSnapshot request by returning a chunk of the snapshot."""
        return self._snapshot_server.handle(request)

    def handle_add_voter(self, request: AddRaftVoterRequest, respond: Callable[[AddRaftVoterResponse.Body], None]) -> None:
        """Handle an AddRaftVoter request."""
        self._changes.handle_add(request, respond)

    def handle_remove_voter(self, request: RemoveRaftVoterRequest, respond: Callable[[RemoveRaftVoterResponse.Body], None]) -> None:
        """Handle a RemoveRaftVoter request."""
        self._changes.handle_remove(request, respond)

    def handle_update_voter(self, request: UpdateRaftVoterRequest) -> UpdateRaftVoterResponse.Body:
        """Handle an UpdateRaftVoter request."""
        return self._changes.handle_update(request)

    def handle_describe_quorum(self, request: DescribeQuorumRequest) -> DescribeQuorumResponse.Body:
        """Handle a DescribeQuorum request."""
        return describe_quorum(self._quorum, request, log_end_offset=self._log.log_end_offset, clock=self._clock)
