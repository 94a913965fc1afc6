"""Tests for resetting an offset by dragging a pin, on a real cluster."""

from contextlib import closing

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab.ui.features.flow.replica_rows import GRAB_PIN
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.services.flow import show_flow
from tests.support.window.live_window import live
from tests.support.window.pictures import flow_of
from tests.ui.features.flow.test_live_flow import session_timeout_ms, subscribe, window_lab, write_batch

__all__ = ["live", "session_timeout_ms", "window_lab"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]

GROUP = "orders-readers"


@pytest.fixture
def view(live):
    live.lab.create_topic("orders", partitions=1, replication_factor=1)
    write_batch(live.lab, "orders", list("abcde"))
    live.lab.set_offsets(GROUP, {"orders-0": 4})
    show_flow(live.context, "orders")
    view = flow_of(live.window).topic_page.view
    live.wait(lambda: pin_of(view) and view.source.scene.rows[0].log_end == 5)
    return view


def pin_of(view):
    view.grab()
    return next((region for region in view.regions if region.action and region.action.action == GRAB_PIN), None)


def hold_at(view, offset):
    start = pin_of(view).rect.center().toPoint()
    (axis,) = view.placed.axes.values()
    QTest.mousePress(view, Qt.MouseButton.LeftButton, pos=start)
    QTest.mouseMove(view, QPoint(round(axis.x_of(offset) * view.scale), start.y()))


def release(view):
    QTest.mouseRelease(view, Qt.MouseButton.LeftButton)


def committed(live):
    return live.context.cluster.groups[GROUP].partitions["orders", 0].committed


def test_a_drag_asks_first_and_can_be_undone(live, view):
    view.playground.set_editing(True)
    hold_at(view, 1)
    release(view)
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, ConfirmDialog)
    assert committed(live) == 4
    dialog.submit()
    live.wait(lambda: committed(live) == 1 and not live.context.gateway.under_way)
    live.trigger("edit.undo")
    live.wait(lambda: committed(live) == 4)


def test_a_pin_on_the_users_topic_does_not_move_without_edit(live, view):
    hold_at(view, 1)
    assert view.pin_drag.pin is None
    assert "Edit" in live.window.stage.banner.text()


def test_the_pin_of_a_running_group_does_not_move(live, view):
    view.playground.set_editing(True)
    with closing(subscribe(live.lab, "orders", "reader")):
        live.wait(lambda: live.context.cluster.groups[GROUP].members)
        hold_at(view, 1)
        assert view.pin_drag.pin is None
        assert GROUP in live.window.stage.banner.text()


def test_escape_cancels_a_drag(live, view):
    view.playground.set_editing(True)
    hold_at(view, 1)
    assert view.pin_drag.pin.offset == 1
    QTest.keyClick(view, Qt.Key.Key_Escape)
    release(view)
    assert QApplication.activeModalWidget() is None
