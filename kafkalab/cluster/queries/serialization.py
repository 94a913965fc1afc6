"""JSON serialization for the arguments and results of commands and queries.

msgspec derives schemas and validates data using the types returned by :func:`arguments_type` and :func:`result_type`. These types override
msgspec's default representation in three cases. Named tuples become objects instead of arrays. A partition used as a dict key becomes a
string such as ``"orders-0"``. The classes in ``_CONVERSIONS`` have a custom representation.

An object has a key for each field and for each public property, so every attribute has the same name in JSON as in Python. Fields cannot be
renamed, because recordings store their names, so a property often provides the documented name. Properties are ignored in arguments,
which may also leave out a field that has a default, as in Python.
"""

import dataclasses
import inspect
from collections.abc import Callable, Mapping
from functools import cache, reduce
from operator import or_
from typing import Annotated, Any, ClassVar, Final, Literal, NamedTuple, Union, get_args, get_origin, get_type_hints

import msgspec

from kafkalab.analysis.ledger.statement import ApplicationLedgers, LedgerCount
from kafkalab.analysis.log_cells import Cells
from kafkalab.analysis.requests.export import ExportedRow, exported_row
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.analysis.why.chain import Chain
from kafkalab.cluster.command import Command, Settings
from kafkalab.cluster.nodes.rule_control import AddedRule
from kafkalab.cluster.query import Query
from kafkalab.common.listing import Listing
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.rules import RuleState

_DEFERRED_TYPES: Final = {cls.__name__: cls for cls in (Cells, Chain, Row)}
"""The types that query modules import only under ``TYPE_CHECKING``, to keep the app's startup fast."""

TIMEOUT_S_MAX: Final = 600
_Timeout = Annotated[float, msgspec.Meta(ge=0, le=TIMEOUT_S_MAX)]
_ARGUMENT_TYPES: Final[Mapping[object, object]] = {
    int: Annotated[int, msgspec.Meta(ge=-(2**63), le=2**63 - 1)],
    # The bounds also exclude NaN and infinity.
    float: Annotated[float, msgspec.Meta(ge=-1e15, le=1e15)],
    Settings: dict[str, str | int | float | bool | list[int | str] | None],
}


class OffsetInterval(NamedTuple):
    """A range of offsets; ``end`` is exclusive."""

    start: int
    end: int


class RecordCount(NamedTuple):
    """The number of records in a ledger category, such as "lost", along with details about those records."""

    records: int
    is_lower_bound: bool
    entries: tuple[LedgerEntry, ...]
    ranges: Mapping[int, tuple[range, ...]]


class NamedEvent(NamedTuple):
    """A telemetry event. The event name determines which fields are present."""

    name: str
    fields: dict[str, Any]


class _Conversion(NamedTuple):
    target: type
    convert: Callable[[Any], object]


_CONVERSIONS: Final[Mapping[type, _Conversion]] = {
    range: _Conversion(OffsetInterval, lambda offsets: OffsetInterval(offsets.start, offsets.stop)),
    LedgerCount: _Conversion(RecordCount, lambda count: RecordCount(int(count), count.is_lower_bound, count.entries, count.ranges)),
    ApplicationLedgers: _Conversion(dict, ApplicationLedgers.lookups),
    Event: _Conversion(NamedEvent, lambda event: NamedEvent(type(event).__name__, _field_values(event))),
    AddedRule: _Conversion(RuleState, lambda rule: rule.state),
    Row: _Conversion(ExportedRow, exported_row),
}
"""The classes that have a custom JSON representation. They can be used in results, but not in arguments."""

HAS_DEFAULT: Final = "x-has-default"
"""Marks the schema of a field that an argument may leave out, although every result has it."""


class _JsonObject(msgspec.Struct, forbid_unknown_fields=True):
    """The JSON form of a dataclass, a named tuple or a query's arguments."""

    python_type: ClassVar[type] = dict


@cache
def arguments_type(query: Command | Query) -> type:
    """Return the type that describes the JSON arguments of a command or query."""
    hints = get_type_hints(query.method, localns=_DEFERRED_TYPES, include_extras=True)
    _self, *parameters = inspect.signature(query.method).parameters.values()
    fields = []
    for parameter in parameters:
        default = msgspec.NODEFAULT if parameter.default is parameter.empty else parameter.default
        fields.append((parameter.name, _Timeout if parameter.name == "timeout" else _argument_type(hints[parameter.name]), default))
    return msgspec.defstruct(f"{query.name}_arguments", fields, bases=(_JsonObject,), kw_only=True)


def result_type(query: Command | Query) -> Any:
    """Return the type that describes the JSON result of a command or query."""
    return _json_type(get_type_hints(query.method, localns=_DEFERRED_TYPES)["return"])


def encode(value: object) -> bytes:
    """Encode a result, or a dictionary of arguments, as JSON."""
    return msgspec.json.encode(_json_value(value))


