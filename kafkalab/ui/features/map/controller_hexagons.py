"""Paints one hexagon per controller, and the lines from the quorum leader to the other controllers and the brokers."""

from itertools import pairwise
from typing import Final

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter, QPen

from kafkalab.ui.features.map.layout import HexPlace, StageLayout
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.elections import raft_state
from kafkalab.ui.model.core.entities import Node, QuorumMember
from kafkalab.ui.model.core.states import NODE_SIGNS, NodeState, Tone
from kafkalab.ui.terms import as_term
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_count, format_offset
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_text, hexagon, line_rect, pen, text_width

LAG_SHOWN_MIN: Final = 8
"""The minimum follower lag to display, in records. Smaller lags are hidden, because followers are always a few records behind."""


def draw_quorum_lines(painter: QPainter, layout: StageLayout, leader_id: int, theme: Theme) -> None:
    """Draw lines between the controllers, and from the quorum leader to each running broker in the first row."""
    painter.setPen(pen(theme.line, tokens.STROKE_CARD))
    for origin, other in pairwise(place for place in layout.hexes if not place.node.is_zookeeper):
        reach = origin.radius * 0.87 + 7
        painter.drawLine(origin.centre + QPointF(reach, 0), other.centre - QPointF(reach, 0))
    leader = next((place for place in layout.hexes if place.node.node_id == leader_id), None)
    if leader is None or not layout.cards:
        return
    first_row = layout.cards[0].rect.top()
    xs = [card.rect.center().x() for card in layout.cards if not card.node.is_down and card.rect.top() == first_row]
    if not xs or first_row - layout.bus_y < 6:
        return
    top = min(leader.centre.y() + leader.radius + 22, layout.bus_y - 4)
    x = leader.centre.x()
    painter.setPen(pen(theme.line, tokens.STROKE_HAIRLINE))
    painter.drawLine(QPointF(x, top), QPointF(x, layout.bus_y))
    painter.drawLine(QPointF(min([*xs, x]), layout.bus_y), QPointF(max([*xs, x]), layout.bus_y))
    for card_x in xs:
        painter.drawLine(QPointF(card_x, layout.bus_y), QPointF(card_x, first_row - 1))


def draw_hexagon(painter: QPainter, place: HexPlace, model: ClusterModel, theme: Theme, layout: StageLayout) -> None:
    """Draw a controller's hexagon, with its id and high watermark inside and its role below."""
    node, centre, radius, stage_width = place.node, place.centre, place.radius, layout.size[0]
    member = model.quorum.members.get(node.node_id)
    is_leader = node.node_id == model.quorum.leader_id
    painter.setBrush(colour(theme.bg if node.is_down else theme.raised))
    painter.setPen(outline_of(node, theme, is_leader=is_leader))
    painter.drawPolygon(hexagon(centre, radius))
    id_font = ui_font(tokens.FONT_NAME_PX, semibold=True)
    id_rect = line_rect(centre.x() - 30, centre.y() + (0.0 if member is None else -4.5), 60)
    draw_text(painter, id_rect, str(node.node_id), id_font, theme.muted if node.is_down else theme.text, CENTRE)
    if member is not None:
        _draw_high_watermark(painter, place, member, theme)

    below = QRectF(centre.x() - 95, centre.y() + radius + 2, 190, 20)
    small = ui_font(tokens.FONT_SECONDARY_PX)
    if node.is_down or node.state is NodeState.PAUSED or member is None:
        sign = NODE_SIGNS[node.state]
        draw_text(painter, below, f"{sign.glyph} {sign.word}", small, theme.tone(sign.tone), CENTRE)
        return
    leading = as_term(tr("leader · epoch {epoch}").format(epoch=model.quorum.epoch), "active-controller")
    words, tone = (leading, Tone.ACCENT) if is_leader else _role_text(model, member)
    if node.clock_offset_s:
        words, tone = tr("{words} · ▲ clock skew").format(words=words), Tone.WARN
    # At the edge of the view, move the text inwards so that it is not clipped.
    half = text_width(words, small) / 2 + 4
    below.moveCenter(QPointF(min(max(centre.x(), half), max(stage_width - half, half)), below.center().y()))
    draw_text(painter, below, words, small, theme.tone(tone), CENTRE)


def outline_of(node: Node, theme: Theme, *, is_leader: bool) -> QPen:
    """The outline pen for a controller or ZooKeeper server."""
    if is_leader:
        return pen(theme.accent, tokens.STROKE_RING)
    if node.is_down:
        return pen(theme.error, tokens.STROKE_CARD, (4.0, 3.0))
    return pen(theme.warn if node.state is NodeState.PAUSED else theme.line, tokens.STROKE_CARD)


def _draw_high_watermark(painter: QPainter, place: HexPlace, member: QuorumMember, theme: Theme) -> None:
    # Draw the high watermark without a label, because the legend and the tooltip explain the number.
    words = format_offset(member.high_watermark)
    font = mono_font(9 if len(words) <= 8 and place.radius > 30 else 8)
    rect = line_rect(place.centre.x() - 32, place.centre.y() + 11, 64, 14)
    draw_text(painter, rect, words, font, theme.muted, CENTRE, elide=False)


def _role_text(model: ClusterModel, member: QuorumMember) -> tuple[str, Tone]:
    """Describe a non-leader controller's role, as that controller reports it. Include its epoch if the epoch is stale or the quorum has no
    leader.
    """
    state = raft_state(member.state)
    if member.epoch < model.quorum.epoch:
        return tr("▲ {state} in epoch {epoch}").format(state=state, epoch=member.epoch), Tone.WARN
    if model.quorum.leader_id < 0 and model.can("see_node_states"):
        return tr("{state}, epoch {epoch}").format(state=state, epoch=member.epoch), Tone.WARN
    lag = model.quorum.lag_of(member.node_id)
    return (
        (tr("{state}, {count} behind").format(state=state, count=format_count(lag)), Tone.WARN)
        if lag > LAG_SHOWN_MIN
        else (state, Tone.MUTED)
    )
