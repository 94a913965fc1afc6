"""Measures request capture: broker overhead, adherence to the size limit, and filter speed. Times are CPU time.

python -m tests.benchmarks.capture [--gigabytes 10]
"""

import argparse
import statistics
import time

import psutil

from kafkalab import Lab
from kafkalab.analysis.requests.query import parse_filter
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import Cursor
from tests.support.clients.wire import Request, Wire, fetch, produce
from tests.support.clusters.retention import LATE_RETENTION

ROUNDS = 15
ROWS = 200_000
FILTERS = (
    "topic:payments !Fetch",
    "client:pay-* error:any",
    "latency>100",
    "paym",
    "is:undelivered",
    "OffsetCommit committed_offset=5",
    "acks=0",
)
LOADS: dict[str, tuple[Request, int, int]] = {
    "one-record Produce, 50 at once": (produce("payments", bytes(100), acks=1), 50, 60),
    "one-record Produce, one by one": (produce("payments", bytes(100), acks=1), 1, 1_500),
    "Produce of 16 kB": (produce("large", *[bytes(1_000)] * 16, acks=1), 5, 200),
    "Produce of 1 MB": (produce("large", *[bytes(1_000)] * 1_000, acks=1), 1, 40),
    "Fetch of 1 MB": (fetch("large", max_bytes=1_000_000), 1, 150),
}
"""Each entry is (request, number of requests sent at a time, number of repetitions)."""


def send(wire: Wire, request: Request, at_once: int, times: int) -> None:
    data = wire.frame(request) * at_once
    for _ in range(times):
        wire.socket.sendall(data)
        for _ in range(at_once):
            wire.receive()


def measure_costs(lab: Lab) -> None:
    for name, (request, at_once, times) in LOADS.items():
        micros: dict[int, list[float]] = {0: [], 32: []}
        with Wire(lab.bootstrap_servers, "pay-api") as wire:
            for size_mb in [0, 32] * ROUNDS:
                lab.capture(size_mb)
                # Use up the connection's capture allowance, as sustained load would.
                send(wire, produce("large", bytes(65_000), acks=1), 1, 70)
                cursor = lab.read_requests(Cursor(), sync=True).cursor
                before_s = time.process_time() - time.thread_time()
                send(wire, request, at_once, times)
                lab.read_requests(cursor, sync=True)
                micros[size_mb].append((time.process_time() - time.thread_time() - before_s) / at_once / times * 1e6)
        ratio = statistics.median(off / on for off, on in zip(micros[0], micros[32], strict=True))
        off_us, on_us = map(statistics.median, micros.values())
        print(f"{name}: {off_us:.1f} µs without capture, {on_us:.1f} µs with it; ratio {ratio:.2f}")


def measure_bound(lab: Lab, gigabytes: float) -> None:
    lab.capture()
    for step in range(4):
        with Wire(lab.bootstrap_servers, f"bulk-{step}") as wire:
            send(wire, produce("payments", bytes(100), acks=1), 50, 1_000)
            send(wire, LOADS["Fetch of 1 MB"][0], 1, round(gigabytes * 250))
        update = lab.read_requests(Cursor(), sync=True)
        memory_mb = psutil.Process().memory_info().rss / 1e6
        print(f"after {gigabytes * (step + 1) / 4:g} GB: ring {update.size_bytes / 1e6:.1f} MB, process {memory_mb:.0f} MB")


def measure_filters(lab: Lab) -> None:
    lab.capture(200)
    lab.clear_requests()
    commit = {"group_id": "billing", "topics": [{"name": "payments", "partitions": [{"partition_index": 0, "committed_offset": 5}]}]}
    with Wire(lab.bootstrap_servers, "pay-api") as wire:
        send(wire, LOADS["one-record Produce, 50 at once"][0], 50, ROWS // 50 - 200)
        send(wire, (ApiKey.OFFSET_COMMIT, 8, commit), 50, 200)
    before_s = time.thread_time()
    rows = lab.requests()
    print(f"{len(rows)} rows are read in {(time.thread_time() - before_s) * 1000:.0f} ms")
    for text in FILTERS:
        before_s = time.thread_time()
        found = parse_filter(text).select(rows)
        print(f"{text}: {len(found)} rows in {(time.thread_time() - before_s) * 1000:.0f} ms")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--gigabytes", type=float, default=10, help="amount of data to fetch in the memory benchmark")
    parser.add_argument("--only", choices=["costs", "bound", "filters"])
    options = parser.parse_args()
    with Lab(brokers=1, controllers=1, config=LATE_RETENTION) as running:
        running.create_topic("payments")
        running.create_topic("large")
        with Wire(running.bootstrap_servers, "first") as first:
            send(first, *LOADS["Produce of 16 kB"])
        for part, measure in {
            "bound": lambda lab: measure_bound(lab, options.gigabytes),
            "costs": measure_costs,
            "filters": measure_filters,
        }.items():
            if options.only in (None, part):
                measure(running)
