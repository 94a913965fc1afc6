"""A recorded run and its file, which is MessagePack compressed with xz."""

import lzma
import math
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

import msgspec

from kafkalab.analysis.recording.classes import Layouts, classes_in, current_layouts, needs_rearranging, rearranged, type_of
from kafkalab.analysis.recording.frames import RecordedFrame, decode_frames, encode_frame, join_frames
from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.ring import RingUpdate
from tests.conformance.status.run import Truth

DIRECTORY: Final = Path(__file__).with_name("runs")
SUFFIX: Final = ".msgpack.xz"


class Fault(NamedTuple):
    """What went wrong in a service, according to the service itself."""

    status: str
    """The status that describes it."""
    since_ms: float
    """The last time at which the service had not reported it yet."""
    partition: int | None = None
    offset: int | None = None
    """The record at which it happened, if a record caused it."""
    repair_ms: float = math.inf
    until_ms: float = math.inf
    """When its repair began, and when the service had caught up again."""


class Subject(NamedTuple):
    """A service in a run, and the truth about it."""

    name: str
    library: str
    mode: str
    group: str
    summary_names: list[str]
    truths: list[tuple[float, Truth]]
    """The truth at each wall-clock time at which it was sampled."""
    fault: Fault | None = None
    earlier_fault: Fault | None = None
    """A fault that was repaired before the other one."""


class LocalInputs(NamedTuple):
    """The inputs of one round of analysis, apart from its events and gauges."""

    requests: RingUpdate
    ledger: list[LedgerUpdate]
    exited_pids: list[int]


class PolledInputs(NamedTuple):
    """What one round of polling has read, apart from its gauges."""

    broker_ids: list[int]
    groups_read: dict[str, float]
    members_read: dict[str, float]
    partitions_read: dict[TopicPartition, float]


class RecordedRun(NamedTuple):
    """Each frame belongs to the inputs at the same index, and holds the gauges that have changed."""

    subjects: list[Subject]
    local_frames: list[RecordedFrame]
    local_inputs: list[LocalInputs]
    polled_frames: list[RecordedFrame]
    polled_inputs: list[PolledInputs]
    logs: dict[TopicPartition, bytes]
    """The batches of the topics that the services read, for the lookups of an attached cluster."""


class _Parts(NamedTuple):
    subjects: list[Subject]
    local_inputs: list[LocalInputs]
    polled_inputs: list[PolledInputs]
    logs: dict[TopicPartition, bytes]


class _Frames(msgspec.Struct):
    data: bytes
    items: int
    """The number of events and gauges. The decoder of recordings skips those that it cannot read, which a test must notice."""


class _File(msgspec.Struct):
    layouts: dict[str, list[str]]
    """The field names of each named tuple, so that a run stays readable when fields are added."""
    parts: msgspec.Raw
    local_frames: _Frames
    polled_frames: _Frames


def run_names() -> list[str]:
    return sorted(path.name.removesuffix(SUFFIX) for path in DIRECTORY.glob(f"*{SUFFIX}"))


def encode_run(run: RecordedRun) -> bytes:
    parts = _Parts(run.subjects, run.local_inputs, run.polled_inputs, run.logs)
    encoded = msgspec.Raw(msgspec.msgpack.encode(_plain(parts)))
    layouts = {name: list(fields) for name, fields in {**current_layouts(), **_own_layouts()}.items()}
    return lzma.compress(msgspec.msgpack.encode(_File(layouts, encoded, _pack(run.local_frames), _pack(run.polled_frames))))


def decode_run(data: bytes) -> RecordedRun:
    file = msgspec.msgpack.decode(lzma.decompress(data), type=_File)
    stored = msgspec.msgpack.decode(file.parts)
    if needs_rearranging(_Parts, file.layouts):
        stored = rearranged(stored, type_of(_Parts), file.layouts)
    parts = msgspec.convert(stored, _Parts, strict=False)
    local_frames = _unpack(file.local_frames, file.layouts)
    polled_frames = _unpack(file.polled_frames, file.layouts)
    return RecordedRun(parts.subjects, local_frames, parts.local_inputs, polled_frames, parts.polled_inputs, parts.logs)


def load_run(name: str) -> RecordedRun:
    return decode_run((DIRECTORY / f"{name}{SUFFIX}").read_bytes())


def _own_layouts() -> Layouts:
    return {each.cls.__name__: tuple(field.name for field in each.fields) for each in classes_in(type_of(_Parts))}


def _plain(value: Any) -> object:
    """Convert the inputs to types that MessagePack has. A topic ID has 128 bits, so it becomes text."""
    if isinstance(value, Mapping):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if isinstance(value, Collection) and not isinstance(value, str | bytes | memoryview):
        return tuple(map(_plain, value))
    return str(value) if isinstance(value, int) and value.bit_length() > 63 else value


def _count(frames: Sequence[RecordedFrame]) -> int:
    return sum(len(frame.events) + len(frame.levels) for frame in frames)


def _pack(frames: Sequence[RecordedFrame]) -> _Frames:
    return _Frames(join_frames([encode_frame(frame) for frame in frames]), _count(frames))


def _unpack(stored: _Frames, layouts: Layouts) -> list[RecordedFrame]:
    frames = list(decode_frames(stored.data, layouts, -math.inf, math.inf))
    assert _count(frames) == stored.items, "some events or gauges no longer match their classes"
    return frames
