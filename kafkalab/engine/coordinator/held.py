"""Buffers the records that open transactions have written to a coordinator's log. These records take effect only when their transaction
commits.

A coordinator's log is compacted, so only the last record for each key survives. The in-memory state must match the compacted log. When a
transaction commits, a buffered record is therefore skipped if a later record or tombstone with the same key has already been committed.
"""

from collections.abc import Callable
from typing import Final

from kafkalab.engine.coordinator.result import CoordinatorRecord
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue


class _HeldRecord:
    """The latest record that an open transaction has written for a key."""

    __slots__ = ("is_outdated", "number", "value")

    def __init__(self, number: int, value: RecordValue | None) -> None:
        self.number = number
        self.value = value
        self.is_outdated = False


class HeldRecords:
    """The records that open transactions have written to one partition, in log order."""

    def __init__(self) -> None:
        self.by_key: Final[dict[RecordKey, dict[int, _HeldRecord]]] = {}
        """The records of open transactions, indexed by record key and then by producer id."""
        self._keys: dict[int, dict[RecordKey, None]] = {}
        """The record keys written by each open transaction, indexed by producer id."""
        self._count = 0
        self.on_held: Callable[[RecordKey], None] = lambda key: None
        """Called with the record's key whenever a transactional record is buffered."""

    def hold(self, producer_id: int, key: RecordKey, value: RecordValue | None) -> None:
        """Buffer a record until its transaction completes."""
        self._count += 1
        self.by_key.setdefault(key, {})[producer_id] = _HeldRecord(self._count, value)
        self._keys.setdefault(producer_id, {})[key] = None
        self.on_held(key)

    def outdate(self, key: RecordKey, value: RecordValue | None) -> None:
        """Handle a non-transactional write to a key. The write supersedes any pending records that open transactions have written for that
        key. A tombstone goes further and discards the pending records.
        """
        held = self.by_key.get(key)
        if held is None:
            return
        if value is None:
            del self.by_key[key]
            for producer_id in held:
                self._remove(producer_id, key)
        else:
            for record in held.values():
                record.is_outdated = True

    def end(self, producer_id: int, *, is_commit: bool) -> list[CoordinatorRecord]:
        """Complete a transaction, and return the records that now take effect."""
        records: list[CoordinatorRecord] = []
        for key in self._keys.pop(producer_id, ()):
            held = self.by_key[key]
            own = held.pop(producer_id)
            if not held:
                del self.by_key[key]
            if is_commit and not own.is_outdated:
                records.append((key, own.value))
                for other in held.values():
                    if other.number < own.number:
                        other.is_outdated = True
        return records

    def records(self) -> list[CoordinatorRecord]:
        """Return the buffered records from all open transactions."""
        return [(key, record.value) for key, held in self.by_key.items() for record in held.values()]

    def _remove(self, producer_id: int, key: RecordKey) -> None:
        keys = self._keys[producer_id]
        del keys[key]
        if not keys:
            del self._keys[producer_id]
