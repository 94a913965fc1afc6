"""Ranks the busiest topics without following every swing of their rates. Does not use Qt."""

from collections.abc import Mapping
from heapq import nsmallest
from math import exp, inf
from typing import Final

from kafkalab.ui.features.flow.project_scene import NodeId

BUSIEST_MAX: Final = 6
AVERAGE_MS: Final = 60_000
"""The time constant of the average. It spans the longest interval at which an attached cluster is polled."""
RANKING_INTERVAL_MS: Final = 10_000
LEAD_MIN: Final = 1.5
"""A topic overtakes another only if it is this many times as busy."""
RATE_MIN: Final = 0.01


class BusiestTopics:
    """The topics with the most records per second, averaged over about a minute."""

    def __init__(self) -> None:
        self.ranked: list[NodeId] = []
        self._averages: dict[NodeId, float] = {}
        self._updated_ms = -inf
        self._ranked_ms = -inf

    def update(self, rates: Mapping[NodeId, float], now_ms: float, *, may_move: bool = True) -> None:
        """Take the current rate of every topic, at any interval.

        :param may_move: False keeps the ranked topics in their places. Free places are still filled.
        """
        if now_ms < self._updated_ms:
            # The user has rewound, and later traffic says nothing about this time.
            self._averages = {}
            self._updated_ms = self._ranked_ms = -inf
        old_share = exp((self._updated_ms - now_ms) / AVERAGE_MS)
        self._updated_ms = now_ms
        averages = {key: old_share * self._averages.get(key, rate) + (1 - old_share) * rate for key, rate in rates.items()}
        self._averages = {key: average for key, average in averages.items() if average >= RATE_MIN}
        best = nsmallest(BUSIEST_MAX, self._averages, key=lambda key: (-self._averages[key], key))
        self.ranked = list(dict.fromkeys([*(key for key in self.ranked if key in rates), *best]))[:BUSIEST_MAX]
        if may_move and now_ms - self._ranked_ms >= RANKING_INTERVAL_MS and self._is_outranked(best):
            self.ranked = best
            self._ranked_ms = now_ms

    def _is_outranked(self, best: list[NodeId]) -> bool:
        if len(best) < len(self.ranked):
            return True
        pairs = zip(best, self.ranked, strict=True)
        return any(self._averages[due] > LEAD_MIN * self._averages.get(shown, 0.0) for due, shown in pairs)
