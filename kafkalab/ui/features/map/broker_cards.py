"""Paints a box for each broker, with a row of replicas for each topic."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter, QPen

from kafkalab.ui.features.map.layout import CARD_PADDING, CardPlace, RowMode, RowPlace
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.ensemble import Ensemble
from kafkalab.ui.model.core.entities import Node, Partition
from kafkalab.ui.model.core.faults import describe_offset
from kafkalab.ui.model.core.states import NODE_SIGNS, REPLICA_SIGNS, NodeState, ReplicaRole
from kafkalab.ui.model.diagnoses.progress import logs_words
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import mono_font, symbol_font, ui_font
from kafkalab.ui.theme.formats import format_clock, format_count
from kafkalab.ui.theme.tokens import Theme, topic_colour
from kafkalab.ui.widgets.painting import (
    RIGHT,
    ChipPainter,
    colour,
    draw_name_among,
    draw_text,
    line_rect,
    pen,
    rounded,
    text_width,
)

CROWN: Final = "♛"
CROWN_PX: Final = 19


def draw_card(painter: QPainter, card: CardPlace, chips: ChipPainter, ensemble: Ensemble) -> None:
    """Draw a broker and its replicas, using ``chips.theme``. The broker that owns the ``/controller`` znode is marked with a crown, which
    is gray if the broker cannot act as controller.
    """
    theme, node, rect = chips.theme, card.node, card.rect
    is_controller = node.node_id == ensemble.controller_id
    is_crowned = is_controller or (node.node_id == ensemble.holder_id and ensemble.controller_id < 0)
    painter.fillRect(rect, colour(theme.bg))
    fill = theme.panel
    if node.is_down:
        fill = theme.bg if theme.is_dark else theme.raised
    rounded(painter, rect, tokens.RADIUS_CARD, fill, pen(theme.accent, tokens.STROKE_CARD) if is_controller else _outline(node, theme))
    _draw_header(painter, card, theme, theme.accent if is_controller else theme.muted if is_crowned else "")
    for row in card.rows:
        _draw_row(painter, card, row, chips)
    if card.hidden_topics:
        words, place = hidden_topics_label(card)
        draw_text(painter, place, words, ui_font(tokens.FONT_SECONDARY_PX), theme.accent)


def hidden_topics_label(card: CardPlace) -> tuple[str, QRectF]:
    """Return the text and bounds of the label that is shown when some topics do not fit in a broker's box."""
    words = trn("and {n} more topic", "and {n} more topics", len(card.hidden_topics))
    width = text_width(words, ui_font(tokens.FONT_SECONDARY_PX)) + 1
    return words, line_rect(card.rect.left() + CARD_PADDING, card.rect.bottom() - 14, width, 16)


def _outline(node: Node, theme: Theme) -> QPen:
    if node.is_down:
        return pen(theme.off if node.state is NodeState.STOPPED else theme.error, tokens.STROKE_CARD, (4.0, 3.0))
    if node.state in (NodeState.PAUSED, NodeState.FENCED, NodeState.STOPPING, NodeState.UNREACHED):
        return pen(theme.warn, tokens.STROKE_CARD)
    return pen(theme.line, tokens.STROKE_CARD)


def _draw_header(painter: QPainter, card: CardPlace, theme: Theme, crown_tone: str) -> None:
    """Draw the header of a broker's card. The first line has the broker's name and state, and the second has its address and one additional
    detail.
    """
    node, rect = card.node, card.rect
    left, right = rect.left() + CARD_PADDING, rect.right() - CARD_PADDING
    inner = right - left
    small, figures = ui_font(tokens.FONT_SECONDARY_PX), mono_font(tokens.FONT_SECONDARY_PX)

    sign = NODE_SIGNS[node.state]
    state = f"{sign.glyph} " + sign.word
    state_width = text_width(state, small) + 2
    name, name_font = node.title, ui_font(tokens.FONT_NAME_PX, semibold=True)
    name_rect = line_rect(left, rect.top() + 19, inner - state_width - 6)
    draw_text(painter, name_rect, name, name_font, theme.muted if node.is_down else theme.text)
    if crown_tone:
        crown = name_rect.adjusted(text_width(name, name_font) + 5, -1, 0, -1)
        draw_text(painter, crown, CROWN, symbol_font(CROWN_PX), crown_tone, elide=False)
    state_rect = line_rect(right - state_width, rect.top() + 19, state_width)
    draw_text(painter, state_rect, state, ui_font(), theme.tone(sign.tone), RIGHT, elide=False)

    fact, tone = _detail_text(node), theme.warn if node.obstacle else theme.muted
    if node.clock_offset_s and not node.is_down:
        # If the node's clock is skewed, show the clock offset instead of the usual status text. The offset is more important, because it
        # affects record and lease timestamps.
        fact, tone = "▲ " + tr("clock {offset}").format(offset=describe_offset(node.clock_offset_s)), theme.warn
    fact_width = min(text_width(fact, small) + 2, inner)
    draw_text(painter, line_rect(right - fact_width, rect.top() + 37.5, fact_width), fact, small, tone, RIGHT)
    room = inner - fact_width - 8
    address = node.address
    if text_width(address, figures) > room:
        address = ":" + address.rpartition(":")[2]
    if address and text_width(address, figures) <= room:
        draw_text(painter, line_rect(left, rect.top() + 37.5, room), address, figures, theme.muted)
    if node.logs is not None and node.logs.total:
        bar = QRectF(left, rect.top() + 47, inner, 2)
        painter.fillRect(bar, colour(theme.line))
        bar.setWidth(inner * node.logs.done / node.logs.total)
        painter.fillRect(bar, colour(theme.accent))


