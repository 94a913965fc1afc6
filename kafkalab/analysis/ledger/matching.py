"""Matches the connections that fetch from a partition to consumer groups, by comparing the offsets in the brokers' reports.

A connection matches a group if its client (identified by application, instance and client id) meets one of these conditions:

* It has just requested the group's committed offset, as every consumer does before it reads.
* It was already consuming as part of the group, and is resuming from the same offset after a reconnect or a leader change.
* It commits the offsets that were delivered on this connection.

Unmatched fetches are kept, because the coordinator's report may arrive later. The ledger counts only matched fetches. For everything else,
the matches are the strongest evidence of :func:`~kafkalab.analysis.fetch_groups.groups_of_fetch`.
"""

import math
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.progress import GroupProgress
from kafkalab.engine.telemetry.ledger_reports import ConnectionId, Given, GroupOffset
from kafkalab.engine.telemetry.ring import FetchMatch

CONNECTIONS_MAX: Final = 256
"""The maximum number of offset lookups and connections tracked per partition. The oldest entries are evicted."""
WAITING_MAX: Final = 64
"""The maximum number of fetched offset ranges that are buffered for a connection until its group is known."""
HOLES_MAX: Final = 4_096
"""The maximum number of gaps to track in a consumer's fetched offsets while the consumer's group is still unknown.

Without this limit, the list of gaps would grow forever for a consumer that does not belong to any group.
"""
SEEK_WITHIN_MS: Final = 30_000.0
"""A consumer may look up a group's committed offset and then seek to a different offset. If it seeks within this time, its fetches are
still attributed to that group.
"""

REPORTED_WITHIN_MS: Final = 120_000.0
"""How long a lookup is kept after its client has left, in case a broker reports the client's fetches late."""

_Client = tuple[str, str, str]


@dataclass(slots=True, eq=False)
class _Reader:
    """A connection that fetches from the partition."""

    start: Given
    """The first unmatched fetch, or else the latest fetch."""
    groups: tuple[str, ...] = ()
    """The matching group, or several groups if the match is ambiguous."""
    waiting: deque[Given] | None = None
    is_fetching: bool = True
    is_closed: bool = False
    is_interchangeable: bool = False
    """Whether another connection has had the same offsets, so that the groups of the two may have been swapped."""
    published: FetchMatch | None = None

    def is_rival_of(self, other: _Reader) -> bool:
        """Whether this is another consumer of the same client that is fetching from the same broker."""
        first, second = self.start, other.start
        return (
            self is not other
            and self.is_fetching
            and (first.connection[0], _client_of(first)) == (second.connection[0], _client_of(second))
        )

    def can_replace(self, other: _Reader) -> bool:
        """Whether this can be the same consumer as ``other``, which would have closed or abandoned that connection to open this one."""
        has_outlived = other.is_closed and self.published is not None
        return not has_outlived and not other.is_rival_of(self)


@dataclass(slots=True, eq=False)
class _Lookup:
    """A client's lookup of a group's committed offset."""

    fact: GroupOffset
    left_ms: float
    is_used: bool = False
    ambiguous_groups: tuple[str, ...] = ()
    """If a fetch fitted other lookups as well as this one, the groups of all of them."""
    held_by: _Reader | None = None
    """The connection that is waiting for records at this offset. It may be replaced by another connection before any arrive."""


