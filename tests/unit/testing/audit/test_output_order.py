"""Tests for how the audit relates an application's commits to its output."""

from types import SimpleNamespace
from unittest.mock import patch

import pytest

from kafkalab.analysis.requests.partitions import PartitionFacts, batches_in
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.testing.audit import output_order
from kafkalab.testing.audit.comparison import Input, RunRecords
from kafkalab.testing.audit.feed import Feed
from kafkalab.testing.audit.finite_feed import Stage
from kafkalab.testing.audit.output_order import OutputOrder
from kafkalab.testing.audit.stalls import describe_stall

TOPICS = ("invoices",)


def feed_of(size: int) -> SimpleNamespace:
    return SimpleNamespace(
        feeds=[Feed("orders", records=size)],
        partitions={"orders": ()},
        locations={"orders": {number: (TopicPartition("orders", 0), number) for number in range(size)}},
        started_ms={Stage.BEFORE_FAULT: 0.5, Stage.AFTER_FAULT: 2.5},
    )


def order_after(steps: str, size: int = 3) -> OutputOrder:
    """Replay steps such as ``w0`` (write a record with the key 0), ``c1`` (commit offset 1) and ``a2`` (acknowledge offset 2)."""
    order = OutputOrder(feed_of(size))
    with patch.object(output_order, "partitions_of", lambda row: [row.part]):
        for at_ms, step in enumerate(steps.split()):
            row = SimpleNamespace(rule=None, error_code=0, arrived_ms=at_ms, ended_ms=at_ms)
            if step[0] == "w":
                batches, _ = batches_in(bytes(build_batch([Record(0, 0, step[1:].encode(), b"invoice", ())])))
                row.api, row.part = "Produce", PartitionFacts("invoices", 0, batches=batches)
            elif step[0] == "c":
                row.api, row.part = "OffsetCommit", PartitionFacts("orders", 0, asked_offset=int(step[1:]))
            else:
                batch = SimpleNamespace(first_offset=int(step[1:]), last_offset=int(step[1:]), acknowledge_types=[1])
                topic = SimpleNamespace(name="orders", partitions=[SimpleNamespace(partition_index=0, acknowledgement_batches=[batch])])
                row.api, row.decoded_request = "ShareAcknowledge", SimpleNamespace(topics=[topic])
            order.take(row)
    return order


@pytest.mark.parametrize(
    ("steps", "is_early"),
    [
        ("w0 c1 w1 c2 w2 c3", False),
        ("w0 c1 w2 c3 w1 c2", True),
        ("w0 w2 c1 w1 c3", False),
        ("c1 c2 w2 c3", False),
        ("wx c1 wy c2 wz c3", False),
        ("wx c1 wz c3 wy c2", True),
        ("c1 c2 wx c3", False),
        ("c3 wx", True),
        ("w0 a0 w2 a2 w1 a1", False),
        ("w0 a0 a1 w1", True),
        ("c-1 w0 w1 w2 c9999999999", False),
    ],
)
def test_a_commit_is_early_if_output_for_a_committed_record_follows_it(steps: str, is_early: bool) -> None:
    order = order_after(steps)
    assert order.has_committed_early(order.output(TOPICS)) is is_early


@pytest.mark.parametrize(
    ("baseline", "steps", "topic"),
    [
        ("w0 w1 w2", "w0 w2 c3", "invoices"),
        ("w0 w1 w2", "w0 w2 c3 c1", None),
        ("w0 w2", "w0 w2 c3", None),
        ("wx wy wz", "wx c2", "invoices"),
        ("wx wy wz", "wx wy c2", None),
    ],
)
def test_a_running_application_is_compared_with_its_baseline(baseline: str, steps: str, topic: str | None) -> None:
    assert order_after(steps).topic_behind_commits(order_after(baseline).output(TOPICS)) == topic


@pytest.mark.parametrize(
    ("steps", "size", "fetched", "committed", "has_stalled"),
    [
        ("w0 w1", 30, 30, 0, True),
        ("w0 w1", 30, 30, 3, True),
        ("w0 w1", 30, 30, 21, False),
        ("w0 w1", 3, 3, 0, False),
        ("w0 w2", 30, 30, 0, False),
        ("wx wy", 30, 30, 0, True),
        ("wx", 30, 30, 0, False),
        ("wx wy wz wq", 30, 30, 0, False),
        ("", 30, 30, 1, False),
        ("", 30, 10, 0, True),
        ("", 30, 0, 0, False),
    ],
)
def test_a_stall_is_told_from_filtering_and_rare_commits(steps: str, size: int, fetched: int, committed: int, has_stalled: bool) -> None:
    progress = Input(*(frozenset(range(count)) for count in (size, fetched, committed)))
    records = RunRecords({"orders": progress}, {"invoices": {}})
    assert bool(describe_stall(records, feed_of(size), order_after(steps, size))) is has_stalled


def test_output_that_a_restart_repeats_is_counted_once() -> None:
    order, expected = order_after("wx wy wz c1"), order_after("wx wy wz").output(TOPICS)
    assert order.has_written(expected)
    order.forget_uncommitted_writes(expected)
    assert not order.has_written(expected) and order.topic_behind_commits(expected) is None
