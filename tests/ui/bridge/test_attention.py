"""Tests for detecting whether anybody is watching a window."""

from __future__ import annotations

from PySide6.QtCore import QEvent, Qt
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.attention import UNATTENDED_AFTER_S, Attention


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
