"""Finds the byte range of each field of a message.

The codec has already decoded and validated the message, so only lengths are read here.
"""

import struct
from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from kafkalab.engine.protocol.layout import FIXED_SIZE, FieldLayout, Layout, layout_of_schema
from kafkalab.engine.protocol.primitives import read_uvarint
from kafkalab.engine.protocol.schemas import request_schema, response_schema

UNKNOWN_TAG: Final = "unknown_tag"
"""The type name used for a tagged field that is not defined in the message's API version."""
_UUID_BYTES: Final = 16


class FieldSpan(NamedTuple):
    """The byte range of a field or array element. The range is empty for an absent tagged field."""

    field: FieldLayout
    value: Any
    start: int
    content: int  # start position of the value, after its length prefix
    end: int
    children: Sequence[FieldSpan] = ()
    is_array: bool = False


def layout_of(api_key: int, version: int, *, is_response: bool) -> Layout:
    """Return the field layout of a request or response body."""
    return layout_of_schema((response_schema if is_response else request_schema)(api_key, version))


def read_spans(layout: Layout, message: Any, data: bytes, at: int) -> tuple[list[FieldSpan], int]:
    """Return the field spans of a message that was decoded from ``data`` at position ``at``, and the position where the message ends."""
    spans = []
    tagged = {}
    for field in layout.fields:
        if field.tag is None:
            spans.append(_read_field(field, getattr(message, field.name), data, at, layout.is_flexible))
            at = spans[-1].end
        else:
            tagged[field.tag] = field
    if layout.is_flexible:
        count, at = read_uvarint(data, at)
        for _ in range(count):
            tag, content = read_uvarint(data, at)
            size, content = read_uvarint(data, content)
            if (known := tagged.pop(tag, None)) is None:
                unknown = FieldLayout(name=f"tag_{tag}", kafka_type=UNKNOWN_TAG, tag=tag)
                spans.append(FieldSpan(unknown, data[content : content + size], at, content, content + size))
            else:
                spans.append(_read_field(known, getattr(message, known.name), data, content, True)._replace(start=at))
            at = content + size
    return spans + [_empty_span(field, getattr(message, field.name), at) for field in tagged.values()], at


def all_spans(spans: Sequence[FieldSpan]) -> Iterator[FieldSpan]:
    """Yield the given field spans and the spans of all their nested fields, in wire order."""
    for span in spans:
        yield span
        yield from all_spans(span.children)


def _empty_span(field: FieldLayout, value: Any, at: int) -> FieldSpan:
    parts = () if field.message is None or field.is_array or value is None else field.message.fields
    return FieldSpan(field, value, at, at, at, [_empty_span(part, getattr(value, part.name), at) for part in parts], field.is_array)


def _read_field(field: FieldLayout, value: Any, data: bytes, at: int, is_flexible: bool) -> FieldSpan:
    if not field.is_array:
        has_marker = field.message is not None and field.nullable
        return _read_value(field, value, data, at + has_marker, is_flexible)._replace(start=at)
    content = end = read_uvarint(data, at)[1] if is_flexible else at + 4
    elements = []
    for element in value or ():
        elements.append(_read_value(field, element, data, end, is_flexible))
        end = elements[-1].end
    return FieldSpan(field, value, at, content, end, elements, True)


def _read_value(field: FieldLayout, value: Any, data: bytes, at: int, is_flexible: bool) -> FieldSpan:
    kind = field.kafka_type
    if field.message is not None:
        children, end = ([], at) if value is None else read_spans(field.message, value, data, at)
        return FieldSpan(field, value, at, at, end, children)
    if kind == "uuid" or kind in FIXED_SIZE:
        return FieldSpan(field, value, at, at, at + (_UUID_BYTES if kind == "uuid" else struct.calcsize(f">{FIXED_SIZE[kind]}")))
    if is_flexible:
        size, content = read_uvarint(data, at)
        size -= 1
    else:
        content = at + (2 if kind == "string" else 4)
        size = int.from_bytes(data[at:content], signed=True)
    return FieldSpan(field, value, at, content, content + max(0, size))
