"""Message layouts. A layout describes one version of a message: its fields in wire order, and the Python object that holds them.

Layouts for requests, responses and control records come from the kio library, whose schemas are generated from Kafka's message definitions.
kio has no schemas for the records in ``__cluster_metadata`` or the coordinator topics. These records are defined as dataclasses instead.
Each field declares its wire type and versions with :func:`kafka_field`.
"""

from collections.abc import Callable, Mapping
from dataclasses import MISSING, Field, dataclass, field, fields, is_dataclass, replace
from datetime import datetime, timedelta
from enum import IntEnum
from functools import cache
from types import EllipsisType, NoneType
from typing import Any, Final, Union, get_args, get_origin

Schema = Any
"""A kio schema class or a record class. Typed as ``Any`` because mypy does not accept ``type[Any]`` as hashable."""

FIXED_SIZE: Final[Mapping[str, str]] = {
    "int8": "b",
    "int16": "h",
    "int32": "i",
    "int64": "q",
    "uint8": "B",
    "uint16": "H",
    "uint32": "I",
    "uint64": "Q",
    "float64": "d",
    "bool": "?",
    "error_code": "h",
    "timedelta_i32": "i",
    "timedelta_i64": "q",
    "datetime_i64": "q",
}
"""Maps Kafka's fixed-size types to their :mod:`struct` format characters."""
NO_LAST_VERSION: Final = 1 << 15
_IN_MS: Final = frozenset({"timedelta_i32", "timedelta_i64", "datetime_i64"})


@dataclass(frozen=True, slots=True, eq=False, kw_only=True)
class FieldLayout:
    """One field of a message."""

    name: str
    kafka_type: str
    """The wire type of the field, or of its elements if it is an array. Nested messages have the type ``entity``."""
    is_array: bool = False
    nullable: bool = False
    tag: int | None = None
    default: Any = None
    message: Layout | None = None
    """The layout of the nested message, if the type is ``entity``."""
    keeps_zero_id: bool = False
    """Whether to decode an all-zero UUID as a UUID object rather than None. This is False for requests and responses."""
    is_view: bool = False
    """Whether a bytes field is decoded as a view into the message buffer instead of being copied."""

    @property
    def kafka_name(self) -> str:
        """The field name in Kafka's protocol guide. kio omits the ``_ms`` suffix from time fields."""
        return f"{self.name}_ms" if self.kafka_type in _IN_MS else self.name

    @property
    def fixed(self) -> str | None:
        """The :mod:`struct` format character, or None if the field does not have a fixed size."""
        if self.is_array or self.tag is not None or (self.nullable and self.kafka_type != "datetime_i64"):
            return None
        return FIXED_SIZE.get(self.kafka_type)


@dataclass(frozen=True, slots=True, eq=False)
class Layout:
    """The wire layout of one version of a message."""

    name: str
    is_flexible: bool
    """Whether this version uses the flexible encoding, which has varint lengths and supports tagged fields (KIP-482)."""
    fields: tuple[FieldLayout, ...]
    make: Callable[..., Any]
    """The factory for decoded objects. For a record class, it takes the field values as keyword arguments. For a kio message, it returns an
    empty object that the caller fills in.
    """
    is_record: bool = False
    """Whether this is the layout of a record class. Records are encoded from objects with attributes, while requests and responses are
    encoded from dicts.
    """


def with_record_views(layout: Layout) -> Layout:
    """Return a copy of the layout that decodes ``records`` fields as views instead of copies."""
    viewed = (
        replace(
            member, is_view=member.kafka_type == "records", message=None if member.message is None else with_record_views(member.message)
        )
        for member in layout.fields
    )
    return replace(layout, fields=tuple(viewed))


# --- kio's schemas -------------------------------------------------------------------------------


@cache
def layout_of_schema(schema: Schema, newest: Schema | None = None) -> Layout:
    """Build the layout for a kio schema class.

    :param newest: the newest version of the same message. Fields that exist only in that version appear on decoded objects with
        their default values.
    """
    newer = {member.name: member for member in fields(newest)} if newest is not None else {}
    declared = tuple(
        _field_of_schema(member, _entity_of(newer[member.name]) if member.name in newer else None) for member in fields(schema)
    )
    return Layout(schema.__name__, bool(schema.__flexible__), declared, _class_for(schema.__name__, declared, newest))


def _class_for(name: str, declared: tuple[FieldLayout, ...], newest: Schema | None) -> Callable[..., Any]:
    """Create the class that represents one version of a decoded message, with a slot for each field. Fields that exist in the newest
    version but not in this one become class constants.
    """
    names = [member.name for member in declared]

    def show(self: Any) -> str:
        return f"{name}({', '.join(f'{attribute}={getattr(self, attribute)!r}' for attribute in names)})"

    constants: dict[str, Any] = {"__slots__": tuple(names), "__repr__": show}
    for later in layout_of_schema(newest).fields if newest is not None else ():
        if later.name not in names:
            constants[later.name] = default_object(later)
    return type(name, (), constants)


