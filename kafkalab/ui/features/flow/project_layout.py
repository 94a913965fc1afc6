"""Assigns a column and a vertical position to each node in the graph of applications and topics. Does not use Qt.

Records always flow from left to right. If an edge would create a cycle, its target node is drawn a second time and the edge ends at that
copy. An edge that spans several columns gets a waypoint in each intermediate column, so that the edge never passes behind a node.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.project_scene import EdgeId, NodeId, ProjectGraph
from kafkalab.ui.model.core.layering import arrange, depths_of

NODE_HEIGHT: Final = 52
ROOMY_GAP, TIGHT_GAP = 34, 12
ROOMY_ROWS_MAX: Final = 6
COLUMNS_MAX: Final = 11
"""If a graph needs more columns than this, it is drawn in only three columns: writers, topics and readers."""


class Slot(NamedTuple):
    """An item in a layout column. It is either a graph node or a waypoint. Edges pass through a waypoint on their way to a node in a later
    column.
    """

    node: NodeId
    is_repeat: bool = False
    waypoint_column: int = -1

    @property
    def height(self) -> float:
        return NODE_HEIGHT if self.waypoint_column < 0 else 0


@dataclass(slots=True)
class Placement:
    """The position of every graph node that has at least one edge."""

    columns: dict[Slot, int] = field(default_factory=dict)
    centers: dict[Slot, float] = field(default_factory=dict)
    chains: dict[EdgeId, list[Slot]] = field(default_factory=dict)
    arranged: frozenset[Slot] = frozenset()  # the graph items that existed when the layout was last computed from scratch

    @property
    def height(self) -> float:
        return max(self.centers.values(), default=0) + NODE_HEIGHT


def place(graph: ProjectGraph, previous: Placement) -> Placement:
    """Lay out a graph. Nodes normally keep their vertical positions from ``previous``. If a third of the items are new since the last full
    layout, all positions are recomputed.
    """
    edges = sorted(graph.edges)
    placement = _assign_columns(edges, _back_edges(edges))
    if max(placement.columns.values(), default=0) >= COLUMNS_MAX or any(node.members for node in graph.nodes.values()):
        writers = {start for start, _ in edges if start.kind != "topic"}
        placement = _assign_columns(edges, {edge for edge in edges if edge[1] in writers})
    before: defaultdict[Slot, list[Slot]] = defaultdict(list)
    after: defaultdict[Slot, list[Slot]] = defaultdict(list)
    for chain in placement.chains.values():
        for left, right in pairwise(chain):
            after[left].append(right)
            before[right].append(left)
    layers: list[list[Slot]] = [[] for _ in range(max(placement.columns.values(), default=0) + 1)]
    for slot, column in sorted(placement.columns.items()):
        layers[column].append(slot)
    gap = ROOMY_GAP if max(map(len, layers)) <= ROOMY_ROWS_MAX else TIGHT_GAP
    kept = {slot: previous.centers[slot] for slot, column in placement.columns.items() if previous.columns.get(slot) == column}
    if len(kept.keys() & previous.arranged) * 3 > len(placement.columns) * 2:
        placement.centers, placement.arranged = kept, previous.arranged
        for layer in layers:
            for slot in layer:
                if slot not in kept:
                    kept[slot] = _free_center(slot, layer, before[slot] + after[slot], kept, gap)
    else:
        centers = arrange(layers, before, after, lambda slot: slot.height, gap)
        placement.arranged = frozenset(centers)
        top = min(centers.values(), default=0)
        placement.centers = {slot: round(center - top) for slot, center in centers.items()}
    return placement


def _back_edges(edges: list[EdgeId]) -> set[EdgeId]:
    """Return the back edges of a depth-first search that starts at the graph's sources.

    A cycle may be unreachable from every source. The search then starts inside the cycle, at the application that most resembles a source
    (for example, a saga orchestrator).
    """
    successors: defaultdict[NodeId, list[NodeId]] = defaultdict(list)
    for start, end in edges:
        successors[start].append(end)
    closers: set[EdgeId] = set()
    is_on_path: dict[NodeId, bool] = {}

    def visit(node: NodeId) -> None:
        is_on_path[node] = True
        for successor in successors[node]:
            if successor not in is_on_path:
                visit(successor)
            elif is_on_path[successor]:
                closers.add((node, successor))
        is_on_path[node] = False

    inputs = Counter(end for _, end in edges)
    for node in sorted(successors, key=lambda node: (node in inputs, node.kind == "topic", inputs[node] - len(successors[node]))):
        if node not in is_on_path:
            visit(node)
    return closers


def _assign_columns(edges: list[EdgeId], repeated: set[EdgeId]) -> Placement:
    ends = {edge: (Slot(edge[0]), Slot(edge[1], edge in repeated)) for edge in edges}
    slots = sorted({slot for pair in ends.values() for slot in pair})
    # Add a dummy application that writes to every topic. This makes topics and applications fall into alternating columns.
    writer = Slot(NodeId("application", ""))
    columns = depths_of([writer, *slots], [*ends.values(), *((writer, slot) for slot in slots if slot.node.kind == "topic")])
    first = min((columns[slot] for slot in slots), default=0)
    placement = Placement({slot: columns[slot] - first for slot in slots})
    for edge, (start, end) in ends.items():
        waypoints = [end._replace(waypoint_column=column) for column in range(placement.columns[start] + 1, placement.columns[end])]
        placement.columns.update((waypoint, waypoint.waypoint_column) for waypoint in waypoints)
        placement.chains[edge] = [start, *waypoints, end]
    return placement


def _free_center(slot: Slot, layer: list[Slot], neighbors: list[Slot], centers: dict[Slot, float], gap: float) -> float:
    """Find the unoccupied position in a column that is closest to the items that ``slot`` is connected to."""
    near = [centers[neighbor] for neighbor in neighbors if neighbor in centers]
    wanted = sum(near) // len(near) if near else 0
    taken = [(centers[other], (slot.height + other.height) / 2 + gap) for other in layer if other in centers]
    candidates = [wanted, *(center + side * distance for center, distance in taken for side in (1, -1))]
    free = (y for y in candidates if y >= 0 and all(abs(y - center) >= distance for center, distance in taken))
    return min(free, key=lambda y: abs(y - wanted))
