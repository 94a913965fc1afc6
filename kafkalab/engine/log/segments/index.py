"""The offset index and time index of a segment.

Both indexes are sparse and can be rebuilt from the batches. The active segment's indexes are kept in memory, and are written to disk when
the segment is rolled or closed. The indexes of other segments are loaded on demand. Offsets are relative to the segment's base offset.
"""

import struct
import sys
from array import array
from bisect import bisect_left, bisect_right
from operator import le, lt
from typing import Final

OFFSET_ENTRY_BYTES: Final = 8
TIME_ENTRY_BYTES: Final = 12

_TIME_ENTRY: Final = struct.Struct(">qi")


class OffsetIndex:
    """A sparse index that maps a batch's last offset to the batch's position in the log file."""

    __slots__ = ("_offsets", "_positions")

    def __init__(self) -> None:
        # Both arrays are strictly increasing.
        self._offsets = array("i")
        self._positions = array("i")

    def __len__(self) -> int:
        return len(self._offsets)

    @property
    def size_bytes(self) -> int:
        """The size of the index file, in bytes."""
        return OFFSET_ENTRY_BYTES * len(self._offsets)

    @property
    def last_relative_offset(self) -> int:
        return self._offsets[-1] if self._offsets else -1

    @property
    def last_position(self) -> int:
        return self._positions[-1] if self._positions else 0

    def is_full(self, bytes_max: int) -> bool:
        return (len(self._offsets) + 1) * OFFSET_ENTRY_BYTES > bytes_max

    def append(self, relative_offset: int, position: int) -> None:
        self._offsets.append(relative_offset)
        self._positions.append(position)

    def lookup(self, relative_offset: int) -> int:
        """Return the file position at which to start scanning for the given offset. The batch that contains the offset is at or after this
        position.
        """
        at = bisect_right(self._offsets, relative_offset) - 1
        return self._positions[at] if at >= 0 else 0

    def entry_before(self, relative_offset: int) -> tuple[int, int]:
        """The (offset, position) of the last entry at or before an offset, or (-1, 0) if there is none."""
        at = bisect_right(self._offsets, relative_offset) - 1
        return (self._offsets[at], self._positions[at]) if at >= 0 else (-1, 0)

    def number_of(self, relative_offset: int) -> int:
        """Return the number of index entries with an offset below ``relative_offset``."""
        return bisect_left(self._offsets, relative_offset)

    def floor_entry(self, position: int) -> tuple[int, int]:
        """The (offset, position) of the last indexed batch that starts at or before ``position``, or (-1, 0) if there is none."""
        at = bisect_right(self._positions, position) - 1
        return (self._offsets[at], self._positions[at]) if at >= 0 else (-1, 0)

    def ceiling_offset(self, position: int) -> int | None:
        """Find the first indexed batch that starts at or after ``position``, and return its last offset."""
        at = bisect_left(self._positions, position)
        return self._offsets[at] if at < len(self._offsets) else None

    def truncate(self, position: int) -> None:
        """Remove the entries for batches at or after ``position``."""
        at = bisect_left(self._positions, position)
        del self._offsets[at:]
        del self._positions[at:]

    def dump(self) -> bytes:
        both = array("i", bytes(OFFSET_ENTRY_BYTES * len(self._offsets)))
        both[0::2] = self._offsets
        both[1::2] = self._positions
        if sys.byteorder == "little":
            both.byteswap()
        return both.tobytes()

    @classmethod
    def load(cls, content: bytes, log_size: int, *, is_trusted: bool = False) -> OffsetIndex | None:
        """Parse an offset index file, ignoring preallocated zeros at the end. Return None if the file is corrupt.

        :param is_trusted: whether the file has been validated before. If so, the order of its entries is not checked.
        """
        if len(content) % OFFSET_ENTRY_BYTES:
            return None
        both = array("i", content)
        if sys.byteorder == "little":
            both.byteswap()
        index = cls()
        offsets, positions = both[0::2], both[1::2]
        # Trailing entries with position 0 are preallocated space. No real entry has that position, because the first batch is never
        # indexed.
        count = len(positions)
        if count and positions[-1] == 0:
            count = _nonzero_prefix(positions)
            del offsets[count:], positions[count:]
        if not is_trusted and (any(map(le, offsets[1:], offsets, strict=False)) or any(map(le, positions[1:], positions, strict=False))):
            return None
        if count and (offsets[0] < 0 or positions[0] < 0 or positions[-1] >= log_size):
            return None
        index._offsets, index._positions = offsets, positions
        return index


