"""Tests for the ledger core, using reports for one partition."""

import cProfile
import pickle
import random
import tracemalloc
from collections.abc import Sequence
from typing import Any

import pytest

from kafkalab.analysis.ledger import ledger as core
from kafkalab.analysis.ledger import matching, retries, writes
from kafkalab.analysis.ledger.progress import GroupProgress
from kafkalab.analysis.ledger.statement import TopicLedger
from kafkalab.analysis.telemetry.ledger import LedgerEntriesKey, LedgerKey, LedgerStep, RecordsLost
from kafkalab.engine.record.batch import HEADER_BYTES, Record, build_batch
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, Given, GroupOffset, LeaderBounds, LogPlace, NodeReport, WrittenRuns
from tests.support.thorough import thorough

PLACE = LogPlace(7, "orders", 0)


class Brokers:
    """Each call is one report, a millisecond after the last."""

    def __init__(self) -> None:
        self.ledger = core.Ledger()
        self.losses: list[RecordsLost] = []
        self.levels: dict[Any, Any] = {}
        self.now_ms = 0.0

    @property
    def counts(self) -> TopicLedger:
        return self.ledger.statement("orders")

    def report(self, node_id: int = 1, **facts: Any) -> None:
        self.ledger.take(NodeReport(node_id, self.now_ms, **facts))
        losses, levels = self.ledger.settle(self.now_ms)
        self.losses += losses
        self.levels = {key: level for key, level in {**self.levels, **levels}.items() if level is not None}
        self.now_ms += 1

    def write(self, start: int, end: int, *, epoch: int = 0, acks: int = 1, client: str = "shop", node: int = 1) -> None:
        self.report(node, written=[WrittenRuns(PLACE, epoch, client, acks, False, [start, end, int(self.now_ms)], self.now_ms)])

    def lead(self, node: int, epoch: int, epochs: Sequence[tuple[int, int]], end: int, start: int = 0) -> None:
        self.report(node, leaders=[LeaderBounds(PLACE, epoch, epochs, start, end, self.now_ms)])

    def attempt(
        self, values: str, offset: int, fate: BatchFate, *, connection: int = 1, epoch: int = 0, at_ms: float | None = None, **batch: Any
    ) -> Attempt:
        timestamp = batch.pop("timestamp", 5)
        data = build_batch([Record(index, timestamp, None, value.encode(), ()) for index, value in enumerate(values)], **batch)
        data = data[:HEADER_BYTES] if "producer_id" in batch else data
        at_ms = self.now_ms if at_ms is None else at_ms
        error = "REQUEST_TIMED_OUT" if fate is BatchFate.ERROR else ""
        return Attempt(at_ms, (1, connection, 0.0), int(self.now_ms), PLACE, "shop", 1, fate, error, epoch, offset, at_ms, at_ms, data)

    def send(self, values: str, offset: int, fate: BatchFate = BatchFate.ACKNOWLEDGED, **more: Any) -> None:
        """A batch with a record for each letter."""
        self.report(attempts=[self.attempt(values, offset, fate, **more)])
        if fate in (BatchFate.ACKNOWLEDGED, BatchFate.UNCONFIRMED):
            self.write(offset, offset + len(values), epoch=more.get("epoch", 0))

    def ask(self, offset: int, group: str = "billing", client: str = "app", *, is_commit: bool = False) -> None:
        self.report(2, group_offsets=[GroupOffset(self.now_ms, (2, 1, 0.0), PLACE, client, group, offset, is_commit, self.now_ms)])

    def give(
        self, start: int, end: int, *, connection: int = 1, epoch: int = 0, client: str = "app", at_ms: float | None = None, **more: Any
    ) -> None:
        at_ms = self.now_ms if at_ms is None else at_ms
        self.report(given=[Given(at_ms, (1, connection, 0.0), PLACE, client, epoch, start, end, start, at_ms, at_ms, **more)])

    def wait_at(self, offset: int, *, client: str = "app", at_ms: float | None = None) -> None:
        at_ms = self.now_ms if at_ms is None else at_ms
        self.report(started=[Given(at_ms, (1, 1, 0.0), PLACE, client, -1, offset, offset, offset, at_ms, at_ms)])

    def summary(self) -> tuple[int, ...]:
        counts = self.counts
        return counts.acknowledged, counts.lost, counts.duplicated, counts.reordered, counts.in_doubt

    def group(self, name: str = "billing") -> tuple[int, int]:
        return self.counts.groups[name].fetched_again, self.counts.groups[name].skipped


@pytest.fixture
def brokers() -> Brokers:
    return Brokers()


