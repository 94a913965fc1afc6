"""Builds the graph of an application that does not report its processors, as with the classic protocol.

The stores are the steps. How they are connected is unknown, so edges lead only to and from their sub-topology.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.frameworks import is_join_store, operation_of, table_topic_of
from kafkalab.engine.telemetry.streams import SubtopologyFacts
from kafkalab.ui.features.streams.graph import ANY, GLOBAL, GraphNode, Processor, Step, TopologyGraph, TopologyInputs
from kafkalab.ui.features.streams.operations import Operation, index_of, store_operation

_JOIN_SUFFIX: Final = re.compile(r"(-outer|-left)?-(this|other|shared)-join-store$")
_UNKNOWN: Final = GraphNode(ANY, "subtopology", ANY)


class _Store(NamedTuple):
    name: str
    part: str
    changelog: str
    table_topic: str = ""


def inferred_graph(inputs: TopologyInputs) -> TopologyGraph:
    graph = TopologyGraph()
    for part in inputs.subtopologies:
        for topic in _inputs_of(part):
            graph.connect(GraphNode(topic, "topic"), _subtopology(graph, part.subtopology_id, inputs))
    for topic in inputs.global_topics:
        graph.connect(GraphNode(topic, "topic"), _subtopology(graph, GLOBAL, inputs))
    for part_id, topic in _sinks(inputs):
        graph.connect(_subtopology(graph, part_id, inputs), GraphNode(topic, "topic"))
    for store in sorted(_stores(inputs), key=lambda store: (index_of(store.name) or 0, store.name)):
        _add_store(graph, store, inputs)
    _mark_joins(graph, inputs)
    if _UNKNOWN in graph.steps:
        _merge_subtopologies(graph, inputs)
    graph.fold_repartitions(inputs.repartitions)
    return graph


def _inputs_of(part: SubtopologyFacts) -> tuple[str, ...]:
    return part.source_topics + part.repartition_sources


def _only(candidates: Sequence[SubtopologyFacts]) -> str:
    return candidates[0].subtopology_id if len(candidates) == 1 else ANY


def _subtopology(graph: TopologyGraph, part_id: str, inputs: TopologyInputs) -> GraphNode:
    node = GraphNode(part_id, "subtopology", part_id)
    if node not in graph.steps:
        parts = (part for part in inputs.subtopologies if part_id in (ANY, part.subtopology_id))
        graph.add(node, Step(inputs={topic for part in parts for topic in _inputs_of(part)}))
    return node


def _sinks(inputs: TopologyInputs) -> Iterator[tuple[str, str]]:
    """Yield each sub-topology with a topic that it writes to."""
    parts = inputs.subtopologies
    known = [(part.subtopology_id, topic) for part in parts for topic in part.repartition_sinks]
    known += [(item.subtopology_id, item.name) for item in inputs.reported if item.kind == "sink"]
    yield from known
    for topic in sorted({*inputs.outputs, *inputs.repartitions} - {topic for _, topic in known}):
        yield _only([part for part in parts if topic not in part.repartition_sources] or parts), topic


def _stores(inputs: TopologyInputs) -> list[_Store]:
    reported = {item.name: item.subtopology_id for item in inputs.reported if item.kind == "store"}
    stores = {name: _Store(name, part_id, "", table_topic_of(name)) for name, part_id in reported.items()}
    for part in inputs.subtopologies:
        for topic in part.changelogs:
            if topic in part.source_topics:
                name = next((store.name for store in stores.values() if store.table_topic == topic), topic)
                stores[name] = _Store(name, part.subtopology_id, topic, topic)
            else:
                name = operation_of(topic, inputs.application_id)
                stores[name] = _Store(name, part.subtopology_id, topic, table_topic_of(name))
    for topic, partitions in inputs.changelogs:
        name = operation_of(topic, inputs.application_id)
        stores[name] = _Store(name, reported.get(name) or _owner(name, partitions, inputs), topic, table_topic_of(name))
    return [*stores.values(), *(_Store(topic, GLOBAL, topic, topic) for topic in inputs.global_topics)]


def _owner(store: str, partitions: int, inputs: TopologyInputs) -> str:
    """Find a store's sub-topology. It is named after its source or repartition topic, and its changelog has a partition for each task."""
    for part in inputs.subtopologies:
        repartitions = (operation_of(topic, inputs.application_id) for topic in part.repartition_sources)
        if table_topic_of(store) in part.source_topics or store in repartitions:
            return part.subtopology_id
    return _only([part for part in inputs.subtopologies if part.tasks == partitions])


def _step_name(store: str) -> str:
    """Return a name that the two or three stores of a stream-stream join share."""
    if not is_join_store(store):
        return store
    index = index_of(store)
    if index is None:
        return _JOIN_SUFFIX.sub("", store)
    return f"KSTREAM-JOIN-{index - 1 if 'OTHER' in store else index:010}"


def _add_store(graph: TopologyGraph, store: _Store, inputs: TopologyInputs) -> None:
    owner = graph.steps[_subtopology(graph, store.part, inputs)]
    node = GraphNode(_step_name(store.name), "step", store.part)
    if node not in graph.steps:
        owner.members.append(node)
        graph.steps[node] = Step(inputs={store.table_topic} if store.table_topic else owner.inputs)
    step = graph.steps[node]
    step.processors.append(Processor(store.name, Operation.TABLE if store.table_topic else store_operation(store.name)))
    # A table without a changelog is restored from its source topic.
    step.stores[store.name] = store.changelog or store.table_topic
    step.has_windows |= store.changelog in inputs.windowed or is_join_store(store.name)


def _merge_subtopologies(graph: TopologyGraph, inputs: TopologyInputs) -> None:
    """Put all steps into one frame. Separate frames would look complete, although some of their stores and edges are missing."""
    whole = graph.steps[_UNKNOWN]
    joins = [graph.steps[member] for member in whole.members if graph.steps[member].operation is Operation.JOIN]
    for part in inputs.subtopologies:
        node = GraphNode(part.subtopology_id, "subtopology", part.subtopology_id)
        if node in graph.steps and node != _UNKNOWN:
            whole.members += graph.steps[node].members
            for step in joins or [whole]:
                step.joined += graph.steps[node].joined
            graph.absorb(_UNKNOWN, node)
    whole.members.sort(key=lambda member: (index_of(member.name) or 0, member.name))
    by_name = {member.name: graph.steps[member] for member in whole.members}
    for topic in sorted(inputs.repartitions):
        by_name.get(operation_of(topic, inputs.application_id), whole).repartitions.append(topic)
        graph.remove(GraphNode(topic, "topic"))


def _mark_joins(graph: TopologyGraph, inputs: TopologyInputs) -> None:
    """Give each pair of topics that may be joined to a table of one of them, a join's store, a named store, or their sub-topology."""
    owners = [step for node, step in graph.steps.items() if node.kind == "subtopology" and node.part != ANY]
    for join in inputs.joins():
        for owner in owners:
            if not join.topics <= owner.inputs:
                continue
            members = [graph.steps[member] for member in owner.members]
            tables = [step for step in members if step.operation is Operation.TABLE and step.inputs <= join.topics]
            joins = [step for step in members if step.operation is Operation.JOIN]
            named = [step for step in members if step.operation is None and not step.has_windows]
            step = (tables or joins or named or [owner])[0]
            if step is not owner or not join.is_unlikely:
                step.joined = tuple(sorted({*step.joined, *(join.topics & step.inputs)}))
