"""Tests for the UI with synthetic ZooKeeper-mode telemetry."""

from collections.abc import Iterator
from pathlib import Path
from random import Random
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab.ui.features.failover.controller_steps import controller_steps
from kafkalab.ui.features.failover.step_boxes import draw_steps
from kafkalab.ui.features.map.controller_hexagons import draw_hexagon
from kafkalab.ui.features.zookeeper.view import ZooKeeperView
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.frame.context_menus import context_menu
from kafkalab.ui.shell.panels.facts import facts_of
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import LIGHT
from tests.support.window.accessibility import obstacles
from tests.support.window.pictures import map_of
from tests.support.window.rewinding import RewindJudge, feed, hand_fed_window
from tests.support.window.shown_texts import painted_texts
from tests.support.window.telemetry_samples import LOOK_TOPICS, SampleCluster
from tests.support.window.zookeeper_samples import SampleZooKeeperCluster
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as shown:
        yield shown


@pytest.fixture
def cluster(window: MainWindow) -> SampleZooKeeperCluster:
    sample = SampleZooKeeperCluster(topics=LOOK_TOPICS)
    feed(window, sample, 500)
    window.refresh()
    return sample


def tabs_of(window: MainWindow) -> list[str]:
    return [tab.title for tab in window.stage.tab_row.tabs]


def offers(window: MainWindow) -> str:
    return "\n".join([*tabs_of(window), *(entry.title for entry in palette_entries(window.context))])


def view_of(window: MainWindow) -> ZooKeeperView:
    window.show_link(Link.ensemble())
    window.refresh()
    return window.stage.tab.content()


def test_a_kraft_cluster_shows_nothing_of_zookeeper(window: MainWindow) -> None:
    feed(window, SampleCluster(topics=LOOK_TOPICS), 250)
    window.context.show_page(CLUSTER, "zookeeper")
    assert window.stage.tab.key == "main" and "Metadata log" in tabs_of(window) and "ZooKeeper" not in tabs_of(window)
    assert "▸ ZooKeeper" not in offers(window)


def test_the_map_and_the_menus_speak_of_zookeeper_and_not_of_a_quorum(window: MainWindow, cluster: SampleZooKeeperCluster) -> None:
    window.stage.show_page(CLUSTER)
    assert "ZooKeeper" in tabs_of(window) and "Metadata" not in tabs_of(window)
    assert "Isolate broker 2 from ZooKeeper\n" in offers(window)
    assert not any(word in offers(window) for word in ("▸ Metadata", "Add controller", "Remove controller"))
    with painted_texts() as texts:
        map_of(window).invalidate()
        map_of(window).grab()
    assert {"201", "leading · epoch 1", "following", "session 2.6 s", "♛"} <= texts
    window.show_link(Link.node(203))
    window.registry.refresh()
    assert "Kill ZooKeeper 203" in [action.text() for action in context_menu(window.context, Link.node(203)).actions()]
    assert ("clients", "broker 3") in [(fact.label, fact.value) for fact in window.stage.tab.content().facts.shown.facts]


def test_the_tree_opens_searches_and_follows_the_cluster(window: MainWindow, cluster: SampleZooKeeperCluster) -> None:
    for number in range(6_000):
        cluster.write(f"/config/n{number}", f"value of {number}.")
    feed(window, cluster, 125)
    view = view_of(window)
    tree = view.tree

    def paths() -> list[str]:
        return [row.path for row in tree.rows.rows]

    assert paths()[-2:] == ["/config", "/controller"] and tree.rows.rows[-2].name == "▸ config  (6,000)"
    assert [tree.rows.index(len(paths()) - 1, column).data() for column in (1, 2, 3)] == ["broker 1", "0", "3"]
    cluster.write("/controller", '{"version":2,"brokerid":1}', 0x102)
    feed(window, cluster, 125)
    assert tree.rows.index(len(paths()) - 1, 1).data() == "broker 2"
    cluster.write("/controller", '{"version":2,"brokerid":1}', 0x101)
    tree.selectRow(len(paths()) - 1)
    assert "watched by broker 1, broker 2, broker 3" in view.stat.text() and view.value.toPlainText() == '{"version":2,"brokerid":1}'
    view.search.setText("CONFIG 5999.")
    assert paths() == ["/config/n5999"]
    tree.selectRow(0)
    view.search.clear()
    assert tree.current_path == "/config/n5999" and paths()[-3:] == ["/config/n5998", "/config/n5999", "/controller"]
    for _ in range(2):
        QTest.keyClick(tree, Qt.Key.Key_Left)
    assert tree.current_path == "/config" and len(paths()) < 20
    assert facts_of(window.context, CLUSTER).rowCount() == len(cluster.znodes)
    cluster.kill(2)
    feed(window, cluster, 3_250)
    window.refresh()
    assert "/brokers/ids/2" not in paths() and [session.broker_id for session in view.sessions.rows] == [1, 3]
    assert not obstacles(window)


def test_the_steps_of_a_failover_are_whole_beside_a_lesson(window: MainWindow, cluster: SampleZooKeeperCluster) -> None:
    cluster.kill(1)
    feed(window, cluster, 4_000)
    model = window.context.cluster
    image = QImage(740, 80, QImage.Format.Format_RGB32)
    with painted_texts() as texts, Painter(image) as painter:
        draw_steps(painter, QRectF(image.rect()), *controller_steps(model, model.now_ms), LIGHT)
    assert {"Session expired", "for broker 1", "Brokers updated"} <= texts and not [text for text in texts if "…" in text]


def test_a_controller_in_a_crowded_row_leaves_its_neighbours_role_alone(window: MainWindow) -> None:
    feed(window, SampleCluster(topics=LOOK_TOPICS), 250)
    window.refresh()
    map_of(window).grab()
    places = map_of(window).places
    place, image = places.hexes[1], QImage(2_000, 400, QImage.Format.Format_RGB32)
    image.fill(Qt.GlobalColor.red)
    with Painter(image) as painter:
        draw_hexagon(painter, place, window.context.cluster, LIGHT, Mock(size=places.size, hex_spacing=114))
    x, y = round(place.centre.x()), round(place.centre.y() + place.radius + 12)
    assert image.pixelColor(x - 60, y).name() == "#ff0000"


@pytest.mark.thorough
def test_every_page_rewinds(window: MainWindow, cluster: SampleZooKeeperCluster) -> None:
    judge = RewindJudge(window)
    judge.watch()
    window.history.take_checkpoint()
    cluster.kill(1)
    for _ in range(2):
        feed(window, cluster, 2_000)
        judge.watch()
    feed(window, cluster, 250)
    assert judge.compare(Random(1)) > 30