def default_object(declared: FieldLayout) -> Any:
    """Return a field's default value as it appears in a decoded message. A nested message is returned as an object rather than a dict."""
    if declared.message is None or not isinstance(declared.default, dict):
        return declared.default
    message = declared.message.make()
    for name, value in declared.default.items():
        setattr(message, name, value)
    return message


def _entity_of(declared: Field[Any]) -> Schema | None:
    """Return the schema class of a field that holds a nested message or an array of nested messages."""
    kind = _without_none(declared.type)[0]
    if get_origin(kind) is tuple:
        kind = _without_none(get_args(kind)[0])[0]
    return kind if is_dataclass(kind) else None


def _without_none(kind: Any) -> tuple[Any, bool]:
    if get_origin(kind) is not Union:
        return kind, False
    return next(argument for argument in get_args(kind) if argument is not NoneType), True


def _field_of_schema(declared: Field[Any], newest: Schema | None) -> FieldLayout:
    kind, nullable = _without_none(declared.type)
    is_array = get_origin(kind) is tuple
    assert not is_array or isinstance(get_args(kind)[1], EllipsisType), "arrays are of one type"
    entity = _entity_of(declared)
    message = layout_of_schema(entity, newest) if entity is not None else None
    kafka_type: str = "entity" if message is not None else declared.metadata["kafka_type"]
    default: Any
    if declared.default is not MISSING:
        default = _plain(declared.default)
    elif is_array:
        default = ()
    elif nullable or kafka_type == "uuid":
        default = None
    elif message is not None:
        default = {member.name: member.default for member in message.fields}
    else:
        default = {"string": "", "bytes": b"", "records": None, "bool": False, "float64": 0.0}.get(kafka_type, 0)
    return FieldLayout(
        name=declared.name,
        kafka_type=kafka_type,
        is_array=is_array,
        nullable=nullable,
        tag=declared.metadata.get("tag"),
        default=default,
        message=message,
    )


def _to_ms(value: int | timedelta) -> int:
    """Convert a duration, given as an int or a timedelta, to milliseconds."""
    return value if isinstance(value, int) else round(value.total_seconds() * 1000)


def _plain(value: Any) -> Any:
    if isinstance(value, bool):
        return value
    if isinstance(value, IntEnum):
        return int(value)
    if isinstance(value, timedelta):
        return _to_ms(value)
    if isinstance(value, datetime):
        return round(value.timestamp() * 1000)
    if is_dataclass(value) and not isinstance(value, type):
        return {member.name: _plain(getattr(value, member.name)) for member in fields(value)}
    return value


# --- record classes ------------------------------------------------------------------------------


def kafka_field(
    kafka_type: str,
    default: Any = MISSING,
    *,
    since: int = 0,
    until: int = NO_LAST_VERSION,
    tag: int | None = None,
    nullable: bool = False,
    of: type[Any] | None = None,
) -> Any:
    """Declare a field of a record class.

    :param kafka_type: the wire type, prefixed with ``[]`` for an array. For a nested message, use ``entity`` and pass the message class as
        ``of``.
    :param since: the first version that contains the field. ``until`` is the last version.
    :param nullable: whether the field can be null. A null id is encoded as the zero UUID.
    """
    metadata = {"kafka_type": kafka_type, "since": since, "until": until, "tag": tag, "nullable": nullable, "of": of}
    return field(metadata=metadata) if default is MISSING else field(default=default, metadata=metadata)


def layout_of_record(record: Schema, version: int, *, is_flexible: bool = True) -> Layout:
    """Return the layout for the given version of a record class."""
    return _layout_of_record(record, version, is_flexible)


@cache
def _layout_of_record(record: Schema, version: int, is_flexible: bool) -> Layout:
    declared = []
    for member in fields(record):
        about = member.metadata
        if not about["since"] <= version <= about["until"]:
            continue
        kafka_type: str = about["kafka_type"]
        declared.append(
            FieldLayout(
                name=member.name,
                kafka_type=kafka_type.removeprefix("[]"),
                is_array=kafka_type.startswith("[]"),
                nullable=about["nullable"],
                tag=about["tag"],
                default=None if member.default is MISSING else member.default,
                message=None if about["of"] is None else layout_of_record(about["of"], version, is_flexible=is_flexible),
                keeps_zero_id=not about["nullable"] or kafka_type.startswith("[]"),
            )
        )
    return Layout(record.__name__, is_flexible, tuple(declared), record, is_record=True)
