"""Tests that the project graph's nodes keep their order while the project grows, and their places across a restart."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import combinations, pairwise
from random import Random
from typing import NamedTuple

import pytest

from kafkalab.analysis.remembered import ArrangedEdge, Arrangement
from kafkalab.ui.features.flow.project_drawing import node_size
from kafkalab.ui.features.flow.project_layout import Placement, ProjectLayout, Size
from kafkalab.ui.features.flow.project_order import NODES_MAX, extended
from kafkalab.ui.features.flow.project_scene import NodeId, ProjectGraph, project_graph
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import TopicTraffic
from kafkalab.ui.model.core.entities import Topic
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.widgets.figures.shapes import Box
from tests.support.window.flow_samples import add_application, rough_width

VIEW = Size(1200, 580)
ADDITIONS = 16


class Shown(NamedTuple):
    graph: ProjectGraph
    placement: Placement
    kept: Arrangement

    @property
    def cells(self) -> dict[NodeId, Box]:
        return {slot.node: cell for part in self.placement.parts for slot, cell in part.cells.items() if not slot.is_waypoint}

    @property
    def parts(self) -> list[set[NodeId]]:
        """The parts that have edges, in reading order."""
        parts = sorted(self.placement.parts, key=lambda part: (min(box.y for box in part.outline), min(box.x for box in part.outline)))
        return [{slot.node for slot in part.cells} for part in parts if part.chains]


def show(model: ClusterModel, kept: Arrangement, is_down: bool | None = False) -> Shown:
    graph = project_graph(model, RankedList(model))
    layout = ProjectLayout(graph, ProjectGraph({}, {}), lambda key, style: node_size(key, graph.nodes[key], style, rough_width), kept)
    placement = layout.place(VIEW, is_down=is_down, was_down=kept.is_down)
    return Shown(graph, placement, extended(kept, replace(layout.arrangement, is_down=placement.style.is_down)))


def growing(seed: int) -> Iterator[tuple[ClusterModel, Shown]]:
    """Add an idle topic, a topic that an application writes, or an application, one at a time."""
    rng = Random(seed)
    model = ClusterModel()
    kept = Arrangement()
    add_application(model, "first", ["in"], ["out"])
    for _ in range(ADDITIONS):
        name = f"{rng.randrange(10**6):x}"
        topics = sorted(model.topics)
        kind = rng.choice(["idle topic", "written topic", "application", "application", "separate application"])
        if kind == "application":
            add_application(model, name, rng.sample(topics, rng.randint(1, 2)), rng.sample(topics, rng.randint(0, 2)))
        elif kind == "separate application":
            add_application(model, name, [f"{name}.in"], [f"{name}.out"])
        else:
            model.topics[name] = Topic(name)
        if kind == "written topic":
            model.applications[rng.choice(sorted(model.applications))].writes[name] = TopicTraffic()
        shown = show(model, kept)
        kept = shown.kept
        yield model, shown


def swapped_in_a_column(before: Shown, after: Shown) -> list[tuple[NodeId, NodeId]]:
    old = before.cells
    new = after.cells
    pairs = (pair for part in before.parts for pair in combinations(sorted(part), 2))
    in_one_column = ((a, b) for a, b in pairs if old[a].x == old[b].x and new[a].x == new[b].x)
    return [(a, b) for a, b in in_one_column if (old[a].y < old[b].y) != (new[a].y < new[b].y)]


def turned_edges(before: Shown, after: Shown) -> list[tuple[NodeId, NodeId]]:
    """Return the edges whose ends have changed sides, except those of a topic that had no writer."""
    old = before.cells
    new = after.cells
    written = {end for _, end in before.graph.edges}
    edges = ((a, b) for a, b in before.graph.edges if a.kind != "topic" or a in written)
    return [(a, b) for a, b in edges if (old[a].x < old[b].x) != (new[a].x < new[b].x)]


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(5))
def test_nodes_do_not_swap_places_when_a_topic_or_an_application_appears(seed: int) -> None:
    for before, after in pairwise(shown for _, shown in growing(seed)):
        assert swapped_in_a_column(before, after) == []
        assert turned_edges(before, after) == []
        unchanged = [part for part in before.parts if part in after.parts]
        assert [part for part in after.parts if part in unchanged] == unchanged


@pytest.mark.parametrize("seed", range(3))
def test_separate_parts_keep_their_reading_order_while_they_grow(seed: int) -> None:
    rng = Random(seed)
    model = ClusterModel()
    kept = Arrangement()
    ends: dict[str, str] = {}  # the last topic of each pipeline, keyed by its first
    for step in range(10):
        first = f"source-{rng.randrange(4)}"
        add_application(model, f"step-{step}", [ends.get(first, first)], [f"stage-{step}"])
        ends[first] = f"stage-{step}"
        shown = show(model, kept)
        kept = shown.kept
        sources = [node.name for part in shown.parts for node in part if node.name in ends]
        assert sources == list(ends)


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(2))
def test_the_kept_arrangement_gives_the_same_places(seed: int) -> None:
    for model, shown in growing(seed):
        assert show(model, shown.kept).cells == shown.cells


def test_nodes_that_are_reported_late_find_their_places() -> None:
    model = ClusterModel()
    for name in ("c", "b", "a"):
        add_application(model, name, ["orders"])
    nodes = (NodeId("topic", "orders"), *(NodeId("application", name) for name in ("c", "b", "a")))
    kept = Arrangement(nodes=nodes, edges=tuple(ArrangedEdge(nodes[0], node) for node in nodes[1:]))
    partial = ClusterModel()
    add_application(partial, "c", ["orders"], ["something new"])
    assert show(model, show(partial, kept).kept).cells == show(model, kept).cells


def test_a_graph_keeps_its_direction_while_it_fits() -> None:
    model = ClusterModel()
    add_application(model, "billing", ["orders"])
    kept = show(model, Arrangement(), is_down=True).kept
    kept = show(ClusterModel(), kept, is_down=None).kept
    add_application(model, "mailer", ["orders"])
    assert show(model, kept, is_down=None).placement.style.is_down


def test_a_graph_turns_when_it_has_become_too_deep() -> None:
    model = ClusterModel()
    shown = show(model, Arrangement())
    for step in range(5):
        add_application(model, f"step-{step}", [f"stage-{step}"], [f"stage-{step + 1}"])
        shown = show(model, shown.kept, is_down=None)
    assert shown.placement.style.is_down


def test_directions_that_contradict_each_other_are_survived() -> None:
    model = ClusterModel()
    add_application(model, "gateway", ["replies"], ["requests"])
    add_application(model, "pricing", ["requests"], ["replies"])
    graph = project_graph(model, RankedList(model))
    cycle = Arrangement(edges=tuple(ArrangedEdge(*edge) for edge in graph.edges))
    assert show(model, cycle).cells.keys() == graph.nodes.keys()


def test_absent_nodes_are_dropped_at_the_limit() -> None:
    kept = Arrangement(nodes=tuple(("topic", str(number)) for number in range(NODES_MAX)))
    shown = Arrangement(nodes=(("topic", "orders"),))
    assert extended(kept, shown) == shown
