"""Tests that each buggy application in ``pairs`` fails the audit for the expected reason, and that the correct version passes.

Each application takes ``buggy`` or ``correct`` as its argument. Set ``KAFKALAB_AUDIT_REPEATS`` to audit every pair several times.
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from tests.support.audits import audited

SOURCES = Path(__file__).parent / "pairs"
REPEATS = int(os.environ.get("KAFKALAB_AUDIT_REPEATS", "1"))
TOOLCHAINS = {"python": (), "node": ("node", "npm"), "go": ("go",)}
COMMON = ("--topic", "orders:3", "--topic", "invoices:3", "--config", "group.initial.rebalance.delay.ms=0")
FEED = ("--feed", "orders", "--records", "36", "--watch", "6")
JOB = ("--watch", "60")
SLOW_FAILOVER = ("--config", "broker.session.timeout.ms=25000")
EXACTLY_ONCE = ("--expect", "exactly-once")
VERIFY = f'"{sys.executable}" "{SOURCES / "python" / "double_charge.py"}" verify'
MISSING = r"Topic invoices is missing \d+ of \d+ records"


class Pair(NamedTuple):
    source: str
    fault: str
    """The fault that exposes the bug."""
    symptom: str
    """A pattern that must appear in the audit's text report for the buggy application."""
    options: tuple[str, ...] = FEED


PAIRS = (
    Pair("python/early_commit.py", "crash-after-commit", r"matched by key, \d+ missing \(e.g. key \d"),
    Pair("python/worker_pool.py", "crash-after-commit", r"killed again(.*\n)+.* 1 missing \(e.g. key 20\)", (*FEED, "--time-limit", "40")),
    Pair("python/ignored_timeout.py", "killed-leader", r"of 60, matched by count, \d+ missing", (*JOB, *SLOW_FAILOVER)),
    Pair("python/offsets_outside_transaction.py", "crash-before-commit", "Topic invoices has 1 duplicate", (*FEED, *EXACTLY_ONCE)),
    Pair("python/double_charge.py", "duplicate-record", r"verify \| 37 charges for 36 orders", (*FEED, "--verify", VERIFY)),
    Pair("python/unflushed_share_worker.py", "crash-during-write", r"matched by value, \d+ missing"),
    Pair("python/ignored_delivery_error.py", "rejected-write", MISSING),
    Pair("node/dropped_write.mjs", "rejected-write", MISSING, (*FEED, "--time-limit", "25")),
    Pair("node/unordered_commits.mjs", "crash-after-commit", rf"killed again.*{MISSING}", (*FEED, "--time-limit", "40")),
    Pair("node/missing_await.mjs", "crash-during-write", r"matched by value.order.id, \d+ missing", (*FEED, "--match", "value.order.id")),
    Pair("node/poison_pill.mjs", "malformed-record", MISSING, (*FEED, "--time-limit", "40")),
    Pair("node/starts_at_latest.mjs", "crash-during-write", MISSING),
    Pair("go/single_session", "second-instance", r"A second instance joined. The application exited with status 0"),
    Pair("go/retried_write", "lost-response", r"1 duplicated \(e.g. key payment-0\)", (*JOB, *EXACTLY_ONCE)),
)


def build(language: str, directory: Path) -> Path:
    """Copy the applications written in the given language into a directory, and install or compile them there."""
    if missing := [tool for tool in TOOLCHAINS[language] if shutil.which(tool) is None]:
        pytest.skip(f"needs {' and '.join(missing)} on the PATH")
    shutil.copytree(SOURCES / language, directory, dirs_exist_ok=True)
    if language == "node":
        subprocess.run([shutil.which("npm"), "install", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=directory, check=True)
    elif language == "go":
        subprocess.run(["go", "build", "-buildvcs=false", "-o", "bin/", "./..."], cwd=directory, check=True)
    return directory


def command_of(pair: Pair, built: Callable[[str], Path]) -> list[str]:
    language, name = pair.source.split("/")
    if language == "go":
        return [shutil.which(name, path=built(language) / "bin")]
    return [sys.executable if language == "python" else "node", str(built(language) / name)]


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Callable[[str], Path]:
    return cache(lambda language: build(language, tmp_path_factory.mktemp(language)))


@pytest.mark.timeout(600)
@pytest.mark.parametrize("repeat", range(REPEATS))
@pytest.mark.parametrize(
    "pair", [PAIRS[0], *(pytest.param(pair, marks=pytest.mark.thorough) for pair in PAIRS[1:])], ids=lambda pair: pair.source
)
def test_audit_separates_the_twins(pair: Pair, repeat: int, built: Callable[[str], Path], tmp_path: Path) -> None:
    arguments = [*COMMON, *pair.options, "--brokers", "1", "--fault", pair.fault, "--", *command_of(pair, built)]
    with ThreadPoolExecutor() as pool:
        correct = pool.submit(audited, tmp_path / "correct", 0, *arguments, "correct")
        text, cases = audited(tmp_path / "buggy", 1, *arguments, "buggy")
    assert verdicts(correct.result()[1]) == {"no-fault": "passed", pair.fault: "recovered"}
    assert verdicts(cases) == {"no-fault": "passed", pair.fault: "failed"}, text
    assert re.search(pair.symptom, text), text
    assert f"rerun: {cases[pair.fault]['rerun']}" in text and "recording: kafkalab open " in text
    # The report words the counts of records in its own way.
    failure = text.partition(" FAILED\n")[2].replace("(uncertain) ", "")
    summaries = cases[pair.fault]["applications"]
    assert any(summary["lines"][-1] in failure for summary in summaries), text
    for summary in summaries:
        assert (f"status {summary['status']}: {summary['status_reason']}" in failure) == (summary["status"] not in ("ok", None)), text
    if any(comparison["missing"] and comparison["action"] == "wrote" for comparison in cases[pair.fault]["comparisons"]):
        assert f"cause: {cases[pair.fault]['cause']}" in failure
    if os.name == "posix":
        assert shlex.split(cases[pair.fault]["rerun"]) == ["kafkalab", "audit", *arguments, "buggy"]


@pytest.mark.thorough
@pytest.mark.timeout(900)
@pytest.mark.parametrize("pair", PAIRS, ids=lambda pair: pair.source)
def test_correct_twin_survives_all_default_faults(pair: Pair, built: Callable[[str], Path], tmp_path: Path) -> None:
    text, cases = audited(tmp_path, 0, *COMMON, *pair.options, "--jobs", "4", "--", *command_of(pair, built), "correct")
    assert cases["killed-leader"]["verdict"] == cases["rolling-restart"]["verdict"] == "recovered", text


def verdicts(cases: dict[str, Any]) -> dict[str, str]:
    return {name: case["verdict"] for name, case in cases.items()}
