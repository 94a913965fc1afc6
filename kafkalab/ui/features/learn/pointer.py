"""Guides the learner to the UI control that a lesson step uses. The next widget to click is outlined, and the navigation path is shown as
text.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple, Protocol, cast

from PySide6.QtCore import QObject, QRect, Qt, QTimer, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QApplication, QLineEdit, QMenu, QWidget

from kafkalab.learn.lessons.sights import MANUAL_CONTROLS
from kafkalab.ui.features.learn.sights import TABS, node_named, select_program
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.frame.menus import MenuBar
from kafkalab.ui.shell.frame.sidebar import Sidebar
from kafkalab.ui.shell.parts.stage import CLIENTS, GROUP, TOPIC
from kafkalab.ui.shell.services.flow import flow_page
from kafkalab.ui.theme.plain_text import without_mnemonic
from kafkalab.ui.widgets.ring import FOLLOW_MS, HALO, Ring

_OF_NODE: Final[Mapping[str, str]] = {
    **{verb: f"node.{verb}" for verb in ("kill", "stop", "pause", "restart")},
    **{verb: f"link.{verb}" for verb in ("isolate", "cut", "delay", "heal")},
    "resume": "node.pause",
    "power-loss": "node.power_loss",
}
_OF_PROGRAM: Final[Mapping[str, str]] = {
    **{f"{verb}-program": f"programs.{verb}" for verb in ("start", "stop", "crash", "duplicate")},
    "program-settings": "programs.edit",
}
_OF_TOPIC: Final[Mapping[str, str]] = {
    "write": "records.write",
    "generate": "records.generate",
    "add-partitions": "topics.add_partitions",
    "delete-records": "topics.delete_records",
    "elect-leaders": "topics.elect",
    "roll": "log.roll",
    "clean": "log.clean",
}
_OTHERS: Final[Mapping[str, str]] = {
    "heal": "link.heal_all",
    "restart-all": "cluster.restart_down",
    "add-broker": "broker.add",
    "create-topic": "topic.create",
    "add-producer": "programs.add_producer",
    "add-consumer": "programs.add_consumer",
    "reset-offsets": "groups.reset",
    "add-rule": "rules.add",
    "break": "rules.break",
    "migrate": "migration.next",
    "roll-back": "migration.back",
    "start-connect": "java.start_connect",
    "start-word-count": "java.start_word_count",
    "new-connector": "connect.create",
    "palette": "go.palette",
    "timeline": "view.timeline",
}
_IN_FLOW: Final[Mapping[str, str]] = {
    **{verb: verb for verb in MANUAL_CONTROLS},
    **{f"{verb}-program": verb for verb in ("start", "stop", "crash")},
    **{verb: verb for verb in ("kill", "restart", "resume")},
}
ACTION_IDS: Final[Mapping[str, str]] = {**_OF_NODE, **_OF_PROGRAM, **_OF_TOPIC, **_OTHERS}
"""Maps the control names in :data:`kafkalab.learn.lessons.sights.CONTROLS` to action ids."""


class _SupportsChooseSetting(Protocol):
    def choose_setting(self, name: str) -> None: ...


class PointedControl(NamedTuple):
    """The control to click next."""

    widget: QWidget
    way: Sequence[str]
    area: QRect | None = None
    """The area to highlight within the widget, or None for the whole widget."""
    entry: QAction | None = None
    """The menu entry that the learner should choose, if the control opens a menu."""
    action: QAction | None = None
    """The action that the click triggers. None if the click is only an intermediate navigation step."""


class Pointer(QObject):
    """Positions the ring that highlights a control during a lesson. If the learner has gone to another page, the ring highlights each
    control that they must click to get back.
    """

    way_changed = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._words: Sequence[str] = ()
        self._home: Link | None = None
        self.target: PointedControl | None = None
        self.ring = Ring(context.window)
        self._timer = QTimer(self, interval=FOLLOW_MS)
        self._timer.timeout.connect(self.follow)
        context.closing.connect(self._timer.stop)

    @property
    def way(self) -> str:
        """The path to the control, such as ``Faults ▸ Kill broker 2``. Empty if nothing is highlighted."""
        return "" if self.target is None else " ▸ ".join(filter(None, self.target.way))

    def point_at(self, words: Sequence[str], home: Link | None = None) -> None:
        """Highlight the control identified by ``words``, and select the resource that the control acts on. If ``words`` is empty, remove
        the highlight.

        :param home: the resource that the lesson step's page shows.
        """
        self._words, self._home = words, home
        if words:
            self._prepare(*words)
            self._timer.start()
        else:
            self._timer.stop()
        self.follow()

    def follow(self) -> None:
        """Move the highlight to the control that the learner should click next."""
        before = self.way
        target = self.target = self._find(*self._words) if self._words and not self._context.is_past else None
        if target is None:
            self.ring.hide()
        else:
            self.ring.surround_visible(target.widget, target.area or target.widget.rect())
        if target is not None and target.entry is not None and isinstance(menu := QApplication.activePopupWidget(), QMenu):
            self._highlight_menu_entry(menu, target.entry)
        if self.way != before:
            self.way_changed.emit()

    def _highlight_menu_entry(self, menu: QMenu, entry: QAction) -> None:
        if entry in menu.actions() and menu.findChild(Ring, options=Qt.FindChildOption.FindDirectChildrenOnly) is None:
            ring = Ring(menu)
            ring.surround(menu.actionGeometry(entry).adjusted(2, 2, -2, -2))
            menu.aboutToHide.connect(ring.deleteLater)

    # --- choosing what the control acts on --------------------------------------------------------

    def _prepare(self, word: str, name: str = "") -> None:
        context = self._context
        if word in _OF_NODE and name:
            self._select_node(node_named(name))
        elif word in _OF_PROGRAM:
            select_program(context, name)
        elif word == "segments" and (button := _visible(context.stage.findChildren(QAbstractButton, "segments"))) is not None:
            button.setChecked(True)
        elif word == "setting" and context.stage.tab.key == "settings":
            cast("_SupportsChooseSetting", context.stage.tab.content()).choose_setting(name)

    def _select_node(self, node: Link) -> None:
        """Select a node without leaving the current page. On a topic page, select one of the node's replicas instead."""
        context, link = self._context, node
        if context.stage.current == TOPIC and (topic := context.cluster.topics.get(context.topic)) is not None:
            held = (partition.partition for partition in topic.sorted_partitions if node.node_id in partition.replica_ids)
            link = Link.replica(topic.name, next(held, -1), node.node_id)
        elif context.stage.page.place:
            return
        if context.cluster.exists(link):
            context.selection.select(link)
            if context.registry["view.inspector"].isChecked():
                context.registry["view.inspector"].trigger()

    # --- finding the next click ---------------------------------------------------------------------

    def _find(self, word: str, name: str = "") -> PointedControl | None:
        context, stage = self._context, self._context.stage
        if (in_flow := self._in_flow(word, name)) is not None:
            return in_flow
        if word in MANUAL_CONTROLS:
            return self._tab(*TABS["flow"]) or self._in_flow("poll", "")
        if word in _OF_NODE and name:
            node, wanted = context.node, node_named(name)
            return self._action(_OF_NODE[word]) if node is not None and node.link == wanted else self._row(wanted)
        if word in _OF_PROGRAM:
            return self._tab(*TABS["programs"]) or self._program(name) or self._action(_OF_PROGRAM[word])
        if word in _OF_TOPIC:
            return self._action(_OF_TOPIC[word]) if stage.current == TOPIC else self._row(self._subject_of_page(TOPIC))
        if word in _OTHERS:
            return self._action(_OTHERS[word]) or self._row(self._home or self._subject_of_page(GROUP))
        return self._tab(*TABS[name]) if word == "tab" else self._widget(word, name)

    def _in_flow(self, word: str, name: str) -> PointedControl | None:
        """Find a button in the topic diagram, if that is the current page."""
        context = self._context
        if word not in _IN_FLOW or (context.stage.current, context.stage.tab.key) != TABS["flow"]:
            return None
        if (button := flow_page(context).find_button(_IN_FLOW[word], name)) is not None:
            return PointedControl(button.widget, [button.description], button.area)
        # Once *Your consumer* is down, Poll starts it again.
        program = context.services.programs.named(name)
        return self._in_flow("poll", "") if program is not None and program.spec.is_manual else None

    def _widget(self, word: str, name: str) -> PointedControl | None:
        context, stage = self._context, self._context.stage
        if word == "address":
            return PointedControl(context.top_bar.bootstrap, [])
        if word == "connect":
            return self._button([context.top_bar.connect_link])
        if word in ("field", "setting"):
            field = stage.tab.built and (stage.tab.built.focusProxy() or _visible(stage.tab.findChildren(QLineEdit)))
            return None if field is None else PointedControl(field, [name or field.accessibleName()])
        return self._button(stage.findChildren(QAbstractButton, word)) or self._in_banner(word)

    def _in_banner(self, word: str) -> PointedControl | None:
        """Find an action in the banner's context menu. Only its first action has a button."""
        banner = self._context.stage.diagnosis
        actions = banner.displayed.actions if banner.isVisible() and banner.displayed is not None else ()
        action = next((action for action in actions if action.action == word), None)
        return None if action is None else PointedControl(banner, [tr("Right-click the banner"), action.label])

    def _action(self, name: str) -> PointedControl | None:
        """Find the button for an action. If the action has no button, find the menu that contains it."""
        context, stage = self._context, self._context.stage
        if (button := self._button(context.window.findChildren(QAbstractButton, name))) is not None:
            return button._replace(action=context.registry[name])
        action, entry = next(spec for spec in context.registry if spec.id == name), context.registry[name]
        text, bar = without_mnemonic(entry.text()), cast("MenuBar", context.window.findChild(MenuBar))
        if (menu := bar.by_title.get(action.menu_in_bar)) is not None:
            return PointedControl(bar, [menu.title(), text], bar.actionGeometry(menu.menuAction()), entry, action=entry)
        if (stage.current if stage.page.kind is LinkKind.PLACE else stage.page.kind) in action.on:
            return PointedControl(stage.head.more, [stage.head.more.text(), text], entry=entry, action=entry)
        if LinkKind.NODE in action.on and (node := context.node) is not None:
            return self._row(node.link, stage.head.more.text(), text)
        pages = (page for page in stage.pages.values() if not page.place and (page.key in action.on or page.kind in action.on))
        return next((self._row(page.subject, stage.head.more.text(), text) for page in pages), None)

    def _button(self, buttons: Iterable[QAbstractButton]) -> PointedControl | None:
        button = _visible(buttons)
        return None if button is None else PointedControl(button, [without_mnemonic(button.text())])

    def _program(self, name: str) -> PointedControl | None:
        selected = self._context.services.programs.selected
        is_selected = selected is not None and selected.spec.name == name
        return None if is_selected else PointedControl(self._context.stage.tab, [tr("Select {name} in the table").format(name=name)])

    def _tab(self, page: str, key: str) -> PointedControl | None:
        """Return the control that the learner should click next in order to open a tab, or None if the tab is already visible."""
        stage = self._context.stage
        title = stage.tabs[page][key].title
        if (stage.current, stage.tab.key) == (page, key):
            return None
        if (click := stage.tab_row.next_click(page, key)) is None:
            return self._row(self._subject_of_page(page), title)
        bar, index = click
        way = [title] if bar.tabText(index).startswith(title) else [bar.tabText(index), title]
        return PointedControl(bar, way, bar.tabRect(index))

    def _subject_of_page(self, page: str) -> Link | None:
        is_home = self._home is not None and self._context.home_of(self._home)[0] == page
        return self._home if is_home else self._context.stage.pages[page].subject or Link.place(CLIENTS)

    def _row(self, link: Link | None, *further: str) -> PointedControl | None:
        sidebar = cast("Sidebar", self._context.window.findChild(Sidebar))
        if not (index := sidebar.model.index_of(link)).isValid():
            return None
        tree, path = sidebar.tree_of(index), [index]
        while path[0].parent().isValid():
            path.insert(0, path[0].parent())
        # If the row is hidden inside a collapsed parent, highlight that parent instead.
        first = next(depth for depth, row in enumerate(path) if row == index or not tree.isExpanded(row))
        area = tree.shown_rect(path[first]).adjusted(0, 2, -HALO - 2, -2)
        return PointedControl(tree.viewport(), [tr("Sidebar"), *(row.data() for row in path[first:]), *further], area)


def _visible[Widget: QWidget](widgets: Iterable[Widget]) -> Widget | None:
    return next((widget for widget in widgets if widget.isVisible()), None)
