"""The UI's copy of the ledger, which tracks what happened to each record. Counts and entries can be looked up by topic, producer or
group.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from kafkalab.analysis.telemetry.ledger import (
    GROUP_KINDS,
    PRODUCER_KINDS,
    GroupCounts,
    LedgerEntriesKey,
    LedgerEntry,
    LedgerKey,
    LedgerLevel,
    LedgerLimit,
    ProducerCounts,
    is_lower_bound,
)
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link, LinkKind


class Scope(NamedTuple):
    """Selects which records are included in the ledger counts that a page shows. An empty field matches everything."""

    topic: str = ""
    client_ids: frozenset[str] | None = None
    """The client ids of the producers to include. If a group is also set, the filter matches both the records that these producers wrote
    and the records that the group read.
    """
    group: str = ""
    application: str = ""
    application_groups: tuple[str, ...] = ()

    @classmethod
    def of_application(cls, application: Application) -> Scope:
        """Build a :class:`Scope` that selects the records produced by an application or consumed by its groups."""
        # The ledger counts the writes of all services under their program's name.
        name = application.shared_name if application.service and application.writes else application.name
        return cls(application=name, application_groups=application.groups)

    @classmethod
    def of_link(cls, link: Link, applications: Mapping[str, Application]) -> Scope:
        """Select the records of a topic, a group or an application."""
        if link.kind is LinkKind.TOPIC:
            return cls(link.name)
        return cls(group=link.name) if link.kind is LinkKind.GROUP else cls.of_application(applications[link.name])

    def has_group(self, group_id: str) -> bool:
        """Whether this filter matches the records that the given group read."""
        return self._has_all_clients or group_id == self.group or group_id in self.application_groups

    def has_producer(self, application: str, client_id: str) -> bool:
        """Whether this ledger filter includes the records that the given producer wrote."""
        if self.application:
            return application == self.application
        return self._has_all_clients or client_id in (self.client_ids or ())

    @property
    def _has_all_clients(self) -> bool:
        return self.client_ids is None and not self.group and not self.application


class Count(NamedTuple):
    """A record count, and the reasons why the true count may be higher."""

    value: int
    limits: tuple[LedgerLimit | Literal["share_reloaded"], ...] = ()


class LedgerBook:
    """The latest reported ledger state."""

    def __init__(self) -> None:
        self._counts: dict[str, LedgerLevel] = {}
        # For each kind of problem, the topics that are affected by it.
        self._troubled: dict[str, dict[str, LedgerLevel]] = {kind: {} for kind in (*PRODUCER_KINDS, *GROUP_KINDS)}
        self._entries: dict[TopicPartition, dict[str, list[LedgerEntry]]] = {}  # keyed by partition, then by entry kind
        # Query results are cached, because the diagnostic checks run the same queries on every refresh.
        self._found: dict[tuple[Scope, str], list[LedgerEntry]] = {}

    def fetched(self, group: str, topic: str, partition: int) -> range | None:
        """Return the contiguous offset range that a group has fetched, up to and including its most recent fetch. Returns None if
        unknown.
        """
        for fetches in self._counts[topic].fetches if topic in self._counts else ():
            if fetches.group == group:
                return next((range(start, end) for index, start, end in fetches.ranges if index == partition), None)
        return None

    def lost(self, topic: str, partition: int) -> Sequence[LedgerEntry]:
        """Return the offset ranges of a partition's lost records. The offsets refer to the log as it was in ``step.leader_epoch``. The
        current log has different records at those offsets.
        """
        return self._entries.get(TopicPartition(topic, partition), {}).get("lost", ())

    def duplicated(self, topic: str, partition: int) -> Sequence[LedgerEntry]:
        """Return the offset ranges in a partition that contain duplicate records."""
        return self._entries.get(TopicPartition(topic, partition), {}).get("duplicated", ())

    def entries(self, scope: Scope, kind: str = "") -> Sequence[LedgerEntry]:
        """Return the retained ledger entries that match ``scope``, newest first, optionally filtered by kind."""
        if (scope, kind) in self._found:
            return self._found[scope, kind]
        found = (
            entry
            for tp, kinds in self._entries.items()
            if scope.topic in ("", tp.topic)
            for name, entries in kinds.items()
            if kind in ("", name)
            for entry in entries
            if (scope.has_group(entry.group) if name in GROUP_KINDS else scope.has_producer(entry.application, entry.client_id))
        )
        return self._found.setdefault((scope, kind), sorted(found, key=lambda entry: -entry.step.at_ms))

    def count(self, scope: Scope, kind: str) -> Count:
        """Return a ledger total for the given :class:`Scope`. ``kind`` names the counter to sum, such as ``acknowledged``."""
        rows = [counts for _, counts in self._rows(self._counts, scope, kind)]
        limits = {limit for counts in rows for limit in counts.limits if is_lower_bound(kind, (limit,))}
        return Count(sum(getattr(counts, kind) for counts in rows), tuple(sorted(limits)))

    def has_counts(self, scope: Scope, kind: str) -> bool:
        """Whether the ledger counts ``kind`` for any client in ``scope``. Otherwise, a total of 0 says nothing."""
        return any(self._rows(self._counts, scope, kind))

    def troubles(self, scope: Scope, kind: str) -> dict[tuple[str, str], int]:
        """Break down a record count, such as the number of lost records, by topic and by application or group id. Zero counts are omitted.
        The call is cheap if no problems of this kind have been found.
        """
        totals: Counter[tuple[str, str]] = Counter()
        for topic, counts in self._rows(self._troubled.get(kind, {}), scope, kind):
            if value := getattr(counts, kind):
                totals[topic, counts.application if isinstance(counts, ProducerCounts) else counts.group] += value
        return totals

    def writers(self, topic: str) -> Sequence[ProducerCounts]:
        """Return the counts of each client that has written to a topic."""
        return self._counts[topic].applications if topic in self._counts else ()

    @staticmethod
    def _rows(levels: dict[str, LedgerLevel], scope: Scope, kind: str) -> Iterator[tuple[str, ProducerCounts | GroupCounts]]:
        for topic in [scope.topic] if scope.topic else levels:
            if (level := levels.get(topic)) is None:
                continue
            if kind in GROUP_KINDS:
                yield from ((topic, counts) for counts in level.groups if scope.has_group(counts.group))
            else:
                yield from ((topic, counts) for counts in level.applications if scope.has_producer(counts.application, counts.client_id))

    def apply_levels(self, kinds: LevelChanges, change: ChangeSet) -> None:
        """Apply ledger state updates."""
        for key, level in kinds.of(LedgerKey):
            self._counts.pop(key.topic, None)
            if level is not None:
                self._counts[key.topic] = level
            for kind, troubled in self._troubled.items():
                troubled.pop(key.topic, None)
                if level is not None and _has_count(level, kind):
                    troubled[key.topic] = level
            change.parts.add(Part.LEDGER)
        for entries_key, entries_level in kinds.of(LedgerEntriesKey):
            tp = TopicPartition(entries_key.topic, entries_key.partition)
            self._entries.pop(tp, None)
            for entry in () if entries_level is None else entries_level.entries:
                self._entries.setdefault(tp, {}).setdefault(entry.kind, []).append(entry)
            self._found.clear()
            change.parts |= {Part.LEDGER, Part.LEDGER_ENTRIES}
            change.touch_replica(tp)


def _has_count(level: LedgerLevel, kind: str) -> bool:
    return any(getattr(counts, kind) for counts in (level.groups if kind in GROUP_KINDS else level.producers))
