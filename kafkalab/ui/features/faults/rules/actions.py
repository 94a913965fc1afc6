"""The actions that add and remove rules, and the *Inject fault…* menus."""

from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QMenu, QWidget

from kafkalab.engine.telemetry.rules import Rule
from kafkalab.ui.bridge.calls import call, tip_of
from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.features.faults.rules.like_this import add_request_actions
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.listings.client_entries import ClientEntry
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.actions import Action

_NODE_FAULTS: Final = (
    ("node.kill", "node.stop", "node.pause", "node.power_loss"),
    ("link.isolate", "link.cut", "link.delay", "link.slow", "link.lose"),
    ("disk.break", "clock.jump"),
)
APPLICATIONS_OFFERED_MAX: Final = 25


def add_rule_actions(context: WindowContext) -> None:
    """Register the actions."""
    cluster = context.cluster

    def ask() -> None:
        from kafkalab.ui.features.faults.rules.dialog import RuleDialog

        RuleDialog(context, Rule()).open()

    context.registry.add(
        Action(
            "rules.add",
            tr("Add rule…"),
            ask,
            menu="Faults",
            order=70,
            tip=tip_of("add_rule", "lab.add_rule(…)"),
            commands=["add_rule", "switch_rule", "remove_rule"],
        ),
        Action(
            "rules.held",
            tr("Show held requests"),
            partial(context.show_page, FAULTS),
            why_not=lambda: "" if cluster.held else tr("No requests are being held."),
            commands=["release", "fail_held"],
        ),
        Action(
            "rules.clear",
            tr("Remove all rules"),
            lambda: context.order(call("clear_rules")),
            menu="Faults",
            order=72,
            on=[FAULTS],
            tip=tip_of("clear_rules", "lab.clear_rules()"),
            why_not=lambda: "" if cluster.rules else tr("There are no rules."),
            commands=["clear_rules"],
            destroys=True,
        ),
    )
    _add_inject_actions(context)
    add_request_actions(context)


def _add_inject_actions(context: WindowContext) -> None:
    """Add *Inject fault…* for the Faults page, and the part of its menu that concerns one application, client or group."""
    of_all = _lazy_menu(context.window, "", partial(_fill_with_all, context))
    of_chosen = _lazy_menu(context.window, "", partial(_fill_for_chosen, context))

    def pop_up(menu: QMenu, action: str) -> None:
        head = context.stage.head
        button = head.button_of(action) or head.more
        menu.popup(button.mapToGlobal(QPoint(0, button.height())))

    context.registry.add(
        Action("rules.inject", tr("Inject fault…"), partial(pop_up, of_all, "rules.inject"), in_palette=False, needs="manage"),
        Action(
            "rules.break",
            tr("Inject fault…"),
            partial(pop_up, of_chosen, "rules.break"),
            menu="Clients",
            on=[LinkKind.APPLICATION, LinkKind.CLIENT, LinkKind.GROUP],
            tip=tip_of("break_client", "lab.break_client(…)"),
            why_not=lambda: "" if _chosen(context) else tr("Select an application or a group first."),
            commands=["break_client"],
        ),
    ).setMenu(of_chosen)


def _lazy_menu(parent: QWidget, title: str, fill: Callable[[QMenu], None]) -> QMenu:
    menu = QMenu(caption(title), parent, toolTipsVisible=True)

    def refill() -> None:
        menu.clear()
        for submenu in menu.findChildren(QMenu):
            submenu.deleteLater()
        fill(menu)

    menu.aboutToShow.connect(refill)
    return menu


def _fill_with_all(context: WindowContext, menu: QMenu) -> None:
    from kafkalab.ui.features.faults.rules.breaking import fill_application_menu

    for names in _NODE_FAULTS:
        menu.addActions([context.registry[name] for name in names])
        menu.addSeparator()
    applications = sorted(context.cluster.applications.values(), key=lambda each: (not each.connections, each.label))
    submenu = menu.addMenu(tr("Fail an application's request"))
    submenu.setEnabled(bool(applications))
    for application in applications[:APPLICATIONS_OFFERED_MAX]:
        submenu.addMenu(_lazy_menu(submenu, application.label, partial(fill_application_menu, context, name=application.name)))
    menu.addAction(context.registry["rules.add"])


def _fill_for_chosen(context: WindowContext, menu: QMenu) -> None:
    from kafkalab.ui.features.faults.rules.breaking import fill_application_menu, fill_menu, of_client, of_group

    match _chosen(context):
        case Application() as application:
            fill_application_menu(context, menu, application.name)
        case Group() as group:
            fill_menu(context, menu, of_group(context.cluster, group))
        case ClientEntry() as entry:
            fill_menu(context, menu, of_client(context.cluster, entry))


def _chosen(context: WindowContext) -> Application | ClientEntry | Group | None:
    stage = context.stage
    link = stage.page.subject if stage.current == CLIENT else context.selection.link
    if link is None or not context.cluster.exists(link):
        return None
    match link.kind:
        case LinkKind.APPLICATION:
            return context.cluster.applications[link.name]
        case LinkKind.CLIENT:
            return context.services.chosen_client()
        case LinkKind.GROUP:
            return context.cluster.groups[link.name]
        case _:
            return None
