"""Checks Avro compatibility with Apache Avro's library, and locates the fields that cause a failure.

The library decides whether two types are compatible. However, its errors give positions instead of field names, and do not look inside
unions. This module therefore descends into each pair of incompatible types to find the field that causes the failure.
"""

from functools import cached_property
from typing import Any, Final

from avro.compatibility import (
    ReaderWriterCompatibilityChecker,
    SchemaCompatibilityResult,
    SchemaCompatibilityType,
    lookup_writer_field,
    schema_name_equals,
)
from avro.name import Names
from avro.schema import ArraySchema, EnumSchema, Field, FixedSchema, MapSchema, NamedSchema, RecordSchema, Schema, UnionSchema

from kafkalab.common.texts import translatable
from kafkalab.registry.schemas.comparison import TYPE_MISMATCH, Comparison

_RESULTS: Final = {
    True: SchemaCompatibilityResult(SchemaCompatibilityType.compatible),
    False: SchemaCompatibilityResult(SchemaCompatibilityType.incompatible),
}


class _Record(RecordSchema):
    """An Avro record schema that caches its index of fields by name. The base class rebuilds the index for every lookup."""

    @cached_property
    def fields_dict(self) -> dict[str, Field]:
        return {field.name: field for field in self.fields}


def build_schema(root: Any, definitions: list[dict[str, Any]]) -> Schema:
    """Convert a valid schema to the Avro library's schema object. ``root`` and ``definitions`` must refer to named types by full name."""
    names = Names(validate_names=False)
    records = []
    for definition in definitions:
        name, namespace = definition["name"], definition.get("namespace", "")
        # Expand each alias to a full name. An alias may be relative to the type's namespace, but the Avro library compares only full names.
        aliases = [(alias if "." in alias else f"{namespace}.{alias}").lstrip(".") for alias in definition.get("aliases", ())]
        properties = {"aliases": aliases, "default": definition.get("default")}
        if definition["type"] == "enum":
            EnumSchema(name, namespace, definition["symbols"], names, other_props=properties, validate_enum_symbols=False)
        elif definition["type"] == "fixed":
            FixedSchema(name, namespace, definition["size"], names, properties)
        else:
            records.append((_Record(name, namespace, [], names, other_props=properties, validate_names=False), definition["fields"]))
    for record, fields in records:
        record.set_prop("fields", [_field(field, names) for field in fields])
    schema: Schema = _field({"name": "root", "type": root}, names).type
    return schema


def _field(field: dict[str, Any], names: Names) -> Field:
    return Field(
        _strip_attributes(field["type"]), field["name"], "default" in field, names=names, other_props={"aliases": field.get("aliases")}
    )


def _strip_attributes(schema: Any) -> Any:
    """Remove logical types and custom attributes, which do not affect compatibility."""
    if isinstance(schema, list):
        return [_strip_attributes(branch) for branch in schema]
    if isinstance(schema, str):
        return schema
    element = {"array": "items", "map": "values"}.get(schema["type"])
    return {"type": schema["type"], element: _strip_attributes(schema[element])} if element else schema["type"]


def compare(reader: Schema, writer: Schema, comparison: Comparison) -> None:
    checker = _Checker(comparison)
    checker.explain(reader, writer, reader.name if isinstance(reader, NamedSchema) else "")
    if not checker.reads(reader, writer) and not comparison.incompatibilities:
        comparison.report("", "TYPE_MISMATCH", TYPE_MISMATCH, read=_label(reader), written=_label(writer))


