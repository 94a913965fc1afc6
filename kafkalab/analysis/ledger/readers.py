"""Keeps the ledger's counts for the consumer groups that read a partition."""

import math
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.ledger.lineage import OPEN_END, Lineage
from kafkalab.analysis.ledger.matching import Matcher
from kafkalab.analysis.ledger.passages import GroupPassage, Visit, VisitLog
from kafkalab.analysis.ledger.progress import GroupProgress, Markers
from kafkalab.analysis.ledger.totals import TopicTotals
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.engine.telemetry.ledger_reports import ConnectionId, Given, GroupOffset, LogPlace

GROUPS_MAX: Final = 128
"""The maximum number of groups tracked per partition. The oldest is evicted."""


class PartitionReaders:
    """The groups that read one partition."""

    def __init__(self, place: LogPlace, lineage: Lineage, totals: TopicTotals) -> None:
        self.markers = Markers()
        self.log_end = 0
        self.visit_log = VisitLog()
        self._unreported_end = 0
        """Records below this offset may have been fetched without the ledger's knowledge."""
        self._place = place
        self._lineage = lineage
        self._totals = totals
        self._groups: dict[str, GroupProgress] = {}
        self._changed: dict[str, None] = {}
        self._entries: dict[str, tuple[LedgerEntry, ...]] = {}
        """The ledger entries, keyed by group. Groups without entries are omitted."""
        self._settled_start = self._settled_end = 0
        """The log start and end offsets at the time when the per-group counts were last updated."""
        self.matcher = Matcher(lineage, self._groups, self._count, self._note_waiting, self._mark_ambiguous)

    def take(self, fact: Given | GroupOffset, left: Mapping[ConnectionId, float]) -> None:
        """Process one item from a broker's ledger report. Items must be passed in chronological order.

        ``left`` holds the times at which clients closed their coordinator connections.
        """
        if isinstance(fact, Given):
            if fact.leader_epoch >= self._lineage.leader.leader_epoch:
                self.log_end = max(self.log_end, fact.end_offset)
            if fact.share_group:
                self._get_or_create_group(fact.share_group)
                self._count(fact.share_group, fact, is_new_consumer=False)
            else:
                self.matcher.fetched(fact)
            return
        progress = self._get_or_create_group(fact.group)
        self.visit_log.committed(fact, self._lineage.leader.leader_epoch)
        if not fact.is_commit:
            self.matcher.looked_up(fact, left.get(fact.connection, math.inf))
        lookup = self.matcher.latest_lookup(fact, fact.group)
        if lookup is None or not lookup.ambiguous_groups:
            progress.committed(fact, has_fetched_offset=lookup is not None)
            self._changed[fact.group] = None

    def _get_or_create_group(self, group: str) -> GroupProgress:
        if group not in self._groups:
            self._groups[group] = GroupProgress(group, self._place, self._lineage, self.markers)
            if len(self._groups) > GROUPS_MAX:
                self.remove(next(iter(self._groups)))
                self._unreported_end = max(self._unreported_end, self.log_end)
        return self._groups[group]

    def remove(self, group: str) -> bool:
        """Remove a group, and return whether it was known."""
        progress = self._groups.pop(group, None)
        if progress is not None:
            self._totals.replace_share(group, progress.share, None)
            self._totals.set_fetched(group, self._place.partition, range(0))
            self._changed.pop(group, None)
            self._entries.pop(group, None)
            self.visit_log.forget(group)
        return progress is not None

    def is_observed(self, offset: int) -> bool:
        """Whether every fetch of a record was reported."""
        return offset >= max(self._lineage.unobserved_end, self._unreported_end)

    def passages(self, offset: int) -> dict[str, GroupPassage]:
        """Return what each group has done with a record."""
        is_observed, positions = self.is_observed(offset), self.matcher.positions()
        return {
            group: progress.passage(offset, positions.get(group, -1), is_observed=is_observed)
            for group, progress in self._groups.items()
            if progress.is_reading or group in positions or "shared_client_id" in progress.limits
        }

    def visits(self, offsets: Sequence[int]) -> dict[int, list[Visit]]:
        """Return the known fetches and commits of some sorted offsets."""
        ungrouped = VisitLog()
        for given in self.matcher.unmatched():
            ungrouped.fetched(NO_GROUP, given)
        visits: dict[int, list[Visit]] = {offset: [] for offset in offsets}
        for log in (self.visit_log, ungrouped):
            for offset, visit in log.visits(offsets):
                visits[offset].append(visit)
        return visits

    def settle(self) -> list[LedgerEntry]:
        """Update the topic's totals, and return the ledger entries for all groups."""
        for group in self._take_changed():
            progress = self._groups[group]
            self._totals.set_fetched(group, self._place.partition, progress.fetched)
            share, entries = progress.counts(self.log_end)
            if share is not progress.share:
                self._totals.replace_share(group, progress.share, share)
                progress.share = share
            if entries:
                self._entries[group] = entries
            else:
                self._entries.pop(group, None)
        return [entry for entries in self._entries.values() for entry in entries]

    def _take_changed(self) -> dict[str, None]:
        """Return the groups whose record counts may have changed.

        Every group that has ledger entries is included, because a transaction marker that is reported late can change those entries.
        """
        changed, self._changed = self._changed | dict.fromkeys(self._entries), {}
        if self._lineage.start_offset != self._settled_start:
            changed |= dict.fromkeys(self._groups)
        elif self.log_end != self._settled_end:
            end = self._settled_end
            changed |= {
                group: None
                for group, progress in self._groups.items()
                if progress.last_commit is not None and progress.last_commit.offset > end
            }
        self._settled_start, self._settled_end = self._lineage.start_offset, self.log_end
        return changed

    def truncate(self, offset: int, log_end: int) -> None:
        """Handle a leader change in which the new leader's log matches the old leader's log only up to ``offset``."""
        self.log_end = log_end
        self._unreported_end = min(self._unreported_end, log_end)
        self.markers.truncate(offset)
        for progress in self._groups.values():
            progress.truncate(offset)
        self._changed = dict.fromkeys(self._groups)

    def mark_gap(self) -> None:
        """Record that the partition leader did not report some fetches."""
        self._unreported_end = OPEN_END
        for progress in self._groups.values():
            progress.reset_ranges(self.log_end)
            progress.limits |= {"unreported"}
        self._changed = dict.fromkeys(self._groups)

    def clear(self) -> None:
        """Clear the history of delivered records, but keep the mapping of connections to groups."""
        self.matcher.clear()
        self.visit_log.trim(0)
        self._unreported_end = max(self._unreported_end, self.log_end)
        for progress in self._groups.values():
            progress.clear()
        self._changed = dict.fromkeys(self._groups)

    def _count(self, group: str, given: Given, is_new_consumer: bool) -> None:
        if (progress := self._groups.get(group)) is not None:
            progress.gave(given, is_new_consumer=is_new_consumer)
            self.visit_log.fetched(group, given)
            self._changed[group] = None

    def _note_waiting(self, group: str, given: Given) -> None:
        if (progress := self._groups.get(group)) is not None and given.start_offset <= self.log_end:
            progress.waits_at(given)
            self._changed[group] = None

    def _mark_ambiguous(self, group: str) -> None:
        if (progress := self._groups.get(group)) is not None:
            progress.reset_ranges(self.log_end)
            progress.limits |= {"shared_client_id"}
            self._changed[group] = None
