"""A set of offsets whose memory use stays bounded as offsets are added."""

from array import array
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import batched
from operator import sub
from typing import NamedTuple


class OffsetSpan(NamedTuple):
    """A half-open range in a set of offsets. The range may have gaps, so ``size`` gives the number of offsets that are actually in the
    set.
    """

    start: int
    end: int
    size: int
    at_ms: int


class Spans:
    """A set of offsets, stored as sorted, non-overlapping spans.

    Old spans are merged to save memory. After non-adjacent spans are merged, the count is still correct, but the individual offsets are no
    longer known.
    """

    __slots__ = ("_ends", "_sizes", "_starts", "_times", "size", "timed_from")

    def __init__(self) -> None:
        self._starts, self._ends, self._sizes, self._times = array("q"), array("q"), array("q"), array("q")
        self.size = 0
        self.timed_from = 0
        """The offset from which no spans have been merged, so that their times still apply."""

    def __len__(self) -> int:
        return len(self._starts)

    @property
    def end(self) -> int:
        """The exclusive end offset; 0 if the set is empty."""
        return self._ends[-1] if self._ends else 0

    @property
    def whole(self) -> OffsetSpan:
        """A single offset range that covers the whole set. The set must not be empty."""
        return OffsetSpan(self._starts[0], self._ends[-1], self.size, self._times[0])

    def add(self, runs: Sequence[int]) -> int:
        """Add offset ranges, given as sorted (start, end, time) tuples. Return the number of offsets that were not in the set yet."""
        starts, ends, times = runs[0::3], runs[1::3], runs[2::3]
        before = self.size
        if starts[0] >= self.end:
            sizes = list(map(sub, ends, starts, strict=True))
            self._starts.extend(starts)
            self._ends.extend(ends)
            self._sizes.extend(sizes)
            self._times.extend(times)
            self.size += sum(sizes)
        else:
            for start, end, at_ms in zip(starts, ends, times, strict=True):
                self._insert(start, end, at_ms)
        return self.size - before

    def _insert(self, start: int, end: int, at_ms: int) -> None:
        """Add the parts of an offset range that are not already stored.

        Ranges can overlap, because an idempotent retry is acknowledged with the offsets of the original batch.
        """
        at = bisect_right(self._ends, start)
        while start < end:
            until = min(end, self._starts[at]) if at < len(self) else end
            if start < until:
                for column, value in zip(self._columns, (start, until, until - start, at_ms), strict=True):
                    column.insert(at, value)
                self.size += until - start
            start = self._ends[at]
            at += 1

    @property
    def _columns(self) -> tuple[array[int], ...]:
        return self._starts, self._ends, self._sizes, self._times

    def since(self, offset: int) -> Iterator[OffsetSpan]:
        """Yield the offset ranges from ``offset`` onward, merging adjacent ranges. If ``offset`` falls inside a range, the size reported
        for that range is a lower bound.
        """
        joined: OffsetSpan | None = None
        for at in range(bisect_right(self._ends, offset), len(self)):
            start, end, size = self._starts[at], self._ends[at], self._sizes[at]
            if start < offset:
                start, size = offset, max(0, size - (offset - start))
            if joined is not None and joined.end == start and joined.size + size == end - joined.start:
                joined = OffsetSpan(joined.start, end, joined.size + size, joined.at_ms)
                continue
            if joined is not None:
                yield joined
            joined = OffsetSpan(start, end, size, self._times[at])
        if joined is not None:
            yield joined

    def around(self, offset: int) -> OffsetSpan | None:
        """Return the span that covers an offset, if there is one."""
        at = bisect_right(self._ends, offset)
        return OffsetSpan(*(column[at] for column in self._columns)) if at < len(self) and self._starts[at] <= offset else None

    def time_after(self, offset: int) -> int | None:
        """Return the time of the first span that starts after an offset, if there is one."""
        at = bisect_right(self._starts, offset)
        return self._times[at] if at < len(self) else None

    def is_approximate_at(self, offset: int) -> bool:
        """Whether the count of offsets below ``offset`` is only an estimate. This happens when ``offset`` falls inside a range that was
        formed by merging non-contiguous ranges.
        """
        at = bisect_right(self._ends, offset)
        return at < len(self) and self._starts[at] < offset and self._sizes[at] < self._ends[at] - self._starts[at]

    def shrink(self, spans_max: int) -> None:
        """Reduce the number of stored offset ranges. First merge old ranges that are contiguous. If more than half of the ranges remain,
        also merge pairs that have a gap between them.
        """
        old = len(self) - spans_max // 2
        self.timed_from = self._ends[old - 1]
        merged: list[list[int]] = []
        for start, end, size, at_ms in zip(*(column[:old] for column in self._columns), strict=True):
            if merged and merged[-1][2] + size == end - merged[-1][0]:
                merged[-1][1:3] = end, merged[-1][2] + size
            else:
                merged.append([start, end, size, at_ms])
        while len(merged) > max(1, spans_max // 4):
            pairs = batched(merged, 2, strict=False)
            merged = [[pair[0][0], pair[-1][1], sum(span[2] for span in pair), pair[0][3]] for pair in pairs]
        for column, values in zip(self._columns, zip(*merged, strict=True), strict=True):
            column[:old] = array("q", values)


def without(start: int, end: int, ranges: Sequence[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Return the parts of a range that are not covered by ``ranges``, which must be sorted."""
    for low, high in ranges:
        if low >= end:
            break
        if start < low:
            yield start, low
        start = max(start, high)
    if start < end:
        yield start, end
