"""Parses Avro schema JSON into types, accepting everything that Avro's Java parser accepts.

A schema may contain comments, use non-ASCII letters in names, and refer to a type before defining it. Invalid logical types and invalid
defaults are tolerated.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Any, Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.records.formats import avro_types
from kafkalab.records.formats.avro_types import AvroType
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.plain import parse_json
from kafkalab.records.formats.schema import brief, brief_json, without_comments

NAMED_KINDS: Final = ("record", "error", "enum", "fixed")
NAME_CHARACTERS_MAX: Final = 2000
"""The maximum length of a name or namespace. The limit matters because a namespace is repeated in the full name of every type that it
contains.
"""


def parse_schema(text: str, others: Callable[[], Iterable[str]], where_looked: str) -> AvroType:
    """Parse an Avro schema.

    :raises FormatError: if the schema is invalid. The message gives only the reason, without any context.
    """
    try:
        return _Builder(others, where_looked).build(parse_json(without_comments(text)))
    except RecursionError:
        raise FormatError(translatable("it is nested too deeply")) from None


class _Scope(NamedTuple):
    """The context for resolving type names at a given point in a schema document."""

    namespace: str
    definitions: dict[str, dict[str, Any]]
    """All named types in the document, keyed by full name."""


class _Builder:
    def __init__(self, others: Callable[[], Iterable[str]], where_looked: str) -> None:
        self._unread = _scopes_of(others)
        self._where_looked = where_looked
        self._defined_in: dict[str, _Scope] = {}
        self._built: dict[int, AvroType] = {}
        """Types already built, keyed by the ``id()`` of their definition."""
        self._unfinished: list[tuple[avro_types.AvroRecord, dict[str, Any], _Scope]] = []

    def build(self, document: Any) -> AvroType:
        scope = _scope_of(document)
        self._defined_in = dict.fromkeys(scope.definitions, scope)
        root = self._type(document, scope)
        # Build record fields iteratively. Hundreds of nested record types would exceed Python's recursion limit.
        while self._unfinished:
            self._add_fields(*self._unfinished.pop())
        return root

    def _type(self, schema: Any, scope: _Scope) -> AvroType:
        if isinstance(schema, list):
            return avro_types.Union([self._type(branch, scope) for branch in schema])
        if isinstance(schema, str):
            schema = {"type": schema}
        if not isinstance(schema, dict):
            raise FormatError(translatable("{found} is not a valid Avro type.").format(found=brief_json(schema)))
        kind = _attribute(schema, "type", object)
        if not isinstance(kind, str):
            return self._type(kind, scope)
        if kind in avro_types.PRIMITIVES:
            return avro_types.PRIMITIVES[kind](kind, schema)
        if kind == "array":
            return avro_types.Array(self._type(_attribute(schema, "items", object), scope))
        if kind == "map":
            return avro_types.Map(self._type(_attribute(schema, "values", object), scope))
        name, scope = (full_name(schema, scope.namespace), scope) if kind in NAMED_KINDS else self._find(kind, scope)
        return self._named(name, scope)

    def _find(self, name: str, scope: _Scope) -> tuple[str, _Scope]:
        """Resolve a type name. An unqualified name is looked up in the enclosing namespace, then in the null namespace."""
        candidates = [name.lstrip(".")] if "." in name else [f"{scope.namespace}.{name}".lstrip("."), name]
        for candidate in candidates:
            if candidate in scope.definitions:
                return candidate, scope
        for candidate in candidates:
            while candidate not in self._defined_in and (other := next(self._unread, None)):
                for defined in other.definitions:
                    self._defined_in.setdefault(defined, other)
            if candidate in self._defined_in:
                return candidate, self._defined_in[candidate]
        message = translatable("The type {name} is not defined.")
        if self._where_looked:
            message = translatable("The type {name} is not defined. {reason}")
        raise FormatError(message.format(name=brief(candidates[0], 100), reason=self._where_looked))

    def _named(self, name: str, scope: _Scope) -> AvroType:
        schema = scope.definitions[name]
        if id(schema) not in self._built:
            built: AvroType
            if schema["type"] == "enum":
                built = avro_types.Enum(
                    name, _attribute(schema, "symbols", list, lambda symbols: all(type(symbol) is str for symbol in symbols))
                )
            elif schema["type"] == "fixed":
                _attribute(schema, "size", int, lambda size: 0 <= size < 2**31)
                built = avro_types.Fixed(name, schema)
            else:
                built = avro_types.AvroRecord(name)
                self._unfinished.append((built, schema, scope._replace(namespace=name.rpartition(".")[0])))
            self._built[id(schema)] = built
        return self._built[id(schema)]

    def _add_fields(self, record: avro_types.AvroRecord, schema: dict[str, Any], scope: _Scope) -> None:
        for field in _attribute(schema, "fields", list, lambda fields: all(isinstance(field, dict) for field in fields)):
            name = _attribute(field, "name", str)
            if name in record.fields:
                raise FormatError(translatable("{name} is defined twice.").format(name=brief(f"{record.name}.{name}", 100)))
            record.add_field(name, self._type(_attribute(field, "type", object), scope))
            if "default" in field:
                record.defaults[name] = field["default"]


def _attribute(schema: dict[str, Any], name: str, kind: type, is_valid: Callable[[Any], bool] = lambda value: True) -> Any:
    if name not in schema:
        raise FormatError(translatable("The attribute '{name}' is missing from {found}").format(name=name, found=brief_json(schema, 80)))
    if not isinstance(schema[name], kind) or not is_valid(schema[name]):
        raise FormatError(translatable("The attribute '{name}' cannot be {found}.").format(name=name, found=brief_json(schema[name], 80)))
    return schema[name]


def _is_short(name: str) -> bool:
    return len(name) <= NAME_CHARACTERS_MAX


def full_name(schema: dict[str, Any], enclosing: str) -> str:
    name: str = _attribute(schema, "name", str, _is_short)
    namespace = _attribute(schema, "namespace", str, _is_short) if isinstance(schema.get("namespace"), str) else enclosing
    return (name if "." in name else f"{namespace}.{name}").lstrip(".")


def _scope_of(document: Any) -> _Scope:
    return _Scope("", definitions_in(document))


def definitions_in(document: Any) -> dict[str, dict[str, Any]]:
    """Return the named types that a schema document defines, keyed by full name."""
    definitions: dict[str, dict[str, Any]] = {}
    places = [(document, "")]
    for schema, namespace in places:
        if isinstance(schema, list):
            places += [(branch, namespace) for branch in schema]
        elif isinstance(schema, dict) and schema.get("type") in NAMED_KINDS:
            name = full_name(schema, namespace)
            if definitions.setdefault(name, schema) != schema:
                raise FormatError(translatable("{name} is defined twice.").format(name=brief(name, 100)))
            if isinstance(fields := schema.get("fields"), list):
                places += [(field.get("type"), name.rpartition(".")[0]) for field in fields if isinstance(field, dict)]
        elif isinstance(schema, dict):
            kind = schema.get("type")
            places.append((schema.get("items" if kind == "array" else "values" if kind == "map" else "type"), namespace))
    return definitions


def _scopes_of(others: Callable[[], Iterable[str]]) -> Iterator[_Scope]:
    for text in others():
        with suppress(FormatError):  # Skip invalid schemas, which may be unrelated to the schema being parsed.
            yield _scope_of(parse_json(without_comments(text)))
