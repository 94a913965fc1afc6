"""Tests for the bridge, which receives telemetry through the pump and sends commands through the gateway."""

import os
import subprocess
import sys
import threading
from collections.abc import Callable
from functools import partial
from itertools import count
from types import SimpleNamespace

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.cluster.errors import HostError, PortInUse, RequestRejected
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.telemetry.events import NodePaused
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS
from kafkalab.ui.bridge import frame_meter
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult, describe_failure
from kafkalab.ui.bridge.event_pump import EVENTS_PER_FRAME_MAX, IDLE_AFTER, IDLE_INTERVAL_MS, PUMP_INTERVAL_MS, EventPump
from kafkalab.ui.bridge.frame_meter import FrameMeter
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.rewind.history import ModelHistory
from tests.support.window import telemetry_samples as samples
from tests.ui.window.fakes import NotingHost

# --- the pump ------------------------------------------------------------------------------------


def fill(hub: TelemetryHub, cluster: samples.SampleCluster) -> None:
    events, levels, _ = cluster.drain()
    for event in events:
        hub.emit(event)
    for key, level in levels.items():
        hub.level(key, level)


def test_the_pump_applies_telemetry_to_the_model(qtbot: QtBot) -> None:
    hub, model, cluster = TelemetryHub(), ClusterModel(), samples.SampleCluster()
    pump = EventPump(hub.open_reader(), model, now_ms=lambda: cluster.now_ms)
    seen: list[ChangeSet] = []
    pump.changed.connect(seen.append)
    fill(hub, cluster)
    pump.pump_once()
    assert len(seen) == 1 and Part.NODES in seen[0] and len(model.nodes) == 6
    pump.pump_once()
    assert len(seen) == 1, "nothing new, nothing told"


