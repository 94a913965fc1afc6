"""Storage benchmarks: compaction while producing, startup and shutdown with many partitions, and memory usage.

Part of bench.py (``--only storage``), which supplies the clusters and the table.
"""

import re
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import psutil

from tests.benchmarks.table import Side, Table
from tests.support.apache import apache_kafka

ROOT = Path(__file__).resolve().parents[2]
COMPACTION_MB = 600
COMPACTION_KEYS = 100_000
START_PARTITIONS = 1_000
STOP_PARTITIONS = 3_000
START_MB = 1_000  # Total across all replicas.
WRITTEN_GB = 10
WAIT_S = 300
HOLD_BACK_MS = 3_600_000

Load = Callable[..., dict[str, Any]]


# --- compaction ------------------------------------------------------------------------------------


@contextmanager
def _ours_compacting(data_dir: Path) -> Iterator[tuple[str, Callable[[], float | None]]]:
    """Run one KafkaLab node in a separate process, and report the compaction rate once compaction finishes."""
    from kafkalab import Lab
    from kafkalab.engine.telemetry.events import LogCompacted

    with Lab(
        brokers=1, controllers=1, combined=True, data_dir=data_dir, isolation="process", config={"log.cleaner.backoff.ms": 200}
    ) as lab:
        reader = lab.hub.open_reader()

        def rate() -> float | None:
            events, _, _ = reader.drain(100_000)
            for event in events:
                if isinstance(event, LogCompacted) and event.topic == "compact" and event.bytes_before > 1_000_000:
                    return event.bytes_before / 1e6 / (event.duration_ms / 1_000)
            return None

        yield lab.bootstrap_servers, rate


@contextmanager
def _theirs_compacting(data_dir: Path) -> Iterator[tuple[str, Callable[[], float | None]]]:
    """Run a single Apache Kafka node. The cleaner's rate is taken from the node's log output."""
    log_dir = data_dir / "apache"
    with apache_kafka.combined_node(log_dir, config={"log.cleaner.backoff.ms": "200"}) as bootstrap:

        def rate() -> float | None:
            said = (data_dir / "apache.log").read_text(errors="replace", encoding="utf-8")
            found = re.search(r"cleaned log compact-0 .*?\n.*?of log processed in [\d.,]+ seconds \(([\d.,]+) MB/sec\)", said, re.DOTALL)
            # Kafka's "MB" are MiB.
            return float(found[1].replace(",", "")) * 2**20 / 1e6 if found else None

        yield bootstrap, rate


def measure_compaction(table: Table, load: Load, *, side: Side, scale: float) -> None:
    """Measure the compaction rate while a producer writes to another topic, and the impact on that producer."""
    from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic

    with (
        tempfile.TemporaryDirectory() as directory,
        (_theirs_compacting if side == "Kafka" else _ours_compacting)(Path(directory)) as (
            bootstrap,
            compaction_rate,
        ),
    ):
        admin = AdminClient({"bootstrap.servers": bootstrap})
        settings = {"cleanup.policy": "compact", "min.compaction.lag.ms": str(HOLD_BACK_MS), "segment.bytes": str(64 * 1024 * 1024)}
        for made in admin.create_topics([NewTopic("compact", 1, 1, config=settings), NewTopic("beside", 1, 1)]).values():
            made.result(30)
        records = int(COMPACTION_MB * 1_000 * scale)
        load("keyed", bootstrap, "compact", str(records), "1000", str(COMPACTION_KEYS))
        seconds = max(4.0, 10.0 * scale)
        load("full", bootstrap, "beside", "3", "1000")
        alone = load("full", bootstrap, "beside", str(seconds), "1000")
        entry = ConfigEntry("min.compaction.lag.ms", "0", incremental_operation=AlterConfigOpType.SET)
        for done in admin.incremental_alter_configs(
            [ConfigResource(ConfigResource.Type.TOPIC, "compact", incremental_configs=[entry])]
        ).values():
            done.result(30)
        during = load("full", bootstrap, "beside", str(seconds), "1000")
        deadline = time.monotonic() + WAIT_S
        while (rate := compaction_rate()) is None:
            assert time.monotonic() < deadline, "nothing was compacted"
            time.sleep(0.2)
    table.add("compaction while a producer writes at full speed", "MB/s", rate, side=side)
    kept = during["records_per_second"] / alone["records_per_second"]
    table.add("producer throughput during compaction, relative to baseline", "%", 100 * kept, side=side)
    table.add("producer latency during compaction, p99, relative to baseline", "×", during["p99_ms"] / alone["p99_ms"], side=side)


# --- start -----------------------------------------------------------------------------------------


