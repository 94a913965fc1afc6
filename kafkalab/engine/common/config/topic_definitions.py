"""Definitions of all topic configs, and the broker configs that provide their defaults."""

from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config.definition import (
    ConfigDefinition,
    ConfigType,
    KafkaVersion,
    ListOf,
    OneOf,
    Range,
    RangeOr,
    ThrottledReplicas,
    UpdateMode,
    Validator,
    index_by_name,
)

_BOOLEAN: Final = ConfigType.BOOLEAN
_STRING: Final = ConfigType.STRING
_INT: Final = ConfigType.INT
_LONG: Final = ConfigType.LONG
_DOUBLE: Final = ConfigType.DOUBLE
_LIST: Final = ConfigType.LIST
_LONG_MAX: Final = "9223372036854775807"
_CODECS: Final = ("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")


def _define(
    name: str, kind: ConfigType, default: str | None, valid: Validator | None = None, *, is_internal: bool = False, doc: str
) -> ConfigDefinition:
    return ConfigDefinition(name, kind, default, valid, doc, UpdateMode.CLUSTER_WIDE, is_internal=is_internal)


TOPIC_DEFINITIONS: Final = (
    _define(
        "cleanup.policy",
        _LIST,
        "delete",
        ListOf(("compact", "delete")),
        doc=translatable(
            "The cleanup policy for old segments: 'delete' removes them by age or size, and 'compact' keeps the latest record "
            "for each key. You can specify both. An empty list keeps all records."
        ),
    ),
    _define(
        "compression.type",
        _STRING,
        "producer",
        OneOf(_CODECS),
        doc=translatable("The compression codec for stored batches. 'producer' keeps the codec used by the producer."),
    ),
    _define(
        "compression.gzip.level",
        _INT,
        "-1",
        RangeOr(1, 9, -1),
        doc=translatable("The compression level to use when compression.type is gzip; -1 is gzip's default."),
    ),
    _define("compression.lz4.level", _INT, "9", Range(1, 17), doc=translatable("The compression level when compression.type is lz4.")),
    _define(
        "compression.zstd.level", _INT, "3", Range(-131072, 22), doc=translatable("The compression level when compression.type is zstd.")
    ),
    _define(
        "delete.retention.ms",
        _LONG,
        "86400000",
        Range(0),
        doc=translatable(
            "How long a compacted topic keeps tombstones. Consumers that read from the beginning need the tombstones to see which "
            "keys were deleted."
        ),
    ),
    _define(
        "errors.deadletterqueue.group.enable",
        _BOOLEAN,
        "false",
        doc=translatable("Whether share groups can use this topic as a dead-letter queue."),
    ),
    _define(
        "file.delete.delay.ms",
        _LONG,
        "60000",
        Range(0),
        doc=translatable("How long a deleted segment's files stay on disk before they are removed."),
    ),
    _define(
        "flush.messages",
        _LONG,
        _LONG_MAX,
        Range(1),
        doc=translatable(
            "The number of records after which the log is flushed to disk. By default, Kafka relies on replication rather than "
            "flushing for durability."
        ),
    ),
    _define(
        "flush.ms",
        _LONG,
        _LONG_MAX,
        Range(0),
        doc=translatable("The maximum time between flushes of the log to disk. By default, flushing is left to the operating system."),
    ),
    _define(
        "follower.replication.throttled.replicas",
        _LIST,
        "",
        ThrottledReplicas(),
        doc=translatable(
            "The replicas to throttle on the follower side during replication, as a list of partition:broker pairs, or * for all replicas."
        ),
    ),
    _define(
        "index.interval.bytes",
        _INT,
        "4096",
        Range(0),
        doc=translatable("The number of log bytes between offset index entries. Smaller values make lookups faster but the index larger."),
    ),
    _define(
        "leader.replication.throttled.replicas",
        _LIST,
        "",
        ThrottledReplicas(),
        doc=translatable(
            "The replicas to throttle on the leader side during replication, as a list of partition:broker pairs, or * for all replicas."
        ),
    ),
    _define(
        "local.retention.bytes",
        _LONG,
        "-2",
        Range(-2),
        doc=translatable("The maximum size of the local log when tiered storage is enabled. A value of -2 uses retention.bytes."),
    ),
    _define(
        "local.retention.ms",
        _LONG,
        "-2",
        Range(-2),
        doc=translatable("How long local segments are kept when tiered storage is enabled. A value of -2 uses retention.ms."),
    ),
    _define(
        "max.compaction.lag.ms",
        _LONG,
        _LONG_MAX,
        Range(1),
        doc=translatable("The maximum time that a record in a compacted topic can remain uncompacted."),
    ),
    _define(
        "max.decompressed.message.bytes",
        _INT,
        "2147483639",
        Range(1, 2_147_483_639),
        doc=translatable("The maximum size of a single record in a compressed batch, in bytes."),
    ),
    _define(
        "max.message.bytes",
        _INT,
        "1048588",
        Range(0),
        doc=translatable("The largest record batch that is accepted, in bytes, after compression."),
    ),
    _define(
        "message.timestamp.after.max.ms",
        _LONG,
        "3600000",
        Range(0),
        doc=translatable("How far a record's timestamp may be ahead of the broker's clock; records beyond that are rejected."),
    ),
    _define(
        "message.timestamp.before.max.ms",
        _LONG,
        _LONG_MAX,
        Range(0),
        doc=translatable("How far a record's timestamp may be behind the broker's clock; older records are rejected."),
    ),
    _define(
        "message.timestamp.type",
        _STRING,
        "CreateTime",
        OneOf(("CreateTime", "LogAppendTime")),
        doc=translatable("Whether record timestamps are set by the producer (CreateTime) or by the leader on append (LogAppendTime)."),
    ),
    _define(
        "min.cleanable.dirty.ratio",
        _DOUBLE,
        "0.5",
        Range(0, 1),
        doc=translatable("A log is eligible for compaction once at least this fraction of its bytes is uncompacted."),
    ),
    _define(
        "min.compaction.lag.ms",
        _LONG,
        "0",
        Range(0),
        doc=translatable("The minimum time that a record in a compacted topic remains uncompacted."),
    ),
    _define(
        "min.insync.replicas",
        _INT,
        "1",
        Range(1),
        doc=translatable(
            "The minimum number of in-sync replicas required for an acks=all write. While the ISR is below this minimum, such writes "
            "fail with NOT_ENOUGH_REPLICAS and consumers cannot read new records."
        ),
    ),
    _define("preallocate", _BOOLEAN, "false", doc=translatable("Allocate a segment's full size on disk when it is created.")),
    _define(
        "remote.copy.lag.bytes",
        _LONG,
        "-1",
        Range(-1),
        doc=translatable("A segment is copied to remote storage once this many bytes of newer data have been written to the log."),
    ),
    _define("remote.copy.lag.ms", _LONG, "0", Range(-1), doc=translatable("The age at which a segment is copied to remote storage.")),
    _define(
        "remote.log.copy.disable",
        _BOOLEAN,
        "false",
        doc=translatable("Whether to stop copying new segments to remote storage."),
    ),
    _define(
        "remote.log.delete.on.disable",
        _BOOLEAN,
        "false",
        doc=translatable("Whether to delete the topic's remote segments when its tiered storage is disabled."),
    ),
    _define(
        "remote.storage.enable",
        _BOOLEAN,
        "false",
        doc=translatable("Whether to store the topic's old segments in remote storage (tiered storage)."),
    ),
    _define(
        "retention.bytes",
        _LONG,
        "-1",
        doc=translatable("The maximum size of each partition before its oldest segments are deleted. A value of -1 means no limit."),
    ),
    _define(
        "retention.ms", _LONG, "604800000", Range(-1), doc=translatable("The age after which segments are deleted; -1 keeps them forever.")
    ),
    _define(
        "segment.bytes",
        _INT,
        "1073741824",
        Range(1048576),
        doc=translatable(
            "The maximum size of a segment before a new one is rolled. Deletion and compaction apply to whole segments and skip the "
            "active segment."
        ),
    ),
    _define(
        "segment.index.bytes",
        _INT,
        "10485760",
        Range(4),
        doc=translatable("The maximum size of a segment's offset index. A new segment is rolled when the index is full."),
    ),
    _define(
        "segment.jitter.ms",
        _LONG,
        "0",
        Range(0),
        doc=translatable("The maximum random jitter subtracted from segment.ms, so that segments do not all roll at the same time."),
    ),
    _define(
        "segment.ms",
        _LONG,
        "604800000",
        Range(1),
        doc=translatable("The time after which a new segment is rolled, even if the active segment is not full."),
    ),
    _define(
        "unclean.leader.election.enable",
        _BOOLEAN,
        "false",
        doc=translatable("Whether a replica outside the ISR can be elected leader as a last resort, even though records may be lost."),
    ),
    _define(
        "internal.segment.bytes",
        _INT,
        None,
        is_internal=True,
        doc=translatable("For testing only. Same as segment.bytes, but allows sizes below the usual minimum."),
    ),
)

