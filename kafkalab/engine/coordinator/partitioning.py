"""Maps a group id or transactional id to a partition of the coordinator's internal topic.

Clients never compute this mapping, but all brokers in a cluster must agree on it. Apache Kafka brokers use Java's string hash, so this
module implements the same hash.
"""

from functools import lru_cache
from typing import Final

HASHES_KEPT_MAX: Final = 4_096


@lru_cache(maxsize=HASHES_KEPT_MAX)
def java_hash(text: str) -> int:
    """Compute Java's ``String.hashCode`` over UTF-16 code units, and return it as an unsigned 32-bit integer."""
    value = 0
    units = text.encode("utf-16-be", "surrogatepass")
    for i in range(0, len(units), 2):
        value = (31 * value + (units[i] << 8 | units[i + 1])) & 0xFFFFFFFF
    return value


def java_abs(value: int) -> int:
    """The equivalent of Kafka's ``Utils.abs``. Reinterpret an unsigned 32-bit value as a Java ``int`` and return its absolute value, or 0
    for ``Integer.MIN_VALUE``.
    """
    if value < 1 << 31:
        return value
    return (1 << 32) - value if value > 1 << 31 else 0


def partition_of(key: str, partition_count: int) -> int:
    """The partition for a group id or a transactional id."""
    return java_abs(java_hash(key)) % partition_count
