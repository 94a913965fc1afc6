"""Hashes a group's topic metadata, so that the coordinator can detect an outdated assignment.

The hash is stored with the group. All coordinators must compute the same hash, or each failover would trigger an unnecessary rebalance.
That includes Apache Kafka coordinators, so this module uses the algorithm from Kafka 4.1 and later: XXH3, with numbers and strings
serialized as in hash4j.
"""

import struct
from collections.abc import Mapping
from typing import Final

import xxhash

from kafkalab.engine.metadata.image import MetadataImage, TopicImage

_MAGIC: Final = 0
_HEAD: Final = struct.Struct("<BQQ")
_INT: Final = struct.Struct("<i")
_LONG: Final = struct.Struct("<q")


def hash_of_topics(hashes: Mapping[str, int]) -> int:
    """Combine per-topic hashes, keyed by topic name, into one hash. Return 0 if there are no topics."""
    if not hashes:
        return 0
    return _digest(b"".join(_LONG.pack(hashes[name]) for name in sorted(hashes, key=_java_order)))


def hash_of_topic(topic: TopicImage, image: MetadataImage) -> int:
    """Hash a topic's id, name and partitions, including the racks of each partition's replicas."""
    topic_id = topic.topic_id.int
    parts = [_HEAD.pack(_MAGIC, topic_id >> 64, topic_id & (1 << 64) - 1), _string(topic.name), _INT.pack(len(topic.partitions))]
    for index in range(len(topic.partitions)):
        parts.append(_INT.pack(index))
        brokers = (image.brokers.get(broker_id) for broker_id in topic.partitions[index].replicas)
        racks = (broker.rack for broker in brokers if broker is not None and broker.rack is not None)
        for rack in sorted(racks, key=_java_order):
            parts += (_INT.pack(len(rack.encode("utf-16-le")) // 2), _string(rack))
    return _digest(b"".join(parts))


def _digest(data: bytes) -> int:
    """Return the XXH3 hash of the data as a signed integer."""
    value = xxhash.xxh3_64_intdigest(data)
    return value - (1 << 64) if value >> 63 else value


def _java_order(text: str) -> bytes:
    """Return a sort key that matches Java's string ordering, which compares UTF-16 code units."""
    return text.encode("utf-16-be")


def _string(text: str) -> bytes:
    units = text.encode("utf-16-le")
    return units + _INT.pack(len(units) // 2)