def _detail_text(node: Node) -> str:
    if node.obstacle:
        return node.obstacle
    if node.logs is not None and node.logs.total:
        return logs_words(node.logs)
    if node.fenced and node.fenced_at_ms >= 0:
        return tr("fenced at {time}").format(time=format_clock(node.fenced_at_ms))
    if node.is_down or node.state is NodeState.PAUSED:
        return tr("not fenced yet")
    if not node.hosts:
        return tr("internal topics only") if node.has_replicas else tr("no replicas yet")
    return tr("leads {count} of {total}").format(count=format_count(node.leads), total=format_count(node.hosts))


def _draw_row(painter: QPainter, card: CardPlace, row: RowPlace, chips: ChipPainter) -> None:
    """Draw a topic's name and the topic's replicas on this broker."""
    if row.mode is RowMode.COUNTS:
        _draw_counts(painter, card, row, chips.theme)
        return
    left = card.rect.left() + CARD_PADDING
    if row.mode is not RowMode.CHIPS:
        left -= 4
    name_width = row.chips[0][1].left() - left - 4
    name_height = row.chips[0][1].height() if row.mode is not RowMode.SQUARES else row.height
    name_rect = QRectF(left, row.top, name_width, name_height)
    draw_name_among(painter, name_rect, row.topic.name, _topic_names(card), ui_font(tokens.FONT_SECONDARY_PX), chips.theme.muted)
    if row.mode is RowMode.SQUARES:
        _draw_squares(painter, row, card.node.node_id, chips)
    else:
        _draw_chips(painter, row, card.node.node_id, chips)


def _draw_chips(painter: QPainter, row: RowPlace, node_id: int, chips: ChipPainter) -> None:
    for partition, rect in row.chips:
        replica = partition.replicas[node_id]
        chips.chip(painter, rect, replica.role, row.topic.colour, partition.partition, partition.tag_of(node_id))
        if replica.role is ReplicaRole.BEHIND and replica.lag > 0:
            records = max(partition.log_end_offset - partition.log_start_offset, 1)
            # Use a square root scale, so that a small lag is still visible next to a large lag.
            share = min((replica.lag / records) ** 0.5, 1.0)
            bar = QRectF(rect.left() + 4, rect.bottom() - 4.5, max((rect.width() - 8) * share, 2.0), 2.0)
            painter.fillRect(bar, colour(chips.theme.warn))


def _draw_squares(painter: QPainter, row: RowPlace, node_id: int, chips: ChipPainter) -> None:
    groups: dict[tuple[ReplicaRole, int], list[QRectF]] = {}
    for partition, rect in row.chips:
        groups.setdefault((partition.replicas[node_id].role, row.topic.colour), []).append(rect)
    chips.squares(painter, groups)


def _draw_counts(painter: QPainter, card: CardPlace, row: RowPlace, theme: Theme) -> None:
    """Draw the number of replicas in each role. Used when there is not enough room to draw each replica individually."""
    left, right = card.rect.left() + CARD_PADDING, card.rect.right() - CARD_PADDING
    counts = _count_roles(row.partitions, card.node.node_id)
    words = " ".join(f"{REPLICA_SIGNS[role].glyph} {format_count(count)}" for role, count in counts.items() if count)
    figures = mono_font(tokens.FONT_SECONDARY_PX)
    width = text_width(words, figures) + 2
    draw_text(painter, QRectF(right - width, row.top, width, row.height), words, figures, theme.muted, RIGHT, elide=False)
    name_rect = QRectF(left, row.top, right - width - left - 8, row.height)
    if row.topic.colour >= 0:
        rounded(painter, QRectF(left, row.top + row.height / 2 - 4, 8, 8), 2, topic_colour(row.topic.colour, theme), None)
        name_rect.setLeft(left + 14)
    draw_name_among(painter, name_rect, row.topic.name, _topic_names(card), ui_font(tokens.FONT_SECONDARY_PX), theme.muted)


def _topic_names(card: CardPlace) -> tuple[str, ...]:
    return tuple(row.topic.name for row in card.rows)


def _count_roles(partitions: Sequence[Partition], node_id: int) -> dict[ReplicaRole, int]:
    counts = dict.fromkeys((ReplicaRole.LEADER, ReplicaRole.IN_SYNC, ReplicaRole.BEHIND, ReplicaRole.OFFLINE), 0)
    for partition in partitions:
        counts[partition.replicas[node_id].role] += 1
    return counts
