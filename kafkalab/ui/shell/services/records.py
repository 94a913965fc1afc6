"""Lets other features access the Records view without importing the view's module."""

from typing import cast

from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.services import RecordsFocus, RecordsPage, RecordsTab
from kafkalab.ui.shell.parts.stage import TOPIC


def visible_page(context: WindowContext) -> RecordsPage | None:
    return next((page for page in context.services.records_pages if page.isVisible()), None)


def focus_of(context: WindowContext) -> RecordsFocus | None:
    """The records being viewed, or None if no records are displayed."""
    page = visible_page(context)
    return None if page is None else page.records_focus()


def show_written(context: WindowContext, topic: str) -> None:
    """Reload a topic's records if they are displayed."""
    page, focus = visible_page(context), focus_of(context)
    if page is not None and focus is not None and focus.topic == topic and not focus.follows_writes:
        page.reload()


def show_records(context: WindowContext, topic: str, partition: int | None = None, offset: int | None = None) -> None:
    """Switch to the records of a topic or partition, starting at ``offset`` if given."""
    context.selection.select(Link.topic(topic) if partition is None else Link.of_partition(topic, partition))
    context.show_page(TOPIC, "records")
    cast("RecordsTab", context.content(TOPIC, "records")).go_to(offset)


def search_records(context: WindowContext, topic: str, text: str) -> None:
    """Switch to the records of a topic, and search them."""
    show_records(context, topic)
    cast("RecordsTab", context.content(TOPIC, "records")).search_for(text)