def decode_result(query: Command | Query, body: bytes) -> Any:
    """Decode the JSON result of a command or query. Dictionary keys that identify partitions are left in their JSON form, as are values
    whose class is listed in ``_CONVERSIONS``.
    """
    return _python_value(msgspec.json.decode(body, type=result_type(query)))


def convert_arguments(query: Command | Query, values: Mapping[str, Any], *, strict: bool = True) -> dict[str, Any]:
    """Convert a decoded JSON object into keyword arguments for a command or query.

    :param strict: if False, numbers and booleans may also be given as strings.
    :raises msgspec.ValidationError: if an argument is missing, unknown, out of range or of the wrong type.
    """
    arguments: dict[str, Any] = _python_value(msgspec.convert(values, arguments_type(query), strict=strict, str_keys=True))
    return arguments


def _argument_type(hint: Any) -> Any:
    if hint in _ARGUMENT_TYPES:
        return _ARGUMENT_TYPES[hint]
    if get_origin(hint) is Union:
        return reduce(or_, map(_argument_type, get_args(hint)))
    if get_origin(hint) is not Annotated:
        return _json_type(hint)
    base, annotation = get_args(hint)
    if isinstance(annotation, tuple):
        # List the choices in the description, but do not enforce them here. Validation is left to the command, which also accepts aliases
        # and suggests the closest match.
        return Annotated[str, msgspec.Meta(description=f"One of: {', '.join(annotation)}.")]
    return hint if isinstance(annotation, msgspec.Meta) else _argument_type(base)


def _json_type(hint: Any) -> Any:
    if hint in _CONVERSIONS:
        hint = _CONVERSIONS[hint].target
    origin = get_origin(hint)
    if origin is None:
        return _object_type(hint) if _field_names(hint) else hint
    if origin is Literal:
        return hint
    if origin is Listing:
        origin = list
    parts = [_json_type(part) for part in get_args(hint)]
    if origin in (dict, Mapping) and get_args(hint)[0] is TopicPartition:
        parts[0] = str
    return origin[tuple(parts)]


@cache
def _object_type(cls: type) -> type:
    hints = get_type_hints(cls)
    parameters = inspect.signature(cls).parameters
    fields: list[Any] = []
    for name in _field_names(cls):
        hint = _json_type(hints[name])
        if parameters[name].default is inspect.Parameter.empty:
            fields.append((name, hint))
        else:
            fields.append((name, Annotated[hint, msgspec.Meta(extra_json_schema={HAS_DEFAULT: True})], msgspec.UNSET))
    for name, getter in _properties(cls).items():
        about = msgspec.Meta(description=inspect.getdoc(getter), extra_json_schema={"readOnly": True})
        hint = Annotated[_json_type(get_type_hints(getter)["return"]), about]
        fields.append((name, hint, msgspec.UNSET))
    namespace = {"python_type": cls, "__doc__": cls.__doc__}
    return msgspec.defstruct(cls.__name__, fields, bases=(_JsonObject,), module=cls.__module__, namespace=namespace, kw_only=True)


def _json_value(value: object) -> object:
    for cls, conversion in _CONVERSIONS.items():
        if isinstance(value, cls):
            return _json_value(conversion.convert(value))
    if fields := _field_values(value):
        owner: type = type(value)
        return _json_value(fields | {name: getter(value) for name, getter in _properties(owner).items()})
    if isinstance(value, Mapping):
        return {str(key) if isinstance(key, TopicPartition) else key: _json_value(item) for key, item in value.items()}
    if isinstance(value, set | frozenset):
        # Sort the items, because the iteration order of a set can differ between runs.
        return sorted(map(_json_value, value), key=msgspec.json.encode)
    if isinstance(value, list | tuple):
        return [_json_value(item) for item in value]
    if isinstance(value, str):
        # Convert to a plain str, because msgspec rejects str subclasses such as translatable text.
        return str.__str__(value)
    return value


def _python_value(value: Any) -> Any:
    if isinstance(value, _JsonObject):
        derived = _properties(value.python_type)
        given = {name: item for name, item in msgspec.structs.asdict(value).items() if item is not msgspec.UNSET and name not in derived}
        return value.python_type(**_python_value(given))
    if isinstance(value, dict):
        return {key: _python_value(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return type(value)(_python_value(item) for item in value)
    return value


def _field_names(cls: Any) -> tuple[str, ...]:
    """The fields of a dataclass or named tuple; empty for any other type."""
    if dataclasses.is_dataclass(cls):
        return tuple(field.name for field in dataclasses.fields(cls))
    return getattr(cls, "_fields", ())


@cache
def _properties(cls: type) -> dict[str, Callable[[Any], object]]:
    """The getters of a class's public properties."""
    members = inspect.getmembers(cls, lambda member: isinstance(member, property))
    return {name: member.fget for name, member in members if not name.startswith("_")}


def _field_values(value: object) -> dict[str, Any]:
    return {name: getattr(value, name) for name in _field_names(type(value))}
