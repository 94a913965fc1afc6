"""Tests for the log view with a real cluster: keys, compaction, and navigating to a record's bytes."""

import pytest
from PySide6.QtCore import Qt
from pytestqt.qtbot import QtBot

from kafkalab.cluster.interface import ClusterInterface
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record
from kafkalab.ui.app.hosts import RestartableHost
from kafkalab.ui.features.topics.partitions_tab import PartitionsTab
from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.shell.services.log import show_log
from tests.support.clients.administration import client_of, write
from tests.support.window.live_window import LiveWindow, live, window_lab

__all__ = ["live", "window_lab"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def test_records_can_be_read_from_the_apps_own_cluster() -> None:
    assert issubclass(RestartableHost, ClusterInterface)


@pytest.mark.thorough
def test_a_replaced_record_becomes_a_hole_and_the_past_has_no_keys(qtbot: QtBot, live: LiveWindow) -> None:
    live.lab.create_topic("prices", 1, 3, {"cleanup.policy": "compact"})
    with client_of(live.lab) as client:
        write(client, TopicPartition("prices", 0), [Record(at, 1_000, key, b"1") for at, key in enumerate([b"fig", b"plum", b"fig"])])
    live.wait(lambda: live.context.cluster.partition("prices", 0))
    show_log(live.context, "prices", 0)
    (view,) = live.window.findChildren(PartitionsTab)
    picture, pane = view.picture, view.panel.record

    def all_lanes_show(*kinds: RecordKind) -> bool:
        return [tuple(map(lane.kind_at, range(3))) for lane in picture.lanes] == [kinds] * 3

    live.wait(lambda: all_lanes_show(RecordKind.REPLACED, RecordKind.REPLICATED, RecordKind.REPLICATED))
    live.wait(lambda: all(replica.high_watermark == 3 for replica in live.context.cluster.topics["prices"].partitions[0].replicas.values()))
    before_ms = live.context.cluster.now_ms
    qtbot.mouseClick(picture, Qt.MouseButton.LeftButton, pos=picture.lanes[2].box(0, 1).center().toPoint())
    live.wait(lambda: {("key", "fig"), ("replaced by", "2")} <= {(fact.label, fact.value) for fact in pane.facts.facts()})
    assert pane.bytes_button.isEnabled()

    live.lab.roll_log("prices")
    live.lab.clean_log("prices")
    live.wait(lambda: all_lanes_show(RecordKind.HOLE, RecordKind.REPLICATED, RecordKind.REPLICATED) and not pane.bytes_button.isEnabled())

    live.context.show_moment(before_ms)
    live.wait(lambda: live.context.is_past and picture.lanes[0].kind_at(0) is not RecordKind.HOLE)
    live.wait(lambda: all_lanes_show(RecordKind.REPLACED, RecordKind.REPLICATED, RecordKind.REPLICATED))
    assert [lane.cells[0].key for lane in picture.lanes] == [b"fig"] * 3
