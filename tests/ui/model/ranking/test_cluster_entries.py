"""Tests for the entries about outages and held-up groups, in the list and on each page."""

from types import SimpleNamespace

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry import ledger as lg
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import SCHEMAS, Link
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.ranking.health import shown_health
from kafkalab.ui.model.ranking.of_groups import LONG_REBALANCE_MS
from kafkalab.ui.model.state.transactions import HELD_LONG_MS
from tests.support.window.telemetry_samples import TopicSpec
from tests.ui.model.listings.test_findings import finding
from tests.ui.model.ranking.described import described, described_list
from tests.ui.window.test_ranked_findings import tell

STEP_MS = 500
FAILOVER_MS = 12_000
BILLING = Link.group("billing")
PAGES = (Link.node(1), Link.node(2), Link.topic("orders"), BILLING)


def ranks(findings, link=None):
    return [entry.rank for entry in (findings.entries if link is None else findings.about([link]))]


def count_acknowledged(model):
    counts = (lg.ProducerCounts("shop", acknowledged=100),)
    model.apply([], {lg.LedgerKey("orders"): lg.LedgerLevel(producers=counts)}, 0, model.now_ms)


@pytest.mark.parametrize(
    ("fault", "brokers", "after_ms", "rank"),
    [
        ("kill", [2], STEP_MS, Rank.ERROR),
        ("kill", [1], STEP_MS, Rank.ERROR),
        ("kill", [2], FAILOVER_MS, Rank.WARNING),
        ("kill", [2, 3], FAILOVER_MS, Rank.ERROR),
        ("pause", [2], FAILOVER_MS, Rank.WARNING),
        ("stop", [2], STEP_MS, Rank.WARNING),
        ("isolate", [2], FAILOVER_MS, Rank.WARNING),
    ],
    ids=str,
)
def test_an_outage_is_one_entry_that_each_page_words_for_itself(model, cluster, findings, fault, brokers, after_ms, rank, snapshot):
    count_acknowledged(model)
    for broker in brokers:
        getattr(cluster, fault)(broker)
    cluster.run(model, after_ms, STEP_MS)
    assert ranks(findings) == [rank]
    assert described_list(findings, *PAGES) == snapshot
    assert shown_health(model, findings).sign.tone is findings.entries[0].sign.tone


def test_a_partition_without_another_replica_stops_its_topic_and_its_readers(model, cluster, findings, snapshot):
    cluster.create_topic(TopicSpec("audit", 2, replication_factor=1))
    count_acknowledged(model)
    cluster.run(model, STEP_MS, STEP_MS)
    cluster.kill(2)
    cluster.run(model, FAILOVER_MS, STEP_MS)
    model.groups["billing"].partitions[TopicPartition("audit", 1)] = model.groups["billing"].partitions[TopicPartition("orders", 0)]
    assert ranks(findings, Link.topic("audit")) == [Rank.ERROR]
    assert ranks(findings, Link.topic("orders")) == [Rank.WARNING]
    assert ranks(findings, BILLING) == [Rank.ERROR]
    assert described_list(findings, Link.topic("audit"), BILLING) == snapshot


def test_an_outage_is_resolved_with_its_times(model, cluster, findings, snapshot):
    cluster.pause(2)
    cluster.run(model, FAILOVER_MS, STEP_MS)
    cluster.resume(2)
    cluster.run(model, FAILOVER_MS, STEP_MS)
    assert ranks(findings) == []
    assert described_list(findings) == snapshot


@pytest.mark.parametrize(
    ("leaderless", "under_replicated", "isr", "expected"),
    [
        ([], [], (1, 2, 3), []),
        ([0], [], (1, 2, 3), [Rank.ERROR]),
        ([], [1], (1, 2), [Rank.WARNING]),
        ([], [1], (1,), [Rank.ERROR]),
        ([0], [0, 1, 2], (1, 2), [Rank.ERROR]),
    ],
    ids=str,
)
def test_an_attached_cluster_reports_its_partitions(model, findings, leaderless, under_replicated, isr, expected, snapshot):
    model.attachment = Attachment("kafka:9092")
    model.leaderless.update(TopicPartition("orders", number) for number in leaderless)
    model.under_replicated.update(TopicPartition("orders", number) for number in under_replicated)
    model.partition("orders", 1).isr = isr
    assert ranks(findings) == expected
    assert described_list(findings) == snapshot


def test_a_node_that_cannot_start_gives_its_reason(model, findings, snapshot):
    model.nodes[2].state = NodeState.STARTING
    model.nodes[2].obstacle = "It has found no quorum."
    assert ranks(findings) == [Rank.WARNING]
    assert described_list(findings) == snapshot


@pytest.mark.parametrize(("failure", "expected"), [("", []), ("Port 8081 is in use.", [Rank.ERROR])])
def test_a_schema_registry_that_has_failed_is_an_error(model, findings, failure, expected, snapshot):
    model.schema_registry = SimpleNamespace(failure=failure)
    assert ranks(findings) == expected
    assert described_list(findings) == snapshot
    assert (Link.place(SCHEMAS) in findings.marks) is bool(failure)


@pytest.mark.parametrize(("age_ms", "expected"), [(LONG_REBALANCE_MS - 1, []), (LONG_REBALANCE_MS, [Rank.WARNING]), (None, [])])
def test_a_long_rebalance_is_a_warning(model, findings, age_ms, expected, snapshot):
    group = model.groups["billing"]
    group.state = "PreparingRebalance"
    group.rebalance_began_ms = -1 if age_ms is None else model.now_ms - age_ms
    assert ranks(findings) == expected
    assert described_list(findings) == snapshot


@pytest.mark.parametrize(("is_resolved", "titles"), [(False, ["flights"]), (True, ["billing"])])
def test_an_active_warning_replaces_the_entry_of_its_group(model, findings, is_resolved, titles):
    tell(model, "ok", finding("rebalance-blocked", "billing", application="flights", is_resolved=is_resolved))
    group = model.groups["billing"]
    group.state = "PreparingRebalance"
    group.rebalance_began_ms = model.now_ms - LONG_REBALANCE_MS
    assert [entry.title for entry in findings.entries] == titles


@pytest.fixture
def blocked(model, cluster):
    cluster.begin_transaction("pay", ("orders", 0))
    cluster.run(model, HELD_LONG_MS + 2 * STEP_MS, STEP_MS)
    place = model.groups["billing"].partitions[TopicPartition("orders", 0)]
    place.committed = model.partition("orders", 0).last_stable_offset
    return place


@pytest.mark.parametrize("is_known", [True, False])
def test_a_group_at_the_last_stable_offset_is_blocked(model, findings, blocked, is_known, snapshot):
    if not is_known:
        model.transactions.clear()
    (entry,) = findings.about([BILLING])
    assert entry.rank is Rank.WARNING
    assert described(entry) == snapshot


def test_a_group_that_has_records_left_before_the_transaction_is_not_blocked(findings, blocked):
    blocked.committed -= 1
    assert ranks(findings) == []
