"""The selection shared by all views, and its history."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.model.core.links import Link, LinkKind

HISTORY_MAX: Final = 100


class Selection(QObject):
    """Tracks the selected entity, and provides browser-style *Back* and *Forward* navigation. Navigation skips entities that no longer
    exist.
    """

    changed = Signal(object)
    returned = Signal(str)
    """Emitted after *Back* or *Forward*. The argument is the page on which the restored selection was originally made."""

    def __init__(
        self, parent: QObject | None = None, page: Callable[[], str] = str, exists: Callable[[Link], bool] = lambda _: True
    ) -> None:
        super().__init__(parent)
        self._page = page
        self._exists = exists
        self._link: Link | None = None
        self._latest: dict[LinkKind, Link] = {}  # ordered from oldest to newest
        self._past: list[tuple[Link, str]] = []
        self._future: list[tuple[Link, str]] = []

    @property
    def link(self) -> Link | None:
        """A :class:`Link` that identifies the selected entity."""
        return self._link

    def latest(self, *kinds: LinkKind) -> Link | None:
        """Return a :class:`Link` to the most recently selected entity whose kind is one of those given."""
        return next((link for link in reversed(self._latest.values()) if link.kind in kinds), None)

    def earlier(self, *kinds: LinkKind) -> list[Link]:
        """Return the existing entities of these kinds that were selected before the current one, the latest first."""
        links = dict.fromkeys(link for link, _ in reversed(self._past))
        return [link for link in links if link.kind in kinds and link != self._link and self._exists(link)]

    def select(self, link: Link | None, page_left: str = "") -> None:
        """Select the entity that ``link`` points to, or pass None to clear the selection. If the user has just switched pages,
        ``page_left`` is the page that showed the previous selection.
        """
        if link == self._link:
            return
        if self._link is not None:
            self._past.append((self._link, page_left or self._page()))
            del self._past[:-HISTORY_MAX]
        self._future.clear()
        self._set(link)

    @contextmanager
    def assuming(self, link: Link) -> Iterator[None]:
        """Answer queries as if ``link`` were selected. No signal is emitted, and the history is unchanged."""
        actual_link = self._link
        actual_latest = self._latest
        self._link = link
        self._latest = {kind: other for kind, other in actual_latest.items() if kind is not link.kind} | {link.kind: link}
        try:
            yield
        finally:
            self._link = actual_link
            self._latest = actual_latest

    def back(self) -> None:
        """Return to the previous selection."""
        self._step(self._past, self._future)

    def forward(self) -> None:
        """Undo :meth:`back`."""
        self._step(self._future, self._past)

    def _step(self, source: list[tuple[Link, str]], target: list[tuple[Link, str]]) -> None:
        if any(map(self._is_navigable, source)):
            while not self._is_navigable(source[-1]):
                source.pop()
            if self._link is not None:
                target.append((self._link, self._page()))
            link, page = source.pop()
            self._set(link)
            self.returned.emit(page)

    def _is_navigable(self, step: tuple[Link, str]) -> bool:
        return step != (self._link, self._page()) and self._exists(step[0])

    @property
    def can_go_back(self) -> bool:
        """Whether there is an earlier selection."""
        return any(map(self._is_navigable, self._past))

    @property
    def can_go_forward(self) -> bool:
        """Whether :meth:`forward` has a selection to return to."""
        return any(map(self._is_navigable, self._future))

    def _set(self, link: Link | None) -> None:
        self._link = link
        if link is not None:
            self._latest.pop(link.kind, None)
            self._latest[link.kind] = link
        self.changed.emit(link)
