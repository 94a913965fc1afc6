"""Finds what belongs to a store: its task's input topics, its suppression buffer, and the records that came too late for it.

The classic protocol declares none of this. Where the evidence fits several stores, it is given to none.
"""

from collections.abc import Mapping, Sequence
from itertools import islice
from typing import Final

from kafkalab.analysis.telemetry.drops import DroppedRecord, ExpiredWindow
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.frameworks import is_changelog, is_repartition_topic, operation_of, store_of, table_topic_of
from kafkalab.engine.telemetry.streams import SubtopologyFacts
from kafkalab.records.formats.streams_layouts import TIMES, buffer_entry
from kafkalab.records.streams.changelog import Changelog, Update
from kafkalab.records.streams.commits import StreamsCommit
from kafkalab.records.streams.kinds import StoreKind, retention_of_store_ms
from kafkalab.records.streams.results import StreamsEvidence

WINDOWS_COMPARED: Final = 20
_NO_SEQUENCE: Final = bytes(4)

Inputs = frozenset[str]
"""The topics that one sub-topology reads."""


class Relations:
    def __init__(self, evidence: StreamsEvidence, changelogs: Sequence[Changelog], commits: Mapping[TopicPartition, StreamsCommit]) -> None:
        self._evidence = evidence
        self._commits = commits
        self._windowed = [changelog for changelog in changelogs if changelog.kind.has_windows]
        self.inputs = {changelog: self._possible_inputs(changelog) for changelog in changelogs}
        """The inputs of each sub-topology that may own a store."""
        self.aggregates: dict[Changelog, Changelog] = {}
        """The store whose results each suppression buffer holds."""
        self.late_records: dict[Changelog, list[DroppedRecord]] = {changelog: [] for changelog in changelogs}
        for changelog in changelogs:
            if changelog.kind is StoreKind.SUPPRESSION:
                self._pair(changelog)
        for record in evidence.late_records:
            self._assign(record)

    def name_of(self, changelog: Changelog) -> str:
        return store_of(changelog.topic, self._evidence.application_id)

    def buffer_of(self, store: Changelog) -> Changelog | None:
        """Return the store that holds back this one's results, which for a buffer is itself."""
        if store.kind.is_buffer:
            return store
        buffers = [buffer for buffer, aggregate in self.aggregates.items() if aggregate is store]
        return buffers[0] if len(buffers) == 1 else None

    def join_retention_ms(self, unmatched: Changelog) -> int:
        """Return an upper bound on an outer join's window plus its grace period, or a negative number."""
        joins = [store for store in self.inputs if store.kind is StoreKind.JOIN]
        nearby = [store for store in joins if set(self.inputs[store]) & set(self.inputs[unmatched])]
        return max((retention_of_store_ms(store.configs) for store in nearby or joins), default=-1)

    def emits_on_close(self, store: Changelog) -> bool:
        return any(self.name_of(store) in commit.closing_stores for commit in self._commits.values())

    def emitted_until_ms(self, store: Changelog, partition: int) -> int | None:
        """Return the latest window end for which a store that emits on close may have emitted a result."""
        commits = (commit for place, commit in self._commits.items() if place.partition == partition)
        latest_ms = max((commit.closing_stores.get(self.name_of(store), -1) for commit in commits), default=-1)
        return latest_ms if latest_ms in TIMES else None

    def stream_time_ms(self, store: Changelog, partition: int) -> int | None:
        """Return the highest committed time of the task's inputs, if all tasks that may own the store agree."""
        found = set()
        for topics in self.inputs[store]:
            commits = (self._commits.get(TopicPartition(topic, partition), StreamsCommit()) for topic in topics)
            found.add(max((commit.time_ms for commit in commits if commit.time_ms is not None), default=None))
        return found.pop() if len(found) == 1 else None

    def committed_at_ms(self, store: Changelog, partition: int) -> int | None:
        if len(self.inputs[store]) != 1:
            return None
        times_ms = (self._evidence.committed_at_ms.get(TopicPartition(topic, partition)) for topic in self.inputs[store][0])
        return max(filter(None, times_ms), default=None)

    def _possible_inputs(self, store: Changelog) -> list[Inputs]:
        parts = self._evidence.facts.subtopologies
        owners = {item.subtopology_id for item in self._evidence.reported if item.name == self.name_of(store)}
        owners.update(part.subtopology_id for part in parts if store.topic in part.changelogs + part.source_topics)
        if declared := [_inputs(part) for part in parts if part.subtopology_id in owners]:
            return declared
        if not is_changelog(store.topic):
            return []  # A global store belongs to no task.
        if parts:
            possible = [_inputs(part) for part in parts if part.tasks == len(store.partitions)]
        else:
            # A classic group that has stopped has no assignment from which to tell its sub-topologies.
            possible = list({frozenset([partition.topic]) for partition in self._commits})
        named = [topics for topics in possible if any(self._is_input(topic, store) for topic in topics)]
        return named or possible

    def _is_input(self, topic: str, store: Changelog) -> bool:
        application_id = self._evidence.application_id
        name = self.name_of(store)
        if is_repartition_topic(topic, application_id) and operation_of(topic, application_id) == name:
            return True
        if table_topic_of(name) == topic:
            return True
        if any(partition.topic == topic and name in commit.closing_stores for partition, commit in self._commits.items()):
            return True
        entry = store.sample and buffer_entry(store.sample.value or b"")
        return entry is not None and entry.topic == topic

    def _pair(self, buffer: Changelog) -> None:
        if self._evidence.facts.processors:
            names = self._stores_before(self.name_of(buffer))
            stores = [store for store in self._windowed if self.name_of(store) in names]
        else:
            held = list(islice(buffer.updates(), WINDOWS_COMPARED))
            nearby = [store for store in self._windowed if set(self.inputs[store]) & set(self.inputs[buffer])]
            stores = [store for store in nearby if any(aggregate_of(update, store) for update in held)]
        if len(stores) == 1:
            self.aggregates[buffer] = stores[0]
            self.inputs[stores[0]] = self.inputs[buffer]

    def _stores_before(self, name: str) -> set[str]:
        """Return the stores of the nearest stateful processors that feed the one with this store."""
        processors = self._evidence.facts.processors
        reached = {processor.name for processor in processors if name in processor.stores}
        while before := [each for each in processors if each.name not in reached and reached.intersection(each.successors)]:
            if stores := {store for processor in before for store in processor.stores}:
                return stores
            reached.update(processor.name for processor in before)
        return set()

    def _assign(self, record: DroppedRecord) -> None:
        if record.window is None:
            return
        stores = [store for store in self._windowed if any(record.topic in topics for topics in self.inputs[store])]
        if len(stores) > 1:
            stores = [store for store in stores if _fits_retention(record.window, store)]
        if len(stores) == 1:
            self.late_records[stores[0]].append(record)
            self.inputs[stores[0]] = [topics for topics in self.inputs[stores[0]] if record.topic in topics]


