"""The one list that decides what is marked, and how."""

import math
from collections import Counter
from collections.abc import Collection, Hashable, Iterable, Iterator, Sequence
from copy import copy
from dataclasses import replace
from operator import itemgetter
from typing import NamedTuple

from kafkalab.analysis.ranking import Rank, Source, position
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application, ShownStatus
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import Sign
from kafkalab.ui.model.listings.findings import of_group
from kafkalab.ui.model.ranking.earlier import is_of_earlier_start
from kafkalab.ui.model.ranking.entry import Entry, Resolved
from kafkalab.ui.model.ranking.memory import IncidentMemory
from kafkalab.ui.model.ranking.of_applications import application_entries
from kafkalab.ui.model.ranking.of_blockers import blocker_entries
from kafkalab.ui.model.ranking.of_cluster import OUTAGE, cluster_entries, outage_at
from kafkalab.ui.model.ranking.of_gaps import unknown_lag_entries, unsaved_output_entries
from kafkalab.ui.model.ranking.of_group_statuses import resolved_statuses, status_entries
from kafkalab.ui.model.ranking.of_groups import group_entries
from kafkalab.ui.model.ranking.of_records import dead_letter_entries, ledger_entries, ledger_entry
from kafkalab.ui.model.ranking.of_skips import skip_entries
from kafkalab.ui.model.ranking.resolved import resolved_entries
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf


class _Dismissal(NamedTuple):
    at_ms: float
    events: float


