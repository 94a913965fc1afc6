"""Tests for the project graph's content and layout."""

from itertools import combinations
from random import Random

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.features.flow.project_drawing import ProjectDrawing, fitting_note, node_size
from kafkalab.ui.features.flow.project_layout import ProjectLayout, Size
from kafkalab.ui.features.flow.project_scene import NodeId, ProjectGraph, ProjectNode, mark_paused_demo, project_graph
from kafkalab.ui.features.flow.summary_drawing import SummaryDrawing
from kafkalab.ui.features.flow.summary_scene import summary_of
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.entities import Group, GroupPartition, Replica
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.tools import ONE_SHOT_MS, is_tool
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.model.state.connect import ConnectorSign
from kafkalab.ui.widgets.figures.shapes import Box, Text
from tests.support.window.flow_samples import add_application, add_large_project, rough_width
from tests.support.window.telemetry_samples import picture, running
from tests.ui.features.flow.test_client_columns import WORKLOAD


@pytest.fixture
def shop() -> ClusterModel:
    model = ClusterModel()
    add_application(model, "checkout", writes=["orders", "carts"])
    add_application(model, "billing", ["orders"], ["invoices"])
    add_application(model, "mailer", ["invoices"])
    add_application(model, "stock", ["orders"])
    return model


VIEW = Size(1200, 580)


def draw(graph: ProjectGraph, view: Size = VIEW, is_down: bool | None = None) -> ProjectDrawing:
    layout = ProjectLayout(graph, ProjectGraph({}, {}), lambda key, style: node_size(key, graph.nodes[key], style, rough_width))
    return ProjectDrawing(graph, layout.place(view, is_down=is_down), None, rough_width)


def boxes_of(model: ClusterModel) -> dict[str, Box]:
    return {key.name: box for key, box in draw(project_graph(model, RankedList(model))).boxes.items()}


def is_on_border(point: tuple[float, float], box: Box) -> bool:
    spot = Box(*point, 0, 0)
    return box.inset(-1, -1).overlaps(spot) and not box.inset(1, 1).overlaps(spot)


@pytest.mark.parametrize("is_down", [True, False])
@pytest.mark.parametrize(("seed", "applications", "topics"), [(1, 4, 3), (2, 7, 8), (3, 7, 20), (4, 12, 12), (5, 40, 45)])
def test_each_node_is_drawn_once_and_no_arrow_passes_behind_one(seed: int, applications: int, topics: int, is_down: bool) -> None:
    rng, model, names = Random(seed), ClusterModel(), [f"{'t' * (number % 5 * 6)}-{number}" for number in range(topics)]
    for number in range(applications):
        add_application(model, f"app-{number}", rng.sample(names, rng.randrange(3)), rng.sample(names, rng.randrange(3)))
    graph = project_graph(model, RankedList(model))
    drawn = draw(graph, is_down=is_down)
    drawing, boxes = drawn.drawing, drawn.boxes.values()
    assert len(drawing.targets) == len(graph.nodes) and drawing.arrows.keys() == graph.edges.keys()
    assert all(box.x >= 0 and box.y >= 0 and box.right <= drawing.width and box.bottom <= drawing.height for box in boxes)
    assert not any(first.overlaps(second) for first, second in combinations(boxes, 2))
    for (start, end), arrow in drawing.arrows.items():
        assert is_on_border(arrow.points[0], drawn.boxes[start]) and is_on_border(arrow.points[-1], drawn.boxes[end])
        near, steps = [box.inset(1, 1) for box in boxes if box.overlaps(arrow.box)], 4 * (len(arrow.points) - 1)
        spots = [Box(*arrow.point_at(step / steps), 0, 0) for step in range(1, steps)]
        assert not any(box.overlaps(spot) for box in near for spot in spots)


