"""Reads the latest committed records of a topic into an index of its keys."""

from dataclasses import dataclass, field
from functools import cached_property
from itertools import islice
from typing import Final

from kafkalab.analysis.findings.partitioners import KEYS_MIN, hash_that_explains
from kafkalab.analysis.joins.results import KeyPosition
from kafkalab.engine.telemetry.frameworks import is_repartition_topic
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus

RECORDS_MAX: Final = 100_000
BYTES_MAX: Final = 50_000_000
HASHED_KEYS_MAX: Final = 200
HASHED_BYTES_MAX: Final = 1_000


@dataclass(slots=True)
class KeyHistory:
    """The records of one key in one partition."""

    latest: KeyPosition
    value_hash: int | None
    """The hash of the latest value, or None for a tombstone."""
    earliest: KeyPosition | None = None
    """The record with the lowest timestamp, among those that have a value."""
    positions: list[KeyPosition] = field(default_factory=list)
    """All records that have a value."""

    @property
    def is_deleted(self) -> bool:
        return self.value_hash is None


@dataclass
class TopicKeys:
    """A topic's keys, and the reasons why some may be missing."""

    topic: str
    partition_count: int
    keys: dict[bytes, dict[int, KeyHistory]] = field(default_factory=dict)
    """The history of each key in each of its partitions."""
    records: int = 0
    null_keys: int = 0
    latest_null_key: KeyPosition | None = None
    is_truncated: bool = False
    has_deleted: bool = False
    has_compacted: bool = False
    has_uncommitted: bool = False
    problems: dict[int, str] = field(default_factory=dict)

    @property
    def has_all_keys(self) -> bool:
        """Whether a key that is not in the index is unknown to the application too. Compaction keeps every key that is not deleted."""
        return not (self.is_truncated or self.has_deleted or self.has_uncommitted or self.problems)

    @property
    def is_purged(self) -> bool:
        return self.has_deleted and is_repartition_topic(self.topic)

    @property
    def is_complete(self) -> bool:
        return self.has_all_keys and not self.has_compacted

    @cached_property
    def partitioner(self) -> str | None:
        """The hash function that has placed the keys, if there are enough keys and partitions to tell."""
        hashable = (key for key in self.keys if 0 < len(key) <= HASHED_BYTES_MAX)
        sample = {key: next(iter(self.keys[key])) for key in islice(hashable, HASHED_KEYS_MAX)}
        if self.partition_count < 2 or len(sample) < KEYS_MIN:
            return None
        return hash_that_explains(sample, self.partition_count)

    def add(self, record: ListedRecord) -> None:
        """Add a record that precedes those of its partition that were added before."""
        position = KeyPosition(record.partition, record.offset, record.timestamp_ms)
        self.records += 1
        if record.key is None:
            self.null_keys += 1
            self.latest_null_key = self.latest_null_key or position
            return
        histories = self.keys.setdefault(record.key, {})
        if record.partition not in histories:
            histories[record.partition] = KeyHistory(position, None if record.value is None else hash(record.value))
        history = histories[record.partition]
        if record.value is None:
            return
        history.positions.append(position)
        if history.earliest is None or record.timestamp_ms <= history.earliest.timestamp_ms:
            history.earliest = position


def read_keys(logs: FetchedLogs, records_max: int) -> TopicKeys:
    """Read backward from the last stable offsets. Markers and aborted records count toward the limit.

    :raises ClientError: if the topic cannot be read at all.
    """
    ranges = logs.ranges(None)
    readable = {partition: offsets for partition, offsets in ranges.items() if offsets is not None}
    stable = logs.last_stable_offsets(readable)
    index = TopicKeys(logs.topic, len(ranges), problems=dict.fromkeys(ranges.keys() - readable.keys(), NO_LEADER))
    index.has_uncommitted = any(stable[partition] < offsets.stop for partition, offsets in readable.items())
    scan = Scan(logs, {partition: range(offsets.start, stable[partition]) for partition, offsets in readable.items()}, backwards=True)
    size_bytes = 0
    for count, record in enumerate(filter(None, scan)):
        if count >= records_max or size_bytes >= BYTES_MAX:
            index.is_truncated = True
            break
        size_bytes += record.size_bytes
        if record.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED):
            index.add(record)
        elif record.transaction_status is TransactionStatus.UNREADABLE:
            index.problems[record.partition] = record.problem
        elif record.is_data:
            index.has_uncommitted = True
    index.problems |= scan.problems
    index.has_deleted = any(offsets.start for offsets in readable.values()) or any(part.deleted for part in scan.partitions)
    index.has_compacted = any(part.compacted for part in scan.partitions)
    return index
