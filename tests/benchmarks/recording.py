"""Measures the overhead of recording, and whether its memory usage stays flat. Times are CPU time.

python -m tests.benchmarks.recording [--only idle|load|memory]
"""

import argparse
import statistics
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path

import psutil

from kafkalab import Lab
from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.recording.recorder import POLL_MS, Recorder
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import ReplicaKey, ReplicaLevel
from tests.benchmarks.capture import LOADS, send
from tests.support.clients.wire import Wire

SECONDS = 20
PARTITIONS = 1_000
BUSY_REPLICAS = 600


def processor_s_during(work: Callable[[], None]) -> tuple[float, float]:
    """Return two CPU times: the recorder thread's, and the total for all threads except the calling thread."""
    thread = next(candidate for candidate in threading.enumerate() if candidate.name == "kafkalab-recorder")

    def now_s() -> tuple[float, float]:
        own = next(candidate for candidate in psutil.Process().threads() if candidate.id == thread.native_id)
        return own.user_time + own.system_time, time.process_time() - time.thread_time()

    before_s = now_s()
    work()
    after_s = now_s()
    return after_s[0] - before_s[0], after_s[1] - before_s[1]


def measure_idle(path: Path) -> None:
    with Lab(record=path) as lab:
        lab.create_topic("payments", partitions=PARTITIONS)
        time.sleep(5)
        size_bytes = path.stat().st_size
        recorder_s, _ = processor_s_during(lambda: time.sleep(SECONDS))
        growth = (path.stat().st_size - size_bytes) / SECONDS
        print(f"idle with {PARTITIONS:,} partitions: {recorder_s / SECONDS:.2%} of a core; the file grows by {growth:.0f} bytes a second")


def measure_load(path: Path) -> None:
    with Lab(brokers=1, controllers=1, record=path, config={"log.retention.bytes": 1 << 28, "log.segment.bytes": 1 << 27}) as lab:
        lab.create_topic("payments")
        lab.create_topic("large")
        for name, (request, at_once, times) in LOADS.items():
            with Wire(lab.bootstrap_servers, "pay-api") as wire:
                recorder_s, all_s = processor_s_during(lambda: send(wire, request, at_once, times * 15))  # noqa: B023
            print(f"{name}: the recorder takes {recorder_s / all_s:.1%} of the cluster's {all_s:.1f} s")


def measure_memory(path: Path) -> None:
    """Measure memory usage over one hour of virtual time. The replicas of 200 partitions change between each poll and the next."""
    for target in (None, path):
        hub, now_ms, polls_s = TelemetryHub(), time.time() * 1000, []
        recorder = Recorder(hub, About(), target, lambda: now_ms)  # noqa: B023
        per_report = round(600_000 / POLL_MS)
        for step in range(1, 6 * per_report + 1):
            for at in range(3 * PARTITIONS if step == 1 else BUSY_REPLICAS):
                offset = step * (17 + at // 3 % 50) + step * at % 7
                hub.level(ReplicaKey(at % 3, "payments", at // 3), ReplicaLevel(at % 3 == 0, 0, 0, offset, offset - 3, offset * 113, 1))
            now_ms += POLL_MS
            before_s = time.thread_time()
            recorder.poll()
            polls_s.append(time.thread_time() - before_s)
            if step % per_report == 0:
                kept_mb = (recorder.snapshot().size_bytes if target is None else target.stat().st_size) / 1e6
                process_mb = psutil.Process().memory_info().rss / 1e6
                print(f"{'file' if target else 'memory'}, minute {step // per_report * 10}: {kept_mb:.0f} MB, process {process_mb:.0f} MB")
        recorder.close()
        print(f"a frame of {BUSY_REPLICAS:,} gauges is recorded in {statistics.mean(polls_s) * 1000:.1f} ms")
    before_s = time.thread_time()
    opened = open_recording(path)
    opened_s = time.thread_time()
    count = sum(len(frame.levels) for frame in opened.frames(opened.end_ms - 10_000))
    print(f"the file opens in {opened_s - before_s:.2f} s; a gauge is read in {(time.thread_time() - opened_s) / count * 1e6:.1f} µs")


if __name__ == "__main__":
    parts = {"idle": measure_idle, "load": measure_load, "memory": measure_memory}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=list(parts))
    options = parser.parse_args()
    for part, measure in parts.items():
        if options.only in (None, part):
            with tempfile.TemporaryDirectory() as folder:
                measure(Path(folder) / "run.kafkalab")
