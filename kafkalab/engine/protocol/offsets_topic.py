"""The ``__consumer_offsets`` record types: committed offsets, groups and group members.

Each key class corresponds to one record type. See Kafka's schemas for field descriptions. Types 9 and 18 were removed before they were ever
released.

Some fields have a null default in Kafka's JSON schemas. Kafka's generated classes ignore that default and use an empty array or message
instead. A null in such a field is therefore written explicitly, because Kafka would read an omitted field as empty.
"""

# It is safe to call kafka_field in dataclass defaults: it works like dataclasses.field, and all default values passed to it are immutable.
# ruff: noqa: RUF009

import struct
import uuid
from dataclasses import dataclass
from functools import lru_cache
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.protocol.layout import kafka_field as _f
from kafkalab.engine.protocol.primitives import uuid_of
from kafkalab.engine.protocol.record_parts import RecordKey, RecordTypes, RecordValue, decode_key, decode_value, leading_int16


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class GroupRecordKey(RecordKey):
    """The key for a record that belongs to a group."""

    group_id: str = _f("string")


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class GroupMemberRecordKey(RecordKey):
    """The key for a record that belongs to a group member."""

    group_id: str = _f("string")
    member_id: str = _f("string")


# --- offsets and classic groups ------------------------------------------------------------------


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class OffsetCommitKey(RecordKey):
    """The record key for a group's committed offset in a partition. Brokers before 0.9 wrote the same record as type 0."""

    TYPE = 1
    group: str = _f("string")
    topic: str = _f("string")
    partition: int = _f("int32")


@dataclass(slots=True, kw_only=True)
class OffsetCommitValue(RecordValue):
    """A committed offset: the next offset that the group will consume.

    Every commit creates an instance. The dataclass is not frozen, because frozen instances take twice as long to create.
    """

    VERSION = 4
    FLEXIBLE_SINCE = 4
    offset: int = _f("int64")
    leader_epoch: int = _f("int32", -1, since=3)
    metadata: str = _f("string", "")
    commit_timestamp: int = _f("int64")
    expire_timestamp: int = _f("int64", -1, since=1, until=1)
    """The time at which the offset expires. It is set only if the commit request specified a retention time. The default of -1 means that
    the broker's retention applies.
    """
    topic_id: uuid.UUID | None = _f("uuid", None, since=4, tag=0, nullable=True)

    @property
    def written_version(self) -> int:
        """Return the version to write. Only version 1 supports a per-offset expiry time."""
        return 1 if self.expire_timestamp >= 0 else self.VERSION


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class GroupMetadataKey(RecordKey):
    """The record key for a classic group's metadata."""

    TYPE = 2
    group: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MemberMetadata(ByFields):
    """The persisted metadata of a classic group member."""

    member_id: str = _f("string")
    group_instance_id: str | None = _f("string", None, since=3, nullable=True)
    client_id: str = _f("string")
    client_host: str = _f("string")
    rebalance_timeout: int = _f("int32", -1, since=1)
    session_timeout: int = _f("int32")
    subscription: bytes = _f("bytes")
    assignment: bytes = _f("bytes")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupMetadataValue(RecordValue):
    """A classic group's metadata for one generation, including the protocol and each member's assignment."""

    VERSION = 4
    FLEXIBLE_SINCE = 4
    protocol_type: str = _f("string")
    generation: int = _f("int32")
    protocol: str | None = _f("string", nullable=True)
    leader: str | None = _f("string", nullable=True)
    current_state_timestamp: int = _f("int64", -1, since=2)
    members: tuple[MemberMetadata, ...] = _f("[]entity", (), of=MemberMetadata)

    @property
    def written_version(self) -> int:
        """Return the record version to write. Kafka 4.3 can read version 4 but still writes version 3."""
        return 3


