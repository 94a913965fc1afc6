"""The central pane, called the *stage*. It shows one page at a time. From top to bottom, it contains a header, tabs, a diagnostic banner,
the tab's content, and messages.

A tab's content is built when it is first shown, so that its imports do not delay startup.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QCursor, QGuiApplication, QPaintEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.itemmodels.sidebar import Place
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.parts.page_head import Diagnosis, DiagnosisBox, Heading, PageHead
from kafkalab.ui.shell.parts.tab_row import TabLabel, TabRow
from kafkalab.ui.widgets.basic import Banner, EmptyState, hairline, release_focus
from kafkalab.ui.widgets.boxes import scroll_area, set_background, vbox

# Page keys. They are stored in settings files, so they must never be translated or renamed.
FLOW: Final = "Flow"
CLUSTER: Final = "Cluster"
NODE: Final = "Node"
TOPICS: Final = "Topics"
TOPIC: Final = "Topic"
CLIENTS: Final = "Clients"
CLIENT: Final = "Client"
GROUP: Final = CLIENT  # a group is shown on its application's page
WIDTH_MIN, HEIGHT_MIN = 424, 200
DIAGNOSIS_HEIGHT: Final = 58
"""The height of a two-line problem message, including its margins."""
POINTER_REST_MS: Final = 1_500

Build = Callable[[], QWidget]


@dataclass(frozen=True, slots=True)
class Page:
    """A page in the central pane. It is either a fixed page with its own sidebar entry, or a detail page that shows one entity, such as a
    topic.
    """

    key: str
    title: str
    heading: Callable[[], Heading]
    _: KW_ONLY
    order: int
    kind: LinkKind = LinkKind.PLACE
    other_kinds: Collection[LinkKind] = ()
    """The other kinds of entity that can be the subject of this detail page."""
    place: str = ""
    """The key of this page's parent in the sidebar, or an empty string for a top-level page. If the page shows a single entity, such as a
    topic, the sidebar lists all such entities under the parent.
    """
    thing: Callable[[], Link | None] | None = None
    """Returns the entity that a detail page is showing. None for all other pages."""
    parts: Collection[LinkKind] = ()
    """The other kinds of entity that the user can select without leaving this detail page. Selecting an entity of an unlisted kind opens
    that entity's own page.
    """
    buttons: Sequence[str] = ()
    """The action ids for up to two secondary buttons in the page header."""
    primary: str = ""
    corner: QWidget | None = None
    """A widget to show at the right end of the tab bar."""
    help_page: str = ""
    remark: Callable[[], str] = str
    """Short text, such as a count, to show on the right side of the page's row in the sidebar. Not used for detail pages."""
    rows: Callable[[], Sequence[Place]] | None = None
    """The rows to list under this page in the sidebar. Clicking any of them opens this page. Applies only to top-level pages."""
    is_listed: Callable[[], bool] = lambda: True
    """Whether the page currently appears in the sidebar. Applies only to top-level pages."""
    has_own_time: bool = False
    """Whether the page shows a stopped simulation. The window then hides what would describe the user's cluster next to it."""

    @property
    def kinds(self) -> tuple[LinkKind, ...]:
        """All kinds of entity that can be the page's subject."""
        return self.kind, *self.other_kinds

    @property
    def subject(self) -> Link | None:
        """A :class:`Link` to the entity that the page displays, or to the page itself."""
        return Link.place(self.key) if self.thing is None else self.thing()


class Tab(QWidget):
    """Holds a tab's content, or a message that explains why the tab is unavailable."""

    def __init__(self, key: str, title: str, build: Build, order: int = 0, help_page: str = "") -> None:
        super().__init__()
        self.key = key
        self.title = title
        self.order = order
        self.help_page = help_page
        self.why_not: Callable[[], str] = str
        self.is_offered: Callable[[], bool] = lambda: True
        """Whether the tab applies to this kind of cluster. If not, it is omitted from the tab bar."""
        self.facts: Callable[[], QAbstractItemModel] | None = None
        """For a custom-painted tab, a function that returns the same information as a table model."""
        self.is_about: LinkKind | None = None
        """The kind of entity that this tab describes. The inspector uses this to avoid repeating properties that the tab already shows."""
        self.has_own_notice = False
        """Whether the tab's content has its own area for reporting problems."""
        self.reserves_diagnosis_room = False
        """Whether to always reserve space for a diagnostic message, so that the message does not shift or cover the content when it
        appears.
        """
        self.asks_cluster = False
        """Whether the content comes from the running cluster rather than the model. Such content cannot be rewound."""
        self.takes_focus = False
        """Whether clicking the tab moves focus to its input field."""
        self.built: QWidget | None = None
        self.waits_for_paint = False
        """Whether building the content is deferred until after the next frame."""
        self._build = build
        self._refusal: EmptyState | None = None
        self._column = vbox(on=self, margins=0)

    def content(self) -> QWidget:
        """The content widget, which is built on first access."""
        if self.built is None:
            self.built = self._build()
            self._column.addWidget(self.built)
        return self.built

    def show_content(self) -> None:
        """Show the content, or the reason why it is unavailable."""
        reason = self.why_not()
        if reason and self._refusal is None:
            self._refusal = EmptyState(reason)
            self._column.addWidget(self._refusal)
        if self._refusal is not None:
            self._refusal.set_sentence(reason)
            self._refusal.setVisible(bool(reason))
        if not reason or self.built is not None:
            self.content().setVisible(not reason)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        if not self.waits_for_paint:
            self.show_content()

    def paintEvent(self, event: QPaintEvent) -> None:
        if self.waits_for_paint:
            self.waits_for_paint = False
            QTimer.singleShot(0, self, self.show_content)


