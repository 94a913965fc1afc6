"""Finds the pairs of topics that a Streams application joins by key."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from itertools import combinations, islice, product
from typing import Final, NamedTuple

from kafkalab.analysis.joins.results import Basis, Role
from kafkalab.engine.telemetry.frameworks import (
    is_changelog,
    is_foreign_key_topic,
    is_join_store,
    is_repartition_topic,
    operation_of,
    streams_owner,
    table_topic_of,
)
from kafkalab.engine.telemetry.streams import ProcessorFacts, StreamsFacts

PAIRS_MAX: Final = 200
INPUTS_MAX: Final = 50
"""How many topics of a subtopology, and how many users of a store, are paired."""
_JOIN_STEP: Final = re.compile(r"K(STREAM|TABLE)-(LEFTJOIN|JOIN|(JOIN|OUTER)(THIS|OTHER))-\d{10}|.+-(join-(this|other)|(this|other)-join)")
_TABLE_JOIN_STEP: Final = re.compile(r"KTABLE-JOIN(THIS|OTHER)-\d{10}|.+-join-(this|other)")
_WRITING_STEP: Final = re.compile(r"K(STREAM|TABLE)-(AGGREGATE|REDUCE|TOTABLE|WINDOWED|MAPVALUES|FILTER|MERGE)-\d{10}")


class JoinClues(NamedTuple):
    """What the cluster knows about an application's joins."""

    application_id: str = ""
    facts: StreamsFacts = StreamsFacts()
    declares_joins: bool = False
    """Whether ``facts`` lists the co-partitioned topics, which only the coordinator of a streams group knows."""
    changelogs: tuple[str, ...] = ()
    committed: tuple[str, ...] = ()
    """The topics with committed offsets. They are all that remains of a stopped classic application's topology."""
    written: tuple[str, ...] = ()

    @property
    def has_foreign_key_join(self) -> bool:
        repartitions = [topic for part in self.facts.subtopologies for topic in part.source_topics + part.repartition_sources]
        return any(map(is_foreign_key_topic, (*repartitions, *self.committed)))


class Join(NamedTuple):
    """Two topics whose records meet by key."""

    left: str
    right: str
    basis: Basis
    left_role: Role = "unknown"
    right_role: Role = "unknown"
    outputs: tuple[str, ...] = ()
    is_unlikely: bool = False
    """Whether the application has no changelog. It then merges the topics, unless it restores a table from the source topic."""
    window_ms: int | None = None
    """The join window, which only the user knows."""

    @property
    def may_have_window(self) -> bool:
        return self.left_role == self.right_role != "table"

    @property
    def topics(self) -> frozenset[str]:
        return frozenset((self.left, self.right))

    def with_table_right(self) -> Join:
        if self.left_role != "table" or self.right_role == "table":
            return self
        return self._replace(left=self.right, right=self.left, left_role=self.right_role, right_role=self.left_role)


def changelogs_of(application_id: str, topics: Iterable[str], group_ids: Collection[str]) -> tuple[str, ...]:
    return tuple(sorted(topic for topic in topics if is_changelog(topic) and streams_owner(topic, group_ids) == application_id))


def find_joins(clues: JoinClues) -> list[Join]:
    """Return the joins by record key. Foreign-key joins and joins with global tables compute their keys, so they are left out."""
    found = _Description(clues.facts).joins() if clues.facts.processors else _inferred_joins(clues)
    joins: dict[frozenset[str], Join] = {}
    for join in islice(found, PAIRS_MAX):
        joins.setdefault(join.topics, join.with_table_right())
    return list(joins.values())


def _inferred_joins(clues: JoinClues) -> Iterator[Join]:
    stores = [operation_of(topic, clues.application_id) for topic in clues.changelogs]
    tables = set(filter(None, map(table_topic_of, stores)))
    has_windows = any(map(is_join_store, stores))
    # Any other store may turn an input into a table.
    are_stores_known = all(table_topic_of(store) or is_join_store(store) for store in stores)
    outputs = tuple(topic for topic in clues.written if not is_changelog(topic))
    groups = [group for group in _read_together(clues, tables) if len(group) > 1]
    for group in groups:
        has_table = not tables.isdisjoint(group)
        has_stores = has_table or (has_windows and len(groups) == 1)
        basis: Basis = "assumed"
        if len(group) == 2 and clues.declares_joins:
            basis = "declared"
        elif len(group) == 2 and has_stores and clues.facts.subtopologies:
            basis = "stores"
        usual: Role = "stream" if has_stores and are_stores_known else "unknown"
        roles: dict[str, Role] = {topic: "table" if topic in tables else usual for topic in group}
        inputs = [topic for topic in group if not is_foreign_key_topic(topic)]
        inputs.sort(key=lambda topic: (not is_repartition_topic(topic, clues.application_id), topic in tables, topic))
        written = tuple(topic for topic in outputs if topic not in group)
        is_unlikely = not stores and not clues.declares_joins
        for left, right in combinations(inputs[:INPUTS_MAX], 2):
            if has_windows or not roles[left] == roles[right] == "stream":
                yield Join(left, right, basis, roles[left], roles[right], written, is_unlikely)