TOPIC_CONFIGS: Final[Mapping[str, ConfigDefinition]] = MappingProxyType(index_by_name(TOPIC_DEFINITIONS))
"""The topic config definitions, keyed by name."""

RETIRED_TOPIC_CONFIGS: Final = index_by_name(
    (
        _define("message.downconversion.enable", _BOOLEAN, "true", doc="Whether consumers can fetch in message formats 0 and 1."),
        _define("message.format.version", _STRING, "3.0-IV1", KafkaVersion(), doc="No effect: records are written in message format 2."),
        _define(
            "message.timestamp.difference.max.ms",
            _LONG,
            _LONG_MAX,
            Range(0),
            doc="No effect in KafkaLab. Use message.timestamp.before.max.ms and message.timestamp.after.max.ms.",
        ),
    )
)
"""Kafka 3.9 topic configs that were removed in Kafka 4. DescribeConfigs lists them only in ZooKeeper mode, and only if they are set."""

ZOOKEEPER_SEGMENT_BYTES: Final = Range(14)
ZOOKEEPER_TOPIC_CONFIGS: Final[Mapping[str, ConfigDefinition]] = MappingProxyType(
    {**TOPIC_CONFIGS, **RETIRED_TOPIC_CONFIGS, "segment.bytes": replace(TOPIC_CONFIGS["segment.bytes"], valid=ZOOKEEPER_SEGMENT_BYTES)}
)
"""The topic config definitions for ZooKeeper mode.

KRaft nodes also use them to parse stored values, because a migrated cluster keeps the values that were set in ZooKeeper mode.
"""

