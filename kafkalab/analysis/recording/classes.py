"""The allowlist of classes that a recording can contain. Names read from a file are never used for imports."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final

from msgspec import NODEFAULT, inspect

from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.analysis.telemetry.breakpoints import BreakpointWaitKey, ClientProcessKey
from kafkalab.analysis.telemetry.exited_members import MemberRemovalKey
from kafkalab.analysis.telemetry.findings import FindingsKey
from kafkalab.analysis.telemetry.group_statuses import GroupStatusKey
from kafkalab.analysis.telemetry.java import JavaProgramKey
from kafkalab.analysis.telemetry.ledger import FetchMatchesKey, LedgerEntriesKey, LedgerKey
from kafkalab.analysis.telemetry.runs import RunKey
from kafkalab.analysis.telemetry.schema_registry import SchemaRegistryKey
from kafkalab.analysis.telemetry.stepping import SteppingKey
from kafkalab.analysis.wording import WORDINGS
from kafkalab.engine.telemetry import levels
from kafkalab.engine.telemetry.keys import LevelKey

Layouts = Mapping[str, Sequence[str]]
"""The ordered field names of each class."""

EVENTS: Final[Mapping[str, Any]] = {kind.__name__: kind for kind in WORDINGS}
"""The event classes, keyed by name. They are taken from ``WORDINGS``, which has an entry for every event class."""
KEY_CLASSES: Final[tuple[type[LevelKey], ...]] = (
    *levels.KEY_CLASSES,
    GroupStatusKey,
    FindingsKey,
    ApplicationKey,
    LedgerKey,
    LedgerEntriesKey,
    FetchMatchesKey,
    JavaProgramKey,
    RunKey,
    SchemaRegistryKey,
    MemberRemovalKey,
    BreakpointWaitKey,
    ClientProcessKey,
    SteppingKey,
)
KEYS: Final[Mapping[str, Any]] = {kind.__name__: kind for kind in KEY_CLASSES}
LEVELS_BY_KEY: Final[Mapping[str, Any]] = {kind.__name__: kind.spec().value_type for kind in KEY_CLASSES}

FORMER_CLASS_NAMES: Final = {"QuickFix": "Deed"}
"""The names that recordings up to version 1.5 have for a named tuple."""
FORMER_FIELD_NAMES: Final = {"Finding": {"deed": "action", "is_over": "is_resolved"}}
"""For a dataclass, the field names in recordings up to version 1.5, each with the current name."""


@cache
def type_of(kind: Any) -> inspect.Type:
    """The msgspec type description of a class, including nested types."""
    return inspect.type_info(kind)


def classes_in(described: inspect.Type) -> Iterator[inspect.DataclassType | inspect.NamedTupleType]:
    """Yield the dataclasses and named tuples nested in a type."""
    inner: Sequence[inspect.Type] = ()
    match described:
        case inspect.DataclassType() | inspect.NamedTupleType():
            yield described
            inner = [field.type for field in described.fields]
        case inspect.CollectionType():
            inner = (described.item_type,)
        case inspect.TupleType():
            inner = described.item_types
        case inspect.DictType():
            inner = (described.key_type, described.value_type)
        case inspect.UnionType():
            inner = described.types
    for nested in inner:
        yield from classes_in(nested)


@cache
def current_layouts() -> Layouts:
    """Return the field layouts of this KafkaLab version.

    The layouts are written at the start of each file, because named tuples are stored without field names.
    """
    described = inspect.multi_type_info([*EVENTS.values(), *KEYS.values(), *LEVELS_BY_KEY.values()])
    return {nested.cls.__name__: tuple(field.name for field in nested.fields) for top in described for nested in classes_in(top)}


@cache
def _named_tuples_in(kind: Any) -> Layouts:
    """Return the current field layouts of the named tuples in a type."""
    nested = (described for described in classes_in(type_of(kind)) if isinstance(described, inspect.NamedTupleType))
    return {described.cls.__name__: tuple(field.name for field in described.fields) for described in nested}


@cache
def _renamed_classes_in(kind: Any) -> frozenset[str]:
    return frozenset(described.cls.__name__ for described in classes_in(type_of(kind))).intersection(FORMER_FIELD_NAMES)


def needs_rearranging(kind: Any, layouts: Layouts) -> bool:
    """Whether a type's stored fields have other names or another order than its current fields. Fields that were added at the end do not
    matter, because decoding gives them their defaults. Nor does a class that was added, because the stored data has no instance of it.
    """
    if any(field in FORMER_FIELD_NAMES[name] for name in _renamed_classes_in(kind) for field in layouts.get(name, ())):
        return True
    return any(tuple(layouts[name]) != fields[: len(layouts[name])] for name, fields in _named_tuples_in(kind).items() if name in layouts)


def rearranged(stored: Any, described: inspect.Type, layouts: Layouts) -> Any:
    """Adapt data that was written by another KafkaLab version, by reordering its named tuple fields to match the current version.

    Unknown fields are dropped, and missing fields get their defaults. Malformed data is returned unchanged, and is rejected later by type
    validation.
    """
    match described, stored:
        case inspect.NamedTupleType(), list() | tuple():
            name = described.cls.__name__
            stored_fields = layouts.get(name) or layouts.get(FORMER_CLASS_NAMES.get(name, name), ())
            by_name = dict(zip(stored_fields, stored, strict=False))
            return tuple(
                rearranged(by_name[field.name], field.type, layouts) if field.name in by_name else field.default
                for field in described.fields
                if field.name in by_name or field.default is not NODEFAULT
            )
        case inspect.DataclassType(), dict():
            if renamed := FORMER_FIELD_NAMES.get(described.cls.__name__):
                stored = {renamed.get(name, name): value for name, value in stored.items()}
            return {field.name: rearranged(stored[field.name], field.type, layouts) for field in described.fields if field.name in stored}
        case inspect.CollectionType(), list():
            return [rearranged(item, described.item_type, layouts) for item in stored]
        case inspect.TupleType(), list() if len(stored) == len(described.item_types):
            return [rearranged(item, item_type, layouts) for item, item_type in zip(stored, described.item_types, strict=True)]
        case inspect.DictType(), dict():
            return {
                rearranged(key, described.key_type, layouts): rearranged(value, described.value_type, layouts)
                for key, value in stored.items()
            }
        case inspect.UnionType(), _:
            # It is safe to try each type in the union in turn, because only one can match the stored value. A union has at most one type
            # that is stored as a list, and at most one that is stored as a map.
            for member in described.types:
                stored = rearranged(stored, member, layouts)
    return stored
