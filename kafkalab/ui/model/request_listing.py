"""The rows of a list of requests: those of the capture that match a filter, kept up to date without testing a row twice."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.engine.capture.history import ORDER, HistoryChange, RequestHistory, merged, rows_at
from kafkalab.engine.capture.query import RequestFilter, parse_filter
from kafkalab.engine.capture.row import Row
from kafkalab.ui.model.client_entries import ClientEntry
from kafkalab.ui.model.programs import is_default_id

ROWS_PER_STEP: Final = 4_000
DECODED_ROWS_PER_STEP: Final = 50
_ARRIVAL: Final = attrgetter("arrived_ms")

Progress = Callable[[int, int], object]
"""Called between two steps with the rows done and their total. It may wait, or raise to cancel."""


class ClientScope(NamedTuple):
    """The requests of one program."""

    client_id: str
    connections: frozenset[tuple[int, int]] | None = None
    """By node and id; None for all that have the client id."""

    @classmethod
    def of(cls, entry: ClientEntry | None) -> ClientScope:
        """A library's default id does not tell programs apart, so their connections do."""
        if entry is None:
            return cls("", frozenset())
        if entry.key.client_id and not is_default_id(entry.key.client_id):
            return cls(entry.key.client_id)
        return cls(entry.key.client_id, frozenset((one.key.node_id, one.key.connection_id) for one in entry.all_connections))

    def has(self, row: Row) -> bool:
        """Whether a row is the program's."""
        connection = row.origin.connection
        return connection.client_id == self.client_id and (
            self.connections is None or (connection.node_id, connection.id) in self.connections
        )


class RequestListing:
    """Follows one history. After an error or a cancel it cannot be used again."""

    def __init__(self, where: str, scope: ClientScope | None = None) -> None:
        self.where = where
        self.scope = scope
        self._filter: RequestFilter | None = None
        self._finished: list[Row] = []

    def advance(self, history: RequestHistory, change: HistoryChange, progress: Progress) -> list[Row]:
        """The matching rows by arrival, as a new list. Call it after each update of the history.

        :raises InvalidRequestFilter: for a mistake in the filter.
        """
        new = change.finished
        if self._filter is None:
            # Not in the constructor: the name of a field is looked up in the schemas, which takes seconds at first.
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

    def at(self, rows: list[Row], everything: list[Row], at_ms: float) -> list[Row]:
        """What :meth:`advance` has returned, at an earlier moment. Rows that were waiting then are tested without their answers.

        :param everything: all rows at that moment.
        """
        assert self._filter is not None, "the listing has advanced"
        if not self._filter.tests:
            return everything
        waiting = self._filter.select([row for row in everything if not row.is_finished])
        return merged([row for row in rows_at(rows, at_ms) if row.is_finished], waiting)


def place_of(row: Row, rows: Sequence[Row]) -> int:
    """The index of a row, or of its later state, in rows by arrival; -1 if it is not there."""
    places = range(bisect_left(rows, row.arrived_ms, key=_ARRIVAL), bisect_right(rows, row.arrived_ms, key=_ARRIVAL))
    return next((place for place in places if rows[place].id == row.id), -1)


def latest(row: Row, rows: Sequence[Row]) -> Row:
    """The present state of a row that was still waiting."""
    return row if row.is_finished or (place := place_of(row, rows)) < 0 else rows[place]


def including(rows: list[Row], kept: Sequence[Row]) -> list[Row]:
    """Rows by arrival, together with some that the user is reading, even if those were dropped or no longer match."""
    missing = {row.id: row for row in kept if place_of(row, rows) < 0}
    if missing:
        rows = list(rows)
        for row in missing.values():
            rows.insert(bisect_right(rows, ORDER(row), key=ORDER), row)
    return rows
