"""Checks that records are deleted from the start of a log only by time-based retention, size-based retention or a client request."""

import uuid
from typing import Final

from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.log.partition.retention import Cause
from kafkalab.engine.telemetry.events import SegmentsDeleted
from kafkalab.simulator.checks.committed import CommittedLog
from kafkalab.simulator.world.cluster import SimCluster

FOREVER: Final = -1
"""The value of retention.ms or retention.bytes that means unlimited."""


class RetentionWatch:
    """Tracks, for each log, the offset below which records may be deleted."""

    def __init__(self, cluster: SimCluster) -> None:
        self._cluster = cluster
        self._lawful: dict[TopicIdPartition, int] = {}
        self.deletions = 0
        """The number of times that time-based or size-based retention deleted segments."""

    def max_start_offset(self, key: TopicIdPartition) -> int:
        """Return the highest log start offset that any replica of the partition is allowed to have."""
        return self._lawful.get(key, 0)

    def why(self, key: TopicIdPartition) -> str:
        """Explain why the partition's log start offset should not have advanced any further. The text is used in an error message."""
        return f"no record from offset {self.max_start_offset(key)} on was due for deletion by age, size or request"

    def may_delete(self, topic_id: uuid.UUID, index: int, offset: int) -> None:
        """Record that a client has requested deletion of the records before an offset."""
        key = (topic_id, index)
        self._lawful[key] = max(self._lawful.get(key, 0), offset)

    def deleted(self, event: SegmentsDeleted, committed: CommittedLog) -> str | None:
        """Check a segment deletion. Returns a description of the violation, or None if the deletion was allowed.

        Only the first replica to delete a given offset is checked. After that, the other replicas are allowed to delete the offset too.
        """
        sim = self._cluster.nodes.get(event.node_id)
        manager = None if sim is None or sim.node is None else sim.node.replica_manager
        partition = None if manager is None else manager.partition((event.topic, event.partition))
        if sim is None or partition is None:
            return None
        key = (partition.topic_id, event.partition)
        name = f"{event.topic}-{event.partition} on broker {event.node_id}"
        before, start_offset, config = self.max_start_offset(key), event.log_start_offset, partition.log.config
        if event.cause == Cause.LOG_START or start_offset <= before:
            return None
        if start_offset > partition.high_watermark:
            return f"{name}: segments up to {start_offset} were deleted; its high watermark is {partition.high_watermark}"
        if event.cause == Cause.SIZE:
            if config.retention_bytes == FOREVER or partition.log.size_bytes < config.retention_bytes:
                return f"{name}: only {partition.log.size_bytes} bytes are left, but retention.bytes is {config.retention_bytes}"
        else:
            oldest_ms = sim.storage.wall_ms() - config.retention_ms
            young = next((batch for batch in committed.batches(before, start_offset) if batch.max_timestamp > oldest_ms), None)
            if config.retention_ms == FOREVER or young is not None:
                return f"{name}: {young} was deleted, but retention.ms is {config.retention_ms}"
        self.deletions += 1
        self.may_delete(*key, start_offset)
        return None