# --- shared by several protocols ----------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicPartitions(ByFields):
    """A list of partitions in a single topic."""

    topic_id: uuid.UUID = _f("uuid")
    partitions: tuple[int, ...] = _f("[]int32", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class EpochedPartitions(ByFields):
    """A list of partitions in a single topic, along with the member epoch at which each partition was assigned."""

    topic_id: uuid.UUID = _f("uuid")
    partitions: tuple[int, ...] = _f("[]int32", ())
    assignment_epochs: tuple[int, ...] | None = _f("[]int32", (), tag=0, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class KeyValue(ByFields):
    """A config entry or a tag."""

    key: str = _f("string")
    value: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupMetadata(RecordValue):
    """The group epoch, and a hash of the topic metadata as of that epoch."""

    epoch: int = _f("int32")
    metadata_hash: int = _f("int64", 0, tag=0)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TargetAssignmentMetadata(RecordValue):
    """The epoch of a group's target assignment."""

    assignment_epoch: int = _f("int32")
    assignment_timestamp: int = _f("int64", 0, tag=0)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TargetAssignment(RecordValue):
    """A member's partitions in the target assignment."""

    topic_partitions: tuple[TopicPartitions, ...] = _f("[]entity", (), of=TopicPartitions)


# --- consumer groups (KIP-848) -------------------------------------------------------------------


class ConsumerGroupMetadataKey(GroupRecordKey):
    """The record key for a consumer group's epoch."""

    __slots__ = ()
    TYPE = 3


class ConsumerGroupPartitionMetadataKey(GroupRecordKey):
    """The record key for a consumer group's topic metadata. Written by Kafka versions before 4.1."""

    __slots__ = ()
    TYPE = 4


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionRacks(ByFields):
    """The racks that host a partition's replicas."""

    partition: int = _f("int32")
    racks: tuple[str, ...] = _f("[]string", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class SubscribedTopicMetadata(ByFields):
    """A topic that the group subscribes to."""

    topic_id: uuid.UUID = _f("uuid")
    topic_name: str = _f("string")
    num_partitions: int = _f("int32")
    partition_metadata: tuple[PartitionRacks, ...] = _f("[]entity", (), of=PartitionRacks)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConsumerGroupPartitionMetadataValue(RecordValue):
    """The topics that the group subscribes to."""

    topics: tuple[SubscribedTopicMetadata, ...] = _f("[]entity", (), of=SubscribedTopicMetadata)


class ConsumerGroupMemberMetadataKey(GroupMemberRecordKey):
    """The record key for a member's metadata and subscription."""

    __slots__ = ()
    TYPE = 5


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClassicProtocol(ByFields):
    """An assignor that a classic member supports, and the member's subscription metadata for that assignor."""

    name: str = _f("string")
    metadata: bytes = _f("bytes")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClassicMemberMetadata(ByFields):
    """Metadata for a consumer group member that still uses the classic protocol."""

    session_timeout_ms: int = _f("int32", 0)
    supported_protocols: tuple[ClassicProtocol, ...] = _f("[]entity", (), of=ClassicProtocol)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConsumerGroupMemberMetadataValue(RecordValue):
    """A member's metadata and subscription."""

    instance_id: str | None = _f("string", nullable=True)
    rack_id: str | None = _f("string", nullable=True)
    client_id: str = _f("string")
    client_host: str = _f("string")
    subscribed_topic_names: tuple[str, ...] = _f("[]string", ())
    subscribed_topic_regex: str | None = _f("string", nullable=True)
    rebalance_timeout_ms: int = _f("int32", -1)
    server_assignor: str | None = _f("string", nullable=True)
    classic_member_metadata: ClassicMemberMetadata | None = _f(
        "entity", ClassicMemberMetadata(), tag=0, nullable=True, of=ClassicMemberMetadata
    )


class ConsumerGroupTargetAssignmentMetadataKey(GroupRecordKey):
    """The record key for the target assignment epoch."""

    __slots__ = ()
    TYPE = 6


class ConsumerGroupTargetAssignmentMemberKey(GroupMemberRecordKey):
    """The record key for a member's target assignment."""

    __slots__ = ()
    TYPE = 7


class ConsumerGroupCurrentMemberAssignmentKey(GroupMemberRecordKey):
    """The record key for a member's current assignment."""

    __slots__ = ()
    TYPE = 8


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConsumerGroupCurrentMemberAssignmentValue(RecordValue):
    """A member's epoch, assigned partitions and partitions pending revocation."""

    member_epoch: int = _f("int32")
    previous_member_epoch: int = _f("int32")
    state: int = _f("int8")
    assigned_partitions: tuple[EpochedPartitions, ...] = _f("[]entity", (), of=EpochedPartitions)
    partitions_pending_revocation: tuple[EpochedPartitions, ...] = _f("[]entity", (), of=EpochedPartitions)


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class ConsumerGroupRegularExpressionKey(RecordKey):
    """The record key for a regular expression subscription."""

    TYPE = 16
    group_id: str = _f("string")
    regular_expression: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConsumerGroupRegularExpressionValue(RecordValue):
    """The topics that the regular expression matched."""

    topics: tuple[str, ...] = _f("[]string", ())
    version: int = _f("int64")
    """The version of the metadata image that was used to resolve the regular expression."""
    timestamp: int = _f("int64")


# --- share groups --------------------------------------------------------------------------------


class ShareGroupMemberMetadataKey(GroupMemberRecordKey):
    """The record key for a member's metadata and subscription."""

    __slots__ = ()
    TYPE = 10


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ShareGroupMemberMetadataValue(RecordValue):
    """A member's metadata and subscription."""

    rack_id: str | None = _f("string", nullable=True)
    client_id: str = _f("string")
    client_host: str = _f("string")
    subscribed_topic_names: tuple[str, ...] = _f("[]string", ())


class ShareGroupMetadataKey(GroupRecordKey):
    """The record key for a share group's epoch."""

    __slots__ = ()
    TYPE = 11


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ShareGroupMetadataValue(RecordValue):
    """A share group's epoch, and a hash of the topic metadata."""

    epoch: int = _f("int32")
    metadata_hash: int = _f("int64")


class ShareGroupTargetAssignmentMetadataKey(GroupRecordKey):
    """The record key for the target assignment epoch."""

    __slots__ = ()
    TYPE = 12


class ShareGroupTargetAssignmentMemberKey(GroupMemberRecordKey):
    """The record key for a member's target assignment."""

    __slots__ = ()
    TYPE = 13


class ShareGroupCurrentMemberAssignmentKey(GroupMemberRecordKey):
    """The record key for a member's current assignment."""

    __slots__ = ()
    TYPE = 14


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ShareGroupCurrentMemberAssignmentValue(RecordValue):
    """A member's epoch and partitions."""

    member_epoch: int = _f("int32")
    previous_member_epoch: int = _f("int32")
    state: int = _f("int8")
    assigned_partitions: tuple[TopicPartitions, ...] = _f("[]entity", (), of=TopicPartitions)


class ShareGroupStatePartitionMetadataKey(GroupRecordKey):
    """The key of the record that tracks which partitions have share group state."""

    __slots__ = ()
    TYPE = 15


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NamedPartitions(ByFields):
    """A list of partitions together with the topic name."""

    topic_id: uuid.UUID = _f("uuid")
    topic_name: str = _f("string")
    partitions: tuple[int, ...] = _f("[]int32", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicName(ByFields):
    """A topic's id and name."""

    topic_id: uuid.UUID = _f("uuid")
    topic_name: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ShareGroupStatePartitionMetadataValue(RecordValue):
    """Tracks which partitions have share group state, grouped by status: initializing, initialized or deleting."""

    initializing_topics: tuple[NamedPartitions, ...] = _f("[]entity", (), of=NamedPartitions)
    initialized_topics: tuple[NamedPartitions, ...] = _f("[]entity", (), of=NamedPartitions)
    deleting_topics: tuple[TopicName, ...] = _f("[]entity", (), of=TopicName)


# --- streams groups ------------------------------------------------------------------------------


class StreamsGroupMetadataKey(GroupRecordKey):
    """The record key for a streams group's epoch."""

    __slots__ = ()
    TYPE = 17


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsGroupMetadataValue(RecordValue):
    """A streams group's epoch, and the inputs used to compute its latest assignment."""

    epoch: int = _f("int32")
    metadata_hash: int = _f("int64")
    validated_topology_epoch: int = _f("int32", -1, tag=0)
    last_assignment_configs: tuple[KeyValue, ...] | None = _f("[]entity", (), tag=1, nullable=True, of=KeyValue)


class StreamsGroupMemberMetadataKey(GroupMemberRecordKey):
    """The record key for a member's metadata."""

    __slots__ = ()
    TYPE = 19


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsEndpoint(ByFields):
    """The endpoint on which a member serves interactive queries."""

    host: str = _f("string")
    port: int = _f("uint16")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsGroupMemberMetadataValue(RecordValue):
    """A member of a streams group."""

    instance_id: str | None = _f("string", nullable=True)
    rack_id: str | None = _f("string", nullable=True)
    client_id: str = _f("string")
    client_host: str = _f("string")
    rebalance_timeout_ms: int = _f("int32", -1)
    topology_epoch: int = _f("int32")
    process_id: str = _f("string")
    user_endpoint: StreamsEndpoint | None = _f("entity", None, nullable=True, of=StreamsEndpoint)
    client_tags: tuple[KeyValue, ...] = _f("[]entity", (), of=KeyValue)


class StreamsGroupTargetAssignmentMetadataKey(GroupRecordKey):
    """The record key for the target assignment epoch."""

    __slots__ = ()
    TYPE = 20


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class Tasks(ByFields):
    """A list of tasks in a single subtopology."""

    subtopology_id: str = _f("string")
    partitions: tuple[int, ...] = _f("[]int32", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class EpochedTasks(ByFields):
    """A list of tasks in a single subtopology, along with the member epoch at which each task was assigned."""

    subtopology_id: str = _f("string")
    partitions: tuple[int, ...] = _f("[]int32", ())
    assignment_epochs: tuple[int, ...] | None = _f("[]int32", (), tag=0, nullable=True)


class StreamsGroupTargetAssignmentMemberKey(GroupMemberRecordKey):
    """The record key for a member's target assignment."""

    __slots__ = ()
    TYPE = 21


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsGroupTargetAssignmentMemberValue(RecordValue):
    """A member's tasks in the target assignment."""

    active_tasks: tuple[Tasks, ...] = _f("[]entity", (), of=Tasks)
    standby_tasks: tuple[Tasks, ...] = _f("[]entity", (), of=Tasks)
    warmup_tasks: tuple[Tasks, ...] = _f("[]entity", (), of=Tasks)


class StreamsGroupCurrentMemberAssignmentKey(GroupMemberRecordKey):
    """The record key for a member's current assignment."""

    __slots__ = ()
    TYPE = 22


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsGroupCurrentMemberAssignmentValue(RecordValue):
    """A member's epoch, assigned tasks and tasks pending revocation."""

    member_epoch: int = _f("int32")
    previous_member_epoch: int = _f("int32")
    state: int = _f("int8")
    active_tasks: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)
    standby_tasks: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)
    warmup_tasks: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)
    active_tasks_pending_revocation: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)
    standby_tasks_pending_revocation: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)
    warmup_tasks_pending_revocation: tuple[EpochedTasks, ...] = _f("[]entity", (), of=EpochedTasks)


