"""Tests for how the model identifies the transactions that block read_committed consumers."""

import pytest

from kafkalab.engine.telemetry.events import TransactionTimedOut
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.transactions import HELD_LONG_MS
from kafkalab.ui.theme.formats import format_clock_second
from tests.support.window.findings import first_about
from tests.support.window.telemetry_samples import SampleCluster, running

ORDERS = Link.of_partition("orders", 0)


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def healthy(model: ClusterModel) -> SampleCluster:
    return running(model)


def _said(model: ClusterModel, link: Link) -> dict[str, tuple[str, Tone, Link | None]]:
    shown = inspect(model, link, model.now_ms)
    assert shown is not None
    return {fact.label: (fact.value, fact.tone, fact.link) for fact in [*shown.facts, *shown.more]}


@pytest.mark.integration
def test_a_long_transaction_marks_the_partition_that_it_holds_back(model: ClusterModel, healthy: SampleCluster) -> None:
    partition = model.topics["orders"].partitions[0]
    assert "last stable offset" not in _said(model, ORDERS)
    healthy.begin_transaction("pay", ("orders", 0), ("orders", 1))
    healthy.run(model, 500)
    assert partition.tag_of(partition.leader) == "", "a short one is ordinary"
    value, tone, link = _said(model, ORDERS)["blocked by"]
    assert value.startswith("pay, open for ") and tone is Tone.TEXT and link == Link.transaction("pay")
    healthy.run(model, HELD_LONG_MS)
    assert partition.tag_of(partition.leader) == "T"
    waiting = partition.high_watermark - partition.last_stable_offset
    assert waiting > 0 and _said(model, ORDERS)["last stable offset"][1] is Tone.WARN
    assert _said(model, Link.transaction("pay"))["orders-0"][1:] == (Tone.WARN, ORDERS)
    healthy.end_transaction("pay")
    healthy.run(model, 500)
    assert partition.tag_of(partition.leader) == "" and "blocked by" not in _said(model, ORDERS)
    assert model.transactions["pay"].sign.word == "committed"


def test_a_transaction_without_a_marker_is_hanging(model: ClusterModel, healthy: SampleCluster) -> None:
    healthy.begin_transaction("pay", ("orders", 0))
    healthy.run(model, 300)
    healthy.end_transaction("pay", marked=False)
    healthy.run(model, 300)
    assert _said(model, ORDERS)["blocked by"][0].startswith("pay, hanging for")
    assert _said(model, Link.transaction("pay"))["orders-0"][1] is Tone.WARN
    healthy.open_transactions["orders", 0] = (healthy.parts["orders", 0].high_watermark, 77)
    healthy.run(model, 300)
    assert _said(model, ORDERS)["blocked by"][0].startswith("producer 77 for")


def test_a_deleted_topic_is_held_back_no_more(model: ClusterModel, healthy: SampleCluster) -> None:
    healthy.begin_transaction("pay", ("orders", 0))
    healthy.run(model, 300)
    assert [str(partition.topic_partition) for partition in model.held_back_by(model.transactions["pay"])] == ["orders-0"]
    healthy.delete_topic("orders")
    healthy.run(model, 300)
    assert model.held_back_by(model.transactions["pay"]) == []


def test_a_transaction_that_times_out_is_in_the_timeline(model: ClusterModel, healthy: SampleCluster) -> None:
    event = TransactionTimedOut(at_ms=model.now_ms, node_id=1, transactional_id="pay", producer_id=4_000, open_ms=61_000, timeout_ms=60_000)
    change = model.apply([event], {}, 0, model.now_ms)
    assert Part.TIMELINE in change
    row = model.timeline[-1]
    assert (row.headline, row.link) == ("transaction for pay timed out and was aborted", Link.transaction("pay"))


@pytest.mark.integration
def test_a_transaction_is_dated_from_its_start_even_if_it_is_seen_later(model: ClusterModel, healthy: SampleCluster) -> None:
    started_ms = healthy.now_ms
    healthy.begin_transaction("pay", ("orders", 0))
    healthy.advance(40_000)
    healthy.run(model, 3_000)
    partition = model.topics["orders"].partitions[0]
    model.groups["billing"].partitions[partition.topic_partition].committed = partition.last_stable_offset
    assert first_about(RankedList(model), Link.group("billing")).cause.startswith(
        f"pay, open since {format_clock_second(started_ms)}, is blocking read_committed consumers of orders-0"
    )
    assert _said(model, ORDERS)["blocked by"][0] == "pay, open for 43 s"
