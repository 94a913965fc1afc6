"""Lets an application's entry lead with the exception or the stack sample that explains it."""

from dataclasses import replace
from typing import Final

from kafkalab.analysis.explanations import explains
from kafkalab.analysis.output.start_failures import is_start_failure
from kafkalab.analysis.ranking import Problem, Rank, exception_of
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, StackSample
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.evidence import Evidence, evidence_words, without_message
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.ranking.entry import Entry

_STALLS: Final = ("stuck", "stopped", "unproven")
_DESCRIPTIONS: Final = ("exception", "no-progress", "stopped-consuming", "never-commits")
"""The kinds of finding that say what the evidence and the status say."""


def evidence_of(problem: Problem, application: Application | None) -> Evidence | None:
    """Return the exception that shares a problem or, for a stall without one, the stack sample."""
    summary = None if application is None else application.summary
    stack = summary.stack if summary is not None and problem.state in _STALLS else None
    return exception_of(problem) or stack


def has_failed_to_start(problem: Problem, application: Application | None) -> bool:
    """Whether a framework has said so before the application exited."""
    if problem.state != "crashed" or application is None or application.summary is None:
        return False
    return any(each.may_be_cause and is_start_failure(each.latest) for each in application.summary.exceptions[:1])


def evidence_headline(problem: Problem, label: str, evidence: Evidence, *, is_failed_start: bool = False) -> str:
    """Return a text such as ``flights crashed: KeyError: 'seats' at main.py:42``."""
    if is_failed_start:
        text = tr("{application} failed to start: {evidence}")
    elif problem.state == "crashed" and isinstance(evidence, ExceptionSummary) and evidence.has_ended_process:
        text = tr("{application} crashed: {evidence}")
    elif problem.is_exit and isinstance(evidence, StackSample):
        text = tr("{application} ended at {evidence}")
    elif problem.is_exit:
        text = tr("{application} ended after {evidence}")
    elif problem.state in _STALLS and problem.rank is not Rank.ERROR:
        text = tr("{application} may be stuck: {evidence}")
    elif problem.state == "stuck":
        text = tr("{application} is stuck: {evidence}")
    elif problem.state == "stopped":
        text = tr("{application} has stopped consuming: {evidence}")
    else:
        return tr("{application} printed {exception}").format(application=label, exception=evidence_words(evidence))
    return text.format(application=label, evidence=evidence_words(evidence))


def with_evidence(cluster: ClusterModel, entry: Entry, problem: Problem, evidence: Evidence) -> Entry:
    """Put the evidence first. Of the other findings, only those follow that add a cause or a consequence."""
    label = cluster.label_of(problem.application)
    explanation = "" if isinstance(evidence, StackSample) else tr_message(evidence.explanation)
    causes = [finding for finding in problem.findings if _adds_to_evidence(finding)]
    related = tuple(labeled_text(cluster, finding) for finding in causes)
    if not related and problem.state is not None and not problem.is_exit:
        related = (cluster.applications[problem.application].shown_status().reason,)
    # With an exception, the advice for a stall or a crash would be to look for what is already known.
    printed = (finding for finding in problem.findings if finding.exception is not None or isinstance(evidence, StackSample))
    # Only the advice for the stall itself takes the stack sample into account.
    advising = causes if explanation else [*causes, *sorted(printed, key=lambda finding: finding.kind != "no-progress")]
    advice = tr_message(advising[0].advice) if advising else ""
    # A second crash can follow a restart without any other state in between.
    crashed_ms = evidence.last_ms if problem.is_exit and isinstance(evidence, ExceptionSummary) else entry.since_ms
    is_failed_start = has_failed_to_start(problem, cluster.applications.get(problem.application))
    return replace(
        entry,
        since_ms=max(entry.since_ms, crashed_ms),
        headline=evidence_headline(problem, label, evidence, is_failed_start=is_failed_start),
        redacted_headline=evidence_headline(problem, label, without_message(evidence), is_failed_start=is_failed_start),
        cause=" ".join(filter(None, (explanation, advice))),
        advice=advice,
        related=related,
        evidence=evidence,
    )


def _adds_to_evidence(finding: Finding) -> bool:
    if finding.skipped is not None:
        return True
    return finding.kind not in _DESCRIPTIONS and explains(finding.kind).at_exit not in ("crash", "sequel")
