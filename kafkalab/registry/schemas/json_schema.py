"""Validates JSON schemas and writes their canonical and normalized forms."""

from collections.abc import Mapping
from typing import Any, Final, Self

from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.json_schema import from_registry
from kafkalab.registry.schemas.base import ParsedSchema, SchemaType, name_too_long
from kafkalab.registry.schemas.comparison import Comparison
from kafkalab.registry.schemas.json_compatibility import compare
from kafkalab.registry.schemas.json_graph import build_graph
from kafkalab.registry.schemas.json_text import read_document, with_sorted_keys

ID_CHARACTERS_MAX: Final = 4000
"""The limit for the combined length of nested ``$id`` values."""


class JsonSchema(ParsedSchema):
    schema_type = SchemaType.JSON

    def __init__(self, text: str, references: Mapping[str, str]) -> None:
        document = read_document(text, allow_nan=False)
        _check_ids(document)
        self._root = build_graph(from_registry(text, references).documents)
        self.canonical = write_json(document, compact=True)
        self.normalized = write_json(with_sorted_keys(document), compact=True)

    def check_reads(self, writer: Self, comparison: Comparison) -> None:
        compare(self._root, writer._root, comparison)


def _check_ids(document: Any) -> None:
    places = [(document, 0)]
    for value, length in places:
        if isinstance(value, list):
            places += [(item, length) for item in value]
        elif isinstance(value, dict):
            length += sum(len(value[key]) for key in ("$id", "id") if isinstance(value.get(key), str))
            if length > ID_CHARACTERS_MAX:
                raise name_too_long(ID_CHARACTERS_MAX)
            places += [(item, length) for item in value.values()]


def parse(text: str, references: Mapping[str, str]) -> JsonSchema:
    return JsonSchema(text, references)
