"""Wire protocol primitives: unsigned varints, UUIDs, and the exception for malformed data."""

import uuid
from functools import lru_cache
from typing import Final

UUIDS_KEPT_MAX: Final = 4096
LENGTH_MAX: Final = 0x7FFF_FFFF

_LAST_BYTES: Final = [bytes([n]) for n in range(0x80)]
_CONTINUED_BYTES: Final = [bytes([n | 0x80]) for n in range(0x80)]
UVARINTS: Final = tuple(_LAST_BYTES + [low + high for high in _LAST_BYTES[1:] for low in _CONTINUED_BYTES])
"""Precomputed encodings of all one- and two-byte varints."""


class DecodeError(Exception):
    """The bytes are not a valid message."""


def uvarint(value: int) -> bytes:
    """Encode an unsigned varint."""
    if value < len(UVARINTS):
        return UVARINTS[value]
    out = bytearray()
    while value >= 0x80:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    out.append(value)
    return bytes(out)


def read_uvarint(data: bytes, pos: int) -> tuple[int, int]:
    """Decode an unsigned varint of at most five bytes. Return its value and the position of the next byte.

    :raises DecodeError: if the varint is longer than five bytes or its value is out of range.
    :raises IndexError: if the data ends in the middle of the varint.
    """
    value = data[pos]
    pos += 1
    if value < 0x80:
        return value, pos
    value -= 0x80
    if data[pos] < 0x80:
        return value + data[pos] * 0x80, pos + 1
    shift = 7
    while True:
        byte = data[pos]
        pos += 1
        value |= (byte & 0x7F) << shift
        if byte < 0x80:
            if value > LENGTH_MAX:
                raise DecodeError(f"a length of {value} is out of range")
            return value, pos
        shift += 7
        if shift > 28:
            raise DecodeError("a varint has more than five bytes")


def skip_tags(data: bytes, pos: int) -> int:
    """Skip the tagged fields at the end of a flexible message, and return the position of the next byte."""
    count, pos = read_uvarint(data, pos)
    last = -1
    for _ in range(count):
        tag, pos = read_uvarint(data, pos)
        if tag <= last:
            raise DecodeError(f"out-of-order tag {tag} after tag {last}")
        last = tag
        size, pos = read_uvarint(data, pos)
        pos += size
        if pos > len(data):
            raise bad_length(f"tag {tag}", size)
    return pos


@lru_cache(maxsize=UUIDS_KEPT_MAX)
def uuid_of(raw: bytes) -> uuid.UUID:
    """Decode a UUID.

    Results are cached, because the same topic and directory ids occur repeatedly. A UUID object is also slow to create: it takes about as
    long as decoding a whole partition entry.
    """
    return uuid.UUID(bytes=raw)


def bad_length(what: str, length: int) -> DecodeError:
    """Build the error for a length field that is inconsistent with the remaining data."""
    return DecodeError(f"{what} has a length of {length}, which does not fit the remaining bytes")
