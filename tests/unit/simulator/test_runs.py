"""Tests for short simulator runs with a few seeds. ``kafkalab simulate`` runs more."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from random import Random

import pytest
from typer.testing import CliRunner

import kafkalab.cli.simulate
from kafkalab.cli.main import commands
from kafkalab.simulator.checks.history import Anomaly
from kafkalab.simulator.faults import nemesis
from kafkalab.simulator.faults.nemesis import ALTERATIONS, KINDS, Episode, Nemesis, plan
from kafkalab.simulator.faults.wide import WIDE_KINDS
from kafkalab.simulator.run import RunOutcomes, RunSettings, run_seed
from kafkalab.simulator.shrink import shrink
from kafkalab.simulator.timeline import TimelineError, lines, read_timeline, write_timeline
from kafkalab.simulator.world.world import SimWorld
from tests.support.thorough import thorough_except

pytestmark = pytest.mark.usefixtures("quiet_nodes")

SEEDS = thorough_except(range(1, 11), 1)
WIDE_SEEDS = thorough_except(range(1, 9), 1)
SETTINGS = RunSettings(minutes=0.8)
WIDE = RunSettings(minutes=0.5, is_wide=True)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.thorough
def test_runs_succeed(seed: int) -> None:
    outcomes = run_seed(seed, SETTINGS)
    assert outcomes.is_right, f"kafkalab simulate --narrow --seed {seed} --minutes {SETTINGS.minutes}: {outcomes.detail}"
    assert outcomes.acknowledged > 100 and outcomes.read > outcomes.acknowledged


@pytest.mark.parametrize("seed", WIDE_SEEDS)
@pytest.mark.thorough
def test_wide_runs_succeed(seed: int) -> None:
    outcomes = run_seed(seed, WIDE)
    assert outcomes.is_right, f"kafkalab simulate --seed {seed} --minutes {WIDE.minutes}: {outcomes.detail}"


@pytest.mark.thorough
def test_wide_runs_contain_compaction_retention_and_unclean_elections() -> None:
    settings = replace(WIDE, partitions=4, kinds=("outlive", "delete_records", "kill"))
    missing = {"unclean_elections", "compactions", "lost_lawfully", "deletions"}
    # Seed 3 used to cover all of these outcomes by itself. After an engine change, more seeds may be needed.
    for seed in (3, 1, 2, 4):
        outcomes = run_seed(seed, settings)
        assert outcomes.is_right, outcomes.detail
        missing -= {name for name in missing if getattr(outcomes, name)}
        if not missing:
            return
    pytest.fail(f"no run has {missing}")


@pytest.mark.integration
@pytest.mark.parametrize("kind", thorough_except(WIDE_KINDS, "rule"))
def test_each_wide_fault_occurs(kind: str) -> None:
    controllers = 5 if kind == "kill_voter" else 3
    settings = RunSettings(minutes=0.4, partitions=3, producers=1, members=2, controllers=controllers, kinds=(kind,), is_wide=True)
    # Some faults depend on others: the additional broker must have joined before it can be killed.
    for seed in range(5, 11):
        outcomes = run_seed(seed, settings)
        assert outcomes.is_right, f"--seed {seed} --faults {kind}: {outcomes.detail}"
        if any(f": {kind} " in what for _, what in outcomes.notes):
            return
    pytest.fail(f"{kind} never comes")


@pytest.mark.thorough
def test_wide_faults_do_not_change_the_plan_of_the_others() -> None:
    narrow, wide = (run_seed(7, RunSettings(minutes=0.1, partitions=2, is_wide=is_wide)).episodes for is_wide in (False, True))
    assert narrow == [episode for episode in wide if episode.kind in KINDS]


@pytest.mark.parametrize("kind", thorough_except(KINDS, "kill", "kill_controller", "power_loss"))
@pytest.mark.integration
def test_each_fault_occurs(kind: str) -> None:
    outcomes = run_seed(5, RunSettings(minutes=0.2, partitions=3, producers=1, members=0, kinds=(kind,)))
    assert outcomes.is_right, f"--narrow --seed 5 --faults {kind}: {outcomes.detail}"
    assert {episode.kind for episode in outcomes.episodes} == {kind}


@pytest.mark.exhaustive
@pytest.mark.parametrize("setting", ALTERATIONS)
def test_altered_settings_apply_and_are_removed_again(setting: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(nemesis, "ALTERATIONS", {setting: ALTERATIONS[setting]})
    world = SimWorld(1)
    world.start()
    world.create_topic("orders", 1)
    Nemesis(world, [Episode("alter_topic", 10.0, 5_000.0, amount=7.0)], ["orders"], lambda what: None).start()
    world.run(3_000.0)
    image = world.image()
    assert image is not None and image.topic_config("orders").get(setting) in ALTERATIONS[setting]
    world.run(5_000.0)
    assert image.topic_config("orders") == {}


def test_a_rejected_alteration_is_a_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(nemesis, "ALTERATIONS", {"segment.bytes": ["16384"]})
    outcomes = run_seed(5, RunSettings(minutes=0.2, partitions=1, producers=1, members=0, kinds=("alter_topic",)))
    assert outcomes.failure is not None and outcomes.failure.kind == "unexpected refusal"
    assert "INCREMENTAL_ALTER_CONFIGS: INVALID_CONFIG" in outcomes.detail


def test_a_plan_depends_only_on_its_seed_and_ends_in_time() -> None:
    episodes = plan(Random(3), for_ms=60_000.0, brokers=(1, 2, 3), controllers=(101, 102, 103))
    assert episodes == plan(Random(3), for_ms=60_000.0, brokers=(1, 2, 3), controllers=(101, 102, 103))
    assert episodes == sorted(episodes, key=lambda episode: episode.at_ms)
    assert all(0 < episode.at_ms < 60_000.0 for episode in episodes)
    kinds = {
        planned_episode.kind
        for seed in range(40)
        for planned_episode in plan(Random(seed), for_ms=60_000.0, brokers=(1, 2), controllers=(101, 102, 103))
    }
    assert kinds == set(KINDS)


def _failing_with(*needed: Episode) -> tuple[list[Sequence[Episode]], object]:
    """Return a stub for ``run_seed`` that fails if all these episodes are included, along with its list of calls."""
    tried: list[Sequence[Episode]] = []

    def run(seed: int, settings: RunSettings, episodes: Sequence[Episode] | None = None) -> RunOutcomes:
        assert episodes is not None
        tried.append(episodes)
        outcomes = RunOutcomes(seed, episodes=list(episodes), virtual_ms=100_000.0)
        if all(episode in episodes for episode in needed):
            outcomes.anomalies = [Anomaly("lost write", "x", 1)]
        return outcomes

    return tried, run


@pytest.mark.parametrize("needed", [(), (7,), (3, 28), (0, 1, 15, 31)])
def test_a_failing_run_is_reduced_to_the_necessary_faults(needed: tuple[int, ...]) -> None:
    episodes = [Episode("kill", float(number), 1.0, (1,)) for number in range(32)]
    tried, run = _failing_with(*(episodes[number] for number in needed))
    failed = RunOutcomes(9, anomalies=[Anomaly("lost write", "x", 1)], episodes=episodes, virtual_ms=100_000.0)
    smallest = shrink(failed, SETTINGS, run=run)  # type: ignore[arg-type]
    assert smallest.episodes == [episodes[number] for number in needed]
    assert len(tried) <= 60


def test_shrinking_keeps_the_same_failure() -> None:
    episodes = [Episode("kill", float(number), 1.0, (1,)) for number in range(4)]

    def run(seed: int, settings: RunSettings, some: Sequence[Episode] | None = None) -> RunOutcomes:
        assert some is not None
        kind = "lost write" if len(some) == 4 else "duplicate"
        return RunOutcomes(seed, episodes=list(some), anomalies=[Anomaly(kind, "x", 1)])

    failed = RunOutcomes(9, anomalies=[Anomaly("lost write", "x", 1)], episodes=episodes)
    assert shrink(failed, SETTINGS, run=run).episodes == episodes


@pytest.mark.integration
def test_timelines_are_written_and_read(tmp_path: Path) -> None:
    settings = RunSettings(minutes=0.1, partitions=2, kinds=("kill",))
    outcomes = run_seed(3, settings)
    path = tmp_path / "timeline.json"
    write_timeline(path, outcomes, settings)
    timeline = read_timeline(path)
    assert (timeline.seed, timeline.settings, timeline.episodes) == (3, settings, outcomes.episodes)
    assert [event for _, event in timeline.events] == [timed.event for timed in outcomes.events]
    assert list(lines(timeline))[-1] == "seed 3: no failure"
    for content in (
        "",
        "[]",
        "{}",
        '{"format": "kafkalab-timeline", "version": 2}',
        path.read_text(encoding="utf-8").replace("NodeStarted", "NodeStartled"),
    ):
        path.write_text(content, encoding="utf-8")
        with pytest.raises(TimelineError):
            read_timeline(path)


# --- kafkalab simulate ---------------------------------------------------------------------------------


@pytest.mark.integration
def test_the_command_prints_a_summary() -> None:
    result = CliRunner().invoke(commands, ["simulate", "--seeds", "2", "--minutes", "0.05", "--partitions", "2", "--jobs", "1"])
    assert result.exit_code == 0, result.output
    # On a slow machine, a progress line for the first seed is printed earlier.
    assert result.output.splitlines()[-1].startswith("2 seeds, 0 failed; ")


def test_the_command_prints_the_failing_seed_its_faults_and_its_timeline(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    episodes = [Episode("kill", 5.0, 10.0, (1,)), Episode("pause", 8.0, 10.0, (2,)), Episode("cut", 9.0, 10.0, (2, 3))]
    _, run = _failing_with(episodes[1])

    def run_with_all(seed: int, settings: RunSettings, some: Sequence[Episode] | None = None, record: None = None) -> RunOutcomes:
        return run(seed, settings, episodes if some is None else some)  # type: ignore[operator,no-any-return]

    monkeypatch.setattr(kafkalab.cli.simulate, "run_seed", run_with_all)
    path = tmp_path / "wrong.json"
    arguments = ["simulate", "--seed", "41", "--minutes", "2", "--narrow", "--faults", "pause,cut", "--trace", str(path)]
    result = CliRunner().invoke(commands, arguments)
    assert result.exit_code == 1
    assert "seed 41 failed: lost write (1): x\n" in result.output
    assert "  to reproduce: kafkalab simulate --seed 41 --minutes 2 --narrow --faults pause,cut\n" in result.output
    assert "    8 ms: pause 2 for 10 ms\n" in result.output and "kill 1" not in result.output
    shown = CliRunner().invoke(commands, ["simulate", "--show", str(path)])
    assert shown.exit_code == 0 and shown.output.endswith("seed 41: lost write (1): x\n")


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (["--faults", "kil"], "Unknown fault 'kil'. Valid faults: kill,"),
        (["--config", "min.insync.replica=2"], "min.insync.replicas"),
        (["--show", "/nowhere/at/all.json"], "No such file"),
    ],
)
def test_the_command_rejects_invalid_options(arguments: list[str], said: str) -> None:
    result = CliRunner().invoke(commands, ["simulate", *arguments])
    assert result.exit_code == 2
    assert said in result.output
