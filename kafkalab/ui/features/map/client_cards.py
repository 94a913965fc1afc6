"""Paints the boxes that represent clients. A placeholder is painted if there are no clients or too many to show."""

from PySide6.QtGui import QFont, QPainter

from kafkalab.ui.features.map.layout import CARD_PADDING, CLIENT, ClientPlace, StageLayout
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Client
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.eliding import FACT_SEPARATOR, fit_among
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, draw_text, line_rect, metrics, pen, rounded, text_width

_GLYPHS = {"producer": "▸ ", "group": "◂ ", "consumer": "◂ "}


def draw_clients(painter: QPainter, layout: StageLayout, model: ClusterModel, theme: Theme) -> None:
    for place in layout.clients:
        _draw_client(painter, place, layout, theme)
    if layout.more_clients:
        rounded(painter, layout.more_rect, tokens.RADIUS_CARD, None, pen(theme.line, tokens.STROKE_CARD, (4.0, 3.0)))
        draw_text(painter, layout.more_rect, more_clients_label(layout), ui_font(), theme.accent, CENTRE)
    elif model.brokers and not layout.clients:
        words = tr("Clients appear here when they connect.")
        if not model.can("see_clients"):
            words = tr("Clients are not shown for attached clusters.")
        draw_text(painter, layout.client_zone, words, ui_font(), theme.muted, CENTRE)


def more_clients_label(layout: StageLayout) -> str:
    return trn("and {n} more client", "and {n} more clients", layout.more_clients)


def _draw_client(painter: QPainter, place: ClientPlace, layout: StageLayout, theme: Theme) -> None:
    """Draw the name of a client or group, followed by as many details as fit in its box."""
    rect, client = place.rect, place.client
    rounded(painter, rect, tokens.RADIUS_CARD, theme.panel, pen(theme.line, tokens.STROKE_CARD))
    inner = rect.width() - 2 * CARD_PADDING
    title_rect = line_rect(rect.left() + CARD_PADDING, rect.top() + 18, inner)
    tone = theme.text if client.connections or place.sign else theme.muted
    title_font = ui_font(tokens.FONT_UI_PX, semibold=True)
    draw_text(painter, title_rect, _fit_title(client, layout, title_font, inner), title_font, tone, elide=False)
    if rect.height() < CLIENT[1]:
        return
    facts = (client.subtitle or client.software or tr("connected")) if client.connections else tr("✕ not connected")
    if client.connections:
        access = (client.principal, client.exceeded_quota)
        # List the most important details first, because details that do not fit are dropped from the end. For a group, state and lag are
        # more important than the principal.
        ranked = (facts, *access) if client.kind == "group" else (*access, facts)
        facts = FACT_SEPARATOR.join(filter(None, (client.exceeded_quota and tr("▲ throttled"), *ranked)))
    facts_tone = theme.warn if client.exceeded_quota else theme.muted
    if place.sign is not None and (place.sign.tone is not Tone.OK or not client.connections):
        facts, facts_tone = place.sign.words, theme.tone(place.sign.tone) if place.sign.tone in (Tone.WARN, Tone.ERROR) else theme.muted
    font = ui_font(tokens.FONT_SECONDARY_PX)
    # If a detail does not fit, omit it instead of truncating it. The tooltip still shows everything.
    while text_width(facts, font) > inner and FACT_SEPARATOR in facts:
        facts = facts.rpartition(FACT_SEPARATOR)[0]
    draw_text(painter, line_rect(rect.left() + CARD_PADDING, rect.top() + 38, inner), facts, font, facts_tone)


def _bare_name(client: Client) -> str:
    return client.connector or client.group_id or client.name or client.title


def _fit_title(client: Client, layout: StageLayout, font: QFont, width: float) -> str:
    """Shorten a client's title to fit its box in the diagram. The number of members or instances is dropped first."""
    glyph = _GLYPHS.get(client.kind, "")
    if text_width(glyph + client.title, font) <= width:
        return glyph + client.title
    others = map(_bare_name, layout.all_clients)
    return glyph + fit_among(_bare_name(client), others, metrics(font), width - text_width(glyph, font))
