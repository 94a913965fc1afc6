"""Adds the node detail page, and the actions that change the cluster's nodes."""

from kafkalab.ui.features.nodes.actions import add_actions
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import NODE_SIGNS, NodeState, Tone
from kafkalab.ui.model.ranking.of_cluster import node_state_words
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.details import add_details
from kafkalab.ui.shell.parts.page_head import Diagnosis, Heading
from kafkalab.ui.shell.parts.stage import CLUSTER, NODE, Page


def install(context: WindowContext) -> None:
    """Install the feature. The node page shows the most recently selected node, and defaults to the node with the lowest id."""
    cluster = context.cluster

    def thing() -> Link | None:
        link = context.selection.latest(LinkKind.NODE)
        return link if link is not None and cluster.exists(link) else Link.node(min(cluster.nodes)) if cluster.nodes else None

    def heading() -> Heading:
        if (link := thing()) is None:
            return Heading(tr("Node"))
        node = cluster.nodes[link.node_id]
        role = tr("active controller") if cluster.controller_id == node.node_id else ""
        if node.is_zookeeper and node.state is NodeState.IN_SERVICE:
            role = cluster.role_of_server(node)[0]
        is_explained = node.state is NodeState.IN_SERVICE or context.findings.about([link])
        note = None if is_explained else Diagnosis(node_state_words(node), tr_message(node.cause), tone=Tone.MUTED, key=node.state)
        return Heading(node.name, (NODE_SIGNS[node.state].word, role, node.address), note)

    context.add_page(
        Page(
            NODE,
            tr("Node"),
            heading,
            order=15,
            kind=LinkKind.NODE,
            place=CLUSTER,
            thing=thing,
            buttons=["node.kill", "node.restart"],
            help_page="commands-and-faults.md",
        )
    )
    add_details(context, NODE)
    add_actions(context)
