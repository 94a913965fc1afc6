"""The time axis of a trace. Does not use Qt."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_count

TICK_WIDTH_MIN: Final = 64
SECONDS_FROM_MS: Final = 3_000
_UNITS: Final = (
    (1, (1, 2, 5, 10, 20, 50, 100, 200, 500)),
    (1_000, (1, 2, 5, 10, 20, 30)),
    (60_000, (1, 2, 5, 10, 20, 30)),
    (3_600_000, (1, 2, 6, 12)),
    (86_400_000, (1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000)),
)
"""Each unit in milliseconds, with the multiples of it that can separate two ticks."""


class Axis(NamedTuple):
    """Maps times to the positions from ``left`` to ``right``."""

    start_ms: float
    span_ms: float
    left: float
    right: float

    @classmethod
    def of(cls, records: Iterable[TracedRecord], left: float, right: float) -> Axis:
        """Cover the writes, fetches and failures. Commits are left out: an automatic commit comes seconds later, and would dwarf them."""
        times = [
            at_ms
            for record in records
            for at_ms in (record.at_ms, *(at_ms for reader in record.readers for at_ms in (reader.fetched_ms, reader.failed_ms)))
            if at_ms is not None and at_ms >= 0
        ]
        start_ms = min(times, default=0.0)
        return cls(start_ms, max(max(times, default=0.0) - start_ms, 1.0), left, right)

    @property
    def end_ms(self) -> float:
        return self.start_ms + self.span_ms

    def covers(self, at_ms: float) -> bool:
        return self.start_ms <= at_ms <= self.end_ms

    def x(self, at_ms: float) -> float:
        """Return the position of a time, or the nearest end of the axis."""
        return self.left + (self.right - self.left) * min(max((at_ms - self.start_ms) / self.span_ms, 0), 1)

    def ticks(self) -> list[tuple[float, str]]:
        """Return the position and label of each tick."""
        least_ms = self.span_ms * TICK_WIDTH_MIN / max(self.right - self.left, 1)
        if self.span_ms >= SECONDS_FROM_MS:
            least_ms = max(least_ms, 1_000)
        texts = ("{count} ms", tr("{count} s"), tr("{count} min"), tr("{count} h"), tr("{count} d"))
        for (unit_ms, steps), text in zip(_UNITS, texts, strict=True):
            if (step := next((step for step in steps if step * unit_ms >= least_ms), None)) is not None:
                counts = range(0, int(self.span_ms // unit_ms) + 1, step)
                return [(self.x(self.start_ms + count * unit_ms), text.format(count=format_count(count))) for count in counts]
        return []
