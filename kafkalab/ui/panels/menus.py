"""The menu bar: where each registered action goes."""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import Final

from PySide6.QtWidgets import QMenu, QMenuBar

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.widgets.actions import ActionRegistry, RegisteredAction

MENUS: Final[Mapping[str, str]] = {
    translatable("File"): "… | export.* | app.quit",
    translatable("Edit"): "edit.undo edit.redo | edit.copy … edit.find | edit.preferences",
    translatable("View"): "… | theme.*",
    translatable("Cluster"): "node.kill node.stop node.pause node.restart cluster.restart_down | … | quorum.*",
    translatable("Topic"): "topic.create | … | cluster.elect partition.* | topic.delete",
    translatable("Group"): "…",
    translatable("Clients"): "clients.connect | … | traffic.*",
    translatable("Faults"): "… | clock.* | disk.* node.power_loss | link.heal*",
    translatable("Go"): "… | go.*_tab go.*_pane | go.back go.forward go.health | go.palette",
    translatable("Window"): "…",
    translatable("Help"): "help.here help.manual help.keys | … | help.about",
}
"""The order of each menu, as patterns of action names. ``|`` is a separator, and ``…`` the other actions that ask for this menu."""
_PLACES: Final = [(title, place, pattern) for title, order in MENUS.items() for place, pattern in enumerate(order.split())]


class MenuBar(QMenuBar):
    """Puts actions into their menus as they are registered. A menu without actions is hidden."""

    def __init__(self, registry: ActionRegistry) -> None:
        super().__init__()
        self.by_title: dict[str, QMenu] = {}
        self._places: dict[str, list[int]] = {title: [] for title in MENUS}
        """For each menu, the place in its order of each of its items."""
        for title in MENUS:
            menu = self.by_title[title] = self.addMenu(tr(title))
            menu.setToolTipsVisible(True)
            menu.menuAction().setVisible(False)
            menu.aboutToShow.connect(registry.refresh)
        for title, place, pattern in _PLACES:
            if pattern == "|":
                self.by_title[title].addSeparator()
                self._places[title].append(place)
        registry.added.connect(self._add)

    def _add(self, entry: RegisteredAction) -> None:
        if not entry.menu:
            return
        named = ((title, place) for title, place, pattern in _PLACES if fnmatchcase(entry.name, pattern))
        entry.menu, place = next(named, (entry.menu, MENUS[entry.menu].split().index("…")))
        menu, places = self.by_title[entry.menu], self._places[entry.menu]
        position = sum(other <= place for other in places)
        places.insert(position, place)
        if later := menu.actions()[position:]:
            menu.insertAction(later[0], entry.action)
        else:
            menu.addAction(entry.action)
        menu.menuAction().setVisible(True)
