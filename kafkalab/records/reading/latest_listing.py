"""The result list of a query for the latest value of each key."""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.client.errors import TimedOut
from kafkalab.common.texts import translatable
from kafkalab.records.reading.latest_values import LatestValues
from kafkalab.records.reading.listing import ROWS_MAX, TAIL_WORK_MAX_S, Listing
from kafkalab.records.reading.logs import NO_LEADER, FetchedLogs, Logs
from kafkalab.records.reading.query import RecordQuery, Status
from kafkalab.records.reading.scan import Scan
from kafkalab.records.reading.summarizer import Listed
from kafkalab.records.record import ListedRecord, TransactionStatus

ROUND_BYTES_MAX: Final = 16 << 20
ROUND_KEYS_MAX: Final = 10_000
"""The limits on the new records that are collected before the rows are updated."""
_UNDECIDED: Final = translatable("The outcome of the transaction at offset {offset} is not known yet. Reload to try again.")


class LatestListing(Listing):
    """Lists what a ``read_committed`` consumer would hold after reading the whole topic.

    The log is read backward, so a listed value is correct even if reading stops early. Live mode never skips a record.
    """

    def __init__(self, query: RecordQuery, on_status: Callable[[Status], None]) -> None:
        super().__init__(query, on_status)
        self._values = LatestValues(self._rows, self._tail_rows, self._counting)
        self._starts: dict[int, int] = {}
        self._high_watermarks: dict[int, int] = {}
        self._undecided = 0
        self._unread = 0
        self._is_truncated = False

    def other_partitions(self, record: ListedRecord) -> tuple[int, ...]:
        return self._values.other_partitions(record)

    def summarize(self, paths: Sequence[str], wants_all: bool) -> None:
        """The summaries cover the listed values, so counting all of them means listing them."""
        if wants_all != self._summarizer.wants_all:
            self.want(ROWS_MAX if wants_all else 0)
        super().summarize(paths, wants_all)

    def _listed(self, logs: Logs, scan: Scan) -> Listed:
        status = self._status()
        counts = status.rows, status.tail_rows, status.is_busy, status.passed, status.total
        return Listed(*counts, list(self._ends), revision=status.latest.revision, removed=status.latest.removed)

    def _open_scan(self, logs: Logs) -> Scan:
        stable = self._stable_ranges(logs)
        self._starts = {partition: offsets.start for partition, offsets in stable.items()}
        self._ends |= {partition: offsets.stop for partition, offsets in stable.items()}
        # The filter comes later, because a record that does not match still replaces the older values of its key.
        return Scan(logs, stable, None, backwards=True)

    def _stable_ranges(self, logs: Logs) -> dict[int, range]:
        """Return the offsets before the last stable offset of each partition that has a leader."""
        assert isinstance(logs, FetchedLogs), "only a cluster has all the records of a key"
        ranges = logs.ranges(self._query.partition)
        led = {partition: offsets for partition, offsets in ranges.items() if offsets is not None}
        grown = [partition for partition, offsets in led.items() if offsets.stop != self._ends.get(partition)]
        ends = logs.last_stable_offsets(grown) if grown else {}
        stable = {
            partition: range(offsets.start, max(offsets.start, min(offsets.stop, ends.get(partition, offsets.stop))))
            for partition, offsets in led.items()
        }
        self._unfollowed = dict.fromkeys(ranges.keys() - led.keys(), NO_LEADER)
        self._high_watermarks = self._high_watermarks | {partition: offsets.stop for partition, offsets in led.items()}
        self._undecided = sum(led[partition].stop - offsets.stop for partition, offsets in stable.items())
        return stable

    def _add(self, record: ListedRecord) -> None:
        if self._is_reliable(record) and record.offset >= self._starts[record.partition]:
            self._values.add_older(record)

    def _is_reliable(self, record: ListedRecord) -> bool:
        """Give up on a partition at a record that may or may not have replaced a value."""
        if (
            record.transaction_status in (TransactionStatus.UNREADABLE, TransactionStatus.UNDECIDED)
            and record.partition not in self._unlisted
        ):
            reason = record.problem or _UNDECIDED.format(offset=record.offset)
            self._unlisted = self._unlisted | {record.partition: reason}
        return record.partition not in self._unlisted

    def _wants_more(self) -> bool:
        return super()._wants_more() and not self._values.is_partial

    def _catch_up(self, logs: Logs) -> None:
        if self._is_truncated or self._values.is_exhausted:
            return
        try:
            stable = self._stable_ranges(logs)
        except TimedOut as error:
            self._unfollowed = dict.fromkeys(self._ends, str(error.__cause__))
            return
        self._expire(stable)
        unread = {}
        for partition, offsets in stable.items():
            position = self._ends.get(partition) or 0
            self._is_truncated |= self._high_watermarks[partition] < position
            if partition not in self._unlisted:
                unread[partition] = range(max(position, offsets.start), offsets.stop)
        scan = Scan(logs, unread)
        for record in self._newest_of_round(scan):
            self._values.add_newer(record)
        self._ends |= {part.partition: part.offsets.start + part.passed for part in scan.partitions}
        self._tail_passed += scan.passed
        self._unread = scan.total - scan.passed
        self._unfollowed = self._unfollowed | scan.problems
        if self._unread and not scan.problems:
            self.catch_up()

    def _expire(self, stable: Mapping[int, range]) -> None:
        starts = {partition: offsets.start for partition, offsets in stable.items()}
        if moved := dict(starts.items() - self._starts.items()):
            self._starts |= moved
            self._values.expire(moved)

    def _newest_of_round(self, scan: Scan) -> list[ListedRecord]:
        """Read forward for a limited time, and return the last record of each key."""
        newest: dict[tuple[int, bytes | int], ListedRecord] = {}
        size_bytes = 0
        deadline = 0.0
        for record in scan:
            # The first fetches do not count, because they may be slow.
            deadline = deadline or time.monotonic() + TAIL_WORK_MAX_S
            if (
                record is not None
                and self._is_reliable(record)
                and record.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED)
            ):
                newest[record.partition, record.offset if record.key is None else record.key] = record
                size_bytes += record.size_bytes
            if size_bytes > ROUND_BYTES_MAX or len(newest) > ROUND_KEYS_MAX or time.monotonic() > deadline:
                break
        return list(newest.values())

    def _status(self) -> Status:
        status = super()._status()
        latest = self._values.status()
        return replace(
            status,
            has_more=status.has_more and not latest.is_partial,
            total=status.total + self._unread,
            end_offsets=sum(self._high_watermarks.values()),
            latest=latest._replace(undecided=self._undecided, is_outdated=latest.is_outdated or self._is_truncated),
        )
