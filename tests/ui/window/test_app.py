"""End-to-end tests for the app: options, startup errors, and a run with a real cluster."""

import os
import signal
import socket
from pathlib import Path

import pytest
import typer
from PySide6.QtCore import QSettings, QTimer
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from kafkalab.cli.cluster_options import NOTHING_GIVEN, read_options
from kafkalab.cluster.errors import HostError, PortInUse
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.log.files.clean_shutdown import CLEAN_SHUTDOWN_FILE
from kafkalab.ui.app import DeferredReader, DesktopApp, RestartableHost, default_data_dir, folder_of, run
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.model.core.states import HealthLevel, NodeState

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]

RUN_MS_MAX = 150_000


def test_environment_variables_set_cluster_location_and_size(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert folder_of(ClusterOptions()) == default_data_dir()
    assert read_options("app", NOTHING_GIVEN, {}) == ClusterOptions(port=9092, brokers=3, controllers=3)
    said = read_options("app", NOTHING_GIVEN, {"KAFKALAB_DATA_DIR": str(tmp_path), "KAFKALAB_PORT": "0", "KAFKALAB_BROKERS": "1"})
    assert (folder_of(said), said.port, said.brokers, said.controllers) == (tmp_path, 0, 1, 3)
    assert read_options("app", {**NOTHING_GIVEN, "brokers": 2}, {"KAFKALAB_BROKERS": "1"}).brokers == 2, "an option wins"
    for environment, told in (
        ({"KAFKALAB_PORT": "many"}, "KAFKALAB_PORT must be a number, not 'many'"),
        ({"KAFKALAB_BROKERS": "0"}, "The number of brokers must be from 1 to 99, not 0"),
    ):
        with pytest.raises(typer.Exit):
            read_options("app", NOTHING_GIVEN, environment)
        assert told in capsys.readouterr().err


def test_before_startup_there_are_no_events_and_commands_are_unavailable(tmp_path: Path) -> None:
    reader = DeferredReader()
    host = RestartableHost(ClusterOptions(data_dir=tmp_path), reader)
    assert reader.drain() == ([], {}, 0)
    with pytest.raises(HostError, match="not running"):
        host.kill(1)
    host.close()
    with pytest.raises(HostError, match="closing"):
        host.start()


@pytest.mark.integration
def test_a_busy_port_is_reported_and_another_start_can_be_tried(tmp_path: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        host = RestartableHost(ClusterOptions(data_dir=tmp_path, port=taken.getsockname()[1], brokers=1, controllers=1), DeferredReader())
        with pytest.raises(PortInUse) as caught:
            host.start()
        assert host.failure is caught.value
        assert host.may_start
    host.close()


@pytest.mark.integration
def test_the_options_of_the_command_line_reach_the_cluster(tmp_path: Path) -> None:
    host = RestartableHost(ClusterOptions(data_dir=tmp_path, port=0, brokers=1, controllers=1, combined=True, log_dirs=2), DeferredReader())
    host.start()
    host.close()
    assert sorted(path.parent.name for path in (tmp_path / "node-1").glob("*/meta.properties")) == ["dir-1", "dir-2"]


@pytest.mark.integration
@pytest.mark.expects_warnings  # The broker warns that its old registration must expire before it can rejoin.
def test_a_run_over_a_real_cluster(qtbot: QtBot, tmp_path: Path) -> None:
    """Start the app, run demo traffic, kill and restart a broker from the UI, and then shut down gracefully."""
    seen: dict[str, object] = {}
    settings_file = tmp_path / "settings" / "window.ini"
    settings = QSettings(str(settings_file), QSettings.Format.IniFormat)
    settings.setValue("theme", "dark")
    settings.sync()

    def watch(program: DesktopApp) -> None:
        window, model = program.window, program.cluster
        steps = QTimer(window)
        steps.setInterval(50)

        def finished(result: CommandResult) -> None:
            seen[result.command.name] = str(result.failure) if result.failure else "done"
            if result.command.name == "start_cluster" and result.failure:
                window.close()

        def step() -> None:
            group = model.groups.get("demo-billing")
            is_active = group is not None and group.state == "Stable" and model.produce_rate > 0
            if "kill" not in seen and is_active and model.health.level is HealthLevel.HEALTHY:
                seen["kill"] = "asked"
                window.gateway.do(call("kill", 2))
            elif seen.get("kill") == "done" and model.nodes[2].state is NodeState.KILLED and "restart" not in seen:
                seen["notice"] = model.notice.text if model.notice is not None else ""
                seen["restart"] = "asked"
                window.gateway.do(call("restart", 2))
            elif seen.get("restart") == "done" and model.health.level is HealthLevel.HEALTHY and "left" not in seen:
                seen["timeline"] = [row.headline for row in model.timeline]
                seen["bootstrap"] = window.top_bar.bootstrap.address()
                seen["left"] = True
                window.close()

        program.gateway.finished.connect(finished)
        steps.timeout.connect(step)
        steps.start()
        # End the run even if a step never completes. The assertions then show which step got stuck.
        QTimer.singleShot(RUN_MS_MAX, window, window.close)

    options = ClusterOptions(data_dir=tmp_path / "data", port=0)
    assert run(options, settings_file=settings_file, on_shown=watch) == 0
    assert seen["start_cluster"] == "done"
    assert seen["start_workload_if_unused"] == "done"
    assert (seen.get("kill"), seen.get("restart"), seen.get("left")) == ("done", "done", True)
    assert str(seen["notice"]).startswith("Broker 2 is down.")
    timeline = seen["timeline"]
    assert isinstance(timeline, list) and "broker 2 killed" in timeline
    assert str(seen["bootstrap"]).count(",") == 2
    assert (tmp_path / "data" / "cluster.json").is_file()


@pytest.mark.integration
def test_the_end_of_the_session_stops_the_cluster_gracefully(qtbot: QtBot, tmp_path: Path) -> None:
    """Windows ends the process as soon as ``aboutToQuit`` was handled."""
    markers: list[bool] = []

    def watch(program: DesktopApp) -> None:
        program.gateway.finished.connect(lambda _result: app.quit())
        app.aboutToQuit.connect(lambda: markers.append((tmp_path / "data" / "broker-1" / CLEAN_SHUTDOWN_FILE).exists()))

    app = QApplication.instance()
    assert isinstance(app, QApplication)
    options = ClusterOptions(data_dir=tmp_path / "data", port=0, brokers=1, controllers=1)
    settings_file = tmp_path / "window.ini"
    assert run(options, settings_file=settings_file, on_shown=watch) == 0
    assert markers == [True]
    assert "layout" in settings_file.read_text(encoding="utf-8")


@pytest.mark.integration
def test_a_node_that_apache_kafka_left_is_shown_as_it_is_and_not_written_to(
    qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "kafka-logs").mkdir()
    identity = "version=1\nnode.id=5\ncluster.id=MkU3OEVBNTcwNTJENDM2Qk\n"
    (tmp_path / "kafka-logs" / "meta.properties").write_text(identity, encoding="utf-8")
    asked: list[str] = []
    monkeypatch.setattr(CommandGateway, "change_traffic", lambda *_: asked.append("traffic"))

    def watch(program: DesktopApp) -> None:
        def finished(result: CommandResult) -> None:
            asked.append(str(result.failure or result.command.name))
            asked.extend(f"node {node_id}" for node_id in program.cluster.nodes)
            program.window.close()

        program.gateway.finished.connect(finished)

    options = ClusterOptions(data_dir=tmp_path / "kafka-logs", port=0)
    assert run(options, settings_file=tmp_path / "window.ini", on_shown=watch) == 0
    assert asked == ["start_cluster", "node 5"]


@pytest.mark.skipif(not hasattr(signal, "SIGKILL"), reason="this system has no SIGKILL")
@pytest.mark.expects_warnings
@pytest.mark.thorough
def test_a_cluster_whose_process_dies_can_be_started_again(qtbot: QtBot, tmp_path: Path) -> None:
    """The window stays open, explains what happened, and offers a button that restarts the cluster."""
    seen: dict[str, object] = {}
    settings_file = tmp_path / "settings" / "window.ini"
    settings = QSettings(str(settings_file), QSettings.Format.IniFormat)
    settings.setValue("traffic", False)
    settings.sync()

    def watch(program: DesktopApp) -> None:
        window, model = program.window, program.cluster
        steps = QTimer(window)
        steps.setInterval(50)
        starts: list[CommandResult] = []

        def finished(result: CommandResult) -> None:
            if result.command.name == "start_cluster":
                starts.append(result)
                if result.failure:
                    window.close()

        def step() -> None:
            if "killed" not in seen and starts and model.health.level is HealthLevel.HEALTHY:
                seen["killed"] = True
                pid = program.host.running().pid
                os.kill(pid, signal.SIGKILL)
            elif (
                seen.get("killed")
                and "banner" not in seen
                and window.stage.banner.text()
                # The banner appears immediately, but node states change only at the next telemetry poll.
                and not any(node.state is NodeState.IN_SERVICE for node in model.nodes.values())
            ):
                seen["banner"] = window.stage.banner.text()
                seen["nodes"] = {node.state for node in model.nodes.values()}
                (button,) = [candidate for candidate in window.stage.banner.findChildren(QPushButton) if candidate.text() == "Start again"]
                button.click()
                seen["banner after the click"] = window.stage.banner.text()
            elif len(starts) == 2 and model.health.level is HealthLevel.HEALTHY and "left" not in seen:
                seen["left"] = {node.state for node in model.nodes.values()}
                seen["timeline"] = [row.headline for row in model.timeline]
                window.close()

        program.gateway.finished.connect(finished)
        steps.timeout.connect(step)
        steps.start()
        # End the run even if a step never completes. The assertions then show which step got stuck.
        QTimer.singleShot(RUN_MS_MAX, window, window.close)

    options = ClusterOptions(data_dir=tmp_path / "data", port=0, brokers=1, controllers=1)
    assert run(options, settings_file=settings_file, on_shown=watch) == 0
    assert seen.get("killed")
    assert seen.get("banner") == "The cluster process exited (signal 9). The cluster's nodes have also stopped."
    assert seen["nodes"] == {NodeState.KILLED}
    assert seen["banner after the click"] == ""
    assert seen.get("left") == {NodeState.IN_SERVICE}
    timeline = seen["timeline"]
    assert isinstance(timeline, list) and "broker 1 killed" in timeline
