"""Words an application's crash or hang as one entry, with the cause first."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.applications.state import FAILURE_STATUSES
from kafkalab.analysis.explanations import explains
from kafkalab.analysis.ranking import last_exit_status
from kafkalab.engine.common.texts import abridged
from kafkalab.engine.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry.evidence import ExceptionSummary, OffsetRange, RecordPosition, StackSample
from kafkalab.engine.telemetry.findings import Finding

MESSAGE_LENGTH_MAX: Final = 200
RANGES_TOLD_MAX: Final = 3
_CLUES: Final = {
    "value": "contains the value that the exception quotes",
    "missing-field": "lacks the field that the exception is about",
    "format": "is not valid JSON",
}


class Incident(NamedTuple):
    heading: str
    details: tuple[str, ...]
    findings: tuple[Finding, ...]
    """The findings that it replaces."""


def incident_of(summary: ApplicationSummary, findings: Sequence[Finding]) -> Incident | None:
    """Return the incident that an exception or a stack sample explains."""
    exception = next((each for each in summary.exceptions if each.may_be_cause), None)
    evidence = exception or summary.stack
    if evidence is None:
        return None
    merged = tuple(finding for finding in findings if _is_part_of(finding, evidence))
    records = _records(evidence, [finding for finding in merged if finding.is_about_record])
    # A program can also fail on something else after its last record, as a test does.
    is_at_record = _is_one(records) and (evidence.record is not None or any(finding.is_warning for finding in merged))
    heading = " ".join(filter(None, (summary.key, _what_happened(summary, evidence), _place(records, is_at_record=is_at_record))))
    if isinstance(evidence, StackSample):
        details = [_stack_line(evidence), _fate(summary, records)]
    else:
        details = [*_exception_lines(evidence), " ".join(filter(None, (_clue(evidence, records), _fate(summary, records))))]
    return Incident(heading, tuple(filter(None, details)), merged)


def earlier_exception_lines(summary: ApplicationSummary) -> list[str]:
    """Mention the last exception before a restart. Its finding is resolved, but the restart may have skipped its record."""
    earlier = next((each for each in summary.exceptions if each.is_of_earlier_start and not each.may_be_cause), None)
    if earlier is None:
        return []
    return [f"an earlier start printed {_exception_lines(earlier)[0]}. {earlier.explanation}".rstrip()]


def _is_part_of(finding: Finding, evidence: ExceptionSummary | StackSample) -> bool:
    if finding.exception is not None:
        return isinstance(evidence, ExceptionSummary) and finding.exception.latest.key == evidence.latest.key
    explained = explains(finding.kind)
    is_symptom = explained.guesses_cause or explained.at_exit in ("crash", "sequel")
    # A skip from an earlier start is damage of its own.
    is_earlier_skip = finding.skipped is not None and (finding.is_resolved or len(finding.skipped.ranges) > 1)
    return is_symptom and not is_earlier_skip


def _records(evidence: ExceptionSummary | StackSample, findings: Sequence[Finding]) -> Sequence[OffsetRange]:
    """Return the record at which the application has halted, or else the records among which it is."""
    if evidence.record is not None:
        return [_range_of(evidence.record)]
    if isinstance(evidence, ExceptionSummary) and not evidence.fetched:
        return ()
    finding = max(findings, key=lambda each: each.last_ms, default=None)
    if finding is not None:
        return finding.candidates or [_range_of(RecordPosition(finding.topic, finding.partition, finding.offset))]
    return () if isinstance(evidence, StackSample) else evidence.fetched


def _range_of(record: RecordPosition) -> OffsetRange:
    return OffsetRange(record.topic, record.partition, record.offset, record.offset + 1)


def _is_one(records: Sequence[OffsetRange]) -> bool:
    return len(records) == 1 and records[0].end_offset - records[0].start_offset == 1


def _what_happened(summary: ApplicationSummary, evidence: ExceptionSummary | StackSample) -> str:
    is_exception = isinstance(evidence, ExceptionSummary)
    if summary.status == "exited" and not is_exception:
        return "was blocked"
    if summary.status == "exited":
        return "crashed" if last_exit_status(summary) in FAILURE_STATUSES else "failed"
    if summary.status == "stopped":
        return "stopped consuming"
    if summary.status == "stuck" and summary.is_certain:
        return "is stuck"
    return "failed" if is_exception else "may be stuck"


def _place(records: Sequence[OffsetRange], *, is_at_record: bool) -> str:
    if not records:
        return ""
    if is_at_record:
        return f"on the record at {_offsets(records[0])}"
    places = [_offsets(each) for each in records[:RANGES_TOLD_MAX]]
    if len(records) > RANGES_TOLD_MAX:
        places.append("records of other partitions")
    *others, last = places
    return "after it had received " + (f"{', '.join(others)} and {last}" if others else last)


def _offsets(records: OffsetRange) -> str:
    offsets = f"offset {records.start_offset}" if _is_one([records]) else f"offsets {records.start_offset}-{records.end_offset - 1}"
    return f"{offsets} of {records.topic}-{records.partition}"


def _stack_line(sample: StackSample) -> str:
    function = f" in {sample.location.function}" if sample.location.function else ""
    callee = f", waiting in {sample.waiting_in}" if sample.waiting_in else ""
    return f"At {sample.location}{function}{callee}"


def _exception_lines(exception: ExceptionSummary) -> list[str]:
    latest = exception.latest
    message = latest.shortened(" ".join(latest.message.split()).removesuffix("."), MESSAGE_LENGTH_MAX)
    line = f"{latest.short_type}: {message}" if message else latest.short_type
    if latest.location is not None:
        line += f", at {latest.location}"
    if exception.occurrences > 1:
        line += f" ({exception.occurrences:,} times)"
    return [line, f"Wrapped in {abridged(latest.wrapper, MESSAGE_LENGTH_MAX)}"] if latest.wrapper else [line]


def _clue(exception: ExceptionSummary, records: Sequence[OffsetRange]) -> str:
    if not records:
        # It says what the consumer was doing instead. The wrapper already has a line.
        return "" if exception.latest.wrapper else exception.explanation
    if exception.evidence not in _CLUES:
        return ""
    is_encoding = exception.evidence == "format" and exception.latest.type == "UnicodeDecodeError"
    clue = "is not valid UTF-8" if is_encoding else _CLUES[exception.evidence]
    first = exception.matching[0]
    if list(records) == [_range_of(first)]:
        return f"The record {clue}."
    others = f" {len(exception.matching):,} records fit the exception." if len(exception.matching) > 1 else ""
    return f"The record at offset {first.offset} of {first.topic}-{first.partition} {clue}, and may be the cause.{others}"


def _fate(summary: ApplicationSummary, records: Sequence[OffsetRange]) -> str:
    """Say what a restart does with the records of one partition."""
    if len(records) != 1:
        return ""
    first = records[0]
    partitions = (each for reads in summary.reads if reads.group and reads.topic == first.topic for each in reads.partitions)
    committed = next((each.committed for each in partitions if each.partition == first.partition), None)
    subject, pronoun = ("It was", "it") if _is_one(records) else ("They were", "them")
    if committed is None:
        return ""
    if committed < 0:
        return f"The group has no offset there, so auto.offset.reset decides whether a restart reads {pronoun} again."
    if committed <= first.start_offset:
        return f"{subject} not committed, so a restart reads {pronoun} again."
    if committed >= first.end_offset:
        return f"{subject} already committed, so a restart skips {pronoun} for good."
    return f"A restart reads again from offset {committed}. If the cause is a record before that, it is skipped for good."
