"""Events that are written directly to a recording. They bypass the :class:`TelemetryHub`, so they are neither logged nor analyzed by the
diagnostics.
"""

from dataclasses import dataclass
from typing import NamedTuple

from kafkalab.engine.telemetry.events import Event


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CommandGiven(Event):
    """A command was issued to the cluster. This event does not imply that the command succeeded."""

    name: str
    text: str  # e.g. "Kill broker 2"; never includes config values, because they may be secret


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FailureNoted(Event):
    """A test, a scenario or a simulation has failed."""

    title: str
    detail: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class CommandExited(Event):
    """The command that ``kafkalab exec --open`` ran has ended."""

    status: int


class Sight(NamedTuple):
    """Identifies what a scenario step is about: a group, a partition, all partitions of a topic, or the whole cluster."""

    topic: str = ""
    partition: int = -1
    group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ScenarioStepped(Event):
    """A scenario completed a step."""

    text: str
    sight: Sight


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ScenarioEnded(Event):
    """A scenario finished."""

    scenario_id: str
    violation: str | None  # None if the scenario's guarantee was not violated
