"""Tests for how the window shows a crashed application, and for the dialogs that start it again."""

import pytest
from PySide6.QtWidgets import QApplication, QPushButton

from kafkalab.analysis.telemetry.applications import TopicReads
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups.skip_dialog import SkipDialog
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes.query import Query
from tests.support.window.telemetry_samples import SampleCluster
from tests.ui.features.clients.test_evidence import CAUSE, EXITED, FAILED_RUN, RECORD, levels
from tests.ui.window.test_one_status import cluster, window

__all__ = ["cluster", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def crash(window: MainWindow, cluster: SampleCluster, **fields: object) -> None:
    window.apply(window.history.apply([], levels(CAUSE, **EXITED, **fields) | FAILED_RUN, 0, cluster.now_ms))


def test_the_page_has_one_start_button(window: MainWindow, cluster: SampleCluster) -> None:
    crash(window, cluster)
    window.show_link(Link.application("flights"))
    window.refresh()
    QApplication.processEvents()
    labels = [button.text() for button in window.stage.findChildren(QPushButton) if button.isVisibleTo(window)]
    assert labels.count("Start") == 1


@pytest.mark.parametrize(("offset", "is_guess"), [(RECORD.offset, False), (0, True), (None, True)])
def test_the_skip_dialog_says_whether_its_record_is_a_guess(
    window: MainWindow, cluster: SampleCluster, monkeypatch: pytest.MonkeyPatch, offset: int | None, is_guess: bool
) -> None:
    monkeypatch.setattr(Query, "ask", lambda *_: None)
    crash(window, cluster, groups=("flights",), reads=(TopicReads("orders", "flights", 1, True, 0, ()),))
    dialog = SkipDialog(window.context, "flights", TopicPartition("commands", 0), offset)
    assert dialog.guess.isVisibleTo(dialog) is is_guess
    assert dialog.partition.findText("orders-0") >= 0
    dialog.reject()


@pytest.mark.parametrize("suspect", [RECORD.offset, 0, None])
@pytest.mark.parametrize(("typed", "shown", "is_guess"), [("", str(RECORD.offset), False), ("77", "77", True)])
def test_the_open_skip_dialog_takes_a_record_that_is_proven_later_unless_one_was_typed(
    window: MainWindow, cluster: SampleCluster, monkeypatch: pytest.MonkeyPatch, suspect: int | None, typed: str, shown: str, is_guess: bool
) -> None:
    monkeypatch.setattr(Query, "ask", lambda *_: None)
    dialog = SkipDialog(window.context, "flights", TopicPartition("commands", 0), suspect)
    dialog.open()
    assert dialog.offset.text() == ""
    dialog.offset.setText(typed)
    crash(window, cluster, groups=("flights",))
    window.refresh()
    assert dialog.offset.text() == shown
    assert dialog.guess.isVisibleTo(dialog) is is_guess
    dialog.reject()
