"""The main window: connects the top bar, the stage and the docks with the model, the selection and the actions."""

from __future__ import annotations

import logging
from pathlib import Path
from typing import Final

from PySide6.QtCore import QAbstractItemModel, QPoint, QSettings, Qt, QTimer, QUrl, Signal
from PySide6.QtGui import QAction, QCloseEvent, QDesktopServices, QGuiApplication, QKeySequence
from PySide6.QtWidgets import QApplication, QLineEdit, QMainWindow, QMenu, QMenuBar, QMessageBox, QVBoxLayout, QWidget

from kafkalab.ui.bridge.calls import PYTHON_PREFIX, Several, link_of
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.bridge.frame_meter import FrameMeter
from kafkalab.ui.dialogs.connect import ConnectDialog
from kafkalab.ui.dialogs.palette import CommandPalette
from kafkalab.ui.dialogs.shortcuts import ShortcutsDialog
from kafkalab.ui.dialogs.traffic import TrafficDialog
from kafkalab.ui.features.installing import install_features
from kafkalab.ui.model.changes import ChangeSet, Part
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.panels.closing import ClosingOverlay
from kafkalab.ui.panels.commands import ISOLATE_FROM, Commands
from kafkalab.ui.panels.context import WindowContext
from kafkalab.ui.panels.docks import EXPLORER, INSPECTOR, TIMELINE, Docks
from kafkalab.ui.panels.explorer import ExplorerPanel
from kafkalab.ui.panels.exports import Exports
from kafkalab.ui.panels.icon import window_icon
from kafkalab.ui.panels.menus import add_view_actions, add_window_actions, fill_menus
from kafkalab.ui.panels.settings import WindowSettings
from kafkalab.ui.panels.stage import CLIENTS, CLUSTER, TOPIC
from kafkalab.ui.panels.standard_views import add_standard_views, facts_of
from kafkalab.ui.panels.status import StatusLine
from kafkalab.ui.panels.timeline import TimelinePanel
from kafkalab.ui.scene.cluster_view import ClusterView
from kafkalab.ui.scene.failover_view import FailoverView
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.traffic import TrafficControls, TrafficStatus

_log = logging.getLogger(__name__)

