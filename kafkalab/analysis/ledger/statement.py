"""The result types of ``Lab.ledger``."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from itertools import groupby
from operator import attrgetter
from typing import Any, Self

from kafkalab.analysis.ledger.totals import WRITE_COUNTS, Writer
from kafkalab.analysis.telemetry.ledger import (
    GROUP_KINDS,
    GroupCounts,
    LedgerEntry,
    LedgerLevel,
    ProducerCounts,
    is_lower_bound,
)
from kafkalab.common.texts import one_line
from kafkalab.engine.telemetry.identity import applications_named, plain_name

_Acknowledged = tuple[int, Writer, int, int]
"""A range of acknowledged records, as (partition, producer, start offset, end offset)."""


class LedgerCount(int):
    """A record count, together with the offsets of the counted records. An exact count is displayed as ``5``, and a lower bound as ``at
    least 5``.
    """

    is_lower_bound: bool
    """Whether the count is only a lower bound. This is the case when the brokers cannot determine the exact number."""
    entries: tuple[LedgerEntry, ...]
    """The ledger entries that make up this count, with their offset ranges and causes. Empty for the count of acknowledged records."""
    ranges: Mapping[int, tuple[range, ...]]
    """The offset ranges of the counted records, keyed by partition.

    If the cluster has been running for a long time, the oldest ranges are omitted or merged. A merged range may include offsets that were
    not counted.
    """

    def __new__(
        cls,
        records: int = 0,
        is_lower_bound: bool = False,
        entries: Iterable[LedgerEntry] = (),
        ranges: Mapping[int, tuple[range, ...]] | None = None,
    ) -> Self:
        count = super().__new__(cls, records)
        count.is_lower_bound, count.entries = is_lower_bound, tuple(entries)
        count.ranges = (
            _ranges((entry.partition, entry.start_offset, entry.end_offset) for entry in count.entries) if ranges is None else ranges
        )
        return count

    @property
    def offsets(self) -> list[tuple[int, int]]:
        """The (partition, offset) pair of each counted record."""
        return [(partition, offset) for partition, ranges in self.ranges.items() for span in ranges for offset in span]

    def __repr__(self) -> str:
        return f"{'at least ' if self.is_lower_bound else ''}{int(self)}"


def _ranges(found: Iterable[tuple[int, int, int]]) -> dict[int, tuple[range, ...]]:
    by_partition: dict[int, list[range]] = {}
    for partition, start, end in sorted(found):
        ranges = by_partition.setdefault(partition, [])
        if ranges and ranges[-1].stop == start:
            start = ranges.pop().start
        ranges.append(range(start, end))
    return {partition: tuple(ranges) for partition, ranges in by_partition.items()}


def in_words(counts: Mapping[str, object], count_words: Callable[[LedgerCount], str] = repr) -> str:
    """Format the ledger's record counts as text, such as ``9 acknowledged, at least 0 lost``. Values that are not a :class:`LedgerCount`
    are skipped.
    """
    return ", ".join(f"{count_words(value)} {name.replace('_', ' ')}" for name, value in counts.items() if isinstance(value, LedgerCount))


def _owner(row: ProducerCounts | GroupCounts) -> str | Writer:
    return row.group if isinstance(row, GroupCounts) else Writer.of(row)


def _format_counts(counts: Any, count_words: Callable[[LedgerCount], str] = repr) -> str:
    names = [attribute.name for attribute in fields(counts) if attribute.name != "rejected" or counts.rejected]
    return in_words({name: getattr(counts, name) for name in names}, count_words)


def ledger_text(ledger: TopicLedger, count_words: Callable[[LedgerCount], str] = repr) -> str:
    """Return a line for the topic, and one for each of its producers and groups."""
    lines = [f"{ledger.topic}: {_format_counts(ledger, count_words)}"]
    lines += [f"  producer {client_id}: {_format_counts(counts, count_words)}" for client_id, counts in ledger.producers.items()]
    lines += [f"  group {group}: {_format_counts(counts, count_words)}" for group, counts in ledger.groups.items()]
    return "\n".join(map(one_line, lines))


@dataclass(frozen=True, slots=True)
class ProducerLedger:
    """Summarizes what happened to the records produced by one client id or application."""

    acknowledged: LedgerCount
    """Records for which a successful response was delivered to the producer."""
    lost: LedgerCount
    """Acknowledged records that are not in the current leader's log."""
    duplicated: LedgerCount
    """The number of duplicate records in the log that were caused by producer retries."""
    reordered: LedgerCount
    """Records that were appended after a newer record because of a retry."""
    in_doubt: LedgerCount
    """Records that are in the log but were not acknowledged to the producer."""
    rejected: LedgerCount = field(default_factory=LedgerCount, kw_only=True)
    """Records that a broker rejected. They have no offsets, and the count is printed only if it is not zero."""

    def __str__(self) -> str:
        return _format_counts(self)


