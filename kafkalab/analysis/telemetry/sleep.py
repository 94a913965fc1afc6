"""Events that report a jump of the wall clock, compared with the time in which the cluster ran."""

from dataclasses import dataclass

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True)
class ComputerSlept(Event):
    """The wall clock has advanced while the cluster did not run. ``at_ms`` is when it ran again."""

    duration_ms: float
    may_be_suspension: bool
    """Whether the system's monotonic clock advanced too, as for a suspended process. If not, the wall clock may have been set forward."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClockSetBack(Event):
    """The computer's wall clock was set back."""

    duration_ms: float
