"""The graph of a Kafka Streams application: its topics, and the steps between them. Does not use Qt."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.joins.inputs import Join, JoinClues, changelogs_of, find_joins
from kafkalab.analysis.streams_runs import current_changelogs, reported_items
from kafkalab.engine.telemetry.client_reports import SubtopologyItem
from kafkalab.engine.telemetry.frameworks import is_changelog
from kafkalab.engine.telemetry.streams import ProcessorFacts, StreamsFacts, SubtopologyFacts
from kafkalab.records.streams.kinds import StoreKind, store_kind
from kafkalab.ui.features.streams.operations import Operation
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.listings.lags import readers_of

PROCESSORS_MAX: Final = 1_000
"""Above this number of processors, only the stores are drawn, because a full layout would block the UI."""
ANY: Final = "any"
"""Stands for the sub-topology of the stores and topics for which it is unknown."""
GLOBAL: Final = "global"
"""Stands for the sub-topology of the global stores."""


class GraphNode(NamedTuple):
    name: str
    kind: Literal["topic", "step", "subtopology"]
    """A ``subtopology`` contains steps whose connections are unknown."""
    part: str = ""
    """The id of its sub-topology. Empty for a topic."""


Edge = tuple[GraphNode, GraphNode]


class Processor(NamedTuple):
    """A processor or, if those are unknown, the store that stands for it."""

    name: str
    operation: Operation | None
    """None if the name does not tell."""


@dataclass(slots=True)
class Step:
    """One operation of the application's code, or several stateless ones in a row."""

    processors: list[Processor] = field(default_factory=list)
    """The first one gives the step its name."""
    stores: dict[str, str] = field(default_factory=dict)
    """Maps each store to the topic from which it is restored, or to an empty string."""
    has_windows: bool = False
    inputs: set[str] = field(default_factory=set)
    """The topics whose records may reach it without passing through another topic."""
    repartitions: list[str] = field(default_factory=list)
    """The repartition topics directly before it."""
    joined: tuple[str, ...] = ()
    """The topics whose keys meet in it. A table whose partners are unknown has only its own."""
    members: list[GraphNode] = field(default_factory=list)
    """The steps inside a ``subtopology``."""

    @property
    def operation(self) -> Operation | None:
        return self.processors[0].operation if self.processors else None

    @property
    def changelogs(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(filter(None, self.stores.values())))


class TopologyInputs(NamedTuple):
    """What is known about a topology. The same inputs always produce the same graph."""

    application_id: str
    subtopologies: tuple[SubtopologyFacts, ...] = ()
    processors: tuple[ProcessorFacts, ...] = ()
    outputs: tuple[str, ...] = ()
    """The topics that it has written to, apart from changelogs."""
    changelogs: tuple[tuple[str, int], ...] = ()
    """The name and partition count of each changelog, if the coordinator does not list them."""
    global_topics: tuple[str, ...] = ()
    reported: tuple[SubtopologyItem, ...] = ()
    windowed: frozenset[str] = frozenset()
    """The changelogs of window and session stores."""
    is_classic: bool = False

    @property
    def repartitions(self) -> set[str]:
        return {topic for part in self.subtopologies for topic in part.repartition_sources}

    def joins(self) -> list[Join]:
        changelogs = (*dict(self.changelogs), *(topic for part in self.subtopologies for topic in part.changelogs))
        facts = StreamsFacts(subtopologies=self.subtopologies, processors=self.processors)
        return find_joins(JoinClues(self.application_id, facts, declares_joins=not self.is_classic, changelogs=changelogs))


