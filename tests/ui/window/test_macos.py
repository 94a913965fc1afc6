"""Tests for the conventions of macOS that can be checked on any system: menu roles, reserved shortcuts and pinching."""

from pathlib import Path
from types import SimpleNamespace

import pytest
from PySide6.QtCore import QSizeF, Qt
from PySide6.QtGui import QAction
from pytestqt.qtbot import QtBot

from kafkalab.ui.features.failover.failover_view import FailoverView
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.shell.frame import navigation
from kafkalab.ui.widgets.zoomable import ZoomablePicture
from tests.support.window.gestures import pinch
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

Role = QAction.MenuRole
RESERVED = {"Ctrl+H", "Ctrl+Alt+H", "Ctrl+M", "Ctrl+Space", "Ctrl+Tab", "Ctrl+`", "Ctrl+Shift+Q"}
"""Shortcuts that belong to macOS. Qt writes ⌘ as Ctrl."""


@pytest.mark.integration
def test_the_application_menu_and_the_shortcuts_of_the_system(qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(navigation, "sys", SimpleNamespace(platform="darwin"))
    with hand_fed_window(NotingHost(), tmp_path) as window:
        shown = {action.id: window.context.registry[action.id] for action in window.context.registry}
        roles = {name: action.menuRole() for name, action in shown.items() if action.menuRole() != Role.NoRole}
        assert roles == {"app.quit": Role.QuitRole, "edit.preferences": Role.PreferencesRole, "help.about": Role.AboutRole}
        assert not RESERVED & {action.shortcut().toString() for action in shown.values()}
        assert not shown["go.health"].shortcut().isEmpty()


class Diagram(ZoomablePicture):
    def measure(self) -> QSizeF:
        self.scale = self.scale_for(100)
        return QSizeF(100, 100)


def test_a_pinch_zooms_a_diagram(qtbot: QtBot) -> None:
    qtbot.addWidget(picture := Diagram(ClusterModel(), "diagram"))
    pinch(picture, 0.5)
    assert picture.scale == pytest.approx(1.5)
    pinch(picture, 0.5, Qt.NativeGestureType.RotateNativeGesture)
    pinch(picture, -1)
    assert picture.scale == pytest.approx(1.5)


def test_a_pinch_zooms_a_time_axis(qtbot: QtBot) -> None:
    qtbot.addWidget(view := FailoverView(ClusterModel()))
    span_ms = view.span_ms
    pinch(view, -0.5)
    assert view.span_ms == 2 * span_ms
