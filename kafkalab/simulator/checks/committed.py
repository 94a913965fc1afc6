"""The simulator's reference copy of a log, which every replica is checked against. Data is added to the copy when it is first committed."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from typing import Final, NamedTuple, Protocol

from kafkalab.engine.record.batch import BatchHeader, Record, iter_headers, iter_records

READ_BYTES: Final = 1 << 28


class Readable(Protocol):
    """A log that can be read."""

    log_start_offset: int

    def read(self, offset: int, max_bytes: int, *, max_offset: int | None = None, min_one: bool = True) -> bytes:
        """Read complete batches, starting with the batch that contains the offset."""


class CommittedLog:
    """Stores the bytes of every committed batch in a log. A batch counts as committed once any leader's high watermark has passed it."""

    __slots__ = ("_bytes", "_ends", "_positions", "by_epoch", "end_offset", "start_offset")

    def __init__(self, start_offset: int = 0) -> None:
        self.start_offset = start_offset
        self.end_offset = start_offset
        self.by_epoch: dict[int, int] = {}
        """The offset up to which each leader committed the log, keyed by leader epoch."""
        self._bytes = bytearray()
        # For each batch, its exclusive end offset and its end position in the byte buffer.
        self._ends: list[int] = []
        self._positions: list[int] = []

    def _position(self, offset: int) -> int | None:
        """Return the byte position of the batch that starts at the given offset, or None if no batch starts there."""
        if offset == self.start_offset:
            return 0
        index = bisect_right(self._ends, offset) - 1
        return self._positions[index] if index >= 0 and self._ends[index] == offset else None

    def _start_of(self, offset: int) -> int:
        """Return the byte position of the batch that contains the offset. The offset need not be the batch's first, because a log may start
        in the middle of a batch.
        """
        index = bisect_right(self._ends, offset)
        return self._positions[index - 1] if index else 0

    def differs(self, log: Readable, from_offset: int, to_offset: int) -> str | None:
        """Compare a log with the committed log over an offset range. Returns a description of the difference, or None if they match."""
        from_offset = max(from_offset, self.start_offset, log.log_start_offset)
        to_offset = min(to_offset, self.end_offset)
        if from_offset >= to_offset:
            return None
        start, end = self._start_of(from_offset), self._position(to_offset)
        # Fast path: the range is usually within one segment.
        if end is not None and self._bytes[start:end] == log.read(from_offset, READ_BYTES, max_offset=to_offset):
            return None
        return self._first_difference(_read(log, from_offset, to_offset), start, from_offset, to_offset)

    def _first_difference(self, data: bytes, start: int, from_offset: int, to_offset: int) -> str | None:
        position = 0
        for at, header in iter_headers(data):
            mine = bytes(self._bytes[start + at : start + at + header.size_bytes])
            if mine != data[at : at + header.size_bytes]:
                return f"differs from the committed log starting at offset {header.base_offset}"
            position = at + header.size_bytes
        end = self._position(to_offset)
        if end is None or start + position < end:
            return f"has only {position} bytes between offsets {from_offset} and {to_offset}, where more are committed"
        return None

    def end_before(self, leader_epoch: int) -> int:
        """Return the highest end offset committed in the given leader epoch or earlier.

        Later epochs are excluded, because the leader in the given epoch may not know what a newer leader has committed.
        """
        return max((end for epoch, end in self.by_epoch.items() if epoch <= leader_epoch), default=self.start_offset)

    def whole_before(self, offset: int) -> int:
        """Return the end offset of the last batch that ends at or before the given offset."""
        index = bisect_right(self._ends, offset)
        return self._ends[index - 1] if index else self.start_offset

    def extend(self, log: Readable, to_offset: int) -> str | None:
        """Record that a leader has committed its log up to an offset.

        Returns a description of any conflict with previously committed data, or None.
        """
        problem = self.differs(log, self.start_offset if not self._ends else self._ends[-1], to_offset)
        if problem is not None or to_offset <= self.end_offset:
            return problem
        if log.log_start_offset > self.end_offset:
            self.forget(log.log_start_offset)
        data = _read(log, self.end_offset, to_offset)
        base = len(self._bytes)
        end_offset = self.end_offset
        for at, header in iter_headers(data):
            if header.base_offset != end_offset:
                return f"continues with offset {header.base_offset} instead of {end_offset}"
            end_offset = header.next_offset
            self._ends.append(end_offset)
            self._positions.append(base + at + header.size_bytes)
        self._bytes += data
        self.end_offset = end_offset
        return None

    def batches(self, from_offset: int, to_offset: int) -> Iterator[BatchHeader]:
        """The headers of the committed batches between two offsets."""
        last = bisect_left(self._ends, to_offset)
        for _, header in iter_headers(
            bytes(self._bytes[self._start_of(from_offset) : self._positions[last] if last < len(self._ends) else None])
        ):
            yield header

    def forget(self, start_offset: int) -> None:
        """Discard the recorded data and start again at an offset, because earlier records may have been lost or deleted."""
        self.start_offset = self.end_offset = start_offset
        self.by_epoch.clear()
        self._bytes.clear()
        self._ends.clear()
        self._positions.clear()