# --- losses ------------------------------------------------------------------------------------


def test_records_missing_on_the_new_leader_are_lost_and_their_offsets_are_reused(brokers: Brokers) -> None:
    brokers.write(0, 13)
    brokers.lead(2, 1, [(0, 0)], 8)
    brokers.write(8, 20, epoch=1, node=2)
    assert brokers.summary() == (25, 5, 0, 0, 0)
    (entry,) = brokers.counts.lost.entries
    assert (entry.cause, entry.step.node_id, entry.other) == ("unreplicated", 1, LedgerStep(1, 2, 1, 8))
    assert brokers.counts.lost.ranges == {0: (range(8, 13),)}
    assert [(loss.records, loss.old_leader, loss.new_leader) for loss in brokers.losses] == [(5, 1, 2)]
    assert brokers.levels[LedgerEntriesKey("orders", 0)].entries == (entry,)


def test_a_deposed_leader_that_still_acknowledges_adds_to_the_loss(brokers: Brokers) -> None:
    brokers.lead(2, 1, [(0, 0)], 8)
    brokers.write(0, 10)
    brokers.write(10, 13)
    assert [loss.records for loss in brokers.losses] == [2, 3]


def test_a_second_unclean_election_brings_records_back_and_loses_others(brokers: Brokers) -> None:
    brokers.write(0, 13, acks=-1)
    brokers.lead(2, 1, [(0, 0)], 8)
    brokers.write(8, 10, epoch=1, acks=-1, node=2)
    brokers.lead(1, 2, [(0, 0)], 13)
    assert [(entry.step.leader_epoch, entry.records, entry.cause) for entry in brokers.counts.lost.entries] == [(1, 2, "incomplete_leader")]


def test_what_was_deleted_on_purpose_is_not_lost(brokers: Brokers) -> None:
    brokers.write(0, 100)
    brokers.lead(1, 0, [(0, 50)], 100, start=50)
    brokers.lead(2, 1, [(0, 0)], 20)
    assert brokers.counts.lost.ranges == {0: (range(50, 100),)}


def test_epochs_that_retention_has_removed_from_a_log_are_not_lost(brokers: Brokers) -> None:
    brokers.write(0, 10)
    brokers.lead(2, 1, [(0, 0)], 10)
    brokers.write(10, 20, epoch=1)
    brokers.lead(3, 2, [(1, 15)], 20, start=15)
    assert brokers.counts.lost == 0


def test_a_topic_that_is_rebuilt_starts_at_zero(brokers: Brokers) -> None:
    brokers.write(0, 10)
    brokers.lead(2, 1, [(0, 0)], 5)
    brokers.report(deleted_topics=[7])
    assert brokers.levels == {}
    brokers.report(written=[WrittenRuns(LogPlace(8, "orders", 0), 0, "shop", 1, False, [0, 3, 0], 0)])
    brokers.write(10, 12)
    assert brokers.summary() == (3, 0, 0, 0, 0)


@pytest.mark.parametrize("is_deletion_known", [True, False])
def test_the_last_counts_of_a_replaced_topic_are_given_once(brokers: Brokers, is_deletion_known: bool) -> None:
    brokers.write(0, 10)
    new_writes = [WrittenRuns(LogPlace(8, "orders", 0), 0, "shop", 1, False, [0, 3, 0], 0)]
    brokers.report(deleted_topics=[7] if is_deletion_known else [], written=new_writes)
    brokers.report(deleted_topics=[7])
    assert [final.level.producers[0].acknowledged for final in brokers.ledger.take_final_totals()] == [10]
    assert not brokers.ledger.take_final_totals()


def test_counts_are_lower_bounds_when_brokers_lack_information(brokers: Brokers) -> None:
    brokers.write(0, 4, acks=0, client="metrics")
    brokers.write(4, 9)
    counts = pickle.loads(pickle.dumps(brokers.counts))
    assert (f"{counts.lost}", str(counts.in_doubt), repr(counts.producers["shop"].lost)) == ("at least 0", "4", "0")
    assert counts.in_doubt.offsets == [(0, 0), (0, 1), (0, 2), (0, 3)]
    brokers.report(has_gap=True)
    assert str(brokers.counts.acknowledged) == "at least 5"


