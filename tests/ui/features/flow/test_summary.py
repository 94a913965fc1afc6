"""Tests for the first screen of a large cluster."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab.analysis.ranking import Rank
from kafkalab.ui.features.flow.bundling import BUNDLES_MAX, bundled
from kafkalab.ui.features.flow.busiest_topics import BusiestTopics
from kafkalab.ui.features.flow.project_scene import NodeId, ProjectGraph, ProjectNode, Traffic, project_graph
from kafkalab.ui.features.flow.summary_scene import is_too_large, summary_of
from kafkalab.ui.features.flow.topic_clients import groups_of, with_group_mark
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.ranked_list import RankedList
from tests.support.window.flow_samples import click_on, texts_of
from tests.support.window.large_cluster import TEAMS, LargeCluster, attached_model, stuck_entry
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

FIRST = NodeId("topic", "first")
SECOND = NodeId("topic", "second")
GROUP = "payments-api"
TOPIC = "prod.payments.cart-created.v1"


@pytest.fixture
def window(qapp: QApplication, tmp_path: Path) -> Iterator[MainWindow]:
    with hand_fed_window(NotingHost(), tmp_path, attached_model()) as window:
        window.apply(window.history.apply(*LargeCluster().first_poll()))
        window.context.findings.report("test", [stuck_entry(GROUP, TOPIC)])
        flow_of(window).show_topic("")
        qapp.processEvents()
        yield window


@pytest.mark.integration
def test_the_record_is_one_click_away_and_a_group_opens_its_neighborhood(window: MainWindow) -> None:
    view = flow_of(window).project_page.view
    shown = []
    window.context.notice_handlers["record"] = shown.append
    assert any(text.startswith("since ") for text in texts_of(view))
    click_on(view, "Show record")
    assert shown == [(TOPIC, 1, 100)]
    click_on(view, GROUP)
    assert {key.name for key in view.graph.nodes} == {GROUP, *LargeCluster().reads[GROUP]}


@pytest.mark.integration
def test_show_in_flow_draws_the_selected_group(window: MainWindow) -> None:
    window.show_link(Link.group("tax-sink"))
    window.registry["flow.show"].trigger()
    assert {key.name for key in flow_of(window).project_page.view.graph.nodes} == {"tax-sink", *LargeCluster().reads["tax-sink"]}


def test_offline_topics_come_before_under_replicated_ones_and_the_rest_is_folded() -> None:
    cluster = LargeCluster()
    model = attached_model()
    for frame in (cluster.first_poll(), cluster.shrink(cluster.topics[:9], (1, 2)), cluster.shrink([TOPIC], ())):
        model.apply(*frame)
    findings = RankedList(model)
    summary = summary_of(project_graph(model, findings), model, findings.entries, [], is_whole=True)
    assert summary.problems[0].entry.rank is Rank.ERROR
    assert summary.affected[0].key.name == TOPIC
    assert summary.affected_count == 10
    assert [chip.node.title for chip in summary.topics.chips] == [f"{team}.*" for team in TEAMS]


@pytest.mark.exhaustive
@pytest.mark.parametrize(("rank", "tone"), [(Rank.ERROR, Tone.ERROR), (Rank.WARNING, Tone.WARN), (Rank.UNCERTAIN, Tone.MUTED)])
def test_a_group_card_takes_its_color_from_the_ranked_list(rank: Rank, tone: Tone) -> None:
    model = attached_model()
    model.apply(*LargeCluster().first_poll())
    (group,) = groups_of(model, TOPIC)
    assert with_group_mark(group, model, {Link.group(GROUP): stuck_entry(GROUP, TOPIC, rank)}).tone is tone


def test_names_without_a_shared_prefix_are_limited_instead_of_forming_ranges() -> None:
    bundles = bundled(frozenset((NodeId("topic", f"t{number}"), f"t{number}") for number in range(500)))
    assert [bundle.title for bundle in bundles] == [f"t{number}" for number in range(BUNDLES_MAX)]


@pytest.mark.parametrize(
    ("rate", "may_move", "ranked"), [(120, True, [FIRST, SECOND]), (900, True, [SECOND, FIRST]), (900, False, [FIRST, SECOND])]
)
def test_a_topic_overtakes_only_with_a_clear_lead(rate: float, may_move: bool, ranked: list[NodeId]) -> None:
    busiest = BusiestTopics()
    busiest.update({FIRST: 100, SECOND: 90}, 0)
    for now_ms in (1_000, 12_000, 70_000, 300_000):
        busiest.update({FIRST: 100, SECOND: rate}, now_ms, may_move=may_move)
    assert busiest.ranked == ranked


@pytest.mark.parametrize(("writers", "is_summarized"), [(1, True), (4, False)])
def test_a_graph_is_summarized_if_one_node_has_too_many_edges(writers: int, is_summarized: bool) -> None:
    edges = {(NodeId("application", str(number % writers)), NodeId("topic", str(number))): Traffic() for number in range(40)}
    assert is_too_large(ProjectGraph({end: ProjectNode(end.name, "") for edge in edges for end in edge}, edges)) is is_summarized
