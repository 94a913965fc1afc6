"""A local, unpacked copy of the cluster's captured requests."""

import uuid
from bisect import bisect_left
from collections.abc import Iterable, Mapping
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.requests.group_evidence import GROUP_APIS, GroupEvidence
from kafkalab.analysis.requests.retries import RetryFinder
from kafkalab.analysis.requests.row import Row, RowOrigin
from kafkalab.engine.capture.packing import CLOSED, unpack
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import Cursor, Delivery, RingUpdate, RowChunk, add_topic_name

_ARRIVAL: Final = attrgetter("arrived_ms")
ORDER: Final = attrgetter("arrived_ms", "number")
_WITHOUT_RESPONSE: Final = frozenset({Delivery.QUEUED, Delivery.WAITING, Delivery.UNANSWERED})
_PRODUCE: Final = int(ApiKey.PRODUCE)


class HistoryChange(NamedTuple):
    """The changes that one update made to the request history."""

    finished: list[Row]  # newly completed requests; each is reported only once
    has_dropped: bool  # rows were evicted from the history


class RequestHistory:
    """Mirrors the cluster's buffer of captured requests. To refresh it, call ``history.update(host.read_requests(history.cursor))``.

    :param keeps_rows: whether to store the requests. Pass False if you only need the changes from each update.
    """

    def __init__(self, *, keeps_rows: bool = True) -> None:
        self.cursor = Cursor()
        self.rows: list[Row] = []
        """The completed requests and connection events, sorted by arrival time. New entries do not always go at the end, because a long
        poll can complete after requests that arrived later.
        """
        self.unfinished: list[Row] = []
        self.dropped = 0
        """The number of entries that the capture buffer has evicted to stay within its size limit."""
        self.size_bytes = 0
        self.capacity_bytes = 0
        self.has_nodes = False
        self._keeps_rows = keeps_rows
        self._floors: Mapping[int, int] = {}
        self._topic_names: dict[uuid.UUID, str] = {}
        self._groups = GroupEvidence()
        self._retries = RetryFinder()

    def all_rows(self) -> list[Row]:
        """Return all captured requests and connection events in arrival order, including requests that are still pending."""
        return merged(list(self.rows), self.unfinished)

    def kept(self, rows: Iterable[Row]) -> list[Row]:
        """Return the given completed requests, except for any that the capture buffer has evicted."""
        floor_of, names = self._floors.get, self._topic_names
        # Also drop the requests that were captured before the buffer was last cleared. They are recognized by their topic name table, which
        # is replaced each time the buffer is cleared.
        return [row for row in rows if (origin := row.origin).sequence > floor_of(origin.queue, 0) and origin.topic_names is names]

    def update(self, update: RingUpdate) -> HistoryChange:
        """Apply an update from the capture buffer. The update contains the changes since :attr:`cursor`."""
        count = len(self.rows)
        if update.cursor.ring_id != self.cursor.ring_id:
            self.rows = []
            self._topic_names = {}
            self._groups = GroupEvidence()
        elif update.floors != self._floors:
            self._floors = update.floors
            self.rows = self.kept(self.rows)
        has_dropped = len(self.rows) < count
        self.cursor, self._floors, self.has_nodes = update.cursor, update.floors, update.has_nodes
        self.dropped, self.size_bytes, self.capacity_bytes = update.dropped, update.size_bytes, update.capacity_bytes
        for topic_id, name in update.topic_names.items():
            add_topic_name(self._topic_names, topic_id, name)
        self.unfinished = self._rows_of([(0, 0, chunk) for chunk in update.waiting()], update.since_ms)
        finished = self.read_finished(update.finished, update.since_ms)
        if self._keeps_rows:
            self._groups.take_matches(update.matches)
            merged(self.rows, finished)
        return HistoryChange(finished, has_dropped)

    def read_finished(self, chunks: Iterable[tuple[int, int, RowChunk]], since_ms: float = 0.0) -> list[Row]:
        """Unpack completed requests in arrival order, without storing them. Pass each chunk only once, or it looks like a retry."""
        finished = self._rows_of(chunks, since_ms)
        for row in finished:
            if row.api_key == _PRODUCE:
                self._retries.read(row)
            elif self._keeps_rows and row.api_key in GROUP_APIS:
                self._groups.take_request(row)
        return finished

    def _rows_of(self, chunks: Iterable[tuple[int, int, RowChunk]], since_ms: float) -> list[Row]:
        rows = []
        groups_of = self._groups.groups_of
        for sequence, queue, chunk in chunks:
            connection, packed_rows = unpack(chunk)
            origin = RowOrigin(connection, chunk.kind, chunk.delivery, chunk.cause, self._topic_names, queue, sequence, groups_of)
            for packed in packed_rows:
                row = Row(origin, packed)
                if chunk.ended_ms and row.api_key == CLOSED:
                    row.arrived_ms = row.ended_ms = chunk.ended_ms
                elif chunk.ended_ms and chunk.delivery in _WITHOUT_RESPONSE:
                    row.ended_ms = chunk.ended_ms
                if row.arrived_ms >= since_ms:
                    rows.append(row)
        return sorted(rows, key=ORDER)


def merged(rows: list[Row], more: list[Row]) -> list[Row]:
    """Merge two sorted lists of rows, re-sorting only the overlapping tail."""
    if more:
        at = bisect_left(rows, more[0].arrived_ms, key=_ARRIVAL)
        rows[at:] = sorted(rows[at:] + more, key=ORDER)
    return rows


def rows_at(rows: Iterable[Row], at_ms: float) -> list[Row]:
    """Return the captured requests as they were at a wall-clock time. Requests that arrived later are omitted, and requests that completed
    later appear as pending.
    """
    return [
        row if row.ended_ms + row.origin.connection.wall_offset_ms <= at_ms else row.while_waiting(at_ms)
        for row in rows
        if row.at_ms <= at_ms
    ]
