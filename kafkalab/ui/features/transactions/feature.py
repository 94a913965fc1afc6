"""Adds the table of transactions."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.changes.actions import add_change
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the tab and the action for aborting a transaction. The action asks for confirmation first."""

    def build() -> QWidget:
        from kafkalab.ui.features.transactions.view import TransactionsView

        return TransactionsView(context.cluster, context.selection)

    def ask(order: Order) -> None:
        from kafkalab.ui.shell.changes.change_dialog import confirm

        confirm(context, order.asked, tr("Abort transaction"))

    def selected() -> str | None:
        link = context.selection.link
        found = context.cluster.transactions.get(link.name) if link is not None and link.kind is LinkKind.TRANSACTION else None
        return found.transactional_id if found is not None and found.is_open else None

    def abort() -> None:
        if (name := selected()) is not None:
            context.order(call("abort_transaction", name))

    context.questions.add("abort_transaction", ask)
    add_change(
        context,
        Action(
            "transactions.abort",
            tr("Abort transaction…"),
            abort,
            on=[LinkKind.TRANSACTION],
            why_not=lambda: tr("Select an open transaction first.") if selected() is None else "",
            commands=["abort_transaction"],
            destroys=True,
        ),
    )
    context.add_tab(
        CLIENTS, "transactions", tr("Transactions"), build, order=30, shows=[LinkKind.TRANSACTION], help_page="app.md#transactions"
    )
