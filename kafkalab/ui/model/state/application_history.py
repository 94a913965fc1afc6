"""Samples an application's lag, write rate and Produce latency for its charts."""

from collections.abc import Sequence

from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Connection


def sample_history(application: Application, connections: Sequence[Connection], now_ms: float) -> None:
    """Add a row to the application's history if a value has changed. Call this once a second."""
    history, before = application.history, application.produce_times
    application.produce_times = {connection.key: times for connection in connections if (times := connection.level.produce_times)[0]}
    requests, spent_ms = 0, 0.0
    for key, (count, total_ms) in application.produce_times.items():
        count_before, ms_before = before.get(key, (0, 0.0))
        if count > count_before:
            requests, spent_ms = requests + count - count_before, spent_ms + total_ms - ms_before
    last = tuple(column[history.length - 1] for column in history.columns[1:]) if history.length else None
    latency_ms = spent_ms / requests if requests else -1.0 if last is None else last[-1]
    lag = application.lag
    row = (-1 if lag is None else lag, round(sum(traffic.rate for traffic in application.writes.values()), 1), round(latency_ms, 1))
    if row != last:
        history.add(now_ms, *row)
