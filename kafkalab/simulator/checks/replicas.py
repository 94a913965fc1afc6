"""Checks each replica's log, high watermark and ISR against the committed state."""

from typing import Any, Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import SHARE_GROUP_STATE_TOPIC, TopicIdPartition
from kafkalab.engine.metadata.image import MetadataImage, PartitionRegistration
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.telemetry.events import SegmentsDeleted
from kafkalab.simulator.checks.committed import CommittedLog, CompactedLog
from kafkalab.simulator.checks.retention import RetentionWatch
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.node import SimNode

TOMBSTONES_KEPT_MS: Final = 3_600_000
"""The tombstone retention time that is long enough for no tombstone to be deleted during a simulation, even if clocks jump."""


class SeenReplica:
    """The last observed state of a replica."""

    __slots__ = ("epoch", "high_watermark", "is_checked", "is_leader", "isr", "key", "log_end", "name", "partition_epoch", "proposal")

    def __init__(self, partition: HostedPartition) -> None:
        self.key = (partition.topic_id, partition.topic_partition[1])
        self.name = f"{partition.topic_partition} on broker {partition.node_id}"
        self.is_checked = False
        """Whether the replica's current state has been fully checked. If False, the replica is checked again even if it does not change."""
        self.epoch = -1
        self.partition_epoch = -1
        self.high_watermark = -1
        self.is_leader = False
        self.log_end = -1
        self.isr: tuple[int, ...] = ()
        self.proposal: object = None


SeenReplicas = dict[HostedPartition, SeenReplica]
"""The last observed state of each replica on a node. The keys are the node's replica objects, which are re-created on restart. Nothing
depends on the iteration order.
"""


