"""The outline of a replica's log: leader epochs, transactions, holes, and what the cleaner makes of it.

All ends are exclusive. Times are by the broker's wall clock.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Final, NamedTuple

EPOCHS_TOLD_MAX: Final = 64
"""The newest ones."""
TRANSACTIONS_TOLD_MAX: Final = 64
"""This many of the oldest open transactions, and of the newest aborted ones."""
HOLES_TOLD_MAX: Final = 256


class OutlineKey(NamedTuple):
    node_id: int
    topic: str
    partition: int
    kind: str = "outline"


class EpochStart(NamedTuple):
    """A leader epoch that has records in the log."""

    epoch: int
    start_offset: int


class TransactionRange(NamedTuple):
    """An open transaction up to its last record, or an aborted one with its marker. Other producers' records may lie between."""

    first_offset: int
    end_offset: int
    producer_id: int
    is_aborted: bool


class Truncation(NamedTuple):
    """A tail that a follower cut off, because the leader did not have it."""

    first_offset: int
    end_offset: int
    at_ms: float


class CleanerState(StrEnum):
    """What the cleaner does about a log."""

    WAITING = "waiting"
    DUE = "due"  # its next look for work finds the log
    RUNNING = "running"
    OFF = "off"
    MOVING = "moving"  # the log is being copied to another directory
    FAILED = "failed"


class CleanerLimit(StrEnum):
    """Why the part of a log that can be compacted ends where it does."""

    ACTIVE_SEGMENT = "active segment"
    OPEN_TRANSACTION = "open transaction"
    HIGH_WATERMARK = "high watermark"
    MIN_LAG = "min.compaction.lag.ms"


class CleanerFacts(NamedTuple):
    """The numbers by which the cleaner decides on a compacted log."""

    state: CleanerState = CleanerState.WAITING
    first_uncleanable_offset: int = 0
    limit: CleanerLimit = CleanerLimit.ACTIVE_SEGMENT
    limit_ends_ms: int = -1  # for MIN_LAG: when the segment there is old enough
    clean_bytes: int = 0
    cleanable_bytes: int = 0  # dirty, and before the first uncleanable offset
    min_dirty_ratio: float = 0.5
    is_overdue: bool = False  # a dirty record is older than max.compaction.lag.ms
    cause: str = ""  # of FAILED


class OutlineLevel(NamedTuple):
    """One replica, reported by its broker. New epochs are reported with the offsets, the rest with the segments."""

    epochs: tuple[EpochStart, ...] = ()
    transactions: tuple[TransactionRange, ...] = ()  # by first offset
    holes: tuple[tuple[int, int], ...] = ()  # (first offset, end offset) of what this replica's compactions removed, in order
    holes_from: int = 0  # holes before this offset are left out
    truncation: Truncation | None = None  # the last one since the broker started
    cleaner: CleanerFacts | None = None  # None: the log is not compacted
    delete_horizon_ms: int = -1  # from then on a compaction removes the oldest tombstone or marker that it has kept; -1: none
    rolls_after_ms: int = -1  # a record with a later timestamp rolls the active segment; -1: that is empty
    check_interval_ms: int = -1  # how often the cleaner, or for other logs retention, looks at the log; -1: not reported


NO_OUTLINE: Final = OutlineLevel()
