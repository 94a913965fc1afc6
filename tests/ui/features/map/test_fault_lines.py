"""Tests for the routes, labels and regions of the lines drawn for faulty links."""

from itertools import combinations

import pytest
from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QImage
from pytestqt.qtbot import QtBot

from kafkalab.ui.features.failover.failover_view import FailoverView
from kafkalab.ui.features.map.cluster_view import ClusterView
from kafkalab.ui.features.map.fault_lines import lay_fault_lines
from kafkalab.ui.features.map.layout import lay_out
from kafkalab.ui.features.map.tips import item_tip
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import ReplicaRole
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DARK
from kafkalab.ui.widgets.painting import ChipPainter
from tests.support.window import telemetry_samples as samples


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> samples.SampleCluster:
    return samples.running(model, topics=samples.LOOK_TOPICS)


def test_an_isolated_node_has_a_line_to_each_other_node(qtbot: QtBot, model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(102)
    cluster.feed(model)
    lines = lay_fault_lines(lay_out(model, 927, 605), model.faults)
    assert sorted((line.trouble.a, line.trouble.b) for line in lines) == [(1, 102), (2, 102), (3, 102), (101, 102), (102, 103)]
    assert all(line.label == "✕" and line.arrow == 0 for line in lines)
    for output_line, other in combinations(lines, 2):
        assert not output_line.box.intersects(other.box), (output_line.trouble, other.trouble)


def test_the_arrow_of_a_one_way_cut_points_where_nothing_arrives(qtbot: QtBot, model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.cut(2, 1)
    cluster.cut(102, 2)
    cluster.cut(CLIENTS, 3)
    cluster.delay(1, 3, 100)
    cluster.feed(model)
    labels = {line.trouble.link: line.label for line in lay_fault_lines(lay_out(model, 927, 605), model.faults)}
    assert labels == {
        Link.between(1, 2): "← ✕",
        Link.between(2, 102): "✕ ↓",
        Link.between(3, CLIENTS): "✕ clients ↑",
        Link.between(1, 3): "100 ms delay",
    }


def test_fault_lines_have_regions_with_tooltips(qtbot: QtBot, model: ClusterModel, cluster: samples.SampleCluster) -> None:
    view = ClusterView(model)
    qtbot.addWidget(view)
    view.resize(927, 605)
    view.show()
    cluster.isolate(1, 2)
    cluster.isolate(3, CLIENTS)
    view.apply_change(cluster.feed(model))
    view.grab()
    region = view.regions.of(Link.between(1, 2))
    assert region is not None and region.tip is not None
    assert region.tip() == "link between broker 1 and broker 2: cut"
    assert view.regions.at(QPointF(region.rect.center())) is region
    # The broker's lines to clients are broken, but its lines to other brokers are not.
    kinds = [wire.kind for wire in view.traffic.wires if wire.kind != "peer"]
    assert sorted(kinds) == ["broken"] * 2 + ["fetch"] * 2 + ["produce"] * 2
    assert ["link between broker 1 and broker 2", "cut", "cut", ""] in view.facts()[1]
    cluster.heal()
    view.apply_change(cluster.feed(model))
    view.grab()
    assert view.regions.of(Link.between(1, 2)) is None
    assert not any(wire.kind == "broken" for wire in view.traffic.wires)


@pytest.mark.integration
def test_an_isolated_controller_is_shown_with_the_epoch_it_believes_in(qtbot: QtBot) -> None:
    model = ClusterModel()
    samples.cut_story(model)
    old = model.quorum.members[102]
    assert (old.state, old.epoch, model.quorum.leader_id, model.quorum.epoch) == ("leader", 3, 101, 4)
    view = ClusterView(model)
    qtbot.addWidget(view)
    view.resize(927, 605)
    assert not view.grab().isNull()
    tip = item_tip(model, Link.node(102))
    assert "quorum role: leader" in tip
    assert "epoch: 3 (quorum epoch: 4)" in tip
    assert "controller 101: ✕ cut" in tip


@pytest.mark.integration
def test_cuts_and_heals_are_marked_in_the_failover_view(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.cut_story(model)
    cluster.heal()
    cluster.run(model, 1_000)
    view = FailoverView(model)
    qtbot.addWidget(view)
    view.resize(927, 605)
    view.grab()
    names = {region.name for region in view.regions if region.name}
    assert {"controller 102 isolated", "links to controller 102 healed"} <= names
    gap = next(band for band in model.failover.quorum if band.is_gap)
    assert gap.end_ms - gap.start_ms == pytest.approx(2_100, abs=60)


@pytest.mark.integration
def test_chips_are_tagged_for_the_elr_and_for_reassignments(qtbot: QtBot) -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 2)
    assert partition is not None
    assert [partition.tag_of(node_id) for node_id in (1, 2, 3)] == ["", "", "E"]
    assert "eligible (ELR): 3" in item_tip(model, partition.link)
    assert "broker 3 was fenced" in item_tip(model, partition.link)
    cluster.reassign("orders", 2, (), (2,))
    cluster.feed(model)
    assert partition.tag_of(2) == "−"
    chips = ChipPainter(DARK, 1.0)

    def chip_with(tag: str) -> QImage:
        image = QImage(52, 26, QImage.Format.Format_ARGB32)
        image.fill(0)
        with Painter(image) as painter:
            chips.chip(painter, QRectF(image.rect()), ReplicaRole.OFFLINE, 0, 1, tag)
        return image

    assert chip_with("") != chip_with("E")


@pytest.mark.parametrize("size", [(927, 605), (770, 430), (1400, 780), (560, 420)])
def test_a_fault_line_above_another_controller_stays_within_the_view(size: tuple[int, int]) -> None:
    model = ClusterModel()
    cluster = samples.running(model, topics=samples.LOOK_TOPICS)
    cluster.isolate(101, 103)
    cluster.feed(model)
    layout = lay_out(model, *size)
    line = lay_fault_lines(layout, model.faults)[0]
    assert line.box.top() >= 0, "its sign is not cut off"
    middle = next(place for place in layout.hexes if place.node.node_id == 102)
    assert line.course.at(0.5)[1] < middle.centre.y() - middle.radius, "and it does not run through the one between"
