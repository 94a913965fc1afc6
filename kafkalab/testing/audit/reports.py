"""Formats audit reports as text, JSON and JUnit XML."""

import json
import re
import shlex
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Final

from kafkalab.analysis.applications.wording import write_line
from kafkalab.analysis.junit import JUnitCase, Outcome, junit_xml, printable_lines
from kafkalab.analysis.masking import masked
from kafkalab.analysis.recording.file import open_command_line
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.texts import one_line
from kafkalab.testing.audit.verdicts import AuditVerdict, Case
from kafkalab.testing.report import finding_lines

JSON_FORMAT: Final = 1
NAME_WIDTH: Final = 21
OUTPUT_LINES_SHOWN: Final = 10
OUTPUT_LINE_LENGTH_MAX: Final = 300
SUMMARY_FIELDS: Final = ("name", "status", "status_reason", "is_certain", "lag", "is_lag_known", "library", "runs", "lines")
FINDING_FIELDS: Final = ("kind", "severity", "client_id", "group", "topic", "text", "advice", "setting")
LEDGER_WORDS: Final = {"lost": "lost by the cluster", "duplicated": "written again by producer retries"}
"""The ledger counts only what the brokers or a producer's retries did, so its words must differ from those of the comparison."""
SUITE: Final = "kafkalab.audit"
_STORED_NAMES: Final = {"lost-response": "lost-answer"}
"""The report's format has these names beside the faults' own."""
_OUTCOMES: Final[dict[AuditVerdict, Outcome]] = {
    AuditVerdict.FAILED: "failure",
    AuditVerdict.INCONCLUSIVE: "skipped",
    AuditVerdict.NOT_APPLICABLE: "skipped",
}


@dataclass(slots=True)
class Report:
    """The audit results collected so far."""

    command: Sequence[str]
    cases: list[Case] = field(default_factory=list)
    error: str = ""
    """Explains why the audit has no overall result: it stopped early, could not compare records, or found no applicable fault. Empty if
    there is a result.
    """
    secrets: KnownSecrets = field(default_factory=KnownSecrets, repr=False, compare=False)
    """The secrets that the program was given. Reports mask them."""

    def count(self, verdict: AuditVerdict) -> int:
        return sum(case.verdict is verdict for case in self.cases)

    @property
    def summary(self) -> str:
        """A summary such as ``1 passed, 5 recovered, 3 not applicable``."""
        counts = Counter(case.verdict for case in self.cases)
        return ", ".join(f"{counts[verdict]} {verdict}" for verdict in AuditVerdict if counts[verdict])


def case_lines(case: Case, earlier: Sequence[Case]) -> Iterator[str]:
    """Format the result of an audit test case. If the report has already explained a client problem in an earlier test case, only the
    problem's name is repeated.
    """
    yield f"{case.name:<{NAME_WIDTH}}{_headline(case)}"
    yield from (f"    {line}" for line in _text_lines(case))
    for comparison in case.comparisons:
        if not earlier or comparison.missing or comparison is case.comparisons[-1] or comparison.action == "wrote":
            yield f"    {one_line(str(comparison))}"
    yield from (f"    {line}" for line in _ledger_lines(case))
    if not earlier or case.verdict is AuditVerdict.FAILED:
        yield from (f"    {line}" for line in _summary_lines(case))
    shown = {finding.kind for other in earlier for finding in other.findings}
    yield from (f"    {line}" for line in finding_lines([finding for finding in case.findings if finding.kind not in shown]))
    if again := sorted(shown & {finding.kind for finding in case.findings}):
        yield f"    found again: {', '.join(again)}"
    for prefix, output in (("|", case.output), ("verify |", case.verify_output)):
        yield from (f"    {prefix} {line[:OUTPUT_LINE_LENGTH_MAX]}".rstrip() for line in printable_lines(output)[-OUTPUT_LINES_SHOWN:])
    yield from (f"    {line}" for line in _command_lines(case))


def is_folded(case: Case, named_faults: Collection[str]) -> bool:
    """Whether the text report gives only the name of a case, because its fault was neither run nor selected by name."""
    return case.verdict is AuditVerdict.NOT_APPLICABLE and case.run is None and case.name not in named_faults


def closing_lines(report: Report, named_faults: Collection[str]) -> Iterator[str]:
    """Format the end of the text report: the folded cases, and the summary."""
    if folded := [case.name for case in report.cases if is_folded(case, named_faults)]:
        yield f"{AuditVerdict.NOT_APPLICABLE:<{NAME_WIDTH}}{', '.join(folded)}"
    yield ""
    yield report.summary


