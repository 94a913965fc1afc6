"""Reads a growing partition's committed records once each, without ever passing over one that it cannot read."""

import math
from collections.abc import Iterator
from typing import Final

from kafkalab.records.reading.logs import INCOMPLETE, Logs, PartitionUnavailable
from kafkalab.records.reading.scan import PartitionScan
from kafkalab.records.record import ListedRecord, TransactionStatus

FETCH_BYTES: Final = 1 << 20


class Cursor:
    """A position in one partition."""

    def __init__(self, partition: int) -> None:
        self.offset = 0
        self.read_bytes = 0
        """The size of the batches that the last call of :meth:`records` has fetched."""
        self._partition = partition

    def records(self, logs: Logs, stable_offset: int, bytes_max: float = math.inf) -> Iterator[ListedRecord]:
        """Yield the records up to ``stable_offset``, or until about ``bytes_max`` have been fetched.

        :raises PartitionUnavailable: at the first offset that cannot be read. The next call starts there again.
        """
        start = self.offset
        fetch_bytes = int(min(FETCH_BYTES, bytes_max))
        scan = PartitionScan(logs, self._partition, range(start, stable_offset), None, backwards=False, fetch_bytes=fetch_bytes)
        scan.first_fetch_bytes = fetch_bytes
        self.read_bytes = 0
        for _, _, passed, record in scan.steps():
            if record is not None and record.transaction_status is TransactionStatus.UNREADABLE:
                raise self._incomplete(logs, record.problem)
            self.offset = start + passed
            self.read_bytes = scan.size_bytes
            if record is None and self.read_bytes >= bytes_max:
                return
            if record is not None and record.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED):
                yield record
        if scan.problem:
            raise self._incomplete(logs, scan.problem)

    def _incomplete(self, logs: Logs, reason: str) -> PartitionUnavailable:
        return PartitionUnavailable(INCOMPLETE.format(partition=f"{logs.topic}-{self._partition}", reason=reason))
