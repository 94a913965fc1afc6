"""Tracks transactions during compaction.

Compaction never goes past the last stable offset, so it sees only completed transactions. Aborted records are removed immediately. A marker
is kept until all of its transaction's batches have been removed, and then for another ``delete.retention.ms``. This ensures that a consumer
that has read the transaction's records also sees the marker.
"""

import heapq
from collections.abc import Iterable
from typing import NamedTuple

from kafkalab.engine.log.segments.txn_index import AbortedTransaction
from kafkalab.engine.record.batch import BatchHeader
from kafkalab.engine.record.control import ControlType


class _OngoingAbort(NamedTuple):
    entry: AbortedTransaction
    has_batches: bool


class CleanedTransactions:
    """Tracks transaction state as the cleaner scans a log.

    The caller must pass in every batch in order. A segment's aborted transactions must be added before any of its batches.
    """

    __slots__ = ("_aborted", "_committed", "_pending", "retained")

    def __init__(self) -> None:
        # A heap of the aborted transactions that the cleaner has not reached yet, ordered by first offset.
        self._pending: list[tuple[int, int, AbortedTransaction]] = []
        self._aborted: dict[int, _OngoingAbort] = {}
        self._committed: set[int] = set()
        self.retained: list[AbortedTransaction] = []
        """The aborted transactions that still have batches in the compacted log. The caller writes them to the new transaction index and
        clears the list.
        """

    def add_aborted(self, transactions: Iterable[AbortedTransaction]) -> None:
        for entry in transactions:
            heapq.heappush(self._pending, (entry.first_offset, entry.producer_id, entry))

    def on_marker(self, header: BatchHeader, control_type: ControlType | None) -> bool:
        """Process a transaction marker, and return whether it is obsolete. A marker becomes obsolete once compaction has removed every
        batch in its transaction.

        :param control_type: the marker's type, or None for an empty control batch.
        """
        self._advance_to(header.last_offset)
        if control_type is None:
            return True
        if control_type is ControlType.ABORT:
            ongoing = self._aborted.pop(header.producer_id, None)
            if ongoing is not None and ongoing.has_batches:
                self.retained.append(ongoing.entry)
                return False
            return True
        if control_type is ControlType.COMMIT:
            if header.producer_id in self._committed:
                self._committed.discard(header.producer_id)
                return False
            return True
        return False

    def on_records(self, header: BatchHeader) -> bool:
        """Process a data batch, and return whether it belongs to an aborted transaction."""
        if self._pending:
            self._advance_to(header.last_offset)
        if not header.is_transactional:
            return False
        ongoing = self._aborted.get(header.producer_id)
        if ongoing is None:
            self._committed.add(header.producer_id)
            return False
        if not ongoing.has_batches:
            self._aborted[header.producer_id] = ongoing._replace(has_batches=True)
        return True

    def _advance_to(self, offset: int) -> None:
        pending = self._pending
        while pending and pending[0][0] <= offset:
            entry = heapq.heappop(pending)[2]
            # Ignore duplicates: a transaction that spans several segments is added once per segment.
            self._aborted.setdefault(entry.producer_id, _OngoingAbort(entry, False))
