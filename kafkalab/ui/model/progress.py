"""The progress of brokers with opening or closing their logs, in words."""

from __future__ import annotations

from collections.abc import Iterable

from kafkalab.engine.telemetry.levels import LogsLevel
from kafkalab.ui.language import trn
from kafkalab.ui.model.entities import Node
from kafkalab.ui.theme.formats import format_count


def logs_words(logs: LogsLevel) -> str:
    """ "1 204 of 3 000 logs recovered"."""
    done = format_count(logs.done)
    if logs.work == "opening":
        return trn("{done} of {n} log opened", "{done} of {n} logs opened", logs.total, done=done)
    if logs.work == "recovering":
        return trn("{done} of {n} log recovered", "{done} of {n} logs recovered", logs.total, done=done)
    return trn("{done} of {n} log closed", "{done} of {n} logs closed", logs.total, done=done)


def logs_under_way(nodes: Iterable[Node]) -> LogsLevel | None:
    """The progress of the slowest starting broker, which is that of the cluster. None if no broker is opening logs."""
    levels = [node.logs for node in nodes if node.logs is not None and node.logs.total and node.logs.work != "closing"]
    return min(levels, key=lambda level: level.done / level.total, default=None)
