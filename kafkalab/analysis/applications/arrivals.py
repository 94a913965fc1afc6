"""Remembers when a partition's uncommitted records arrived. Their timestamps are up to the producer, so they cannot tell."""

import math
from typing import Final, NamedTuple

LOG_ENDS_MAX: Final = 32
"""How many earlier ends of a log are kept. Beyond that, every other one is dropped."""


class _LogEnd(NamedTuple):
    at_ms: float
    offset: int


class Arrivals:
    def __init__(self) -> None:
        self._ends: list[_LogEnd] = []

    def add(self, at_ms: float, end: int) -> None:
        self._ends = [*(earlier for earlier in self._ends if earlier.offset < end), _LogEnd(at_ms, end)]
        if len(self._ends) > LOG_ENDS_MAX:
            del self._ends[1:-1:2]

    def take_commit(self, offset: int) -> float:
        """Return a time after which the last record before a committed offset arrived, and forget the earlier records."""
        passed = [end for end in self._ends if end.offset < offset]
        del self._ends[: len(passed)]
        return passed[-1].at_ms if passed else -math.inf
