"""The result list of a record query. A worker thread fills the list on demand. In live mode, newly produced records are added at
the top.
"""

import logging
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from kafkalab.client.errors import Cancelled, ClientError, TimedOut
from kafkalab.common.texts import translatable
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.filter_check import warning_about
from kafkalab.records.reading.logs import NO_LEADER, Logs, covered, open_logs
from kafkalab.records.reading.query import RecordQuery, Start, Status
from kafkalab.records.reading.scan import Scan
from kafkalab.records.reading.spool import Spool
from kafkalab.records.reading.summarizer import Listed, Rest, Summarizer
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.syntax import FilterError, parse
from kafkalab.records.search.undecodable import CautiousFilter

_log = logging.getLogger(__name__)

ROWS_MAX: Final = 5_000_000
SPOOL_BYTES_MAX: Final = 1 << 30
BYTES_PER_WANTED_ROW: Final = 100_000
"""The number of bytes to read for each row that the UI requests. Reading stops early once the combined budget for all requested rows is
used up.
"""
REPORT_INTERVAL_S: Final = 0.05
TAIL_INTERVAL_S: Final = 0.25
TAIL_ROWS_MAX: Final = 500
TAIL_WORK_MAX_S: Final = 0.5
"""The time limit for each poll in live mode. A poll reads the newest records until it reaches this limit or has read TAIL_ROWS_MAX rows.
Any remaining records are counted as skipped.
"""


