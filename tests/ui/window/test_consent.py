"""Tests that an irreversible change of an attached cluster needs consent."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.calls import Call, Several, call
from kafkalab.ui.bridge.expectations.expectation import ANY_STATE
from kafkalab.ui.bridge.irreversible import warning_of
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.changes.change_dialog import confirm
from tests.support.window.large_cluster import attached_model
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

SKIP = call("set_offsets", "billing", {"orders-0": 9})


@pytest.mark.parametrize(
    ("asked", "is_irreversible"),
    [
        (SKIP, True),
        (Several([call("remove_members", "billing"), SKIP], "", ""), True),
        (call("reset_offsets", "billing", to="latest", dry_run=True), False),
        (call("alter_topic", "orders", {"retention.ms": None}), True),
        (call("alter_topic", "orders", {"retention.ms": -1, "max.message.bytes": 1}), False),
        (call("alter_brokers", {"log.cleanup.policy": "compact"}), True),
        (call("elect_leaders"), False),
        (call("elect_leaders", unclean=True), True),
        (call("add_partitions", "orders", 5), True),
        (call("reassign", "orders", 0, [1]), True),
        (call("move_replicas", {"orders-0": [1]}), True),
        (call("cancel_moves"), True),
        (call("remove_members", "billing"), True),
        (call("create_topic", "orders"), False),
    ],
)
def test_the_arguments_decide_whether_a_change_is_irreversible(asked: Call | Several, is_irreversible: bool) -> None:
    assert bool(warning_of(asked)) == is_irreversible


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path, attached_model()) as window:
        yield window


def open_dialogs(window: MainWindow) -> list[QDialog]:
    return [dialog for dialog in window.findChildren(QDialog) if dialog.isVisible()]


@pytest.mark.integration
@pytest.mark.parametrize("has_own_dialog", [False, True])
def test_return_is_not_enough_and_one_confirmation_is(window: MainWindow, qtbot: QtBot, has_own_dialog: bool) -> None:
    if has_own_dialog:
        confirm(window.context, SKIP, "Skip")
    else:
        window.gateway.do(SKIP)
    (dialog,) = open_dialogs(window)
    assert window.cluster.attachment.address in dialog.consent_box.text()
    QTest.keyClick(dialog.consent_box, Qt.Key.Key_Return)
    assert open_dialogs(window) == [dialog]
    assert not dialog.is_running
    dialog.consent_box.click()
    QTest.keyClick(dialog.consent_box, Qt.Key.Key_Return)
    qtbot.waitUntil(lambda: not window.gateway.under_way, timeout=60_000)
    assert window.gateway.host.asked == [("set_offsets", "billing", {"orders-0": 9})]


@pytest.mark.integration
def test_undo_asks_too_and_can_be_canceled(window: MainWindow, qtbot: QtBot) -> None:
    undo = window.context.undo
    undo.push("Rewind", SKIP, SKIP, ANY_STATE)
    undo.undo()
    (dialog,) = open_dialogs(window)
    dialog.reject()
    qtbot.waitUntil(lambda: not window.gateway.under_way, timeout=60_000)
    assert window.gateway.host.asked == []
    assert undo.undo_text == "Rewind"
