"""The selection that all parts of the window share, with its history."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.model.links import Link, LinkKind

HISTORY_MAX: Final = 100


class Selection(QObject):
    """The selected thing, with *Back* and *Forward* as in a browser."""

    changed = Signal(object)

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._link: Link | None = None
        self._latest: dict[LinkKind, Link] = {}  # the newest last
        self._past: list[Link] = []
        self._future: list[Link] = []

    @property
    def link(self) -> Link | None:
        """What is selected."""
        return self._link

    def latest(self, *kinds: LinkKind) -> Link | None:
        """The thing of one of these kinds that was selected last."""
        return next((link for link in reversed(self._latest.values()) if link.kind in kinds), None)

    def select(self, link: Link | None) -> None:
        """Select something; None selects nothing."""
        if link == self._link:
            return
        if self._link is not None:
            self._past.append(self._link)
            del self._past[:-HISTORY_MAX]
        self._future.clear()
        self._set(link)

    def back(self) -> None:
        """Select what was selected before."""
        if self._past:
            if self._link is not None:
                self._future.append(self._link)
            self._set(self._past.pop())

    def forward(self) -> None:
        """Undo :meth:`back`."""
        if self._future:
            if self._link is not None:
                self._past.append(self._link)
            self._set(self._future.pop())

    @property
    def can_go_back(self) -> bool:
        """Whether there is an earlier selection."""
        return bool(self._past)

    @property
    def can_go_forward(self) -> bool:
        """Whether there is a :meth:`back` to undo."""
        return bool(self._future)

    def _set(self, link: Link | None) -> None:
        self._link = link
        if link is not None:
            self._latest.pop(link.kind, None)
            self._latest[link.kind] = link
        self.changed.emit(link)
