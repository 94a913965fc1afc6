"""`make bench`: compares KafkaLab with Apache Kafka (requires a JDK and Maven) and the kfake mock (requires Go) in one table.

Each result is the median of several runs. Another process generates the load (see load.py). The clusters have the same settings, and only
one is under load at a time.
"""

import argparse
import json
import os
import platform
import re
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any, Protocol, Self

import psutil

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT))

from tests.benchmarks import groups, kfake, native_load, storage, throughput  # noqa: E402  found once the path is set
from tests.benchmarks.table import Side, Table  # noqa: E402
from tests.support.apache import apache_kafka  # noqa: E402

LOAD = Path(__file__).with_name("load.py")
IDLE_S = 5.0
SESSION_TIMEOUT_S = 9.0


class Cluster(Protocol):
    """A running cluster under measurement."""

    bootstrap: str

    def resident_mb(self) -> float: ...

    def cpu_seconds(self) -> float: ...


def load(*arguments: str) -> dict[str, Any]:
    """Run one workload to completion."""
    done = subprocess.run([sys.executable, str(LOAD), *arguments], check=True, capture_output=True, text=True, timeout=600)
    result: dict[str, Any] = json.loads(done.stdout.splitlines()[-1])
    assert not result.get("failed"), f"{arguments}: {result}"
    return result


def cpu_seconds(pid: int) -> float:
    times = psutil.Process(pid).cpu_times()
    return times.user + times.system


class Ours:
    """Runs `kafkalab serve` in a separate process."""

    captures = False

    def __init__(self, *, brokers: int, config: Mapping[str, str], zookeeper: int = 0) -> None:
        layout = ["--combined", "--controllers", "1"] if brokers == 1 else ["--controllers", "3"]
        if zookeeper:
            layout = ["--zookeeper", str(zookeeper), "--zookeeper-port", "0"]
        self.zookeeper_addresses: list[str] = []
        settings = [word for key, value in config.items() for word in ("--config", f"{key}={value}")]
        command = [sys.executable, "-m", "kafkalab", "serve", "--port", "0", "--brokers", str(brokers), *layout, *settings]
        self._folder = tempfile.TemporaryDirectory(prefix="kafkalab-bench-")
        if self.captures:
            command += ["--save-requests", str(Path(self._folder.name, "requests.pcapng"))]
        self._started_at = time.monotonic()
        self._process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, cwd=ROOT)
        assert self._process.stdout is not None
        for line in self._process.stdout:
            self.zookeeper_addresses += re.findall(r"^NODE zookeeper \d+ (\S+)", line)
            if found := re.match(r"READY bootstrap=(\S+)", line):
                self.bootstrap = found[1]
                break
        else:
            raise RuntimeError("kafkalab serve did not become ready")
        self.seconds_to_first_record = time.monotonic() - self._started_at

    def resident_mb(self) -> float:
        return psutil.Process(self._process.pid).memory_info().rss / 1e6

    def cpu_seconds(self) -> float:
        return cpu_seconds(self._process.pid)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.terminate()
        self._process.wait(60)
        self._folder.cleanup()


class Theirs:
    """Apache Kafka, with the same interface."""

    def __init__(self, cluster: apache_kafka.ApacheKafka) -> None:
        self._cluster = cluster
        self.bootstrap = cluster.bootstrap_servers

    def resident_mb(self) -> float:
        return sum(psutil.Process(process.pid).memory_info().rss for process in self._cluster.processes.values()) / 1e6

    def cpu_seconds(self) -> float:
        return sum(cpu_seconds(process.pid) for process in self._cluster.processes.values())


@contextmanager
def theirs(brokers: int, config: Mapping[str, str] | None = None) -> Iterator[tuple[Theirs, float]]:
    """Start an Apache Kafka cluster. Yields the cluster and the number of seconds it took to acknowledge the first record."""
    with tempfile.TemporaryDirectory() as directory, apache_kafka.ApacheKafka(Path(directory), brokers, config or {}) as cluster:
        load("first", cluster.bootstrap_servers, "first", str(brokers))
        yield Theirs(cluster), cluster.seconds_since_start
        for process in cluster.processes.values():
            process.kill()  # The files are about to be deleted, so there is no need to sync them.


@contextmanager
def ours(brokers: int, config: Mapping[str, str] | None = None) -> Iterator[tuple[Ours, float]]:
    with Ours(brokers=brokers, config=config or {}) as cluster:
        yield cluster, cluster.seconds_to_first_record


START = {"ours": ours, "Kafka": theirs}


