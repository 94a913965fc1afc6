"""Tests for starting a worker from the UI, with a fake Java installation."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.features.java.jars_dialog import JarsDialog, NoJavaDialog
from kafkalab.ui.features.java.view import JavaView
from tests.support.fakes.java import JARS, JavaMachine, java_machine
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click
from tests.support.window.live_window import LiveWindow, open_window

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture
def staged(qapp: QApplication, tmp_path: Path) -> Iterator[tuple[LiveWindow, JavaMachine]]:
    with java_machine(tmp_path) as machine, Lab(brokers=1, controllers=1) as lab, open_window(lab, tmp_path) as live:
        yield live, machine


@pytest.mark.integration
def test_from_no_java_to_a_killed_worker(staged: tuple[LiveWindow, JavaMachine]) -> None:
    live, machine = staged
    window = live.window
    programs = window.context.cluster.java.by_name
    machine.install_java("11.0.2")
    live.trigger("java.start_connect")
    live.wait(lambda: window.findChild(NoJavaDialog))
    no_java = window.findChild(NoJavaDialog)
    assert "is Java 11, which is too old" in no_java.reason.text() and not obstacles(no_java)
    machine.install_java("16")
    click(no_java.submit_button)
    live.wait(lambda: "is Java 16" in no_java.status.text())

    machine.install_java("17")
    click(no_java.submit_button)
    live.wait(lambda: window.findChild(JarsDialog))
    dialog = window.findChild(JarsDialog)
    assert dialog.submit_button.text() == "Download 1 MB" and machine.asked == []
    dialog.use_folder(machine.folder)
    assert "Apache Kafka 4 or newer" in dialog.status.text()
    machine.served = {path: bytes(len(content)) for path, content in JARS.items()}
    click(dialog.submit_button)
    live.wait(lambda: "failed checksum verification" in dialog.status.text())
    assert not programs and machine.cached == []

    machine.served = dict(JARS)
    click(dialog.submit_button)
    live.wait(lambda: programs and programs["connect-1"].state == "running")
    live.trigger("java.show")
    view = window.stage.tab.content()
    assert isinstance(view, JavaView) and not obstacles(view)
    live.wait(lambda: "ConnectDistributed" in view.log.toPlainText())
    with pytest.MonkeyPatch.context() as patch:
        for numbers in (range(100), range(60, 160)):
            lines = [f"line {number}" for number in numbers]
            patch.setattr(live.lab, "java_log", lambda program, lines=lines: lines)
            live.wait(lambda last=lines[-1]: view.log.toPlainText().endswith(last))
        assert view.log.toPlainText().splitlines() == [f"line {number}" for number in range(160)]
    view.filter.setText("no such line")
    assert view.log.toPlainText() == ""
    click(view.buttons["kill_java"])
    live.wait(lambda: view.selected.state == "killed" and not view.buttons["stop_java"].isEnabled())
    click(view.buttons["remove_java"])
    live.wait(lambda: not programs)
