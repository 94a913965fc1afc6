"""Decodes the ``__remote_log_metadata`` records written by Apache Kafka's tiered storage (KIP-405), matching the Java output."""

# ruff: noqa: RUF009
import uuid
from dataclasses import dataclass
from typing import Final

from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.compiler import compile_reader, read_with
from kafkalab.engine.protocol.layout import kafka_field as _f
from kafkalab.engine.protocol.layout import layout_of_record
from kafkalab.engine.protocol.primitives import DecodeError

_SEGMENT_STATES: Final = {0: "COPY_SEGMENT_STARTED", 1: "COPY_SEGMENT_FINISHED", 2: "DELETE_SEGMENT_STARTED", 3: "DELETE_SEGMENT_FINISHED"}
_PARTITION_STATES: Final = {0: "DELETE_PARTITION_MARKED", 1: "DELETE_PARTITION_STARTED", 2: "DELETE_PARTITION_FINISHED"}


@dataclass(frozen=True, slots=True, kw_only=True)
class _TopicIdPartition:
    name: str = _f("string")
    topic_id: uuid.UUID = _f("uuid")
    partition: int = _f("int32")

    def __str__(self) -> str:
        return f"{uuid_to_text(self.topic_id)}:{self.name}-{self.partition}"


@dataclass(frozen=True, slots=True, kw_only=True)
class _SegmentId:
    partition: _TopicIdPartition = _f("entity", of=_TopicIdPartition)
    id: uuid.UUID = _f("uuid")

    def __str__(self) -> str:
        return f"remoteLogSegmentId=RemoteLogSegmentId{{topicIdPartition={self.partition}, id={uuid_to_text(self.id)}}}"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Epoch:
    leader_epoch: int = _f("int32")
    offset: int = _f("int64")


@dataclass(frozen=True, slots=True, kw_only=True)
class _Segment:
    segment: _SegmentId = _f("entity", of=_SegmentId)
    start_offset: int = _f("int64")
    end_offset: int = _f("int64")
    broker_id: int = _f("int32")
    max_timestamp_ms: int = _f("int64")
    event_ms: int = _f("int64")
    epochs: tuple[_Epoch, ...] = _f("[]entity", (), of=_Epoch)
    size_bytes: int = _f("int32")
    custom: bytes | None = _f("bytes", nullable=True)
    state: int = _f("int8")
    is_txn_index_empty: bool = _f("bool", False, tag=0)

    def __str__(self) -> str:
        epochs = ", ".join(f"{entry.leader_epoch}={entry.offset}" for entry in self.epochs)
        return (
            f"RemoteLogSegmentMetadata{{{self.segment}, startOffset={self.start_offset}, endOffset={self.end_offset}, "
            f"brokerId={self.broker_id}, maxTimestampMs={self.max_timestamp_ms}, eventTimestampMs={self.event_ms}, "
            f"segmentLeaderEpochs={{{epochs}}}, segmentSizeInBytes={self.size_bytes}, {_format_state(self)}, "
            f"txnIdxEmpty={str(self.is_txn_index_empty).lower()}}}"
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class _Update:
    segment: _SegmentId = _f("entity", of=_SegmentId)
    broker_id: int = _f("int32")
    event_ms: int = _f("int64")
    custom: bytes | None = _f("bytes", nullable=True)
    state: int = _f("int8")

    def __str__(self) -> str:
        return f"RemoteLogSegmentMetadataUpdate{{{self.segment}, {_format_state(self)}, {_format_origin(self)}}}"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Deletion:
    partition: _TopicIdPartition = _f("entity", of=_TopicIdPartition)
    broker_id: int = _f("int32")
    event_ms: int = _f("int64")
    state: int = _f("int8")

    def __str__(self) -> str:
        state = _PARTITION_STATES.get(self.state, self.state)
        return f"RemotePartitionDeleteMetadata{{topicPartition={self.partition}, state={state}, {_format_origin(self)}}}"


_BY_HEAD: Final[dict[bytes, type]] = {b"\1\0\0": _Segment, b"\1\1\0": _Update, b"\1\2\0": _Deletion}
"""Record classes, keyed by their header bytes: frame version, API key and record version."""


def remote_metadata_text(data: bytes) -> str:
    """Decode a record value to text.

    :raises DecodeError: when the bytes are not a known record.
    """
    if (kind := _BY_HEAD.get(head := data[:3])) is None:
        raise DecodeError(f"unknown remote log metadata record header {head.hex(' ')}")
    return str(read_with(compile_reader(layout_of_record(kind, 0)), data, len(head))[0])


def _format_state(record: _Segment | _Update) -> str:
    custom = "Optional.empty" if record.custom is None else f"Optional[CustomMetadata{{{len(record.custom)} bytes}}]"
    return f"customMetadata={custom}, state={_SEGMENT_STATES.get(record.state, record.state)}"


def _format_origin(record: _Update | _Deletion) -> str:
    return f"eventTimestampMs={record.event_ms}, brokerId={record.broker_id}"
