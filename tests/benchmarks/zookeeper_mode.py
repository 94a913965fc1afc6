"""Benchmarks ZooKeeper mode: the ensemble against Apache ZooKeeper (requires a JDK and Maven), and the brokers against KRaft mode.

    python -m tests.benchmarks.zookeeper_mode [--only writes|start|throughput|failover] [--runs 5] [--scale 1]

Each result is the median of several runs, alternating between the two sides. Data is stored in the system's temporary directory, and both
ensembles sync it before they acknowledge.
"""

import argparse
import os
import selectors
import socket
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Final

from kafkalab import Lab
from kafkalab.engine.telemetry.events import Event, QuorumLeaderElected
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkFrames, ZkHandshake, ZkRequest
from tests.benchmarks import throughput
from tests.benchmarks.bench import IDLE_S, Ours, load, machine
from tests.benchmarks.table import Side, Table
from tests.support.apache import apache_kafka
from tests.support.apache.apache_zookeeper import apache_zookeeper
from tests.support.waiting import wait_for

ON_ZOOKEEPER: Final[Side] = "ours"
BESIDE: Final[Side] = "Kafka"
"""The baseline: Apache ZooKeeper or KRaft mode."""
WRITE_S: Final = 4.0
WARM_UP_ROUNDS: Final = 5
"""Allows for JIT compilation in the JVMs."""
LOADS: Final = {
    "3 sessions with one write in flight each": (3, 1),
    "30 sessions with one write in flight each": (30, 1),
    "3 sessions with 100 writes in flight each": (3, 100),
}
"""Sessions are spread evenly over the servers, so a third of them connect to the leader."""
PARTITIONS: Final = 2_000


class WritingSession:
    """A session that writes 100 bytes to its own znode. The request is encoded once to keep client overhead out of the measurement."""

    def __init__(self, address: str, number: int) -> None:
        host, _, port = address.rpartition(":")
        self.socket = socket.create_connection((host, int(port)), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._frames = ZkFrames(1 << 20)
        self.socket.sendall(wire.encode_client_handshake(ZkHandshake(30_000)))
        while self._frames.take() is None:
            self._receive()
        self.in_flight = 0
        self._request = wire.encode_request(1, ZkRequest(OpCode.CREATE, f"/bench-{os.getpid()}-{number}", flags=wire.EPHEMERAL))
        self.send(1)
        self.drain()
        self._request = wire.encode_request(2, ZkRequest(OpCode.SET_DATA, f"/bench-{os.getpid()}-{number}", bytes(100)))

    def send(self, count: int) -> None:
        self.in_flight += count
        self.socket.sendall(self._request * count)

    def take_replies(self) -> int:
        self._receive()
        count = 0
        while (body := self._frames.take()) is not None:
            assert not wire.decode_reply_header(body)[2], "a request was refused"
            count += 1
        self.in_flight -= count
        return count

    def drain(self) -> None:
        while self.in_flight:
            self.take_replies()

    def close(self) -> None:
        self._request = wire.encode_request(3, ZkRequest(OpCode.CLOSE_SESSION))
        self.send(1)
        self.drain()
        self.socket.close()

    def _receive(self) -> None:
        data = self.socket.recv(1 << 16)
        assert data, "the server has closed the connection"
        self._frames.feed(data)


def writes_per_second(addresses: Sequence[str], sessions: int, in_flight: int, seconds: float) -> float:
    with ExitStack() as stack, selectors.DefaultSelector() as selector:
        writers = [stack.enter_context(closing(WritingSession(addresses[number % len(addresses)], number))) for number in range(sessions)]
        began, count = time.monotonic(), 0
        for writer in writers:
            selector.register(writer.socket, selectors.EVENT_READ, writer)
            writer.send(in_flight)
        while time.monotonic() - began < seconds:
            for key, _ in selector.select(1.0):
                answered = key.data.take_replies()
                key.data.send(answered)
                count += answered
        return count / (time.monotonic() - began)


def measure_writes(table: Table, runs: int, scale: float) -> None:
    with ExitStack() as stack:
        ensembles = {ON_ZOOKEEPER: stack.enter_context(Ours(brokers=1, config={}, zookeeper=3)).zookeeper_addresses}
        if absent := apache_kafka.missing():
            print(f"Skipped Apache ZooKeeper: {absent}")
        else:
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="kafkalab-bench-")))
            ensembles[BESIDE] = [server.address for server in stack.enter_context(apache_zookeeper(directory, 3, is_tuned=True))]
        for run in range(-WARM_UP_ROUNDS, runs):
            for name, (sessions, in_flight) in LOADS.items():
                for side in sorted(ensembles, reverse=bool(run % 2)):
                    rate = writes_per_second(ensembles[side], sessions, in_flight, WRITE_S * scale)
                    if run >= 0:
                        table.add(name, "writes/s", rate, side)