def as_json(report: Report) -> str:
    """Format the report as JSON."""
    report = masked(report, report.secrets)
    whole = {
        "format": JSON_FORMAT,
        "command": list(report.command),
        "passed": not report.error and not report.count(AuditVerdict.FAILED),
        "error": report.error or None,
        "cases": [_case_fields(case) for case in report.cases],
    }
    return json.dumps(whole, indent=2) + "\n"


def as_junit(report: Report) -> str:
    """Format the report as JUnit XML, with one test case per audit case. If the audit itself ended with an error, an additional test case
    reports that error.
    """
    report = masked(report, report.secrets)
    cases = [_junit_case(case) for case in report.cases]
    if report.error:
        cases.append(JUnitCase(name="audit", outcome="error", message=report.error))
    return junit_xml(f"kafkalab audit -- {shlex.join(report.command)}", SUITE, cases)


def _junit_case(case: Case) -> JUnitCase:
    former_name = {"former_name": _STORED_NAMES[case.name]} if case.name in _STORED_NAMES else {}
    lines = [
        _headline(case),
        *_text_lines(case),
        *(one_line(str(comparison)) for comparison in case.comparisons),
        *_ledger_lines(case),
    ]
    lines += [*_summary_lines(case), *map(str, case.findings), *printable_lines(case.verify_output), *_command_lines(case)]
    return JUnitCase(
        name=case.name,
        outcome=_OUTCOMES.get(case.verdict, "passed"),
        message=case.text,
        duration_s=_duration_s(case),
        properties={**case.counts, **former_name},
        details="\n".join(lines),
        output=case.output,
    )


def is_report(head: bytes) -> bool:
    """Whether a file that starts with ``head`` is an audit report, in JSON or JUnit XML."""
    return (
        re.match(rb'\{\s+"format": \d+,\s+"command": \[|<\?xml [^>]*>\s+<testsuites>\s+<testsuite name="kafkalab audit -- ', head)
        is not None
    )


def _case_fields(case: Case) -> dict[str, Any]:
    return {
        "name": case.name,
        "fault": _STORED_NAMES.get(case.name, case.name),
        "verdict": case.verdict,
        "text": case.text,
        "cause": case.cause or None,
        "recovery_s": None if case.recovery_s is None else round(case.recovery_s, 3),
        "duration_s": round(_duration_s(case), 3),
        "exit_status": case.run.status if case.run else None,
        "ledger": {name: int(count) for name, count in case.counts.items()},
        "lower_bounds": [name for name, count in case.counts.items() if count.is_lower_bound],
        "findings": [{name: getattr(finding, name) for name in FINDING_FIELDS} for finding in case.findings],
        "output": case.output,
        "comparisons": [asdict(comparison) for comparison in case.comparisons],
        "applications": [{name: getattr(summary, name) for name in SUMMARY_FIELDS} for summary in case.applications],
        "verify_output": case.verify_output,
        "rerun": case.rerun or None,
        "recording": None if case.recording is None else str(case.recording),
    }


def _text_lines(case: Case) -> Iterator[str]:
    yield one_line(case.text)
    if case.cause:
        yield one_line(f"cause: {case.cause}")


def _summary_lines(case: Case) -> list[str]:
    """Format the applications' activity summaries. Detected problems (findings) are left out, because the audit report lists them
    separately.
    """
    lines = []
    for summary in map(_in_ledger_words, case.applications):
        # The status says only that the application keeps up. Below a failure, "ok" would read as a contradiction.
        is_misleading = summary.status == "ok" and case.verdict is AuditVerdict.FAILED
        lines += str(replace(summary, status=None) if is_misleading else summary).splitlines()
    return lines


def _in_ledger_words(summary: ApplicationSummary) -> ApplicationSummary:
    templates = {name: f"{{count}} {words}" for name, words in LEDGER_WORDS.items()}
    rebuilt = {write_line(writes): write_line(writes, **templates) for writes in summary.writes}
    return replace(summary, lines=tuple(rebuilt.get(line, line) for line in summary.lines), findings=())


def _command_lines(case: Case) -> Iterator[str]:
    if case.rerun:
        yield one_line(f"rerun: {case.rerun}")
    if case.recording is not None and case.verdict is AuditVerdict.FAILED:
        strike = case.run.strike if case.run else None
        yield one_line(f"recording: {open_command_line(case.recording, strike.at_s if strike else None)}")


def _ledger_lines(case: Case) -> list[str]:
    parts = [f"{count} {LEDGER_WORDS.get(name, name.replace('_', ' '))}" for name, count in case.counts.items() if count]
    return [f"records seen by the brokers: {', '.join(parts)}"] if parts else []


def _headline(case: Case) -> str:
    if case.recovery_s is not None:
        return f"{case.verdict} after {case.recovery_s:.1f} s"
    return case.verdict.upper() if case.verdict is AuditVerdict.FAILED else case.verdict


def _duration_s(case: Case) -> float:
    return case.run.duration_s if case.run else 0.0