def measure_throughput(table: Table, sides: list[Side], load: storage.Load, *, runs: int, scale: float) -> None:
    """Measure throughput. Machine speed varies from minute to minute, so all clusters are kept running and warm, and each row's runs
    alternate between them.
    """
    for brokers in (1, 3):
        with ExitStack() as stack:
            clusters = {}
            for side in sides:
                clusters[side] = (
                    stack.enter_context(kfake.cluster(brokers))
                    if side == "kfake"
                    else stack.enter_context(START[side](brokers))[0].bootstrap
                )
            throughput.measure(table, load, clusters, brokers, runs=runs, scale=scale)


def measure_idle(table: Table, side: Side) -> None:
    with START[side](3) as (cluster, seconds):
        table.add("startup to first acknowledged record (3 brokers, 3 controllers)", "s", seconds, side)
        time.sleep(IDLE_S)
        before = cluster.cpu_seconds()
        time.sleep(IDLE_S)
        table.add("idle CPU (one core)", "%", 100 * (cluster.cpu_seconds() - before) / IDLE_S, side)
        table.add("resident memory when idle", "MB", cluster.resident_mb(), side)


def measure_coordinators(table: Table, side: Side, *, scale: float) -> None:
    """Transactions, offset commits and large groups."""
    with START[side](3) as (cluster, _):
        load("create", cluster.bootstrap, "bench", "3", "3")
        result = load("transactions", cluster.bootstrap, "bench", str(int(1_000 * scale)), "10")
        table.add("transactions of 10 records", "/s", result["transactions_per_second"], side)
        result = load("commits", cluster.bootstrap, "bench", str(10 * scale), "1000", "100")
        table.add("latency at 1,000 offset commits per second from 100 groups, p99", "ms", result["p99_ms"], side)
        table.add("offset commits completed at that rate", "/s", result["commits_per_second"], side)
    with START[side](3, groups.SETTINGS) as (cluster, _):
        groups.measure(table, load, cluster.bootstrap, side=side)


def measure_storage(table: Table, side: Side, parts: list[str], *, scale: float) -> None:
    """Run the storage benchmarks in sequence; see storage.py."""
    if "compaction" in parts:
        storage.measure_compaction(table, load, side=side, scale=scale)
    if "memory" in parts:
        if storage.free_disk_gb() > storage.WRITTEN_GB * scale + 5:
            storage.measure_memory(table, load, START[side], side=side, scale=scale)
        else:
            print("Skipped the memory benchmark: not enough free disk space", file=sys.stderr)
    if "start" in parts:
        (storage.measure_their_start if side == "Kafka" else storage.measure_start)(table, load, scale=scale)
    if "stop" in parts and side == "ours":
        storage.measure_stop(table, load)


class _OurNodes:
    """Node actions on a Lab."""

    def __init__(self, lab: Any) -> None:
        self.lab = lab
        self.bootstrap: str = lab.bootstrap_servers

    def leader(self) -> int:
        self.lab.wait_until_healthy(30)
        leader: int = self.lab.describe().leader("paced", 0)
        return leader

    def controller(self) -> int:
        controller: int = self.lab.describe().controller
        return controller

    def kill(self, node_id: int) -> None:
        self.lab.kill(node_id)

    def stop(self, node_id: int) -> None:
        self.lab.stop(node_id)


class _TheirNodes:
    """Node actions on Apache Kafka's processes."""

    def __init__(self, cluster: apache_kafka.ApacheKafka) -> None:
        self._cluster = cluster
        self.bootstrap = cluster.bootstrap_servers

    def leader(self) -> int:
        from confluent_kafka.admin import AdminClient

        leader: int = (
            AdminClient({"bootstrap.servers": self.bootstrap}).list_topics("paced", timeout=10).topics["paced"].partitions[0].leader
        )
        return leader

    def controller(self) -> int:
        command = apache_kafka.java(
            "org.apache.kafka.tools.MetadataQuorumCommand", "--bootstrap-server", self.bootstrap, "describe", "--status"
        )
        said = subprocess.run(command, check=True, capture_output=True, text=True, timeout=60).stdout
        found = re.search(r"LeaderId:\s+(\d+)", said)
        assert found, said
        return int(found[1])

    def kill(self, node_id: int) -> None:
        self._cluster.processes[node_id].kill()

    def stop(self, node_id: int) -> None:
        self._cluster.processes[node_id].terminate()


@contextmanager
def _our_nodes(config: Mapping[str, object] | None = None) -> Iterator[_OurNodes]:
    from kafkalab import Lab

    with Lab(brokers=3, controllers=3, config=config) as lab:
        yield _OurNodes(lab)


