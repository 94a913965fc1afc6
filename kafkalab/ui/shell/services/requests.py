"""Lets other features access and extend the request lists without importing the modules that implement those lists."""

import re
from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple, Protocol, cast

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_count

if TYPE_CHECKING:
    from kafkalab.analysis.requests.row import Row

REQUESTS: Final = "Requests"
"""The key that identifies the Requests page."""
REQUEST: Final = "request"
"""Include this in ``Action.on`` to add an action to the request context menu."""
DENIED: Final = "is:denied"
"""The filter term for denied requests."""


class Picked(NamedTuple):
    """A set of related requests, which the request list shows instead of the filter results."""

    title: str
    choose: Callable[[Sequence[Row]], list[Row]]
    """A function that receives all captured requests in arrival order and returns the related ones. It is called periodically from a
    background thread.
    """
    as_lanes: bool = False


def requests_of_record(topic: str, partition: int, offset: int) -> Picked:
    """Select the requests that wrote, replicated, fetched and committed a record."""
    from kafkalab.analysis.requests.follow import follow_record

    title = tr("The record at offset {offset} of {partition}").format(offset=format_count(offset), partition=f"{topic}-{partition}")
    return Picked(title, partial(follow_record, topic=topic, partition=partition, offset=offset), as_lanes=True)


class RequestsList(Protocol):
    """A list of requests."""

    def show_only(self, where: str, picked: Picked | None) -> None:
        """Replace the list's current filter."""


def show_requests(context: WindowContext, where: str = "", *, picked: Picked | None = None) -> None:
    """Switch to the requests that match a filter, or to an explicit set of requests."""
    context.show_link(Link.place(REQUESTS))
    cast("RequestsList", context.content(REQUESTS)).show_only(where, picked)


def term(key: str, name: object) -> str:
    """Build a request filter term that matches a name. Quotation marks in the name are replaced with wildcards, because the filter syntax
    cannot express them.
    """
    text = str(name).replace('"', "*")
    return f"{key}:{text}" if re.fullmatch(r"[^\s,]+", text) else f'{key}:"{text}"'
