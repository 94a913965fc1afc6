"""Builds the menu bar. Each action declares where in the menus it belongs."""

from itertools import groupby
from typing import Final

from PySide6.QtWidgets import QMenu, QMenuBar

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.widgets.actions import Action, ActionRegistry

MENUS: Final = (
    translatable("File"),
    translatable("Edit"),
    translatable("View"),
    translatable("Cluster"),
    translatable("Faults"),
    translatable("Help"),
)


class MenuBar(QMenuBar):
    """The menu bar with its six menus. Actions that apply to a single entity appear in that entity's context menu instead."""

    def __init__(self, registry: ActionRegistry, layouts: QMenu) -> None:
        super().__init__()
        self._registry = registry
        self.by_title = {title: self.addMenu(tr(title)) for title in MENUS}
        self._layouts = layouts
        for menu in self.by_title.values():
            menu.setToolTipsVisible(True)
            menu.aboutToShow.connect(registry.refresh)
        registry.add(Action("go.menu", tr("Menu bar"), lambda: self.setActiveAction(self.actions()[0]), shortcut="F10"))
        registry.added.connect(self._fill)
        self._fill()

    def _fill(self) -> None:
        for menu in self.by_title.values():
            menu.clear()
        ordered = sorted(self._registry, key=lambda spec: spec.order)
        for title, menu in self.by_title.items():
            for _, group in groupby((spec for spec in ordered if spec.menu_in_bar == title), lambda spec: spec.order // 10):
                if not menu.isEmpty():
                    menu.addSeparator()
                menu.addActions([self._registry[action.id] for action in group])
        self.by_title["View"].insertMenu(self._registry["window.full"], self._layouts)
