"""The ``__cluster_metadata`` record types and their encoding.

A record value starts with three unsigned varints: the frame version (1), the record type key and the record version. The record's fields
follow in the flexible encoding.

In requests, a zero UUID is decoded as None. In metadata records it is preserved, because a zero directory id has a special meaning.
"""

# kafka_field works like dataclasses.field, and all default values passed to it are immutable.
# ruff: noqa: RUF009

import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from types import MappingProxyType
from typing import Any, ClassVar, Final, cast

from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.protocol.compiler import Reader, compile_reader, compile_writer, read_with
from kafkalab.engine.protocol.layout import kafka_field as _f
from kafkalab.engine.protocol.layout import layout_of_record
from kafkalab.engine.protocol.primitives import DecodeError, read_uvarint, uvarint

FRAME_VERSION: Final = 1

NO_LEADER: Final = -1
LEADER_UNCHANGED: Final = -2
"""The value of ``PartitionChangeRecord.leader`` that leaves the leader and the leader epoch unchanged."""

DIRECTORY_MIGRATING: Final = ZERO_UUID
DIRECTORY_UNASSIGNED: Final = uuid.UUID(int=1)
DIRECTORY_LOST: Final = uuid.UUID(int=2)

LEADER_RECOVERED: Final = 0
LEADER_RECOVERING: Final = 1

CONFIG_TOPIC: Final = 2
CONFIG_BROKER: Final = 4
CONFIG_CLIENT_METRICS: Final = 16
CONFIG_GROUP: Final = 32

NO_MIGRATION: Final = 0
IN_MIGRATION: Final = 1
"""The metadata has been copied from ZooKeeper, and changes are written to both KRaft and ZooKeeper (KIP-866)."""
PRE_MIGRATION: Final = 2
POST_MIGRATION: Final = 3


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerEndpoint(ByFields):
    """A listener endpoint on a broker or controller."""

    name: str = _f("string")
    host: str = _f("string")
    port: int = _f("uint16")
    security_protocol: int = _f("int16", 0)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FeatureRange(ByFields):
    """The range of levels that a node supports for a feature."""

    name: str = _f("string")
    min_supported_version: int = _f("int16")
    max_supported_version: int = _f("int16")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class QuotaEntity(ByFields):
    """One component of a quota entity, such as a user or client id. A null name means the default entity."""

    entity_type: str = _f("string")
    entity_name: str | None = _f("string", nullable=True)


