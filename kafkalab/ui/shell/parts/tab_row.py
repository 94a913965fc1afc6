"""The row of tabs below the page header.

A page shows at most six tabs. Related tabs share one entry in the tab bar, and a segmented control switches between them. Grouping does not
change the page and tab keys that lessons and saved layouts use.
"""

from collections.abc import Sequence
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QSizePolicy, QTabBar, QWidget

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.boxes import hbox


class TabGroup(NamedTuple):
    """Tabs that share one entry in a page's tab bar."""

    page: str
    title: str
    keys: tuple[str, ...]


GROUPS: Final = (
    TabGroup("Cluster", translatable("Nodes"), ("main", "java")),
    TabGroup("Cluster", translatable("Metadata"), ("zookeeper", "migration", "metadata", "metadata_log")),
    TabGroup("Cluster", translatable("Security"), ("acls",)),
    TabGroup("Learn", translatable("Lessons"), ("lessons", "folder")),
    TabGroup("Clients", translatable("Overview"), ("all", "connections")),
)


class TabLabel(NamedTuple):
    """A tab's page key, tab key and display title."""

    page: str
    key: str
    title: str


class _Entry(NamedTuple):
    title: str
    tabs: list[TabLabel]


def _entries(tabs: Sequence[TabLabel]) -> list[_Entry]:
    """Group the tabs. Each group takes the position of its first tab."""
    entries: dict[TabGroup | TabLabel, _Entry] = {}
    for tab in tabs:
        group = next((group for group in GROUPS if group.page == tab.page and tab.key in group.keys), None)
        entries.setdefault(group or tab, _Entry(tr(group.title) if group else tab.title, [])).tabs.append(tab)
    return list(entries.values())


class TabRow(QWidget):
    """Shows the main tab bar, and the subtabs if the current entry is a tab group. The page's corner widget is also shown if there is
    room.
    """

    chosen = Signal(str, str)  # emits the page key and the tab key
    clicked = Signal(str, str)

    def __init__(self) -> None:
        super().__init__()
        self.tabs: Sequence[TabLabel] = ()
        """The tabs in display order, including the tabs inside groups."""
        self._shown: tuple[Sequence[TabLabel], tuple[str, str]] | None = None
        self._entries: list[_Entry] = []
        self._last_used: dict[TabLabel, TabLabel] = {}  # the last used tab in each tab group, keyed by the group's first tab
        self._corner: QWidget | None = None
        self.bar = self._make_bar("page", tr("Tabs"))
        self.group_bar = self._make_bar("segments", tr("Views in this tab"))
        self._end = hbox(self.group_bar, margins=0, spacing=DOCK_PADDING)
        self._end.setAlignment(self.group_bar, Qt.AlignmentFlag.AlignVCenter)
        self._row = hbox((self.bar, 1), self._end, on=self, margins=(DOCK_PADDING, 0, DOCK_PADDING, 0), spacing=0)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def _make_bar(self, role: str, name: str) -> QTabBar:
        bar = QTabBar()
        bar.setDrawBase(False)
        bar.setExpanding(False)
        bar.setProperty("role", role)
        bar.setAccessibleName(name)
        bar.currentChanged.connect(partial(self._choose, bar, is_click=False))
        bar.tabBarClicked.connect(partial(self._choose, bar, is_click=True))
        return bar

    def add_corner(self, corner: QWidget) -> None:
        """Add a page's corner widget. It stays hidden until it is passed to :meth:`show_tabs`."""
        self._end.insertWidget(0, corner)
        corner.hide()

    def show_tabs(self, tabs: Sequence[TabLabel], current: tuple[str, str], corner: QWidget | None) -> None:
        """Show a page's tabs and select ``current``, which is a (page key, tab key) pair."""
        if self._shown == (tabs, current):
            return
        self._shown, self._entries = (tabs, current), _entries(tabs)
        self.tabs = [tab for entry in self._entries for tab in entry.tabs]
        index, index_in_group = self._position_of(*current)
        grouped = self._entries[index].tabs
        if len(grouped) > 1:
            self._last_used[grouped[0]] = grouped[index_in_group]
        _fill(self.bar, [entry.title for entry in self._entries], index)
        _fill(self.group_bar, [tab.title for tab in grouped], index_in_group)
        if self._corner is not None and self._corner is not corner:
            self._corner.hide()
        self._corner = corner
        self._arrange()

    def next_click(self, page: str, key: str) -> tuple[QTabBar, int] | None:
        """Return where the user has to click next to reach a tab, as (tab bar, index). Returns None if the tab is not in this row."""
        if not any((tab.page, tab.key) == (page, key) for tab in self.tabs):
            return None
        index, index_in_group = self._position_of(page, key)
        is_in_open_group = index == self.bar.currentIndex() and self.group_bar.count() > 1
        return (self.group_bar, index_in_group) if is_in_open_group else (self.bar, index)

    def _position_of(self, page: str, key: str) -> tuple[int, int]:
        return next(
            (index, index_in_group)
            for index, entry in enumerate(self._entries)
            for index_in_group, tab in enumerate(entry.tabs)
            if (tab.page, tab.key) == (page, key)
        )

    def _choose(self, bar: QTabBar, index: int, *, is_click: bool) -> None:
        if index < 0:
            return
        if bar is self.group_bar:
            tab = self._entries[self.bar.currentIndex()].tabs[index]
        else:
            grouped = self._entries[index].tabs
            tab = next((tab for tab in grouped if tab == self._last_used.get(grouped[0])), grouped[0])
        (self.clicked if is_click else self.chosen).emit(tab.page, tab.key)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()

    def _arrange(self) -> None:
        """Fit the row to a narrow window. Hide the corner widget first, and if that is not enough, move the subtabs to a second line."""
        needed = sum(bar.sizeHint().width() for bar in (self.bar, self.group_bar) if not bar.isHidden())
        spare = self.width() - 2 * DOCK_PADDING - needed
        self._row.setDirection(QBoxLayout.Direction.LeftToRight if spare >= 0 else QBoxLayout.Direction.TopToBottom)
        if self._corner is not None:
            self._corner.setVisible(self._corner.sizeHint().width() + DOCK_PADDING < spare)


def _fill(bar: QTabBar, titles: Sequence[str], current: int) -> None:
    captions = [caption(title) for title in titles]
    with QSignalBlocker(bar):
        if captions != [bar.tabText(index) for index in range(bar.count())]:
            while bar.count():
                bar.removeTab(0)
            for text in captions:
                bar.addTab(text)
            # A hidden QTabBar tells its layout about new tabs only when it is shown, and not even then if sizeHint() was called in between.
            # The layout would keep the empty bar's height, which it has cached if the window was restored as maximized or full screen.
            bar.updateGeometry()
        bar.setCurrentIndex(current)
    bar.setVisible(len(titles) > 1)
