"""Tests that a button does nothing while its command runs. The cluster is a fake."""

import math

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge import repeats
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from tests.ui.window.fakes import NotingHost
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def double_clicks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(repeats, "DOUBLE_CLICK_S", math.inf)


def settle(qtbot: QtBot, gateway: CommandGateway) -> None:
    qtbot.waitUntil(lambda: not gateway.under_way, timeout=60_000)


def test_an_action_does_nothing_until_its_command_has_finished(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.context.show_link(Link.topic("orders"))
    window.registry.refresh()
    counts = []
    for _ in range(2):
        window.registry["log.roll"].trigger()
        window.registry["log.roll"].trigger()
        settle(qtbot, window.gateway)
        counts.append(len(host.asked))
    assert counts == [1, 2]


def test_the_same_command_runs_for_another_node(qtbot: QtBot, gateway: CommandGateway, host: NotingHost) -> None:
    for node_id in (1, 2, 1):
        gateway.do(call("stop", node_id))
    settle(qtbot, gateway)
    assert sorted(host.asked) == [("stop", 1), ("stop", 2)]


def test_a_repeat_gets_the_result_of_the_first_command(qtbot: QtBot, gateway: CommandGateway) -> None:
    results: list[CommandResult] = []
    first = gateway.do(call("create_topic", "new"), results.append)
    gateway.do(call("create_topic", "new"), results.append)
    settle(qtbot, gateway)
    assert [result.command for result in results] == [first, first]


@pytest.mark.usefixtures("double_clicks")
@pytest.mark.parametrize(("refusal", "count"), [("", 1), ("No.", 2)])
def test_a_double_click_repeats_a_quick_command_only_if_it_failed(
    qtbot: QtBot, gateway: CommandGateway, host: NotingHost, refusal: str, count: int
) -> None:
    host.refuses = refusal
    for _ in range(2):
        gateway.do(call("roll_log", "orders"))
        settle(qtbot, gateway)
    assert len(host.asked) == count


@pytest.mark.usefixtures("double_clicks")
def test_undo_sends_equal_commands(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    for asked in (call("break_disk", 1), call("fill_disk", 1)):
        window.context.undo.do(asked, call("heal_disk", 1))
        settle(qtbot, window.gateway)
    for _ in range(2):
        window.context.undo.undo()
        settle(qtbot, window.gateway)
    assert host.asked[2:] == [("heal_disk", 1), ("heal_disk", 1)]


def test_a_job_is_not_started_again_for_the_same_request(qtbot: QtBot) -> None:
    jobs = Jobs()
    done: list[str] = []
    for name in ("a", "a", "b"):
        jobs.start(lambda _, name=name: done.append(name), request=("restart", name))
    qtbot.waitUntil(lambda: not jobs.running, timeout=60_000)
    assert sorted(done) == ["a", "b"]
