"""In-memory snapshots (checkpoints) of the whole cluster model. Any later state can be rebuilt from a checkpoint. Checkpoints never leave
this process.

A checkpoint goes through three stages:

1. The state is captured, while the model must not change. Small objects are pickled immediately, while per-partition state is only copied
   into flat lists.
2. The flat lists are pickled and compressed (packed) incrementally over the next UI frames.
3. When the checkpoint is restored, the per-partition state is rebuilt from the lists first. The remaining state is then unpickled.
"""

import io
import math
from collections.abc import Iterator
from itertools import chain
from time import perf_counter
from typing import Any, Final, NamedTuple

import cramjam

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.rewind.columns import ColumnReader, ColumnWriter, Plan
from kafkalab.ui.model.rewind.picklers import CheckpointUnpickler, ModelPickler, SharingPickler

REFERENCE_BYTES: Final = 8
VALUES_PER_STEP: Final = 400
"""The number of values that are pickled and compressed in one step. For tuples such as segment lists, a step takes about a millisecond."""
PARTITIONS_PER_STEP: Final = 400
"""The number of partitions that are copied in one step."""


class _Contents(NamedTuple):
    """The table of contents for a checkpoint's compressed data. The id fields hold the ``id()`` values of the original objects."""

    partition_ids: list[int]
    partitions: list[Plan]
    immutable_ids: list[int]
    immutables: Plan
    large_objects: dict[int, Plan]
    column_lengths: list[int]


class Checkpoint:
    """A snapshot of the model, taken after applying the telemetry batch at ``at_ms``. To finish the snapshot, call :meth:`pack` repeatedly
    until it returns True.

    :param span_s: about how long to spend on capturing the state. If that is not enough, the model must not change until :meth:`capture`
        has done the rest.
    """

    def __init__(self, model: ClusterModel, at_ms: float, span_s: float = math.inf) -> None:
        self.at_ms = at_ms
        self.size_bytes = 0
        """The size of the checkpoint. It is 0 until :meth:`pack` has finished."""
        self.is_captured = False
        self._output_bytes = model.runs.size_bytes
        self._printed_bytes = model.runs.printed_bytes
        self._shared: list[object] = []
        self._model = self._columns = b""
        self._capturing = self._capturing_steps(model)
        self._packing: Iterator[None] = iter(())
        self.capture(span_s)

    def output_bytes_since(self, earlier: Checkpoint | None) -> int:
        """Return at most how much output this checkpoint keeps in memory, beyond what it shares with an earlier one."""
        return self._output_bytes if earlier is None else min(self._output_bytes, self._printed_bytes - earlier._printed_bytes)

    def capture(self, span_s: float) -> None:
        """Continue copying the model's state for about ``span_s`` seconds."""
        _run_for(self._capturing, span_s)

    def pack(self, span_s: float) -> bool:
        """Continue pickling and compressing the checkpoint for about ``span_s`` seconds. Returns True when the work is complete."""
        self.capture(math.inf)
        _run_for(self._packing, span_s)
        return self.size_bytes > 0

    def restore(self) -> ClusterModel:
        """Build a new model from the checkpoint."""
        self.pack(math.inf)
        contents, columns = self._unpack()
        reader = ColumnReader(columns)
        reader.linked = dict(zip(contents.partition_ids, chain.from_iterable(map(reader.read, contents.partitions)), strict=True))
        deferred = dict(zip(contents.immutable_ids, reader.read(contents.immutables), strict=True))
        for object_id, plan in contents.large_objects.items():
            deferred[object_id] = reader.read(plan)[0]
        model: ClusterModel = CheckpointUnpickler(_decompress(self._model), self._shared, deferred).load()
        return model

    def _capturing_steps(self, model: ClusterModel) -> Iterator[None]:
        file = io.BytesIO()
        pickler = ModelPickler(file, self._shared, model)
        pickler.dump(model)
        self._model = file.getvalue()
        writer = ColumnWriter(Partition)
        large_objects = {}
        for object_id, original in pickler.large_objects.items():
            yield
            large_objects[object_id] = writer.copy([original])
        linked = list(writer.linked.values())
        partitions: list[Plan] = []
        for start in range(0, len(linked), PARTITIONS_PER_STEP):
            yield
            partitions.append(writer.copy_objects(Partition, linked[start : start + PARTITIONS_PER_STEP]))
        immutables = writer.keep(pickler.immutables.values())
        lengths = [len(column) for column in writer.columns]
        contents = _Contents(list(writer.linked), partitions, list(pickler.immutables), immutables, large_objects, lengths)
        self._packing = self._packing_steps(contents, writer.columns)
        self.is_captured = True

    def _packing_steps(self, contents: _Contents, columns: list[list[Any]]) -> Iterator[None]:
        file = io.BytesIO()
        pickler = SharingPickler(file, self._shared)
        pickler.dump(contents)
        interned: dict[type, dict[object, object]] = {}
        for column in columns:
            for start in range(0, len(column), VALUES_PER_STEP):
                yield
                pickler.dump(_intern_tuples(column[start : start + VALUES_PER_STEP], interned))
        yield
        self._model = _compress(self._model)
        self._columns = _compress(file.getvalue())
        references = sum(len(item) if isinstance(item, list) else 1 for item in self._shared)
        self.size_bytes = len(self._model) + len(self._columns) + REFERENCE_BYTES * references

    def _unpack(self) -> tuple[_Contents, list[list[Any]]]:
        unpickler = CheckpointUnpickler(_decompress(self._columns), self._shared, {})
        contents: _Contents = unpickler.load()
        columns = []
        for length in contents.column_lengths:
            column: list[Any] = []
            while len(column) < length:
                column += unpickler.load()
            columns.append(column)
        return contents, columns


def _run_for(steps: Iterator[None], span_s: float) -> None:
    until_s = perf_counter() + span_s
    for _ in steps:
        if perf_counter() >= until_s:
            break


def _intern_tuples(values: list[Any], interned: dict[type, dict[object, object]]) -> list[Any]:
    """Replace equal tuples with a single object, so that pickle writes each value only once. Most replicas have identical segments, configs
    and epochs.
    """
    kind = type(values[0])
    if not issubclass(kind, tuple) or set(map(type, values)) != {kind}:
        return values
    known = interned.setdefault(kind, {})
    try:
        return [known.setdefault(value, value) for value in values]
    except TypeError:  # Not every tuple is hashable.
        return values


def _compress(data: bytes) -> bytes:
    return bytes(cramjam.zstd.compress(data, level=1))


def _decompress(data: bytes) -> io.BytesIO:
    return io.BytesIO(cramjam.zstd.decompress(data))
