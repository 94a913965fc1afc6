"""``kafkalab scenario``: lists the scenarios, or runs one or all of them in the simulator or on a live cluster.

The exit status is 1 if a guarantee was violated, and 2 if the scenario does not exist.
"""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final

from kafkalab.analysis.recording.file import open_command_line, path_of_part
from kafkalab.cli.recording import check_record_file
from kafkalab.cluster.loggers import silent_cluster
from kafkalab.simulator.scenarios.catalogue import SCENARIOS, find
from kafkalab.simulator.scenarios.live_stage import LiveStage
from kafkalab.simulator.scenarios.scenario import Scenario, Verdict, play
from kafkalab.simulator.scenarios.sim_stage import SimStage
from kafkalab.simulator.scenarios.stage import ScenarioStage, Step

EXIT_OK: Final = 0
EXIT_VIOLATED: Final = 1
EXIT_USAGE: Final = 2
ALL: Final = "all"

Say = Callable[[str], None]


def run(scenario_id: str | None, *, live: bool, seed: int, keep: bool, say: Say, record: Path | None = None) -> int:
    """Run the command and return the exit status."""
    if scenario_id is None:
        for scenario in SCENARIOS:
            say(f"{scenario.id:4}  {scenario.title} ({scenario.source})")
            say(f"      {scenario.outcome}")
        return EXIT_OK
    if scenario_id == ALL:
        return _run_all(SCENARIOS, live=live, seed=seed, record=record, say=say)
    found = find(scenario_id)
    if found is None:
        say(f"Unknown scenario {scenario_id!r}. Use one of {', '.join(scenario.id for scenario in SCENARIOS)}, or all.")
        return EXIT_USAGE
    say(f"{found.id}: {found.title} ({found.source})")
    verdict = _run_scenario(
        found, live=live, seed=seed, keep=keep, record=record, tell=lambda step: say(f"{step.at_s:9.3f} s  {step.text}")
    )
    if verdict.is_held:
        say(f"held: {found.outcome}")
    else:
        say(f"violated: {verdict.violation}")
    if verdict.kept is not None:
        say(f"the nodes' data directories are in {verdict.kept}")
    if record is not None:
        say(f"recording: {open_command_line(record)}")
    return EXIT_OK if verdict.is_held else EXIT_VIOLATED


def _run_all(scenarios: Sequence[Scenario], *, live: bool, seed: int, record: Path | None, say: Say) -> int:
    for scenario in scenarios:
        check_record_file("scenario", record and path_of_part(record, scenario.id))
    violated = 0
    for scenario in scenarios:
        verdict = _run_scenario(scenario, live=live, seed=seed, keep=False, record=record and path_of_part(record, scenario.id), tell=None)
        violated += not verdict.is_held
        outcome = "held" if verdict.is_held else f"violated: {verdict.violation}"
        say(f"{scenario.id:4} {verdict.stage_s:6.1f} s cluster time, {verdict.wall_s:5.1f} s real time  {outcome}")
    if record is not None:
        say(f"recordings: {path_of_part(record, '*')}")
    return EXIT_VIOLATED if violated else EXIT_OK


def _run_scenario(
    scenario: Scenario, *, live: bool, seed: int, keep: bool, record: Path | None, tell: Callable[[Step], None] | None
) -> Verdict:
    # Silence the node logs, which would only repeat what the scenario steps already show.
    with silent_cluster():
        stage: ScenarioStage = (
            LiveStage(scenario.setup, tell=tell, keep=keep, record=record)
            if live
            else SimStage(scenario.setup, seed=seed, tell=tell, record=record)
        )
        return play(scenario, stage, keep=keep)
