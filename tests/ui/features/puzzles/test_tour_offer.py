"""Tests that the tour leads to the first puzzle."""

import pytest

from kafkalab.learn.puzzles.catalogue import PUZZLES
from kafkalab.ui.features.map.tour import Tour, TourStop
from kafkalab.ui.features.puzzles.feature import PUZZLE
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_the_last_step_opens_the_first_puzzle(window):
    window.registry["help.tour"].trigger()
    tour = window.findChild(Tour)
    while tour.stop is not TourStop.CLIENTS:
        assert tour.puzzle_link.isHidden()
        tour.next.click()
    tour.puzzle_link.click()
    assert window.stage.current == PUZZLE
    assert window.context.content(PUZZLE).play.puzzle is PUZZLES[0]