class _Kept(NamedTuple):
    """The record fields that are compared when checking a compacted log."""

    key: bytes | None
    value: bytes | None
    timestamp: int

    @classmethod
    def of(cls, record: Record) -> _Kept:
        return cls(record.key, record.value, record.timestamp)


class CompactedLog(CommittedLog):
    """A :class:`CommittedLog` for compacted topics. Replicas compact independently, so records are compared instead of bytes.

    A record may be missing if a later record with the same key is committed. A tombstone may be missing if it is old enough. As in Kafka, a
    deleted key may remain on a replica that was down for longer than the tombstone retention period.

    :param keeps_tombstones: whether the tombstone retention time is long enough that no tombstone expires during the simulation.
    """

    __slots__ = ("_keeps_tombstones", "_newest", "_records")

    def __init__(self, start_offset: int = 0, *, keeps_tombstones: bool = False) -> None:
        super().__init__(start_offset)
        self._keeps_tombstones = keeps_tombstones
        self._records: dict[int, _Kept] = {}
        self._newest: dict[bytes | None, int] = {}

    def differs(self, log: Readable, from_offset: int, to_offset: int) -> str | None:
        from_offset = max(from_offset, self.start_offset, log.log_start_offset)
        to_offset = min(to_offset, self.end_offset)
        if from_offset >= to_offset:
            return None
        there: set[int] = set()
        for record in iter_records(_read(log, from_offset, to_offset)):
            if not from_offset <= record.offset < to_offset:
                continue
            if self._records.get(record.offset) != _Kept.of(record):
                return f"has {record} at offset {record.offset}; the committed record is {self._records.get(record.offset)}"
            there.add(record.offset)
        for offset in range(from_offset, to_offset):
            kept = self._records.get(offset)
            if kept is None or offset in there or offset < self._newest[kept.key]:
                continue
            if kept.value is not None or self._keeps_tombstones:
                return f"is missing offset {offset}, the latest record for key {kept.key!r}"
        return None

    def extend(self, log: Readable, to_offset: int) -> str | None:
        if to_offset <= self.end_offset:
            return None
        if log.log_start_offset > self.end_offset:
            self.forget(log.log_start_offset)
        for record in iter_records(_read(log, self.end_offset, to_offset)):
            if record.offset >= self.end_offset:
                self._records[record.offset] = _Kept.of(record)
                self._newest[record.key] = record.offset
        self.end_offset = to_offset
        return None

    def forget(self, start_offset: int) -> None:
        super().forget(start_offset)
        self._records.clear()
        self._newest.clear()


def _read(log: Readable, from_offset: int, to_offset: int) -> bytes:
    """Read all data between two offsets. This may take several reads, because a log returns at most one segment at a time."""
    data = b""
    offset = from_offset
    while offset < to_offset and (more := log.read(offset, READ_BYTES, max_offset=to_offset)):
        data += more
        for _, header in iter_headers(more):
            offset = header.next_offset
    return data
