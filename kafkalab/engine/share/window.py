"""Tracks a share-partition's in-flight offsets as *runs*. A run is a range of consecutive offsets that have the same state.

The runs cover every offset from the start offset to the end offset. A fetch adds one run, and an acknowledgement completes that run. The
cost of these operations does not depend on the number of records. A run is split only when its records end up in different states.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import IntEnum
from itertools import takewhile
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.protocol.share_state_topic import StateBatch
from kafkalab.engine.share.settings import DeliverySettings


class DeliveryState(IntEnum):
    """The delivery state of a record. The values match the codes that the share coordinator stores."""

    AVAILABLE = 0
    ACQUIRED = 1
    ACKNOWLEDGED = 2
    ARCHIVING = 3
    ARCHIVED = 4


AVAILABLE: Final = DeliveryState.AVAILABLE
ACQUIRED: Final = DeliveryState.ACQUIRED
DONE: Final = frozenset({DeliveryState.ACKNOWLEDGED, DeliveryState.ARCHIVED})
_FIRST: Final = attrgetter("first")
_END: Final = attrgetter("end")


class LockHolder(NamedTuple):
    member_id: str
    client_id: str


NO_HOLDER: Final = LockHolder("", "")


@dataclass(slots=True, eq=False)
class OffsetRun:
    """A range of consecutive offsets that have the same delivery state, from ``first`` (inclusive) to ``end`` (exclusive)."""

    first: int
    end: int
    state: DeliveryState = AVAILABLE
    delivery_count: int = 0
    width: int = 0
    """The size of the offset range that contained these records when they were first delivered. Used to limit how many records are
    redelivered at a time.
    """
    holder: LockHolder = NO_HOLDER
    lock_ends_ms: float = 0.0
    is_pending: bool = False
    """True until the share coordinator has persisted this offset range's state. Until then, the range cannot be split or delivered."""
    is_rejected: bool = False
    is_exhausted: bool = False
    """Whether these records were released after reaching the delivery limit."""

    @property
    def is_available(self) -> bool:
        return self.state is AVAILABLE and not self.is_pending


class DeliveryPlan(NamedTuple):
    """The offsets to deliver next, which are the available offsets from ``first`` (inclusive) to ``end`` (exclusive)."""

    first: int
    end: int
    end_max: int  # the delivery may be extended up to this offset so that it ends on a batch boundary


class DeliveryWindow:
    """The in-flight offsets of a share-partition.

    All records below ``start_offset`` have reached a final state. Records at or above ``end_offset`` have never been delivered.

    :raises ApiError: UNKNOWN_SERVER_ERROR, as in Kafka, if the stored state batches are inconsistent.
    """

    def __init__(self, start_offset: int, stored: Iterable[StateBatch] = ()) -> None:
        self.start_offset = self.end_offset = start_offset
        self.runs: list[OffsetRun] = []
        self.may_have_available = True
        """If False, the search for available records is skipped. Any code that makes records available must set this to True."""
        for batch in stored:
            first, end = max(batch.first_offset, start_offset), batch.last_offset + 1
            if batch.first_offset < end <= start_offset:
                continue
            if not self.end_offset <= first < end or batch.delivery_state not in list(DeliveryState) or batch.delivery_count < 0:
                raise ApiError(Errors.UNKNOWN_SERVER_ERROR, f"The stored state contains an invalid batch: {batch}")
            self._extend(first)
            # Make acquired records available again, because acquisition locks do not survive a leader change.
            state = AVAILABLE if batch.delivery_state == ACQUIRED else DeliveryState(batch.delivery_state)
            self.runs.append(OffsetRun(first, end, state, batch.delivery_count, end - first))
            self.end_offset = end
        self.advance(self.first_unfinished())

    def plan(self, wanted: int, bound: int, settings: DeliverySettings) -> DeliveryPlan | None:
        """Select up to ``wanted`` offsets below ``bound`` for the next delivery. Redeliveries come first, followed by new offsets if the
        in-flight window has room.

        If a record crashes its consumer, all records delivered with it fail too. Like Kafka, the broker tries to isolate the bad record.
        Once half of the allowed delivery attempts have failed, each further attempt delivers fewer records at a time. On the last attempt,
        each record is delivered alone.
        """
        runs = [run for run in self.runs if run.is_available and run.first < bound] if self.may_have_available else []
        self.may_have_available = bool(runs) or self.end_offset > bound
        limit = settings.delivery_limit
        suspect_from = max(2, (limit + 1) // 2)
        suspect = next((run for run in runs if run.delivery_count >= suspect_from), None)
        if suspect is None:
            if (new_end := min(bound, self.start_offset + settings.locks_max)) > self.end_offset:
                runs.append(OffsetRun(self.end_offset, new_end))
        elif suspect is runs[0]:
            count = suspect.delivery_count
            wanted = 1 if count >= limit - 1 else min(wanted, max(1, suspect.width >> (count - suspect_from + 1)))
            runs = list(takewhile(lambda run: run.delivery_count == count, runs))
        else:
            runs, bound = runs[: runs.index(suspect)], suspect.first
        if not runs:
            return None
        for run in runs:
            end = min(run.end, run.first + wanted, bound)
            wanted -= end - run.first
            if not wanted:
                break
        return DeliveryPlan(runs[0].first, end, end if suspect is runs[0] else bound)

    def between(self, first: int, end: int) -> list[OffsetRun]:
        """Return the in-flight offset ranges that overlap the range from ``first`` to ``end``."""
        return self.runs[bisect_right(self.runs, first, key=_END) : bisect_left(self.runs, end, key=_FIRST)]

    def count_available(self, first: int, end: int) -> int:
        return end - first - sum(min(end, run.end) - max(first, run.first) for run in self.between(first, end) if not run.is_available)

    def cut(self, first: int, end: int, state: DeliveryState) -> list[OffsetRun]:
        """Split the in-flight offset ranges at ``first`` and ``end``. Return the ranges between those offsets that are in ``state``.

        The caller may modify the returned ranges.
        """
        self._extend(end)
        for offset in (first, end):
            at = bisect_right(self.runs, offset, key=_END)
            if at < len(self.runs) and (run := self.runs[at]).first < offset and run.state is state and not run.is_pending:
                self.runs.insert(at + 1, replace(run, first=offset))
                run.end = offset
        return [run for run in self.between(first, end) if run.state is state and not run.is_pending]

    def _extend(self, end: int) -> None:
        if end > self.end_offset:
            self.runs.append(OffsetRun(self.end_offset, end))
            self.end_offset = end

    def first_unfinished(self) -> int:
        """Return the offset that will become the start offset once the pending state changes are persisted."""
        return next((run.first for run in self.runs if run.state not in DONE), self.end_offset)

    def advance(self, start_offset: int) -> None:
        """Discard the offsets before a new start offset."""
        if start_offset > self.start_offset:
            del self.runs[: bisect_right(self.runs, start_offset, key=_END)]
            if self.runs:
                self.runs[0].first = start_offset
            self.start_offset, self.end_offset = start_offset, max(start_offset, self.end_offset)
