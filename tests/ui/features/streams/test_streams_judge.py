"""Tests that the graphs drawn for real Streams applications match ``Topology.describe()``."""

import logging
import os
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from syrupy.assertion import SnapshotAssertion

from kafkalab.ui.features.streams.described_graph import processor_graph
from kafkalab.ui.features.streams.graph import GraphNode, TopologyInputs, topology_inputs
from kafkalab.ui.model.core.links import Link
from tests.support.window.topologies import APPLICATIONS, QUICK_GROUPS, described, drawn, running_topologies, topology_tab, watch_joining

_log = logging.getLogger(__name__)
pytestmark = [
    pytest.mark.oracle,
    pytest.mark.needs_java,
    pytest.mark.expects_warnings,
    pytest.mark.qt_log_ignore("This plugin does not support"),
    pytest.mark.timeout(600),
]


def _as_described(node: GraphNode, application: str) -> GraphNode:
    """``describe()`` prints internal topics without the application's id."""
    return GraphNode(node.name.removeprefix(f"{application}-"), "topic", "") if node.kind == "topic" else node


def test_the_drawn_graph_equals_the_description(qapp: QApplication, tmp_path: Path, snapshot: SnapshotAssertion) -> None:
    """Set ``KAFKALAB_PICTURES`` to a directory to save a screenshot of each page."""
    with running_topologies(tmp_path, QUICK_GROUPS) as (live, program):
        cluster, tab = live.context.cluster, topology_tab(live.context)

        def keep_picture(name: str) -> None:
            if folder := os.environ.get("KAFKALAB_PICTURES"):
                live.window.grab().save(str(Path(folder, f"{name}.png")))

        for name in APPLICATIONS:
            _log.info("%s was drawn after %.0f ms", name, watch_joining(live, program, name))
            live.wait(lambda: any(card.active and card.title != "Unassigned" for card in tab.tasks.cards))
            keep_picture(name)
            graph = tab.picture.graph
            assert drawn(tab.picture.placed) == (set(graph.successors), set(graph.edges))
            # The topology description does not list changelog topics, so use the topics that the broker created for the application.
            created = {topic for topic in cluster.topics if topic.startswith(f"{name}-") and topic.endswith("-changelog")}
            assert {topic for step in graph.steps.values() for topic in step.changelogs if topic.endswith("-changelog")} == created
            printed = described(program.said.partition(f"BEGIN {name}\n")[2].partition(f"END {name}")[0])
            wanted = processor_graph(TopologyInputs(name, processors=printed))
            unfolded = processor_graph(topology_inputs(cluster, name))
            assert {(_as_described(start, name), _as_described(end, name)) for start, end in unfolded.edges} == set(wanted.edges)
            assert {node: set(step.stores) for node, step in unfolded.steps.items()} == {
                node: set(step.stores) for node, step in wanted.steps.items()
            }
            titles = {node: ", ".join(text.titles) for node, text in tab.picture.texts.items()}
            assert sorted(f"{titles[start]} > {titles[end]}" for start, end in graph.edges) == snapshot(name=name)

        live.wait(lambda: "classic" in cluster.streams.by_id)
        live.context.show_link(Link.group("classic"))
        # Nothing has been written, so only the application's metrics can name the output.
        wanted_edges = {("a", "0"), ("0", "1"), ("1", "out")}
        live.wait(lambda: {(start.name, end.name) for start, end in drawn(tab.picture.placed)[1]} == wanted_edges)
        keep_picture("classic")
        assert tab.picture.selected_step == GraphNode("KSTREAM-AGGREGATE-STATE-STORE-0000000003", "step", "1")
        assert [card.active for card in tab.tasks.cards] == [["0_0", "0_1", "1_0", "1_1"]]
