"""An idempotent producer for one topic, with acks=all and one batch in flight per partition.

The producer state survives reconnects. After a failure or cancellation, the same batches are resent with the same sequence numbers, so no
record is stored twice. Standard client libraries lose that guarantee when a record's delivery timeout expires.
"""

import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import MAYBE_APPENDED, AuthenticationFailed, BrokerError, ClientError, Throttled, Unreachable, check
from kafkalab.client.metadata import TopicMetadata
from kafkalab.client.partitioner import partition_of
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.bodies import produce_body
from kafkalab.engine.record.batch import SEQUENCE_MAX, Record, build_batch
from kafkalab.records.record import Headers
from kafkalab.records.writing.partitioners import KeylessPartitioner, RoundRobin

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ProduceResponse


_TOO_LARGE: Final = (Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE)
_STATE_LOST: Final = (Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.UNKNOWN_PRODUCER_ID)


class NewRecord(NamedTuple):
    key: bytes | None
    value: bytes | None
    headers: Headers = ()
    partition: int | None = None
    """If None, the partition is chosen by key, or by :attr:`Producer.partitioner` for records without a key."""
    timestamp_ms: int | None = None
    """If None, the send time is used."""


@dataclass(slots=True)
class _Batch:
    records: list[Record] = field(default_factory=list)
    open_attempts: int = 0
    """The number of send attempts whose outcome is unknown. Any of them may have written the batch to the log."""


class Producer:
    def __init__(self, topic: str, codec: int) -> None:
        self.topic = topic
        self.partitioner: KeylessPartitioner = RoundRobin()
        self.key_partitioner: Callable[[bytes, int], int] = partition_of
        self.acknowledged = 0
        self.last_written = (-1, -1)
        """The partition and offset of the last record written."""
        self.last_append_time_ms: int | None = None
        """The timestamp that the broker gave the last record written, if the topic uses LogAppendTime."""
        self.on_retry: Callable[[ClientError], object] = lambda error: None
        """Called whenever the producer has to wait. The argument is the error that caused a retry, or ``Throttled`` if the broker has
        throttled the producer.
        """
        self._codec = codec
        self._identity: tuple[int, int] | None = None
        """The latest producer id and epoch obtained from the broker. They are used for any partition that has not been assigned a producer
        id yet.
        """
        self._identities: dict[int, tuple[int, int]] = {}
        """The producer id and epoch used for each partition. Retries reuse the same id. If a batch were resent with a new id, the broker
        would not detect it as a duplicate.
        """
        self._sequences: defaultdict[int, int] = defaultdict(int)
        self._queues: dict[int, list[_Batch]] = {}

    @property
    def in_doubt(self) -> int:
        """The number of records that were sent but may or may not have been stored by the broker."""
        return sum(len(batch.records) for queue in self._queues.values() for batch in queue if batch.open_attempts)

    @property
    def may_have_written(self) -> bool:
        """Whether any record was acknowledged or is in doubt."""
        return bool(self.acknowledged or self.in_doubt)

    def add(self, records: Iterable[NewRecord], topic: TopicMetadata) -> None:
        """Queue one batch for each partition."""
        assert not self._queues, "a batch that may have been sent must not grow"
        count = len(topic.partitions)
        available = [index for index, partition in enumerate(topic.partitions) if partition.leader >= 0] or range(count)
        now_ms = time.time_ns() // 1_000_000
        for key, value, headers, partition, timestamp_ms in records:
            if partition is None:
                partition = self.partitioner.choose(available, len(value or b"")) if key is None else self.key_partitioner(key, count)
            if partition not in self._queues:
                self._queues[partition] = [_Batch()]
            self._queues[partition][0].records.append(Record(0, now_ms if timestamp_ms is None else timestamp_ms, key, value, headers))

    def flush(self, client: KafkaClient) -> None:
        """Send all queued batches. Can be called again after a ``ClientError``, even with a different client."""
        while self._queues:
            self._retry(client, lambda: self._send_round(client))

    def metadata(self, client: KafkaClient) -> TopicMetadata:
        return self._retry(client, lambda: client.topic(self.topic))

    def _retry[Result](self, client: KafkaClient, attempt: Callable[[], Result]) -> Result:
        failures: list[ClientError] = []

        def announced() -> Result:
            if failures:
                self.on_retry(failures.pop())
            try:
                return attempt()
            except ClientError as error:
                failures.append(error)
                raise

        client.wait_for_quotas(self.on_retry)
        return client.retry(announced)

    def _send_round(self, client: KafkaClient) -> None:
        if self._identity is None:
            given = client.send(None, ApiKey.INIT_PRODUCER_ID, {"transactional_id": None, "producer_id": -1, "producer_epoch": -1})
            check(given.error_code)
            self._identity = given.producer_id, given.producer_epoch
        for index in self._queues:
            self._identities.setdefault(index, self._identity)
        for leader, partitions in client.by_leader([TopicPartition(self.topic, index) for index in self._queues]).items():
            answers = self._produce(client, leader, {each.partition: self._queues[each.partition][0] for each in partitions})
            if refusals := [refusal for answer in answers if (refusal := self._complete_batch(answer)) is not None]:
                raise min(refusals, key=lambda refusal: refusal.error.retriable)

    def _produce(self, client: KafkaClient, leader: int, batches: dict[int, _Batch]) -> Any:
        encoded = {index: self._encode(batch, index) for index, batch in batches.items()}
        # Make the broker time out before the client does, so that the client receives the broker's error.
        body = produce_body(self.topic, encoded, int(client.request_timeout_s * 800))
        client.pause(0)
        for batch in batches.values():
            batch.open_attempts += 1
        try:
            return client.send(leader, ApiKey.PRODUCE, body).responses[0].partition_responses
        except Unreachable, Throttled, AuthenticationFailed:
            for batch in batches.values():
                batch.open_attempts -= 1
            raise

    def _encode(self, batch: _Batch, partition: int) -> bytes:
        (producer_id, epoch), sequence = self._identities[partition], self._sequences[partition]
        return build_batch(batch.records, codec=self._codec, producer_id=producer_id, producer_epoch=epoch, base_sequence=sequence)

    def _complete_batch(self, answer: ProduceResponse.PartitionResponse) -> BrokerError | None:
        queue, error = self._queues[answer.index], Errors.of(answer.error_code)
        batch, count = queue[0], len(queue[0].records)
        if error in (Errors.NONE, Errors.DUPLICATE_SEQUENCE_NUMBER):
            self.acknowledged += count
            self.last_written = answer.index, answer.base_offset + count - 1
            self.last_append_time_ms = answer.log_append_time if answer.log_append_time >= 0 else None
            self._sequences[answer.index] = (self._sequences[answer.index] + count) & SEQUENCE_MAX
            del queue[0]
            if not queue:
                del self._queues[answer.index]
            return None
        if error not in MAYBE_APPENDED:
            batch.open_attempts -= 1
        if error in _TOO_LARGE and count > 1:
            # An earlier attempt may have been written before the limit was lowered.
            queue[:1] = (_Batch(half, batch.open_attempts) for half in (batch.records[: count // 2], batch.records[count // 2 :]))
            return None
        if error in _STATE_LOST:
            # The partition has lost this producer's records, for example in an unclean election. A new producer id is needed.
            self._identity = None
            del self._identities[answer.index], self._sequences[answer.index]
        reasons = (each.batch_index_error_message for each in answer.record_errors)
        return BrokerError(error, next(reasons, None) or answer.error_message)
