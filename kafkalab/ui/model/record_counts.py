"""Counts the records in a topic. After compaction, the count is lower than the offset range suggests."""

from typing import NamedTuple

from kafkalab.ui.model.core.entities import Partition, Replica, Topic
from kafkalab.ui.theme.formats import format_offset


class RecordCount(NamedTuple):
    """The number of committed records in a topic, including transaction markers."""

    records: int  # -1 if unknown
    is_upper_bound: bool  # True if compaction may have removed some of the counted records

    def __str__(self) -> str:
        return ("≤ " if self.is_upper_bound and self.records > 0 else "") + format_offset(self.records)


def count_records(topic: Topic, *, may_be_compacted: bool) -> RecordCount:
    """Count a topic's committed records.

    :param may_be_compacted: if True, a partition with no segment information is treated as possibly compacted. External clusters never
        provide segment information.
    """
    records, is_upper_bound = -1, False
    for partition in topic.partitions.values():
        replica = _best_known_replica(partition)
        if replica is not None and replica.high_watermark >= replica.log_start_offset >= 0:
            offsets = replica.high_watermark - replica.log_start_offset
            records = max(records, 0) + max(0, offsets - max(0, replica.empty_offsets))
            is_upper_bound |= replica.empty_offsets < 0 or (may_be_compacted and not replica.segment_list)
    return RecordCount(records, is_upper_bound)


def _best_known_replica(partition: Partition) -> Replica | None:
    """Return the leader, or the replica with the highest high watermark while the leader's is unknown."""
    leader = partition.leader_replica
    if leader is not None and leader.high_watermark >= 0:
        return leader
    return max(partition.replicas.values(), key=lambda replica: replica.high_watermark, default=None)
