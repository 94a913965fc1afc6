"""Tests for opening labs run by other processes, and for preserving the app's own cluster and rules."""

import json
import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import psutil
import pytest
from confluent_kafka import Producer
from pytestqt.qtbot import QtBot
from shiboken6 import isValid

from kafkalab import Lab
from kafkalab.analysis.telemetry.ledger import LedgerKey
from kafkalab.cluster.control_options import ControlOptions
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.control.client import ControlClient
from kafkalab.lab.control.discovery import running_labs
from kafkalab.testing.live_window import KEPT_NOTICE
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.request_feed import read_rows
from kafkalab.ui.features.why.panel import WhyPanel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import TRACE
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(300)]

SMALL = ClusterOptions(brokers=1, controllers=1, combined=True, port=0, control=ControlOptions())


@pytest.fixture
def home(qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("KAFKALAB_LABS", str(tmp_path / "labs"))
    (tmp_path / "window.ini").write_text("[General]\ntraffic=false\n", encoding="utf-8")
    return tmp_path


def environment_in(home: Path) -> dict[str, str]:
    posix = ("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME")
    windows = ("WIN_PD_OVERRIDE_APPDATA", "WIN_PD_OVERRIDE_LOCAL_APPDATA")
    return os.environ | dict.fromkeys((*posix, *windows), str(home))


def test_attaching_to_a_lab_gives_requests_faults_and_rewind(home: Path) -> None:
    def script(user: User) -> Steps:
        model, context, host = user.session.cluster, user.session.window.context, user.session.host
        yield lambda: "orders" in model.topics and not user.session.gateway.under_way
        assert model.nodes[2].state is NodeState.STOPPED
        assert "early" in {row.client_id for row in read_rows(user.session.gateway)}
        assert host.read_records(1, "orders", 0, 0, 1) == lab.read_records(1, "orders", 0, 0, 1)
        assert host.read_batch(1, "orders", 0, 0) == lab.read_batch(1, "orders", 0, 0)
        yield lambda: (ledger := lab.hub.view().of(LedgerKey)) and host.hub.view().of(LedgerKey) == ledger
        context.show_page(TRACE)
        picture = context.content(TRACE).picture
        yield lambda: [row.entry.kind for row in picture.rows] == ["duplicated"]
        picture.choose(0)
        yield lambda: (why := user.session.window.findChild(WhyPanel)) and why.shown and why.shown.steps
        assert not (yield from user.do(call("create_topic", "more", 1, 1)))
        assert not (yield from user.do(call("restart", 2)))
        yield lambda: model.health.level is HealthLevel.HEALTHY
        healthy_ms = model.now_ms
        lab.close()
        yield lambda: "has exited" in user.banner and model.nodes[1].state is NodeState.STOPPED
        assert "has exited" in (yield from user.do(call("kill", 1)))
        context.player.show(healthy_ms)
        yield lambda: context.cluster.nodes[1].state is not NodeState.STOPPED

    with Lab(brokers=2, controllers=1, control=True) as lab:
        lab.stop(2)
        lab.create_topic("orders", 1, 1)
        lab.add_rule("Produce", error="REQUEST_TIMED_OUT", after_work=True, times=1)
        address = lab.describe().node(1).address
        with Producer({"bootstrap.servers": address, "client.id": "early", "log_level": 0}) as producer:
            producer.produce("orders", b"first")
            assert producer.flush(60) == 0
        lab.flush_telemetry()
        use_program(Attachment(address.replace("127.0.0.1", "localhost"), is_mode_chosen=False), home, script)


@pytest.mark.expects_warnings
def test_the_lab_that_has_the_port_opens_with_one_click(home: Path) -> None:
    def script(user: User) -> Steps:
        own = user.session
        banner = own.window.stage.banner
        yield lambda: len(banner.buttons) == 2
        banner.buttons[0].click()
        yield lambda: user.session is not own and "orders" in user.session.cluster.topics
        assert user.session.gateway.bootstrap_servers() == lab.bootstrap_servers

    with Lab(1, 1, combined=True, control=True) as lab:
        lab.create_topic("orders", 1, 1)
        use_program(replace(SMALL, port=int(lab.bootstrap_servers.rpartition(":")[2])), home, script)


def test_a_listed_lab_gets_its_own_window_and_only_quit_closes_both(home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        own = user.session
        page = yield from user.start_page("python")
        assert [row.entry.name for row in page.list.source.rows] == ["Default", "python"] and not page.delete_button.isEnabled()
        page.submit_button.click()
        yield lambda: user.session is not own and user.session.cluster.health.level is HealthLevel.HEALTHY
        (yield from user.start_page("Default")).submit_button.click()
        assert not (yield from user.do(call("add_rule", "Produce", hold=True)))
        user.session.window.close()
        yield lambda: not isValid(user.session)
        assert own.window.isVisible() and own.host.rules() == []

        user.session = own
        (yield from user.start_page("python")).submit_button.click()
        yield lambda: user.session is not own and user.session.cluster.health.level is HealthLevel.HEALTHY
        closing = set()
        own.window.closing.connect(lambda: closing.add("own"))
        user.session.window.closing.connect(lambda: closing.add("lab"))
        user.trigger("app.quit")
        assert closing == {"own", "lab"}

    with Lab(1, 1, combined=True, control=True) as lab:
        use_program(SMALL, home, script)
        lab.wait_until_healthy()
        assert lab.rules()[0].rule.hold


@pytest.mark.expects_warnings
def test_saved_rules_are_restored_disabled_and_survive_a_crash(home: Path) -> None:
    known, newer = {"api": "Produce", "error": "NOT_ENOUGH_REPLICAS", "times": 2}, {"hold": True, "future_condition": 1}
    path = home / "saved-items.json"
    path.write_text(json.dumps({"version": 1, "items": {"rules/default": [known, newer]}}), encoding="utf-8")

    def script(user: User) -> Steps:
        model = user.session.cluster
        yield lambda: model.rules
        assert [(state.rule.arguments, state.is_on) for state in model.rules] == [(known, False)]
        assert not (yield from user.do(call("add_rule", "Fetch", close=True)))
        yield lambda: len(model.rules) == 2
        psutil.Process(user.session.host.running().pid).kill()
        yield lambda: "exited" in user.banner and not model.rules
        user.trigger("cluster.start")
        yield lambda: [state.is_on for state in model.rules] == [False, False]

    use_program(SMALL, home, script)
    assert json.loads(path.read_text(encoding="utf-8"))["items"]["rules/default"] == [known, {"api": "Fetch", "close": True}, newer]


@pytest.mark.thorough
@pytest.mark.parametrize(
    "arguments",
    [["kafkalab", "exec", "--open", "--", sys.executable, "-c", "exit(1)"], ["pytest", "--kafkalab-open"]],
    ids=["exec", "pytest"],
)
def test_a_failed_run_keeps_its_cluster_until_the_window_closes(home: Path, arguments: list[str]) -> None:
    (home / "test_failing.py").write_text("def test_fails(kafkalab):\n    assert False\n", encoding="utf-8")
    environment = environment_in(home)
    command = [sys.executable, "-m", *arguments]
    with subprocess.Popen(command, cwd=home, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as run:
        try:
            assert any(KEPT_NOTICE in line for line in run.stdout)
            (lab,) = running_labs()
            assert ControlClient.of(lab).post("info")["open_streams"] == 1
        finally:
            for child in psutil.Process(run.pid).children():
                if "--attach" in child.cmdline():
                    child.terminate()
        run.communicate()
    assert run.returncode == 1 and not running_labs()


def exec_with_window(home: Path, code: str, **variables: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "kafkalab", "exec", "--open", "--", sys.executable, "-c", code]
    return subprocess.run(command, cwd=home, env=environment_in(home) | variables, capture_output=True, text=True, check=False)


@pytest.mark.thorough
def test_a_passing_run_closes_its_window(home: Path) -> None:
    print_app_pid = (
        "import psutil; run = [parent for parent in psutil.Process().parents() if '--open' in parent.cmdline()][0]; "
        "print(*(child.pid for child in run.children() if '--attach' in child.cmdline()))"
    )
    run = exec_with_window(home, print_app_pid)
    assert run.returncode == 0 and KEPT_NOTICE not in run.stderr, run.stderr
    assert not psutil.pid_exists(int(run.stdout)) and not running_labs()


@pytest.mark.thorough
@pytest.mark.skipif(sys.platform != "linux", reason="Other platforms always have a display")
def test_without_a_display_the_command_is_not_run(home: Path) -> None:
    run = exec_with_window(home, "print('started')", DISPLAY="", WAYLAND_DISPLAY="", QT_QPA_PLATFORM="")
    assert run.returncode == 125 and not run.stdout and not running_labs()
    assert "There is no display" in run.stderr and "Traceback" not in run.stderr


@pytest.mark.parametrize("is_token_valid", [True, False])
def test_an_unlisted_lab_is_opened_through_its_url(home: Path, monkeypatch: pytest.MonkeyPatch, is_token_valid: bool) -> None:
    def script(user: User) -> Steps:
        if is_token_valid:
            yield lambda: user.session.cluster.health.level is HealthLevel.HEALTHY
            assert not (yield from user.do(call("add_rule", "Produce", hold=True)))
            assert len(lab.rules()) == 1
        else:
            yield lambda: "token is missing or wrong" in user.banner

    with Lab(1, 1, combined=True, control=True) as lab:
        (entry,) = running_labs()
        monkeypatch.setenv("KAFKALAB_LABS", str(home / "other-labs"))
        monkeypatch.setenv("KAFKALAB_URL", entry.url)
        monkeypatch.setenv("KAFKALAB_TOKEN", entry.token if is_token_valid else "wrong")
        use_program(Attachment(lab.bootstrap_servers), home, script)
