"""Tests for producer fencing and transaction completion."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.loading import decoder_of
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.runtime import CoordinatorRuntime
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.coordinator.transaction.shard import WAIT_MS, WAITING_MAX, AddedPartitions, TransactionShard
from kafkalab.engine.coordinator.transaction.states import VALID_PREVIOUS, TransactionState
from kafkalab.engine.coordinator.transaction.transitions import EPOCH_MAX, ProducerIdAndEpoch, partitions_of, producer_of
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS, TransactionLogKey, TransactionLogValue
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import NullSink, RecordingSink
from tests.unit.engine.coordinator.lab import FakeLog

ORDERS = TopicPartition("orders", 0)
MORE = TopicPartition("orders", 1)
NOT_ANSWERED = (None, None)
DAY_MS = 86_400_000


class WatchedShard(TransactionShard):
    """A shard that logs the records it replays."""

    def __init__(self, changes: list[tuple[str, TransactionLogValue]], *arguments: Any, **more: Any) -> None:
        super().__init__(*arguments, **more)
        self._changes = changes

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        if self.context.is_active:
            assert isinstance(key, TransactionLogKey) and isinstance(value, TransactionLogValue | None)
            if value is not None:
                self._changes.append((key.transactional_id, value))
        super().replay(key, value)


class Lab:
    """A broker that coordinates one partition. Markers are written on demand."""

    def __init__(self, version: int = 2) -> None:
        self.version = version
        self.log = FakeLog()
        self.clock = ManualClock()
        self.next_id = 1_000
        self.prepared: list[tuple[str, TransactionLogValue]] = []
        self.changes: list[tuple[str, TransactionLogValue]] = []
        """Every state since the last check."""
        self.start()

    def start(self) -> None:
        """Start or restart from the contents of the log."""

        def make_shard(context: ShardContext) -> TransactionShard:
            return WatchedShard(
                self.changes,
                context,
                clock=self.clock,
                transaction_version=lambda: self.version,
                on_prepared=lambda *prepared: self.prepared.append(prepared),
                on_closed=lambda name: None,
                node_id=1,
                sink=RecordingSink(),
            )

        self.runtime = CoordinatorRuntime(
            TRANSACTIONS_TOPIC,
            self.log,
            self.clock,
            node_id=1,
            sink=NullSink(),
            decode=decoder_of(TRANSACTIONS_TOPIC_RECORDS),
            make_shard=make_shard,
            write_timeout_ms=lambda: 1_000,
        )
        self.runtime.on_leader(0, 1)

    def failover(self) -> None:
        self.runtime.close()
        self.prepared.clear()
        self.start()

    def value(self, name: str = "t") -> TransactionLogValue:
        return self.runtime.active_shard(0).by_id[name]

    def state(self, name: str = "t") -> TransactionState:
        return TransactionState(self.value(name).transaction_status)

    def _ask(self, command: str, name: str, *arguments: Any, **more: Any) -> tuple[Errors | None, Any]:
        answers: list[tuple[Errors, Any]] = []
        new_producer_id = None
        if self.runtime.active_shard(0).needs_producer_id(name, may_be_new=command == "init_producer"):
            new_producer_id = self.next_id
            self.next_id += 1

        def answer(error: Errors, producer: ProducerIdAndEpoch | None) -> None:
            answers.append((error, producer))

        try:
            self.runtime.run(
                0, lambda shard: getattr(shard, command)(name, *arguments, **more, new_producer_id=new_producer_id, answer=answer)
            )
        except ApiError as error:
            return error.error, None
        return answers[0] if answers else NOT_ANSWERED

    def init(self, name: str = "t", expected: ProducerIdAndEpoch | None = None) -> tuple[Errors | None, ProducerIdAndEpoch | None]:
        return self._ask("init_producer", name, timeout_ms=60_000, expected=expected)

    def add(self, producer: ProducerIdAndEpoch, *partitions: TopicPartition, name: str = "t") -> Errors | None:
        """Add partitions to the transaction. Return None if the request is still pending."""
        answers = self.add_later(producer, *partitions, name=name)
        return answers[0] if answers else None

    def add_later(self, producer: ProducerIdAndEpoch, *partitions: TopicPartition, name: str = "t") -> list[Errors]:
        """Add partitions to the transaction. The response is added to the returned list."""
        answers: list[Errors] = []
        added = AddedPartitions(producer, frozenset(partitions or (ORDERS,)), self.version, answers.append)
        self.runtime.run(0, lambda shard: shard.add_partitions(name, added))
        return answers

    def end(
        self, producer: ProducerIdAndEpoch, *, is_commit: bool = True, name: str = "t"
    ) -> tuple[Errors | None, ProducerIdAndEpoch | None]:
        return self._ask("end_transaction", name, producer, is_commit=is_commit, version=self.version)

    def write_markers(self) -> None:
        prepared, self.prepared = self.prepared, []
        for name, value in prepared:
            self.runtime.run(0, partial(TransactionShard.complete, transactional_id=name, prepared=value))

    def exhaust(self, name: str = "t") -> ProducerIdAndEpoch:
        """Return a producer at the highest epoch that is given to clients."""
        producer = self.init(name)[1]
        assert producer is not None
        value = replace(self.value(name), producer_epoch=EPOCH_MAX - 1)
        self.runtime.run(0, lambda shard: Result([(TransactionLogKey(name), value)]))
        return producer_of(value)


def test_a_transaction_from_its_first_partition_to_its_last_marker() -> None:
    lab = Lab()
    assert lab.init() == (Errors.NONE, ProducerIdAndEpoch(1_000, 0))
    assert lab.state() is TransactionState.EMPTY
    assert lab.add(ProducerIdAndEpoch(1_000, 0), ORDERS) is Errors.NONE
    lab.clock.advance(5)
    assert lab.add(ProducerIdAndEpoch(1_000, 0), MORE) is Errors.NONE
    assert partitions_of(lab.value()) == {ORDERS, MORE}
    assert lab.value().transaction_start_timestamp_ms == 1_700_000_000_000
    assert lab.end(ProducerIdAndEpoch(1_000, 0)) == (Errors.NONE, ProducerIdAndEpoch(1_000, 1))
    assert lab.state() is TransactionState.PREPARE_COMMIT
    ((name, value),) = lab.prepared
    assert (name, producer_of(value), partitions_of(value)) == ("t", ProducerIdAndEpoch(1_000, 1), {ORDERS, MORE})
    assert lab.init() == (Errors.CONCURRENT_TRANSACTIONS, None)
    lab.write_markers()
    assert lab.state() is TransactionState.COMPLETE_COMMIT
    assert not partitions_of(lab.value())
    assert lab.add(ProducerIdAndEpoch(1_000, 1)) is Errors.NONE, "the next transaction, in the next epoch"


def test_a_new_producer_fences_the_one_before() -> None:
    lab = Lab()
    _, old = lab.init()
    _, new = lab.init()
    assert old is not None and new == ProducerIdAndEpoch(old.producer_id, old.epoch + 1)
    assert lab.add(old) is Errors.PRODUCER_FENCED
    assert lab.end(old) == (Errors.PRODUCER_FENCED, None)
    assert lab.add(ProducerIdAndEpoch(5, 0)) is Errors.INVALID_PRODUCER_ID_MAPPING
    assert lab.add(new, name="unknown") is Errors.INVALID_PRODUCER_ID_MAPPING


def test_a_new_producer_aborts_the_transaction_of_the_one_before() -> None:
    lab = Lab()
    _, old = lab.init()
    assert old is not None
    lab.add(old)
    assert lab.init() == (Errors.CONCURRENT_TRANSACTIONS, None)
    assert lab.state() is TransactionState.PREPARE_ABORT
    assert lab.end(old) == (Errors.CONCURRENT_TRANSACTIONS, None)
    lab.write_markers()
    assert lab.end(old) == (Errors.INVALID_TXN_STATE, None)
    assert lab.state() is TransactionState.COMPLETE_ABORT
    assert lab.init() == (Errors.NONE, ProducerIdAndEpoch(old.producer_id, old.epoch + 2))


def test_a_recovering_producer_supplies_its_previous_id_and_epoch() -> None:
    lab = Lab()
    _, first = lab.init()
    assert first is not None
    second = ProducerIdAndEpoch(first.producer_id, 1)
    assert lab.init(expected=first) == (Errors.NONE, second)
    assert lab.init(expected=first) == (Errors.NONE, second), "a repetition, whose first response was lost"
    assert lab.init(expected=second)[1] == ProducerIdAndEpoch(first.producer_id, 2)
    assert lab.init(expected=first) == (Errors.PRODUCER_FENCED, None)
    assert lab.init(expected=ProducerIdAndEpoch(7, 0)) == (Errors.PRODUCER_FENCED, None)


def test_the_end_of_a_transaction_may_be_asked_for_again() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    after = ProducerIdAndEpoch(producer.producer_id, producer.epoch + 1)
    assert lab.end(producer) == (Errors.NONE, after)
    assert lab.end(producer) == (Errors.CONCURRENT_TRANSACTIONS, None)
    assert lab.end(producer, is_commit=False) == (Errors.CONCURRENT_TRANSACTIONS, None)
    lab.write_markers()
    assert lab.end(producer) == (Errors.NONE, after)
    assert lab.end(producer, is_commit=False) == (Errors.INVALID_TXN_STATE, None)
    assert lab.end(after) == (Errors.INVALID_TXN_STATE, None), "the next transaction has no partition yet"
    assert lab.end(after, is_commit=False) == (Errors.NONE, ProducerIdAndEpoch(producer.producer_id, producer.epoch + 2))


def test_requests_wait_for_the_pending_state_record() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.log.is_held = True
    assert lab.add(producer) is None
    assert lab.end(producer) == (Errors.CONCURRENT_TRANSACTIONS, None)
    assert lab.init() == (Errors.CONCURRENT_TRANSACTIONS, None)
    lab.clock.advance(1_000)
    assert lab.init() == (Errors.CONCURRENT_TRANSACTIONS, None), "the record may still be committed"
    lab.log.commit()
    assert partitions_of(lab.value()) == {ORDERS}


@pytest.mark.parametrize("is_commit", [True, False])
def test_the_next_coordinator_completes_prepared_transactions(is_commit: bool) -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    lab.end(producer, is_commit=is_commit)
    before = lab.value()
    lab.failover()
    assert lab.value() == before
    assert [name for name, _ in lab.prepared] == ["t"]
    lab.write_markers()
    assert lab.state() is (TransactionState.COMPLETE_COMMIT if is_commit else TransactionState.COMPLETE_ABORT)
    lab.write_markers()
    assert lab.log.waiting == 0


def test_markers_follow_even_if_the_record_came_late() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    lab.log.is_held = True
    assert lab.end(producer) == NOT_ANSWERED
    lab.clock.advance(1_000)
    assert not lab.prepared
    lab.log.commit()
    assert len(lab.prepared) == 1


def test_when_the_epochs_are_used_up_the_producer_gets_another_id() -> None:
    lab = Lab()
    last = lab.exhaust()
    lab.add(last)
    error, after = lab.end(last)
    assert (error, after) == (Errors.NONE, ProducerIdAndEpoch(1_001, 0))
    assert producer_of(lab.prepared[0][1]) == ProducerIdAndEpoch(last.producer_id, EPOCH_MAX), "its markers fence the last epoch"
    lab.write_markers()
    assert producer_of(lab.value()) == after
    assert lab.end(last) == (Errors.NONE, after), "asked again"
    last = lab.exhaust("other")
    assert lab.init("other")[1] == ProducerIdAndEpoch(1_003, 0)


def test_another_producer_id_is_fenced_even_if_its_epoch_is_the_last() -> None:
    lab = Lab()
    last = lab.exhaust()
    assert lab.init(expected=ProducerIdAndEpoch(7, last.epoch)) == (Errors.PRODUCER_FENCED, None)


def test_the_previous_producer_id_is_fenced_unless_its_epoch_is_the_last() -> None:
    lab = Lab()
    last = lab.exhaust()
    lab.add(last)
    lab.end(last)
    lab.write_markers()
    assert lab.init(expected=ProducerIdAndEpoch(last.producer_id, 0)) == (Errors.PRODUCER_FENCED, None)


def test_a_leader_asks_whether_its_partition_belongs_to_the_transaction() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    shard = lab.runtime.active_shard(0)
    assert shard.verify_partitions("t", producer, [ORDERS, MORE]) == {ORDERS: Errors.NONE, MORE: Errors.TRANSACTION_ABORTABLE}


def test_every_state_can_be_left_and_entered() -> None:
    assert set(VALID_PREVIOUS) == set(TransactionState) == set().union(*VALID_PREVIOUS.values())


def test_a_transaction_that_is_open_for_too_long_is_aborted() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    lab.clock.advance(60_000)
    shard = lab.runtime.active_shard(0)
    assert shard.timed_out() == []
    lab.clock.advance(1)
    assert shard.timed_out() == ["t"]
    lab.runtime.run(0, lambda shard: shard.abort_timed_out("t", new_producer_id=None))
    assert lab.state() is TransactionState.PREPARE_ABORT
    assert lab.end(producer) == (Errors.CONCURRENT_TRANSACTIONS, None)
    assert shard.abort_timed_out("t", new_producer_id=None) is None
    lab.write_markers()
    assert lab.add(producer) is Errors.PRODUCER_FENCED


def test_ids_that_nobody_uses_are_forgotten() -> None:
    lab = Lab()
    _, busy = lab.init("busy")
    assert busy is not None
    lab.add(busy, name="busy")
    lab.init("idle")
    lab.clock.advance(7 * DAY_MS)
    lab.init("new")
    lab.runtime.run(0, lambda shard: shard.forget_unused(retention_ms=7 * DAY_MS))
    assert set(lab.runtime.active_shard(0).by_id) == {"busy", "new"}
    lab.failover()
    assert set(lab.runtime.active_shard(0).by_id) == {"busy", "new"}


# --- clients and clusters of earlier transaction versions ---------------------------------------------


def test_clients_without_transaction_version_2_keep_their_epoch() -> None:
    lab = Lab(version=0)
    _, producer = lab.init()
    assert producer is not None
    assert lab.end(producer) == (Errors.INVALID_TXN_STATE, None), "nothing has begun"
    for is_commit in (True, False):
        lab.add(producer)
        assert lab.end(producer, is_commit=is_commit) == (Errors.NONE, producer)
        assert lab.end(producer, is_commit=is_commit) == (Errors.CONCURRENT_TRANSACTIONS, None)
        lab.write_markers()
        assert producer_of(lab.value()) == producer
        assert lab.end(producer, is_commit=is_commit) == (Errors.NONE, producer), "asked again"
        assert lab.end(producer, is_commit=not is_commit) == (Errors.INVALID_TXN_STATE, None)
    assert lab.end(ProducerIdAndEpoch(producer.producer_id, 5)) == (Errors.PRODUCER_FENCED, None)
    assert lab.end(ProducerIdAndEpoch(5, 0)) == (Errors.INVALID_PRODUCER_ID_MAPPING, None)
    assert lab.end(producer, name="unknown") == (Errors.INVALID_PRODUCER_ID_MAPPING, None)


def test_without_transaction_version_2_a_new_producer_fences_the_one_before() -> None:
    lab = Lab(version=0)
    _, old = lab.init()
    assert old is not None
    lab.add(old)
    assert lab.init() == (Errors.CONCURRENT_TRANSACTIONS, None)
    assert producer_of(lab.prepared[0][1]) == ProducerIdAndEpoch(old.producer_id, old.epoch + 1), "the epoch of the markers"
    lab.write_markers()
    assert lab.end(old) == (Errors.PRODUCER_FENCED, None)
    assert lab.init()[1] == ProducerIdAndEpoch(old.producer_id, old.epoch + 2)


def test_a_cluster_without_transaction_versions_writes_records_that_earlier_ones_read() -> None:
    lab = Lab(version=0)
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    before = lab.value()
    assert before.written_version == 0 and before.previous_producer_id == producer.producer_id
    lab.failover()
    assert lab.value() == replace(before, is_legacy=False, previous_producer_id=-1)
    lab.version = 1
    lab.end(producer)
    assert lab.value().written_version == 1


# --- partitions that are added while something changes -------------------------------------------------


def test_partitions_are_added_together_when_the_previous_transaction_is_complete() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    _, after = lab.end(producer)
    assert after is not None
    first, second, zombie = lab.add_later(after, ORDERS), lab.add_later(after, MORE), lab.add_later(producer)
    assert first == second == zombie == []
    lab.write_markers()
    assert (first, second, zombie) == ([Errors.NONE], [Errors.NONE], [Errors.PRODUCER_FENCED])
    assert (lab.state(), partitions_of(lab.value())) == (TransactionState.ONGOING, {ORDERS, MORE})


def test_partitions_of_one_transaction_wait_for_each_other() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.log.is_held = True
    answers = [lab.add_later(producer, TopicPartition("orders", partition)) for partition in range(3)]
    assert lab.log.waiting == 1
    lab.log.commit()
    assert (answers, lab.log.waiting) == ([[Errors.NONE], [], []], 1)
    lab.log.commit()
    assert answers == [[Errors.NONE]] * 3


def test_partitions_do_not_wait_for_long() -> None:
    lab = Lab()
    _, producer = lab.init()
    assert producer is not None
    lab.add(producer)
    _, after = lab.end(producer)
    assert after is not None
    answers = [lab.add_later(after) for _ in range(WAITING_MAX + 1)]
    assert answers[-1] == [Errors.CONCURRENT_TRANSACTIONS] and not answers[0]
    lab.clock.advance(WAIT_MS)
    assert answers == [[Errors.CONCURRENT_TRANSACTIONS]] * len(answers)
    last = lab.add_later(after)
    lab.runtime.close()
    assert last == [Errors.NOT_COORDINATOR]
