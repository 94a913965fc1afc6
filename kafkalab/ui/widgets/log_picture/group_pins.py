"""Lays out the groups' pins on the log view's axis, which shows only a part of the log. Does not use Qt."""

from collections.abc import Sequence
from typing import Final

from kafkalab.ui.model.log_view.geometry import Axis
from kafkalab.ui.model.log_view.lanes import GroupOffset
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.widgets.figures.shapes import SMALL, Box, Figure, Measure, Panel, Text, group_color, pin
from kafkalab.ui.widgets.log_strip.axis import Stretch, StripAxis
from kafkalab.ui.widgets.log_strip.pins import PIN_PITCH, Pin, PinLines

LINES_MAX: Final = 6
"""More groups share the height of this many lines."""
FAR: Final = 10_000
"""How far outside the view a pin is placed if its offset is not visible."""


def pins_height(offsets: Sequence[GroupOffset]) -> int:
    """Return the height for one line per group."""
    groups = len({each.group_id for each in offsets})
    return min(max(groups, 1), LINES_MAX) * PIN_PITCH + 4


class GroupPins:
    """The shapes of the pins. A pin that is out of view leaves its lag, and a label at the edge.

    A fetch position goes on the line of its group's committed offset, without a label.
    """

    def __init__(self, offsets: Sequence[GroupOffset], axis: Axis, area: Box, measure: Measure) -> None:
        self.figures: list[Figure] = []
        self.targets: list[tuple[Box, GroupOffset]] = []
        """The areas that show a pin's tooltip, and lead to its offset."""
        self._axis = axis
        self._measure = measure
        committed = {each.group_id for each in offsets if not each.is_position}
        riders = {each.group_id: each for each in offsets if each.is_position and each.group_id in committed}
        lined = [each for each in offsets if each is not riders.get(each.group_id)]
        pins = [Pin(each.name, each.offset, group_color(each.color_index), each.lag_end, each.is_position) for each in lined]
        before = Stretch(axis.first - 1, axis.first, -FAR, axis.left, False)
        after = Stretch(axis.end, axis.end + 1, axis.right, axis.right + FAR, False)
        unbounded = StripAxis((before, Stretch(axis.first, axis.end, axis.left, axis.right, axis.has_cells), after))
        room = area._replace(height=2 * PIN_PITCH) if len(pins) == 1 else area
        lines = PinLines(pins, unbounded, room, measure, area.right)
        bars = {placed.lag for placed in lines.placed}
        for figure in lines.figures:
            if isinstance(figure, Panel) and figure.box in bars:
                figure = figure._replace(box=figure.box.between(max(figure.box.x, axis.left), min(figure.box.right, axis.right)))
            if figure.box.width and figure.box.overlaps(area.inset(-PIN_PITCH, -PIN_PITCH)):
                self.figures.append(figure)
        for each, placed in zip(lined, lines.placed, strict=True):
            if self._is_in_view(each):
                self.targets.append((placed.handle, each))
            else:
                self._add_edge_label(each, placed.handle)
            if (rider := riders.get(each.group_id)) is not None and self._is_in_view(rider):
                x = axis.x_of(rider.offset)
                self.figures += pin((x, placed.handle.middle), placed.pin.color, is_hollow=True)
                self.targets.append((placed.handle._replace(x=x - placed.handle.width / 2), rider))

    def _is_in_view(self, each: GroupOffset) -> bool:
        return self._axis.first <= each.offset <= self._axis.end

    def _add_edge_label(self, each: GroupOffset, handle: Box) -> None:
        is_before = each.offset < self._axis.first
        label = f"{each.name} {format_offset(each.offset)}"
        text = f"◂ {label}" if is_before else f"{label} ▸"
        width = self._measure(text, SMALL) + 6
        left = self._axis.left if is_before else self._axis.right - width
        box = handle.between(left, left + width).inset(0, 1)
        taken = [figure.box for figure in self.figures if isinstance(figure, Text)]
        if not any(box.overlaps(other) for other in taken):
            self.figures += [Panel(box, "panel", "", 0), Text(box, text, SMALL, group_color(each.color_index), "center")]
            self.targets.append((box, each))
