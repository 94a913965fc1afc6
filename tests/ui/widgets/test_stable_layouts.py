"""Tests that responsive widgets reach a stable layout at every size."""

import pytest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.main_window import HEIGHT_MIN, WIDTH_MIN, MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.inspection.inspector import InspectorPanel
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionRegistry
from kafkalab.ui.widgets.boxes import scroll_area
from kafkalab.ui.widgets.tiles import GAP, TILE_WIDTH_MIN, Tile, TileSections
from tests.support.window import telemetry_samples as samples
from tests.support.window.layouts import unstable_layouts
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def assert_stable(widget: QWidget, width: int, height: int) -> None:
    widget.resize(width, height)
    widget.show()
    assert not unstable_layouts(), f"at {width} x {height}"


@pytest.mark.integration
@pytest.mark.parametrize("height", [900, 200])
def test_the_inspector_is_stable_when_its_title_almost_fits(qtbot: QtBot, height: int) -> None:
    model, selection, owner = ClusterModel(), Selection(), QWidget()
    samples.SampleCluster(topics=(samples.TopicSpec("warehouse-stock-movements", 1),)).feed(model)
    panel = InspectorPanel(model, selection, ActionRegistry(owner))
    qtbot.addWidget(panel)
    selection.select(Link.of_partition("warehouse-stock-movements", 0))
    panel.refresh(model.now_ms)
    for width in range(220, 500):
        assert_stable(panel, width, height)


def test_tiles_are_stable_when_the_scroll_bar_would_remove_a_column(qtbot: QtBot) -> None:
    """With one column fewer, the tiles become wider and therefore shorter, so the scroll bar is no longer needed."""
    tiles = [Tile("Title", "A sentence that wraps. " * 12, "5 minutes") for _ in range(2)]
    area = scroll_area(TileSections([("Lessons", tiles)]))
    qtbot.addWidget(area)
    three_columns = 2 * DOCK_PADDING + 3 * TILE_WIDTH_MIN + 2 * GAP
    for width in range(three_columns - 5, three_columns + 40, 5):
        for height in range(120, 360, 8):
            assert_stable(area, width, height)


@pytest.mark.thorough
def test_every_tab_is_stable_at_many_window_sizes(window: MainWindow) -> None:
    window.registry["layout.debug"].trigger()
    for page, tabs in window.stage.tabs.items():
        for tab in tabs:
            window.context.show_page(page, tab)
            for extra in range(0, 700, 17):
                assert_stable(window, WIDTH_MIN + extra, HEIGHT_MIN + extra * 37 % 401)
