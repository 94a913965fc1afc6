"""Tests that diagrams grow to fill the page, and follow the zoom level."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from pytestqt.qtbot import QtBot

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import CLUSTER
from tests.support.window.pictures import map_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(qtbot: QtBot, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=[TopicSpec("orders", 2)]), 1_000)
        window.context.show_page(CLUSTER, "main")
        qtbot.waitUntil(window.isActiveWindow, timeout=60_000)
        yield window


def magnification(window: MainWindow) -> float:
    window.grab()
    return map_of(window).magnification


def test_a_small_cluster_grows_with_the_window_and_stays_clickable(qtbot: QtBot, window: MainWindow) -> None:
    before, view = magnification(window), map_of(window)
    window.resize(1920, 1080)
    qtbot.waitUntil(lambda: magnification(window) > before, timeout=60_000)
    assert all(view.rect().contains(view.to_widget(card.rect)) for card in view.places.cards)
    region = view.regions.of(Link.replica("orders", 1, 3))
    assert region is not None
    qtbot.mouseClick(view, Qt.MouseButton.LeftButton, pos=view.to_widget(region.rect).center())
    assert window.context.selection.link == region.link


@pytest.mark.parametrize("plus", [Qt.Key.Key_Plus, Qt.Key.Key_Equal])
def test_the_keys_zoom_at_once(qtbot: QtBot, window: MainWindow, plus: Qt.Key) -> None:
    def after(key: Qt.Key) -> float:
        qtbot.keyClick(window, key, Qt.KeyboardModifier.ControlModifier)
        return magnification(window)

    normal = magnification(window)
    assert after(plus) > normal == after(Qt.Key.Key_0) > after(Qt.Key.Key_Minus)


def test_the_presentation_layout_enlarges_until_it_is_undone(window: MainWindow) -> None:
    normal, registry = magnification(window), window.context.registry
    registry["layout.present"].trigger()
    assert magnification(window) > normal
    registry["edit.undo"].trigger()
    assert window.context.appearance.zoom_level == map_of(window).zoom_level == 1