def aggregate_of(buffered: Update, store: Changelog) -> Update | None:
    """Return the entry of a window or session store that has the same window as a buffer's entry."""
    key = (buffered.record.key or b"") + (_NO_SEQUENCE if store.kind is StoreKind.WINDOW else b"")
    return _find(store, buffered.record.partition, key)


def buffered_of(aggregate: Update, buffer: Changelog) -> Update | None:
    """The reverse of :func:`aggregate_of`."""
    key = aggregate.record.key or b""
    is_session = aggregate.timed_key is not None and aggregate.timed_key.end_ms is not None
    return _find(buffer, aggregate.record.partition, key if is_session else key.removesuffix(_NO_SEQUENCE))


def _find(store: Changelog, partition: int, key: bytes) -> Update | None:
    return store.partitions[partition].updates.get(key) if partition in store.partitions else None


def _inputs(part: SubtopologyFacts) -> Inputs:
    return frozenset(part.source_topics + part.repartition_sources)


def _fits_retention(window: ExpiredWindow, store: Changelog) -> bool:
    grace_ms = window.stream_time_ms - window.expiration_ms
    if store.kind is StoreKind.SESSION:
        return window.is_end_included and retention_of_store_ms(store.configs) == grace_ms
    # A sliding window is kept for twice its size.
    sizes = 2 if window.is_end_included else 1
    return retention_of_store_ms(store.configs) == sizes * (window.end_ms - window.start_ms) + grace_ms
