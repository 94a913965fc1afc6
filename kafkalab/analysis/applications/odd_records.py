"""Determines how a record differs from its neighbors. Such a difference usually explains why a consumer fails on the record.

In message templates, use the ``key`` placeholder for field names and header names. This placeholder is redacted when a recording is saved
without record contents. The names need redacting because they come from the records.
"""

import json
from collections import Counter
from collections.abc import Container, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.schema_ids import schema_header
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import translatable
from kafkalab.engine.record.batch import Record
from kafkalab.engine.record.compression import Codec

PEERS_MIN: Final = 2
FIELD_PEERS: Final = 20
"""A later record's field is unusual if this many records in a row before it agree on that field."""
USUAL_SHARE: Final = 0.8
"""A record format is considered normal if at least this fraction of the neighboring records use it.

The threshold is less than 100%, because some of the neighboring records may also be malformed.
"""
LARGE_FACTOR: Final = 10
LARGE_BYTES_MIN: Final = 10_000
NAME_LENGTH_MAX: Final = 60
_SCHEMA_PREFIX_BYTES: Final = 5
_JSON_TYPES: Final = {dict: "object", list: "array", str: "string", int: "number", float: "number", bool: "boolean", type(None): "null"}
_WITHOUT_VALUE: Final = {
    "null": translatable("Unlike the other records, the record at offset {offset} has a null value (a tombstone)."),
    "empty": translatable("The record at offset {offset} has an empty value, unlike the others."),
}
_NOT_IN_FORMAT: Final = {
    "json": translatable("The record at offset {offset} is not valid JSON, unlike the others."),
    "schema": translatable("The record at offset {offset} has no Schema Registry prefix, unlike the others."),
    "text": translatable("The record at offset {offset} is not valid UTF-8, unlike the others."),
}


class OddRecord(NamedTuple):
    offset: int
    description: str


class _Shape(NamedTuple):
    record: Record
    format: str
    fields: dict[str, str] | None = None
    """The type of each field of a JSON object."""


class Outline(NamedTuple):
    """All that the checks compare. A handler that copes with one record is assumed to cope with every record of the same outline."""

    format: str
    fields: frozenset[tuple[str, str]]
    schema_prefix: bytes
    has_key: bool
    header_names: frozenset[str]
    size_class: int


class Inspection(NamedTuple):
    """The result of inspecting the records at an offset: any unusual record, the compression codec, and the related Fetch requests."""

    odd: OddRecord | None = None
    codec: Codec = Codec.NONE
    requests: tuple[RequestId, ...] = ()
    delivered_ms: float | None = None
    """When the record was sent to the application, if that fetch was kept."""


def outline_of(record: Record) -> Outline:
    shape = _shape(record)
    value = record.value or b""
    return Outline(
        format=shape.format,
        fields=frozenset((shape.fields or {}).items()),
        schema_prefix=value[:_SCHEMA_PREFIX_BYTES] if shape.format == "schema" else b"",
        has_key=record.key is not None,
        header_names=frozenset(name for name, _ in record.headers),
        size_class=len(value) // LARGE_BYTES_MIN,
    )


def find_odd_record(
    records: Sequence[Record], offset: int, *, checks_later_fields: bool = False, handled: Container[Outline] = ()
) -> OddRecord | None:
    """Return the first record at or after ``offset`` that looks unusual compared with the surrounding records, or None.

    All checks are applied to the record at ``offset``. Later records are less likely to have caused the consumer's failure, so only their
    format is checked.

    :param checks_later_fields: also compare the fields of each later record with those of the records before it.
    :param handled: the outlines of records that the consumer has got past. These are not unusual to it.
    """
    shapes = [_shape(record) for record in records]
    if len(shapes) <= PEERS_MIN:
        return None
    usual, count = Counter(shape.format for shape in shapes).most_common(1)[0]
    has_usual_format = count >= USUAL_SHARE * (len(shapes) - 1)
    for index, shape in enumerate(shapes):
        if shape.record.offset < offset:
            continue
        description = _format_difference(shape, usual) if has_usual_format else ""
        if not description and shape.record.offset == offset:
            description = next(_detail_differences(shape, [other for other in shapes if other is not shape]), "")
        elif not description and checks_later_fields and index >= FIELD_PEERS:
            description = next(_field_differences(shape, [peer.fields or {} for peer in shapes[index - FIELD_PEERS : index]]), "")
        if description and outline_of(shape.record) not in handled:
            return OddRecord(shape.record.offset, description)
    return None


