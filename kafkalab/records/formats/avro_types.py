"""Avro data as JSON that can be edited and written back to the same bytes.

fastavro reads and writes the bytes. It does not report which branch of a union it read, and cannot hold every timestamp,
so it is given an equivalent schema: without logical types, and with each branch of a union wrapped in a record of one
field, which adds no byte.
"""

from __future__ import annotations

import struct
from itertools import count
from typing import Any, Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats import avro_logical
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.schema import brief, json_text

_ZEROS: Final = {"null": None, "boolean": False, "int": 0, "long": 0, "float": 0.0, "double": 0.0, "string": "", "bytes": b""}
_INTEGER_LIMITS: Final = {"int": 2**31, "long": 2**63}


class AvroType:
    name: str
    """Names the branch of a union, as in Avro's JSON encoding."""
    is_empty = False
    """Whether a datum takes no byte."""

    def shown(self, datum: Any) -> Any:
        """JSON data for what fastavro has read."""
        raise NotImplementedError

    def taken(self, data: Any, path: str) -> Any:
        """What fastavro writes for JSON data; ``path`` names the place in a :class:`FormatError`."""
        raise NotImplementedError

    def default(self, data: Any, path: str) -> Any:
        """Like :meth:`taken`, for the default of a field."""
        return self.taken(data, path)

    def example(self, within: tuple[AvroType, ...]) -> Any:
        raise NotImplementedError

    def _mismatch(self, data: Any, path: str, expected: str = "") -> FormatError:
        message = translatable("{field} must be {expected}, not {found}.")
        return FormatError(message.format(field=path, expected=brief(expected or self.name), found=brief(json_text(data), 40)))


class _Simple(AvroType):
    """A primitive, an enum or a fixed."""

    def __init__(self, schema: dict[str, Any]) -> None:
        self._schema = schema
        self._type: str = schema["type"]
        self._logical = avro_logical.logical_type(schema)
        self.name = self._type if self._type in _ZEROS else schema["name"]
        self.is_empty = self._type == "null" or schema.get("size") == 0

    def shown(self, datum: Any) -> Any:
        if self._logical:
            return avro_logical.to_text(self._schema, datum)
        if self._type == "float":
            # The shortest digits that give the same four bytes: 0.1, not 0.10000000149.
            short = float(f"{datum:.7g}")
            return short if struct.pack(">f", short) == struct.pack(">f", datum) else datum
        return datum.decode("latin-1") if type(datum) is bytes else datum

    def taken(self, data: Any, path: str) -> Any:
        try:
            if self._logical == "decimal" or (self._logical and isinstance(data, str)):
                return avro_logical.from_text(self._schema, str(data))
            return self._stored(data)
        except (ValueError, ArithmeticError):
            raise self._mismatch(data, path, self._expected()) from None

    def default(self, data: Any, path: str) -> Any:
        # A schema spells the default of a decimal as bytes.
        return data.encode("latin-1") if self._logical == "decimal" and isinstance(data, str) else self.taken(data, path)

    def example(self, within: tuple[AvroType, ...]) -> Any:
        if self._type == "enum":
            return next(iter(self._schema["symbols"]), "")
        return self.shown(bytes(self._schema["size"]) if self._type == "fixed" else _ZEROS[self._type])

    def _stored(self, data: Any) -> Any:
        match self._type:
            case "int" | "long" if type(data) is int and -_INTEGER_LIMITS[self._type] <= data < _INTEGER_LIMITS[self._type]:
                return data
            case "float" | "double" if type(data) in (int, float) or data in ("NaN", "Infinity", "-Infinity"):
                struct.pack(">f" if self._type == "float" else ">d", float(data))
                return float(data)
            case "bytes" | "fixed" if isinstance(data, str) and len(data) == self._schema.get("size", len(data)):
                return data.encode("latin-1")
            case "enum" if data in self._schema["symbols"]:
                return data
            case "null" | "boolean" | "string" if type(data) is type(_ZEROS[self._type]):
                return data
        raise ValueError(data)

    def _expected(self) -> str:
        if self._logical == "decimal":
            return f"decimal({self._schema.get('precision')}, {self._schema.get('scale', 0)})"
        if self._logical:
            return f"{self._logical} ({self.example(())})"
        return f"fixed({self._schema['size']})" if self._type == "fixed" else " | ".join(self._schema.get("symbols", ()))


class _Array(AvroType):
    name = "array"

    def __init__(self, items: AvroType) -> None:
        self._items = items

    def shown(self, datum: Any) -> Any:
        return [self._items.shown(item) for item in datum]

    def taken(self, data: Any, path: str) -> Any:
        if not isinstance(data, list):
            raise self._mismatch(data, path)
        return [self._items.taken(item, f"{path}[{index}]") for index, item in enumerate(data)]

    def example(self, within: tuple[AvroType, ...]) -> Any:
        return [] if self._items in within else [self._items.example(within)]


class _Map(AvroType):
    name = "map"

    def __init__(self, values: AvroType) -> None:
        self._values = values

    def shown(self, datum: Any) -> Any:
        return {key: self._values.shown(value) for key, value in datum.items()}

    def taken(self, data: Any, path: str) -> Any:
        if not isinstance(data, dict):
            raise self._mismatch(data, path)
        return {key: self._values.taken(value, f"{path}.{key}") for key, value in data.items()}

    def example(self, within: tuple[AvroType, ...]) -> Any:
        return {}


