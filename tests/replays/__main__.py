"""Prints the scoreboard of the recorded runs, or records them again. See README.md."""

# ruff: noqa: T201

import argparse
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from statistics import mean, median

from tests.replays.history import history
from tests.replays.recorder import recording
from tests.replays.replay import INPUTS, replay_local, replay_polled
from tests.replays.run_file import DIRECTORY, SUFFIX, RecordedRun, decode_run, encode_run, load_run, run_names
from tests.replays.scenarios import SCENARIOS
from tests.replays.scoring import HEADING, Score, format_score, local_scores, polled_scores


def record(name: str) -> None:
    with tempfile.TemporaryDirectory() as directory, recording() as recorder:
        SCENARIOS[name](recorder, Path(directory))
    data = encode_run(recorder.finished)
    assert replay_local(decode_run(data)) == replay_local(recorder.finished), "the file does not hold all of the inputs"
    (DIRECTORY / f"{name}{SUFFIX}").write_bytes(data)
    print(f"recorded {name}: {len(data) / 1000:.0f} kB", flush=True)


def print_scoreboard(names: Sequence[str], delayed: str) -> bool:
    """Return whether no certain statement was false."""
    scores: list[Score] = []
    print(HEADING)
    for name in names:
        run = load_run(name)
        own = [*local_scores(run, replay_local(run, delayed)), *polled_scores(run, replay_polled(run))]
        print(f"-- {name}", *map(format_score, own), sep="\n", flush=True)
        scores += own
    for judge in ("local", "attached"):
        _print_totals(judge, [score for score in scores if score.judge == judge])
    return not any(score.falsehoods for score in scores)


def _print_totals(judge: str, scores: Sequence[Score]) -> None:
    if not scores:
        return
    faults = [score for score in scores if score.truth != "healthy"]
    found_s = [score.found_s for score in faults if score.found_s is not None]
    print(
        f"{judge}: {sum(score.false_s for score in scores):.0f} s false, {sum(score.alarm_s for score in scores):.0f} s of false alarms,",
        f"{len(found_s)} of {len(faults)} faults found after a median of {median(found_s or [0]):.0f} s,",
        f"{sum(score.certain_s is not None for score in faults)} of them with certainty,",
        f"{mean(score.uncertain_share for score in scores):.0%} of the time uncertain",
    )


def print_history(run: RecordedRun, service: str, delayed: str) -> None:
    for subject in run.subjects:
        if subject.name == service:
            print(*history(run, subject, replay_local(run, delayed)[service], replay_polled(run)[service]), sep="\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("runs", nargs="*", metavar="RUN", help=f"default: all of {', '.join(SCENARIOS)}")
    parser.add_argument("--record", action="store_true", help="run the real programs, and replace the recorded runs")
    parser.add_argument("--delay", choices=INPUTS, default="", help="deliver this input a round late")
    parser.add_argument("--show", metavar="SERVICE", help="print each change of this service's status")
    options = parser.parse_args()
    if unknown := set(options.runs) - SCENARIOS.keys():
        parser.error(f"there is no run named {', '.join(sorted(unknown))}")
    if options.record:
        for name in options.runs or SCENARIOS:
            record(name)
    elif options.show:
        for name in options.runs or run_names():
            print_history(load_run(name), options.show, options.delay)
    else:
        return 0 if print_scoreboard(options.runs or run_names(), options.delay) else 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
