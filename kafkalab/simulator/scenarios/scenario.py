"""Defines scenarios. A scenario consists of a failure, the guarantee that Kafka provides during that failure, and a script that tests the
guarantee.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass, field

from kafkalab.cluster.errors import HostError
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup, Step, Violated
from kafkalab.simulator.world.environment import SimulationFailed

Script = Callable[[ScenarioStage], None]


@dataclass(frozen=True, slots=True)
class Scenario:
    """The definition of a failure scenario."""

    id: str
    title: str
    source: str
    """The KIP or ticket that describes the problem."""
    outcome: str
    """The guarantee that must hold."""
    script: Script
    setup: Setup = field(default_factory=Setup)


@dataclass(frozen=True, slots=True)
class Verdict:
    """The result of a scenario."""

    scenario: Scenario
    stage: str
    violation: str | None
    """The guarantee that was violated, or None if there was no violation."""
    steps: tuple[Step, ...]
    stage_s: float
    """The time elapsed since the cluster became ready. This is virtual time in the simulator and real time on a live cluster."""
    wall_s: float
    kept: str | None = None
    """The location of the nodes' data directories, if they were kept after the run."""

    @property
    def is_held(self) -> bool:
        return self.violation is None


def play(scenario: Scenario, stage: ScenarioStage, *, keep: bool = False) -> Verdict:
    """Run a scenario on a fresh cluster, then shut the cluster down."""
    began_s = time.perf_counter()
    violation = None
    stage_s = 0.0
    kept = None
    try:
        try:
            stage.start()
            scenario.script(stage)
        except (Violated, SimulationFailed, HostError) as e:
            violation = str(e)
        stage.note_verdict(scenario.id, violation)
        stage_s = stage.now_s
    finally:
        if keep:
            kept = stage.keep()
        stage.close()
    return Verdict(scenario, stage.name, violation, tuple(stage.steps), stage_s, time.perf_counter() - began_s, kept)
