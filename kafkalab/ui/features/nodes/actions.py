"""The actions for adding or removing a broker or controller, and for restarting nodes that are down."""

from functools import partial

from kafkalab.ui.bridge.calls import COMMANDS, Call, call, tip_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.questions import Order
from kafkalab.ui.widgets.actions import Action


def add_actions(context: WindowContext) -> None:
    """Register the node actions, and the confirmation dialog that appears before a broker is removed."""
    cluster, do = context.cluster, context.gateway.do

    def why_no_change() -> str:
        if cluster.controller_id >= 0:
            return ""
        return tr("No broker is currently the controller.") if cluster.is_zookeeper_mode else tr("The quorum has no leader.")

    def has_only_quorum() -> bool:
        return cluster.has_quorum and not cluster.has_ensemble

    def why_broker_stays() -> str:
        link, node = context.selection.link, context.node
        if link is None or link.kind is not LinkKind.NODE or node is None or not node.is_broker:
            return tr("Select a broker first.")
        if node.is_controller:
            return tr("Node {node} is a controller, and cannot be removed as a broker.").format(node=node.node_id)
        return why_no_change() if len(cluster.brokers) > 1 else tr("This is the only broker. Add another broker first.")

    def why_controller_stays() -> str:
        if (node := context.node) is None or not node.is_controller:
            return tr("Select a controller first.")
        if node.is_broker:
            return tr("{node} is also a broker.").format(node=node.name)
        return why_no_change() or ("" if len(cluster.controllers) > 1 else tr("This is the only controller."))

    def removal(command: str) -> Call:
        return call(command, 103 if (node := context.node) is None else node.node_id)

    def removal_label() -> str:
        return (
            tr("Remove controller")
            if why_controller_stays() or (node := context.node) is None
            else tr("Remove {node}").format(node=node.name)
        )

    context.questions.add("remove_broker", partial(_confirm_removal, context))
    context.registry.add(
        Action(
            "broker.add",
            tr("Add broker"),
            lambda: do(call("add_broker")),
            menu="Cluster",
            bar="Cluster",
            order=40,
            on=[LinkKind.CLUSTER, LinkKind.NODE],
            commands=["add_broker"],
            tip=tip_of("add_broker", "lab.add_broker()"),
            why_not=why_no_change,
        ),
        Action(
            "quorum.add",
            tr("Add controller"),
            lambda: do(call("add_controller")),
            menu="Cluster",
            bar="Cluster",
            order=40,
            on=[LinkKind.CLUSTER, LinkKind.NODE, LinkKind.QUORUM],
            commands=["add_controller"],
            tip=tip_of("add_controller", "lab.add_controller()"),
            is_offered=has_only_quorum,
            why_not=why_no_change,
        ),
        Action(
            "quorum.remove",
            tr("Remove controller"),
            lambda: why_controller_stays() or do(removal("remove_controller")),
            menu="Node",
            on=[LinkKind.NODE, LinkKind.QUORUM],
            commands=["remove_controller"],
            destroys=True,
            tip=lambda: tip_of("remove_controller", removal("remove_controller").python),
            why_not=why_controller_stays,
            is_offered=has_only_quorum,
            label=removal_label,
        ),
        Action(
            "broker.remove",
            tr("Remove broker…"),
            lambda: None if why_broker_stays() else context.order(removal("remove_broker")),
            menu="Node",
            on=[LinkKind.NODE],
            commands=["remove_broker"],
            destroys=True,
            tip=tr(COMMANDS["remove_broker"].marks.tip),
            why_not=why_broker_stays,
        ),
        Action(
            "cluster.restart_down",
            tr("Restart all nodes that are down"),
            partial(_restart_stopped_nodes, context),
            menu="Cluster",
            on=[LinkKind.CLUSTER],
            tip=tr("Brokers start last because they need the quorum to be available."),
            why_not=lambda: "" if any(node.is_down for node in cluster.nodes.values()) else tr("All nodes are running."),
            needs="manage",
        ),
    )


def _restart_stopped_nodes(context: WindowContext) -> None:
    busy = {command.link for command in context.gateway.under_way}
    for node in sorted(context.cluster.nodes.values(), key=lambda node: (node.is_broker and not node.is_controller, node.node_id)):
        if node.is_down and node.link not in busy:
            context.gateway.do(call("restart", node.node_id))


def _confirm_removal(context: WindowContext, order: Order) -> None:
    from kafkalab.ui.features.nodes.remove_broker import RemoveBrokerDialog
    from kafkalab.ui.shell.changes.change_dialog import confirm

    if (node := context.cluster.nodes.get(order.asked.values["node_id"])) is None:
        # Do not send an unknown node id to the cluster. The id could belong to a new broker that the UI has not seen yet, and the cluster
        # would then remove that broker without the user's confirmation.
        context.tell(tr("There is no node {node_id}.").format(node_id=order.asked.values["node_id"]), error=True)
    elif not node.is_controller:
        RemoveBrokerDialog(context, node).open()
    else:
        confirm(context, order.asked, tr("Remove"))