@dataclass(frozen=True, slots=True)
class GroupLedger:
    """The records that a consumer group skipped or fetched more than once."""

    fetched_again: LedgerCount
    skipped: LedgerCount

    def __str__(self) -> str:
        return _format_counts(self)


class ApplicationLedgers(dict[str, ProducerLedger]):
    """The counts of each application. A lookup accepts any name that a rule does, and adds up the applications that the name selects.

    :param aliases: the applications that a name selects if no application has that name.
    """

    def __init__(self, ledgers: Mapping[str, ProducerLedger], aliases: Mapping[str, Collection[str]] | None = None) -> None:
        super().__init__(ledgers)
        self._aliases = {alias: own for alias, names in (aliases or {}).items() if (own := ledgers.keys() & names)}

    def _selected(self, name: str) -> set[str]:
        return applications_named(name, self) or self._aliases.get(name, set())

    def __getitem__(self, name: str) -> ProducerLedger:
        selected = self._selected(name)
        ledgers = [ledger for application, ledger in self.items() if application in selected]
        if not ledgers:
            raise KeyError(name)
        if len(ledgers) == 1:
            return ledgers[0]
        return ProducerLedger(**{kind: _total([getattr(ledger, kind) for ledger in ledgers]) for kind in WRITE_COUNTS})

    def __contains__(self, name: object) -> bool:
        return isinstance(name, str) and bool(self._selected(name))

    def get(self, name: str, default: Any = None) -> Any:
        return self[name] if name in self else default

    def lookups(self) -> dict[str, ProducerLedger]:
        """Return the result of looking up each application's name, plain name and aliases. JSON needs them as keys."""
        plain_names = dict.fromkeys(plain_name(name) for name in self if plain_name(name) != name)
        return dict(self.items()) | {name: self[name] for name in (*plain_names, *self._aliases)}


def _total(counts: Sequence[LedgerCount]) -> LedgerCount:
    spans = ((partition, span.start, span.stop) for count in counts for partition, ranges in count.ranges.items() for span in ranges)
    entries = (entry for count in counts for entry in count.entries)
    return LedgerCount(sum(counts), any(count.is_lower_bound for count in counts), entries, _ranges(spans))


@dataclass(frozen=True, slots=True)
class TopicLedger(ProducerLedger):
    """A snapshot of a topic's record counts: the overall totals, and the counts for each producer and consumer group."""

    topic: str
    producers: Mapping[str, ProducerLedger]
    """The record counts for each producer, keyed by client id."""
    groups: Mapping[str, GroupLedger]
    applications: Mapping[str, ProducerLedger] = field(default_factory=dict)
    """The record counts for any name that selects applications. If it selects several, as ``app.py`` can, their counts are added up."""
    by_application: Mapping[str, ProducerLedger] = field(default_factory=dict)
    """The record counts for each producing application, keyed by its own name only. Each record is counted once."""

    @classmethod
    def of(cls, topic: str, level: LedgerLevel, entries: Sequence[LedgerEntry], acknowledged: Sequence[_Acknowledged]) -> Self:
        """Build a topic's ledger from its counts and offset ranges."""
        by_owner: dict[tuple[str, str | Writer], list[LedgerEntry]] = {}
        for entry in entries:
            by_owner.setdefault((entry.kind, entry.group if entry.kind in GROUP_KINDS else Writer.of(entry)), []).append(entry)
        by_client: dict[str | Writer, list[tuple[int, int, int]]] = {}
        for partition, writer, start, end in acknowledged:
            by_client.setdefault(writer, []).append((partition, start, end))

        def count(name: str, rows: Sequence[ProducerCounts] | Sequence[GroupCounts]) -> LedgerCount:
            return LedgerCount(
                sum(getattr(row, name) for row in rows),
                any(is_lower_bound(name, row.limits) for row in rows),
                (entry for row in rows for entry in by_owner.get((name, _owner(row)), ())),
                _ranges(item for row in rows for item in by_client.get(_owner(row), ())) if name == "acknowledged" else None,
            )

        def written(*rows: ProducerCounts) -> dict[str, LedgerCount]:
            return {name: count(name, rows) for name in WRITE_COUNTS}

        def grouped_by(attribute: str) -> dict[str, ProducerLedger]:
            key = attrgetter(attribute)
            return {name: ProducerLedger(**written(*rows)) for name, rows in groupby(sorted(level.applications, key=key), key)}

        by_application = grouped_by("application")
        return cls(
            **written(*level.applications),
            topic=topic,
            producers=grouped_by("client_id"),
            applications=ApplicationLedgers(by_application),
            by_application=by_application,
            groups={row.group: GroupLedger(*(count(name, [row]) for name in GROUP_KINDS)) for row in level.groups},
        )

    def __str__(self) -> str:
        return ledger_text(self)
