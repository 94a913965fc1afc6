"""Limits the size of a runner's report, and the range of its numbers. Any client of the control API can send one."""

import re
from dataclasses import replace
from typing import Final, NamedTuple

from kafkalab.analysis.output.discards import RANGES_MAX
from kafkalab.analysis.telemetry.evidence import CodeLocation, OffsetRange, PrintedException, RecordPosition, SecretMark, StackSample
from kafkalab.analysis.telemetry.runs import LINE_LENGTH_MAX, OUTPUT_LINES_MAX, OutputLine, Run
from kafkalab.analysis.telemetry.secret_marks import MARKS_MAX
from kafkalab.cluster.runs.reports import ReportedException, ReportedSample, RunReport
from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX

EXCEPTIONS_MAX: Final = 10
SAMPLES_MAX: Final = 10
PIDS_MAX: Final = 200
ID_LENGTH_MAX: Final = 64
COMMAND_WORDS_MAX: Final = 100
TRACE_LENGTH_MAX: Final = 16_000
SOURCE_LINES_MAX: Final = 21
AGE_MS_MAX: Final = 600_000
"""Older times are moved up to this age, and future times back to the present."""
_WORD_LENGTH_MAX: Final = 500
_INT32_MAX: Final = 2**31 - 1
_INT64_MAX: Final = 2**63 - 1
_TIME_MS_MAX: Final = 1e14
_SURROGATES: Final = re.compile("[\ud800-\udfff]")


class _Period(NamedTuple):
    first_ms: float
    last_ms: float

    def nearest(self, at_ms: float) -> float:
        return min(max(at_ms, self.first_ms), self.last_ms)


def shortened(text: str, length_max: int = LINE_LENGTH_MAX) -> str:
    """Cut a text, and replace the characters that UTF-8 cannot encode."""
    if len(text) > length_max:
        text = f"{text[: length_max - 1]}…"
    return text if text.isascii() else _SURROGATES.sub("\ufffd", text)


def limited(report: RunReport, now_ms: float) -> RunReport:
    """Return a report that is within all limits."""
    run = _run(report.run)
    first_ms = now_ms - AGE_MS_MAX
    if report.is_last and not run.is_running:
        # The app reports a crash again after the cluster has restarted, which may be days later.
        first_ms = min(first_ms, run.started_ms)
    period = _Period(first_ms, now_ms)
    return report._replace(
        runner_id=shortened(report.runner_id, ID_LENGTH_MAX),
        start_id=shortened(report.start_id, ID_LENGTH_MAX),
        run=run,
        lines=tuple(_line(line, period) for line in report.lines[-OUTPUT_LINES_MAX:]),
        exceptions=tuple(_occurrence(each, period) for each in report.exceptions[-EXCEPTIONS_MAX:]),
        samples=tuple(ReportedSample(each.pid, _sample(each.sample)) for each in report.samples[-SAMPLES_MAX:] if _is_pid(each.pid)),
    )


def _run(run: Run) -> Run:
    return replace(
        run,
        id=shortened(run.id, ID_LENGTH_MAX),
        name=shortened(run.name, NAME_LENGTH_MAX),
        started_ms=min(max(run.started_ms, 0.0), _TIME_MS_MAX),
        command=tuple(shortened(word, _WORD_LENGTH_MAX) for word in run.command[:COMMAND_WORDS_MAX]),
        directory=shortened(run.directory),
        log_path=shortened(run.log_path),
        executable=shortened(run.executable),
        container=shortened(run.container, NAME_LENGTH_MAX),
        previous_exit_status=run.previous_exit_status and _within(run.previous_exit_status),
        pid=run.pid if _is_pid(run.pid) else None,
        pids=tuple(filter(_is_pid, run.pids[-PIDS_MAX:])),
        ended_ms=None if run.ended_ms is None else min(max(run.ended_ms, 0.0), _TIME_MS_MAX),
        exit_status=None if run.exit_status is None else _within(run.exit_status, -_INT64_MAX, _INT64_MAX),
        failure=shortened(run.failure),
        unsaved_output_reason=shortened(run.unsaved_output_reason),
    )


def _line(line: OutputLine, period: _Period) -> OutputLine:
    text = shortened(line.text).replace("\n", " ")
    return OutputLine(period.nearest(line.at_ms), text, line.stream, _within(line.omitted_bytes, 0, _INT64_MAX), _marks(line.secret_marks))


def _occurrence(occurrence: ReportedException, period: _Period) -> ReportedException:
    return ReportedException(period.nearest(occurrence.at_ms), _exception(occurrence.exception), _within(occurrence.repeats, 1))


def _exception(exception: PrintedException) -> PrintedException:
    return exception._replace(
        type=shortened(exception.type, _WORD_LENGTH_MAX),
        message=shortened(exception.message),
        wrapper=shortened(exception.wrapper, _WORD_LENGTH_MAX),
        location=exception.location and _location(exception.location),
        text=shortened(exception.text, TRACE_LENGTH_MAX),
        named_record=_position(exception.named_record),
        held_record=_position(exception.held_record),
        newer_held_record=_position(exception.newer_held_record),
        discarded=tuple(filter(_is_range, exception.discarded[:RANGES_MAX])),
        pid=exception.pid if _is_pid(exception.pid) else None,
        secret_marks=_marks(exception.secret_marks),
    )


def _is_range(offsets: OffsetRange) -> bool:
    start = RecordPosition(offsets.topic, offsets.partition, offsets.start_offset)
    return _position(start) == start and offsets.start_offset < offsets.end_offset <= _INT64_MAX


def _sample(sample: StackSample) -> StackSample:
    return sample._replace(
        location=_location(sample.location),
        waiting_in=shortened(sample.waiting_in, _WORD_LENGTH_MAX),
        record=_position(sample.record),
        text=shortened(sample.text, TRACE_LENGTH_MAX),
        secret_marks=_marks(sample.secret_marks),
    )


def _location(location: CodeLocation) -> CodeLocation:
    return location._replace(
        path=shortened(location.path),
        line=_within(location.line),
        function=shortened(location.function, _WORD_LENGTH_MAX),
        source_path=shortened(location.source_path),
        source_start=_within(location.source_start),
        source=tuple(shortened(line, _WORD_LENGTH_MAX) for line in location.source[:SOURCE_LINES_MAX]),
    )


def _marks(marks: tuple[SecretMark, ...]) -> tuple[SecretMark, ...]:
    return tuple(SecretMark(mark.field, _within(mark.start), _within(mark.end)) for mark in marks[:MARKS_MAX])


def _position(position: RecordPosition | None) -> RecordPosition | None:
    if position is None or not (0 <= position.partition <= _INT32_MAX and 0 <= position.offset <= _INT64_MAX):
        return None
    return position._replace(topic=shortened(position.topic, _WORD_LENGTH_MAX))


def _is_pid(pid: int | None) -> bool:
    return pid is not None and 0 < pid <= _INT32_MAX


def _within(number: int, lowest: int = 0, highest: int = _INT32_MAX) -> int:
    return min(max(number, lowest), highest)
