"""Tests that nothing false is said about correct programs with unusual habits. Pass ``-rP`` to see how many samples were uncertain."""

# ruff: noqa: T201

import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.conformance.status import lifetime, statements

pytestmark = [pytest.mark.timeout(1800), pytest.mark.expects_warnings]

SMALL_PROGRAMS = [
    "like-faust",
    "like-quix",
    "like-spark",
    "test-suite",
    "batch-job",
    "web-ui",
    "lag-monitor",
    "proxied-billing",
    "proxied-shipping",
]
NEEDS_SIGNALS = pytest.mark.skipif(sys.platform == "win32", reason="suspends the cluster's process with a signal")


def wrong_services(libraries: Sequence[str], directory: Path, *, hold_s: float, is_overloaded: bool) -> list[str]:
    def judge(part: Sequence[str]) -> list[str]:
        with lifetime.running_correctly(part, directory, is_overloaded=is_overloaded) as run:
            run.on_step = lambda step: print(f"{run.now_s:6.1f} s  {step} ({part[0]} and others)")
            lifetime.go_through_life(run, hold_s)
            print(*map(statements.describe_doubts, run.tracks), sep="\n")
            return statements.wrong_services(run)

    with ThreadPoolExecutor() as pool:
        return [report for reports in pool.map(judge, lifetime.split_by_cluster(libraries)) for report in reports]


@pytest.mark.real_timeouts
def test_small_programs_get_no_false_statement(tmp_path: Path) -> None:
    wrong = wrong_services(SMALL_PROGRAMS, tmp_path, hold_s=5, is_overloaded=False)
    assert not wrong, "\n\n".join(wrong)


@pytest.mark.oracle
@pytest.mark.parametrize("is_overloaded", [pytest.param(False, id="quiet"), pytest.param(True, marks=NEEDS_SIGNALS, id="overloaded")])
@pytest.mark.parametrize(
    "libraries",
    [
        pytest.param(["faust", "quix-streams"], id="frameworks"),
        pytest.param(["spark"], marks=pytest.mark.needs_java, id="spark"),
        pytest.param(SMALL_PROGRAMS, id="small"),
    ],
)
def test_programs_get_no_false_statement_for_longer(libraries: list[str], is_overloaded: bool, tmp_path: Path) -> None:
    wrong = wrong_services(libraries, tmp_path, hold_s=60, is_overloaded=is_overloaded)
    assert not wrong, "\n\n".join(wrong)
