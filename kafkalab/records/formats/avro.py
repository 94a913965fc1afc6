"""Avro's binary encoding of single records."""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterable, Mapping
from io import BytesIO
from pathlib import Path
from typing import Any

import fastavro
from fastavro import _read_py
from fastavro.schema import SchemaParseException, UnknownType

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.avro_types import TypeBuilder
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.plain import parse_json
from kafkalab.records.formats.schema import Reading, Schema, brief, file_text, invalid_schema, json_text


class AvroSchema(Schema):
    title = "Avro"

    def __init__(self, text: str, others: Callable[[], Iterable[str]]) -> None:
        """``others`` gives the schemas that may define further types."""
        named: dict[str, Any] = {}
        try:
            parsed = _parse(text, others, named, {text})
            builder = TypeBuilder(named)
            self._type, equivalent = builder.build(parsed)
            self._parsed = fastavro.parse_schema(equivalent)
        except KeyError as error:
            raise invalid_schema(self.title, translatable("The attribute {name} is missing.").format(name=error)) from None
        except (SchemaParseException, ValueError, TypeError, AttributeError, RecursionError) as error:
            raise invalid_schema(self.title, error) from None
        # The compiled reader does not limit its depth: deeply nested data would overflow the stack and end the process.
        self._read = _read_py.schemaless_reader if builder.is_recursive else fastavro.schemaless_reader

    def read(self, payload: bytes, message: str, *, is_framed: bool) -> Reading:
        stream = BytesIO(payload)
        try:
            data = self._type.shown(self._read(stream, self._parsed, None))
            if stream.tell() == len(payload):
                return Reading(data, json_text(data))
        except (EOFError, ValueError, LookupError, TypeError, OverflowError, RecursionError, struct.error):
            pass  # The library's reasons, such as an index out of range, would tell the user nothing more.
        raise FormatError(translatable("The bytes do not fit the schema {name}.").format(name=self._type.name))

    def write(self, text: str, message: str, *, is_framed: bool) -> bytes:
        stream = BytesIO()
        try:
            fastavro.schemaless_writer(stream, self._parsed, self._type.taken(parse_json(text), "$"))
        except (UnicodeError, RecursionError) as error:
            raise FormatError(brief(error)) from None
        return stream.getvalue()

    def example(self, message: str) -> Any:
        return self._type.example(())


def from_file(path: Path) -> Schema:
    """A type that the file does not define is looked for in the ``.avsc`` files beside it."""
    return AvroSchema(file_text(path), lambda: (file_text(other, "replace") for other in sorted(path.parent.glob("*.avsc"))))


def from_registry(text: str, references: Mapping[str, str]) -> Schema:
    return AvroSchema(text, references.values)


def _defining(full_name: str, texts: Iterable[str]) -> list[str]:
    def defines(node: Any, namespace: str) -> bool:
        if isinstance(node, dict):
            if node.get("type") in ("record", "enum", "fixed"):
                name = str(node.get("name"))
                name = name if "." in name else f"{node.get('namespace', namespace) or ''}.{name}".lstrip(".")
                if name == full_name:
                    return True
                namespace = name.rpartition(".")[0]
            node = list(node.values())
        return isinstance(node, list) and any(defines(child, namespace) for child in node)

    found = []
    for text in texts:
        try:
            if defines(parse_json(text), ""):
                found.append(text)
        except FormatError:
            continue  # A broken neighbour need not concern this schema.
    return found


def _parse(text: str, others: Callable[[], Iterable[str]], named: dict[str, Any], used: set[str]) -> Any:
    document = parse_json(text)
    while True:
        attempt = dict(named)
        try:
            parsed = fastavro.parse_schema(document, attempt, _ignore_default_error=True)
        except UnknownType as error:
            name = str(error.name.get("type") if isinstance(error.name, dict) else error.name)
            source = next((source for source in _defining(name, others()) if source not in used), None)
            if source is None:
                raise FormatError(translatable("The type {name} is not defined.").format(name=name)) from None
            used.add(source)
            _parse(source, others, named, used)
        else:
            named.update(attempt)
            return parsed
