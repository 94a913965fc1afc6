"""Builds the context menu for an item such as a broker or a topic. The ⋯ button on the item's page opens the same menu."""

from collections.abc import Collection, Mapping
from functools import partial
from itertools import groupby
from typing import Final

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QMenu

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.stage import FLOW
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.actions import ORDER_OF_OTHERS

_SECTIONS: Final = ("", "Faults", translatable("Records"), translatable("Topic"), translatable("Group"), "Cluster", translatable("Clients"))
_FOLDED: Final = ("Clients", "Faults")
"""The sections that become submenus in the menu of a topic, partition or replica."""
ENTRIES_MAX: Final = 10
"""The most entries that a ⋯ menu should have. A menu with fewer actions ignores their ``submenu``."""

_ON_A_TOPICS_TABS: Final = (
    *("records.show", "topics.settings", "command.alter_topic", "log.roll", "log.clean"),
    *("topics.plan", "topics.throttle", "topics.cancel_moves"),
)
_IN_THE_MENU_BAR: Final = ("records.import", "records.export", "copy.to", "copy.from")
_IN_A_TOPICS_MENU: Final = (
    *("records.generate", "clients.copy_as", "programs.add_producer", "programs.add_consumer", "requests.show"),
    *("topic.delete", "topics.delete_records", "topics.empty"),
)
_LEFT_OUT: Final[Mapping[LinkKind, Collection[str]]] = {
    LinkKind.CLUSTER: (
        *_IN_THE_MENU_BAR,
        *("link.heal_all", "access.add", "access.remove", "bootstrap.copy", "command.set_rack", "command.create_connector"),
        "command.start_streams_demo",
    ),
    LinkKind.GROUP: (
        *("command.remove_exited_members", "groups.export"),
        *("runs.start", "runs.stop", "runs.restart", "runs.edit", "runs.forget", "runs.follow", "runs.unfollow"),
    ),
    LinkKind.APPLICATION: ("groups.export", "application.details", "clients.copy_as", "stepping.start", "stepping.stop"),
    LinkKind.PLACE: ("clients.connect",),
    LinkKind.NODE: ("broker.add", "quorum.add"),
    LinkKind.TOPIC: (*_ON_A_TOPICS_TABS, *_IN_THE_MENU_BAR),
    LinkKind.PARTITION: (*_ON_A_TOPICS_TABS, *_IN_THE_MENU_BAR, *_IN_A_TOPICS_MENU),
    LinkKind.REPLICA: (*_ON_A_TOPICS_TABS, *_IN_THE_MENU_BAR, *_IN_A_TOPICS_MENU),
}
"""The actions that apply to an item, but are rarely needed or have a button elsewhere. The palette still offers them for the item."""


def context_menu(context: WindowContext, link: Link) -> QMenu:
    """Build the context menu for an entity or a list page, with its actions grouped into sections. Destructive actions come last."""
    menu = QMenu(context.window)
    menu.setToolTipsVisible(True)
    is_displayed = link == context.stage.page.subject
    if link == Link.place(FLOW):
        # Flow is a picture of the whole cluster.
        link = Link.cluster()
    key = link.name if link.kind is LinkKind.PLACE else link.kind
    left_out = _left_out(context, link)
    offered = [spec for spec in context.registry if key in spec.on and spec.id not in left_out and not (is_displayed and not spec.menu)]
    is_long = len(offered) >= ENTRIES_MAX
    # If ``bar`` names another menu, ``order`` is the position in that menu, so use the default position here.
    offered.sort(key=lambda spec: spec.order if spec.bar in ("", spec.menu) else ORDER_OF_OTHERS)
    folded = _FOLDED if link.kind in TOPIC_KINDS else ()
    for section in dict.fromkeys([*(name for name in _SECTIONS if name not in folded), *(spec.menu for spec in offered)]):
        if actions := [spec for spec in offered if spec.menu == section and not spec.destroys]:
            target = menu.addMenu(tr(section)) if section in folded else menu
            target.setToolTipsVisible(True)
            for title, specs in groupby(actions, lambda spec: spec.submenu if is_long else ""):
                inner = target.addMenu(caption(title)) if title else target
                inner.setToolTipsVisible(True)
                inner.addActions([context.registry[spec.id] for spec in specs])
            for add_submenu in context.submenus[section]:
                add_submenu(target, link)
            if target is menu:
                menu.addSeparator()
    if link.kind not in (LinkKind.PLACE, LinkKind.CLUSTER):
        name = link.name if link.kind in (LinkKind.TOPIC, LinkKind.GROUP, LinkKind.TRANSACTION) else context.cluster.name_of(link)
        menu.addAction(caption(tr("Copy “{name}”").format(name=name)), partial(QGuiApplication.clipboard().setText, name))
    menu.addSeparator()
    menu.addActions([context.registry[spec.id] for spec in offered if spec.destroys])
    return menu


def _left_out(context: WindowContext, link: Link) -> Collection[str]:
    names = _LEFT_OUT.get(link.kind, ())
    if link.kind is LinkKind.NODE:
        is_broker = any(broker.node_id == link.node_id for broker in context.cluster.brokers)
        return (*names, "quorum.remove" if is_broker else "broker.remove")
    return names
