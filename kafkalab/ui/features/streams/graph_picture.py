"""Draws a topology graph, and lets the user select a step."""

import math
from itertools import pairwise
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt, Signal
from PySide6.QtGui import QFont, QPainter, QPainterPath, QPolygonF

from kafkalab.ui.features.streams.graph import GraphNode, TopologyGraph
from kafkalab.ui.features.streams.layout import GAP, GraphLayout, Point, Size, lay_out
from kafkalab.ui.features.streams.node_texts import NodeText
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.painting import colour, draw_name, draw_text, pen, ring, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape
from kafkalab.ui.widgets.zoomable import ZoomablePicture

ARROW_PX: Final = 7
LINE_HEIGHT: Final = 18
PADDING_Y: Final = 5
TOPIC_RADIUS: Final = LINE_HEIGHT + PADDING_Y
TEXT_WIDTH_MIN: Final = 48
TEXT_WIDTH_MAX: Final = 208
WIDTH_STEP: Final = 8
"""Widths are multiples of this, so that the graph does not move with every change of a number."""
_DASHES: Final = (3.0, 3.0)


class GraphPicture(ZoomablePicture):
    """The topology graph view."""

    clicked = Signal(object)  # emits the NoticeAction of a node or of one of its lines

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model, tr("Topology"))
        self.fitted_min = tokens.FONT_SECONDARY_PX / tokens.FONT_UI_PX
        self.graph = TopologyGraph()
        self.texts: dict[GraphNode, NodeText] = {}
        self.placed = GraphLayout()
        self.selected_step: GraphNode | None = None
        self._sizes: dict[GraphNode, Size] = {}
        self._placed_width: int | None = None
        self._paths: list[QPainterPath] = []

    def show_graph(self, graph: TopologyGraph, texts: dict[GraphNode, NodeText]) -> None:
        """Show the current texts. The graph is laid out again only if it or a size has changed."""
        sizes = {node: _size(node, text) for node, text in texts.items()}
        if graph is not self.graph or sizes != self._sizes:
            self._placed_width = None
        self.graph = graph
        self.texts = texts
        self._sizes = sizes
        self.content_changed()

    def reveal(self, node: GraphNode) -> None:
        """Scroll just far enough to show a node."""
        rect = self.on_screen(QRectF(*self.placed.boxes[node])).adjusted(-GAP, -GAP, GAP, GAP)
        across = min(rect.left(), max(rect.right() - self.width(), 0))
        down = min(rect.top(), max(rect.bottom() - self.height(), 0))
        self.scroll_by(QPointF(across, down))

    def measure(self) -> QSizeF:
        # The layout of a graph that is wider than the view does not depend on the view's width.
        if self._placed_width is None or (
            self._placed_width != self.width() and self.placed.width <= max(self._placed_width, self.width())
        ):
            self._placed_width = self.width()
            self.placed = lay_out(self.graph, self._sizes, self.width())
            self._paths = [_path(route) for route in self.placed.routes.values()]
        self.scale = self.scale_for(self.placed.width)
        return QSizeF(self.placed.width, self.placed.height)

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        painter.fillRect(in_sight, colour(self.theme.panel))
        for path in self._paths:
            if path.controlPointRect().adjusted(-GAP, -GAP, GAP, GAP).intersects(in_sight):
                self._draw_edge(painter, path)
        # Nodes near the viewport need hit regions too, so that the arrow keys can reach them.
        in_reach = in_sight.adjusted(-in_sight.width(), -in_sight.height(), in_sight.width(), in_sight.height())
        for node, box in self.placed.boxes.items():
            if (rect := QRectF(*box)).intersects(in_reach):
                self._draw_shape(painter, node, rect)
                self._draw_text(painter, node, rect)

    def draw_overlay(self, painter: QPainter) -> None:
        if self.hasFocus() and (region := self.focused_region()) is not None:
            ring(painter, region.rect, tokens.RADIUS_CARD, self.theme)

    def _draw_edge(self, painter: QPainter, path: QPainterPath) -> None:
        painter.strokePath(path, pen(self.theme.off, tokens.STROKE_CARD))
        base = path.currentPosition()
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(self.theme.off))
        painter.drawPolygon(QPolygonF([base + QPointF(ARROW_PX, 0), base + QPointF(0, -4), base + QPointF(0, 4)]))

    def _draw_shape(self, painter: QPainter, node: GraphNode, rect: QRectF) -> None:
        theme = self.theme
        text = self.texts[node]
        if node.kind == "subtopology":
            rounded(painter, rect, tokens.RADIUS_CARD, theme.bg, pen(theme.off, dashes=_DASHES))
        elif node.kind == "step":
            outline = pen(theme.accent, tokens.STROKE_RING) if node == self.selected_step else pen(theme.off)
            rounded(painter, rect, tokens.RADIUS_CARD, theme.panel, outline)
        elif node.name in self.model.topics:
            rounded(painter, rect, TOPIC_RADIUS, theme.selection, None)
        else:
            rounded(painter, rect, TOPIC_RADIUS, theme.panel, pen(theme.tone(text.lines[-1].tone), tokens.STROKE_CARD, _DASHES))
        if text.progress is not None:
            done = rect.adjusted(2, 2, -2, -2)
            done.setWidth(done.width() * text.progress)
            painter.fillRect(done, colour(theme.warn, 45))

    def _draw_text(self, painter: QPainter, node: GraphNode, rect: QRectF) -> None:
        text = self.texts[node]
        name = ", ".join([*text.titles, *(line.text for line in text.lines)])
        self._add_region(rect, name, text.tip, text.action or NoticeAction("", "", Link.cluster(), node))
        row = rect.adjusted(_padding(node), PADDING_Y, -_padding(node), 0)
        row.setHeight(LINE_HEIGHT)
        for title in text.titles:
            draw_name(painter, row, str(title), _title_font(node), self.theme.muted if node.kind == "subtopology" else self.theme.text)
            row.translate(0, LINE_HEIGHT)
        for line in text.lines:
            draw_text(painter, row, str(line.text), ui_font(), self.theme.tone(line.tone))
            if line.action is not None:
                width = min(text_width(str(line.text), ui_font()), row.width())
                self._add_region(QRectF(row.x(), row.y(), width, LINE_HEIGHT), line.text, line.action.label, line.action)
            row.translate(0, LINE_HEIGHT)

    def _add_region(self, rect: QRectF, name: str, tip: str, action: NoticeAction) -> None:
        self.regions.add(
            HitRegion(self.on_screen(rect), action.link, Shape.CARD, name, lambda: tip, action, is_enabled=bool(action.action))
        )

    def _act(self, action: NoticeAction) -> None:
        self.clicked.emit(action)
        self.update()


