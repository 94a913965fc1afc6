"""Decodes Protobuf without a schema. Fields are identified by number, as in ``protoc --decode_raw``."""

import base64
import re
import struct
from collections.abc import Iterator
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.protobuf_wire import GROUP_END, GROUP_START, LENGTH, MalformedMessage, read_fields
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.base import Decoded, FormatError
from kafkalab.records.formats.plain import HEX, PARSED_BYTES_MAX

FIELDS_MAX: Final = 100_000
"""Without a schema, data with more fields is shown as bytes."""
DEPTH_MAX: Final = 30
"""Messages nested deeper than this are shown as bytes."""
_NUMBER_MAX: Final = 2**29 - 1
_CONTROL: Final = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_EVIDENCE_MIN: Final = 16.0
"""The minimum score for data to be detected as Protobuf. The score roughly measures, in bits, how unlikely a coincidental match is. Fewer
than 1 in 10,000 random inputs reach this score.
"""

_Fields = Iterator[tuple[int, int, int | memoryview]]


def decode(content: bytes) -> Decoded:
    return _read(content)[0]


def recognise(content: bytes) -> Decoded | None:
    """Decode the bytes if they appear to be Protobuf.

    Arbitrary bytes often happen to parse as Protobuf. Real messages are recognized by their small, ascending field numbers and by the
    presence of text.
    """
    try:
        decoded, evidence = _read(content)
    except FormatError:
        return None
    return decoded if evidence >= _EVIDENCE_MIN else None


def _read(content: bytes) -> tuple[Decoded, float]:
    if len(content) > PARSED_BYTES_MAX:
        raise FormatError(translatable("This format can decode at most {megabytes} MB.").format(megabytes=PARSED_BYTES_MAX // 10**6))
    try:
        data, evidence = _Reader().message(read_fields(memoryview(content)), 0)
    except MalformedMessage:
        raise FormatError(translatable("The data is not a valid Protobuf message.")) from None
    return Decoded(data, write_json(data), HEX.choice, "Protobuf fields"), evidence


class _Reader:
    def __init__(self) -> None:
        self._fields_read = 0

    def message(self, fields: _Fields, depth: int, group: int = 0) -> tuple[dict[str, Any], float]:
        """Decode a message. Returns its fields and a score that indicates how likely the data is to be Protobuf. ``group`` is the field
        number of the enclosing Protobuf group.
        """
        found: dict[str, list[Any]] = {}
        evidence, last = 0.0, (0, -1)
        for number, wire_type, value in fields:
            self._fields_read += 1
            if self._fields_read > FIELDS_MAX:
                raise FormatError(translatable("The record has more than {count} fields.").format(count=f"{FIELDS_MAX:,}"))
            if wire_type == GROUP_END and number == group > 0:
                break
            if not 0 < number <= _NUMBER_MAX or wire_type == GROUP_END or (wire_type == GROUP_START and depth >= DEPTH_MAX):
                raise MalformedMessage
            shown, inner = self.message(fields, depth + 1, number) if wire_type == GROUP_START else self._value(wire_type, value, depth)
            evidence += _evidence_of_tag(last, number, wire_type) + inner
            last = number, wire_type
            found.setdefault(str(number), []).append(shown)
        else:
            if group:
                raise MalformedMessage
        # The last field ends exactly at the end of the data. That is unlikely for random bytes, so increase the confidence score.
        evidence += 7 if last[1] == LENGTH else 2
        return {name: values[0] if len(values) == 1 else values for name, values in found.items()}, evidence

    def _value(self, wire_type: int, value: int | memoryview, depth: int) -> tuple[Any, float]:
        if isinstance(value, int):
            if value >> 64:
                raise MalformedMessage
            return value - (value >> 63 << 64), 0.5
        if wire_type != LENGTH:
            number = _fixed(bytes(value))
            return number, 0 if isinstance(number, int) else 1.5 if len(value) == 4 else 4.5
        text = _text(value)
        # If a value looks like text but starts with a tab or line break, try parsing it as a nested message. The bytes for those characters
        # are also valid Protobuf tags for field 1.
        if depth < DEPTH_MAX and value and (text is None or text[0] in "\t\n\r"):
            try:
                data, evidence = self.message(read_fields(value), depth + 1)
                if evidence > 2:
                    return data, evidence - 2
            except MalformedMessage:
                pass
        return (base64.b64encode(value).decode(), 0) if text is None else (text, 1.3 * len(value))


def _evidence_of_tag(last: tuple[int, int], number: int, wire_type: int) -> float:
    step = number - last[0]
    if step < 0 or (step == 0 and wire_type != last[1]) or wire_type == GROUP_START:
        return -8
    # When detecting Protobuf, treat a recurring tag as evidence only if the field is a string or a message. Repeated numeric fields are
    # normally packed, so their tag appears only once.
    if step == 0:
        return 5 if wire_type == LENGTH else -0.5
    return 5.5 if step == 1 else 3.5 if step <= 4 else 1 if number < 200 else -4


def _text(value: memoryview) -> str | None:
    try:
        return None if _CONTROL.search(value) else str(value, "utf-8")
    except UnicodeDecodeError:
        return None


def _fixed(stored: bytes) -> float | int:
    """Interpret a fixed-width field as a float or double if the magnitude is plausible, and otherwise as an integer.

    The wire format does not record which type was written.
    """
    layout = "<f" if len(stored) == 4 else "<d"
    (number,) = struct.unpack(layout, stored)
    if not 1e-9 <= abs(number) <= 1e15:
        return int.from_bytes(stored, "little", signed=True)
    return next(short for digits in range(6, 18) if struct.pack(layout, short := float(f"{number:.{digits}g}")) == stored)
