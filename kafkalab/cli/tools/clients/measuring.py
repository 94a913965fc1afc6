"""Payloads, percentiles and metrics for the performance tools."""

import random
from collections import Counter
from collections.abc import Mapping
from typing import Final

from kafkalab.cli.tools.frame.call import ToolCall

MIB: Final = 1 << 20
_TO_LETTERS: Final = bytes(ord("A") + byte % 26 for byte in range(256))


def random_letters(size: int, chance: random.Random | None = None) -> bytes:
    """Generate a payload of random uppercase letters. It has the same compression ratio as the payloads that Kafka's tools generate."""
    return b"".join((chance or random).randbytes(min(MIB, size - start)) for start in range(0, size, MIB)).translate(_TO_LETTERS)


def percentile(counts: Counter[int], share: float) -> int:
    """Return a quantile of a histogram, or 0 if the histogram is empty. ``share`` is a fraction, such as 0.99 for the 99th percentile."""
    rank = int(share * counts.total())
    for value in sorted(counts):
        rank -= counts[value]
        if rank < 0:
            return value
    return 0


def print_metrics(call: ToolCall, client_id: str, totals: Mapping[str, float]) -> None:
    """Print a client's metrics in the same format as Kafka's Java tools."""
    rows = {f"{name}-total:{{client-id={client_id}}}": value for name, value in sorted(totals.items())}
    width = max(map(len, rows))
    call.layout(f"\n{'Metric Name':{width}}   Value")
    for name, value in rows.items():
        call.print(f"{name:{width}} : {value:.3f}", {"metric": name, "value": value})