class Matcher:
    """Matches one partition's connections to the groups in ``groups``.

    :param on_fetched: receives each matched fetch with its group, and whether it is the first fetch of a new consumer.
    :param on_waiting: receives the empty range at which a group's consumer waits for records.
    :param on_ambiguous: receives each group whose fetches cannot be told from those of another group.
    """

    def __init__(
        self,
        lineage: Lineage,
        groups: Mapping[str, GroupProgress],
        on_fetched: Callable[[str, Given, bool], None],
        on_waiting: Callable[[str, Given], None],
        on_ambiguous: Callable[[str], None],
    ) -> None:
        self._lineage = lineage
        self._groups = groups
        self._on_fetched = on_fetched
        self._on_waiting = on_waiting
        self._on_ambiguous = on_ambiguous
        self._lookups: dict[tuple[_Client, str, bool], _Lookup] = {}
        """Recent lookups of committed offsets, keyed by (client, group, is_latest).

        The previous lookup is kept as well as the latest one. A broker can report a fetch late, so the fetch may have used the offsets from
        the previous lookup.
        """
        self._readers: dict[ConnectionId, _Reader] = {}

    def looked_up(self, fact: GroupOffset, left_ms: float) -> None:
        """Record an offset lookup by a client that closed its coordinator connection at ``left_ms``."""
        self._forget_replaced_clients(fact)
        earlier = self._lookups.pop((_client_of(fact), fact.group, True), None)
        if earlier is not None and not earlier.is_used:
            earlier.left_ms = min(earlier.left_ms, fact.order_ms)
            self._lookups[_client_of(fact), fact.group, False] = earlier
        self._lookups[_client_of(fact), fact.group, True] = _Lookup(fact, left_ms)
        while len(self._lookups) > CONNECTIONS_MAX:
            del self._lookups[next(iter(self._lookups))]

    def latest_lookup(self, fact: Given | GroupOffset, group: str) -> _Lookup | None:
        """Return the latest lookup of a group's offset by the client that ``fact`` is about."""
        return self._lookups.get((_client_of(fact), group, True))

    def clients_left(self, left: Mapping[ConnectionId, float]) -> None:
        """Record the times at which clients closed their coordinator connections."""
        for lookup in self._lookups.values():
            lookup.left_ms = min(lookup.left_ms, left.get(lookup.fact.connection, math.inf))

    def fetched(self, given: Given) -> None:
        """Process a range of fetched offsets. An empty range means that the connection has started to fetch at that offset."""
        reader = self._readers.get(given.connection)
        if reader is None:
            if len(self._readers) >= CONNECTIONS_MAX:
                del self._readers[min(self._readers, key=lambda connection: not self._readers[connection].is_closed)]
            reader = self._readers[given.connection] = _Reader(given)
        reader.is_fetching = True
        if not (waiting := reader.waiting):
            reader.start = given
        if given.start_offset == given.end_offset:
            if not waiting:
                self._hold_lookup(reader)
                self._note_waiting(reader)
        elif not waiting:
            is_new_consumer = self._match_by_lookup(reader, given)
            if reader.groups or self._match_by_position(reader, given):
                self._count(reader, given, is_new_consumer=is_new_consumer)
            else:
                reader.waiting = deque([given], WAITING_MAX)
        elif waiting[-1].end_offset == given.start_offset and waiting[-1].leader_epoch == given.leader_epoch:
            waiting[-1] = _merge_fetches(waiting[-1], given)
        else:
            waiting.append(given)

    def stopped(self, connection: ConnectionId, *, is_closed: bool) -> None:
        """Record that a connection no longer fetches."""
        if (reader := self._readers.get(connection)) is not None:
            reader.is_fetching, reader.is_closed = False, is_closed

    def settle(self) -> Iterator[tuple[ConnectionId, FetchMatch]]:
        """Try again to match the unmatched connections, and yield the matches that are new."""
        for reader in self._readers.values():
            if waiting := reader.waiting:
                if (
                    self._match_by_lookup(reader, waiting[0])
                    or self._match_by_position(reader, waiting[0])
                    or self._match_by_commit(reader)
                ):
                    reader.waiting = None
                    for index, given in enumerate(waiting):
                        self._count(reader, given, is_new_consumer=not index)
            elif not reader.groups:
                self._hold_lookup(reader)
                self._note_waiting(reader)
        for connection, reader in list(self._readers.items()):
            rivals = () if reader.groups or not reader.is_fetching else self._readers.values()
            taken = {
                other.groups[0] for other in rivals if len(other.groups) == 1 and not other.is_interchangeable and other.is_rival_of(reader)
            }
            match = FetchMatch(reader.start.place.topic, () if reader.is_interchangeable else reader.groups, tuple(sorted(taken)))
            if (match.groups or match.taken) and match != reader.published:
                reader.published = match
                yield connection, match
            if reader.is_closed and not reader.waiting:
                del self._readers[connection]

    def unmatched(self) -> Iterator[Given]:
        """Yield the fetches that belong to no group, or whose group is not known yet."""
        for reader in self._readers.values():
            yield from reader.waiting or ()

    def positions(self) -> dict[str, int]:
        """Return an offset that each group's consumer has reached, even if it has not received any records."""
        return {reader.groups[0]: reader.start.start_offset for reader in self._readers.values() if len(reader.groups) == 1}

    def clear(self) -> None:
        """Discard the unmatched fetches, but keep the matches."""
        for reader in self._readers.values():
            reader.waiting = None

    def _forget_replaced_clients(self, fact: GroupOffset) -> None:
        """Drop the lookups of a group's former clients, except for the one whose position a new connection could continue."""
        last = self._groups[fact.group].last_given
        for (client, group, is_latest), lookup in list(self._lookups.items()):
            has_left = lookup.left_ms < fact.order_ms - REPORTED_WITHIN_MS
            if group == fact.group and has_left and not lookup.ambiguous_groups and (last is None or client != _client_of(last)):
                del self._lookups[client, group, is_latest]

    def _count(self, reader: _Reader, given: Given, *, is_new_consumer: bool) -> None:
        if len(reader.groups) == 1:
            self._on_fetched(reader.groups[0], given, is_new_consumer)

    def _note_waiting(self, reader: _Reader) -> None:
        if len(reader.groups) == 1 and reader.start.start_offset == reader.start.end_offset:
            self._on_waiting(reader.groups[0], reader.start)

    def _fitting_lookups(self, reader: _Reader, given: Given) -> list[_Lookup]:
        asked = [
            lookup
            for (client, group, _), lookup in self._lookups.items()
            if client == _client_of(given)
            and reader.groups in ((), (group,))
            and not lookup.is_used
            and lookup.fact.order_ms <= given.order_ms <= lookup.left_ms
            and (reader.groups or lookup.held_by is None or reader.can_replace(lookup.held_by))
        ]
        exact = [lookup for lookup in asked if lookup.fact.offset == given.start_offset]
        without_offset = [lookup for lookup in asked if lookup.fact.offset < self._lineage.start_offset]
        return exact or without_offset or [lookup for lookup in asked if given.order_ms - lookup.fact.order_ms < SEEK_WITHIN_MS]

    def _hold_lookup(self, reader: _Reader) -> None:
        """Match a connection that has not received records yet. If several lookups fit, wait: some may be outdated when records arrive."""
        if len(fitting := self._fitting_lookups(reader, reader.start)) == 1 and not fitting[0].ambiguous_groups:
            fitting[0].held_by, reader.groups = reader, (fitting[0].fact.group,)

    def _match_by_lookup(self, reader: _Reader, given: Given) -> bool:
        if not (fitting := self._fitting_lookups(reader, given)):
            return False
        for lookup in fitting if len(fitting) > 1 else ():
            lookup.ambiguous_groups = tuple(sorted(other.fact.group for other in fitting))
            self._on_ambiguous(lookup.fact.group)
        fitting[0].is_used = True
        reader.groups = fitting[0].ambiguous_groups or (fitting[0].fact.group,)
        return True

    def _match_by_position(self, reader: _Reader, given: Given) -> bool:
        distances: list[tuple[int, str]] = []
        for group, progress in self._groups.items():
            last, lookup = progress.last_given, self.latest_lookup(given, group)
            if (
                last is None
                or last.share_group
                or _client_of(last) != _client_of(given)
                or (lookup is not None and lookup.left_ms < given.order_ms)
            ):
                continue
            position = min(last.end_offset, self._lineage.common_end(last.leader_epoch))
            # If the same records are fetched twice, treat the second fetch as a retry only if the leader has changed. With the same leader,
            # it is more likely that another client sent the second fetch.
            may_repeat = last.leader_epoch != given.leader_epoch and last.last_start_offset == given.start_offset
            if may_repeat or given.start_offset == position:
                distances.append((position - given.start_offset, group))
        if distances:
            self._match_first(reader, [group for _, group in sorted(distances)])
        return bool(distances)

    def _match_by_commit(self, reader: _Reader) -> bool:
        for group, progress in self._groups.items():
            commit = progress.last_commit
            if commit is not None and commit.is_commit and progress.is_ahead(commit.offset) and _commits_fetched(commit, reader):
                for other in self._readers.values():
                    if other.is_rival_of(reader) and _commits_fetched(commit, other):
                        reader.is_interchangeable = other.is_interchangeable = True
                self._match_first(reader, [group])
                return True
        return False

    def _match_first(self, reader: _Reader, groups: list[str]) -> None:
        """Match a connection to the first of the groups that fit.

        After a tie, the ledger keeps counting, but marks the counts as uncertain. Neither the match nor those that follow from it are
        published.
        """
        for group in groups if len(groups) > 1 or reader.is_interchangeable else ():
            self._groups[group].limits |= {"shared_client_id"}
        reader.groups, reader.is_interchangeable = (groups[0],), "shared_client_id" in self._groups[groups[0]].limits


def _client_of(fact: Given | GroupOffset) -> _Client:
    return fact.application, fact.instance, fact.client_id


def _commits_fetched(commit: GroupOffset, reader: _Reader) -> bool:
    return _client_of(commit) == _client_of(reader.start) and any(
        given.start_offset < commit.offset <= given.end_offset and given.order_ms <= commit.order_ms for given in reader.waiting or ()
    )


def _merge_fetches(first: Given, second: Given) -> Given:
    holes, is_vague = [*first.holes, *second.holes], first.is_vague or second.is_vague
    if len(holes) > HOLES_MAX:
        holes, is_vague = [(holes[0][0], holes[-1][1])], True
    return second._replace(order_ms=first.order_ms, start_offset=first.start_offset, at_ms=first.at_ms, holes=holes, is_vague=is_vague)
