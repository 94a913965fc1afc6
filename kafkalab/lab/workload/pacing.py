"""Paces records at a steady rate, without catching up after long pauses."""

from math import ceil
from typing import Final

BACKLOG_MAX_S: Final = 0.25
"""The longest pause after which the producer still catches up by sending extra records."""
EPSILON: Final = 1e-6
BURST_RECORDS_MAX: Final = 50
BURST_INTERVAL_MAX_S: Final = 0.25
"""The maximum interval between bursts of records. It matches the UI's rate sampling interval. Bursts and samples are both aligned to the
wall clock, so every sample covers the same number of bursts.
"""
BURST_INTERVAL_MIN_S: Final = 0.005


def until_burst_s(rate_per_s: float, wall_s: float) -> float:
    """Return the time until the next burst of records. Sending in bursts reduces cluster load, because the load depends more on the number
    of requests than on their size.
    """
    bursts = max(1, ceil(rate_per_s * BURST_INTERVAL_MAX_S / BURST_RECORDS_MAX))
    interval_s = max(BURST_INTERVAL_MAX_S / bursts, BURST_INTERVAL_MIN_S)
    return interval_s - wall_s % interval_s


class Pace:
    """Computes how many records to send in order to maintain a target rate. A new rate applies from the moment that it is set."""

    def __init__(self, rate_per_s: float, now_s: float, backlog_max_s: float = BACKLOG_MAX_S) -> None:
        self._backlog_max_s = backlog_max_s
        self._rate_per_s = rate_per_s
        self._at_s = now_s
        self._owed = 0.0

    def set_rate(self, rate_per_s: float, now_s: float) -> None:
        """Change the rate."""
        self._accrue(now_s)
        self._rate_per_s = rate_per_s

    def take(self, now_s: float) -> int:
        """Return the number of records that are due now, and count them as sent."""
        self._accrue(now_s)
        # Add EPSILON, because floating-point error can leave the accumulated total slightly below a whole number.
        due = int(self._owed + EPSILON)
        self._owed -= due
        return due

    def next_in_s(self, at_least_s: float, at_most_s: float) -> float:
        """Return the time until the next record is due, clamped to the given bounds."""
        wait_s = (1.0 - self._owed) / self._rate_per_s if self._rate_per_s > 0 else at_most_s
        return min(max(wait_s, at_least_s), at_most_s)

    def _accrue(self, now_s: float) -> None:
        self._owed += min(now_s - self._at_s, self._backlog_max_s) * self._rate_per_s
        self._at_s = now_s