class TopologyGraph:
    """Nodes, and edges along which records flow. The order of both is deterministic."""

    def __init__(self) -> None:
        self.steps: dict[GraphNode, Step] = {}
        """Every node but the topics, including the members of sub-topologies."""
        self.successors: dict[GraphNode, dict[GraphNode, None]] = {}
        """Has a key for every node but the members of sub-topologies."""
        self.predecessors: defaultdict[GraphNode, dict[GraphNode, None]] = defaultdict(dict)

    @property
    def edges(self) -> list[Edge]:
        return [(start, end) for start, ends in self.successors.items() for end in ends]

    def add(self, node: GraphNode, step: Step) -> None:
        self.steps[node] = step
        self.successors.setdefault(node, {})

    def connect(self, start: GraphNode, end: GraphNode) -> None:
        self.successors.setdefault(start, {})[end] = None
        self.successors.setdefault(end, {})
        self.predecessors[end][start] = None

    def bypass(self, node: GraphNode) -> None:
        """Remove a node, and connect its predecessors to its successors."""
        starts, ends = self.remove(node)
        for start in starts:
            for end in ends:
                self.connect(start, end)

    def absorb(self, node: GraphNode, other: GraphNode) -> None:
        """Make another step a part of ``node``."""
        self.steps[node].processors += self.steps[other].processors
        self.steps[node].stores |= self.steps[other].stores
        self.steps[node].inputs |= self.steps[other].inputs
        self.steps[node].repartitions += self.steps[other].repartitions
        starts, ends = self.remove(other)
        for start in starts:
            if start != node:
                self.connect(start, node)
        for end in ends:
            if end != node:
                self.connect(node, end)

    def steps_after(self, node: GraphNode) -> Iterator[GraphNode]:
        """Yield the steps that a node's records reach without passing through a topic."""
        reached = {node}
        waiting = [node]
        while waiting:
            for end in self.successors[waiting.pop()]:
                if end.kind != "topic" and end not in reached:
                    reached.add(end)
                    waiting.append(end)
                    yield end

    def fold_repartitions(self, topics: set[str]) -> None:
        """Move each repartition topic into the steps that read it. One that leads straight to another topic stays."""
        for topic in sorted(topics):
            node = GraphNode(topic, "topic")
            readers = self.successors.get(node, {})
            if readers and all(reader in self.steps for reader in readers):
                for reader in readers:
                    self.steps[reader].repartitions.append(topic)
                self.bypass(node)

    def remove(self, node: GraphNode) -> tuple[list[GraphNode], list[GraphNode]]:
        """Remove a node with its edges, and return its predecessors and successors."""
        self.steps.pop(node, None)
        starts = [start for start in self.predecessors.pop(node, {}) if start != node]
        ends = [end for end in self.successors.pop(node) if end != node]
        for start in starts:
            del self.successors[start][node]
        for end in ends:
            del self.predecessors[end][node]
        return starts, ends


def topology_inputs(cluster: ClusterModel, application_id: str) -> TopologyInputs:
    """Collect what the model knows about an application's topology."""
    application = cluster.streams.by_id[application_id]
    facts = application.facts
    changelogs = [cluster.topics[name] for name in changelogs_of(application_id, cluster.topics, cluster.groups)]
    kinds = {topic.name: store_kind(topic.name, {"cleanup.policy": ",".join(topic.cleanup_policy)}) for topic in changelogs}
    windowed = frozenset(name for name, kind in kinds.items() if kind is StoreKind.WINDOW)
    if 0 < len(facts.processors) <= PROCESSORS_MAX:
        return TopologyInputs(application_id, facts.subtopologies, facts.processors, windowed=windowed)
    is_classic = application.level.group_type == "classic"
    summaries = [reader.summary for reader in readers_of(cluster, application_id) if reader.summary is not None]
    current = current_changelogs(kinds, summaries, application_id)
    return TopologyInputs(
        application_id,
        facts.subtopologies,
        outputs=tuple(sorted(topic for topic in application.written if not is_changelog(topic))),
        changelogs=tuple((name, len(cluster.topics[name].partitions)) for name in current) if is_classic else (),
        global_topics=tuple(sorted(application.global_topics)),
        reported=reported_items(summaries, application_id),
        windowed=windowed,
        is_classic=is_classic,
    )
