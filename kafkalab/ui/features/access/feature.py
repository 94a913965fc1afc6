"""Adds the ACL tab, the explanation of denied requests, and the actions for adding and removing ACLs."""

from collections.abc import Callable
from functools import cache, partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.shell.services.requests import DENIED, show_requests
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.basic import EmptyState

if TYPE_CHECKING:
    from kafkalab.analysis.requests.row import Row
    from kafkalab.ui.features.access.listing import AclListing


def install(context: WindowContext) -> None:
    """Register the tabs. Imports and cluster queries are deferred until a tab is shown."""

    @cache
    def listing() -> AclListing:
        from kafkalab.ui.features.access.listing import AclListing

        return AclListing(context)

    def denial_card() -> tuple[QWidget, Callable[[Row | None], None]]:
        from kafkalab.ui.features.access.denial_card import DenialCard

        card = DenialCard(context, listing())
        return context.adopt(card), card.show_request

    def why_no_denials() -> str:
        reason = tr("Denied requests are not available for attached clusters. See kafka-authorizer.log on the brokers.")
        return "" if context.cluster.can("see_requests") else reason

    def acls() -> QWidget:
        from kafkalab.ui.features.access.acls_page import AclsPage

        if not context.has_cluster:
            return EmptyState(context.live_only_message(), context.registry["go.access"])
        return AclsPage(context, listing())

    def add() -> None:
        from kafkalab.ui.features.access.dialogs import AddAclDialog

        listing().ask_if_due()
        AddAclDialog(context, listing()).open()

    def ask_about_removal(order: Order) -> None:
        from kafkalab.ui.features.access.dialogs import ask_about_removal

        ask_about_removal(context, order)

    def why_not() -> str:
        return "" if context.gateway.bootstrap_servers() else tr("The cluster is not running.")

    context.questions.add("remove_acl", ask_about_removal)
    tab = context.add_tab(CLUSTER, "acls", tr("Access"), acls, order=40, help_page="authorization.md")
    tab.asks_cluster = context.has_cluster
    context.services.denial_card = denial_card
    show_denied = partial(show_requests, context, DENIED)
    context.registry.add(Action("go.access", tr("Denied requests"), show_denied, shortcut="Ctrl+9", why_not=why_no_denials))
    on = [LinkKind.CLUSTER]
    add_change(context, Action("access.add", tr("Add an ACL…"), add, order=41, on=on, commands=["add_acl"], why_not=why_not))
    show = partial(context.show_page, CLUSTER, "acls")
    add_change(context, Action("access.remove", tr("Remove an ACL…"), show, order=41, on=on, commands=["remove_acl"], why_not=why_not))