class MetadataRecord(ByFields):
    """Base class for metadata records. Each subclass declares its type key and its newest version.

    The newest record versions correspond to metadata.version 4.3-IV0.
    """

    __slots__ = ()
    KEY: ClassVar[int]
    VERSION: ClassVar[int] = 0


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RegisterBrokerRecord(MetadataRecord):
    """Registers a broker, replacing any earlier registration with the same id."""

    KEY = 0
    VERSION = 4
    broker_id: int = _f("int32")
    is_migrating_zk_broker: bool = _f("bool", False, since=2)
    incarnation_id: uuid.UUID = _f("uuid")
    broker_epoch: int = _f("int64")
    end_points: tuple[BrokerEndpoint, ...] = _f("[]entity", (), of=BrokerEndpoint)
    features: tuple[FeatureRange, ...] = _f("[]entity", (), of=FeatureRange)
    rack: str | None = _f("string", None, nullable=True)
    fenced: bool = _f("bool", True)
    in_controlled_shutdown: bool = _f("bool", False, since=1)
    log_dirs: tuple[uuid.UUID, ...] = _f("[]uuid", (), since=3, tag=0)
    cordoned_log_dirs: tuple[uuid.UUID, ...] | None = _f("[]uuid", None, since=4, tag=1, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class UnregisterBrokerRecord(MetadataRecord):
    """Removes a broker's registration."""

    KEY = 1
    broker_id: int = _f("int32")
    broker_epoch: int = _f("int64")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TopicRecord(MetadataRecord):
    """Creates a topic. Its partitions are added by separate records."""

    KEY = 2
    name: str = _f("string")
    topic_id: uuid.UUID = _f("uuid")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionRecord(MetadataRecord):
    """The complete state of a partition."""

    KEY = 3
    VERSION = 2
    partition_id: int = _f("int32")
    topic_id: uuid.UUID = _f("uuid")
    replicas: tuple[int, ...] = _f("[]int32")
    isr: tuple[int, ...] = _f("[]int32")
    removing_replicas: tuple[int, ...] = _f("[]int32", ())
    adding_replicas: tuple[int, ...] = _f("[]int32", ())
    leader: int = _f("int32", NO_LEADER)
    leader_recovery_state: int = _f("int8", LEADER_RECOVERED, tag=0)
    leader_epoch: int = _f("int32", 0)
    partition_epoch: int = _f("int32", 0)
    directories: tuple[uuid.UUID, ...] = _f("[]uuid", (), since=1)
    eligible_leader_replicas: tuple[int, ...] | None = _f("[]int32", None, since=2, tag=1, nullable=True)
    last_known_elr: tuple[int, ...] | None = _f("[]int32", None, since=2, tag=2, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ConfigRecord(MetadataRecord):
    """Sets a config for a topic, broker, client metrics subscription or group. A null value removes the config."""

    KEY = 4
    resource_type: int = _f("int8")
    resource_name: str = _f("string")
    name: str = _f("string")
    value: str | None = _f("string", nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class PartitionChangeRecord(MetadataRecord):
    """Updates some fields of a partition and increments the partition epoch. Setting a leader also increments the leader epoch."""

    KEY = 5
    VERSION = 2
    partition_id: int = _f("int32")
    topic_id: uuid.UUID = _f("uuid")
    isr: tuple[int, ...] | None = _f("[]int32", None, tag=0, nullable=True)
    leader: int = _f("int32", LEADER_UNCHANGED, tag=1)
    replicas: tuple[int, ...] | None = _f("[]int32", None, tag=2, nullable=True)
    removing_replicas: tuple[int, ...] | None = _f("[]int32", None, tag=3, nullable=True)
    adding_replicas: tuple[int, ...] | None = _f("[]int32", None, tag=4, nullable=True)
    leader_recovery_state: int = _f("int8", -1, tag=5)
    directories: tuple[uuid.UUID, ...] | None = _f("[]uuid", None, since=1, tag=8, nullable=True)
    eligible_leader_replicas: tuple[int, ...] | None = _f("[]int32", None, since=2, tag=6, nullable=True)
    last_known_elr: tuple[int, ...] | None = _f("[]int32", None, since=2, tag=7, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FenceBrokerRecord(MetadataRecord):
    """Fences a broker. Only old metadata versions use this record."""

    KEY = 7
    id: int = _f("int32")
    epoch: int = _f("int64")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class UnfenceBrokerRecord(MetadataRecord):
    """Unfences a broker. Only old metadata versions use this record."""

    KEY = 8
    id: int = _f("int32")
    epoch: int = _f("int64")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RemoveTopicRecord(MetadataRecord):
    """Deletes a topic, along with its partitions and configs."""

    KEY = 9
    topic_id: uuid.UUID = _f("uuid")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class DelegationTokenRecord(MetadataRecord):
    """A delegation token."""

    KEY = 10
    owner: str = _f("string")
    requester: str = _f("string")
    renewers: tuple[str, ...] = _f("[]string", ())
    issue_timestamp: int = _f("int64")
    max_timestamp: int = _f("int64")
    expiration_timestamp: int = _f("int64")
    token_id: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class UserScramCredentialRecord(MetadataRecord):
    """A user's SCRAM credential."""

    KEY = 11
    name: str = _f("string")
    mechanism: int = _f("int8")
    salt: bytes = _f("bytes")
    stored_key: bytes = _f("bytes")
    server_key: bytes = _f("bytes")
    iterations: int = _f("int32")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FeatureLevelRecord(MetadataRecord):
    """A finalized feature level; level 0 removes the feature."""

    KEY = 12
    name: str = _f("string")
    feature_level: int = _f("int16")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClientQuotaRecord(MetadataRecord):
    """A quota for a client entity."""

    KEY = 14
    entity: tuple[QuotaEntity, ...] = _f("[]entity", (), of=QuotaEntity)
    key: str = _f("string")
    value: float = _f("float64")
    remove: bool = _f("bool", False)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ProducerIdsRecord(MetadataRecord):
    """Allocates a block of producer ids to a broker."""

    KEY = 15
    broker_id: int = _f("int32")
    broker_epoch: int = _f("int64")
    next_producer_id: int = _f("int64")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerRegistrationChangeRecord(MetadataRecord):
    """Updates a broker's registration. ``fenced`` is 1 to fence the broker, -1 to unfence it, or 0 for no change."""

    KEY = 17
    VERSION = 3
    broker_id: int = _f("int32")
    broker_epoch: int = _f("int64")
    fenced: int = _f("int8", 0, tag=0)
    in_controlled_shutdown: int = _f("int8", 0, since=1, tag=1)
    log_dirs: tuple[uuid.UUID, ...] = _f("[]uuid", (), since=2, tag=2)
    cordoned_log_dirs: tuple[uuid.UUID, ...] | None = _f("[]uuid", None, since=3, tag=3, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class AccessControlEntryRecord(MetadataRecord):
    """An access control entry."""

    KEY = 18
    id: uuid.UUID = _f("uuid")
    resource_type: int = _f("int8")
    resource_name: str = _f("string")
    pattern_type: int = _f("int8")
    principal: str = _f("string")
    host: str = _f("string")
    operation: int = _f("int8")
    permission_type: int = _f("int8")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RemoveAccessControlEntryRecord(MetadataRecord):
    """Removes an access control entry."""

    KEY = 19
    id: uuid.UUID = _f("uuid")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NoOpRecord(MetadataRecord):
    """A record that does not change any metadata. Writing it advances the high watermark, which shows that the quorum is alive."""

    KEY = 20


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ZkMigrationStateRecord(MetadataRecord):
    """The state of a migration from ZooKeeper (KIP-866)."""

    KEY = 21
    zk_migration_state: int = _f("int8")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RemoveUserScramCredentialRecord(MetadataRecord):
    """Removes a user's SCRAM credential."""

    KEY = 22
    name: str = _f("string")
    mechanism: int = _f("int8")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BeginTransactionRecord(MetadataRecord):
    """Starts a metadata transaction. All records up to the EndTransactionRecord are applied atomically."""

    KEY = 23
    name: str | None = _f("string", None, tag=0, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class EndTransactionRecord(MetadataRecord):
    """Commits the open metadata transaction, applying its records."""

    KEY = 24


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class AbortTransactionRecord(MetadataRecord):
    """Aborts the open metadata transaction, discarding its records."""

    KEY = 25
    reason: str | None = _f("string", None, tag=0, nullable=True)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RemoveDelegationTokenRecord(MetadataRecord):
    """Removes a delegation token."""

    KEY = 26
    token_id: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RegisterControllerRecord(MetadataRecord):
    """A controller's registration."""

    KEY = 27
    controller_id: int = _f("int32")
    incarnation_id: uuid.UUID = _f("uuid")
    zk_migration_ready: bool = _f("bool", False)
    end_points: tuple[BrokerEndpoint, ...] = _f("[]entity", (), of=BrokerEndpoint)
    features: tuple[FeatureRange, ...] = _f("[]entity", (), of=FeatureRange)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ClearElrRecord(MetadataRecord):
    """Clears the eligible leader replicas of a topic, or of all topics if the name is empty."""

    KEY = 28
    topic_name: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class UnregisterControllerRecord(MetadataRecord):
    """Removes a controller's registration."""

    KEY = 29
    controller_id: int = _f("int32")


_RECORD_CLASSES: Final[tuple[type[MetadataRecord], ...]] = (
    RegisterBrokerRecord,
    UnregisterBrokerRecord,
    TopicRecord,
    PartitionRecord,
    ConfigRecord,
    PartitionChangeRecord,
    FenceBrokerRecord,
    UnfenceBrokerRecord,
    RemoveTopicRecord,
    DelegationTokenRecord,
    UserScramCredentialRecord,
    FeatureLevelRecord,
    ClientQuotaRecord,
    ProducerIdsRecord,
    BrokerRegistrationChangeRecord,
    AccessControlEntryRecord,
    RemoveAccessControlEntryRecord,
    NoOpRecord,
    ZkMigrationStateRecord,
    RemoveUserScramCredentialRecord,
    BeginTransactionRecord,
    EndTransactionRecord,
    AbortTransactionRecord,
    RemoveDelegationTokenRecord,
    RegisterControllerRecord,
    ClearElrRecord,
    UnregisterControllerRecord,
)

RECORDS_BY_KEY: Final[Mapping[int, type[MetadataRecord]]] = MappingProxyType({record.KEY: record for record in _RECORD_CLASSES})
"""Maps each record type key to its metadata record class."""


# --- bytes -------------------------------------------------------------------------------------

_HEAD_BYTES: Final = 3
"""The size of the record prefix (frame version, key and version) when each varint fits in one byte."""
RECORDS_KEPT: Final = 8192
"""The maximum number of decoded records to cache. A full cache uses about 6 MB."""
_READERS: Final[dict[bytes, Reader]] = {}
"""Cached decoder functions, keyed by the record's three-byte prefix (frame version, record type and record version)."""


def encode_record(record: MetadataRecord, version: int | None = None) -> bytes:
    """Encode a record's value. The newest record version is used by default."""
    wanted = record.VERSION if version is None else version
    assert 0 <= wanted <= record.VERSION, f"{type(record).__name__} has no version {wanted}"
    out: list[Any] = [uvarint(FRAME_VERSION), uvarint(record.KEY), uvarint(wanted)]
    compile_writer(layout_of_record(type(record), wanted))(out, record)
    return b"".join(out)


@lru_cache(maxsize=RECORDS_KEPT)
def decode_record(data: bytes) -> MetadataRecord:
    """Decode a metadata record's value.

    Results are cached, because all nodes in a process decode the same records at about the same time. Decoded records are immutable, so the
    nodes can safely share them.

    :raises DecodeError: when the bytes are not a known record.
    """
    head = data[:_HEAD_BYTES]
    reader = _READERS.get(head)
    pos = _HEAD_BYTES
    if reader is None:
        kind, version, pos = record_kind(data)
        reader = compile_reader(layout_of_record(kind, version))
        if pos == _HEAD_BYTES:
            _READERS[head] = reader
    record, pos = read_with(reader, data, pos)
    if pos != len(data):
        raise DecodeError(f"{type(record).__name__} is followed by {len(data) - pos} unexpected bytes")
    return cast("MetadataRecord", record)


def record_kind(data: bytes) -> tuple[type[MetadataRecord], int, int]:
    """Parse the prefix of a metadata record. Return the record class, the record version, and the position at which the fields start.

    :raises DecodeError: when the bytes are not a known record.
    """
    try:
        frame_version, pos = read_uvarint(data, 0)
        key, pos = read_uvarint(data, pos)
        version, pos = read_uvarint(data, pos)
    except IndexError:
        raise DecodeError("the record is too short to contain its header") from None
    if frame_version != FRAME_VERSION:
        raise DecodeError(f"frame version {frame_version} is not supported, only {FRAME_VERSION}")
    kind = RECORDS_BY_KEY.get(key)
    if kind is None:
        raise DecodeError(f"there is no metadata record with key {key}")
    if version > kind.VERSION:
        raise DecodeError(f"{kind.__name__} version {version} is newer than the supported version {kind.VERSION}")
    return kind, version, pos
