"""Tests that the app can start with a puzzle."""

import pytest

from kafkalab.cluster.options import ClusterOptions
from kafkalab.ui.features.puzzles.feature import PUZZLE
from tests.support.window.whole_program import use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_the_lesson_option_opens_a_puzzle(qapp, tmp_path):
    def script(user):
        yield user.sees("Default")
        window = user.session.window
        assert window.stage.current == PUZZLE
        assert window.context.content(PUZZLE).play.puzzle.id == "swap-orders"

    use_program(ClusterOptions(brokers=1, controllers=1, port=0), tmp_path, script, lesson="swap-orders")
