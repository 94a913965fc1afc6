"""Replays each recorded run, and compares what the judges say with what its programs reported."""

import pytest

from tests.replays.history import history
from tests.replays.replay import INPUTS, replay_local, replay_polled
from tests.replays.run_file import DIRECTORY, load_run, run_names
from tests.replays.scenarios import SCENARIOS
from tests.replays.scoring import HEADING, format_score, local_scores, polled_scores

RUNS = run_names()
LONG_RUN = "rare-commits"


def falsehoods(scores):
    return {(score.service, score.judge): score.falsehoods for score in scores if score.falsehoods}


def delayed_case(name):
    """Only the shortest run that has each kind of bug fits into the time of ``make test`` four more times."""
    return name if name == "bugs-kafkajs" else pytest.param(name, marks=pytest.mark.integration)


def test_each_scenario_is_recorded():
    assert sorted(SCENARIOS) == RUNS


def test_the_runs_take_less_than_ten_megabytes():
    assert sum(path.stat().st_size for path in DIRECTORY.iterdir()) < 10_000_000


def check_run(name, snapshot):
    run = load_run(name)
    local = replay_local(run)
    polled = replay_polled(run)
    scores = [*local_scores(run, local), *polled_scores(run, polled)]
    assert falsehoods(scores) == {}
    assert [score.service for score in scores if score.judge == "local" and score.truth != "healthy" and score.found_s is None] == []
    assert "\n".join([HEADING, *map(format_score, scores)]) == snapshot
    lines = [line for subject in run.subjects for line in history(run, subject, local[subject.name], polled[subject.name])]
    assert "\n".join(lines) == snapshot(name="history")


@pytest.mark.parametrize("name", [name for name in RUNS if name != LONG_RUN])
def test_a_run_gets_no_false_statement_and_each_fault_is_found(name, snapshot):
    check_run(name, snapshot)


@pytest.mark.integration
def test_the_long_run_gets_no_false_statement_and_each_fault_is_found(snapshot):
    """Too slow for ``make test``. As a deselected case of the test above, its snapshots would be reported as unused."""
    check_run(LONG_RUN, snapshot)


@pytest.mark.parametrize("delayed", INPUTS)
@pytest.mark.parametrize("name", [delayed_case(name) for name in RUNS])
def test_an_input_that_is_a_round_late_makes_no_certain_statement_false(name, delayed):
    run = load_run(name)
    assert falsehoods(local_scores(run, replay_local(run, delayed))) == {}
