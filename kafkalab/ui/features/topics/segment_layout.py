"""Decides which segment files fit into the segment diagram, and how wide their boxes are. Does not use Qt."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.engine.telemetry.storage import DeletedSegment

BOX_WIDTH_MIN: Final = 152
BOX_WIDTH: Final = 200
"""The width at which a box has room for the whole file name."""
STACK_WIDTH: Final = 92
GAP: Final = 8


class SegmentStack(NamedTuple):
    """Adjacent segments that do not get their own boxes."""

    base_offset: int
    end_offset: int
    files: int
    is_older: bool


class Box(NamedTuple):
    """The horizontal position of a file, or of a stack of files."""

    content: SegmentFacts | DeletedSegment | SegmentStack
    left: float
    width: float


def lay_out(
    segments: Sequence[SegmentFacts], deleted: Sequence[DeletedSegment], omitted: range, omitted_count: int, last: int, width: float
) -> list[Box]:
    """Arrange the boxes in offset order, from x = 0.

    :param omitted: the offsets in the ``omitted_count`` oldest segments, which the broker did not list.
    :param last: the index of the newest segment that gets a box.
    """
    newer = []
    if last + 1 < len(segments):
        newer = [SegmentStack(segments[last + 1].base_offset, segments[-1].end_offset, len(segments) - last - 1, False)]
    room = width + GAP - len(newer) * (STACK_WIDTH + GAP)
    has_trace = bool(deleted) and room >= 2 * (BOX_WIDTH_MIN + GAP) + STACK_WIDTH + GAP
    older, first = [], 0
    if omitted_count or last + 1 + has_trace > max(1, room // (BOX_WIDTH_MIN + GAP)):
        # With this many files, a few readable boxes say more than a row of narrow ones.
        fitting = int((room - STACK_WIDTH - GAP - has_trace * (BOX_WIDTH_MIN + GAP)) // (BOX_WIDTH + GAP))
        first = max(0, last + 1 - max(1, fitting))
        base_offset = omitted.start if omitted_count else segments[0].base_offset
        older = [SegmentStack(base_offset, segments[first].base_offset, omitted_count + first, True)]
    traces = has_trace if older else max(has_trace, min(len(deleted), int(room // (BOX_WIDTH + GAP)) - last - 1))
    return _sized([*deleted[len(deleted) - traces :], *older, *segments[first : last + 1], *newer], width)


def _sized(contents: Sequence[SegmentFacts | DeletedSegment | SegmentStack], width: float) -> list[Box]:
    """Give all files the same width. A deleted file has no records to show, so it needs no more room than its name."""
    stacks = sum(isinstance(content, SegmentStack) for content in contents)
    traces = sum(isinstance(content, DeletedSegment) for content in contents)
    room = width + GAP - GAP * len(contents) - stacks * STACK_WIDTH
    trace_width = max(BOX_WIDTH_MIN, min(BOX_WIDTH, room / (len(contents) - stacks)))
    file_width = max(BOX_WIDTH_MIN, (room - traces * trace_width) / (len(contents) - stacks - traces))
    widths = {SegmentStack: STACK_WIDTH, DeletedSegment: trace_width, SegmentFacts: file_width}
    boxes = []
    left = 0.0
    for content in contents:
        boxes.append(Box(content, left, widths[type(content)]))
        left += boxes[-1].width + GAP
    return boxes
