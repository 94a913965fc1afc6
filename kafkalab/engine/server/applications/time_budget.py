"""Limits the time spent finding the process that owns a client connection. On some systems, such a lookup is expensive."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

BURST_S: Final = 3.0
REFILL_RATE: Final = 0.1
"""The fraction of elapsed time that may be spent on lookups once the initial budget (``BURST_S``) is used up."""


class TimeBudget:
    """A token bucket that limits the time spent on lookups. Not thread-safe."""

    def __init__(self, now_s: Callable[[], float] = time.monotonic) -> None:
        self._now_s = now_s
        self._balance_s = BURST_S
        self._updated_s = now_s()

    @property
    def remaining_s(self) -> float:
        """The time that may still be spent on process lookups. It is negative if the last lookup exceeded the budget."""
        return min(BURST_S, self._balance_s + (self._now_s() - self._updated_s) * REFILL_RATE)

    @contextmanager
    def measure(self) -> Iterator[None]:
        """Subtract the duration of the ``with`` block from the budget."""
        self._balance_s, self._updated_s = self.remaining_s, self._now_s()
        try:
            yield
        finally:
            self._balance_s -= self._now_s() - self._updated_s
