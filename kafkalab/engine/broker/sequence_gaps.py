"""Keeps an idempotent producer's batches in order after its first batch was rejected, by a fault rule or by a leader that was not ready.

A partition accepts any sequence number from a previously unseen producer. Without this module, the later in-flight batches would be
appended, and the retry of the first batch would be rejected. The producer would assume that the retry was a duplicate, and the records in
that batch would be lost. This module rejects the later batches with the usual error for a gap in sequence numbers.

Kafka 4.4 has this loss in new topics. Kafka 4.5 accepts only sequence number 0 in a partition that has never held a record (KAFKA-15591),
but that error is fatal for a librdkafka producer that outlives a recreated topic. So a batch is rejected here only if this broker has
turned away the producer's first batch, and nothing suggests that it was stored elsewhere.
"""

import uuid
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple, cast

from kafkalab.engine.broker.intercepted import InterceptedRequest
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.faults.subjects import RuleSubject
from kafkalab.engine.metadata.delta import MetadataDelta
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import HEADER_BYTES, read_header
from kafkalab.engine.record.message_sets import PRODUCE_BATCHES_FROM

GAP_KEPT_MS: Final = 120_000.0
"""How long to wait for a producer to retry a first batch that a rule rejected. This equals the default ``delivery.timeout.ms``, after which
the producer gives up.
"""
IN_FLIGHT_MS: Final = 10_000.0
"""How long to wait if the broker itself rejected it. Only batches that were sent before the producer saw the error can overtake it."""
GAPS_MAX: Final = 10_000


class _Writer(NamedTuple):
    """A producer in one partition."""

    producer_id: int
    epoch: int
    topic: str | uuid.UUID  # as the request names it, because the broker may not know the topic yet
    partition: int


class _Batch(NamedTuple):
    writer: _Writer
    is_first: bool


class SequenceGaps:
    """Tracks producers whose first batch (sequence number 0) is missing from a partition.

    :param changed: called when a sequence gap is added or removed.
    """

    def __init__(self, clock: Clock, changed: Callable[[], None]) -> None:
        self._clock = clock
        self._changed = changed
        self._gaps: dict[_Writer, Timer] = {}

    def __bool__(self) -> bool:
        return bool(self._gaps)

    def refused(self, request: InterceptedRequest, subjects: Sequence[RuleSubject]) -> None:
        """Record that a fault rule rejected the request's batches for the given partitions before the broker could handle them."""
        for subject, batch in _batches(request):
            if batch.is_first and subject in subjects:
                self._open(batch.writer, GAP_KEPT_MS)

    def turned_away(self, topic: str | uuid.UUID, partition: int, records: bytes) -> None:
        """Record that the broker rejected a batch, because it did not know that it leads the partition."""
        batch = _batch_of(topic, partition, records)
        if batch is not None and batch.is_first:
            self._open(batch.writer, IN_FLIGHT_MS)

    def blocked_by_gaps(self, request: InterceptedRequest) -> list[RuleSubject]:
        """Return the partitions for which a Produce request must be rejected, because they lack the producer's first batch.

        A partition accepts writes again once the producer retries that batch.
        """
        if not self._gaps:
            return []
        behind = []
        for subject, batch in _batches(request):
            if batch.writer not in self._gaps:
                continue
            if batch.is_first:
                self._close(batch.writer)
            elif _would_overtake(cast(BrokerServices, request.services), subject, batch.writer):
                behind.append(subject)
        return behind

    def take_delta(self, delta: MetadataDelta) -> None:
        """Close the gaps in deleted topics. Another broker may have stored the first batch, and it would never be sent again."""
        deleted = {*delta.deleted_topics, *(topic.name for topic in delta.deleted_topics.values())}
        for writer in [writer for writer in self._gaps if writer.topic in deleted]:
            self._close(writer)

    def _open(self, writer: _Writer, kept_ms: float) -> None:
        if writer not in self._gaps and len(self._gaps) < GAPS_MAX:
            self._gaps[writer] = self._clock.call_later(kept_ms, partial(self._close, writer))
            self._changed()

    def _close(self, writer: _Writer) -> None:
        self._gaps.pop(writer).cancel()
        self._changed()


def _would_overtake(services: BrokerServices, subject: RuleSubject, writer: _Writer) -> bool:
    """Whether this broker leads the partition, and its log cannot check the producer's sequence numbers yet."""
    partition = services.replica_manager.partition((subject.topic or "", writer.partition))
    if partition is None or not partition.is_leader:
        return False
    entry = partition.log.producer_state.entries.get(writer.producer_id)
    return entry is None or entry.epoch < writer.epoch


def _batches(request: InterceptedRequest) -> Iterator[tuple[RuleSubject, _Batch]]:
    """Yield each batch in the request that comes from an idempotent producer."""
    if request.ctx.api_key is not ApiKey.PRODUCE or request.ctx.version < PRODUCE_BATCHES_FROM:
        return
    parts = [(topic, part) for topic in request.body["topic_data"] for part in topic["partition_data"]]
    subjects = [subject for subject in request.subjects if subject.partition is not None]
    for subject, (topic, part) in zip(subjects, parts, strict=True):
        batch = _batch_of(topic.get("topic_id") or topic.get("name", ""), part["index"], part["records"] or b"")
        if batch is not None:
            yield subject, batch


def _batch_of(topic: str | uuid.UUID, partition: int, records: bytes) -> _Batch | None:
    """Return None unless the records are a batch from an idempotent producer."""
    if len(records) < HEADER_BYTES:
        return None
    header = read_header(records)
    if header.producer_id < 0:
        return None
    return _Batch(_Writer(header.producer_id, header.producer_epoch, topic, partition), is_first=header.base_sequence == 0)
