"""Tracks a log's idempotent and transactional producers to detect duplicate batches and sequence gaps.

As in Kafka, metadata for each producer's last five batches is kept in memory, but snapshots store only the newest batch. The state can
always be rebuilt from an older snapshot by replaying the batches that follow it.
"""

import contextlib
import struct
from collections.abc import Iterable, Iterator
from typing import Final

from crc32c import crc32c

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.producers.producer_entry import NO_EPOCH, BatchMetadata, ProducerEntry
from kafkalab.engine.log.producers.transaction_checks import Verification, check_first_sequence, check_marker, check_verified
from kafkalab.engine.log.segments.txn_index import AbortedTransaction
from kafkalab.engine.record.batch import (
    CONTROL_BIT,
    NO_SEQUENCE,
    SEQUENCE_MAX,
    TRANSACTIONAL_BIT,
    BatchHeader,
    Buffer,
    records_of,
)
from kafkalab.engine.record.control import ControlType, decode_end_transaction_marker, decode_key

PRODUCER_ID_EXPIRATION_MS: Final = 86_400_000

_SNAPSHOT_VERSION: Final = 1
_SNAPSHOT_HEAD: Final = struct.Struct(">hI")
_SNAPSHOT_COUNT: Final = struct.Struct(">i")
_SNAPSHOT_ENTRY: Final = struct.Struct(">qhiqiqiq")


class CorruptProducerSnapshot(Exception):
    """Raised when a file is not a valid producer snapshot."""


