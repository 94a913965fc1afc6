"""Paints the steps of a controller failover in ZooKeeper mode, as a row of boxes below the axis."""

from functools import partial
from typing import Final

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from kafkalab.ui.features.failover.controller_steps import FailoverStep
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, LEFT, RIGHT, draw_text, line_rect, pen, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape

STEPS_HEIGHT: Final = 80.0
BOX_HEIGHT: Final = 50.0
ARROW_WIDTH: Final = 20.0
PADDING: Final = 9.0


def draw_steps(painter: QPainter, area: QRectF, headline: str, steps: list[FailoverStep], theme: Theme) -> list[HitRegion]:
    """Draw the failover steps, and return a clickable area for each completed step. The user can click a step to see what caused it."""
    small, figures, strong = ui_font(tokens.FONT_SECONDARY_PX), ui_font(tokens.FONT_SECONDARY_PX), ui_font(semibold=True)
    if not steps:
        words = tr("The failover steps appear here when the controller changes.")
        draw_text(painter, area, words, ui_font(), theme.muted, CENTRE)
        return []
    draw_text(painter, line_rect(area.left(), area.top() + 10, area.width()), headline, strong, theme.text)
    pitch, regions = (area.width() + ARROW_WIDTH) / len(steps), []
    # In narrow boxes, the duration goes on a separate line.
    is_narrow = any(text_width(step.title, strong) + text_width(step.took, figures) + 3 * PADDING > pitch - ARROW_WIDTH for step in steps)
    title_y, detail_y, took_y = (11, 25, 39) if is_narrow else (16, 34, 16)
    for at, step in enumerate(steps):
        box = QRectF(round(area.left() + at * pitch), area.top() + 24, round(pitch - ARROW_WIDTH), BOX_HEIGHT)
        outline = pen(theme.warn if step.tone is Tone.WARN else theme.line, tokens.STROKE_CARD, () if step.event else (4.0, 3.0))
        rounded(painter, box, tokens.RADIUS_CARD, theme.panel if step.event else None, outline)
        if at:
            draw_text(painter, QRectF(box.left() - ARROW_WIDTH, box.top(), ARROW_WIDTH, BOX_HEIGHT), "→", small, theme.muted, CENTRE)
        left, width, tone = box.left() + PADDING, box.width() - 2 * PADDING, theme.tone(step.tone)
        detail = step.brief if step.brief and text_width(step.detail, small) > width else step.detail
        draw_text(painter, line_rect(left, box.top() + title_y, width), step.title, strong, tone)
        draw_text(painter, line_rect(left, box.top() + took_y, width), step.took, figures, tone, LEFT if is_narrow else RIGHT)
        draw_text(painter, line_rect(left, box.top() + detail_y, width), detail, small, theme.muted)
        if step.event is not None:
            tip = partial(str, f"{step.title} · {step.detail}\n{format_clock(step.event.at_ms)} · {step.took}")
            action = NoticeAction(tr("Why?"), "why", Link.controller(), step.event)
            regions.append(HitRegion(box, Link.failover(), Shape.TEXT, f"{step.title} {step.took}", tip, action=action))
    return regions