@pytest.mark.parametrize(
    ("depth", "readers", "heading", "height"),
    [(2, 1, (1, 0), 42), (5, 2, (0, 1), 42), (6, 1, (0, 1), 24), (1, 9, (1, 0), 42), (1, 16, (1, 0), 24)],
)
def test_the_direction_and_the_density_are_chosen_to_fit(depth: int, readers: int, heading: tuple[int, int], height: int) -> None:
    model = ClusterModel()
    for step in range(depth):
        add_application(model, f"step-{step}", [f"stage-{step}"] if step else [], [f"stage-{step + 1}"])
    for number in range(readers):
        add_application(model, f"reader-{number}", ["stage-1"])
    drawn = draw(project_graph(model, RankedList(model)))
    assert drawn.drawing.width <= VIEW.width and drawn.drawing.height <= VIEW.height
    assert {arrow.heading for arrow in drawn.drawing.arrows.values()} == {heading}
    assert drawn.boxes[NodeId("application", "step-0")].height == height


def test_disconnected_parts_share_the_view() -> None:
    model = ClusterModel()
    for number in range(16):
        add_application(model, f"sensor-{number}", writes=[f"readings-{number}"])
    drawing = draw(project_graph(model, RankedList(model))).drawing
    assert drawing.width <= VIEW.width and drawing.height <= VIEW.height


def test_a_reply_topic_is_next_to_its_request_topic() -> None:
    model = ClusterModel()
    add_application(model, "gateway", ["replies"], ["requests"])
    add_application(model, "pricing", ["requests"], ["replies"])
    arrows = draw(project_graph(model, RankedList(model))).drawing.arrows
    assert {(start.name, end.name): arrow.heading[0] for (start, end), arrow in arrows.items()} == {
        ("gateway", "requests"): 1,
        ("requests", "pricing"): 1,
        ("pricing", "replies"): -1,
        ("replies", "gateway"): -1,
    }


@pytest.mark.parametrize("view", [VIEW, Size(700, 150)])
def test_a_long_note_is_shortened_instead_of_cut(shop: ClusterModel, view: Size) -> None:
    graph = project_graph(shop, RankedList(shop))
    for key, node in graph.nodes.items():
        graph.nodes[key] = node._replace(warning="stuck · lag 1,234 · " + "long " * 20, short_warning="stuck · lag 1,234")
    texts = [figure for figure in draw(graph, view).drawing.figures if isinstance(figure, Text)]
    assert all(rough_width(text.text, text.font) <= text.box.width for text in texts)
    assert sum(text.text.startswith("▲ stuck") for text in texts) == len(graph.nodes)


@pytest.mark.parametrize(
    ("topic", "writes", "others", "is_folded"),
    [
        ("orders.retry", True, [], True),
        ("orders-retry-1000", False, [], True),
        ("orders.retry", True, ["auditor"], False),
        ("orders.retry", True, ["kcat"], True),
        ("orders.retry.DLT", True, [], False),
        ("reminders", True, [], False),
    ],
)
def test_only_an_applications_own_retry_topics_are_folded(topic: str, writes: bool, others: list[str], is_folded: bool) -> None:
    model, billing = ClusterModel(), NodeId("application", "billing")
    add_application(model, "billing", ["orders", topic], [topic] if writes else [])
    for name in others:
        add_application(model, name, [topic])
    graph = project_graph(model, RankedList(model))
    assert ((NodeId("topic", topic), billing) not in graph.edges) == is_folded
    assert ("1 retry topic" in graph.nodes[billing].detail) == is_folded
    assert (billing in graph.matching([topic.casefold()])) == is_folded
    assert ["billing", "reads", topic] in [row[:3] for row in graph.table()[1]]


def test_an_application_with_a_group_for_each_retry_topic_is_one_node() -> None:
    model, retries = ClusterModel(), ["orders-retry-0", "orders-retry-1"]
    add_application(model, "billing", ["orders", *retries], [*retries, "orders-dlt"])
    for topic in ("orders", *retries):
        add_group(model, "billing", f"billing-{topic}", topic)
    assert {key.name for key in project_graph(model, RankedList(model)).nodes} == {"orders", "billing", "orders-dlt"}


