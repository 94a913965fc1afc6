"""Tracks which records still exist in the current partition leader's log.

An (epoch, offset) pair permanently identifies a record. Offsets are reused after a truncation, but never within the same leader epoch. To
check whether a leader has a record, look up where the record's epoch ends in the leader's log. The record is present if its offset is below
that end offset (KIP-101).
"""

import sys
from typing import Final

from kafkalab.analysis.telemetry.ledger import LedgerStep
from kafkalab.engine.telemetry.ledger_reports import LeaderBounds

OPEN_END: Final = sys.maxsize
EPOCHS_KEPT_MAX: Final = 1_024
_FIRST_LEADER: Final = LedgerStep(leader_epoch=0)


class Lineage:
    """The leader epoch history of one partition. Brokers do not report a log's initial state, so the history assumes that the log started
    out empty.
    """

    def __init__(self) -> None:
        self.leader = _FIRST_LEADER
        """The most recent leader change."""
        self.start_offset = 0
        self.deleted_ms = -1.0
        self.unobserved_end = 0
        """The end offset of the records that were written before the cluster started."""
        self.cut: tuple[tuple[int, int, int], ...] = ()
        """The offset ranges that were in the previous leader's log but are missing from the current leader's log, as (epoch, start,
        end).
        """
        self._bounds: dict[int, tuple[int, int]] = {0: (0, OPEN_END)}
        self._deleted: dict[int, int] = {}
        """Maps each epoch to the offset below which its records were removed by retention or a DeleteRecords request."""
        self._successors: dict[int, LedgerStep] = {}
        self._divergence_offsets: tuple[tuple[int, int], ...] = ()

    def kept_end(self, leader_epoch: int) -> int:
        """Return the offset up to which this epoch's records have survived. Any records that were written in the epoch at or after that
        offset are considered lost.
        """
        if leader_epoch > self.leader.leader_epoch:
            return OPEN_END
        return max(self._bounds.get(leader_epoch, (0, 0))[1], self._deleted.get(leader_epoch, 0))

    def has(self, leader_epoch: int, offset: int) -> bool:
        """Whether a record is accounted for: it is either still in the log or was deleted intentionally. Returns False for a lost
        record.
        """
        return offset < self.kept_end(leader_epoch)

    def successor(self, leader_epoch: int) -> LedgerStep:
        """Return the leader change that ended or truncated the given epoch."""
        return self._successors.get(leader_epoch, self.leader)

    def common_end(self, leader_epoch: int) -> int:
        """The offset up to which an earlier leader's log matches the current log."""
        if leader_epoch >= self.leader.leader_epoch:
            return OPEN_END
        return min((offset for epoch, offset in self._divergence_offsets if epoch > leader_epoch), default=OPEN_END)

    def begin(self, node_id: int, log: LeaderBounds) -> bool:
        """Update the leader epoch history from the log offsets that a leader reported. Return whether this is a new leader."""
        if log.leader_epoch <= self.leader.leader_epoch:
            return False
        entries = [(epoch, start) for epoch, start in log.epochs if epoch < log.leader_epoch]
        # Prefer the epoch's recorded start offset to the log end offset. The first report for an epoch may be sent well after the epoch
        # started, for example when records are deleted. By then, the log may have grown.
        entries.append((log.leader_epoch, dict(log.epochs).get(log.leader_epoch, log.end_offset)))
        ends = [start for _, start in entries[1:]] + [OPEN_END]
        bounds = {epoch: (start, end) for (epoch, start), end in zip(entries, ends, strict=True)}
        # Mark the records before the log start offset as deleted. The log keeps no epoch entries for them, so they would otherwise appear
        # to be lost.
        self._delete_before(log.start_offset, log.at_ms)
        parting = max(
            [log.start_offset, *(min(end, self._bounds[epoch][1]) for epoch, (_, end) in bounds.items() if epoch in self._bounds)]
        )
        self.leader = LedgerStep(log.at_ms, node_id, log.leader_epoch, parting)
        for epoch, (_, end) in self._bounds.items():
            if bounds.get(epoch, (0, 0))[1] < end:
                self._successors[epoch] = self.leader
        self.cut = tuple((epoch, max(start, parting), end) for epoch, (start, end) in self._bounds.items() if end > parting)
        self._divergence_offsets = (*self._divergence_offsets, (log.leader_epoch, parting))[-EPOCHS_KEPT_MAX:]
        self._bounds = bounds
        self.start_offset = log.start_offset
        for by_epoch in (self._deleted, self._successors):
            for epoch in sorted(by_epoch)[:-EPOCHS_KEPT_MAX]:
                del by_epoch[epoch]
        return True

    def delete(self, log: LeaderBounds) -> None:
        """Record a leader's log start offset."""
        if log.leader_epoch == self.leader.leader_epoch:
            self._delete_before(log.start_offset, log.at_ms)

    def _delete_before(self, offset: int, at_ms: float) -> None:
        if offset > self.start_offset:
            self.start_offset, self.deleted_ms = offset, at_ms
            for epoch, (start, end) in self._bounds.items():
                if start < offset:
                    self._deleted[epoch] = max(self._deleted.get(epoch, 0), min(end, offset))
