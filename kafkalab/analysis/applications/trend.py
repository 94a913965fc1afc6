"""Decides whether a consumer is falling behind. Lag is compared only right after commits, when it is lowest."""

import math
from collections import deque
from dataclasses import dataclass
from typing import Final, NamedTuple

RATE_WINDOW_MS: Final = 30_000
BACKLOG_MS_MIN: Final = 3_000
BACKLOG_RECORDS_MIN: Final = 5
"""A change in lag matters if it is at least this many records, and the consumer needs at least ``BACKLOG_MS_MIN`` to process them."""
GROWTH_MS_MIN: Final = 10_000
"""How long a backlog must keep growing to be more than a burst, and how long it must stop growing to be over."""


class Rates(NamedTuple):
    """Records per second."""

    processed: float
    arrived: float


class LagBounds(NamedTuple):
    """The lag that a commit left. The bounds differ if the commit was noticed only some time later."""

    least: int
    most: int


class _Commit(NamedTuple):
    at_ms: float
    lag: int
    lag_max: int
    total_records: int

    def rates_since(self, earlier: _Commit) -> Rates:
        span_s = (self.at_ms - earlier.at_ms) / 1000
        processed = self.total_records - earlier.total_records
        return Rates(processed / span_s, (processed + self.lag - earlier.lag) / span_s)


@dataclass(slots=True)
class _Rise:
    """A period in which the lag has stayed clearly above its low."""

    start: _Commit
    peak: _Commit
    longest_gap_ms: float = 0.0
    """The longest time between peaks. A consumer of periodic bursts must not seem to recover after each burst."""


class Trend:
    """Whether the lag that remains after each commit keeps growing."""

    def __init__(self) -> None:
        self.growth: Rates | None = None
        """The rates since the lag began to rise. None unless it is growing."""
        self.has_backlog = False
        """Whether the last commit left more than a few seconds of work."""
        self._recent: deque[_Commit] = deque()
        self._low = math.inf
        self._rise: _Rise | None = None

    @property
    def is_shrinking(self) -> bool:
        return bool(self._recent) and self._recent[-1].lag < self._recent[0].lag

    @property
    def rising_since_ms(self) -> float | None:
        return None if self._rise is None else self._rise.start.at_ms

    def restart(self) -> None:
        self.growth = None
        self._low = math.inf
        self._rise = None

    def add(self, records: int, left: LagBounds, now_ms: float, *, ends_outage: bool = False) -> None:
        """Record a commit that covered ``records`` records, and the lag that it left.

        :param ends_outage: whether a fault delayed the commit. The input may have stopped too, so a level lag is no sign of a recovery.
        """
        lag = left.least
        earlier_records = self._recent[-1].total_records if self._recent else 0
        commit = _Commit(now_ms, lag, left.most, earlier_records + records)
        self._recent.append(commit)
        while len(self._recent) > 2 and self._recent[0].at_ms < now_ms - RATE_WINDOW_MS:
            self._recent.popleft()
        margin = self._margin(commit)
        self.has_backlog = lag >= margin
        self._low = min(self._low, lag)
        is_still_behind = self.growth is not None and self.has_backlog
        if lag < self._low + margin and not is_still_behind:
            self.growth = None
            self._rise = None
        elif self._rise is None:
            self._rise = _Rise(start=commit, peak=commit)
        elif ends_outage:
            self._rise.peak = commit
        elif lag > self._rise.peak.lag:
            self._add_peak(self._rise, commit, margin)
        elif self.growth is not None and _has_leveled_off(self._rise, commit):
            self.restart()

    def _add_peak(self, rise: _Rise, commit: _Commit, margin: float) -> None:
        rise.longest_gap_ms = max(rise.longest_gap_ms, commit.at_ms - rise.peak.at_ms)
        rise.peak = commit
        has_grown = commit.at_ms - rise.start.at_ms >= GROWTH_MS_MIN and commit.lag >= rise.start.lag_max + margin
        if has_grown or self.growth is not None:
            self.growth = commit.rates_since(rise.start)

    def _margin(self, commit: _Commit) -> float:
        """Return the smallest change in lag that matters at the consumer's recent speed."""
        oldest = self._recent[0]
        if commit.at_ms <= oldest.at_ms:
            return BACKLOG_RECORDS_MIN
        return max(BACKLOG_RECORDS_MIN, commit.rates_since(oldest).processed * BACKLOG_MS_MIN / 1000)


def _has_leveled_off(rise: _Rise, commit: _Commit) -> bool:
    return commit.at_ms - rise.peak.at_ms > max(GROWTH_MS_MIN, 1.5 * rise.longest_gap_ms)