class RankedList:
    """The entries for the displayed time. They are built on first use after each change of the model."""

    def __init__(self, cluster: ClusterModel) -> None:
        self._cluster = cluster
        self.is_hidden = False
        self.memory = IncidentMemory()
        self._reported: dict[str, Sequence[Entry]] = {}
        self._dismissed: dict[Hashable, _Dismissal] = {}
        self._cleared_ms = -math.inf
        self._built_for: object = None
        self._entries: list[Entry] = []
        self._earlier: list[Entry] = []
        self._marks: dict[Link, Entry] = {}

    @property
    def entries(self) -> Sequence[Entry]:
        """The current entries, worst first. Within a rank, causes come before what may be their symptoms."""
        self._build()
        return self._entries

    @property
    def earlier(self) -> Sequence[Entry]:
        """The problems of applications that have been restarted since. They are not among the entries."""
        self._build()
        return self._earlier

    @property
    def marks(self) -> dict[Link, Entry]:
        """The worst entry of each marked item. Advice is never a mark."""
        self._build()
        return self._marks

    @property
    def worst(self) -> Entry | None:
        """The first error or warning."""
        return next((entry for entry in self.entries if entry.is_problem), None)

    @property
    def counts(self) -> Counter[Rank]:
        """The number of entries of each rank, except advice."""
        return Counter(entry.rank for entry in self.entries if entry.rank is not Rank.ADVICE)

    def of(self, cluster: ClusterModel) -> RankedList:
        """Return the list for another time, with the same dismissals."""
        if cluster.now_ms == self._cluster.now_ms:
            return self
        other = copy(self)
        other._cluster = cluster
        other.invalidate()
        return other

    def resolved(self) -> list[Resolved]:
        if self.is_hidden:
            return []
        ended = sorted([*resolved_entries(self._cluster), *resolved_statuses(self._cluster)], key=lambda entry: -entry.until_ms)
        ended += self.memory.resolved
        return [entry for entry in ended if not self.is_cleared(entry.until_ms)]

    def is_cleared(self, at_ms: float) -> bool:
        """Whether the user has cleared the list since a given time."""
        return at_ms <= self._cleared_ms <= self._cluster.now_ms

    def about(self, links: Collection[Link]) -> list[Entry]:
        """Return the entries for the page of these items, worded for that page. Advice appears only on an application's page."""
        links = [link for link in links if self._cluster.exists(link)]
        shows_advice = any(link.kind in (LinkKind.APPLICATION, LinkKind.GROUP) for link in links)
        found = []
        for entry in self.entries:
            if entry.rank is not Rank.ADVICE or shows_advice:
                worded = (self._worded_for(entry, link) for link in links)
                found.append(next(filter(None, worded), None))
        # An outage can have a lower rank on the page of an item that it barely affects.
        return sorted(filter(None, found), key=lambda entry: entry.rank)

    def status_of(self, application: Application) -> ShownStatus:
        """Return an application's status in the words and color of the entry about that status, if there is one."""
        status = application.shown_status(is_hidden=self.is_hidden)
        entry = next((entry for entry in self.entries if entry.is_status and application.link in entry.marked), None)
        if entry is None:
            return status
        return status._replace(sign=Sign(entry.sign.glyph, entry.label, entry.sign.tone), is_bare_exit=entry.is_bare_exit)

    def report(self, source: str, entries: Sequence[Entry]) -> None:
        """Replace the entries of a feature whose data is not in the model."""
        self._reported[source] = entries
        self.invalidate()

    def dismiss(self, entry: Entry) -> None:
        """Remove an entry about past events until there are new ones. It still appears at earlier times."""
        self._dismissed[entry.key] = _Dismissal(self._cluster.now_ms, entry.events)
        self.memory.note_dismissal(self._cluster, entry)
        self.invalidate()

    def clear(self) -> None:
        """Dismiss all entries about past events, and forget the resolved ones."""
        for entry in [entry for entry in (*self.entries, *self.earlier) if entry.events]:
            self.dismiss(entry)
        self._cleared_ms = self._cluster.now_ms
        self.memory.clear()

    def set_hidden(self, is_hidden: bool) -> None:
        """Empty the list, so that it does not give away the solution to a mystery lesson."""
        self.is_hidden = is_hidden
        self.invalidate()

    def invalidate(self) -> None:
        self._built_for = None

    def _build(self) -> None:
        state = (self._cluster.now_ms, self._cluster.problems, self._cluster.notice)
        if self._built_for == state:
            return
        self._built_for = state
        collected = () if self.is_hidden else self._collect()
        placed = [(position(entry.rank, source), entry) for source, entries in collected for entry in entries]
        self._entries = []
        self._earlier = []
        for _, entry in sorted(placed, key=itemgetter(0)):
            if not self._is_dismissed(entry):
                is_earlier = is_of_earlier_start(self._cluster, entry, self.memory.skips)
                (self._earlier if is_earlier else self._entries).append(entry)
        if not self.is_hidden:
            self._earlier += blocker_entries(self._cluster, self.memory.blockers.values())
        self._marks = {}
        for entry in self._entries:
            if entry.rank is not Rank.ADVICE:
                for link in entry.marked:
                    self._marks.setdefault(link, entry)

    def _collect(self) -> Iterator[tuple[Source, Iterable[Entry]]]:
        cluster = self._cluster
        yield Source.CLUSTER, cluster_entries(cluster)
        yield Source.RECORDS, ledger_entries(cluster)
        for entries in self._reported.values():
            yield Source.SERVICES, entries
        yield Source.APPLICATIONS, application_entries(cluster)
        yield Source.GROUPS, status_entries(cluster)
        yield Source.GROUPS, group_entries(cluster)
        yield Source.GROUPS, unknown_lag_entries(cluster)
        yield Source.RECORDS, unsaved_output_entries(cluster)
        for entry in dead_letter_entries(cluster, self.memory.resent):
            yield Source.DEAD_LETTERS if _is_growing(cluster, entry) else Source.IDLE_DEAD_LETTERS, [entry]
        yield Source.SKIPS, skip_entries(cluster, self.memory.skips, self.memory.is_skip_dismissed)

    def _is_dismissed(self, entry: Entry) -> bool:
        if self.memory.was_dismissed(self._cluster, entry):
            return True
        dismissal = self._dismissed.get(entry.key)
        return dismissal is not None and dismissal.events == entry.events and dismissal.at_ms <= self._cluster.now_ms

    def _worded_for(self, entry: Entry, link: Link) -> Entry | None:
        cluster = self._cluster
        if entry.key == OUTAGE:
            return outage_at(cluster, entry, link)
        is_about = link in entry.marked or link in entry.pages
        if isinstance(entry.key, CountOf):
            own = ledger_entry(cluster, entry.key._replace(scope=Scope.of_link(link, cluster.applications))) if is_about else None
            return None if own is None else replace(own, events=entry.events)
        if not is_about and link.kind is LinkKind.GROUP and entry.findings:
            is_about = of_group(cluster, link.name) in entry.findings
        return entry if is_about else None


def _is_growing(cluster: ClusterModel, dead_letters: Entry) -> bool:
    """Whether records have lately arrived in the topic of a dead-letter entry."""
    topics = (cluster.topics[link.name] for link in dead_letters.marked if link.kind is LinkKind.TOPIC)
    has_traffic = any(partition.records.rate for topic in topics for partition in topic.partitions.values())
    return has_traffic or any(not finding.is_resolved for finding in dead_letters.findings)
