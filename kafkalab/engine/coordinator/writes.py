"""Tracks a coordinator shard's writes until they are committed.

* A write is appended with acks=all. Once committed, its records are replayed into the shard in log order, and then its callback runs.
* A write that times out fails with an error, but is still replayed if it is committed later, because the log is the source of truth.
* Transactional records are buffered until their transaction marker is committed. They are then replayed if the transaction committed, and
  dropped if it aborted. Loading the log follows the same rule.
* When this broker loses leadership of the partition, all pending writes fail, and their records will not be replayed.
"""

from collections import OrderedDict
from collections.abc import Callable, Iterator, Sequence
from itertools import chain
from typing import Final, Protocol

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.held import HeldRecords
from kafkalab.engine.coordinator.result import CoordinatorRecord, Result
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue, encode_key, encode_value
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.control import end_transaction_batch

BATCH_BYTES_MAX: Final = 524_288
"""The maximum batch size, which is well below max.message.bytes. Larger writes are split into several batches."""

Answer = Callable[[Errors], Result | None]
Replay = Callable[[RecordKey, RecordValue | None], None]


class WritableLog(Protocol):
    """The write interface of the replica manager."""

    def append_internal(
        self, tp: TopicPartition, batch: bytes, on_done: Callable[[Errors | None, int], None], transaction_version: int | None = None
    ) -> None:
        """Append one batch with acks=all. ``on_done(error, base offset)`` is called when the batch is committed or the append fails.

        For each partition, callbacks run in offset order. If ``transaction_version`` is given, the append also checks that the batch
        belongs to the producer's transaction.
        """


_CLIENT_ERRORS: Final = {
    Errors.UNKNOWN_TOPIC_OR_PARTITION: Errors.COORDINATOR_NOT_AVAILABLE,
    Errors.NOT_ENOUGH_REPLICAS: Errors.COORDINATOR_NOT_AVAILABLE,
    Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND: Errors.COORDINATOR_NOT_AVAILABLE,
    Errors.REQUEST_TIMED_OUT: Errors.COORDINATOR_NOT_AVAILABLE,
    Errors.NOT_LEADER_OR_FOLLOWER: Errors.NOT_COORDINATOR,
    Errors.FENCED_LEADER_EPOCH: Errors.NOT_COORDINATOR,
    Errors.KAFKA_STORAGE_ERROR: Errors.NOT_COORDINATOR,
    Errors.MESSAGE_TOO_LARGE: Errors.UNKNOWN_SERVER_ERROR,
    Errors.RECORD_LIST_TOO_LARGE: Errors.UNKNOWN_SERVER_ERROR,
    Errors.INVALID_FETCH_SIZE: Errors.UNKNOWN_SERVER_ERROR,
}


def client_error(error: Errors) -> Errors:
    """Translate a log error into the error that a coordinator's clients expect."""
    return _CLIENT_ERRORS.get(error, error)


class _Write:
    """A batch that has been appended but not yet committed."""

    __slots__ = ("answers", "deadline_ms", "is_commit", "producer_id", "records")

    def __init__(
        self,
        records: Sequence[CoordinatorRecord],
        answer: Answer | None,
        deadline_ms: float,
        producer_id: int | None,
        is_commit: bool | None,
    ) -> None:
        self.records = records
        self.producer_id = producer_id
        """The producer id, or None for a non-transactional write."""
        self.is_commit = is_commit
        """True for a commit marker, False for an abort marker, and None for ordinary records."""
        self.answers: list[Answer] = [] if answer is None else [answer]
        self.deadline_ms = deadline_ms


class _CombinedResult:
    """Combines the results of several batches into one result: the first error, or NONE once all batches are committed."""

    __slots__ = ("_answer", "_due")

    def __init__(self, answer: Answer, due: int) -> None:
        self._answer: Answer | None = answer
        self._due = due

    def __call__(self, error: Errors) -> Result | None:
        self._due -= 1
        if self._answer is None or not (error or not self._due):
            return None
        answer, self._answer = self._answer, None
        return answer(error)


