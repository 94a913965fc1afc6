"""Lays out the parts that the topic diagram's cards share: buttons, headings, notes and buffer lanes. Does not use Qt."""

from collections.abc import Sequence
from typing import Final, Literal

from kafkalab.ui.features.flow.controls import PRESS, BufferLane, Button
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.lag import Lag
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import BODY, NAME, SMALL, SMALL_STRONG, STRONG, Box, Drawing, Measure, Panel, Target, Text, pin

LINE: Final = 18
NOTE_LINE: Final = 14
LINK_PADDING: Final = 3
LINK_GAP: Final = 4
LINK_WIDTH_MIN: Final = 18
PIN_WIDTH: Final = 15
TALL_LANE_HEIGHT: Final = 46
WIDE_LANE_MIN: Final = 160

Style = Literal["link", "dashed", "plain"]


def add_button(drawing: Drawing, button: Button, box: Box, style: Style, align: Literal["left", "center"] = "center") -> None:
    ink = "text" if style == "plain" else "accent"
    if style == "dashed":
        drawing.add(Panel(box, "", "off", tokens.RADIUS_FIELD, is_dashed=True))
    elif style == "plain":
        drawing.add(Panel(box, "raised", "line", tokens.RADIUS_FIELD))
    place = box.between(box.x + LINK_PADDING, box.right) if align == "left" else box
    drawing.add(Text(place, button.label, SMALL if style == "link" else BODY, ink if button.is_enabled else "off", align))
    action = NoticeAction("", PRESS, Link.cluster(), button.press if button.is_enabled else None)
    drawing.targets.append(Target(box, Link.cluster(), button.description, action, button.is_enabled))


def add_tooltip(drawing: Drawing, box: Box, *lines: str) -> None:
    """Describe an area that cannot be clicked."""
    if description := "\n".join(filter(None, lines)):
        drawing.targets.append(Target(box, Link.cluster(), description, is_enabled=False))


def link_width(button: Button, measure: Measure) -> int:
    """Return a width that stays the same when the label changes."""
    widest = max(measure(label, SMALL) for label in button.labels or (button.label,))
    return max(round(widest) + 2 * LINK_PADDING, LINK_WIDTH_MIN)


def _wrapped(buttons: Sequence[Button], area: Box, measure: Measure) -> list[Box]:
    area = area.inset(-LINK_PADDING)
    boxes: list[Box] = []
    for button in buttons:
        box = area._replace(width=min(link_width(button, measure), area.width), height=LINE)
        if boxes:
            beside = box._replace(x=boxes[-1].right + LINK_GAP, y=boxes[-1].y)
            box = beside if beside.right <= area.right else box._replace(y=boxes[-1].bottom)
        boxes.append(box)
    return boxes


def links_height(buttons: Sequence[Button], width: float, measure: Measure) -> float:
    return _wrapped(buttons, Box(0, 0, width, 0), measure)[-1].bottom if buttons else 0


def add_links(drawing: Drawing, buttons: Sequence[Button], area: Box, y: float, measure: Measure) -> float:
    """Add buttons as lines of links that start at ``y``, and return where they end."""
    boxes = _wrapped(buttons, area._replace(y=y), measure)
    for button, box in zip(buttons, boxes, strict=True):
        is_cut = measure(button.label, SMALL) > box.width - LINK_PADDING
        label = button.short_label if is_cut and button.short_label else button.label
        add_button(drawing, button._replace(label=label), box, "link", "left")
    return boxes[-1].bottom if boxes else y


def add_end_links(drawing: Drawing, buttons: Sequence[Button], line: Box, measure: Measure) -> Box:
    """Add links at the end of a line, and return the rest of the line."""
    right = line.right + LINK_PADDING + 2
    for button in reversed(buttons):
        left = right - link_width(button, measure)
        add_button(drawing, button, line.between(left, right), "link")
        right = left
    return line.between(line.x, min(right, line.right))


def add_remark(drawing: Drawing, remark: str, color: str, line: Box, measure: Measure) -> Box:
    """Add a remark at the end of a line, and return the rest of the line."""
    if not remark:
        return line
    split = max(line.right - measure(remark, SMALL) - 4, line.x)
    drawing.add(Text(line.between(split, line.right), remark, SMALL, color, "right"))
    return line.between(line.x, split)


