"""Payloads and percentiles for the tools that measure."""

from __future__ import annotations

import random
from collections import Counter
from typing import Final

MIB: Final = 1 << 20
_TO_LETTERS: Final = bytes(ord("A") + byte % 26 for byte in range(256))


def random_letters(size: int) -> bytes:
    """Capitals, which compress as well as the payloads of Kafka's tools."""
    return b"".join(random.randbytes(min(MIB, size - start)) for start in range(0, size, MIB)).translate(_TO_LETTERS)


def percentile(counts: Counter[int], share: float) -> int:
    """The value at this share of all counted values in their order; 0 without any."""
    rank = int(share * counts.total())
    for value in sorted(counts):
        rank -= counts[value]
        if rank < 0:
            return value
    return 0
