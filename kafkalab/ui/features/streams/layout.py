"""Lays out a topology graph, with one column per sub-topology and records flowing downward. Does not use Qt.

Each column is divided into horizontal layers. A node's layer is the length of the longest path to that node. An edge that spans several
layers gets a waypoint in each of them, so that it never crosses a node. The layout then makes alternating downward and upward passes, which
move each node toward the mean position of its neighbors.

Backward edges and edges between columns take a detour. Such an edge first runs down to the bottom of its column. It then runs up through
the gap between the columns, and finally across the top.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.ui.features.streams.graph import GraphNode, TopologyGraph, part_order
from kafkalab.ui.model.core.layering import arrange, depths_of

# Sizes are in pixels.
NODE_WIDTH: Final = 232
LINE_HEIGHT, TWO_LINES_HEIGHT = 24, 38
GAP: Final = 16
LABEL_GAP: Final = 30
"""The gap between two layers of the graph when an edge between them is labeled with its rate and lag."""
SLOPE_MIN, SLOPE_GAP_MAX = 1 / 6, 56
"""Nearly horizontal edges are hard to tell apart. The gap between two layers is therefore widened until every edge has a slope of at least
``SLOPE_MIN``. The gap never grows beyond ``SLOPE_GAP_MAX``.
"""
TITLE_HEIGHT: Final = 26
LANE: Final = 6
"""The spacing between parallel edges."""
WAYPOINTS_MAX: Final = 10_000
"""The maximum number of edge waypoints. The number needed can grow quadratically with the node count. Beyond this limit, edges are drawn
straight.
"""

Point = tuple[float, float]
Edge = tuple[GraphNode, GraphNode]
_Slot = GraphNode | tuple[GraphNode, int]
"""An item in a layer, which is either a node or a waypoint. A waypoint is a (target node, layer) pair. All edges to the same target share
one waypoint per layer.
"""


class NodeBox(NamedTuple):
    x: float
    y: float
    width: float
    height: float

    @property
    def top(self) -> Point:
        return self.x + self.width / 2, self.y

    @property
    def bottom(self) -> Point:
        return self.x + self.width / 2, self.y + self.height


@dataclass(slots=True)
class GraphLayout:
    boxes: dict[GraphNode, NodeBox] = field(default_factory=dict)
    routes: dict[Edge, list[Point]] = field(default_factory=dict)
    frames: dict[str, NodeBox] = field(default_factory=dict)
    """The bounding box of each column, keyed by the id of the graph section (such as a sub-topology) that the column contains."""
    width: float = 0.0
    height: float = 0.0


def lay_out(graph: TopologyGraph) -> GraphLayout:
    """Compute the layout of a graph. The result is deterministic, and the graph may contain cycles."""
    nodes: defaultdict[str, list[GraphNode]] = defaultdict(list)
    edges: defaultdict[str, list[Edge]] = defaultdict(list)
    for node in sorted(graph.nodes):
        nodes[node.part].append(node)
    for edge in sorted(graph.edges):
        edges[edge[0].part].append(edge)
    parts = sorted(nodes, key=part_order)
    read = {start for start, _ in graph.edges if start.kind == "topic"}
    columns, waypoints_left = [], WAYPOINTS_MAX
    for part in parts:
        columns.append(column := _Column(nodes[part], edges[part], read, waypoints_left))
        waypoints_left -= sum(map(len, column.layers)) - len(nodes[part])
    lanes = _lanes({(part, end) for part, column in zip(parts, columns, strict=True) for _, end in column.leaving}, parts)
    lanes_y = GAP + TITLE_HEIGHT
    top = lanes_y + (max(lanes.values()) * LANE + LABEL_GAP if lanes else LANE)
    layout = GraphLayout(width=GAP)
    for part, column in zip(parts, columns, strict=True):
        left = layout.width
        right, floor = column.place(left + GAP, top, layout)
        tracks = {end: number * LANE for number, end in enumerate(dict.fromkeys(end for _, end in column.leaving))}
        for start, end in column.leaving:
            x, y, gutter = layout.routes[start, end][-1][0], floor + GAP / 2 + tracks[end], right + GAP * 1.5 + tracks[end]
            layout.routes[start, end] += (x, y), (gutter, y), (gutter, lanes_y + lanes[part, end] * LANE)
        extra = max(tracks.values(), default=0)
        layout.frames[part] = NodeBox(left, GAP, right + GAP - left, floor + extra)
        layout.width, layout.height = right + 2 * GAP + extra, max(layout.height, floor + extra + 2 * GAP)
    for edge in (edge for column in columns for edge in column.leaving):
        goal = layout.boxes[edge[1]].top
        layout.routes[edge] += (goal[0], layout.routes[edge][-1][1]), goal
    return layout


def _lanes(edges: Iterable[tuple[str, GraphNode]], parts: Sequence[str]) -> dict[tuple[str, GraphNode], int]:
    """Assign a horizontal track to each edge that is routed above the columns. An edge gets the first track that is free between its two
    columns. The result is keyed by (source sub-topology, target node).
    """
    numbers = {part: number for number, part in enumerate(parts)}
    # Add 0.5 because the edge starts in the gutter between two columns.
    spans = sorted((sorted((numbers[part] + 0.5, numbers[end.part])), part, end) for part, end in edges)
    lanes, taken_until = {}, list[float]()
    for (begin, until), part, end in spans:
        lane = next((number for number, taken in enumerate(taken_until) if taken < begin), len(taken_until))
        taken_until[lane : lane + 1] = [until]
        lanes[part, end] = lane
    return lanes


class _Column:
    """Lays out one column of the graph.

    :param read: the topics that are read by some node. They are placed in the top layer, even if another node writes to them.
    """

    def __init__(self, nodes: Sequence[GraphNode], edges: Sequence[Edge], read: set[GraphNode], waypoints_left: int) -> None:
        depths = depths_of(nodes, [edge for edge in edges if edge[1].part == edge[0].part and edge[1] not in read])
        self.layers: list[list[_Slot]] = [[] for _ in range(max(depths.values()) + 1)]
        self.leaving = {edge: None for edge in edges if depths.get(edge[1], -1) <= depths[edge[0]]}
        self._chains: dict[Edge, list[_Slot]] = {}
        self._above: defaultdict[_Slot, dict[_Slot, None]] = defaultdict(dict)
        self._below: defaultdict[_Slot, dict[_Slot, None]] = defaultdict(dict)
        for node in nodes:
            self.layers[depths[node]].append(node)
        for start, end in edges:
            is_leaving = (start, end) in self.leaving
            passed = range(depths[start] + 1, len(self.layers) if is_leaving else depths[end])
            waypoints = [(end, depth) for depth in passed] if len(passed) <= waypoints_left else []
            waypoints_left -= len(waypoints)
            for waypoint in waypoints:
                if waypoint not in self._above:
                    self.layers[waypoint[1]].append(waypoint)
            chain = self._chains[start, end] = [start, *waypoints, *(() if is_leaving else (end,))]
            for upper, lower in pairwise(chain):
                self._below[upper][lower] = self._above[lower][upper] = None

    def place(self, left: float, top: float, layout: GraphLayout) -> Point:
        """Add this column's node positions and edge routes to ``layout``, and return the column's bottom right corner."""
        centres, cells, y = arrange(self.layers, self._above, self._below, _width, GAP), dict[_Slot, NodeBox](), top
        shift = left - min(centre - _width(slot) / 2 for slot, centre in centres.items())
        for depth, layer in enumerate(self.layers):
            nodes = [slot for slot in layer if isinstance(slot, GraphNode)]
            has_topic = any(node.kind == "topic" for node in nodes)
            slant = max((abs(centres[slot] - centres[upper]) for slot in layer for upper in self._above[slot]), default=0)
            y += max(LABEL_GAP if has_topic or depth == 1 else GAP, min(slant * SLOPE_MIN, SLOPE_GAP_MAX)) if depth else 0
            height = max(map(_height, nodes), default=0)
            cells |= {slot: NodeBox(shift + centres[slot] - _width(slot) / 2, y, _width(slot), height) for slot in layer}
            layout.boxes |= {node: cells[node]._replace(y=y + (height - _height(node)) / 2, height=_height(node)) for node in nodes}
            y += height
        for edge, chain in self._chains.items():
            # Keep the edge vertical within each layer, and let it bend only between layers. Otherwise, it could cross a taller node in the
            # same layer.
            points = [layout.boxes[edge[0]].bottom, *(point for slot in chain for point in (cells[slot].top, cells[slot].bottom))]
            del points[1]
            layout.routes[edge] = list(dict.fromkeys(points if edge in self.leaving else [*points[:-1], layout.boxes[edge[1]].top]))
        return max(cell.x + cell.width for cell in cells.values()), y


def _width(slot: _Slot) -> float:
    return NODE_WIDTH if isinstance(slot, GraphNode) else 0


def _height(node: GraphNode) -> float:
    return TWO_LINES_HEIGHT if node.kind in ("topic", "store", "tasks") else LINE_HEIGHT
