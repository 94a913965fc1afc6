"""Places dropped records in a topology graph: on a step if only one can have dropped them, and otherwise on their topic."""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.streams_runs import current_drops, run_started_ms
from kafkalab.analysis.telemetry import drops as reasons
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.drops import DroppingOperation, Drops
from kafkalab.ui.features.streams.graph import ANY, GraphNode, Step, TopologyGraph
from kafkalab.ui.features.streams.operations import AGGREGATIONS, JOINS, Operation

_DROPPING: Final = (Operation.TABLE, *AGGREGATIONS, *JOINS)
_BY_LOGGER: Final[Mapping[DroppingOperation, Sequence[Operation]]] = {"table": (Operation.TABLE,), "aggregate": AGGREGATIONS, "join": JOINS}
_BY_REASON: Final[Mapping[str, Sequence[Operation]]] = {
    reasons.EXPIRED_WINDOW: AGGREGATIONS,
    reasons.NULL_KEY: _DROPPING,
    reasons.NULL_KEY_OR_VALUE: (*AGGREGATIONS, *JOINS),
    reasons.NULL_JOIN_KEY_OR_VALUE: (Operation.JOIN, Operation.LEFT_JOIN),
    reasons.NULL_FOREIGN_KEY: (Operation.FOREIGN_KEY_JOIN,),
}


class PlacedDrops(NamedTuple):
    total: int
    basis: Literal["log", "part-of-log", "counter"]
    """A counter names only a sub-topology, so a step is just its probable place."""
    reason: str = ""


DropPlaces = dict[GraphNode | None, list[PlacedDrops]]
"""The key None has the drops without a place."""


def place_drops(graph: TopologyGraph, application_id: str, summaries: Iterable[ApplicationSummary]) -> DropPlaces:
    places: DropPlaces = defaultdict(list)
    for summary in summaries:
        logged = current_drops(summary, application_id)
        for drops in logged:
            _place_logged(graph, drops, places)
        if logged:
            continue
        for report in summary.streams_reports:
            for part_id, count in report.counters:
                if count and report.group == application_id and report.counted_ms >= run_started_ms(summary.instances):
                    places[_only_dropping_step(graph, part_id)].append(PlacedDrops(count, "counter"))
    return dict(places)


def _only_dropping_step(graph: TopologyGraph, part_id: str) -> GraphNode | None:
    # A foreign-key join also runs in a sub-topology other than its node's.
    own = (node for node, step in graph.steps.items() if node.part in (part_id, ANY) or step.operation is Operation.FOREIGN_KEY_JOIN)
    steps = [node for node in own if _may_be(graph.steps[node], _DROPPING)]
    return steps[0] if len(steps) == 1 else None


def _place_logged(graph: TopologyGraph, drops: Drops, places: DropPlaces) -> None:
    is_whole = drops.is_exact and len(drops.records) in (0, drops.total)
    counts: Counter[GraphNode | None] = Counter()
    for (topic, logger), count in Counter((record.topic, record.operation) for record in drops.records).items():
        counts[_place_of(graph, drops.reason, topic, logger)] += count
    if not drops.records:
        counts[None] = drops.total
    for node, count in counts.items():
        places[node].append(PlacedDrops(count, "log" if is_whole else "part-of-log", drops.reason))


def _place_of(graph: TopologyGraph, reason: str, topic: str, logger: DroppingOperation | None) -> GraphNode | None:
    operations = _BY_REASON.get(reason, ()) if logger is None else _BY_LOGGER[logger]
    steps = [node for node, step in graph.steps.items() if operations and topic in step.inputs and _may_be(step, operations)]
    if reason == reasons.EXPIRED_WINDOW:
        steps = [node for node in steps if graph.steps[node].has_windows or not graph.steps[node].changelogs]
    if len(steps) == 1:
        return steps[0]
    node = GraphNode(topic, "topic")
    return node if node in graph.successors else None


def _may_be(step: Step, operations: Sequence[Operation]) -> bool:
    """A step that has a store and a name of the user's choice may be any operation."""
    return any(each.operation in operations or (each.operation is None and bool(step.stores)) for each in step.processors)


def most_telling_step(graph: TopologyGraph, places: DropPlaces, suppressions: Container[str] = ()) -> GraphNode | None:
    """Return the step whose store is most likely to explain missing output.

    :param suppressions: the changelogs whose records show that they belong to a suppression, whatever its name is.
    """

    def interest(node: GraphNode) -> tuple[bool, ...]:
        step = graph.steps[node]
        suppresses = step.operation is Operation.SUPPRESS or step.changelogs[0] in suppressions
        return node in places, suppresses, step.has_windows, bool(step.joined)

    return max((node for node, step in graph.steps.items() if step.changelogs), key=interest, default=None)
