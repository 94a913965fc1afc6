"""Tests that run the short scenarios on real nodes. ``kafkalab scenario all --live`` runs every scenario."""

import pytest

from kafkalab.simulator.scenarios.catalogue import find
from kafkalab.simulator.scenarios.live_stage import LiveStage
from kafkalab.simulator.scenarios.scenario import play
from tests.support.thorough import thorough_except

pytestmark = [pytest.mark.timeout(120), pytest.mark.expects_warnings, pytest.mark.real_timeouts]


@pytest.mark.parametrize(
    "scenario_id", thorough_except(["R4", "R5", "R6", "R7", "R9", "R10", "R13", "R18", "R19", "R22", "R25"], "R7", "R10", "R13")
)
def test_the_scenario_guarantee_holds(scenario_id: str) -> None:
    scenario = find(scenario_id)
    assert scenario is not None
    verdict = play(scenario, LiveStage(scenario.setup))
    told = "\n".join(f"{step.at_s:9.3f} s  {step.text}" for step in verdict.steps)
    assert verdict.is_held, f"{verdict.violation}\n{told}"


@pytest.mark.thorough
def test_scenarios_run_with_nodes_in_separate_processes() -> None:
    scenario = find("R10")
    assert scenario is not None
    verdict = play(scenario, LiveStage(scenario.setup, isolation="process"))
    assert verdict.is_held, verdict.violation
