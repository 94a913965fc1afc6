"""Extracts the steps of a scenario from its recording."""

from bisect import bisect_right
from dataclasses import dataclass
from operator import attrgetter
from typing import TYPE_CHECKING

from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.telemetry.recorded import ScenarioEnded, ScenarioStepped, Sight

if TYPE_CHECKING:
    from kafkalab.simulator.scenarios.scenario import Scenario


@dataclass(frozen=True, slots=True)
class RecordedStep:
    """A scenario step, or the scenario's final result. ``moment_ms`` is the time in the recording at which the outcome becomes visible."""

    moment_ms: float
    text: str
    sight: Sight


@dataclass(frozen=True, slots=True)
class RecordedScenario:
    """A recorded scenario that ran to completion."""

    scenario: Scenario
    steps: tuple[RecordedStep, ...]
    """The recorded steps. The last entry stands for the scenario's final result and has no text."""
    violation: str | None

    def index_at(self, moment_ms: float) -> int:
        """Return the index of the last step completed by ``moment_ms``, or -1 if no step has completed yet."""
        return bisect_right(self.steps, moment_ms, key=attrgetter("moment_ms")) - 1


def recorded_scenario(recording: Recording) -> RecordedScenario | None:
    """Extract the scenario from a recording. Returns None if the recording has no steps or no final result, or if the scenario does not
    exist in this KafkaLab version.
    """
    # Imported lazily, because the scenarios import the whole engine, which other recordings do not need.
    from kafkalab.simulator.scenarios.catalogue import find

    steps: list[RecordedStep] = []
    for frame in recording.frames():
        for event in frame.events:
            if isinstance(event, ScenarioStepped):
                # Use the timestamp of the recording frame rather than the simulated time. Several steps can occur at the same simulated
                # time, but their frames have different timestamps.
                steps.append(RecordedStep(frame.at_ms, event.text, event.sight))
            elif isinstance(event, ScenarioEnded) and steps and (scenario := find(event.scenario_id)) is not None:
                return RecordedScenario(scenario, (*steps, RecordedStep(frame.at_ms, "", steps[-1].sight)), event.violation)
    return None
