"""Converts between offsets and pixels, and places labels.

Offsets reach 2⁶³, but a float represents integers exactly only up to 2⁵³. Offsets are therefore made relative to the first visible offset
before conversion to float.
"""

from fractions import Fraction
from math import ceil, floor, inf
from typing import Final, NamedTuple

LABEL_GAP: Final = 10


def round_up(value: int) -> int:
    """Round up to 1, 2 or 5 × 10ⁿ."""
    power: int = 10 ** (len(str(max(value, 1))) - 1)
    return next(step * power for step in (1, 2, 5, 10) if step * power >= value)


class Axis(NamedTuple):
    """A horizontal axis that maps offsets to pixels. The offset range is given by ``first`` and ``span``, and the pixel range by ``left``
    and ``width``.
    """

    first: int
    span: int
    left: float
    width: float
    cell_width_min: float = inf  # the width at which a cell has room for its offset

    @property
    def end(self) -> int:
        """The first offset past the visible range."""
        return self.first + self.span

    @property
    def right(self) -> float:
        """The x coordinate of the right end of the axis."""
        return self.left + self.width

    @property
    def step(self) -> float:
        """Pixels per offset."""
        return self.width / self.span

    @property
    def has_cells(self) -> bool:
        """Whether there is room to draw each record."""
        return self.step >= self.cell_width_min

    def shifted(self, pixels: float) -> Axis:
        """Return a copy of the axis with its content moved right by ``pixels``. Earlier offsets fill the space that opens up on the left.
        The copy extends past both ends of the original axis.
        """
        more = ceil(pixels / self.step)
        left = self.left + pixels - more * self.step
        return self._replace(first=self.first - more, span=self.span + more, left=left, width=self.width + more * self.step)

    def x_of(self, offset: int) -> float:
        """Return the x coordinate at which the cell for an offset starts, clamped to the axis."""
        return self.left + min(max(offset - self.first, 0), self.span) * self.width / self.span

    def share_at(self, x: float) -> Fraction:
        """Convert an x coordinate to a fraction of the axis length, in the range [0, 1)."""
        return Fraction(min(max(x - self.left, 0.0), self.width - 0.01)) / Fraction(self.width)

    def offset_at(self, x: float) -> int:
        """The offset that is drawn at a pixel."""
        return self.first + floor(self.share_at(x) * self.span)

    def ticks(self, label_width: float) -> range:
        """Return the offsets for the tick marks: round numbers, spaced so that their labels do not overlap."""
        step = round_up(ceil(self.span * Fraction(label_width + LABEL_GAP) / Fraction(self.width)))
        return range(-(-self.first // step) * step, self.end, step)


class LabelRows:
    """Arranges labels in rows of a fixed width so that they do not overlap. Labels that are placed first take priority."""

    def __init__(self, left: float, right: float, rows: int = 1) -> None:
        self._left, self._right = left, right
        self._taken: list[list[tuple[float, float]]] = [[] for _ in range(rows)]

    def take(self, width: float, *lefts: float) -> tuple[float, int] | None:
        """Reserve space for a label at the first position in ``lefts`` that is free, trying the rows from the top. Returns the chosen x
        coordinate and row.
        """
        for row, taken in enumerate(self._taken):
            for left in lefts:
                is_inside = self._left <= left and left + width <= self._right
                if is_inside and self.is_free(row, left, width):
                    taken.append((left, left + width))
                    return left, row
        return None

    def is_free(self, row: int, left: float, width: float) -> bool:
        """Whether a place in a row keeps its distance from all labels."""
        return all(left + width + LABEL_GAP <= begin or end + LABEL_GAP <= left for begin, end in self._taken[row])