class _Checker(ReaderWriterCompatibilityChecker):
    def __init__(self, comparison: Comparison) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._comparison = comparison
        self._explained: set[tuple[int, int]] = set()
        self._verdicts: dict[tuple[int, int], bool] = {}

    def get_compatibility(
        self, reader: Schema, writer: Schema, reference_token: str = "/", location: list[str] | None = None
    ) -> SchemaCompatibilityResult:
        """Return whether the types are compatible, without listing the reasons. The Avro library's list of reasons can grow exponentially
        when types are reused.
        """
        return _RESULTS[self.reads(reader, writer)]

    def reads(self, reader: Schema, writer: Schema) -> bool:
        self._comparison.step()
        if _names_differ(reader, writer):
            # Return early if the names differ. Otherwise, for two unions, the library would compare the fields of every possible pair of
            # record types.
            return False
        pair = id(reader), id(writer)
        if pair not in self._verdicts:
            # Check for missing fields here, because the library takes quadratic time to list them.
            is_incomplete = isinstance(reader, RecordSchema) and isinstance(writer, RecordSchema) and bool(_missing_fields(reader, writer))
            # Store a provisional result, in case a recursive schema causes the same two types to be compared again.
            self._verdicts[pair] = not is_incomplete
            if not is_incomplete:
                self._verdicts[pair] = self.calculate_compatibility(reader, writer, []).compatibility is SchemaCompatibilityType.compatible
        return self._verdicts[pair]

    def explain(self, reader: Schema, writer: Schema, path: str) -> None:
        """Report why the reader's schema cannot read data written with the writer's schema. A type that is used in several places is
        reported only once.
        """
        if self.reads(reader, writer) or (id(reader), id(writer)) in self._explained:
            return
        self._explained.add((id(reader), id(writer)))
        report = self._comparison.report
        if isinstance(writer, UnionSchema):
            for branch in writer.schemas:
                self.explain(reader, branch, path)
        elif isinstance(reader, UnionSchema):
            if similar := [branch for branch in reader.schemas if branch.type == writer.type and not _names_differ(branch, writer)]:
                self.explain(similar[0], writer, path)
            else:
                text = translatable("The union in {reader} does not include the type {written}, which is used in {writer}.")
                report(path, "MISSING_UNION_BRANCH", text, written=_label(writer))
        elif reader.type != writer.type:
            report(path, "TYPE_MISMATCH", TYPE_MISMATCH, read=_label(reader), written=_label(writer))
        elif _names_differ(reader, writer):
            text = translatable("The type is named {read} in {reader} and {written} in {writer}, and no alias matches.")
            report(path, "NAME_MISMATCH", text, read=_label(reader), written=_label(writer))
        elif isinstance(reader, ArraySchema) and isinstance(writer, ArraySchema):
            self.explain(reader.items, writer.items, path + "[]")
        elif isinstance(reader, MapSchema) and isinstance(writer, MapSchema):
            self.explain(reader.values, writer.values, path + ".*")
        elif isinstance(reader, FixedSchema) and isinstance(writer, FixedSchema):
            text = translatable("The size is {read} in {reader} and {written} in {writer}.")
            report(path, "FIXED_SIZE_MISMATCH", text, read=reader.size, written=writer.size)
        elif isinstance(reader, EnumSchema) and isinstance(writer, EnumSchema):
            text = translatable("The enum in {reader} has no default and is missing these symbols: {symbols}.")
            report(path, "MISSING_ENUM_SYMBOLS", text, symbols=", ".join(sorted(set(writer.symbols) - set(reader.symbols))))
        elif isinstance(reader, RecordSchema) and isinstance(writer, RecordSchema):
            self._explain_fields(reader, writer, path or reader.name)

    def _explain_fields(self, reader: RecordSchema, writer: RecordSchema, path: str) -> None:
        for field in _missing_fields(reader, writer):
            text = translatable("The field has no default in {reader} and is missing from {writer}.")
            self._comparison.report(f"{path}.{field.name}", "READER_FIELD_MISSING_DEFAULT_VALUE", text)
        for field in reader.fields:
            if (written := lookup_writer_field(writer, field)) is not None:
                self.explain(field.type, written.type, f"{path}.{field.name}")


def _missing_fields(reader: RecordSchema, writer: RecordSchema) -> list[Field]:
    return [field for field in reader.fields if not field.has_default and lookup_writer_field(writer, field) is None]


def _names_differ(reader: Schema, writer: Schema) -> bool:
    return isinstance(reader, NamedSchema) and isinstance(writer, NamedSchema) and not schema_name_equals(reader, writer)


def _label(schema: Schema) -> str:
    return str(schema.fullname if isinstance(schema, NamedSchema) else schema.type)
