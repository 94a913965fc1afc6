"""Tests that Undo reverts the latest change or refuses, and never reaches an older one. The cluster is a fake."""

from collections.abc import Callable

import pytest
from PySide6.QtWidgets import QMessageBox
from pytestqt.qtbot import QtBot
from syrupy.assertion import SnapshotAssertion

from kafkalab.ui.bridge.calls import Call, Several, call
from kafkalab.ui.bridge.programs import ProgramSpec
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.widgets.form import FormDialog
from tests.ui.window.fakes import NotingHost
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

Send = Callable[[Call | Several], None]


def settle(qtbot: QtBot, window: MainWindow) -> None:
    qtbot.waitUntil(lambda: not window.gateway.under_way and not window.context.jobs.running, timeout=60_000)


def press(qtbot: QtBot, window: MainWindow, action: str) -> None:
    window.registry[action].trigger()
    settle(qtbot, window)


def answer(qtbot: QtBot, window: MainWindow, role: QMessageBox.ButtonRole) -> None:
    (box,) = [box for box in window.findChildren(QMessageBox) if box.isVisible()]
    next(button for button in box.buttons() if box.buttonRole(button) == role).click()
    settle(qtbot, window)


@pytest.fixture
def send(qtbot: QtBot, window: MainWindow) -> Send:
    def send(asked: Call | Several) -> None:
        window.gateway.do(asked)
        settle(qtbot, window)

    return send


CHANGES: dict[str, Callable[[MainWindow], object]] = {
    "command": lambda window: window.context.order(call("add_broker")),
    "command with a callback": lambda window: window.gateway.do(call("create_topic", "new"), lambda _: None),
    "demo client": lambda window: window.gateway.change_traffic(
        "set_demo_client_state", "Crash", lambda traffic: traffic.set_client_state("demo-shop", "crashed")
    ),
    "job": lambda window: window.context.jobs.start(lambda _: None, text="Writing…"),
    "dialog": lambda window: FormDialog(window, "Write", "Write").start(window.context.jobs, lambda _: None, "Writing…"),
    "client": lambda window: window.context.services.programs.add([ProgramSpec("p", "producer", "orders", {})], start=False),
}


def test_undo_stops_at_every_kind_of_irreversible_change(qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send) -> None:
    for kind, change in CHANGES.items():
        send(call("kill", 1))
        change(window)
        settle(qtbot, window)
        host.asked.clear()
        press(qtbot, window, "edit.undo")
        press(qtbot, window, "edit.undo")
        assert host.asked == [], kind


def test_undo_says_why_it_refuses(qtbot: QtBot, window: MainWindow, send: Send, snapshot: SnapshotAssertion) -> None:
    send(call("add_partitions", "orders", 9))
    press(qtbot, window, "edit.undo")
    assert [window.registry["edit.undo"].text(), window.stage.banner.text()] == snapshot


def test_reading_and_rejected_commands_are_not_changes(qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send) -> None:
    send(call("kill", 1))
    window.context.jobs.start(lambda _: None, text="Saving…", only_reads=True)
    host.refuses = "No."
    send(call("add_broker"))
    host.refuses = ""
    press(qtbot, window, "edit.undo")
    assert host.asked[-1] == ("restart", 1)


def test_undo_waits_for_a_change_in_progress(qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send) -> None:
    send(call("kill", 1))
    window.gateway.do(call("add_broker"))
    window.context.undo.undo()
    settle(qtbot, window)
    assert ("restart", 1) not in host.asked


def test_a_failed_undo_is_tried_again_instead_of_skipped(qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send) -> None:
    send(call("kill", 1))
    send(call("kill", 3))
    host.refuses = "No."
    press(qtbot, window, "edit.undo")
    press(qtbot, window, "edit.undo")
    assert host.asked[2:] == [("restart", 3), ("restart", 3)]


def test_commands_that_failed_midway_stop_undo(window: MainWindow, host: NotingHost, send: Send) -> None:
    send(call("kill", 1))
    host.refuses = "No."
    send(Several([call("cut", 1, 2), call("cut", 1, 3)], "Cut", ""))
    assert window.context.undo.undo_text == ""


def test_an_irreversible_change_ends_redo(qtbot: QtBot, window: MainWindow, send: Send) -> None:
    send(call("kill", 1))
    press(qtbot, window, "edit.undo")
    send(call("add_broker"))
    assert window.context.undo.redo_text == ""


@pytest.mark.parametrize(("command", "outage", "node_id"), [("restart", "kill", 2), ("resume", "pause", 1)])
def test_undo_asks_before_it_takes_a_node_down(
    qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send, command: str, outage: str, node_id: int
) -> None:
    send(call(command, node_id))
    press(qtbot, window, "edit.undo")
    answer(qtbot, window, QMessageBox.ButtonRole.RejectRole)
    assert host.asked == [(command, node_id)]
    press(qtbot, window, "edit.undo")
    answer(qtbot, window, QMessageBox.ButtonRole.AcceptRole)
    press(qtbot, window, "edit.redo")
    assert host.asked == [(command, node_id), (outage, node_id), (command, node_id)]


def test_the_demo_traffic_is_switched_back_on_the_way_to_an_earlier_change(
    qtbot: QtBot, window: MainWindow, host: NotingHost, send: Send
) -> None:
    send(call("kill", 1))
    running = []
    for action in ("traffic.toggle", "traffic.toggle", "edit.undo", "edit.redo", "edit.undo", "edit.undo", "edit.undo"):
        press(qtbot, window, action)
        running.append(window.gateway.workload_running)
    assert running == [True, False, True, False, True, False, False]
    assert host.asked[-1] == ("restart", 1)


def test_a_refusal_disappears_with_the_next_change(qtbot: QtBot, window: MainWindow, send: Send) -> None:
    send(call("add_partitions", "orders", 9))
    press(qtbot, window, "edit.undo")
    send(call("kill", 1))
    assert window.stage.banner.text() == ""


def test_the_demo_traffic_gets_its_previous_settings_back(qtbot: QtBot, window: MainWindow) -> None:
    press(qtbot, window, "traffic.toggle")
    window.gateway.set_workload_rate(5)
    window.gateway.set_workload_acks("0")
    settle(qtbot, window)
    press(qtbot, window, "edit.undo")
    press(qtbot, window, "edit.undo")
    status = window.gateway.workload_status()
    assert status is not None
    assert (status.rate_per_s, status.acks) == (200, "all")
