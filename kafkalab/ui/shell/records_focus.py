"""What other features may ask of the Records view, without loading it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol, cast

from kafkalab.ui.model.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage import TOPIC

if TYPE_CHECKING:
    from kafkalab.records.formats import FormatChoice
    from kafkalab.records.record import ListedRecord, RecordSource


@dataclass(frozen=True, slots=True)
class RecordsFocus:
    """What the user is looking at."""

    topic: str
    partition: int | None
    record: ListedRecord | None
    sources: tuple[RecordSource, ...]
    """What can be exported, the likeliest choice first."""
    key_format: FormatChoice
    value_format: FormatChoice


class RecordsPage(Protocol):
    def isVisible(self) -> bool: ...

    def records_focus(self) -> RecordsFocus | None: ...

    def reload(self) -> None: ...

    def go_to(self, offset: int | None) -> None: ...


def pages_of(context: WindowContext) -> list[RecordsPage]:
    """The view and the tab, as far as they were built."""
    return cast("list[RecordsPage]", context.services.setdefault("records.pages", []))


def visible_page(context: WindowContext) -> RecordsPage | None:
    return next((page for page in pages_of(context) if page.isVisible()), None)


def focus_of(context: WindowContext) -> RecordsFocus | None:
    """None while no records are on the stage."""
    page = visible_page(context)
    return None if page is None else page.records_focus()


def show_written(context: WindowContext, topic: str) -> None:
    """Read a topic again if it is on the stage."""
    page, focus = visible_page(context), focus_of(context)
    if page is not None and focus is not None and focus.topic == topic:
        page.reload()


def show_records(context: WindowContext, topic: str, partition: int | None = None, offset: int | None = None) -> None:
    """Switch to the records of a topic or partition, from an offset on if that is given."""
    context.selection.select(Link.topic(topic) if partition is None else Link.of_partition(topic, partition))
    context.show_page(TOPIC, "records")
    cast("RecordsPage", context.content(TOPIC, "records")).go_to(offset)