@pytest.mark.parametrize(
    ("topic", "end", "warning", "warning_if_reported"),
    [("orders.DLT", 9, "7 dead letters", "7 dead letters"), ("orders-dlq", 2, "", ""), ("adlt-feed", 9, "", "7 dead letters")],
)
def test_a_dead_letter_topic_shows_how_many_records_it_holds(topic: str, end: int, warning: str, warning_if_reported: str) -> None:
    running(model := ClusterModel())
    add_application(model, "billing", writes=[topic])
    partition = model.topics[topic].partitions[0]
    partition.leader, partition.replicas[1] = 1, Replica(topic, 0, 1, log_start_offset=2, high_watermark=end)
    assert project_graph(model, RankedList(model)).nodes[NodeId("topic", topic)].warning == warning
    model.applications["billing"].summary = ApplicationSummary(name="billing", dead_letter_topics=(topic,))
    assert project_graph(model, RankedList(model)).nodes[NodeId("topic", topic)].warning == warning_if_reported


@pytest.mark.parametrize(
    ("name", "milestones", "runs_ms", "exit_status", "is_running", "expected"),
    [
        ("kcat", ("joined",), [600_000], None, True, True),
        ("seed.py", ("sent",), [900], None, False, True),
        ("seed.py", ("sent",), [900, 300], None, True, True),
        ("starting.py", ("sent",), [900], None, True, False),
        ("restarted.py", ("sent",), [ONE_SHOT_MS + 1, 300], None, True, False),
        ("fixed.py", ("sent",), [900, ONE_SHOT_MS + 1], None, True, False),
        ("crashed.py", ("sent",), [ONE_SHOT_MS + 1], None, False, False),
        ("crashed.py", ("sent",), [900], 1, False, False),
        ("crashed.py", ("joined", "fetched"), [900], None, False, False),
        ("kcat-exporter", ("joined",), [600_000], None, True, False),
    ],
)
def test_a_service_is_not_mistaken_for_a_tool(name, milestones, runs_ms, exit_status, is_running, expected) -> None:
    model, now_ms = ClusterModel(), 1_000_000
    add_application(model, name, writes=["orders"])
    instances = [InstanceSummary("1", now_ms - span_ms, now_ms, exit_status=exit_status) for span_ms in runs_ms]
    ended_ms = None if is_running else now_ms
    instances[-1] = instances[-1]._replace(ended_ms=ended_ms)
    application = model.applications[name]
    application.seen_ms, application.runs = now_ms, len(runs_ms)
    application.summary = ApplicationSummary(
        name=name, status="ok", runs=len(runs_ms), ended_ms=ended_ms, milestones=milestones, instances=tuple(instances)
    )
    assert is_tool(application) == expected


def test_paths_through_a_node_leave_out_its_siblings(shop: ClusterModel) -> None:
    edges = project_graph(shop, RankedList(shop)).paths_through(NodeId("application", "billing"))
    assert {end.name for edge in edges for end in edge} == {"checkout", "orders", "billing", "invoices", "mailer"}


def test_a_large_project_is_bundled_without_losing_nodes_or_problems() -> None:
    model = ClusterModel()
    add_large_project(model)
    graph = project_graph(model, RankedList(model))
    stuck = NodeId("application", "pricing-service-6")
    graph.nodes[stuck] = graph.nodes[stuck]._replace(warning="Stuck at the same offset")
    summary = summary_of(graph, model, [], [], is_whole=True)
    chips = summary.topics.chips + summary.clients.chips
    assert graph.prefix == "com.example.shop."
    assert len(chips) == 16
    assert {member for chip in chips for member in chip.bundle.members} == graph.nodes.keys()
    assert [chip.node.title for chip in chips if chip.node.warning] == ["pricing-service-*"]


