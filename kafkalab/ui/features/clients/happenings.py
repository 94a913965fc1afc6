"""Adds an application's starts, exits, findings and output to its rows of the timeline."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from kafkalab.analysis.output.build_reports import BuildReport, is_report_line
from kafkalab.analysis.output.log_formats import Level, parse_log_line
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, ExceptionSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.runs import RunStateChanged
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.client_names import instance_words
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.evidence import short_headline
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.error_rules import error_words
from kafkalab.ui.model.listings.application_errors import last_error
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.listings.output import OutputRow, output_rows, printed_exceptions
from kafkalab.ui.model.listings.timeline_subjects import FAULTS, RULE_EFFECTS, recent_rows
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.timeline.rows import TimelineRow
from kafkalab.ui.theme.formats import format_count

EVENTS_MAX: Final = 100
PRINTED_MAX: Final = 30
CHARACTERS_MAX: Final = 300
DETAIL_CHARACTERS_MAX: Final = 600
SAME_EXIT_MS: Final = 10_000


def _row(
    at_ms: float, glyph: str, text: str, tone: Tone = Tone.TEXT, detail: str = "", *, marker: str = "", is_printed: bool = False
) -> TimelineRow:
    return TimelineRow(-1, at_ms, glyph, tone, text, detail, Link.cluster(), kind="", node_id=-1, marker=marker, is_printed=is_printed)


def happenings(cluster: ClusterModel, application: Application | None, group: Group | None) -> list[TimelineRow]:
    """Return the events of an application and its groups, and the cluster faults since it started. The oldest event comes first."""
    subject = application or group
    found = [] if application is None else list(_of_application(cluster, application))
    rows = recent_rows(cluster, subject.link if subject else None)
    untold = [row for row in rows if application is None or not _is_told_otherwise(row.event, application)]
    for row in untold[-EVENTS_MAX:]:
        if isinstance(row.event, FAULTS):
            found.append(replace(row, marker=row.headline))
        elif isinstance(row.event, RunStateChanged) and row.event.kill_reason:
            found.append(row)
        else:
            # Rebalances are routine, so their rows are not colored.
            found.append(row if row.tone is Tone.ERROR or isinstance(row.event, RULE_EFFECTS) else replace(row, tone=Tone.TEXT))
    distinct = {(row.at_ms, row.headline, row.detail): row for row in found}
    return sorted(distinct.values(), key=lambda row: row.at_ms)[-EVENTS_MAX:]


def with_output(events: Sequence[TimelineRow], cluster: ClusterModel, application: Application, problem: Entry | None) -> list[TimelineRow]:
    """Add the latest printed lines to the events, with each exception and its direct repeats as one row."""
    lines = _latest_printed(output_rows(cluster, application))
    repeats: list[list[ExceptionPrinted]] = []
    for event in printed_exceptions(cluster, application):
        before = repeats[-1][-1] if repeats else None
        is_direct = before is not None and not any(before.at_ms < other.at_ms <= event.at_ms for other in (*lines, *events))
        if before is not None and is_direct and before.exception.key == event.exception.key:
            repeats[-1].append(event)
        else:
            repeats.append([event])
    exceptions = [_folded(each, problem) for each in repeats[-PRINTED_MAX:]]
    if lines or exceptions:
        # What the program has printed stands out from what the brokers saw.
        events = [replace(event, tone=Tone.MUTED) if event.tone is Tone.TEXT else event for event in events]
    return sorted([*lines, *exceptions, *events], key=lambda row: row.at_ms)


def _latest_printed(rows: Sequence[OutputRow]) -> list[TimelineRow]:
    """Return the latest lines outside of exceptions, with a build tool's report as one row."""
    shown: list[tuple[OutputRow, BuildReport | None]] = []
    report: BuildReport | None = None
    for row in rows:
        if row.source == "mark":
            report = None
        elif report is not None and report.is_continued_by(row.text):
            report.add(row.text)
        elif not row.is_exception and row.text.strip():
            report = BuildReport(row.text) if is_report_line(row.text) else None
            shown.append((row, report))
    return [_printed_line(row.at_ms, row.text if report is None else report.headline) for row, report in shown[-PRINTED_MAX:]]


