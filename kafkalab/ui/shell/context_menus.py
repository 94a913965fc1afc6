"""The context menu of a thing, which is the same in every view."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Final

from PySide6.QtGui import QAction, QGuiApplication
from PySide6.QtWidgets import QMenu

from kafkalab.ui.bridge.calls import PYTHON_PREFIX, Several, link_of
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.commands import Commands
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines

_NODE: Final = "node.kill node.stop node.pause node.restart"
_LINK: Final = "link.cut link.delay link.slow link.lose"
_OF_NODE: Final = f"{_NODE} | isolations {_LINK} clock.jump link.heal | disk.break disk.heal node.power_loss | … quorum.add quorum.remove"
_MOVES: Final = "partition.elect partition.elect_unclean partition.reassign partition.reassign_back"
_OF_PARTITION: Final = f"topic.show records.show records.write … | {_NODE} | isolations link.heal | {_MOVES} | topic.delete"
_OF_CLIENT: Final = "clients.show … | traffic.toggle traffic.settings"
_ENTRIES: Final[Mapping[LinkKind, str]] = {
    LinkKind.NODE: _OF_NODE,
    LinkKind.QUORUM: _OF_NODE,
    LinkKind.LINK: f"link.heal link.heal_all | {_LINK} | …",
    LinkKind.PARTITION: _OF_PARTITION,
    LinkKind.REPLICA: _OF_PARTITION,
    LinkKind.TOPIC: "topic.show records.show records.write | … | topic.create topic.delete",
    LinkKind.GROUP: "group.show … | traffic.toggle traffic.settings",
    LinkKind.TRANSACTION: "transactions.show …",
    LinkKind.CLIENT: _OF_CLIENT,
    LinkKind.CONNECTION: _OF_CLIENT,
}
"""Names of actions. ``|`` is a separator, ``…`` what features have added, and ``isolations`` a submenu."""
_OF_CLUSTER: Final = "topic.create traffic.toggle bootstrap.copy | …"


def context_menu(context: WindowContext, commands: Commands, link: Link) -> QMenu:
    """The menu for a thing."""
    menu = QMenu(context.window)
    menu.setToolTipsVisible(True)
    names = _ENTRIES.get(link.kind, _OF_CLUSTER).split()
    for name in names:
        if name == "isolations":
            _add_isolations(menu, context, commands, link)
        elif name == "…":
            _add_from_features(menu, context, link, names)
        elif name == "|":
            menu.addSeparator()
        else:
            menu.addAction(context.registry[name])
    menu.addSeparator()
    name = link.name if link.kind in (LinkKind.TOPIC, LinkKind.GROUP, LinkKind.TRANSACTION) else context.cluster.name_of(link)
    menu.addAction(caption(tr("Copy “{name}”").format(name=name)), partial(QGuiApplication.clipboard().setText, name))
    return menu


def _add_from_features(menu: QMenu, context: WindowContext, link: Link, placed: list[str]) -> None:
    """So much can be done with a topic that its entries from other menus go into submenus, or the menu would not fit a laptop."""
    menu_of = {entry.name: entry.menu for entry in context.registry}
    folded: dict[str, list[QAction]] = {}
    for name in context.menu_entries[link.kind]:
        if name in placed:
            continue
        if link.kind in TOPIC_KINDS and menu_of[name] in ("Records", "Clients"):
            folded.setdefault(menu_of[name], []).append(context.registry[name])
        else:
            menu.addAction(context.registry[name])
    for title, actions in folded.items():
        submenu = menu.addMenu(tr(title))
        submenu.setToolTipsVisible(True)
        submenu.addActions(sorted(actions, key=QAction.objectName))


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
