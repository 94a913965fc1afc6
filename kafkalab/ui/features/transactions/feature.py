"""Adds the table of transactions."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.questions import Order
from kafkalab.ui.shell.stage import CLIENTS


def install(context: WindowContext) -> None:
    """Add the tab, and the question before a transaction is aborted."""

    def build() -> QWidget:
        from kafkalab.ui.features.transactions.view import TransactionsView

        return TransactionsView(context.cluster, context.selection)

    def ask(order: Order) -> None:
        from kafkalab.ui.shell.changes.change_dialog import confirm

        confirm(context, order.asked, tr("Abort transaction"))

    context.questions.add("abort_transaction", ask)
    context.add_tab(
        CLIENTS, "transactions", tr("Transactions"), build, order=30, shows=[LinkKind.TRANSACTION], help_page="window.md#transactions"
    )
