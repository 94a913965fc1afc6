"""Maintains the list of captured requests that match a filter. The list is updated incrementally, so that no request is tested twice."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.requests.folding import FetchFolding, FoldedRows
from kafkalab.analysis.requests.history import ORDER, HistoryChange, RequestHistory, merged, rows_at
from kafkalab.analysis.requests.query import RequestFilter, parse_filter
from kafkalab.analysis.requests.row import Row

ROWS_PER_STEP: Final = 4_000
DECODED_ROWS_PER_STEP: Final = 50
_ARRIVAL: Final = attrgetter("arrived_ms")

Progress = Callable[[int, int], object]
"""A progress callback, called between steps with the number of processed rows and the total. It may block, or raise an exception
to cancel.
"""


class ApplicationScope(NamedTuple):
    """Selects the requests of one application or, if the application is unknown, the requests that name a group."""

    name: str
    group: str = ""
    other_instances: frozenset[str] = frozenset()
    """For a service, the instances of its program's other services."""

    def has(self, row: Row) -> bool:
        """Whether this request is selected."""
        return self.group in row.groups if self.group else row.application == self.name and row.instance not in self.other_instances


class RequestListing:
    """A filtered view of a request history. The instance cannot be used again after an update fails or is cancelled."""

    def __init__(self, where: str, scope: ApplicationScope | None = None) -> None:
        self.where = where
        self.scope = scope
        self._filter: RequestFilter | None = None
        self._finished: list[Row] = []
        self._folding: FetchFolding | None = None

    def advance(self, history: RequestHistory, change: HistoryChange, progress: Progress) -> list[Row]:
        """Return a new list of the matching rows in arrival order. Call this after each update of the history.

        :raises InvalidRequestFilter: if the filter is invalid.
        """
        new = change.finished
        if self._filter is None:
            # Parse the filter here rather than in the constructor, because the first field lookup in the protocol schemas takes seconds.
            parsed, new = parse_filter(self.where), history.rows
            self._filter = RequestFilter([*([] if self.scope is None else [self.scope.has]), *parsed.tests], parsed.decodes)
        if not self._filter.tests:
            return history.all_rows()
        if change.has_dropped:
            self._finished = history.kept(self._finished)
        step, found = DECODED_ROWS_PER_STEP if self._filter.decodes else ROWS_PER_STEP, []
        for at in range(0, len(new), step):
            progress(at, len(new))
            found += self._filter.select(new[at : at + step])
        self._finished = merged(self._finished, found) if self._finished else found
        return merged(list(self._finished), self._filter.select(history.unfinished))

    def fold(self, history: RequestHistory, change: HistoryChange, progress: Progress) -> FoldedRows | None:
        """Return the rows with their empty fetches folded, or None if the user has set a filter. Call this after each :meth:`advance`."""
        assert self._filter is not None, "the listing has advanced"
        if self.where.strip():
            return None
        new = change.finished
        if self._folding is None or change.has_dropped:
            self._folding = FetchFolding()
            new = history.rows
        for at in range(0, len(new), ROWS_PER_STEP):
            progress(at, len(new))
            self._folding.add(self._filter.select(new[at : at + ROWS_PER_STEP]))
        return self._folding.result(self._filter.select(history.unfinished))

    def at(self, rows: list[Row], everything: list[Row], at_ms: float) -> list[Row]:
        """Rewind a request list returned by :meth:`advance` to an earlier time. Requests that were still pending at that time are filtered
        as if they had no response.

        :param everything: all captured requests at that time.
        """
        assert self._filter is not None, "the listing has advanced"
        if not self._filter.tests:
            return everything
        waiting = self._filter.select([row for row in everything if not row.is_finished])
        return merged([row for row in rows_at(rows, at_ms) if row.is_finished], waiting)


def place_of(row: Row, rows: Sequence[Row]) -> int:
    """Return a captured request's index in a list sorted by arrival time, even if the request has since been updated. Returns -1 if it is
    not found.
    """
    places = range(bisect_left(rows, row.arrived_ms, key=_ARRIVAL), bisect_right(rows, row.arrived_ms, key=_ARRIVAL))
    return next((place for place in places if rows[place].id == row.id), -1)


def latest(row: Row, rows: Sequence[Row]) -> Row:
    """Return the current version of a captured request. A pending request may have received its response in the meantime."""
    return row if row.is_finished or (place := place_of(row, rows)) < 0 else rows[place]


def including(rows: list[Row], kept: Sequence[Row]) -> list[Row]:
    """Merge the requests that the user is viewing (``kept``) into ``rows``, in arrival order. These requests are included even if they have
    been evicted from the capture or no longer match the filter.
    """
    missing = {row.id: row for row in kept if place_of(row, rows) < 0}
    if missing:
        rows = list(rows)
        for row in missing.values():
            rows.insert(bisect_right(rows, ORDER(row), key=ORDER), row)
    return rows
