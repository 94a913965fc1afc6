"""Tests for detecting whether anybody is watching a window."""

import pytest
from PySide6.QtCore import QEvent, QPointF, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QApplication, QDialog, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.attention import ABANDONED_AFTER_S, UNATTENDED_AFTER_S, Attention


def test_a_window_without_focus_becomes_unattended_until_it_is_activated(qtbot: QtBot) -> None:
    window = QWidget()
    qtbot.addWidget(window)
    times_s = [0.0]
    attention = Attention(window, lambda: times_s[-1])
    changes: list[bool] = []
    attention.changed.connect(changes.append)
    times_s.append(UNATTENDED_AFTER_S - 1)
    attention.check()
    assert changes == []
    times_s.append(UNATTENDED_AFTER_S)
    attention.check()
    QApplication.sendEvent(window, QEvent(QEvent.Type.WindowActivate))
    assert changes == [False, True]


def test_a_minimized_window_is_unattended_immediately(qtbot: QtBot) -> None:
    window = QWidget()
    qtbot.addWidget(window)
    attention = Attention(window, lambda: 0.0)
    window.setWindowState(Qt.WindowState.WindowMinimized)
    assert not attention.is_attended
    window.setWindowState(Qt.WindowState.WindowNoState)
    assert attention.is_attended


class Watched:
    """A window that is not shown, and a clock that the test advances."""

    def __init__(self) -> None:
        self.window = QWidget()
        self.now_s = 0.0
        self.attention = Attention(self.window, lambda: self.now_s)

    def wait(self, span_s: float) -> None:
        self.now_s += span_s
        self.attention.check()


@pytest.fixture
def watched(qtbot: QtBot) -> Watched:
    watched = Watched()
    qtbot.addWidget(watched.window)
    return watched


def test_a_need_keeps_an_unattended_window_awake(watched: Watched) -> None:
    needs = ["an outage"]
    watched.attention.keep_awake(lambda: bool(needs))
    watched.wait(UNATTENDED_AFTER_S)
    assert not watched.attention.is_attended
    assert not watched.attention.is_resting
    needs.clear()
    watched.attention.update()
    assert watched.attention.is_resting


def test_a_window_is_abandoned_after_an_unbroken_rest(watched: Watched) -> None:
    changes: list[bool] = []
    watched.attention.abandoned_changed.connect(changes.append)
    for _ in range(2):
        QApplication.sendEvent(watched.window, QEvent(QEvent.Type.Enter))
        watched.wait(UNATTENDED_AFTER_S)
        watched.wait(ABANDONED_AFTER_S - 1)
    assert changes == []
    watched.wait(1)
    QApplication.sendEvent(watched.window, QEvent(QEvent.Type.Enter))
    assert changes == [True, False]


def test_a_pointer_that_was_left_on_the_window_wakes_it_by_moving(watched: Watched) -> None:
    watched.window.winId()
    watched.wait(UNATTENDED_AFTER_S)
    assert watched.attention.is_resting
    no_button = Qt.MouseButton.NoButton
    move = QMouseEvent(QEvent.Type.MouseMove, QPointF(5, 5), QPointF(5, 5), no_button, no_button, Qt.KeyboardModifier.NoModifier)
    QApplication.sendEvent(watched.window.windowHandle(), move)
    assert not watched.attention.is_resting


@pytest.mark.parametrize("is_own", [True, False])
def test_the_focus_counts_only_in_the_windows_own_dialogs(watched: Watched, monkeypatch: pytest.MonkeyPatch, is_own: bool) -> None:
    other = QWidget()
    dialog = QDialog(watched.window if is_own else other)
    monkeypatch.setattr(QApplication, "activeWindow", lambda: dialog)
    watched.wait(UNATTENDED_AFTER_S)
    assert watched.attention.is_attended == is_own


def test_a_closing_window_ignores_the_events_of_its_native_window(watched: Watched) -> None:
    watched.window.winId()
    watched.wait(UNATTENDED_AFTER_S)
    watched.attention.stop()
    QApplication.sendEvent(watched.window.windowHandle(), QEvent(QEvent.Type.WindowDeactivate))
    assert not watched.attention.is_attended
