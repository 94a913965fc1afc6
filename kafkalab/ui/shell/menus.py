"""The menu bar: where each registered action goes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from PySide6.QtWidgets import QMenu, QMenuBar

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.widgets.actions import ActionRegistry, RegisteredAction

MENUS: Final[Mapping[str, str]] = {
    translatable("File"): "clusters.* | … | export.* | app.quit",
    translatable("Edit"): "edit.undo edit.redo | edit.copy … edit.find | edit.preferences",
    translatable("View"): "… | theme.*",
    translatable("Cluster"): "node.kill node.stop node.pause node.restart cluster.restart_down | broker.* quorum.* | …",
    translatable("Topic"): (
        "topic.create topics.settings command.alter_topic topics.add_partitions | … | partition.* "
        "| topics.delete_records topics.empty topic.delete"
    ),
    translatable("Records"): ("records.show records.reload | records.write records.resend records.generate | records.* …"),
    translatable("Group"): "… | groups.delete",
    translatable("Clients"): "clients.* | programs.add_producer programs.add_consumer programs.preset.* | … | traffic.*",
    translatable("Faults"): "… | clock.* | disk.* node.power_loss | link.heal link.heal_all",
    translatable("Go"): "… | go.next_tab go.previous_tab go.next_pane go.previous_pane | go.back go.forward go.health | go.palette",
    translatable("Window"): "…",
    translatable("Help"): "help.here help.manual help.keys | … | help.about",
}
"""The order of each menu, by names of actions. ``|`` is a separator, and ``…`` the other actions that ask for this menu."""
_PLACES: Final = {name: (title, place) for title, order in MENUS.items() for place, name in enumerate(order.split())}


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
            for place, name in enumerate(MENUS[title].split()):
                if name == "|":
                    menu.addSeparator()
                    self._places[title].append(place)
        registry.added.connect(self._add)
        registry.add("go.menu", tr("Menu bar"), self._open_first, shortcut="F10")

    def _open_first(self) -> None:
        self.setActiveAction(self.actions()[0])

    def _add(self, entry: RegisteredAction) -> None:
        if not entry.menu:
            return
        named = _PLACES.get(entry.name) or _PLACES.get(f"{entry.name.rpartition('.')[0]}.*")
        entry.menu, place = named or (entry.menu, MENUS[entry.menu].split().index("…"))
        menu, places = self.by_title[entry.menu], self._places[entry.menu]
        position = sum(other <= place for other in places)
        places.insert(position, place)
        if later := menu.actions()[position:]:
            menu.insertAction(later[0], entry.action)
        else:
            menu.addAction(entry.action)
        menu.menuAction().setVisible(True)