class StreamsGroupTopologyKey(GroupRecordKey):
    """The record key for a streams group's topology."""

    __slots__ = ()
    TYPE = 23


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class InternalTopic(ByFields):
    """An internal topic used by a Kafka Streams topology."""

    name: str = _f("string")
    partitions: int = _f("int32")
    replication_factor: int = _f("int16")
    topic_configs: tuple[KeyValue, ...] = _f("[]entity", (), of=KeyValue)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CopartitionGroup(ByFields):
    """Topics that must have the same number of partitions. Each topic is given as an index into one of the subtopology's topic lists."""

    source_topics: tuple[int, ...] = _f("[]int16", ())
    source_topic_regex: tuple[int, ...] = _f("[]int16", ())
    repartition_source_topics: tuple[int, ...] = _f("[]int16", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class Subtopology(ByFields):
    """A connected subgraph of a Kafka Streams topology."""

    subtopology_id: str = _f("string")
    source_topics: tuple[str, ...] = _f("[]string", ())
    source_topic_regex: tuple[str, ...] = _f("[]string", ())
    state_changelog_topics: tuple[InternalTopic, ...] = _f("[]entity", (), of=InternalTopic)
    repartition_sink_topics: tuple[str, ...] = _f("[]string", ())
    repartition_source_topics: tuple[InternalTopic, ...] = _f("[]entity", (), of=InternalTopic)
    copartition_groups: tuple[CopartitionGroup, ...] = _f("[]entity", (), of=CopartitionGroup)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class StreamsGroupTopologyValue(RecordValue):
    """The topology of a streams group."""

    epoch: int = _f("int32")
    subtopologies: tuple[Subtopology, ...] = _f("[]entity", (), of=Subtopology)


LEGACY_OFFSET_COMMIT_TYPE: Final = 0

OFFSETS_TOPIC_RECORDS: Final[RecordTypes] = MappingProxyType(
    {LEGACY_OFFSET_COMMIT_TYPE: (OffsetCommitKey, OffsetCommitValue)}
    | {
        key.TYPE: (key, value)
        for key, value in (
            (OffsetCommitKey, OffsetCommitValue),
            (GroupMetadataKey, GroupMetadataValue),
            (ConsumerGroupMetadataKey, GroupMetadata),
            (ConsumerGroupPartitionMetadataKey, ConsumerGroupPartitionMetadataValue),
            (ConsumerGroupMemberMetadataKey, ConsumerGroupMemberMetadataValue),
            (ConsumerGroupTargetAssignmentMetadataKey, TargetAssignmentMetadata),
            (ConsumerGroupTargetAssignmentMemberKey, TargetAssignment),
            (ConsumerGroupCurrentMemberAssignmentKey, ConsumerGroupCurrentMemberAssignmentValue),
            (ShareGroupMemberMetadataKey, ShareGroupMemberMetadataValue),
            (ShareGroupMetadataKey, ShareGroupMetadataValue),
            (ShareGroupTargetAssignmentMetadataKey, TargetAssignmentMetadata),
            (ShareGroupTargetAssignmentMemberKey, TargetAssignment),
            (ShareGroupCurrentMemberAssignmentKey, ShareGroupCurrentMemberAssignmentValue),
            (ShareGroupStatePartitionMetadataKey, ShareGroupStatePartitionMetadataValue),
            (ConsumerGroupRegularExpressionKey, ConsumerGroupRegularExpressionValue),
            (StreamsGroupMetadataKey, StreamsGroupMetadataValue),
            (StreamsGroupMemberMetadataKey, StreamsGroupMemberMetadataValue),
            (StreamsGroupTargetAssignmentMetadataKey, TargetAssignmentMetadata),
            (StreamsGroupTargetAssignmentMemberKey, StreamsGroupTargetAssignmentMemberValue),
            (StreamsGroupCurrentMemberAssignmentKey, StreamsGroupCurrentMemberAssignmentValue),
            (StreamsGroupTopologyKey, StreamsGroupTopologyValue),
        )
    }
)
"""Maps each record type to its key class and value class."""

# --- decoding ------------------------------------------------------------------------------------

_PLAIN_OFFSET: Final = struct.Struct(">hqibq3s16s")
"""The layout of a version 4 offset commit value with empty metadata: version, offset, leader epoch, metadata length, commit timestamp,
tagged field header and topic id.
"""
_EMPTY_STRING: Final = 1
_ONLY_TOPIC_ID: Final = b"\1\0\x10"
"""The header of a tagged field section whose only field is the topic id. It encodes a field count of 1, tag 0 and a length of 16 bytes."""
_NO_TOPIC_ID: Final = bytes(16)
_OFFSET_COMMIT_HEAD: Final = b"\0\1"
_INT32: Final = struct.Struct(">i")
NAMES_KEPT_MAX: Final = 10_000


def decode_record(key: bytes | None, value: bytes | None) -> tuple[RecordKey, RecordValue | None]:
    """Decode a ``__consumer_offsets`` record of any type.

    Decoding speed matters, because a coordinator must read its whole log before it accepts requests. Nearly all records are offset commits,
    so their usual format has a fast path. That path is four times as fast as :func:`decode_key` and :func:`decode_value`.

    :raises DecodeError: if the bytes are not a valid record.
    """
    if key is not None and key[:2] == _OFFSET_COMMIT_HEAD and (names := _group_and_topic(key[2:-4])) is not None:
        decoded: RecordKey = OffsetCommitKey(*names, _INT32.unpack_from(key, len(key) - 4)[0])
        if value is not None and len(value) == _PLAIN_OFFSET.size:
            version, offset, leader_epoch, metadata, timestamp, tags, topic_id = _PLAIN_OFFSET.unpack(value)
            if version == OffsetCommitValue.VERSION and metadata == _EMPTY_STRING and tags == _ONLY_TOPIC_ID and topic_id != _NO_TOPIC_ID:
                return decoded, OffsetCommitValue(
                    offset=offset, leader_epoch=leader_epoch, commit_timestamp=timestamp, topic_id=uuid_of(topic_id)
                )
    else:
        decoded = decode_key(OFFSETS_TOPIC_RECORDS, key)
    if value is None:
        return decoded, None
    assert key is not None, "it has been decoded"
    return decoded, decode_value(OFFSETS_TOPIC_RECORDS[leading_int16(key)][1], value)


@lru_cache(maxsize=NAMES_KEPT_MAX)
def _group_and_topic(data: bytes) -> tuple[str, str] | None:
    """Decode the group id and topic name in an offset commit key, or return None if they are malformed.

    The result is cached, so that offsets with the same group and topic share the same string objects.
    """
    if len(data) < 4:
        return None
    topic_at = 2 + (data[0] << 8 | data[1])
    if topic_at > len(data) - 2 or topic_at + 2 + (data[topic_at] << 8 | data[topic_at + 1]) != len(data):
        return None
    try:
        return data[2:topic_at].decode(), data[topic_at + 2 :].decode()
    except UnicodeDecodeError:
        return None
