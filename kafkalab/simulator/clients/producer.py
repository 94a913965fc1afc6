"""A simulated, optionally idempotent producer that sends records in order and retries until the delivery timeout expires."""

from collections import deque
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.simulator.checks.history import History, Outcome, Send
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS, RETRIABLE, SimClient
from kafkalab.simulator.world.environment import SimEnvironment

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import InitProducerIdRequest, InitProducerIdResponse, ProduceResponse

DELIVERY_TIMEOUT_MS: Final = 30_000.0
IN_FLIGHT_MAX: Final = 5
BACKOFF_MAX_MS: Final = 1_000.0
TOMBSTONE_PROBABILITY: Final = 0.15
NOT_THERE: Final = frozenset({Errors.NOT_ENOUGH_REPLICAS, Errors.LEADER_NOT_AVAILABLE, Errors.UNKNOWN_TOPIC_ID})
"""Errors that guarantee that nothing was appended. After any other error, the records may be in the log."""


class _SimBatch:
    """Records that are sent together, and retried together."""

    __slots__ = ("base_sequence", "due_ms", "may_be_there", "sends", "timestamp", "was_sent")

    def __init__(self, sends: list[Send], due_ms: float) -> None:
        self.sends = sends
        self.due_ms = due_ms
        self.base_sequence = -1
        self.timestamp = -1
        """The timestamp of the first send attempt. Retries reuse it, so that they send identical records, as the Java and librdkafka
        producers do.
        """
        self.was_sent = False
        self.may_be_there = False


class _PartitionQueue:
    """The producer's queue for one partition."""

    def __init__(self, tp: TopicPartition) -> None:
        self.tp = tp
        self.queue: deque[_SimBatch] = deque()
        self.in_flight: list[_SimBatch] = []
        self.failed: list[_SimBatch] = []
        self.order = 0
        self.next_sequence = 0
        self.epoch = 0
        self.first_accepted: tuple[int, int] | None = None
        """The epoch and sequence number of the first batch that the broker accepted. The sequence number need not be 0, because a broker
        with no state for a producer accepts any number.
        """
        self.attempts = 0
        """The number of consecutive failed attempts."""
        self.is_waiting = False
        """Whether the producer is backing off before the next attempt."""


