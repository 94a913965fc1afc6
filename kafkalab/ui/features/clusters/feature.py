"""The actions that add and remove brokers."""

from __future__ import annotations

from kafkalab.ui.bridge.calls import COMMANDS, PYTHON_PREFIX, call
from kafkalab.ui.language import tr
from kafkalab.ui.model.entities import Node
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.questions import Order
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the actions."""
    cluster = context.cluster

    def selected() -> Node | None:
        link = context.selection.link
        node = cluster.nodes.get(link.node_id) if link is not None and link.kind is LinkKind.NODE else None
        return node if node is not None and node.is_broker else None

    def why_no_change() -> str:
        return "" if cluster.quorum.leader_id >= 0 else tr("The quorum has no leader.")

    def why_no_removal() -> str:
        if (node := selected()) is None:
            return tr("Select a broker first.")
        if node.is_controller:
            return tr("Node {node} is a controller, and cannot be removed as a broker.").format(node=node.node_id)
        return why_no_change() if len(cluster.brokers) > 1 else tr("It is the only broker. Add another one first.")

    def ask_to_remove() -> None:
        from kafkalab.ui.features.clusters.remove_broker import RemoveBrokerDialog

        if (node := selected()) is not None:
            RemoveBrokerDialog(context, node).open()

    def ask_about_removal(order: Order) -> None:
        from kafkalab.ui.features.clusters.remove_broker import RemoveBrokerDialog
        from kafkalab.ui.shell.changes.change_dialog import confirm

        if (node := cluster.nodes.get(order.asked.values["node_id"])) is not None and not node.is_controller:
            RemoveBrokerDialog(context, node).open()
        else:
            confirm(context, order.asked, tr("Remove"))

    context.questions.add("remove_broker", ask_about_removal)
    context.registry.add(
        Action(
            "broker.add",
            tr("Add broker"),
            lambda: context.gateway.do(call("add_broker")),
            menu="Cluster",
            on=[LinkKind.CLUSTER, LinkKind.NODE],
            commands=["add_broker"],
            tip=f"{tr(COMMANDS['add_broker'].marks.tip)} {PYTHON_PREFIX}lab.add_broker()",
            why_not=why_no_change,
        )
    )
    tip = tr(COMMANDS["remove_broker"].marks.tip)
    context.registry.add(
        Action(
            "broker.remove",
            tr("Remove broker…"),
            ask_to_remove,
            menu="Node",
            on=[LinkKind.NODE],
            commands=["remove_broker"],
            destroys=True,
            tip=tip,
            why_not=why_no_removal,
        )
    )
