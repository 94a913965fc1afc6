"""Builds the predefined network isolation commands for the command palette and context menus."""

from functools import partial
from typing import Final

from PySide6.QtWidgets import QMenu

from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.ui.bridge.calls import PYTHON_PREFIX, Call, Several, call, link_of, party
from kafkalab.ui.itemmodels.palette_entry import PaletteEntry
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption, visible_lines

PAIRS_OFFERED_MAX: Final = 8
"""If the cluster has more nodes than this, the command palette omits the entries for individual network links, because there would be
hundreds.
"""


def _isolations(cluster: ClusterModel, node_id: int) -> list[Call | Several]:
    """List the ways to isolate a node: from all other nodes, from all nodes with a given role, from clients, and from each
    individual node.
    """
    others = [other for other in sorted(cluster.nodes) if other != node_id]
    found: list[Call | Several] = [*([call("isolate", node_id)] if others else []), *isolations_from_kinds(cluster, node_id).values()]
    return [*found, call("isolate", node_id, "clients"), *(call("isolate", node_id, other) for other in others)]


def isolations_from_kinds(cluster: ClusterModel, node_id: int) -> dict[str, Call | Several]:
    """Return the commands that isolate a node from all nodes of one type: ZooKeeper servers, controllers or brokers. Each command is keyed
    by the display name for that type.
    """
    found: dict[str, Call | Several] = {}
    if sum(node.node_id != node_id for node in cluster.zookeepers) > 1:
        found[tr("ZooKeeper")] = call("isolate", node_id, ZOOKEEPER)
    for nodes, from_all, from_others in (
        (
            cluster.controllers,
            (tr("the controllers"), tr("Isolate {node} from the controllers")),
            (tr("the other controllers"), tr("Isolate {node} from the other controllers")),
        ),
        (
            cluster.brokers,
            (tr("the brokers"), tr("Isolate {node} from the brokers")),
            (tr("the other brokers"), tr("Isolate {node} from the other brokers")),
        ),
    ):
        ids = [node.node_id for node in nodes if node.node_id != node_id]
        # Skip this role if only one other node has it, or if all other nodes have it. The menu already has entries for both cases.
        if 1 < len(ids) < len(cluster.nodes) - 1:
            name, words = from_others if len(ids) < len(nodes) else from_all
            code = f"for node in {ids}: lab.isolate({node_id}, node)"
            found[name] = Several([call("isolate", node_id, other) for other in ids], words.format(node=cluster.node_name(node_id)), code)
    return found


def isolation_entries(context: WindowContext) -> list[PaletteEntry]:
    """Build palette entries for isolating and healing specific links. All other palette entries come from the action registry."""
    if context.registry.restriction("link.cut"):
        return []
    cluster = context.cluster
    nodes = sorted(cluster.nodes)
    few = len(nodes) <= PAIRS_OFFERED_MAX
    offered = [isolation for node_id in nodes for isolation in _isolations(cluster, node_id) if few or link_of(isolation).other_id < 0]
    offered += [call("heal", party(link.a), party(link.b)) for link in cluster.faults.links]
    name_of = cluster.node_name
    return [
        PaletteEntry(tr_message(isolation.text(name_of)), isolation.python, partial(context.gateway.do, isolation), is_fault=True)
        for isolation in offered
    ]


def add_isolations(context: WindowContext, menu: QMenu, link: Link) -> None:
    """Add the "Isolate ... from" submenu for the node that ``link`` points to."""
    node = context.node_of(link)
    if node is None or context.registry.restriction("link.cut"):
        return
    choices = menu.addMenu(caption(tr("Isolate {node} from").format(node=node.name)))
    choices.setToolTipsVisible(True)
    separated = False
    for isolation in _isolations(context.cluster, node.node_id):
        if link_of(isolation).other_id >= 0 and not separated and not isinstance(isolation, Several):
            choices.addSeparator()
            separated = True
        # Avoid repeating the submenu's title at the start of each entry. If a translation does not start with that title, the entry keeps
        # its full text.
        text = tr_message(isolation.text(context.cluster.node_name)).removeprefix(f"{choices.title()} ")
        choices.addAction(text, partial(context.gateway.do, isolation)).setToolTip(visible_lines(f"{PYTHON_PREFIX}{isolation.python}"))
