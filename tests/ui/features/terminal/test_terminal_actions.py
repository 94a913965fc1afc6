"""Tests *Open terminal* and *Shell commands…* in the window."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab.common.processes.own_commands import commands_directory
from kafkalab.ui.bridge.command_links import CommandLinks
from kafkalab.ui.bridge.terminals import NoTerminalError, TerminalSetup
from kafkalab.ui.features.terminal.links_dialog import LinksDialog
from kafkalab.ui.main_window import MainWindow
from tests.support.shells import needs_sh
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click
from tests.support.window.clipping import clipped_texts
from tests.support.window.rewinding import hand_fed_window
from tests.ui.bridge.test_command_links import application
from tests.ui.features.learn.test_guide import button, guide_in, view_of
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        yield window


def give_address(window: MainWindow) -> None:
    window.context.gateway.host.bootstrap_servers = "127.0.0.1:1"
    window.registry.refresh()


def test_a_terminal_needs_a_running_cluster(window: MainWindow) -> None:
    assert not window.registry["terminal.open"].isEnabled()


def test_a_lesson_opens_a_terminal_for_its_cluster(
    window: MainWindow, tmp_path: Path, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[TerminalSetup] = []
    monkeypatch.setattr("kafkalab.ui.bridge.terminals.open_terminal", opened.append)
    guide, _ = guide_in(window, tmp_path)
    guide.show_view(view_of(tools="kafka-topics.sh --list"))
    give_address(window)
    click(button(guide, "lesson.tools"))
    click(button(guide, "terminal.open"))
    qtbot.waitUntil(lambda: bool(opened))
    assert opened[0].bootstrap_servers == "127.0.0.1:1"
    assert opened[0].commands == commands_directory()
    assert opened[0].variables()["KAFKALAB_OWN_CLUSTER"] == "127.0.0.1:1"


def test_the_terminal_of_an_attached_cluster_does_not_vouch_for_it(
    window: MainWindow, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[TerminalSetup] = []
    monkeypatch.setattr("kafkalab.ui.bridge.terminals.open_terminal", opened.append)
    monkeypatch.setattr(type(window.context.cluster), "can", lambda cluster, need: need in ("read", "change"))
    give_address(window)
    window.registry["terminal.open"].trigger()
    qtbot.waitUntil(lambda: bool(opened))
    assert opened[0].variables() == {"KAFKA_BOOTSTRAP_SERVERS": "127.0.0.1:1"}


def test_a_failure_is_shown(window: MainWindow, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(setup: TerminalSetup) -> None:
        raise NoTerminalError("No terminal.")

    monkeypatch.setattr("kafkalab.ui.bridge.terminals.open_terminal", fail)
    give_address(window)
    window.registry["terminal.open"].trigger()
    qtbot.waitUntil(lambda: window.stage.banner.is_error)
    assert window.stage.banner.text() == "No terminal."


def test_only_the_macos_application_offers_links(window: MainWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "terminal.links" not in window.registry
    monkeypatch.setattr("kafkalab.ui.features.terminal.feature.app_commands_directory", lambda: tmp_path)
    with hand_fed_window(NotingHost(), tmp_path / "other") as in_application:
        assert in_application.registry["terminal.links"] in in_application.menus.by_title["File"].actions()


@needs_sh
def test_links_are_installed_and_removed(window: MainWindow, tmp_path: Path, qtbot: QtBot) -> None:
    links = CommandLinks(application(tmp_path), tmp_path / "bin")
    links.directory.mkdir()
    (links.directory / "kafka-acls.sh").touch()
    dialog = LinksDialog(window, window.context.jobs, links)
    dialog.open()
    assert "kafka-acls.sh" in dialog.warning.text()
    assert not dialog.remove_button.isEnabled()
    click(dialog.install_button)
    qtbot.waitUntil(dialog.remove_button.isEnabled)
    assert links.missing() == []
    assert not dialog.install_button.isEnabled()
    assert obstacles(dialog) == set()
    assert list(clipped_texts(dialog)) == []
    click(dialog.remove_button)
    qtbot.waitUntil(dialog.install_button.isEnabled)
    assert links.own() == {}
    dialog.reject()
