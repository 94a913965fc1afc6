"""Adds the Access view, and the actions that add and remove ACLs."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.questions import Order

if TYPE_CHECKING:
    from kafkalab.ui.features.access.listing import AclListing

ACCESS: Final = "access"


def install(context: WindowContext) -> None:
    """Nothing is imported or asked of the cluster before the view is shown."""

    @cache
    def listing() -> AclListing:
        from kafkalab.ui.features.access.listing import AclListing

        return AclListing(context)

    def refusals() -> QWidget:
        from kafkalab.ui.features.access.refusals_page import RefusalsPage

        return RefusalsPage(context, listing())

    def acls() -> QWidget:
        from kafkalab.ui.features.access.acls_page import AclsPage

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
    context.add_view(ACCESS, tr("Access"), order=90, help_page="authorization.md")
    context.add_tab(ACCESS, "refusals", tr("Refusals"), refusals, order=10)
    context.add_tab(ACCESS, "acls", tr("ACLs"), acls, order=20)
    add_change(context, "access.add", tr("Add an ACL…"), "add_acl", add, why_not)
    add_change(context, "access.remove", tr("Remove an ACL…"), "remove_acl", lambda: context.show_view(ACCESS, "acls"), why_not)
