"""Tests that writes are replayed and completed in log order once they are committed."""

from collections.abc import Callable

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.writes import BATCH_BYTES_MAX, PendingWrites
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.protocol.transactions_topic import TransactionLogKey
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.coordinator.lab import FakeLog

TP = TopicPartition(TRANSACTIONS_TOPIC, 0)


class Writer:
    def __init__(self) -> None:
        self.log = FakeLog()
        self.log.is_held = True
        self.clock = ManualClock()
        self.writes = PendingWrites(TP, self.log, self.clock, timeout_ms=5_000)
        self.writes.replay = self.replay
        self.replayed: list[str] = []
        self.answers: list[tuple[str, Errors]] = []

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        assert isinstance(key, TransactionLogKey)
        self.replayed.append(key.transactional_id)

    def write(self, *names: str) -> None:
        self.writes.write(Result([(TransactionLogKey(name), None) for name in names], self.answer(names[0])))

    def answer(self, name: str) -> Callable[[Errors], None]:
        return lambda error: self.answers.append((name, error))

    def pending(self) -> set[RecordKey]:
        return set(self.writes.pending_keys())


def test_a_write_is_replayed_and_answered_when_committed() -> None:
    writer = Writer()
    writer.write("a", "b")
    assert not writer.replayed and not writer.answers
    assert writer.pending() == {TransactionLogKey("a"), TransactionLogKey("b")}
    writer.log.commit()
    assert writer.replayed == ["a", "b"]
    assert writer.answers == [("a", Errors.NONE)]
    assert not writer.pending()


def test_a_slow_write_is_answered_with_an_error_and_replayed_all_the_same() -> None:
    writer = Writer()
    writer.write("a")
    writer.clock.advance(3_000)
    writer.write("b")
    writer.clock.advance(2_000)
    assert writer.answers == [("a", Errors.COORDINATOR_NOT_AVAILABLE)]
    writer.clock.advance(3_000)
    assert [name for name, _ in writer.answers] == ["a", "b"], "each has its own time"
    writer.log.commit()
    assert writer.replayed == ["a", "b"], "the log decides, not the clock"
    assert len(writer.answers) == 2


def test_later_writes_are_waited_for_while_earlier_ones_are_late() -> None:
    writer = Writer()
    writer.write("a")
    writer.clock.advance(5_000)
    writer.writes.when_settled(writer.answer("settled"))
    writer.write("b")
    assert writer.pending() == {TransactionLogKey("a"), TransactionLogKey("b")}
    writer.log.commit(1)
    assert writer.answers == [("a", Errors.COORDINATOR_NOT_AVAILABLE), ("settled", Errors.NONE)]
    writer.clock.advance(5_000)
    writer.writes.close()
    writer.log.commit()
    assert (writer.replayed, writer.answers[2:]) == (["a"], [("b", Errors.COORDINATOR_NOT_AVAILABLE)])
    assert writer.clock.next_due_ms() is None


def test_a_rejected_write_is_not_replayed() -> None:
    writer = Writer()
    writer.write("a")
    writer.log.refuse(Errors.NOT_LEADER_OR_FOLLOWER)
    assert writer.answers == [("a", Errors.NOT_COORDINATOR)]
    assert not writer.replayed


def test_waiting_for_all_pending_writes() -> None:
    writer = Writer()
    writer.writes.when_settled(writer.answer("idle"))
    assert writer.answers == [("idle", Errors.NONE)]
    writer.write("a")
    writer.write("b")
    writer.writes.when_settled(writer.answer("settled"))
    writer.log.commit(1)
    assert writer.answers[-1] == ("a", Errors.NONE)
    writer.log.commit(1)
    assert writer.answers[-1] == ("settled", Errors.NONE)


def test_a_write_callback_can_start_another_write() -> None:
    writer = Writer()
    follow_up = Result([(TransactionLogKey("b"), None)], writer.answer("b"))
    writer.writes.write(Result([(TransactionLogKey("a"), None)], lambda error: follow_up))
    writer.log.commit(1)
    assert (writer.replayed, writer.log.waiting) == (["a"], 1)
    writer.log.commit(1)
    assert (writer.replayed, writer.answers) == (["a", "b"], [("b", Errors.NONE)])


def test_closing_answers_pending_writes_and_replays_none() -> None:
    writer = Writer()
    writer.write("a")
    writer.writes.close()
    assert writer.answers == [("a", Errors.NOT_COORDINATOR)]
    writer.log.commit()
    assert not writer.replayed
    writer.write("b")
    assert writer.answers[-1] == ("b", Errors.NOT_COORDINATOR)
    assert writer.clock.next_due_ms() is None


def test_a_large_write_goes_in_several_batches_and_is_answered_once() -> None:
    writer = Writer()
    # A name can be at most 32,767 bytes long, and 16 of these long names fill a batch.
    names = [f"{i:05}" + "x" * 32_000 for i in range(40)]
    assert 16 * len(names[0]) < BATCH_BYTES_MAX < 17 * len(names[0])
    writer.write(*names)
    assert writer.log.waiting == 3
    writer.log.commit(2)
    assert not writer.answers
    assert writer.replayed == names[:32]
    writer.log.commit()
    assert writer.answers == [(names[0], Errors.NONE)]


def test_unencodable_records_are_rejected_and_empty_writes_succeed() -> None:
    writer = Writer()
    writer.write("x" * 40_000)
    assert [error for _, error in writer.answers] == [Errors.UNKNOWN_SERVER_ERROR]
    writer.writes.write(Result([], writer.answer("nothing")))
    assert writer.answers[-1] == ("nothing", Errors.NONE)
    assert writer.log.waiting == 0
