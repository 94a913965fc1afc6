"""Deduplicates the findings from all diagnostic checks, so that each root cause is reported once."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from kafkalab.analysis.explanations import explains
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.skipped import combined, with_skipped_words
from kafkalab.analysis.findings.suspects import CHECK_IF_BLOCKED
from kafkalab.analysis.guesses import without_guesses
from kafkalab.analysis.proof import cause_sentence
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.evidence import ExceptionSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.common.texts import translatable

SYMPTOM_DELAY_MS: Final = 15_000
"""One problem can be treated as a symptom of another only if they occur at most this far apart."""
CLOSE_MS_MAX: Final = 10_000
"""How long after its failure a consumer may be seen to leave. KafkaJS first waits up to five seconds for a pending fetch."""


def root_causes(findings: Iterable[Finding], summaries: Iterable[ApplicationSummary] = ()) -> list[Finding]:
    """Drop problems that are only symptoms of another problem. Merge problems that differ only in an auto-generated client id."""
    owner_of = SummaryIndex(summary for summary in summaries if summary.service).owner_of
    by_client: defaultdict[tuple[str, str], list[Finding]] = defaultdict(list)
    for finding in findings:
        owner = owner_of(finding)
        by_client[str(Client.of(finding)), "" if owner == finding.application else owner].append(finding)
    roots: list[Finding] = []
    for related in by_client.values():
        causes = [finding for finding in related if explains(finding.kind).symptoms]
        roots += _merged(finding for finding in related if not any(_hides(cause, finding) for cause in causes))
    printed = sorted((finding for finding in roots if not finding.is_resolved), key=lambda finding: finding.last_ms)
    exceptions = {owner_of(each): each.exception for each in printed if each.exception and each.exception.may_be_cause}
    return [with_skipped_words(_with_exception(finding, exceptions.get(owner_of(finding)))) for finding in roots]


def _with_exception(finding: Finding, exception: ExceptionSummary | None) -> Finding:
    """Replace the guesses about why work was left undone with the exception that the application has printed."""
    if exception is None or not _coincide(finding, exception):
        return finding
    text = without_guesses(finding.text)
    has_guess = text != finding.text or finding.advice == CHECK_IF_BLOCKED or explains(finding.kind).guesses_cause
    if not has_guess:
        return finding
    what = exception.latest.short_type
    if exception.latest.location is not None:
        what = translatable("{exception} at {place}").format(exception=what, place=str(exception.latest.location))
    return replace(finding, text=text, advice=cause_sentence(exception, what), setting="")


def _coincide(finding: Finding, exception: ExceptionSummary) -> bool:
    if explains(finding.kind).may_be_habit:
        return 0 <= finding.first_ms - exception.last_ms <= CLOSE_MS_MAX
    return not finding.is_resolved or finding.last_ms >= max(exception.first_ms, exception.last_ms - SYMPTOM_DELAY_MS)


def _hides(cause: Finding, finding: Finding) -> bool:
    symptoms = explains(cause.kind).symptoms
    is_symptom = finding.error in symptoms or (finding.kind in symptoms and (cause.is_warning or not finding.is_warning))
    if not is_symptom or _differ(cause.group, finding.group) or _differ(cause.topic, finding.topic):
        return False
    ended_earlier = finding.is_resolved and finding.last_ms < cause.first_ms - SYMPTOM_DELAY_MS
    outlasted_cause = cause.is_resolved and finding.last_ms > cause.last_ms + SYMPTOM_DELAY_MS
    return not ended_earlier and not outlasted_cause


def _differ(name: str, other: str) -> bool:
    return bool(name and other) and name != other


def _merged(findings: Iterable[Finding]) -> Iterable[Finding]:
    """Merge findings that have the same kind, subject and group, keeping the most urgent. Ties go to the oldest finding, so that the result
    is stable.
    """
    kept: dict[tuple[str, str, str], Finding] = {}
    for finding in sorted(findings, key=lambda finding: (finding.is_resolved, not finding.is_warning, finding.first_ms, finding.client_id)):
        key = (finding.kind, finding.subject, finding.group)
        first = kept.setdefault(key, finding)
        if first is not finding:
            skipped = combined(first.skipped, finding.skipped) if first.topic == finding.topic else first.skipped
            kept[key] = replace(first, other_client_ids=(*first.other_client_ids, finding.client_id), skipped=skipped)
    return kept.values()
