"""Converts the laid-out graph of applications and topics into shapes. Does not use Qt."""

from collections import defaultdict
from math import ceil
from typing import Final

from kafkalab.analysis.dead_letters import is_dead_letter_name
from kafkalab.ui.features.flow.project_layers import Slot
from kafkalab.ui.features.flow.project_layout import PlacedPart, Placement, Size, Style
from kafkalab.ui.features.flow.project_scene import FACT_SEPARATOR, EdgeId, NodeId, ProjectGraph, ProjectNode
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import (
    NAME,
    PADDING,
    SMALL,
    STRONG,
    Arrow,
    Box,
    Drawing,
    Font,
    Measure,
    Panel,
    Point,
    Target,
    Text,
    thickness_for,
)

OPEN: Final = "flow.open"
CARD: Final = Size(190, 42)
LINE_HEIGHT: Final = 24
"""The height of a topic, and of an application in the compact style."""
TITLE_WIDTH_MAX: Final = 320
RATE_WIDTH, TOPIC_NOTE_WIDTH, STATUS_WIDTH, DEAD_LETTERS_WIDTH = 30, 74, 92, 112
"""The room after a title on the same line. A topic takes only as much of its room as it needs, but no less than ``RATE_WIDTH``."""
NOTE_GAP: Final = 8
PORT_STEP_MIN, PORT_STEP_MAX = 7, 22
"""The distance between the edges on one side of a node. If there is less room, the edges of each direction join."""
THICK_EDGES_MAX: Final = 40
"""A larger graph has one-pixel lines, because Qt draws them many times faster than thicker lines."""
FADED: Final = 0.25
TIP_LINES_MAX: Final = 12


def _has_two_lines(key: NodeId, style: Style) -> bool:
    return key.kind != "topic" and not style.is_compact


def _title_width(title: str, font: Font, measure: Measure) -> int:
    return min(2 * ceil(measure(title, font) / 2) + 2, TITLE_WIDTH_MAX)


def node_size(key: NodeId, node: ProjectNode, style: Style, measure: Measure) -> Size:
    """Return the room that a node needs, whatever its rates and status."""
    if _has_two_lines(key, style):
        return Size(max(_title_width(node.title, NAME, measure) + 2 * PADDING, CARD.width), CARD.height)
    return Size(_title_width(node.title, STRONG, measure) + NOTE_GAP + _note_room(key, node) + 2 * PADDING, LINE_HEIGHT)


def _note_room(key: NodeId, node: ProjectNode) -> int:
    if key.kind != "topic":
        return STATUS_WIDTH
    return DEAD_LETTERS_WIDTH if node.has_dead_letters or is_dead_letter_name(key.name) else TOPIC_NOTE_WIDTH


def fitting_note(node: ProjectNode, room: float, measure: Measure) -> str:
    """Return the text below or after a node's title. Facts that do not fit are left to the tooltip instead of being cut."""
    facts = ((node.short_warning or node.warning) if node.warning else node.detail).split(FACT_SEPARATOR)
    choices = [FACT_SEPARATOR.join(facts[:count]) for count in range(len(facts), 0, -1)]
    if node.warning:
        words = facts[0].split()
        beginnings = [" ".join(words[:count]) + "…" for count in range(len(words) - 1, 0, -1)]
        choices = [f"{MARKS[node.tone]} {choice}".strip() for choice in (node.warning, *choices, *beginnings, "")]
    return next((choice for choice in choices if measure(choice, SMALL) <= room), "")


def node_panel(key: NodeId, node: ProjectNode, box: Box) -> Panel:
    if key.kind == "topic":
        panel = Panel(box, "selection" if node.is_active else "raised", "" if node.is_active else "line", LINE_HEIGHT / 2)
    else:
        panel = Panel(box, "panel", "off", is_dashed=not node.is_active)
    return panel._replace(outline=node.tone, thickness=1.0 if key.kind == "topic" else tokens.STROKE_RING) if node.warning else panel


