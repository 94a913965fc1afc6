"""Splits the graph of applications and topics into its connected parts, and each part into layers. Does not use Qt.

Applications and topics alternate from layer to layer, and every node appears once. An edge that closes a cycle runs against the direction
of the others. An edge that skips layers gets a waypoint in each of them, so that it never passes behind a node.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.project_order import KnownOrder
from kafkalab.ui.features.flow.project_scene import EdgeId, NodeId
from kafkalab.ui.model.core.layering import depths_of

WAYPOINTS_PER_NODE_MAX: Final = 2
"""A part that needs more waypoints has no main direction. It is drawn in two layers, with applications in one and topics in the other."""


class Slot(NamedTuple):
    """A node or a waypoint. The edges that write to a topic share their waypoints, and so do the edges that read it."""

    node: NodeId
    waypoint_layer: int = -1
    is_write: bool = False

    @property
    def is_waypoint(self) -> bool:
        return self.waypoint_layer >= 0


class Layers(NamedTuple):
    """A connected part of the graph."""

    slots: list[list[Slot]]
    chains: dict[EdgeId, list[Slot]]  # the slots that each edge passes, from its start to its end
    before: dict[Slot, list[Slot]]  # each slot's neighbors in the previous layer
    after: dict[Slot, list[Slot]]
    is_backward: dict[EdgeId, bool]


def split(nodes: Collection[NodeId], edges: Collection[EdgeId], known: KnownOrder) -> list[Layers]:
    """Return the connected parts in reading order."""
    part_of = {node: {node} for node in nodes}
    for start, end in edges:
        if part_of[start] is not part_of[end]:
            merged = part_of[start] | part_of[end]
            part_of.update(dict.fromkeys(merged, merged))
    parts = sorted((part for node, part in part_of.items() if node == min(part)), key=known.of_part)
    return [_layers(sorted(part), sorted(edge for edge in edges if edge[0] in part), known) for part in parts]


def _layers(nodes: Sequence[NodeId], edges: Sequence[EdgeId], known: KnownOrder) -> Layers:
    ranks = _ranks(nodes, edges)
    if any(edge in known.is_backward for edge in edges):
        ranks = _ranks_keeping(known.is_backward, edges, ranks)
    is_backward = {(start, end): ranks[start] > ranks[end] for start, end in edges}
    layers = _routed(nodes, is_backward, _depths(nodes, edges, ranks))
    if sum(slot.is_waypoint for layer in layers.slots for slot in layer) <= WAYPOINTS_PER_NODE_MAX * len(nodes):
        return layers
    return _routed(nodes, is_backward, {node: int(node.kind == "topic") for node in nodes})


def _routed(nodes: Sequence[NodeId], is_backward: dict[EdgeId, bool], depths: Mapping[NodeId, int]) -> Layers:
    layer_of = {Slot(node): depths[node] for node in nodes}
    chains, links = {}, set[tuple[Slot, Slot]]()
    for start, end in is_backward:
        is_write, step = end.kind == "topic", 1 if depths[start] < depths[end] else -1
        waypoints = [Slot(end if is_write else start, layer, is_write) for layer in range(depths[start] + step, depths[end], step)]
        layer_of.update((waypoint, waypoint.waypoint_layer) for waypoint in waypoints)
        chain = chains[start, end] = [Slot(start), *waypoints, Slot(end)]
        links.update(pairwise(chain[::step]))
    layers = Layers([[] for _ in range(max(depths.values()) + 1)], chains, defaultdict(list), defaultdict(list), is_backward)
    for slot, layer in sorted(layer_of.items()):
        layers.slots[layer].append(slot)
    for first, second in sorted(links):
        layers.after[first].append(second)
        layers.before[second].append(first)
    return layers


def _depths(nodes: Sequence[NodeId], edges: Sequence[EdgeId], ranks: Mapping[NodeId, float]) -> dict[NodeId, int]:
    forward = sorted({(start, end) if ranks[start] < ranks[end] else (end, start) for start, end in edges})
    # A dummy application that writes to every topic makes topics and applications fall into alternating layers.
    writer = NodeId("application", "")
    depths = depths_of([writer, *nodes], [*forward, *((writer, node) for node in nodes if node.kind == "topic")])
    inputs = Counter(end for _, end in forward)
    # Move a node toward its successors if that shortens more edges than it lengthens.
    for node in sorted(nodes, key=ranks.__getitem__, reverse=True):
        below = [depths[end] for start, end in forward if start == node]
        if len(below) > inputs[node]:
            depths[node] = min(below) - 1
    first = min(depths[node] for node in nodes)
    return {node: depths[node] - first for node in nodes}


def _ranks_keeping(was_backward: Mapping[EdgeId, bool], edges: Sequence[EdgeId], ideal: Mapping[NodeId, float]) -> dict[NodeId, float]:
    """Number the nodes so that known edges keep their direction. A new edge follows the ideal ranks, unless that would close a cycle."""
    downstream = {node: {node} for node in ideal}
    for start, end in sorted(edges, key=lambda edge: edge not in was_backward):
        is_backward = was_backward.get((start, end), ideal[start] > ideal[end])
        first, second = (end, start) if is_backward else (start, end)
        if first not in downstream[second] and second not in downstream[first]:
            for reached in downstream.values():
                if first in reached:
                    reached |= downstream[second]
    return {node: -len(reached) for node, reached in downstream.items()}


def _ranks(nodes: Sequence[NodeId], edges: Sequence[EdgeId]) -> dict[NodeId, float]:
    """Number the nodes so that few edges lead from a higher number to a lower one, using a depth-first search from the sources.

    A cycle that no source feeds is entered at the application that most resembles a source, such as a saga's orchestrator.
    """
    successors: defaultdict[NodeId, list[NodeId]] = defaultdict(list)
    predecessors: defaultdict[NodeId, list[NodeId]] = defaultdict(list)
    for start, end in edges:
        successors[start].append(end)
        predecessors[end].append(start)
    ranks: dict[NodeId, float] = {}
    seen: set[NodeId] = set()

    def visit(node: NodeId) -> None:
        if node not in seen:
            seen.add(node)
            for successor in successors[node]:
                visit(successor)
            ranks[node] = -len(ranks)

    def unlikeness(node: NodeId) -> tuple[bool, bool, int]:
        return bool(predecessors[node]), node.kind == "topic", len(predecessors[node]) - len(successors[node])

    for node in sorted(nodes, key=unlikeness):
        visit(node)
    # Put a topic that carries replies between its readers and its writers, next to the topic with the requests.
    for topic in (node for node in nodes if node.kind == "topic" and successors[node] and predecessors[node]):
        last_reader = max(ranks[reader] for reader in successors[topic])
        if last_reader < min(ranks[writer] for writer in predecessors[topic]):
            ranks[topic] = last_reader + 0.5
    return ranks
