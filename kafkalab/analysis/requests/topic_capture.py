"""Extracts one topic's writes, reads and offset commits from the captured requests. Requests are decoded only on demand."""

from bisect import bisect_right
from collections import Counter, deque
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from math import inf
from operator import attrgetter
from typing import Final

from kafkalab.analysis.log_cells import CELLS_MAX, KEY_BYTES_MAX, VALUE_BYTES_MAX
from kafkalab.analysis.requests.commits import COMMIT_APIS, TransactionEnd, commits_in, ends_in, settled
from kafkalab.analysis.requests.history import RequestHistory, merged
from kafkalab.analysis.requests.partitions import partitions_in, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.transfers import Commit, Content, Read, Transfers, Write
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.record.batch import Record
from kafkalab.engine.telemetry.ring import TROUBLE_KIND, Cursor, RingUpdate

ROWS_KEPT: Final = 1_000
"""The number of requests of each kind (produce, fetch and commit) to keep while watching a live cluster."""
_KINDS: Final = frozenset({TROUBLE_KIND, ApiKey.END_TXN, *COMMIT_APIS, *apis_with(ApiRole.WRITE, ApiRole.READ)})


def raw_content(record: Record) -> Content:
    return Content(record.key and record.key[:KEY_BYTES_MAX], record.value and record.value[:VALUE_BYTES_MAX])


class _Requests[T: (Write, Read, Commit, TransactionEnd)]:
    """The captured requests of one kind, with a cache of the data decoded from them."""

    def __init__(self, topic: str, decode: Callable[[Row, str], Iterator[T]]) -> None:
        self.rows: list[Row] = []
        self._topic = topic
        self._decode: Callable[[Row, str], Iterator[T]] = decode
        self._decoded: dict[Row, tuple[T, ...]] = {}

    @property
    def decoded_rows(self) -> list[Row]:
        """The requests that were decoded last, oldest first."""
        return list(self._decoded)

    def newest(self, count: int, until_ms: float, pause: Callable[[], None]) -> tuple[T, ...]:
        end = bisect_right(self.rows, until_ms, key=attrgetter("at_ms"))
        return self.decode(self.rows[max(end - count, 0) : end], pause)

    def decode(self, rows: list[Row], pause: Callable[[], None]) -> tuple[T, ...]:
        for row in rows:
            if row not in self._decoded:
                self._decoded[row] = tuple(self._decode(row, self._topic))
                pause()
        self._decoded = {row: self._decoded[row] for row in rows}
        return tuple(sorted((transfer for row in rows for transfer in self._decoded[row]), key=attrgetter("at_ms")))


class TopicCapture:
    """Collects the captured requests for one topic.

    :param keeps_all: keep all requests instead of only the newest, so that callers can look up requests from any point in time.
    :param content_of: extracts what is kept of each produced record.
    """

    def __init__(self, topic: str, *, keeps_all: bool = False, content_of: Callable[[Record], Content] = raw_content) -> None:
        self.topic = topic
        self.content_of = content_of
        self.keeps_all = keeps_all
        self._history = RequestHistory(keeps_rows=False)
        self._writes = _Requests(topic, partial(_writes_in, content_of=content_of))
        self._reads = _Requests(topic, _reads_in)
        self._commits = _Requests(topic, commits_in)
        self._ends = _Requests(topic, lambda row, _: ends_in(row))

    @property
    def cursor(self) -> Cursor:
        return self._history.cursor

    def update(self, update: RingUpdate) -> None:
        """Apply an update from the capture buffer. The update must have been read from the position given by :attr:`cursor`."""
        chunks = []
        taken: Counter[int] = Counter()
        for sequence, queue, chunk in reversed(update.finished):
            if chunk.kind in _KINDS and (self.keeps_all or taken[queue] < ROWS_KEPT):
                taken[queue] += chunk.row_count
                chunks.append((sequence, queue, chunk))
        finished = self._history.update(update._replace(finished=chunks[::-1])).finished
        added = [row for row in finished if self.topic in row.topics and row.connection.peer_node_id < 0]
        self._add(self._writes.rows, [row for row in added if row.role is ApiRole.WRITE])
        self._add(self._reads.rows, [row for row in added if row.role is ApiRole.READ])
        self._add(self._commits.rows, [row for row in added if row.api_key in COMMIT_APIS])
        # An EndTxn request names no topic, and another broker may report it before the commit that it decides.
        ends = merged(self._ends.rows, [row for row in finished if row.api_key == ApiKey.END_TXN])
        if self.keeps_all:
            ends[:] = self._history.kept(ends)
        elif len(ends) > ROWS_KEPT:
            ends[:-ROWS_KEPT] = _ends_for(self._commits.rows, ends[:-ROWS_KEPT])[-ROWS_KEPT:]

    def _add(self, rows: list[Row], added: list[Row]) -> None:
        merged(rows, added)
        rows[:] = self._history.kept(rows) if self.keeps_all else rows[-ROWS_KEPT:]

    def transfers(self, count: int, until_ms: float = inf, pause: Callable[[], None] = lambda: None) -> Transfers:
        """Decode the last ``count`` requests of each kind (produce, fetch and commit), ignoring any that arrived after ``until_ms``. Call
        ``pause`` between requests.
        """
        waiting = [row for row in self._history.unfinished if row.role is ApiRole.WRITE and self.topic in row.topics]
        pending = tuple(write for row in waiting[:count] if row.at_ms <= until_ms for write in _writes_in(row, self.topic, self.content_of))
        commits = self._commits.newest(count, until_ms, pause)
        ends = [row for row in _ends_for(self._commits.decoded_rows, self._ends.rows) if row.at_ms <= until_ms]
        return Transfers(
            tuple(sorted(self._writes.newest(count, until_ms, pause) + pending, key=attrgetter("at_ms"))),
            tuple(read for read in self._reads.newest(count, until_ms, pause) if read.offsets),
            tuple(commit for commit in settled(commits, self._ends.decode(ends, pause)) if commit.is_effective),
        )


