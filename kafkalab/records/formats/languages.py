"""Selects the Avro, Protobuf or JSON Schema implementation for a schema. Each implementation's libraries are imported on first use."""

import importlib
from collections.abc import Mapping
from pathlib import Path
from typing import Final, Protocol, cast

from kafkalab.analysis.schema_ids import SchemaSource
from kafkalab.common.texts import translatable
from kafkalab.records.formats.base import FormatError, FormatKind
from kafkalab.records.formats.plain import parse_json
from kafkalab.records.formats.schema import Schema, brief, file_text, without_comments

_AVRO_TYPES: Final = ("record", "enum", "fixed", "map", "int", "long", "float", "double", "bytes")
_KINDS: Final = {"AVRO": FormatKind.AVRO, "PROTOBUF": FormatKind.PROTOBUF, "JSON": FormatKind.JSON_SCHEMA}
_JSON_SCHEMA_KEYWORDS: Final = {"$schema", "$ref", "type", "properties", "required", "enum", "oneOf", "anyOf", "allOf"}


class SchemaLanguage(Protocol):
    def from_file(self, path: Path) -> Schema: ...

    def from_registry(self, text: str, references: Mapping[str, str]) -> Schema: ...


def language_of(kind: FormatKind) -> SchemaLanguage:
    module = {FormatKind.AVRO: "avro", FormatKind.PROTOBUF: "protobuf", FormatKind.JSON_SCHEMA: "json_schema"}[kind]
    return cast(SchemaLanguage, importlib.import_module(f"{__package__}.{module}"))


def parse_source(source: SchemaSource) -> Schema:
    """Parse a registered schema. Its references are never read from files or the network."""
    if source.schema_type not in _KINDS:
        text = translatable("The schema with id {id} has the unsupported type {type}.")
        raise FormatError(text.format(id=source.schema_id, type=brief(source.schema_type, 40)))
    return language_of(_KINDS[source.schema_type]).from_registry(source.text, source.references)


def kind_of_file(path: Path) -> FormatKind:
    """Detect a schema file's language from its name, falling back to its content."""
    suffix = path.suffix.lower()
    if suffix == ".avsc":
        return FormatKind.AVRO
    if suffix == ".proto":
        return FormatKind.PROTOBUF
    text = file_text(path, "replace")
    is_binary, text = "\x12" in text, without_comments(text)
    # A binary Protobuf descriptor set can look like JSON. It starts with a newline byte and a length byte, and the length byte may happen
    # to be a brace.
    is_json = text.lstrip().startswith(("{", "[", '"')) and not is_binary
    if suffix != ".json" and not is_json:
        return FormatKind.PROTOBUF
    document = parse_json(text)
    if not isinstance(document, dict) or document.get("type") in _AVRO_TYPES:
        return FormatKind.AVRO
    if _JSON_SCHEMA_KEYWORDS.isdisjoint(document):
        raise FormatError(translatable("{name} is JSON, but neither an Avro schema nor a JSON Schema.").format(name=path.name))
    return FormatKind.JSON_SCHEMA
