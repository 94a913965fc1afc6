"""Tests that every scenario passes in the simulator, with invariants checked after each step."""

import tempfile
from pathlib import Path

import pytest

from kafkalab.analysis.telemetry.recorded import ScenarioEnded, ScenarioStepped
from kafkalab.cli.scenario import EXIT_OK, EXIT_USAGE, EXIT_VIOLATED, run
from kafkalab.common.texts import Translatable
from kafkalab.simulator.scenarios import catalogue
from kafkalab.simulator.scenarios.recording_process import record_scenario
from kafkalab.simulator.scenarios.scenario import Scenario, play
from kafkalab.simulator.scenarios.sim_stage import SimStage
from kafkalab.simulator.scenarios.stage import ScenarioStage
from tests.support.thorough import thorough

pytestmark = pytest.mark.expects_warnings  # Killed, isolated and broken nodes cause warnings.


@pytest.mark.parametrize("seed", [1, thorough(2)])
@pytest.mark.parametrize("scenario", catalogue.SCENARIOS, ids=lambda scenario: scenario.id)
@pytest.mark.integration
def test_the_scenario_guarantee_holds(scenario: Scenario, seed: int) -> None:
    verdict = play(scenario, SimStage(scenario.setup, seed=seed))
    assert verdict.is_held, verdict.violation
    assert len(verdict.steps) >= 2, "a script tells what it does"
    texts = scenario.title, scenario.outcome, *(step.text for step in verdict.steps)
    assert all(isinstance(text, Translatable) for text in texts), "the window shows them in the user's language"


@pytest.mark.parametrize("scenario_id", [entry.id if entry.id == "R7" else thorough(entry.id) for entry in catalogue.SCENARIOS])
def test_recording_does_not_change_the_scenario_steps(scenario_id: str) -> None:
    scenario = catalogue.find(scenario_id)
    assert scenario is not None
    steps = play(scenario, SimStage(scenario.setup)).steps
    *stepped, ended = (event for event in record_scenario(scenario_id).events() if isinstance(event, ScenarioStepped | ScenarioEnded))
    assert [(event.text, event.sight) for event in stepped] == [(step.text, step.sight) for step in steps]
    assert [event.at_ms - stepped[0].at_ms for event in stepped] == pytest.approx(
        [1000 * (recorded_step.at_s - steps[0].at_s) for recorded_step in steps], abs=0.01
    )
    assert (ended.scenario_id, ended.violation) == (scenario_id, None)


@pytest.mark.parametrize(("scenario_id", "seed"), [("R22", 30)])
def test_seeds_that_have_found_bugs(scenario_id: str, seed: int) -> None:
    scenario = catalogue.find(scenario_id)
    assert scenario is not None
    verdict = play(scenario, SimStage(scenario.setup, seed=seed))
    assert verdict.is_held, verdict.violation


def test_each_scenario_has_a_number_a_source_and_a_guarantee() -> None:
    assert len({scenario.id for scenario in catalogue.SCENARIOS}) == len(catalogue.SCENARIOS)
    for scenario in catalogue.SCENARIOS:
        assert scenario.id[0] == "R" and scenario.id[1:].isdigit()
        assert scenario.source and scenario.outcome.endswith(".")
        assert catalogue.find(scenario.id.lower()) is scenario


def breaks_its_promise(stage: ScenarioStage) -> None:
    stage.tell("no pig is asked")
    stage.check(False, "pigs can fly")


def test_a_violation_is_printed_and_the_status_is_1(monkeypatch: pytest.MonkeyPatch) -> None:
    broken = Scenario("R99", "Pigs", "no ticket", "They fly.", breaks_its_promise)
    monkeypatch.setattr(catalogue, "SCENARIOS", (broken,))
    said: list[str] = []
    assert run("r99", live=False, seed=1, keep=False, say=said.append) == EXIT_VIOLATED
    assert said[-1] == "violated: pigs can fly"
    assert "no pig is asked" in said[1]


def test_the_nodes_directories_are_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    said: list[str] = []
    assert run("R4", live=False, seed=1, keep=True, say=said.append) == EXIT_OK
    (folder,) = tmp_path.iterdir()
    assert said[-1] == f"the nodes' data directories are in {folder}"
    (log,) = folder.glob("data/node-2/orders-0/*.log")
    assert b"orders-4" in log.read_bytes()


def test_all_scenarios_are_printed_with_one_line_each(monkeypatch: pytest.MonkeyPatch) -> None:
    some = tuple(scenario for scenario in catalogue.SCENARIOS if scenario.id in ("R6", "R7"))
    monkeypatch.setattr("kafkalab.cli.scenario.SCENARIOS", some)
    said: list[str] = []
    assert run("all", live=False, seed=1, keep=False, say=said.append) == EXIT_OK
    assert [line.split()[0] for line in said] == ["R6", "R7"]
    assert all(line.endswith("held") for line in said)


def test_the_output_of_the_command() -> None:
    said: list[str] = []
    assert run("R7", live=False, seed=1, keep=False, say=said.append) == EXIT_OK
    assert said[0].startswith("R7: ") and said[-1].startswith("held: ")
    assert run("R98", live=False, seed=1, keep=False, say=said.append) == EXIT_USAGE
    assert "Unknown scenario 'R98'" in said[-1]
    said.clear()
    assert run(None, live=False, seed=1, keep=False, say=said.append) == EXIT_OK
    assert len(said) == 2 * len(catalogue.SCENARIOS)