class TimeIndex:
    """Records the largest timestamp seen up to a given offset.

    Whenever an entry is added to the offset index, one is also added to the time index if the largest timestamp has increased.
    """

    __slots__ = ("_offsets", "_timestamps")

    def __init__(self) -> None:
        # Both arrays are strictly increasing.
        self._timestamps = array("q")
        self._offsets = array("i")

    def __len__(self) -> int:
        return len(self._offsets)

    @property
    def size_bytes(self) -> int:
        """The size of the index file, in bytes."""
        return TIME_ENTRY_BYTES * len(self._offsets)

    @property
    def last_timestamp(self) -> int:
        return self._timestamps[-1] if self._timestamps else -1

    @property
    def last_relative_offset(self) -> int:
        return self._offsets[-1] if self._offsets else 0

    def is_full(self, bytes_max: int) -> bool:
        """Whether the index is full. One slot is reserved for the largest timestamp, which is added when the segment is rolled."""
        return (len(self._offsets) + 2) * TIME_ENTRY_BYTES > bytes_max

    def maybe_append(self, timestamp: int, relative_offset: int) -> None:
        if timestamp > self.last_timestamp:
            self._timestamps.append(timestamp)
            self._offsets.append(relative_offset)

    def lookup(self, timestamp: int) -> int:
        """Return a relative offset such that all records up to that offset are older than ``timestamp``. Return 0 if no such offset is
        known.
        """
        return max(0, self.entry_before(timestamp)[1])

    def entry_before(self, timestamp: int) -> tuple[int, int]:
        """Return the (timestamp, relative offset) of the last entry older than ``timestamp``, or (-1, -1) if there is none."""
        at = bisect_left(self._timestamps, timestamp) - 1
        return (self._timestamps[at], self._offsets[at]) if at >= 0 else (-1, -1)

    def truncate(self, relative_offset: int) -> None:
        """Remove the entries at or after ``relative_offset``."""
        at = bisect_left(self._offsets, relative_offset)
        del self._timestamps[at:]
        del self._offsets[at:]

    def dump(self) -> bytes:
        return b"".join(map(_TIME_ENTRY.pack, self._timestamps, self._offsets, strict=True))

    @classmethod
    def load(cls, content: bytes, *, is_trusted: bool = False) -> TimeIndex | None:
        """Parse a time index file, ignoring preallocated zeros at the end. Return None if the file is corrupt.

        :param is_trusted: whether the file has been validated before. If so, the order of its entries is not checked.
        """
        if len(content) % TIME_ENTRY_BYTES:
            return None
        triples = array("i", content)
        # Each entry consists of three 32-bit words: two for the timestamp and one for the offset. Copy the timestamp words to a separate
        # array, still in big-endian order, so that they can be read as 64-bit integers.
        halves = array("i", bytes(len(triples) // 3 * 8))
        halves[0::2], halves[1::2], offsets = triples[0::3], triples[1::3], triples[2::3]
        timestamps = array("q", halves.tobytes())
        if sys.byteorder == "little":
            timestamps.byteswap()
            offsets.byteswap()
        if timestamps and timestamps[-1] == 0:
            at = timestamps.index(0)
            if at + 1 < len(timestamps) and offsets[at] != 0:
                at += 1
            del timestamps[at:], offsets[at:]
        if timestamps and (timestamps[0] < 0 or offsets[0] < 0):
            return None
        if not is_trusted and (any(map(le, timestamps[1:], timestamps, strict=False)) or any(map(lt, offsets[1:], offsets, strict=False))):
            return None
        index = cls()
        index._timestamps, index._offsets = timestamps, offsets
        return index


def _nonzero_prefix(values: array[int]) -> int:
    low, high = 0, len(values)
    while low < high:
        middle = (low + high) // 2
        if values[middle]:
            low = middle + 1
        else:
            high = middle
    return low