class ProjectDrawing:
    """Builds the shapes for the graph of applications and topics.

    :param pointed: the node whose upstream and downstream paths are highlighted.
    :param path: the part of the graph that is highlighted while no node is pointed at.
    """

    def __init__(
        self, graph: ProjectGraph, placement: Placement, pointed: NodeId | None, measure: Measure, path: ProjectGraph | None = None
    ) -> None:
        self._graph, self._style, self._measure = graph, placement.style, measure
        lit = graph if path is None else path
        self._lit_edges = graph.paths_through(pointed) if pointed in graph.nodes else set(lit.edges)
        lit_nodes = {pointed, *(end for edge in self._lit_edges for end in edge)} if pointed in graph.nodes else lit.nodes.keys()
        self._traffic_lines = self._describe_traffic()
        self.drawing = Drawing(*placement.size)
        self.boxes: dict[NodeId, Box] = {}
        for part in placement.parts:
            notes = {slot: self._note(slot.node) for slot in part.cells if not slot.is_waypoint}
            boxes = {slot: self._box(slot.node, part.cells[slot], note) for slot, note in notes.items()}
            self._add_arrows(part, part.cells | boxes)
            for slot, box in boxes.items():
                self.boxes.setdefault(slot.node, box)
                self._add_node(slot.node, box, notes[slot], 1.0 if slot.node in lit_nodes else FADED + 0.1)

    def _size(self, key: NodeId) -> Size:
        return node_size(key, self._graph.nodes[key], self._style, self._measure)

    def _note(self, key: NodeId) -> str:
        if _has_two_lines(key, self._style):
            room = self._size(key).width - 2 * PADDING
        else:
            room = _note_room(key, self._graph.nodes[key])
        return fitting_note(self._graph.nodes[key], room, self._measure)

    def _box(self, key: NodeId, cell: Box, note: str) -> Box:
        width, height = self._size(key)
        if key.kind == "topic":
            width -= max(_note_room(key, self._graph.nodes[key]) - max(2 * ceil(self._measure(note, SMALL) / 2), RATE_WIDTH), 0)
        return cell.inset((cell.width - width) // 2, (cell.height - height) // 2)

    # --- edges ---------------------------------------------------------------------------------

    def _across(self, box: Box) -> float:
        return box.x + box.width / 2 if self._style.is_down else box.middle

    def _ends(self, box: Box) -> tuple[float, float]:
        """Return where a box begins and ends along the flow of records."""
        return (box.y, box.bottom) if self._style.is_down else (box.x, box.right)

    def _ports(self, part: PlacedPart, boxes: dict[Slot, Box]) -> dict[tuple[Slot, Slot, bool], float]:
        """Return where edges attach to nodes, keyed by the node, the next slot and whether the edge is a write. The edges on one side of a
        node are ordered so that they do not cross.
        """
        sides: defaultdict[tuple[Slot, bool], set[tuple[float, bool, Slot]]] = defaultdict(set)
        for (_, end), chain in part.chains.items():
            for slot, other in ((chain[0], chain[1]), (chain[-1], chain[-2])):
                is_before = self._ends(boxes[slot]) < self._ends(boxes[other])
                sides[slot, is_before].add((self._across(boxes[other]), end.kind == "topic", other))
        ports = {}
        for (slot, _), others in sides.items():
            box = boxes[slot]
            # A topic's narrowest width is used, so that its edges stay in place when its note changes.
            width = self._size(slot.node).width - (
                _note_room(slot.node, self._graph.nodes[slot.node]) - RATE_WIDTH if slot.node.kind == "topic" else 0
            )
            room = width - 2 * PADDING if self._style.is_down else box.height - 2
            is_joined = room / len(others) < PORT_STEP_MIN
            directions = sorted({is_write for _, is_write, _ in others})
            count = len(directions) if is_joined else len(others)
            for index, (_, is_write, other) in enumerate(sorted(others)):
                offset = (directions.index(is_write) if is_joined else index) - (count - 1) / 2
                ports[slot, other, is_write] = self._across(box) + offset * min(PORT_STEP_MAX, room / count)
        return ports

    def _add_arrows(self, part: PlacedPart, boxes: dict[Slot, Box]) -> None:
        ports = self._ports(part, boxes)
        # Edges share waypoints, so the ones that stand out are drawn last.
        for edge in sorted(part.chains, key=lambda edge: (edge in self._lit_edges, self._has_problem(edge), self._is_running(edge))):
            first, *waypoints, last = chain = part.chains[edge]
            sign = 1 if self._ends(boxes[first]) < self._ends(boxes[last]) else -1
            is_write = last.node.kind == "topic"
            start, end = ports[first, chain[1], is_write], ports[last, chain[-2], is_write]
            course = [
                *((start, self._ends(box)[::sign][1]) for box in (boxes[first], part.cells[first])),
                *((self._across(boxes[slot]), along) for slot in waypoints for along in self._ends(boxes[slot])[::sign]),
                *((end, self._ends(box)[::sign][0]) for box in (part.cells[last], boxes[last])),
            ]
            points = tuple(dict.fromkeys((across, along) if self._style.is_down else (along, across) for across, along in course))
            self.drawing.connect(edge, self._arrow(edge, points, (0, sign) if self._style.is_down else (sign, 0)))

    def _arrow(self, edge: EdgeId, points: tuple[Point, ...], heading: Point) -> Arrow:
        traffic, opacity = self._graph.edges[edge], 1.0 if edge in self._lit_edges else FADED
        thickness = thickness_for(traffic.rate) if len(self._graph.edges) <= THICK_EDGES_MAX else 1.0
        arrow = Arrow(points, "ok" if edge[0].kind == "topic" else "accent", thickness, opacity=opacity, heading=heading)
        if self._has_problem(edge):
            return arrow._replace(color=traffic.tone, thickness=max(thickness, 2.2))
        return arrow if self._is_running(edge) else arrow._replace(color="muted", is_dashed=True)

    def _is_running(self, edge: EdgeId) -> bool:
        return not self._graph.edges[edge].is_remembered and all(self._graph.nodes[end].is_active for end in edge if end.kind != "topic")

    def _has_problem(self, edge: EdgeId) -> bool:
        traffic = self._graph.edges[edge]
        return bool(traffic.warning) or (traffic.is_behind and self._is_running(edge))

    # --- nodes ---------------------------------------------------------------------------------

    def _describe_traffic(self) -> dict[NodeId, list[str]]:
        """Return the tooltip lines that say what each application reads and writes."""
        lines = defaultdict(list)
        reads, writes = tr("reads"), tr("writes")
        for (start, end), traffic in (self._graph.edges | self._graph.folded).items():
            client, verb, topic = (end, reads, start) if start.kind == "topic" else (start, writes, end)
            name = self._graph.nodes[topic].title if topic in self._graph.nodes else topic.name
            rate = tr("not since the cluster started") if traffic.is_remembered else traffic.rate_words
            lines[client].append(FACT_SEPARATOR.join(filter(None, (f"{verb}: {name}", rate, traffic.lag_words))))
        return lines

    def _description(self, key: NodeId, node: ProjectNode) -> str:
        traffic = sorted(self._traffic_lines.get(key, ()))
        if len(traffic) > TIP_LINES_MAX:
            traffic[TIP_LINES_MAX:] = ["…"]
        return "\n".join(filter(None, (key.name, node.detail, node.warning, node.tip, *traffic)))

    def _add_node(self, key: NodeId, box: Box, note: str, opacity: float) -> None:
        node, inner = self._graph.nodes[key], box.inset(PADDING)
        # The boxes of the texts reach into the padding, so that rounding never elides a text that was measured to fit.
        if _has_two_lines(key, self._style):
            title = Text(inner.line(box.middle - 8), node.title, NAME)
            detail = Text(inner.line(box.middle + 10, 16).between(inner.x, box.right - 4), note, SMALL)
        else:
            line, title_right = inner.line(box.middle), inner.x + _title_width(node.title, STRONG, self._measure)
            title = Text(line.between(inner.x, title_right), node.title, STRONG)
            detail = Text(line.between(title_right, inner.right), note, SMALL, align="right")
        self.drawing.add(
            node_panel(key, node, box)._replace(opacity=opacity),
            title._replace(is_name=True, opacity=opacity),
            detail._replace(color=node.tone if node.warning else Tone.MUTED, opacity=opacity),
        )
        link = node.link or key.link
        action = NoticeAction(node.title, OPEN, link, key) if key.kind == "topic" else None
        self.drawing.targets.append(Target(box, link, self._description(key, node), action))
