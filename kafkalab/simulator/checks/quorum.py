"""Checks the quorum invariants for votes, leaders and metadata log consistency across nodes."""

from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.raft.metadata_log import committed_batches
from kafkalab.engine.raft.quorum_state_store import ElectionState
from kafkalab.engine.telemetry.events import Event, RaftStateChanged, VoteAnswered
from kafkalab.simulator.checks.committed import READ_BYTES, CommittedLog
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.node import SimNode

RaftProgress = tuple[int, bool, int]
"""A node's epoch, whether it is the leader, and its high watermark."""


class SeenRaft:
    """The Raft state of a quorum voter or observer at the previous invariant check. It is reset when the node restarts."""

    __slots__ = ("checked_offset", "progress")

    def __init__(self) -> None:
        self.progress: RaftProgress | None = None
        self.checked_offset = 0
        """The offset up to which the metadata log has been compared with the committed log."""


class QuorumInvariants:
    """Checks the quorum's invariants against a reference copy of the committed metadata log.

    Every committed record is applied to ``image``, so the image is complete even if no running node has all the records.
    """

    def __init__(self, cluster: SimCluster, image: MetadataImage) -> None:
        self._fail = cluster.fail
        self._leaders: dict[int, int] = {}
        self._votes: dict[tuple[int, int], int] = {}
        """Persisted votes, keyed by voter and epoch."""
        self._granted: dict[tuple[int, int], int] = {}
        """The votes that each voter says it has cast, keyed by voter and epoch. Includes votes that were never persisted."""
        self._committed = CommittedLog()
        self.loader = MetadataLoader(image)

    def voted(self, sim: SimNode, state: ElectionState) -> None:
        """Called when a quorum member has persisted a vote."""
        if state.voted_id is not None:
            before = self._votes.setdefault((sim.node_id, state.epoch), state.voted_id)
            if before != state.voted_id:
                self._fail("two votes", f"node {sim.node_id} voted for {before} and for {state.voted_id} in epoch {state.epoch}")

    def heard(self, event: Event) -> None:
        """Handle an event emitted by a node."""
        if isinstance(event, VoteAnswered) and event.granted and not event.pre_vote:
            self._check_single_vote(event.node_id, event.epoch, event.candidate_id)
        elif isinstance(event, RaftStateChanged) and event.new_state == "candidate":
            self._check_single_vote(event.node_id, event.epoch, event.node_id)

    def _check_single_vote(self, voter_id: int, epoch: int, candidate_id: int) -> None:
        before = self._granted.setdefault((voter_id, epoch), candidate_id)
        if before != candidate_id:
            self._fail("two votes", f"node {voter_id} granted its vote to {before} and to {candidate_id} in epoch {epoch}")

    def check(self, sim: SimNode, seen: SeenRaft, now: RaftProgress) -> None:
        """Check a node whose raft state has changed."""
        epoch, is_leader, high_watermark = now
        before = seen.progress
        seen.progress = now
        log = sim.metadata_log
        if log is None:
            return
        if is_leader and (not before or before[0] != epoch or not before[1]):
            known = self._leaders.setdefault(epoch, sim.node_id)
            if known != sim.node_id:
                self._fail("two quorum leaders", f"nodes {known} and {sim.node_id} lead epoch {epoch}")
            self._check_metadata(sim, log, self._committed.start_offset, self._committed.end_offset, "leads and")
            if log.log_end_offset < self._committed.end_offset:
                self._fail(
                    "committed metadata lost",
                    f"node {sim.node_id} leads epoch {epoch} with a log up to {log.log_end_offset}; the committed log ends at "
                    f"{self._committed.end_offset}",
                )
        if high_watermark > log.log_end_offset:
            self._fail("high watermark beyond the log", f"node {sim.node_id}: metadata {high_watermark} > {log.log_end_offset}")
        if before and high_watermark < before[2]:
            self._fail("high watermark moved back", f"node {sim.node_id}: metadata from {before[2]} to {high_watermark}")
        if high_watermark > seen.checked_offset:
            self._check_metadata(sim, log, seen.checked_offset, high_watermark, "")
            seen.checked_offset = high_watermark

    def _check_metadata(self, sim: SimNode, log: Log, from_offset: int, to_offset: int, what: str) -> None:
        if to_offset > self._committed.end_offset:
            known = self._committed.end_offset
            problem = self._committed.extend(log, to_offset)
            if problem is None:
                for batch in committed_batches(log.read(known, READ_BYTES, max_offset=to_offset)):
                    # Apply one batch at a time, so that every intermediate state is checked.
                    self.loader.handle_commit([batch])
        else:
            problem = self._committed.differs(log, from_offset, to_offset)
        if problem is not None:
            self._fail("metadata logs differ", f"node {sim.node_id} {what} {problem}")

    def check_image(self, node_id: int, image: MetadataImage) -> None:
        ours, theirs = (sorted(map(repr, image_records(compared))) for compared in (self.loader.image, image))
        if ours != theirs:
            missing = next((record for record in ours if record not in theirs), "nothing")
            more = next((record for record in theirs if record not in ours), "nothing")
            self._fail("metadata differs", f"node {node_id} at offset {image.offset} is missing {missing[:200]} and has extra {more[:200]}")
