"""Parses, validates and compares the Avro, Protobuf and JSON schemas that the schema registry stores. Start at parsing.py.

Everything here is thread-safe. Parsing and comparing can take a noticeable time, so do not call them on an event loop.
"""

from kafkalab.registry.schemas.base import SCHEMA_CHARACTERS_MAX, InvalidSchema, ParsedSchema, SchemaType
from kafkalab.registry.schemas.comparison import Direction, Incompatibility
from kafkalab.registry.schemas.levels import CompatibilityLevel, check_compatibility
from kafkalab.registry.schemas.parsing import display_text, parse_schema

__all__ = [
    "SCHEMA_CHARACTERS_MAX",
    "CompatibilityLevel",
    "Direction",
    "Incompatibility",
    "InvalidSchema",
    "ParsedSchema",
    "SchemaType",
    "check_compatibility",
    "display_text",
    "parse_schema",
]
