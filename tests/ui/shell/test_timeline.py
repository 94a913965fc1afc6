"""Tests for the timeline's rows, filter and selection."""

import pytest
from PySide6.QtCore import QPersistentModelIndex, Qt
from PySide6.QtTest import QAbstractItemModelTester
from pytestqt.qtbot import QtBot

from kafkalab.ui.itemmodels.timeline import HEADLINE, TimelineModel, row_test
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.timeline import rows as timeline_rows
from kafkalab.ui.shell.frame.timeline import TimelinePanel
from kafkalab.ui.shell.parts.selection import Selection
from tests.support.thorough import thorough, thorough_except
from tests.support.window.telemetry_samples import SampleCluster

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def _shown(rows: TimelineModel) -> list[str]:
    return [rows.index(row, HEADLINE).data() for row in range(rows.rowCount())]


def _expected(model: ClusterModel, text: str) -> list[str]:
    test = row_test(text)
    return [row.headline for row in model.timeline if test is None or test(row)]


@pytest.mark.integration
@pytest.mark.parametrize("text", thorough_except(["", "broker 2", "leader !payments", "PartitionChanged"], "leader !payments"))
def test_rows_match_the_model_at_every_step(qtbot: QtBot, model: ClusterModel, text: str) -> None:
    cluster = SampleCluster()
    cluster.feed(model)
    rows = TimelineModel(model.timeline)
    QAbstractItemModelTester(rows, QAbstractItemModelTester.FailureReportingMode.Warning)
    rows.set_filter(text)
    steps = [
        lambda: cluster.kill(2),
        lambda: None,
        lambda: cluster.restart(2),
        lambda: cluster.kill_controller(101),
        lambda: cluster.stop(3),
    ]
    for step in steps:
        step()
        for _ in range(6):
            cluster.advance(2_000)
            rows.apply(cluster.feed(model))
            assert _shown(rows) == _expected(model, text)


@pytest.mark.integration
@pytest.mark.parametrize("text", [thorough(""), "paused"])
def test_rows_that_the_model_drops_disappear(qtbot: QtBot, model: ClusterModel, text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(timeline_rows, "ROWS_MAX", 40)
    monkeypatch.setattr(timeline_rows, "ROWS_REMOVED_AT_ONCE", 15)
    cluster = SampleCluster()
    cluster.feed(model)
    rows = TimelineModel(model.timeline)
    QAbstractItemModelTester(rows, QAbstractItemModelTester.FailureReportingMode.Warning)
    rows.set_filter(text)
    for _ in range(15):
        cluster.pause(2)
        cluster.advance(1_500)
        cluster.resume(2)
        cluster.advance(1_500)
        rows.apply(cluster.feed(model))
        assert _shown(rows) == _expected(model, text)
    assert model.timeline_removed > 0


def test_selecting_a_row_selects_its_resource_and_vice_versa(
    qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection
) -> None:
    panel = TimelinePanel(model, selection)
    qtbot.addWidget(panel)
    killed = next(row for row, entry in enumerate(model.timeline) if entry.headline == "broker 2 killed")
    panel.table.selectRow(killed)
    assert selection.link == Link.node(2)
    selection.select(Link.of_partition("orders", 1))
    row = panel.model.row_at(panel.table.currentIndex().row())
    assert row is not None
    assert row.link == Link.of_partition("orders", 1)


def test_a_filter_without_matches_says_so(qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection) -> None:
    panel = TimelinePanel(model, selection)
    qtbot.addWidget(panel)
    qtbot.keyClicks(panel.filter, "no such thing")
    assert panel.model.rowCount() == 0
    assert panel.model.total > 0
    panel.filter.clear()
    assert panel.model.rowCount() == len(model.timeline)


def test_why_reveals_a_row_that_the_filter_hides(qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection) -> None:
    panel = TimelinePanel(model, selection)
    qtbot.addWidget(panel)
    panel.filter.setText("no such thing")
    assert panel.reveal(Link.node(2))
    assert panel.filter.text() == ""
    row = panel.model.row_at(panel.table.currentIndex().row())
    assert row is not None and row.link == Link.node(2)
    assert not panel.follow.isChecked()


def test_scrolling_up_stops_following_the_newest_row(
    qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection
) -> None:
    panel = TimelinePanel(model, selection)
    qtbot.addWidget(panel)
    panel.resize(800, 120)
    panel.show()
    bar = panel.table.verticalScrollBar()
    panel.follow.setChecked(True)
    panel.filter.setText("")
    bar.setValue(0)
    assert not panel.follow.isChecked()
    bar.setValue(bar.maximum())
    assert panel.follow.isChecked()
    assert panel.table.focusPolicy() is not Qt.FocusPolicy.NoFocus


@pytest.fixture
def panel(qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection) -> TimelinePanel:
    """A timeline that is filtered by the selected topic."""
    panel = TimelinePanel(model, selection)
    qtbot.addWidget(panel)
    selection.select(Link.topic("orders"))
    panel.only.click()
    return panel


def test_the_filter_follows_the_selection(panel: TimelinePanel, model: ClusterModel, selection: Selection) -> None:
    assert {panel.model.row_at(row).link.name for row in range(panel.model.rowCount())} == {"orders"}
    selection.select(Link.node(2))
    assert "broker 2 killed" in _shown(panel.model)
    selection.select(Link.place("Topics"))
    assert panel.model.rowCount() == len(model.timeline)


def test_selecting_a_row_does_not_narrow_the_filter(panel: TimelinePanel, selection: Selection) -> None:
    before = _shown(panel.model)
    panel.table.selectRow(len(before) - 1)
    assert selection.link.topic_partition is not None
    assert _shown(panel.model) == before


def test_a_row_about_another_item_can_be_revealed(panel: TimelinePanel) -> None:
    assert panel.reveal(Link.node(2))
    assert not panel.only.isChecked()


def test_replaced_rows_keep_the_selected_event(model: ClusterModel, broken: SampleCluster) -> None:
    rows = TimelineModel(model.timeline[:-1])
    selected = QPersistentModelIndex(rows.index(3, HEADLINE))
    rows.set_rows(model.timeline[2:])
    assert selected.row() == 1
