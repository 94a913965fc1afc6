"""Runs a scenario of the status matrix, and prints each change of a service's status, certainty, reason or findings."""

# ruff: noqa: T201

import argparse
import re
import tempfile
from collections import defaultdict
from contextlib import AbstractContextManager
from pathlib import Path

from tests.conformance.status import bugs, failover, lifetime, statements
from tests.conformance.status.builds import TOOLCHAINS
from tests.conformance.status.connector import SINK_CONNECTOR
from tests.conformance.status.run import Run, Sample, Track, running


def main() -> None:
    options = _parse_options()
    with tempfile.TemporaryDirectory() as directory, _running(options, Path(directory)) as run:
        run.on_sample = _print_sample if options.all_samples else _print_change
        run.on_step = lambda step: print(f"{'':32}{run.now_s:6.1f} s  -- {step}", flush=True)
        wrong = _play(run, options)
        for track in run.tracks:
            service = track.service
            print(f"\n{track.summary}\n  => fed {track.fed}, processed {len(service.processed)}, exit status {service.exit_status}")
            print(f"  => {statements.describe_doubts(track)}")
            if options.requests and track.summary is not None:
                _print_requests(run, track)
    print(f"\n{len(wrong)} of {len(run.tracks)} are wrong", *wrong, sep="\n\n")


def _parse_options() -> argparse.Namespace:
    libraries = [*TOOLCHAINS, SINK_CONNECTOR]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("libraries", nargs="+", choices=libraries, metavar="LIBRARY", help=", ".join(libraries))
    parser.add_argument("--scenario", choices=("bugs", "failover", "lifetime"), help="default: bugs, or lifetime if a library has none")
    parser.add_argument("--seconds", type=float, default=40, help="how long to watch after the last bug or fault (default: 40)")
    parser.add_argument("--overloaded", action="store_true", help="in the lifetime scenario, keep the cluster short of CPU time")
    parser.add_argument("--all-samples", action="store_true", help="print every sample, not only the changes")
    parser.add_argument("--requests", action="store_true", help="also print when each service sent which requests")
    options = parser.parse_args()
    correct_only = sorted(set(options.libraries) - set(bugs.MODES))
    options.scenario = options.scenario or ("lifetime" if correct_only else "bugs")
    if options.scenario == "bugs" and correct_only:
        parser.error(f"there are no bugs for {', '.join(correct_only)}")
    if options.overloaded and options.scenario != "lifetime":
        parser.error("--overloaded needs --scenario lifetime")
    if options.scenario == "lifetime" and SINK_CONNECTOR in options.libraries:
        parser.error(f"--scenario lifetime is not available for {SINK_CONNECTOR}")
    if len(lifetime.split_by_cluster(options.libraries)) > 1:
        parser.error("the services behind the proxy need a run of their own")
    return options


def _running(options: argparse.Namespace, directory: Path) -> AbstractContextManager[Run]:
    if options.scenario == "bugs":
        return running(bugs.cells(options.libraries), directory, brokers=1)
    if options.scenario == "failover":
        return running([(library, "correct") for library in options.libraries], directory, brokers=3)
    return lifetime.running_correctly(options.libraries, directory, is_overloaded=options.overloaded)


def _play(run: Run, options: argparse.Namespace) -> list[str]:
    """Run the scenario, and return a report about each wrong service."""
    if options.scenario == "bugs":
        bugs.start_bugs(run)
        run.keep_going(options.seconds)
        return bugs.wrong_cells(run)
    if options.scenario == "failover":
        failover.go_through_faults(run)
        run.keep_going(options.seconds)
        return failover.wrong_services(run)
    lifetime.go_through_life(run, options.seconds)
    return statements.wrong_services(run)


def _print_sample(track: Track) -> None:
    print(f"{track.service.name:32}{track.samples[-1]}", flush=True)


def _print_change(track: Track) -> None:
    def gist(sample: Sample) -> object:
        return sample.status, sample.is_certain, re.sub(r"\d[\d,.]*", "", sample.reason), sample.kinds

    if len(track.samples) == 1 or gist(track.samples[-2]) != gist(track.samples[-1]):
        _print_sample(track)


def _print_requests(run: Run, track: Track) -> None:
    times = defaultdict(list)
    for row in run.lab.requests(app=track.summary.name):
        times[row.api].append(round(row.at_ms / 1000 - run.started_epoch_s))
    for api, seconds in times.items():
        print(f"  {len(seconds):5} {api} at {_ranges(seconds)} s")


def _ranges(numbers: list[int]) -> str:
    present = set(numbers)
    firsts, lasts = (sorted(number for number in present if number + step not in present) for step in (-1, 1))
    return " ".join(str(first) if first == last else f"{first}-{last}" for first, last in zip(firsts, lasts, strict=True))


if __name__ == "__main__":
    main()
