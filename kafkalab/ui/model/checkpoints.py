"""Copies of the whole model, from which any later moment can be rebuilt. They never leave this process's memory.

Taking one has to fit into a frame. So what exists for each partition is only taken apart into columns, which are packed during the next
frames. The rest is small, and is pickled at once. Events, old rows of the timeline and trails are shared with the live model.
"""

from __future__ import annotations

import gc
import io
import pickle
from bisect import bisect_left
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from itertools import chain, islice
from operator import attrgetter
from time import perf_counter
from types import MethodType, NoneType
from typing import Any, Final, NamedTuple

import cramjam

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.levels import SegmentsKey
from kafkalab.engine.telemetry.zookeeper import ZnodeKey
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.columns import ColumnReader, ColumnWriter, Plan, never_changes
from kafkalab.ui.model.entities import Partition
from kafkalab.ui.model.timeline.rows import LATE_MAX_MS, TimelineRows
from kafkalab.ui.model.trails import TrailColumns

REFERENCE_BYTES: Final = 8
VALUES_PER_STEP: Final = 400
"""So many tuples, such as lists of segments, are packed in about a millisecond."""
_PER_PARTITION: Final = (TopicPartition, SegmentsKey, ZnodeKey)
"""A dict or set with such keys goes into columns."""
NAMES_MAX: Final = 50
"""So does a longer list of names, such as those of the partitions in one row of the timeline."""
_PLAIN: Final = frozenset({int, float, str, bytes, bool, NoneType, tuple})
"""Pickled at once. Pickle hands over the state of objects in plain tuples, so those may hold anything."""
_new_tuple: Final = tuple.__new__


class _SharedRows(NamedTuple):
    """A long list whose settled items never change again, and so are shared instead of copied."""

    settled: list[object]
    recent: Sequence[object]


def _shared(objects: Sequence[object], number: int) -> object:
    """Stands in the pickle for an object that the checkpoint shares with the live model. The unpickler adds the first argument."""
    shared = objects[number]
    return list(shared) if isinstance(shared, list) else shared


