"""Counts numbers or times in ranges with round limits, exactly and in bounded memory."""

from collections import Counter
from collections.abc import Collection, Sequence
from decimal import MAX_PREC, ROUND_FLOOR, Context, Decimal
from typing import Any, Final

from kafkalab.records.search.comparing import timestamp_in
from kafkalab.records.table.columns import PARTITION, TIME, words_of
from kafkalab.records.table.results import Bar, Histogram
from kafkalab.records.table.values import amount_in

BINS_MAX: Final = 4096
NUMBER_BARS_MAX: Final = 14
TIME_BARS_MAX: Final = 24
PARTITION_BARS_MAX: Final = 32

_PLACES: Final = 9
"""Numbers are binned as integers, in units of this many decimal places."""
_ONE: Final = 10**_PLACES
_DIGITS_MAX: Final = 40
_NUMBER_MAX: Final = 10**_DIGITS_MAX
_EXACT: Final = Context(prec=MAX_PREC)
_NUMBER_WIDTHS: Final = [step * 10**power for power in range(_PLACES + _DIGITS_MAX + 2) for step in (1, 2, 5)]
_TIME_WIDTHS_MS: Final = [
    *(1, 2, 5, 10, 20, 50, 100, 200, 500),
    *(1000 * seconds for seconds in (1, 2, 5, 10, 15, 30)),
    *(60_000 * minutes for minutes in (1, 2, 5, 10, 15, 30)),
    *(3_600_000 * hours for hours in (1, 2, 3, 6, 12)),
    *(86_400_000 * days for days in (1, 2, 5, 10, 30, 60, 180)),
    *(86_400_000 * 360 * 2**power for power in range(32)),
]
_TIME_WORDS: Final = frozenset({"at", "date", "epoch", "time", "timestamp", "ts", "created", "updated", "modified", "expires"})
_YEARS_2000_TO_2100_NS: Final = range(946_684_800 * 10**9, 4_102_444_800 * 10**9)


def is_time(path: str, data: Any) -> bool:
    """Whether a value is a date or a time. A number is one only if its field's name says so, because it could also be an ID."""
    if path == TIME:
        return True
    if (moment_ns := timestamp_in(data)) is None:
        return False
    return amount_in(data) is None or (moment_ns in _YEARS_2000_TO_2100_NS and not _TIME_WORDS.isdisjoint(words_of(path)))


class Bins:
    """The values of one column in narrow ranges, which are merged when there are too many."""

    def __init__(self, path: str, *, is_time: bool) -> None:
        self._path = path
        self._is_time = is_time
        self._widths = _TIME_WIDTHS_MS if is_time else _NUMBER_WIDTHS
        self._width = 1
        self._counts: Counter[int] = Counter()
        self._extremes: list[int | Decimal] = []
        self._is_whole = True

    def add(self, values: Sequence[Any]) -> bool:
        """Count the values, or return False if one of them does not fit into a histogram."""
        amounts = self._amounts(values)
        if amounts is None:
            return False
        self._extend(amounts)
        self._counts.update(self._bins_of(amounts))
        while len(self._counts) > BINS_MAX:
            wider = next(width for width in self._widths if width > self._width and width % self._width == 0)
            self._counts = self._merged(wider)
            self._width = wider
        return True

    def include(self, numbers: Collection[int]) -> None:
        """Make the histogram reach these numbers, even if no record has them."""
        self._extend(list(numbers))

    def histogram(self) -> Histogram | None:
        if not self._counts:
            return None
        bars_max = TIME_BARS_MAX if self._is_time else PARTITION_BARS_MAX if self._path == PARTITION else NUMBER_BARS_MAX
        least = _ONE if self._is_whole and not self._is_time else 1
        low, high = (place * self._width for place in self._bins_of(self._extremes))
        widths = (width for width in self._widths if width >= least and width % self._width == 0)
        width = next(width for width in widths if high // width - low // width < bars_max)
        counts = self._merged(width)
        places = range(low // width, high // width + 1)
        bars = tuple(Bar(self._limit(place * width), self._limit((place + 1) * width), counts[place]) for place in places)
        lowest, highest = self._extremes
        return Histogram(bars, lowest, highest, self._is_time, self._is_whole)

    def _amounts(self, values: Sequence[Any]) -> Sequence[int | Decimal] | None:
        if self._path == TIME:
            return values
        if not self._is_time and set(map(type, values)) == {int}:
            amounts = list(values)
        else:
            amounts = list(map(timestamp_in if self._is_time else amount_in, values))
        if any(amount is None for amount in amounts):
            return None
        if self._is_time:
            return [moment_ns // 10**6 for moment_ns in amounts]
        return amounts if min(amounts) > -_NUMBER_MAX and max(amounts) < _NUMBER_MAX else None

    def _extend(self, amounts: Sequence[int | Decimal]) -> None:
        if amounts:
            candidates = [*self._extremes, min(amounts), max(amounts)]
            self._extremes = [min(candidates), max(candidates)]
            self._is_whole = self._is_whole and set(map(type, amounts)) == {int}

    def _bins_of(self, amounts: Sequence[int | Decimal]) -> list[int]:
        width = self._width
        unit = 1 if self._is_time else _ONE
        return [(amount * unit if isinstance(amount, int) else _units(amount)) // width for amount in amounts]

    def _merged(self, width: int) -> Counter[int]:
        merged: Counter[int] = Counter()
        for place, count in self._counts.items():
            merged[place * self._width // width] += count
        return merged

    def _limit(self, units: int) -> int | Decimal:
        if self._is_time:
            return units
        return units // _ONE if units % _ONE == 0 else Decimal(units).scaleb(-_PLACES, _EXACT).normalize(_EXACT)


def _units(number: Decimal) -> int:
    if number.adjusted() < -_PLACES:
        # Scaling a number with a huge negative exponent would round it to zero, and lose its sign.
        return -1 if number < 0 else 0
    return int(number.scaleb(_PLACES, _EXACT).to_integral_value(ROUND_FLOOR))
