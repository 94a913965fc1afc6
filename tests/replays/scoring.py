"""Compares what a judge said about a service with the truth."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.evidence import ExceptionSummary, RecordPosition
from kafkalab.analysis.telemetry.findings import Finding
from tests.conformance.status import statements
from tests.conformance.status.habits import habits_of
from tests.conformance.status.run import Sample
from tests.replays.replay import PolledSample
from tests.replays.run_file import Fault, RecordedRun, Subject

UNNOTICED_S: Final = 20.0
"""How long after work has stopped a certain ``ok`` is still not false: three missed auto-commits, and one interval to notice them."""
HALTS: Final = ("stuck", "stopped", "exited", "waiting")
BACKGROUND_FUNCTION: Final = "refresh_rates"
"""Where the noisy services raise the exception that has nothing to do with their records."""


class Statement(NamedTuple):
    """The judgment of one round."""

    at_s: float
    is_certain: bool
    is_found: bool
    """Whether its status is that of the service's fault, or it is in doubt and a finding names the record of the fault."""
    is_alarm: bool
    """Whether it suggests a fault that the service does not have, without claiming it."""
    falsehood: str
    """What it claims that is false."""


class Score(NamedTuple):
    """One row of the scoreboard. Times are in seconds."""

    service: str
    judge: str
    truth: str
    false_s: float
    alarm_s: float
    found_s: float | None
    certain_s: float | None
    """The times from the fault until it was named, and until that was certain. None if that never happened."""
    uncertain_share: float
    falsehoods: tuple[str, ...]


def local_scores(run: RecordedRun, samples: Mapping[str, Sequence[Sample]]) -> list[Score]:
    return [_score(subject, "local", subject.fault, list(local_statements(subject, samples[subject.name]))) for subject in run.subjects]


def polled_scores(run: RecordedRun, samples: Mapping[str, Sequence[PolledSample]]) -> list[Score]:
    """Score the services whose groups an attached cluster can judge."""
    scores = []
    for subject in run.subjects:
        if run.polled_frames and habits_of(subject.library).commit_s and subject.library != "share-consumer":
            fault = _as_polled(subject)
            said = [polled_statement(fault, sample, _all_committed_s(subject, sample.at_s)) for sample in samples[subject.name]]
            scores.append(_score(subject, "attached", fault, said))
    return scores


def local_statements(subject: Subject, samples: Sequence[Sample]) -> Iterator[Statement]:
    originals = {sample.at_s: sample.findings for sample in samples}
    samples = [sample._replace(findings=_current_findings(subject, sample)) for sample in samples]
    general: dict[float, list[str]] = {}
    for falsehood in statements.falsehoods(samples, habits_of(subject.library)):
        general.setdefault(falsehood.sample.at_s, []).append(falsehood.code)
    all_committed_s = 0.0
    for sample in samples:
        if not sample.truth.uncommitted:
            all_committed_s = sample.at_s
        codes = general.get(sample.at_s, [])
        if subject.mode == "never-commits":
            codes = [code for code in codes if code != "hint never-commits"]
        if subject.mode == "blocked":
            # Records behind an open transaction cannot be read, so they are not lag.
            codes = [code for code in codes if code != "no lag"]
        if subject.library == "kafka-streams":
            # The truth does not include the committed offsets of its repartition topic.
            codes = [code for code in codes if code != "too much lag"]
        fault = _active(subject.earlier_fault, sample.at_s) or _active(subject.fault, sample.at_s)
        is_doubted_problem = not sample.is_certain and sample.status not in ("ok", "waiting", "exited")
        if fault is None:
            is_alarm = is_doubted_problem or any(code.startswith("hint") for code in codes)
            false = [code for code in codes if not code.startswith("hint")]
        else:
            is_alarm = is_doubted_problem and sample.status != fault.status
            false = [
                *_about_fault(subject, fault, sample, all_committed_s),
                *(code for code in codes if not code.startswith(("hint", "warning", "status"))),
            ]
        if blamed := [each for each in originals[sample.at_s] if _is_background(each) and each.exception.may_be_cause]:
            is_alarm = True
            has_real_exception = any(finding.exception for finding in sample.findings)
            if sample.status == "stuck" or has_real_exception or any(each.exception.records for each in blamed):
                false.append("background exception")
        is_located = fault is not None and any(_locates(finding, fault) for finding in sample.findings if not finding.is_resolved)
        is_guessed = is_located and sample.status == "ok" and not sample.is_certain
        is_found = is_guessed or (fault is not None and sample.status == fault.status)
        is_found &= fault is subject.fault
        yield Statement(sample.at_s, sample.is_certain, is_found, is_alarm, next(iter(false), ""))


def _current_findings(subject: Subject, sample: Sample) -> tuple[Finding, ...]:
    """Leave out the findings that truly describe something other than the service's present state."""
    findings = [finding for finding in sample.findings if not _is_background(finding)]
    earlier = subject.earlier_fault
    if earlier is not None and sample.at_s * 1000 >= earlier.repair_ms:
        findings = [finding for finding in findings if not _locates(finding, earlier)]
    return tuple(findings)


def _is_background(finding: Finding) -> bool:
    location = None if finding.exception is None else finding.exception.latest.location
    return finding.kind == "exception" and location is not None and location.function == BACKGROUND_FUNCTION


def _locates(finding: Finding, fault: Fault) -> bool:
    """Whether a finding names the record of a fault, or has it among its candidates."""
    if fault.offset is not None and any(
        each.holds(RecordPosition(each.topic, fault.partition, fault.offset)) for each in finding.candidates
    ):
        return True
    return (finding.partition, finding.offset) == (fault.partition, fault.offset)


