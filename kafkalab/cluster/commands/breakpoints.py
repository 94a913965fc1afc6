"""The command that makes the cluster wait for a client that is at a breakpoint."""

from typing import TYPE_CHECKING

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.command import ArgumentTexts, command
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable

if TYPE_CHECKING:
    from kafkalab.cluster.watchers.breakpoints import BreakpointWatch


def _describe_waiting(spoken: ArgumentTexts) -> str:
    return translatable("Wait at breakpoints") if spoken["on"] else translatable("Stop waiting at breakpoints")


class BreakpointCommands:
    """Commands that keep a debugger from causing timeouts. Kafka has no equivalent."""

    _breakpoints: BreakpointWatch

    @command(
        _describe_waiting,
        title="Wait at breakpoints",
        tip="Keeps the sessions and transactions of a local process from timing out while it is at a breakpoint. Kafka does not do this.",
    )
    def wait_at_breakpoints(self, *, on: bool = True) -> None:
        """Hold the sessions and transactions of local processes that are suspended or at a breakpoint. `on=false` turns this off."""
        check_types(HostError, bool, on=on)
        self._breakpoints.switch(is_on=on)
