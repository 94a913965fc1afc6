"""Adds the ledger's verdict to the page header."""

from kafkalab.ui.features.ledger.counts import LedgerLine
from kafkalab.ui.shell.context import WindowContext


def install(context: WindowContext) -> None:
    """Install the feature. The ledger is not available for external clusters, because its data is collected inside the brokers."""
    if context.cluster.can("see_requests"):
        context.stage.head.lines.addWidget(context.adopt(LedgerLine(context)))
