"""Tests for the Programs view with a real cluster."""

from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.ui.bridge.programs import ProgramState
from kafkalab.ui.features.programs.dialog import ProgramDialog
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.shell.parts.stage import CLIENTS
from tests.support.window.live_window import LiveWindow, live, open_window

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, port=0, config={"offsets.topic.num.partitions": 1, "broker.session.timeout.ms": 30_000}) as lab:
        yield lab


def states(live: LiveWindow) -> list[str]:
    rows = live.context.content(CLIENTS, "programs").panel.model
    return [rows.index(row, 1).data() for row in range(rows.rowCount())]


def dialog_of(live: LiveWindow, action: str, typed: dict[str, str]) -> ProgramDialog:
    live.trigger(action)
    (dialog,) = (candidate for candidate in live.window.findChildren(ProgramDialog) if candidate.isVisible())
    for name, text in typed.items():
        dialog.fields[name].setText(text)
    return dialog


def test_a_producer_is_added_crashed_changed_and_removed(live: LiveWindow) -> None:
    dialog = dialog_of(live, "programs.add_producer", {"topic": "fresh", "linger.ms": "long", "queue.buffering.max.kbytes": "1"})
    assert dialog.status.text().startswith("✕ linger.ms: Enter a whole number") and not dialog.submit_button.isEnabled()
    dialog.fields["linger.ms"].setText("100 000")
    assert dialog.status.text() == "The topic will be created with 3 partitions."
    dialog.submit_button.click()
    view, programs = live.context.content(CLIENTS, "programs"), live.context.services.programs
    live.wait(lambda: states(live) == ["▲ buffer full"] and "Records in the buffer: 10," in view.gauges.accessibleDescription())
    live.trigger("programs.crash")
    live.wait(lambda: "10 records in its buffer" in view.note.text())
    dialog_of(live, "programs.edit", {"linger.ms": "0", "partition": "2"}).submit_button.click()
    live.wait(lambda: "(A, B" in view.lanes.accessibleDescription())
    assert view.lanes.accessibleDescription().startswith("fresh-0: 0; fresh-1: 0; fresh-2: ")
    live.lab.alter_topic("fresh", {"max.message.bytes": 100})
    live.wait(lambda: view.note.text().endswith("max.message.bytes is 100"))
    program = programs.selected
    live.trigger("programs.remove")
    live.wait(lambda: program.state is ProgramState.STOPPED)
    assert states(live) == []
    live.context.undo.undo()
    assert (states(live), programs.selected.spec) == (["○ stopped"], program.spec)


@pytest.mark.thorough
def test_the_idle_consumer_takes_over_and_no_process_outlives_the_window(qapp: QApplication, window_lab: Lab, tmp_path: Path) -> None:
    with open_window(window_lab, tmp_path) as shown:
        shown.trigger("programs.preset.idle")
        programs = shown.context.services.programs
        shown.wait(lambda: sorted(states(shown)) == ["▲ idle", *["● running"] * 4])
        processes = [psutil.Process(client.pid) for client in programs.all]
        shown.context.content(CLIENTS, "programs").panel.table.selectRow(states(shown).index("● running"))
        shown.trigger("programs.stop")
        shown.wait(lambda: sorted(states(shown)) == ["○ stopped", *["● running"] * 4])
    assert not any(process.is_running() for process in processes)


def test_no_program_is_added_to_a_read_only_cluster(live: LiveWindow) -> None:
    live.context.cluster.attachment = Attachment(live.lab.bootstrap_servers, is_read_only=True)
    live.context.registry.refresh()
    assert [
        action.id for action in live.context.registry if action.id.startswith("programs.") and live.context.registry[action.id].isEnabled()
    ] == []


def test_no_program_starts_while_the_window_closes(live: LiveWindow) -> None:
    dialog = dialog_of(live, "programs.add_producer", {"topic": "late"})
    programs = live.context.services.programs
    live.window.leave()
    dialog.submit_button.click()
    assert [programs.state_of(client) for client in programs.all] == [ProgramState.STOPPED]