def add_pin_and_lag(drawing: Drawing, color: str, lag: Lag | None, line: Box, measure: Measure) -> Box:
    """Add a group's pin and lag at the ends of its heading, and return the room for its name."""
    drawing.add(*pin((line.x + 4, line.middle + 3), color))
    rest = add_remark(drawing, "" if lag is None else lag.words, color, line, measure)
    return rest.between(line.x + PIN_WIDTH, rest.right)


def lag_tip(lag: Lag | None) -> str:
    return (
        ""
        if lag is None
        else tr("The lag counts the records up to the high watermarks. Records that are still being replicated cannot be read yet.")
    )


def add_title(drawing: Drawing, name: str, line: Box, measure: Measure) -> None:
    """Add a card's name. A long one gets a smaller font, and then two lines, because truncation can make names look identical."""
    for font in (NAME, STRONG, SMALL_STRONG):
        if measure(name, font) <= line.width:
            drawing.add(Text(line, name, font))
            return
    middle = len(name) // 2
    breaks = [index + 1 for index, character in enumerate(name) if character in "-._ " and abs(index - middle) < 6]
    cut = min(breaks, key=lambda index: abs(index - middle), default=middle)
    drawing.add(
        Text(line.line(line.middle - 6), name[:cut], SMALL_STRONG, is_name=True),
        Text(line.line(line.middle + 6), name[cut:], SMALL_STRONG, is_name=True),
    )


def add_note(drawing: Drawing, note: str, area: Box, measure: Measure) -> None:
    """Wrap a note into an area. What does not fit is elided in the last line."""
    lines_max = int(area.height // NOTE_LINE)
    lines: list[str] = []
    if lines_max < 1:
        return
    for word in note.split():
        if lines and (len(lines) == lines_max or measure(f"{lines[-1]} {word}", SMALL) <= area.width):
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    drawing.add(*(Text(area.line(area.y + (index + 0.5) * NOTE_LINE, 16), line, SMALL, "muted") for index, line in enumerate(lines)))


def add_lane(drawing: Drawing, lane: BufferLane, box: Box, measure: Measure) -> None:
    """Draw a batch. In a low lane, its records take the place of the remark."""
    inner = box.inset(6)
    is_tall = box.height >= TALL_LANE_HEIGHT
    name = tr("Batch for P{number}").format(number=lane.partition)
    title = name if is_tall and box.width >= WIDE_LANE_MIN else f"P{lane.partition}"
    head = inner.line(box.y + 10, 16)
    rest = head.between(head.x + measure(title, SMALL) + 5, head.right)
    bar = inner.line(box.bottom - 6, 3) if is_tall else inner.line(box.bottom - 2, 2)
    drawing.add(Panel(box, "raised", "", tokens.RADIUS_FIELD), Text(head.between(head.x, rest.x), title, SMALL, "muted"))
    add_tooltip(drawing, box, name, lane.remark)
    if is_tall or not lane.records:
        drawing.add(Text(rest, lane.remark, SMALL, "muted", "right"))
    if lane.records:
        drawing.add(Panel(bar, "line", "", 1), Panel(bar._replace(width=round(bar.width * lane.elapsed)), "accent", "", 1))
        _add_keys(drawing, lane, inner.line(box.y + 27, 16) if is_tall else rest, measure)


def _add_keys(drawing: Drawing, lane: BufferLane, row: Box, measure: Measure) -> None:
    x = row.x
    shown = 0
    for key in lane.keys or [""] * min(lane.records, 12):
        width = min(round(measure(key, SMALL_STRONG)) + 10, 60)
        if x + width > row.right - (30 if shown + 1 < lane.records else 0):
            break
        chip = row.between(x, x + width)
        drawing.add(Panel(chip, "panel", "accent", tokens.RADIUS_CHIP), Text(chip, key, SMALL_STRONG, "accent", "center"))
        x = chip.right + 3
        shown += 1
    if shown < lane.records:
        drawing.add(Text(row.between(x, row.right), f"+{lane.records - shown}", SMALL, "accent"))
