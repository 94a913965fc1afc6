"""Formats client-pushed metrics for the inspector."""

from collections.abc import Iterable
from math import isfinite
from typing import Final

from kafkalab.engine.telemetry.levels import ClientMetric, PushedMetrics
from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact, Inspection
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Connection
from kafkalab.ui.theme.formats import UNKNOWN, format_clock_second, format_count

_PREFIX: Final = "org.apache.kafka."
"""The prefix of all standard metrics."""


def show_metrics(shown: Inspection, connections: Iterable[Connection]) -> None:
    """Add the latest metrics that clients pushed over the given connections.

    A client pushes its metrics to one broker at a time. Metrics from different client instances cannot be combined, so if there are several
    instances, the inspector shows a link to each one's connection instead.
    """
    latest: dict[str, tuple[PushedMetrics, Connection]] = {}
    for connection in connections:
        pushed = connection.level.pushed
        if pushed is not None:
            known = latest.get(pushed.client_instance_id)
            if known is None or known[0].pushed_ms < pushed.pushed_ms:
                latest[pushed.client_instance_id] = pushed, connection
    if len(latest) == 1:
        ((pushed, _),) = latest.values()
        shown.metrics = [_fact(metric) for metric in pushed.metrics[:ROWS_LISTED_MAX]]
        shown.metrics_title = tr("Client metrics, pushed at {time}").format(time=format_clock_second(pushed.pushed_ms))
        if (omitted := len(pushed.metrics) - ROWS_LISTED_MAX) > 0:
            shown.metrics.append(Fact(tr("not shown"), trn("{n} more metric", "{n} more metrics", omitted)))
    elif latest:
        shown.metrics_title = tr("Client metrics")
        shown.metrics = [
            Fact(connection.level.address, trn("{n} metric", "{n} metrics", len(pushed.metrics)), link=connection.link, tip=instance_id)
            for instance_id, (pushed, connection) in list(latest.items())[:ROWS_LISTED_MAX]
        ]


def _fact(metric: ClientMetric) -> Fact:
    labels = ", ".join(f"{name}={value}" for name, value in metric.labels)
    name = metric.name.removeprefix(_PREFIX)
    value = _format(metric.value)
    tip = f"{metric.name} {labels}".strip()
    if metric.is_delta:
        value, tip = (
            f"{'+' if metric.value >= 0 else ''}{value}",
            tr("{metric}: change since the client's previous report").format(metric=tip),
        )
    return Fact(f"{name} · {labels}" if labels else name, value, tip=tip)


def _format(value: float) -> str:
    if not isfinite(value):
        # The Java client reports an average as NaN until it has at least one sample.
        return UNKNOWN
    return format_count(int(value)) if value == int(value) else f"{value:.3g}" if abs(value) < 100 else format_count(round(value))
