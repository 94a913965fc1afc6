"""A segment's transaction index, which lists the aborted transactions whose markers are in the segment.

Records do not indicate whether their transaction was aborted, so READ_COMMITTED consumers receive this list in each fetch response. The
``.txnindex`` file holds one 34-byte entry per transaction, ordered by marker offset. The file exists only if there are entries.

Each entry also stores the last stable offset at the time of the abort. No transaction in a later entry can start before that offset. A
search can therefore stop at the first entry whose last stable offset is past the requested range.
"""

import struct
from collections.abc import Iterable
from typing import Final, NamedTuple

TRANSACTION_ENTRY_BYTES: Final = 34
_ENTRY: Final = struct.Struct(">hqqqq")
_VERSION: Final = 0


class AbortedTransaction(NamedTuple):
    """An aborted transaction. ``last_offset`` is the offset of its marker."""

    producer_id: int
    first_offset: int
    last_offset: int
    last_stable_offset: int


class CorruptTransactionIndex(Exception):
    """Raised when a segment's transaction index file is invalid."""


class TransactionIndex:
    """A segment's aborted transactions, ordered by marker offset."""

    __slots__ = ("entries",)

    def __init__(self, entries: Iterable[AbortedTransaction] = ()) -> None:
        self.entries = list(entries)

    def __len__(self) -> int:
        return len(self.entries)

    def collect(self, from_offset: int, to_offset: int, found: list[AbortedTransaction]) -> bool:
        """Add the aborted transactions that overlap the offset range to ``found``. Return True if later segments need not be searched."""
        for entry in self.entries:
            if entry.last_offset >= from_offset and entry.first_offset < to_offset:
                found.append(entry)
            if entry.last_stable_offset >= to_offset:
                return True
        return False

    def kept_before(self, offset: int) -> int:
        """Return the number of entries whose abort marker comes before ``offset``."""
        count = len(self.entries)
        while count and self.entries[count - 1].last_offset >= offset:
            count -= 1
        return count

    def dump(self) -> bytes:
        return b"".join(map(encode_entry, self.entries))

    @classmethod
    def load(cls, content: bytes, base_offset: int) -> TransactionIndex:
        """Parse the contents of a transaction index file.

        :raises CorruptTransactionIndex: if the file is invalid.
        """
        if len(content) % TRANSACTION_ENTRY_BYTES:
            raise CorruptTransactionIndex(f"the file size ({len(content)} bytes) is not a multiple of {TRANSACTION_ENTRY_BYTES}")
        entries: list[AbortedTransaction] = []
        last_offset = base_offset - 1
        for version, *fields in _ENTRY.iter_unpack(content):
            entry = AbortedTransaction(*fields)
            if version > _VERSION:
                raise CorruptTransactionIndex(f"an entry has unsupported version {version} (expected {_VERSION})")
            if entry.last_offset <= last_offset:
                raise CorruptTransactionIndex(f"out-of-order marker at offset {entry.last_offset} after offset {last_offset}")
            last_offset = entry.last_offset
            entries.append(entry)
        return cls(entries)


def encode_entry(entry: AbortedTransaction) -> bytes:
    return _ENTRY.pack(_VERSION, *entry)