class PendingWrites:
    """Appends a coordinator shard's records to the log, and tracks them until they are committed."""

    def __init__(self, tp: TopicPartition, log: WritableLog, clock: Clock, *, timeout_ms: float) -> None:
        self._topic_partition = tp
        self._log = log
        self._clock = clock
        self._timeout_ms = timeout_ms
        self.replay: Replay
        """The callback that applies a committed record to the shard. The callback is assigned after construction, because this object has
        to be created before the shard.
        """
        self.held: Final = HeldRecords()
        self._writes: OrderedDict[_Write, None] = OrderedDict()
        """The uncommitted writes in log order. They also time out in this order."""
        self._late: dict[_Write, None] = {}
        """Writes that have timed out. Their callers have already received an error, but the records may still be committed."""
        self._timer = Alarm(clock)
        """One timer enforces the timeout for all uncommitted writes, which is cheaper than a timer per write. It is set to the oldest
        write's deadline, and is left running even if that write completes in time.
        """
        self._is_closed = False

    def pending_keys(self) -> Iterator[RecordKey]:
        """Yield the keys of all records that are uncommitted or belong to an open transaction. These records may still take effect, so any
        code that deletes state must check their keys too.
        """
        return chain((key for write in chain(self._late, self._writes) for key, _ in write.records), self.held.by_key)

    def write(self, result: Result) -> None:
        """Append the records in ``result`` to the log. The result's callback runs exactly once, possibly before this method returns."""
        records, answer, producer = result
        if self._is_closed:
            self._answer(answer, Errors.NOT_COORDINATOR)
            return
        try:
            batches = self._build(records, producer)
        except ValueError:
            # Encoding can fail because a string, such as a group id, may be valid in a request but too long for a record.
            self._answer(answer, Errors.UNKNOWN_SERVER_ERROR)
            return
        if not batches:
            self._answer(answer, Errors.NONE)
            return
        if answer is not None and len(batches) > 1:
            answer = _CombinedResult(answer, len(batches))
        for part, batch in batches:
            if producer is None:
                self._append(part, batch, answer)
            else:
                self._append(part, batch, answer, producer[0], transaction_version=0)

    def end_transaction(
        self, producer_id: int, producer_epoch: int, *, is_commit: bool, coordinator_epoch: int, version: int, answer: Answer
    ) -> None:
        """Append a transaction marker. Once the marker is committed to the log, the transaction's records are replayed or discarded."""
        if self._is_closed:
            self._answer(answer, Errors.NOT_COORDINATOR)
            return
        batch = end_transaction_batch(
            producer_id, producer_epoch, is_commit=is_commit, coordinator_epoch=coordinator_epoch, timestamp_ms=self._clock.wall_ms()
        )
        self._append((), batch, answer, producer_id, is_commit, transaction_version=version)

    def when_settled(self, answer: Answer) -> None:
        """Run the callback when everything appended so far is committed, or immediately if nothing is pending."""
        if self._writes or self._late:
            next(reversed(self._writes or self._late)).answers.append(answer)
        else:
            self._answer(answer, Errors.NONE)

    def close(self) -> None:
        """Fail all pending writes with NOT_COORDINATOR and stop replaying them."""
        self._is_closed = True
        self._timer.cancel()
        pending = [*self._late, *self._writes]
        self._late.clear()
        self._writes.clear()
        for write in pending:
            self._finish(write, Errors.NOT_COORDINATOR)

    def _build(
        self, records: Sequence[CoordinatorRecord], producer: tuple[int, int] | None
    ) -> list[tuple[Sequence[CoordinatorRecord], bytes]]:
        now_ms = self._clock.wall_ms()
        batches: list[tuple[Sequence[CoordinatorRecord], bytes]] = []
        encoded: list[Record] = []
        size = first = 0
        for i, (key, value) in enumerate(records):
            key_bytes = encode_key(key)
            value_bytes = None if value is None else encode_value(value)
            record_size = len(key_bytes) + len(value_bytes or b"")
            if encoded and size + record_size > BATCH_BYTES_MAX:
                batches.append((records[first:i], _batch(encoded, producer)))
                encoded, size, first = [], 0, i
            encoded.append(Record(len(encoded), now_ms, key_bytes, value_bytes))
            size += record_size
        if encoded:
            batches.append((records[first:] if first else records, _batch(encoded, producer)))
        return batches

    def _append(
        self,
        records: Sequence[CoordinatorRecord],
        batch: bytes,
        answer: Answer | None,
        producer_id: int | None = None,
        is_commit: bool | None = None,
        transaction_version: int | None = None,
    ) -> None:
        write = _Write(records, answer, self._clock.now_ms() + self._timeout_ms, producer_id, is_commit)
        self._writes[write] = None
        if not self._timer.is_set:
            self._timer.set(self._timeout_ms, self._expire)
        self._log.append_internal(self._topic_partition, batch, lambda error, _offset: self._done(write, error), transaction_version)

    def _done(self, write: _Write, error: Errors | None) -> None:
        if write in self._writes:
            del self._writes[write]
        elif write in self._late:
            del self._late[write]
        else:
            return
        if not error:
            self._apply(write)
            self._finish(write, Errors.NONE)
            return
        self._finish(write, client_error(error))
        if error is Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND:
            # Apply the records despite the error. They are already in the log, so they will eventually be committed, or the next leader
            # will load them.
            self._apply(write)

    def _apply(self, write: _Write) -> None:
        """Replay a write's records, or hold them until their transaction completes."""
        held, producer_id = self.held, write.producer_id
        if producer_id is None:
            for key, value in write.records:
                self.replay(key, value)
                if held.by_key:
                    held.outdate(key, value)
        elif write.is_commit is None:
            for key, value in write.records:
                held.hold(producer_id, key, value)
        else:
            for key, value in held.end(producer_id, is_commit=write.is_commit):
                self.replay(key, value)

    def _expire(self) -> None:
        now_ms = self._clock.now_ms()
        while self._writes:
            write = next(iter(self._writes))
            if write.deadline_ms > now_ms:
                self._timer.set(write.deadline_ms - now_ms, self._expire)
                return
            del self._writes[write]
            self._late[write] = None
            self._finish(write, client_error(Errors.REQUEST_TIMED_OUT))

    def _finish(self, write: _Write, error: Errors) -> None:
        answers, write.answers = write.answers, []
        for answer in answers:
            self._answer(answer, error)

    def _answer(self, answer: Answer | None, error: Errors) -> None:
        next_result = None if answer is None else answer(error)
        if next_result is not None:
            self.write(next_result)


def _batch(records: Sequence[Record], producer: tuple[int, int] | None) -> bytes:
    if producer is None:
        return build_batch(records)
    return build_batch(records, producer_id=producer[0], producer_epoch=producer[1], transactional=True)
