"""Recognizes an idempotent batch that its producer has resent under a new producer epoch.

After OUT_OF_ORDER_SEQUENCE_NUMBER or an expired batch, a producer bumps its epoch and renumbers its unacknowledged batches (KIP-360).
Brokers report only the headers of idempotent batches, so batches are compared by CRC. The new epoch and sequence number change the CRC, but
that change can be cancelled out because CRCs are linear.
"""

from collections import deque
from collections.abc import Collection, Hashable, Mapping
from typing import NamedTuple

from crc32c import crc32c

from kafkalab.engine.record.batch import CRC_START, HEADER_BYTES, read_header


class BatchName(NamedTuple):
    """The fields by which a broker identifies an idempotent batch."""

    producer_id: int
    producer_epoch: int
    base_sequence: int


class NumberedBatch:
    """The header of a batch from an idempotent producer."""

    __slots__ = ("_contents", "_head", "is_transactional", "name")

    def __init__(self, batch: bytes) -> None:
        header = read_header(batch)
        self.name = BatchName(header.producer_id, header.producer_epoch, header.base_sequence)
        self.is_transactional = header.is_transactional
        self._head = batch[:HEADER_BYTES]
        self._contents: Hashable | None = None

    @property
    def contents(self) -> Hashable:
        """A key for comparing batches by content. Batches with the same producer and records have the same key, even if their producer
        epochs and sequence numbers differ.
        """
        if self._contents is None:
            header = read_header(self._head)
            of_header = crc32c(bytes(header.size_bytes - HEADER_BYTES), crc32c(self._head[CRC_START:]))
            self._contents = header.producer_id, header.base_timestamp, header.record_count, header.batch_length, header.crc ^ of_header
        return self._contents


def original_batch_ids(batches: Collection[NumberedBatch], answered: Collection[BatchName]) -> Mapping[BatchName, BatchName]:
    """Map each batch that was resent under a new producer epoch to its original producer ID, epoch and sequence number.

    :param answered: the batches for which the producer has read a successful response. The producer would not resend these batches.
    """
    # A transactional producer aborts its transaction instead of resending batches with new sequence numbers. The records in its next
    # transaction count as new records.
    by_name = {batch.name: batch for batch in batches if not batch.is_transactional}
    if len({name[:2] for name in by_name}) == len({name.producer_id for name in by_name}):
        return {}
    first: dict[BatchName, BatchName] = {}
    unanswered: dict[Hashable, deque[BatchName]] = {}
    for name, batch in sorted(by_name.items()):
        equal = unanswered.setdefault(batch.contents, deque())
        if equal and equal[0].producer_epoch < name.producer_epoch:
            earlier = equal.popleft()
            first[name] = first.get(earlier, earlier)
        if name not in answered:
            equal.append(name)
    return first
