"""Deduplicates the findings from all diagnostic checks, so that each root cause is reported once."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from kafkalab.analysis.explanations import explains
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.skipped import combined, with_skipped_words
from kafkalab.engine.telemetry.findings import Finding

SYMPTOM_DELAY_MS: Final = 15_000
"""One problem can be treated as a symptom of another only if they occur at most this far apart."""


def root_causes(findings: Iterable[Finding]) -> list[Finding]:
    """Drop problems that are only symptoms of another problem. Merge problems that differ only in an auto-generated client id."""
    by_client: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in findings:
        by_client[str(Client.of(finding))].append(finding)
    roots: list[Finding] = []
    for related in by_client.values():
        causes = [finding for finding in related if explains(finding.kind).symptoms]
        roots += _merged(finding for finding in related if not any(_hides(cause, finding) for cause in causes))
    return list(map(with_skipped_words, roots))


def _hides(cause: Finding, finding: Finding) -> bool:
    symptoms = explains(cause.kind).symptoms
    is_symptom = finding.error in symptoms or (finding.kind in symptoms and (cause.is_warning or not finding.is_warning))
    if not is_symptom or _differ(cause.group, finding.group) or _differ(cause.topic, finding.topic):
        return False
    ended_earlier = finding.is_over and finding.last_ms < cause.first_ms - SYMPTOM_DELAY_MS
    outlasted_cause = cause.is_over and finding.last_ms > cause.last_ms + SYMPTOM_DELAY_MS
    return not ended_earlier and not outlasted_cause


def _differ(name: str, other: str) -> bool:
    return bool(name and other) and name != other


def _merged(findings: Iterable[Finding]) -> Iterable[Finding]:
    """Merge findings that have the same kind, subject and group, keeping the most urgent. Ties go to the oldest finding, so that the result
    is stable.
    """
    kept: dict[tuple[str, str, str], Finding] = {}
    for finding in sorted(findings, key=lambda finding: (finding.is_over, not finding.is_warning, finding.first_ms, finding.client_id)):
        key = (finding.kind, finding.subject, finding.group)
        first = kept.setdefault(key, finding)
        if first is not finding:
            skipped = combined(first.skipped, finding.skipped) if first.topic == finding.topic else first.skipped
            kept[key] = replace(first, other_client_ids=(*first.other_client_ids, finding.client_id), skipped=skipped)
    return kept.values()
