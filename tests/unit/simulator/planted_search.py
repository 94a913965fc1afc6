"""Measures how many seeds it takes to find each planted bug: ``python -m tests.unit.simulator.planted_search [--only TEXT] [--starts N]``.

The script prints rows for the table in this directory's README.
"""

import argparse
import logging
import statistics
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalab.simulator.run import RunSettings, run_seed
from tests.unit.simulator.planted import BUGS, PlantedBug, findings, planted
from tests.unit.simulator.planted_zookeeper import ZOOKEEPER_BUGS

SEEDS_PER_START = 1_000
"""The distance between starting seeds, so that searches do not overlap."""
AS_SIMULATE = RunSettings(is_wide=True)
"""The default settings of ``kafkalab simulate``."""
HEAD = "| bug | median | least–most | starts that found it | CPU s of a start | message (starts) |\n|---|---|---|---|---|---|"


class Found(NamedTuple):
    """The seed that found a bug, and the check that failed."""

    seed: int
    verdict: str
    detail: str


def search(bug: PlantedBug, first: int, seeds_max: int, settings: RunSettings | None = None) -> Found | None:
    """Find the first seed that exposes the bug, starting at ``first``. A seed that also fails without the bug does not count."""
    settings = bug.settings if settings is None else settings
    for seed in range(first, first + seeds_max):
        with planted(bug):
            outcomes = run_seed(seed, settings)
        if outcomes.is_right:
            continue
        said = findings(outcomes)
        expected = [kind for kind in said if kind in bug.found_by]
        if expected or run_seed(seed, settings).is_right:
            return Found(seed, (expected or said)[0], outcomes.detail)
    return None


def row(
    bug: PlantedBug, starts: int, seeds_max: int, seconds_max: float, settings: RunSettings | None = None
) -> tuple[str, Sequence[Found]]:
    """Return a bug's table row and the result of each successful search."""
    tries: list[int] = []
    found: list[Found] = []
    began_s = time.process_time()
    for start in range(starts):
        if start and time.process_time() - began_s > seconds_max:
            break
        first = 1 + start * SEEDS_PER_START
        result = search(bug, first, seeds_max, settings)
        tries.append(seeds_max if result is None else result.seed - first + 1)
        if result is not None:
            found.append(result)
    seconds = (time.process_time() - began_s) / len(tries)
    said = ", ".join(f"{verdict} ({count})" for verdict, count in Counter(entry.verdict for entry in found).most_common())
    # An unsuccessful search stops when it runs out of seeds. If the median comes from such a search, it is only a lower bound.
    median = f"{'> ' if 2 * len(found) <= len(tries) else ''}{statistics.median(tries):g}"
    least_most = f"{min(tries)}–{'> ' if len(found) < len(tries) else ''}{max(tries)}"
    return f"| {bug.name} | {median} | {least_most} | {len(found)} of {len(tries)} | {seconds:.1f} | {said or 'nothing'} |", found


def table(bugs: Sequence[PlantedBug], options: argparse.Namespace) -> Iterator[str]:
    """The table, row by row."""
    yield HEAD
    for bug in bugs:
        line, found = row(bug, options.starts, options.seeds, options.seconds, AS_SIMULATE if options.as_simulate else None)
        yield line
        if options.details:
            yield from (f"    {result.detail}" for result in found)


def main() -> None:
    """Print each table row as soon as it is available."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", default="", help="only bugs whose names contain one of these texts, separated by commas")
    parser.add_argument("--zookeeper", action="store_true", help="the bugs of ZooKeeper mode instead")
    parser.add_argument("--starts", type=int, default=9)
    parser.add_argument("--seeds", type=int, default=60, help="the most seeds of one start")
    parser.add_argument("--seconds", type=float, default=60.0, help="processor time per bug after which no further start begins")
    parser.add_argument(
        "--as-simulate", action="store_true", help="use the default settings of kafkalab simulate instead of those chosen for the bug"
    )
    parser.add_argument("--details", action="store_true", help="also print the description of each failure")
    options = parser.parse_args()
    logging.getLogger("kafkalab").setLevel(logging.CRITICAL + 1)
    words = [word for word in options.only.split(",") if word]
    bugs = [bug for bug in (ZOOKEEPER_BUGS if options.zookeeper else BUGS) if not words or any(word in bug.name for word in words)]
    for line in table(bugs, options):
        sys.stdout.write(f"{line}\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
