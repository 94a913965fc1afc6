"""Adds the switch that makes the cluster wait at breakpoints, and the indicator that shows whom it is waiting for."""

from typing import Final

from kafkalab.ui.features.debugging.indicator import HoldIndicator
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.actions import add_switch
from kafkalab.ui.shell.context import WindowContext

ACTION: Final = "debugging.wait"


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    add_switch(context, ACTION, tr("Wait at breakpoints"), "wait_at_breakpoints", lambda: context.cluster.waits_at_breakpoints)
    context.top_bar.add_mark(HoldIndicator(context))