def _read_together(clues: JoinClues, tables: set[str]) -> list[Collection[str]]:
    parts = clues.facts.subtopologies
    if clues.declares_joins:
        return [group for part in parts for group in part.copartitioned]
    if parts:
        return [part.source_topics + part.repartition_sources for part in parts]
    return [] if any(map(is_foreign_key_topic, clues.committed)) else [tables.union(clues.committed)]


class _Description:
    """Finds joins in a topology description: a join is a step that uses a store which another topic fills."""

    def __init__(self, facts: StreamsFacts) -> None:
        self._parts = facts.subtopologies
        self._steps = {step.name: step for step in facts.processors if step.subtopology_id is not None}
        self._predecessors: dict[str, list[str]] = defaultdict(list)
        self._users: dict[str, list[ProcessorFacts]] = defaultdict(list)
        self._table_steps: set[str] = set()
        self._tables: set[str] = set()
        for step in self._steps.values():
            for store in step.stores:
                self._users[store].append(step)
            for name in step.successors:
                self._predecessors[name].append(step.name)
                if step.role == "source" and (name.startswith("KTABLE-SOURCE-") or step.name == f"{name}-source"):
                    self._table_steps.add(name)
                    self._tables.update(step.topics)

    def joins(self) -> Iterator[Join]:
        shared = ((store, users) for store, users in self._users.items() if len(users) > 1)
        for store, users in islice(shared, PAIRS_MAX):
            writer = min(users, key=self._writer_rank)
            if _JOIN_STEP.fullmatch(writer.name):
                continue
            for reader in users[:INPUTS_MAX]:
                if not reader.name.startswith("COGROUPKSTREAM-"):
                    yield from self._joins_through(store, reader, writer)

    def _writer_rank(self, step: ProcessorFacts) -> tuple[bool, bool, bool]:
        """Order a store's users by how likely each is to fill it. A join passes results on, whereas a table need not."""
        return not self._is_writer(step), bool(_JOIN_STEP.fullmatch(step.name)), bool(step.successors)

    def _is_writer(self, step: ProcessorFacts) -> bool:
        return step.name in self._table_steps or bool(_WRITING_STEP.fullmatch(step.name))

    def _joins_through(self, store: str, reader: ProcessorFacts, writer: ProcessorFacts) -> Iterator[Join]:
        read = self._topics(reader, upstream=True)
        stored = self._topics(writer, upstream=True)
        is_join_step = bool(_JOIN_STEP.fullmatch(reader.name))
        is_pair = is_join_step or self._is_writer(writer) or len(self._users[store]) == 2
        outputs = tuple(sorted(self._topics(reader, upstream=False)))
        for left, right in product(sorted(read - stored), sorted(stored - read)):
            is_copartitioned = any(left in group and right in group for part in self._parts for group in part.copartitioned)
            basis: Basis = "declared" if is_join_step or (is_copartitioned and is_pair) else "assumed"
            if is_join_store(store):
                yield Join(min(left, right), max(left, right), basis, "stream", "stream", outputs)
            elif _TABLE_JOIN_STEP.fullmatch(reader.name):
                yield Join(min(left, right), max(left, right), basis, "table", "table", outputs)
            elif self._is_writer(writer) or is_join_step:
                yield Join(left, right, basis, "stream", "table" if right in self._tables else "unknown", outputs)
            else:
                yield Join(left, right, basis, outputs=outputs)

    def _topics(self, start: ProcessorFacts, *, upstream: bool) -> set[str]:
        """Return the topics whose records reach a step, or those that its records reach."""
        reached = {start.name}
        waiting = [start]
        topics: set[str] = set()
        while waiting:
            step = waiting.pop()
            topics.update(topic for topic in step.topics if not is_foreign_key_topic(topic))
            neighbors = self._predecessors[step.name] if upstream else step.successors
            for name in neighbors:
                if name in self._steps and name not in reached:
                    reached.add(name)
                    waiting.append(self._steps[name])
        return topics
