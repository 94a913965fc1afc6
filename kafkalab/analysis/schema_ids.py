"""Reads the schema id that a Schema Registry serializer has put in a record."""

from __future__ import annotations

from typing import Final, Literal
from uuid import UUID

from kafkalab.engine.record.batch import Record

Part = Literal["key", "value"]
SchemaId = int | UUID

PARTS: Final[tuple[Part, ...]] = ("key", "value")
_HEADERS: Final = {part: f"__{part}_schema_id" for part in PARTS}
_ID_END: Final = 5
_GUID_END: Final = 17


def schema_id_in(record: Record, part: Part) -> SchemaId | None:
    """Return the schema id or GUID for a key or value. The record headers are checked first, followed by the leading bytes of the data.

    Other binary data can start with the same bytes, so the result does not prove that a schema was used.
    """
    data = record.key if part == "key" else record.value
    if data is None:
        return None
    for name, content in record.headers:
        if name == _HEADERS[part] and content:
            data = content
    if len(data) >= _ID_END and data[0] == 0:
        return int.from_bytes(data[1:_ID_END]) or None
    return UUID(bytes=data[1:_GUID_END]) if len(data) >= _GUID_END and data[0] == 1 else None


def subject_of(topic: str, part: Part) -> str:
    """Return the schema registry subject name that serializers use by default."""
    return f"{topic}-{part}"
