"""The cluster view: controllers, brokers with their replicas, clients, and the traffic between them.

This widget only schedules the drawing. A separate module draws each kind of item.
"""

from collections.abc import Mapping, Sequence
from time import perf_counter
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QPainter, QPaintEvent, QRegion, QShowEvent, QTransform
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.map.broker_cards import draw_card
from kafkalab.ui.features.map.captions import LEGEND_HEIGHT, draw_legend, draw_row_names
from kafkalab.ui.features.map.client_cards import draw_clients
from kafkalab.ui.features.map.cluster_facts import cluster_facts, cluster_summary
from kafkalab.ui.features.map.cluster_regions import hit_regions
from kafkalab.ui.features.map.controller_hexagons import draw_hexagon, draw_quorum_lines
from kafkalab.ui.features.map.ensemble_circles import draw_ensemble_lines, draw_server, draw_session
from kafkalab.ui.features.map.fault_lines import FaultLine, draw_fault_lines, lay_fault_lines
from kafkalab.ui.features.map.layout import CardPlace, StageLayout, lay_out, natural_size, region_of
from kafkalab.ui.features.map.selection_ring import draw_selection_ring
from kafkalab.ui.features.map.traffic_wires import TrafficWires, is_crowded
from kafkalab.ui.features.map.wires import DOT_PX, draw_arrow, draw_dots, draw_wire
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.state.connect import ConnectorSign
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.painting import CENTRE, ChipPainter, colour, draw_text, pen, ring
from kafkalab.ui.widgets.regions import Shape
from kafkalab.ui.widgets.term_places import TermPainter

ANIMATION_INTERVAL_MS: Final = 25
CALM_INTERVAL_MS: Final = 40
CALM_STEP_PX: Final = DOT_PX / 2
"""The dots that represent traffic can move up to this many pixels per frame and still look smooth at the reduced frame rate
(``CALM_INTERVAL_MS``).
"""
_REBUILD: Final = (Part.NODES, Part.TOPICS, Part.PARTITIONS, Part.HEALTH, Part.QUORUM, Part.FAULTS)


