"""Paints the controllers in a circle, with their timers, their vote counts and the messages between them."""

from collections.abc import Mapping, Sequence
from math import cos, hypot, pi, sin
from typing import Final

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPolygonF

from kafkalab.ui.features.failover.election_words import message_label, seat_caption, tally_caption, timer_caption
from kafkalab.ui.model.core.election_steps import Message, Seat, Tally
from kafkalab.ui.model.core.elections import raft_state
from kafkalab.ui.model.core.states import NODE_SIGNS
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, LEFT, RIGHT, colour, draw_text, line_rect, pen, rounded, text_width

RADIUS: Final = 36.0
TIMER_RADIUS: Final = RADIUS + 6.0
TIMER_WIDTH: Final = 5.0
REACH: Final = TIMER_RADIUS + 5.0
"""The distance from a controller's center at which its arrows and captions begin."""
CAPTION_WIDTH: Final = 160.0
LINE_HEIGHT: Final = 16.0
TOP_CAPTIONS_Y: Final = -38.0
"""Arrows leave the controller at the top on both sides. Only two lines fit above them, so its vote count goes on the other side."""
LABELLED_FROM: Final = 90.0
"""A shorter arrow has no room for the label of a request."""
LANE: Final = 11.0
"""How far the arrows in the two directions run from the line between two controllers."""


def place_seats(node_ids: Sequence[int], area: QRectF) -> dict[int, QPointF]:
    """Spread the controllers over an ellipse, counterclockwise from the top, with room for captions on both sides."""
    count = len(node_ids)
    first = pi / 2 if count == 2 else 0.0
    points = [(-sin(first + 2 * pi * at / count), -cos(first + 2 * pi * at / count)) for at in range(count)]
    if count == 5:
        # The diagram is much wider than tall. Move the bottom pair together, to leave room for the arrows to their other neighbors.
        points = [(0.8 * x if y > 0 else x, y) for x, y in points]
    widest, top, bottom = max(abs(x) for x, _ in points), min(y for _, y in points), max(y for _, y in points)
    height = area.height() - 2 * REACH
    half_width = min(area.width() / 2 - CAPTION_WIDTH - REACH, max(1.3 * height, 90.0 * count))
    return {
        node_id: area.center() + QPointF(x / max(widest, 0.5) * half_width, (y - (top + bottom) / 2) / max(bottom - top, 1.0) * height)
        for node_id, (x, y) in zip(node_ids, points, strict=True)
    }


def disc(centre: QPointF, radius: float) -> QRectF:
    """The bounds of a circle."""
    return QRectF(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius)


def draw_disc(painter: QPainter, centre: QPointF, name: str, role: str, tone: str, theme: Theme, *, is_gone: bool, is_leader: bool) -> None:
    """Draw a node as a circle. A leader's circle is filled, and that of a node that is gone is dashed."""
    painter.setBrush(colour(theme.selection if is_leader else theme.raised))
    painter.setPen(pen(tone, 3.0 if is_leader else tokens.STROKE_CARD, (6.0, 3.0) if is_gone else ()))
    painter.drawEllipse(centre, RADIUS, RADIUS)
    left = centre.x() - RADIUS
    name_font = ui_font(tokens.FONT_TITLE_PX, semibold=True)
    draw_text(painter, line_rect(left, centre.y() - 8, 2 * RADIUS), name, name_font, theme.text, CENTRE)
    draw_text(painter, line_rect(left, centre.y() + 10, 2 * RADIUS), role, ui_font(tokens.FONT_SECONDARY_PX), tone, CENTRE)