@contextmanager
def _their_nodes() -> Iterator[_TheirNodes]:
    with tempfile.TemporaryDirectory() as directory, apache_kafka.ApacheKafka(Path(directory), brokers=3) as cluster:
        load("first", cluster.bootstrap_servers, "first", "3")
        yield _TheirNodes(cluster)


def measure_failover(table: Table, side: Side) -> None:
    """Measure leader and controller failover under a rate-limited load from another process."""
    start = _their_nodes if side == "Kafka" else _our_nodes
    with start() as nodes:
        load("create", nodes.bootstrap, "paced", "1", "3")
        leader = nodes.leader()
        with _paced(nodes.bootstrap, SESSION_TIMEOUT_S + 9) as finished:
            time.sleep(2)
            nodes.kill(leader)
            gap = finished()["longest_gap_seconds"]
        table.add("a leader is killed: longest gap between acknowledgments", "s", gap, side=side)
    with start() as nodes:
        load("create", nodes.bootstrap, "paced", "1", "3")
        leader, controller = nodes.leader(), nodes.controller()
        with _paced(nodes.bootstrap, 6) as finished:
            time.sleep(2)
            nodes.stop(leader)
            gap = finished()["longest_gap_seconds"]
        table.add("a leader stops: longest gap between acknowledgments", "s", gap, side=side)
        with _paced(nodes.bootstrap, 10) as finished, _metadata_commits(nodes.bootstrap) as commits:
            time.sleep(2)
            nodes.kill(controller)
            gap = finished()["longest_gap_seconds"]
        table.add("the active controller is killed: longest gap between metadata commits", "s", commits(), side=side)
        table.add("the active controller is killed: longest gap between acknowledgments", "s", gap, side=side)


def measure_our_failover(table: Table, runs: int) -> None:
    """Measure the two KafkaLab-only cases: failover with a thousand partitions, and failover with a shorter timeout for detecting a lost
    leader.
    """
    for _ in range(runs):
        with _our_nodes({"controller.quorum.fetch.timeout.ms": 1_000}) as nodes:
            with _metadata_commits(nodes.bootstrap) as commits:
                time.sleep(2)
                nodes.kill(nodes.controller())
                time.sleep(5)
            table.add("the active controller is killed (1 s quorum timeout): longest gap between metadata commits", "s", commits())
        for verb, event, since in (("kill", "is killed", "fencing"), ("stop", "stops", "the command")):
            name = f"one of three leaders of 1,000 partitions {event}: from {since} until all partitions acknowledge again"
            table.add(name, "s", _many_led_again(verb))


def _many_led_again(verb: str) -> float:
    """Take down one of three leader brokers, and return the seconds until all 1,000 partitions have acknowledged a record."""
    from confluent_kafka import KafkaError, Message, Producer

    from kafkalab.engine.telemetry.events import BrokerFenced

    count = 1_000
    with _our_nodes() as nodes:
        lab = nodes.lab
        lab.create_topic("many", partitions=count, replication_factor=3, timeout=60)
        lab.wait_until_healthy(60)
        # Refresh metadata often, or the default backoff would dominate the measurement.
        settings = {"topic.metadata.refresh.interval.ms": 200, "topic.metadata.refresh.fast.interval.ms": 20, "retry.backoff.ms": 20}
        producer = Producer(
            {"bootstrap.servers": lab.bootstrap_servers, "acks": "all", "linger.ms": 0, "retry.backoff.max.ms": 50, **settings}
        )
        acknowledged_at: dict[int, float] = {}

        def answered(error: KafkaError | None, message: Message) -> None:
            if error is None:
                acknowledged_at[message.partition()] = time.monotonic()

        def write_to_each() -> None:
            for partition in range(count):
                producer.produce("many", b"x", partition=partition, on_delivery=answered)

        write_to_each()
        producer.flush(60)
        acknowledged_at.clear()
        if verb == "kill":
            events = lab.hub.open_reader()
            lab.kill(1)
            while not any(isinstance(event, BrokerFenced) and event.broker_id == 1 for event in events.drain(100_000)[0]):
                events.wait_changed(1.0)
            at = time.monotonic()
            write_to_each()
        else:
            at = time.monotonic()
            stopping = threading.Thread(target=nodes.stop, args=(1,))
            stopping.start()
            write_to_each()
        # Delivery callbacks run inside flush().
        producer.flush(60)
        if verb == "stop":
            stopping.join()
        assert len(acknowledged_at) == count
        return max(acknowledged_at.values()) - at


