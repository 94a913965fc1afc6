"""Folds each connection's consecutive empty fetches into one row with a count, for display."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from kafkalab.analysis.requests.history import merged
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.protocol.apis import ApiKey


class FoldedRows(NamedTuple):
    rows: list[Row]
    counts: Mapping[Row, int]
    """How many requests a row stands for, including itself. It has only the rows that stand for several."""


class FetchFolding:
    """Keeps the first row of each series of empty fetches. Idle requests of other APIs, such as heartbeats, do not end a series."""

    def __init__(self) -> None:
        self._rows: list[Row] = []
        self._counts: dict[Row, int] = {}
        self._firsts: dict[tuple[int, float, int], Row] = {}  # the start of each connection's current series

    def add(self, finished: Iterable[Row]) -> None:
        """Add newly completed rows, which must be in arrival order."""
        merged(self._rows, [row for row in finished if not self._fold(row)])

    def result(self, unfinished: list[Row]) -> FoldedRows:
        """Return a copy of the folded rows, together with the requests in progress."""
        return FoldedRows(merged(list(self._rows), unfinished), dict(self._counts))

    def _fold(self, row: Row) -> bool:
        """Count a row in its connection's series. Return False if it needs a line of its own."""
        if not (row.is_idle and row.is_delivered):
            if self._firsts:
                self._firsts.pop(row.id[:3], None)
            return False
        if row.api_key != ApiKey.FETCH:
            return False
        connection = row.id[:3]
        first = self._firsts.get(connection)
        # librdkafka lists the topics in a different order each time.
        if first is None or first.request_size != row.request_size or set(first.topics) != set(row.topics):
            self._firsts[connection] = row
            return False
        self._counts[first] = self._counts.get(first, 1) + 1
        return True
