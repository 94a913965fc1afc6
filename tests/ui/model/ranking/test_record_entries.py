"""Tests for the entries about the ledger's counts and about dead letters."""

from dataclasses import replace

import pytest

from kafkalab.analysis.ranking import DEAD_LETTERED, Rank
from kafkalab.analysis.telemetry import ledger as lg
from kafkalab.analysis.telemetry.applications import InstanceSummary, ProducerSummary, TopicWrites
from kafkalab.ui.model.core.links import Link
from tests.support.window.telemetry_samples import START_MS
from tests.ui.model.ranking.described import described_list
from tests.ui.model.ranking.test_application_entries import found
from tests.ui.window.test_ranked_findings import FLIGHTS, tell

CAUSES = {"lost": "unreplicated", "duplicated": "no_answer", "reordered": "no_answer", "skipped": "seek"}


def entry_of(kind, topic="orders", second=1, node_id=1, **fields):
    step = lg.LedgerStep(START_MS + 1_000 * second, node_id, 0, 5, "flights", application="flights")
    return lg.LedgerEntry(kind, topic, 0, 5, 7, 2, CAUSES[kind], step, lg.LedgerStep(node_id=3), group="billing", **fields)


def count(model, kind, *entries, topic="orders", limits=()):
    records = {kind: 2 * len(entries) or 1}
    if kind in lg.GROUP_KINDS:
        level = lg.LedgerLevel(groups=(lg.GroupCounts("billing", limits=limits, **records),))
    else:
        rows = (lg.ProducerCounts("flights", acknowledged=100, application="flights", limits=limits, **records),)
        level = lg.LedgerLevel(producers=rows, applications=rows)
    levels = {lg.LedgerKey(topic): level, lg.LedgerEntriesKey(topic, 0): lg.LedgerEntriesLevel(entries=entries)}
    model.apply([], levels, 0, model.now_ms + 1)


@pytest.mark.parametrize("is_idempotent", [False, True])
@pytest.mark.parametrize("kind", CAUSES)
def test_each_count_is_one_entry_with_its_cause(model, findings, kind, is_idempotent, snapshot):
    count(model, kind, entry_of(kind, is_idempotent=is_idempotent))
    expected = Rank.ERROR if kind == "lost" else Rank.WARNING
    assert [entry.rank for entry in findings.entries] == [expected]
    assert described_list(findings) == snapshot


@pytest.mark.parametrize("later_node_id", [1, 2])
def test_the_most_recent_of_several_causes_is_given(model, findings, later_node_id, snapshot):
    count(model, "lost", entry_of("lost"), entry_of("lost", second=3, node_id=later_node_id))
    assert findings.entries[0].since_ms == START_MS + 1_000
    assert described_list(findings) == snapshot


def test_a_count_without_details_has_no_cause_and_no_time(model, findings):
    count(model, "duplicated")
    (entry,) = findings.entries
    assert entry.cause == ""
    assert entry.since_ms == 0


def test_a_page_counts_only_its_own_records_but_dismisses_all(model, findings, snapshot):
    tell(model, "ok")
    count(model, "lost", entry_of("lost"))
    count(model, "lost", entry_of("lost", "clicks"), entry_of("lost", "clicks", second=2), topic="clicks")
    assert not findings.about([Link.topic("payments")])
    assert described_list(findings, Link.topic("orders"), FLIGHTS) == snapshot
    findings.dismiss(findings.about([Link.topic("orders")])[0])
    assert not findings.entries


def write_dead_letters(model, *causes, records=3, transactional_id=""):
    """Let the application write some of the 10 offsets of the dead-letter topic ``clicks``."""
    producer = ProducerSummary("flights", ("clicks",), records, transactional_id=transactional_id)
    writes = (TopicWrites("clicks", acknowledged=records), TopicWrites("orders", acknowledged=50))
    tell(model, "ok", *causes, dead_letter_topics=("clicks",), writes=writes, instances=(InstanceSummary("7", producers=(producer,)),))
    for number, partition in model.topics["clicks"].partitions.items():
        partition.leader_replica.high_watermark = 0 if number else 10


@pytest.mark.parametrize(
    ("transactional_id", "records", "label"), [("", 10, 10), ("", 3, "up to 10"), ("tx", 3, 3), ("tx", 0, 10), ("tx", 12, 10)]
)
def test_transaction_markers_are_not_counted_as_dead_letters(model, findings, transactional_id, records, label):
    write_dead_letters(model, records=records, transactional_id=transactional_id)
    assert findings.entries[0].label == f"{label} dead letters"


@pytest.mark.parametrize("subject", ["billing clicks", "billing other"])
def test_dead_letters_quote_their_latest_finding_or_name_their_writer(model, findings, subject, snapshot):
    earlier = found(DEAD_LETTERED, severity="hint", subject=subject, text="The earlier one.")
    later = replace(earlier, client_id="other", text="The later one.", first_ms=earlier.first_ms + 1_000, last_ms=earlier.last_ms + 1_000)
    write_dead_letters(model, earlier, later, records=10)
    assert [entry.rank for entry in findings.entries] == [Rank.WARNING]
    assert described_list(findings) == snapshot


def test_an_empty_dead_letter_topic_has_no_entry(model, findings):
    write_dead_letters(model)
    model.partition("clicks", 0).leader_replica.high_watermark = 0
    assert not findings.entries
