"""Tests that the diagrams show a recording of format 1, which lacks the events and gauges that were added for them."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings
from pytestqt.qtbot import QtBot

from kafkalab.analysis.recording.about import SavedView
from kafkalab.analysis.recording.file import open_recording
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.features.failover.election_view import ElectionView
from kafkalab.ui.features.flow.controls import PRESS
from kafkalab.ui.features.recordings.saved_view import show_view
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.election_steps import ElectionStepKind
from kafkalab.ui.shell.parts.shortcuts import OLD_ACTION_IDS
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from kafkalab.ui.shell.services.flow import show_flow
from kafkalab.ui.shell.services.log import show_log
from tests.support.window.flow_samples import texts_of
from tests.support.window.pictures import flow_of

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]
RECORDING = Path(__file__).parents[2] / "unit" / "analysis" / "recording" / "format-1.kafkalab"


@pytest.fixture
def window(qtbot: QtBot, tmp_path: Path) -> Iterator[MainWindow]:
    settings = QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat)
    opened = RecordingWindow(RECORDING, open_recording(RECORDING), settings)
    try:
        opened.window.resize(1366, 900)
        qtbot.waitUntil(lambda: opened.window.isVisible() and not opened.feed.is_reading, timeout=60_000)
        yield opened.window
    finally:
        opened.window.finish_closing()


def test_flow_shows_the_records_without_controls(qtbot: QtBot, window: MainWindow) -> None:
    show_flow(window.context, "orders")
    page = flow_of(window).topic_page
    qtbot.waitUntil(lambda: "paid" in texts_of(page.view), timeout=60_000)
    assert not [target for target in page.view.drawing.targets if target.action and target.action.action == PRESS]
    assert not any(widget.isVisible() for widget in (page.edit, page.stepper, page.add_partition, page.view.form))


def test_a_saved_view_of_version_1_2_opens_its_successor(window):
    successors = {
        ("Topic", "replicas"): ("Topic", "partitions"),
        ("Topic", "ledger"): ("Trace", "records"),
        ("Cluster", "details"): ("Cluster", "main"),
        ("Cluster", "flow"): ("Flow", "flow"),
        ("Cluster", "refusals"): ("Requests", "all"),
        ("Rules", "all"): ("Faults", "all"),
    }
    for (page, tab), successor in successors.items():
        show_view(window.context, SavedView(at_ms=0, page=page, tab=tab, name="orders"))
        assert (window.stage.current, window.stage.tab.key) == successor
    assert OLD_ACTION_IDS.keys() <= {action.id for action in window.registry}


def test_the_election_can_be_stepped_through(window: MainWindow) -> None:
    window.context.show_page(CLUSTER, "failover")
    view, seen = window.findChild(ElectionView), []
    while view.neighbour(-1) is not None:
        view.go(-1)
        view.grab()
        seen.append(view.step.happening)
    assert len(seen) == 3 and seen[0] is ElectionStepKind.ELECTED


def test_segments_that_were_not_recorded_are_not_drawn(window: MainWindow) -> None:
    show_log(window.context, "orders", 0)
    window.grab()
    segments = window.context.content(TOPIC, "partitions").segments
    assert segments.isVisible() and not segments.picture.isVisible() and not segments.picture_button.isEnabled()
