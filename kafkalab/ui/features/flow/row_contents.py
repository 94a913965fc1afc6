"""Collects what a row in the topic diagram shows of a log: the records that can have a cell, and the readers. Does not use Qt."""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.blocking_records import is_still_ahead
from kafkalab.analysis.log_cells import RecordCell
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group, Partition, Replica
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.offsets import sampled_position
from kafkalab.ui.model.log_view.lanes import LogLane, RecordKind
from kafkalab.ui.model.log_view.records import fill_lane, log_of

CELLS: Final = 8
"""The most cells that a long log has."""
SHORT_LOG_MAX: Final = 16
"""A log with up to this many records gets narrower cells, if all of them then fit."""

FindRecord = Callable[[Partition, Replica, int], RecordCell | None]


class Position(NamedTuple):
    """The offset that *Your consumer* reads next."""

    group_id: str
    offset: int


class Reader(NamedTuple):
    """A group's committed offset, or a consumer's position."""

    group_id: str
    offset: int
    lag_end: int = -1  # the high watermark at the time of the offset; -1 if the lag is not the distance between them
    is_position: bool = False
    is_share_group: bool = False
    is_stopped: bool = False  # the group has no members, so its offsets can be reset


class Blocker(NamedTuple):
    """A record that a warning is about, and that its group has not got past."""

    offset: int
    tip: str


class PartitionRange(NamedTuple):
    """What all replicas of a partition share, so that equal offsets are drawn above each other."""

    offsets: range  # from the lowest log start of an online replica to the highest log end
    focus: tuple[int, ...]  # older offsets that should have a cell, most important first
    replica_ids: tuple[int, ...] = ()

    @property
    def is_short(self) -> bool:
        return self.offsets.stop - self.offsets.start <= SHORT_LOG_MAX

    @property
    def loaded(self) -> list[int]:
        """The offsets that can have a cell."""
        return sorted({*(self.offsets if self.is_short else self.offsets[-CELLS:]), *self.focus})


def lane_of(cluster: ClusterModel, partition: Partition, replica: Replica, color_index: int) -> LogLane:
    link = Link.replica(partition.topic, partition.partition, replica.node_id)
    lane = LogLane(link, partition.topic_partition, replica.node_id, "", colour=color_index, log=log_of(replica))
    fill_lane(lane, cluster, partition, replica, is_alone=False)
    return lane


def blockers_of(cluster: ClusterModel, topic: str) -> dict[int, Blocker]:
    """Return the first such record of each partition."""
    blockers: dict[int, Blocker] = {}
    named = [finding for finding in cluster.findings if finding.topic == topic and finding.offset >= 0 and finding.skipped is None]
    for finding in sorted(named, key=lambda finding: finding.offset):
        group = cluster.groups.get(finding.group)
        place = None if group is None else group.partitions.get(TopicPartition(topic, finding.partition))
        is_ahead = place is not None and is_still_ahead(finding.offset, log_start_offset=None, committed_offset=place.committed)
        if finding.is_warning and not finding.is_resolved and is_ahead:
            blockers.setdefault(finding.partition, Blocker(finding.offset, tr_message(finding.text)))
    return blockers


def partition_range(lanes: Sequence[LogLane], marked_offsets: Sequence[int], position: Position | None) -> PartitionRange:
    logs = [lane.log for lane in lanes if lane.log.stop]
    # A dead broker keeps records that the others have long deleted, and they must not take the room.
    online = [lane.log for lane in lanes if lane.log.stop and all(span.kind is not RecordKind.OFFLINE for span in lane.spans)]
    offsets = range(min((log.start for log in online or logs), default=0), max((log.stop for log in logs), default=0))
    focus = list(marked_offsets)
    if position is not None:
        focus += [position.offset - 1, position.offset, position.offset + 1]
    return PartitionRange(
        offsets, tuple(offset for offset in dict.fromkeys(focus) if offset in offsets), tuple(lane.node_id for lane in lanes)
    )


def records_of(partition: Partition, replica: Replica, lane: LogLane, shared: PartitionRange, find: FindRecord) -> tuple[RecordCell, ...]:
    """Return the contents that are known so far."""
    found = (find(partition, replica, offset) for offset in shared.loaded if offset in lane.log)
    return tuple(record for record in found if record is not None)


def readers_of(groups: Mapping[str, Group], partition: Partition, position: Position | None) -> tuple[Reader, ...]:
    readers = []
    for group in groups.values():
        place = group.partitions.get(partition.topic_partition)
        if place is None:
            continue
        committed, high_watermark = sampled_position(place, partition)
        if committed >= 0:
            lag_end = -1 if group.is_share_type else high_watermark
            is_stopped = not group.members and not group.is_orphaned
            readers.append(Reader(group.group_id, committed, lag_end, is_share_group=group.is_share_type, is_stopped=is_stopped))
    if position is not None:
        readers.append(Reader(position.group_id, position.offset, is_position=True))
    return tuple(readers)