class ProducerState:
    """The state of each producer, keyed by producer id. Call :meth:`check` before an append and :meth:`update` after it."""

    __slots__ = ("_ended", "_open", "_verifications", "entries")

    def __init__(self) -> None:
        self.entries: dict[int, ProducerEntry] = {}
        # Maps the first offset of each open transaction to its producer id, oldest first.
        self._open: dict[int, int] = {}
        # The (first offset, last offset) of each completed transaction whose commit or abort marker is still above the high watermark.
        self._ended: list[tuple[int, int]] = []
        # For each producer id, tracks whether the transaction coordinator has confirmed that this partition is part of the producer's
        # transaction. Used only on the leader.
        self._verifications: dict[int, Verification] = {}

    def last_stable_offset(self, high_watermark: int) -> int:
        """Return the first offset of the oldest unstable transaction, or the high watermark if there is none.

        A transaction is unstable while it is open or its marker is above the high watermark.
        """
        if not self._open and not self._ended:
            return high_watermark
        stable = min(next(iter(self._open), high_watermark), high_watermark)
        if self._ended:
            self._ended = [ended for ended in self._ended if ended[1] >= high_watermark]
        return min(stable, min(self._ended)[0]) if self._ended else stable

    @property
    def oldest_open_producer(self) -> int:
        """The id of the producer with the oldest open transaction, or -1 if there is none. That transaction keeps the last stable offset
        from advancing.
        """
        return next(iter(self._open.values()), -1)

    def open_transactions(self) -> Iterator[tuple[int, int, int]]:
        """Yield (first offset, exclusive end offset, producer id) for each open transaction, oldest first."""
        for first_offset, producer_id in self._open.items():
            batches = self.entries[producer_id].batches
            yield first_offset, (batches[-1].last_offset if batches else first_offset) + 1, producer_id

    def check(self, header: BatchHeader, where: object) -> BatchMetadata | None:
        """Validate the sequence number of a client batch. If the batch is a duplicate, return the metadata of the original batch.

        If the producer has no epoch, this method still detects duplicates, but does not check for gaps in the sequence numbers.

        :raises ApiError: INVALID_PRODUCER_EPOCH for a fenced producer, OUT_OF_ORDER_SEQUENCE_NUMBER if sequence numbers were skipped, or
            INVALID_TXN_STATE for a batch that does not belong to the producer's transaction.
        """
        entry = self.entries.get(header.producer_id)
        is_transactional = header.attributes & TRANSACTIONAL_BIT
        if entry is None:
            # Accept any sequence number from an unknown producer. Its state may have expired, or been deleted along with its records.
            if is_transactional:
                self._check_transaction_start(header, None, where)
            return None
        first_sequence = header.base_sequence
        if header.producer_epoch == entry.epoch:
            if (original := entry.find_batch(first_sequence, header.last_sequence)) is not None:
                return original
            if is_transactional and entry.transaction_first_offset < 0:
                self._check_transaction_start(header, entry, where)
            if entry.epoch == NO_EPOCH:
                return None
            expected_after = entry.last_sequence
            if first_sequence != (expected_after + 1) & SEQUENCE_MAX:
                raise ApiError(
                    Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    f"Out of order sequence number for producer {header.producer_id} in partition {where}: "
                    f"{first_sequence} (incoming seq. number), {expected_after} (current end sequence number)",
                )
        elif header.producer_epoch < entry.epoch:
            raise _fenced(header.producer_id, header.producer_epoch, entry, where)
        else:
            if is_transactional:
                self._check_transaction_start(header, entry, where)
            if first_sequence != 0 and entry.epoch != NO_EPOCH:
                raise ApiError(
                    Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    f"Invalid sequence number for new epoch of producer {header.producer_id} in partition {where}: "
                    f"{header.producer_epoch} (request epoch), {first_sequence} (seq. number), {entry.epoch} (current producer epoch)",
                )
        if entry.transaction_first_offset >= 0 and not is_transactional:
            raise ApiError(
                Errors.INVALID_TXN_STATE, f"Expected transactional write from producer {header.producer_id} in partition {where}"
            )
        return None

    def _check_transaction_start(self, header: BatchHeader, entry: ProducerEntry | None, where: object) -> None:
        verification = self._verifications.get(header.producer_id)
        check_verified(verification, where)
        assert verification is not None
        check_first_sequence(verification, header, where, is_new=entry is None or not entry.batches)

    def check_coordinator_batch(self, header: BatchHeader, data: Buffer, pos: int, transaction_version: int, where: object) -> None:
        """Validate a batch written by a coordinator: either a transaction marker or a transactional offset commit.

        :raises ApiError: if the producer or the coordinator is fenced, or the partition does not belong to the transaction.
        """
        entry = self.entries.get(header.producer_id)
        if header.is_control:
            (marker,) = records_of(data, pos, header)
            check_marker(entry, header, decode_end_transaction_marker(marker.value), transaction_version, where)
            return
        if entry is not None and header.producer_epoch < entry.epoch:
            raise _fenced(header.producer_id, header.producer_epoch, entry, where)
        if entry is None or entry.transaction_first_offset < 0 or header.producer_epoch != entry.epoch:
            check_verified(self._verifications.get(header.producer_id), where)

    def is_fenced(self, producer_id: int, epoch: int) -> bool:
        """Whether the log has already seen a newer epoch for this producer."""
        entry = self.entries.get(producer_id)
        return entry is not None and epoch < entry.epoch

    def begin_verification(
        self, producer_id: int, epoch: int, first_sequence: int, *, adds_partition: bool, now_ms: int
    ) -> Verification | None:
        """Start verifying that this partition belongs to the producer's transaction. The transaction coordinator must confirm this before
        the first batch is appended.

        Return an object that tracks the verification. All requests that arrive before the first append share this object. Return None if
        the transaction has already written to this log.
        """
        entry = self.entries.get(producer_id)
        if entry is not None and epoch == entry.epoch and entry.transaction_first_offset >= 0:
            return None
        verification = self._verifications.get(producer_id)
        if verification is None:
            verification = Verification(epoch, first_sequence, adds_partition=adds_partition, started_ms=now_ms)
            self._verifications[producer_id] = verification
        else:
            verification.requested_again(epoch, first_sequence)
        return verification

    def update(self, header: BatchHeader, first_offset: int) -> None:
        """Update the producer state for a batch that was appended at ``first_offset``."""
        entry = self.entries.get(header.producer_id)
        if entry is None:
            entry = self.entries[header.producer_id] = ProducerEntry(header.producer_id, header.producer_epoch)
        elif entry.epoch != header.producer_epoch:
            entry.begin_epoch(header.producer_epoch)
        entry.last_timestamp = header.max_timestamp
        if header.attributes & CONTROL_BIT:
            verification = self._verifications.get(header.producer_id)
            # A marker normally cancels the producer's pending verification. With transaction version 2, however, a verification with the
            # same producer epoch as the marker must be kept. It belongs to the producer's next transaction, which started before the marker
            # was written.
            if verification is not None and not (verification.adds_partition and verification.epoch == header.producer_epoch):
                del self._verifications[header.producer_id]
            # A commit or abort marker ends the transaction.
            if entry.transaction_first_offset >= 0:
                self._open.pop(entry.transaction_first_offset, None)
                self._ended.append((entry.transaction_first_offset, first_offset))
                entry.transaction_first_offset = -1
            return
        last_offset = first_offset + header.last_offset_delta
        entry.add_batch(BatchMetadata(header.base_sequence, header.last_sequence, first_offset, last_offset, header.max_timestamp))
        if header.attributes & TRANSACTIONAL_BIT:
            self._verifications.pop(header.producer_id, None)
            if entry.transaction_first_offset < 0:
                entry.transaction_first_offset = first_offset
                self._open[first_offset] = header.producer_id

    def update_from(self, header: BatchHeader, data: Buffer, pos: int = 0) -> AbortedTransaction | None:
        """Update the producer state from the batch at position ``pos`` in ``data``.

        If the batch is an abort marker, return the aborted transaction.
        """
        if not header.is_control:
            self.update(header, header.base_offset)
            return None
        entry = self.entries.get(header.producer_id)
        first_offset = entry.transaction_first_offset if entry is not None else -1
        self.update(header, header.base_offset)
        aborted: AbortedTransaction | None = None
        # If the marker cannot be decoded, the transaction coordinator's epoch remains unknown.
        with contextlib.suppress(ApiError, StopIteration):
            marker = next(records_of(data, pos, header))
            if first_offset >= 0 and decode_key(marker.key) is ControlType.ABORT:
                last_offset = header.base_offset
                stable = next(iter(self._open), last_offset + 1)
                aborted = AbortedTransaction(header.producer_id, first_offset, last_offset, stable)
            self.entries[header.producer_id].coordinator_epoch = decode_end_transaction_marker(marker.value)
        return aborted

    def expire(self, wall_ms: int, expiration_ms: int = PRODUCER_ID_EXPIRATION_MS) -> None:
        """Remove producers that have been idle for ``expiration_ms`` and have no open transaction.

        Pending transaction verifications that are older than ``expiration_ms`` are also removed.
        """
        gone = [
            producer_id
            for producer_id, entry in self.entries.items()
            if entry.transaction_first_offset < 0 and wall_ms - entry.last_timestamp >= expiration_ms
        ]
        for producer_id in gone:
            del self.entries[producer_id]
        for producer_id in [pending_id for pending_id, entry in self._verifications.items() if wall_ms - entry.started_ms >= expiration_ms]:
            del self._verifications[producer_id]

    def clear(self) -> None:
        self.entries.clear()
        self._open.clear()
        self._ended.clear()
        self._verifications.clear()

    def dump(self) -> bytes:
        """Serialize the state in the snapshot file format."""
        parts = [_SNAPSHOT_COUNT.pack(len(self.entries))]
        for entry in self.entries.values():
            batches = entry.batches
            last = batches[-1] if batches else None
            parts.append(
                _SNAPSHOT_ENTRY.pack(
                    entry.producer_id,
                    entry.epoch,
                    last.last_sequence if last else NO_SEQUENCE,
                    last.last_offset if last else -1,
                    last.last_offset - last.first_offset if last else 0,
                    entry.last_timestamp,
                    entry.coordinator_epoch,
                    entry.transaction_first_offset,
                )
            )
        content = b"".join(parts)
        return _SNAPSHOT_HEAD.pack(_SNAPSHOT_VERSION, crc32c(content)) + content

    @classmethod
    def load(cls, content: bytes) -> ProducerState:
        """Parse the contents of a snapshot file.

        :raises CorruptProducerSnapshot: if the snapshot is invalid.
        """
        head = _SNAPSHOT_HEAD.size
        if len(content) < head + _SNAPSHOT_COUNT.size:
            raise CorruptProducerSnapshot(f"the snapshot is too short ({len(content)} bytes)")
        version, checksum = _SNAPSHOT_HEAD.unpack_from(content)
        if version != _SNAPSHOT_VERSION:
            raise CorruptProducerSnapshot(f"Snapshot contained an unknown file version {version}")
        computed = crc32c(memoryview(content)[head:])
        if computed != checksum:
            raise CorruptProducerSnapshot(f"Snapshot is corrupt (CRC is no longer valid). Stored crc: {checksum}. Computed crc: {computed}")
        (count,) = _SNAPSHOT_COUNT.unpack_from(content, head)
        start = head + _SNAPSHOT_COUNT.size
        if count < 0 or start + count * _SNAPSHOT_ENTRY.size > len(content):
            raise CorruptProducerSnapshot(f"the snapshot declares {count} entries but contains {len(content) - start} bytes of entry data")
        state = cls()
        state._restore(_SNAPSHOT_ENTRY.iter_unpack(content[start : start + count * _SNAPSHOT_ENTRY.size]))
        return state

    def _restore(self, rows: Iterable[tuple[int, ...]]) -> None:
        for producer_id, epoch, last_sequence, last_offset, delta, timestamp, coordinator_epoch, transaction_first_offset in rows:
            entry = ProducerEntry(producer_id, epoch)
            entry.coordinator_epoch = coordinator_epoch
            entry.transaction_first_offset = transaction_first_offset
            entry.last_timestamp = timestamp
            # Use the offset to determine whether the snapshot includes a batch for this producer. The sequence number cannot be used for
            # this, because transactional offset commits do not have one.
            if last_offset >= 0:
                first_sequence = (last_sequence - delta) & SEQUENCE_MAX
                entry.add_batch(BatchMetadata(first_sequence, last_sequence, last_offset - delta, last_offset, timestamp))
            self.entries[producer_id] = entry
        self._open = {
            entry.transaction_first_offset: entry.producer_id
            for entry in sorted(self.entries.values(), key=lambda producer: producer.transaction_first_offset)
            if entry.transaction_first_offset >= 0
        }


def _fenced(producer_id: int, epoch: int, entry: ProducerEntry, where: object) -> ApiError:
    return ApiError(
        Errors.INVALID_PRODUCER_EPOCH,
        f"Epoch of producer {producer_id} in {where} is {epoch}, which is smaller than the last seen epoch {entry.epoch}",
    )
