"""A clock that moves only when the test says so."""

import heapq
import itertools
from collections.abc import Callable

from kafkalab.engine.common.time import Timer


class _ManualTimer:
    __slots__ = ("callback",)

    def __init__(self, callback: Callable[[], None]) -> None:
        self.callback: Callable[[], None] | None = callback

    def cancel(self) -> None:
        self.callback = None


class ManualClock:
    """A clock for tests: time passes only in :meth:`advance`, and timers fire in order."""

    def __init__(self, *, wall_ms: int = 1_700_000_000_000) -> None:
        self._now_ms = 0.0
        self._wall_offset_ms = wall_ms
        self._order = itertools.count()
        self._timers: list[tuple[float, int, _ManualTimer]] = []

    def now_ms(self) -> float:
        return self._now_ms

    def wall_ms(self) -> int:
        return self._wall_offset_ms + int(self._now_ms)

    def jump(self, delta_ms: int) -> None:
        """Set the wall clock forward or back; timers are not affected."""
        self._wall_offset_ms += delta_ms

    def stall(self, delta_ms: float) -> None:
        """Advance time within a call, as if blocked on a slow disk. Timers that become due run later."""
        self._now_ms += delta_ms

    def call_later(self, delay_ms: float, callback: Callable[[], None]) -> Timer:
        timer = _ManualTimer(callback)
        heapq.heappush(self._timers, (self._now_ms + max(0.0, delay_ms), next(self._order), timer))
        return timer

    def next_due_ms(self) -> float | None:
        """Return the time at which the next active timer fires, or None if there are no active timers."""
        while self._timers and self._timers[0][2].callback is None:
            heapq.heappop(self._timers)
        return self._timers[0][0] if self._timers else None

    def advance(self, delta_ms: float) -> None:
        """Advance the clock, running each due timer at its scheduled time."""
        target = self._now_ms + delta_ms
        while (due := self.next_due_ms()) is not None and due <= target:
            self._now_ms = max(self._now_ms, due)
            callback = heapq.heappop(self._timers)[2].callback
            if callback is not None:
                callback()
        self._now_ms = max(self._now_ms, target)
