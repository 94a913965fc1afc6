"""Tests that a group's lag is consistent across all views."""

from dataclasses import replace

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.analysis.telemetry.applications import PartitionReads, TopicReads, TopicWrites
from kafkalab.ui.features.clients.partitions import read_rows
from kafkalab.ui.features.clients.summary import RECORDS_BY_PARTITION, SECONDS_BY_PARTITION, SummaryPage
from kafkalab.ui.itemmodels.export import table_of
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes import members
from kafkalab.ui.shell.parts.stage import GROUP
from tests.support.window.telemetry_samples import SampleCluster
from tests.ui.features.administration.test_live_administration import shown_cells
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window
from tests.ui.window.test_one_status import billing, publish

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_the_rows_of_offsets_add_up_to_the_lag_after_every_frame(window: MainWindow, cluster: SampleCluster, model: ClusterModel) -> None:
    window.context.selection.select(Link.group("billing"))
    window.context.show_page(GROUP, "summary")
    (tab,) = window.findChildren(SummaryPage)
    group, lags = model.groups["billing"], set()
    cluster.members = 0
    for _ in range(20):
        cluster.advance(50)
        window.apply(cluster.feed(model))
        assert sum(row.amount for row in tab.reads.source.rows) == group.lag
        lags.add(group.lag)
    assert len(lags) > 1


def test_the_chart_of_a_group_ends_at_its_current_lag(
    qtbot: QtBot, window: MainWindow, cluster: SampleCluster, model: ClusterModel
) -> None:
    window.context.show_link(Link.group("billing"))
    page, group = window.stage.findChild(SummaryPage), model.groups["billing"]
    cluster.members = 0
    for _ in range(4):
        cluster.advance(250)
        window.apply(cluster.feed(model))
    ((steps, _),) = page.lag.chart.plot.curves
    assert len(steps) > 1 and steps[-1][1] == group.lag == sum(row.amount for row in page.reads.source.rows)
    assert page.lag.current.whole_text().startswith(f"{group.lag:,} records")
    page.lag_view.setCurrentIndex(RECORDS_BY_PARTITION)
    assert {name: steps[-1][1] for steps, name in page.lag.chart.plot.curves} == {str(tp): at.lag for tp, at in group.partitions.items()}
    page.lag_view.setCurrentIndex(SECONDS_BY_PARTITION)
    page.grab()
    qtbot.waitUntil(lambda: page.lag.chart.curves_plot is not None, timeout=60_000)
    assert page.lag.chart.curves_plot.curves.keys() == set(map(str, group.partitions))
    assert max(steps[-1][1] for steps, _ in page.lag.chart.plot.curves) == pytest.approx(group.lag_ms / 1000)
    page.grab()


def test_exported_offsets_name_the_member_of_each_partition(window: MainWindow, cluster: SampleCluster, model: ClusterModel) -> None:
    window.context.selection.select(Link.group("billing"))
    window.context.show_page(GROUP, "summary")
    headers, rows = table_of(window.stage.findChild(SummaryPage).facts_table())
    members = {row[0]: row[headers.index("Member")] for row in rows}
    assert members == {str(tp): place.member_id for tp, place in model.groups["billing"].partitions.items()}


def test_the_heading_of_a_group_is_the_total_of_its_table(window: MainWindow, cluster: SampleCluster, model: ClusterModel) -> None:
    window.show_link(Link.group("billing"))
    window.context.show_page(GROUP, "summary")
    window.refresh()
    total = sum(row.amount for row in window.findChild(SummaryPage).reads.source.rows)
    assert f"offset lag {total:,} " in window.stage.head.facts.whole_text()


def test_an_exited_application_shows_the_offsets_that_its_group_has_now(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := billing(window, "exited", 5))
    model = window.cluster
    rows = read_rows(model, model.applications[summary.name], None)
    assert [row.committed for row in rows] == [model.groups["billing"].partitions[row.partition].committed for row in rows]
    assert min(row.committed for row in rows) > 0


@pytest.mark.parametrize("has_crashed", [True, False])
def test_the_reset_form_offers_to_remove_crashed_members(window: MainWindow, monkeypatch: pytest.MonkeyPatch, has_crashed: bool) -> None:
    monkeypatch.setattr(members, "is_connected", lambda *_: not has_crashed)
    window.context.selection.select(Link.group("billing"))
    window.context.show_page(GROUP, "summary")
    tab = window.findChild(SummaryPage).reset
    tab.open_form()
    tab.form.kinds["earliest"].click()
    window.refresh()
    assert tab.remove_members.isVisible() is has_crashed


def test_the_current_lag_is_whole_on_a_laptop(qtbot: QtBot, window: MainWindow, cluster: SampleCluster, model: ClusterModel) -> None:
    window.resize(1280, 720)
    window.context.show_link(Link.group("billing"))
    cluster.members = 0
    cluster.advance(5_000)
    window.apply(cluster.feed(model))
    card = window.stage.findChild(SummaryPage).lag
    qtbot.waitUntil(lambda: card.mapTo(window, card.rect().topLeft()).x() > window.width() / 2, timeout=60_000)
    qtbot.waitUntil(lambda: card.current.text() == card.current.whole_text(), timeout=60_000)


def test_an_application_also_lists_the_other_partitions_of_its_group(window: MainWindow, cluster: SampleCluster) -> None:
    reads = TopicReads("orders", "billing", lag=7, partitions=(PartitionReads(0, lag=7),))
    publish(window, cluster, summary := replace(billing(window, "ok", 7), reads=(reads,)))
    window.show_link(Link.application(summary.name))
    table = window.stage.findChild(SummaryPage).reads
    places = window.cluster.groups["billing"].partitions
    assert dict(shown_cells(table, "Partition", "Offset lag")) == {str(tp): f"{place.lag:,}" for tp, place in places.items()}
    assert [row.amount for row in table.source.rows if row.amount >= 0] == [7]


def test_the_reset_form_shows_the_reads_until_it_is_closed(window: MainWindow, cluster: SampleCluster) -> None:
    publish(window, cluster, summary := replace(billing(window, "ok", 0), writes=(TopicWrites("orders", 40),)))
    window.show_link(Link.application(summary.name))
    page = window.stage.findChild(SummaryPage)
    page.to_writes.click()
    window.registry["groups.reset"].trigger()
    assert page.reads.isVisible()
    page.reset.close_button.click()
    assert page.writes.isVisible()
    assert page.timeline.isVisible()


def test_the_rebalances_lead_to_the_changes_of_their_group(window: MainWindow) -> None:
    window.show_link(Link.group("billing"))
    window.context.show_page(GROUP, "rebalances")
    window.stage.tab.content().to_timeline.click()
    rows = [window.timeline.model.row_at(place) for place in range(window.timeline.model.rowCount())]
    assert window.timeline.isVisible()
    assert {row.link for row in rows if row.kind != "NodeKilled"} == {Link.group("billing")}