TITLE: Final = "KafkaLab"
WIDTH, HEIGHT = 1440, 900
WIDTH_MIN, HEIGHT_MIN = 820, 520
SLOW_MS: Final = 120
"""Texts and tables are refreshed this often: faster changes could not be read."""
TICK_MS: Final = 1_000
_SLOW_PARTS: Final = frozenset(Part) - {Part.TIMELINE}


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
        self.setWindowTitle(TITLE)
        self.setWindowIcon(window_icon())
        self.setObjectName("main")
        self.setMinimumSize(WIDTH_MIN, HEIGHT_MIN)
        self.resize(WIDTH, HEIGHT)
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
        self.commands = Commands(cluster, gateway, self.selection, self.registry, self)
        add_window_actions(self.registry, self.selection, self)
        self._build_views()
        self._build_docks()
        self._build_bars()
        install_features(context)
        add_view_actions(self.registry, self.stage)
        fill_menus(self.menus, self.registry, self.docks, self)
        self.palette_panel = CommandPalette(self)
        self._closing_overlay = ClosingOverlay(self, cluster)
        self._closing_overlay.quit_now.connect(self.quit_now)
        self._traffic_dialog: TrafficDialog | None = None

        self._slow = QTimer(self)
        self._slow.setSingleShot(True)
        self._slow.setInterval(SLOW_MS)
        self._slow.timeout.connect(self._refresh_slowly)
        self._tick = QTimer(self)
        self._tick.setInterval(TICK_MS)
        self._tick.timeout.connect(self._each_second)
        self._tick.start()

        self.selection.changed.connect(self._selection_changed)
        self.gateway.busy_changed.connect(lambda _: self._show_busy())
        context.menu_requested.connect(self.show_context_menu)
        context.link_shown.connect(self._link_shown)
        context.help_requested.connect(self.show_manual)
        for panel in (self.top_bar, self.explorer, self.timeline):
            context.adopt(panel)
        self.registry[f"theme.{context.appearance.choice}"].setChecked(True)
        self._restore()
        self.selection.select(Link.cluster())
        self.refresh()

    # --- building ------------------------------------------------------------------------------------

    def _build_views(self) -> None:
        self.cluster_view = ClusterView(self.cluster)
        self.failover_view = FailoverView(self.cluster)
        add_standard_views(self.context, self.cluster_view, self.failover_view)
        self.stage.view_changed.connect(lambda _: self.registry.refresh())
        self.setCentralWidget(self.stage)
        for painted in (self.cluster_view, self.failover_view):
            painted.painted.connect(self._meter.add_paint)
            painted.selected.connect(self.selection.select)
            painted.activated.connect(self.show_link)
            painted.context_requested.connect(self.show_context_menu)
            painted.action_requested.connect(self.commands.take_notice_action)

    def _build_docks(self) -> None:
        self.explorer = ExplorerPanel(self.cluster, self.selection)
        self.traffic_controls = self._make_traffic_controls()
        self.inspector.add_extra(self.traffic_controls)
        self.inspector.action_requested.connect(self.commands.take_notice_action)
        self.timeline = TimelinePanel(self.cluster, self.selection)
        self.docks = Docks(self)
        self.docks.add(EXPLORER, self.explorer)
        self.docks.add(INSPECTOR, self.inspector)
        self.docks.add(TIMELINE, self.timeline, self.timeline.follow, self.timeline.filter)
        self.exports = Exports(self, self.stage, self.facts_of, self.timeline.model, self.tell)
        self.explorer.context_requested.connect(self.show_context_menu)
        self.explorer.activated.connect(self.show_link)
        self.timeline.activated.connect(self.show_link)

    def _build_bars(self) -> None:
        self.top_bar = self.context.top_bar
        self.top_bar.link_clicked.connect(self.show_link)
        self.top_bar.palette_requested.connect(self.open_palette)
        self.top_bar.connect_requested.connect(self.show_ways_in)
        self.menus = QMenuBar()
        head = QWidget()
        column = QVBoxLayout(head)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addWidget(self.menus)
        column.addWidget(self.top_bar)
        self.setMenuWidget(head)
        self.status = StatusLine(self.cluster)
        foot = self.statusBar()
        foot.setSizeGripEnabled(False)
        foot.addPermanentWidget(self.status, 1)

    def _make_traffic_controls(self) -> TrafficControls:
        made = TrafficControls(self.registry)
        made.rate_wanted.connect(self.gateway.set_workload_rate)
        made.acks_wanted.connect(self.gateway.set_workload_acks)
        return made

    # --- following the cluster -------------------------------------------------------------------------

    def apply(self, changes: ChangeSet) -> None:
        """Show what changed: painted views and events at once, texts and tables a moment later."""
        self.cluster_view.apply_change(changes)
        self.failover_view.apply_change(changes)
        self.explorer.apply(changes, self.cluster.now_ms)
        self.timeline.apply(changes)
        self._pending.parts |= changes.parts
        if not self._slow.isActive():
            self._slow.start()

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
        self._show_traffic_status()
        self._refresh_slowly()

    def _show_traffic_status(self) -> None:
        status: TrafficStatus | None = self.gateway.workload_status()  # type: ignore[assignment]  # the gateway does not name the class
        link = self.selection.link
        client = self.cluster.clients.get(link.name) if link is not None and link.kind is LinkKind.CLIENT else None
        # Only the producer of the sample traffic can be controlled from here.
        is_sample = client is not None and status is not None and client.kind == "producer" and client.client_ids == {status.client_id}
        self.traffic_controls.setVisible(is_sample and self.gateway.workload_running)
        self.traffic_controls.show_status(status)
        if self._traffic_dialog is not None and self._traffic_dialog.isVisible():
            self._traffic_dialog.controls.show_status(status)

    def _selection_changed(self, link: Link | None) -> None:
        self.cluster_view.set_selection(link)
        self.failover_view.set_selection(link)
        self._show_traffic_status()
        self.inspector.show_detail(None)

    def _show_busy(self) -> None:
        self.status.show_busy([command.text for command in self.gateway.under_way])

    # --- for commands ------------------------------------------------------------------

    def widget(self) -> QWidget:
        """The parent for dialogs."""
        return self

    def show_link(self, link: Link) -> None:
        """Select a thing, and switch to the view that shows most about it."""
        self.context.show_link(link)

    def _link_shown(self, link: Link) -> None:
        if link.kind is LinkKind.FAILOVER:
            self.failover_view.show_trouble()

    def show_all_clients(self) -> None:
        """Switch to the table of all connections."""
        self.stage.show_view(CLIENTS)
        for field in self.stage.current_view.findChildren(QLineEdit):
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
        self.stage.banner.say(str(result.failure), error=True)

    def tell(self, text: str, *, error: bool = False, action: QAction | None = None) -> None:
        """Show a message above the stage."""
        self.stage.banner.say(text, error=error, action=action)

    def show_view(self, name: str) -> None:
        """Switch to a view."""
        self.stage.show_view(name)

    def culprit(self) -> Link:
        """The thing that causes the cluster's health state."""
        return self.cluster.health.link

    def show_context_menu(self, link: Link, position: QPoint) -> None:
        """Select a thing, and open the menu of its actions."""
        self.selection.select(link)
        self.registry.refresh()
        menu = self.context_menu(link)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.popup(position)

    def context_menu(self, link: Link) -> QMenu:
        """The context menu for a thing."""
        menu = QMenu(self)
        menu.setToolTipsVisible(True)
        for name in [*self.context.menu_entries[link.kind], *self.commands.context_actions(link)]:
            if name == ISOLATE_FROM:
                self._add_isolations(menu, link)
            elif name:
                menu.addAction(self.registry[name])
            else:
                menu.addSeparator()
        menu.addSeparator()
        name = self.cluster.name_of(link)
        menu.addAction(f"Copy “{name}”", lambda: QGuiApplication.clipboard().setText(name))
        return menu

    def _add_isolations(self, menu: QMenu, link: Link) -> None:
        node = self.commands.target(link)
        if node is None:
            return
        choices = menu.addMenu(f"Isolate {node.name} from")
        choices.setToolTipsVisible(True)
        faults = self.commands.faults
        separated = False
        for isolation in faults.isolations(node.node_id):
            if link_of(isolation).other_id >= 0 and not separated and not isinstance(isolation, Several):
                choices.addSeparator()
                separated = True
            other = isolation.text(self.cluster.node_name).rpartition(" from ")[2]
            action = choices.addAction(other, lambda isolation=isolation: faults.do(isolation))  # type: ignore[misc]
            action.setToolTip(f"{PYTHON_PREFIX}{isolation.python}")

    def open_palette(self) -> None:
        """Open the command palette."""
        self.palette_panel.ask(self.commands.palette_entries(), self.commands.faults.typed_entry)

    # --- commands of the window ------------------------------------------------------------------------------------

    def copy(self) -> None:
        """Copy the facts about the selected thing to the clipboard."""
        shown = self.inspector.shown
        if shown is not None:
            lines = [shown.title, *(f"{fact.label}\t{fact.value}" for fact in self.inspector.facts())]
            QGuiApplication.clipboard().setText("\n".join(lines))

    def filter_timeline(self) -> None:
        """Put the keyboard focus into the timeline's filter."""
        self.docks[TIMELINE].show()
        self.timeline.filter.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.timeline.filter.selectAll()

    def show_traffic(self) -> None:
        """Open the dialog for the sample traffic."""
        if self._traffic_dialog is None:
            self._traffic_dialog = TrafficDialog(self, self._make_traffic_controls())
        self._traffic_dialog.show()
        self._traffic_dialog.raise_()
        self._show_traffic_status()

    def show_ways_in(self) -> None:
        """Open the dialog with addresses for clients."""
        dialog = ConnectDialog(self, self.gateway.ways_in(), self.theme, is_open=self.gateway.is_open())
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.open()

    def show_manual(self) -> None:
        """Open the manual beside the window."""
        from kafkalab.ui.dialogs.manual import ManualDialog, manual_dir

        folder = manual_dir()
        if folder is None:
            self.tell("This copy was installed without the manual.", error=True)
        else:
            ManualDialog(self, folder).show()

    def show_shortcuts(self) -> None:
        """Open the list of keyboard shortcuts."""
        rows = [
            (entry.menu, entry.action.text().replace("&", ""), entry.action.shortcut().toString(QKeySequence.SequenceFormat.NativeText))
            for entry in self.registry
            if not entry.action.shortcut().isEmpty()
        ]
        ShortcutsDialog(self, rows).open()

    def show_about(self) -> None:
        """Show versions, and the places of data, settings and log."""
        import platform

        from PySide6 import __version__ as qt_version

        from kafkalab import __version__

        places = (("Cluster", self.data_folder), ("Settings", self.settings.path), ("Log", self.log_file or "standard error"))
        box = QMessageBox(self)
        box.setWindowTitle(f"About {TITLE}")
        box.setTextFormat(Qt.TextFormat.PlainText)
        box.setIconPixmap(self.windowIcon().pixmap(64))
        box.setText(f"{TITLE} {__version__}\nA real Kafka cluster in a window.")
        parts = f"Python {platform.python_version()}, Qt for Python {qt_version}, {platform.system()} {platform.machine()}"
        box.setInformativeText("\n".join([parts, *(f"{name}: {place}" for name, place in places if place)]))
        box.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        box.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        box.open()

    def open_data_folder(self) -> None:
        """Open the cluster's folder in the file manager."""
        self._open(self.data_folder)

    def open_log_file(self) -> None:
        """Open the log in the default text editor."""
        self._open(self.log_file)

    def _open(self, path: Path | None) -> None:
        if path is not None and not QDesktopServices.openUrl(QUrl.fromLocalFile(str(path))):
            self.tell(f"No program can open {path}.", error=True)

    def come_to_front(self) -> None:
        """Bring the window to the front. A desktop that does not allow that highlights it in its task bar."""
        if self.isMinimized():
            self.setWindowState(self.windowState() & ~Qt.WindowState.WindowMinimized)
        self.show()
        self.raise_()
        self.activateWindow()
        QApplication.alert(self)

    def toggle_full_screen(self) -> None:
        """Enter or leave full screen."""
        self.setWindowState(self.windowState() ^ Qt.WindowState.WindowFullScreen)

    def toggle_internal(self) -> None:
        """Apply the menu item *Show internal topics*."""
        self.set_show_internal(self.registry["view.internal"].isChecked())

    def toggle_motion(self) -> None:
        """Apply the menu item *Reduce motion*."""
        self.set_reduced_motion(self.registry["view.motion"].isChecked())

    def set_show_internal(self, show: bool) -> None:
        """Show or hide internal topics in the explorer."""
        self.registry["view.internal"].setChecked(show)
        self.explorer.set_show_internal(show)
        self.settings.put("internal_topics", show)

    def set_reduced_motion(self, reduced: bool) -> None:
        """Switch animations off or on."""
        self.registry["view.motion"].setChecked(reduced)
        self.cluster_view.set_reduce_motion(reduced)
        self.failover_view.set_reduce_motion(reduced)
        self.context.appearance.set_reduced_motion(reduced)

    # --- theme -----------------------------------------------------------------------------------------------

    def set_theme_choice(self, choice: str) -> None:
        """``system``, ``light`` or ``dark``."""
        self.context.appearance.choose_theme(choice)
        self.registry[f"theme.{choice}"].setChecked(True)

    @property
    def theme(self) -> Theme:
        """The present theme."""
        return self.context.theme

    def facts_of(self, view: str) -> QAbstractItemModel:
        """The facts on show in a view, as a table."""
        return facts_of(self.context, view)

    # --- layout and leaving -----------------------------------------------------------------------------------

    def reset_layout(self) -> None:
        """Restore the original docks and sizes."""
        self.settings.forget_layout()
        self.docks.reset()

    def _restore(self) -> None:
        geometry, state = self.settings.blob("layout/geometry"), self.settings.blob("layout/docks")
        # Qt moves a window back that would be outside all screens.
        if geometry.isEmpty() or not self.restoreGeometry(geometry):
            room = self.screen().availableSize()
            self.resize(min(WIDTH, room.width()), min(HEIGHT, room.height()))
        if state.isEmpty() or not self.restoreState(state):
            self.docks.resize()
        self.stage.show_view(self.settings.text("layout/view", CLUSTER, self.stage.views))
        self.set_show_internal(self.settings.flag("internal_topics", False))
        self.set_reduced_motion(self.settings.flag("reduced_motion", False))

    def leave(self) -> None:
        """Quit, as if the user closed the window."""
        self.close()

    def save_settings(self) -> None:
        """Save layout and choices."""
        put = self.settings.put
        put("layout/geometry", self.saveGeometry())
        put("layout/docks", self.saveState())
        put("layout/view", self.stage.current)
        self.settings.save()

    def closeEvent(self, event: QCloseEvent) -> None:
        """Stop the cluster first. The window closes when that is done."""
        if self._may_close:
            event.accept()
            return
        event.ignore()
        if not self._is_closing:
            self._is_closing = True
            self.context.closing.emit()
            self.save_settings()
            self._closing_overlay.begin()
            self.closing.emit()

    def finish_closing(self) -> None:
        """The cluster has stopped: close the window."""
        self._may_close = True
        if not self._is_closing:
            self._is_closing = True
            self.context.closing.emit()
        self._tick.stop()
        self._slow.stop()
        self.close()
