"""Chooses what an audit report says besides the verdict: known behavior of client libraries, and the findings that concern the user."""

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.testing.audit.plans import AuditSetup
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


class _KnownBehavior(NamedTuple):
    """Behavior of a client library that stops an application from making progress under some faults."""

    library: str
    """A pattern for the library's name and version."""
    faults: tuple[str, ...]
    api: str
    """An API that the application must use to be affected."""
    text: str


_KNOWN_BEHAVIORS: Final = (
    _KnownBehavior(
        "KafkaJS",
        ("lost-response",),
        "Produce",
        "After a timeout, KafkaJS retries on the same connection, on which this fault still discards all traffic. "
        "To recover, disconnect the producer after a failed send, and connect it again.",
    ),
    _KnownBehavior(
        r"(rdkafka|confluent-kafka)\S* v?2\.16\b",
        ("killed-leader", "rolling-restart"),
        "EndTxn",
        "In librdkafka 2.16, send_offsets_to_transaction can hang past its timeout if the group coordinator stops "
        "(confluentinc/librdkafka#5511). If the application hangs there, add a watchdog that restarts it.",
    ),
)


def with_library_note(case: Case, baseline_apis: frozenset[str]) -> Case:
    """Add the known library behavior that may explain why a case failed."""
    if case.verdict is not AuditVerdict.FAILED or case.run is None or case.run.strike is None:
        return case
    # Duplicates alone show that the application kept working.
    if case.run.strike.recovery_s is not None and not case.run.strike.missing and not any(item.missing for item in case.comparisons):
        return case
    libraries = ", ".join(summary.library for summary in case.applications)
    for known in _KNOWN_BEHAVIORS:
        if case.name in known.faults and known.api in baseline_apis and re.search(known.library, libraries):
            case = case.amended(case.verdict, known.text)
    return case


def without_topic_hints(findings: Iterable[Finding], setup: AuditSetup) -> tuple[Finding, ...]:
    """Leave out the hints about what the audit itself has chosen: its topic settings and its fault."""
    hidden = {"acks-all-one-replica", "injected-fault"}
    sized_topics = {topic.name for topic in setup.options.topics if topic.partitions > 0}
    if not sized_topics or any(feed.topic not in sized_topics for feed in setup.feeds):
        hidden.add("no-partitions")
    return tuple(finding for finding in findings if finding.is_warning or finding.kind not in hidden)
