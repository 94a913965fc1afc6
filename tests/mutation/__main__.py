"""Measures how many small errors the deterministic tests notice, in the engine or in the judging and ranking of applications.

Run ``python -m tests.mutation --seed 1 --count 200``. It needs Cosmic Ray, and Linux or macOS.
"""

# ruff: noqa: T201

import argparse
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

import pytest

from tests.mutation.mutants import sample
from tests.mutation.runner import Runner, Verdict

ROOT: Final = Path(__file__).resolve().parents[2]
ENGINE_PACKAGES: Final = ("raft", "replica", "log", "coordinator")


class Scope(NamedTuple):
    """The code to change, and the tests to run. Paths are relative to the repository."""

    parts: Mapping[str, Sequence[str]]
    """The packages and modules of each part. All parts get the same number of mutants."""
    tests: Sequence[str]
    markers: str


SCOPES: Final = {
    "engine": Scope(
        parts={name: [f"kafkalab/engine/{name}"] for name in ENGINE_PACKAGES},
        tests=[*(f"tests/unit/engine/{name}" for name in (*ENGINE_PACKAGES, "metadata", "share", "broker")), "tests/property/log"],
        markers="not thorough",
    ),
    "applications": Scope(
        parts={"judging": ["kafkalab/analysis/applications"], "ranking": ["kafkalab/analysis/ranking.py", "kafkalab/ui/model/ranking"]},
        tests=[
            *(f"tests/unit/analysis/{name}" for name in ("applications", "findings", "test_ranking.py")),
            *(f"tests/ui/model/{name}" for name in ("ranking", "listings", "state")),
            "tests/ui/window/test_ranked_findings.py",
            "tests/replays",
        ],
        markers="not thorough and not integration",
    ),
}
START_PROCESSES: Final = "lock_is_compatible_with_apache_kafka or lock_holds_between_processes"
PYTEST_OPTIONS: Final = (
    *("-k", f"not ({START_PROCESSES})"),
    *("-qq", "--tb=no", "--capture=sys", "--timeout=0", "-p", "no:cacheprovider"),
)


def _print_verdict(verdict: Verdict) -> None:
    mutant = verdict.mutant
    outcome = f"killed by {verdict.killed_by}" if verdict.killed_by else f"SURVIVED {verdict.test_count} tests"
    print(f"{mutant.name} {mutant.path.relative_to(ROOT)}:{mutant.line} {outcome}", flush=True)
    if verdict.killed_by is None:
        print(f"  - {mutant.path.read_text(encoding='utf-8').splitlines()[mutant.line - 1].strip()}")
        print(f"  + {mutant.source.splitlines()[mutant.line - 1].strip()}", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--scope", choices=SCOPES, default="engine")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=200, help="the number of mutants, divided equally among the parts")
    parser.add_argument("--only", metavar="NAME,...", help="try only these mutants of the sample")
    parser.add_argument("tests", nargs="*", help="run these tests instead")
    options = parser.parse_args()

    scope = SCOPES[options.scope]
    count = options.count // len(scope.parts)
    samples = {name: sample([ROOT / path for path in paths], options.seed, count) for name, paths in scope.parts.items()}
    mutants = [mutant for own in samples.values() for mutant in own]
    if options.only:
        by_name = {mutant.name: mutant for mutant in mutants}
        if unknown := set(options.only.split(",")) - by_name.keys():
            parser.error(f"not in the sample: {', '.join(sorted(unknown))}")
        mutants = [by_name[name] for name in options.only.split(",")]

    verdicts: list[Verdict] = []

    def report(verdict: Verdict) -> None:
        verdicts.append(verdict)
        _print_verdict(verdict)

    tests = options.tests or [str(ROOT / path) for path in scope.tests]
    status = pytest.main([*PYTEST_OPTIONS, "-m", scope.markers, *tests], plugins=[Runner(mutants, report)])
    for name, own in samples.items():
        kills = [verdict.killed_by is not None for verdict in verdicts if verdict.mutant in own]
        print(f"{name}: {sum(kills)} of {len(kills)} killed")
    return status


if __name__ == "__main__":
    sys.exit(main())
