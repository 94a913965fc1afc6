"""Events that only recordings have. They never pass the hub, so they are neither in the log nor known to the diagnoses."""

from __future__ import annotations

from dataclasses import dataclass

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CommandGiven(Event):
    """The cluster was given a command, which may have failed afterwards."""

    name: str
    text: str  # "Kill broker 2"; never the value of a setting, which may be secret


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FailureNoted(Event):
    """A test, a scenario or a simulated run has failed."""

    title: str
    detail: str
