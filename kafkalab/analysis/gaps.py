"""The gaps in a series of telemetry frames, as when the computer slept. They count neither toward a history's age nor as playing time."""

from bisect import bisect_right
from operator import attrgetter
from typing import Final, NamedTuple

GAP_MS_MIN: Final = 60_000.0
COUNTED_MS: Final = 1_000.0
"""The start of a gap still counts, so that the frames on its two sides can be told apart."""
GAPS_MAX: Final = 1_000


class _Gap(NamedTuple):
    start_ms: float
    end_ms: float
    awake_ms: float
    """The time of the gap on the axis without gaps."""


class Gaps:
    """Converts between timestamps and an axis from which the gaps are cut out."""

    def __init__(self) -> None:
        self._gaps: list[_Gap] = []
        self._latest_ms: float | None = None

    def take_frame(self, at_ms: float) -> None:
        """Note the time of the next frame."""
        before_ms = self._latest_ms
        self._latest_ms = at_ms
        # After the clock was set back, time passes through these gaps again.
        while self._gaps and self._gaps[-1].end_ms > at_ms:
            self._gaps.pop()
        if before_ms is not None and at_ms - before_ms > GAP_MS_MIN:
            start_ms = before_ms + COUNTED_MS
            self._gaps.append(_Gap(start_ms, at_ms, self.awake_ms(start_ms)))
            del self._gaps[:-GAPS_MAX]

    def awake_ms(self, at_ms: float) -> float:
        """Return the position of a timestamp on the axis without gaps."""
        place = bisect_right(self._gaps, at_ms, key=attrgetter("start_ms"))
        if place:
            gap = self._gaps[place - 1]
            return gap.awake_ms + max(at_ms - gap.end_ms, 0)
        return at_ms - self._dropped_ms

    def time_at(self, awake_ms: float) -> float:
        """Return the timestamp at a position on the axis without gaps."""
        place = bisect_right(self._gaps, awake_ms, key=attrgetter("awake_ms"))
        if place:
            gap = self._gaps[place - 1]
            return gap.end_ms + awake_ms - gap.awake_ms
        return awake_ms + self._dropped_ms

    def span_ms(self, since_ms: float, until_ms: float) -> float:
        """Return the time between two timestamps, without the gaps."""
        return self.awake_ms(until_ms) - self.awake_ms(since_ms)

    def moved(self, at_ms: float, span_ms: float) -> float:
        """Return the timestamp that is ``span_ms`` later, without counting the gaps."""
        return self.time_at(self.awake_ms(at_ms) + span_ms)

    @property
    def _dropped_ms(self) -> float:
        """The length of the gaps that are no longer listed."""
        return self._gaps[0].start_ms - self._gaps[0].awake_ms if self._gaps else 0.0
