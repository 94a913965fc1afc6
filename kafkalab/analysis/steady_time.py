"""Converts between wall-clock times and *steady* times, whose differences are durations in which the cluster ran.

A steady time equals the wall-clock time until that clock first jumps, because the computer has slept or the clock was set. From then on,
the two differ by the sum of the jumps. That sum is a whole number of milliseconds, so converting a time there and back does not change it.
"""

import math
from bisect import bisect_right
from operator import attrgetter
from typing import Final, NamedTuple

JUMP_MS_MIN: Final = 250.0
"""A smaller change of the wall clock is drift, or an error of measurement."""
EARLY_MS_MAX: Final = 1_000.0
"""How much later than the current round a timestamp can be, because it was taken while the round's inputs were read."""
PERIODS_MAX: Final = 1_000


class _Period(NamedTuple):
    """The time from one jump to the next. The jump happened between the steady times ``earliest_ms`` and ``noticed_ms``."""

    earliest_ms: float
    noticed_ms: float
    lead_ms: int
    """How far the wall clock is ahead."""


class SteadyTime:
    """The jumps of the wall clock that were noticed so far."""

    def __init__(self) -> None:
        self.now_ms = 0.0
        self._periods = [_Period(-math.inf, -math.inf, 0)]
        self._offset_ms: float | None = None

    @property
    def has_jumped(self) -> bool:
        """If not, conversions change nothing."""
        return len(self._periods) > 1

    def advance(self, wall_ms: float, offset_ms: float) -> float:
        """Set the current time, and return by how much the wall clock has jumped since the last call.

        :param offset_ms: the wall clock's time minus that of the running clock.
        """
        jump_ms = 0.0 if self._offset_ms is None else offset_ms - self._offset_ms
        self._offset_ms = offset_ms
        lead_ms = self._periods[-1].lead_ms
        if abs(jump_ms) < JUMP_MS_MIN:
            self.now_ms = max(self.now_ms, wall_ms - lead_ms)
            return 0.0
        lead_ms += round(jump_ms)
        earliest_ms = self.now_ms
        self.now_ms = max(earliest_ms, wall_ms - lead_ms)
        self._periods.append(_Period(earliest_ms, self.now_ms, lead_ms))
        if len(self._periods) > PERIODS_MAX:
            del self._periods[1]
        return jump_ms

    def from_wall(self, wall_ms: float) -> float:
        """Return the steady time of a timestamp.

        A time during sleep becomes the moment of falling asleep. If the clock has shown a time twice, the later moment is meant.
        """
        nearest_ms = wall_ms - self._periods[-1].lead_ms
        end_ms = self.now_ms
        for period in reversed(self._periods):
            steady_ms = wall_ms - period.lead_ms
            if steady_ms < period.earliest_ms:
                nearest_ms = period.earliest_ms
            elif steady_ms <= end_ms + EARLY_MS_MAX:
                return steady_ms
            end_ms = period.noticed_ms
        return nearest_ms

    def to_wall(self, steady_ms: float) -> float:
        """Return what the wall clock showed at a steady time."""
        # The round before a jump still belongs to the earlier period.
        place = bisect_right(self._periods, math.nextafter(steady_ms, -math.inf), key=attrgetter("earliest_ms"))
        return steady_ms + self._periods[place - 1].lead_ms
