"""The checks that ``validateNewSchemas`` adds for Avro: names are ASCII identifiers, and each default has its field's type.

As in Avro's Java library, the default of a union can match any branch, and any string is a valid default for an enum or a fixed type.
"""

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.records.formats.schema import brief, brief_json

_INTEGER_LIMITS: Final = {"int": 2**31, "long": 2**63}
_FLOATING: Final = ("float", "double")
_VALUE_TYPES: Final[dict[str, tuple[type, ...]]] = {
    "null": (type(None),),
    "boolean": (bool,),
    "string": (str,),
    "bytes": (str,),
    **dict.fromkeys(_FLOATING, (int, float, Decimal)),
}


def invalid_names(definitions: Mapping[str, dict[str, Any]]) -> Iterator[str]:
    """Describe each invalid name in the named types."""
    for full_name, definition in definitions.items():
        symbols = definition["symbols"] if definition["type"] == "enum" else ()
        for name in (*full_name.split("."), *symbols, *(field["name"] for field in _fields_of(definition))):
            if not (name.isascii() and name.isidentifier()):
                text = translatable("{name} in {type} is not a valid Avro name. Use only ASCII letters, digits and underscores.")
                yield text.format(name=brief_json(name, 100), type=brief(full_name))


def invalid_defaults(definitions: Mapping[str, dict[str, Any]]) -> Iterator[str]:
    """Describe each invalid default in the named types, which must refer to each other by full name."""
    defaults = _Defaults(definitions)
    for full_name, definition in definitions.items():
        for field in _fields_of(definition):
            if "default" in field and not defaults.is_valid(field):
                yield translatable("The default {default} of the field {field} does not match its type {type}.").format(
                    default=brief_json(field["default"]), field=brief(f"{full_name}.{field['name']}"), type=brief_json(field["type"], 100)
                )


class _Defaults:
    """Checks default values against the types of one schema."""

    def __init__(self, definitions: Mapping[str, dict[str, Any]]) -> None:
        self._definitions = definitions
        self._verdicts: dict[tuple[str, int], bool] = {}
        """The results for records, by type name and ``id()`` of the value. Without them, nested unions would take exponential time."""

    def is_valid(self, field: dict[str, Any]) -> bool:
        default, schema = field["default"], field["type"]
        # JSON has no NaN or Infinity, so the default of a floating-point field can be a string.
        if isinstance(default, str) and _kind_of(schema) in _FLOATING:
            return _is_number(default)
        return self._fits(default, schema)

    def _fits(self, value: Any, schema: Any) -> bool:
        if isinstance(schema, list):
            return any(self._fits(value, branch) for branch in schema)
        kind = _kind_of(schema)
        if kind in _VALUE_TYPES:
            return isinstance(value, _VALUE_TYPES[kind]) and isinstance(value, bool) == (kind == "boolean")
        if limit := _INTEGER_LIMITS.get(kind):
            return type(value) is int and -limit <= value < limit
        if kind == "array":
            return isinstance(value, list) and all(self._fits(item, schema["items"]) for item in value)
        if kind == "map":
            return isinstance(value, dict) and all(self._fits(item, schema["values"]) for item in value.values())
        if self._definitions[kind]["type"] in ("enum", "fixed"):
            return isinstance(value, str)
        return isinstance(value, dict) and self._fits_record(value, kind)

    def _fits_record(self, value: dict[str, Any], name: str) -> bool:
        key = name, id(value)
        if key not in self._verdicts:
            self._verdicts[key] = all(
                self._fits(value[field["name"]], field["type"]) if field["name"] in value else "default" in field
                for field in _fields_of(self._definitions[name])
            )
        return self._verdicts[key]


def _fields_of(definition: dict[str, Any]) -> list[dict[str, Any]]:
    return [] if definition["type"] in ("enum", "fixed") else list(definition["fields"])


def _kind_of(schema: Any) -> Any:
    return schema["type"] if isinstance(schema, dict) else schema


def _is_number(text: str) -> bool:
    try:
        float(text)
    except ValueError:
        return False
    return True
