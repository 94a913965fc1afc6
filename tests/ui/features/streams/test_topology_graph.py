"""Tests for folding a topology into steps, placing drops on them, and laying them out."""

from itertools import pairwise
from random import Random

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.drops import DroppedRecord, Drops
from kafkalab.engine.telemetry.client_reports import StreamsReport, SubtopologyDrops, SubtopologyItem
from kafkalab.engine.telemetry.streams import ProcessorFacts, SubtopologyFacts
from kafkalab.ui.features.streams.described_graph import described_graph
from kafkalab.ui.features.streams.drop_places import most_telling_step, place_drops
from kafkalab.ui.features.streams.graph import ANY, GraphNode, TopologyInputs
from kafkalab.ui.features.streams.inferred_graph import inferred_graph
from kafkalab.ui.features.streams.layout import Size, lay_out
from tests.support.window.topologies import drawn, random_topology

TABLE = "customers-STATE-STORE-0000000000"
WINDOWS = "KSTREAM-AGGREGATE-STATE-STORE-0000000005"
BUFFER = "KTABLE-SUPPRESS-STATE-STORE-0000000008"
REPARTITION = f"app-{WINDOWS}-repartition"
PARTS = (SubtopologyFacts("0", ("customers", "orders"), tasks=2), SubtopologyFacts("1", (), (REPARTITION,), tasks=2))
CLASSIC = TopologyInputs(
    "app",
    PARTS,
    outputs=("sales",),
    changelogs=tuple((f"app-{store}-changelog", 2) for store in (BUFFER, WINDOWS, TABLE)),
    windowed=frozenset({f"app-{WINDOWS}-changelog"}),
    is_classic=True,
)


def edges(graph):
    return {(start.name, end.name) for start, end in graph.edges}


def frames(graph):
    return {node.name: [member.name for member in step.members] for node, step in graph.steps.items() if step.members}


def placed(graph):
    rng = Random(1)
    return lay_out(graph, {node: Size(rng.randrange(70, 200), rng.choice((28, 46, 64))) for node in (*graph.successors, *graph.steps)})


def chain(part, source, *steps, sink=""):
    """Describe a source, processors that are each a name followed by its stores, and optionally a sink."""
    nodes = [ProcessorFacts(f"from-{source}", "source", part, (source,))]
    nodes += [ProcessorFacts(name, "processor", part, stores=tuple(stores)) for name, *stores in map(str.split, steps)]
    if sink:
        nodes.append(ProcessorFacts(f"{sink}-sink", "sink", part, (sink,)))
    return (*(node._replace(successors=(following.name,)) for node, following in pairwise(nodes)), nodes[-1])


def test_tables_repartitions_and_stateless_processors_are_folded():
    join = "KSTREAM-JOIN-0000000004"
    processors = chain("0", "customers", f"KTABLE-SOURCE-0000000002 {TABLE}")
    processors += chain("0", "orders", "check", "clean", f"{join} {TABLE}", f"{REPARTITION}-filter", sink=REPARTITION)
    processors += chain("1", REPARTITION, f"count {WINDOWS}", "KTABLE-TOSTREAM-0000000009", sink="sales")
    graph = described_graph(TopologyInputs("app", PARTS, processors))
    assert edges(graph) == {("orders", "check"), ("check", join), ("customers", join), (join, "count"), ("count", "sales")}
    assert {node.name: step.joined for node, step in graph.steps.items() if step.joined} == {join: ("customers", "orders")}
    assert graph.steps[GraphNode("count", "step", "1")].repartitions == [REPARTITION]


def test_stores_and_outputs_without_a_known_owner_share_one_frame():
    graph = inferred_graph(CLASSIC)
    assert frames(graph) == {ANY: [TABLE, WINDOWS, BUFFER]}
    assert edges(graph) == {("customers", ANY), ("orders", ANY), (ANY, "sales")}
    assert graph.steps[GraphNode(TABLE, "step", "0")].joined == ("customers",)


def test_metrics_give_each_subtopology_its_stores_and_outputs():
    graph = inferred_graph(CLASSIC._replace(reported=(SubtopologyItem("1", "store", BUFFER), SubtopologyItem("1", "sink", "sales"))))
    assert frames(graph) == {"0": [TABLE], "1": [WINDOWS, BUFFER]}
    assert edges(graph) == {("customers", "0"), ("orders", "0"), ("0", "1"), ("1", "sales")}


def test_the_stores_of_a_stream_join_are_one_step():
    stores = ("JOINTHIS-0000000004", "OUTEROTHER-0000000005", "OUTERSHARED-0000000004")
    changelogs = tuple((f"app-KSTREAM-{store}-store-changelog", 2) for store in stores)
    graph = inferred_graph(TopologyInputs("app", PARTS[:1], changelogs=changelogs, is_classic=True))
    assert [len(step.changelogs) for step in graph.steps.values() if step.joined] == [3]


@pytest.mark.parametrize(
    ("reason", "topic", "place", "selected"),
    [
        ("expired-window", REPARTITION, WINDOWS, WINDOWS),
        ("null-key", "customers", TABLE, TABLE),
        ("null-join-key-or-value", "orders", "orders", BUFFER),
        ("deserialization-error", "customers", "customers", BUFFER),
    ],
)
def test_a_drop_is_placed_on_the_only_step_that_fits(reason, topic, place, selected):
    graph = inferred_graph(CLASSIC)
    places = place_drops(graph, "app", [ApplicationSummary(name="app", drops=(Drops(reason, 1, (DroppedRecord(topic, 0, 1),), "app"),))])
    assert [node.name for node in places] == [place]
    assert most_telling_step(graph, places).name == selected


@pytest.mark.parametrize(("parts", "place"), [(PARTS, GraphNode(TABLE, "step", "0")), (PARTS[:1], None)])
def test_a_counter_has_no_place_if_several_steps_can_drop(parts, place):
    summary = ApplicationSummary(name="app", streams_reports=(StreamsReport((SubtopologyDrops("0", 2),), group="app"),))
    assert list(place_drops(inferred_graph(CLASSIC._replace(subtopologies=parts)), "app", [summary])) == [place]


@pytest.mark.parametrize("seed", range(4))
def test_lines_join_their_nodes_and_pass_through_no_other(seed):
    graph = described_graph(random_topology(Random(seed), 60, seed + 1))
    layout = placed(graph)
    assert drawn(layout) == (set(graph.successors), set(graph.edges))
    for route in layout.routes.values():
        for (x, y), (to_x, to_y) in pairwise(route):
            crossed = (box for box in layout.boxes.values() if min(x, to_x) < box.x + box.width and box.x < max(x, to_x))
            assert not [box for box in crossed if min(y, to_y) < box.y + box.height and box.y < max(y, to_y)]


def test_descriptions_with_cycles_duplicates_and_unknown_successors_are_drawn():
    words = ("SOURCE", "JOIN", "JOINTHIS", "JOINOTHER", "WINDOWED", "MERGE", "TOSTREAM", "FILTER", "FK-JOIN-A", "FK-JOIN-B")
    names = [f"KSTREAM-{word}-0000000001" for word in words]
    rng = Random(1)

    def some(choices):
        return tuple(rng.choices(choices, k=rng.randrange(3)))

    for _ in range(200):
        roles = rng.choices(("source", "processor", "sink"), (1, 4, 1), k=12)
        nodes = (ProcessorFacts(rng.choice(names), role, "²", some(["t", REPARTITION]), some("xyz"), some(names)) for role in roles)
        graph = described_graph(TopologyInputs("app", PARTS, tuple(nodes)))
        assert drawn(placed(graph)) == (set(graph.successors), set(graph.edges))
