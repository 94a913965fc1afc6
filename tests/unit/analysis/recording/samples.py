"""Generates a sample instance of every recordable class from its field types."""

import io
import uuid
from dataclasses import replace
from pathlib import Path
from typing import Any

from msgspec import inspect

from kafkalab.analysis.recording.blocks import Block, read_blocks
from kafkalab.analysis.recording.classes import EVENTS, KEYS, LEVELS_BY_KEY, type_of
from kafkalab.analysis.recording.file import FIRST_LINE
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.telemetry.evidence import SecretMark
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.levels import ReplicaKey, ReplicaLevel

START_MS = 1_800_000_000_000.0
TEXT = joined((translatable("broker {id} lost {count:,} records", "sample").format(id=2, count=12_345), translatable("you"), "한글 {x}"))
_SCALARS = {
    inspect.IntType: 2**40,
    inspect.FloatType: 1_234.5,
    inspect.BoolType: True,
    inspect.StrType: TEXT,
    inspect.BytesType: b"\x00\xff",
    inspect.UUIDType: uuid.UUID(int=7),
}


def sample(described: inspect.Type) -> Any:
    match described:
        case inspect.DataclassType() | inspect.NamedTupleType():
            is_key = described.cls in KEYS.values()
            return described.cls(**{field.name: sample(field.type) for field in described.fields if not (is_key and field.name == "kind")})
        case inspect.VarTupleType() if described.item_type == type_of(SecretMark):
            # A file has no marks, which would give away the lengths of secrets.
            return ()
        case inspect.VarTupleType():
            return (sample(described.item_type),) * 2
        case inspect.FrozenSetType():
            return frozenset({sample(described.item_type)})
        case inspect.TupleType():
            return tuple(map(sample, described.item_types))
        case inspect.DictType():
            return {sample(described.key_type): sample(described.value_type)}
        case inspect.UnionType():
            return sample([type_info for type_info in described.types if not isinstance(type_info, inspect.NoneType)][-1])
        case inspect.LiteralType():
            return described.values[-1]
        case inspect.EnumType():
            return list(described.cls)[-1]
    return _SCALARS[type(described)]


def frame_of_everything() -> RecordedFrame:
    levels = {sample(type_of(KEYS[name])): sample(type_of(level)) for name, level in LEVELS_BY_KEY.items()}
    # A recording keeps only the first word of a command.
    levels = {key: replace(level, command=level.command[:1]) if isinstance(level, Run) else level for key, level in levels.items()}
    return RecordedFrame([sample(type_of(kind)) for kind in EVENTS.values()], levels, 3, START_MS)


def offsets(step: int, partitions: int = 1) -> dict[Any, Any]:
    return {ReplicaKey(1, "orders", at): ReplicaLevel(True, 0, 0, step * 7_919 + at, step, step * at, 1) for at in range(partitions)}


def recording_of(*frames: RecordedFrame) -> Recording:
    recording = Recording()
    for frame in frames:
        recording.add(*frame)
    return recording


def rows_of(recording: Recording) -> list[Row]:
    history = RequestHistory()
    for _ in range(2):
        history.update(recording.read_requests(history.cursor))
    return history.all_rows()


def blocks_of(path: Path) -> list[Block]:
    return list(read_blocks(io.BytesIO(path.read_bytes().removeprefix(FIRST_LINE))))


def content_of(path: Path) -> bytes:
    return b"".join(block.unpack() for block in blocks_of(path))


def last_levels(recording: Recording) -> dict[Any, Any]:
    merged = {key: level for frame in recording.frames() for key, level in frame.levels.items()}
    return {key: level for key, level in merged.items() if level is not None}
