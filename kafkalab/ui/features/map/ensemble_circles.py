"""Paints the ZooKeeper ensemble: a circle for each server, a line for each broker connection, and a session indicator on each broker."""

from itertools import pairwise
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter

from kafkalab.ui.features.map.controller_hexagons import outline_of
from kafkalab.ui.features.map.layout import CARD_PADDING, CardPlace, HexPlace, StageLayout
from kafkalab.ui.features.map.wires import Course
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.ensemble import SessionSign
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_text, line_rect, pen, rounded

CIRCLE_SHARE: Final = 0.88
"""The radius of a ZooKeeper server's circle, as a fraction of the radius of a controller's hexagon. This value makes both shapes look the
same size.
"""
SESSION_SIZE: Final = (112.0, 18.0)


def draw_ensemble_lines(painter: QPainter, layout: StageLayout, model: ClusterModel, theme: Theme) -> None:
    """Draw the lines between the ZooKeeper servers. Also draw a line from each broker in the first row to its ZooKeeper server."""
    servers = {place.node.node_id: place for place in layout.hexes if place.node.is_zookeeper}
    painter.setBrush(Qt.BrushStyle.NoBrush)
    painter.setPen(pen(theme.line, tokens.STROKE_CARD))
    for origin, other in pairwise(servers.values()):
        reach = QPointF(origin.radius * CIRCLE_SHARE + 7, 0)
        painter.drawLine(origin.centre + reach, other.centre - reach)
    painter.setPen(pen(theme.off, alpha=150))
    for card in layout.cards:
        session = model.ensemble.session_of(card.node.node_id)
        server = None if session is None else servers.get(model.ensemble.server_of(session.session_id))
        if server is None or card.rect.top() != layout.cards[0].rect.top() or model.faults.is_cut(card.node.node_id, server.node.node_id):
            continue
        up, down = (server.centre.x(), server.centre.y() + server.radius + 22), (session_area(card).center().x(), session_area(card).top())
        middle = (up[1] + down[1]) / 2
        painter.drawPath(Course(up, (up[0], middle), (down[0], middle), down).path())


def draw_server(painter: QPainter, place: HexPlace, model: ClusterModel, theme: Theme, room: float) -> None:
    """Draw a ZooKeeper server, with its id inside the circle and its role below. The role text is at most ``room`` pixels wide."""
    node, centre = place.node, place.centre
    painter.setBrush(colour(theme.bg if node.is_down else theme.raised))
    painter.setPen(outline_of(node, theme, is_leader=node.node_id == model.ensemble.leader_id))
    painter.drawEllipse(centre, place.radius * CIRCLE_SHARE, place.radius * CIRCLE_SHARE)
    font = ui_font(tokens.FONT_NAME_PX, semibold=True)
    draw_text(
        painter, line_rect(centre.x() - 30, centre.y(), 60), str(node.node_id), font, theme.muted if node.is_down else theme.text, CENTRE
    )
    words, tone = model.role_of_server(node)
    below = QRectF(centre.x() - room / 2, centre.y() + place.radius + 2, room, 20)
    draw_text(painter, below, words, ui_font(tokens.FONT_SECONDARY_PX), theme.tone(tone), CENTRE)


def session_area(card: CardPlace) -> QRectF:
    """Return the rectangle for the ZooKeeper session marker, which is drawn on the top edge of a broker's box."""
    return QRectF(card.rect.left() + CARD_PADDING - 4, card.rect.top() - SESSION_SIZE[1] / 2 - 2, *SESSION_SIZE)


def draw_session(painter: QPainter, card: CardPlace, sign: SessionSign, theme: Theme) -> None:
    """Draw a broker's session marker, a pill-shaped bar that empties as the session approaches its timeout."""
    area, tone = session_area(card), theme.tone(sign.tone)
    rounded(painter, area, area.height() / 2, theme.panel, None)
    painter.setClipRect(QRectF(area.left(), area.top(), area.width() * sign.share_left, area.height()))
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(colour(theme.ok if sign.tone is Tone.MUTED else tone, 40))
    painter.drawRoundedRect(area.adjusted(1, 1, -1, -1), area.height() / 2 - 1, area.height() / 2 - 1)
    painter.setClipping(False)
    rounded(painter, area, area.height() / 2, None, pen(theme.line if sign.tone is Tone.MUTED else tone))
    draw_text(painter, area, sign.words, ui_font(tokens.FONT_SECONDARY_PX), tone, CENTRE)
