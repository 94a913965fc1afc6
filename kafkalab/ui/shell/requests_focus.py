"""What other features may ask of the lists of requests, and add to them, without loading them."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final, NamedTuple, Protocol, cast

from PySide6.QtWidgets import QWidget

from kafkalab.ui.model.links import Link
from kafkalab.ui.shell.context import WindowContext

if TYPE_CHECKING:
    from kafkalab.engine.capture.row import Row
    from kafkalab.ui.model.client_entries import ClientEntry

REQUESTS: Final = "Requests"
"""The key of the place."""
REQUEST: Final = "request"
"""In ``Action.on``: the context menu of a request offers the action."""


class Picked(NamedTuple):
    """Rows that belong together, shown instead of those of the filter."""

    title: str
    choose: Callable[[Sequence[Row]], list[Row]]
    """Gets the captured rows by arrival, outside the Qt thread, and again from time to time."""


class RequestsList(Protocol):
    """A list of requests."""

    def show_only(self, where: str, picked: Picked | None) -> None:
        """Replace the filter."""


@dataclass(slots=True)
class RequestsFocus:
    """One for each window."""

    row: Row | None = None
    """The selected request of the list on show."""
    banners: list[Callable[[], QWidget]] = field(default_factory=list)
    """Each builds a widget that stands above the list of the place."""


def requests_of(context: WindowContext) -> RequestsFocus:
    """The focus of a window."""
    return cast("RequestsFocus", context.services.setdefault("requests.focus", RequestsFocus()))


def chosen_client(context: WindowContext) -> ClientEntry | None:
    """The program of the client's page, also if it has left."""
    return cast("Callable[[], ClientEntry | None]", context.services["clients.chosen"])()


def show_requests(context: WindowContext, where: str = "", *, picked: Picked | None = None) -> None:
    """Switch to the requests that match a filter, or to picked ones."""
    context.show_link(Link.place(REQUESTS))
    cast("RequestsList", context.content(REQUESTS)).show_only(where, picked)


def term(key: str, name: object) -> str:
    """The term of a filter for a name. A filter cannot contain a quotation mark, so any text may stand in its place."""
    text = str(name).replace('"', "*")
    return f"{key}:{text}" if re.fullmatch(r"[^\s,]+", text) else f'{key}:"{text}"'