class Stage(QWidget):
    """The central pane, which shows the current tab of the current page."""

    page_changed = Signal()
    tab_changed = Signal()
    """Emitted when the current tab or the current page changes."""
    refresh_requested = Signal()
    """Emitted when a page's heading or problem description needs updating even though the model has not changed."""

    def __init__(self) -> None:
        super().__init__()
        self.pages: dict[str, Page] = {}
        self.tabs: defaultdict[str, dict[str, Tab]] = defaultdict(dict)
        """The tabs in display order, keyed by page key and then by tab key. A feature may add a tab before another feature adds
        the page.
        """
        self.current = FLOW
        self._chosen: dict[str, str] = {}
        self._shown: Tab | None = None
        self._diagnosed: Tab | None = None
        """The tab that was active when the :class:`DiagnosisBox` was last positioned."""
        self._subject: Link | None = None
        self._pointer = QPoint()
        self.pointer_rest = QTimer(self, singleShot=True, interval=POINTER_REST_MS)
        self.pointer_rest.timeout.connect(self._settle_if_at_rest)
        self.head = PageHead()
        self.diagnosis = DiagnosisBox(is_dismissible=True)
        self.banner = Banner()
        self.tab_row = TabRow()
        self.tab_row.chosen.connect(self.show_page)
        self.tab_row.clicked.connect(self._clicked)
        self.bar = self.tab_row.bar
        self.body = QWidget()
        self._contents = vbox(on=self.body, margins=0)
        # In a small window or at a large UI scale, the tab scrolls instead of pushing the docks off the screen.
        scroll = self._scroll = scroll_area(self.body)
        scroll.setMinimumSize(WIDTH_MIN, HEIGHT_MIN)
        for widget in (self, self.body):
            set_background(widget, "stage")
        self._diagnosis_room = QWidget()
        self._diagnosis_room.setFixedHeight(0)
        self._diagnosis_room.installEventFilter(self)
        vbox(self.head, self.tab_row, hairline(), self._diagnosis_room, (scroll, 1), self.banner, on=self, margins=0, spacing=0)
        # Keep the widget for diagnostic messages out of the layout, because it sometimes has to overlap the page content.
        self.diagnosis.setParent(self)
        self.diagnosis.installEventFilter(self)
        self.diagnosis.height_changed.connect(self._place_diagnosis)

    def add_page(self, page: Page) -> None:
        """Add a page, positioned by its ``order``."""
        assert page.key not in self.pages, f"the page {page.key} exists already"
        self.pages = {entry.key: entry for entry in sorted([*self.pages.values(), page], key=lambda item: item.order)}
        if page.corner is not None:
            self.tab_row.add_corner(page.corner)

    def add_tab(self, page: str, tab: Tab) -> None:
        """Add a tab, positioned by its ``order``."""
        assert tab.key not in self.tabs[page], f"the page {page} has a tab {tab.key} already"
        self.tabs[page] = {entry.key: entry for entry in sorted([*self.tabs[page].values(), tab], key=lambda item: item.order)}
        tab.hide()
        self._contents.addWidget(tab)

    @property
    def page(self) -> Page:
        """The current page."""
        return self.pages[self.current]

    @property
    def tab(self) -> Tab:
        """The current tab."""
        return self.tab_of(self.current)

    @property
    def message_height(self) -> int:
        """The height that the message bar takes from the page."""
        return self.height() - self._scroll.y() - self._scroll.height()

    @property
    def shows_own_notice(self) -> bool:
        """Whether the current tab displays its own problem banner and fits on the page without scrolling. In a taller tab, the banner could
        scroll out of view.
        """
        return self.tab.has_own_notice and self.tab.minimumSizeHint().height() <= self._scroll.height() + self._diagnosis_room.height()

    def tab_of(self, page: str) -> Tab:
        """Return a page's most recently selected tab, falling back to its first available tab."""
        tabs = self.tabs[page]
        chosen = tabs.get(self._chosen.get(page, ""))
        if chosen is not None and chosen.is_offered():
            return chosen
        available = next((tab for tab in tabs.values() if tab.is_offered() and not tab.why_not()), None)
        return available or next(tab for tab in tabs.values() if tab.is_offered())

    def all_tabs(self) -> Iterator[Tab]:
        """The tabs of all pages."""
        for tabs in self.tabs.values():
            yield from tabs.values()

    def chosen_tab(self, page: str) -> str:
        """Return the tab that was last chosen for a page, or an empty string."""
        return self._chosen.get(page, "")

    def choose_tab(self, page: str, tab: str) -> None:
        """Set the tab to show when a page opens. An empty tab key is ignored."""
        if tab:
            self._chosen[page] = self.tabs[page][tab].key

    def show_page(self, key: str, tab: str = "") -> None:
        """Switch to a page, and optionally to a specific tab."""
        self.choose_tab(key, tab)
        before, is_other_page, self.current = self._shown, key != self.current or self._shown is None, key
        shown = self._shown = self.tab
        if shown is before:
            return
        self._show_tabs()
        if before is not None:
            release_focus(before, self)
            before.hide()
        if is_other_page:
            self.page_changed.emit()
        if self.isVisible():
            # Add the content before showing the tab, so that layout runs only once.
            shown.show_content()
        shown.show()
        self.tab_changed.emit()

    def update_available_tabs(self) -> None:
        """Update the tab bar for the current cluster, and switch away from a tab that no longer applies."""
        if self._shown is self.tab:
            self._show_tabs()
        elif self._shown is not None:
            self.show_page(self.current)

    def step_tab(self, step: int) -> None:
        """Switch to the next or previous tab, including nested tabs."""
        keys = [(tab.page, tab.key) for tab in self.tab_row.tabs]
        self.show_page(*keys[(keys.index((self.current, self.tab.key)) + step) % len(keys)])

    def _show_tabs(self) -> None:
        labels = [TabLabel(self.current, tab.key, tab.title) for tab in self.tabs[self.current].values() if tab.is_offered()]
        self.tab_row.show_tabs(labels, (self.current, self.tab.key), self.page.corner)

    def show_diagnosis(self, found: Diagnosis | None) -> None:
        """Show a description of the current problem directly below the tabs, or clear it."""
        if (subject := self.page.subject) != self._subject:
            # The whole content changes anyway, so there is nothing to keep in place.
            self._subject, self._diagnosed = subject, None
        self.diagnosis.show_diagnosis(found)
        self._place_diagnosis()

    def _place_diagnosis(self) -> None:
        """Position the box that describes the current problem. If a problem appears while the mouse is over the page, the box overlays the
        content until the mouse leaves or comes to rest. This keeps the content from shifting while the user aims at it.
        """
        box, room, tab = self.diagnosis, self._diagnosis_room, self._shown
        height = 0 if box.shown is None else box.fit_width(self.width())
        box.setGeometry(0, room.y(), self.width(), height)
        reserves_room = tab is not None and tab.reserves_diagnosis_room and not tab.has_own_notice
        wanted = max(height, DIAGNOSIS_HEIGHT if reserves_room else 0)
        if tab is not self._diagnosed or not self.body.underMouse():
            room.setFixedHeight(wanted)
        elif wanted != room.height() and not self.pointer_rest.isActive():
            self._pointer = QCursor.pos()
            self.pointer_rest.start()
        self._diagnosed = tab

    def _settle_if_at_rest(self) -> None:
        if QCursor.pos() == self._pointer and not QGuiApplication.mouseButtons():
            self._diagnosed = None
        self._place_diagnosis()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() in (QEvent.Type.Enter, QEvent.Type.LayoutRequest, QEvent.Type.Move):
            self._place_diagnosis()
        return False

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width():
            self._diagnosed = None
        self._place_diagnosis()

    def _clicked(self, page: str, key: str) -> None:
        if (tab := self.tabs[page][key]).takes_focus:
            self.show_page(page, key)
            tab.content().setFocus(Qt.FocusReason.ShortcutFocusReason)
