"""Adds the failover view, which shows leadership over time and how each leader was elected."""

from typing import TYPE_CHECKING, cast

from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.failover.facts import band_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.diagnoses.notice import REPLAY_ELECTION
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER

if TYPE_CHECKING:
    from kafkalab.ui.features.failover.page import FailoverPage


def install(context: WindowContext) -> None:
    """Add the tab."""

    def build() -> QWidget:
        from kafkalab.ui.features.failover.page import FailoverPage

        return FailoverPage(context)

    def replay_election(_: Link) -> None:
        context.show_link(Link.failover())
        cast("FailoverPage", page.content()).election.replay_latest()

    context.notice_handlers[REPLAY_ELECTION] = replay_election
    page = context.add_tab(
        CLUSTER,
        "failover",
        tr("Failover"),
        build,
        order=20,
        shows=[LinkKind.FAILOVER],
        help_page="app.md#failover",
        needs="see_node_states",
    )
    page.facts = lambda: band_table(context.cluster)
