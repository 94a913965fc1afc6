"""Draws the preview of a record's content on one line."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from kafkalab.analysis.trace.previews import PreviewField
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import draw_name, draw_text, text_width

FIELD_GAP: Final = 16
CUT_WIDTH_MIN: Final = 70
"""A text with less room than this is left out instead of being cut."""


def draw_preview(painter: QPainter, line: QRectF, fields: Sequence[PreviewField], theme: Theme) -> None:
    """Draw as many fields as fit, and an ellipsis in place of the rest."""
    rest = QRectF(line)
    for field in fields:
        font = ui_font(semibold=field.is_distinctive)
        name = f"{field.name}: " if field.name else ""
        name_width = min(text_width(name, ui_font()), line.width() / 2)
        width = text_width(field.text, font)
        width_min = width if field.is_number else min(width, CUT_WIDTH_MIN)
        if name_width + width_min > rest.width():
            draw_text(painter, rest, "…", ui_font(), theme.muted, elide=False)
            return
        draw_name(painter, QRectF(rest.left(), rest.top(), name_width + 1, rest.height()), name, ui_font(), theme.muted)
        rest.setLeft(rest.left() + name_width)
        draw_text(painter, rest, field.text, font, theme.text)
        if width > rest.width():
            return
        rest.setLeft(min(rest.left() + width + FIELD_GAP, rest.right()))