@pytest.mark.parametrize("note", ["✕ falling far behind · lag 1,234", "✕ falling far behind", "✕ falling far…", "✕ falling…", "✕"])
def test_a_mark_loses_its_facts_and_then_its_words_but_keeps_its_symbol(note: str) -> None:
    node = ProjectNode("billing", "", warning="falling far behind · lag 1,234", tone=Tone.ERROR)
    assert fitting_note(node, len(note), lambda text, font: len(text)) == note


def test_a_dead_letter_topic_has_room_for_its_count() -> None:
    node = ProjectNode("orders.DLT", "", warning="122 dead letters", tone=Tone.WARN)
    drawing = draw(ProjectGraph({NodeId("topic", "orders.DLT"): node}, {})).drawing
    assert "▲ 122 dead letters" in [figure.text for figure in drawing.figures if isinstance(figure, Text)]


def test_a_dead_letter_topic_of_any_name_has_room_for_its_count() -> None:
    running(model := ClusterModel())
    add_application(model, "billing", writes=["parked"])
    model.applications["billing"].summary = ApplicationSummary(name="billing", dead_letter_topics=("parked",))
    partition = model.topics["parked"].partitions[0]
    partition.leader = 1
    partition.replicas[1] = Replica(1, log_start_offset=0, high_watermark=122)
    graph = project_graph(model, RankedList(model))
    summary = summary_of(graph, model, [], [], is_whole=True)
    for drawing in (draw(graph).drawing, SummaryDrawing(summary, 560, model.now_ms, rough_width).drawing):
        assert "▲ 122 dead letters" in [figure.text for figure in drawing.figures if isinstance(figure, Text)]


def add_group(model: ClusterModel, application: str, group_id: str, topic: str, client_id: str = "rdkafka") -> Group:
    """Add a consumer group to an application that reads ``topic``. The group has one member and an offset lag of 5."""
    member = GroupMemberLevel(member_id="1", instance_id=None, client_id=client_id, client_host="", assignment=((topic, 0),))
    group = model.groups[group_id] = Group(group_id, state="Stable", members=(member,))
    group.partitions[TopicPartition(topic, 0)] = GroupPartition(topic, 0, committed=1, sampled=(1, 6), lag=5, lag_ms=600_000)
    model.applications[application].groups += (group_id,)
    return group


def test_a_service_with_several_groups_is_one_node_with_all_its_topics() -> None:
    model = ClusterModel()
    reads = ["payments", "stock", "decisions"]
    writes = ["orders", "decisions"]
    add_application(model, "order", reads, writes)
    add_group(model, "order", "order-joiner", "payments")
    add_group(model, "order", "order-decisions", "decisions")
    graph = project_graph(model, RankedList(model))
    order = NodeId("application", "order")
    assert [key for key in graph.nodes if key.kind != "topic"] == [order]
    assert {start.name for start, end in graph.edges if end == order} == set(reads)
    assert {end.name for start, end in graph.edges if start == order} == set(writes)


def test_groups_are_shown_when_no_application_is_known() -> None:
    model, topics = ClusterModel(), ["orders", "invoices"]
    model.attachment = Attachment("localhost:1")
    add_application(model, "rdkafka", topics)
    add_group(model, "rdkafka", "billing", "orders")
    add_group(model, "rdkafka", "mailer", "invoices")
    model.applications.clear()
    graph = project_graph(model, RankedList(model))
    assert {(start.name, end.name) for start, end in graph.edges if start.kind == "topic"} == {
        ("orders", "billing"),
        ("invoices", "mailer"),
    }
    assert {traffic.lag_words for (start, _), traffic in graph.edges.items() if start.kind == "topic"} == {"offset lag 5"}
    assert not any(node.warning for node in graph.nodes.values()), "offset lag alone does not show that a consumer has a problem"


def test_a_connector_is_one_node() -> None:
    model = ClusterModel()
    add_application(model, "worker", ["connect-configs", "connect-offsets", "connect-status"], ["connect-status"])
    add_group(model, "worker", "connect-cluster", "connect-status").protocol_type = "connect"
    add_application(model, "archive", ["order-status"])
    add_group(model, "archive", "connect-archive", "order-status", "connector-consumer-archive-0")
    assert {key.name for key in project_graph(model, RankedList(model)).nodes} == {"order-status", "archive"}


