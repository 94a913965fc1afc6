"""The stage in the middle of the window: views as tabs, tabs within each view, and messages above them.

The content of a tab is built when it is first shown, so that the start does not wait for its imports.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QSignalBlocker, Qt, QTimer, Signal
from PySide6.QtGui import QPaintEvent, QShowEvent
from PySide6.QtWidgets import QFrame, QScrollArea, QSizePolicy, QSplitter, QTabWidget, QVBoxLayout, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.widgets.basic import Banner, EmptyState

# The keys of the views. Settings files contain them, so they are never translated or renamed.
CLUSTER: Final = "Cluster"
TOPIC: Final = "Topic"
RECORDS: Final = "Records"
GROUPS: Final = "Groups"
FAILOVER: Final = "Failover"
CLIENTS: Final = "Clients"
PROGRAMS: Final = "Programs"
TRANSACTIONS: Final = "Transactions"
VIEWS: Final = (CLUSTER, TOPIC, GROUPS, FAILOVER, CLIENTS, TRANSACTIONS)
"""The views that need no feature."""
OVERVIEW: Final = "overview"
"""The key of the page above the tabs of a view."""
WIDTH_MIN, HEIGHT_MIN = 424, 200

_VIEW_OF: Final = {
    LinkKind.TOPIC: TOPIC,
    LinkKind.PARTITION: TOPIC,
    LinkKind.REPLICA: TOPIC,
    LinkKind.GROUP: GROUPS,
    LinkKind.TRANSACTION: TRANSACTIONS,
    LinkKind.CLIENT: CLIENTS,
    LinkKind.CONNECTION: CLIENTS,
    LinkKind.FAILOVER: FAILOVER,
}

Build = Callable[[], QWidget]


def view_of(link: Link) -> str:
    """The view that shows most about a thing."""
    return _VIEW_OF.get(link.kind, CLUSTER)


class Page(QWidget):
    """Holds the content of one tab, or the reason why it is not available."""

    def __init__(self, key: str, build: Build, order: int = 0, help_page: str = "") -> None:
        super().__init__()
        self.key = key
        self.order = order
        self.help_page = help_page
        self.why_not: Callable[[], str] = str
        self.facts: Callable[[], QAbstractItemModel] | None = None
        """The content as a table, if it is painted."""
        self.built: QWidget | None = None
        self.waits_for_paint = False
        """Whether the content is only built after the next frame."""
        self._build = build
        self._refusal: EmptyState | None = None
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def content(self) -> QWidget:
        """The content, which is built now if need be."""
        if self.built is None:
            self.built = self._build()
            self._column.addWidget(self.built)
        return self.built

    def show_content(self) -> None:
        """Show the content, or why there is none."""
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


def _tab_widget(name: str) -> QTabWidget:
    tabs = QTabWidget()
    tabs.setDocumentMode(True)
    tabs.tabBar().setDrawBase(False)
    tabs.tabBar().setExpanding(False)
    tabs.setAccessibleName(name)
    tabs.tabBar().setAccessibleName(name)
    return tabs


class View(QSplitter):
    """One view of the stage: its tabs, below an overview if it has one. A single tab has no tab bar."""

    def __init__(self, key: str, title: str, order: int, help_page: str) -> None:
        super().__init__(Qt.Orientation.Vertical)
        self.key = key
        self.title = title
        self.order = order
        self.help_page = help_page
        self.pages: dict[str, Page] = {}
        self.tabs = _tab_widget(title)
        self.tabs.setTabBarAutoHide(True)
        self.tabs.tabBar().setProperty("role", "inner")
        self.setObjectName(f"view.{key.lower()}")
        self.setHandleWidth(1)
        self.setChildrenCollapsible(False)
        self.addWidget(self.tabs)

    @property
    def current(self) -> Page:
        """The page of the current tab."""
        page = self.tabs.currentWidget()
        assert isinstance(page, Page), f"the view {self.key} has no tab"
        return page

    def show_tab(self, key: str) -> None:
        """Switch to a tab, if ``key`` names one."""
        if key and key != OVERVIEW:
            self.tabs.setCurrentWidget(self.pages[key])

    def add(self, page: Page, title: str) -> None:
        """Add a tab or the overview. It replaces a page of the same key."""
        with QSignalBlocker(self.tabs):
            if (replaced := self.pages.pop(page.key, None)) is not None:
                replaced.setParent(None)
            if page.key == OVERVIEW:
                self.insertWidget(0, page)
                self.setSizes([1_000, 2_000])
            else:
                self.tabs.insertTab(sum(one.key != OVERVIEW and one.order <= page.order for one in self.pages.values()), page, title)
                self.tabs.setCurrentIndex(0)
        self.pages[page.key] = page


class Stage(QWidget):
    """The views and the message banner."""

    view_changed = Signal(str)
    """Another view is shown, or another tab of the view."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.views: dict[str, View] = {}
        """In the order of their tabs."""
        self.banner = Banner()
        self.tabs = _tab_widget(tr("Views"))
        self.tabs.currentChanged.connect(self._changed)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addWidget(self.banner)
        # In a small window, or at a large scale, a view scrolls rather than pushes the docks off the screen.
        scroll = QScrollArea()
        scroll.setWidget(self.tabs)
        scroll.setWidgetResizable(True)
        scroll.setFrameShape(QFrame.Shape.NoFrame)
        scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        scroll.setMinimumSize(WIDTH_MIN, HEIGHT_MIN)
        column.addWidget(scroll, 1)

    def add(self, view: View) -> None:
        """Add a view at the place that its order gives."""
        assert view.key not in self.views, f"the view {view.key} exists already"
        self.views = {one.key: one for one in sorted([*self.views.values(), view], key=lambda one: one.order)}
        with QSignalBlocker(self.tabs):
            self.tabs.insertTab(list(self.views).index(view.key), view, view.title)
        view.tabs.currentChanged.connect(self._changed)

    @property
    def current(self) -> str:
        """The key of the current view."""
        return list(self.views)[self.tabs.currentIndex()]

    @property
    def current_view(self) -> View:
        """The current view."""
        return self.views[self.current]

    def pages(self) -> Iterator[Page]:
        """The pages of all views."""
        for view in self.views.values():
            yield from view.pages.values()

    def show_view(self, key: str, tab: str = "") -> None:
        """Switch to a view, and to one of its tabs if that is given."""
        self.views[key].show_tab(tab)
        self.tabs.setCurrentWidget(self.views[key])

    def _changed(self) -> None:
        # Only the current view decides how much room is needed.
        for view in self.views.values():
            policy = QSizePolicy.Policy.Expanding if view is self.current_view else QSizePolicy.Policy.Ignored
            view.setSizePolicy(policy, policy)
        self.view_changed.emit(self.current)
