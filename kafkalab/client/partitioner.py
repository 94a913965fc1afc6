"""Maps keys to partitions like the Java producer. librdkafka uses the same mapping with ``partitioner=murmur2_random``."""

import struct
from typing import Final

_SEED: Final = 0x9747B28C
_FACTOR: Final = 0x5BD1E995
_MASK: Final = 0xFFFFFFFF


def partition_of(key: bytes, partition_count: int) -> int:
    """Choose a partition from the key's 32-bit MurmurHash2, with the sign bit cleared."""
    words, rest = divmod(len(key), 4)
    state = _SEED ^ len(key)
    for word in struct.unpack_from(f"<{words}I", key):
        word = word * _FACTOR & _MASK
        state = (state * _FACTOR ^ (word ^ word >> 24) * _FACTOR) & _MASK
    if rest:
        state = (state ^ int.from_bytes(key[-rest:], "little")) * _FACTOR & _MASK
    state = (state ^ state >> 13) * _FACTOR & _MASK
    return ((state ^ state >> 15) & 0x7FFFFFFF) % partition_count
