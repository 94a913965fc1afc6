"""Tests that a minimized window skips traffic-driven view updates, and catches up when restored."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QDialog

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.changes import ChangeSet, Part
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        yield window


def test_a_restored_window_shows_the_traffic_that_it_skipped(window: MainWindow) -> None:
    cluster = SampleCluster(topics=[TopicSpec("orders", 3)])
    feed(window, cluster, 1_000, 250)
    flow_of(window).refresh()
    source = flow_of(window).topic_page.view.source
    window.showMinimized()
    before = source.scene
    feed(window, cluster, 1_000, 250)
    shown: list[ChangeSet] = []
    window.context.changed.connect(shown.append)
    window.showNormal()
    restored = source.scene
    source.update()
    assert before != restored == source.scene
    assert any(Part.LAG in changes for changes in shown)


def test_only_traffic_is_skipped_and_only_while_no_dialog_is_open(window: MainWindow) -> None:
    traffic, failure = ChangeSet({Part.RATES, Part.REPLICAS}), ChangeSet({Part.NODES})
    shown: list[ChangeSet] = []
    window.showMinimized()
    window.context.frame_changed.connect(shown.append)
    window.apply(traffic)
    window.apply(failure)
    assert shown == [failure]
    dialog = QDialog(window)
    dialog.show()
    window.apply(traffic)
    dialog.close()
    assert shown == [failure, traffic]
