"""Typed services that let features call one another without direct imports."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Protocol

from PySide6.QtWidgets import QWidget

from kafkalab.analysis.remembered import Arrangement
from kafkalab.ui.bridge.launcher import Launcher, StartProject
from kafkalab.ui.model.core.links import Link

if TYPE_CHECKING:
    from kafkalab.analysis.recording.recording import Recording
    from kafkalab.analysis.requests.row import Row
    from kafkalab.client.resets import OffsetChange
    from kafkalab.records.formats import FormatChoice
    from kafkalab.records.reading.shown import Detail
    from kafkalab.records.record import ListedRecord, RecordSource
    from kafkalab.ui.bridge.programs import Programs
    from kafkalab.ui.bridge.saved_clusters import Switcher
    from kafkalab.ui.model.core.applications import Application
    from kafkalab.ui.model.core.entities import Group
    from kafkalab.ui.model.diagnoses.notice import NoticeAction
    from kafkalab.ui.model.listings.client_entries import ClientEntry
    from kafkalab.ui.model.state.connect import ConnectorSign
    from kafkalab.ui.model.state.ledger import Scope


@dataclass(frozen=True, slots=True)
class RecordsFocus:
    """The records that the user is currently viewing."""

    topic: str
    partition: int | None
    record: ListedRecord | None
    sources: tuple[RecordSource, ...]
    """The sets of records that the user can export, with the most likely choice first."""
    key_format: FormatChoice
    value_format: FormatChoice
    selection: RecordSource | None = None
    detail: Detail | None = None
    """The decoded form of ``record``."""
    follows_writes: bool = False
    """Whether the view shows a written record without being reloaded."""
    columns: tuple[str, ...] = ()
    """The fields that the view shows as columns."""


class RecordsPage(Protocol):
    """A view in which the user can select a record."""

    def isVisible(self) -> bool: ...

    def records_focus(self) -> RecordsFocus | None: ...

    def reload(self) -> None: ...


class RecordsTab(RecordsPage, Protocol):
    def go_to(self, offset: int | None) -> None: ...

    def search_for(self, text: str) -> None: ...


@dataclass(slots=True)
class RequestsFocus:
    """Per-window state shared with the request lists."""

    row: Row | None = None
    """The selected request in the visible list."""
    banners: list[Callable[[], QWidget]] = field(default_factory=list)
    """Factories for widgets shown above the list on the Requests page."""


class CommandButton(NamedTuple):
    text: str
    press: Callable[[], object]
    is_primary: bool = False


class CommandPanel(NamedTuple):
    """What the table of applications shows of a program that KafkaLab can start or stop."""

    command: str = ""
    buttons: Sequence[CommandButton] = ()
    is_starting: bool = False


class Services:
    """The services available in one window. If an attribute has no default, the feature that provides the service sets it in its
    ``install`` function.
    """

    record_pane: Callable[[QWidget, Sequence[QWidget]], tuple[QWidget, Callable[[Detail], None]]]
    """Builds the inspector's view of a record, given the rows for its writer and readers and further buttons. Returns the view, and the
    function that shows a record in it.
    """
    programs: Programs
    """The built-in clients."""
    chosen_client: Callable[[], ClientEntry | None]
    """Returns the client that is selected on the map or on an application's page."""
    group_line: Callable[[Group], str]
    """Summarizes a group's state, members and protocol."""
    reset_panel: Callable[[Callable[[Sequence[OffsetChange] | None], None]], QWidget]
    """Builds the form that resets the shown group's offsets. The callback gets the changes to preview, or None while the form is closed."""
    show_timeline: Callable[[Link], None]
    """Opens the timeline, filtered by an item."""
    show_output: Callable[[float], None]
    """Opens the shown application's output at the line that was printed at this time."""
    show_client: Callable[[str], bool]
    """Opens the page of the application with this name or client id. Returns False if there is no such application."""
    show_recording: Callable[[Path, Recording, float | None], object]
    """Opens a recording in a window, positioned at the given time."""
    resend_dead_letters: Callable[[Sequence[ListedRecord]], None]
    """Opens the dialog that sends dead letters back to their original topics."""
    traced_value: Callable[[], str]
    """Returns the value that the Trace page shows, if any."""
    traced_scope: Callable[[], Scope | None]
    """Returns the part of the ledger that the Trace page lists, if any."""
    denial_card: Callable[[], tuple[QWidget, Callable[[Row | None], None]]]
    """Builds the card that explains denials. Returns it, and the function that shows those of one request in it, or all for None."""
    start_application: Callable[[str], None]
    """Starts the commands of the application with this name. A command that the user has not seen is shown first."""
    start_project: StartProject
    """Runs a Procfile's release command, and then starts its services. Returns False, and does nothing, if a service is running."""
    command_panel: Callable[[Application], CommandPanel]
    """Returns an application's command, and the buttons that control it."""

    def __init__(self) -> None:
        self.chosen_applications: Callable[[], Sequence[Application]] = tuple
        """Returns the applications whose rows are selected, if there are several."""
        self.clusters: Switcher | None = None
        """The saved clusters; None in a window that cannot switch clusters."""
        self.launcher = Launcher()
        """The commands and log files that the user has added."""
        self.arrangement = Arrangement()
        """Where the user has seen the nodes of the graph of applications and topics."""
        self.tour_offer: Callable[[], list[NoticeAction]] = list
        """Returns the button that starts the tour, while the tour is suggested to a new user."""
        self.unlisted: Callable[[], set[Link]] = set
        """Returns the items that the sidebar and Flow's project graph leave out."""
        self.is_disposable_group: Callable[[Group], bool] = lambda group: False
        """Whether changing a group affects no application of the user."""
        self.requests = RequestsFocus()
        self.records_pages: list[RecordsPage] = []
        """The views that list records, if they have been created."""
        self.connectors: Mapping[str, ConnectorSign] = {}
        """The state of each connector, keyed by name. Empty while the user is viewing a past state."""
        self.connector_listeners: list[Callable[[], None]] = []
        """Called when :attr:`connectors` changes."""
