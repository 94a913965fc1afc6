"""Builds the graph from a topology description (KIP-1331), and folds its processors into the steps that the user wrote."""

from collections import defaultdict
from typing import Final

from kafkalab.engine.telemetry.frameworks import CHANGELOG, is_join_store
from kafkalab.engine.telemetry.streams import ProcessorFacts
from kafkalab.ui.features.streams.graph import GLOBAL, GraphNode, Processor, Step, TopologyGraph, TopologyInputs
from kafkalab.ui.features.streams.operations import AGGREGATIONS, JOINS, Operation, index_of, processor_operation

CHAIN_MAX: Final = 3
"""How many stateless processors share a step."""


def described_graph(inputs: TopologyInputs) -> TopologyGraph:
    graph = processor_graph(inputs)
    _drop_repartition_filters(graph, inputs.repartitions)
    for node, step in list(graph.steps.items()):
        if step.operation is Operation.FORWARD:
            graph.bypass(node)
    _fold_joins(graph)
    _connect_tables(graph)
    _fold_chains(graph)
    for node in graph.successors:
        if node.kind == "topic":
            for reached in graph.steps_after(node):
                graph.steps[reached].inputs.add(node.name)
    for step in graph.steps.values():
        step.has_windows = not inputs.windowed.isdisjoint(step.changelogs) or any(map(is_join_store, step.stores))
    _mark_joins(graph, inputs)
    graph.fold_repartitions(inputs.repartitions)
    _fold_foreign_key_joins(graph)
    return graph


def processor_graph(inputs: TopologyInputs) -> TopologyGraph:
    """Return a graph with a step for each processor. A successor that the description does not define is left out."""
    graph = TopologyGraph()
    described = {each.name: each for each in sorted(inputs.processors, key=lambda each: (index_of(each.name) or 0, each.name))}
    nodes = {name: GraphNode(name, "step", each.subtopology_id or GLOBAL) for name, each in described.items()}
    changelogs = _changelogs(inputs, described)
    for name, processor in described.items():
        stores = {store: changelogs.get(store, "") for store in processor.stores}
        graph.add(nodes[name], Step([Processor(name, _operation(processor, described))], stores))
    for name, processor in described.items():
        for successor in processor.successors:
            if successor in nodes:
                graph.connect(nodes[name], nodes[successor])
        for topic in processor.topics:
            if processor.role == "source":
                graph.connect(GraphNode(topic, "topic"), nodes[name])
            else:
                graph.connect(nodes[name], GraphNode(topic, "topic"))
    return graph


def _operation(processor: ProcessorFacts, described: dict[str, ProcessorFacts]) -> Operation | None:
    if processor.role != "processor":
        return Operation.FORWARD if processor.topics or processor.role == "source" else Operation.ROUTE
    source = described.get(f"{processor.name}-source")
    if source is not None and processor.stores and processor.name in source.successors:
        return Operation.TABLE
    if (
        len(processor.successors) > 1
        and all(name.startswith(processor.name) for name in processor.successors)
        and processor.name.endswith("-")
    ):
        return Operation.SPLIT
    operation = processor_operation(processor.name)
    # Every join with a global table is named like a left join, and lists no store.
    return Operation.JOIN if operation is Operation.LEFT_JOIN and not processor.stores else operation


def _changelogs(inputs: TopologyInputs, described: dict[str, ProcessorFacts]) -> dict[str, str]:
    """Map each store to its topic. Global stores, and tables in an optimized topology, are restored from their source topic."""
    listed = {topic for part in inputs.subtopologies for topic in part.changelogs}
    changelogs = {}
    for source in described.values():
        if source.role == "source" and len(source.topics) == 1 and (source.subtopology_id is None or source.topics[0] in listed):
            stores = (store for name in source.successors if name in described for store in described[name].stores)
            changelogs.update(dict.fromkeys(stores, source.topics[0]))
    return changelogs | {topic.removeprefix(f"{inputs.application_id}-").removesuffix(CHANGELOG): topic for topic in listed}


