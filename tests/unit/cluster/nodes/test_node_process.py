"""Tests for nodes in separate processes, with real signals."""

import io
import os
import select
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from pathlib import Path
from types import MappingProxyType

import psutil
import pytest

from kafkalab import Lab
from kafkalab.cluster.nodes import process_runner
from kafkalab.cluster.nodes.process_runner import ProcessRunner
from kafkalab.cluster.processes.frames import encode_frame, read_frame
from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.faults.network import CLIENTS, LinkFault
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.events import Event, NodeKilled, NodeStarted, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import LogsKey, LogsLevel

QUICK = {"broker.session.timeout.ms": 1_500, "broker.heartbeat.interval.ms": 300}
WAIT_S = 60.0

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such signals")


def test_a_spec_survives_its_way_to_the_child() -> None:
    spec = NodeSpec(
        node_id=1,
        roles=frozenset({"broker", "controller"}),
        data_dir=Path("/data/node 1"),
        cluster_id="MkU3OEVBNTcwNTJENDM2Qk",
        host="127.0.0.1",
        broker_port=9092,
        controller_port=None,
        voters={1: ("127.0.0.1", 9093)},
        config=MappingProxyType({"num.partitions": "3"}),
        link_faults=(LinkFault(1, 2, is_cut=True), LinkFault(CLIENTS, 1, delay_ms=20.0, loss=0.1)),
        clock_offset_ms=-7,
        listeners=(Endpoint("OUTSIDE", "0.0.0.0", 9092, ("localhost", 9092)), Endpoint("HIDDEN", "::1", 9094, None)),
        inter_broker_listener="OUTSIDE",
        peers={2: ("127.0.0.1", 9093)},
    )
    assert read_frame(io.BytesIO(encode_frame("spec", spec))) == ("spec", spec)


class StoppingChild:
    """A process that exits when killed, or 0.1 s after a stop request."""

    pid = 1

    def __init__(self, *, obeys: bool) -> None:
        self.is_killed = False
        self._obeys = obeys

    def listen(self, on_message: Callable[[str, object], None], on_end: Callable[[int], None]) -> None:
        self.on_message = on_message
        self._on_end = on_end

    def call(self, method: str, *_args: object, **_named: object) -> Future[None]:
        if method == "stop" and self._obeys:
            threading.Timer(0.1, self._on_end, (0,)).start()
        return Future()

    def kill(self) -> None:
        self.is_killed = True
        self._on_end(-signal.SIGKILL)


@pytest.mark.integration
@pytest.mark.parametrize("is_closing", [True, False])
def test_a_process_that_closes_its_logs_is_waited_for(monkeypatch: pytest.MonkeyPatch, is_closing: bool) -> None:
    child = StoppingChild(obeys=is_closing)
    monkeypatch.setattr(process_runner, "ChildProcess", lambda *_: child)
    monkeypatch.setattr(process_runner, "EXIT_WAIT_S", 0.0)
    spec = NodeSpec(
        node_id=1, roles=frozenset({"broker"}), data_dir=Path(), cluster_id="", host="", broker_port=1, controller_port=None, voters={}
    )
    runner = ProcessRunner(spec, TelemetryHub())
    runner.start()
    child.on_message("telemetry", ([], {LogsKey(1): LogsLevel(work="closing" if is_closing else "opening", done=1, total=3_000)}, 0))
    child.on_message("telemetry", ([], {LogsKey(1): None}, 0))
    runner.stop(0.0)
    assert child.is_killed is not is_closing
    assert not runner.is_alive


def test_a_reader_never_sees_half_a_batch(monkeypatch: pytest.MonkeyPatch) -> None:
    child, hub = StoppingChild(obeys=True), TelemetryHub()
    monkeypatch.setattr(process_runner, "ChildProcess", lambda *_: child)
    spec = NodeSpec(
        node_id=1, roles=frozenset({"broker"}), data_dir=Path(), cluster_id="", host="", broker_port=1, controller_port=None, voters={}
    )
    ProcessRunner(spec, hub).start()
    reader, seen = hub.open_reader(), []
    hub.on_event = lambda event: seen.append(reader.drain())
    started = NodeStarted(at_ms=1.0, node_id=1, role="broker", address="", pid=1)
    batch = ([started], {LogsKey(1): LogsLevel(work="opening", done=1, total=2)}, 0)
    child.on_message("telemetry", batch)
    assert [*seen, reader.drain()] == [([], {}, 0), batch]


@pytest.fixture
def lab() -> Iterator[Lab]:
    with Lab(brokers=2, controllers=1, isolation="process", config=QUICK) as lab:
        yield lab


