"""Producing and consuming, on clusters that take turns. Part of bench.py (``--only throughput``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from tests.benchmarks.storage import Load
from tests.benchmarks.table import Side, Table

KEYS = {"MB/s": "mb_per_second", "records/s": "records_per_second", "/s": "requests_per_second"}
"""What load.py calls the figure, by unit."""


class Row(NamedTuple):
    name: str
    unit: str
    times_kafka: float
    times_kfake: float
    load: str
    records: int
    arguments: tuple[str, ...] = ()


ROWS = {
    1: (
        [
            Row("RF 1, acks=1: 1 KB records", "MB/s", 1.5, 0.9, "batch", 500_000, ("1000", "1")),
            Row("consume, 1 KB records", "MB/s", 3, 1.8, "consume", 500_000),
        ],
        [
            Row("RF 1, acks=1: 100 B records", "records/s", 2, 1, "batch", 2_000_000, ("100", "1")),
            Row("consume, 100 B records", "records/s", 1.5, 1.1, "consume", 2_000_000),
            Row("RF 1, acks=1: one-record requests, in flight 1", "/s", 3, 1, "single", 6_000, ("1",)),
            Row("RF 1, acks=1: one-record requests, pipelined", "/s", 4, 0.8, "pipelined", 30_000, ("1",)),
        ],
    ),
    3: (
        [
            Row("RF 3, acks=all: 1 KB records", "MB/s", 3, 0.6, "batch", 300_000, ("1000", "all")),
            Row("RF 3, acks=all: 100 B records", "records/s", 3, 0.8, "batch", 2_000_000, ("100", "all")),
            Row("RF 3, acks=all: one-record requests, in flight 1", "/s", 8, 0.25, "single", 2_000, ("all",)),
        ],
    ),
}
"""By the number of brokers. The rows of one list share a topic: a consumer reads what the row before it wrote."""


def measure(table: Table, load: Load, clusters: Mapping[Side, str], brokers: int, *, runs: int, scale: float) -> None:
    """All rows for clusters of this size, after one round that only warms them up."""
    for run in range(runs + 1):
        add = table.add if run else lambda *_: None
        sides = list(clusters.items())
        # What one cluster leaves to do, such as writing to the disk, must not always fall on the same successor.
        sides = sides[::-1] if run % 2 else sides
        for number, rows in enumerate(ROWS[brokers]):
            topic = f"bench-{run}-{number}"
            for _, bootstrap in sides:
                load("create", bootstrap, topic, str(brokers), str(brokers))
            for row in rows:
                reach = f"≥ {row.times_kafka} × Kafka and ≥ {row.times_kfake} × kfake"
                for side, bootstrap in sides:
                    result = load(row.load, bootstrap, topic, str(int(row.records * scale)), *row.arguments)
                    add(row.name, row.unit, reach, result[KEYS[row.unit]], side)
            for side, bootstrap in sides:
                if brokers > 1:
                    result = load("latency", bootstrap, topic, str(int(1_000 * scale)))
                    add("RF 3, acks=all: end to end, p50", "ms", "≤ 2 ms", result["p50_ms"], side)
                    add("RF 3, acks=all: end to end, p99", "ms", "≤ 8 ms", result["p99_ms"], side)
                load("delete", bootstrap, topic)
