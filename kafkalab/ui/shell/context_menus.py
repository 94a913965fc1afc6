"""The context menu of a thing, which is also its page's ⋯."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QMenu

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.actions import ORDER_OF_OTHERS

_SECTIONS: Final = ("", "Faults", translatable("Records"), translatable("Topic"), translatable("Group"), "Cluster", translatable("Clients"))
_FOLDED: Final = ("Clients", "Faults")
"""So much can be done with a topic that these sections become submenus, or its menu would not fit a laptop."""


def context_menu(context: WindowContext, link: Link) -> QMenu:
    """The actions that are declared to be on a thing or place, by section. Those that destroy come last."""
    menu = QMenu(context.window)
    menu.setToolTipsVisible(True)
    key = link.name if link.kind is LinkKind.PLACE else link.kind
    is_on_show = link == context.stage.page.subject
    offered = [one for one in context.registry if key in one.on and not (is_on_show and not one.menu)]
    # The order of an action that stands in another menu of the bar says nothing about its section.
    offered.sort(key=lambda one: ORDER_OF_OTHERS if one.bar else one.order)
    folded = _FOLDED if link.kind in TOPIC_KINDS else ()
    for section in dict.fromkeys([*(one for one in _SECTIONS if one not in folded), *(one.menu for one in offered)]):
        if actions := [context.registry[one.id] for one in offered if one.menu == section and not one.destroys]:
            target = menu.addMenu(tr(section)) if section in folded else menu
            target.setToolTipsVisible(True)
            target.addActions(actions)
            for add_submenu in context.submenus[section]:
                add_submenu(target, link)
            if target is menu:
                menu.addSeparator()
    if link.kind not in (LinkKind.PLACE, LinkKind.CLUSTER):
        name = link.name if link.kind in (LinkKind.TOPIC, LinkKind.GROUP, LinkKind.TRANSACTION) else context.cluster.name_of(link)
        menu.addAction(caption(tr("Copy “{name}”").format(name=name)), partial(QGuiApplication.clipboard().setText, name))
    menu.addSeparator()
    menu.addActions([context.registry[one.id] for one in offered if one.destroys])
    return menu
