"""The rows of the tables that list the partitions an application reads and writes."""

from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.analysis.offset_lag import offset_lag
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Group, GroupPartition
from kafkalab.ui.model.core.offsets import sampled_position
from kafkalab.ui.theme.formats import UNKNOWN

if TYPE_CHECKING:
    from kafkalab.client.resets import OffsetChange

LAGGING_RECORDS_MIN: Final = 10
LAGGING_MS_MIN: Final = 10_000
"""A lag that is both smaller and younger than these comes and goes between commits, so it does not move its row."""


class ReadRow(NamedTuple):
    """The progress in one partition. A number is -1 if it is unknown."""

    partition: TopicPartition
    group: str
    instance: str
    committed: int
    fetched: int
    end: int
    amount: int  # the lag
    start: int
    place: GroupPartition | None = None  # what the group's coordinator knows
    names_group: bool = False  # the application reads the partition in several groups
    reset_to: int = -1
    shift: int = 0  # how far the reset moves the offset

    @property
    def offset_lag(self) -> int:
        return -1 if self.place is None or not self.place.is_lag_known else self.place.lag

    @property
    def is_lagging(self) -> bool:
        has_waited = self.place is not None and self.place.lag_ms >= LAGGING_MS_MIN
        return self.amount >= (1 if has_waited else LAGGING_RECORDS_MIN)


class WriteRow(NamedTuple):
    """The number of records written to one partition."""

    partition: TopicPartition
    leader: str
    amount: int
    share: float  # of the records written to the topic


def read_rows(cluster: ClusterModel, application: Application | None, group: Group | None) -> list[ReadRow]:
    """List the partitions of an application and of ``group``, those of the group first."""
    if application is None or application.summary is None or application.status is None or not application.summary.reads:
        return [] if group is None else sorted(_rows_of_group(cluster, group), key=_read_order)
    rows = []
    for reads in application.summary.reads:
        reading_group = cluster.groups.get(reads.group)
        owners = _owners(reading_group)
        for entry in reads.partitions:
            tp = TopicPartition(reads.topic, entry.partition)
            if (partition := cluster.partition(*tp)) is not None:
                # Commits, fetches and the end offset are reported separately, so any of them may be the newest.
                end = max(partition.high_watermark if entry.end_offset < 0 else entry.end_offset, entry.position)
                position = entry.committed if 0 <= entry.position < entry.committed <= end else entry.position
                may_have_records = max(entry.committed, position) < end or entry.committed < 0 <= entry.first_offset
                is_unmeasured = not (application.is_lag_known or entry.lag) and may_have_records
                # A lag of 0 would contradict the offsets of a partition that no longer counts, for example after a handover.
                is_uncounted = entry.end_offset < 0 and not entry.lag and 0 <= max(entry.committed, position) < end
                lag = -1 if is_unmeasured or is_uncounted else entry.lag
                place = None if reading_group is None else reading_group.partitions.get(tp)
                committed = entry.committed
                # The application does not see a reset that happens while it is away.
                if reading_group is not None and (committed < 0 or not application.is_running or not reading_group.members):
                    committed = -1 if place is None else place.committed
                rows.append(ReadRow(tp, reads.group, owners.get(tp, ""), committed, position, end, lag, partition.log_start_offset, place))
    if group is not None:
        # The group's other partitions are not part of the application's lag.
        listed = {row.partition for row in rows if row.group == group.group_id}
        rows += [row._replace(amount=-1) for row in _rows_of_group(cluster, group) if row.partition not in listed]
    counts = Counter(row.partition for row in rows)
    rows = [row._replace(names_group=counts[row.partition] > 1) for row in rows]
    return sorted(rows, key=lambda row: (group is not None and row.group != group.group_id, _read_order(row)))


def _read_order(row: ReadRow) -> tuple[int, bool, TopicPartition, str]:
    """Put lagging partitions first, and then the user's topics before those of Kafka Streams."""
    # Rows with similar lags would keep overtaking each other, so only the order of magnitude counts.
    digits = len(str(row.amount)) if row.is_lagging else 0
    return -digits, is_streams_topic(row.partition.topic), row.partition, row.group


def preview_row(group_id: str, change: OffsetChange) -> ReadRow:
    """Describe a partition with the offset lag that a reset would leave."""
    committed = -1 if change.old is None else change.old.offset
    lag = offset_lag(change.new, change.log.stop)
    row = ReadRow(change.partition, group_id, "", committed, fetched=-1, end=change.log.stop, amount=lag, start=change.log.start)
    return row._replace(reset_to=change.new, shift=change.shift)


def write_rows(cluster: ClusterModel, application: Application | None) -> list[WriteRow]:
    """List how an application's records are distributed over the partitions of each topic, the user's topics first."""
    if application is None or application.summary is None:
        return []
    rows = []
    for writes in application.summary.writes:
        total = sum(writes.by_partition)
        for number, records in enumerate(writes.by_partition):
            if total and (partition := cluster.partition(writes.topic, number)) is not None:
                leader = UNKNOWN if partition.leader < 0 else cluster.node_name(partition.leader)
                rows.append(WriteRow(partition.topic_partition, leader, records, records / total))
    return sorted(rows, key=lambda row: (is_streams_topic(row.partition.topic), row.partition))


def _owners(group: Group | None) -> dict[tuple[str, int], str]:
    if group is None:
        return {}
    return {tp: group.member_names[member.member_id] for member in group.members for tp in member.assignment}


def _rows_of_group(cluster: ClusterModel, group: Group) -> Iterator[ReadRow]:
    owners = _owners(group)
    for tp, place in group.partitions.items():
        if (partition := cluster.partition(*tp)) is not None:
            committed, end = sampled_position(place, partition)
            fetched = cluster.ledger.fetched(group.group_id, *tp)
            lag = place.lag if place.is_lag_known else -1
            position = fetched.stop if fetched else -1
            yield ReadRow(tp, group.group_id, owners.get(tp, ""), committed, position, end, lag, partition.log_start_offset, place)
