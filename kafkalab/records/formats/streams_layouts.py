"""Splits the keys and values that Kafka Streams wraps around an application's own bytes.

Each function returns None for bytes that do not have its layout. All numbers are big-endian, and all times are event times.
"""

import struct
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.records.formats.base import FormatError

TIMES: Final = range(253_402_214_400_000)
"""The times that can be shown as a date: from 1970 to the year 9999."""
RECENT_TIMES: Final = range(631_152_000_000, 4_102_444_800_000)
"""From 1990 to 2100. Other bytes are very unlikely to look like such a time."""
_NULL: Final = -1
_SAME_AS_PRIOR: Final = -2
_NO_HASH: Final = 0x80
_HASH_BYTES: Final = 16
_INSTRUCTIONS: Final = (
    "DELETE_KEY_NO_PROPAGATE",
    "DELETE_KEY_AND_PROPAGATE",
    "PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE",
    "PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE",
)


class TimedKey(NamedTuple):
    key: bytes
    start_ms: int
    """The start of a window or, in the stores of a join, a record's time."""
    end_ms: int | None = None
    sequence: int = 0
    """Tells apart a join's records that have the same key and time."""
    is_left: bool | None = None


class BufferEntry(NamedTuple):
    """A value that waits in a buffer, with the position and time of the input record that changed it last."""

    value: bytes | None
    topic: str
    partition: int
    offset: int
    timestamp_ms: int
    buffer_time_ms: int
    """The end of the window for ``untilWindowCloses``, and the time of the first buffered update for ``untilTimeLimit``."""


class SubscriptionKey(NamedTuple):
    """In a foreign-key join, a left row subscribes to the right row that it refers to."""

    foreign_key: bytes
    primary_key: bytes


class Subscription(NamedTuple):
    primary_key: bytes
    instruction: str
    """Streams' name for what the right side is asked to do."""


KeyLayout = Callable[[bytes], TimedKey | None]


def window_key(content: bytes) -> TimedKey | None:
    """The key, and the window's start. Windowed output topics and their suppression buffers have this layout."""
    if len(content) < 8:
        return None
    return _if_valid(TimedKey(content[:-8], int.from_bytes(content[-8:])))


def window_store_key(content: bytes) -> TimedKey | None:
    """The key, a time and a sequence number, which is 0 except in a join."""
    if len(content) < 12:
        return None
    start_ms, sequence = struct.unpack(">qI", content[-12:])
    return _if_valid(TimedKey(content[:-12], start_ms, sequence=sequence))


def session_key(content: bytes) -> TimedKey | None:
    """The key, the session's end and its start."""
    if len(content) < 16:
        return None
    end_ms, start_ms = struct.unpack(">qq", content[-16:])
    if end_ms < start_ms or end_ms not in TIMES:
        return None
    return _if_valid(TimedKey(content[:-16], start_ms, end_ms))


def outer_join_key(content: bytes) -> TimedKey | None:
    """A record's time, its side of the join, and its key."""
    if len(content) < 9 or content[8] > 1:
        return None
    return _if_valid(TimedKey(content[9:], int.from_bytes(content[:8]), is_left=bool(content[8])))


def join_buffer_key(content: bytes) -> TimedKey | None:
    """A zero byte, a record's time, its key and a sequence number."""
    if len(content) < 13 or content[0]:
        return None
    return _if_valid(TimedKey(content[9:-4], int.from_bytes(content[1:9]), sequence=int.from_bytes(content[-4:])))


def recognize_key(content: bytes) -> TimedKey | None:
    """Split a changelog's key without knowing the kind of store. A key that is nothing but a time is the application's own."""
    for layout in (session_key, window_store_key, window_key, join_buffer_key, outer_join_key):
        found = layout(content)
        if found and found.key and found.start_ms in RECENT_TIMES and (found.end_ms or found.start_ms) in RECENT_TIMES:
            return found
    return None


def buffer_entry(content: bytes) -> BufferEntry | None:
    """The input record's position and headers, the prior, old and new value, and the buffer time."""
    fields = Fields(content)
    try:
        timestamp_ms = fields.number(8)
        offset = fields.number(8)
        topic = (fields.sized() or b"").decode("ascii")
        partition = fields.number(4)
        for _ in range(2 * fields.number(4)):
            fields.sized()  # A header's name or value
        fields.sized()
        fields.sized()
        entry = BufferEntry(fields.sized(), topic, partition, offset, timestamp_ms, fields.number(8))
    except FormatError, UnicodeDecodeError:
        return None
    return entry if fields.is_at_end and topic and timestamp_ms in TIMES and entry.buffer_time_ms in TIMES else None


def subscription_key(content: bytes) -> SubscriptionKey | None:
    """The foreign key's length, the foreign key and the primary key."""
    end = 4 + int.from_bytes(content[:4])
    return SubscriptionKey(content[4:end], content[end:]) if 4 < end < len(content) else None


def subscription(content: bytes) -> Subscription | None:
    """A version, an instruction, the left value's hash if it has one, the primary key and, since version 1, its partition."""
    if len(content) < 2:
        return None
    version = content[0] & ~_NO_HASH
    start = 2 if content[0] & _NO_HASH else 2 + _HASH_BYTES
    end = len(content) - 4 * version
    if version > 1 or content[1] >= len(_INSTRUCTIONS) or start >= end:
        return None
    return Subscription(content[start:end], _INSTRUCTIONS[content[1]])


def unmatched_values(content: bytes) -> list[bytes] | None:
    """The values that an outer join keeps for one key and time: a list in which each value starts with its side."""
    fields = Fields(content)
    try:
        if fields.number(1) != 1:
            return None
        values = [(fields.sized() or b"")[1:] for _ in range(fields.number(4))]
    except FormatError:
        return None
    return values if fields.is_at_end else None


class Fields:
    """Reads consecutive fields, and raises :class:`FormatError` if one is incomplete."""

    def __init__(self, content: bytes) -> None:
        self._content = content
        self._position = 0

    @property
    def is_at_end(self) -> bool:
        return self._position == len(self._content)

    def number(self, size_bytes: int) -> int:
        return int.from_bytes(self._take(size_bytes), signed=True)

    def sized(self) -> bytes | None:
        size_bytes = self.number(4)
        return None if size_bytes in (_NULL, _SAME_AS_PRIOR) else self._take(size_bytes)

    def _take(self, size_bytes: int) -> bytes:
        start = self._position
        if not 0 <= size_bytes <= len(self._content) - start:
            raise FormatError
        self._position += size_bytes
        return self._content[start : self._position]


def _if_valid(key: TimedKey) -> TimedKey | None:
    return key if key.start_ms in TIMES else None
