"""Tests for the switch that waits at breakpoints, and for the indicator that shows a hold."""

from collections.abc import Iterator

import psutil
import pytest

from kafkalab import Lab
from kafkalab.ui.features.debugging.feature import ACTION
from kafkalab.ui.features.debugging.indicator import HoldIndicator
from kafkalab.ui.model.core.applications import HELD
from kafkalab.ui.shell.parts.stage import CLIENT
from tests.support.clients.consumer_process import CLASSIC, LONG_SESSIONS, consumer_process, wait_for_owner
from tests.support.window.clicks import click
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, config=LONG_SESSIONS) as lab:
        lab.create_topic("billing", partitions=1)
        yield lab


@pytest.mark.integration
def test_the_indicator_shows_while_a_process_is_held(live: LiveWindow) -> None:
    indicator = live.window.findChild(HoldIndicator)
    switch = live.context.registry[ACTION]
    assert not switch.isChecked()
    live.trigger(ACTION)
    live.wait(switch.isChecked)
    with consumer_process(live.lab, "billing", CLASSIC) as process:
        wait_for_owner(live.lab, "billing")
        assert not indicator.isVisible()
        psutil.Process(process.pid).suspend()
        live.wait(indicator.isVisible)
        live.wait(lambda: HELD in [application.shown_status().sign for application in live.context.cluster.applications.values()])
        click(indicator)
        assert live.context.stage.current == CLIENT
        psutil.Process(process.pid).resume()
        live.wait(lambda: not indicator.isVisible())
    live.lab.wait_at_breakpoints(on=False)
    live.wait(lambda: not switch.isChecked())
