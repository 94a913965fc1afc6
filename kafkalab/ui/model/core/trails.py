"""Defines ``Trail``, a compact time series with a few values per sample.

Model checkpoints share the arrays in a ``Trail`` instead of copying them. Copying would be expensive, because every partition has a
``Trail``.
"""

from array import array
from bisect import bisect_right
from typing import Any


class TrailColumns(tuple["array[Any]", ...]):
    """The append-only arrays that store the columns of a :class:`Trail`. All copies of a trail share these arrays, but each copy has its
    own row count.
    """

    __slots__ = ()


class Trail:
    """A history of numeric samples, stored as rows with the oldest first.

    :param typecodes: the column types, as for :class:`array.array`.
    :param kept: the number of rows that remain after old rows are trimmed. Trimming happens when the history grows to twice this size.
    """

    __slots__ = ("_kept", "columns", "length")

    def __init__(self, typecodes: str, kept: int) -> None:
        self.columns = TrailColumns(map(array, typecodes))
        self.length = 0
        """The number of rows that belong to this instance. The arrays are shared between copies, so they may also contain rows that were
        appended after this copy was made.
        """
        self._kept = kept

    def add(self, *row: float) -> None:
        """Append a row."""
        if self.length >= 2 * self._kept:
            self.keep_last(self._kept)
        elif len(self.columns[0]) != self.length:
            self.keep_last(self.length)
        for column, value in zip(self.columns, row, strict=True):
            column.append(value)
        self.length += 1

    def keep_last(self, count: int) -> None:
        """Drop all but the last ``count`` rows."""
        self.columns = TrailColumns([column[self.length - count : self.length] for column in self.columns])
        self.length = count

    def rows_up_to(self, column: int, value: float) -> int:
        """Count the rows whose value in ``column`` is at most ``value``. The column must be in ascending order."""
        return bisect_right(self.columns[column], value, hi=self.length)
