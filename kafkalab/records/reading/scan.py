"""Scans a topic's offset ranges forward or backward. It also counts the offsets that have no record because of compaction or deletion."""

import heapq
from collections import deque
from collections.abc import Iterator, Mapping
from operator import itemgetter
from typing import Final

from kafkalab.records.reading.batches import Chunk
from kafkalab.records.reading.logs import Logs, NotReturned, OutOfRange, PartitionUnavailable
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter

HELD_BYTES: Final = 48 << 20
"""The limit on buffered bytes across all partitions. Individual large batches may exceed it."""
FETCH_BYTES_MIN: Final = 16 << 10
FETCH_BYTES_MAX: Final = 4 << 20
GROWTH: Final = 8
"""The factor by which the fetch size grows. Small initial fetches make the first page appear quickly, and large later fetches speed up a
long search.
"""
MISSES_PER_STEP: Final = 500
PARTITIONS_SAMPLED: Final = 12
"""How many partitions a sample of a topic's latest records is taken from."""

Step = tuple[int, "PartitionScan", int, ListedRecord | None]
"""The result of one step in a partition scan. The tuple holds the timestamp reached, the scan object, the number of offsets scanned, and
the matching record, if any.
"""


class PartitionScan:
    """Scans a range of offsets in one partition."""

    def __init__(self, logs: Logs, partition: int, offsets: range, wanted: Filter | None, *, backwards: bool, fetch_bytes: int) -> None:
        self._logs, self._wanted, self._backwards, self._fetch_bytes = logs, wanted, backwards, fetch_bytes
        self.partition = partition
        self.offsets = offsets
        self.passed = 0
        self.size_bytes = 0
        self.compacted = 0
        """The number of scanned offsets that had no record, for example because of compaction."""
        self.deleted = 0
        """The number of offsets deleted from the log since the scan started."""
        self.problem = ""
        self.not_returned = range(0)
        """The offsets that were left unread because the broker returned nothing."""
        self.first_fetch_bytes = FETCH_BYTES_MIN
        """The size of the first fetch of a forward scan. A caller that knows how large the records are can save some fetches."""

    def steps(self) -> Iterator[Step]:
        """Scan the partition, yielding each matching record together with the scan's progress.

        The scan yields progress updates even when nothing matches. These updates give the caller a chance to stop. They also let a
        multi-partition scan emit matches from other partitions without waiting for this partition.
        """
        test, backwards = self._wanted and self._wanted.test, self._backwards
        screen = self._wanted.screen if self._wanted else None
        start, stop = self.offsets.start, self.offsets.stop
        timestamp_ms = 0
        unread = self.offsets
        try:
            for chunk, low, high in self._chunks_backwards() if backwards else self._chunks(start, stop, self.first_fetch_bytes):
                unread = range(start, low) if backwards else range(high, stop)
                if chunk is None:
                    self.deleted += high - low
                    continue
                self.size_bytes += chunk.size_bytes
                holes = [(low, chunk.first_offset), *chunk.holes] if chunk.size_bytes else [(low, high)]
                self.compacted += sum(max(0, min(last, high) - max(first, low)) for first, last in holes)
                for count, record in enumerate(chunk.records(backwards=backwards, screen=screen), 1):
                    is_damaged = record.transaction_status is TransactionStatus.UNREADABLE
                    if low <= record.offset < high or is_damaged:
                        is_match = test is None or is_damaged or test(record)
                        if is_match or count % MISSES_PER_STEP == 0:
                            passed = stop - record.offset if backwards else record.offset + 1 - start
                            yield record.timestamp_ms, self, passed, record if is_match else None
                if chunk.size_bytes:
                    timestamp_ms = chunk.first_timestamp_ms if backwards else chunk.last_timestamp_ms
                    yield timestamp_ms, self, stop - low if backwards else high - start, None
        except NotReturned:
            self.not_returned = unread
            self.problem = str(NotReturned.of(unread))
        except PartitionUnavailable as error:
            self.problem = str(error)
        else:
            yield timestamp_ms, self, len(self.offsets), None

    def _chunks(self, low: int, high: int, size_bytes: int) -> Iterator[tuple[Chunk | None, int, int]]:
        """Yield the batches from each fetch, together with the offset range that they cover. None is yielded in place of the batches if
        those offsets are no longer in the log.
        """
        while low < high:
            try:
                fetched = self._logs.fetch(self.partition, low, min(size_bytes, self._fetch_bytes))
            except OutOfRange as error:
                chunk, reached = None, error.start_offset
            else:
                chunk = Chunk(self._logs.topic, self.partition, fetched, high, self._wanted.sieve if self._wanted else None)
                reached = chunk.next_offset
                if fetched.data and reached <= low:
                    raise PartitionUnavailable.damaged(low)
            reached = min(reached, high) if reached > low else high
            yield chunk, low, reached
            low, size_bytes = reached, min(size_bytes * 2, FETCH_BYTES_MAX)
            if chunk is not None and chunk.next_offset > chunk.first_offset:
                rest_bytes = (high - low) * chunk.size_bytes // (chunk.next_offset - chunk.first_offset)
                size_bytes = min(size_bytes, rest_bytes + FETCH_BYTES_MIN)

    def _chunks_backwards(self) -> Iterator[tuple[Chunk | None, int, int]]:
        """Yield the fetched batches in chunks, from newest to oldest.

        Kafka can only fetch forward, so this method steps back through the log one offset range at a time. It uses the records that it has
        just read to estimate how long the next range should be.
        """
        start, high = self.offsets.start, self.offsets.stop
        span, size_bytes = 1, FETCH_BYTES_MIN
        while high > start:
            window: deque[tuple[Chunk | None, int, int]] = deque()
            held_bytes = 0
            for part in self._chunks(max(start, high - span), high, size_bytes):
                # The records are larger than expected. Drop the oldest batches to save memory. They are fetched again with the next offset
                # range.
                while held_bytes > 2 * self._fetch_bytes:
                    dropped = window.popleft()[0]
                    held_bytes -= dropped.size_bytes if dropped else 0
                window.append(part)
                held_bytes += part[0].size_bytes if part[0] else 0
            oldest, low, reached = window[0]
            if oldest is not None and oldest.size_bytes:
                low = max(start, min(low, oldest.first_offset))
                window[0] = oldest, low, reached
            while window:
                yield window.pop()
            size_bytes = min(size_bytes * GROWTH, self._fetch_bytes)
            span = max(1, int((high - low) * 0.95 * size_bytes / held_bytes)) if held_bytes else span * GROWTH
            high = low