def test_interleaved_producers_take_bounded_memory_and_keep_exact_counts(brokers: Brokers, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(core, "STREAM_SPANS_MAX", 64)
    for offset in range(0, 2_000, 2):
        brokers.write(offset, offset + 1, client=f"shop-{offset % 4}")
    assert sum(map(len, brokers.counts.producers["shop-0"].acknowledged.ranges.values())) <= 64
    brokers.lead(2, 1, [(0, 0)], 1_960)
    assert (str(brokers.counts.acknowledged), str(brokers.counts.lost)) == ("1000", "20")
    brokers.lead(3, 2, [(0, 0)], 1_001)
    assert brokers.counts.lost.is_lower_bound and 20 < brokers.counts.lost <= 499
    brokers.lead(1, 3, [], 0)
    assert brokers.counts.lost == 1_000


# --- retries -----------------------------------------------------------------------------------


def test_a_retry_resolves_in_doubt_records_regardless_of_batch_boundaries(brokers: Brokers) -> None:
    brokers.send("abc", 0, BatchFate.NO_ANSWER)
    assert brokers.summary() == (0, 0, 0, 0, 3)
    brokers.send("a", 3, connection=2)
    brokers.send("bcd", 4, connection=2, timestamp=9)
    assert brokers.summary() == (4, 0, 3, 0, 0)
    (entry,) = brokers.counts.duplicated.entries
    assert (entry.start_offset, entry.end_offset, entry.other.offset, entry.cause) == (3, 6, 0, "no_answer")


def test_reports_may_come_in_any_order(brokers: Brokers) -> None:
    brokers.send("ab", 2, connection=2, at_ms=50)
    brokers.send("ab", 0, BatchFate.NO_ANSWER, at_ms=40)
    assert brokers.summary() == (2, 0, 2, 0, 0)


def test_a_retry_may_overtake_the_request_that_it_repeats(brokers: Brokers) -> None:
    brokers.send("ab", 0, connection=2)
    brokers.send("ab", 2, BatchFate.NO_ANSWER)
    assert brokers.summary() == (2, 0, 2, 0, 0)


@pytest.mark.parametrize(("connected_ms", "expected"), [(0, (2, 0, 2, 0, 0)), (11, (0, 0, 2, 0, 2))])
def test_an_unconfirmed_success_counts_unless_the_producer_reconnected(
    brokers: Brokers, connected_ms: float, expected: tuple[int, ...]
) -> None:
    brokers.send("ab", 0, BatchFate.UNCONFIRMED, connection=2, at_ms=10)
    brokers.report(attempts=[brokers.attempt("ab", 2, BatchFate.NO_ANSWER, at_ms=12)._replace(connection=(1, 1, connected_ms))])
    assert brokers.summary() == expected


@pytest.mark.parametrize("fate", list(BatchFate))
@pytest.mark.parametrize("producer", [{}, {"producer_id": 4, "producer_epoch": 0, "base_sequence": 0}], ids=["plain", "idempotent"])
def test_a_broken_connection_makes_only_reordered_and_in_doubt_counts_lower_bounds(
    brokers: Brokers, fate: BatchFate, producer: dict[str, int]
) -> None:
    brokers.send("ab", 0, fate, **producer)
    names = ("acknowledged", "lost", "duplicated", "reordered", "in_doubt")
    vague = [name for name in names if getattr(brokers.counts, name).is_lower_bound]
    assert vague == (["reordered", "in_doubt"] if fate in (BatchFate.NO_ANSWER, BatchFate.UNCONFIRMED) and not producer else [])


def test_equal_records_count_as_duplicates_only_once_per_failure(brokers: Brokers) -> None:
    brokers.send("xx", 0)
    brokers.send("xx", 2, BatchFate.UNCONFIRMED, connection=2)
    brokers.send("xx", 4, connection=3, timestamp=6)
    assert brokers.summary() == (6, 0, 0, 0, 0)
    brokers.send("x", 6, BatchFate.ERROR, connection=3, timestamp=7)
    brokers.send("xxx", 7, connection=3, timestamp=7)
    assert brokers.summary() == (9, 0, 1, 0, 0)


def test_a_success_that_the_producer_has_not_read_is_taken_back(brokers: Brokers) -> None:
    brokers.send("ab", 0, BatchFate.UNCONFIRMED)
    brokers.lead(2, 1, [], 0)
    assert brokers.summary() == (2, 2, 0, 0, 0)
    brokers.send("ab", 0, connection=2, epoch=1)
    assert brokers.summary() == (2, 0, 0, 0, 0)


@pytest.mark.parametrize(("kept", "expected"), [(4, (2, 0, 2, 0, 0)), (2, (2, 0, 0, 0, 0)), (0, (2, 2, 0, 0, 0))])
def test_a_record_is_lost_only_with_its_last_copy(brokers: Brokers, kept: int, expected: tuple[int, ...]) -> None:
    brokers.send("ab", 0, BatchFate.ERROR)
    brokers.send("ab", 2)
    brokers.lead(2, 1, [(0, 0)] if kept else [], kept)
    assert brokers.summary() == expected


@pytest.mark.parametrize("first", [BatchFate.NO_ANSWER, BatchFate.UNCONFIRMED])
def test_an_idempotent_retry_is_one_record(brokers: Brokers, first: BatchFate) -> None:
    producer = {"producer_id": 4, "producer_epoch": 0}
    brokers.send("xx", 0, first, base_sequence=0, **producer)
    brokers.send("xx", 0, connection=2, base_sequence=0, **producer)
    brokers.send("xx", 2, connection=2, base_sequence=2, **producer)
    assert brokers.summary() == (4, 0, 0, 0, 0)


@pytest.mark.parametrize("first", [BatchFate.NO_ANSWER, BatchFate.ERROR, BatchFate.UNCONFIRMED])
def test_an_idempotent_batch_stays_one_record_under_a_new_producer_epoch(brokers: Brokers, first: BatchFate) -> None:
    brokers.send("ab", 7, first, producer_id=4, producer_epoch=0, base_sequence=7)
    brokers.lead(2, 1, [(0, 0)], 3)
    brokers.send("ab", 3, connection=2, epoch=1, producer_id=4, producer_epoch=1, base_sequence=0)
    assert brokers.summary() == (2, 0, 0, 0, 0)
    brokers.lead(1, 2, [(0, 0)], 9)
    assert brokers.summary() == (2, 0, 0, 0, 0)
    brokers.lead(2, 3, [(0, 0)], 3)
    assert brokers.counts.lost.offsets == [(0, 3), (0, 4)]


@pytest.mark.parametrize(
    ("first", "values", "second", "expected"),
    [
        (BatchFate.NO_ANSWER, "ab", {}, (2, 0, 2, 0, 0)),
        (BatchFate.NO_ANSWER, "ac", {}, (2, 0, 0, 0, 2)),
        (BatchFate.NO_ANSWER, "ab", {"producer_epoch": 0, "base_sequence": 2}, (2, 0, 0, 0, 2)),
        (BatchFate.NO_ANSWER, "ab", {"producer_id": 5}, (2, 0, 0, 0, 2)),
        (BatchFate.NO_ANSWER, "ab", {"transactional": True}, (2, 0, 0, 0, 2)),
        (BatchFate.ACKNOWLEDGED, "ab", {}, (4, 0, 0, 0, 0)),
    ],
    ids=["resent", "other records", "same epoch", "other producer", "next transaction", "answered"],
)
def test_only_the_same_unanswered_records_are_a_retry_under_a_new_producer_epoch(
    brokers: Brokers, first: BatchFate, values: str, second: dict[str, int], expected: tuple[int, ...]
) -> None:
    brokers.send("ab", 0, first, producer_id=4, producer_epoch=0, base_sequence=0)
    brokers.send(values, 2, BatchFate.UNCONFIRMED, connection=2, **{"producer_id": 4, "producer_epoch": 1, "base_sequence": 0, **second})
    assert brokers.summary() == expected


@pytest.mark.parametrize("retry", [BatchFate.ACKNOWLEDGED, BatchFate.UNCONFIRMED])
def test_a_deposed_leaders_response_after_the_retry_response_counts_as_unread(brokers: Brokers, retry: BatchFate) -> None:
    brokers.lead(2, 1, [(0, 0)], 20)
    brokers.send("a", 95, retry, connection=2, epoch=1)
    brokers.send("a", 21, BatchFate.UNCONFIRMED)
    assert (brokers.summary(), brokers.counts.acknowledged.offsets) == ((1, 0, 0, 0, 0), [(0, 95)])


def test_a_success_was_not_read_if_the_records_have_gone_to_a_later_leader(brokers: Brokers) -> None:
    brokers.send("a", 0, BatchFate.UNCONFIRMED)
    brokers.lead(2, 1, [], 0)
    brokers.send("a", 0, BatchFate.NO_ANSWER, connection=2, epoch=1)
    assert brokers.summary() == (0, 0, 0, 0, 1)


def test_new_records_in_the_batch_of_one_retry_overtake_the_next_retry(brokers: Brokers) -> None:
    for values in ("a", "b"):
        brokers.send(values, -1, BatchFate.ERROR)
    brokers.send("ac", 0)
    brokers.send("b", 2)
    assert brokers.counts.reordered.offsets == [(0, 2)]


def test_retries_reported_out_of_order_do_not_count_as_reordered(brokers: Brokers) -> None:
    for connection, values, fate in ((2, "ba", BatchFate.NO_ANSWER), (3, "ab", BatchFate.ACKNOWLEDGED)):
        for index, value in enumerate(values):
            brokers.send(value, index if connection == 3 else -1, fate, connection=connection, timestamp=ord(value))
    assert brokers.summary() == (2, 0, 0, 0, 0)


@pytest.mark.parametrize(
    ("made_ms", "arrived_ms", "expected"),
    [(-1, 10, "at least 0"), (5, 10, "0"), (5, 900, "at least 0"), (900, 10, "at least 0"), (-1, retries.FAILOVER_MS, "0")],
    ids=["made before", "fresh", "has waited", "wrong clock", "long after"],
)
def test_reordering_is_uncertain_only_for_an_old_batch_soon_after_an_election(
    brokers: Brokers, made_ms: int, arrived_ms: float, expected: str
) -> None:
    brokers.now_ms = 1_000
    brokers.lead(2, 1, [], 0)
    brokers.now_ms = 1_000 + arrived_ms
    brokers.send("a", 0, epoch=1, timestamp=1_000 + made_ms)
    assert str(brokers.counts.reordered) == expected


@pytest.mark.parametrize(("made_ms", "expected"), [(20, "at least 0"), (21, "0")])
@pytest.mark.parametrize("order", [1, -1])
def test_a_quiet_disconnect_makes_counts_uncertain_only_for_earlier_batches(
    brokers: Brokers, made_ms: int, expected: str, order: int
) -> None:
    last = brokers.attempt("a", 0, BatchFate.UNCONFIRMED, at_ms=10)._replace(quiet_end_ms=20)
    later = brokers.attempt("b", 1, BatchFate.ACKNOWLEDGED, connection=2, at_ms=30, timestamp=made_ms)
    brokers.write(0, 2)
    first, second = (last, later)[::order]
    brokers.report(attempts=[first])
    assert (str(brokers.counts.reordered), str(brokers.counts.in_doubt)) == ("0", "0")
    brokers.report(attempts=[second])
    assert (str(brokers.counts.reordered), str(brokers.counts.in_doubt)) == (expected, expected)


def test_a_retry_behind_a_later_batch_is_reordered_and_retries_in_order_are_not(brokers: Brokers) -> None:
    for values in ("ab", "c"):
        brokers.send(values, -1, BatchFate.ERROR)
    brokers.send("ab", 0)
    brokers.send("c", 2)
    assert brokers.summary() == (3, 0, 0, 0, 0)
    brokers.send("de", -1, BatchFate.ERROR)
    brokers.send("f", 3)
    brokers.send("deg", 4)
    assert brokers.summary() == (7, 0, 0, 2, 0)
    assert [(entry.start_offset, entry.other.offset, entry.error) for entry in brokers.counts.reordered.entries] == [
        (4, 3, "REQUEST_TIMED_OUT")
    ]


def test_evicted_entries_remain_in_the_counts(brokers: Brokers, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(writes, "CASES_MAX", 3)
    monkeypatch.setattr(retries, "SETTLED_FINGERPRINTS_MAX", 4)
    for number in range(20):
        brokers.send(chr(65 + number), 2 * number, BatchFate.ERROR)
        brokers.send(chr(65 + number), 2 * number + 1)
    assert str(brokers.counts.duplicated) == "20" and len(brokers.counts.duplicated.entries) < 8


@pytest.mark.integration
def test_records_that_keep_failing_stay_within_the_bound_of_memory(brokers: Brokers, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(core, "ATTEMPTS_BYTES_MAX", 1_000_000)
    batches = ["".join(chr(0x4E00 + 500 * number + index) for index in range(500)) for number in range(18)]
    attempts = [brokers.attempt(values, 500 * number, BatchFate.NO_ANSWER, connection=number) for number, values in enumerate(batches)]
    tracemalloc.start()
    try:
        for attempt in attempts:
            brokers.report(attempts=[attempt._replace(order_ms=attempt.offset)])
        kept_bytes, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert brokers.counts.in_doubt == 9_000
    assert kept_bytes < 1_300_000 and peak_bytes < 4_000_000


def test_a_batch_that_cannot_be_compared_makes_the_counts_lower_bounds(brokers: Brokers) -> None:
    attempt = brokers.attempt("ab", 0, BatchFate.NO_ANSWER)
    rubbish = brokers.attempt("ab", -1, BatchFate.ERROR, connection=2)
    brokers.report(
        attempts=[attempt._replace(batch=attempt.batch[:HEADER_BYTES]), rubbish._replace(batch=rubbish.batch[:-9] + b"\xff" * 9)]
    )
    assert (brokers.counts.in_doubt, str(brokers.counts.duplicated)) == (2, "at least 0")


def write_on_short_connections(
    brokers: Brokers, numbers: range, fate: BatchFate = BatchFate.ACKNOWLEDGED, *, is_idempotent: bool = False
) -> None:
    """One record on each connection, reported in groups of 50."""
    for first in numbers[::50]:
        attempts = []
        for number in range(first, min(first + 50, numbers.stop)):
            producer = {"producer_id": number, "producer_epoch": 0, "base_sequence": 0} if is_idempotent else {}
            attempts.append(brokers.attempt("x", number, fate, connection=number, timestamp=number, **producer))
        brokers.report(attempts=attempts)


@pytest.mark.exhaustive
@pytest.mark.parametrize("is_idempotent", [False, True])
@pytest.mark.parametrize("fate", [BatchFate.ACKNOWLEDGED, BatchFate.UNCONFIRMED])
def test_the_work_for_a_connection_does_not_depend_on_earlier_ones(brokers: Brokers, fate: BatchFate, is_idempotent: bool) -> None:
    def calls_for(numbers: range) -> int:
        with cProfile.Profile() as profile:
            write_on_short_connections(brokers, numbers, fate, is_idempotent=is_idempotent)
        return sum(entry.callcount for entry in profile.getstats())

    brokers.send("a", 0, BatchFate.NO_ANSWER)
    write_on_short_connections(brokers, range(100, 250), fate, is_idempotent=is_idempotent)
    early = calls_for(range(250, 300))
    write_on_short_connections(brokers, range(300, 1_500), fate, is_idempotent=is_idempotent)
    assert calls_for(range(1_500, 1_550)) < 1.1 * early


@pytest.mark.parametrize("connections", [100, 5])
def test_successful_attempts_expire_while_their_client_keeps_writing(brokers: Brokers, connections: int) -> None:
    sizes = []
    for first in range(1_000, 2_200, 100):
        brokers.now_ms += core.RETRY_WITHIN_MS / 3
        write_on_short_connections(brokers, range(first, first + connections))
        sizes.append(len(pickle.dumps(brokers.ledger)))
    assert sizes[-1] < 1.1 * sizes[4]


def test_a_failure_that_is_reported_many_connections_later_finds_its_retry(brokers: Brokers) -> None:
    failed = brokers.attempt("a", 0, BatchFate.NO_ANSWER)
    brokers.send("a", 1, connection=2)
    write_on_short_connections(brokers, range(100, 400))
    brokers.report(attempts=[failed])
    assert (brokers.counts.duplicated, brokers.counts.in_doubt) == (1, 0)


@pytest.mark.integration
@pytest.mark.parametrize("seeds", [range(20), thorough(range(20, 1_000))])
def test_dormant_connections_do_not_change_the_counts(monkeypatch: pytest.MonkeyPatch, seeds: range) -> None:
    def summary(seed: int, active_connections: int) -> tuple[int, ...]:
        monkeypatch.setattr(retries, "ACTIVE_CONNECTIONS", active_connections)
        rng, brokers = random.Random(seed), Brokers()
        for offset in sorted(range(30), key=lambda at: at + rng.choice((0, 0, 0, 12))):
            record = max(0, offset - rng.choice((0, 0, 1, 2, 7)))
            (fate,) = rng.choices([fate for fate in BatchFate if fate is not BatchFate.DISREGARDED], (8, 2, 1, 1))
            brokers.send(chr(65 + record), offset, fate, connection=offset // 2 + rng.randrange(3), timestamp=record, at_ms=offset)
        return brokers.summary()

    for seed in seeds:
        assert summary(seed, 1) == summary(seed, 1_000), seed


# --- groups ------------------------------------------------------------------------------------


def test_a_new_consumer_fetches_again_what_was_not_committed(brokers: Brokers) -> None:
    brokers.ask(-1)
    brokers.give(0, 10)
    brokers.ask(4, is_commit=True)
    brokers.give(0, 10, connection=9, client="inspector")
    assert brokers.group() == (0, 0)
    brokers.ask(4)
    brokers.give(4, 12, connection=2)
    assert brokers.group() == (6, 0)
    assert [(entry.cause, entry.other.offset) for entry in brokers.counts.groups["billing"].fetched_again.entries] == [("new_consumer", 10)]


def test_a_consumer_is_followed_to_a_new_leader_whose_offsets_are_new_records(brokers: Brokers) -> None:
    brokers.ask(-1)
    brokers.give(0, 10)
    brokers.lead(2, 1, [(0, 0)], 6)
    brokers.give(6, 15, connection=2, epoch=1)
    brokers.ask(15, is_commit=True)
    assert brokers.group() == (0, 0)


def test_records_restored_by_a_second_unclean_election_count_as_already_fetched(brokers: Brokers) -> None:
    brokers.write(0, 10)
    brokers.ask(-1)
    brokers.give(0, 10)
    brokers.ask(10, is_commit=True)
    brokers.lead(2, 1, [(0, 0)], 4)
    brokers.lead(1, 2, [(0, 0)], 8)
    assert brokers.group() == (0, 0)
    brokers.lead(3, 3, [(0, 0)], 10)
    brokers.ask(3)
    brokers.give(3, 10, connection=2, epoch=3)
    assert brokers.group() == (7, 0)


@pytest.mark.parametrize(
    ("is_vague", "holes_max", "expected"),
    [(False, 3, "7"), (True, 3, "at least 7"), (False, 2, "at least 1")],
    ids=["exact", "vague", "many"],
)
def test_only_records_are_fetched_again(
    brokers: Brokers, monkeypatch: pytest.MonkeyPatch, is_vague: bool, holes_max: int, expected: str
) -> None:
    monkeypatch.setattr(matching, "HOLES_MAX", holes_max)
    brokers.report(markers=[(PLACE, 3), (PLACE, 9)])
    brokers.ask(-1)
    brokers.give(0, 20)
    brokers.give(1, 10, connection=2, at_ms=50, holes=[(2, 6)])
    brokers.give(10, 30, connection=2, at_ms=51, holes=[(10, 12), (15, 25)], is_vague=is_vague)
    brokers.ask(1)
    assert str(brokers.counts.groups["billing"].fetched_again) == expected


def test_a_record_that_is_next_in_line_is_not_skipped(brokers: Brokers) -> None:
    """The log lost its tail and grew back to the committed offset, so the next consumer receives nothing."""
    brokers.write(0, 20)
    brokers.ask(-1)
    brokers.give(0, 20)
    brokers.ask(20, is_commit=True)
    brokers.lead(1, 1, [(0, 0)], 8)
    brokers.write(8, 20, epoch=1)
    brokers.ask(20)
    assert brokers.group() == (0, 12)
    brokers.ask(19, is_commit=True)
    assert brokers.group() == (0, 11)


def test_the_coordinator_may_report_after_the_leader(brokers: Brokers) -> None:
    brokers.give(0, 10, at_ms=50)
    brokers.give(5, 10, at_ms=51)
    brokers.ask(-1)
    assert brokers.group() == (5, 0)


def test_a_reset_skips_until_the_group_goes_back(brokers: Brokers) -> None:
    brokers.write(0, 30)
    brokers.report(markers=[(PLACE, 15)])
    brokers.ask(-1)
    brokers.give(0, 10)
    brokers.ask(1_000, client="admin", is_commit=True)
    (entry,) = brokers.counts.groups["billing"].skipped.entries
    assert (entry.start_offset, entry.end_offset, entry.records, entry.cause, entry.client_id) == (10, 30, 19, "commit", "admin")
    brokers.ask(10, client="admin", is_commit=True)
    assert brokers.group() == (0, 0)


@pytest.mark.parametrize("epoch", [0, 1])
@pytest.mark.parametrize(("kept_running", "skipped"), [(True, 0), (False, 6)])
def test_records_fetched_before_a_cluster_restart_are_not_skipped(brokers: Brokers, epoch: int, kept_running: bool, skipped: int) -> None:
    brokers.lead(1, epoch, [(0, 0)], 10)
    brokers.ask(4, is_commit=kept_running)
    brokers.write(10, 11, epoch=epoch)
    brokers.give(10, 11, epoch=epoch)
    brokers.ask(11, is_commit=True)
    assert brokers.group() == (0, skipped)


@pytest.mark.parametrize(("committer", "skipped"), [("app", 0), ("tool", 6)])
def test_after_a_cluster_restart_a_tool_causes_skipped_records_only_if_it_resets_the_offset(brokers, committer, skipped):
    brokers.lead(1, 1, [(0, 0)], 10)
    brokers.ask(4, client="tool")
    brokers.ask(10, client=committer, is_commit=True)
    assert brokers.group() == (0, skipped)


def test_records_that_are_deleted_first_are_skipped(brokers: Brokers) -> None:
    brokers.write(0, 30)
    brokers.ask(10)
    brokers.lead(1, 0, [(0, 25)], 30, start=25)
    brokers.give(25, 30)
    assert [(entry.records, entry.cause) for entry in brokers.counts.groups["billing"].skipped.entries] == [(15, "deleted")]


@pytest.mark.parametrize(("log_start", "cause"), [(0, "seek"), (25, "deleted")])
@pytest.mark.parametrize("offsets", [[40], [12, 40]], ids=["seen after the jump", "seen before it too"])
def test_a_jump_to_the_end_counts_before_another_record_arrives(brokers, log_start, cause, offsets):
    brokers.write(0, 40)
    brokers.ask(12)
    brokers.lead(1, 0, [(0, log_start)], 40, start=log_start)
    for offset in offsets:
        brokers.wait_at(offset)
    (entry,) = brokers.counts.groups["billing"].skipped.entries
    assert (entry.start_offset, entry.records, entry.cause) == (12, 28, cause)
    brokers.write(40, 41)
    brokers.give(40, 41)
    assert brokers.counts.groups["billing"].skipped.entries == (entry,)


def test_a_jump_counts_if_the_coordinator_reports_after_the_leader(brokers):
    brokers.write(0, 40)
    brokers.wait_at(40, at_ms=50)
    brokers.ask(12)
    assert brokers.group() == (0, 28)


@pytest.mark.parametrize(
    ("committed", "offset", "client"),
    [(-1, 40, "app"), (12, 99, "app"), (12, 40, "viewer")],
    ids=["a new group", "beyond the end", "another client"],
)
def test_other_waits_skip_nothing(brokers, committed, offset, client):
    brokers.write(0, 40)
    brokers.ask(committed)
    brokers.wait_at(offset, client=client)
    assert not any(group.skipped for group in brokers.counts.groups.values())


def test_a_consumer_that_only_commits_is_found_by_its_commit(brokers: Brokers) -> None:
    brokers.write(0, 30)
    brokers.ask(0, client="admin", is_commit=True)
    brokers.give(0, 10)
    brokers.ask(10, is_commit=True)
    assert brokers.group() == (0, 0)


def test_groups_with_one_client_id_are_not_blamed_for_each_other(brokers: Brokers) -> None:
    brokers.write(0, 30)
    brokers.ask(-1, "billing")
    brokers.ask(-1, "shipping")
    brokers.give(0, 5)
    brokers.give(0, 30, connection=2)
    brokers.ask(30, "billing", is_commit=True)
    brokers.ask(5, "shipping", is_commit=True)
    brokers.ask(5, "shipping")
    brokers.give(5, 30, connection=3)
    assert brokers.group("billing") == brokers.group("shipping") == (0, 0)
    assert brokers.counts.groups["billing"].skipped.is_lower_bound


def test_only_the_groups_whose_counts_can_change_are_counted_again(brokers: Brokers, monkeypatch: pytest.MonkeyPatch) -> None:
    brokers.write(0, 10)
    for group, offset in (("billing", 5), ("shipping", 10), ("audit", 10), ("audit", 12)):
        brokers.ask(offset, group, is_commit=True)
    counted: list[str] = []
    counts = GroupProgress.counts
    monkeypatch.setattr(GroupProgress, "counts", lambda self, log_end: counted.append(self.group) or counts(self, log_end))
    brokers.ask(4, is_commit=True)
    brokers.write(10, 20)
    assert (counted, brokers.group("audit")) == (["billing", "audit"], (0, 2))
    brokers.report(deleted_groups=["audit"])
    assert list(brokers.counts.groups) == ["billing", "shipping"]


def test_clearing_removes_all_gauges(brokers: Brokers) -> None:
    brokers.send("ab", 0, BatchFate.NO_ANSWER)
    brokers.ask(-1)
    brokers.give(0, 2)
    assert LedgerKey("orders") in brokers.levels
    brokers.ledger.clear()
    brokers.report()
    assert brokers.levels == {}


def test_a_share_group_is_given_records_in_any_order_and_skips_only_deleted_ones() -> None:
    brokers = Brokers()
    brokers.write(0, 20)
    # Offsets 6 and 7 are aborted records, which the leader skips.
    for start, end, client in ((3, 6, "b"), (0, 3, "a"), (8, 10, "a"), (4, 6, "a")):
        brokers.give(start, end, client=client, share_group="cooks")
    brokers.lead(1, 0, [(0, 0)], 20, start=15)
    counts = brokers.counts.groups["cooks"]
    assert [(entry.start_offset, entry.end_offset, entry.cause, entry.client_id) for entry in counts.fetched_again.entries] == [
        (4, 6, "not_accepted", "a")
    ]
    assert counts.skipped.ranges == {0: (range(10, 15),)}
    brokers.report(deleted_groups=["cooks"])
    assert not brokers.counts.groups