class SimProducer(SimClient):
    """A simulated producer that sends records at a steady rate and tracks the outcome of each send.

    :param rate: records per second, across all partitions.
    :param acks: the producer's ``acks`` setting, where -1 means all.
    :param keys: the number of distinct keys. Each record gets a random key, and some records are tombstones. If 0, records have no key.
    """

    def __init__(
        self,
        world: SimEnvironment,
        name: str,
        history: History,
        partitions: list[TopicPartition],
        *,
        rate: float,
        is_idempotent: bool = True,
        acks: int = -1,
        batch_max: int = 3,
        delivery_timeout_ms: float = DELIVERY_TIMEOUT_MS,
        keys: int = 0,
    ) -> None:
        super().__init__(world, name)
        self.history = history
        self.is_idempotent = is_idempotent
        self.acks = acks
        self.delivery_timeout_ms = delivery_timeout_ms
        self._interval_ms = 1000.0 / rate
        self._batch_max = batch_max
        self._keys = keys
        self._partitions = partitions
        self._lanes = {tp: _PartitionQueue(tp) for tp in partitions}
        self.topics = tuple(sorted({topic for topic, _ in partitions}))
        self._producer_id = -1 if not is_idempotent else None
        self._sent = 0
        self._open_batches = 0
        """The number of batches that have no final outcome yet."""
        self._is_stopped = False
        self.unexpected: list[str] = []
        """The unexpected errors that this producer received. A correct cluster never returns these errors to a producer."""

    def start(self) -> None:
        self.loop.run(lambda: self.refresh(self._begin))

    def stop(self) -> None:
        """Stop generating new values. Values already queued are still delivered."""
        self._is_stopped = True

    @property
    def is_done(self) -> bool:
        """Whether every send has a final outcome."""
        return self._is_stopped and not self._open_batches

    def _begin(self) -> None:
        if self._producer_id is None:
            body: InitProducerIdRequest.Body = {
                "transactional_id": None,
                "transaction_timeout": 60_000,
                "producer_id": -1,
                "producer_epoch": -1,
            }
            self.ask(self.some_broker(), ApiKey.INIT_PRODUCER_ID, body, self._on_producer_id, REQUEST_TIMEOUT_MS)
            return
        self._tick()

    def _on_producer_id(self, response: InitProducerIdResponse | None) -> None:
        if response is None or response.error_code:
            self.later(BACKOFF_MS, lambda: self.refresh(self._begin))
            return
        self._producer_id = response.producer_id
        self._tick()

    def _tick(self) -> None:
        if self._is_stopped:
            return
        count = self.rng.randint(1, self._batch_max)
        lane = self._lanes[self._partitions[self.rng.randrange(len(self._partitions))]]
        now_ms = self.clock.now_ms()
        sends = []
        for _ in range(count):
            self._sent += 1
            value = f"{self.name}:{self._sent}".encode()
            send = self.history.sent(self.name, lane.tp, value, lane.order, now_ms, is_idempotent=self.is_idempotent, acks=self.acks)
            if self._keys:
                send.key = b"key-%d" % self.rng.randrange(self._keys)
                send.is_tombstone = self.rng.random() < TOMBSTONE_PROBABILITY
            sends.append(send)
            lane.order += 1
        lane.queue.append(_SimBatch(sends, now_ms + self.delivery_timeout_ms))
        self._open_batches += 1
        self._drain_queue(lane)
        self.later(self._interval_ms * count * (0.5 + self.rng.random()), self._tick)

    def _drain_queue(self, lane: _PartitionQueue) -> None:
        if lane.is_waiting or lane.failed:
            return
        limit = IN_FLIGHT_MAX if self.is_idempotent else 1
        while lane.queue and len(lane.in_flight) < limit:
            batch = lane.queue[0]
            if batch.due_ms <= self.clock.now_ms():
                if lane.in_flight:
                    return
                self._expire(lane)
                continue
            leader = self.leader_of(lane.tp)
            if leader is None:
                self._wait(lane)
                return
            lane.queue.popleft()
            self._send(lane, batch, leader)

    def _send(self, lane: _PartitionQueue, batch: _SimBatch, leader: int) -> None:
        if self.is_idempotent and batch.base_sequence < 0:
            batch.base_sequence = lane.next_sequence
            lane.next_sequence += len(batch.sends)
        if not batch.was_sent:
            batch.timestamp = self.clock.wall_ms()
        assert self._producer_id is not None
        records = build_batch(
            [_record(index, batch.timestamp, send) for index, send in enumerate(batch.sends)],
            producer_id=self._producer_id,
            producer_epoch=lane.epoch if self.is_idempotent else -1,
            base_sequence=batch.base_sequence,
        )
        batch.was_sent = True
        lane.in_flight.append(batch)
        topic, partition = lane.tp
        body = produce_body(topic, {partition: records}, int(REQUEST_TIMEOUT_MS), acks=self.acks)

        def answered(response: ProduceResponse | None) -> None:
            self._on_produce_response(lane, batch, response)

        self.ask(leader, ApiKey.PRODUCE, body, answered, REQUEST_TIMEOUT_MS + 2_000.0)

    def _on_produce_response(self, lane: _PartitionQueue, batch: _SimBatch, response: ProduceResponse | None) -> None:
        lane.in_flight.remove(batch)
        if response is None:
            batch.may_be_there = True
            lane.failed.append(batch)
        else:
            result = response.responses[0].partition_responses[0]
            error = Errors(result.error_code)
            if error is Errors.NONE or error is Errors.DUPLICATE_SEQUENCE_NUMBER:
                lane.attempts = 0
                if lane.first_accepted is None:
                    lane.first_accepted = lane.epoch, batch.base_sequence
                self._on_batch_acknowledged(batch, result.base_offset if error is Errors.NONE else -1)
            elif error in RETRIABLE:
                batch.may_be_there |= error not in NOT_THERE
                lane.failed.append(batch)
            elif error is Errors.OUT_OF_ORDER_SEQUENCE_NUMBER and self._has_earlier_pending_batch(lane, batch):
                # An earlier batch failed and must be retried first.
                lane.failed.append(batch)
            elif error is Errors.OUT_OF_ORDER_SEQUENCE_NUMBER and batch.may_be_there:
                # The outcome is unknown. A restarted broker remembers only each producer's last batch, so it cannot recognize a retry of an
                # older batch that it has already written.
                self._complete_batch(batch, Outcome.UNKNOWN)
            elif error is Errors.OUT_OF_ORDER_SEQUENCE_NUMBER and (lane.epoch, batch.base_sequence) < (lane.first_accepted or (-1, -1)):
                # The broker rejected an earlier attempt because there were too few in-sync replicas. It then accepted a later batch and
                # started tracking the producer's sequence numbers from there. This batch has a lower sequence number, so retrying it can
                # never succeed.
                self._complete_batch(batch, Outcome.FAILED)
            else:
                self.unexpected.append(f"{error.name} for {batch.sends[0].value!r} of {lane.tp[0]}-{lane.tp[1]}")
                self._complete_batch(batch, Outcome.UNKNOWN if batch.may_be_there else Outcome.FAILED)
        if lane.failed and not lane.in_flight:
            self._retry(lane)
        elif not lane.failed:
            self._drain_queue(lane)

    @staticmethod
    def _has_earlier_pending_batch(lane: _PartitionQueue, batch: _SimBatch) -> bool:
        return any(other.base_sequence < batch.base_sequence for other in (*lane.failed, *lane.in_flight))

    def _retry(self, lane: _PartitionQueue) -> None:
        failed, lane.failed = sorted(lane.failed, key=lambda batch: batch.sends[0].order), []
        lane.queue.extendleft(reversed(failed))
        self._wait(lane)

    def _wait(self, lane: _PartitionQueue) -> None:
        if lane.is_waiting:
            return
        lane.is_waiting = True

        def again() -> None:
            lane.is_waiting = False
            if lane.queue and lane.queue[0].due_ms <= self.clock.now_ms() and not lane.in_flight:
                self._expire(lane)
            self._drain_queue(lane)

        def learned() -> None:
            lane.attempts += 1
            self.later(min(BACKOFF_MS * 2.0**lane.attempts, BACKOFF_MAX_MS) * (0.5 + self.rng.random()), again)

        if lane.queue and lane.queue[0].due_ms <= self.clock.now_ms():
            self.later(0.0, again)
        else:
            self.refresh(learned)
            # Set a timer, so that the delivery timeout is enforced even if no response arrives.
            left_ms = lane.queue[0].due_ms - self.clock.now_ms() + 1.0 if lane.queue else BACKOFF_MS
            self.later(max(1.0, left_ms), lambda: self._expire_if_overdue(lane))

    def _expire_if_overdue(self, lane: _PartitionQueue) -> None:
        if lane.is_waiting and not lane.in_flight and lane.queue and lane.queue[0].due_ms <= self.clock.now_ms():
            self._expire(lane)

    def _expire(self, lane: _PartitionQueue) -> None:
        """Called when the delivery timeout expires for the oldest batch.

        All other batches that were already sent are abandoned too. They may have reached the log, so their sequence numbers cannot be
        reused.
        """
        now_ms = self.clock.now_ms()
        if any(batch.was_sent for batch in lane.queue):
            sent = [batch for batch in lane.queue if batch.was_sent]
            for batch in sent:
                self._complete_batch(batch, Outcome.UNKNOWN if batch.may_be_there else Outcome.FAILED)
            lane.queue = deque(batch for batch in lane.queue if not batch.was_sent)
            # A new epoch starts at sequence 0, whether or not the broker received the abandoned batches (KIP-360).
            lane.epoch += 1
            lane.next_sequence = 0
        while lane.queue and lane.queue[0].due_ms <= now_ms:
            self._complete_batch(lane.queue.popleft(), Outcome.FAILED)

    def _on_batch_acknowledged(self, batch: _SimBatch, base_offset: int) -> None:
        self._open_batches -= 1
        for index, send in enumerate(batch.sends):
            send.outcome = Outcome.OK
            send.offset = base_offset + index if base_offset >= 0 else -1
            send.done_ms = self.clock.now_ms()

    def _complete_batch(self, batch: _SimBatch, outcome: Outcome) -> None:
        self._open_batches -= 1
        for send in batch.sends:
            send.outcome = outcome
            send.done_ms = self.clock.now_ms()


def _record(index: int, timestamp: int, send: Send) -> Record:
    """Build a record. Records are normally identified by their value. A tombstone has no value, so its identifier is stored in a header."""
    if send.is_tombstone:
        return Record(index, timestamp, send.key, None, (("value", send.value),))
    return Record(index, timestamp, send.key, send.value, ())
