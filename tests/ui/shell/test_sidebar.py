"""Tests that the sidebar tree tracks the model without moving existing rows."""

from dataclasses import replace
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QEvent, QModelIndex, Qt
from PySide6.QtGui import QFocusEvent, QFont, QFontMetrics
from PySide6.QtTest import QAbstractItemModelTester, QTest
from PySide6.QtWidgets import QApplication, QTreeView
from pytestqt.qtbot import QtBot

from kafkalab.analysis.ranking import Problem, Rank
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.ui.features.traffic.leftovers import demo_leftovers
from kafkalab.ui.itemmodels import sidebar
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.itemmodels.name_folding import LOOSE_FAMILY_MAX, Branch, Folding, fold_names
from kafkalab.ui.itemmodels.roles import GlyphRole, LinkRole, RemarkRole, ToneRole
from kafkalab.ui.itemmodels.sidebar import CLIENTS, NODES, TOPICS, Place, SidebarModel
from kafkalab.ui.itemmodels.sidebar_rows import application_face
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.entry import RANK_SIGNS
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.shell.frame import sidebar_section
from kafkalab.ui.shell.frame.sidebar import Sidebar
from kafkalab.ui.shell.frame.sidebar_section import Mark, fit_remark
from kafkalab.ui.theme.eliding import fit_among
from tests.support.window.findings import entry_on
from tests.support.window.flow_samples import add_application
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.model.state.test_applications import client, group, member

PLACES = [Place(Link.cluster(), "Cluster"), Place(Link.place("Clients"), "Clients"), Place(Link.place("Topics"), "Topics")]
WINDOW_PLACES = [Place(link, link.name) for link in (Link.place("Flow"), CLIENTS, TOPICS, NODES, Link.place("Learn"))]
LONG_NAMES = [
    f"org.acme.fleet.{area}.trip-{step}.v2" for step in ("started", "stopped", "started.retry") for area in ("vans", "bikes", "cars")
]


def _texts(tree: SidebarModel, parent: QModelIndex) -> list[str]:
    tree.fetchMore(parent)
    return [tree.index(row, 0, parent).data(Qt.ItemDataRole.AccessibleTextRole) for row in range(tree.rowCount(parent))]


def _brokers(tree: SidebarModel) -> QModelIndex:
    return tree.index(0, 0, tree.index_of(NODES))


