"""Which offsets of each partition are in sight. All partitions have the same scale, and each begins at an offset of its own."""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum, auto
from fractions import Fraction
from math import floor
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.picture.geometry import round_up

HEADROOM: Final = 8
"""One part in so many stays free after the end of a log."""
NARROWS_AT: Final = 4
"""A scale that fits itself widens at once, but narrows only when it is so many times too wide, so that the picture stays calm."""


class Fit(Enum):
    """What decides the scale."""

    TAIL = auto()
    WHOLE = auto()
    USER = auto()


class Viewport:
    """Follows the ends of the logs until the user moves away, and again when the user returns there."""

    def __init__(self) -> None:
        self.span = 1
        self.fit = Fit.TAIL
        self.follows = True
        self._logs: Mapping[TopicPartition, range] = {}
        self._firsts: dict[TopicPartition, int] = {}
        self._tail_span = 0
        self._cells = self._whole_span = 1

    def update(self, logs: Mapping[TopicPartition, range], tail: int, cells: int) -> None:
        """Take the present offsets of the logs.

        :param tail: how many offsets before the ends are of interest, such as those that a follower lacks.
        :param cells: how many records fit side by side with their keys.
        """
        self._logs = logs
        longest = max((log.stop - log.start for log in logs.values()), default=0)
        self._whole_span = max(cells, -(-longest * HEADROOM // (HEADROOM - 1)))
        needed = tail * 8 // 5
        if needed > self._tail_span or needed * NARROWS_AT < self._tail_span:
            self._tail_span = round_up(needed) if needed > cells else 0
        self._cells = cells
        self._settle()

    def forget_tail(self) -> None:
        """Let the next update alone decide the scale of the tail."""
        self._tail_span = 0

    def first(self, partition: TopicPartition) -> int:
        """The first offset of a partition that is in sight."""
        return self._firsts[partition]

    def follow(self, fit: Fit) -> None:
        """Keep the ends in sight."""
        self.fit, self.follows = fit, True
        self._settle()

    def hold(self) -> None:
        """Stay at these offsets."""
        self.fit, self.follows = Fit.USER, False

    def stretch(self, factor: Fraction) -> None:
        """The picture has become ``factor`` times as wide. While it is held, its records keep their places and widths."""
        if not self.follows:
            self.span = max(1, round(self.span * factor))

    def move(self, offsets: int) -> None:
        """Move towards the ends, or towards the starts if ``offsets`` is negative."""
        self._go(self.span, {partition: first + offsets for partition, first in self._firsts.items()})

    def zoom(self, factor: Fraction, at: Fraction | None = None) -> None:
        """Show ``factor`` times as many offsets. The record at the share ``at`` of the width stays there; by default the end does if
        it is followed, and otherwise the middle."""
        span = floor(self.span * factor)
        span = max(1, min(span + (span == self.span and factor > 1), max(self._whole_span, self.span)))
        if at is None and self.follows:
            self.span = span
            self.follow(Fit.USER)
            return
        at = Fraction(1, 2) if at is None else at
        shift = floor(at * self.span) - floor(at * span)
        self._go(span, {partition: first + shift for partition, first in self._firsts.items()})

    def show(self, partition: TopicPartition, offsets: range, span_min: int) -> None:
        """Put offsets of a partition into the middle, and stay there."""
        count = offsets.stop - offsets.start
        span = max(span_min, min(count * 2, self._whole_span))
        shift = offsets.start - (span - count) // 2 - self._firsts[partition]
        self._go(span, {one: first + shift for one, first in self._firsts.items()})
        self.hold()

    def reveal(self, partition: TopicPartition, offset: int) -> None:
        """Move as little as brings an offset into sight, and stay there."""
        first = self._firsts[partition]
        self.move(min(0, offset - first) + max(0, offset + 1 - first - self.span))
        self.hold()

    def _go(self, span: int, firsts: dict[TopicPartition, int]) -> None:
        self.span, self._firsts, self.fit = span, firsts, Fit.USER
        self.follows = all(firsts[partition] >= self._last_first(log) or self._fits(log) for partition, log in self._logs.items())
        self._settle()

    def _fits(self, log: range) -> bool:
        return self._last_first(log) == log.start

    def _last_first(self, log: range) -> int:
        return max(log.start, log.stop + self.span // HEADROOM - self.span)

    def _settle(self) -> None:
        if self.fit is not Fit.USER:
            self.span = self._whole_span if self.fit is Fit.WHOLE else max(self._cells, min(self._tail_span, self._whole_span))
        before, self._firsts = {} if self.follows else self._firsts, {}
        for partition, log in self._logs.items():
            last = self._last_first(log)
            self._firsts[partition] = min(max(before.get(partition, last), log.start), last)
