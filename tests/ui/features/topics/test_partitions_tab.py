"""Tests for a topic's Partitions tab."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QWheelEvent
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from kafkalab.engine.telemetry.levels import RetentionFacts, SegmentsKey, SegmentsLevel
from kafkalab.engine.telemetry.storage import DeletedSegment
from kafkalab.ui.features.topics.partition_table import PartitionTable
from kafkalab.ui.features.topics.partitions_tab import PartitionsTab
from kafkalab.ui.features.topics.segment_drawing import rect_of
from kafkalab.ui.itemmodels.export import table_of
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.frame.docks import INSPECTOR
from kafkalab.ui.shell.panels.facts import facts_of
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.log import show_log
from tests.support.window.accessibility import obstacles
from tests.support.window.log_samples import even_segments, tell_log
from tests.support.window.rewinding import LAYOUT_ROUNDS, feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost
from tests.ui.window.test_main_window import MakeWindow, cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def partitions_tab(window: MainWindow) -> PartitionsTab:
    window.context.show_page(TOPIC, "partitions")
    (view,) = window.findChildren(PartitionsTab)
    return view


def test_the_tab_shows_what_is_selected(qtbot: QtBot, window: MainWindow) -> None:
    view, selection = partitions_tab(window), window.context.selection
    assert (view.topic_name, view.chooser.currentText()) == ("orders", "Partition 0")
    selection.select(Link.of_partition("payments", 2))
    assert view.topic_name == "payments" and "payments-2" in view.segments.title.text()
    view.picture.grab()
    assert "offline" in view.picture.accessibleDescription()

    view.chooser.activated.emit(0)
    assert selection.link == Link.topic("payments")
    view.picture.grab()
    name = next(region for region in view.picture.regions if region.name == "payments-1").rect.center().toPoint()
    qtbot.mouseClick(view.picture, Qt.MouseButton.LeftButton, pos=name)
    assert selection.link == Link.of_partition("payments", 1) and "payments-1" in view.segments.title.text()
    qtbot.mouseDClick(view.picture, Qt.MouseButton.LeftButton, pos=name)
    assert view.chooser.currentText() == "Partition 1" and view.picture.scene.is_one_partition
    assert not obstacles(window)


def test_roll_and_clean_act_on_what_is_shown_and_a_deletion_is_asked(
    qtbot: QtBot, window: MainWindow, model: ClusterModel, host: NotingHost
) -> None:
    tell_log(model, 4_000, segments=even_segments(4_000, 4))
    window.context.show_link(Link.topic("orders"))
    view = partitions_tab(window)
    window.context.registry.refresh()
    roll, clean = (next(button for button in view.findChildren(QPushButton) if button.text() == text) for text in ("Roll now", "Clean now"))
    roll.click()
    qtbot.waitUntil(lambda: ("roll_log", "orders", 0, None) in host.asked, timeout=60_000)

    leader = model.topics["orders"].partitions[0].leader_replica
    leader.segments, leader.retention = 4, RetentionFacts(retention_bytes=200_000)
    clean.click()
    dialog = window.findChild(ConfirmDialog)
    assert dialog.effect.text().startswith("▲ Deletes 2,000 expired records (200 kB).") and host.asked[-1][0] != "clean_log"
    dialog.submit_button.click()
    qtbot.waitUntil(lambda: ("clean_log", "orders", 0, None) in host.asked, timeout=60_000)

    view.chooser.activated.emit(0)
    roll.click()
    qtbot.waitUntil(lambda: ("roll_log", "orders", None, None) in host.asked, timeout=60_000)


def resize(window: MainWindow, height: int) -> None:
    window.resize(1_200, height)
    for _ in range(LAYOUT_ROUNDS):
        QApplication.processEvents()


def test_the_segment_diagram_takes_room_from_the_log_view_only_on_request(qtbot: QtBot, window: MainWindow, model: ClusterModel) -> None:
    tell_log(model, 4_000, segments=even_segments(4_000, 4), check_interval_ms=1_000)
    view = partitions_tab(window)
    diagram = view.segments.picture
    resize(window, 1_150)
    assert diagram.isVisible() and len(view.picture.lanes) == 3 and not obstacles(window)
    resize(window, 740)
    assert not diagram.isVisible() and len(view.picture.lanes) == 3
    view.segments.picture_button.click()
    resize(window, 740)
    assert diagram.isVisible() and view.panel.isVisible() and len(view.picture.lanes) < 3
    resize(window, 600)
    assert diagram.visibleRegion().boundingRect() == diagram.rect() and not view.panel.isVisible()

    qtbot.keyClick(diagram, Qt.Key.Key_Left)
    qtbot.keyClick(diagram, Qt.Key.Key_Return)
    resize(window, 600)
    axis = view.picture.lanes[0].axis
    assert view.panel.isVisible() and 1_000 < axis.first <= 2_000 and 3_000 <= axis.end < 4_000


def test_every_segment_of_a_long_log_can_be_reached(qtbot: QtBot, window: MainWindow, model: ClusterModel) -> None:
    tell_log(model, 1_000_000, segments=(segments := even_segments(1_000_000, 200)))
    diagram = partitions_tab(window).segments.picture
    resize(window, 1_150)
    seen = set()
    for _ in segments:
        seen |= {file.box.content for file in diagram.scene.files}
        if (oldest := diagram.scene.files[0].box).content == segments[0]:
            break
        qtbot.mouseClick(diagram, Qt.MouseButton.LeftButton, pos=rect_of(oldest).center().toPoint())
    assert seen >= set(segments)
    qtbot.keyClick(diagram, Qt.Key.Key_End)
    assert diagram.scene.files[-1].box.content == segments[-1]
    for _ in range(3):
        half_notch = (QPointF(), QPointF(), QPoint(), QPoint(0, 60), Qt.MouseButton.NoButton, Qt.KeyboardModifier.NoModifier)
        QApplication.sendEvent(diagram, QWheelEvent(*half_notch, Qt.ScrollPhase.NoScrollPhase, False))
    assert diagram.scene.files[-2].box.content == segments[-2] and diagram.scene.files[-1].box.content.files == 1


def test_the_segment_diagram_follows_the_selected_replica(window: MainWindow, model: ClusterModel) -> None:
    tell_log(model, 4_000, segments=even_segments(4_000, 4))
    tell_log(model, 4_000, on=(2,), segments=even_segments(4_000, 2))
    diagram = partitions_tab(window).segments.picture
    resize(window, 1_150)
    assert len(diagram.scene.files) == 4
    window.context.selection.select(Link.replica("orders", 0, 2))
    assert len(diagram.scene.files) == 2


def test_a_record_is_in_the_inspector_while_it_is_chosen(qtbot: QtBot, window: MainWindow) -> None:
    show_log(window.context, "orders", 1, range(40, 43))
    view = partitions_tab(window)
    lane = view.picture.lanes[0]
    assert lane.axis.has_cells and lane.axis.first < 40 < 43 < lane.axis.end
    qtbot.mouseClick(view.picture, Qt.MouseButton.LeftButton, pos=lane.box(41, 42).center().toPoint())
    assert view.panel.record.isVisible() and view.panel.record.title.text() == "Offset 41"
    assert not view.panel.follow.isChecked()
    window.context.show_page(TOPIC, "settings")
    assert view.picture.chosen is None and window.docks[INSPECTOR].isHidden()


def test_the_picture_is_exported_as_a_table_and_as_shapes(window: MainWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.shell.actions.exports.ask_path", lambda _window, _name, _filters, write: write(tmp_path / "log.svg"))
    window.context.show_link(Link.topic("orders"))
    window.context.show_page(TOPIC, "partitions")
    headers, rows = table_of(facts_of(window.context, TOPIC))
    assert headers[-1] == "Offsets"
    assert "committed offset" in rows[0][-1]
    window.registry["export.picture"].trigger()
    assert "committed offset" in (tmp_path / "log.svg").read_text(encoding="utf-8")


def test_without_topics_the_tab_offers_to_create_one(make_window: MakeWindow, model: ClusterModel) -> None:
    view = partitions_tab(make_window())
    assert view.topic_name == "" and not view.picture.isVisible()
    view.apply(SampleCluster().feed(model))
    assert view.topic_name == "orders" and view.picture.isVisible()
    for partition in model.topics["orders"].partitions.values():
        assert partition.leader_replica is not None
        partition.leader_replica.log_end_offset = int(partition.partition == 2)
    view.refresh()
    assert view.chooser.currentText() == "Partition 2", "where the first record went"


def test_the_segment_diagram_rewinds(qapp: QApplication, tmp_path: Path) -> None:
    cluster, segments = SampleCluster(topics=[TopicSpec("orders", 1)]), even_segments(4_000, 4)
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, cluster, 500)
        diagram, live = partitions_tab(window).segments.picture, {}
        resize(window, 1_150)
        for first in range(3):
            gone = tuple(DeletedSegment(old.base_offset, old.end_offset, int(cluster.now_ms), "retention.ms") for old in segments[:first])
            level = SegmentsLevel(segments=segments[first:], omitted=0, first_dirty_offset=-1, flushed_offset=3_000 + first, deleted=gone)
            window.apply(window.history.apply([], {SegmentsKey(1, "orders", 0): level}, 0, cluster.now_ms))
            at_ms = feed(window, cluster, 1_500)
            window.history.take_checkpoint()
            window.refresh()
            live[at_ms] = diagram.facts()
            feed(window, cluster, 250)
        assert len(set(map(str, live.values()))) == 3
        for at_ms, facts in live.items():
            window.context.player.show(at_ms)
            window.refresh()
            assert diagram.facts() == facts


def test_the_table_and_the_log_show_the_same_partition(qtbot: QtBot, window: MainWindow) -> None:
    view = partitions_tab(window)
    resize(window, 1_150)
    grid = view.table.grid
    qtbot.mouseClick(grid.viewport(), Qt.MouseButton.LeftButton, pos=grid.visualRect(grid.shown.index(1, 0)).center())
    assert view.picture.scene.subject == Link.of_partition("orders", 1)
    assert window.docks[INSPECTOR].isHidden()
    show_log(window.context, "orders", 2)
    assert grid.currentIndex().data() == "orders-2"


def test_a_long_table_takes_the_place_of_the_log_only_on_request(qtbot: QtBot, tmp_path: Path) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=[TopicSpec("orders", 300)], records_per_second=40_000), 500)
        view = partitions_tab(window)
        grid = view.table.grid
        for height in (680, *range(744, 769, 2)):
            resize(window, height)
            assert len(view.picture.lanes) == 3, height
        view.table.expand.click()
        resize(window, 768)
        assert grid.rowAt(grid.viewport().height() - 1) > 12
        grid.selectRow(299)
        assert not view.panel.isVisible()
        grid.activated.emit(grid.currentIndex())
        resize(window, 768)
        assert view.panel.isVisible()
        assert view.picture.scene.subject == Link.of_partition("orders", 299)
        assert grid.rowAt(grid.viewport().height() - 1) == 299


def test_the_table_takes_the_room_of_an_empty_log(qapp: QApplication, tmp_path: Path) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=[TopicSpec("orders", 8)], records_per_second=0), 500)
        view = partitions_tab(window)
        resize(window, 768)
        assert view.table.grid.verticalScrollBar().maximum() == 0
        assert view.panel.isVisible()


def test_moving_a_replica_is_suggested_only_if_a_broker_is_free(window: MainWindow, model: ClusterModel) -> None:
    table = partitions_tab(window).findChild(PartitionTable)
    table.fit_height(400)
    assert not table.status.text()
    model.expect_node(4, is_broker=True, is_controller=False)
    table.show_topic("orders", None)
    table.fit_height(400)
    assert table.status.text()


def test_six_partitions_are_listed_whole_with_their_sizes(qapp: QApplication, tmp_path: Path) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=[TopicSpec("orders", 6)], records_per_second=40_000), 500)
        view = partitions_tab(window)
        resize(window, 768)
        grid = view.table.grid
        assert grid.verticalScrollBar().maximum() == 0
        assert view.panel.isVisible()
        assert any(grid.model().index(0, column).data().endswith("B") for column in range(grid.model().columnCount()))
