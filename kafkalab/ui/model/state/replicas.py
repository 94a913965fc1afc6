"""Tracks the replica state that brokers report: offsets, sizes, segments, and log details such as leader epochs and transactions."""

from typing import NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.outlines import OutlineKey, OutlineLevel
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.offsets import refresh_lags
from kafkalab.ui.model.state.advances import HIGH_WATERMARK, Advances, Gauge, gauges_of
from kafkalab.ui.model.state.nodes import Nodes
from kafkalab.ui.model.state.partitions import Partitions
from kafkalab.ui.model.state.transactions import Transactions


class _Touched(NamedTuple):
    partition: Partition
    before: dict[Gauge, int]  # empty if the cluster is polled


class ReplicaReports:
    """Applies broker reports to the replicas in :class:`Partitions`."""

    def __init__(self, partitions: Partitions, nodes: Nodes, transactions: Transactions, advances: Advances) -> None:
        self._advances = advances
        self._partitions = partitions
        self._nodes = nodes
        self._transactions = transactions
        # Updates from brokers about replicas that the controller has not reported yet.
        self._unplaced: dict[lv.ReplicaKey, lv.ReplicaLevel] = {}
        self._unplaced_outlines: dict[OutlineKey, OutlineLevel] = {}  # cached, because brokers send these log details only when they change
        self._unplaced_segments: dict[lv.SegmentsKey, lv.SegmentsLevel] = {}
        self._older: dict[lv.SegmentsKey, tuple[lv.SegmentFacts, ...]] = {}
        self._moving: set[TopicPartition] = set()  # partitions that currently have traffic; see PolledRates for an attached cluster

    def apply_levels(self, levels: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        """Apply replica updates first, and then the updates to segments and other log details."""
        touched: dict[TopicPartition, _Touched] = {}
        if self._unplaced and levels.touches(lv.PartitionKey):
            for key in [key for key in self._unplaced if self._partitions.find(key.topic, key.partition) is not None]:
                self._update(key, self._unplaced[key], now_ms, touched, change)
        for key, level in levels.of(lv.ReplicaKey):
            self._update(key, level, now_ms, touched, change)
        for partition, before in touched.values():
            refresh_lags(partition, leader_is_away=self._nodes.is_away(partition.leader))
            if before:
                self._note_advances(partition, before, now_ms)
        for older_key, older in levels.of(lv.OlderSegmentsKey):
            if older is None:
                self._older.pop(lv.SegmentsKey(*older_key[:3]), None)
            else:
                self._older[lv.SegmentsKey(*older_key[:3])] = older.segments
        unplaced_segments = list(self._unplaced_segments.items()) if levels.touches(lv.PartitionKey) else []
        for segments_key, segments in (*unplaced_segments, *levels.of(lv.SegmentsKey)):
            self._update_segments(segments_key, segments, now_ms, change)
        unplaced = list(self._unplaced_outlines.items()) if levels.touches(lv.PartitionKey) else []
        for outline_key, outline in (*unplaced, *levels.of(OutlineKey)):
            self._update_outline(outline_key, outline, change)

    def _note_advances(self, partition: Partition, before: dict[Gauge, int], now_ms: float) -> None:
        tp = partition.topic_partition
        # A new leader starts with a follower's high watermark. What its predecessor had replicated does not become replicated again.
        for replica in partition.replicas.values():
            if not replica.is_reported and before[HIGH_WATERMARK] < replica.high_watermark <= partition.high_watermark:
                before[HIGH_WATERMARK] = replica.high_watermark
        for gauge, offset in gauges_of(partition).items():
            if before[gauge] >= 0:
                self._advances.add(tp, gauge, before[gauge], offset, now_ms)

    def _update(
        self, key: lv.ReplicaKey, level: lv.ReplicaLevel | None, now_ms: float, touched: dict[TopicPartition, _Touched], change: ChangeSet
    ) -> None:
        self._unplaced.pop(key, None)
        partition = self._partitions.find(key.topic, key.partition)
        replica = None if partition is None else partition.replicas.get(key.node_id)
        if partition is None or replica is None:
            # The replica is unknown. Either it is new and the controller has not reported it yet, or it was deleted before this update
            # arrived from the broker.
            if level is None:
                self._partitions.unassigned.pop(key, None)
            else:
                self._unplaced[key] = level
            return
        replica.is_reported = level is not None
        if replica.believes_it_leads != (level is not None and level.is_leader):
            replica.believes_it_leads = not replica.believes_it_leads
            if key.node_id == partition.leader:
                self._partitions.leadership_reported(partition, now_ms, change)
        if level is None:
            return  # keep showing the last offsets of a node that went down
        tp = partition.topic_partition
        if tp not in touched:
            touched[tp] = _Touched(partition, {} if self._nodes.are_polled else gauges_of(partition))
        if level.is_leader and key.node_id == partition.leader:
            moved = level.high_watermark != replica.high_watermark
            if not self._nodes.are_polled:
                self._moving.add(tp)
                self._partitions.commits.update(partition, moved, level, now_ms)
                if partition.silent:
                    self._partitions.refresh_wait(partition, now_ms)
            if partition.is_stalled and moved:
                # The high watermark advanced, so the partition is no longer stalled. Record that immediately, because waiting for the next
                # sample would overstate how long producers were blocked.
                partition.is_stalled = False
                self._partitions.refresh_roles(partition, now_ms, change)
            if level.open_producer_id >= 0 or partition.open_producer_id >= 0:
                self._transactions.stable_offset_reported(partition, level, now_ms, change)
            partition.records.update(max(level.log_end_offset, level.high_watermark), may_shrink=self._nodes.are_polled)
            partition.appended.update(level.size_bytes, may_shrink=True)
        replica.leader_epoch, replica.believed_isr = level.leader_epoch, level.isr
        replica.log_start_offset, replica.log_end_offset = level.log_start_offset, level.log_end_offset
        replica.high_watermark, replica.size_bytes, replica.segments = level.high_watermark, level.size_bytes, level.segments
        change.touch_replica(tp)

    def _update_segments(self, key: lv.SegmentsKey, level: lv.SegmentsLevel | None, now_ms: float, change: ChangeSet) -> None:
        partition = self._partitions.find(key.topic, key.partition)
        replica = partition.replicas.get(key.node_id) if partition is not None else None
        self._unplaced_segments.pop(key, None)
        if level is None:
            return
        if replica is None:
            self._unplaced_segments[key] = level
            return
        older = self._older.get(key, ())[-level.older :] if level.older else ()
        # A broker reports its older segments and its recent segments separately, so one list may be more up to date than the other. Join
        # the lists only if they are contiguous.
        is_joined = older and level.segments and older[-1].end_offset == level.segments[0].base_offset
        if replica.segment_list and level.segments and level.segments[-1].base_offset > replica.segment_list[-1].base_offset:
            replica.rolled_at_ms = now_ms
        replica.segment_list = older + level.segments if is_joined else level.segments
        replica.first_dirty_offset, replica.retention = level.first_dirty_offset, level.retention
        replica.empty_offsets = level.empty_offsets
        replica.flushed_offset, replica.recovered_offset = level.flushed_offset, level.recovered_offset
        replica.deleted_segments, replica.last_fetch = level.deleted, level.last_fetch
        replica.last_write_ms = level.last_write_ms
        change.touch_replica(TopicPartition(key.topic, key.partition))

    def _update_outline(self, key: OutlineKey, level: OutlineLevel | None, change: ChangeSet) -> None:
        self._unplaced_outlines.pop(key, None)
        if level is None:
            return
        partition = self._partitions.find(key.topic, key.partition)
        if partition is None or key.node_id not in partition.replicas:
            self._unplaced_outlines[key] = level
        else:
            partition.replicas[key.node_id].outline = level
            change.touch_replica(partition.topic_partition)

    def sample(self, span_ms: float) -> None:
        """Take a sample of each partition's rate metrics."""
        for tp in list(self._moving):
            partition = self._partitions.find(*tp)
            if partition is not None:
                partition.records.sample(span_ms)
                partition.appended.sample(span_ms)
            if partition is None or (partition.records.is_idle and partition.appended.is_idle):
                self._moving.discard(tp)
