"""Measures what the analysis of applications costs: its CPU time with running services, and its memory while services come and go."""

import argparse
import itertools
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack
from pathlib import Path

import psutil

from kafkalab import Lab

SERVICES = 8
PARTITIONS = 12
NAMES = 300
"""More than the number of applications that KafkaLab keeps, so that some are always being evicted."""
START_INTERVAL_S = 2.0
ANALYSIS_THREADS = ("kafkalab-findings", "kafkalab-ledger")
SERVICE = """
import os, sys, time
from confluent_kafka import Consumer, Producer
config = {"bootstrap.servers": sys.argv[1], "log_level": 0}
name, topic, seconds, ending = sys.argv[2:]
producer, consumer = Producer(config), Consumer(config | {"group.id": name})
consumer.subscribe([topic])
deadline = time.monotonic() + float(seconds)
while time.monotonic() < deadline:
    producer.produce(topic, b'{"amount": 1}', str(time.monotonic()))
    consumer.consume(100, 0.05)
    time.sleep(0.05)
if ending == "crash":
    os._exit(1)
producer.flush()
consumer.close()
"""


def start(lab: Lab, directory: Path, number: int, seconds: float, ending: str = "close") -> subprocess.Popen[bytes]:
    script = directory / f"service_{number}.py"
    script.write_text(SERVICE, encoding="utf-8")
    return subprocess.Popen(
        [sys.executable, script, lab.bootstrap_servers, script.stem, f"topic-{number % SERVICES}", str(seconds), ending]
    )


def analysis_cpu_s() -> float:
    ids = {thread.native_id for thread in threading.enumerate() if thread.name in ANALYSIS_THREADS}
    return sum(thread.user_time + thread.system_time for thread in psutil.Process().threads() if thread.id in ids)


def measure_cpu(lab: Lab, directory: Path, seconds: float) -> None:
    with ExitStack() as stack:
        for number in range(SERVICES):
            stack.enter_context(start(lab, directory, number, seconds + 12))
        time.sleep(10)
        analysis_s, total_s = analysis_cpu_s(), time.process_time()
        time.sleep(seconds)
        print(f"analysis: {(analysis_cpu_s() - analysis_s) / seconds:.1%} of a core")
        print(f"whole cluster: {(time.process_time() - total_s) / seconds:.1%} of a core")


def measure_memory(lab: Lab, directory: Path, minutes: float) -> None:
    running: list[subprocess.Popen[bytes]] = []
    started_s = time.monotonic()
    reported_s, analysis_s = started_s, analysis_cpu_s()
    for run in itertools.count():
        time.sleep(max(0.0, started_s + run * START_INTERVAL_S - time.monotonic()))
        if (now_s := time.monotonic()) - reported_s >= 300:
            share, size_mb = (analysis_cpu_s() - analysis_s) / (now_s - reported_s), psutil.Process().memory_info().rss / 1e6
            print(f"{(now_s - started_s) / 60:3.0f} min, {run} runs: {size_mb:.0f} MB, analysis {share:.1%} of a core", flush=True)
            reported_s, analysis_s = now_s, analysis_cpu_s()
        if now_s - started_s > minutes * 60 + 30:
            break
        running = [process for process in running if process.poll() is None]
        running.append(start(lab, directory, run % NAMES, 7, "crash" if run % 7 == 0 else "close"))
    for process in running:
        process.wait()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=30, help="how long to measure the CPU time (default: 30)")
    parser.add_argument("--memory", type=float, metavar="MINUTES", help="measure memory instead, while a service starts every 2 s")
    options = parser.parse_args()
    with Lab(3, 1) as lab, tempfile.TemporaryDirectory() as directory:
        for number in range(SERVICES):
            lab.create_topic(f"topic-{number}", PARTITIONS)
        if options.memory:
            measure_memory(lab, Path(directory), options.memory)
        else:
            measure_cpu(lab, Path(directory), options.seconds)


if __name__ == "__main__":
    main()