def transfers_in(rows: Sequence[Row], topic: str) -> Transfers:
    """Decode all of a topic's transfers, including empty fetches and commits without effect, but not the contents of the records."""
    own = [row for row in rows if row.api_key in _KINDS and topic in row.topics]
    by_time = attrgetter("at_ms")
    writes = (write for row in own if row.role is ApiRole.WRITE for write in _writes_in(row, topic, None))
    reads = (read for row in own if row.role is ApiRole.READ for read in _reads_in(row, topic))
    commits = (commit for row in own if row.api_key in COMMIT_APIS for commit in commits_in(row, topic))
    ends = (end for row in _ends_for(own, rows) for end in ends_in(row))
    return Transfers(
        tuple(sorted(writes, key=by_time)),
        tuple(sorted(reads, key=by_time)),
        settled(sorted(commits, key=by_time), sorted(ends, key=by_time)),
    )


def _ends_for(commits: Sequence[Row], rows: Sequence[Row]) -> list[Row]:
    """Return the EndTxn requests that may decide the transactional commits among ``commits``."""
    first_ms = {row.transactional_id: row.at_ms for row in reversed(commits) if row.api_key == ApiKey.TXN_OFFSET_COMMIT}
    if not first_ms:
        return []
    return [row for row in rows if row.api_key == ApiKey.END_TXN and row.at_ms >= first_ms.get(row.transactional_id, inf)]


def _writes_in(row: Row, topic: str, content_of: Callable[[Record], Content] | None) -> Iterator[Write]:
    request, timing = row.decoded_request, row.timing
    ended_ms = row.at_ms + row.latency_ms
    appended_ms = row.at_ms + timing.behind_ms + timing.throttled_ms + timing.handling_ms
    for facts in partitions_in(row, request, row.decoded_response):
        if facts.topic != topic or not facts.batches:
            continue
        header, contents = facts.batches[0].header, {}
        if content_of is not None:
            contents = {position: content_of(record) for position, record in deque(enumerate(facts.records()), CELLS_MAX)}
        yield Write(
            at_ms=row.at_ms,
            application=row.application,
            node_id=row.node_id,
            partition=facts.partition,
            offsets=range(facts.offset, facts.offset + facts.record_count) if facts.offset >= 0 else range(0),
            record_count=facts.record_count,
            checksum=header.crc,
            contents=contents,
            producer_id=header.producer_id,
            is_pending=not row.is_finished,
            acks=request.acks,
            # A fault rule may have delayed the request either before or after the append, so the time of the append is unknown.
            appended_ms=None if timing.rule_ms else appended_ms,
            completed_ms=None if timing.rule_ms else ended_ms,
            acknowledged_ms=ended_ms if row.is_delivered and not facts.error_code else None,
            error=Errors.name_of(facts.error_code) if facts.error_code else "",
            request=row.id,
        )


def _reads_in(row: Row, topic: str) -> Iterator[Read]:
    # A fetch that is still waiting has returned nothing, but its offset already confirms the previous fetch.
    for facts in partitions_of(row):
        if facts.topic != topic:
            continue
        batches = [batch.header for batch in facts.batches if row.is_delivered]
        headers = [header for header in batches if not header.is_control]
        fetched = range(max(facts.asked_offset, headers[0].base_offset), headers[-1].next_offset) if headers else range(0)
        for offsets in facts.acquired if headers and facts.acquired is not None else [fetched]:
            yield Read(
                at_ms=row.at_ms + row.latency_ms,
                application=row.application,
                client_id=row.client_id,
                node_id=row.node_id,
                connection_id=row.connection.id,
                partition=facts.partition,
                offsets=offsets,
                checksums=tuple((range(header.base_offset, header.next_offset), header.crc) for header in headers),
                asked_offset=facts.asked_offset,
                markers=tuple(header.base_offset for header in batches if header.is_control),
                is_cut=facts.is_cut and row.is_delivered,
                is_by_follower=row.connection.peer_node_id >= 0,
                request=row.id,
            )
