"""Paints the boxes that represent clients. A placeholder is painted if there are no clients or too many to show."""

from __future__ import annotations

from PySide6.QtCore import QRectF
from PySide6.QtGui import QFont, QPainter

from kafkalab.ui.features.map.layout import CARD_PADDING, CLIENT, ClientPlace, StageLayout
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Client
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.eliding import FACT_SEPARATOR, fit_among
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, draw_text, line_rect, metrics, pen, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape

_GLYPHS = {"producer": "▸ ", "group": "◂ ", "consumer": "◂ "}


def draw_client(painter: QPainter, place: ClientPlace, layout: StageLayout, theme: Theme) -> None:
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


def _fit_title(client: Client, layout: StageLayout, font: QFont, width: float) -> str:
    """Shorten a client's title to fit its box in the diagram. For a group, drop the member count first, and truncate the name only if that
    is not enough.
    """
    glyph = _GLYPHS.get(client.kind, "")
    if text_width(glyph + client.title, font) <= width:
        return glyph + client.title
    others = (other.connector or other.group_id or other.title for other in layout.all_clients)
    return glyph + fit_among(client.connector or client.group_id or client.title, others, metrics(font), width - text_width(glyph, font))


def draw_more_clients(painter: QPainter, layout: StageLayout, theme: Theme) -> HitRegion:
    """Show the number of hidden clients in place of the last client's box. Clicking it opens the client table."""
    rounded(painter, layout.more_rect, tokens.RADIUS_CARD, None, pen(theme.line, tokens.STROKE_CARD, (4.0, 3.0)))
    action = NoticeAction(trn("and {n} more client", "and {n} more clients", layout.more_clients), "clients", Link.cluster())
    draw_text(painter, layout.more_rect, action.label, ui_font(), theme.accent, CENTRE)
    return HitRegion(layout.more_rect, action.link, Shape.CARD, action.label, lambda: tr("Click to see all connections."), action)


def draw_no_clients(painter: QPainter, zone: QRectF, theme: Theme, refusal: str) -> HitRegion:
    """Draw the empty-state text and a button that starts demo traffic."""
    sentence = QRectF(zone.left(), zone.top() + 4, zone.width(), 20)
    draw_text(painter, sentence, tr("Clients appear here when they connect."), ui_font(), theme.muted, CENTRE)
    action = NoticeAction(tr("Start demo traffic"), "start_workload", Link.cluster())
    width = text_width(action.label, ui_font()) + 28
    button = QRectF(round(zone.center().x() - width / 2), sentence.bottom() + 6, round(width), tokens.BUTTON_HEIGHT)
    rounded(painter, button, tokens.RADIUS_FIELD, theme.raised, pen(theme.line))
    draw_text(painter, button, action.label, ui_font(), theme.off if refusal else theme.text, CENTRE)
    return HitRegion.of_action(button, action, refusal)