def _all_committed_s(subject: Subject, at_s: float) -> float:
    """Return the last time until ``at_s`` at which a service had committed every record."""
    return max((at_ms / 1000 for at_ms, truth in subject.truths if at_ms <= at_s * 1000 and not truth.uncommitted), default=0.0)


def _may_be_unnoticed(fault: Fault, at_s: float, all_committed_s: float) -> bool:
    # A hang leaves no trace while every record is committed, as it is if auto-commit has passed the last one.
    is_repaired = at_s * 1000 >= fault.repair_ms
    return fault.status not in HALTS or is_repaired or at_s - max(fault.since_ms / 1000, all_committed_s) <= UNNOTICED_S


def _about_fault(subject: Subject, fault: Fault, sample: Sample, all_committed_s: float) -> Iterator[str]:
    allowed = (fault.status, "ok", "waiting") if _may_be_unnoticed(fault, sample.at_s, all_committed_s) else (fault.status,)
    if sample.is_certain and sample.status not in allowed:
        yield f"status {sample.status}"
    for exception in filter(None, (finding.exception for finding in sample.findings)):
        yield from _about_exception(exception, RecordPosition(f"{subject.name}-orders", fault.partition, fault.offset))
    for finding in sample.findings:
        if not finding.is_warning or finding.is_resolved or not finding.is_about_record:
            continue
        is_known = fault.offset is not None
        if fault.status == "waiting" or (is_known and not _locates(finding, fault)):
            yield "range without the culprit" if finding.candidates else "innocent record"
        elif subject.mode == "partition-hangs" and finding.partition != fault.partition:
            yield "innocent partition"


def _about_exception(exception: ExceptionSummary, culprit: RecordPosition) -> Iterator[str]:
    if set(exception.records) - {culprit}:
        yield "innocent record"
    elif exception.record is None and not any(offsets.holds(culprit) for offsets in exception.fetched):
        yield "range without the culprit"


def _as_polled(subject: Subject) -> Fault | None:
    """Return the fault as far as a group's offsets and members can show it."""
    fault = subject.fault
    # A cluster without a running broker cannot be polled. The app says so for the whole cluster.
    is_outage = fault is not None and fault.status == "waiting" and fault.repair_ms < math.inf
    if fault is None or fault.status == "failing" or is_outage:
        return None
    if subject.mode == "lost-response":
        return fault._replace(status="stuck")
    return fault._replace(status="stopped") if fault.status == "exited" else fault


def polled_statement(fault: Fault | None, sample: PolledSample, all_committed_s: float = 0.0) -> Statement:
    status = sample.status
    fault = _active(fault, sample.at_s)
    true = () if fault is None else (fault.status,)
    if fault is not None and fault.status in ("stuck", "stopped"):
        # A hung member can be removed from its group, and a dead one stays until its session expires.
        true = ("stuck", "stopped")
    is_wrong = status.status not in ("ok", *true)
    is_missed = status.status == "ok" and fault is not None and not _may_be_unnoticed(fault, sample.at_s, all_committed_s)
    falsehood = f"status {status.status}" if (is_wrong or is_missed) and status.is_certain else ""
    named = status.record.odd_offset if status.is_only_suspect else None
    if named is not None and (fault is None or (status.partition, named) != (fault.partition, fault.offset)):
        falsehood = "innocent record"
    return Statement(sample.at_s, status.is_certain, status.status in true, is_wrong and not status.is_certain, falsehood)


def _active(fault: Fault | None, at_s: float) -> Fault | None:
    return fault if fault is not None and fault.since_ms <= at_s * 1000 < fault.until_ms else None


def _score(subject: Subject, judge: str, fault: Fault | None, said: Sequence[Statement]) -> Score:
    spans = [(statement, later.at_s - statement.at_s) for statement, later in pairwise(said)]
    total_s = sum(span_s for _, span_s in spans)
    return Score(
        subject.name,
        judge,
        "healthy" if fault is None else fault.status,
        false_s=sum(span_s for statement, span_s in spans if statement.falsehood),
        alarm_s=sum(span_s for statement, span_s in spans if statement.is_alarm),
        found_s=_delay_s(fault, (each for each in said if each.is_found)),
        certain_s=_delay_s(fault, (each for each in said if each.is_found and each.is_certain)),
        uncertain_share=sum(span_s for statement, span_s in spans if not statement.is_certain) / total_s if total_s else 0.0,
        falsehoods=tuple(sorted({statement.falsehood for statement in said} - {""})),
    )


def _delay_s(fault: Fault | None, found: Iterable[Statement]) -> float | None:
    first = next(iter(found), None)
    return None if fault is None or first is None else first.at_s - fault.since_ms / 1000


HEADING: Final = f"{'service':41}{'judge':10}{'truth':16}{'false':>6}{'alarm':>7}{'found':>7}{'certain':>9}{'uncertain':>11}"


def format_score(score: Score) -> str:
    def delay(seconds: float | None) -> str:
        if score.truth == "healthy":
            return ""
        return "never" if seconds is None else f"{seconds:.0f}"

    times = f"{score.false_s:6.1f}{score.alarm_s:7.0f}{delay(score.found_s):>7}{delay(score.certain_s):>9}"
    return f"{score.service:41}{score.judge:10}{score.truth:16}{times}{score.uncertain_share:11.0%}  {', '.join(score.falsehoods)}".rstrip()
