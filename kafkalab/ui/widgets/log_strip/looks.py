"""How each record state is drawn. States differ in their outline, hatching or symbol as well as in color. Does not use Qt."""

from collections.abc import Iterable, Mapping
from functools import cache
from typing import Final, NamedTuple

from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.theme import tokens
from kafkalab.ui.widgets.figures.shapes import Box, Hatching, Panel, tint

FAINT: Final = 0.13
PALE: Final = 0.3
OUTLINED_WIDTH_MIN: Final = 6
"""A narrower box is drawn as a solid line."""


class Look(NamedTuple):
    """The style of a record, a range of records or a segment."""

    fill: str
    ink: str
    outline: str = ""
    thickness: float = 1.0
    is_dashed: bool = False
    hatching: Hatching = ""
    sign: str = ""  # a symbol before the text
    is_struck: bool = False  # whether the text is struck through

    def panel(self, box: Box, radius: float = tokens.RADIUS_FIELD) -> Panel:
        """Return a box in this style."""
        if box.width < OUTLINED_WIDTH_MIN:
            return Panel(box, self.outline or self.fill, "", 0)
        return Panel(box, self.fill, self.outline, min(radius, box.height / 3), self.thickness, self.is_dashed, hatching=self.hatching)


COPY: Final = Look("raised", "muted", "line")
"""A record or segment that should not compete with the leader's log."""
MISSING: Final = Look("", "warn", "warn", is_dashed=True)
"""The records that the leader has and a replica lacks."""
EXPIRED: Final = Look("", "warn", "warn", 1.5, is_dashed=True)
"""The outline around a segment that retention is about to delete."""
DELETED_FILE: Final = Look("raised", "muted", "off", is_dashed=True, hatching="rising")
UNKNOWN_SEGMENTS: Final = Look("raised", "text")
"""Records whose segments the broker has not reported."""


def thinned_line(box: Box) -> Panel:
    """Return the line along the bottom of a box that stands for gaps that are too small to draw."""
    return Panel(Box(box.x, box.bottom - 3, box.width, 3), "off", "", 0)


def batch_bracket(left: float, right: float, top: float, ends: Iterable[float]) -> list[Panel]:
    """Return the bracket above the records of one batch. It has a tick at each of ``ends``."""
    boxes = [Box(left, top, right - left + 1, 1), *(Box(x, top, 1, 3) for x in ends)]
    return [Panel(box, "muted", "", 0) for box in boxes]


def topic_color(index: int) -> str:
    """Return a topic's color, given its index in creation order."""
    return "muted" if index < 0 else tokens.TOPIC_COLOURS[index % len(tokens.TOPIC_COLOURS)]


def segment_look(color_index: int, *, is_quiet: bool) -> Look:
    """Return the style of a segment. ``is_quiet`` is for a copy that should not compete with the leader's log."""
    return COPY if is_quiet else Look("panel", "text", topic_color(color_index), 1.2)


@cache
def record_looks(color_index: int, *, is_quiet: bool = False) -> Mapping[RecordKind, Look]:
    """Return the style of each record state. A filled record is done, and a hollow one is not."""
    color = topic_color(color_index)
    amber = tint("warn", FAINT)
    red = tint("error", FAINT)
    return {
        RecordKind.REPLICATED: COPY if is_quiet else Look(color, "panel" if color_index < 0 else tokens.ink_on(color)),
        RecordKind.UNREPLICATED: COPY if is_quiet else Look("panel", "text", color, 1.5),
        RecordKind.OFFLINE: Look("raised", "muted", "off", is_dashed=True),
        RecordKind.UNREAD: Look("panel", "text", "progress"),
        RecordKind.OUTCOME_UNKNOWN: Look(tint("progress", FAINT), "text", sign="?"),
        RecordKind.SETTLED: Look("progress", "panel"),
        RecordKind.RETURNED: Look("panel", "text", "progress", 1.5, is_dashed=True),
        RecordKind.HELD: Look("panel", "text", "accent", 2.0),
        RecordKind.GIVEN_UP: Look("raised", "text", "off", is_struck=True),
        RecordKind.REPLACED: Look(tint(color, PALE), "text", color, is_struck=True),
        RecordKind.ABORTED: Look("raised", "text", "off", hatching="cross"),
        RecordKind.OPEN: Look(amber, "warn", "warn", 1.5, is_dashed=True),
        RecordKind.DOUBLED: Look(red, "error", "error", 1.5, is_dashed=True, sign="×2"),
        RecordKind.HOLE: Look("bg", "muted", "off", is_dashed=True, is_struck=True),
        RecordKind.DELETED: Look("raised", "muted", "off", hatching="rising"),
        RecordKind.DOOMED: Look(amber, "warn", "warn", 1.5, hatching="falling"),
        RecordKind.LOST: Look(red, "error", "error", 1.5, sign="✕"),
    }
