"""Tests for the inspector's content, without widgets."""

from dataclasses import replace
from math import nan

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.engine.telemetry.levels import ClientMetric, ConnectionKey, PushedMetrics
from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact, Inspection
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NodeState, Tone
from kafkalab.ui.shell.inspection.fact_row import FactRow
from kafkalab.ui.shell.inspection.inspector import InspectorPanel
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.widgets.actions import ActionRegistry
from tests.support.window.telemetry_samples import SampleCluster


def _value(said: Inspection, label: str) -> str:
    return next(fact.value for fact in [*said.facts, *said.more] if fact.label == label)


def test_the_inspector_shows_a_stale_leader(model: ClusterModel, healthy: SampleCluster) -> None:
    partition = next(partition_state for partition_state in model.hosted_partitions(1) if partition_state.leader == 1)
    led = model.nodes[1].leads
    healthy.isolate(1)
    healthy._fence(1, "no heartbeat", 9_000.0)
    healthy.feed(model)
    broker = inspect(model, Link.node(1), model.now_ms)
    assert broker is not None
    assert _value(broker, "leads").startswith("0 of ")
    assert _value(broker, "stale leader for") == f"{led} partitions"
    # The old leader has records that its successor never received.
    partition.replicas[1].log_end_offset, partition.replicas[1].lag = partition.log_end_offset + 28, 0
    said = inspect(model, partition.link, model.now_ms)
    assert said is not None and said.outlook is not None
    assert _value(said, "log end on broker 1").endswith(" · 28 ahead")
    assert "Broker 1 still acts as the leader" in said.outlook.note
    partition.replicas[1].log_end_offset -= 28
    said = inspect(model, partition.link, model.now_ms)
    assert said is not None and "(" not in _value(said, "log end on broker 1")


def test_brokers_that_are_starting_are_not_online(model: ClusterModel, healthy: SampleCluster) -> None:
    said = inspect(model, Link.cluster(), model.now_ms)
    assert said is not None and _value(said, "brokers") == "3 of 3 online"
    model.nodes[2].state = NodeState.STARTING
    said = inspect(model, Link.cluster(), model.now_ms)
    assert said is not None and _value(said, "brokers") == "2 of 3 online"


@pytest.mark.integration
def test_a_partition_after_its_leader_was_killed(model: ClusterModel, broken: SampleCluster) -> None:
    said = inspect(model, Link.of_partition("orders", 1), model.now_ms)
    assert said is not None
    assert (said.title, said.badge) == ("orders-1", "leader 3")
    assert _value(said, "leader epoch") == "4 → 5"
    assert _value(said, "replicas") == "2, 3, 1"
    assert _value(said, "ISR") == "3, 1"
    assert _value(said, "left the ISR").startswith("2 · 2.")
    assert _value(said, "log end on broker 2").startswith("offline at ")
    offline = next(fact for fact in said.facts if fact.label == "log end on broker 2")
    assert offline.tone is Tone.ERROR and offline.link == Link.node(2)
    assert said.outlook is not None
    assert [answer.succeeds for answer in said.outlook.answers] == [True, True, True]
    assert "NOT_ENOUGH_REPLICAS (19)" in said.outlook.note
    assert [name for name, _ in said.actions] == [
        "node.kill",
        "node.pause",
        "link.isolate",
        "partition.reassign",
        "partition.elect",
        "topic.show",
    ]
    assert _value(said, "election type") == "in sync"
    assert _value(said, "because") == "broker 2 was fenced"


def test_a_partition_without_a_leader(model: ClusterModel, healthy: SampleCluster) -> None:
    partition = next(
        partition_state for topic in model.topics.values() for partition_state in topic.partitions.values() if partition_state.leader == 2
    )
    healthy.kill(2)
    healthy.feed(model)
    said = inspect(model, partition.link, model.now_ms + 1_500)
    assert said is not None
    assert said.badge == "✕ no leader"
    assert said.outlook is not None
    assert not any(answer.succeeds for answer in said.outlook.answers)


def test_every_resource_kind_has_details(model: ClusterModel, broken: SampleCluster) -> None:
    links = [
        Link.cluster(),
        Link.quorum(),
        Link.node(1),
        Link.node(2),
        Link.node(102),
        Link.topic("orders"),
        Link.replica("orders", 0, 1),
        Link.group("billing"),
        *(client.link for client in model.clients.values()),
        *(connection.link for connection in model.connections.values()),
    ]
    for link in links:
        said = inspect(model, link, model.now_ms)
        assert said is not None, link
        assert said.title and said.facts, link


