"""Positions the nodes of the graph of applications and topics. Does not use Qt.

The positions depend on the graph's shape, its earlier arrangement and the size of the view, but not on rates, lag or status.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from itertools import accumulate, combinations, pairwise
from math import inf, sqrt
from typing import Final, NamedTuple

from kafkalab.analysis.remembered import ArrangedEdge, Arrangement
from kafkalab.ui.features.flow.project_layers import Layers, Slot, split
from kafkalab.ui.features.flow.project_order import KnownOrder
from kafkalab.ui.features.flow.project_scene import EdgeId, NodeId, ProjectGraph
from kafkalab.ui.model.core.layering import arrange, untangle
from kafkalab.ui.widgets.figures.shapes import MARGIN, Box

TOP: Final = 6
PART_GAP: Final = 22
"""The minimum distance between two parts of the graph that are not connected."""
UNTANGLING_MAX: Final = 90
"""The gap between two layers grows by up to this much if edges cross in it."""
TURNING_GAIN_MIN: Final = 1.25
"""A graph that fits in neither direction is turned only if that makes it this many times smaller."""


class Size(NamedTuple):
    width: float
    height: float


class Style(NamedTuple):
    is_down: bool  # records flow from top to bottom instead of from left to right
    is_compact: bool  # an application takes one line instead of two

    @property
    def node_gap(self) -> int:
        return 8 if self.is_compact else 14

    @property
    def layer_gap(self) -> int:
        return 20 if self.is_down else 44

    @property
    def stretch_max(self) -> int:
        """How much the gap between two layers may grow to fill the view."""
        return 50 if self.is_down else 130


STYLES: Final = (Style(False, False), Style(True, False), Style(False, True), Style(True, True))
"""In order of preference."""
SizeOf = Callable[[NodeId, Style], Size]


class PlacedPart(NamedTuple):
    """A connected part of the graph. A slot's cell is as thick as its layer, so edges can bend freely between the cells."""

    cells: dict[Slot, Box]
    chains: dict[EdgeId, list[Slot]]
    outline: list[Box]  # together, these boxes cover the nodes and edges

    def moved(self, dx: float, dy: float) -> PlacedPart:
        def move(box: Box) -> Box:
            return Box(box.x + dx, box.y + dy, box.width, box.height)

        return PlacedPart({slot: move(cell) for slot, cell in self.cells.items()}, self.chains, list(map(move, self.outline)))


class Placement(NamedTuple):
    style: Style
    parts: list[PlacedPart]

    @property
    def size(self) -> Size:
        bounds = _bounds(box for part in self.parts for box in part.outline)
        return Size(bounds.right + MARGIN, bounds.bottom + TOP)


