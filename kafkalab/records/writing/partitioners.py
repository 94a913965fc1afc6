"""Chooses the partition for records that have no key."""

import random
from collections.abc import Sequence
from typing import Final, Protocol

STICKY_BYTES: Final = 16_384
"""The Java producer's default ``batch.size``."""


class KeylessPartitioner(Protocol):
    def choose(self, available: Sequence[int], size_bytes: int) -> int:
        """Return the partition for the next record."""


class RoundRobin:
    """Spreads records evenly, for bulk writes."""

    def __init__(self) -> None:
        self._turn = random.randrange(2**16)

    def choose(self, available: Sequence[int], size_bytes: int) -> int:
        self._turn += 1
        return available[self._turn % len(available)]


class Sticky:
    """Stays with a random partition until ``batch.size`` bytes have gone to it, like the Java producer (KIP-794)."""

    def __init__(self) -> None:
        self._partition = -1
        self._sent_bytes = 0

    def choose(self, available: Sequence[int], size_bytes: int) -> int:
        if self._partition not in available or self._sent_bytes >= STICKY_BYTES:
            self._partition, self._sent_bytes = random.choice(available), 0
        self._sent_bytes += size_bytes
        return self._partition
