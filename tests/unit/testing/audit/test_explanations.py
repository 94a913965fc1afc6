"""Tests for what an audit report says besides the verdict."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from kafkalab.analysis.applications.wording import write_line
from kafkalab.analysis.ledger.statement import LedgerCount
from kafkalab.analysis.telemetry.applications import ApplicationSummary, TopicWrites
from kafkalab.cluster.new_topics import NewTopic
from kafkalab.cluster.options import ClusterOptions
from kafkalab.testing.audit.comparison import Comparison
from kafkalab.testing.audit.explanations import with_library_note, without_topic_hints
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.plans import AuditSetup
from kafkalab.testing.audit.progress import Work
from kafkalab.testing.audit.reports import case_lines
from kafkalab.testing.audit.runs import Injection, Run
from kafkalab.testing.audit.verdicts import AuditVerdict, Case


@pytest.mark.parametrize(
    ("library", "fault", "api", "recovery_s", "is_explained"),
    [
        ("KafkaJS", "lost-response", "Produce", None, True),
        ("KafkaJS", "lost-response", "Produce", 1, False),
        ("KafkaJS", "killed-leader", "Produce", None, False),
        ("sarama", "lost-response", "Produce", None, False),
        ("confluent-kafka-python 2.16.2", "rolling-restart", "EndTxn", None, True),
        ("confluent-kafka-python 2.16.2", "rolling-restart", "Produce", None, False),
        ("confluent-kafka-python 2.17.0", "rolling-restart", "EndTxn", None, False),
    ],
)
def test_known_library_behavior_is_explained(library: str, fault: str, api: str, recovery_s: float | None, is_explained: bool) -> None:
    strike = Injection(text="", work=Work.PRODUCE, watched_s=9, recovery_s=recovery_s)
    run = Run(status=None, duration_s=9, strike=strike, applications=(ApplicationSummary(name="billing", library=library),))
    case = Case(fault, AuditVerdict.FAILED, "Failed.", run)
    assert (with_library_note(case, frozenset({api})) != case) is is_explained


@pytest.mark.parametrize(("topics", "kinds"), [((), ["never-commits"]), ((NewTopic("orders", 3),), ["no-partitions", "never-commits"])])
def test_hints_about_the_audits_own_topics_are_left_out(topics: tuple[NewTopic, ...], kinds: list[str]) -> None:
    setup = AuditSetup(options=ClusterOptions(topics=topics), command=[], templates={}, feeds=[Feed("orders")], watch_s=1, time_limit_s=1)
    hints = [SimpleNamespace(kind=kind, is_warning=False) for kind in ("acks-all-one-replica", "no-partitions", "never-commits")]
    assert [hint.kind for hint in without_topic_hints(hints, setup)] == kinds


def test_each_word_has_one_count(snapshot) -> None:
    counts = {"acknowledged": LedgerCount(40), "lost": LedgerCount(0), "duplicated": LedgerCount(1), "in_doubt": LedgerCount(2, True)}
    writes = TopicWrites("invoices", acknowledged=40, duplicated=1)
    summary = ApplicationSummary(name="billing", writes=(writes,), lines=(write_line(writes),))
    case = Case("lost-response", AuditVerdict.FAILED, "Failed.", Run(status=None, duration_s=9, counts=counts, applications=(summary,)))
    comparison = Comparison(topic="invoices", action="wrote", matched_by="key", expected=30, missing=0, duplicated=11)
    text = "\n".join(case_lines(replace(case, comparisons=(comparison,)), []))
    assert text.count("duplicated") == 1 and text == snapshot