@contextmanager
def _paced(bootstrap: str, seconds: float) -> Iterator[Callable[[], dict[str, Any]]]:
    command = [sys.executable, str(LOAD), "paced", bootstrap, "paced", str(seconds), "200"]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    assert process.stdout is not None
    process.stdout.readline()

    def finished() -> dict[str, Any]:
        assert process.stdout is not None
        result: dict[str, Any] = json.loads(process.stdout.readline())
        assert not result["failed"], result
        return result

    yield finished
    process.wait(60)


@contextmanager
def _metadata_commits(bootstrap: str) -> Iterator[Callable[[], float]]:
    """Create topics continuously, and measure the longest gap between two successful creations."""
    from confluent_kafka import KafkaException
    from confluent_kafka.admin import AdminClient, NewTopic

    admin = AdminClient({"bootstrap.servers": bootstrap, "log_level": 0})
    done = threading.Event()
    gaps = [0.0]

    def run() -> None:
        last_at = time.monotonic()
        number = 0
        while not done.is_set():
            number += 1
            try:
                admin.create_topics([NewTopic(f"commit-{number}", 1, 1)], operation_timeout=0, request_timeout=10)[
                    f"commit-{number}"
                ].result()
            except KafkaException:
                continue
            now = time.monotonic()
            gaps[0] = max(gaps[0], now - last_at)
            last_at = now
            time.sleep(0.02)

    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield lambda: gaps[0]
    finally:
        done.set()
        thread.join()


def measure_window(table: Table) -> None:
    """Measure the app's memory usage and frame times with its cluster and built-in traffic."""
    probe = Path(__file__).with_name("window_probe.py")
    done = subprocess.run([sys.executable, str(probe)], capture_output=True, text=True, timeout=180, cwd=ROOT, check=True)
    result = json.loads(done.stdout.splitlines()[-1])
    table.add("the app: resident memory when idle, with the child processes", "MB", result["idle_resident_mb"])
    table.add("cluster map frame time under full load, p99", "ms", result["frame_p99_ms"])
    table.add("cluster map frame time without hypervisor pauses, p99", "ms", result["undisturbed_frame_p99_ms"])


def machine() -> str:
    return (
        f"{os.cpu_count()} cores, {psutil.virtual_memory().total / 2**30:.0f} GiB, {platform.system()}, CPython {platform.python_version()}"
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--scale", type=float, default=1.0, help="multiplier for the number of records")
    parser.add_argument("--only", choices=["throughput", "idle", "coordinators", "storage", "failover", "window"])
    parser.add_argument("--parts", default="compaction,start,stop,memory", help="the storage benchmarks to run")
    parser.add_argument("--no-kafka", action="store_true", help="skip the comparison with Apache Kafka")
    parser.add_argument("--no-kfake", action="store_true", help="skip the comparison with kfake")
    parser.add_argument("--rdkafka-performance", metavar="PROGRAM", help="path of librdkafka's C benchmark client")
    parser.add_argument("--capture", action="store_true", help="have KafkaLab capture requests")
    parser.add_argument("--write", type=Path, help="save the results to this file")
    options = parser.parse_args()
    Ours.captures = options.capture
    table = Table()
    sides: list[Side] = ["ours"]
    for side, missing in (("Kafka", apache_kafka.missing), ("kfake", kfake.missing)):
        if absent := "disabled" if getattr(options, f"no_{side.lower()}") else missing():
            print(f"Skipped {side}: {absent}", file=sys.stderr)
        else:
            sides.append(side)
    if options.only in (None, "throughput"):
        client = partial(native_load.run, options.rdkafka_performance, load) if options.rdkafka_performance else load
        measure_throughput(table, sides, client, runs=options.runs, scale=options.scale)
    for side in [side for side in sides if side in START] * options.runs:
        if options.only in (None, "idle"):
            measure_idle(table, side)
        if options.only in (None, "coordinators"):
            measure_coordinators(table, side, scale=options.scale)
        if options.only in (None, "storage"):
            measure_storage(table, side, options.parts.split(","), scale=options.scale)
        if options.only in (None, "failover"):
            measure_failover(table, side)
    if options.only in (None, "failover"):
        measure_our_failover(table, options.runs)
    if options.only in (None, "window"):
        for _ in range(options.runs):
            measure_window(table)
    text = f"Measured {datetime.now(UTC):%Y-%m-%d} on {machine()}; medians.\n\n{table.markdown()}\n"
    print(text)
    if options.write:
        options.write.write_text(f"# Benchmarks\n\nMade by `make bench`.\n\n{text}", encoding="utf-8")


if __name__ == "__main__":
    main()