MINUTE_MS: Final = 60_000
HOUR_MS: Final = 3_600_000


class Synonym(NamedTuple):
    """A broker config that provides the default for a topic config, along with the unit conversion factor."""

    broker_name: str
    factor: int = 1


def _same_name_synonyms(*names: str) -> dict[str, tuple[Synonym, ...]]:
    return {name: (Synonym(name),) for name in names}


TOPIC_SYNONYMS: Final[Mapping[str, tuple[Synonym, ...]]] = MappingProxyType(
    {
        **_same_name_synonyms(
            "compression.type",
            "compression.gzip.level",
            "compression.lz4.level",
            "compression.zstd.level",
            "min.insync.replicas",
            "unclean.leader.election.enable",
        ),
        "cleanup.policy": (Synonym("log.cleanup.policy"),),
        "delete.retention.ms": (Synonym("log.cleaner.delete.retention.ms"),),
        "file.delete.delay.ms": (Synonym("log.segment.delete.delay.ms"),),
        "flush.messages": (Synonym("log.flush.interval.messages"),),
        "flush.ms": (Synonym("log.flush.interval.ms"), Synonym("log.flush.scheduler.interval.ms")),
        "index.interval.bytes": (Synonym("log.index.interval.bytes"),),
        "local.retention.bytes": (Synonym("log.local.retention.bytes"),),
        "local.retention.ms": (Synonym("log.local.retention.ms"),),
        "max.compaction.lag.ms": (Synonym("log.cleaner.max.compaction.lag.ms"),),
        "max.decompressed.message.bytes": (Synonym("max.decompressed.message.bytes"),),
        "remote.copy.lag.bytes": (Synonym("log.remote.copy.lag.bytes"),),
        "remote.copy.lag.ms": (Synonym("log.remote.copy.lag.ms"),),
        "max.message.bytes": (Synonym("message.max.bytes"),),
        "message.timestamp.after.max.ms": (Synonym("log.message.timestamp.after.max.ms"),),
        "message.timestamp.before.max.ms": (Synonym("log.message.timestamp.before.max.ms"),),
        "message.timestamp.type": (Synonym("log.message.timestamp.type"),),
        "min.cleanable.dirty.ratio": (Synonym("log.cleaner.min.cleanable.ratio"),),
        "min.compaction.lag.ms": (Synonym("log.cleaner.min.compaction.lag.ms"),),
        "preallocate": (Synonym("log.preallocate"),),
        "retention.bytes": (Synonym("log.retention.bytes"),),
        "retention.ms": (
            Synonym("log.retention.ms"),
            Synonym("log.retention.minutes", MINUTE_MS),
            Synonym("log.retention.hours", HOUR_MS),
        ),
        "segment.bytes": (Synonym("log.segment.bytes"),),
        "segment.index.bytes": (Synonym("log.index.size.max.bytes"),),
        "segment.jitter.ms": (Synonym("log.roll.jitter.ms"), Synonym("log.roll.jitter.hours", HOUR_MS)),
        "segment.ms": (Synonym("log.roll.ms"), Synonym("log.roll.hours", HOUR_MS)),
    }
)
"""The broker-level synonyms of each topic config. The first synonym that has a value takes precedence (ms, then minutes, then hours)."""
