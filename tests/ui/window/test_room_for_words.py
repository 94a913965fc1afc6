"""Tests that units are not truncated when there is enough space."""

import pytest
from PySide6.QtCore import QRectF
from PySide6.QtGui import QImage

from kafkalab.ui.features.failover.leadership_bands import LeadershipBands
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DARK
from tests.support.window.shown_texts import painted_texts

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.mark.usefixtures("qapp")
def test_a_leaderless_gap_has_its_unit() -> None:
    bands = LeadershipBands(DARK, float, (0, 200), 30, dense=False)
    bands.add_gap(QRectF(0, 0, 200, 30), 3619)
    image = QImage(200, 30, QImage.Format.Format_RGB32)
    with painted_texts() as texts, Painter(image) as painter:
        bands.paint(painter)
    assert texts == {"3.619 s"}