def _shape(record: Record) -> _Shape:
    value = record.value
    # Without a prefix, Avro and Protobuf data can be empty, or look like text or a prefix by chance.
    if value is not None and schema_header(record.headers, "value") and not value.startswith(b'{"'):
        return _Shape(record, "binary")
    if not value:
        return _Shape(record, "null" if value is None else "empty")
    if value[0] == 0 and len(value) >= _SCHEMA_PREFIX_BYTES:
        # A leading zero byte does not always mean a schema header, because a big-endian integer can start with one too. Schema ids start at
        # 1, so treat an all-zero prefix as plain binary data.
        return _Shape(record, "schema" if any(value[:_SCHEMA_PREFIX_BYTES]) else "binary")
    try:
        parsed = json.loads(value.decode())
    except UnicodeDecodeError:
        return _Shape(record, "binary")
    except ValueError, RecursionError:
        # Protobuf and Avro values often happen to be valid UTF-8. Unlike text, they contain control characters, so check for those.
        return _Shape(record, "text" if "".join(value.decode().split()).isprintable() else "binary")
    return _Shape(record, "json", {name: _JSON_TYPES[type(item)] for name, item in parsed.items()} if isinstance(parsed, dict) else None)


def _format_difference(shape: _Shape, usual: str) -> str:
    if shape.format == usual:
        return ""
    if shape.format in _WITHOUT_VALUE:
        return _WITHOUT_VALUE[shape.format].format(offset=shape.record.offset)
    if usual == "text" and _is_utf8(shape.record.value or b""):
        return ""
    return _NOT_IN_FORMAT.get(usual, "").format(offset=shape.record.offset)


def _is_utf8(value: bytes) -> bool:
    return value.decode(errors="ignore").encode() == value


def _detail_differences(shape: _Shape, peers: Sequence[_Shape]) -> Iterator[str]:
    """Yield a sentence for each way in which a record differs from all its neighbors, such as a missing key or a different schema id."""
    record, others = shape.record, [peer.record for peer in peers]
    offset, value = record.offset, record.value or b""
    if all(peer.fields is not None for peer in peers):
        yield from _field_differences(shape, [peer.fields or {} for peer in peers])
    prefixes = {(other.value or b"")[:_SCHEMA_PREFIX_BYTES] for other in others}
    if shape.format == peers[0].format == "schema" and len(prefixes) == 1 and value[:_SCHEMA_PREFIX_BYTES] not in prefixes:
        yield translatable("The record at offset {offset} has a different schema ID than the others.").format(offset=offset)
    if record.key is None and all(other.key is not None for other in others):
        yield translatable("The record at offset {offset} has no key, unlike the others.").format(offset=offset)
    usual_headers = set.intersection(*({name for name, _ in other.headers} for other in others))
    for name in sorted(usual_headers - {name for name, _ in record.headers}):
        text = translatable("The record at offset {offset} has no “{key}” header, unlike the others.")
        yield text.format(offset=offset, key=name[:NAME_LENGTH_MAX])
    if len(value) >= max(LARGE_BYTES_MIN, *(LARGE_FACTOR * len(other.value or b"") for other in others)):
        yield translatable("The record at offset {offset} is {size:,} bytes, much larger than the other records.").format(
            offset=offset, size=len(value)
        )


def _field_differences(shape: _Shape, peers: Sequence[dict[str, str]]) -> Iterator[str]:
    for name, usual in peers[0].items():
        actual = (shape.fields or {}).get(name)
        if actual == usual or any(fields.get(name) != usual for fields in peers):
            continue
        # Replace unpaired surrogates, which cannot be stored or printed. They can come from escape sequences in JSON.
        shown = name[:NAME_LENGTH_MAX].encode(errors="replace").decode()
        if actual is None:
            text = translatable("The record at offset {offset} has no “{key}” field, unlike the others.")
            yield text.format(offset=shape.record.offset, key=shown)
        else:
            text = translatable("In the record at offset {offset}, the type of field “{key}” is {actual} instead of {usual}.")
            yield text.format(offset=shape.record.offset, key=shown, actual=actual, usual=usual)
