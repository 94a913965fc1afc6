"""Selects the findings about skipped records, for the ranked list and the ledger's verdict."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from kafkalab.analysis.applications.wording import skipped_sentence
from kafkalab.analysis.findings.skipped import RANGES_MAX, is_upper_bound, ranges_without
from kafkalab.analysis.telemetry.findings import Finding, SkippedRange, SkippedRecords
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.common.texts import translatable
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.theme.formats import format_count

if TYPE_CHECKING:
    from kafkalab.ui.model.cluster import ClusterModel


def is_unrepaired(cluster: ClusterModel, finding: Finding) -> bool:
    """Whether a finding has skipped records that still matter. They do not once their topic or their group has been deleted."""
    topic = cluster.topics.get(finding.topic)
    if finding.skipped is None or topic is None or topic.topic_id != finding.skipped.topic_id:
        return False
    # A group that has no members and has never committed does not exist, although a consumer may be reading with its id.
    return not finding.group or finding.group in cluster.groups or not finding.is_resolved


def skipped_ms(finding: Finding) -> float:
    """When the latest of a finding's skipped records was found, or 0 if it has none."""
    return 0.0 if finding.skipped is None else finding.skipped.last_ms


def urgency(finding: Finding) -> tuple[bool, float]:
    """A sort key that puts warnings first, and then the latest skips."""
    return not finding.is_warning, -skipped_ms(finding)


def skips_in(cluster: ClusterModel, scope: Scope) -> list[Finding]:
    """Return the findings about the skipped records in a part of the ledger that the ledger itself does not count."""
    found = (finding for finding in cluster.findings if is_unrepaired(cluster, finding) and _is_in_scope(cluster, finding, scope))
    return [finding for finding in found if not _is_in_ledger(cluster, finding)]


def _is_in_scope(cluster: ClusterModel, finding: Finding, scope: Scope) -> bool:
    if scope.topic not in ("", finding.topic):
        return False
    if finding.group:
        return scope.has_group(finding.group)
    return not scope.group and scope.application in ("", finding.application, cluster.owner_of(finding))


def _is_in_ledger(cluster: ClusterModel, finding: Finding) -> bool:
    if finding.skipped is None or not finding.group:
        return False
    counted = defaultdict(list)
    for entry in cluster.ledger.entries(Scope(finding.topic, group=finding.group), "skipped"):
        counted[entry.partition].append((entry.start_offset, entry.end_offset))
    return bool(counted) and not ranges_without(finding.skipped.ranges, counted)


def are_skips_counted(cluster: ClusterModel, scope: Scope) -> bool:
    """Whether the ledger follows every reader in a scope, and there is at least one. It follows only groups."""
    if not cluster.ledger.has_counts(scope, "skipped"):
        return False
    for application in cluster.applications.values():
        is_included = scope.application in (application.name, application.shared_name) or not (scope.application or scope.group)
        if is_included and application.summary is not None:
            if any(not reads.group and scope.topic in ("", reads.topic) for reads in application.summary.reads):
                return False
    return True


def counted_skips(cluster: ClusterModel, after_ms: float) -> Iterator[Finding]:
    """Yield the ledger's later skips as findings, which is the form in which they outlast the ledger."""
    by_reader: defaultdict[tuple[str, str, str], list[LedgerEntry]] = defaultdict(list)
    for entry in cluster.ledger.entries(Scope(), "skipped"):
        # An entry without an application is about records that have been deleted.
        if entry.application and entry.topic in cluster.topics and entry.step.at_ms > after_ms:
            by_reader[entry.application, entry.group, entry.topic].append(entry)
    for (application, group, topic), entries in by_reader.items():
        records = sum(entry.records for entry in entries)
        ranges = sorted(SkippedRange(entry.partition, entry.start_offset, entry.end_offset) for entry in entries)
        last_ms = max(entry.step.at_ms for entry in entries)
        yield Finding(
            kind="skipped",
            severity="warning",
            application=application,
            client_id=entries[0].client_id,
            subject=f"{group} {topic}",
            group=group,
            topic=topic,
            title=translatable("Records skipped"),
            text=skipped_sentence(topic, group, records),
            advice=translatable("To process them, reset the group's offsets."),
            first_ms=min(entry.step.at_ms for entry in entries),
            last_ms=last_ms,
            is_resolved=True,
            setting="",
            library="",
            request_ids=(),
            action=None,
            skipped=SkippedRecords(cluster.topics[topic].topic_id, records, tuple(ranges[:RANGES_MAX]), last_ms),
        )


def skipped_count(findings: Sequence[Finding]) -> int:
    return sum(finding.skipped.records for finding in findings if finding.skipped is not None)


def skipped_words(findings: Sequence[Finding]) -> str:
    """Return a text such as ``7 skipped``."""
    text = tr("up to {count} skipped") if any(map(is_upper_bound, findings)) else tr("{count} skipped")
    return text.format(count=format_count(skipped_count(findings)))


def uncounted_words(findings: Sequence[Finding]) -> str:
    """Say how many skipped records the ledger leaves out, and why they were skipped."""
    reasons = ", ".join(sorted({tr_message(finding.title) for finding in findings}))
    if any(map(is_upper_bound, findings)):
        return trn(
            "Findings reports up to {n} skipped record that the ledger does not count: {reasons}.",
            "Findings reports up to {n} skipped records that the ledger does not count: {reasons}.",
            skipped_count(findings),
            reasons=reasons,
        )
    return trn(
        "Findings reports {n} skipped record that the ledger does not count: {reasons}.",
        "Findings reports {n} skipped records that the ledger does not count: {reasons}.",
        skipped_count(findings),
        reasons=reasons,
    )