class ClusterView(PaintedView):
    """Paints static content into a cached image, and animations on top of it."""

    frame_due = Signal()
    """Emitted when an animation frame is due. ``painted`` is emitted once the frame has been drawn."""

    def __init__(self, model: ClusterModel, parent: QWidget | None = None) -> None:
        super().__init__(model, parent)
        self._connectors: Mapping[str, ConnectorSign] = {}
        self.setAccessibleName(tr("Cluster"))
        self.setMinimumSize(420, 320)
        self.places = StageLayout((0, 0))
        self.traffic = TrafficWires()
        self._fault_lines: list[FaultLine] = []
        self._chips: ChipPainter | None = None
        self._moved_at = 0.0
        self.pace = 1.0
        self.interval_ms = 0  # animation frame interval; 0 while nothing moves
        self._timer = QTimer(self)
        self._timer.setTimerType(Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(self._advance_animation)
        self.hovered.connect(self._follow_pointer)

    def facts(self) -> tuple[list[str], list[list[str]]]:
        """Nodes, replicas and clients as a table."""
        return cluster_facts(self.model)

    # --- changes -------------------------------------------------------------------------------

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._chips = None
        super().set_theme(theme)

    def show_connectors(self, connectors: Mapping[str, ConnectorSign]) -> None:
        """Show connector states. ``connectors`` is keyed by connector name."""
        self._connectors = connectors
        self.invalidate()

    def apply_change(self, change: ChangeSet) -> None:
        """Lay out the map again after a major change. Offsets, lags and rates follow whenever the model samples its rates."""
        if change.touches(*_REBUILD):
            self.setAccessibleDescription(cluster_summary(self.model))
            self.invalidate()
        elif Part.CLIENTS in change:
            self.invalidate()
        elif Part.RATES in change and self.isVisible():
            self._redraw_figures()

    def selection_changed(self) -> None:
        """Show the connections of the selected client or broker."""
        self._follow_pointer()

    def _find_again(self) -> None:
        super()._find_again()
        self._follow_pointer()

    def _follow_pointer(self) -> None:
        """Show the connections of the client or broker under the pointer, or else those of the selected one."""
        pointed = self.selection
        if self._hover is not None:
            center = self._hover.rect.center()
            cards = [*((card.rect, card.node.link) for card in self.places.cards), *((c.rect, c.link) for c in self.places.clients)]
            pointed = next((link for rect, link in cards if rect.contains(center)), pointed)
        if pointed != self.traffic.pointed:
            self.traffic.pointed = pointed
            if is_crowded(self.places):
                self.invalidate()

    def _redraw_figures(self) -> None:
        """Redraw the figures in the cached image. A broker can have thousands of replicas, so it is redrawn only if one is behind."""
        if self._picture is None or self._chips is None:
            return
        with TermPainter(self._picture, self.terms) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            cards = [card for card in self.places.cards if card.node.in_sync < card.node.hosts and not card.node.is_down]
            kept = region_of(self.places.cards) - region_of(cards)
            painter.setClipRegion(QRegion(self.canvas.toAlignedRect()) - kept)
            self._draw_items(painter, cards, self._chips)
        self._animate_if_needed()
        self.update()

    # --- motion --------------------------------------------------------------------------------

    def _animate_if_needed(self) -> None:
        interval_ms = self._wanted_interval_ms()
        if interval_ms == self.interval_ms:
            return
        if not self.interval_ms:
            self._moved_at = perf_counter()
        self.interval_ms = interval_ms
        if interval_ms:
            self._timer.start(interval_ms)
        else:
            self._timer.stop()
        self.update()

    def _wanted_interval_ms(self) -> int:
        if self.reduce_motion or self.is_resting or not self.pace or not self.isVisible() or self.window().isMinimized():
            return 0
        top_speed = max((wire.speed for wire in self.traffic.wires), default=0.0)
        if top_speed * CALM_INTERVAL_MS / 1000 > CALM_STEP_PX:
            return ANIMATION_INTERVAL_MS
        return CALM_INTERVAL_MS if top_speed else 0

    def _advance_animation(self) -> None:
        self.frame_due.emit()
        now = perf_counter()
        span_s, self._moved_at = min(now - self._moved_at, 0.1), now
        self.traffic.advance(span_s * self.pace)
        self.update(QTransform.fromScale(self.magnification, self.magnification).map(self.traffic.dot_region))

    def showEvent(self, event: QShowEvent) -> None:
        """Resume the animation."""
        super().showEvent(event)
        self._redraw_figures()
        self._animate_if_needed()

    def hideEvent(self, event: QHideEvent) -> None:
        """Stop the animation."""
        self.interval_ms = 0
        self._timer.stop()
        super().hideEvent(event)

    def set_reduce_motion(self, reduce: bool) -> None:
        """Enable or disable reduced motion, which replaces the moving dots with arrowheads."""
        super().set_reduce_motion(reduce)
        self._animate_if_needed()

    def set_resting(self, is_resting: bool) -> None:
        """Stop or restart the moving dots."""
        super().set_resting(is_resting)
        self._animate_if_needed()

    def set_pace(self, pace: float) -> None:
        """Match the speed of the animated traffic dots to the playback speed. The dots stop while playback is paused."""
        self.pace = pace
        self._animate_if_needed()

    # --- painting ------------------------------------------------------------------------------

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the view, and report how long painting took."""
        begun = perf_counter()
        is_new = self._picture is None
        super().paintEvent(event)
        if is_new:
            self._animate_if_needed()
        self.painted.emit((perf_counter() - begun) * 1000)

    def wanted_magnification(self) -> float:
        return self.magnification_for(natural_size(self.model) + QSizeF(0, LEGEND_HEIGHT), QSizeF(self.minimumSize()))

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        """Lay out the map, draw it and add its hit regions."""
        if self._chips is None or self._chips.ratio != ratio:
            self._chips = ChipPainter(self.theme, ratio)
        self.places = lay_out(self.model, self.canvas.width(), self.canvas.height() - LEGEND_HEIGHT, self._connectors)
        self._fault_lines = lay_fault_lines(self.places, self.model.faults)
        self._draw_items(painter, self.places.cards, self._chips)
        self.regions.clear()
        for region in hit_regions(self.places, self._fault_lines, self.model):
            self.regions.add(region)

    def _draw_items(self, painter: QPainter, cards: Sequence[CardPlace], chips: ChipPainter) -> None:
        """Draw the given brokers and everything around them, from back to front."""
        model = self.model
        theme = self.theme
        places = self.places
        painter.fillRect(self.canvas, colour(theme.bg))
        self.traffic.lay(places, model)
        if not model.nodes:
            words = tr("Controllers, brokers and clients appear here when they start.")
            draw_text(painter, self.canvas, words, ui_font(), theme.muted, CENTRE)
            return
        draw_quorum_lines(painter, places, model.quorum.leader_id, theme)
        draw_ensemble_lines(painter, places, model, theme)
        for wire in self.traffic.wires:
            draw_wire(painter, wire, theme)
        for hexagon in places.hexes:
            if hexagon.node.is_zookeeper:
                draw_server(painter, hexagon, model, theme, places.hex_spacing)
            else:
                draw_hexagon(painter, hexagon, model, theme, places)
        for card in cards:
            draw_card(painter, card, chips, model.ensemble)
        draw_clients(painter, places, model, theme)
        draw_row_names(painter, places, theme)
        draw_fault_lines(painter, self._fault_lines, theme)
        draw_legend(painter, places, QRectF(0, self.canvas.height() - LEGEND_HEIGHT - 2, self.canvas.width(), LEGEND_HEIGHT), theme)

    def draw_overlay(self, painter: QPainter) -> None:
        """Draw the dynamic content: traffic dots, highlight rings and ZooKeeper session markers."""
        theme = self.theme
        draw_traffic = draw_arrow if self.reduce_motion else draw_dots
        painter.save()
        painter.setClipRegion(self.traffic.dot_region, Qt.ClipOperation.IntersectClip)
        for wire in self.traffic.moving:
            draw_traffic(painter, wire, theme)
        painter.restore()
        if self.selection is not None:
            draw_selection_ring(painter, self.selection, self.regions, self.places.hexes, theme)
        self._draw_hover(painter)
        for card in self.places.cards if self.model.ensemble.epoch else ():
            if (sign := self.model.session_sign_of(card.node, self.model.now_ms)) is not None:
                draw_session(painter, card, sign, theme)
        if self._focus is not None and self._focus.action is not None and self.hasFocus():
            ring(painter, self._focus.rect.adjusted(0, 2, 0, -2), tokens.RADIUS_FIELD, theme)

    def _draw_hover(self, painter: QPainter) -> None:
        """Highlight the hovered item by underlining a link or drawing a ring around a replica."""
        hover = self._hover
        if hover is None or hover.link == self.selection:
            return
        if hover.action is not None:
            rect = hover.rect
            painter.setPen(pen(self.theme.accent))
            painter.drawLine(QPointF(rect.left(), rect.bottom() - 2), QPointF(rect.right(), rect.bottom() - 2))
        elif hover.shape in (Shape.CHIP, Shape.SQUARE):
            draw_selection_ring(painter, hover.link, self.regions, self.places.hexes, self.theme)
