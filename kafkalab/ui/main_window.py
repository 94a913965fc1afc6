"""The main window: connects the top bar, the stage and the docks with the model, the selection and the actions."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QPoint, QSettings, Qt, QTimer, Signal
from PySide6.QtGui import QAction, QCloseEvent, QDragEnterEvent, QDropEvent
from PySide6.QtWidgets import QApplication, QLineEdit, QMainWindow, QMenu, QVBoxLayout, QWidget

from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.bridge.fault_undo import FaultUndo
from kafkalab.ui.bridge.frame_meter import FrameMeter
from kafkalab.ui.bridge.preloading import preload_next
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.features.installing import install_features
from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import ChangeSet, Part
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.closing import ClosingOverlay
from kafkalab.ui.shell.commands import Commands
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.context_menus import context_menu
from kafkalab.ui.shell.docks import EXPLORER, INSPECTOR, TIMELINE, Docks
from kafkalab.ui.shell.drops import dropped_paths, take_drop
from kafkalab.ui.shell.exports import Exports
from kafkalab.ui.shell.facts import facts_of
from kafkalab.ui.shell.help import TITLE, Help
from kafkalab.ui.shell.icon import window_icon
from kafkalab.ui.shell.layouts import Layouts
from kafkalab.ui.shell.leaving import ask_to_leave
from kafkalab.ui.shell.menus import MenuBar
from kafkalab.ui.shell.navigation import Navigation
from kafkalab.ui.shell.palette import CommandPalette
from kafkalab.ui.shell.sample_traffic import SampleTraffic
from kafkalab.ui.shell.sidebar import ExplorerPanel
from kafkalab.ui.shell.stage import CLIENTS, CLUSTER, FAILOVER, GROUPS, TOPIC
from kafkalab.ui.shell.status import StatusLine
from kafkalab.ui.shell.timeline import TimelinePanel
from kafkalab.ui.shell.window_actions import add_window_actions
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.row_table import RowTable

WIDTH_MIN, HEIGHT_MIN = 820, 520
SLOW_MS: Final = 120
"""Texts and tables are refreshed this often: faster changes could not be read."""
TICK_MS: Final = 1_000
_SLOW_PARTS: Final = frozenset(Part) - {Part.TIMELINE}
_HEARTBEAT_PARTS: Final = frozenset({Part.RATES, Part.CONNECTIONS, Part.QUORUM_OFFSETS})
"""These change in a cluster without clients too."""
_HEARTBEAT_KINDS: Final = frozenset({LinkKind.NODE, LinkKind.QUORUM, LinkKind.CONNECTION, LinkKind.LINK})
"""The things in whose facts those changes show."""


class MainWindow(QMainWindow):
    """Shows the changes passed to :meth:`apply`, and sends the user's commands to the gateway."""

    closing = Signal()
    """The user closes the window: stop the cluster, then call :meth:`finish_closing`."""
    quit_now = Signal()
    """The user does not want to wait for the cluster to stop."""

    def __init__(
        self,
        cluster: ClusterModel,
        gateway: CommandGateway,
        settings: QSettings,
        *,
        meter: FrameMeter | None = None,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(TITLE))
        self.setWindowIcon(window_icon())
        self.setObjectName("main")
        self.setMinimumSize(WIDTH_MIN, HEIGHT_MIN)
        self.setAcceptDrops(True)
        self.setDockNestingEnabled(True)
        self.cluster = cluster
        self.gateway = gateway
        self.settings = WindowSettings(settings)
        self.data_folder: Path | None = None
        """The cluster's files; None until the folder is known."""
        self.log_file: Path | None = None
        """None if the log goes to a terminal."""
        self._meter = meter or FrameMeter()
        self._pending = ChangeSet()
        self._may_close = False
        self._is_closing = False

        context = self.context = WindowContext(self, cluster, gateway, self.settings)
        self.selection, self.registry, self.stage, self.inspector = context.selection, context.registry, context.stage, context.inspector
        self.menus = MenuBar(self.registry)
        self.commands = Commands(cluster, gateway, self.selection, self.registry, context.questions, self)
        FaultUndo(cluster, gateway, context.undo)
        self._build_views()
        self._build_docks()
        self._build_bars()
        self._add_actions()
        navigation = Navigation(context, self.docks)
        install_features(context)
        navigation.add_view_actions()
        self.palette_panel = CommandPalette(self)
        self._closing_overlay = ClosingOverlay(self, cluster)
        self._closing_overlay.quit_now.connect(self.quit_now)

        self._slow = QTimer(self)
        self._slow.setSingleShot(True)
        self._slow.setInterval(SLOW_MS)
        self._slow.timeout.connect(self._refresh_slowly)
        self._tick = QTimer(self)
        self._tick.setInterval(TICK_MS)
        self._tick.timeout.connect(self._each_second)
        self._tick.timeout.connect(preload_next)
        self._tick.start()

        self.selection.changed.connect(self._selection_changed)
        context.menu_requested.connect(self.show_context_menu)
        context.appearance.changed.connect(self._apply_motion)
        for panel in (self.top_bar, self.explorer, self.timeline):
            context.adopt(panel)
        self._apply_motion()
        self.set_show_internal(self.settings.flag("internal_topics", False))
        self.layouts.restore_last()
        self.explorer.tree.setFocus()
        self.selection.select(Link.cluster())
        self.refresh()

    # --- building ------------------------------------------------------------------------------------

    def _build_views(self) -> None:
        add = self.context.add_view
        add(CLUSTER, tr("Cluster"), order=10)
        add(TOPIC, tr("Topics"), order=20, help_page="topics.md")
        add(GROUPS, tr("Groups"), order=40, help_page="groups.md")
        add(FAILOVER, tr("Failover"), order=50)
        add(CLIENTS, tr("Clients"), order=60, help_page="clients.md")
        self.stage.view_changed.connect(lambda _: self.registry.refresh())
        self.setCentralWidget(self.stage)
        self.context.painted.connect(self._meter.add_paint)
        self.context.notice_chosen.connect(self.commands.take_notice_action)

    def _build_docks(self) -> None:
        self.explorer = ExplorerPanel(self.cluster, self.selection)
        self.traffic = SampleTraffic(self.context)
        self.inspector.action_requested.connect(self.commands.take_notice_action)
        self.timeline = TimelinePanel(self.cluster, self.selection)
        self.docks = Docks(self)
        self.docks.add(EXPLORER, self.explorer)
        self.docks.add(INSPECTOR, self.inspector)
        self.docks.add(TIMELINE, self.timeline, self.timeline.follow, self.timeline.filter)
        self.layouts = Layouts(self.context, self.docks)
        self.explorer.context_requested.connect(self.show_context_menu)
        self.explorer.activated.connect(self.show_link)
        self.timeline.activated.connect(self.show_link)

    def _build_bars(self) -> None:
        self.top_bar = self.context.top_bar
        self.top_bar.link_clicked.connect(self.show_link)
        self.top_bar.palette_requested.connect(self.open_palette)
        self.top_bar.connect_requested.connect(lambda: self.registry["clients.connect"].trigger())
        head = QWidget()
        column = QVBoxLayout(head)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addWidget(self.menus)
        column.addWidget(self.top_bar)
        self.setMenuWidget(head)
        self.status = StatusLine(self.context, self.layouts.menu)
        foot = self.statusBar()
        foot.setSizeGripEnabled(False)
        foot.addPermanentWidget(self.status, 1)

    def _add_actions(self) -> None:
        add_window_actions(self.context)
        self.exports = Exports(self.context, self.timeline.model)
        self.help = Help(self.context, self)
        add = self.registry.add
        self.top_bar.follow_palette(
            add("go.palette", tr("Command palette…"), self.open_palette, menu="Go", shortcut="Ctrl+K", in_palette=False)
        )
        tip = tr("Addresses for clients on this machine, in containers and elsewhere")
        add("clients.connect", tr("Connect a client…"), self._show_ways_in, menu="Clients", shortcut="Ctrl+Shift+B", tip=tip)
        add(
            "view.internal",
            tr("Show internal topics"),
            lambda: self.set_show_internal(self.registry["view.internal"].isChecked()),
            menu="View",
            checkable=True,
        )
        self.menus.by_title["View"].addSeparator()
        self.menus.by_title["View"].addMenu(self.layouts.menu)
        self.menus.by_title["Window"].addActions([dock.toggleViewAction() for dock in self.docks])

    # --- following the cluster -------------------------------------------------------------------------

    def apply(self, changes: ChangeSet) -> None:
        """Show what changed: painted views and events at once, texts and tables a moment later."""
        self.context.frame_changed.emit(changes)
        self.explorer.apply(changes, self.cluster.now_ms)
        self.timeline.apply(changes)
        self._pending.parts |= changes.parts
        if not self._slow.isActive() and not self._can_wait_for_tick(changes):
            self._slow.start()

    def _can_wait_for_tick(self, changes: ChangeSet) -> bool:
        """Whether only the nodes' heartbeats have changed something, and neither the inspector nor a curve shows it."""
        cluster, link = self.cluster, self.selection.link
        if not changes.parts <= _HEARTBEAT_PARTS or (link is not None and link.kind in _HEARTBEAT_KINDS):
            return False
        return not (cluster.clients or any(cluster.produce_history.values) or any(cluster.fetch_history.values))

    def refresh(self) -> None:
        """Show the present state of everything."""
        self.explorer.refresh(self.cluster.now_ms)
        self.top_bar.refresh()
        self._pending.parts |= _SLOW_PARTS
        self._refresh_slowly()

    def _refresh_slowly(self) -> None:
        changes, self._pending = self._pending, ChangeSet()
        with self._meter.measure():
            self.top_bar.apply(changes)
            self.context.changed.emit(changes)
            if changes.touches(Part.NODES, Part.QUORUM, Part.TOPICS, Part.PARTITIONS, Part.CLIENTS, Part.FAULTS):
                self.registry.refresh()
            if changes.touches(Part.NODES, Part.TOPICS):
                self.top_bar.bootstrap.set_address(self.commands.bootstrap())
                self.top_bar.set_open(self.gateway.is_open())
            # Both show how long ago a node went down.
            self.explorer.tick(self.cluster.now_ms)
            self.inspector.refresh(self.cluster.now_ms)
            self.status.refresh()
            if self._is_closing:
                self._closing_overlay.refresh()

    def _each_second(self) -> None:
        self.status.show_frames(self._meter.frames_per_second(), self._meter.percentile_ms())
        self.traffic.refresh()
        self._refresh_slowly()

    def _selection_changed(self, link: Link | None) -> None:
        self.inspector.show_detail(None)

    def _apply_motion(self) -> None:
        self.setAnimated(not self.context.appearance.reduced_motion)

    # --- for commands ------------------------------------------------------------------

    def widget(self) -> QWidget:
        """The parent for dialogs."""
        return self

    def show_link(self, link: Link) -> None:
        """Select a thing, and switch to the view that shows most about it."""
        self.context.show_link(link)

    def show_all_clients(self) -> None:
        """Switch to the table of all connections."""
        self.stage.show_view(CLIENTS)
        for field in self.stage.current_view.findChildren(QLineEdit):
            if field.isClearButtonEnabled():
                field.clear()

    def explain(self, link: Link) -> None:
        """Show the latest event of a thing in the timeline."""
        self.docks[TIMELINE].show()
        self.docks[TIMELINE].raise_()
        if not self.timeline.reveal(link):
            self.selection.select(link)

    def shown_topic(self) -> str:
        """The topic of the current view, or an empty string."""
        return self.context.topic if self.stage.current == TOPIC else ""

    def tell_failure(self, result: CommandResult) -> None:
        """Show why a command failed, and what to do."""
        self.context.tell_failure(result)

    def tell(self, text: str, *, error: bool = False, action: QAction | None = None) -> None:
        """Show a message above the stage."""
        self.context.tell(text, error=error, action=action)

    def show_context_menu(self, link: Link, position: QPoint) -> None:
        """Select a thing, and open the menu of its actions."""
        self.selection.select(link)
        self.registry.refresh()
        menu = self.context_menu(link)
        below = self.childAt(self.mapFromGlobal(position))
        if below is not None and isinstance(table := below.parent(), RowTable):
            table.fill_menu(menu.addMenu(tr("Table")), table.indexAt(below.mapFromGlobal(position)))
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.popup(position)

    def context_menu(self, link: Link) -> QMenu:
        """The context menu for a thing."""
        return context_menu(self.context, self.commands, link)

    def open_palette(self) -> None:
        """Open the command palette."""
        self.palette_panel.ask(self.commands.palette_entries(), self.commands.faults.typed_entry)

    # --- commands of the window ------------------------------------------------------------------------------------

    def _show_ways_in(self) -> None:
        from kafkalab.ui.shell.dialogs.connect import ConnectDialog

        dialog = ConnectDialog(self, self.gateway.ways_in(), self.theme, is_open=self.gateway.is_open(), access=self.gateway.access())
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.open()

    def come_to_front(self) -> None:
        """Bring the window to the front. A desktop that does not allow that highlights it in its task bar."""
        if self.isMinimized():
            self.setWindowState(self.windowState() & ~Qt.WindowState.WindowMinimized)
        self.show()
        self.raise_()
        self.activateWindow()
        QApplication.alert(self)

    def set_show_internal(self, show: bool) -> None:
        """Show or hide internal topics in the explorer."""
        self.registry["view.internal"].setChecked(show)
        self.explorer.set_show_internal(show)
        self.settings.put("internal_topics", show)

    def set_theme_choice(self, choice: str) -> None:
        """Switch to a theme by its name, or to ``system``."""
        self.context.appearance.choose_theme(choice)

    @property
    def theme(self) -> Theme:
        """The present theme."""
        return self.context.theme

    def facts_of(self, view: str) -> QAbstractItemModel:
        """The facts on show in a view, as a table."""
        return facts_of(self.context, view)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        # Never a move: the file manager would delete the file.
        event.setDropAction(Qt.DropAction.CopyAction)
        event.setAccepted(bool(dropped_paths(event.mimeData())))

    def dropEvent(self, event: QDropEvent) -> None:
        if paths := dropped_paths(event.mimeData()):
            event.setDropAction(Qt.DropAction.CopyAction)
            event.accept()
            take_drop(self.context, paths, self.mapToGlobal(event.position().toPoint()))

    # --- leaving -----------------------------------------------------------------------------------

    def leave(self) -> None:
        """Begin to close, without asking about unfinished work."""
        if not self._is_closing:
            self._is_closing = True
            self.context.closing.emit()
            self.save_settings()
            if self.cluster.attachment is None:
                self._closing_overlay.begin()
            self.closing.emit()

    def save_settings(self) -> None:
        """Save layout and choices."""
        self.layouts.keep_last()
        self.settings.save()

    def closeEvent(self, event: QCloseEvent) -> None:
        """Stop the cluster first. The window closes when that is done."""
        if self._may_close:
            event.accept()
            return
        event.ignore()
        ask_to_leave(self.context, self.leave)

    def finish_closing(self) -> None:
        """The cluster has stopped: close the window."""
        self._may_close = True
        if not self._is_closing:
            self._is_closing = True
            self.context.closing.emit()
        self._tick.stop()
        self._slow.stop()
        self.close()
