"""Infers which consumer group a Fetch request belongs to.

A Fetch request does not identify its group: it has no group id, and it goes to the partition leader rather than to the coordinator. The
fetch connection is attributed to a group if the client (identified by application, instance and client id) meets one of these conditions:

* It has just requested the group's committed offset, as every consumer does before it reads.
* It was already consuming as part of the group, and is resuming from the same offset after a reconnect or a leader change.
* It commits the offsets that were delivered on this connection.

Unmatched fetches are kept, because the coordinator's report may arrive later.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.progress import GroupProgress, Markers
from kafkalab.analysis.ledger.totals import TopicTotals
from kafkalab.engine.telemetry.ledger import LedgerEntry
from kafkalab.engine.telemetry.ledger_reports import ConnectionId, Given, GroupOffset, LogPlace

GROUPS_MAX: Final = 128
CONNECTIONS_MAX: Final = 256
WAITING_MAX: Final = 64
"""The maximum number of groups, offset lookups and connections tracked per partition. The oldest entries are evicted.

``WAITING_MAX`` also limits how many fetched offset ranges are buffered for a connection until its group is known.
"""
HOLES_MAX: Final = 4_096
"""The maximum number of gaps to track in a consumer's fetched offsets while the consumer's group is still unknown.

Without this limit, the list of gaps would grow forever for a consumer that does not belong to any group.
"""
SEEK_WITHIN_MS: Final = 30_000.0
"""A consumer may look up a group's committed offset and then seek to a different offset. If it seeks within this time, its fetches are
still attributed to that group.
"""

_Client = tuple[str, str, str]


@dataclass(slots=True, eq=False)
class OffsetLookup:
    """A client's lookup of a group's committed offset."""

    fact: GroupOffset
    left_ms: float
    is_used: bool = False
    is_ambiguous: bool = False


class PartitionReaders:
    """The groups that read one partition."""

    def __init__(self, place: LogPlace, lineage: Lineage, totals: TopicTotals) -> None:
        self.markers = Markers()
        self.log_end = 0
        self._place = place
        self._lineage = lineage
        self._totals = totals
        self._groups: dict[str, GroupProgress] = {}
        self._changed: dict[str, None] = {}
        self._entries: dict[str, tuple[LedgerEntry, ...]] = {}
        """The ledger entries, keyed by group. Groups without entries are omitted."""
        self._settled_start = self._settled_end = 0
        """The log start and end offsets at the time when the per-group counts were last updated."""
        self._offset_lookups: dict[tuple[_Client, str, bool], OffsetLookup] = {}
        """Recent lookups of committed offsets, keyed by (client, group, is_latest).

        The previous lookup is kept as well as the latest one. A broker can report a fetch late, so the fetch may have used the offsets from
        the previous lookup.
        """
        self._bound: dict[ConnectionId, str | None] = {}
        """Maps each connection to its consumer group, or to None if the group is ambiguous."""
        self._waiting: dict[ConnectionId, deque[Given]] = {}

    def take(self, fact: Given | GroupOffset, left: Mapping[ConnectionId, float]) -> None:
        """Process one item from a broker's ledger report. Items must be passed in chronological order.

        ``left`` holds the times at which clients closed their coordinator connections; see :meth:`clients_left`.
        """
        if isinstance(fact, Given):
            if fact.leader_epoch >= self._lineage.leader.leader_epoch:
                self.log_end = max(self.log_end, fact.end_offset)
            if fact.share_group:
                self._get_or_create_group(fact.share_group).gave(fact, is_new_consumer=False)
                self._changed[fact.share_group] = None
            else:
                self._on_fetched(fact)
            return
        self._get_or_create_group(fact.group)
        key = (_client_of(fact), fact.group, True)
        if not fact.is_commit:
            earlier = self._offset_lookups.pop(key, None)
            if earlier is not None and not earlier.is_used:
                earlier.left_ms = min(earlier.left_ms, fact.order_ms)
                self._offset_lookups[_client_of(fact), fact.group, False] = earlier
            self._offset_lookups[key] = OffsetLookup(fact, left.get(fact.connection, math.inf))
            _trim(self._offset_lookups, CONNECTIONS_MAX)
        if key not in self._offset_lookups or not self._offset_lookups[key].is_ambiguous:
            self._groups[fact.group].committed(fact, has_fetched_offset=key in self._offset_lookups)
            self._changed[fact.group] = None

    def _get_or_create_group(self, group: str) -> GroupProgress:
        if group not in self._groups:
            self._groups[group] = GroupProgress(group, self._place, self._lineage, self.markers)
            if len(self._groups) > GROUPS_MAX:
                self.remove(next(iter(self._groups)))
        return self._groups[group]

    def remove(self, group: str) -> bool:
        """Remove a group, and return whether it was known."""
        progress = self._groups.pop(group, None)
        if progress is not None:
            self._totals.replace_share(group, progress.share, None)
            self._totals.set_fetched(group, self._place.partition, range(0))
            self._changed.pop(group, None)
            self._entries.pop(group, None)
        return progress is not None

    def clients_left(self, left: Mapping[ConnectionId, float]) -> None:
        """Record the times at which clients closed their coordinator connections."""
        for question in self._offset_lookups.values():
            question.left_ms = min(question.left_ms, left.get(question.fact.connection, math.inf))

    def settle(self) -> list[LedgerEntry]:
        """Try again to determine which consumer group sent each unattributed fetch, and update the topic's totals. Return the ledger
        entries for all groups.
        """
        for connection, waiting in list(self._waiting.items()):
            if self._bind(waiting[0]) or self._bind_by_commit(waiting):
                del self._waiting[connection]
                for index, given in enumerate(waiting):
                    self._count(given, is_new_consumer=not index)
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
        self.markers.truncate(offset)
        for progress in self._groups.values():
            progress.truncate(offset)
        self._changed = dict.fromkeys(self._groups)

    def mark_gap(self) -> None:
        """Record that the partition leader did not report some fetches."""
        for progress in self._groups.values():
            progress.reset_ranges(self.log_end)
            progress.limits |= {"unreported"}
        self._changed = dict.fromkeys(self._groups)

    def clear(self) -> None:
        """Clear the history of delivered records, but keep the mapping of connections to groups."""
        self._waiting.clear()
        for progress in self._groups.values():
            progress.clear()
        self._changed = dict.fromkeys(self._groups)

    def _on_fetched(self, given: Given) -> None:
        waiting = self._waiting.get(given.connection)
        if waiting is None:
            is_new_consumer = self._bind_by_offset_fetch(given)
            if is_new_consumer or given.connection in self._bound or self._bind_by_position(given):
                self._count(given, is_new_consumer=is_new_consumer)
            else:
                self._waiting[given.connection] = deque([given], WAITING_MAX)
                _trim(self._waiting, CONNECTIONS_MAX)
        elif waiting[-1].end_offset == given.start_offset and waiting[-1].leader_epoch == given.leader_epoch:
            waiting[-1] = _merge_fetches(waiting[-1], given)
        else:
            waiting.append(given)

    def _count(self, given: Given, *, is_new_consumer: bool) -> None:
        if (group := self._bound[given.connection]) in self._groups:
            self._groups[group].gave(given, is_new_consumer=is_new_consumer)
            self._changed[group] = None

    def _bind(self, given: Given) -> bool:
        return self._bind_by_offset_fetch(given) or self._bind_by_position(given)

    def _bind_by_offset_fetch(self, given: Given) -> bool:
        own = self._bound.get(given.connection)
        asked = [
            question
            for (client, group, _), question in self._offset_lookups.items()
            if client == _client_of(given)
            and own in (None, group)
            and not question.is_used
            and question.fact.order_ms <= given.order_ms <= question.left_ms
        ]
        if own is None and given.connection in self._bound:
            return False
        exact = [question for question in asked if question.fact.offset == given.start_offset]
        without_offset = [question for question in asked if question.fact.offset < self._lineage.start_offset]
        fitting = exact or without_offset or [question for question in asked if given.order_ms - question.fact.order_ms < SEEK_WITHIN_MS]
        if not fitting:
            return False
        if len(fitting) > 1:
            for question in fitting:
                question.is_ambiguous = True
                if (progress := self._groups.get(question.fact.group)) is not None:
                    progress.reset_ranges(self.log_end)
                    progress.limits |= {"shared_client_id"}
                    self._changed[progress.group] = None
        fitting[0].is_used = True
        self._set_binding(given.connection, None if fitting[0].is_ambiguous else fitting[0].fact.group)
        return True

    def _bind_by_position(self, given: Given) -> bool:
        distances: list[tuple[int, str]] = []
        for group, progress in self._groups.items():
            last, question = progress.last_given, self._offset_lookups.get((_client_of(given), group, True))
            if (
                last is None
                or last.share_group
                or _client_of(last) != _client_of(given)
                or (question is not None and question.left_ms < given.order_ms)
            ):
                continue
            position = min(last.end_offset, self._lineage.common_end(last.leader_epoch))
            # If the same records are fetched twice, treat the second fetch as a retry only if the leader has changed. With the same leader,
            # it is more likely that another client sent the second fetch.
            may_repeat = last.leader_epoch != given.leader_epoch and last.last_start_offset == given.start_offset
            if may_repeat or given.start_offset == position:
                distances.append((position - given.start_offset, group))
        if distances:
            self._set_binding(given.connection, min(distances)[1])
        return bool(distances)

    def _bind_by_commit(self, waiting: deque[Given]) -> bool:
        for group, progress in self._groups.items():
            commit = progress.last_commit
            if (
                commit is None
                or not commit.is_commit
                or _client_of(commit) != _client_of(waiting[0])
                or not progress.is_ahead(commit.offset)
            ):
                continue
            if any(given.start_offset < commit.offset <= given.end_offset and given.order_ms <= commit.order_ms for given in waiting):
                self._set_binding(waiting[0].connection, group)
                return True
        return False

    def _set_binding(self, connection: ConnectionId, group: str | None) -> None:
        self._bound.pop(connection, None)
        self._bound[connection] = group
        _trim(self._bound, CONNECTIONS_MAX)


def _client_of(fact: Given | GroupOffset) -> _Client:
    return fact.application, fact.instance, fact.client_id


def _merge_fetches(first: Given, second: Given) -> Given:
    holes, is_vague = [*first.holes, *second.holes], first.is_vague or second.is_vague
    if len(holes) > HOLES_MAX:
        holes, is_vague = [(holes[0][0], holes[-1][1])], True
    return second._replace(order_ms=first.order_ms, start_offset=first.start_offset, at_ms=first.at_ms, holes=holes, is_vague=is_vague)


def _trim(entries: dict[Any, Any], size_max: int) -> None:
    while len(entries) > size_max:
        del entries[next(iter(entries))]