def _drop_repartition_filters(graph: TopologyGraph, repartitions: set[str]) -> None:
    """Remove the filter for null keys that Kafka Streams puts before a repartition topic. It is numbered right after its sink."""
    for topic in sorted(repartitions):
        for sink in list(graph.predecessors[GraphNode(topic, "topic")]):
            names = (f"KSTREAM-FILTER-{(index_of(sink.name) or 0) + 1:010}", f"{sink.name.removesuffix('-sink')}-filter")
            for node in list(graph.predecessors[sink]):
                if node.kind == "step" and node.name in names:
                    graph.bypass(node)


def _fold_joins(graph: TopologyGraph) -> None:
    """Fold the two sides of a join, and their windows, into the processor that merges their results."""

    def before(node: GraphNode, operation: Operation) -> list[GraphNode]:
        steps = (start for start in graph.predecessors[node] if start in graph.steps and start != node)
        return [start for start in steps if graph.steps[start].operation is operation]

    for node, step in list(graph.steps.items()):
        sides = before(node, Operation.JOIN_SIDE)
        if len(sides) == 2:
            step.processors[0] = Processor(node.name, Operation.JOIN)
            for side in sides:
                graph.absorb(node, side)
            for window in before(node, Operation.JOIN_WINDOW):
                graph.absorb(node, window)


def _fold_foreign_key_joins(graph: TopologyGraph) -> None:
    """Fold the processors of a foreign-key join, which span two sub-topologies, into the one that has its result."""
    parts = [node for node, step in graph.steps.items() if step.operation is Operation.FOREIGN_KEY_JOIN]
    results = [node for node in parts if "-OUTPUT-" in node.name]
    inner = set(parts).difference(results)
    for result in results:
        while earlier := inner.intersection(graph.predecessors[result]):
            graph.absorb(result, min(earlier))


def _connect_tables(graph: TopologyGraph) -> None:
    """Connect each table to the steps that look up its rows. A table that exists only for one such step becomes part of it."""
    users: defaultdict[str, list[GraphNode]] = defaultdict(list)
    for node, step in graph.steps.items():
        for store in step.stores:
            users[store].append(node)
    for sharing in users.values():
        nodes = [node for node in sharing if node in graph.steps]
        writers = [node for node in nodes if graph.steps[node].operation in (Operation.TABLE, *AGGREGATIONS)]
        writers = writers or [node for node in nodes if graph.steps[node].operation not in JOINS]
        if len(writers) != 1 or len(nodes) == 1:
            continue
        (table,) = writers
        connected = {table, *graph.steps_after(table)}
        for node in nodes:
            if node not in connected:
                graph.connect(table, node)
        following = list(graph.successors[table])
        if graph.steps[table].operation is Operation.TABLE and len(following) == 1 and following[0] in set(nodes) - {table}:
            graph.absorb(following[0], table)


def _fold_chains(graph: TopologyGraph) -> None:
    def is_stateless(node: GraphNode) -> bool:
        step = graph.steps.get(node)
        return step is not None and not step.stores and step.operation not in (Operation.TABLE, Operation.ROUTE, *JOINS)

    for node in list(graph.steps):
        while is_stateless(node) and len(graph.successors[node]) == 1:
            (following,) = graph.successors[node]
            if following == node or not is_stateless(following) or len(graph.predecessors[following]) > 1:
                break
            if len(graph.steps[node].processors) + len(graph.steps[following].processors) > CHAIN_MAX:
                break
            graph.absorb(node, following)


def _mark_joins(graph: TopologyGraph, inputs: TopologyInputs) -> None:
    """Give each pair of joined topics to the first step with a store that both reach."""
    joins = inputs.joins()
    for node, step in graph.steps.items():
        if step.stores and step.operation is not Operation.FOREIGN_KEY_JOIN:
            earlier = [graph.steps[start].inputs for start in graph.predecessors[node] if start in graph.steps]
            own = (join for join in joins if join.topics <= step.inputs and not any(join.topics <= topics for topics in earlier))
            step.joined = tuple(sorted({topic for join in own for topic in join.topics}))