def measure_start(table: Table, load: Load, *, scale: float, partitions: int = START_PARTITIONS) -> None:
    """Measure the time from startup to the first record with many partitions on disk, after a clean shutdown and after a kill."""
    with tempfile.TemporaryDirectory() as directory:
        data_dir = Path(directory)
        with _serving(data_dir) as (process, bootstrap, _):
            load("create", bootstrap, "many", str(partitions), "3")
            load("batch", bootstrap, "many", str(int(START_MB * 1_000 / 3 * scale)), "1000", "all")
            process.terminate()
            process.wait(120)
        with _serving(data_dir) as (process, bootstrap, seconds):
            table.add(f"start with {partitions:,} × 3 replicas, after a clean stop", "s", seconds)
            load("batch", bootstrap, "many", "1000", "1000", "all")
            process.kill()
            process.wait(30)
        with _serving(data_dir) as (process, bootstrap, seconds):
            table.add(f"start with {partitions:,} × 3 replicas, after a kill", "s", seconds)


def measure_stop(table: Table, load: Load) -> None:
    """Measure a clean shutdown of the whole cluster, up to process exit."""
    for is_written, state in ((False, "empty replicas"), (True, "replicas that have unsynced records")):
        with tempfile.TemporaryDirectory() as directory, _serving(Path(directory)) as (process, bootstrap, _):
            load("create", bootstrap, "many", str(STOP_PARTITIONS), "3")
            load("each", bootstrap, "many", str(STOP_PARTITIONS if is_written else 3))
            started = time.monotonic()
            process.terminate()
            assert process.wait(WAIT_S) == 0
            table.add(f"stop with {STOP_PARTITIONS:,} × 3 {state}", "s", time.monotonic() - started)


@contextmanager
def _serving(data_dir: Path) -> Iterator[tuple[subprocess.Popen[str], str, float]]:
    command = [sys.executable, "-m", "kafkalab", "serve", "--port", "0", "--data-dir", str(data_dir), "--log-level", "warning"]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, cwd=ROOT)
    try:
        assert process.stdout is not None
        for line in process.stdout:
            if found := re.match(r"READY bootstrap=(\S+) seconds=([\d.]+)", line):
                break
        else:
            raise RuntimeError("kafkalab serve did not become ready")
        yield process, found[1], float(found[2])
    finally:
        if process.poll() is None:
            process.terminate()
            process.wait(120)


def measure_their_start(table: Table, load: Load, *, scale: float, partitions: int = START_PARTITIONS) -> None:
    """Run the startup benchmark against Apache Kafka."""
    with tempfile.TemporaryDirectory() as directory:
        place = Path(directory)
        cluster = apache_kafka.ApacheKafka(place)
        with cluster:
            load("first", cluster.bootstrap_servers, "first", "3")
            load("create", cluster.bootstrap_servers, "many", str(partitions), "3")
            load("batch", cluster.bootstrap_servers, "many", str(int(START_MB * 1_000 / 3 * scale)), "1000", "all")
        for end in ("clean stop", "kill"):
            cluster = apache_kafka.ApacheKafka(place)
            with cluster:
                load("first", cluster.bootstrap_servers, f"again-{end[:4]}", "3")
                seconds = cluster.seconds_since_start
                table.add(f"start with {partitions:,} × 3 replicas, after a {end}", "s", seconds, side="Kafka")
                for process in cluster.processes.values():
                    process.kill()


# --- memory ----------------------------------------------------------------------------------------


def measure_memory(table: Table, load: Load, start: Callable[[int], Any], *, side: Side, scale: float) -> None:
    """Compare a node's memory usage after a small volume of writes and after a large volume."""
    with start(1) as (cluster, _):
        load("create", cluster.bootstrap, "much", "3", "1")
        load("batch", cluster.bootstrap, "much", str(int(200_000 * min(1.0, scale * 10))), "1000", "1")
        before = cluster.resident_mb()
        peak = before
        done = threading.Event()

        def watch() -> None:
            nonlocal peak
            while not done.wait(0.25):
                peak = max(peak, cluster.resident_mb())

        watcher = threading.Thread(target=watch)
        watcher.start()
        try:
            load("batch", cluster.bootstrap, "much", str(int(WRITTEN_GB * 1_000_000 * scale)), "1000", "1")
        finally:
            done.set()
            watcher.join()
        after = cluster.resident_mb()
    written = WRITTEN_GB * scale
    table.add(f"memory growth after writing {written:g} GB", "MB", after - before, side=side)
    table.add("peak memory growth", "MB", peak - before, side=side)


def free_disk_gb() -> float:
    """Return the free space in the temporary directory."""
    return psutil.disk_usage(tempfile.gettempdir()).free / 1e9