def test_everything_is_listed(qtbot: QtBot, model: ClusterModel, broken: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    QAbstractItemModelTester(tree, QAbstractItemModelTester.FailureReportingMode.Warning)
    tree.refresh(model.now_ms)
    assert _texts(tree, tree.index_of(NODES)) == ["Brokers, 2 of 3 online", "Controllers, 3"]
    assert _brokers(tree).data(ToneRole) == "error"
    assert _texts(tree, _brokers(tree).siblingAtRow(1)) == ["controller 101", "controller 102, active", "controller 103"]
    assert _texts(tree, _brokers(tree)) == ["broker 1", "broker 2, killed 4 s ago", "broker 3"]
    assert _texts(tree, tree.index_of(TOPICS)) == ["clicks", "orders", "payments"]
    orders = tree.index(1, 0, tree.index_of(TOPICS))
    assert _texts(tree, orders)[0] == "orders-0, leader 1"
    assert tree.index(0, 0, orders).data(Qt.ItemDataRole.ToolTipRole).endswith("in sync: 1, 3")
    rows = _texts(tree, tree.index_of(CLIENTS))
    assert rows[0] == "billing" and rows[4:] == ["order-producer"]
    assert "stable · 3 members" in tree.index_of(Link.group("billing")).data(Qt.ItemDataRole.ToolTipRole)
    killed = tree.index(1, 0, _brokers(tree))
    assert killed.data(ToneRole) == "error"
    assert killed.data(LinkRole) == Link.node(2)
    metrics = QFontMetrics(QFont())
    whole = metrics.horizontalAdvance("✕ killed 4 s ago")
    assert [fit_remark(killed, "✕", metrics, room) for room in (whole + 2, whole - 2)] == ["✕ killed 4 s ago", "✕ killed"]
    assert [fit_remark(_brokers(tree).siblingAtRow(1), mark, metrics, whole) for mark in ("", "▲")] == ["3", "▲"]
    tree.refresh(model.now_ms + 125_000)
    assert _texts(tree, _brokers(tree))[1] == "broker 2, killed 2 min ago"


def test_a_group_stays_under_its_application_when_its_members_leave(qtbot: QtBot, model: ClusterModel) -> None:
    model.apply([], {lv.ConnectionKey(1, 1): client("billing.py"), lv.GroupKey("invoices"): group(member("billing.py"))}, 0, 1_000)
    panel, chosen = _sidebar(qtbot, model)
    link = Link.group("invoices")
    panel.show_first_of(link)
    assert panel.tree.currentIndex().parent().data() == "billing.py" and panel.tree.currentIndex().data(GlyphRole) == "◂"
    panel.apply(model.apply([], {lv.GroupKey("invoices"): group()}, 0, 2_000), model.now_ms)
    panel.show_first_of(link)
    assert panel.tree.currentIndex().parent().data() == "billing.py" and not chosen


def test_rows_that_stay_keep_their_index(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    QAbstractItemModelTester(tree, QAbstractItemModelTester.FailureReportingMode.Warning)
    tree.refresh(model.now_ms)
    before = tree.rowCount(tree.index_of(TOPICS))
    first = tree.index_of(Link.of_partition("orders", 0))
    healthy.create_topic(TopicSpec("extra", 2))
    tree.apply(healthy.feed(model), model.now_ms)
    assert tree.rowCount(tree.index_of(TOPICS)) == before + 1
    assert tree.index_of(Link.of_partition("orders", 0)) == first
    healthy.delete_topic("extra")
    tree.apply(healthy.feed(model), model.now_ms)
    assert tree.rowCount(tree.index_of(TOPICS)) == before
    assert not tree.index_of(Link.topic("extra")).isValid()


def test_a_leader_change_rewrites_its_row(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    led_by_2 = next(partition for topic in model.topics.values() for partition in topic.partitions.values() if partition.leader == 2)
    healthy.kill(2)
    tree.apply(healthy.feed(model), model.now_ms)
    assert "no leader" in tree.index_of(led_by_2.link).data(RemarkRole)


def test_the_sidebar_reveals_and_selects_a_resource(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    panel, chosen = _sidebar(qtbot, model)
    partition, topic = Link.of_partition("orders", 1), Link.topic("orders")
    panel.show_first_of(partition, topic)
    assert panel.tree.currentIndex().data(LinkRole) == topic
    panel.tree.expand(panel.model.index_of(topic))
    panel.show_first_of(partition, topic)
    assert panel.tree.currentIndex().data(LinkRole) == partition and not chosen
    broker = panel.model.index_of(Link.node(2))
    panel.tree_of(broker).setCurrentIndex(broker)
    assert chosen == [Link.node(2)]


def _sidebar(qtbot: QtBot, model: ClusterModel, places: list[Place] = PLACES) -> tuple[Sidebar, list[Link]]:
    panel = Sidebar(model, places, RankedList(model))
    chosen: list[Link] = []
    panel.chosen.connect(chosen.append)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    return panel, chosen


def test_the_filter_keeps_matches(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    panel, _ = _sidebar(qtbot, model)
    tree = panel.model
    QAbstractItemModelTester(tree, QAbstractItemModelTester.FailureReportingMode.Warning)
    panel.filter_field.setText("PAY")
    assert _texts(tree, tree.index_of(TOPICS)) == ["payments"] and not tree.rowCount(tree.index_of(CLIENTS))
    assert tree.rowCount(_brokers(tree)) == 3, "nodes stay: there are few of them"
    panel.filter_field.setText("orders-1")
    topic = tree.index(0, 0, tree.index_of(TOPICS))
    assert [text[:8] for text in _texts(tree, topic)] == ["orders-1"] and panel.tree_of(topic).isExpanded(topic)
    panel.filter_field.setText("billing")
    assert [text[:7] for text in _texts(tree, tree.index_of(CLIENTS))] == ["billing"] * 4 and not tree.rowCount(tree.index_of(TOPICS))
    panel.filter_field.clear()
    assert _texts(tree, tree.index_of(TOPICS)) == ["clicks", "orders", "payments"]


def test_a_wrong_clock_is_shown_beside_the_state(model: ClusterModel, healthy: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    healthy.jump_clock(1, 3_600)
    healthy.feed(model)
    tree.refresh(model.now_ms)
    assert _texts(tree, _brokers(tree))[0] == "broker 1, clock"


def test_a_broker_that_opens_its_logs_tells_how_many_are_open(model: ClusterModel, broken: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    at_work = {lv.LogsKey(2): lv.LogsLevel(work="recovering", done=150, total=200)}
    tree.apply(model.apply([], at_work, 0, model.now_ms), model.now_ms)
    row = tree.index(1, 0, _brokers(tree))
    assert row.data(RemarkRole) == "starting 75 %"
    assert row.data(int(Qt.ItemDataRole.ToolTipRole)) == "broker 2 · starting 75 %\n150 of 200 logs recovered"
    said = inspect(model, Link.node(2), model.now_ms)
    assert said is not None
    assert [fact.value for fact in said.facts if fact.label == "logs"] == ["150 of 200 logs recovered"]


def test_the_neighbour_of_a_deleted_topic_is_not_selected(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    panel, chosen = _sidebar(qtbot, model)
    panel.tree_of(panel.model.index_of(TOPICS)).expandAll()
    for link in (Link.topic("payments"), Link.of_partition("orders", 1)):
        panel.show_first_of(link)
        assert panel.tree.selectedIndexes()
        healthy.delete_topic(link.name)
        panel.apply(healthy.feed(model), model.now_ms)
        assert not chosen and not panel.tree.selectedIndexes()


def _create(model: ClusterModel, cluster: SampleCluster, names: list[str]) -> None:
    for name in names:
        cluster.create_topic(TopicSpec(name, 1))
    cluster.feed(model)


def test_shared_prefixes_are_folded_without_hiding_problems_or_matches(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    _create(model, healthy, LONG_NAMES)
    troubled = Link.topic(LONG_NAMES[0])
    findings = RankedList(model)
    findings.report("test", [entry_on(troubled, "No leader")])
    panel = Sidebar(model, PLACES, findings)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    panel.resize(224, 600)
    panel.show()
    tree = panel.tree_of(panel.model.index_of(TOPICS))

    def shown() -> list[str]:
        return [row.data() for row in tree.rows_from(panel.model.index_of(TOPICS), 99)]

    assert shown() == ["Topics", "clicks", "orders", "org.acme.fleet.", "bikes", "cars", "vans", "payments"]
    for _ in range(2):
        panel.tick(model.now_ms)
    assert [folder.name for folder in tree.marks] == ["org.acme.fleet.vans."]
    panel.show_first_of(troubled)
    assert panel.tree.currentIndex().data() == "trip-started.v2"
    QTest.keyClicks(tree, "s")
    assert panel.filter_field.isVisible()
    panel.filter_field.setText("stopped")
    assert shown()[2:] == [f"{area}.trip-stopped.v2" for area in ("bikes", "cars", "vans")]


@pytest.mark.parametrize("names", [LONG_NAMES, ["a", "a.", "a..", "a.b", "a.b.", ".a", "-", "--", "a-", "a-1", "a-2", "a--", ""]])
def test_folding_keeps_every_name(names: list[str]) -> None:
    def leaves(entry: Branch | str, prefix: str) -> list[str]:
        if isinstance(entry, Branch):
            return [name for child in entry.children for name in leaves(child, entry.prefix)]
        assert entry.startswith(prefix) and (entry != prefix or not entry)
        return [entry]

    assert sorted(name for entry in fold_names(names) for name in leaves(entry, "")) == sorted(names)


@pytest.mark.parametrize("letters", [14, 20, 28])
def test_shortened_names_stay_distinct(qtbot: QtBot, letters: int) -> None:
    metrics = QFontMetrics(QFont())
    width = metrics.horizontalAdvance("x" * letters)
    shown = {fit_among(name, LONG_NAMES, metrics, width) for name in LONG_NAMES}
    assert len(shown) == len(LONG_NAMES) and all(metrics.horizontalAdvance(name) <= width for name in shown)


def test_the_sections_scroll_together_and_their_headings_stay_in_reach(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    _create(model, healthy, [f"topic{number}" for number in range(40)])
    panel, chosen = _sidebar(qtbot, model, WINDOW_PLACES)
    panel.resize(224, 400)
    panel.show()
    for section, topic in ((CLIENTS, "topic39"), (NODES, "topic1"), (TOPICS, "topic30")):
        panel.show_first_of(Link.topic(topic))
        tree = panel.tree
        assert tree.indexAt(tree.visualRect(tree.currentIndex()).center()).data() == topic
        heading = panel.model.index_of(section)
        assert tree.viewport().rect().contains(tree.shown_rect(heading))
        QTest.mouseClick(tree.viewport(), Qt.MouseButton.LeftButton, pos=tree.shown_rect(heading).center())
        assert chosen[-1] == section
        assert tree.indexBelow(heading) in tree.rows_in_view()
    assert [each for each in panel.findChildren(QTreeView) if each.verticalScrollBar().maximum()] == [tree]


def test_arrow_keys_cross_sections_and_tab_chooses_nothing(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    panel, chosen = _sidebar(qtbot, model, WINDOW_PLACES)
    panel.show_first_of(CLIENTS)
    middle = panel.tree
    bottom = panel.tree_of(panel.model.index_of(Link.place("Learn")))
    QApplication.sendEvent(bottom, QFocusEvent(QEvent.Type.FocusIn, Qt.FocusReason.TabFocusReason))
    QTest.keyClick(middle, Qt.Key.Key_Up)
    assert not middle.selectedIndexes()
    QTest.keyClick(panel.tree, Qt.Key.Key_Down)
    assert chosen == [Link.place("Flow"), CLIENTS]


@pytest.mark.parametrize(
    ("section", "warned", "failed"), [(TOPICS, Link.topic("clicks"), Link.topic("payments")), (NODES, Link.node(1), Link.node(101))]
)
def test_a_folded_section_shows_the_worst_state_inside_it(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, section: Link, warned: Link, failed: Link
) -> None:
    problems = [entry_on(warned, "slow"), entry_on(failed, "broken", Rank.ERROR)]
    findings = RankedList(model)
    findings.report("test", problems)
    panel = Sidebar(model, PLACES, findings)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    tree = panel.tree_of(heading := panel.model.index_of(section))
    panel.tick(model.now_ms)
    assert section not in tree.marks
    tree.collapse(heading)
    panel.tick(model.now_ms)
    assert tree.marks[section].sign.tone is Tone.ERROR
    findings.report("test", problems[:1])
    panel.tick(model.now_ms)
    assert tree.marks[section].sign.tone is Tone.WARN


def test_a_heading_names_the_worst_application_that_is_scrolled_out_of_view(qtbot: QtBot, model: ClusterModel) -> None:
    model.apply([], {lv.ConnectionKey(1, number): client(f"app{number}") for number in range(40)}, 0, 1_000)
    ranks = {"app1": Rank.UNCERTAIN, "app38": Rank.WARNING, "app39": Rank.ERROR}
    findings = RankedList(model)
    findings.report(
        "test", [replace(entry_on(Link.application(name), name, rank), title=name, label="bad") for name, rank in ranks.items()]
    )
    panel = Sidebar(model, PLACES, findings)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    panel.resize(224, 600)
    panel.show()
    tree = panel.tree_of(panel.model.index_of(CLIENTS))
    tree.doItemsLayout()
    panel.tick(model.now_ms)
    assert tree.marks[CLIENTS] == Mark(RANK_SIGNS[Rank.ERROR], "app39")
    tree.scrollToBottom()
    assert tree.marks[CLIENTS] == Mark(RANK_SIGNS[Rank.UNCERTAIN], "app1")
    findings.report("test", findings.entries[:2])
    panel.tick(model.now_ms)
    assert CLIENTS not in tree.marks


def test_partition_rows_are_built_when_their_topic_is_expanded(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster) -> None:
    panel, _ = _sidebar(qtbot, model)
    panel.show()
    orders = panel.model.index_of(Link.topic("orders"))
    tree = panel.tree_of(orders)
    assert [panel.model.rowCount(row) for row in tree.rows_from(panel.model.index_of(TOPICS), 99)[1:]] == [0, 0, 0]
    tree.expand(orders)
    assert tree.indexBelow(orders).data(LinkRole) == Link.of_partition("orders", 0)
    assert panel.model.rowCount(orders) == len(model.topics["orders"].partitions)


def test_an_added_partition_joins_an_expanded_topic(model: ClusterModel, healthy: SampleCluster) -> None:
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    orders = tree.index_of(Link.topic("orders"))
    before = _texts(tree, orders)
    level = lv.PartitionLevel(3, 0, 0, (3,), (3,), (), ())
    tree.apply(model.apply([], {lv.PartitionKey("orders", 99): level}, 0, model.now_ms), model.now_ms)
    assert _texts(tree, orders) == [*before, "orders-99, leader 3"]


def test_topics_are_folded_again_only_if_their_names_change(
    model: ClusterModel, healthy: SampleCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    monkeypatch.setattr(sidebar, "topic_rows", built := Mock(wraps=sidebar.topic_rows))
    tree.apply(ChangeSet({Part.TOPICS, Part.PARTITIONS}), model.now_ms)
    assert built.call_count == 0
    healthy.delete_topic("clicks")
    tree.apply(healthy.feed(model), model.now_ms)
    assert built.call_count == 1


def test_neighboring_rows_come_and_go_together(model: ClusterModel, healthy: SampleCluster) -> None:
    _create(model, healthy, [f"m{number}" for number in range(5)])
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    tree.set_filter("orders")
    runs = []
    tree.rowsInserted.connect(lambda parent, first, last: runs.append((first, last)) if parent == tree.index_of(TOPICS) else None)
    tree.set_filter("")
    assert runs == [(0, 5), (7, 7)]


def test_a_tick_updates_only_the_groups_that_have_been_seen(model: ClusterModel, monkeypatch: pytest.MonkeyPatch) -> None:
    model.apply([], {lv.GroupKey(name): group() for name in ("seen", "unseen")}, 0, 1_000)
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    tree.index_of(Link.group("seen")).data()
    for each in model.groups.values():
        each.state = "PreparingRebalance"
    monkeypatch.setattr(sidebar, "group_face", built := Mock(wraps=sidebar.group_face))
    tree.tick(model.now_ms)
    assert [call.args[0].group_id for call in built.call_args_list] == ["seen"]
    assert [tree.index_of(each.link).data(RemarkRole) for each in model.groups.values()] == [model.groups["seen"].sign.word] * 2


def test_a_mark_is_whole_or_only_its_symbol(qtbot: QtBot) -> None:
    metrics = QFontMetrics(QFont())
    whole = metrics.horizontalAdvance("▲ 27 dead letters")
    assert [fit_remark(QModelIndex(), "▲", metrics, room, "27 dead letters") for room in (whole, whole - 1)] == ["▲ 27 dead letters", "▲"]


def test_a_mark_gives_way_to_the_name_and_both_are_in_the_tooltip(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    link = Link.topic("orders_that_could_not_be_parsed")
    _create(model, healthy, [link.name])
    findings = RankedList(model)
    findings.report("test", [replace(entry_on(link, ""), label="27 dead letters")])
    panel = Sidebar(model, PLACES, findings)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    panel.resize(224, 600)
    panel.show()
    panel.tick(model.now_ms)
    drawn = []
    monkeypatch.setattr(sidebar_section, "fit_remark", lambda *args: drawn.append(fit_remark(*args)) or drawn[-1])
    panel.grab()
    assert [text for text in drawn if "▲" in text] == ["▲"]
    index = panel.model.index_of(link)
    assert panel.tree_of(index).itemDelegate().tip_of(index).splitlines() == [link.name, "▲ 27 dead letters"]


def test_new_topics_move_no_listed_topic_into_a_folder(model: ClusterModel, healthy: SampleCluster) -> None:
    _create(model, healthy, ["trips.started", "trips.ended"])
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    _create(model, healthy, ["trips.paid", *"abcdef"])
    tree.refresh(model.now_ms)
    tree.set_filter("orders")
    tree.set_filter("")
    assert tree.index_of(Link.topic("trips.started")).parent() == tree.index_of(TOPICS)


def test_a_growing_family_keeps_its_place() -> None:
    folding = Folding()
    names = [f"app-store-{number}-changelog" for number in range(12)]
    for count in range(1, len(names) + 1):
        assert folding.fold(names[:count]) == names[:count]


def test_a_flood_of_names_is_folded_without_those_that_are_listed() -> None:
    folding = Folding()
    names = [f"test-{number}" for number in range(LOOSE_FAMILY_MAX + 5)]
    for count in range(1, len(names)):
        folding.fold(names[:count])
    assert folding.fold(names) == [Branch("test-", 5, names[LOOSE_FAMILY_MAX:]), *names[:LOOSE_FAMILY_MAX]]


def test_a_family_that_appears_at_once_is_folded_and_stays_so() -> None:
    folding = Folding()
    names = [f"test-{number}" for number in range(9)]
    assert folding.fold(names) == [Branch("test-", 9, names)]
    assert folding.fold(names[:1]) == [Branch("test-", 1, names[:1])]
    assert folding.fold([]) == []


@pytest.mark.parametrize(("name", "problems"), [("demo-shop", []), ("kcat", [Problem(Rank.ERROR, "kcat", "crashed")])])
def test_a_stopped_demo_and_a_crashed_tool_are_not_folded_away(model: ClusterModel, name: str, problems: list[Problem]) -> None:
    add_application(model, name)
    model.applications[name].instances = ()
    model.problems = problems
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    assert tree.index_of(Link.application(name)).parent() == tree.index_of(CLIENTS)


@pytest.mark.parametrize(
    ("instances", "reads", "left"),
    [
        (("1",), ["trips"], set()),
        ((), ["demo-orders"], set()),
        ((), ["trips", "demo-orders"], {"demo-shop"}),
        ((), ["trips"], {"demo-shop", "demo-orders"}),
    ],
    ids=["running", "no project", "topic in use", "stopped"],
)
def test_the_demo_leaves_once_it_is_stopped_for_a_project(
    model: ClusterModel, instances: tuple[str, ...], reads: list[str], left: set[str]
) -> None:
    add_application(model, "demo-shop", writes=["demo-orders"])
    model.applications["demo-shop"].instances = instances
    add_application(model, "flights", reads)
    tree = SidebarModel(model, PLACES)
    tree.refresh(model.now_ms)
    tree.leave_out(demo_leftovers(model, "demo-orders"))
    links = (Link.application("demo-shop"), Link.topic("demo-orders"))
    assert {link.name for link in links if not tree.index_of(link).isValid()} == left
    tree.set_filter("demo")
    assert all(tree.index_of(link).isValid() for link in links)


def test_the_consumers_that_were_added_to_the_demo_leave_with_it(model: ClusterModel) -> None:
    add_application(model, "flights", ["trips"])
    for name in ("demo-analytics", "your-consumer"):
        add_application(model, name, ["demo-orders"])
        model.applications[name].instances = ()
    assert Link.application("your-consumer") in demo_leftovers(model, "demo-orders")


def test_expanding_a_folder_reveals_its_rows(qtbot: QtBot, model: ClusterModel, broken: SampleCluster) -> None:
    bar = Sidebar(model, WINDOW_PLACES, RankedList(model))
    qtbot.addWidget(bar)
    bar.refresh(model.now_ms)
    bar.resize(220, 260)
    bar.show()
    folder = _brokers(bar.model)
    tree = bar.tree_of(folder)
    tree.collapse(folder)
    bar.reveal(folder)
    QTest.mouseClick(tree.viewport(), Qt.MouseButton.LeftButton, pos=tree.visualRect(folder).center())
    assert bar.model.index_of(Link.node(3)) in tree.rows_in_view()


@pytest.mark.parametrize(("application", "owner"), [("sales", Link.application("sales")), ("main", Link.application("main")), ("", None)])
def test_a_streams_application_folds_its_internal_topics(qtbot: QtBot, application: str, owner: Link | None) -> None:
    model = ClusterModel()
    add_application(model, "feeder", writes=["orders", "sales-counts-changelog", "sales-by-id-repartition", "audit-log-changelog"])
    tree = SidebarModel(model, PLACES)
    tree.refresh(0)
    level = lv.GroupLevel(
        coordinator_id=1, state="Empty", generation=1, protocol_type="", protocol="", leader_id="", members=(), streams=StreamsFacts()
    )
    changes = model.apply([], {lv.GroupKey("sales"): level}, 0, 0)
    if application:
        add_application(model, application)
        model.applications[application].groups = ("sales",)
    tree.apply(changes, 0)
    tree.tick(0)
    changelog = Link.topic("sales-counts-changelog")
    folder = tree.index_of(changelog).parent()
    assert _texts(tree, folder) == ["sales-by-id-repartition", "sales-counts-changelog"]
    assert folder.parent().data(LinkRole) == (owner or Link.group("sales"))
    assert tree.index_of(Link.group("sales")).isValid()
    assert _texts(tree, tree.index_of(TOPICS)) == ["audit-log-changelog", "orders"]
    assert tree.index_of(TOPICS).data(RemarkRole) == "2"

    tree.set_filter("counts")
    assert _texts(tree, tree.index_of(changelog).parent()) == ["sales-counts-changelog"]
    tree.apply(model.apply([], {lv.GroupKey("sales"): None}, 0, 0), 0)
    assert _texts(tree, tree.index_of(TOPICS)) == ["sales-counts-changelog"]


def test_internal_topics_leave_no_folder_behind_when_their_application_becomes_known(qtbot: QtBot) -> None:
    model = ClusterModel()
    add_application(model, "feeder", writes=[*"abcdef", "left-out", "left-this-changelog", "left-other-changelog"])
    tree = SidebarModel(model, PLACES)
    tree.refresh(0)
    level = lv.GroupLevel(
        coordinator_id=1, state="Empty", generation=1, protocol_type="", protocol="", leader_id="", members=(), streams=StreamsFacts()
    )
    tree.apply(model.apply([], {lv.GroupKey("left"): level}, 0, 0), 0)
    tree.tick(0)
    assert _texts(tree, tree.index_of(TOPICS)) == [*"abcdef", "left-out"]


@pytest.mark.parametrize(("status", "remark"), [("ok", ""), ("exited", "exited")])
def test_an_application_without_a_client_is_not_called_ok(status: str, remark: str) -> None:
    application = Application("archive", summary=ApplicationSummary(name="archive", status=status))
    assert application_face(ClusterModel(), application, hides_status=False).remark == remark


@pytest.mark.parametrize(("names", "expected"), [(["dlq"], "dlq"), (["dlq", "audit"], "2 topics")])
def test_a_folded_folder_names_its_marked_topics(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, names: list[str], expected: str
) -> None:
    _create(model, healthy, [f"{team}.{name}" for team in ("billing", "fraud", "tax") for name in ("audit", "dlq", "events")])
    findings = RankedList(model)
    findings.report("test", [replace(entry_on(Link.topic(f"billing.{name}"), ""), key=(name,), label="27 dead letters") for name in names])
    panel = Sidebar(model, PLACES, findings)
    qtbot.addWidget(panel)
    panel.refresh(model.now_ms)
    panel.resize(224, 900)
    panel.show()
    panel.tick(model.now_ms)
    assert [mark.label for tree in panel._trees for key, mark in tree.marks.items() if key.name == "billing."] == [expected]
