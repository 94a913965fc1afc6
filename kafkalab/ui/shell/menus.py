"""The menu bar: where each registered action goes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from typing import Final

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QMenuBar

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.widgets.actions import Action, ActionRegistry

MENUS: Final[Mapping[str, str]] = {
    translatable("File"): "clusters.* | records.import records.export | … | export.* | app.quit",
    translatable("Edit"): "edit.undo edit.redo | edit.copy … edit.find | edit.preferences",
    translatable("View"): (
        "go.cluster go.topic go.clients >Go | go.back go.forward go.palette | view.sidebar view.inspector view.timeline | … "
        "| >Theme >Layout window.full"
    ),
    translatable("Cluster"): (
        "topic.create clients.connect | programs.add_producer programs.add_consumer >Examples programs.stop_all | traffic.toggle "
        "traffic.settings | broker.add quorum.add access.* | …"
    ),
    translatable("Faults"): "node.kill node.stop node.pause node.restart | … | clock.* disk.* node.power_loss | link.heal link.heal_all",
    translatable("Help"): "help.here help.manual help.keys | … | help.about",
}
"""The order of each menu. ``|`` is a separator, ``>`` begins a submenu, and ``…`` stands for the other actions that ask for the menu."""
_SUBMENUS: Final = {"Go": translatable("Go to"), "Theme": translatable("Theme"), "Examples": translatable("Example programs")}
_NAMED: Final = frozenset(" ".join(MENUS.values()).split())


class MenuBar(QMenuBar):
    """The six menus. What acts on one thing is not here, but in that thing's context menu."""

    def __init__(self, registry: ActionRegistry, layouts: QMenu) -> None:
        super().__init__()
        self._registry = registry
        self.by_title = {title: self.addMenu(tr(title)) for title in MENUS}
        self._submenus = {"Layout": layouts} | {key: QMenu(tr(title), self) for key, title in _SUBMENUS.items()}
        for menu in (*self.by_title.values(), *self._submenus.values()):
            menu.setToolTipsVisible(True)
            menu.aboutToShow.connect(registry.refresh)
        registry.add(Action("go.menu", tr("Menu bar"), lambda: self.setActiveAction(self.actions()[0]), shortcut="F10"))
        registry.added.connect(self._fill)
        self._fill()

    def _fill(self) -> None:
        at: defaultdict[str, list[QAction]] = defaultdict(list)
        for action in self._registry:
            names = (action.id, f"{action.id.rpartition('.')[0]}.*")
            at[next((name for name in names if name in _NAMED), action.menu)].append(self._registry[action.id])
        for key in _SUBMENUS:
            self._submenus[key].clear()
            self._submenus[key].addActions(at[key])
        for title, menu in self.by_title.items():
            menu.clear()
            for name in MENUS[title].split():
                if name == "|":
                    menu.addSeparator()
                elif name.startswith(">"):
                    menu.addMenu(self._submenus[name[1:]])
                else:
                    menu.addActions(at[title if name == "…" else name])
