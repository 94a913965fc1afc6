"""Counts the records that brokers rejected. A record that is retried is counted only once.

A batch with a permanent error always counts as rejected. After a retriable error, the broker cannot tell whether the producer retried the
batch or gave up. Such a batch counts as rejected until the producer's next successful write to the partition.
"""

from typing import Final

from kafkalab.engine.telemetry.ledger_reports import Rejection

PENDING_MAX: Final = 256


class PendingRejections:
    """The rejected batches that one producer may still retry on one partition."""

    def __init__(self) -> None:
        self.records = 0
        self.last_ms = 0.0
        self._batches: list[Rejection] = []

    def add(self, rejection: Rejection) -> int:
        """Add a rejected batch, and return how many of its records had not already been counted as rejected."""
        repeated = sum(batch.records for batch in self._batches if _repeats(rejection, batch))
        others = [batch for batch in self._batches if not _repeats(rejection, batch)]
        self._batches = [*others[-PENDING_MAX:], rejection._replace(records=max(rejection.records, repeated))]
        added = max(0, rejection.records - repeated)
        self.records += added
        self.last_ms = max(self.last_ms, rejection.at_ms)
        return added


def _repeats(later: Rejection, earlier: Rejection) -> bool:
    """Whether a batch repeats records from an earlier batch. A retried batch is not always identical to the original: some clients regroup
    the records, and others reset the timestamps.
    """
    overlaps = later.first_timestamp <= earlier.last_timestamp and earlier.first_timestamp <= later.last_timestamp
    return later.checksum == earlier.checksum or (overlaps and later.records != earlier.records)
