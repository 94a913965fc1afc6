"""The context menu of a thing, which is also its page's ⋯."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QMenu

from kafkalab.ui.bridge.calls import PYTHON_PREFIX, Several, link_of
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.commands import Commands
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines

_SECTIONS: Final = ("", "Faults", translatable("Records"), translatable("Topic"), translatable("Group"), "Cluster", translatable("Clients"))
_FOLDED: Final = ("Clients", "Faults")
"""So much can be done with a topic that these sections become submenus, or its menu would not fit a laptop."""


def context_menu(context: WindowContext, commands: Commands, link: Link) -> QMenu:
    """The actions that are declared to be on a thing or place, by section. Those that destroy come last."""
    menu = QMenu(context.window)
    menu.setToolTipsVisible(True)
    key = link.name if link.kind is LinkKind.PLACE else link.kind
    is_on_show = link == context.stage.page.subject
    offered = [one for one in context.registry if key in one.on and not (is_on_show and not one.menu)]
    folded = _FOLDED if link.kind in TOPIC_KINDS else ()
    for section in dict.fromkeys([*(one for one in _SECTIONS if one not in folded), *(one.menu for one in offered)]):
        if actions := [context.registry[one.id] for one in offered if one.menu == section and not one.destroys]:
            target = menu.addMenu(tr(section)) if section in folded else menu
            target.setToolTipsVisible(True)
            target.addActions(actions)
            if section == "Faults":
                _add_isolations(target, context, commands, link)
            if target is menu:
                menu.addSeparator()
    if link.kind not in (LinkKind.PLACE, LinkKind.CLUSTER):
        name = link.name if link.kind in (LinkKind.TOPIC, LinkKind.GROUP, LinkKind.TRANSACTION) else context.cluster.name_of(link)
        menu.addAction(caption(tr("Copy “{name}”").format(name=name)), partial(QGuiApplication.clipboard().setText, name))
    menu.addSeparator()
    menu.addActions([context.registry[one.id] for one in offered if one.destroys])
    return menu


def _add_isolations(menu: QMenu, context: WindowContext, commands: Commands, link: Link) -> None:
    node = commands.target(link)
    if node is None or context.registry.restriction("link.cut"):
        return
    choices = menu.addMenu(caption(tr("Isolate {node} from").format(node=node.name)))
    choices.setToolTipsVisible(True)
    separated = False
    for isolation in commands.faults.isolations(node.node_id):
        if link_of(isolation).other_id >= 0 and not separated and not isinstance(isolation, Several):
            choices.addSeparator()
            separated = True
        # In a language that puts the other party elsewhere in the sentence, the entry is the whole sentence.
        text = tr_message(isolation.text(context.cluster.node_name)).removeprefix(f"{choices.title()} ")
        choices.addAction(text, partial(commands.faults.do, isolation)).setToolTip(visible_lines(f"{PYTHON_PREFIX}{isolation.python}"))
