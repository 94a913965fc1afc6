"""Tests for what the ledger concludes from several partitions or connections of one producer."""

import itertools

import pytest

from kafkalab.analysis.ledger.ledger import Ledger
from kafkalab.analysis.telemetry.ledger import LedgerKey
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, LogPlace, NodeReport, WrittenRuns

Batch = tuple[int, str, int]
"""A partition, a letter for each record, and a timestamp."""


class Producer:
    def __init__(self, software_name: str = "") -> None:
        self._software_name = software_name
        self.ledger = Ledger()
        self._numbers = itertools.count(1)
        self._ends = [0, 0, 0]

    def send(self, *batches: Batch, fails: int = -1, node_id: int = 1, fate: BatchFate = BatchFate.ACKNOWLEDGED) -> None:
        """Send one request. As a broker does, report the partition that fails before the others."""
        number = next(self._numbers)
        for partition, values, timestamp in sorted(batches, key=lambda batch: batch[0] != fails):
            place, start, written = LogPlace(7, "orders", partition), self._ends[partition], []
            outcome = (BatchFate.ERROR, "NOT_LEADER_OR_FOLLOWER", -1, -1)
            if partition != fails:
                outcome = (fate, "", 0, start)
                self._ends[partition] += len(values)
                if fate is BatchFate.ACKNOWLEDGED:
                    written = [WrittenRuns(place, 0, "shop", 1, False, [start, start + len(values), number], number)]
            data = build_batch([Record(index, timestamp, None, value.encode()) for index, value in enumerate(values)])
            attempt = Attempt(
                number, (node_id, 1, 0.0), number, place, "shop", 1, *outcome, number, number, data, software_name=self._software_name
            )
            self.ledger.take(NodeReport(node_id, number, written=written, attempts=[attempt]))
            self.ledger.settle(number)

    def counts(self) -> tuple[int, str]:
        counts = self.ledger.statement("orders")
        assert counts.acknowledged + counts.duplicated + counts.in_doubt == sum(self._ends)
        return counts.acknowledged, repr(counts.duplicated)


@pytest.fixture
def producer() -> Producer:
    """A producer whose request has just succeeded on partition 0 and failed on partition 1."""
    started = Producer()
    started.send((0, "ab", 1_000), (1, "c", 1_000), fails=1)
    return started


@pytest.mark.parametrize("timestamp", [1_000, 1_300], ids=["kept", "renewed"])
def test_a_request_that_is_resent_as_a_whole(producer: Producer, timestamp: int) -> None:
    assert producer.counts() == (2, "at least 0")
    producer.send((0, "ab", timestamp), (1, "c", timestamp))
    assert producer.counts() == (3, "2")
    (entry,) = producer.ledger.statement("orders").duplicated.entries
    assert (entry.partition, entry.start_offset, entry.other.offset, entry.error) == (0, 2, 0, "NOT_LEADER_OR_FOLLOWER")
    producer.send((0, "ab", 2_000))
    assert producer.counts() == (5, "2")


def test_each_resend_adds_duplicates(producer: Producer) -> None:
    producer.send((0, "ab", 1_300), (1, "c", 1_300), fails=1)
    producer.send((0, "ab", 1_900), (1, "c", 1_900))
    assert producer.counts() == (3, "4")


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(("timestamp", "expected"), [(1_301, (3, "2")), (5_000, (5, "at least 0"))], ids=["together", "apart"])
def test_the_failed_partition_has_moved_to_another_broker(
    producer: Producer, order: int, timestamp: int, expected: tuple[int, str]
) -> None:
    for node_id, batch in [(1, (0, "ab", timestamp)), (2, (1, "c", 1_300))][::order]:
        producer.send(batch, node_id=node_id)
    assert producer.counts() == expected


@pytest.mark.parametrize(
    "requests",
    [
        [[(1, "c", 1_000)], [(0, "ab", 1_000)]],
        [[(1, "c", 1_300)], [(0, "ab", 1_301)]],
        [[(1, "c", 1_000), (0, "ab", 1_300)]],
        [[(1, "c", 1_300), (0, "ax", 1_300)]],
    ],
    ids=["after the retry", "after a retry with new timestamps", "newer than the retry", "other records"],
)
def test_new_records_are_not_duplicates(producer: Producer, requests: list[list[Batch]]) -> None:
    for batches in requests:
        producer.send(*batches)
    assert producer.counts() == (5, "0")


@pytest.mark.parametrize(("software_name", "expected"), [("", (3, "2")), ("kafka-python", (5, "at least 0"))])
def test_the_failed_batch_is_dropped_and_the_other_is_sent_again(software_name: str, expected: tuple[int, str]) -> None:
    producer = Producer(software_name)
    producer.send((0, "ab", 1_000), (1, "c", 1_000), fails=1)
    producer.send((0, "ab", 1_300))
    assert producer.counts() == (4, "at least 0")
    producer.send((1, "d", 1_400), node_id=2)
    assert producer.counts() == expected


def test_a_producer_that_repeats_itself_is_not_accused() -> None:
    producer = Producer()
    producer.send((0, "a", 900))
    producer.send((0, "a", 1_000), (1, "a", 1_000), fails=1)
    producer.send((0, "a", 1_300), (1, "a", 1_300))
    assert producer.counts() == (4, "at least 0")


def test_a_resend_that_spreads_the_records_anew_makes_a_lower_bound(producer: Producer) -> None:
    producer.send((2, "ab", 1_300), (0, "c", 1_300))
    assert producer.counts() == (5, "at least 0")


@pytest.mark.parametrize(("partition", "expected"), [(0, (1, "1")), (1, (1, "at least 0"))])
def test_a_keyless_record_may_be_retried_in_another_partition(partition: int, expected: tuple[int, str]) -> None:
    producer = Producer()
    producer.send((0, "a", 1_000), fate=BatchFate.NO_ANSWER)
    producer.send((partition, "a", 1_300), node_id=2)
    assert producer.counts() == expected


@pytest.mark.parametrize(
    ("writes", "overlap"),
    [
        ([("7", 0, 5), ("7", 6, 9), ("7", 0, 12)], True),
        ([("7", 2, 5), ("7", 0, 9)], True),
        ([("7", 0, 9), ("7", 2, 5)], True),
        ([("7", 0, 5), ("7", 6, 9), ("7", 6, 12)], False),
        ([("7", 6, 9), ("7", 0, 5)], False),
        ([("7", 0, 5), ("8", 6, 9), ("7", 0, 12)], False),
        ([("7", 0, 5), ("7", 0, 1_005), ("7", 1, 2_005), ("7", 0, 3_005)], False),
    ],
    ids=[
        "in turns",
        "the newer writes first",
        "reported late",
        "reconnected",
        "reconnected and reported late",
        "two processes",
        "seconds apart",
    ],
)
def test_connections_that_write_at_once_with_acks_0(writes: list[tuple[str, int, int]], overlap: bool) -> None:
    ledger = Ledger()
    for instance, opened_ms, at_ms in writes:
        facts = (LogPlace(7, "orders", 0), 0, "shop", 0, False, [at_ms, at_ms + 1, at_ms], at_ms)
        ledger.take(NodeReport(1, 0, written=[WrittenRuns(*facts, "shop", instance, (1, opened_ms, opened_ms), opened_ms)]))
    (counts,) = ledger.settle(0)[1][LedgerKey("orders")].applications
    assert bool(counts.overlaps) is overlap
