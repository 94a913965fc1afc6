"""Consumer group conditions that callers can wait for.

Each function returns None if its condition is met. Otherwise, it returns a sentence fragment that explains why not.
"""

from collections.abc import Callable
from functools import partial

from kafkalab.analysis.applications.lag import partition_lag
from kafkalab.analysis.log_cells import Cells
from kafkalab.analysis.offset_lag import offset_lag
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.snapshot import ClusterSnapshot, GroupSnapshot, PartitionSnapshot
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

ReadRecords = Callable[[int, str, int, int, int], Cells]


def why_unstable(group: GroupSnapshot | None, members: int | None) -> str | None:
    """Explain why a group is not stable, or return None if it is. If ``members`` is given, the group must also have that many members."""
    if group is None:
        return translatable("the group does not exist")
    if group.state == ("Empty" if members == 0 else "Stable") and members in (None, len(group.members)):
        return None
    return translatable("the group is in state {state} (members: {count})").format(state=group.state, count=len(group.members))


def why_lagging(cluster: ClusterSnapshot, group_id: str, topic: str | None, read: ReadRecords) -> str | None:
    """Return None if a group has committed offsets for all records in ``topic``. Otherwise, explain why it is still lagging.

    If ``topic`` is None, check every topic for which the group has assignments or committed offsets.
    """
    group = cluster.groups.get(group_id)
    if group is None:
        return translatable("the group does not exist")
    if topic is not None and topic not in cluster.topics:
        return translatable("the topic does not exist")
    known = [*group.committed, *(partition for member in group.members for partition in member.assignment)]
    topics = {partition.topic for partition in known} & cluster.topics.keys() if topic is None else {topic}
    if not topics:
        return translatable("the group has no assignments or committed offsets")
    for state in (state for name in sorted(topics) for state in cluster.topics[name].partitions):
        if state.leader not in state.replica_states:
            return translatable("{topic}-{partition} has no leader").format(topic=state.topic, partition=state.partition)
        partition = TopicPartition(state.topic, state.partition)
        readable = range(state.replica_states[state.leader].log_start_offset, state.high_watermark)
        offset = max(group.committed.get(partition, 0), readable.start)
        if partition_lag(readable, offset, partial(_count_first_records, read, state)).records:
            return translatable("the group has an offset lag of {lag} on {partition}").format(
                partition=str(partition), lag=offset_lag(offset, state.high_watermark)
            )
    return None


def _count_first_records(read: ReadRecords, state: PartitionSnapshot, start: int, end: int) -> int:
    """Count the records in a range of offsets, up to the first read that finds any. If the log cannot be read, every offset counts.

    Unlike the ledger, the log is exact at this instant and does not need request capture. Aborted records are ignored, because many clients
    never commit past them if they are at the end of a log.
    """
    while start < end:
        try:
            records = read(state.leader, state.topic, state.partition, start, end)
        except HostError:
            break
        if records.end_offset <= start:
            break
        if count := sum(not cell.is_marker and cell.transaction_status != "aborted" for cell in records.cells):
            return count
        start = records.end_offset
    return max(end - start, 0)
