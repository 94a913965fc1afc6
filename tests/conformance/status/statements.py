"""Finds the false statements about a correct program, by comparing each sample with what the program itself reported."""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from tests.conformance.status.habits import Habits
from tests.conformance.status.run import ORDERS_PER_S, Run, Sample, Track

MANY: Final = 10
SEVERAL_S: Final = 5.0
FAR_BEHIND_S: Final = 15.0
"""How much longer than its usual pause many records must have waited for a program to be far behind."""
STALE_S: Final = 4.0
"""How old the facts in a summary may be."""
LAG_MARGIN: Final = 3 * ORDERS_PER_S

KEEPS_UP: Final = re.compile(r"\bkeeps? up with\b")
NOTHING_WAITS: Final = re.compile(r"\bNo records are waiting\b")
RUNS: Final = re.compile(r"\b(is still running|process is (running|alive))\b")
EXITED: Final = re.compile(r"(?<!may have )(?<!whether it )\b[Ee]xited\b")


class Falsehood(NamedTuple):
    code: str
    """The kind of statement, which is the same for every sample that repeats it."""
    sample: Sample
    text: str = ""


def falsehoods(samples: Sequence[Sample], habits: Habits) -> Iterator[Falsehood]:
    for index, sample in enumerate(samples):
        first = max(0, bisect_right(samples, sample.at_s - STALE_S, hi=index, key=attrgetter("at_s")) - 1)
        recent = samples[first : index + 1]
        yield from _about_status(sample, habits)
        yield from _about_findings(sample, habits)
        yield from _about_progress(sample, habits, recent)
        yield from _about_process(sample, habits, recent)


def _about_status(sample: Sample, habits: Habits) -> Iterator[Falsehood]:
    # Without a process, exited means that the connections are closed.
    may_have_ended = not sample.truth.is_running or (habits.is_hidden and sample.truth.is_closing)
    allowed = ("ok", "waiting", "exited") if may_have_ended else ("ok", "waiting")
    if sample.is_certain and sample.status not in allowed:
        yield Falsehood(f"status {sample.status}", sample)


def _about_findings(sample: Sample, habits: Habits) -> Iterator[Falsehood]:
    for finding in sample.findings:
        if finding.severity == "warning" or not _is_true_hint(finding.kind, habits, sample):
            yield Falsehood(f"{finding.severity} {finding.kind}", sample, str(finding.text))


def _is_true_hint(kind: str, habits: Habits, sample: Sample) -> bool:
    truth = sample.truth
    if kind == "stopped-consuming":
        # A batch job before its first return, or a process in a slow shutdown, really has stopped consuming. The hint must be hedged.
        return (habits.pause_s > 0 or truth.is_closing) and not sample.is_certain
    if kind == "lag-at-exit":
        return habits.processes_orders and not truth.is_running and bool(truth.waits_s or truth.uncommitted)
    return kind in habits.true_hints


def _about_progress(sample: Sample, habits: Habits, recent: Sequence[Sample]) -> Iterator[Falsehood]:
    if KEEPS_UP.search(sample.reason) and _have_many_waited(sample, habits.pause_s + FAR_BEHIND_S):
        yield Falsehood("keeps up", sample)
    if not sample.is_certain:
        return
    # Without commits, a record counts only until it is fetched, so the lag is rightly 0 for a moment when a batch has just arrived.
    has_no_lag = sample.lag == 0 if habits.commit_s else all(each.lag == 0 for each in recent)
    if (has_no_lag or NOTHING_WAITS.search(sample.reason)) and _have_many_waited(sample, SEVERAL_S):
        yield Falsehood("no lag", sample)
    if (sample.lag or 0) > max(_highest_true_lag(each, habits) for each in recent) + LAG_MARGIN:
        yield Falsehood("too much lag", sample)


def _have_many_waited(sample: Sample, limit_s: float) -> bool:
    return sum(wait_s >= limit_s for wait_s in sample.truth.waits_s) >= MANY


def _highest_true_lag(sample: Sample, habits: Habits) -> float:
    """A record counts until it is committed, which takes longer than the commit interval while the group has no coordinator."""
    usual = len(sample.truth.waits_s) + habits.commit_s * ORDERS_PER_S
    return habits.stages * max(usual, sample.truth.uncommitted)


def _about_process(sample: Sample, habits: Habits, recent: Sequence[Sample]) -> Iterator[Falsehood]:
    may_say_runs = not habits.is_hidden and any(each.truth.is_running for each in recent)
    may_say_exited = not habits.is_hidden and sample.truth.has_exited_instance
    for text in (sample.reason, *sample.lines, *(finding.text for finding in sample.findings if not finding.is_resolved)):
        if RUNS.search(text) and not may_say_runs:
            yield Falsehood("process runs", sample, str(text))
        if EXITED.search(text) and not may_say_exited:
            yield Falsehood("process exited", sample, str(text))


def problems(samples: Sequence[Sample], habits: Habits) -> Iterator[str]:
    """Describe each kind of false statement once."""
    if not samples:
        yield "has no summary"
    by_code: dict[str, list[Falsehood]] = {}
    for falsehood in falsehoods(samples, habits):
        by_code.setdefault(falsehood.code, []).append(falsehood)
    for code, found in by_code.items():
        count = len({falsehood.sample.at_s for falsehood in found})
        yield f"FALSE {code} in {count} of {len(samples)} samples, first at {str(found[0].sample).strip()} {found[0].text}".rstrip()


def wrong_services(run: Run) -> list[str]:
    wrong = [track.report(found) for track in run.tracks if (found := list(problems(track.samples, track.service.habits)))]
    # Behind a proxy, the producers can have a summary of their own. No record waits for it.
    shared = next((track.service.habits for track in run.tracks if track.service.habits.is_hidden), Habits())
    habits = shared._replace(processes_orders=False, commit_s=0.0)
    for name, samples in run.others.items():
        wrong += [f"{name}, which is none of the services: {problem}" for problem in problems(samples, habits)]
    return wrong


def count_doubts(samples: Sequence[Sample]) -> int:
    """Count the samples that suggest a problem without claiming it. They are not false, but fewer are better."""
    return sum(not sample.is_certain and sample.status != "ok" for sample in samples)


def describe_doubts(track: Track) -> str:
    uncertain = sum(not sample.is_certain for sample in track.samples)
    return f"{track.service.name}: {len(track.samples)} samples, {uncertain} uncertain, {count_doubts(track.samples)} of those not ok"
