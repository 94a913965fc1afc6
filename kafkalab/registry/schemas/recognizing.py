"""Tells a schema's language from its text."""

import json
from typing import Final

from kafkalab.records.formats.schema import without_comments
from kafkalab.registry.schemas import SchemaType

_JSON_KEYWORDS: Final = ("$schema", "$ref", "properties", "oneOf", "anyOf", "allOf")
_JSON_TYPES: Final = ("object", "integer", "number")


def schema_type_of(text: str) -> SchemaType:
    """JSON that is valid in both languages, such as ``{"type": "string"}``, counts as Avro, which is the registry's default."""
    text = without_comments(text).lstrip("\ufeff \t\r\n")
    if text and not text.startswith(("{", "[", '"')):
        return SchemaType.PROTOBUF
    try:
        root = json.loads(text)
    except ValueError, RecursionError:
        return SchemaType.AVRO
    is_json_schema = isinstance(root, dict) and (root.get("type") in _JSON_TYPES or any(name in root for name in _JSON_KEYWORDS))
    return SchemaType.JSON if is_json_schema else SchemaType.AVRO