def _printed_line(at_ms: float, text: str) -> TimelineRow:
    """Show a line's message. The whole line is the row's detail."""
    line = parse_log_line(text)
    if line is None:
        message = text
    elif line.level is not None and line.level >= Level.WARN:
        message = f"{line.level.name} {line.message}"
    else:
        message = line.message
    detail = "" if message == text else text[:DETAIL_CHARACTERS_MAX]
    return _row(at_ms, "", message[:CHARACTERS_MAX].expandtabs(4), detail=detail, is_printed=True)


def _folded(repeats: Sequence[ExceptionPrinted], problem: Entry | None) -> TimelineRow:
    last = repeats[-1]
    exception = last.exception
    count = sum(event.repeats for event in repeats)
    length = len(exception.text.splitlines())
    remarks = (trn("{n} line", "{n} lines", length) if length > 1 else "", f"× {format_count(count)}" if count > 1 else "")
    text = f"{short_headline(exception)}   ({', '.join(filter(None, remarks))})" if any(remarks) else short_headline(exception)
    tone = Tone.TEXT
    if problem is not None and isinstance(problem.evidence, ExceptionSummary) and problem.evidence.latest.key == exception.key:
        tone = problem.sign.tone
    return _row(last.at_ms, "▸", text, tone, exception.text, is_printed=True)


def _is_told_otherwise(event: ev.Event | None, application: Application) -> bool:
    """Whether a row of the cluster's timeline would repeat the application's output, or the exit of one of its instances."""
    if not isinstance(event, RunStateChanged) or application.summary is None:
        return isinstance(event, ExceptionPrinted)
    if event.kill_reason:
        return False
    ends_ms = (instance.ended_ms for instance in application.summary.instances if instance.run_id == event.run_id)
    return any(ended_ms is not None and abs(ended_ms - event.at_ms) <= SAME_EXIT_MS for ended_ms in ends_ms)


def _finding_title(finding: Finding) -> str:
    place = finding.topic if finding.partition < 0 else f"{finding.topic}-{finding.partition}"
    return " · ".join(filter(None, (tr_message(finding.title), place)))


def _of_application(cluster: ClusterModel, application: Application) -> Iterator[TimelineRow]:
    for instance in () if application.summary is None else application.summary.instances:
        name = instance_words(instance.id)
        if not instance.is_seen_from_start:
            yield _row(instance.started_ms, "●", tr("First seen ({instance})").format(instance=name))
        elif instance.id.isdigit():
            yield _row(instance.started_ms, "●", tr("Started ({instance})").format(instance=name), marker=tr("started"))
        else:
            yield _row(instance.started_ms, "●", tr("Connected ({instance})").format(instance=name), marker=tr("connected"))
        is_still_alive = not application.is_running and application.status not in ("exited", None)
        is_exit_known = instance.id.isdigit() or instance.was_stopped or instance.exit_status is not None
        if instance.ended_ms is not None and not is_exit_known:
            yield _row(instance.ended_ms, "○", tr("Disconnected ({instance})").format(instance=name), marker=tr("disconnected"))
        elif instance.ended_ms is not None and is_still_alive:
            yield _row(instance.ended_ms, "○", tr("Disconnected ({instance})").format(instance=name))
        elif instance.ended_ms is not None and instance.was_stopped:
            yield _row(instance.ended_ms, "○", tr("Stopped by the user ({instance})").format(instance=name), marker=tr("exited"))
        elif instance.ended_ms is not None:
            text = tr("Ended ({instance})") if instance.exit_status is None else tr("Exited with status {status} ({instance})")
            tone = Tone.ERROR if instance.exit_status else Tone.TEXT
            yield _row(instance.ended_ms, "○", text.format(instance=name, status=instance.exit_status), tone, marker=tr("exited"))
    for finding in cluster.findings:
        if finding.exception is None and cluster.owner_of(finding) == application.name:
            glyph, tone = ("✓", Tone.MUTED) if finding.is_resolved else ("▲", Tone.WARN) if finding.is_warning else ("○", Tone.TEXT)
            yield _row(finding.first_ms, glyph, _finding_title(finding), tone, labeled_text(cluster, finding))
    if (error := last_error(cluster, application)) is not None:
        yield _row(error.given.first_ms, "▲", error_words(error.given), Tone.WARN)
