"""Tests that the graphs drawn for real Streams applications match ``Topology.describe()``."""

from __future__ import annotations

import logging
import os
from pathlib import Path

import pytest
from confluent_kafka import Producer
from PySide6.QtWidgets import QApplication

from kafkalab.ui.features.streams.graph import GraphNode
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


def test_the_drawn_graph_equals_the_description(qapp: QApplication, tmp_path: Path) -> None:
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
            nodes, edges = drawn(tab.picture.placed)
            # The topology description does not list changelog topics, so use the topics that the broker created for the application.
            changelogs = {(start.name, end.name) for start, end in edges if start.kind == "store"}
            created = {topic for topic in cluster.topics if topic.startswith(f"{name}-") and topic.endswith("-changelog")}
            assert changelogs == {(topic[len(name) + 1 : -len("-changelog")], topic) for topic in created}
            wanted_nodes, wanted_edges = described(program.said.partition(f"BEGIN {name}\n")[2].partition(f"END {name}")[0])
            assert {_as_described(node, name) for node in nodes if node.name not in created} == wanted_nodes
            assert {(_as_described(start, name), _as_described(end, name)) for start, end in edges if start.kind != "store"} == wanted_edges
            _log.info("%s: %d nodes, %d edges", name, len(nodes), len(edges))

        live.wait(lambda: "classic" in cluster.streams.by_id)
        live.context.show_link(Link.group("classic"))
        with Producer({"bootstrap.servers": live.lab.bootstrap_servers}) as producer:
            producer.produce("a", b"all streams lead to kafka", b"key")
        live.wait(lambda: GraphNode("out", "topic", "any") in tab.picture.placed.boxes)
        keep_picture("classic")
        store = "KSTREAM-AGGREGATE-STATE-STORE-0000000003"
        repartition, changelog = f"classic-{store}-repartition", f"classic-{store}-changelog"
        wanted = {("a", "0"), ("0", repartition), (repartition, "1"), ("1", store), (store, changelog), ("any", "out")}
        assert {(start.name, end.name) for start, end in drawn(tab.picture.placed)[1]} == wanted
        assert [card.active for card in tab.tasks.cards] == [["0_0", "0_1", "1_0", "1_1"]]
