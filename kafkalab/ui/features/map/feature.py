"""Adds the map of the cluster."""

from __future__ import annotations

from kafkalab.ui.features.map.cluster_view import ClusterView
from kafkalab.ui.itemmodels.facts import text_table
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage import CLUSTER


def install(context: WindowContext) -> None:
    """The map is the first thing that a user sees, so it is built at once."""
    view = ClusterView(context.cluster)
    page = context.add_tab(CLUSTER, "main", tr("Map"), lambda: view, order=10, help_page="window.md#cluster")
    page.facts = lambda: text_table(*view.facts())
    page.content()