def draw_seat(painter: QPainter, seat: Seat, centre: QPointF, middle: QPointF, at_ms: float, theme: Theme, *, is_crowded: bool) -> None:
    """Draw a controller, with its timer as a ring and its captions on the side that faces away from ``middle``.

    :param is_crowded: whether arrows reach the lower controllers from the outside, so that their captions must stay below them.
    """
    captions_left, is_on_top = centre.x() < middle.x() - 1, abs(centre.x() - middle.x()) <= 1 and centre.y() < middle.y() - 1
    sign, is_leader = NODE_SIGNS[seat.state], seat.role == "leader" and not seat.is_away
    if seat.is_away or not seat.role:
        role, tone = sign.word, theme.tone(sign.tone)
    else:
        role, tone = raft_state(seat.role), theme.accent if seat.role in ("leader", "candidate", "prospective") else theme.muted
    name = f"{sign.glyph} {seat.node_id}" if seat.is_away else f"★ {seat.node_id}" if is_leader else str(seat.node_id)
    draw_disc(painter, centre, name, role, tone, theme, is_gone=seat.is_away, is_leader=is_leader)
    if seat.timer is not None:
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.setPen(pen(theme.line, TIMER_WIDTH))
        painter.drawEllipse(centre, TIMER_RADIUS, TIMER_RADIUS)
        painter.setPen(pen(theme.accent, TIMER_WIDTH))
        painter.drawArc(disc(centre, TIMER_RADIUS), 90 * 16, -round(seat.timer.share_left(at_ms) * 360 * 16))
    font, tally_left = ui_font(tokens.FONT_SECONDARY_PX), captions_left or is_on_top
    lines = [(words, ink) for words, ink in ((seat_caption(seat), theme.muted), (timer_caption(seat, at_ms), theme.accent)) if words]
    height = (len(lines) - 1 + 2.25 * (seat.tally is not None)) * LINE_HEIGHT
    y = centre.y() - height / 2
    if is_on_top:
        y = centre.y() + TOP_CAPTIONS_Y
    elif is_crowded and centre.y() > middle.y() + 1:
        y = centre.y() + min(14.0, REACH + 4 - height)
    for words, ink in lines:
        draw_text(painter, _caption_row(centre, y, is_left=captions_left), words, font, ink, RIGHT if captions_left else LEFT)
        y += LINE_HEIGHT
    if seat.tally is not None:
        y = centre.y() + TOP_CAPTIONS_Y if is_on_top else y
        _draw_tally(painter, seat.tally, _caption_row(centre, y + 2, is_left=tally_left), theme, from_right=tally_left)
        row = _caption_row(centre, y + 1.25 * LINE_HEIGHT, is_left=tally_left)
        draw_text(painter, row, tally_caption(seat.tally), font, theme.text, RIGHT if tally_left else LEFT)


def _caption_row(centre: QPointF, y: float, *, is_left: bool) -> QRectF:
    left = centre.x() - REACH - 4 - CAPTION_WIDTH if is_left else centre.x() + REACH + 4
    return line_rect(left, y, CAPTION_WIDTH, LINE_HEIGHT)


def _draw_tally(painter: QPainter, tally: Tally, row: QRectF, theme: Theme, *, from_right: bool) -> None:
    """Draw a dot for each voter, and a bar after the dot that makes a majority."""
    pitch = min(20.0, row.width() / tally.voters)
    left = row.right() - pitch * tally.voters if from_right else row.left()
    for at in range(tally.voters):
        centre, is_rejected = QPointF(left + (at + 0.5) * pitch, row.center().y()), at >= tally.voters - len(tally.rejected)
        painter.setPen(pen(theme.muted if is_rejected else theme.accent))
        painter.setBrush(colour(theme.accent if at < len(tally.granted) else theme.panel))
        painter.drawEllipse(centre, pitch / 3, pitch / 3)
        if is_rejected:
            draw_text(painter, disc(centre, pitch / 2), "✕", ui_font(9), theme.muted, CENTRE, elide=False)
    painter.setPen(pen(theme.text, tokens.STROKE_CARD))
    painter.drawLine(QPointF(left + tally.needed * pitch, row.top() - 1), QPointF(left + tally.needed * pitch, row.bottom() + 1))


def draw_messages(
    painter: QPainter, shares: Mapping[Message, float], seats: Mapping[int, Seat], centres: Mapping[int, QPointF], theme: Theme
) -> None:
    """Draw each message as an arrow that has covered the given share of its way."""
    font, labels = ui_font(tokens.FONT_SECONDARY_PX, semibold=True), []
    for message, share in shares.items():
        if message.sender not in centres or message.receiver not in centres:
            continue
        way = centres[message.receiver] - centres[message.sender]
        ahead = way / hypot(way.x(), way.y())
        aside = QPointF(ahead.y(), -ahead.x())
        start, end = centres[message.sender] + ahead * REACH + aside * LANE, centres[message.receiver] - ahead * REACH + aside * LANE
        painter.setPen(pen(theme.off, tokens.STROKE_HAIRLINE, (2.0, 4.0)))
        painter.drawLine(start, end)
        if seats[message.receiver].is_away and not message.has_arrived:
            continue
        tone = theme.accent if message.granted is None else theme.ok if message.granted else theme.muted
        dashes, tip = (5.0, 3.0) if message.pre_vote else (), start + (end - start) * share
        painter.setPen(pen(tone, tokens.STROKE_RING, dashes))
        painter.drawLine(start, tip - ahead * 6)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(tone))
        painter.drawPolygon(QPolygonF([tip, tip - ahead * 10 + aside * 5, tip - ahead * 10 - aside * 5]))
        # In a larger quorum, the labels of the requests that are already answered would hide the responses.
        is_short = QLineF(start, end).length() < LABELLED_FROM
        if message.granted is not None or (not is_short and (not message.has_arrived or len(seats) <= 3)):
            labels.append((start + (end - start) * min(share, 0.7) / 2, message_label(message), tone))
    for centre, words, tone in labels:
        width = text_width(words, font) + 16
        box = line_rect(centre.x() - width / 2, centre.y(), width, 19)
        rounded(painter, box, 9.5, theme.panel, pen(tone))
        draw_text(painter, box, words, font, tone, CENTRE)
