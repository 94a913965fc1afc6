"""The window's own actions, and the menu bar with all actions."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Final, Protocol

from PySide6.QtGui import QActionGroup, QKeySequence
from PySide6.QtWidgets import QMenu, QMenuBar, QWidget

from kafkalab.ui.model.links import Link
from kafkalab.ui.panels.docks import Docks
from kafkalab.ui.panels.exports import Exports
from kafkalab.ui.panels.selection import Selection
from kafkalab.ui.panels.stage import CLIENTS, GROUPS, TOPIC, TRANSACTIONS, Stage
from kafkalab.ui.theme.style import CHOICES
from kafkalab.ui.widgets.actions import ActionRegistry

MENUS: Final = ("File", "Edit", "View", "Cluster", "Topic", "Group", "Clients", "Faults", "Go", "Window", "Help")
_AFTER_SEPARATOR: Final = (
    "app.quit",
    "topic.create",
    "traffic.toggle",
    "go.back",
    "go.palette",
    "cluster.restart_down",
    "quorum.add",
    "clock.jump",
    "disk.break",
    "link.heal",
)


class WindowCommands(Protocol):
    """What the actions call."""

    exports: Exports
    data_folder: Path | None
    log_file: Path | None

    def leave(self) -> None: ...
    def copy(self) -> None: ...
    def filter_timeline(self) -> None: ...
    def show_view(self, name: str) -> None: ...
    def show_link(self, link: Link) -> None: ...
    def culprit(self) -> Link: ...
    def open_palette(self) -> None: ...
    def show_traffic(self) -> None: ...
    def show_ways_in(self) -> None: ...
    def toggle_full_screen(self) -> None: ...
    def reset_layout(self) -> None: ...
    def toggle_internal(self) -> None: ...
    def toggle_motion(self) -> None: ...
    def set_theme_choice(self, choice: str) -> None: ...
    def show_manual(self) -> None: ...
    def show_shortcuts(self) -> None: ...
    def open_data_folder(self) -> None: ...
    def open_log_file(self) -> None: ...
    def show_about(self) -> None: ...


def add_window_actions(registry: ActionRegistry, selection: Selection, window: WindowCommands) -> None:
    """Register the actions that concern the window, not the cluster."""
    add = registry.add
    keys = QKeySequence.StandardKey
    add("export.picture", "Export view as image…", lambda: window.exports.picture(), menu="File", shortcut="Ctrl+E")
    add("export.table", "Export view as table…", lambda: window.exports.table(), menu="File", shortcut="Ctrl+Shift+E")
    add("export.timeline", "Export timeline…", lambda: window.exports.timeline(), menu="File")
    add("app.quit", "Quit", window.leave, menu="File", shortcut=keys.Quit)
    add(
        "edit.copy", "Copy", window.copy, menu="Edit", shortcut=keys.Copy, tip="Copies the facts about the selected thing", in_palette=False
    )
    add("edit.find", "Filter timeline", window.filter_timeline, menu="Edit", shortcut=keys.Find)
    add(
        "go.back",
        "Back",
        selection.back,
        menu="Go",
        shortcut=keys.Back,
        why_not=lambda: "" if selection.can_go_back else "There is no earlier selection.",
    )
    add(
        "go.forward",
        "Forward",
        selection.forward,
        menu="Go",
        shortcut=keys.Forward,
        why_not=lambda: "" if selection.can_go_forward else "There is no later selection.",
    )
    add("go.health", "Cluster health", lambda: window.show_link(window.culprit()), menu="Go", shortcut="Ctrl+H")
    add("go.palette", "Command palette…", window.open_palette, menu="Go", shortcut="Ctrl+K", in_palette=False)
    add("topic.show", "Show topic", lambda: window.show_view(TOPIC), in_palette=False)
    add("group.show", "Show group", lambda: window.show_view(GROUPS), in_palette=False)
    add("transactions.show", "Show transactions", lambda: window.show_view(TRANSACTIONS), in_palette=False)
    add("clients.show", "Show clients", lambda: window.show_view(CLIENTS), in_palette=False)
    add(
        "clients.connect",
        "Connect a client…",
        window.show_ways_in,
        menu="Cluster",
        shortcut="Ctrl+Shift+B",
        tip="Addresses for clients on this machine, in containers and elsewhere",
    )
    add("traffic.settings", "Sample traffic…", window.show_traffic, menu="Cluster", tip="Sets the rate and acks of the producer")
    add("window.full", "Full screen", window.toggle_full_screen, menu="Window", shortcut=keys.FullScreen, checkable=True)
    add("view.reset", "Reset layout", window.reset_layout, menu="View", tip="Restores the original docks")
    add(
        "view.internal",
        "Show internal topics",
        window.toggle_internal,
        menu="View",
        checkable=True,
    )
    add(
        "view.motion",
        "Reduce motion",
        window.toggle_motion,
        menu="View",
        checkable=True,
        tip="Shows arrowheads instead of moving dots; changes are instant",
    )
    for choice, text in zip(CHOICES, ("Theme: system", "Theme: light", "Theme: dark"), strict=True):
        add(f"theme.{choice}", text, lambda choice=choice: window.set_theme_choice(choice), checkable=True)  # type: ignore[misc]
    add("help.manual", "Manual", window.show_manual, menu="Help")
    add("help.keys", "Keyboard shortcuts", window.show_shortcuts, menu="Help", shortcut=keys.HelpContents)
    add(
        "help.data",
        "Open data folder",
        window.open_data_folder,
        menu="Help",
        why_not=lambda: "" if window.data_folder else "The cluster has no data folder.",
    )
    add(
        "help.log",
        "Open log file",
        window.open_log_file,
        menu="Help",
        why_not=lambda: "" if window.log_file else "The log goes to the terminal from which KafkaLab was started.",
    )
    add("help.about", "About KafkaLab", window.show_about, menu="Help")


def add_view_actions(registry: ActionRegistry, stage: Stage) -> None:
    """Register an action for each view of the stage."""
    for number, (key, view) in enumerate(stage.views.items(), 1):
        registry.add(f"go.{key.lower()}", view.title, partial(stage.show_view, key), menu="Go", shortcut=f"Ctrl+{number % 10}")


def fill_menus(bar: QMenuBar, registry: ActionRegistry, docks: Docks, parent: QWidget) -> None:
    """Put each registered action into its menu."""
    menus: dict[str, QMenu] = {}
    for title in filter(registry.in_menu, MENUS):
        menu = menus[title] = bar.addMenu(title)
        menu.setToolTipsVisible(True)
        menu.aboutToShow.connect(registry.refresh)
        for action in registry.in_menu(title):
            if action.objectName() in _AFTER_SEPARATOR:
                menu.addSeparator()
            menu.addAction(action)
    themes = QActionGroup(parent)
    theme_menu = QMenu("Theme", parent)
    for choice in CHOICES:
        themes.addAction(registry[f"theme.{choice}"])
        theme_menu.addAction(registry[f"theme.{choice}"])
    menus["View"].insertMenu(registry["view.reset"], theme_menu)
    for dock in docks:
        menus["Window"].addAction(dock.toggleViewAction())
    registry.added.connect(lambda entry: entry.menu and menus[entry.menu].addAction(entry.action))
