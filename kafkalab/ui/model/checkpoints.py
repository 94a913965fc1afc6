"""Copies of the whole model, from which any later moment can be rebuilt.

A checkpoint is pickled, because that is the fastest deep copy and its size is exact. It never leaves this process's memory.
"""

from __future__ import annotations

import gc
import io
import pickle
from array import array
from bisect import bisect_left
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import fields
from functools import cache
from operator import attrgetter
from typing import Any, Final, NamedTuple

import cramjam

from kafkalab.engine.telemetry.events import Event
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.entities import GroupPartition, Partition, Replica
from kafkalab.ui.model.failover import Band
from kafkalab.ui.model.timeline.rows import LATE_MAX_MS, TimelineRows

REFERENCE_BYTES: Final = 8
_new_tuple: Final = tuple.__new__
_replica_values: Final = attrgetter(*(one.name for one in fields(Replica)))


class _SharedRows(NamedTuple):
    """A long list whose settled items never change again, and so are shared instead of copied."""

    settled: list[object]
    recent: Sequence[object]


def _shared(number: int) -> object:
    """Stands in the pickle for an object that the checkpoint shares with the live model."""
    raise NotImplementedError


@contextmanager
def _without_collections() -> Iterator[None]:
    """A copy makes tens of thousands of objects that all stay in use until its end: a collection would search them in vain."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


@cache
def _fast_reducer(kind: Any) -> Callable[[Any], object] | None:
    """For the classes of which a large cluster has thousands. Pickle's own way takes them apart by name, at twice the time."""
    if kind in (Partition, GroupPartition, Band):
        values = attrgetter(*(one.name for one in fields(kind)))
        return lambda one: (kind, values(one))
    if kind is array:
        return lambda one: (array, (one.typecode, one.tobytes()))
    if issubclass(kind, tuple) and hasattr(kind, "_fields") and kind is not _SharedRows:
        return lambda one: (_new_tuple, (kind, tuple(one)))
    return None


class _Pickler(pickle.Pickler):
    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self.shared: list[object] = []
        self.references = 0
        self._facts: dict[object, object] = {}

    def reducer_override(self, obj: Any) -> Any:
        kind: Any = type(obj)
        if (reduce := _fast_reducer(kind)) is not None:
            return reduce(obj)
        if kind is Replica:
            # Most replicas have equal segments, settings and epochs in objects of their own. Pickle writes an identical one only once.
            first = self._facts.setdefault
            return kind, tuple([first((type(one), one), one) if isinstance(one, tuple) else one for one in _replica_values(obj)])
        if kind is TimelineRows:
            # No late event moves or joins the older rows.
            rows = obj.rows
            settled = bisect_left(rows, rows[-1].at_ms - LATE_MAX_MS, key=attrgetter("at_ms")) if rows else 0
            return object.__new__, (kind,), {**vars(obj), "rows": _SharedRows(rows[:settled], rows[settled:])}
        if kind is _SharedRows:
            return (*self._share(obj.settled, len(obj.settled)), None, iter(obj.recent))
        if kind is deque and obj and isinstance(obj[0], Event):
            return deque, (_SharedRows(list(obj), ()), obj.maxlen)
        return self._share(obj, 1) if isinstance(obj, Event) else NotImplemented

    def _share(self, obj: object, references: int) -> tuple[object, tuple[int]]:
        self.shared.append(obj)
        self.references += references
        return _shared, (len(self.shared) - 1,)


class _Unpickler(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, shared: Sequence[object]) -> None:
        super().__init__(file)
        self._shared = shared

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(module, name)
        return self._take if found is _shared else found

    def _take(self, number: int) -> object:
        shared = self._shared[number]
        return list(shared) if isinstance(shared, list) else shared


class Checkpoint:
    """The model as it was after the frame at ``at_ms``."""

    __slots__ = ("_packed", "_shared", "at_ms", "size_bytes")

    def __init__(self, model: ClusterModel, at_ms: float) -> None:
        file = io.BytesIO()
        pickler = _Pickler(file)
        with _without_collections():
            pickler.dump(model)
        self.at_ms = at_ms
        self._packed = bytes(cramjam.zstd.compress(file.getbuffer(), level=1))
        self._shared = pickler.shared
        self.size_bytes = len(self._packed) + REFERENCE_BYTES * pickler.references

    def restore(self) -> ClusterModel:
        """A new model in that state."""
        with _without_collections():
            model: ClusterModel = _Unpickler(io.BytesIO(cramjam.zstd.decompress(self._packed)), self._shared).load()
        return model
