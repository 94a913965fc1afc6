"""Replays each recorded run, and compares what the judges say with what its programs reported."""

import pytest
from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode

from tests.replays.history import history
from tests.replays.replay import INPUTS, replay_local, replay_polled
from tests.replays.run_file import DIRECTORY, load_run, run_names
from tests.replays.scenarios import SCENARIOS
from tests.replays.scoring import HEADING, format_score, local_scores, polled_scores

RUNS = run_names()
LONG_RUN = "rare-commits"
KNOWN_MISSES = {
    "bugs-kafka-go": {
        ("kafka-go-crash", "attached"): (
            "It crashes before the first look, so none of its commits is seen. The run ends before its member has been gone for 30 s."
        ),
        ("kafka-go-first-hang", "attached"): (
            "It never commits, so only records that arrive after the first look count. The run ends before they have waited for 30 s."
        ),
    },
    "bugs-kafkajs": {
        ("kafkajs-first-hang", "attached"): (
            "Its member is removed for missed heartbeats before its first commit. Without members and offsets, a group has no topics."
        ),
    },
    "bugs-spring-boot": {
        ("spring-boot-first-hang", "attached"): (
            "It never commits, so only records that arrive after the first look count. The run ends before they have waited for 30 s."
        ),
    },
}
"""For each run, the services whose fault a judge never finds, and why."""


class RunSnapshot(SingleFileSnapshotExtension):
    """Keeps each run's snapshot in its own text file."""

    file_extension = "txt"
    _write_mode = WriteMode.TEXT


def falsehoods(scores):
    return {(score.service, score.judge): score.falsehoods for score in scores if score.falsehoods}


def delayed_case(name):
    """Only the shortest run that has each kind of bug fits into the time of ``make test`` four more times."""
    return name if name == "bugs-kafkajs" else pytest.param(name, marks=pytest.mark.integration)


def test_each_scenario_is_recorded():
    assert sorted(SCENARIOS) == RUNS


def test_each_known_miss_is_in_a_recorded_run():
    assert set(KNOWN_MISSES) <= set(RUNS)


def test_the_runs_take_less_than_ten_megabytes():
    assert sum(path.stat().st_size for path in DIRECTORY.iterdir()) < 10_000_000


def check_run(name, snapshot):
    run = load_run(name)
    local = replay_local(run)
    polled = replay_polled(run)
    scores = [*local_scores(run, local), *polled_scores(run, polled)]
    assert falsehoods(scores) == {}
    missed = {(score.service, score.judge) for score in scores if score.truth != "healthy" and score.found_s is None}
    assert missed == set(KNOWN_MISSES.get(name, ()))
    lines = [line for subject in run.subjects for line in history(run, subject, local[subject.name], polled[subject.name])]
    assert "\n".join([HEADING, *map(format_score, scores), "", *lines, ""]) == snapshot(extension_class=RunSnapshot)


@pytest.mark.parametrize("name", [name for name in RUNS if name != LONG_RUN])
def test_a_run_is_judged_truthfully(name, snapshot):
    check_run(name, snapshot)


@pytest.mark.integration
def test_the_long_run_is_judged_truthfully(snapshot):
    """Too slow for ``make test``. As a deselected case of the test above, its snapshots would be reported as unused."""
    check_run(LONG_RUN, snapshot)


@pytest.mark.parametrize("delayed", INPUTS)
@pytest.mark.parametrize("name", [delayed_case(name) for name in RUNS])
def test_an_input_that_is_a_round_late_makes_no_certain_statement_false(name, delayed):
    run = load_run(name)
    assert falsehoods(local_scores(run, replay_local(run, delayed))) == {}
