"""Counts the values of one column, in bounded memory."""

import math
from collections import Counter
from collections.abc import Collection, Hashable, Iterator, Sequence
from decimal import Decimal
from hashlib import blake2b
from statistics import median_low
from typing import Any, Final, NamedTuple

from kafkalab.records.exact_json import Number, read_json
from kafkalab.records.search.comparing import text_of
from kafkalab.records.search.projection import MISSING, UNDECODABLE, Absent
from kafkalab.records.table.columns import HEADERS
from kafkalab.records.table.histogram import Bins, is_time
from kafkalab.records.table.results import FieldCounts, Summary, ValueCount

DISTINCT_MAX: Final = 100_000
VALUE_CHARACTERS: Final = 240
_NUMBER_TYPES: Final = frozenset({int, Decimal, Number})


class _Json(NamedTuple):
    """A value that is counted by its JSON text, because it is not hashable, or because Python takes true for 1."""

    text: str


class _Cut(NamedTuple):
    start: str
    digest: bytes


class Tally:
    """Counts exactly until there are more than ``distinct_max`` values. It then drops the rarer half, each time that it is full.

    A value that has never been dropped keeps its exact count. Numbers that are equal count as one value, with the first spelling.
    """

    def __init__(self, path: str, distinct_max: int = DISTINCT_MAX) -> None:
        self.path = path
        self._distinct_max = distinct_max
        self._records = 0
        self._absent: Counter[Absent | None] = Counter()
        self._counts: Counter[Hashable] = Counter()
        self._never_dropped: set[Hashable] | None = None
        """None until values are dropped for the first time."""
        self._distinct_min = 0
        self._bins: Bins | None = None
        self._has_values = False

    def add(self, column: Sequence[Any]) -> None:
        self._records += len(column)
        values = [data for data in column if data is not None and type(data) is not Absent]
        if len(values) < len(column):
            self._absent.update(data for data in column if data is None or type(data) is Absent)
        if not values:
            return
        self._counts.update(self._keys(values))
        self._add_to_bins(values)
        while len(self._counts) > self._distinct_max:
            self._drop_rare()

    def summary(self, values_max: int, expected: Collection[int] = ()) -> Summary:
        """Return the counts so far.

        :param expected: numbers that the histogram must reach, even if no record has them.
        """
        exact = self._never_dropped
        values = tuple(_value_count(key, count, exact is None or key in exact) for key, count in self._counts.most_common(values_max))
        absent = self._absent[MISSING], self._absent[None], self._absent[UNDECODABLE]
        counts = FieldCounts(self.path, self._records, values, max(self._distinct_min, len(self._counts)), *absent, is_exact=exact is None)
        if self._bins is None:
            return Summary(counts)
        self._bins.include(expected)
        return Summary(counts, self._bins.histogram())

    def _keys(self, values: list[Any]) -> Collection[Hashable]:
        types = set(map(type, values))
        if types <= _NUMBER_TYPES or (types == {str} and max(map(len, values)) <= VALUE_CHARACTERS):
            return values
        return [key for data in values for key in dict.fromkeys(map(_key_of, self._elements(data)))]

    def _elements(self, data: Any) -> Iterator[Any]:
        """Yield what a filter would compare: an array's elements, or the names of the headers."""
        if self.path == HEADERS or (isinstance(data, list) and data):
            yield from data
        else:
            yield data

    def _add_to_bins(self, values: list[Any]) -> None:
        if not self._has_values:
            self._has_values = True
            self._bins = Bins(self.path, is_time=is_time(self.path, values[0]))
        if self._bins is not None and not self._bins.add(values):
            self._bins = None

    def _drop_rare(self) -> None:
        self._distinct_min = max(self._distinct_min, len(self._counts))
        rare = median_low(self._counts.values())
        self._counts = Counter({key: count for key, count in self._counts.items() if count > rare})
        self._never_dropped = set(self._counts) if self._never_dropped is None else self._never_dropped.intersection(self._counts)


def _key_of(data: Any) -> Hashable:
    if type(data) in _NUMBER_TYPES:
        return data  # type: ignore[no-any-return]
    if isinstance(data, float) and math.isfinite(data):
        return Number(repr(data))
    text = text_of(data)
    if len(text) > VALUE_CHARACTERS:
        return _Cut(text[:VALUE_CHARACTERS], blake2b(text.encode(errors="surrogatepass"), digest_size=16).digest())
    return text if isinstance(data, str) else _Json(text)


def _value_count(key: Hashable, count: int, is_exact: bool) -> ValueCount:
    if isinstance(key, _Cut):
        return ValueCount(key.start, count, is_exact, is_cut=True)
    return ValueCount(read_json(key.text) if isinstance(key, _Json) else key, count, is_exact)
