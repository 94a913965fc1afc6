"""Tracks which records of a partition were delivered to a group."""

from array import array
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import Final

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.passages import GroupPassage, application_of
from kafkalab.analysis.ledger.spans import without
from kafkalab.analysis.ledger.totals import EMPTY_SHARE, GroupShare
from kafkalab.analysis.telemetry.ledger import LedgerCause, LedgerEntry, LedgerKind, LedgerLimit, LedgerStep
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset, LogPlace

RANGES_MAX: Final = 256
"""The maximum number of delivered offset ranges kept per consumer group. The same limit applies to redelivered ranges.

Evicted ranges are still included in the record counts.
"""
MARKERS_MAX: Final = 16_384


class Markers:
    """Stores the offsets of a partition's most recent transaction markers, so that the markers are not counted as records."""

    def __init__(self) -> None:
        self._offsets = array("q")

    def add(self, offset: int) -> None:
        """Record the offset of a transaction marker."""
        self.truncate(offset)
        self._offsets.append(offset)
        if len(self._offsets) > MARKERS_MAX:
            del self._offsets[: MARKERS_MAX // 4]

    def truncate(self, offset: int) -> None:
        """Remove the transaction markers at or after an offset."""
        del self._offsets[bisect_left(self._offsets, offset) :]

    def records(self, start: int, end: int) -> int:
        """Return the number of offsets in a range, excluding transaction markers."""
        return end - start - (bisect_left(self._offsets, end) - bisect_left(self._offsets, start))


class GroupProgress:
    """A consumer group's progress in a partition. A record counts as skipped if it is between the group's initial and current positions but
    was never delivered.
    """

    def __init__(self, group: str, place: LogPlace, lineage: Lineage, markers: Markers) -> None:
        self.group = group
        self.last_given: Given | None = None
        self.last_commit: GroupOffset | None = None
        """The group's latest commit. It is cleared if the group later fetches from an earlier offset."""
        self.limits: frozenset[LedgerLimit] = EMPTY_SHARE.limits
        self.share: GroupShare | None = None
        """This partition's current contribution to the topic's totals."""
        self.fetched_again = 0
        self.is_reading = False
        """Whether the group has a committed offset or has fetched records.

        Looking up the group's offsets does not count as reading, because tools do that even for groups that do not exist.
        """
        self._is_shared = False
        """Whether this is a share group. For a share group, records count as skipped only if they were deleted.

        Gaps that were not caused by deletion are normal for a share group. The leader does not deliver aborted records, and members acquire
        records out of order.
        """
        self._place = place
        self._lineage = lineage
        self._markers = markers
        self._given: Sequence[tuple[int, int]] = ()
        self._delivered_then_lost: tuple[tuple[int, int, int], ...] = ()
        """Offset ranges that were delivered and later lost, as (leader epoch, start, end). They are remembered because an unclean election
        can restore the records.
        """
        self._first_offset = -1
        self._position = -1
        self._jumps: dict[int, tuple[LedgerCause, LedgerStep, LedgerStep]] = {}
        """The reason for each jump in the group's position, keyed by the offset that the group jumped to."""
        self._repeats: tuple[LedgerEntry, ...] = ()
        self._skipped_earlier = 0
        self._rewound_from = -1
        """The offset that was committed before the consumer rewound, or -1 if it has not rewound since the last commit."""

    @property
    def fetched(self) -> range:
        """The contiguous range of delivered offsets that ends with the latest fetch.

        An empty range is returned if the actual range is unknown, or if the group is rereading records below its committed offset.
        """
        if self._is_shared or self._position < self._rewound_from:
            return range(0)
        return next((range(low, self._position) for low, high in self._given if low < self._position <= high), range(0))

    def committed(self, fact: GroupOffset, *, has_fetched_offset: bool) -> None:
        """Record the group's committed offset. If the offset was committed in a transaction, it is not reported here until a consumer
        fetches it.

        :param has_fetched_offset: whether the client has sent an OffsetFetch request for this group since the cluster started.
        """
        if not has_fetched_offset and self.last_given is None and self._first_offset < self._lineage.unobserved_end:
            # This consumer was already running before the cluster restarted. If a start position was recorded, it came from another
            # client's offset lookup, so discard it.
            self._first_offset = self._position = -1
        if fact.offset < 0 or (self.last_commit is not None and self.last_commit.offset == fact.offset):
            return
        self.last_commit, self.is_reading = fact, True
        self._rewound_from = -1
        # The consumer may already have fetched beyond this offset, if the cluster was restarted while the consumer kept running.
        may_have_prefetched = fact.is_commit and fact.offset < self._lineage.unobserved_end
        if self._first_offset < 0 and not may_have_prefetched:
            self._first_offset = self._position = fact.offset

    def gave(self, given: Given, *, is_new_consumer: bool) -> None:
        """Record the offsets that the group's fetches returned."""
        start, end = given.start_offset, min(given.end_offset, self._lineage.common_end(given.leader_epoch))
        step = _step_of(given)
        self._is_shared = bool(given.share_group)
        cause: LedgerCause = "not_accepted" if self._is_shared else "new_consumer" if is_new_consumer else "seek"
        if start > self._position >= 0:
            self._jumps[start] = self._explain_jump(start, step)
        for low, high in self._given:
            if (low := max(low, start)) < (high := min(high, end)):
                self._record_repeat(low, high, cause, step, given)
        if self.last_commit is not None and start < self.last_commit.offset and given.order_ms > self.last_commit.order_ms:
            self._rewound_from = self.last_commit.offset
            self.last_commit = None
        self.last_given, self.is_reading = given, True
        if start < end:
            self._first_offset = start if self._first_offset < 0 else min(self._first_offset, start)
            self._position = max(self._position, end) if self._is_shared else end
            self._add(start, end)

    def waits_at(self, given: Given) -> None:
        """Record where the group's consumer fetches without getting records, as it does after a reset to the end of the log."""
        is_outdated = self.last_given is not None and given.order_ms < self.last_given.order_ms
        if given.start_offset > self._position >= 0 and not is_outdated and not self._is_shared:
            self._jumps[given.start_offset] = self._explain_jump(given.start_offset, _step_of(given))
            self._position = given.start_offset
            self._trim_jumps()

    def truncate(self, offset: int) -> None:
        """Handle a log truncation: offsets from ``offset`` onward will be reused for other records."""
        self._first_offset, self._position = min(self._first_offset, offset), min(self._position, offset)
        if not (self._given or self._delivered_then_lost):
            return
        cut = [(epoch, max(low, start), min(high, end)) for epoch, start, end in self._lineage.cut for low, high in self._given]
        self._given = [(low, min(high, offset)) for low, high in self._given if low < offset]
        lost = []
        for epoch, start, end in (*self._delivered_then_lost, *cut):
            kept_end = max(start, min(end, self._lineage.kept_end(epoch)))
            if start < kept_end:
                self._add(start, kept_end)
            if kept_end < end:
                lost.append((epoch, kept_end, end))
        self._delivered_then_lost = tuple(lost[-RANGES_MAX:])

    def reset_ranges(self, log_end: int) -> None:
        """Discard the delivered offset ranges, but keep the record counts. Called when the ranges can no longer be determined."""
        self._skipped_earlier += sum(entry.records for entry in self._gaps(self._frontier(log_end)))
        self._given, self._delivered_then_lost, self._jumps = (), (), {}
        self._first_offset = self._position = -1
        self.last_commit = None

    def clear(self) -> None:
        """Reset the group's progress, but remember which consumer fetched last."""
        self.reset_ranges(0)
        self.fetched_again = self._skipped_earlier = 0
        self.is_reading = False
        self._repeats, self.limits = (), EMPTY_SHARE.limits

    def is_ahead(self, offset: int) -> bool:
        """Whether an offset is past the last record delivered to the group."""
        return not self._given or offset > self._given[-1][1]

    def passage(self, offset: int, position: int, *, is_observed: bool) -> GroupPassage:
        """Return what the group has done with a record.

        :param position: an offset that the group's consumer has reached, or -1.
        :param is_observed: whether every fetch of the record was reported.
        """
        is_certain = is_observed and "shared_client_id" not in self.limits and not ("bounds" in self.limits and offset < self._first_offset)
        has_fetched = any(low <= offset < high for low, high in self._given) or (False if is_certain else None)
        committed = -1 if self.last_commit is None else self.last_commit.offset
        has_passed = not self._is_shared and offset < max(self._position, position, committed)
        return GroupPassage("" if self.last_given is None else application_of(self.last_given), has_fetched, has_passed, committed)

    def counts(self, log_end: int) -> tuple[GroupShare | None, tuple[LedgerEntry, ...]]:
        """Return the group's counts of refetched and skipped records, and its newest ledger entries. The counts are None if the group does
        not consume this partition.
        """
        frontier = self._frontier(log_end)
        gaps = tuple(self._gaps(frontier)) if frontier > self._first_offset else ()
        if not (gaps or self.fetched_again or self._skipped_earlier or self.limits):
            return EMPTY_SHARE if self.is_reading else None, ()
        skipped = self._skipped_earlier + sum(entry.records for entry in gaps)
        return GroupShare(self.fetched_again, skipped, self.limits), self._repeats + gaps

    def _frontier(self, log_end: int) -> int:
        """Return the offset up to which all records have been either consumed or skipped by the group. Offsets beyond the log end do not
        count as skipped.
        """
        commit = self.last_commit
        return max(self._position, self._lineage.start_offset, -1 if commit is None else min(commit.offset, log_end))

    def _gaps(self, frontier: int) -> Iterator[LedgerEntry]:
        if self._first_offset < 0:
            return
        for start, end in without(self._first_offset, frontier, self._given):
            landing = min((offset for offset in self._jumps if offset >= end), default=None)
            cause, step, other = self._explain_jump(end, LedgerStep()) if landing is None else self._jumps[landing]
            if (records := self._markers.records(start, end)) and (cause == "deleted" or not self._is_shared):
                yield self._entry("skipped", start, end, records, cause, step, other, step.at_ms)

    def _explain_jump(self, offset: int, fetch: LedgerStep) -> tuple[LedgerCause, LedgerStep, LedgerStep]:
        commit, lineage = self.last_commit, self._lineage
        # If the records at the group's previous position were deleted, treat that as the reason why the group skipped ahead. This applies
        # even if the new position is past the log start offset, because the consumer may have reset to the end of the log after
        # OFFSET_OUT_OF_RANGE.
        if offset <= lineage.start_offset or (self._position < lineage.start_offset and (commit is None or commit.offset < offset)):
            deletion = LedgerStep(lineage.deleted_ms, lineage.leader.node_id, lineage.leader.leader_epoch, lineage.start_offset)
            return "deleted", deletion, self._last_step
        if commit is not None and commit.offset >= offset and (fetch.at_ms < 0 or commit.offset == offset):
            return (
                "commit",
                LedgerStep(commit.at_ms, commit.connection[0], -1, commit.offset, commit.client_id, commit.application),
                self._last_step,
            )
        return "seek", fetch, self._last_step

    @property
    def _last_step(self) -> LedgerStep:
        last = self.last_given
        return (
            LedgerStep()
            if last is None
            else LedgerStep(last.last_ms, last.connection[0], last.leader_epoch, last.end_offset, last.client_id, last.application)
        )

    def _record_repeat(self, start: int, end: int, cause: LedgerCause, step: LedgerStep, given: Given) -> None:
        records, last_ms = sum(self._markers.records(*part) for part in without(start, end, given.holes)), given.last_ms
        if given.is_vague:
            self.limits |= {"bounds"}
        self.fetched_again += records
        if self._repeats and (last := self._repeats[-1]).end_offset == start == self._position and not self._is_shared:
            self._repeats = (*self._repeats[:-1], last._replace(end_offset=end, records=last.records + records, last_ms=last_ms))
        elif records:
            entry = self._entry("fetched_again", start, end, records, cause, step, self._last_step, last_ms)
            self._repeats = (*self._repeats, entry)[-RANGES_MAX:]

    def _add(self, start: int, end: int) -> None:
        apart = [(low, high) for low, high in self._given if high < start or low > end]
        touching = [(start, end), *((low, high) for low, high in self._given if high >= start and low <= end)]
        self._given = sorted([*apart, (min(low for low, _ in touching), max(high for _, high in touching))])
        if len(self._given) > RANGES_MAX:
            first_offset = self._given[1][0]
            self._skipped_earlier += sum(entry.records for entry in self._gaps(first_offset))
            self._first_offset = first_offset
            self._given = self._given[1:]
            self.limits |= {"bounds"}
        self._trim_jumps()

    def _trim_jumps(self) -> None:
        if len(self._jumps) > RANGES_MAX:
            del self._jumps[next(iter(self._jumps))]

    def _entry(
        self, kind: LedgerKind, start: int, end: int, records: int, cause: LedgerCause, step: LedgerStep, other: LedgerStep, last_ms: float
    ) -> LedgerEntry:
        return LedgerEntry(kind, self._place.topic, self._place.partition, start, end, records, cause, step, other, last_ms, self.group)


def _step_of(given: Given) -> LedgerStep:
    return LedgerStep(given.at_ms, given.connection[0], given.leader_epoch, given.start_offset, given.client_id, given.application)
