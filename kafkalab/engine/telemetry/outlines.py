"""A structural summary of a replica's log: leader epochs, transactions, compaction gaps and cleaner state.

All end offsets are exclusive. Times use the broker's wall clock.
"""

from enum import StrEnum
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

EPOCHS_REPORTED_MAX: Final = 64
"""The maximum number of leader epochs reported. If there are more, only the newest epochs are reported."""
TRANSACTIONS_REPORTED_MAX: Final = 64
"""The maximum number of open transactions, and of aborted transactions, that are reported per replica.

The oldest open transactions and the newest aborted transactions are kept.
"""
HOLES_TOLD_MAX: Final = 256


class OutlineKey(NamedTuple):
    node_id: int
    topic: str
    partition: int
    kind: str = "outline"

    @staticmethod
    def spec() -> KeySpec[OutlineLevel]:
        return KeySpec(OutlineLevel, Lifetime.NODE)


class EpochStart(NamedTuple):
    """The start offset of a leader epoch that has records in the log."""

    epoch: int
    start_offset: int


class TransactionRange(NamedTuple):
    """The offset range of an open or aborted transaction.

    For an open transaction, the range ends at its last record. For an aborted transaction, it ends at the abort marker. The range may also
    contain records that are not part of the transaction.
    """

    first_offset: int
    end_offset: int
    producer_id: int
    is_aborted: bool


class Truncation(NamedTuple):
    """The offset range that a follower truncated from its log because the leader did not have those records."""

    first_offset: int
    end_offset: int
    at_ms: float


class CleanerState(StrEnum):
    """The cleaner's state for a log."""

    WAITING = "waiting"
    DUE = "due"  # the log will be selected for compaction the next time the cleaner runs
    RUNNING = "running"
    OFF = "off"
    MOVING = "moving"  # the log is being copied to another directory
    FAILED = "failed"


class CleanerLimit(StrEnum):
    """The constraint that determines where the cleanable range of a log ends."""

    ACTIVE_SEGMENT = "active segment"
    OPEN_TRANSACTION = "open transaction"
    HIGH_WATERMARK = "high watermark"
    MIN_LAG = "min.compaction.lag.ms"


class CleanerFacts(NamedTuple):
    """The values that the cleaner uses to decide whether to compact a log."""

    state: CleanerState = CleanerState.WAITING
    first_uncleanable_offset: int = 0
    limit: CleanerLimit = CleanerLimit.ACTIVE_SEGMENT
    limit_ends_ms: int = -1  # for MIN_LAG, the time when the first uncleanable segment becomes old enough to compact
    clean_bytes: int = 0
    cleanable_bytes: int = 0  # the number of dirty bytes below the first uncleanable offset
    min_dirty_ratio: float = 0.5
    is_overdue: bool = False  # True if a dirty record is older than max.compaction.lag.ms
    cause: str = ""  # the reason for the failure; set only in the FAILED state


class OutlineLevel(NamedTuple):
    """A summary of one replica's log, as reported by its broker.

    A change to the leader epochs is published with the replica's next offset update. Any other change is published with the next update to
    its segment list.
    """

    epochs: tuple[EpochStart, ...] = ()
    transactions: tuple[TransactionRange, ...] = ()  # sorted by first offset
    holes: tuple[tuple[int, int], ...] = ()  # sorted (first offset, end offset) ranges removed by compaction on this replica
    holes_from: int = 0  # gaps below this offset are omitted from ``holes``
    truncation: Truncation | None = None  # the most recent truncation since the broker started
    cleaner: CleanerFacts | None = None  # None if compaction is not enabled for the log
    delete_horizon_ms: int = -1  # when compaction can remove the oldest remaining tombstone or marker; -1 if there is none
    rolls_after_ms: int = -1  # the active segment is rolled when a record with a later timestamp is appended; -1 if the segment is empty
    # The interval between compaction checks, or between retention checks if the log is not compacted. -1 if the interval was not reported.
    check_interval_ms: int = -1


NO_OUTLINE: Final = OutlineLevel()
