"""Custom picklers that exclude parts of the model when a checkpoint is serialized, and the unpickler that restores those parts.

Two kinds of object are left out. *Shared* objects, such as events, old timeline rows and sample histories, never change. The checkpoint
just keeps references to them. *Deferred* objects hold per-partition state, and are too numerous to pickle within one UI frame. They are
copied into flat lists and pickled later.
"""

import io
import pickle
from bisect import bisect_left
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from types import NoneType
from typing import Any, Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.levels import SegmentsKey
from kafkalab.engine.telemetry.zookeeper import ZnodeKey
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.trails import TrailColumns
from kafkalab.ui.model.rewind.columns import is_immutable
from kafkalab.ui.model.timeline.rows import LATE_MAX_MS, TimelineRows

NAMES_MAX: Final = 50
"""A list with more than this many names is not pickled until after the checkpoint has been taken. An example is the list of partition names
in a timeline row.
"""
_PER_PARTITION: Final = (TopicPartition, SegmentsKey, ZnodeKey)
"""A dict or set whose keys have one of these types is assumed to be large. Pickling it is deferred until after the checkpoint has been
taken.
"""
_PLAIN: Final = frozenset({int, float, str, bytes, bool, NoneType, tuple})
"""Types whose pickling is never deferred. Plain tuples are included because pickle uses them to pass object state, so they can contain
arbitrary objects.
"""


@dataclass
class _PartlyShared:
    """A stand-in that is pickled in place of a list whose older items never change. Unpickling rebuilds the list. The older items are
    shared with the original list, and only the recent items are copied.
    """

    settled: list[object]
    recent: Sequence[object] = ()


@dataclass
class _Live:
    """A stand-in for a reference to the live model's timeline."""

    timeline: TimelineRows


def _timeline_with_older_rows(live: TimelineRows, state: dict[str, Any]) -> TimelineRows:
    """Rebuild a timeline from its recent rows, and from the older rows that the live timeline still has."""
    timeline = object.__new__(TimelineRows)
    vars(timeline).update(state)
    older = live.rows[: max(0, timeline.removed_total - live.removed_total)]
    timeline.rows[:0] = older
    timeline.removed_total -= len(older)
    return timeline


def _shared_object(shared: Sequence[object], index: int) -> object:
    """Resolve a shared object during unpickling. The unpickler supplies the first argument."""
    return shared[index]


def _shared_list(shared: Sequence[Any], index: int, recent: Sequence[object]) -> list[object]:
    """Rebuild the list for a :class:`_PartlyShared` during unpickling. The unpickler supplies the first argument."""
    return [*shared[index], *recent]


class SharingPickler(pickle.Pickler):
    """A pickler that avoids copying immutable objects. It appends each such object to a separate list and pickles only the object's
    index.
    """

    def __init__(self, file: io.BytesIO, shared: list[object]) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self._shared = shared

    def reducer_override(self, obj: Any) -> Any:
        """Return how to rebuild an object, in the format of ``__reduce__``."""
        kind = type(obj)
        if kind is TrailColumns or isinstance(obj, Event):
            return _shared_object, (self._share(obj),)
        if kind is _PartlyShared:
            return _shared_list, (self._share(obj.settled), obj.recent)
        if kind is TimelineRows:
            # Leave the older rows in the live timeline. They never change, because a late event can only affect recent rows.
            rows = obj.rows
            settled = bisect_left(rows, rows[-1].at_ms - LATE_MAX_MS, key=lambda row: row.at_ms) if rows else 0
            state = {**vars(obj), "rows": rows[settled:], "removed_total": obj.removed_total + settled}
            return _timeline_with_older_rows, (_Live(obj), state)
        if kind is _Live:
            return _shared_object, (self._share(obj.timeline),)
        if kind is deque and obj and isinstance(obj[0], Event):
            return deque, (_PartlyShared(list(obj)), obj.maxlen)
        return NotImplemented

    def _share(self, obj: object) -> int:
        self._shared.append(obj)
        return len(self._shared) - 1


class ModelPickler(SharingPickler):
    """A :class:`SharingPickler` that defers the pickling of large objects. It writes each large object's id in place of the object."""

    def __init__(self, file: io.BytesIO, shared: list[object], model: ClusterModel) -> None:
        super().__init__(file, shared)
        self.large_objects: dict[int, object] = {}
        """The large mutable objects, keyed by object id. They must be copied before the model changes."""
        self.immutables: dict[int, object] = {}
        """Large immutable objects that will be pickled later, keyed by object id. They do not need to be copied first."""
        self._topics = model.topics

    def persistent_id(self, obj: Any) -> int | None:
        """Return the object's id if it will be pickled later, or None to pickle it now."""
        kind: Any = type(obj)
        if kind in _PLAIN:
            return None
        if is_immutable(kind):
            self.immutables[id(obj)] = obj
        elif self._is_large(obj):
            self.large_objects[id(obj)] = obj
        else:
            return None
        return id(obj)

    def _is_large(self, obj: Any) -> bool:
        kind = type(obj)
        if kind is dict or kind is set:
            first_key = next(iter(obj), None)
            return obj is self._topics or type(first_key) in _PER_PARTITION
        if kind is list:
            return len(obj) > NAMES_MAX and type(obj[0]) is str
        return kind is Partition


class CheckpointUnpickler(pickle.Unpickler):
    """Reads the output of :class:`SharingPickler` and :class:`ModelPickler`."""

    def __init__(self, file: io.BytesIO, shared: Sequence[object], deferred: dict[int, object]) -> None:
        super().__init__(file)
        self._shared = shared
        self._deferred = deferred

    def persistent_load(self, pid: int) -> object:
        return self._deferred[pid]

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(module, name)
        if found is _shared_object or found is _shared_list:
            return partial(found, self._shared)
        return found
