"""Keeps one row for the latest value of each key in a compacted topic."""

from collections.abc import Mapping
from dataclasses import dataclass
from hashlib import blake2b
from typing import Final

from kafkalab.records.reading.query import LatestStatus
from kafkalab.records.reading.spool import Spool
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter

KEYS_MAX: Final = 200_000
"""How many keys are read back from the end of the log. A key takes about 300 bytes of memory, whatever its length."""
BYTES_MAX: Final = 512 << 20
"""How many bytes of values are read back. They are stored in a temporary file."""
GROWTH_MAX: Final = 1.25
"""How far new writes may exceed these limits before the list has to be read again."""
REMOVED_MAX: Final = 5_000
"""How many rows may be removed before the list has to be read again. Each status repeats their numbers."""


@dataclass(slots=True)
class _Latest:
    """The latest record of a key in one partition."""

    partition: int
    offset: int
    has_value: bool = False
    row: int | None = None
    """None if the key is deleted, or if its value does not match the filter."""


class LatestValues:
    """Fills a listing's rows with the latest value of each key.

    Like compaction, it treats each partition separately, and ignores aborted records. A key keeps its row when its value changes. One
    thread may add records while others read.
    """

    def __init__(self, rows: Spool, tail_rows: Spool, wanted: Filter | None) -> None:
        self._rows = rows
        self._tail_rows = tail_rows
        self._wanted = wanted
        self._by_key: dict[bytes, tuple[_Latest, ...]] = {}
        self._removed: list[int] = []
        self._count = 0
        self._revision = 0
        self._split_keys = 0
        self._keyless = 0
        self._is_partial = False

    @property
    def is_partial(self) -> bool:
        """Whether an older key was left out because of the limits. No more older records may be added then."""
        return self._is_partial

    @property
    def is_exhausted(self) -> bool:
        """Whether the list has changed so much that it must be read again."""
        return len(self._removed) > REMOVED_MAX or self._share_used() > GROWTH_MAX

    def add_older(self, record: ListedRecord) -> None:
        """Add a record that precedes all the added records of its partition."""
        digest = self._digest_of(record)
        if digest is None or self._find(digest, record.partition) is not None:
            return
        self._is_partial |= self._share_used() >= 1
        if not self._is_partial:
            latest = self._update(digest, record)
            if self._is_listed(record):
                latest.row = len(self._rows)
                self._rows.append(record)

    def add_newer(self, record: ListedRecord) -> None:
        """Add a record that follows all the added records of its partition."""
        if (digest := self._digest_of(record)) is None:
            return
        latest = self._update(digest, record)
        if not self._is_listed(record):
            self._remove_row(latest)
        elif latest.row is None:
            self._tail_rows.append(record)
            latest.row = -len(self._tail_rows)
        else:
            if latest.row >= 0:
                self._rows.replace(latest.row, record)
            else:
                self._tail_rows.replace(-latest.row - 1, record)
            self._revision += 1

    def expire(self, start_offsets: Mapping[int, int]) -> None:
        """Remove the values that are no longer in the log, given the log start offsets of some partitions."""
        for digest, known in self._by_key.items():
            for latest in known:
                if latest.offset < start_offsets.get(latest.partition, 0):
                    self._set_has_value(digest, latest, False)
                    self._remove_row(latest)

    def other_partitions(self, record: ListedRecord) -> tuple[int, ...]:
        """Return the other partitions in which a record's key is known to have a value."""
        known = self._by_key.get(_digest(record.key or b""), ())
        return tuple(sorted(latest.partition for latest in known if latest.has_value and latest.partition != record.partition))

    def status(self) -> LatestStatus:
        return LatestStatus(
            revision=self._revision,
            removed=tuple(self._removed[:REMOVED_MAX]),
            split_keys=self._split_keys,
            keyless=self._keyless,
            is_partial=self._is_partial,
            is_outdated=self.is_exhausted,
        )

    def _share_used(self) -> float:
        return max(self._count / KEYS_MAX, (self._rows.size_bytes + self._tail_rows.size_bytes) / BYTES_MAX)

    def _digest_of(self, record: ListedRecord) -> bytes | None:
        """Identify a record's key. Return None if the record gives no key a value."""
        if record.transaction_status not in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED):
            return None
        if record.key is None:
            self._keyless += 1
            return None
        return _digest(record.key)

    def _find(self, digest: bytes, partition: int) -> _Latest | None:
        return next((latest for latest in self._by_key.get(digest, ()) if latest.partition == partition), None)

    def _update(self, digest: bytes, record: ListedRecord) -> _Latest:
        latest = self._find(digest, record.partition)
        if latest is None:
            latest = _Latest(record.partition, record.offset)
            self._by_key[digest] = (*self._by_key.get(digest, ()), latest)
            self._count += 1
        latest.offset = record.offset
        self._set_has_value(digest, latest, record.value is not None)
        return latest

    def _set_has_value(self, digest: bytes, latest: _Latest, has_value: bool) -> None:
        if has_value == latest.has_value:
            return
        latest.has_value = has_value
        others = sum(other.has_value for other in self._by_key[digest] if other is not latest)
        if others:
            # The key's other rows name this partition.
            self._revision += 1
        if others == 1:
            self._split_keys += 1 if has_value else -1

    def _is_listed(self, record: ListedRecord) -> bool:
        return record.value is not None and (self._wanted is None or self._wanted.test(record))

    def _remove_row(self, latest: _Latest) -> None:
        if latest.row is not None:
            self._removed.append(latest.row)
            latest.row = None


def _digest(key: bytes) -> bytes:
    return blake2b(key, digest_size=16).digest()
