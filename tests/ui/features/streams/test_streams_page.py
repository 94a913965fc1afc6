"""Tests for the Streams application page, with synthetic telemetry and with an attached cluster."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
from PySide6.QtCore import QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, InstanceSummary, TopicReads
from kafkalab.analysis.telemetry.drops import NULL_KEY, DroppedRecord, Drops
from kafkalab.cluster.attached.poller import Poller
from kafkalab.cluster.attached.streams_groups import streams_facts
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.streams import InstanceTasks, ProcessorFacts, StreamsFacts, SubtopologyFacts
from kafkalab.ui.features.streams.described_graph import described_graph
from kafkalab.ui.features.streams.graph import PROCESSORS_MAX, GraphNode, topology_inputs
from kafkalab.ui.features.streams.node_texts import NodeTexts
from kafkalab.ui.features.streams.tasks_picture import task_cards
from kafkalab.ui.features.streams.words import ApplicationWords
from kafkalab.ui.itemmodels.export import table_of
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import GROUP, TOPIC
from kafkalab.ui.theme.tokens import FONT_UI_PX
from tests.support.clients.raw_client import RawClient
from tests.support.clients.stream_thread import StreamThread
from tests.support.waiting import wait_for
from tests.support.window.accessibility import obstacles
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.support.window.topologies import random_topology, topology_tab
from tests.ui.window.fakes import NotingHost

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

CHANGELOG = "app-counts-changelog"
COUNT = "<b>count\n"
PART = SubtopologyFacts("0", ("orders", "absent"), changelogs=(CHANGELOG,), tasks=2)
PROCESSORS = (
    ProcessorFacts("in", "source", "0", ("orders", "absent"), successors=(COUNT,)),
    ProcessorFacts(COUNT, "processor", "0", stores=("counts", "scratch"), successors=("log",)),
    ProcessorFacts("log", "processor", "0"),
)


class FedApplication:
    """A Streams application named ``app``, displayed in a window. Each instance has one thread."""

    def __init__(self, window: MainWindow) -> None:
        self.window = window
        self.cluster = SampleCluster(topics=[TopicSpec("orders", 2), TopicSpec(CHANGELOG, 2)])
        feed(window, self.cluster, 500)
        self.cluster.producing = False
        feed(window, self.cluster, 250)
        self.tab = topology_tab(window.context)

    def send(self, levels: dict[Any, Any]) -> float:
        """Send gauge values, and advance the clock by one sample interval."""
        self.window.apply(self.window.history.apply([], levels, 0, self.cluster.now_ms))
        return feed(self.window, self.cluster, 250)

    def report(self, tasks: dict[str, list[int]], processors: tuple[ProcessorFacts, ...] = PROCESSORS, **fields: Any) -> lv.GroupLevel:
        members = tuple(
            lv.GroupMemberLevel(
                member_id=name,
                instance_id=None,
                client_id=f"{name}-StreamThread-1-consumer",
                client_host="127.0.0.1",
                assignment=tuple(("orders", index) for index in numbers),
            )
            for name, numbers in tasks.items()
        )
        threads = tuple(InstanceTasks(name, f"process-{name}", active=tuple(("0", index) for index in own)) for name, own in tasks.items())
        level = lv.GroupLevel(
            coordinator_id=1,
            state="Stable",
            generation=1,
            protocol_type="streams",
            protocol="sticky",
            leader_id="",
            members=members,
            group_type="streams",
            streams=StreamsFacts(0, (PART,), processors, threads),
        )
        self.send({lv.GroupKey("app"): replace(level, **fields)})
        return level

    def connect(self, number: int, client_id: str, **fields: Any) -> float:
        model = next(connection.level for connection in self.window.cluster.connections.values() if connection.client_key)
        blank = replace(model, client_id=client_id, group_id="", member_id="", reads=(), writes=())
        return self.send({lv.ConnectionKey(1, 9_000 + number): replace(blank, **fields)})

    def rows(self) -> dict[str, list[str]]:
        self.window.refresh()
        QApplication.processEvents()
        return {row[1]: list(row[2:]) for row in table_of(self.tab.facts_table())[1]}

    def place_of(self, name: str) -> QPointF:
        self.tab.picture.grab()
        return next(region.rect.center() for region in self.tab.picture.regions if region.action.subject.name == name)


@pytest.fixture
def app(qapp: QApplication, tmp_path: Path) -> Iterator[FedApplication]:
    with hand_fed_window(NotingHost(), tmp_path) as window:
        fed = FedApplication(window)
        fed.report({"a": [0], "b": [1]})
        window.show_link(Link.group("billing"))
        window.context.show_page(GROUP, "rebalances")
        window.show_link(Link.group("app"))
        QApplication.processEvents()
        yield fed


@pytest.mark.integration
def test_the_status_and_lag_come_from_the_summary(app: FedApplication) -> None:
    reads = (TopicReads("orders", "app", lag=6),)
    summary = ApplicationSummary(name="app", status="stuck", status_reason="The reason.", groups=("app",), reads=reads)
    app.send({ApplicationKey("app"): summary})
    assert app.rows()["orders"][0].endswith("· lag 6")
    assert app.tab.status.whole_text() == "✕ stuck · The reason."


@pytest.mark.integration
def test_an_instance_dies_its_task_moves_and_is_restored_and_all_of_it_rewinds(app: FedApplication) -> None:
    window = app.window
    assert window.stage.tab.key == "topology" and not obstacles(window)
    end = window.cluster.topics["orders"].partitions[0].high_watermark
    app.send({lv.GroupOffsetKey("app", "orders", 0): lv.GroupOffsetLevel(offset=end - 7, leader_epoch=0, metadata="", commit_ms=1)})
    for offset in range(0, 150, 25):
        app.connect(1, "a-StreamThread-1-consumer", reads=(("orders", 0), ("orders", 1)), fetch_offsets=(offset, 9 * offset))
    rows = app.rows()
    assert (rows["orders"][0], rows["absent"][0]) == ("offset lag 7", "does not exist")
    assert "100/s" in rows["orders"][2]
    assert "disconnected" in rows["Instance b"][0] and "disconnected" not in rows["Instance a"][0]

    app.report({"a": [0]})
    assert app.rows()["Unassigned"][0].endswith("0_1")
    app.report({"a": [0, 1]})
    end = window.cluster.topics[CHANGELOG].partitions[1].high_watermark
    at_ms = app.connect(2, "a-StateUpdater-1-restore-consumer", changelog_reads=((CHANGELOG, 1, end // 2 + 1, end),))
    restoring, picture = app.rows(), app.tab.picture.grab().toImage()
    assert restoring[COUNT][0] == "1 task restoring · 50 %"
    assert restoring["Instance a"][0].endswith(f"{end - end // 2 - 1} left")
    assert "active: 0_0, 0_1; took over 0_1 from b; 0_1 restoring · 50%" in restoring["Instance a"][0]

    window.history.take_checkpoint()
    done_ms = app.connect(2, "a-StateUpdater-1-restore-consumer", changelog_reads=((CHANGELOG, 1, end, end),))
    done = app.rows()
    assert done[COUNT][0] == "2 stores"
    app.send({lv.GroupKey("app"): None})
    for moment_ms, wanted in ((done_ms, done), (at_ms, restoring)):
        window.context.player.show(moment_ms)
        window.show_link(Link.group("app"))
        assert app.rows() == wanted
    assert app.tab.picture.grab().toImage() == picture


@pytest.mark.integration
def test_a_click_selects_a_step_or_opens_a_topic_and_other_groups_have_no_topology(app: FedApplication) -> None:
    window, picture = app.window, app.tab.picture
    assert picture.selected_step.name == COUNT
    for name in ("log", "absent"):
        QTest.mouseClick(picture, Qt.MouseButton.LeftButton, pos=app.place_of(name).toPoint())
        assert window.stage.current == GROUP
        assert picture.selected_step.name == "log"
    window.stage.tabs[TOPIC]["records"].why_not = lambda: "not available in a recording"
    QTest.mouseClick(picture, Qt.MouseButton.LeftButton, pos=app.place_of("orders").toPoint())
    assert (window.stage.current, window.stage.tab.key, window.context.topic) == (TOPIC, "records", "orders")
    window.show_link(Link.group("billing"))
    assert window.stage.tab.key == "summary" and "topology" not in [tab.key for tab in window.stage.tab_row.tabs]


@pytest.mark.integration
def test_a_large_graph_scrolls_and_zooms_and_a_huge_one_is_drawn_coarsely(app: FedApplication) -> None:
    picture = app.tab.picture
    app.report({"a": [0, 1]}, random_topology(Random(1), 60, 1).processors)
    app.rows()
    for _ in range(20):
        picture.grab()
        QTest.keyClick(picture, Qt.Key.Key_Right)
    picture.grab()
    assert picture.across.value() > 0 and picture.rect().contains(picture.focused_region().rect.center().toPoint())
    fitted = picture.scale
    assert round(fitted * FONT_UI_PX, 3) >= 11
    QTest.keyClick(picture, Qt.Key.Key_Minus)
    assert picture.scale < fitted
    QTest.keyClick(picture, Qt.Key.Key_0)
    assert picture.scale == fitted

    level = app.report({"a": [0, 1]}, random_topology(Random(1), PROCESSORS_MAX + 1, 1).processors)
    assert app.rows()["orders"][1] == "Sub-topology 0"
    assert "more than" in app.tab.note.whole_text()

    # With the classic protocol, the topology is inferred from assignments. It must be kept even after those assignments are gone.
    app.report({"a": [0, 1]}, (), group_type="classic", streams=level.streams._replace(subtopologies=(PART._replace(changelogs=()),)))
    app.report({}, group_type="classic", state="Empty", streams=None)
    assert "counts" in app.rows()
    assert "group.protocol" in app.tab.note.whole_text()


@pytest.mark.integration
def test_a_step_shows_its_drops_and_a_topic_its_total(app: FedApplication) -> None:
    drops = Drops(NULL_KEY, 1, (DroppedRecord("orders", 0, 4),), "app")
    summary = ApplicationSummary(name="app", status="ok", groups=("app",), reads=(TopicReads("orders", "app", 15),), drops=(drops,))
    app.send({ApplicationKey("app"): summary})
    assert app.rows()["orders"][0] == "15 read"
    assert app.rows()[COUNT][0] == "▲ 1 record dropped"


@pytest.mark.integration
def test_the_tasks_are_behind_a_link(app: FedApplication) -> None:
    assert not app.tab.tasks.isVisible()
    app.tab.tasks_link.click()
    assert app.tab.tasks.isVisible()


@pytest.mark.integration
@pytest.mark.parametrize(("exit_status", "tab"), [(0, "topology"), (1, "summary")])
def test_a_crashed_application_opens_on_its_overview(app: FedApplication, exit_status: int, tab: str) -> None:
    app.window.show_link(Link.topic("orders"))
    instance = InstanceSummary("1", ended_ms=app.cluster.now_ms, exit_status=exit_status)
    summary = ApplicationSummary(name="app", status="exited", groups=("app",), ended_ms=instance.ended_ms, instances=(instance,))
    app.send({ApplicationKey("app"): summary})
    app.window.show_link(Link.group("app"))
    assert app.window.stage.tab.key == tab


@pytest.mark.integration
def test_an_attached_cluster_gives_graph_tasks_and_reported_restores() -> None:
    config = {"offsets.topic.num.partitions": 1, "group.streams.initial.rebalance.delay.ms": 0, "group.streams.assignment.interval.ms": 0}
    with Lab(brokers=1, controllers=1, config=config) as lab, RawClient(lab.bootstrap_servers) as client:
        lab.create_topic("orders", partitions=2, replication_factor=1)
        wait_for(lambda: not client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": ["g"]}).coordinators[0].error_code, "coordinator")
        thread = StreamThread(client.ask, "a", version=1)
        wait_for(lambda: not thread.join().error_code, "the member has joined")
        wait_for(lambda: not thread.beat().error_code and len(thread.assigned.active) == 4, "its tasks")
        task = {"subtopology_id": "1", "partition": 1}
        thread.beat(task_offsets=[task | {"offset": 30}], task_end_offsets=[task | {"offset": 120}])
        nodes = [{"name": "in", "node_type": 1, "source_topics": ["orders"], "successors": ["count"]}]
        counting = {"subtopology_id": "1", "nodes": [{"name": "count", "node_type": 2, "stores": ["counts"]}]}
        sent = {
            "group_id": "g",
            "member_id": "a",
            "topology_description": {"subtopologies": [{"subtopology_id": "0", "nodes": nodes}, counting]},
        }
        client.ask(ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, sent)
        before_4_4 = client.ask(ApiKey.STREAMS_GROUP_DESCRIBE, 0, {"group_ids": ["g"], "include_topology_description": True}).groups[0]
        assert [part.tasks for part in streams_facts(before_4_4).subtopologies] == [2, 2] and not streams_facts(before_4_4).processors
        hub, model = TelemetryHub(), AttachedModel(Attachment(lab.bootstrap_servers))
        reader = hub.open_reader()
        with closing(Poller(lab.bootstrap_servers, hub)) as poller:
            wait_for(lambda: (poller.poll(), model.apply(*reader.drain(), 1_000)) and "g" in model.streams.by_id, "the group is polled")
    words = ApplicationWords(model, "g")
    graph = described_graph(topology_inputs(model, "g"))
    step = GraphNode("count", "step", "1")
    assert (GraphNode("orders", "topic"), step) in graph.edges
    assert NodeTexts(words, graph, {}, str).by_node()[step].lines[0].text == "1 task restoring · 25 %"
    assert [card.sentences[1:] for card in task_cards(words, 0)] == [["active: 0_0, 0_1, 1_0, 1_1", "1_1 restoring · 25% · 90 left"]]
    assert len(model.groups["g"].members[0].assignment) == 4
