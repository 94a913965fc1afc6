"""Counts the array elements of a message before it is decoded.

The count protects against corrupt recordings. Bytes that were not captured are replaced with padding before decoding, and in a corrupt
recording this padding could be read as an array of millions of empty elements.
"""

import struct

from kafkalab.engine.protocol.layout import FIXED_SIZE, FieldLayout, Layout
from kafkalab.engine.protocol.primitives import DecodeError, read_uvarint


def check_element_count(layout: Layout, data: bytes, at: int, limit: int) -> None:
    """Check the array sizes of the message that starts at position ``at``.

    :raises DecodeError: if the total number of array elements exceeds the limit, or if the message is truncated.
    """
    try:
        _ElementCounter(data, at, limit).skip_message(layout)
    except (IndexError, struct.error) as e:
        raise DecodeError("the message ends before its last field") from e


class _ElementCounter:
    def __init__(self, data: bytes, at: int, limit: int) -> None:
        self._data = data
        self._at = at
        self._elements_left = limit

    def skip_message(self, layout: Layout) -> None:
        for field in layout.fields:
            if field.tag is None:
                self._skip_field(field, layout.is_flexible)
        for _ in self._elements(self._read_varint() if layout.is_flexible else 0):
            tag, size = self._read_varint(), self._read_varint()
            end = self._at + size
            for field in layout.fields:
                if field.tag == tag:
                    self._skip_field(field, layout.is_flexible)
            self._at = end

    def _skip_field(self, field: FieldLayout, is_flexible: bool) -> None:
        count = 1
        if field.is_array:
            count = len(self._elements(self._read_varint() - 1 if is_flexible else self._number("i")))
        elif field.message is not None and field.nullable:
            marker = self._number("b")
            is_null = marker == -1 if field.tag is None else marker != 1
            count = 0 if is_null else 1
        for _ in range(count):
            self._skip_value(field, is_flexible)

    def _skip_value(self, field: FieldLayout, is_flexible: bool) -> None:
        if field.message is not None:
            self.skip_message(field.message)
        elif field.kafka_type == "uuid":
            self._at += 16
        elif field.kafka_type in FIXED_SIZE:
            self._number(FIXED_SIZE[field.kafka_type])
        else:
            length = self._read_varint() - 1 if is_flexible else self._number("h" if field.kafka_type == "string" else "i")
            self._at += max(0, length)

    def _elements(self, count: int) -> range:
        self._elements_left -= max(0, count)
        if self._elements_left < 0:
            raise DecodeError("the message has too many array elements")
        return range(count)

    def _read_varint(self) -> int:
        value, self._at = read_uvarint(self._data, self._at)
        return value

    def _number(self, letter: str) -> int:
        value: int = struct.unpack_from(f">{letter}", self._data, self._at)[0]
        self._at += struct.calcsize(f">{letter}")
        return value
