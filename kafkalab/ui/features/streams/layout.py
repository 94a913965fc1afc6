"""Lays out a topology graph in columns, with records flowing from left to right. Does not use Qt.

An edge that spans several columns gets a waypoint in each of them, so that it never crosses a node. An edge that closes a cycle runs
back below the graph. Sizes are in pixels.
"""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import batched, pairwise
from typing import Final, NamedTuple

from kafkalab.ui.features.streams.graph import Edge, GraphNode, TopologyGraph
from kafkalab.ui.model.core.layering import arrange, depths_of

GAP: Final = 10
COLUMN_GAP_MIN: Final = 28
COLUMN_GAP_MAX: Final = 140
LANE: Final = 6
"""The spacing between the edges that run back."""
MEMBERS_IN_ROW: Final = 4
WAYPOINTS_MAX: Final = 10_000
"""The number of waypoints can grow quadratically with the number of nodes. Beyond this limit, edges are drawn directly."""

Point = tuple[float, float]
_Slot = GraphNode | tuple[GraphNode, int]
"""A node, or a waypoint: the target node and the column. All edges to the same target share their waypoints."""


class Size(NamedTuple):
    width: float
    height: float


class NodeBox(NamedTuple):
    x: float
    y: float
    width: float
    height: float

    @property
    def left(self) -> Point:
        return self.x, self.y + self.height / 2

    @property
    def right(self) -> Point:
        return self.x + self.width, self.y + self.height / 2


@dataclass(slots=True)
class GraphLayout:
    boxes: dict[GraphNode, NodeBox] = field(default_factory=dict)
    """From left to right. A sub-topology comes before its members."""
    routes: dict[Edge, list[Point]] = field(default_factory=dict)
    width: float = 0.0
    height: float = 0.0


