"""Paints the ring around the selected or hovered item in the cluster view."""

from collections.abc import Mapping, Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QPainter

from kafkalab.ui.features.map.layout import HexPlace
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import hexagon, pen, ring
from kafkalab.ui.widgets.regions import HitRegions, Shape

_RADII: Final[Mapping[Shape, float]] = {
    Shape.CHIP: tokens.RADIUS_CHIP,
    Shape.SQUARE: 1.0,
    Shape.CARD: tokens.RADIUS_CARD,
    Shape.TEXT: tokens.RADIUS_FIELD,
}


def draw_selection_ring(painter: QPainter, link: Link, regions: HitRegions, hexes: Sequence[HexPlace], theme: Theme) -> None:
    """Draw a ring that follows the item's shape. For a partition or replica, draw a ring around every replica of the partition."""
    if link.kind is LinkKind.CLUSTER:
        return
    if link.topic_partition is not None:
        for replica in regions.replicas_of(link.topic_partition):
            ring(painter, replica.rect, _RADII[replica.shape], theme)
        return
    region = regions.of(link)
    if region is None:
        return
    if region.shape is not Shape.HEXAGON:
        ring(painter, region.rect, _RADII[region.shape], theme)
        return
    place = next((place for place in hexes if place.node.node_id == link.node_id), None)
    if place is not None:
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.setPen(pen(theme.accent, tokens.STROKE_RING))
        if place.node.is_zookeeper:
            painter.drawEllipse(place.centre, place.radius + 1, place.radius + 1)
        else:
            painter.drawPolygon(hexagon(place.centre, place.radius + 5))
