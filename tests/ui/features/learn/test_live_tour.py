"""Tests the tour's Poll and Add on the demo, with clicks where the tour's ring points."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.flow.caption import CaptionKind
from kafkalab.ui.features.map.tour import Tour, TourStop
from kafkalab.ui.widgets.actions import ActionButton
from tests.support.window.lesson_pictures import prepare_home
from tests.support.window.pictures import flow_of
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.integration]


def test_the_ring_leads_to_poll_and_add(qapp: QApplication, tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        window = user.session.window
        window.resize(1440, 900)
        groups, programs = window.cluster.groups, window.context.services.programs
        yield lambda: len(groups) > 1 and all(group.members for group in groups.values())
        yield lambda: all(group.state == "Stable" for group in groups.values()) and len(groups["demo-billing"].members) == 2
        assert CaptionKind.REBALANCED not in [caption.kind for caption in flow_of(window).caption_bar.captions()]
        user.trigger("help.tour")
        tour, view = window.findChild(Tour), flow_of(window).topic_page.view

        def follow_ring(stop: TourStop) -> Steps:
            while tour.stop is not stop:
                tour.next.click()
            yield tour.ring.isVisible
            QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=view.mapFrom(window, tour.ring.geometry().center()))
            yield tour.remark.isHidden
            assert tour.ring.isHidden()

        yield from follow_ring(TourStop.CONSUMERS)
        (record,) = programs.all[0].report.recent
        assert f"offset {record.offset} of partition {record.partition}" in tour.text.text()
        yield from follow_ring(TourStop.GROUPS)
        assert [program.spec.is_manual for program in programs.all] == [True, False]
        assert programs.all[1].spec.name in tour.text.text()
        yield lambda: not user.session.programs_in_use()

    prepare_home(tmp_path, traffic=True)
    use_program(ClusterOptions(brokers=3, controllers=1, port=0), tmp_path, script)


def test_the_second_start_opens_on_the_brokers_and_offers_the_demo(qapp: QApplication, tmp_path: Path) -> None:
    def first(user: User) -> Steps:
        yield lambda: "demo-orders" in user.session.cluster.topics
        yield from user.do(call("create_topic", "greetings", 1))

    def second(user: User) -> Steps:
        window = user.session.window
        yield lambda: flow_of(window).topics == ("greetings",)
        yield lambda: not user.why_not("traffic.start")
        (button,) = (each for each in window.stage.head.findChildren(ActionButton) if each.isVisible() and "demo" in each.text())
        button.click()
        yield lambda: flow_of(window).topic == "demo-orders"

    prepare_home(tmp_path, traffic=True)
    options = ClusterOptions(brokers=1, controllers=1, port=0, data_dir=tmp_path / "cluster")
    use_program(options, tmp_path, first)
    use_program(options, tmp_path, second)