class Listing:
    """The results of a query. All methods are thread-safe.

    :raises FilterError: when the query's filter is invalid.
    """

    def __init__(self, query: RecordQuery, on_status: Callable[[Status], None]) -> None:
        self.decoder = Decoder(query.topic, query.key_format, query.value_format)
        self._cautious = CautiousFilter(parse(query.filter), self.decoder, int(time.time() * 1000)) if query.filter.strip() else None
        self.filter = self._cautious.plain if self._cautious else None
        self._counting = self._cautious.counting if self._cautious else None
        """The filter for the scans that fill the list. The summaries read some records again, which must not count twice."""
        self._query, self._on_status = query, on_status
        self._rows, self._tail_rows = Spool(), Spool()
        self._summarizer = Summarizer(query, self.decoder, self._rows, self._tail_rows)
        self._is_backwards = query.start is Start.NEWEST or query.sort is not None
        self._scan: Scan | None = None
        self._rest: Rest | None = None
        """What the summaries read themselves. It is decided when the list first pauses."""
        self._ends: dict[int, int | None] = {}
        """The next offset to read from each partition in live mode. The offset is None if no leader has been seen for the partition yet."""
        self._unlisted: dict[int, str] = {}
        self._unfollowed: dict[int, str] = {}
        self._wanted_rows = self._wanted_bytes = self._tail_passed = self._left_out = 0
        self._elapsed_s = 0.0
        self._has_more = True
        self._is_live = self._is_behind = False
        self._waiting_for = self._error = ""
        self._reported: Status | None = None
        self._report_lock = threading.Lock()
        self._closed, self._wake = threading.Event(), threading.Event()
        self.thread = threading.Thread(target=self._run, name="kafkalab-records", daemon=True)

    def want(self, rows: int) -> None:
        """Continue reading until ``rows`` more rows have been added. Pass 0 to stop reading."""
        self._wanted_bytes = self._rows.size_bytes + rows * BYTES_PER_WANTED_ROW
        self._wanted_rows = len(self._rows) + rows
        self._report()
        self._wake.set()

    def follow(self, is_live: bool) -> None:
        """Turn live mode on or off. Live mode adds newly produced records to the list. When turned back on, it resumes where it
        left off.
        """
        self._is_live = is_live
        self._wake.set()

    def catch_up(self) -> None:
        """Add the newly produced records once, without turning on live mode."""
        self._is_behind = True
        self._wake.set()

    def summarize(self, paths: Sequence[str], wants_all: bool) -> None:
        """Set the columns to summarize, and whether to count all records instead of only the newest."""
        self._summarizer.paths = tuple(paths)
        self._summarizer.wants_all = wants_all
        with self._report_lock:
            # The UI waits for a report, even if there is nothing left that can be counted.
            self._reported = None
        self._wake.set()

    def filter_warning(self, offsets_max: int | None) -> str:
        """Describe a suspected mistake in the filter, if any. Unlike the other methods, this reads from the brokers.

        :param offsets_max: how many of the topic's newest offsets may be searched for evidence, or None for all.
        """
        return warning_about(self._query, self._closed, offsets_max, has_matches=len(self._rows) + len(self._tail_rows) > 0)

    def record(self, row: int) -> ListedRecord:
        if self._query.sort is not None:
            return self._summarizer.sorted[row]
        return self._rows[row] if row >= 0 else self._tail_rows[-row - 1]

    def other_partitions(self, record: ListedRecord) -> tuple[int, ...]:
        """Return the other partitions in which a record's key is known to have a value."""
        return ()

    def close(self) -> None:
        self._closed.set()
        self._wake.set()

    def _run(self) -> None:
        try:
            with open_logs(self._query, self._closed, self._set_wait_reason) as logs:
                self._read(logs)
        except Cancelled:
            pass
        except (ClientError, FilterError) as error:
            self._error = str(error)
        except OSError as error:
            self._error = translatable("Cannot store the record list in the temporary directory: {reason}").format(reason=error)
        except Exception as error:
            _log.exception("reading %s", self._query.topic)
            self._error = repr(error)
        self._report()
        self._closed.wait()
        for spool in (self._rows, self._tail_rows, self._summarizer.sorted):
            with suppress(OSError):  # Ignore errors on close. If the disk is full, flushing the remaining buffered bytes also fails.
                spool.close()

    def _read(self, logs: Logs) -> None:
        began = time.monotonic()
        self._scan = self._open_scan(logs)
        self._elapsed_s = time.monotonic() - began
        next_round = 0.0
        while not self._closed.is_set():
            if self._is_busy():
                self._advance(self._scan)
                self._report()
            is_counting = self._summarizer.advance(self._listed(logs, self._scan))
            if not is_counting and not self._is_busy():
                self._report()
                self._wake.wait(TAIL_INTERVAL_S if self._is_live or self._summarizer.is_behind else None)
                self._wake.clear()
            if (self._is_behind or (self._is_live and time.monotonic() >= next_round)) and not self._is_full():
                self._is_behind = False
                next_round = time.monotonic() + (self._query.tail_pause_s or TAIL_INTERVAL_S / 2)
                self._catch_up(logs)
            self._report()

    def _open_scan(self, logs: Logs) -> Scan:
        ranges = logs.ranges(self._query.partition)
        self._ends = {partition: None if offsets is None else offsets.stop for partition, offsets in ranges.items()}
        self._unlisted = {partition: NO_LEADER for partition, offsets in ranges.items() if offsets is None}
        return Scan(logs, covered(self._query, logs, ranges), self._counting, backwards=self._is_backwards)

    def _listed(self, logs: Logs, scan: Scan) -> Listed:
        if self._rest is None and not self._is_busy():
            self._rest = self._rest_of(logs, scan)
        if self._rest is not None:
            rows, passed = self._rest.rows, self._rest.passed
        else:
            # Summaries start with the newest records.
            rows, passed = (len(self._rows), scan.passed) if self._is_backwards else (0, 0)
        new = self._tail_passed
        return Listed(rows, len(self._tail_rows), self._rest is None, passed + new, scan.total + new, list(self._ends), self._rest)

    def _rest_of(self, logs: Logs, scan: Scan) -> Rest:
        if not self._is_backwards and scan.passed < scan.total:
            return Rest(logs, {part.partition: part.offsets for part in scan.partitions}, self.filter)
        unread = {part.partition: part.offsets[: len(part.offsets) - part.passed] for part in scan.partitions}
        return Rest(logs, unread, self.filter, len(self._rows), scan.passed, scan.size_bytes)

    def _add(self, record: ListedRecord) -> None:
        self._rows.append(record)

    def _is_full(self) -> bool:
        return len(self._rows) + len(self._tail_rows) >= ROWS_MAX or self._rows.size_bytes + self._tail_rows.size_bytes >= SPOOL_BYTES_MAX

    def _wants_more(self) -> bool:
        return len(self._rows) < self._wanted_rows and self._rows.size_bytes < self._wanted_bytes

    def _is_busy(self) -> bool:
        return self._has_more and self._wants_more() and not self._error and not self._is_full()

    def _advance(self, scan: Scan) -> None:
        began = time.monotonic()
        for record in scan:
            if record is not None:
                self._add(record)
            if not self._wants_more() or self._rows.size_bytes >= SPOOL_BYTES_MAX or time.monotonic() - began >= REPORT_INTERVAL_S:
                self._has_more = scan.passed < scan.total
                break
        else:
            self._has_more = False
        self._elapsed_s += time.monotonic() - began

    def _catch_up(self, logs: Logs) -> None:
        try:
            ranges = logs.ranges(self._query.partition)
        except TimedOut as error:
            self._unfollowed = dict.fromkeys(self._ends, str(error.__cause__))
            return
        news = {}
        for partition, offsets in ranges.items():
            if offsets is not None:
                end = self._ends.get(partition, offsets.start)
                news[partition] = range(offsets.stop if end is None else end, offsets.stop)
                self._ends[partition] = offsets.stop
        scan = Scan(logs, news, self._counting, backwards=True)
        found: list[ListedRecord] = []
        size_bytes, deadline = 0, 0.0
        for record in scan:
            # Start the timer only after the first fetches have returned. Otherwise, on a high-latency cluster, those fetches would use up
            # the time limit and only one record would be shown.
            deadline = deadline or time.monotonic() + TAIL_WORK_MAX_S
            if record is not None:
                found.append(record)
                size_bytes += record.size_bytes
            is_late = time.monotonic() > deadline and scan.total > TAIL_ROWS_MAX
            if is_late or len(found) >= TAIL_ROWS_MAX or size_bytes > TAIL_ROWS_MAX * BYTES_PER_WANTED_ROW:
                break
        for record in reversed(found):
            self._tail_rows.append(record)
        passed = max(len(found), scan.passed - sum(part.deleted for part in scan.partitions))
        self._tail_passed += passed
        self._left_out += scan.total - passed
        self._unfollowed = {partition: NO_LEADER for partition in ranges if partition not in news} | scan.problems

    def _set_wait_reason(self, reason: str) -> None:
        if reason != self._waiting_for:
            self._waiting_for = reason
            self._report()

    def _report(self) -> None:
        with self._report_lock:
            status = self._with_summaries(self._status())
            if status != self._reported and not self._closed.is_set():
                self._reported = status
                self._on_status(status)

    def _with_summaries(self, status: Status) -> Status:
        summarizer = self._summarizer
        status = replace(status, summaries=summarizer.summaries, coverage=summarizer.coverage)
        if self._query.sort is None:
            return status
        rows = summarizer.sorted_rows
        is_busy = rows.coverage.is_busy and not status.error
        latest = status.latest._replace(removed=())
        return replace(status, sorted_rows=rows, rows=len(rows.numbers), tail_rows=0, is_busy=is_busy, has_more=False, latest=latest)

    def _status(self) -> Status:
        scan = self._scan
        parts = scan.partitions if scan else []
        return Status(
            is_busy=self._is_busy(),
            has_more=self._has_more and not self._error,
            is_full=self._is_full(),
            rows=len(self._rows),
            tail_rows=len(self._tail_rows),
            passed=(scan.passed if scan else 0) + self._tail_passed,
            total=(scan.total if scan else 0) + self._tail_passed + self._left_out,
            left_out=self._left_out,
            undecodable=self._cautious.undecodable if self._cautious else 0,
            compacted=sum(part.compacted for part in parts),
            deleted=sum(part.deleted for part in parts),
            end_offsets=sum(filter(None, list(self._ends.values()))),
            size_bytes=scan.size_bytes if scan else 0,
            elapsed_ms=self._elapsed_s * 1000,
            waiting_for=self._waiting_for,
            problems=tuple(sorted((self._unlisted | self._unfollowed | (scan.problems if scan else {})).items())),
            error=self._error,
        )
