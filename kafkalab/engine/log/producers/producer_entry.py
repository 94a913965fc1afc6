"""The state that a log keeps for one producer."""

import struct
from typing import Final, NamedTuple

from kafkalab.engine.record.batch import NO_SEQUENCE

BATCHES_KEPT: Final = 5
NO_EPOCH: Final = -1

_BATCH: Final = struct.Struct("iiqqq")
"""The fields of :class:`BatchMetadata`."""


class BatchMetadata(NamedTuple):
    """Metadata for one of a producer's most recent batches."""

    first_sequence: int
    last_sequence: int
    first_offset: int
    last_offset: int
    timestamp: int


class ProducerEntry:
    """The state of one producer id on one partition.

    Every replica keeps an entry for a day after the producer's last write, so the batches are packed to keep it small.
    """

    __slots__ = ("_batches", "coordinator_epoch", "epoch", "last_sequence", "last_timestamp", "producer_id", "transaction_first_offset")

    def __init__(self, producer_id: int, epoch: int) -> None:
        self.producer_id = producer_id
        self.coordinator_epoch = -1
        self.transaction_first_offset = -1
        self.last_timestamp = -1
        self.begin_epoch(epoch)

    def begin_epoch(self, epoch: int) -> None:
        """Set the epoch, and drop the batches of the previous epoch."""
        self.epoch = epoch
        self.last_sequence = NO_SEQUENCE
        self._batches = b""

    @property
    def batches(self) -> list[BatchMetadata]:
        """The most recent batches, oldest first."""
        return [BatchMetadata(*fields) for fields in _BATCH.iter_unpack(self._batches)]

    def add_batch(self, batch: BatchMetadata) -> None:
        """Add a batch, and drop the oldest if there are more than ``BATCHES_KEPT``."""
        batches = self._batches + _BATCH.pack(*batch)
        self._batches = batches[-BATCHES_KEPT * _BATCH.size :]
        self.last_sequence = batch.last_sequence

    def find_batch(self, first_sequence: int, last_sequence: int) -> BatchMetadata | None:
        """Return the recent batch with these sequence numbers."""
        for first, last, first_offset, last_offset, timestamp in _BATCH.iter_unpack(self._batches):
            if first == first_sequence and last == last_sequence:
                return BatchMetadata(first, last, first_offset, last_offset, timestamp)
        return None
