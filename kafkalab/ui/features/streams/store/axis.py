"""An event-time axis that cuts out long empty stretches, so that one record with a wrong date does not hide the rest. Does not use Qt."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

UNIT_WIDTH_MIN: Final = 120
GAP_WIDTH: Final = 130
EMPTY_UNITS_MAX: Final = 3
_SECONDS: Final = (1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200)
_DAY_MS: Final = 86_400_000


@dataclass(slots=True)
class Stretch:
    start_ms: int
    end_ms: int
    left: float = 0.0


class TimeAxis:
    """Fills ``width``, or more if a unit would be too narrow.

    :param spans: the start and end of everything that is drawn. There must be at least one.
    :param unit_ms: the time between two ticks.
    """

    def __init__(self, spans: Iterable[tuple[int, int]], unit_ms: int, width: float) -> None:
        self._unit_ms = unit_ms
        self.stretches: list[Stretch] = []
        for first_ms, last_ms in sorted(spans):
            start_ms = first_ms - first_ms % unit_ms
            end_ms = max(last_ms + -last_ms % unit_ms, start_ms + unit_ms)
            if self.stretches and start_ms - self.stretches[-1].end_ms <= EMPTY_UNITS_MAX * unit_ms:
                self.stretches[-1].end_ms = max(self.stretches[-1].end_ms, end_ms)
            else:
                self.stretches.append(Stretch(start_ms, end_ms))
        total_ms = sum(stretch.end_ms - stretch.start_ms for stretch in self.stretches)
        room = width - GAP_WIDTH * (len(self.stretches) - 1)
        self._scale = max(room / total_ms, UNIT_WIDTH_MIN / unit_ms)
        left = 0.0
        for stretch in self.stretches:
            stretch.left = left
            left += (stretch.end_ms - stretch.start_ms) * self._scale + GAP_WIDTH
        self.width = left - GAP_WIDTH

    def x(self, time_ms: int) -> float:
        index = bisect_right(self.stretches, time_ms, key=lambda stretch: stretch.start_ms)
        stretch = self.stretches[max(index - 1, 0)]
        return stretch.left + (time_ms - stretch.start_ms) * self._scale

    def ticks(self, left: float, right: float) -> Iterator[int]:
        """Yield the times of the ticks between two positions."""
        for stretch in self.stretches:
            skipped = max(0, int((left - stretch.left) / self._scale / self._unit_ms))
            for time_ms in range(stretch.start_ms + skipped * self._unit_ms, stretch.end_ms + 1, self._unit_ms):
                if self.x(time_ms) > right:
                    return
                if self.x(time_ms) >= left:
                    yield time_ms


def round_unit_ms(least_ms: float) -> int:
    """Return a round duration of at least this length."""
    for seconds in _SECONDS:
        if seconds * 1_000 >= least_ms:
            return seconds * 1_000
    return (int(least_ms // _DAY_MS) + 1) * _DAY_MS
