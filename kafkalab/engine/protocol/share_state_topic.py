"""The ``__share_group_state`` record types, which store each share group's delivery state for each partition."""

# RUF009 is a false positive here: kafka_field works like dataclasses.field, and all default values passed to it are immutable.
# ruff: noqa: RUF009

import uuid
from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from kafkalab.engine.protocol.layout import kafka_field as _f
from kafkalab.engine.protocol.record_parts import RecordKey, RecordTypes, RecordValue


@dataclass(frozen=True, slots=True)
class SharePartitionKey(RecordKey):
    """The record key for a share group's state in one partition."""

    group_id: str = _f("string")
    topic_id: uuid.UUID = _f("uuid")
    partition: int = _f("int32")


class ShareSnapshotKey(SharePartitionKey):
    """The record key for a full snapshot of a share partition's state."""

    __slots__ = ()
    TYPE = 0


class ShareUpdateKey(SharePartitionKey):
    """The record key for an incremental update since the last snapshot."""

    __slots__ = ()
    TYPE = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class StateBatch:
    """A range of consecutive offsets that have the same delivery state."""

    first_offset: int = _f("int64")
    last_offset: int = _f("int64")
    delivery_state: int = _f("int8")
    delivery_count: int = _f("int16")


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareSnapshotValue(RecordValue):
    """The complete delivery state of a share partition."""

    snapshot_epoch: int = _f("int32")
    state_epoch: int = _f("int32")
    leader_epoch: int = _f("int32")
    start_offset: int = _f("int64")
    delivery_complete_count: int = _f("int32", -1, tag=0)
    create_timestamp: int = _f("int64")
    write_timestamp: int = _f("int64")
    state_batches: tuple[StateBatch, ...] = _f("[]entity", (), of=StateBatch)


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareUpdateValue(RecordValue):
    """An incremental update to a share partition's state."""

    snapshot_epoch: int = _f("int32")
    leader_epoch: int = _f("int32")
    start_offset: int = _f("int64")
    delivery_complete_count: int = _f("int32", -1, tag=0)
    state_batches: tuple[StateBatch, ...] = _f("[]entity", (), of=StateBatch)


SHARE_STATE_TOPIC_RECORDS: Final[RecordTypes] = MappingProxyType(
    {
        ShareSnapshotKey.TYPE: (ShareSnapshotKey, ShareSnapshotValue),
        ShareUpdateKey.TYPE: (ShareUpdateKey, ShareUpdateValue),
    }
)
"""Maps each record type to its key class and value class."""
