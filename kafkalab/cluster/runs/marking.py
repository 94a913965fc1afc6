"""Marks the secrets in a runner's reports, so that the process that saves the output can mask them."""

from collections.abc import Callable

from kafkalab.analysis.telemetry.secret_marks import marked
from kafkalab.cluster.runs.reports import RunReply, RunReport
from kafkalab.common.known_secrets import KnownSecrets


def marking(report_run: Callable[[RunReport], RunReply], secrets: KnownSecrets) -> Callable[[RunReport], RunReply]:
    """Wrap the call that sends a report. Secrets that are added later are marked too."""
    return lambda report: report_run(marked_report(report, secrets))


def marked_report(report: RunReport, secrets: KnownSecrets) -> RunReport:
    return report._replace(
        lines=tuple(marked(line, secrets) for line in report.lines),
        exceptions=tuple(each._replace(exception=marked(each.exception, secrets)) for each in report.exceptions),
        samples=tuple(each._replace(sample=marked(each.sample, secrets)) for each in report.samples),
    )