class Scan:
    """Scans several partitions and merges their records by timestamp. Records from the same partition always stay in offset order."""

    def __init__(
        self,
        logs: Logs,
        ranges: Mapping[int, range],
        wanted: Filter | None = None,
        *,
        backwards: bool = False,
        held_bytes: int = HELD_BYTES,
    ) -> None:
        filled = {partition: offsets for partition, offsets in ranges.items() if offsets}
        fetch_bytes = max(FETCH_BYTES_MIN, min(FETCH_BYTES_MAX, held_bytes // max(1, len(filled))))
        self.partitions = [
            PartitionScan(logs, partition, offsets, wanted, backwards=backwards, fetch_bytes=fetch_bytes)
            for partition, offsets in filled.items()
        ]
        self.total = sum(map(len, filled.values()))
        self._steps = iter(heapq.merge(*(scan.steps() for scan in self.partitions), key=itemgetter(0), reverse=backwards))

    @property
    def passed(self) -> int:
        """The number of offsets scanned so far."""
        return sum(scan.passed for scan in self.partitions)

    @property
    def size_bytes(self) -> int:
        """The size of the batches fetched so far."""
        return sum(scan.size_bytes for scan in self.partitions)

    @property
    def problems(self) -> dict[int, str]:
        """The error for each partition that could not be read to the end."""
        return {scan.partition: scan.problem for scan in self.partitions if scan.problem}

    def __iter__(self) -> Iterator[ListedRecord | None]:
        """Yield the matching records. None is yielded occasionally, so that the caller can stop even if nothing matches. A new iteration
        resumes where the previous iteration stopped.
        """
        for _, scan, passed, record in self._steps:
            scan.passed = passed
            yield record


def latest_records(logs: Logs, ranges: Mapping[int, range], per_partition: int) -> list[ListedRecord]:
    """Return the data records among the last offsets of each range, oldest first."""
    scan = Scan(logs, {partition: offsets[-per_partition:] for partition, offsets in ranges.items()})
    return [record for record in scan if record is not None and record.is_data]
