"""The UI model of a client application and its traffic."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Final

from kafkalab.engine.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry.levels import ConnectionKey
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.rates import MISSED_ARRIVALS_MAX, SPARSE_WINDOW_MS

RATE_WINDOW_MS: Final = 10_000.0
"""An application's record rate is averaged over at least this period, once enough samples are available. Averaging is needed because the
record counts arrive at irregular intervals.
"""
IDLE_AFTER_MS: Final = 5_000.0
"""An application's record rate drops to zero if its record count has not changed for this long. A longer timeout applies at low rates."""
SPARSE_RATE_MAX: Final = 1.5
"""Rates below this many records per second are averaged over a longer period, so that the digit after the decimal point does not keep
changing.
"""


@dataclass(slots=True)
class TopicTraffic:
    """An application's produce or fetch traffic for one topic."""

    rate: float = 0.0  # records per second
    is_estimate: bool = False  # the rate was estimated from byte counts, not record counts
    lag: int | None = None  # None for a producer, or if the read position is unknown
    counts: tuple[tuple[float, int], ...] = ()  # a (time, record count) pair for each recent change in the count

    def count(self, records: int, now_ms: float) -> None:
        """Update the record rate, given the cumulative record count."""
        if not self.counts or records < self.counts[-1][1]:
            self.counts = ((now_ms, records),)
        elif records > self.counts[-1][1]:
            window_start_ms = now_ms - (SPARSE_WINDOW_MS if 0 < self.rate < SPARSE_RATE_MAX else RATE_WINDOW_MS)
            older = sum(at_ms < window_start_ms for at_ms, _ in self.counts)
            (baseline_ms, baseline), *recent = self.counts[max(older - 1, 0) :]
            # Limit how far back the averaging period can start. Otherwise, the rate would be too low when traffic resumes after a long
            # pause.
            baseline_ms = max(baseline_ms, window_start_ms - RATE_WINDOW_MS)
            self.counts = ((baseline_ms, baseline), *recent, (now_ms, records))
        (first_ms, first), (last_ms, last) = self.counts[0], self.counts[-1]
        rate = (last - first) * 1000 / (last_ms - first_ms) if first_ms < last_ms else 0.0
        pause_ms = now_ms - last_ms
        is_active = pause_ms < IDLE_AFTER_MS or (pause_ms < SPARSE_WINDOW_MS and rate * pause_ms / 1000 < MISSED_ARRIVALS_MAX)
        self.rate = rate if is_active else 0.0
        self.is_estimate = False


@dataclass(slots=True)
class Application:
    """An application and all of its instances. Its topics, groups and client ids are retained after the application exits."""

    name: str
    library: str = ""
    summary: ApplicationSummary | None = None  # None for older recordings, for external clusters, and while request capture is off
    connections: tuple[ConnectionKey, ...] = ()  # the open connections
    instances: tuple[str, ...] = ()  # the pids or addresses of the running instances
    client_ids: frozenset[str] = frozenset()
    groups: tuple[str, ...] = ()  # sorted ids of the existing groups that the application has joined or committed offsets for
    writes: dict[str, TopicTraffic] = field(default_factory=dict)  # keyed by topic name
    reads: dict[str, TopicTraffic] = field(default_factory=dict)
    seen_ms: float = 0.0  # when the application was last seen running
    recent_instances: tuple[str, ...] = ()  # used to count how many times the application has started, if ``summary`` is None
    instances_seen: int = 0

    @property
    def link(self) -> Link:
        """A link to the application's page."""
        return Link.application(self.name)

    @property
    def is_running(self) -> bool:
        """Whether any instance is running."""
        return bool(self.instances)

    @property
    def runs(self) -> int:
        """The total number of instances started so far, including those that are still running."""
        return self.instances_seen if self.summary is None else self.summary.runs

    @property
    def lag(self) -> int | None:
        """The application's total lag across the topics that it reads, or None if unknown."""
        lags = [traffic.lag for traffic in self.reads.values() if traffic.lag is not None]
        return sum(lags) if lags else None

    @property
    def has_exited(self) -> bool:
        """Whether the application is known to have exited. Closed connections alone do not prove this, so ``summary`` must also be set."""
        return not self.is_running and self.summary is not None

    @property
    def state_word(self) -> str:
        """The application's state in one word."""
        if self.has_exited:
            return tr("exited")
        return tr("running") if self.is_running else tr("disconnected")
