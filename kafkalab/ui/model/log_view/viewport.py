"""Tracks which offsets of each partition are visible in the log view. All partitions use the same zoom level, but each has its own first
visible offset.
"""

from collections.abc import Mapping
from enum import Enum, auto
from fractions import Fraction
from math import floor
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.log_view.geometry import round_up

HEADROOM: Final = 8
"""The empty space after the end of a log takes up 1/HEADROOM of the view's width."""
ZOOM_IN_RATIO: Final = 4
"""To avoid jitter, the view zooms in automatically only when the visible range is this many times wider than needed. Zooming out always
happens immediately.
"""


class Fit(Enum):
    """How the log view's zoom level is chosen."""

    TAIL = auto()
    WHOLE = auto()
    USER = auto()


def _with_headroom(offsets: int) -> int:
    return -(-offsets * HEADROOM // (HEADROOM - 1))


class Viewport:
    """The offset range that is visible in the log view. It follows the end of each log until the user scrolls away. It starts following
    again when the user scrolls back to the end.
    """

    def __init__(self) -> None:
        self.span = 1
        self.fit = Fit.TAIL
        self.follows = True
        self._logs: Mapping[TopicPartition, range] = {}
        self._firsts: dict[TopicPartition, int] = {}
        self._tail_span = 0
        self._cells = self._whole_span = self._tail_span_max = 1

    def update(self, logs: Mapping[TopicPartition, range], tail: int, cells: int, tail_max: int | None = None, cells_max: int = 0) -> None:
        """Update the visible range for the current log offsets.

        :param tail: how many offsets at the end of each log should be visible, for example to show what a follower is missing.
        :param cells: how many records fit across the view when their keys are shown.
        :param tail_max: the maximum number of offsets to show when zooming automatically. The default is the length of the longest log.
        :param cells_max: how many records fit across the view with only their offsets.
        """
        self._logs = logs
        longest = max((log.stop - log.start for log in logs.values()), default=0)
        self._whole_span = max(cells, _with_headroom(longest))
        self._tail_span_max = _with_headroom(longest if tail_max is None else min(longest, tail_max))
        needed = tail * 8 // 5
        if needed > self._tail_span or needed * ZOOM_IN_RATIO < self._tail_span:
            self._tail_span = round_up(needed) if needed > cells else 0
            if _with_headroom(tail) < cells_max:
                self._tail_span = min(self._tail_span, cells_max)
        self._cells = cells
        self._clamp_view()

    def reset_follow_zoom(self) -> None:
        """Reset the zoom level that is used while following the log end, so that the next update recomputes it."""
        self._tail_span = 0

    def first(self, partition: TopicPartition) -> int:
        """The first visible offset of a partition."""
        return self._firsts[partition]

    def follow(self, fit: Fit) -> None:
        """Keep the end of each log visible."""
        self.fit, self.follows = fit, True
        self._clamp_view()

    def hold(self) -> None:
        """Stop following the log end, and stay at the current offsets."""
        self.fit, self.follows = Fit.USER, False

    def stretch(self, factor: Fraction) -> None:
        """Update the viewport after the view's width has been multiplied by ``factor``. Records keep their positions and widths, unless the
        view is auto-scrolling to the end of the log.
        """
        if not self.follows:
            self.span = max(1, round(self.span * factor))

    def move(self, offsets: int) -> None:
        """Scroll toward the end of the logs, or toward the start if ``offsets`` is negative."""
        self._set_view(self.span, {partition: first + offsets for partition, first in self._firsts.items()})

    def zoom(self, factor: Fraction, at: Fraction | None = None) -> None:
        """Zoom so that ``factor`` times as many offsets are visible. ``at`` is the point that stays fixed, as a fraction of the view's
        width.

        If ``at`` is omitted, the center of the view stays fixed. If the view is following the log end, the log end stays fixed instead.
        """
        span = floor(self.span * factor)
        span = max(1, min(span + (span == self.span and factor > 1), max(self._whole_span, self.span)))
        if at is None and self.follows:
            self.span = span
            self.follow(Fit.USER)
            return
        at = Fraction(1, 2) if at is None else at
        shift = floor(at * self.span) - floor(at * span)
        self._set_view(span, {partition: first + shift for partition, first in self._firsts.items()})

    def show(self, partition: TopicPartition, offsets: range, span_min: int) -> None:
        """Center the view on a range of a partition's offsets, and stop following the log end. Does nothing if the partition is no longer
        displayed.
        """
        if partition not in self._firsts:
            return
        count = offsets.stop - offsets.start
        span = max(span_min, min(count * 2, self._whole_span))
        shift = offsets.start - (span - count) // 2 - self._firsts[partition]
        self._set_view(span, {tp: first + shift for tp, first in self._firsts.items()})
        self.hold()

    def reveal(self, partition: TopicPartition, offset: int) -> None:
        """Scroll just enough to make an offset visible, and stop following the log end. Does nothing if the partition is no longer
        displayed.
        """
        if partition not in self._firsts:
            return
        first = self._firsts[partition]
        self.move(min(0, offset - first) + max(0, offset + 1 - first - self.span))
        self.hold()

    def _set_view(self, span: int, firsts: dict[TopicPartition, int]) -> None:
        self.span, self._firsts, self.fit = span, firsts, Fit.USER
        self.follows = all(firsts[partition] >= self._max_first_offset(log) or self._fits(log) for partition, log in self._logs.items())
        self._clamp_view()

    def _fits(self, log: range) -> bool:
        return self._max_first_offset(log) == log.start

    def _max_first_offset(self, log: range) -> int:
        return max(log.start, log.stop + self.span // HEADROOM - self.span)

    def _clamp_view(self) -> None:
        if self.fit is not Fit.USER:
            self.span = self._whole_span if self.fit is Fit.WHOLE else max(self._cells, min(self._tail_span, self._tail_span_max))
        before, self._firsts = {} if self.follows else self._firsts, {}
        for partition, log in self._logs.items():
            last = self._max_first_offset(log)
            self._firsts[partition] = min(max(before.get(partition, last), log.start), last)