@pytest.mark.parametrize(
    "link",
    [
        None,
        Link.node(9),
        Link.topic("gone"),
        Link.of_partition("orders", 99),
        Link.group("gone"),
        Link.client("c:gone"),
        Link.connection(1, 424_242),
    ],
)
def test_a_missing_resource_has_no_details(model: ClusterModel, healthy: SampleCluster, link: Link | None) -> None:
    assert ConnectionKey(1, 424_242) not in model.connections
    assert inspect(model, link, model.now_ms) is None


def test_the_panel_follows_selection_and_loss(
    qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection, registry: ActionRegistry
) -> None:
    panel = InspectorPanel(model, selection, registry)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    assert panel.shown is None
    selection.select(Link.of_partition("orders", 1))
    panel.refresh(model.now_ms)
    assert panel.shown is not None and panel.shown.title == "orders-1"
    assert [fact.label for fact in panel.facts()][:6] == ["leader epoch", "elected", "election type", "because", "replicas", "ISR"]
    selection.select(Link.topic("orders"))
    panel.refresh(model.now_ms)
    assert panel.shown is not None and panel.shown.title == "orders"
    broken.delete_topic("orders")
    broken.feed(model)
    panel.refresh(model.now_ms)
    assert panel.shown is None


def test_prose_is_wrapped_and_figures_take_one_line(qtbot: QtBot, selection: Selection) -> None:
    row = FactRow(selection, lambda action: None)
    qtbot.addWidget(row)

    def height_of(value: str, *, prose: bool) -> int:
        row.show_fact(Fact("because", value, prose=prose))
        return min(max(row.heightForWidth(200), row.minimumHeight()), row.maximumHeight())

    long = "leadership returned to the preferred replica " * 2
    figure = height_of(long, prose=False)
    assert height_of("short", prose=True) == figure
    assert height_of(long, prose=True) > figure
    assert height_of(long, prose=False) == figure, "the row is used again"


def test_replica_actions_target_the_replicas_broker(model: ClusterModel, healthy: SampleCluster) -> None:
    partition = model.topics["orders"].partitions[0]
    follower = next(node_id for node_id in partition.isr if node_id != partition.leader)
    of_replica = inspect(model, Link.replica("orders", 0, follower), model.now_ms)
    of_partition = inspect(model, Link.of_partition("orders", 0), model.now_ms)
    assert of_replica is not None and of_replica.actions[0] == ("node.kill", f"Kill broker {follower}")
    assert of_partition is not None and of_partition.actions[0] == ("node.kill", "Kill leader")


def test_a_client_with_the_metrics_that_it_pushed(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, selection: Selection, registry: ActionRegistry
) -> None:
    client = model.clients["c:order-producer"]
    first, second = [model.connections[key] for key in sorted(client.connections)][:2]
    said = inspect(model, client.link, model.now_ms)
    assert said is not None and not said.metrics
    metrics = (
        ClientMetric("org.apache.kafka.producer.connection.creation.total", (), 3, True),
        ClientMetric("org.apache.kafka.producer.node.request.latency.avg", (("node_id", "1"),), 2.5, False),
        ClientMetric("own.metric", (), nan, False),
    )
    # The client switched brokers, so the latest push is used.
    first.level = replace(first.level, pushed=PushedMetrics("id-1", 1_000, metrics[:1]))
    second.level = replace(second.level, pushed=PushedMetrics("id-1", 2_000, metrics))
    panel = InspectorPanel(model, selection, registry)
    qtbot.addWidget(panel)
    selection.select(client.link)
    panel.refresh(model.now_ms)
    assert [(fact.label, fact.value) for fact in panel.facts()[-3:]] == [
        ("producer.connection.creation.total", "+3"),
        ("producer.node.request.latency.avg · node_id=1", "2.5"),
        ("own.metric", "–"),
    ]
    assert panel.shown is not None and panel.shown.metrics_title.startswith("Client metrics, pushed at ")
    said = inspect(model, first.link, model.now_ms)
    assert said is not None and len(said.metrics) == 1

    second.level = replace(second.level, pushed=PushedMetrics("id-1", 2_000, metrics[2:] * (ROWS_LISTED_MAX + 1)))
    said = inspect(model, client.link, model.now_ms)
    assert said is not None and said.metrics[-1].value == "1 more metric"


def test_several_clients_that_share_a_card_are_not_mixed(model: ClusterModel, healthy: SampleCluster) -> None:
    client = model.clients["c:order-producer"]
    connections = [model.connections[key] for key in sorted(client.connections)][:2]
    for number, connection in enumerate(connections):
        connection.level = replace(connection.level, pushed=PushedMetrics(f"id-{number}", 1_000, (ClientMetric("m", (), 1, False),)))
    said = inspect(model, client.link, model.now_ms)
    assert said is not None
    assert [(fact.value, fact.link) for fact in said.metrics] == [("1 metric", connection.link) for connection in connections]
