"""Maps each key in the dirty section of a log to its latest offset.

The map has a memory limit, which includes Python's per-object overhead. Long keys are stored as digests, so that all entries are about the
same size.

The map's values are "tagged offsets", which pack an offset and a tombstone flag into one integer: ``2 * offset + is_tombstone``. Tagged
offsets sort in the same order as plain offsets.
"""

import hashlib
import struct
from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from typing import Final

ENTRY_BYTES: Final = 170
"""The memory used by each offset map entry, measured while the map is growing. It includes the hash table slot, the key and two copies of
the offset: one in the map and one in :class:`LatestOffsets`.
"""
KEY_BYTES_MAX: Final = 32
_DIGEST_BYTES: Final = KEY_BYTES_MAX + 1  # A digest is longer than any key that is stored unhashed, so the two can never collide.
NO_OFFSET: Final = -1
_BUCKET_SHIFT: Final = 11
_STEP_ENTRIES: Final = 4096
_STARTS_MIN: Final = 8


def tagged_offset(offset: int, has_value: bool) -> int:
    """Pack a record's offset and tombstone flag into a single integer."""
    return offset * 2 if has_value else offset * 2 + 1


class OffsetMap:
    """Maps up to ``entries_max`` record keys to their latest offsets. Each offset includes a tombstone flag (see :func:`tagged_offset`)."""

    __slots__ = ("_entries", "entries_max", "get", "latest_offset")

    def __init__(self, buffer_bytes: int, load_factor: float) -> None:
        self.entries_max = max(1, int(buffer_bytes * load_factor) // ENTRY_BYTES)
        # Offsets are added in ascending order, so later offsets overwrite earlier ones.
        self._entries: dict[bytes, int] = {}
        self.get: Callable[[bytes], int | None] = self._entries.get
        """Looks up a key's latest offset, as encoded by :func:`tagged_offset`. The key must first be converted with :func:`short_keys`."""
        self.latest_offset = NO_OFFSET
        """The offset up to which all records have been added to the map."""

    def __len__(self) -> int:
        return len(self._entries)

    def put(self, keys: Sequence[bytes], tagged_offsets: Sequence[int]) -> bool:
        """Add keys and their offsets, as encoded by :func:`tagged_offset`. Return False if the map filled up before all keys were added."""
        entries = self._entries
        if len(entries) + len(keys) <= self.entries_max:
            entries.update(zip(keys, tagged_offsets, strict=True))
            if tagged_offsets:
                self.latest_offset = tagged_offsets[-1] >> 1
            return True
        for key, tagged in zip(keys, tagged_offsets, strict=True):
            if len(entries) >= self.entries_max and key not in entries:
                return False
            entries[key] = tagged
            self.latest_offset = tagged >> 1
        return True

    def latest(self) -> Iterator[int]:
        """Iterate over each key's latest offset, as encoded by :func:`tagged_offset`. The order is unspecified."""
        return iter(self._entries.values())


class LatestOffsets:
    """The offsets from an :class:`OffsetMap`, in sorted order. They let the cleaner decide which records in a batch to keep without reading
    the keys again.
    """

    __slots__ = ("_buckets", "_sorted", "_sorted_number")

    def __init__(self) -> None:
        self._buckets: dict[int, array[int]] = {}
        self._sorted: list[int] = []
        self._sorted_number = -1

    def fill(self, tagged_offsets: Iterator[int]) -> Iterator[None]:
        """Add offsets encoded by :func:`tagged_offset`. This generator yields periodically so that the caller can pause."""
        buckets = self._buckets
        for number, tagged in enumerate(tagged_offsets):
            bucket = buckets.get(tagged >> _BUCKET_SHIFT)
            if bucket is None:
                bucket = buckets[tagged >> _BUCKET_SHIFT] = array("q")
            bucket.append(tagged)
            if not number % _STEP_ENTRIES:
                yield

    def between(self, first_offset: int, last_offset: int) -> list[int]:
        """Return the stored offsets from ``first_offset`` to ``last_offset``, inclusive, in ascending order. Each offset is encoded with
        :func:`tagged_offset`.
        """
        first, end = first_offset * 2, last_offset * 2 + 2
        found: list[int] = []
        for number in range(first >> _BUCKET_SHIFT, ((end - 1) >> _BUCKET_SHIFT) + 1):
            # Sort each bucket of offsets on first use. Batches are read in order, so no bucket is sorted twice.
            if number != self._sorted_number:
                self._sorted = sorted(self._buckets.get(number, ()))
                self._sorted_number = number
            found += self._sorted[bisect_left(self._sorted, first) : bisect_left(self._sorted, end)]
        return found


class RecordStarts:
    """Caches the record positions found in the first compaction pass, so that the second pass does not have to parse the dirty batches
    again.

    The cache is limited to 10% of the memory that an offset map with ``entries_max`` keys would use. A batch is not cached if it is small,
    or if caching it would exceed this limit.
    """

    __slots__ = ("_by_offset", "_free_bytes")

    def __init__(self, entries_max: int) -> None:
        self._free_bytes = entries_max * ENTRY_BYTES // 10
        self._by_offset: dict[int, bytes] = {}

    def put(self, base_offset: int, starts: list[int]) -> None:
        """Cache the position at which each record in a batch starts, and the position at which the last record ends."""
        size_bytes = ENTRY_BYTES + 4 * len(starts)
        if len(starts) > _STARTS_MIN and size_bytes <= self._free_bytes:
            self._free_bytes -= size_bytes
            self._by_offset[base_offset] = struct.pack(f"{len(starts)}I", *starts)

    def take(self, base_offset: int, first: int) -> Sequence[int] | None:
        """Return a batch's record positions, or None if they are not cached. The positions are shifted so that the first record starts at
        ``first``.
        """
        packed = self._by_offset.pop(base_offset, None)
        if packed is None:
            return None
        starts = memoryview(packed).cast("I")
        shift = first - starts[0]
        return [start + shift for start in starts] if shift else starts


def short_keys(keys: Sequence[bytes]) -> Sequence[bytes]:
    """Return the keys as stored in the map, with long keys replaced by digests."""
    if max(map(len, keys), default=0) <= KEY_BYTES_MAX:
        return keys
    return [key if len(key) <= KEY_BYTES_MAX else hashlib.blake2b(key, digest_size=_DIGEST_BYTES).digest() for key in keys]
