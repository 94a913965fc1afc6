"""Explains and paints why the controller chose one replica as a partition's leader, and not the others."""

from typing import Final, NamedTuple

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter

from kafkalab.ui.features.failover.quorum_drawing import RADIUS, disc, draw_disc
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.elections import LeaderElection
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, draw_text, line_rect, two_lines

PITCH: Final = 190.0
HEIGHT: Final = 140.0


class Verdict(NamedTuple):
    """Why a replica was chosen or passed over."""

    node_id: int
    reason: str
    tone: Tone
    is_ruled_out: bool = False


def verdicts(election: LeaderElection) -> list[Verdict]:
    """Judge each replica, in the order of the assignment. The reasons are empty if the controller did not report how it chose."""
    replicas = election.candidates.replicas
    if election.leader >= 0 and election.leader not in replicas:
        replicas += (election.leader,)
    return [_verdict(election, node_id, replicas) if election.method else Verdict(node_id, "", Tone.MUTED) for node_id in replicas]


def _verdict(election: LeaderElection, node_id: int, replicas: tuple[int, ...]) -> Verdict:
    _, old_isr, new_isr, old_elr = election.candidates
    if node_id == election.leader:
        reasons = {
            "isr": tr("the first available replica in the ISR"),
            "preferred": tr("the preferred replica, and in sync"),
            "elr": tr("the ISR has no available replica, and this one is eligible (ELR)"),
            "last known leader": tr("the last known leader; it may have lost records"),
            "unclean": tr("not in sync, but chosen by an unclean election"),
        }
        return Verdict(node_id, reasons.get(election.method, ""), election.sign.tone if election.may_lose else Tone.ACCENT)
    is_later = election.leader >= 0 and replicas.index(node_id) > replicas.index(election.leader)
    if node_id in new_isr and is_later:
        return Verdict(node_id, tr("in sync, but later in the replica list"), Tone.MUTED)
    if node_id in old_elr and election.method in ("isr", "preferred"):
        return Verdict(node_id, tr("eligible (ELR), but the ISR comes first"), Tone.MUTED)
    if node_id in old_elr and election.method == "elr" and is_later:
        return Verdict(node_id, tr("eligible (ELR), but later in the replica list"), Tone.MUTED)
    if node_id == election.old_leader:
        return Verdict(node_id, tr("the previous leader; no longer available"), Tone.ERROR, is_ruled_out=True)
    if node_id in old_isr or node_id in old_elr or node_id in new_isr:
        return Verdict(node_id, tr("has every committed record, but is not available"), Tone.ERROR, is_ruled_out=True)
    return Verdict(node_id, tr("not in the ISR, so it may lack committed records"), Tone.WARN, is_ruled_out=True)


def choice_sentence(election: LeaderElection) -> str:
    """Say what the election decided, and what caused it."""
    outcome = (
        tr("Broker {id} became the leader").format(id=election.leader) if election.leader >= 0 else tr("No replica could become the leader")
    )
    return f"{outcome}: {tr_message(election.cause)}." if election.cause else f"{outcome}."


def draw_choice(painter: QPainter, election: LeaderElection, area: QRectF, theme: Theme) -> list[tuple[Verdict, QRectF]]:
    """Draw the replicas from left to right, in the order in which the controller considers them. Returns the place of each."""
    judged, font, places = verdicts(election), ui_font(tokens.FONT_SECONDARY_PX), []
    pitch, top = min(PITCH, area.width() / max(len(judged), 1)), area.center().y() - HEIGHT / 2
    draw_text(
        painter,
        line_rect(area.left(), top + 8, area.width()),
        tr("The replicas, in the order of their assignment"),
        font,
        theme.muted,
        CENTRE,
    )
    for at, verdict in enumerate(judged):
        centre = QPointF(area.center().x() + (at - (len(judged) - 1) / 2) * pitch, top + 24 + RADIUS)
        is_leader, tone = verdict.node_id == election.leader, theme.tone(verdict.tone)
        role = tr("chosen") if is_leader else tr("ruled out") if verdict.is_ruled_out else tr("not chosen")
        name = f"{'★ ' if is_leader else '✕ ' if verdict.is_ruled_out else ''}{verdict.node_id}"
        draw_disc(painter, centre, name, role, tone, theme, is_gone=verdict.is_ruled_out, is_leader=is_leader)
        if at:
            draw_text(painter, line_rect(centre.x() - pitch, centre.y(), pitch), "→", ui_font(tokens.FONT_TITLE_PX), theme.muted, CENTRE)
        for line, words in enumerate(two_lines(verdict.reason, font, pitch - 12)):
            row = line_rect(centre.x() - pitch / 2, centre.y() + RADIUS + 16 + 15 * line, pitch)
            draw_text(painter, row, words, font, theme.muted, CENTRE)
        places.append((verdict, disc(centre, RADIUS)))
    return places