def lay_out(graph: TopologyGraph, text_sizes: Mapping[GraphNode, Size], width: float = 0.0) -> GraphLayout:
    """Compute a deterministic layout, and spread its columns to fill ``width``."""
    layout = GraphLayout()
    if not graph.successors:
        return layout
    members = {node: _member_boxes(graph, node, text_sizes) for node in graph.successors}
    sizes: dict[_Slot, Size] = {node: _outer_size(text_sizes[node], boxes) for node, boxes in members.items()}
    backward = _backward_edges(graph)
    columns = _Columns(list(graph.successors), [edge for edge in graph.edges if edge not in backward])
    margin = COLUMN_GAP_MIN if backward else GAP
    cells = columns.place(sizes, width, margin)
    for slot, cell in cells.items():
        if isinstance(slot, GraphNode):
            box = cell._replace(x=cell.x + (cell.width - sizes[slot].width) // 2, width=sizes[slot].width)
            layout.boxes[slot] = box
            layout.boxes |= {node: inner._replace(x=box.x + inner.x, y=box.y + inner.y) for node, inner in members[slot].items()}
    for (start, end), chain in columns.chains.items():
        # An edge bends only between columns, where it cannot cross a wider node.
        sides = [point for slot in chain for point in (cells[slot].left, cells[slot].right)]
        layout.routes[start, end] = list(dict.fromkeys([layout.boxes[start].right, *sides[1:-1], layout.boxes[end].left]))
    layout.width = max(cell.x + cell.width for cell in cells.values()) + margin
    layout.height = max(cell.y + cell.height for cell in cells.values()) + GAP
    for start, end in backward:
        detour = _detour(cells[start].right, cells[end].left, layout.height)
        layout.routes[start, end] = [layout.boxes[start].right, *detour, layout.boxes[end].left]
        layout.height += LANE
    return layout


def _detour(start: Point, end: Point, lane_y: float) -> list[Point]:
    down_x = start[0] + GAP
    up_x = end[0] - COLUMN_GAP_MIN / 2
    return [(down_x, start[1]), (down_x, lane_y), (up_x, lane_y), (up_x, end[1])]


def _member_boxes(graph: TopologyGraph, node: GraphNode, sizes: Mapping[GraphNode, Size]) -> dict[GraphNode, NodeBox]:
    """Put a sub-topology's steps in rows below its text. The positions are relative to it."""
    members = graph.steps[node].members if node in graph.steps else []
    boxes = {}
    y = sizes[node].height
    for row in batched(members, MEMBERS_IN_ROW, strict=False):
        height = max(sizes[member].height for member in row)
        x: float = GAP
        for member in row:
            boxes[member] = NodeBox(x, y, sizes[member].width, height)
            x += sizes[member].width + GAP
        y += height + GAP
    return boxes


def _outer_size(text: Size, members: Mapping[GraphNode, NodeBox]) -> Size:
    width = max([text.width, *(box.x + box.width + GAP for box in members.values())])
    height = max([text.height, *(box.y + box.height + GAP for box in members.values())])
    return Size(width, height)


def _backward_edges(graph: TopologyGraph) -> dict[Edge, None]:
    """Find the edges that close a cycle, with a depth-first search from the input topics."""
    backward: dict[Edge, None] = {}
    visited = set()
    for root in sorted(graph.successors, key=lambda node: (bool(graph.predecessors[node]), node.kind != "topic")):
        path = {} if root in visited else {root: iter(graph.successors[root])}
        while path:
            node = next(reversed(path))
            visited.add(node)
            end = next(path[node], None)
            if end is None:
                path.popitem()
            elif end in path:
                backward[node, end] = None
            elif end not in visited:
                path[end] = iter(graph.successors[end])
    return backward


class _Columns:
    """Assigns the nodes and waypoints of an acyclic graph to columns."""

    def __init__(self, nodes: list[GraphNode], edges: list[Edge]) -> None:
        depths = depths_of(nodes, edges)
        # An input stands directly before its first reader.
        first_readers: dict[GraphNode, int] = {}
        for start, end in edges:
            if not depths[start]:
                first_readers[start] = min(depths[end], first_readers.get(start, depths[end]))
        depths |= {node: depth - 1 for node, depth in first_readers.items()}
        self.chains: dict[Edge, list[_Slot]] = {}
        self._columns: list[list[_Slot]] = [[] for _ in range(max(depths.values()) + 1)]
        self._before: defaultdict[_Slot, dict[_Slot, None]] = defaultdict(dict)
        self._after: defaultdict[_Slot, dict[_Slot, None]] = defaultdict(dict)
        for node in nodes:
            self._columns[depths[node]].append(node)
        waypoints_left = WAYPOINTS_MAX
        for start, end in edges:
            passed = range(depths[start] + 1, depths[end])
            waypoints = [(end, depth) for depth in passed] if len(passed) <= waypoints_left else []
            waypoints_left -= len(waypoints)
            for waypoint in waypoints:
                if waypoint not in self._before:
                    self._columns[waypoint[1]].append(waypoint)
            self.chains[start, end] = [start, *waypoints, end]
            for left, right in pairwise(self.chains[start, end]):
                self._after[left][right] = None
                self._before[right][left] = None

    def place(self, sizes: Mapping[_Slot, Size], width: float, margin: float) -> dict[_Slot, NodeBox]:
        """Return a cell for each slot, which is as wide as its column."""

        def size_of(slot: _Slot) -> Size:
            return sizes.get(slot, Size(0, 0))

        centers = arrange(self._columns, self._before, self._after, lambda slot: size_of(slot).height, GAP)
        tops = {slot: round(center - size_of(slot).height / 2) for slot, center in centers.items()}
        shift = GAP - min(tops.values())
        widths = [max(size_of(slot).width for slot in column) for column in self._columns]
        room = width - 2 * margin - sum(widths)
        gap = min(max(room // max(len(widths) - 1, 1), COLUMN_GAP_MIN), COLUMN_GAP_MAX)
        x = margin + max(room - gap * (len(widths) - 1), 0) // 2
        cells = {}
        for column, column_width in zip(self._columns, widths, strict=True):
            for slot in column:
                cells[slot] = NodeBox(x, tops[slot] + shift, column_width, size_of(slot).height)
            x += column_width + gap
        return cells
