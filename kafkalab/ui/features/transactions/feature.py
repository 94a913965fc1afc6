"""Adds the table of transactions."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage import CLIENTS


def install(context: WindowContext) -> None:
    """Add the tab."""

    def build() -> QWidget:
        from kafkalab.ui.features.transactions.view import TransactionsView

        return TransactionsView(context.cluster, context.selection)

    context.add_tab(
        CLIENTS, "transactions", tr("Transactions"), build, order=30, shows=[LinkKind.TRANSACTION], help_page="window.md#transactions"
    )
