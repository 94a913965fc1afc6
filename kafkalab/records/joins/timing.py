"""Measures how far apart the records of one key are in the two inputs of a windowed join."""

from bisect import bisect_left
from collections.abc import Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.joins.results import KeyPosition, KeyTiming
from kafkalab.common.texts import translatable
from kafkalab.records.formats.streams_layouts import TIMES
from kafkalab.records.streams.wording import exact_span

NEIGHBORS_MAX: Final = 10
"""How many times are kept before and after each record of the widest pair."""
_HOUR_MS: Final = 3_600_000
_time_ms: Final = attrgetter("timestamp_ms")


class Pair(NamedTuple):
    left: KeyPosition
    right: KeyPosition

    @property
    def distance_ms(self) -> int:
        return abs(self.right.timestamp_ms - self.left.timestamp_ms)


def time_records(left: Sequence[KeyPosition], right: Sequence[KeyPosition], window_ms: int | None) -> tuple[Pair, KeyTiming] | None:
    """Pair each record with the nearest one of the other side, and return the widest pair.

    Return None if one side has no record with a valid timestamp.
    """
    left = _by_time(left)
    right = _by_time(right)
    if not left or not right:
        return None
    pairs = [Pair(record, _nearest(right, record)) for record in left]
    pairs += [Pair(_nearest(left, record), record) for record in right]
    widest = max(pairs, key=lambda pair: pair.distance_ms)
    timing = KeyTiming(
        gap_ms=widest.right.timestamp_ms - widest.left.timestamp_ms,
        records=len(pairs),
        outside=None if window_ms is None else sum(pair.distance_ms > window_ms for pair in pairs),
        left_times_ms=_times_around(left, widest.left),
        right_times_ms=_times_around(right, widest.right),
    )
    return widest, timing


def gap_words(gap_ms: int) -> str:
    """Format the size of a gap. Below an hour it is exact, because one millisecond decides whether a record is within a window."""
    size_ms = abs(gap_ms)
    if size_ms >= _HOUR_MS:
        return exact_span(round(size_ms, -3))
    if size_ms > 1_000 and size_ms % 1_000:
        return translatable("{number:,.3f} s").format(number=size_ms / 1_000)
    return exact_span(size_ms)


def _by_time(records: Sequence[KeyPosition]) -> list[KeyPosition]:
    return sorted((record for record in records if record.timestamp_ms in TIMES), key=_time_ms)


def _nearest(records: Sequence[KeyPosition], other: KeyPosition) -> KeyPosition:
    place = bisect_left(records, other.timestamp_ms, key=_time_ms)
    return min(records[max(place - 1, 0) : place + 1], key=lambda record: abs(record.timestamp_ms - other.timestamp_ms))


def _times_around(records: Sequence[KeyPosition], center: KeyPosition) -> tuple[int, ...]:
    place = bisect_left(records, center.timestamp_ms, key=_time_ms)
    return tuple(record.timestamp_ms for record in records[max(place - NEIGHBORS_MAX, 0) : place + NEIGHBORS_MAX + 1])
