"""Tests that controls disabled by rewinding look disabled and explain why."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtGui import QColor, QPalette

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.widgets.basic import LinkLabel
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path) as made:
        end_ms = feed(made, SampleCluster(topics=[TopicSpec("orders", 1)]), 2_000, 500)
        made.context.show_moment(end_ms - 1_000)
        assert made.context.is_past
        yield made


def test_a_disabled_link_is_grey(window: MainWindow) -> None:
    link, theme = LinkLabel("Edit…", window), window.context.theme
    link.ensurePolished()
    assert link.palette().color(QPalette.ColorGroup.Active, QPalette.ColorRole.ButtonText) == QColor(theme.accent)
    assert link.palette().color(QPalette.ColorGroup.Disabled, QPalette.ColorRole.ButtonText) == QColor(theme.off)