class _Record(AvroType):
    def __init__(self, schema: dict[str, Any]) -> None:
        self.name = schema["name"]
        self.fields: dict[str, AvroType] = {}
        self._defaults = {field["name"]: field["default"] for field in schema["fields"] if "default" in field}

    def shown(self, datum: Any) -> Any:
        return {name: field.shown(datum[name]) for name, field in self.fields.items()}

    def taken(self, data: Any, path: str) -> Any:
        if not isinstance(data, dict):
            raise self._mismatch(data, path)
        if unknown := [name for name in data if name not in self.fields]:
            message = translatable("The schema has no field {field}. It has: {names}")
            raise FormatError(message.format(field=brief(f"{path}.{unknown[0]}"), names=brief(", ".join(self.fields))))
        datum = {}
        for name, field in self.fields.items():
            if name in data:
                datum[name] = field.taken(data[name], f"{path}.{name}")
            elif name in self._defaults:
                datum[name] = field.default(self._defaults[name], f"{path}.{name}")
            else:
                raise FormatError(translatable("{field} is missing, and has no default.").format(field=f"{path}.{name}"))
        return datum

    def example(self, within: tuple[AvroType, ...]) -> Any:
        return None if self in within else {name: field.example((*within, self)) for name, field in self.fields.items()}


class _Union(AvroType):
    """An optional value is shown bare, a choice among several types as ``{"type": value}``. Both forms are accepted."""

    def __init__(self, branches: dict[str, AvroType]) -> None:
        self._branches = branches
        """By the name of the wrapping record, which is the name of its field too."""
        self._is_choice = sum(branch.name != "null" for branch in branches.values()) > 1
        self.name = " | ".join(branch.name for branch in branches.values())

    def shown(self, datum: Any) -> Any:
        ((wrapper, inner),) = datum.items()
        branch = self._branches[wrapper]
        return {branch.name: branch.shown(inner)} if self._is_choice and inner is not None else branch.shown(inner)

    def taken(self, data: Any, path: str) -> Any:
        bare = [(wrapper, data) for wrapper, branch in self._branches.items() if (branch.name == "null") == (data is None)]
        tag = list(data) if isinstance(data, dict) else None
        tagged = [(wrapper, data[branch.name]) for wrapper, branch in self._branches.items() if tag == [branch.name]]
        attempts = (tagged or bare) if self._is_choice else bare + tagged
        for wrapper, inner in attempts:
            try:
                return wrapper, {wrapper: self._branches[wrapper].taken(inner, path)}
            except FormatError:
                if len(attempts) == 1:
                    raise
        raise self._mismatch(data, path)

    def default(self, data: Any, path: str) -> Any:
        wrapper, first = next(iter(self._branches.items()))
        try:
            return wrapper, {wrapper: first.default(data, path)}
        except FormatError:
            return self.taken(data, path)

    def example(self, within: tuple[AvroType, ...]) -> Any:
        usable = (branch for branch in self._branches.values() if branch.name != "null" and branch not in within)
        return next((branch.example(within) for branch in usable), None)


class TypeBuilder:
    """Builds the type of a parsed schema, and the equivalent schema for fastavro."""

    def __init__(self, named_schemas: dict[str, Any]) -> None:
        self._named_schemas = named_schemas
        self._built: dict[str, tuple[AvroType, str]] = {}
        self._unfinished: set[str] = set()
        self._aliases = (f"t{number}" for number in count())
        self.is_recursive = False

    def build(self, schema: Any) -> tuple[AvroType, Any]:
        if isinstance(schema, list):
            return self._union(schema)
        if isinstance(schema, str):
            if schema in self._built:
                self.is_recursive |= schema in self._unfinished
                return self._built[schema]
            schema = {"type": schema} if schema in _ZEROS else self._named_schemas[schema]
        match schema["type"]:
            case "record" | "error":
                return self._record(schema)
            case "array":
                items, equivalent = self.build(schema["items"])
                if items.is_empty:
                    # Ten bytes could then stand for more items than fit in memory.
                    raise FormatError(translatable("Arrays whose items take no bytes are not supported."))
                return _Array(items), {"type": "array", "items": equivalent}
            case "map":
                values, equivalent = self.build(schema["values"])
                return _Map(values), {"type": "map", "values": equivalent}
            case "enum" | "fixed":
                simple, alias = self._built[schema["name"]] = _Simple(schema), next(self._aliases)
                return simple, {"name": alias} | {key: schema[key] for key in ("type", "symbols", "size") if key in schema}
        return _Simple(schema), schema["type"]

    def _record(self, schema: dict[str, Any]) -> tuple[AvroType, Any]:
        record, alias = _Record(schema), next(self._aliases)
        self._built[record.name] = record, alias
        self._unfinished.add(record.name)
        fields = []
        for field in schema["fields"]:
            record.fields[field["name"]], equivalent = self.build(field["type"])
            fields.append({"name": field["name"], "type": equivalent})
        self._unfinished.discard(record.name)
        record.is_empty = all(field.is_empty for field in record.fields.values())
        return record, {"type": "record", "name": alias, "fields": fields}

    def _union(self, schemas: list[Any]) -> tuple[AvroType, Any]:
        branches, wrappers = {}, []
        for schema in schemas:
            alias = next(self._aliases)
            branches[alias], equivalent = self.build(schema)
            wrappers.append({"type": "record", "name": alias, "fields": [{"name": alias, "type": equivalent}]})
        return _Union(branches), wrappers
