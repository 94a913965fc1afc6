"""Tests for the page that an application shares with its groups."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from kafkalab.analysis.telemetry.applications import InstanceSummary, PartitionReads, Status, TopicReads, TopicWrites
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey, FindingsLevel
from kafkalab.analysis.telemetry.recorded import CommandExited
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel
from kafkalab.records.reading.query import Start
from kafkalab.ui.app.command_follower import follow_command
from kafkalab.ui.features.clients.group_switch import GroupSwitch
from kafkalab.ui.features.clients.overview import ApplicationsTable
from kafkalab.ui.features.clients.summary import SummaryPage
from kafkalab.ui.features.groups.dialogs import RemoveMembersDialog
from kafkalab.ui.itemmodels.roles import RemarkRole
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import STATUS_SIGNS
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.listings.skips import uncounted_words
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, TOPIC
from kafkalab.ui.shell.services.applications import shown_group
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from tests.support.window.layouts import unstable_layouts
from tests.support.window.rewinding import feed
from tests.support.window.run_samples import run
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.model.listings.test_findings import finding
from tests.ui.model.ranking.test_incidents import skip
from tests.ui.window.test_one_status import billing, cluster, publish, window

__all__ = ["cluster", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def add_group(window: MainWindow, cluster: SampleCluster, name: str, state: str = "Empty", group_type: str = "classic") -> None:
    level = GroupLevel(
        coordinator_id=1, state=state, generation=1, protocol_type="consumer", protocol="", leader_id="", members=(), group_type=group_type
    )
    window.apply(window.history.apply([], {GroupKey(name): level}, 0, cluster.now_ms))


def open_page(window: MainWindow, link: Link) -> SummaryPage:
    window.show_link(link)
    window.refresh()
    return window.stage.findChild(SummaryPage)


def test_an_application_and_its_group_open_the_same_page(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "falling-behind", 40))
    for link in (Link.application(summary.name), Link.group("billing")):
        page, stage = open_page(window, link), window.stage
        assert (stage.current, stage.head.title.whole_text(), stage.diagnosis.shown.headline) == (CLIENT, "invoicer", summary.status_reason)
        assert [tab.key for tab in stage.tab_row.tabs] == ["summary", "steps", "rebalances", "requests"]
        assert stage.head.button_of("groups.reset").isEnabled() and not window.inspector.isVisible()
        assert [(stop.name, stop.edge) for stop in page.path.route.reads] == [("orders", "lag 40")]


def test_a_group_without_an_application_has_the_same_tabs(window: MainWindow, cluster: SampleCluster) -> None:
    add_group(window, cluster, "readers", "Reconciling", "consumer")
    page = open_page(window, Link.group("readers"))
    assert window.stage.head.title.whole_text() == page.path.route.middle.name == "readers"
    assert [tab.key for tab in window.stage.tab_row.tabs] == ["summary", "rebalances", "requests"]
    for name, state in (("readers", "Reconciling"), ("billing", "Stable")):
        open_page(window, Link.group(name)).details.click()
        diagram = window.inspector.detail.diagram
        assert diagram.isVisible() and diagram.state() == state
        diagram.grab()


def test_an_application_switches_between_its_groups(window: MainWindow, cluster: SampleCluster) -> None:
    add_group(window, cluster, "archive")
    publish(window, cluster, summary := replace(billing(window, "ok", 0), groups=("archive", "billing")))
    open_page(window, Link.application(summary.name))
    chooser = window.findChild(GroupSwitch).chooser
    assert chooser.isVisible() and chooser.currentText() == "billing", "the group with members comes first"
    page = window.stage.findChild(SummaryPage)
    assert page.lag.chart.plot.curves[0].steps[-1][1] == window.cluster.groups["billing"].lag_history.values[-1]
    chooser.activated.emit(0)
    assert not page.lag.chart.plot.curves, "the other group has no offsets"
    assert (window.stage.head.title.whole_text(), shown_group(window.context).group_id) == ("invoicer", "archive")


def test_a_growing_lag_has_a_curve_a_trend_and_a_way_to_the_waiting_record(window: MainWindow, cluster: SampleCluster) -> None:
    for lag in range(10, 130, 10):
        reads = TopicReads("orders", "billing", lag=lag, partitions=(PartitionReads(0), PartitionReads(1, committed=3, lag=lag)))
        publish(window, cluster, summary := replace(billing(window, "falling-behind", 0), reads=(reads,)))
        feed(window, cluster, 2_000, step_ms=1_000)
    window.context.show_page(CLIENTS, "all")
    (row,) = window.stage.findChild(ApplicationsTable).panel.model.rows
    assert row.trend == pytest.approx(10 / 2.3 * 60, rel=0.25)
    cluster.kill(3)
    feed(window, cluster, 250)
    plot = open_page(window, Link.application(summary.name)).lag.chart.plot
    assert [lag for _, lag in plot.curves[0].steps] == list(range(10, 130, 10))
    assert any("broker 3" in text for _, text in plot.markers)
    window.context.notice_handlers["oldest_waiting"](Link.application(summary.name))
    assert (window.stage.current, window.context.selection.link) == (TOPIC, Link.of_partition("orders", 1))


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("{} is slow.", "invoicer is slow."),
        ("{}은 느립니다.", "invoicer은 느립니다."),
        ("{0}-log is full.", "{0}-log is full."),
        ("{0} (a) uses CRC32, and {0} (b) murmur2.", "invoicer (a) uses CRC32, and invoicer (b) murmur2."),
    ],
)
def test_a_finding_names_its_application_by_its_label(window: MainWindow, cluster: SampleCluster, text: str, shown: str) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    finding = SimpleNamespace(group="", application=summary.name, text=text.format(summary.name))
    assert labeled_text(window.cluster, finding) == shown.format(summary.name)
    finding.application = "another"
    assert labeled_text(window.cluster, finding) == shown.format(summary.name)


def test_the_writes_show_where_the_records_go(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := replace(billing(window, "ok", 0), writes=(TopicWrites("orders", 40, by_partition=(30, 10)),)))
    page = open_page(window, Link.application(summary.name))
    assert page.lag.isVisible() and not page.rate.isVisible()
    page.to_writes.click()
    assert page.rate.isVisible() and not page.lag.isVisible()
    assert [(row.amount, row.share) for row in page.writes.source.rows] == [(30, 0.75), (10, 0.25)]


@pytest.mark.parametrize("has_moved", [False, True])
def test_a_command_is_followed_until_the_user_moves(window: MainWindow, cluster: SampleCluster, has_moved: bool) -> None:
    follow_command(window.context)
    publish(window, cluster, summary := billing(window, "ok", 0))
    window.refresh()
    assert window.stage.page.subject == Link.application(summary.name)
    if has_moved:
        window.show_link(Link.topic("orders"))
    window.apply(window.history.apply([CommandExited(at_ms=cluster.now_ms, node_id=-1, status=3)], {}, 0, cluster.now_ms))
    window.refresh()
    assert window.stage.current == (TOPIC if has_moved else CLIENT)
    if has_moved:
        assert window.stage.banner.is_error and "status 3" in window.stage.banner.text()
    else:
        assert "status 3" in window.stage.diagnosis.shown.headline and window.stage.banner.isHidden()


def report(window: MainWindow, cluster: SampleCluster, *findings: Finding) -> None:
    window.apply(window.history.apply([], {FindingsKey(): FindingsLevel(findings=findings)}, 0, cluster.now_ms))


@pytest.mark.parametrize("severity", ["hint", "warning"])
@pytest.mark.parametrize(("status", "kind"), [("falling-behind", "falling-behind"), ("stuck", "no-progress"), ("failing", "unknown-topic")])
def test_a_status_and_its_finding_are_one_banner(
    window: MainWindow, cluster: SampleCluster, status: Status, kind: str, severity: str
) -> None:
    publish(window, cluster, summary := billing(window, status, 40))
    report(window, cluster, replace(finding(kind, "billing", application=summary.name), text="It is slow.", severity=severity))
    for link in (Link.application(summary.name), Link.group("billing")):
        page, banner = open_page(window, link), window.stage.diagnosis.shown
        assert (banner.headline, banner.others, banner.tone) == ("It is slow.", (), STATUS_SIGNS[status].tone)
        assert "oldest_waiting" in [action.action for action in banner.actions] and not page.status.isVisible()


def test_an_unrelated_warning_does_not_replace_the_status(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "falling-behind", 40))
    report(window, cluster, replace(finding("tiny-batches", application=summary.name), text="Its batches are tiny."))
    open_page(window, Link.application(summary.name))
    assert [other.headline for other in window.stage.diagnosis.shown.others] == [summary.status_reason]


def test_the_banner_of_a_crash_leads_to_the_record(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "exited", 40))
    report(window, cluster, replace(finding("quits-after-batch", application=summary.name), topic="orders", partition=1, offset=7))
    open_page(window, Link.application(summary.name))
    window.stage.diagnosis.findChild(QPushButton, "record").click()
    query = window.stage.tab.content().bar.query()
    assert (query.topic, query.partition, query.start, query.position) == ("orders", 1, Start.OFFSET, 7)


def test_tools_share_a_folded_row_in_the_sidebar(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    sidebar, link = window.sidebar, Link.application(summary.name)
    section = sidebar.model.index_of(link).parent()
    publish(window, cluster, replace(summary, label="kcat"))
    folder = sidebar.model.index_of(link).parent()
    assert (folder.parent(), folder.row()) == (section, sidebar.model.rowCount(section) - 1)
    assert folder.data(RemarkRole) == "1" and not sidebar.tree_of(folder).isExpanded(folder)
    open_page(window, link)
    assert sidebar.tree.currentIndex() == sidebar.model.index_of(link)
    publish(window, cluster, summary)
    assert sidebar.model.index_of(link).parent() == section


def test_no_gap_is_left_below_the_banner_when_the_page_widens(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := replace(billing(window, "falling-behind", 40), status_reason="word " * 40))
    stage = window.stage
    window.resize(900, 700)
    open_page(window, Link.application(summary.name))
    QApplication.processEvents()
    stage.body.setAttribute(Qt.WidgetAttribute.WA_UnderMouse)
    window.resize(1440, 700)
    assert not unstable_layouts()
    assert stage.body.mapTo(stage, QPoint()).y() == stage.diagnosis.y() + stage.diagnosis.height()


@pytest.mark.parametrize("height", [768, 740], ids=["full screen", "below a title bar"])
@pytest.mark.parametrize("count", [4, 6])
def test_a_laptop_shows_the_partitions_and_the_chart_below_a_banner(
    window: MainWindow, cluster: SampleCluster, height: int, count: int
) -> None:
    topics = ("flights", "hotels", "payments")
    for topic in topics:
        cluster.create_topic(TopicSpec(topic, 1))
    writes = tuple(TopicWrites(topic, 40) for topic in topics)
    summary = billing(window, "falling-behind", 40)
    added = count - len(window.cluster.groups["billing"].partitions)
    cluster.create_topic(TopicSpec("refunds", added))
    reads = (*summary.reads, TopicReads("refunds", "billing", partitions=tuple(map(PartitionReads, range(added)))))
    publish(window, cluster, replace(summary, status_reason="word " * 120, reads=reads, writes=writes))
    window.resize(1366, height)
    page = open_page(window, Link.application(summary.name))
    assert not unstable_layouts()
    assert window.stage.diagnosis.height() > 70
    assert len(page.path.route.writes) == 3
    assert page.visibleRegion().boundingRect() == page.rect()
    assert len(page.reads.source.rows) == count
    assert page.reads.viewport().height() >= count * ROW_HEIGHT
    assert page.lag.chart.height() >= 100


def test_the_timeline_gets_the_room_that_a_few_partitions_leave(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    window.resize(1366, 768)
    page = open_page(window, Link.application(summary.name))
    assert not unstable_layouts()
    assert page.timeline.width() == page.path.width()
    assert page.timeline.viewport().height() >= 6 * ROW_HEIGHT


def test_many_partitions_keep_the_whole_height(window: MainWindow, cluster: SampleCluster) -> None:
    cluster.create_topic(TopicSpec("flights", 12))
    reads = TopicReads("flights", "billing", partitions=tuple(map(PartitionReads, range(12))))
    publish(window, cluster, summary := replace(billing(window, "ok", 0), reads=(reads,)))
    window.resize(1366, 768)
    page = open_page(window, Link.application(summary.name))
    assert not unstable_layouts()
    assert page.reads.viewport().height() >= 12 * ROW_HEIGHT


def test_a_full_timeline_shows_whole_rows(window: MainWindow, cluster: SampleCluster) -> None:
    instances = tuple(InstanceSummary(str(number), cluster.now_ms - number) for number in range(30))
    publish(window, cluster, summary := replace(billing(window, "ok", 0), instances=instances))
    table = open_page(window, Link.application(summary.name)).timeline
    for height in (768, 755):
        window.resize(1366, height)
        assert not unstable_layouts()
        assert table.rowAt(0) > 0
        assert table.rowViewportPosition(table.rowAt(0)) == 0
        assert table.rowViewportPosition(table.events.rowCount() - 1) + ROW_HEIGHT <= table.viewport().height()


def test_the_heading_and_the_overview_show_a_new_lag_in_the_same_frame(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "ok", 1))
    page = open_page(window, Link.application(summary.name))
    for status, lag in (("falling-behind", 40), ("stuck", 41), ("ok", 2)):
        publish(window, cluster, billing(window, status, lag), after_ms=10)
        assert f"lag {lag} " in window.stage.head.facts.whole_text()
        assert page.path.route.reads[0].edge == f"lag {lag}"
        assert sum(row.amount for row in page.reads.source.rows) == lag


def test_a_partition_that_was_handed_over_shows_no_lag(window: MainWindow, cluster: SampleCluster) -> None:
    end = window.cluster.partition("orders", 0).high_watermark
    partitions = (PartitionReads(0, committed=end - 1), PartitionReads(1, committed=5, end_offset=5))
    publish(window, cluster, summary := replace(billing(window, "ok", 0), reads=(TopicReads("orders", "billing", partitions=partitions),)))
    page = open_page(window, Link.application(summary.name))
    assert [row.amount for row in page.reads.source.rows] == [-1, 0]


def test_columns_give_way_to_a_long_partition_name(window: MainWindow, cluster: SampleCluster) -> None:
    topic = "booking.flights.commands.priority.v2"
    cluster.create_topic(TopicSpec(topic, 1))
    summary = billing(window, "ok", 0)
    reads = TopicReads(topic, "billing", partitions=(PartitionReads(0, position=0),))
    publish(window, cluster, replace(summary, reads=(*summary.reads, reads)))
    table = open_page(window, Link.application(summary.name)).reads
    assert not unstable_layouts()
    assert table.columnWidth(0) >= table.content_width(range(3), 0)


def test_a_row_counts_skipped_records_until_they_are_dismissed(window: MainWindow, cluster: SampleCluster) -> None:
    summary = billing(window, "ok", 0)
    publish(window, cluster, summary)
    found = skip(window.context.cluster, application=summary.name)
    window.apply(window.history.apply([], {FindingsKey(): FindingsLevel(findings=(found,))}, 0, cluster.now_ms))
    window.context.show_page(CLIENTS, "all")
    table = window.stage.findChild(ApplicationsTable)
    assert table.panel.model.rows[0].facts.kafka.text.endswith(", 7 skipped")
    window.context.findings.dismiss(window.context.findings.entries[0])
    table.refresh()
    assert "skipped" not in table.panel.model.rows[0].facts.kafka.text


def test_a_crash_somewhere_in_a_range_may_not_have_skipped_all_of_it(window: MainWindow, cluster: SampleCluster) -> None:
    summary = billing(window, "ok", 0)
    publish(window, cluster, summary)
    found = skip(window.context.cluster, end=6, application=summary.name, kind="crash-skips-record")
    window.apply(window.history.apply([], {FindingsKey(): FindingsLevel(findings=(found,))}, 0, cluster.now_ms))
    window.context.show_page(CLIENTS, "all")
    assert window.stage.findChild(ApplicationsTable).panel.model.rows[0].facts.kafka.text.endswith(", up to 3 skipped")
    assert "up to 3 " in uncounted_words([found])


def test_the_preview_of_a_member_removal_has_no_generated_id(window: MainWindow, cluster: SampleCluster) -> None:
    sample = window.context.cluster.groups["billing"].members[0]

    def preview(*client_ids: str) -> str:
        members = [replace(sample, member_id=f"{each}-5f3a", client_id=each, instance_id=None) for each in client_ids]
        group = SimpleNamespace(group_id="billing", members=members, member_names={each.member_id: "invoicer" for each in members})
        return RemoveMembersDialog(window.context, group).python()

    assert preview("consumer-billing-1") == "lab.remove_members('billing')"
    assert preview("consumer-billing-1", "till") == ""
    assert preview("till", "till") == ""
    assert preview("till", "consumer-billing-1") == "lab.remove_members('billing', 'till')"


def test_a_row_says_that_its_program_is_stopping(window: MainWindow, cluster: SampleCluster) -> None:
    window.apply(window.history.apply([], run(name="mailer", state="stopping"), 0, cluster.now_ms))
    window.context.show_page(CLIENTS, "all")
    statuses = {row.application.name: row.facts.process.text for row in window.stage.findChild(ApplicationsTable).panel.model.rows}
    assert statuses["mailer"] == "○ stopping"


def test_a_banner_has_its_details_a_click_away(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "ok", 0))
    found = replace(finding("hot-partition", application=summary.name), title="Hot", text="It is hot. Very hot.", advice="Cool it.")
    window.apply(window.history.apply([], {FindingsKey(): FindingsLevel(findings=(found,))}, 0, cluster.now_ms))
    open_page(window, Link.application(summary.name))
    banner = window.stage.diagnosis

    def shown() -> set[str]:
        return {each.text() for each in banner.findChildren(QLabel) if each.isVisible()} & {"It is hot.", found.text, found.advice}

    assert shown() == {"It is hot."}
    banner.details.click()
    assert shown() == {found.text, found.advice}
