"""Paints the map's row labels and legend."""

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter

from kafkalab.ui.features.map.broker_cards import CROWN
from kafkalab.ui.features.map.layout import MARGIN, StageLayout
from kafkalab.ui.features.map.traffic_wires import is_crowded
from kafkalab.ui.features.map.wires import wire_colour
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import REPLICA_SIGNS
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import colour, draw_text, hexagon, line_rect, pen, text_width

LEGEND_HEIGHT: Final = 22
LEGEND_GAP: Final = 16.0
HEXAGON: Final = "⬡"
"""This symbol is drawn as a shape, because the fonts have no glyph for it."""
_TAGS: Final = {
    "T": translatable("blocked by a transaction"),
    "+": translatable("being added"),
    "−": translatable("being removed"),
    "E": translatable("eligible to lead"),
    "L": translatable("last leader"),
}


def draw_row_names(painter: QPainter, layout: StageLayout, theme: Theme) -> None:
    """Draw each row's label above the left end of the row. It covers the lines behind it."""
    font = ui_font(tokens.FONT_SECONDARY_PX, semibold=True)
    kinds = " · ".join(dict.fromkeys(tr("ZooKeeper") if hexagon.node.is_zookeeper else tr("Controllers") for hexagon in layout.hexes))
    rows = [(kinds, hexagon.centre.y() - hexagon.radius) for hexagon in layout.hexes[:1]]
    # Leave room for the ZooKeeper session markers on top of the broker boxes.
    rows += [(tr("Brokers"), card.rect.top() - 10 * any(place.node.is_zookeeper for place in layout.hexes)) for card in layout.cards[:1]]
    rows += [(tr("Clients"), card.rect.top()) for card in layout.clients[:1]]
    for name, top in rows:
        rect = line_rect(MARGIN, round(top) - 10, round(text_width(name, font)) + 2, 16)
        painter.fillRect(rect, colour(theme.bg))
        draw_text(painter, rect, name, font, theme.muted)


def legend_entries(layout: StageLayout, theme: Theme) -> Iterator[tuple[str, str, str]]:
    """Yield the legend's (symbol, color, meaning) entries, most important first. A replica status symbol is listed only if it currently
    appears on the map.
    """
    has_controllers = any(not hexagon.node.is_zookeeper for hexagon in layout.hexes)
    if any(hexagon.node.is_zookeeper for hexagon in layout.hexes):
        yield "◯", theme.text, tr("ZooKeeper server")
    if layout.hexes:
        yield (HEXAGON, theme.text, tr("controller")) if has_controllers else (CROWN, theme.accent, tr("controller"))
    for sign in REPLICA_SIGNS.values():
        yield sign.glyph, theme.text, sign.word
    tags = {partition.tag_of(card.node.node_id) for card in layout.cards for row in card.rows for partition, _ in row.chips}
    for tag, meaning in _TAGS.items():
        if tag in tags:
            yield tag, theme.accent if tag in "+−" else theme.warn, tr(meaning)
    if layout.clients:
        for kind, glyph, meaning in (("produce", "▸", tr("writes")), ("fetch", "◂", tr("reads"))):
            yield f"{glyph} —", wire_colour(kind, theme), meaning
        yield "—", wire_colour("peer", theme), tr("replication")
    if is_crowded(layout):
        yield "", theme.text, tr("Point to a client or a broker to see its connections.")
    elif has_controllers or not layout.hexes:
        yield "", theme.text, tr("Each replica is labeled with its partition number. Each controller shows its ID and high watermark.")
    else:
        yield (
            "",
            theme.text,
            tr("Each replica is labeled with its partition number. Each ZooKeeper session shows the time left until it expires."),
        )


def draw_legend(painter: QPainter, layout: StageLayout, line: QRectF, theme: Theme) -> None:
    """Draw as many legend entries as fit on one line."""
    font, x = ui_font(tokens.FONT_SECONDARY_PX), MARGIN
    for sign, tone, meaning in legend_entries(layout, theme):
        sign_width = 16.0 if sign == HEXAGON else text_width(sign, font) + 5 if sign else 0.0
        width = sign_width + text_width(meaning, font)
        if x + width > line.width() - MARGIN:
            return
        if sign == HEXAGON:
            painter.setPen(pen(tone))
            painter.setBrush(colour(theme.raised))
            painter.drawPolygon(hexagon(QPointF(x + 5.5, line.center().y()), 6))
        else:
            draw_text(painter, QRectF(x, line.top(), sign_width, line.height()), sign, font, tone, elide=False)
        draw_text(painter, QRectF(x + sign_width, line.top(), width, line.height()), meaning, font, theme.muted, elide=False)
        x += width + LEGEND_GAP
