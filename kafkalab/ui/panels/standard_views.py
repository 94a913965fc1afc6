"""The views that the window has without any feature. Each is imported when it is first shown."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from PySide6.QtCore import QAbstractItemModel
from PySide6.QtWidgets import QTableView, QWidget

from kafkalab.ui.itemmodels.facts import band_table, group_table, replica_table, text_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.panels.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.panels.stage import CLIENTS, CLUSTER, FAILOVER, GROUPS, TOPIC, TRANSACTIONS
from kafkalab.ui.panels.stage_view import StageView
from kafkalab.ui.scene.painted_view import PaintedView

if TYPE_CHECKING:
    from kafkalab.ui.panels.groups import GroupsView


def add_standard_views(context: WindowContext, cluster_view: PaintedView, failover_view: PaintedView) -> None:
    """Put the views on the stage."""
    cluster, selection, registry = context.cluster, context.selection, context.registry

    def partitions() -> QWidget:
        from kafkalab.ui.panels.topic import TopicView

        view = TopicView(cluster, selection, registry)
        view.follow(selection.latest(*TOPIC_KINDS))
        return view

    def members() -> QWidget:
        from kafkalab.ui.panels.groups import GroupsView

        view = GroupsView(cluster, selection, registry)
        view.follow(selection.latest(LinkKind.GROUP))
        return view

    def transactions() -> QWidget:
        from kafkalab.ui.panels.transactions import TransactionsView

        return TransactionsView(cluster, selection)

    def group_facts() -> QAbstractItemModel:
        group = cluster.groups.get(cast("GroupsView", context.page(GROUPS, "members")).group_id)
        return text_table((), ()) if group is None else group_table(group)

    context.add_view(CLUSTER, tr("Cluster"), lambda: cluster_view, order=10, help_page="window.md#cluster")
    context.add_view(TOPIC, tr("Topics"), order=20, help_page="topics.md")
    context.add_view(GROUPS, tr("Groups"), order=40, help_page="groups.md")
    context.add_view(FAILOVER, tr("Failover"), lambda: failover_view, order=50, help_page="window.md#failover")
    context.add_view(CLIENTS, tr("Clients"), order=60, help_page="clients.md")
    context.add_view(TRANSACTIONS, tr("Transactions"), transactions, order=80, help_page="window.md#transactions")
    context.add_tab(TOPIC, "partitions", tr("Partitions"), partitions, order=10).facts = lambda: replica_table(cluster, context.topic)
    context.add_tab(GROUPS, "members", tr("Members"), members, order=10).facts = group_facts
    context.stage.views[CLUSTER].current.facts = lambda: text_table(*cluster_view.facts())
    context.stage.views[FAILOVER].current.facts = lambda: band_table(cluster)


def facts_of(context: WindowContext, key: str) -> QAbstractItemModel:
    """The facts on show in a view as a table: those of the page with the focus, or else of its current tab."""
    view = context.stage.views[key]
    focus = context.window.focusWidget()
    focused = [page for page in view.pages.values() if focus is not None and page.isAncestorOf(focus)]
    for page in (*focused, view.current, *view.pages.values()):
        if page.why_not():
            continue
        content = page.content()
        if isinstance(content, StageView) and not content.isVisible():
            content.refresh()
        if (facts := page.facts or getattr(content, "facts_table", None)) is not None:
            return facts()
        if (table := content.findChild(QTableView)) is not None:
            return table.model()
    return text_table((), ())
