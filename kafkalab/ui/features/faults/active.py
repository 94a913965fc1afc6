"""Lists the node, network, disk and clock faults that exist now."""

from collections.abc import Iterator
from typing import Final, NamedTuple

from kafkalab.ui.bridge.calls import Call, call, party
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.faults import describe_offset, party_list, party_name
from kafkalab.ui.model.core.states import NODE_SIGNS, HealthLevel, NodeState

DISK_KINDS: Final = {
    "full": translatable("full: writes fail"),
    "broken": translatable("broken: reads and writes fail"),
    "read_only": translatable("read-only"),
    "vanished": translatable("missing"),
}


class ActiveFault(NamedTuple):
    """A fault, and the command that ends it."""

    subject: str
    description: str
    button: str
    ending: Call


def active_faults(cluster: ClusterModel) -> list[ActiveFault]:
    """Return the faults of each node, followed by the network faults. A cluster that never started has none."""
    if cluster.health.level is HealthLevel.STARTING and all(node.state is NodeState.STOPPED for node in cluster.nodes.values()):
        return []
    return [*(fault for _, node in sorted(cluster.nodes.items()) for fault in _of_node(node)), *_of_network(cluster)]


def _of_node(node: Node) -> Iterator[ActiveFault]:
    if node.disk_faults:
        kinds = "; ".join(tr(DISK_KINDS.get(kind, kind)) for kind in node.disk_faults)
        yield ActiveFault(tr("Disk of {node}").format(node=node.name), kinds, tr("Repair"), call("heal_disk", node.node_id))
    if node.is_down:
        yield ActiveFault(node.title, NODE_SIGNS[node.state].word, tr("Restart"), call("restart", node.node_id))
    elif node.state is NodeState.PAUSED:
        yield ActiveFault(node.title, NODE_SIGNS[node.state].word, tr("Resume"), call("resume", node.node_id))
    if offset := node.clock_offset_s:
        subject = tr("Clock of {node}").format(node=node.name)
        yield ActiveFault(subject, describe_offset(offset), tr("Reset"), call("jump_clock", node.node_id, -offset))


def _of_network(cluster: ClusterModel) -> Iterator[ActiveFault]:
    """Yield a fault for each link. If all faulty links of a node have the same fault, as after an isolation, they count as one."""
    name_of = cluster.node_name
    remaining = cluster.faults.links
    for node_id in sorted(cluster.nodes, key=lambda node_id: (-len(cluster.faults.of(node_id)), node_id)):
        links = cluster.faults.of(node_id)
        if sum(link.touches(node_id) for link in remaining) > 1 and len({link.words(name_of) for link in links}) == 1:
            remaining = [link for link in remaining if not link.touches(node_id)]
            others = party_list([link.other(node_id) for link in links], name_of)
            subject = tr("Links of {node}").format(node=name_of(node_id))
            yield ActiveFault(subject, f"{links[0].words(name_of)} · {others}", tr("Heal"), call("heal", node_id))
    for link in remaining:
        subject = tr("Link between {a} and {b}").format(a=name_of(link.a), b=party_name(link.b, name_of))
        yield ActiveFault(subject, link.words(name_of), tr("Heal"), call("heal", link.a, party(link.b)))