@contextmanager
def without_collections() -> Iterator[None]:
    """A copy makes tens of thousands of objects that all stay in use until its end: a collection would search them in vain."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


class _SharingPickler(pickle.Pickler):
    def __init__(self, file: io.BytesIO, shared: list[object]) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self._shared = shared

    def reducer_override(self, obj: Any) -> Any:
        kind: Any = type(obj)
        if kind is TrailColumns or isinstance(obj, Event):
            return self._share(obj)
        if kind is _SharedRows:
            return (*self._share(obj.settled), None, iter(obj.recent))
        if isinstance(obj, tuple) and hasattr(kind, "_fields"):
            # Pickle's own way calls Python code for each named tuple that it loads.
            return _new_tuple, (kind, tuple(obj))
        if kind is TimelineRows:
            # No late event moves or joins the older rows.
            rows = obj.rows
            settled = bisect_left(rows, rows[-1].at_ms - LATE_MAX_MS, key=attrgetter("at_ms")) if rows else 0
            return object.__new__, (kind,), {**vars(obj), "rows": _SharedRows(rows[:settled], rows[settled:])}
        if kind is deque and obj and isinstance(obj[0], Event):
            return deque, (_SharedRows(list(obj), ()), obj.maxlen)
        return NotImplemented

    def _share(self, obj: object) -> tuple[object, tuple[int]]:
        self._shared.append(obj)
        return _shared, (len(self._shared) - 1,)


class _ModelPickler(_SharingPickler):
    """Leaves for later what exists for each partition, and larger things that never change."""

    def __init__(self, file: io.BytesIO, shared: list[object], model: ClusterModel) -> None:
        super().__init__(file, shared)
        self.writer = ColumnWriter(Partition)
        self.plans: list[Plan] = []
        self.unchanging: list[object] = []
        self._topics = model.topics
        self._numbers: dict[int, int] = {}

    def persistent_id(self, obj: Any) -> int | None:
        """A place in :attr:`plans`, or one in :attr:`unchanging` as a negative number."""
        kind: Any = type(obj)
        if kind in _PLAIN:
            return None
        if kind is dict or kind is set:
            is_large = obj is self._topics or type(next(iter(obj), None)) in _PER_PARTITION
        elif kind is list:
            is_large = len(obj) > NAMES_MAX and type(obj[0]) is str
        elif kind is not _SharedRows and never_changes(kind):
            self.unchanging.append(obj)
            return -len(self.unchanging)
        else:
            is_large = kind is Partition
        if is_large and id(obj) not in self._numbers:
            self._numbers[id(obj)] = len(self.plans)
            self.plans.append(self.writer.copy([obj]))
        return self._numbers[id(obj)] if is_large else None


class _Unpickler(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, shared: Sequence[object], rebuilt: Sequence[object] = ()) -> None:
        super().__init__(file)
        self._shared, self._rebuilt = shared, rebuilt

    def persistent_load(self, pid: int) -> object:
        return self._rebuilt[pid]

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(module, name)
        # Not a method: the unpickler would refer to itself, and keep all that it has made until a collection.
        return partial(_shared, self._shared) if found is _shared else found


class Checkpoint:
    """The model as it was after the frame at ``at_ms``. Call :meth:`pack` until it is done."""

    __slots__ = ("_columns", "_model", "_shared", "_steps", "at_ms", "size_bytes")

    def __init__(self, model: ClusterModel, at_ms: float) -> None:
        self.at_ms = at_ms
        self.size_bytes = 0
        """Known when it is packed."""
        self._shared: list[object] = []
        file = io.BytesIO()
        pickler = _ModelPickler(file, self._shared, model)
        writer = pickler.writer
        with without_collections():
            pickler.dump(model)
            partitions = writer.keep(writer.linked), writer.copy_objects(Partition, list(writer.linked.values()))
        unchanging = writer.keep(reversed(pickler.unchanging))
        self._model, self._columns = file.getvalue(), b""
        self._steps = self._packing(writer.columns, (partitions, pickler.plans, unchanging))

    def pack(self, span_s: float) -> bool:
        """Work for about so long. Returns whether all is packed."""
        until_s = perf_counter() + span_s
        return all(perf_counter() < until_s for _ in self._steps)

    def _packing(self, columns: Sequence[Iterable[Any]], plans: object) -> Iterator[None]:
        file = io.BytesIO()
        pickler = _SharingPickler(file, self._shared)
        pickler.dump((len(columns), plans))
        firsts: dict[type, dict[object, object]] = {}
        for column in map(iter, columns):
            while values := list(islice(column, VALUES_PER_STEP)):
                yield
                if isinstance(values[0], tuple) and set(map(type, values)) == {kind := type(values[0])}:
                    # Most replicas have equal segments, settings and epochs in objects of their own. Pickle writes an identical one once.
                    with suppress(TypeError):  # Not every tuple has a hash.
                        values = list(map(firsts.setdefault(kind, {}).setdefault, values, values))
                pickler.dump(values)
            pickler.dump(None)
        yield
        self._model, self._columns = (bytes(cramjam.zstd.compress(data, level=1)) for data in (self._model, file.getvalue()))
        references = sum(len(one) if isinstance(one, list) else 1 for one in self._shared)
        self.size_bytes = len(self._model) + len(self._columns) + REFERENCE_BYTES * references

    def restore(self) -> ClusterModel:
        """A new model in that state."""
        with without_collections():
            deque(self._steps, maxlen=0)
            load = _Unpickler(io.BytesIO(cramjam.zstd.decompress(self._columns)), self._shared).load
            count, ((ids, partitions), plans, unchanging) = load()
            reader = ColumnReader([list(chain(*iter(load, None))) for _ in range(count)])
            reader.linked = dict(zip(reader.read(ids), reader.read(partitions), strict=True))
            rebuilt = [reader.read(plan)[0] for plan in plans] + reader.read(unchanging)
            model: ClusterModel = _Unpickler(io.BytesIO(cramjam.zstd.decompress(self._model)), self._shared, rebuilt).load()
        return model


def discard(model: ClusterModel) -> None:
    """Free a restored model now. Its parts refer to themselves by their tables of handlers, and a collection takes a long time."""
    tables = [one for one in vars(model).values() if isinstance(one, dict)]
    for handler in [one for table in tables for one in table.values() if isinstance(one, MethodType)]:
        vars(handler.__self__).clear()
