"""Voids a run during which the machine was overloaded or asleep. The faults and the time limits assume that the program gets CPU time."""

from kafkalab.analysis.telemetry.sleep import ComputerSlept
from kafkalab.analysis.telemetry.starvation import StarvationBegan
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.hub import EVENTS_KEPT_MAX, TelemetryHub


class Overloaded(HostError):
    """The cluster had to wait for CPU time."""


class OverloadWatch:
    """Follows a cluster's own measurement of CPU starvation. Create it before the cluster starts."""

    def __init__(self, hub: TelemetryHub) -> None:
        self._reader = hub.open_reader()

    def raise_if_overloaded(self) -> None:
        events, _, _ = self._reader.drain(EVENTS_KEPT_MAX)
        for event in events:
            if isinstance(event, StarvationBegan):
                text = translatable(
                    "This machine is overloaded: the check waited up to {seconds:.1f} s at a time for a CPU. This says nothing about your "
                    "program. Close other programs, and check again."
                )
                raise Overloaded(text.format(seconds=event.wait_ms / 1000))
            if isinstance(event, ComputerSlept):
                raise Overloaded(translatable("The computer slept during the check. This says nothing about your program. Check again."))

    def close(self) -> None:
        self._reader.close()
