"""The frame of the window over a real cluster."""

from __future__ import annotations

import pytest

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandResult
from tests.support.live_window import LiveWindow, live, window_lab

__all__ = ["live", "window_lab"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def test_a_callback_gets_the_result_and_tells_failures_itself(live: LiveWindow) -> None:
    results: list[CommandResult] = []
    live.context.gateway.do(call("create_topic", "twice", 1), results.append)
    live.wait(lambda: results and "twice" in live.context.cluster.topics)
    live.context.gateway.do(call("create_topic", "twice", 1), results.append)
    live.wait(lambda: len(results) == 2)
    assert [result.ok for result in results] == [True, False]
    assert not live.window.stage.banner.text()
