"""Selects the parser for a schema. The libraries for each schema language are imported on first use."""

import importlib
from collections.abc import Mapping
from typing import Final

from kafkalab.common.missing_parts import explain_missing
from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.base import FormatError
from kafkalab.registry.schemas.base import SCHEMA_CHARACTERS_MAX, InvalidSchema, ParsedSchema, SchemaType, nested_too_deeply
from kafkalab.registry.schemas.json_text import read_document

REFERENCES_CHARACTERS_MAX: Final = 3_000_000
_MODULES: Final = {SchemaType.AVRO: "avro_schema", SchemaType.JSON: "json_schema", SchemaType.PROTOBUF: "proto_schema"}


def parse_schema(schema_type: str, text: str, references: Mapping[str, str] | None = None) -> ParsedSchema:
    """Parse and validate a schema. References in the schema never cause network or file access.

    :param text: the schema. A Protobuf schema is either ``.proto`` source or a base64-encoded ``FileDescriptorProto``.
    :param references: the text of every directly or indirectly referenced schema, keyed by the name of the reference.
    :raises InvalidSchema: if the schema is invalid or too large, or if the packages for its language are not installed.
    """
    references = references or {}
    if schema_type not in _MODULES:
        raise InvalidSchema(translatable("The schema type must be AVRO, JSON or PROTOBUF."))
    if not text.strip():
        raise InvalidSchema(translatable("The schema is empty."))
    _check_text(text)
    if sum(map(len, references.values())) > REFERENCES_CHARACTERS_MAX:
        raise InvalidSchema(translatable("The referenced schemas exceed {limit:,} characters.").format(limit=REFERENCES_CHARACTERS_MAX))
    try:
        language = importlib.import_module(f"{__package__}.{_MODULES[SchemaType(schema_type)]}")
        schema: ParsedSchema = language.parse(text.removeprefix("\ufeff"), references)
    except ModuleNotFoundError as error:
        raise InvalidSchema(explain_missing(error)) from None
    except FormatError as error:
        raise InvalidSchema(str(error)) from None
    except RecursionError:
        raise nested_too_deeply() from None
    # Apply the same checks to the canonical form of the schema, because that form is stored and later parsed again.
    _check_text(schema.canonical)
    return schema


def _check_text(text: str) -> None:
    if len(text) > SCHEMA_CHARACTERS_MAX:
        raise InvalidSchema(translatable("The schema exceeds {limit:,} characters.").format(limit=SCHEMA_CHARACTERS_MAX))
    try:
        text.encode()
    except UnicodeEncodeError:
        raise InvalidSchema(translatable("The schema is not valid Unicode text.")) from None


def display_text(schema_type: str, text: str) -> str:
    """Pretty-print a stored schema for display and for diffs. Text that cannot be parsed is returned unchanged."""
    if schema_type == SchemaType.PROTOBUF:
        return text
    try:
        return write_json(read_document(text), indent=2)
    except InvalidSchema:
        return text