class ProjectLayout:
    """The layout of one shape of the graph. Tools are drawn beside the project with their own copies of the topics that they use, so that
    they move nothing.

    :param earlier: the nodes and edges in it keep their order and direction.
    """

    def __init__(self, project: ProjectGraph, tools: ProjectGraph, size_of: SizeOf, earlier: Arrangement | None = None) -> None:
        known = KnownOrder(earlier or Arrangement())
        project_parts = split(project.nodes, project.edges, known)
        tool_parts = split(tools.nodes, tools.edges, KnownOrder(Arrangement()))
        nodes = tuple(node for layers in project_parts for node in _across(layers, size_of, known))
        edges = tuple(ArrangedEdge(*edge, is_backward) for layers in project_parts for edge, is_backward in layers.is_backward.items())
        self.arrangement: Final = Arrangement(nodes=nodes, edges=edges)
        """A layout that starts from this arrangement has the same positions."""
        self._is_known = any(node in known.ranks for node in nodes)
        ranks = {Slot(node): rank for rank, node in enumerate(nodes)}
        # Most graphs fit in the first style that is tried, so the others are not computed.
        self._project = cache(lambda style: [_Part(layers, style, size_of, ranks) for layers in project_parts])
        self._tools = cache(lambda style: [_Part(layers, style, size_of, {}) for layers in tool_parts])

    def place(self, view: Size, *, is_down: bool | None = None, was_down: bool | None = None, is_shrunk: bool = False) -> Placement:
        """Center the graph in a view, in the style that fits best.

        :param is_down: the direction to keep, or None to choose one.
        :param was_down: the direction to keep for as long as the graph fits, unless it has nothing in common with the earlier one.
        :param is_shrunk: the graph will be scaled down until it fits.
        """
        room = Size(max(view.width - 2 * MARGIN, 1), max(view.height - 2 * TOP, 1))
        styles = [style for style in STYLES if is_down in (None, style.is_down)]
        style, excess = self._best_style(room, styles, was_down if self._is_known else None)
        if is_shrunk:
            room = Size(room.width * excess, room.height * excess)
        parts = self._stretched(style, room)
        used = _size(parts)
        parts = [part.moved(max(room.width - used.width, 0) // 2, max(room.height - used.height, 0) // 2) for part in parts]
        parts = _packed((part.placed(room, 0) for part in self._tools(style)), max(room.width, used.width), parts)
        return Placement(style, [part.moved(MARGIN, TOP) for part in parts])

    def _best_style(self, room: Size, styles: Sequence[Style], was_down: bool | None) -> tuple[Style, float]:
        excesses = {}
        for style in sorted(styles, key=lambda style: style.is_down != was_down):
            excesses[style] = _excess(self._placed(style, room, 0), room)
            if excesses[style] == 1:
                return style, 1
        best = min(styles, key=lambda style: excesses[style] * (1 if style.is_down == was_down else TURNING_GAIN_MIN))
        return best, excesses[best]

    def _placed(self, style: Style, room: Size, stretch: int) -> list[PlacedPart]:
        return _packed((part.placed(room, stretch) for part in self._project(style)), room.width, keeps_order=True)

    def _stretched(self, style: Style, room: Size) -> list[PlacedPart]:
        """Widen the gaps between the layers as far as possible without making the graph larger than it has to be."""
        tight = self._placed(style, room, 0)
        used = _size(tight)
        limit = Size(max(room.width, used.width), max(room.height, used.height))
        length = limit.height if style.is_down else limit.width
        stretch = min((part.stretch_for(length) for part in self._project(style)), default=0)
        for attempt in (stretch, stretch // 2, stretch // 4):
            if attempt and _excess(parts := self._placed(style, room, attempt), limit) == 1:
                return parts
        return tight


def _across(layers: Layers, size_of: SizeOf, known: KnownOrder) -> list[NodeId]:
    """Return a part's nodes in their order across the flow of records. The order is the same in every style."""
    nodes = [slot.node for layer in layers.slots for slot in layer if not slot.is_waypoint]
    ranks = {Slot(node): known.ranks[node] for node in nodes if node in known.ranks}
    positions = ranks if len(ranks) == len(nodes) else _Part(layers, STYLES[0], size_of, ranks).centers
    return sorted(nodes, key=lambda node: positions[Slot(node)])


class _Part:
    """A connected part in one style. *Length* is measured along the flow of records, and *breadth* across it."""

    def __init__(self, layers: Layers, style: Style, size_of: SizeOf, ranks: Mapping[Slot, int]) -> None:
        self._style, self._chains = style, layers.chains
        sizes = {slot: Size(0, 0) if slot.is_waypoint else size_of(slot.node, style) for layer in layers.slots for slot in layer}
        self._breadths = {slot: size.width if style.is_down else size.height for slot, size in sizes.items()}
        self._lengths = [max(sizes[slot].height if style.is_down else sizes[slot].width for slot in layer) for layer in layers.slots]
        results = [
            method([list(layer) for layer in layers.slots], layers.before, layers.after, self._breadths.__getitem__, style.node_gap, ranks)
            for method in (untangle, arrange)
        ]
        crossings, self.centers = min(((_crossings(layers, centers), centers) for centers in results), key=lambda pair: sum(pair[0]))
        self._slots = [sorted(layer, key=self.centers.__getitem__) for layer in layers.slots]
        self._gaps = [style.layer_gap + min(round(7 * sqrt(count)), UNTANGLING_MAX) for count in crossings]

    def stretch_for(self, length: float) -> int:
        spare = (length - sum(self._lengths) - sum(self._gaps)) / len(self._gaps) if self._gaps else length
        return min(int(spare), self._style.stretch_max)

    def placed(self, room: Size, stretch: int) -> PlacedPart:
        is_down = self._style.is_down
        starts = self._squeezed(room.width if is_down else room.height)
        self._straighten(starts)
        steps = (length + gap + stretch for length, gap in zip(self._lengths, self._gaps, strict=False))
        cells = {}
        for layer, length, position in zip(self._slots, self._lengths, accumulate(steps, initial=0.0), strict=True):
            for slot in layer:
                start, breadth = starts[slot], self._breadths[slot]
                cells[slot] = Box(start, position, breadth, length) if is_down else Box(position, start, length, breadth)
        bands = [first + second for first, second in pairwise(self._slots)] or self._slots
        return PlacedPart(cells, self._chains, [_bounds(cells[slot] for slot in band) for band in bands])

    def _squeezed(self, breadth: float) -> dict[Slot, float]:
        """Return where each slot starts. Slots that would stick out of the given breadth are pushed inward, as far as they have room."""
        gap, breadths = self._style.node_gap, self._breadths
        starts = {slot: center - breadths[slot] / 2 for slot, center in self.centers.items()}
        low, high = min(starts.values()), max(start + breadths[slot] for slot, start in starts.items())
        needed = max(sum(breadths[slot] + gap for slot in layer) - gap for layer in self._slots)
        breadth = min(max(breadth, needed), high - low)
        low = (low + high - breadth) / 2
        for layer in self._slots:
            edge = 0.0
            for slot in layer:
                starts[slot] = max(round(starts[slot] - low), edge)
                edge = starts[slot] + breadths[slot] + gap
            edge = int(breadth)
            for slot in reversed(layer):
                starts[slot] = min(starts[slot], edge - breadths[slot])
                edge = starts[slot] - gap
        return starts

    def _straighten(self, starts: dict[Slot, float]) -> None:
        """Align the consecutive waypoints of each edge for as long as the slots next to them leave room."""
        gap = self._style.node_gap
        routes: defaultdict[tuple[NodeId, bool], list[tuple[list[Slot], int]]] = defaultdict(list)
        for layer in self._slots:
            for index, slot in enumerate(layer):
                if slot.is_waypoint:
                    routes[slot.node, slot.is_write].append((layer, index))
        for route in routes.values():
            run: list[Slot] = []
            low, high = -inf, inf
            for layer, index in route:
                left = starts[layer[index - 1]] + self._breadths[layer[index - 1]] + gap if index else -inf
                right = starts[layer[index + 1]] - gap if index + 1 < len(layer) else inf
                if left > high or right < low:
                    run, low, high = [], -inf, inf
                run.append(layer[index])
                low, high = max(low, left), min(high, right)
                starts.update(dict.fromkeys(run, min(max(starts[run[0]], low), high)))


def _crossings(layers: Layers, centers: Mapping[Slot, float]) -> list[int]:
    """Count the edges that cross in each gap between two layers."""
    links = ([(centers[slot], centers[other]) for slot in layer for other in layers.after[slot]] for layer in layers.slots[:-1])
    return [sum((a - c) * (b - d) < 0 for (a, b), (c, d) in combinations(in_gap, 2)) for in_gap in links]


def _bounds(boxes: Iterable[Box]) -> Box:
    lefts, tops, rights, bottoms = zip(*([(box.x, box.y, box.right, box.bottom) for box in boxes] or [(0, 0, 0, 0)]), strict=True)
    return Box(min(lefts), min(tops), max(rights) - min(lefts), max(bottoms) - min(tops))


def _size(parts: Iterable[PlacedPart]) -> Size:
    bounds = _bounds(box for part in parts for box in part.outline)
    return Size(bounds.right, bounds.bottom)


def _excess(parts: Iterable[PlacedPart], room: Size) -> float:
    """Return how many times larger than the room the parts are, or 1 if they fit."""
    size = _size(parts)
    return max(size.width / room.width, size.height / room.height, 1)


def _packed(parts: Iterable[PlacedPart], width: float, fixed: Sequence[PlacedPart] = (), *, keeps_order: bool = False) -> list[PlacedPart]:
    """Move each part to the topmost and then leftmost free place.

    :param keeps_order: never put a part before the previous one in reading order, even if there is room.
    """
    start = (0.0, 0.0)
    placed = list(fixed)
    taken = [box.inset(-PART_GAP, -PART_GAP) for part in placed for box in part.outline]
    for part in parts:
        size = _size([part])
        width = max(width, size.width)
        x, y = _free_place(size, width, taken, start)
        placed.append(part.moved(x, y))
        if keeps_order:
            start = (x + size.width, y)
        taken += (box.inset(-PART_GAP, -PART_GAP) for box in placed[-1].outline)
    return placed


def _free_place(size: Size, width: float, taken: Sequence[Box], start: tuple[float, float]) -> tuple[float, float]:
    start_x, start_y = start
    spans = sorted((box.x, box.right, box.y, box.bottom) for box in taken)
    for y in sorted({start_y, *(box.bottom for box in taken if box.bottom > start_y)}):
        x = start_x if y == start_y else 0.0
        for left, right, top, bottom in spans:
            if top < y + size.height and y < bottom and left < x + size.width:
                x = max(x, right)
        if x + size.width <= width:
            return x, y
    raise AssertionError("there is room below the lowest box")