def _padding(node: GraphNode) -> int:
    return 18 if node.kind == "topic" else 11


def _title_font(node: GraphNode) -> QFont:
    return ui_font() if node.kind == "subtopology" else ui_font(tokens.FONT_PROSE_PX, semibold=True)


def _size(node: GraphNode, text: NodeText) -> Size:
    widths = [text_width(str(title), _title_font(node)) for title in text.titles]
    widths += [text_width(str(line.text), ui_font()) for line in text.lines]
    width = min(math.ceil((max(TEXT_WIDTH_MIN, *widths) + 1) / WIDTH_STEP) * WIDTH_STEP, TEXT_WIDTH_MAX)
    return Size(width + 2 * _padding(node), len(widths) * LINE_HEIGHT + 2 * PADDING_Y)


def _path(route: list[Point]) -> QPainterPath:
    """Build a curve through a route's points, with a horizontal tangent at each. It ends where the arrowhead starts."""
    path = QPainterPath(QPointF(*route[0]))
    *others, (end_x, end_y) = route
    if len(others) > 1 and end_x - ARROW_PX < others[-1][0] <= end_x:
        others.pop()
    for (x, y), (to_x, to_y) in pairwise([*others, (end_x - ARROW_PX, end_y)]):
        path.cubicTo((x + to_x) / 2, y, (x + to_x) / 2, to_y, to_x, to_y)
    return path