class ReplicaInvariants:
    """Records the committed log of each partition, and compares every replica with it.

    :param image: the committed metadata.
    :param unclean: if True, a leader may be missing committed records, regardless of the topic.
    """

    def __init__(self, cluster: SimCluster, image: MetadataImage, *, unclean: bool) -> None:
        self._cluster = cluster
        self._image = image
        self._unclean = unclean
        self._fail = cluster.fail
        self.retention = RetentionWatch(cluster)
        self.committed: dict[TopicIdPartition, CommittedLog] = {}
        self.registrations: dict[TopicIdPartition, PartitionRegistration] = {}
        """The latest committed registration of each partition. Entries are kept after the topic is deleted."""
        self.has_used_zookeeper = False
        """Whether the cluster has ever run in ZooKeeper mode. The flag stays set after a migration to KRaft, because followers may still
        have high watermarks from before the migration.
        """
        self._forgiven: set[TopicIdPartition] = set()
        self._compare_from_epoch: dict[TopicIdPartition, int] = {}
        """After an unclean election, a partition's replicas may differ from the committed log. This dict maps each such partition to the
        first leader epoch in which its replicas must match that log again.
        """
        self._leaders: dict[tuple[TopicIdPartition, int], int] = {}
        self._seen: dict[int, SeenReplicas] = {}

    def track_incarnation(self, node_id: int) -> SeenReplicas:
        """Start tracking a newly started node, and return the replica state to pass to :meth:`check`."""
        seen = self._seen[node_id] = {}
        return seen

    def check(self, sim: SimNode, manager: ReplicaManager, known: SeenReplicas) -> None:
        """Check the replicas that changed during a node's last simulation step."""
        for partition in manager.partitions():
            try:
                last = known[partition]
            except KeyError:
                last = known[partition] = SeenReplica(partition)
            # Most simulation steps do not change any replica. This hot path is written to avoid allocating objects.
            if (
                partition.high_watermark == last.high_watermark
                and partition.log.log_end_offset == last.log_end
                and partition.leader_epoch == last.epoch
                and partition.partition_epoch == last.partition_epoch
                and partition.is_leader is last.is_leader
                and partition.isr.committed is last.isr
                and partition.isr.pending is last.proposal
                and last.is_checked
            ):
                continue
            last.is_checked = False
            try:
                last.is_checked = self._check_partition(sim, partition, last.key, last)
            except ApiError as e:
                if not sim.storage.faults.active:
                    self._fail("unreadable", f"{partition.topic_partition} on broker {sim.node_id}: {e}")

    def check_logs(self) -> None:
        """Once the cluster is idle, check that every replica contains the entire committed log."""
        for sim in self._cluster.nodes.values():
            manager = None if sim.node is None else sim.node.replica_manager
            for partition in () if manager is None else manager.partitions():
                key = (partition.topic_id, partition.topic_partition[1])
                committed = self.committed.get(key)
                if committed is not None:
                    name = f"{partition.topic_partition} on broker {sim.node_id}, at rest,"
                    self._compare(committed, partition.log, 0, partition.log.log_end_offset, name)

    def segments_deleted(self, event: SegmentsDeleted) -> None:
        """Called when a broker has deleted segments."""
        topic = self._image.topics_by_name.get(event.topic)
        committed = None if topic is None else self.committed.get((topic.topic_id, event.partition))
        problem = None if committed is None else self.retention.deleted(event, committed)
        if problem is not None:
            self._fail("deleted too much", problem)

    def forgive(self, key: TopicIdPartition) -> None:
        """Allow a partition to lose committed records. The simulator discards its reference copy of the log and rebuilds it from the next
        leader's log.
        """
        self.committed.pop(key, None)
        self._forgiven.add(key)
        for replicas in self._seen.values():
            for partition in [partition for partition, last in replicas.items() if last.key == key]:
                del replicas[partition]

    def restart_comparison(self, key: TopicIdPartition, leader_epoch: int) -> None:
        """Compare replica logs only from this leader epoch onward. Replicas that are still in an earlier epoch may differ from the new
        leader until they join the ISR.
        """
        self._compare_from_epoch[key] = leader_epoch

    def read(self, consumer: str, topic: str, index: int, end_offset: int) -> None:
        """Called when a consumer has read up to an offset."""
        found = self._image.topics_by_name.get(topic)
        key = None if found is None else (found.topic_id, index)
        committed = None if key is None or key in self._forgiven else self.committed.get(key)
        if committed is not None and end_offset > committed.end_offset and not self._unclean:
            self._fail(
                "uncommitted read", f"{consumer} read {topic}-{index} up to {end_offset}; the committed log ends at {committed.end_offset}"
            )

    def _predates_unclean_election(self, sim: SimNode, partition: HostedPartition, key: TopicIdPartition) -> bool:
        """Whether a replica still has the log from before the last unclean election.

        Such a log may differ from the new leader's log until the replica joins the ISR.
        """
        registration = self.registrations.get(key)
        return partition.leader_epoch < self._compare_from_epoch[key] or (
            not partition.is_leader and (registration is None or sim.node_id not in registration.isr)
        )

    def _check_partition(self, sim: SimNode, partition: HostedPartition, key: TopicIdPartition, last: SeenReplica) -> bool:
        """Check a replica. Return False to have the replica checked again later, even if it has not changed."""
        if self._compare_from_epoch and key in self._compare_from_epoch and self._predates_unclean_election(sim, partition, key):
            return False
        name, log = last.name, partition.log
        high_watermark, log_end = partition.high_watermark, log.log_end_offset
        epoch, is_leader = partition.leader_epoch, partition.is_leader
        if high_watermark > log_end:
            self._fail("high watermark beyond the log", f"{name}: {high_watermark} > {log_end}")
        is_same_reign = is_leader and last.is_leader and last.epoch == epoch
        if is_same_reign and high_watermark < last.high_watermark:
            self._fail("high watermark moved back", f"{name}: from {last.high_watermark} to {high_watermark}")
        committed = self.committed.get(key)
        if committed is None:
            # Treat internal topics as uncompacted. Their segments are so large that no compaction happens during a simulation.
            is_compacted = log.config.compacted and not partition.topic_partition[0].startswith("__")
            committed = CommittedLog(log.log_start_offset)
            if is_compacted:
                keeps = log.config.delete_retention_ms >= TOMBSTONES_KEPT_MS
                committed = CompactedLog(log.log_start_offset, keeps_tombstones=keeps)
            self.committed[key] = committed
            if not is_leader:
                committed.forget(max(log.log_start_offset, high_watermark))
        if log_end < last.high_watermark and not self._unclean:
            self._fail(
                "committed records truncated", f"{name}: its log was truncated to {log_end}, below its high watermark {last.high_watermark}"
            )
        # Skip the share state topic, because the share coordinator deletes its old records on purpose. If the coordinator deletes too many,
        # the share group delivery checks will catch it.
        is_pruned = log.topic_partition.topic == SHARE_GROUP_STATE_TOPIC
        if log.log_start_offset and not is_pruned and log.log_start_offset > self.retention.max_start_offset(key):
            self._fail("deleted too much", f"{name} starts at {log.log_start_offset}: {self.retention.why(key)}")
        if is_leader:
            registration = self.registrations.get(key)
            if registration is not None and registration.leader == sim.node_id and self.is_registered(sim.node_id, self._image):
                self.check_waited_for(partition, registration, name)
            if not is_same_reign:
                self._check_new_leader(sim, partition, key, committed, name)
            if high_watermark > committed.end_offset:
                self._check_newly_committed(sim, partition, key, committed, name, epoch)
            elif high_watermark > last.high_watermark:
                self._compare_committed(committed, key, log, last.high_watermark, high_watermark, name)
            if partition.isr.pending is None:
                self._check_isr_of_leader(partition, key, name)
        else:
            if high_watermark > committed.end_offset and last.is_leader:
                # One metadata update changed both the ISR and the leader. The ISR change was applied first, so this replica advanced the
                # high watermark while it was still the leader. Check the newly committed records.
                self._check_newly_committed(sim, partition, key, committed, name, last.epoch)
            # In ZooKeeper mode, the simulation permits some data loss, after which a follower's high watermark can exceed the leader's. The
            # follower keeps its old high watermark if the new leader still has the records below that offset.
            is_kept = self.has_used_zookeeper and key in self._forgiven and last.high_watermark in (-1, high_watermark)
            if high_watermark > committed.end_offset and not self._unclean and not is_kept:
                self._fail(
                    "follower ahead", f"{name}: high watermark {high_watermark}, while no leader had more than {committed.end_offset}"
                )
            if high_watermark > last.high_watermark:
                self._compare_committed(committed, key, log, last.high_watermark, high_watermark, name)
        last.high_watermark = high_watermark
        last.log_end = log_end
        last.epoch = epoch
        last.is_leader = is_leader
        last.partition_epoch, last.isr, last.proposal = partition.partition_epoch, partition.isr.committed, partition.isr.pending
        return True

    def _compare_committed(
        self, committed: CommittedLog, key: TopicIdPartition, log: Any, before: int, high_watermark: int, name: str
    ) -> None:
        """Check a replica's newly committed records against the committed log. The check covers the offsets between the replica's previous
        and current high watermarks.
        """
        if self._forgiven and key in self._forgiven:
            # A high watermark loaded from disk may date from before the data loss. The log has since been rewritten, so that offset can now
            # be in the middle of a batch.
            high_watermark = committed.whole_before(high_watermark)
        self._compare(committed, log, max(before, 0), high_watermark, name)

    def _compare(self, committed: CommittedLog, log: Any, from_offset: int, to_offset: int, name: str) -> None:
        problem = committed.differs(log, from_offset, to_offset)
        if problem is not None:
            self._fail("logs differ", f"{name} {problem}")

    def _check_new_leader(
        self, sim: SimNode, partition: HostedPartition, key: TopicIdPartition, committed: CommittedLog, name: str
    ) -> None:
        epoch = partition.leader_epoch
        known = self._leaders.setdefault((key, epoch), sim.node_id)
        if known != sim.node_id:
            self._fail("two leaders", f"{partition.topic_partition}: brokers {known} and {sim.node_id} lead epoch {epoch}")
        end_offset = committed.end_before(epoch)
        if partition.log.log_end_offset < end_offset:
            what = f"{name} leads epoch {epoch} with a log up to {partition.log.log_end_offset}; the committed log ends at {end_offset}"
            self._fail("committed records lost", what)
        self._compare(committed, partition.log, committed.start_offset, end_offset, f"{name}, which leads epoch {epoch},")

    def _check_newly_committed(
        self, sim: SimNode, partition: HostedPartition, key: TopicIdPartition, committed: CommittedLog, name: str, epoch: int
    ) -> None:
        """Check that every replica eligible for leadership has the records that the leader has just committed."""
        problem = committed.extend(partition.log, partition.high_watermark)
        committed.by_epoch[epoch] = partition.high_watermark
        if problem is not None:
            self._fail("logs differ", f"{name}, which leads epoch {epoch}, {problem}")
        registration = self.registrations.get(key)
        if registration is None:
            return
        for broker_id in (*registration.isr, *registration.eligible_leader_replicas):
            if broker_id == sim.node_id:
                continue
            other = self._cluster.nodes.get(broker_id)
            replica = None if other is None else self.replica(other, partition.topic_partition)
            if replica is not None and replica.topic_id == key[0] and replica.log.log_end_offset < partition.high_watermark:
                self._fail(
                    "candidate lacks committed records",
                    f"{name}, the leader, has high watermark {partition.high_watermark}; broker {broker_id} has a log up to "
                    f"{replica.log.log_end_offset} and is in ISR {registration.isr} or ELR {registration.eligible_leader_replicas}",
                )

    def replica(self, other: SimNode, tp: tuple[str, int]) -> HostedPartition | None:
        """Return a broker's replica, or None if the broker's current incarnation has not registered yet."""
        node = other.node
        if node is None or node.replica_manager is None:
            return None
        broker = node.image.brokers.get(other.node_id)
        if broker is None or broker.broker_epoch != node.broker_epoch:
            return None
        return node.replica_manager.partition(tp)

    def _check_isr_of_leader(self, partition: HostedPartition, key: TopicIdPartition, name: str) -> None:
        registration = self.registrations.get(key)
        if registration is None or registration.partition_epoch != partition.partition_epoch:
            return
        if set(partition.isr.committed) != set(registration.isr) or partition.isr.maximal != frozenset(partition.isr.committed):
            self._fail(
                "isr differs",
                f"{name} has ISR {partition.isr.committed}, maximal ISR {sorted(partition.isr.maximal)}; the committed ISR is "
                f"{registration.isr} in partition epoch {registration.partition_epoch}",
            )

    def check_waited_for(self, partition: HostedPartition, registration: PartitionRegistration, name: str) -> None:
        if partition.leader_epoch == registration.leader_epoch and not partition.isr.maximal.issuperset(registration.isr):
            self._fail(
                "isr not waited for",
                f"{name}: the leader waits for {sorted(partition.isr.maximal)} in partition epoch {partition.partition_epoch}; "
                f"the committed ISR is {registration.isr} in partition epoch {registration.partition_epoch}",
            )

    def is_registered(self, broker_id: int, image: MetadataImage) -> bool:
        """Whether the broker's current incarnation is registered."""
        sim, broker = self._cluster.nodes.get(broker_id), image.brokers.get(broker_id)
        return sim is not None and sim.node is not None and broker is not None and sim.node.broker_epoch == broker.broker_epoch