def measure_start(table: Table, runs: int, scale: float) -> None:
    for side, zookeeper in ((ON_ZOOKEEPER, 3), (BESIDE, 0)) * runs:
        with Ours(brokers=3, config={}, zookeeper=zookeeper) as cluster:
            table.add("startup to first acknowledged record", "s", cluster.seconds_to_first_record, side)
            time.sleep(IDLE_S * scale)
            before = cluster.cpu_seconds()
            time.sleep(IDLE_S * scale)
            table.add("idle CPU (one core)", "%", 100 * (cluster.cpu_seconds() - before) / (IDLE_S * scale), side)
            table.add("resident memory when idle", "MB", cluster.resident_mb(), side)


def measure_throughput(table: Table, runs: int, scale: float) -> None:
    with Ours(brokers=3, config={}, zookeeper=3) as on_zookeeper, Ours(brokers=3, config={}) as on_kraft:
        clusters = {ON_ZOOKEEPER: on_zookeeper.bootstrap, BESIDE: on_kraft.bootstrap}
        for replication in (1, 3):
            throughput.measure(table, load, clusters, replication, runs=runs, scale=scale)


def measure_failover(table: Table, runs: int, scale: float) -> None:
    """Measure failover after the controller's node is killed. In ZooKeeper mode the controller is also a broker, so the partitions that it
    led need new leaders too.
    """
    for side, zookeeper in ((ON_ZOOKEEPER, 3), (BESIDE, 0)) * runs:
        with Lab(brokers=3, zookeeper=zookeeper, capture_mb=0) as lab:
            lab.create_topic("many", partitions=int(PARTITIONS * scale), replication_factor=3, timeout=120)
            lab.wait_until_healthy(120)
            for name, span_ms in _fail_over(lab).items():
                table.add(f"{int(PARTITIONS * scale):,} partitions: {name}", "ms", span_ms, side)


def _fail_over(lab: Lab) -> dict[str, float]:
    reader = lab.hub.open_reader()
    steps: dict[str, Event] = {}

    def time_of(step: str) -> int | None:
        for event in reader.drain(100_000)[0]:
            if isinstance(event, ControllerElectionStepped | QuorumLeaderElected):
                steps.setdefault(event.step if isinstance(event, ControllerElectionStepped) else "won", event)
        return steps[step].at_ms if step in steps else None

    controller = lab.describe().controller
    killed_ms = time.time() * 1000
    lab.kill(controller)
    won_ms = wait_for(lambda: time_of("won"), "an election")
    lab.create_topic("next", partitions=1, replication_factor=1, timeout=120)
    spans = {
        "from the kill to the election (time-outs)": won_ms - killed_ms,
        "from the election until a new topic is created": time.time() * 1000 - won_ms,
    }
    if isinstance(steps["won"], ControllerElectionStepped):
        for step in ("read", "pushed"):
            spans[f"from the election until the state is {step}"] = wait_for(lambda step=step: time_of(step), step) - won_ms
    return spans


PARTS: Final[dict[str, tuple[Callable[[Table, int, float], None], str, str]]] = {
    "writes": (measure_writes, "KafkaLab", "Apache ZooKeeper 3.8.4"),
    "start": (measure_start, "ZooKeeper mode", "KRaft mode"),
    "throughput": (measure_throughput, "ZooKeeper mode", "KRaft mode"),
    "failover": (measure_failover, "ZooKeeper mode", "KRaft mode"),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=PARTS)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--scale", type=float, default=1.0, help="multiplier for durations, records and partitions")
    options = parser.parse_args()
    print(f"{machine()}; medians of {options.runs} runs.")
    for name in [options.only] if options.only else PARTS:
        measure, ours, other = PARTS[name]
        table = Table()
        measure(table, options.runs, options.scale)
        print(f"\n{table.pair_markdown(ours, other)}", flush=True)


if __name__ == "__main__":
    main()
