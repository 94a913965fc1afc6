"""The hash functions with which client libraries choose the partition for a key."""

import zlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

from kafkalab.analysis.findings.libraries import DOTNET, KAFKA_GO, LIBRDKAFKA, SARAMA, library_named
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.client.partitioner import partition_of
from kafkalab.common.texts import translatable

MURMUR2: Final = "murmur2"
CRC32: Final = "CRC32"
KEYS_MIN: Final = 5
"""With fewer keys than this, their partitions could match a hash function by chance, and two topics could share them by chance."""
_EARLIER_COUNT_MAX: Final = 64
_MASK: Final = 0xFFFFFFFF


def _by_fnv1a(key: bytes, partition_count: int) -> int:
    """Choose a partition like sarama's default partitioner and kafka-go's Hash, which treat the hash as signed."""
    state = 0x811C9DC5
    for byte in key:
        state = (state ^ byte) * 0x01000193 & _MASK
    return min(state, (1 << 32) - state) % partition_count


def _by_kafkajs_legacy(key: bytes, partition_count: int) -> int:
    """Choose a partition like the default of KafkaJS 1. It is murmur2 with rounded products, and it mixes in a partial last word twice."""

    def product(number: int) -> int:
        return int(float(number - (number >> 31 << 32)) * 0x5BD1E995) & _MASK

    state = 0x9747B28C ^ len(key)
    words = [int.from_bytes(key[at : at + 4], "little") for at in range(0, len(key), 4)]
    for word in map(product, words):
        state = product(state) ^ product(word ^ word >> 24)
    if len(key) % 4:
        state = product(state ^ words[-1])
    state = product(state ^ state >> 13)
    return ((state ^ state >> 15) & 0x7FFFFFFF) % partition_count


HASHES: Final[Mapping[str, Callable[[bytes, int], int]]] = {
    MURMUR2: partition_of,
    CRC32: lambda key, partition_count: zlib.crc32(key) % partition_count,
    "FNV-1a": _by_fnv1a,
    "KafkaJS LegacyPartitioner": _by_kafkajs_legacy,
}
_DEFAULTS: Final = {LIBRDKAFKA: CRC32, DOTNET: CRC32, SARAMA: "FNV-1a", KAFKA_GO: "", "": ""}


def default_hash(library: str) -> str:
    """Return the name of a library's default hash function. It is empty if the library is unknown, or ignores keys by default."""
    return _DEFAULTS.get(library, MURMUR2)


def hash_named(name: str) -> str:
    """Return the exact name of a hash function, given in any case.

    :raises ValueError: if there is none.
    """
    if (found := next((known for known in HASHES if known.lower() == name.lower()), None)) is None:
        text = translatable("Unknown partitioner {name}. Use one of: {names}.")
        raise ValueError(text.format(name=repr(name[:40]), names=", ".join(HASHES)))
    return found


def likely_hashes(summaries: Iterable[ApplicationSummary], topic: str) -> list[str]:
    """Return the default hash functions of the applications that write to a topic, starting with the one that has written the most."""
    writers = sorted((-writes.records, summary.library) for summary in summaries for writes in summary.writes if writes.topic == topic)
    hashes = (default_hash(library_named(software)) for _, libraries in writers for software in libraries.split(", "))
    return list(dict.fromkeys(filter(None, hashes)))


def hash_that_explains(partitions: Mapping[bytes, int], partition_count: int, likely: Sequence[str] = ()) -> str | None:
    """Return the hash function that has put keys in their partitions, or None if no known one has.

    :param likely: the hash functions to prefer if several fit.
    """
    if not partitions:
        return None
    has_enough = len(partitions) >= KEYS_MIN
    names = dict.fromkeys((*likely, *(HASHES if has_enough else (MURMUR2, CRC32))))
    misses = {name: [key for key, partition in partitions.items() if HASHES[name](key, partition_count) != partition] for name in names}
    best = min(names, key=lambda name: len(misses[name]))
    if not misses[best] or not has_enough:
        return None if misses[best] else best
    # Some keys may have been written before partitions were added.
    for name in names:
        for earlier_count in range(2, min(partition_count, _EARLIER_COUNT_MAX + 1)):
            if len(misses[name]) >= KEYS_MIN and all(HASHES[name](key, earlier_count) == partitions[key] for key in misses[name]):
                return name
    # Tolerate strays from another producer, up to half as many misses as a wrong hash function would have.
    return best if 2 * len(misses[best]) <= len(partitions) * (1 - 1 / partition_count) else None
