"""Paints the votes from recent quorum elections. Each vote is animated from the voter to the candidate."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QPointF, Qt
from PySide6.QtGui import QPainter

from kafkalab.ui.features.map.fault_lines import vote_curve
from kafkalab.ui.features.map.layout import StageLayout
from kafkalab.ui.model.core.entities import Quorum
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, draw_text, line_rect, pen

FLIGHT_MS: Final = 180.0
SHOWN_MS: Final = 1_200.0


def has_fresh_votes(quorum: Quorum, now_ms: float) -> bool:
    """Whether any quorum vote is recent enough to be drawn."""
    return bool(quorum.votes) and now_ms - quorum.votes[-1].at_ms < SHOWN_MS


def draw_votes(painter: QPainter, layout: StageLayout, quorum: Quorum, now_ms: float, theme: Theme, *, in_flight: bool) -> None:
    """Draw the votes cast within the last :data:`SHOWN_MS` ms. If ``in_flight`` is false, skip the animation and draw each vote as if it
    had already reached the candidate.
    """
    # Draw only the latest vote from each voter to each candidate, so that an actual vote replaces the earlier pre-vote.
    latest = {(vote.voter_id, vote.candidate_id): vote for vote in quorum.votes}
    for vote in latest.values():
        age = now_ms - vote.at_ms
        course = vote_curve(layout, vote.voter_id, vote.candidate_id) if 0 <= age < SHOWN_MS else None
        if course is None:
            continue
        share = min(age / FLIGHT_MS, 1.0) if in_flight else 1.0
        head = 1 - (1 - share) ** 2
        tail = max(head - 0.25, 0.0)
        tone = theme.accent if vote.granted else theme.error
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.setPen(pen(tone, tokens.STROKE_RING, (3.0, 3.0) if vote.pre_vote else ()))
        painter.drawPolyline([QPointF(*course.at(tail + (head - tail) * piece / 6)) for piece in range(7)])
        words = f"{'✓' if vote.granted else '✕'} {vote.epoch}"
        # Place the text near the midpoint of the line. If it were at the end, the candidate's hexagon would hide it.
        x, y = course.at((tail + head) / 2)
        draw_text(painter, line_rect(x - 20, max(y - 10, 8), 40, 14), words, mono_font(10), tone, CENTRE, elide=False)