def test_connectors_show_their_failures_even_if_they_never_connected(shop):
    running, failed = ConnectorSign(True, "●", "running", Tone.OK), ConnectorSign(True, "✕", "1 task failed", Tone.ERROR)
    graph = project_graph(shop, RankedList(shop), {"mailer": failed, "stock": running, "archive": failed, "orders-db": running})
    nodes = {key.name: node for key, node in graph.nodes.items()}
    assert graph.edges == project_graph(shop, RankedList(shop)).edges
    assert {name: node.warning for name, node in nodes.items() if node.warning} == {"mailer": "1 task failed", "archive": "1 task failed"}
    assert nodes["orders-db"].detail == "Connector · running"
    assert ["archive", "", "", "", "", "1 task failed"] in graph.table()[1]
    drawing = draw(graph).drawing
    assert Link.connector("archive") in [target.link for target in drawing.targets]


@pytest.fixture
def saga():
    model, steps = ClusterModel(), ("inventory", "payment", "validation")
    add_application(model, "orchestrator", ["replies"], [f"{step}-{outcome}" for step in steps for outcome in ("success", "fail")])
    for step in steps:
        add_application(model, step, [f"{step}-success", f"{step}-fail"], ["replies"])
    return model


def test_a_saga_starts_at_its_orchestrator(saga):
    boxes = boxes_of(saga)
    assert boxes["orchestrator"].right < boxes["replies"].x < boxes["replies"].right < boxes["payment"].x


def test_a_record_sent_from_the_app_does_not_change_the_graph(saga):
    before = project_graph(saga, RankedList(saga))
    add_application(saga, "your-producer", writes=["payment-success"])
    assert project_graph(saga, RankedList(saga)) == before


@pytest.mark.parametrize("instances", [("70",), ()])
def test_demo_traffic_leaves_the_project_when_it_is_stopped(instances: tuple[str, ...]) -> None:
    model = ClusterModel()
    add_application(model, "demo-shop", writes=["demo-orders"])
    model.applications["demo-shop"].instances = instances
    assert is_tool(model.applications["demo-shop"]) == (not instances)


def test_a_paused_demo_is_explained_on_its_producer_only(shop: ClusterModel) -> None:
    add_application(shop, "demo-shop", writes=["demo-orders"])
    add_application(shop, "demo-billing", ["demo-orders"])
    graph = project_graph(shop, RankedList(shop))
    before = dict(graph.nodes)
    mark_paused_demo(graph, WORKLOAD)
    assert [key.name for key, node in graph.nodes.items() if node != before[key]] == ["demo-shop"]


@pytest.mark.integration
def test_a_shrunken_isr_is_shown_rather_than_the_rate() -> None:
    model = ClusterModel()
    picture(model)
    nodes = [node for node in project_graph(model, RankedList(model)).nodes.values() if node.in_sync]
    assert {fitting_note(node, 8, lambda text, font: len(text)) for node in nodes} == {"ISR 2/3"}


@pytest.mark.parametrize(("pid", "boxes"), [("7", {"App"}), ("8", {"App", "enrich"})], ids=["one process", "two processes"])
def test_kafka_streams_shares_a_box_with_the_other_clients_of_its_process(pid: str, boxes: set[str]) -> None:
    model = ClusterModel()
    add_application(model, "enrich", ["orders"], ["enriched"])
    add_application(model, "App", ["refunds"])
    for name, instance in (("enrich", "7"), ("App", pid)):
        model.applications[name].summary = ApplicationSummary(name=name, instances=(InstanceSummary(instance, known_by="process"),))
    model.streams.by_id["enrich"] = None
    graph = project_graph(model, RankedList(model))
    assert {key.name for key in graph.nodes if key.kind == "application"} == boxes
    assert len(graph.edges) == 3
    assert {end for edge in graph.edges for end in edge} == graph.nodes.keys()
