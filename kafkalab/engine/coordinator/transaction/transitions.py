"""State transitions for a transactional id. Each transition takes the last committed record and returns the next record to write.

Starting with transaction version 2, every commit or abort bumps the producer epoch (KIP-890), so that late requests from the finished
transaction are fenced. A producer that has exhausted its epochs continues with a new producer id. Older clients keep their epoch until they
are reinitialized.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any, Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.transaction.states import VALID_PREVIOUS, TransactionState
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue, TransactionPartitions

NO_PRODUCER_ID: Final = -1
NO_TIMESTAMP: Final = -1
EPOCH_MAX: Final = 2**15 - 1
EPOCH_BUMP_SINCE: Final = 2
"""The first transaction version in which every commit or abort bumps the epoch."""


class ProducerIdAndEpoch(NamedTuple):
    """A producer id and its epoch."""

    producer_id: int
    epoch: int


def producer_of(value: TransactionLogValue) -> ProducerIdAndEpoch:
    """Return the producer id and epoch that are currently allowed to write."""
    return ProducerIdAndEpoch(value.producer_id, value.producer_epoch)


def next_producer_of(value: TransactionLogValue) -> ProducerIdAndEpoch:
    """Return the producer id and epoch to use after the current transaction completes."""
    if value.next_producer_id != NO_PRODUCER_ID:
        return ProducerIdAndEpoch(value.next_producer_id, 0)
    return producer_of(value)


def is_exhausted(epoch: int) -> bool:
    """Whether the producer id has reached its last usable epoch. The highest possible epoch is reserved for the markers that end the last
    transaction with this id.
    """
    return epoch >= EPOCH_MAX - 1


def partitions_of(value: TransactionLogValue) -> frozenset[TopicPartition]:
    """Return the partitions in the current transaction."""
    return frozenset(
        TopicPartition(item.topic, partition) for item in value.transaction_partitions or () for partition in item.partition_ids
    )


def new_producer(producer: ProducerIdAndEpoch, *, timeout_ms: int, now_ms: int) -> TransactionLogValue:
    """Build the initial record for a new transactional id."""
    return TransactionLogValue(
        producer_id=producer.producer_id,
        producer_epoch=producer.epoch,
        transaction_timeout_ms=timeout_ms,
        transaction_status=TransactionState.EMPTY,
        transaction_partitions=None,
        transaction_last_update_timestamp_ms=now_ms,
        transaction_start_timestamp_ms=NO_TIMESTAMP,
    )


def initialize(value: TransactionLogValue, producer: ProducerIdAndEpoch, *, timeout_ms: int, now_ms: int) -> TransactionLogValue:
    """Initialize a producer for an existing transactional id."""
    return _next(
        value,
        TransactionState.EMPTY,
        now_ms,
        producer_id=producer.producer_id,
        producer_epoch=producer.epoch,
        transaction_timeout_ms=timeout_ms,
        transaction_partitions=None,
        transaction_start_timestamp_ms=NO_TIMESTAMP,
    )


def add_partitions(value: TransactionLogValue, partitions: Iterable[TopicPartition], *, version: int, now_ms: int) -> TransactionLogValue:
    """Add partitions to the transaction, starting it if necessary. ``version`` is the client's transaction version."""
    is_ongoing = value.transaction_status == TransactionState.ONGOING
    by_topic: dict[str, list[int]] = {}
    for tp in sorted(partitions_of(value).union(partitions)):
        by_topic.setdefault(tp.topic, []).append(tp.partition)
    return _next(
        value,
        TransactionState.ONGOING,
        now_ms,
        transaction_partitions=tuple(TransactionPartitions(topic=topic, partition_ids=tuple(ids)) for topic, ids in by_topic.items()),
        transaction_start_timestamp_ms=value.transaction_start_timestamp_ms if is_ongoing else now_ms,
        client_transaction_version=version,
    )


def prepare_end(
    value: TransactionLogValue,
    *,
    is_commit: bool,
    version: int,
    is_fenced: bool = False,
    next_producer_id: int = NO_PRODUCER_ID,
    now_ms: int,
) -> TransactionLogValue:
    """Build the PrepareCommit or PrepareAbort record, which makes the transaction's outcome final.

    :param version: the client's transaction version, or the cluster's transaction version if the coordinator itself ends the transaction.
    :param is_fenced: whether to fence the producer by bumping its epoch.
    """
    is_ongoing = value.transaction_status == TransactionState.ONGOING
    return _next(
        value,
        TransactionState.PREPARE_COMMIT if is_commit else TransactionState.PREPARE_ABORT,
        now_ms,
        next_producer_id=next_producer_id,
        producer_epoch=min(value.producer_epoch + (version >= EPOCH_BUMP_SINCE or is_fenced), EPOCH_MAX),
        transaction_partitions=value.transaction_partitions or (),
        transaction_start_timestamp_ms=value.transaction_start_timestamp_ms if is_ongoing else now_ms,
        client_transaction_version=version,
    )


def complete(value: TransactionLogValue, *, now_ms: int) -> TransactionLogValue:
    """Complete the transaction after all its markers are written."""
    is_commit = value.transaction_status == TransactionState.PREPARE_COMMIT
    producer = next_producer_of(value)
    return _next(
        value,
        TransactionState.COMPLETE_COMMIT if is_commit else TransactionState.COMPLETE_ABORT,
        now_ms,
        producer_id=producer.producer_id,
        producer_epoch=producer.epoch,
        next_producer_id=NO_PRODUCER_ID,
        transaction_partitions=(),
    )


def _next(value: TransactionLogValue, state: TransactionState, now_ms: int, **changes: Any) -> TransactionLogValue:
    previous = TransactionState(value.transaction_status)
    assert previous in VALID_PREVIOUS[state], f"a transactional id cannot go from {previous.name} to {state.name}"
    return replace(
        value,
        transaction_status=state,
        previous_producer_id=value.producer_id,
        transaction_last_update_timestamp_ms=now_ms,
        **changes,
    )
