"""Events that only recordings have. They never pass the hub, so they are neither in the log nor known to the diagnoses."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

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


class Sight(NamedTuple):
    """What a step of a scenario is about: a group, a partition, all partitions of a topic, or else the whole cluster."""

    topic: str = ""
    partition: int = -1
    group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ScenarioStepped(Event):
    """A scenario has done a step."""

    text: str
    sight: Sight


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ScenarioEnded(Event):
    """A scenario has its verdict."""

    scenario_id: str
    violation: str | None  # None if its promise held
