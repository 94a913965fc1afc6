"""Lets other features open a topic's Partitions tab without importing the tab's module."""

from typing import Protocol, cast

from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import TOPIC


class LogPage(Protocol):
    def go_to(self, partition: int, offsets: range | None) -> None: ...


def show_log(context: WindowContext, topic: str, partition: int, offsets: range | None = None) -> None:
    """Switch to the log view of a partition's replicas, zoomed to ``offsets`` if given."""
    context.selection.select(Link.topic(topic))
    context.show_page(TOPIC, "partitions")
    if not context.stage.tab.why_not():
        cast("LogPage", context.content(TOPIC, "partitions")).go_to(partition, offsets)
