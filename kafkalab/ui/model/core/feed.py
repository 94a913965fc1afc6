"""Routes telemetry to the components of ``ClusterModel``. Each component provides a table of event handlers."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.model.core.changes import ChangeSet

EventHandlers = Mapping[type[ev.Event], Callable[[Any, ChangeSet], None]]
"""Maps each event type to its handler."""


def merge(tables: Iterable[EventHandlers]) -> EventHandlers:
    """Merge several dicts of event handlers. Each event type may appear in only one dict."""
    merged: dict[type[ev.Event], Callable[[Any, ChangeSet], None]] = {}
    for table in tables:
        assert merged.keys().isdisjoint(table), "an event belongs to one part of the model"
        merged.update(table)
    return merged