def test_telemetry_waits_while_a_checkpoint_is_captured(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.CAPTURED_AT_ONCE_MAX", 1)
    monkeypatch.setattr("kafkalab.ui.model.rewind.history.CAPTURE_S", 0)
    hub = TelemetryHub()
    history = ModelHistory(ClusterModel())
    cluster = samples.SampleCluster()
    pump = EventPump(hub.open_reader(), history, now_ms=lambda: cluster.now_ms)
    fill(hub, cluster)
    pump.pump_once()
    cluster.delete_topic("orders")
    fill(hub, cluster)
    while not history.checkpoints[0].is_captured:
        pump.pump_once()
    assert "orders" in history.live.topics
    pump.pump_once()
    assert "orders" not in history.live.topics


@pytest.mark.integration
def test_notifications_that_queued_during_a_slow_poll_are_ignored(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    clock = SimpleNamespace(thread_time=partial(next, count(step=0.1)), monotonic=lambda: 0.0)
    monkeypatch.setattr("kafkalab.ui.bridge.event_pump.time", clock)
    hub, model = TelemetryHub(), ClusterModel()
    pump = EventPump(hub.open_reader(), model, now_ms=lambda: 1.0)
    for _ in range(IDLE_AFTER):
        pump.pump_once()
    pump.start()
    hub.emit(NodePaused(at_ms=1.0, node_id=1, cause="you"))
    pump._on_telemetry()
    assert not model.timeline
    clock.monotonic = lambda: IDLE_INTERVAL_MS / 1000
    pump._on_telemetry()
    assert len(model.timeline) == 1 and pump._timer.interval() == IDLE_INTERVAL_MS
    pump.stop()


@pytest.mark.integration
def test_the_pump_slows_down_while_nothing_happens(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("time.thread_time", float)
    hub, model = TelemetryHub(), ClusterModel()
    pump = EventPump(hub.open_reader(), model, now_ms=lambda: 1.0)
    for _ in range(IDLE_AFTER):
        pump.pump_once()
    assert pump._timer.interval() == IDLE_INTERVAL_MS
    hub.emit(NodePaused(at_ms=1.0, node_id=1, cause="you"))
    pump.pump_once()
    assert pump._timer.interval() == PUMP_INTERVAL_MS
    pump.start()
    assert pump.is_running
    pump.stop()
    assert not pump.is_running


@pytest.mark.integration
def test_new_telemetry_wakes_an_idle_pump(qtbot: QtBot) -> None:
    hub, model = TelemetryHub(), ClusterModel()
    pump = EventPump(hub.open_reader(), model, now_ms=lambda: 1.0)
    for _ in range(IDLE_AFTER):
        pump.pump_once()
    pump._timer.timeout.disconnect()
    pump.start()
    hub.emit(NodePaused(at_ms=1.0, node_id=1, cause="you"))
    qtbot.waitUntil(lambda: len(model.timeline) == 1, timeout=30_000)
    pump.stop()


def test_a_resting_window_polls_rarely_unless_events_are_backed_up(qtbot: QtBot) -> None:
    hub = TelemetryHub()
    pump = EventPump(hub.open_reader(), ClusterModel(), now_ms=lambda: 0.0)
    pump.set_resting(True)
    hub.emit(NodePaused(at_ms=1.0, node_id=1, cause="you"))
    pump.pump_once()
    assert pump._timer.interval() >= RESTING_INTERVAL_MS
    for at in range(EVENTS_PER_FRAME_MAX + 1):
        hub.emit(NodePaused(at_ms=float(at), node_id=1, cause="you"))
    pump.pump_once()
    assert pump._timer.interval() == PUMP_INTERVAL_MS


def test_a_burst_is_applied_in_parts_and_drops_are_counted(qtbot: QtBot) -> None:
    hub, model = TelemetryHub(), ClusterModel()
    pump = EventPump(hub.open_reader(events_kept_max=600), model, now_ms=lambda: 1.0)
    for at in range(1_000):
        hub.emit(NodePaused(at_ms=float(at), node_id=1, cause="you"))
    pump.pump_once()
    assert len(model.timeline) == 500
    assert model.dropped == 400
    pump.pump_once()
    assert len(model.timeline) == 600


def test_the_frame_time_percentile_excludes_idle_frames(monkeypatch: pytest.MonkeyPatch) -> None:
    now_s = [100.0]
    monkeypatch.setattr(frame_meter, "perf_counter", lambda: now_s[0])
    meter = FrameMeter()
    assert meter.percentile_ms() == 0
    for work_s in (0.001, 0.002, 0.004):
        with meter.measure():
            now_s[0] += work_s
        meter.add_paint(0.5)
        meter.end_frame()
    meter.end_frame()
    assert meter.percentile_ms(0.5) == pytest.approx(2.5)
    assert meter.percentile_ms() == pytest.approx(4.5)


# --- the gateway ---------------------------------------------------------------------------------


class RecordingHost(NotingHost):
    """A fake host that also records the calling thread. It can be configured to respond slowly or to raise any error."""

    bootstrap_servers = "127.0.0.1:9092"

    def __init__(self, failure: Exception | None = None) -> None:
        super().__init__()
        self.threads: list[threading.Thread] = []
        self.failure = failure
        self.gate = threading.Event()
        self.gate.set()

    def _note(self, *what: object) -> None:
        assert self.gate.wait(5)
        self.threads.append(threading.current_thread())
        super()._note(*what)
        if self.failure is not None:
            raise self.failure


class RecordingTraffic:
    """A fake of the sample traffic."""

    def __init__(self, bootstrap_servers: str) -> None:
        self.said: list[object] = [bootstrap_servers]
        self.is_running = False

    def start(self) -> None:
        self.is_running = True

    def stop(self) -> None:
        self.is_running = False

    def close(self) -> None:
        self.said.append("close")

    def set_rate(self, rate_per_s: float) -> None:
        if rate_per_s < 0:
            raise ValueError("The rate was -1; it can be from 0 to 50,000.")
        self.said.append(rate_per_s)

    def set_acks(self, acks: str) -> None:
        self.said.append(acks)

    def status(self) -> object:
        return SimpleNamespace(said=tuple(self.said), rate_per_s=200.0, acks="all")


def execute(qtbot: QtBot, gateway: CommandGateway, act: Callable[[], object]) -> CommandResult:
    with qtbot.waitSignal(gateway.finished, timeout=5_000) as caught:
        act()
    result = caught.args[0]
    assert isinstance(result, CommandResult)
    return result


@pytest.mark.integration
@pytest.mark.parametrize("name", ["kill", "stop", "pause", "resume", "restart"])
def test_commands_run_in_worker_threads(qtbot: QtBot, name: str) -> None:
    host = RecordingHost()
    gateway = CommandGateway(host, node_name=lambda node_id: f"broker {node_id}")
    result = execute(qtbot, gateway, lambda: gateway.do(call(name, 2)))
    assert result.ok and result.command.link == Link.node(2)
    assert result.command.text == f"{name.capitalize()} broker 2"
    assert host.asked == [(name, 2)]
    assert host.threads[0] is not threading.current_thread()
    gateway.close()


@pytest.mark.integration
def test_topics_and_the_start(qtbot: QtBot) -> None:
    host = RecordingHost()
    gateway = CommandGateway(host)
    execute(qtbot, gateway, gateway.start_cluster)
    execute(qtbot, gateway, lambda: gateway.do(call("create_topic", "orders", 6, 3, {"min.insync.replicas": "2"})))
    execute(qtbot, gateway, lambda: gateway.do(call("delete_topic", "orders")))
    assert host.asked == [
        ("start",),
        ("wait_until_ready",),
        ("create_topic", "orders", 6, 3, {"min.insync.replicas": "2"}),
        ("delete_topic", "orders"),
    ]
    assert gateway.bootstrap_servers() == "127.0.0.1:9092"
    gateway.close()


@pytest.mark.integration
def test_a_slow_command_does_not_delay_others(qtbot: QtBot) -> None:
    host = RecordingHost()
    gateway = CommandGateway(host)
    host.gate.clear()
    gateway.do(call("stop", 1))
    gateway.do(call("kill", 2))
    assert [command.name for command in gateway.under_way] == ["stop", "kill"]
    with qtbot.waitSignals([gateway.finished, gateway.finished], timeout=5_000):
        host.gate.set()
    assert gateway.under_way == []
    gateway.close()


@pytest.mark.integration
def test_a_rejection_has_the_errors_name_code_and_advice(qtbot: QtBot) -> None:
    refused = RequestRejected("topic orders", Errors.TOPIC_ALREADY_EXISTS, "Topic 'orders' already exists.")
    gateway = CommandGateway(RecordingHost(refused))
    result = execute(qtbot, gateway, lambda: gateway.do(call("create_topic", "orders", 1, 1)))
    failure = result.failure
    assert failure is not None and not result.ok
    assert (failure.error_name, failure.error_code) == ("TOPIC_ALREADY_EXISTS", 36)
    assert failure.advice == "Choose another name, or delete the topic first."
    assert str(failure).splitlines()[0] == "Could not create topic orders."
    gateway.close()


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_a_bug_is_reported_and_logged(qtbot: QtBot, caplog: pytest.LogCaptureFixture) -> None:
    gateway = CommandGateway(RecordingHost(ZeroDivisionError("division by zero")))
    failure = execute(qtbot, gateway, lambda: gateway.do(call("kill", 1))).failure
    assert failure is not None and "ZeroDivisionError" in failure.answer
    assert "Kill node 1" in caplog.text
    gateway.close()


@pytest.mark.integration
def test_the_demo_traffic_is_created_at_its_first_start(qtbot: QtBot) -> None:
    gateway = CommandGateway(RecordingHost(), RecordingTraffic)
    assert gateway.workload_status() is None and not gateway.workload_running
    execute(qtbot, gateway, gateway.start_workload)
    assert gateway.workload_running
    execute(qtbot, gateway, lambda: gateway.set_workload_rate(500.0))
    execute(qtbot, gateway, lambda: gateway.set_workload_acks("1"))
    refused = execute(qtbot, gateway, lambda: gateway.set_workload_rate(-1))
    assert refused.failure is not None and "50,000" in refused.failure.answer
    execute(qtbot, gateway, gateway.stop_workload)
    assert not gateway.workload_running
    gateway.close()
    assert gateway.workload_status().said == ("127.0.0.1:9092", 500.0, "1", "close")


@pytest.mark.integration
def test_a_closed_gateway_rejects_commands(qtbot: QtBot) -> None:
    host = RecordingHost()
    gateway = CommandGateway(host)
    gateway.close()
    gateway.close()
    assert execute(qtbot, gateway, lambda: gateway.do(call("kill", 1))).failure is not None
    assert host.asked == []


def test_failures_of_the_start_say_what_to_do() -> None:
    busy = describe_failure("Start the cluster", PortInUse("127.0.0.1", 9092, 9192, 3))
    assert "9192" in busy.advice
    assert describe_failure("Kill node 9", HostError("There is no node 9.")).answer == "There is no node 9."
    assert describe_failure("Start the cluster", OSError("disk full")).advice


@pytest.mark.integration
def test_the_bridge_imports_no_protocol_code_before_the_first_paint() -> None:
    """The API and version tables are exempt, because they are needed to validate options and rules."""
    tables = {f"kafkalab.engine.protocol.{name}" for name in ("apis", "layout", "messages", "names", "release_table", "releases")}
    code = (
        f"import sys, kafkalab.ui.app; print(any(n.startswith(('kio', 'kafkalab.engine.protocol.')) for n in set(sys.modules) - {tables}))"
    )
    done = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, check=True, env={**os.environ, "QT_QPA_PLATFORM": "offscreen"}
    )
    assert done.stdout.strip() == "False"
