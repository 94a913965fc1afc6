"""Finds a topic's records in the captured requests of a recording file."""

import struct
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.protocol.apis import ApiRole
from kafkalab.engine.record.batch import BatchHeader, read_header
from kafkalab.engine.telemetry.events import TopicCreated
from kafkalab.engine.telemetry.outlines import TRANSACTIONS_REPORTED_MAX, TransactionRange
from kafkalab.records.reading.query import RecordedBatch, RecordedPartition
from kafkalab.records.record import TransactionStatus
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition

_BATCH_START: Final = struct.Struct(">qii")
"""A batch's base offset, length and leader epoch."""


class SeenBatch(NamedTuple):
    """A complete batch in a Produce request or a fetch response."""

    at_ms: float
    partition: int
    header: BatchHeader
    data: bytes


def seen_batches(rows: Iterable[Row], topic: str) -> list[SeenBatch]:
    """Return the batches of a topic whose offsets are known, in the order in which they were seen. This can be slow."""
    own = (row for row in rows if row.role in (ApiRole.WRITE, ApiRole.READ) and topic in row.topics)
    return sorted((batch for row in own for batch in _batches_in(row, topic)), key=lambda batch: batch.at_ms)


def _batches_in(row: Row, topic: str) -> Iterator[SeenBatch]:
    is_write = row.role is ApiRole.WRITE
    for facts in partitions_of(row):
        if facts.topic != topic or facts.error_code or (is_write and facts.offset < 0):
            continue
        offset = facts.offset
        for batch in facts.batches:
            if batch.is_whole:
                data = bytes(batch.record_set[batch.position : batch.position + batch.header.size_bytes])
                if is_write:
                    # The broker assigns the base offset and the leader epoch, which the checksum does not cover. The epoch is unknown.
                    data = _BATCH_START.pack(offset, batch.header.batch_length, -1) + data[_BATCH_START.size :]
                yield SeenBatch(row.at_ms + row.latency_ms, facts.partition, read_header(data), data)
            offset += batch.header.record_count


def created_at(cluster: ClusterModel, topic: str) -> float:
    """Return when a topic was last created, or 0 if that was before the recording."""
    return max((event.at_ms for event in cluster.events.find(TopicCreated) if event.topic == topic), default=0.0)


def recorded_partitions(cluster: ClusterModel, topic: str, seen: Iterable[SeenBatch], at_ms: float) -> dict[int, RecordedPartition]:
    """Return the captured contents of a topic at the moment ``at_ms``, which is the moment that ``cluster`` shows."""
    created_ms = created_at(cluster, topic)
    partitions = cluster.topics[topic].partitions
    logs: dict[int, dict[int, SeenBatch]] = {number: {} for number in partitions}
    for batch in seen:
        if created_ms <= batch.at_ms <= at_ms and batch.partition in logs:
            logs[batch.partition][batch.header.base_offset] = batch
    return {number: _recorded(partition, logs[number]) for number, partition in partitions.items()}


def _recorded(partition: Partition, by_offset: dict[int, SeenBatch]) -> RecordedPartition:
    kept: list[SeenBatch] = []
    for _, batch in sorted(by_offset.items()):
        # Batches overlap if offsets were reused after a truncation. The one that was seen last is in the log.
        if not kept or kept[-1].header.next_offset <= batch.header.base_offset:
            kept.append(batch)
        elif kept[-1].at_ms < batch.at_ms:
            kept[-1] = batch
    ranges = {transaction for replica in partition.replicas.values() for transaction in replica.outline.transactions}
    # Replicas report only their newest aborted transactions. Leave out older transactional batches, whose outcome is unknown.
    aborted = sorted(transaction.first_offset for transaction in ranges if transaction.is_aborted)
    known_from = aborted[-TRANSACTIONS_REPORTED_MAX] if len(aborted) >= TRANSACTIONS_REPORTED_MAX else 0
    known = (batch for batch in kept if not batch.header.is_transactional or batch.header.base_offset >= known_from)
    batches = tuple(RecordedBatch(batch.header, batch.data, _transaction_status(ranges, batch.header)) for batch in known)
    return RecordedPartition(range(max(partition.log_start_offset, 0), max(partition.high_watermark, 0)), batches)


def _transaction_status(transactions: Iterable[TransactionRange], header: BatchHeader) -> TransactionStatus:
    for transaction in transactions if header.is_transactional else ():
        if transaction.producer_id == header.producer_id and transaction.first_offset <= header.base_offset < transaction.end_offset:
            return TransactionStatus.ABORTED if transaction.is_aborted else TransactionStatus.UNDECIDED
    return TransactionStatus.PLAIN
