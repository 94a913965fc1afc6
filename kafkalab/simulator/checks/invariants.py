"""The simulator's invariants, which are checked after every step, across all nodes.

The names come from the published specifications (hachikuji/kafka-specification, Vanlightly/kafka-tlaplus):

* NeverTwoLeadersInSameEpoch: the quorum and each partition have at most one leader per epoch. A voter persists and grants at most one vote
  per epoch, even across restarts;
* MetadataLogMatching and AckedValueNotLost for the metadata log;
* ValidControllerIsrAndElr, LeaderInIsr and ReplicationQuorumSuperset. In addition, no replica is wrongly dropped from the eligible leader
  replicas (ELR);
* EventuallyMetadataConverges: once a node has caught up, its metadata image matches the result of replaying the log, whether or not it
  loaded a snapshot;
* ConsistentRead: consumers read only committed records; unresponsive brokers are fenced in time;
* LeaderCompleteness and LeaderCandidateCompleteness: leaders and eligible leaders have all committed records;
* LogMatching: up to its high watermark, every replica matches the committed log byte for byte. In a compacted log, a replica must have
  every record that has not been superseded by a later record with the same key;
* retention deletes records only when the retention limits are exceeded, and only retention or DeleteRecords advances a log start offset;
* a leader's high watermark never decreases, and no replica truncates its log below its high watermark.

A step changes only one node, so only that node's changes are checked. The checks are in :mod:`quorum`,
:mod:`registrations`, :mod:`replicas`, :mod:`retention` and :mod:`silence`.
"""

from typing import Final

from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.telemetry.events import Event, SegmentsDeleted
from kafkalab.simulator.checks.quorum import QuorumInvariants, SeenRaft
from kafkalab.simulator.checks.registrations import RegistrationInvariants
from kafkalab.simulator.checks.replicas import ReplicaInvariants, SeenReplicas
from kafkalab.simulator.checks.silence import SilenceWatch
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.node import SimNode

CONVERGED_WITHIN_MS: Final = 30_000.0


class _PreviousState:
    """A node's state at the previous invariant check. It is reset when the node restarts."""

    __slots__ = ("life", "raft", "replicas", "snapshot_offset")

    def __init__(self, life: int, replicas: SeenReplicas) -> None:
        self.life = life
        self.raft = SeenRaft()
        self.replicas = replicas
        self.snapshot_offset = -1
        """The metadata log's start offset when the node's metadata image was last verified. This offset changes when the node takes a
        snapshot.
        """


class Invariants:
    """Monitors a cluster and calls :meth:`SimCluster.fail` on the first violation.

    :param unclean: whether to allow unclean leader elections for all topics, regardless of their configs. If true, lost records are not
        reported.
    """

    def __init__(self, cluster: SimCluster, *, unclean: bool = False) -> None:
        self._cluster = cluster
        self._seen: dict[int, _PreviousState] = {}
        self._silence = SilenceWatch(cluster)
        self.image = MetadataImage()
        """The latest committed metadata, even if only one node has seen it."""
        self._replicas = ReplicaInvariants(cluster, self.image, unclean=unclean)
        self.retention = self._replicas.retention
        self.registrations = RegistrationInvariants(cluster, self._replicas, unclean=unclean)
        self._watch_quorum()
        cluster.watched_image = self.image
        cluster.checks.append(self.check)
        cluster.read_checks.append(self._replicas.read)
        cluster.sink.watchers.append(self._on_event)
        for node in cluster.nodes.values():
            node.on_vote = lambda sim, state: self._quorum.voted(sim, state)

    def _watch_quorum(self) -> None:
        """Start tracking the committed metadata in the quorum's log."""
        self._quorum = QuorumInvariants(self._cluster, self.image)
        self._quorum.loader.add_publisher(self.registrations)

    def check(self, sim: SimNode) -> None:
        """Check the invariants on a node after a simulation step."""
        node = sim.node
        if node is None:
            return
        seen = self._seen.get(sim.node_id)
        if seen is None or seen.life != sim.lives:
            seen = self._seen[sim.node_id] = _PreviousState(sim.lives, self._replicas.track_incarnation(sim.node_id))
        if (raft := node.raft) is not None:
            self._check_quorum_member(sim, raft, node.image, seen)
        manager = node.replica_manager
        if manager is not None:
            self._replicas.check(sim, manager, seen.replicas)

    def _check_quorum_member(self, sim: SimNode, raft: RaftNode, image: MetadataImage, seen: _PreviousState) -> None:
        progress = (raft.epoch, raft.is_leader, raft.high_watermark)
        if progress != seen.raft.progress:
            self._quorum.check(sim, seen.raft, progress)
            # Until a migration has copied the metadata, broker liveness is determined by ZooKeeper sessions rather than by the quorum.
            overdue = None if self.registrations.is_on_zookeeper else self._silence.overdue(self.image)
            if overdue is not None:
                self._cluster.fail("fenced too late", overdue)
        if image.offset == self._quorum.loader.image.offset and (log := sim.metadata_log) is not None:
            start_offset = log.log_start_offset
            if seen.snapshot_offset != start_offset:
                seen.snapshot_offset = start_offset
                self._quorum.check_image(sim.node_id, image)

    def _on_event(self, event: Event) -> None:
        """Handle an event emitted by a node."""
        if isinstance(event, SegmentsDeleted):
            self._replicas.segments_deleted(event)
        else:
            self._quorum.heard(event)

    def check_images(self) -> None:
        """At the end of a run, check that all nodes converge to the same metadata.

        :raises SimulationFailed: if the metadata differs.
        """
        nodes = self._cluster.kafka_nodes

        def is_converged() -> bool:
            return all(self._cluster.has_metadata(sim, self.image) for sim in nodes)

        self._cluster.run_until(is_converged, CONVERGED_WITHIN_MS, "all nodes at the same offset of the metadata")
        for sim in nodes:
            assert sim.node is not None, "checked by is_converged"
            if sim.node.raft is not None:
                self._quorum.check_image(sim.node_id, sim.node.image)
        self._cluster.raise_failure()

    def check_logs(self) -> None:
        """Once the cluster is idle, check that every replica contains the entire committed log.

        :raises SimulationFailed: if a replica differs from the committed log.
        """
        self._replicas.check_logs()
        self._cluster.raise_failure()
