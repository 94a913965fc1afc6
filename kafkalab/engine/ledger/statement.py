"""What ``Lab.ledger`` returns."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any, Self

from kafkalab.engine.common.texts import one_line
from kafkalab.engine.telemetry.ledger import (
    GROUP_KINDS,
    PRODUCER_KINDS,
    GroupCounts,
    LedgerEntry,
    LedgerLevel,
    ProducerCounts,
    is_lower_bound,
)

_Acknowledged = tuple[int, str, int, int]
"""Partition, client id, start and end."""


class LedgerCount(int):
    """A number of records that also knows which they are. It prints as ``5``, or as ``at least 5``."""

    is_lower_bound: bool
    """Whether the brokers cannot know that there are no more."""
    entries: tuple[LedgerEntry, ...]
    """The ranges with the facts that explain them; empty for acknowledged records."""
    ranges: Mapping[int, tuple[range, ...]]
    """The offsets by partition. After long runs the oldest are missing, or merged with those between them."""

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
        """Each record as partition and offset."""
        return [(partition, offset) for partition, ranges in self.ranges.items() for one in ranges for offset in one]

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


def in_words(counts: Mapping[str, object]) -> str:
    """Such as ``9 acknowledged, at least 0 lost``. Values that are no counts are left out."""
    return ", ".join(f"{value} {name.replace('_', ' ')}" for name, value in counts.items() if isinstance(value, LedgerCount))


def _words(counts: Any) -> str:
    return in_words({one.name: getattr(counts, one.name) for one in fields(counts)})


@dataclass(frozen=True, slots=True)
class ProducerLedger:
    """What has become of the records of one client id."""

    acknowledged: LedgerCount
    """A success was delivered to the producer."""
    lost: LedgerCount
    """Acknowledged, and not in the present leader's log."""
    duplicated: LedgerCount
    """Further copies in the log, from retries."""
    reordered: LedgerCount
    """Behind a record that was sent later, because of a retry."""
    in_doubt: LedgerCount
    """In the log, and the producer has not learned it."""

    def __str__(self) -> str:
        return _words(self)


@dataclass(frozen=True, slots=True)
class GroupLedger:
    """What one group was given twice, or never."""

    fetched_again: LedgerCount
    skipped: LedgerCount

    def __str__(self) -> str:
        return _words(self)


@dataclass(frozen=True, slots=True)
class TopicLedger(ProducerLedger):
    """The counts of a topic at one moment: those of all its producers together, and each producer's and group's own."""

    topic: str
    producers: Mapping[str, ProducerLedger]
    """By client id."""
    groups: Mapping[str, GroupLedger]

    @classmethod
    def of(cls, topic: str, level: LedgerLevel, entries: Sequence[LedgerEntry], acknowledged: Sequence[_Acknowledged]) -> Self:
        """Put it together from the counts and the ranges."""
        by_owner: dict[tuple[str, str], list[LedgerEntry]] = {}
        for entry in entries:
            by_owner.setdefault((entry.kind, entry.group if entry.kind in GROUP_KINDS else entry.client_id), []).append(entry)
        by_client: dict[str, list[tuple[int, int, int]]] = {}
        for partition, client_id, start, end in acknowledged:
            by_client.setdefault(client_id, []).append((partition, start, end))

        def count(name: str, rows: Sequence[ProducerCounts] | Sequence[GroupCounts]) -> LedgerCount:
            return LedgerCount(
                sum(getattr(row, name) for row in rows),
                any(is_lower_bound(name, row.limits) for row in rows),
                (entry for row in rows for entry in by_owner.get((name, row[0]), ())),
                _ranges(one for row in rows for one in by_client.get(row[0], ())) if name == "acknowledged" else None,
            )

        def written(*rows: ProducerCounts) -> dict[str, LedgerCount]:
            return {name: count(name, rows) for name in ("acknowledged", *PRODUCER_KINDS)}

        return cls(
            **written(*level.producers),
            topic=topic,
            producers={row.client_id: ProducerLedger(**written(row)) for row in level.producers},
            groups={row.group: GroupLedger(*(count(name, [row]) for name in GROUP_KINDS)) for row in level.groups},
        )

    def __str__(self) -> str:
        lines = [f"{self.topic}: {_words(self)}"]
        lines += [f"  producer {client_id}: {counts}" for client_id, counts in self.producers.items()]
        lines += [f"  group {group}: {counts}" for group, counts in self.groups.items()]
        return "\n".join(map(one_line, lines))
