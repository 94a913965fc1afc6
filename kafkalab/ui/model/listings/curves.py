"""Extracts the curves that the charts and trend columns show for applications and groups."""

from collections.abc import Iterable
from enum import IntEnum
from typing import Final

from kafkalab.ui.model.core.applications import HISTORY_SPAN_MS, Application
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.rates import TimeSeries
from kafkalab.ui.model.state.groups import has_measured_lag

Steps = list[tuple[float, float]]
"""A (time, new value) pair for each change in a value, oldest first."""

RECENT_S: Final = 120


class Measure(IntEnum):
    """The columns of ``Application.history``."""

    LAG = 1
    WRITE_RATE = 2
    LATENCY_MS = 3


def steps_of(samples: Iterable[tuple[float, float]]) -> Steps:
    """Drop the samples that are unknown (negative) or that repeat the previous value."""
    steps: Steps = []
    for at_ms, value in samples:
        if value >= 0 and (not steps or value != steps[-1][1]):
            steps.append((at_ms, value))
    return steps


def application_steps(application: Application, measure: Measure, now_ms: float, span_ms: float = HISTORY_SPAN_MS) -> Steps:
    """Return an application's recent history. The first step may be older than ``span_ms``."""
    history = application.history
    rows = slice(max(history.rows_up_to(0, now_ms - span_ms) - 1, 0), history.length)
    return steps_of(zip(history.columns[0][rows], history.columns[measure][rows], strict=True))


def group_steps(group: Group) -> Steps:
    """Return the history of a group's total offset lag. It is empty if no lag is known."""
    return steps_of(zip(group.lag_history.times_ms, group.lag_history.values, strict=True)) if has_measured_lag(group) else []


def recent_lag(application: Application, now_ms: float) -> TimeSeries:
    """Return an application's lag for each second of the last two minutes."""
    steps, series, place = application_steps(application, Measure.LAG, now_ms, RECENT_S * 1000), TimeSeries(), -1
    for age_s in range(RECENT_S, -1, -1):
        at_ms = now_ms - age_s * 1000
        while place + 1 < len(steps) and steps[place + 1][0] <= at_ms:
            place += 1
        if place >= 0:
            series.add(at_ms, steps[place][1])
    return series
