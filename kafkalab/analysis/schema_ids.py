"""Reads the schema id that a Schema Registry serializer has put in a record."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple
from uuid import UUID

from kafkalab.engine.record.batch import Record

Part = Literal["key", "value"]
SchemaId = int | UUID

PARTS: Final[tuple[Part, ...]] = ("key", "value")
HEADER_NAMES: Final[dict[str, str]] = {part: f"__{part}_schema_id" for part in PARTS}
_ID_END: Final = 5
_GUID_END: Final = 17


class SchemaHeader(NamedTuple):
    """A record header that identifies the schema of the key or value. The data then has no prefix."""

    schema_id: SchemaId
    message_indexes: bytes
    """The encoded position of a Protobuf message in its schema. Empty for other formats."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SchemaSource:
    """A registered schema, with all that is needed to parse it. Recordings store the field names."""

    schema_id: str
    subject: str
    """The subject that the id was looked up for."""
    schema_type: str
    text: str
    references: dict[str, str] = field(default_factory=dict)
    """The text of each direct and indirect reference, keyed by name."""


def schema_header(headers: Iterable[tuple[str, bytes | None]], part: str) -> SchemaHeader | None:
    """Return the header that identifies the schema of a key or value, or None if there is no valid one. Only the last header counts."""
    content = _last_header(headers, part)
    if content is None or (schema_id := _parse_id(content)) is None:
        return None
    return SchemaHeader(schema_id, content[_ID_END if isinstance(schema_id, int) else _GUID_END :])


def schema_id_in(record: Record, part: Part) -> SchemaId | None:
    """Return the schema id or GUID for a key or value. The record headers are checked first, followed by the leading bytes of the data.

    Other binary data can start with the same bytes, so the result does not prove that a schema was used.
    """
    data = record.key if part == "key" else record.value
    return None if data is None else _parse_id(_last_header(record.headers, part) or data)


def subject_of(topic: str, part: Part) -> str:
    """Return the schema registry subject name that serializers use by default."""
    return f"{topic}-{part}"


def _last_header(headers: Iterable[tuple[str, bytes | None]], part: str) -> bytes | None:
    found = None
    for name, content in headers:
        if content and name == HEADER_NAMES[part]:
            found = content
    return found


def _parse_id(data: bytes) -> SchemaId | None:
    if len(data) >= _ID_END and data[0] == 0:
        return int.from_bytes(data[1:_ID_END]) or None
    return UUID(bytes=data[1:_GUID_END]) if len(data) >= _GUID_END and data[0] == 1 else None
