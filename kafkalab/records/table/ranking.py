"""Keeps the first records in the order of one column, in bounded memory."""

from collections.abc import Sequence
from itertools import accumulate, takewhile
from operator import itemgetter
from typing import Any, Final

from kafkalab.records.record import ListedRecord
from kafkalab.records.search.comparing import text_of, timestamp_in
from kafkalab.records.search.projection import Absent
from kafkalab.records.table.tally import VALUE_CHARACTERS
from kafkalab.records.table.values import amount_in

RANKED_MAX: Final = 10_000
RANKED_BYTES_MAX: Final = 32 << 20
RANKED_MIN: Final = 20
"""This many records are kept whatever their size, so that the largest ones can be listed."""

_Key = tuple[int, Any]
_NUMBER, _TIME, _TEXT = range(3)


class Ranking:
    """Sorts numbers before times, and times before text. Records without a value come last, and equal ones stay in the order added."""

    def __init__(self, *, is_descending: bool) -> None:
        self._is_descending = is_descending
        self._absent: _Key = (_NUMBER - 1 if is_descending else _TEXT + 1, 0)
        self._entries: list[tuple[_Key, ListedRecord]] = []
        self._size_bytes = 0
        self._trimmed_bytes = 0
        self._first_dropped: _Key | None = None
        """No record at or after this key may be added, because it would follow a gap."""

    def add(self, records: Sequence[ListedRecord], column: Sequence[Any]) -> None:
        entries = list(zip(map(self._key, column), records, strict=True))
        if (limit := self._first_dropped) is not None:
            entries = [entry for entry in entries if (entry[0] > limit if self._is_descending else entry[0] < limit)]
        self._entries += entries
        self._size_bytes += sum(record.size_bytes for _, record in entries)
        if len(self._entries) > 2 * RANKED_MAX or self._size_bytes > self._trimmed_bytes + RANKED_BYTES_MAX:
            self._trim()

    def records(self) -> list[ListedRecord]:
        self._trim()
        return [record for _, record in self._entries]

    def _key(self, data: Any) -> _Key:
        if data is None or type(data) is Absent:
            return self._absent
        if (amount := amount_in(data)) is not None:
            return _NUMBER, amount
        text = text_of(data)[:VALUE_CHARACTERS]
        if text[4:5] == "-" and (moment_ns := timestamp_in(text)) is not None:
            return _TIME, moment_ns
        return _TEXT, text

    def _trim(self) -> None:
        self._entries.sort(key=itemgetter(0), reverse=self._is_descending)
        sizes = list(accumulate(record.size_bytes for _, record in self._entries[:RANKED_MAX]))
        fitting = len(list(takewhile(lambda size_bytes: size_bytes <= RANKED_BYTES_MAX, sizes)))
        kept = min(len(sizes), max(RANKED_MIN, fitting))
        if kept < len(self._entries):
            self._first_dropped = self._entries[kept][0]
            del self._entries[kept:]
        self._size_bytes = self._trimmed_bytes = sizes[kept - 1] if kept else 0
