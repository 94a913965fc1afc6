"""Keeps the nodes of the graph of applications and topics in the order in which the user has seen them. Does not use Qt."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from math import inf
from typing import Final

from kafkalab.analysis.remembered import ArrangedEdge, Arrangement, GraphNode
from kafkalab.ui.features.flow.project_scene import EdgeId, NodeId

NODES_MAX: Final = 500
EDGES_MAX: Final = 2_000
"""Beyond these limits, an arrangement drops the nodes and edges that are no longer in the graph."""


class KnownOrder:
    """What a new layout must preserve of an :class:`Arrangement`."""

    def __init__(self, arrangement: Arrangement) -> None:
        self._indexes = {NodeId(*node): index for index, node in enumerate(arrangement.nodes)}
        edges = {(NodeId(*edge.start), NodeId(*edge.end)): edge.is_backward for edge in arrangement.edges}
        connected = {end for edge in edges for end in edge}
        written = {end for _, end in edges}
        self.ranks: Final = {node: index for node, index in self._indexes.items() if node in connected}
        """The order across the flow of records. A node without edges has none, because it must move when it gets its first."""
        self.is_backward: Final[dict[EdgeId, bool]] = {
            (start, end): is_backward for (start, end), is_backward in edges.items() if start.kind != "topic" or start in written
        }
        """The directions to keep. A topic without a writer may still turn out to carry replies, so its edges are left out."""

    def of_part(self, part: Collection[NodeId]) -> tuple[bool, float, int, NodeId]:
        """Return a connected part's sort key. New parts follow the known ones, largest first, and unconnected nodes come last."""
        is_alone = len(part) == 1
        known = self._indexes if is_alone else self.ranks
        return is_alone, min(known.get(node, inf) for node in part), -len(part), min(part)


def extended(kept: Arrangement, shown: Arrangement) -> Arrangement:
    """Add what is new in the displayed graph. What it lacks is kept, because a cluster that is starting reports its groups late."""
    if not shown.edges:
        # Without edges, there is no direction to see.
        shown = replace(shown, is_down=kept.is_down, window_size=kept.window_size)
    shown_edges = {(edge.start, edge.end) for edge in shown.edges}
    if set(shown.nodes) <= set(kept.nodes) and shown_edges <= {(edge.start, edge.end) for edge in kept.edges}:
        return replace(shown, nodes=kept.nodes, edges=kept.edges)
    nodes = _interleaved(shown.nodes, kept.nodes)
    edges: tuple[ArrangedEdge, ...] = (*shown.edges, *(edge for edge in kept.edges if (edge.start, edge.end) not in shown_edges))
    return shown if len(nodes) > NODES_MAX or len(edges) > EDGES_MAX else replace(shown, nodes=nodes, edges=edges)


def _interleaved(shown: Sequence[GraphNode], kept: Sequence[GraphNode]) -> tuple[GraphNode, ...]:
    """Put each node that is not displayed after the displayed node that it followed."""
    present = set(shown)
    followers: defaultdict[GraphNode | None, list[GraphNode]] = defaultdict(list)
    leader = None
    for node in kept:
        if node in present:
            leader = node
        else:
            followers[leader].append(node)
    return (*followers[None], *(each for node in shown for each in (node, *followers[node])))