def next_of(lab: Lab, kind: type[Event], act: object) -> Event:
    reader = lab.hub.open_reader()
    act()  # type: ignore[operator]
    while True:
        assert reader.wait_changed(WAIT_S), f"no {kind.__name__} came"
        for event in reader.drain()[0]:
            if isinstance(event, kind):
                return event


def is_running(pid: int) -> bool:
    """Return whether a process is running. Zombies do not count."""
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def pid_of(lab: Lab, node_id: int) -> int:
    pid = lab.describe().node(node_id).pid
    assert pid is not None
    return pid


@pytest.mark.real_timeouts
def test_each_node_has_its_own_process_and_a_kill_ends_it(lab: Lab) -> None:
    pids = {node.pid for node in lab.describe().nodes}
    assert len(pids) == 3 and os.getpid() not in pids
    pid = pid_of(lab, 1)
    event = next_of(lab, NodeKilled, lambda: lab.kill(1))
    assert isinstance(event, NodeKilled) and (event.node_id, event.cause) == (1, "you")
    assert not is_running(pid)
    assert lab.describe().node(1).pid is None
    lab.restart(1)
    lab.wait_until_healthy(WAIT_S)
    assert pid_of(lab, 1) != pid


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_kill_by_another_process_is_noticed(lab: Lab) -> None:
    pid = pid_of(lab, 2)
    event = next_of(lab, NodeKilled, lambda: os.kill(pid, signal.SIGKILL))
    assert isinstance(event, NodeKilled) and (event.node_id, event.cause) == (2, "signal 9")
    assert event.signal_number == signal.SIGKILL
    assert lab.describe().node(2).state == "killed"
    lab.restart(2)
    lab.wait_until_healthy(WAIT_S)


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_sigterm_by_another_process_is_a_controlled_shutdown(lab: Lab) -> None:
    pid = pid_of(lab, 2)
    event = next_of(lab, NodeStopped, lambda: os.kill(pid, signal.SIGTERM))
    assert isinstance(event, NodeStopped) and (event.node_id, event.cause) == (2, "signal 15")
    assert event.signal_number == signal.SIGTERM
    assert lab.describe().node(2).state == "stopped"


@pytest.mark.thorough
def test_a_paused_process_is_stopped_by_the_system(lab: Lab) -> None:
    lab.pause(2)
    stat = Path(f"/proc/{pid_of(lab, 2)}/stat")
    if stat.exists():
        assert stat.read_text(encoding="utf-8").rpartition(")")[2].split()[0] == "T"
    lab.resume(2)
    lab.wait_until_healthy(WAIT_S)
    lab.pause(1)
    lab.stop(1)
    assert lab.describe().node(1).state == "stopped"


@pytest.mark.thorough
def test_a_childs_telemetry_names_its_process() -> None:
    lab = Lab(brokers=1, controllers=1, isolation="process")
    reader = lab.hub.open_reader()
    with lab:
        started = {event.node_id: event.pid for event in reader.drain()[0] if isinstance(event, NodeStarted)}
        assert started == {node.node_id: node.pid for node in lab.describe().nodes}


@pytest.mark.integration
@pytest.mark.skipif(not hasattr(os, "pidfd_open"), reason="only Linux lets a process wait for another one's child")
def test_children_do_not_outlive_a_host_that_is_killed(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "kafkalab", "serve", "--port", "0", "--brokers", "1", "--controllers", "1", "--isolation", "process"]
    with subprocess.Popen([*command, "--data-dir", str(tmp_path)], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as host:
        assert host.stdout is not None
        children = []
        for line in host.stdout:
            if line.startswith("READY"):
                break
            children.append(os.pidfd_open(int(line.rpartition("pid=")[2])))
        host.kill()
    assert len(children) == 2
    for child in children:
        assert select.select([child], [], [], WAIT_S)[0], "a node lives on without its host"
        os.close(child)
    # The broker could not hand over its partitions, but its files are complete.
    assert list(tmp_path.rglob(".kafka_cleanshutdown"))


@pytest.mark.thorough
def test_links_and_clocks_are_set_while_a_process_is_paused_too(lab: Lab) -> None:
    lab.isolate(1, 2)
    lab.pause(1)
    # These calls do not wait for the paused process.
    lab.heal()
    lab.jump_clock(1, 5)
    lab.resume(1)
    lab.jump_clock(1, -5)
    lab.wait_until_healthy(WAIT_S)
    lab.create_topic("after", 1, 2)
