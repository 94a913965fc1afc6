"""Defines how the ledger represents a produce attempt. Also limits the rate at which the ledger decodes records."""

import struct
from collections.abc import Hashable
from typing import Final

from kafkalab.analysis.ledger.renumbering import NumberedBatch
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import read_header, records_of
from kafkalab.engine.telemetry.ledger_reports import Attempt, BatchFate, ConnectionId

DECODED_BURST_MAX: Final = 200_000
DECODED_PER_MS: Final = 20
"""The maximum number of records to decode per millisecond. This limits retry detection to about 10% of a CPU core, even if batches fail
continuously.
"""
ATTEMPT_BYTES: Final = 600
FINGERPRINT_BYTES: Final = 280
"""Memory estimates. ``ATTEMPT_BYTES`` is the size of one produce attempt, excluding its batch. ``FINGERPRINT_BYTES`` is the size of one
decoded record, including the per-record overhead of a ``FailedRun``.
"""

RecordFingerprint = tuple[Hashable, int]
"""The fingerprint used to recognize a resent record, as (identity, timestamp)."""
RequestNumber = tuple[ConnectionId, int]
"""Identifies a Produce request by its connection and its sequence number on that connection."""


class DecodingAllowance:
    """Limits the rate at which records are decoded."""

    def __init__(self) -> None:
        self._left = float(DECODED_BURST_MAX)
        self._at_ms = 0.0

    def refill(self, now_ms: float) -> None:
        """Refill the token bucket that limits how many records are decoded, based on the elapsed time."""
        if now_ms > self._at_ms:
            self._left = min(DECODED_BURST_MAX, self._left + (now_ms - self._at_ms) * DECODED_PER_MS)
            self._at_ms = now_ms

    def take(self, records: int) -> bool:
        """Try to reserve capacity for decoding ``records`` records, and return whether the reservation succeeded."""
        if records > self._left:
            return False
        self._left -= records
        return True


class Sent:
    """One attempt to produce a batch, together with the data decoded from that batch."""

    __slots__ = (
        "attempt",
        "first_timestamp",
        "has_failed",
        "has_keyless",
        "is_idempotent",
        "last_timestamp",
        "numbered",
        "origin",
        "prints",
        "records",
    )

    def __init__(self, attempt: Attempt) -> None:
        header = read_header(attempt.batch)
        self.attempt = attempt
        self.has_failed = attempt.fate in (BatchFate.ERROR, BatchFate.NO_ANSWER)
        self.has_keyless = False
        """Whether a record has no key. Known only after the batch has been decoded."""
        self.records = header.record_count
        self.first_timestamp, self.last_timestamp = header.base_timestamp, max(header.base_timestamp, header.max_timestamp)
        self.is_idempotent = header.producer_id >= 0
        self.prints: list[RecordFingerprint | None] | None = None
        """The fingerprints of the batch's records. An idempotent batch has a single fingerprint for the whole batch. An entry is set to
        None once the record's outcome is final.
        """
        self.numbered = NumberedBatch(attempt.batch) if self.is_idempotent else None
        if self.numbered is not None:
            self.prints = [(self.numbered.name, 0)]
        self.origin: tuple[ConnectionId, int, int, int] = (attempt.connection, attempt.number, 0, header.base_timestamp)
        """Where the batch's last record was first seen, as (connection, request number, index in the batch, record timestamp)."""

    @property
    def size_bytes(self) -> int:
        return ATTEMPT_BYTES + len(self.attempt.batch) + FINGERPRINT_BYTES * len(self.prints or ())

    @property
    def request(self) -> RequestNumber:
        return self.attempt.connection, self.attempt.number

    def disregard(self, error: str) -> None:
        """Record that the producer treated this successful batch as failed, because another partition in its request returned ``error``."""
        self.attempt, self.has_failed = self.attempt._replace(fate=BatchFate.DISREGARDED, error=error), True

    def contents(self, allowance: DecodingAllowance) -> list[Hashable] | None:
        """Return a value that is equal for batches with the same keys, values and headers, or None if the batch cannot be decoded."""
        if self.prints is None:
            self.decode(allowance)
        return None if self.prints is None else [fingerprint and fingerprint[0] for fingerprint in self.prints]

    def decode(self, allowance: DecodingAllowance) -> None:
        """Compute a hash of each record in the batch, if possible, and then release the raw bytes."""
        batch = self.attempt.batch
        header = read_header(batch)
        if header.size_bytes > len(batch):
            return
        if allowance.take(max(0, self.records)):
            try:
                records = list(records_of(batch, 0, header))
                self.prints = [(hash(record[2:]), record.timestamp) for record in records]
                self.has_keyless = any(record.key is None for record in records)
            except ApiError, struct.error:
                self.prints = []  # The broker rejected this batch as malformed, so it has no records to fingerprint.
            self.attempt = self.attempt._replace(batch=b"")
