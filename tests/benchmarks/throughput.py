"""Measures produce and consume throughput, alternating between clusters. Part of bench.py (``--only throughput``)."""

from collections.abc import Mapping
from typing import NamedTuple

from tests.benchmarks.storage import Load
from tests.benchmarks.table import Side, Table

KEYS = {"MB/s": "mb_per_second", "records/s": "records_per_second", "/s": "requests_per_second"}
"""Maps each unit to the metric name in load.py's output."""


class Row(NamedTuple):
    name: str
    unit: str
    load: str
    records: int
    arguments: tuple[str, ...] = ()


ROWS = {
    1: (
        [
            Row("RF 1, acks=1: 1 KB records", "MB/s", "batch", 500_000, ("1000", "1")),
            Row("consuming 1 KB records", "MB/s", "consume", 500_000),
        ],
        [
            Row("RF 1, acks=1: 100 B records", "records/s", "batch", 2_000_000, ("100", "1")),
            Row("consuming 100 B records", "records/s", "consume", 2_000_000),
            Row("RF 1, acks=1: records of 20 to 180 B", "records/s", "varied", 2_000_000, ("100", "1")),
            Row("RF 1, acks=1: one-record requests, one in flight", "/s", "single", 6_000, ("1",)),
            Row("RF 1, acks=1: one-record requests, pipelined", "/s", "pipelined", 30_000, ("1",)),
        ],
    ),
    3: (
        [
            Row("RF 3, acks=all: 1 KB records", "MB/s", "batch", 300_000, ("1000", "all")),
            Row("RF 3, acks=all: 100 B records", "records/s", "batch", 2_000_000, ("100", "all")),
            Row("RF 3, acks=all: records of 20 to 180 B", "records/s", "varied", 2_000_000, ("100", "all")),
            Row("RF 3, acks=all: one-record requests, one in flight", "/s", "single", 2_000, ("all",)),
        ],
    ),
}
"""Keyed by broker count. The rows in a list share a topic, so a consumer reads what the previous row wrote."""


def measure(table: Table, load: Load, clusters: Mapping[Side, str], brokers: int, *, runs: int, scale: float) -> None:
    """Measure all rows for clusters of this size, after one warm-up round."""
    for run in range(runs + 1):
        add = table.add if run else lambda *_: None
        sides = list(clusters.items())
        # Alternate the order, so that the same cluster is not always slowed down by the previous cluster's leftover work, such as disk
        # writes.
        sides = sides[::-1] if run % 2 else sides
        for number, rows in enumerate(ROWS[brokers]):
            topic = f"bench-{run}-{number}"
            for _, bootstrap in sides:
                load("create", bootstrap, topic, str(brokers), str(brokers))
            for row in rows:
                for side, bootstrap in sides:
                    result = load(row.load, bootstrap, topic, str(int(row.records * scale)), *row.arguments)
                    add(row.name, row.unit, result[KEYS[row.unit]], side)
            for side, bootstrap in sides:
                if brokers > 1:
                    result = load("latency", bootstrap, topic, str(int(1_000 * scale)))
                    add("RF 3, acks=all: end-to-end latency, p50", "ms", result["p50_ms"], side)
                    add("RF 3, acks=all: end-to-end latency, p99", "ms", result["p99_ms"], side)
                load("delete", bootstrap, topic)
