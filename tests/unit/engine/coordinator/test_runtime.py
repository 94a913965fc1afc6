"""Tests for the coordinator runtime, with a stub coordinator that counts ``__transaction_state`` records per id."""

from collections import Counter
from collections.abc import Callable

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TRANSACTIONS_TOPIC
from kafkalab.engine.coordinator.loading import decoder_of
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.runtime import CoordinatorRuntime
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS, TransactionLogKey
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import NullSink
from tests.unit.engine.coordinator.lab import FakeLog


class CountingShard:
    def __init__(self, context: ShardContext) -> None:
        self.context = context
        self.counts: Counter[str] = Counter()
        self.is_closed = False

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        assert isinstance(key, TransactionLogKey)
        self.counts[key.transactional_id] += 1

    def begin(self, load_ms: float) -> None:
        pass

    def close(self) -> None:
        self.is_closed = True

    def add(self, name: str, answer: Callable[[Errors, int], None]) -> Result:
        return Result([(TransactionLogKey(name), None)], lambda error: answer(error, self.counts[name]))


class Broker:
    def __init__(self) -> None:
        self.log = FakeLog()
        self.clock = ManualClock()
        self.answers: list[tuple[Errors, int]] = []
        self.runtime = self.next_runtime()

    def next_runtime(self) -> CoordinatorRuntime[CountingShard]:
        return CoordinatorRuntime(
            TRANSACTIONS_TOPIC,
            self.log,
            self.clock,
            node_id=1,
            sink=NullSink(),
            decode=decoder_of(TRANSACTIONS_TOPIC_RECORDS),
            make_shard=CountingShard,
            write_timeout_ms=lambda: 1_000,
        )

    def add(self, name: str) -> None:
        self.runtime.run(0, lambda shard: shard.add(name, lambda *answer: self.answers.append(answer)))

    def refusal(self) -> Errors:
        with pytest.raises(ApiError) as raised:
            self.add("a")
        return raised.value.error


def test_the_next_coordinator_has_the_state_of_the_one_before() -> None:
    broker = Broker()
    broker.runtime.on_leader(0, 1)
    broker.log.is_held = True
    broker.add("a")
    broker.add("a")
    assert not broker.runtime.active_shard(0).counts, "nothing changes before the commit"
    broker.log.commit()
    assert broker.answers == [(Errors.NONE, 1), (Errors.NONE, 2)]
    before = broker.runtime.active_shard(0).counts
    broker.runtime = broker.next_runtime()
    broker.runtime.on_leader(0, 2)
    assert broker.runtime.active_shard(0).counts == before


def test_writes_of_an_earlier_leadership_do_not_touch_a_later_one() -> None:
    broker = Broker()
    broker.runtime.on_leader(0, 1)
    broker.log.is_held = True
    broker.add("a")
    broker.runtime.on_resigned(0)
    assert broker.answers == [(Errors.NOT_COORDINATOR, 0)]
    broker.runtime.on_leader(0, 3)
    broker.log.commit()
    assert not broker.runtime.active_shard(0).counts
    assert len(broker.answers) == 1


def test_requests_are_rejected_before_during_and_after_a_leadership() -> None:
    broker = Broker()
    assert broker.refusal() is Errors.NOT_COORDINATOR
    assert broker.runtime.readable_shards() == []
    broker.log.is_tail_committed = False
    broker.runtime.on_leader(0, 1)
    assert broker.refusal() is Errors.COORDINATOR_LOAD_IN_PROGRESS
    with pytest.raises(ApiError):
        broker.runtime.readable_shards()
    broker.log.awaited.pop()(None)
    broker.add("a")
    (shard,) = broker.runtime.readable_shards()
    broker.runtime.close()
    assert shard.is_closed
    broker.runtime.on_leader(1, 1)
    assert not broker.runtime.shards
    assert broker.refusal() is Errors.COORDINATOR_NOT_AVAILABLE
    with pytest.raises(ApiError):
        broker.runtime.readable_shards()


def test_the_epoch_of_a_leader_only_grows() -> None:
    broker = Broker()
    broker.runtime.on_leader(0, 5)
    shard = broker.runtime.active_shard(0)
    for epoch in (7, 6):
        broker.runtime.on_leader(0, epoch)
        assert broker.runtime.active_shard(0) is shard
        assert shard.context.leader_epoch == 7


def test_a_load_that_finishes_after_leadership_is_lost_has_no_effect() -> None:
    broker = Broker()
    broker.log.is_tail_committed = False
    broker.runtime.on_leader(0, 1)
    broker.runtime.on_resigned(0)
    broker.runtime.on_leader(0, 3)
    first, second = broker.log.awaited
    first(None)
    assert broker.refusal() is Errors.COORDINATOR_LOAD_IN_PROGRESS
    second(None)
    broker.add("a")
    assert broker.answers == [(Errors.NONE, 1)]
