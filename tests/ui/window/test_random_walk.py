"""Tests that random use of the app causes no crash, traceback or unstable layout."""

import pytest

from tests.support.window.walk.rounds import STEP_PREFIX, Round, evaluate, run_round

LONG = [pytest.mark.thorough, pytest.mark.timeout(1_800)]
ROUNDS = [Round(1, 150, is_zookeeper_mode=False), *(pytest.param(Round(seed, 1_500, seed % 2 == 0), marks=LONG) for seed in range(2, 8))]


@pytest.mark.integration
@pytest.mark.parametrize("plan", ROUNDS, ids=lambda plan: f"seed-{plan.seed}")
def test_a_random_walk_finds_no_problem(plan: Round) -> None:
    result = run_round(plan)
    assert not result.problems, "\n\n".join([result.summary, *result.problems])


@pytest.mark.parametrize(
    ("steps", "status", "printed", "expected"),
    [(1, 0, "Traceback (most recent call last):\nKeyError: 3\n", "KeyError: 3"), (1, -11, "", "status -11"), (2, 0, "", "1 of 2 steps")],
)
def test_a_failure_is_reported_with_the_step_before_it(steps: int, status: int, printed: str, expected: str) -> None:
    (problem,) = evaluate(Round(1, steps, is_zookeeper_mode=False), status, f"{STEP_PREFIX}1 click\n{printed}").problems
    assert expected in problem and "1 click" in problem
