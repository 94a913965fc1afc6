"""Finds records and keys that exist on only one of the two clusters. The record-by-record comparison does not detect these differences."""

from collections.abc import Iterator
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.copy.batches import read_batches
from kafkalab.copy.comparison import PartitionComparison
from kafkalab.copy.plan import CopiedTopic
from kafkalab.copy.sides import SOURCE, TARGET, at
from kafkalab.copy.transfer import PartitionTransfer
from kafkalab.engine.record.batch import read_varint
from kafkalab.records.reading.logs import Logs
from kafkalab.records.record import TransactionStatus

SAMPLE_RECORDS: Final = 10_000
SHOWN_KEY_BYTES: Final = 60


class Difference(NamedTuple):
    text: str
    is_problem: bool = False
    """Whether the difference indicates a problem. Some differences are expected while both clusters are in use."""


class _Record(NamedTuple):
    offset: int
    timestamp: int
    body: bytes
    producer_id: int

    def key_state(self) -> tuple[bytes | None, bool]:
        """The key, and whether the record has a value (is not a tombstone)."""
        length, start = read_varint(self.body, 0)
        end = start + max(0, length)
        return None if length < 0 else self.body[start:end], read_varint(self.body, end)[0] >= 0


class LogRange(NamedTuple):
    """A range of offsets in one partition of the source or the target."""

    side: str
    logs: Logs
    partition: int
    offsets: range

    def records(self, start: int = 0) -> Iterator[_Record]:
        with at(self.side, self.logs.topic):
            for batch in read_batches(self.logs, self.partition, range(max(start, self.offsets.start), self.offsets.stop)):
                if batch.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED):
                    for offset, timestamp, body in zip(*batch.records, strict=True):
                        yield _Record(offset, timestamp, body, batch.header.producer_id)

    def has_append_times(self) -> bool:
        """Whether the first or last batch in the range uses LogAppendTime. Such timestamps cannot be used to match copied records with
        their originals.
        """
        with at(self.side, self.logs.topic):
            ends = (self.offsets[:1], self.offsets[-1:])
            return any(batch.header.is_log_append_time for end in ends for batch in read_batches(self.logs, self.partition, end))

    def has_first_body_of(self, other: LogRange) -> bool:
        """Whether any record in this range has the same key, value and headers as the first record in ``other``."""
        first = next(other.records(), None)
        return first is not None and any(record.body == first.body for record in self.records())

    def starts_within(self, other: LogRange) -> bool:
        """Whether ``other`` contains this range's first record.

        Only a limited number of records in ``other`` are searched, starting at the first record's timestamp.
        """
        first = next(self.records(), None)
        if first is None:
            return False
        with at(other.side, other.logs.topic):
            start = other.logs.offsets_at([other.partition], first.timestamp)[other.partition]
        sample = islice(other.records(start), SAMPLE_RECORDS)
        return start >= 0 and any((record.timestamp, record.body) == (first.timestamp, first.body) for record in sample)


def find_differences(topic: CopiedTopic, comparison: PartitionComparison, source: range, target: range) -> Iterator[Difference]:
    """Yield the differences between a partition and its copy. ``source`` and ``target`` are the partition's current offset ranges on the
    two clusters.
    """
    partition, bookmark = comparison.transfer.partition, comparison.transfer.bookmark
    surplus = comparison.target_count - comparison.source_count
    if "compact" in topic.cleanup_policy:
        if comparison.equal < bookmark.copied:
            may_have_expired = "delete" in topic.cleanup_policy and source.start > bookmark.source_start
            yield from _key_differences(comparison.transfer, source, target, may_have_expired=may_have_expired)
    elif surplus < 0:
        text = translatable(
            "{partition}: records were deleted from the target ({count:,} in total) but still exist on the source. Check the target's"
            " retention settings, then delete the target topic and copy it again."
        )
        yield Difference(text.format(partition=partition, count=-surplus), is_problem=True)
    elif surplus:
        text = translatable("{partition}: the target still has records that were deleted from the source (count: {count:,}).")
        yield Difference(text.format(partition=partition, count=surplus))
    if comparison.has_new_timestamps:
        yield Difference(translatable("{partition}: the target replaced the timestamps (LogAppendTime).").format(partition=partition))
    before, after = range(target.start, bookmark.target_start), range(max(target.start, bookmark.target_end), target.stop)
    if foreign := len(before) + comparison.foreign_count + len(after):
        text = translatable("{partition}: the target also has records that were not written by this copy operation (up to {count:,}).")
        yield Difference(text.format(partition=partition, count=foreign))
    if newer := len(range(bookmark.source_end, source.stop)):
        text = translatable("{partition}: the source has up to {count:,} newer records. Run the copy again to add them to the target.")
        yield Difference(text.format(partition=partition, count=newer))


def _key_differences(transfer: PartitionTransfer, source: range, target: range, *, may_have_expired: bool) -> Iterator[Difference]:
    """Check that a compacted partition has the same live keys on the source and the target. A key is live if it currently has a value. This
    is the only way to detect that a tombstone was removed before it could be copied.

    Both logs are read to the end, beyond the copied range. A later record with the same key may have caused compaction to remove a record
    in that range.
    """
    partition, bookmark = transfer.partition, transfer.bookmark
    is_stale: dict[bytes, bool] = {}
    for record in LogRange(TARGET, transfer.target_logs, partition.partition, target).records(bookmark.target_start):
        key, has_value = record.key_state()
        if key is not None:
            is_stale[key] = has_value and record.producer_id == bookmark.producer_id
    missing: set[bytes] = set()
    for record in LogRange(SOURCE, transfer.source_logs, partition.partition, source).records(bookmark.source_start):
        key, has_value = record.key_state()
        if key is None:
            continue
        if key in is_stale:
            is_stale[key] = False
        elif has_value and record.offset < bookmark.source_end:
            missing.add(key)
        else:
            missing.discard(key)
    if stale := [key for key in is_stale if is_stale[key]]:
        text = translatable(
            "{partition}: keys such as {key} were deleted from the source ({count:,} in total) but still exist on the target. To "
            "remove them, write tombstones to the target, or delete the target topic and copy it again."
        )
        yield Difference(text.format(partition=partition, count=len(stale), key=_key_text(min(stale))), is_problem=not may_have_expired)
    if missing:
        text = translatable(
            "{partition}: keys such as {key} were deleted from the target ({count:,} in total) but still exist on the source. Check "
            "the target's retention settings, then delete the target topic and copy it again."
        )
        yield Difference(text.format(partition=partition, count=len(missing), key=_key_text(min(missing))), is_problem=True)


def _key_text(key: bytes) -> str:
    return repr(key[:SHOWN_KEY_BYTES].decode(errors="replace"))
