"""Draws a topology graph, annotated with rates, lag and state restoration progress."""

from __future__ import annotations

from functools import partial
from itertools import pairwise
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt
from PySide6.QtGui import QPainter, QPainterPath, QPolygonF

from kafkalab.ui.features.streams.graph import GraphNode, TopologyGraph
from kafkalab.ui.features.streams.layout import GAP, LINE_HEIGHT, TITLE_HEIGHT, GraphLayout, Point, lay_out
from kafkalab.ui.features.streams.words import ApplicationWords
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name, draw_text, line_rect, pen, ring, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape
from kafkalab.ui.widgets.zoomable import ZoomablePicture

SHOW_RECORDS: Final = "streams.records"
ARROW_PX: Final = 6


class GraphPicture(ZoomablePicture):
    """The topology graph view."""

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model, tr("Topology"))
        self.graph, self.placed = TopologyGraph(), GraphLayout()
        self.words: ApplicationWords | None = None
        self._paths: list[tuple[QRectF, QPainterPath, GraphNode]] = []

    def set_graph(self, graph: TopologyGraph) -> None:
        self.graph, self.placed = graph, lay_out(graph)
        paths = ((_path(route), end) for (_, end), route in self.placed.routes.items())
        self._paths = [(path.controlPointRect().adjusted(-GAP, -GAP, GAP, GAP), path, end) for path, end in paths]

    def measure(self) -> QSizeF:
        self.scale = self.scale_for(self.placed.width)
        return QSizeF(self.placed.width, self.placed.height)

    # --- drawing -------------------------------------------------------------------------------

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        if (words := self.words) is None:
            return
        theme = self.theme
        for part, box in self.placed.frames.items():
            if (frame := QRectF(*box)).intersects(in_sight):
                rounded(painter, frame, tokens.RADIUS_CARD, theme.panel, pen(theme.line))
                title = QRectF(box.x + GAP, box.y, box.width - 2 * GAP, TITLE_HEIGHT)
                draw_text(painter, title, str(words.frame_title(part)), ui_font(semibold=True), theme.muted)
        for area, path, end in self._paths:
            if area.intersects(in_sight):
                self._draw_edge(painter, path, is_use=end.kind == "store")
        # Also add hit regions for nearby nodes outside the viewport, so that the arrow keys can reach those nodes.
        in_reach = in_sight.adjusted(-in_sight.width(), -in_sight.height(), in_sight.width(), in_sight.height())
        for node, box in self.placed.boxes.items():
            if (rect := QRectF(*box)).intersects(in_reach):
                self._add_region(node, rect, words)
            if rect.adjusted(0, -LINE_HEIGHT, 0, LINE_HEIGHT).intersects(in_sight):
                self._draw_node(painter, node, rect, words)
                self._draw_label(painter, rect, rect.top() - 12, words.writing(node))
                self._draw_label(painter, rect, rect.bottom() + 11, words.reading(node))

    def _draw_edge(self, painter: QPainter, path: QPainterPath, *, is_use: bool) -> None:
        painter.strokePath(path, pen(self.theme.off, tokens.STROKE_CARD, (3.0, 3.0) if is_use else ()))
        if not is_use:
            tip = path.currentPosition()
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(colour(self.theme.off))
            painter.drawPolygon(QPolygonF([tip, tip + QPointF(-4, -ARROW_PX), tip + QPointF(4, -ARROW_PX)]))

    def _draw_label(self, painter: QPainter, beside: QRectF, centre_y: float, text: str) -> None:
        font = ui_font(tokens.FONT_SECONDARY_PX)
        width = min(text_width(text, font) + 6, beside.width())
        # Place the label to the right of the edge if there is room, and otherwise on top of the edge.
        rect = line_rect(min(beside.center().x() + 7, beside.right() + GAP / 2 - width), centre_y, width, 14)
        if text:
            painter.fillRect(rect, colour(self.theme.panel))
            draw_text(painter, rect, str(text), font, self.theme.text, CENTRE)

    def _draw_node(self, painter: QPainter, node: GraphNode, rect: QRectF, words: ApplicationWords) -> None:
        theme, font = self.theme, ui_font(tokens.FONT_SECONDARY_PX)
        inner = rect.adjusted(8, 0, -8, 0)
        if node.kind in ("source", "processor", "sink"):
            is_round = node.kind != "processor"
            rounded(painter, rect, rect.height() / 2 if is_round else tokens.RADIUS_FIELD, theme.raised, pen(theme.line))
            draw_name(painter, inner, node.name, font, theme.text, CENTRE)
            return
        tone, outline = theme.muted, pen(theme.off, tokens.STROKE_CARD, (3.0, 3.0) if node.kind == "store" else ())
        restores = words.restores_of(node) if node.kind == "store" else []
        if node.kind == "topic" and (topic := self.model.topics.get(node.name)):
            outline = pen(tokens.topic_colour(topic.colour, theme), tokens.STROKE_RING)
        elif node.kind == "topic" or restores:
            tone = theme.warn if restores or words.is_internal(node.name) else theme.error
            outline = pen(tone, tokens.STROKE_CARD, (3.0, 3.0))
        rounded(painter, rect, tokens.RADIUS_CARD, theme.raised if node.kind == "tasks" else theme.panel, outline)
        if restores:
            done = rect.adjusted(2, 2, -2, -2)
            done.setWidth(done.width() * min(map(words.progress, restores)))
            painter.fillRect(done, colour(theme.warn, 45))
        name_font = ui_font(tokens.FONT_SECONDARY_PX, semibold=True)
        draw_name(painter, inner.adjusted(0, 4, 0, -rect.height() / 2), str(words.name(node)), name_font, theme.text, CENTRE)
        draw_text(painter, inner.adjusted(0, rect.height() / 2, 0, -4), str(words.detail(node)), font, tone, CENTRE)

    def _add_region(self, node: GraphNode, rect: QRectF, words: ApplicationWords) -> None:
        topic = self.graph.nodes[node]
        has_records = topic in self.model.topics
        action = NoticeAction(node.name, SHOW_RECORDS, Link.topic(topic), node)
        tip = partial(_tip, node, words, topic if has_records else "")
        self.regions.add(HitRegion(self.on_screen(rect), action.link, Shape.CARD, node.name, tip, action, is_enabled=has_records))

    def draw_overlay(self, painter: QPainter) -> None:
        if self.hasFocus() and (region := self.focused_region()) is not None:
            ring(painter, region.rect, tokens.RADIUS_CARD, self.theme)

    # --- input ---------------------------------------------------------------------------------

    def _act(self, action: NoticeAction) -> None:
        if action.link.name in self.model.topics:
            super()._act(NoticeAction(action.label, action.action, action.link))
        self.update()


def _path(route: list[Point]) -> QPainterPath:
    """Build a curved path through the route's points, with a vertical tangent at each point. Vertically aligned points are joined by a
    straight line.
    """
    path = QPainterPath(QPointF(*route[0]))
    *others, (end_x, end_y) = route
    for (x, y), (to_x, to_y) in pairwise([*others, (end_x, end_y - ARROW_PX), (end_x, end_y)]):
        path.cubicTo(x, (y + to_y) / 2, to_x, (y + to_y) / 2, to_x, to_y)
    return path


def _tip(node: GraphNode, words: ApplicationWords, topic: str) -> str:
    lines = [words.name(node) if node.kind == "tasks" else node.name, words.detail(node)]
    return "\n".join([*lines, tr("Click to see the records in {topic}").format(topic=topic)] if topic else lines)
