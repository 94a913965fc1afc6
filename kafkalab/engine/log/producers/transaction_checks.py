"""The checks that a partition leader runs on a transaction's first batch and on its end marker.

The first batch is accepted only if the transaction coordinator knows that the partition belongs to the transaction (KIP-890). Otherwise the
coordinator would never write a marker to the partition. The transaction would hang, and the last stable offset could not advance.
"""

from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.producers.producer_entry import ProducerEntry
from kafkalab.engine.record.batch import BatchHeader

EPOCH_MAX: Final = 32_767
STRICT_FROM: Final = 2
"""The first transaction version that bumps the producer epoch at the end of every transaction."""


class Verification:
    """Tracks whether the transaction coordinator has confirmed that this partition belongs to a transaction. The object is kept until the
    transaction's first batch or its marker is appended.
    """

    __slots__ = ("adds_partition", "epoch", "first_sequence", "is_verified", "started_ms")

    def __init__(self, epoch: int, first_sequence: int, *, adds_partition: bool, started_ms: int) -> None:
        self.epoch = epoch
        self.first_sequence = first_sequence
        """The lowest sequence number that the producer has sent. If the batch with this sequence number is retried, no later batch may be
        appended before it.
        """
        self.adds_partition = adds_partition
        """Whether the coordinator adds the partition to the transaction implicitly, as it does in transaction version 2."""
        self.is_verified = False
        self.started_ms = started_ms

    def requested_again(self, epoch: int, first_sequence: int) -> None:
        """Update the producer epoch and the lowest sequence number when the producer sends another batch. This method is called only until
        the transaction's first batch has been appended.
        """
        if epoch > self.epoch:
            self.epoch, self.first_sequence = epoch, first_sequence
            self.is_verified = False
        elif epoch == self.epoch:
            self.first_sequence = min(self.first_sequence, first_sequence)


def check_verified(verification: Verification | None, where: object) -> None:
    """Check that the transaction coordinator has confirmed this partition as part of the transaction. Called for the transaction's first
    batch.

    :raises ApiError: INVALID_TXN_STATE if the coordinator has not confirmed the partition.
    """
    if verification is None or not verification.is_verified:
        raise ApiError(Errors.INVALID_TXN_STATE, f"Record was not part of an ongoing transaction in partition {where}")


def check_first_sequence(verification: Verification, header: BatchHeader, where: object, *, is_new: bool) -> None:
    """Check the sequence number of a transaction's first batch.

    :param is_new: whether this is the first batch that the producer has written to this log in its current epoch.
    :raises ApiError: OUT_OF_ORDER_SEQUENCE_NUMBER if an earlier batch is missing.
    """
    sequence = header.base_sequence
    expected = 0 if verification.adds_partition and is_new else verification.first_sequence
    if sequence > expected:
        raise ApiError(
            Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            f"Out of order sequence number for producer {header.producer_id} in partition {where}: "
            f"{sequence} (incoming seq. number), {expected} (earliest seen sequence)",
        )


def check_marker(entry: ProducerEntry | None, header: BatchHeader, coordinator_epoch: int, transaction_version: int, where: object) -> None:
    """Validate a transaction marker against the producer's state.

    In transaction versions 0 and 1, a marker carries the same epoch as its transaction. Since version 2 it carries a higher epoch, so that
    a late marker cannot end the next transaction (KIP-1228).

    :raises ApiError: INVALID_PRODUCER_EPOCH for a late marker, TRANSACTION_COORDINATOR_FENCED for a marker from a previous coordinator.
    """
    if entry is None:
        return
    epoch = header.producer_epoch
    is_strict = transaction_version >= STRICT_FROM
    # Detect a duplicate marker, which the coordinator sends if the first response was lost. If the producer epoch is at its maximum value,
    # Kafka always accepts the duplicate.
    is_repeated = is_strict and epoch == entry.epoch and (entry.transaction_first_offset < 0 or epoch == EPOCH_MAX)
    if epoch < entry.epoch or (is_strict and epoch == entry.epoch and not is_repeated):
        raise ApiError(
            Errors.INVALID_PRODUCER_EPOCH,
            f"Epoch of producer {header.producer_id} in {where} is {epoch}, which is {'<=' if is_strict else '<'} "
            f"the last seen epoch {entry.epoch} (TV{transaction_version})",
        )
    if coordinator_epoch < entry.coordinator_epoch:
        raise ApiError(
            Errors.TRANSACTION_COORDINATOR_FENCED,
            f"Invalid coordinator epoch for producerId {header.producer_id} in partition {where}: "
            f"{coordinator_epoch} (zombie), {entry.coordinator_epoch} (current)",
        )
