"""Lays out the card of *Your consumer* in the topic diagram. Does not use Qt."""

from typing import Final

from kafkalab.ui.features.flow.card_density import ROOMY, Density
from kafkalab.ui.features.flow.control_drawing import (
    LINE,
    NOTE_LINE,
    add_button,
    add_end_links,
    add_links,
    add_note,
    add_pin_and_lag,
    add_remark,
    add_title,
    add_tooltip,
    lag_tip,
    links_height,
)
from kafkalab.ui.features.flow.controls import ManualCard, ReceivedRecord
from kafkalab.ui.language import tr
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import PADDING, SMALL, Box, Drawing, Measure, Panel, Text

RECORDS_SHOWN: Final = ROOMY.records
RECORD_HEIGHT: Final = 19
STEP_GAP: Final = 6
SPACING: Final = 4


def manual_height(card: ManualCard, width: float, density: Density, measure: Measure) -> float:
    """Return the height of the full card, so that it does not grow with the first poll."""
    links = links_height(card.controls.links, width - 2 * PADDING, measure)
    report = LINE + density.records * RECORD_HEIGHT + density.note_lines * NOTE_LINE
    return density.head + density.button + links + report + 2 * SPACING


def add_manual(drawing: Drawing, card: ManualCard, box: Box, density: Density, measure: Measure) -> None:
    inner = box.inset(PADDING)
    drawing.add(Panel(box))
    head = add_end_links(drawing, card.controls.buttons, inner.line(box.y + density.head / 2 + 1), measure)
    add_title(drawing, tr("Your consumer"), add_pin_and_lag(drawing, card.color, card.lag, head, measure), measure)
    if card.group_id:
        add_tooltip(drawing, head, tr("group {name}").format(name=card.group_id), lag_tip(card.lag))
    width = (inner.width + STEP_GAP) // len(card.steps)
    for index, step in enumerate(card.steps):
        add_button(drawing, step, Box(inner.x + index * width, box.y + density.head, width - STEP_GAP, density.button), "plain")
    top = add_links(drawing, card.controls.links, inner, box.y + density.head + density.button + SPACING, measure)
    _add_report(drawing, card, inner._replace(y=top, height=box.bottom - SPACING - top), density, measure)


def _add_report(drawing: Drawing, card: ManualCard, area: Box, density: Density, measure: Measure) -> None:
    """Add the position, the received records, the state and the note. The note gets the lines that the others leave."""
    controls = card.controls
    add_tooltip(drawing, area, *sorted(card.positions), controls.state, controls.note)
    if card.positions:
        drawing.add(Text(area._replace(height=LINE), card.positions[0], SMALL, "muted"))
    y = area.y + (LINE if card.positions or card.records else SPACING)
    for record in card.records[-density.records :]:
        _add_record(drawing, record, Box(area.x, y, area.width, RECORD_HEIGHT - 2), measure)
        y += RECORD_HEIGHT
    if controls.state:
        drawing.add(Text(area.line(y + NOTE_LINE / 2, 16), controls.state, SMALL, controls.tone))
        y += NOTE_LINE
    add_note(drawing, controls.note, area._replace(y=y, height=area.bottom - y), measure)


def _add_record(drawing: Drawing, record: ReceivedRecord, row: Box, measure: Measure) -> None:
    drawing.add(Panel(row, "raised", "", tokens.RADIUS_CHIP))
    line = row.inset(6)
    if record.commit is None:
        line = add_remark(drawing, "✓ " + tr("committed"), "muted", line, measure)
    else:
        line = add_end_links(drawing, [record.commit], line, measure)
    drawing.add(Text(line, record.text, SMALL))
    add_tooltip(drawing, line, record.text)
