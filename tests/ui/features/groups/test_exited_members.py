"""Tests for the button and the switch that remove group members whose process has exited."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QPushButton

from kafkalab import Lab
from kafkalab.analysis.findings.diagnoses.membership import MissedHeartbeats
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.clients.consumer_process import CLASSIC, LONG_SESSIONS, consumer_process, members, wait_for_owner
from tests.support.window.clicks import click
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, config=LONG_SESSIONS) as lab:
        lab.create_topic("billing", partitions=1)
        yield lab


@pytest.mark.integration
def test_the_button_removes_one_member_and_the_switch_removes_the_next(live: LiveWindow, monkeypatch) -> None:
    monkeypatch.setattr(MissedHeartbeats, "SILENT_MS_MIN", 0)
    monkeypatch.setattr(ClusterMirror, "excuses", lambda *arguments: False)

    def buttons() -> list[QPushButton]:
        return [button for button in live.window.findChildren(QPushButton, "fix") if button.isVisible()]

    with consumer_process(live.lab, "billing", CLASSIC):
        old = wait_for_owner(live.lab, "billing")
    with consumer_process(live.lab, "billing", CLASSIC):
        live.wait(lambda: "billing" in live.context.cluster.groups)
        live.context.show_link(Link.group("billing"))
        live.wait(buttons)
        click(buttons()[0])
        live.wait(lambda: not buttons())
        wait_for_owner(live.lab, "billing", other_than=old)

    live.context.show_page(CLIENTS, "groups")
    box = live.context.content(CLIENTS, "groups").auto_removal
    assert box.isVisible() and not box.isChecked() and members(live.lab, "billing")
    box.click()
    live.wait(lambda: box.isChecked() and not members(live.lab, "billing"))
    live.lab.auto_remove_members(on=False)
    live.wait(lambda: not box.isChecked())
