"""Tracks which application and client are selected, and defines the base class for pages that depend on this selection."""

from typing import ClassVar

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.client_entries import ClientEntry, EntryKey, client_entries, listed_name
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.widgets.boxes import set_background, vbox


class Roster(QObject):
    """Tracks the currently displayed application and its selected client."""

    choice_changed = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._entries: dict[EntryKey, ClientEntry] = {}
        self._made_at_ms = -1.0
        self._name = ""
        self.chosen_key: EntryKey | None = None
        context.moment_changed.connect(self._invalidate)
        context.selection.changed.connect(self._on_selection_changed)

    @property
    def entries(self) -> dict[EntryKey, ClientEntry]:
        """Return all clients. The result is cached until the cluster model changes."""
        cluster = self._context.cluster
        if self._made_at_ms != cluster.now_ms:
            self._entries, self._made_at_ms = client_entries(cluster), cluster.now_ms
        return self._entries

    def _invalidate(self) -> None:
        self._made_at_ms = -1.0

    @property
    def application(self) -> Application | None:
        """The application that the page shows."""
        return shown_application(self._context).application

    @property
    def clients(self) -> list[ClientEntry]:
        """The clients that belong to the selected application."""
        application = self.application
        return [] if application is None else self._entries_of(application.name)

    def _entries_of(self, name: str) -> list[ClientEntry]:
        return [entry for entry in self.entries.values() if listed_name(self._context.cluster, entry) == name]

    @property
    def chosen(self) -> ClientEntry | None:
        """The selected client. If only an application is selected, one of its clients is returned, preferably an active client."""
        own = self._entries_of(self._name)
        return max(
            own, key=lambda entry: (entry.key == self.chosen_key, bool(entry.connections), bool(entry.writes or entry.reads)), default=None
        )

    def _on_selection_changed(self, link: Link | None) -> None:
        if link is None or link.kind not in (LinkKind.APPLICATION, LinkKind.CLIENT, LinkKind.GROUP):
            return
        if link.kind is LinkKind.APPLICATION:
            self._name = link.name
        elif entry := next((entry for entry in self.entries.values() if entry.link == link), None):
            self._name = listed_name(self._context.cluster, entry)
            self.chosen_key = entry.key
        else:
            self._name = application.name if link.kind is LinkKind.GROUP and (application := self.application) else ""
        self.choice_changed.emit()


class RosterPage(StageView):
    """Base class for pages about client applications. A page refreshes whenever the traffic rates are updated, a status changes or another
    application is selected.
    """

    PARTS: ClassVar[tuple[Part, ...]] = (Part.RATES, Part.STATUSES)

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__()
        self._context = context
        self._roster = roster
        self._column = vbox(on=self, margins=0, spacing=0)
        set_background(self, "stage")
        roster.choice_changed.connect(self._refresh_when_seen)
