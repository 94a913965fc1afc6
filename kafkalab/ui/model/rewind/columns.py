"""Copies thousands of similar objects field by field, which is fast enough to finish within one UI frame.

``ColumnWriter.copy(values)`` breaks nested values down into their immutable parts and stores those in flat lists (columns). It returns a
*plan*, which is a small tree that describes how to rebuild the values from the columns. For example, ``[{1: "a"}, {2: "b", 3: "c"}]``
becomes::

    columns = [[1, 2], [1, 2, 3], ["a", "b", "c"]]
    plan = Dicts(lengths=Column(0), keys=Column(1), values=Column(2))

The columns contain only immutable values, so they can be pickled later even if the original objects have changed by then.
"""

import pickle
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, is_dataclass
from enum import Enum
from functools import cache
from itertools import chain, islice
from operator import attrgetter
from types import NoneType
from typing import Any


@dataclass(frozen=True)
class Column:
    """A reference to a stored sequence of immutable values, which need no conversion."""

    index: int


@dataclass(frozen=True)
class References:
    """Describes how to rebuild references to shared objects. Shared objects are stored separately, so that each is copied only once."""

    ids: Column


@dataclass(frozen=True)
class Dicts:
    """Describes how to rebuild a sequence of dicts. All their keys are stored in one flat sequence, and all their values in another."""

    lengths: Column
    keys: Plan
    values: Plan


@dataclass(frozen=True)
class Collections:
    """Describes how to rebuild a sequence of lists or sets from a flat sequence of their items."""

    kind: type
    lengths: Column
    items: Plan


@dataclass(frozen=True)
class Objects:
    """Describes how to rebuild instances of one class, with a nested description for each attribute in ``__slots__``."""

    kind: type
    slots: dict[str, Plan]


@dataclass(frozen=True)
class Pickled:
    """Describes values of mixed or unknown types, which are pickled. This is the slow fallback."""

    data: bytes


Plan = Column | References | Dicts | Collections | Objects | Pickled


@cache
def is_immutable(kind: Any) -> bool:
    """Whether instances of a type are immutable. The model's tuples and frozen dataclasses hold only immutable values."""
    parameters = getattr(kind, "__dataclass_params__", None)
    if parameters is not None and parameters.frozen:
        return True
    return issubclass(kind, int | float | str | bytes | NoneType | tuple | frozenset | Enum)


class ColumnWriter:
    """Copies nested values into flat lists, called columns.

    :param linked: the only class whose instances may be referenced from several places. These instances are collected in :attr:`linked`,
        and the caller must copy them last.
    """

    def __init__(self, linked: type) -> None:
        self.columns: list[list[Any]] = []
        self.linked: dict[int, Any] = {}
        """The objects seen so far that may be shared, keyed by object id."""
        self._linked_kind = linked

    def copy(self, values: Iterable[Any]) -> Plan:
        """Take a deep copy of the values."""
        values = list(values)
        kinds = set(map(type, values))
        if all(map(is_immutable, kinds)):
            return self.keep(values)
        if len(kinds) > 1:
            return Pickled(pickle.dumps(values))
        (kind,) = kinds
        if kind is self._linked_kind:
            for value in values:
                self.linked[id(value)] = value
            return References(self.keep(map(id, values)))
        if kind is dict:
            lengths = self.keep(map(len, values))
            keys = self.copy(chain.from_iterable(values))
            return Dicts(lengths, keys, self.copy(chain.from_iterable(value.values() for value in values)))
        if kind in (list, set):
            lengths = self.keep(map(len, values))
            return Collections(kind, lengths, self.copy(chain.from_iterable(values)))
        # Exclude subclasses, because ``__slots__`` does not list inherited slots.
        if kind.__bases__ == (object,) and getattr(kind, "__slots__", None):
            return self.copy_objects(kind, values)
        return Pickled(pickle.dumps(values))

    def copy_objects(self, kind: Any, values: Sequence[Any]) -> Objects:
        """Deep-copy objects that use ``__slots__``."""
        return Objects(kind, {name: self.copy(map(attrgetter(name), values)) for name in kind.__slots__})

    def keep(self, values: Iterable[Any]) -> Column:
        """Store immutable values as a new column."""
        self.columns.append(list(values))
        return Column(len(self.columns) - 1)


class ColumnReader:
    """Rebuilds values from the flat lists that a :class:`ColumnWriter` produced."""

    def __init__(self, columns: Sequence[list[Any]]) -> None:
        self.linked: dict[int, Any] = {}
        """The restored copies of objects that are referenced from several places, keyed by the id of the original. The caller must populate
        this dict before reading any references.
        """
        self._columns = columns

    def read(self, plan: Plan) -> list[Any]:
        """Rebuild the values described by ``plan``, which comes from :meth:`ColumnWriter.copy`."""
        match plan:
            case Column(index):
                return self._columns[index]
            case References(ids):
                return [self.linked[object_id] for object_id in self.read(ids)]
            case Dicts(lengths, keys, values):
                pairs = zip(self.read(keys), self.read(values), strict=True)
                return [dict(islice(pairs, length)) for length in self.read(lengths)]
            case Collections(kind, lengths, items):
                remaining = iter(self.read(items))
                return [kind(islice(remaining, length)) for length in self.read(lengths)]
            case Objects():
                return self._read_objects(plan)
            case Pickled(data):
                return list(pickle.loads(data))

    def _read_objects(self, plan: Objects) -> list[Any]:
        rows = zip(*(self.read(slot) for slot in plan.slots.values()), strict=True)
        if is_dataclass(plan.kind):
            return [plan.kind(*row) for row in rows]
        objects = []
        for row in rows:
            instance: object = object.__new__(plan.kind)
            for name, value in zip(plan.slots, row, strict=True):
                setattr(instance, name, value)
            objects.append(instance)
        return objects
