"""Works out what it takes to move a group past one record. Does not use Qt."""

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed
from kafkalab.client.resets import Target, plan_reset
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.reading.logs import FetchedLogs, PartitionUnavailable
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus

COUNTED_OFFSETS_MAX: Final = 10_000
COUNTED_BYTES_MAX: Final = 20_000_000
"""Limits on how much of the log is read to count the earlier records. Beyond them, the count is an upper bound."""


class Skip(NamedTuple):
    """A plan to move a group past one record."""

    old: Committed | None
    offset: int
    """The record's offset. If the group has no next record, this is the end of the log."""
    record: ListedRecord | None
    """None if the log has no data record at the offset."""
    earlier: int = 0
    """The number of records before this one that the group has not committed, and that would be skipped too."""
    is_earlier_exact: bool = True

    @property
    def is_passed(self) -> bool:
        """Whether the group is already past the record."""
        return self.old is not None and self.old.offset > self.offset

    @property
    def new_offset(self) -> int:
        """The offset to commit."""
        return self.offset + 1


def plan_skip(client: KafkaClient, group: str, partition: TopicPartition, offset: int | None) -> Skip:
    """Plan to skip the record at ``offset``, or the group's next record if it is None.

    :raises ClientError: if the offsets or the log cannot be read.
    """
    (change,) = plan_reset(client, group, Target("earliest"), partition.topic, [partition.partition])
    log = change.log
    position = log.start if change.old is None else max(log.start, change.old.offset)
    logs = FetchedLogs(client, partition.topic)
    if offset is None:
        # Consumers pass over transaction markers and compacted offsets, so the next record may be after the committed offset.
        record = next(filter(_is_delivered, _read(logs, partition, range(position, log.stop))), None)
        return Skip(change.old, max(position, log.stop) if record is None else record.offset, record)
    if offset not in log:
        return Skip(change.old, offset, None)
    at_offset = _read(logs, partition, range(offset, offset + 1))
    record = next((record for record in at_offset if record.transaction_status is not TransactionStatus.CONTROL), None)
    earlier, is_exact = _count_records(logs, partition, range(position, offset))
    return Skip(change.old, offset, record, earlier, is_exact)


def _count_records(logs: FetchedLogs, partition: TopicPartition, offsets: range) -> tuple[int, bool]:
    """Return the number of records that a consumer would receive, and whether the number is exact or an upper bound."""
    if len(offsets) > COUNTED_OFFSETS_MAX:
        return len(offsets), False
    count = 0
    size_bytes = 0
    for record in _read(logs, partition, offsets):
        size_bytes += record.size_bytes
        if size_bytes > COUNTED_BYTES_MAX or record.transaction_status is TransactionStatus.UNREADABLE:
            return len(offsets), False
        count += _is_delivered(record)
    return count, True


def _is_delivered(record: ListedRecord) -> bool:
    return record.transaction_status not in (TransactionStatus.CONTROL, TransactionStatus.ABORTED)


def _read(logs: FetchedLogs, partition: TopicPartition, offsets: range) -> Iterator[ListedRecord]:
    scan = Scan(logs, {partition.partition: offsets})
    yield from (record for record in scan if record is not None)
    if problem := scan.problems.get(partition.partition):
        raise PartitionUnavailable(problem)
