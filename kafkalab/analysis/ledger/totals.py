"""The ledger's record counts for one topic. Each partition updates the totals incrementally, so they never have to be recomputed."""

from collections import Counter, defaultdict
from functools import lru_cache
from itertools import groupby
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.ledger import (
    PRODUCER_KINDS,
    GroupCounts,
    GroupFetches,
    LedgerEntry,
    LedgerLevel,
    LedgerLimit,
    ProducerCounts,
)
from kafkalab.engine.telemetry.identity import recorded_name
from kafkalab.engine.telemetry.ledger_reports import Attempt, Rejection, WrittenRuns

WRITE_COUNTS: Final = ("acknowledged", *PRODUCER_KINDS, "rejected")
UNEXPLAINED: Final = "unexplained"
"""Counts the partly failed requests that the producer may have resent as a whole."""
KEYLESS_IN_DOUBT: Final = "keyless_in_doubt"
"""Counts the records in doubt that have no key. A retry of such a record may have gone to another partition, where it looks new."""
_PUBLISHED_COUNTS: Final = (*WRITE_COUNTS, "overlaps")
ROWS_CACHED_MAX: Final = 2_048
"""A topic that a test suite shares has up to a thousand producers, of which only one changes at a time."""


class Writer(NamedTuple):
    """Identifies a producer by application and client id. All instances of an application share this identity."""

    client_id: str
    application: str

    @classmethod
    def of(cls, fact: WrittenRuns | Attempt | Rejection | LedgerEntry | ProducerCounts) -> Writer:
        """Return the producer identity (client id and application) for the given item."""
        return cls(fact.client_id, fact.application or recorded_name(fact.client_id))


class GroupShare(NamedTuple):
    """One partition's contribution to a consumer group's record counts."""

    fetched_again: int = 0
    skipped: int = 0
    limits: frozenset[LedgerLimit] = frozenset()


EMPTY_SHARE: Final = GroupShare()


class TopicTotals:
    """The record counts of a topic's producers and consumer groups, summed over all partitions."""

    def __init__(self) -> None:
        self.written: Counter[tuple[Writer, str]] = Counter()
        """Record counts, keyed by (producer, counter name)."""
        self.limits: set[tuple[Writer, LedgerLimit]] = set()
        """(producer, reason) pairs for the producers whose record counts are only lower bounds."""
        self._shares: dict[str, Counter[GroupShare]] = {}
        """Each partition contributes a ``GroupShare`` to a group's record counts. This counts the partitions with each distinct
        contribution, per group.
        """
        self._fetched: dict[str, dict[int, tuple[int, int, int]]] = {}
        """The fetched offset ranges, keyed by group and then by partition."""

    def set_fetched(self, group: str, partition: int, offsets: range) -> None:
        """Set the offsets that a group has fetched from a partition. An empty range means unknown."""
        ranges = self._fetched.setdefault(group, {})
        if offsets:
            ranges[partition] = (partition, offsets.start, offsets.stop)
        else:
            ranges.pop(partition, None)
        if not ranges:
            del self._fetched[group]

    def replace_share(self, group: str, old: GroupShare | None, new: GroupShare | None) -> None:
        """Replace a partition's contribution to a group's counts. None means that the group does not read the partition."""
        if (shares := self._shares.get(group)) is None:
            shares = self._shares[group] = Counter()
        if new is not None:
            shares[new] += 1
        if old is not None:
            shares[old] -= 1
            if not shares[old]:
                del shares[old]
        if not shares:
            del self._shares[group]

    def level(self, partition_count: int) -> LedgerLevel:
        """Return the topic's current record counts in the form that is published as telemetry.

        :param partition_count: how many of the topic's partitions are in use.
        """
        applications = self._applications(partition_count)
        producers = [_summed(client_id, tuple(rows)) for client_id, rows in groupby(applications, attrgetter("client_id"))]
        groups = [
            GroupCounts(
                group,
                sum(share.fetched_again * partitions for share, partitions in shares.items()),
                sum(share.skipped * partitions for share, partitions in shares.items()),
                tuple(sorted({limit for share in shares for limit in share.limits})),
            )
            for group, shares in sorted(self._shares.items())
        ]
        fetches = [GroupFetches(group, tuple(ranges.values())) for group, ranges in self._fetched.items()]
        return LedgerLevel(producers=tuple(producers), groups=tuple(groups), fetches=tuple(fetches), applications=tuple(applications))

    def _applications(self, partition_count: int) -> list[ProducerCounts]:
        counts: defaultdict[Writer, list[tuple[str, int]]] = defaultdict(list)
        limits: defaultdict[Writer, set[LedgerLimit]] = defaultdict(set)
        for (writer, name), count in self.written.items():
            counts[writer].append((name, count))
            if count and (name == UNEXPLAINED or (name == KEYLESS_IN_DOUBT and partition_count > 1)):
                limits[writer].add("untraced_retry")
        for writer, limit in self.limits:
            limits[writer].add(limit)
        writers = sorted({*counts, *limits})
        return [_row(writer, tuple(counts.get(writer, ())), frozenset(limits.get(writer, ()))) for writer in writers]


@lru_cache(ROWS_CACHED_MAX)
def _row(writer: Writer, counts: tuple[tuple[str, int], ...], limits: frozenset[LedgerLimit]) -> ProducerCounts:
    by_name = dict(counts)
    published = {name: max(0, by_name.get(name, 0)) for name in _PUBLISHED_COUNTS}
    return ProducerCounts(writer.client_id, **published, limits=tuple(sorted(limits)), application=writer.application)


@lru_cache(ROWS_CACHED_MAX)
def _summed(client_id: str, rows: tuple[ProducerCounts, ...]) -> ProducerCounts:
    counts = {count: sum(getattr(row, count) for row in rows) for count in _PUBLISHED_COUNTS}
    return ProducerCounts(client_id, **counts, limits=tuple(sorted({limit for row in rows for limit in row.limits})), application="")
