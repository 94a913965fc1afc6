"""Reads the protobuf wire format without a schema. A message is a sequence of fields, each with a number and a wire type."""

from collections.abc import Iterator
from typing import Final

VARINT, FIXED64, LENGTH, GROUP_START, GROUP_END, FIXED32 = range(6)
_VARINT_BYTES_MAX: Final = 10


class MalformedMessage(ValueError):
    """The bytes are not a valid sequence of protobuf fields."""


def read_fields(data: memoryview) -> Iterator[tuple[int, int, int | memoryview]]:
    """Yield (field number, wire type, value) for each field. The value is an int for a varint, and bytes otherwise.

    A protobuf group is yielded as a start marker, the group's fields, and an end marker. Both markers have empty values.
    """
    at, end = 0, len(data)
    while at < end:
        tag, at = read_unsigned(data, at)
        wire_type = tag & 7
        if wire_type == VARINT:
            number, at = read_unsigned(data, at)
            yield tag >> 3, wire_type, number
            continue
        if wire_type == LENGTH:
            size, at = read_unsigned(data, at)
        elif wire_type <= FIXED32:
            size = 8 if wire_type == FIXED64 else 4 if wire_type == FIXED32 else 0
        else:
            raise MalformedMessage(f"invalid wire type {wire_type} at byte {at}")
        if size > end - at:
            raise MalformedMessage(f"the field at byte {at} is {size} bytes long, but the message ends at byte {end}")
        yield tag >> 3, wire_type, data[at : at + size]
        at += size


def read_unsigned(data: bytes | memoryview, at: int) -> tuple[int, int]:
    """Decode a varint. Return its value and the position of the next byte."""
    value = shift = 0
    for position in range(at, min(at + _VARINT_BYTES_MAX, len(data))):
        byte = data[position]
        value |= (byte & 0x7F) << shift
        if byte < 0x80:
            return value, position + 1
        shift += 7
    raise MalformedMessage(f"unterminated varint at byte {at}")
