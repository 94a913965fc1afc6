"""Compares the throughput and memory usage of ``kafkalab copy`` with ``kcat`` piped into ``kcat``. Each command is timed from start to
exit.

Run ``python -m tests.benchmarks.copying [RECORDS] [RUNS]``. The copy's time includes verification, which kcat does not do.
"""

import os
import shutil
import statistics
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import psutil

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import log_ranges, partitions_of
from kafkalab.client.topics import write_first
from kafkalab.engine.record.batch import Record, build_batch

PARTITIONS = 3
CASES = (("batches of 5,000", 5000, 1.0), ("batches of 5,000, a tenth", 5000, 0.1), ("batches of 140 (16 kB)", 140, 0.5))
"""Each case is (title, records per batch, fraction of the total record count). librdkafka builds large batches, whereas the Java producer
builds 16 kB batches.
"""


def copy(source: Lab, target: Lab) -> tuple[float, float]:
    """Seconds, and the largest resident size in MB."""
    command = [sys.executable, "-m", "kafkalab", "copy", "--from", source.bootstrap_servers, "--to", target.bootstrap_servers]
    began, largest = time.perf_counter(), 0
    with psutil.Popen([*command, "--records", "--yes"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        while process.poll() is None:
            with suppress(psutil.Error):
                largest = max(largest, process.memory_info().rss)
            time.sleep(0.02)
    assert process.returncode == 0
    return time.perf_counter() - began, largest / 1e6


def pipe(source: Lab, target: Lab) -> float:
    target.create_topic("bench", PARTITIONS, 1)
    common = ["kcat", "-q", "-t", "bench", "-K:", "-b"]
    began = time.perf_counter()
    # By default librdkafka pauses for a second whenever its queue is full.
    reading = [*common, source.bootstrap_servers, "-C", "-e", "-X", "queued.min.messages=1000000", "-X", "fetch.wait.max.ms=10"]
    with subprocess.Popen(reading, stdout=subprocess.PIPE) as reader:
        subprocess.run([*common, target.bootstrap_servers, "-P", "-X", "enable.idempotence=true"], stdin=reader.stdout, check=True)
    return time.perf_counter() - began


def take_away(lab: Lab, count: int) -> None:
    with KafkaClient(lab.bootstrap_servers, "bench") as client:
        assert sum(map(len, log_ranges(client, partitions_of(client, "bench")).values())) == count
    lab.delete_topic("bench")


def main(records: int = 4_000_000, runs: int = 3) -> None:
    # kio imports Hypothesis if it is available. Hide Hypothesis so that the environment matches a user's installation.
    os.environ["PYTHONPATH"] = str(Path(__file__).parents[1] / "support" / "not_for_children")
    has_kcat = shutil.which("kcat") is not None
    options = {"combined": True, "isolation": "process", "capture_mb": 0}
    with Lab(1, 1, **options) as source, Lab(1, 1, **options) as target, KafkaClient(source.bootstrap_servers, "bench") as client:
        for title, per_batch, share in CASES:
            source.create_topic("bench", PARTITIONS, 1)
            now_ms, batches = int(time.time() * 1000), max(1, int(records * share) // per_batch)
            batch = build_batch([Record(0, now_ms + index // 500, b"%08d" % index, b"%0100d" % index) for index in range(per_batch)])
            for number in range(batches):
                write_first(client, "bench", batch, number % PARTITIONS)
            count, copies, pipes = batches * per_batch, [], []
            for _ in range(runs):
                copies.append(copy(source, target))
                take_away(target, count)
                if has_kcat:
                    pipes.append(pipe(source, target))
                    take_away(target, count)
            source.delete_topic("bench")
            took_s = statistics.median(seconds for seconds, _ in copies)
            line = f"{title:26} {count:10,} records: copy {count / took_s:9,.0f}/s in {max(size for _, size in copies):.0f} MB"
            piped_s = statistics.median(pipes) if pipes else 0
            print(
                f"{line}; kcat {count / piped_s:9,.0f}/s; ratio {piped_s / took_s:.2f}" if pipes else f"{line}; kcat was not found",
                flush=True,
            )


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
