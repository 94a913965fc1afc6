"""The words by which the palette finds a lesson, besides its title. They are English in every language."""

from typing import Final

_WORDS: Final = {
    "first-record": "getting started, kafka basics, beginner",
    "bootstrap": "broker discovery, why several bootstrap servers",
    "keys": "ordering guarantee, murmur2, key hashing",
    "no-keys": "sticky partitioner, round robin, null key",
    "batches": "linger.ms, batch.size, batching",
    "full-buffer": "buffer.memory, max.block.ms, backpressure",
    "offsets": "auto commit, manual commit, at least once, at most once",
    "groups": "idle consumer, scaling consumers, fan out",
    "rebalance": "max.poll.interval.ms, cooperative sticky",
    "fetching": "fetch.min.bytes, long polling",
    "queue": "kip-932, work queue, redelivery",
    "segments": "why kafka is fast, sendfile",
    "retention": "retention.bytes, expiry",
    "compaction": "latest value per key, compacted",
    "replicas": "in-sync replicas, durability",
    "failover": "high availability, fault tolerance",
    "lose-a-record": "acks=1, acks=all",
    "write-twice": "idempotent producer, deduplication",
    "exactly-once": "eos, isolation.level, delivery semantics",
    "schemas": "serializer, deserializer, serialization, serde, avro wire format, unknown magic byte, schema evolution, "
    "backward compatibility, incompatible schema 409, optional field default",
    "dead-letters": "retry topic, poison pill, dead letter queue, dlq pattern, dlt pattern, error handling, backoff, "
    "read the same message again without commit, uncommitted message is not redelivered",
    "acls": "acl permissions, sasl login, security basics, authentication failed, not authorized, TOPIC_AUTHORIZATION_FAILED, "
    "GROUP_AUTHORIZATION_FAILED, TopicAuthorizationException, GroupAuthorizationException, "
    "unexpected request during sasl handshake",
    "start-order": "startup sequence",
    "quorum": "raft consensus, split vote",
    "word-count": "word count, stateful aggregation, rocksdb, repartition",
    "windows": "windowing, tumbling, hopping, grace period, suppress, stream time, event time, out of order, expired window",
    "joins": "kstream, ktable, globalktable, stream table join, left join, co-partitioning, copartitioning, enrichment",
    "connect": "source and sink, etl",
    "converters": "JsonConverter, StringConverter, schemas.enable, schema and payload, smt, single message transform, errors.tolerance, "
    "json value transforms",
    "zookeeper-controller": "ephemeral znode",
    "zookeeper-cut-off": "zookeeper split brain",
    "zookeeper-or-kraft": "why kraft, kip-500",
    "migration": "dual write, kip-866",
}
LESSON_PHRASES: Final = {lesson_id: tuple(words.split(", ")) for lesson_id, words in _WORDS.items()}
