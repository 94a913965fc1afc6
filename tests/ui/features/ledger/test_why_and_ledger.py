"""Tests for *Why?* and the ledger UI, with a sample cluster in which broker 2 was killed."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot
from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry import ledger as lg
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, TopicReads
from kafkalab.analysis.telemetry.findings import FindingsKey, FindingsLevel
from kafkalab.engine.telemetry.events import OffsetMove, OffsetsReset
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.features.learn.sights import is_displayed, show_sight
from kafkalab.ui.features.ledger.counts import LedgerLine
from kafkalab.ui.features.why.panel import WhyPanel
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.shell.services.requests import REQUESTS
from tests.support.window import telemetry_samples as samples
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click_in_menu
from tests.support.window.findings import first_about
from tests.support.window.pictures import failover_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.ui.model.listings.test_findings import finding
from tests.ui.model.ranking.test_incidents import skip
from tests.ui.window.fakes import NotingHost, NotingTraffic

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

PRODUCER = "order-producer"


@pytest.fixture
def window(qtbot: QtBot, tmp_path_factory: pytest.TempPathFactory) -> Iterator[MainWindow]:
    model = ClusterModel()
    samples.picture(model)
    gateway = CommandGateway(NotingHost(), NotingTraffic, node_name=model.node_name)
    made = MainWindow(model, gateway, QSettings(str(tmp_path_factory.mktemp("why") / "window.ini"), QSettings.Format.IniFormat))
    made.resize(1366, 768)
    made.show()
    qtbot.waitExposed(made)
    yield made
    made.finish_closing()
    made.deleteLater()
    gateway.close()


def errors(window: MainWindow) -> list[str]:
    return [entry.headline for entry in window.context.findings.entries if entry.rank is Rank.ERROR]


def show_loss(window: MainWindow) -> None:
    window.context.show_page(FINDINGS)
    window.refresh()
    window.context.content(FINDINGS).current.widgets[0].main.click()


def lose(window: MainWindow, records: int, **more: object) -> None:
    """Simulate the loss of orders-1 records that broker 2 acknowledged just before it was killed."""
    model = window.cluster
    election = model.partition("orders", 1).election
    old, new = lg.LedgerStep(election.at_ms - 1_600, 2, 4, 8, PRODUCER), lg.LedgerStep(election.at_ms, election.leader, election.epoch, 8)
    entry = lg.LedgerEntry("lost", "orders", 1, 8, 8 + records, records, "unreplicated", old, new, acks=1)
    levels = {
        lg.LedgerKey("orders"): lg.LedgerLevel(producers=(lg.ProducerCounts(PRODUCER, 100, records, **more),)),
        lg.LedgerEntriesKey("orders", 1): lg.LedgerEntriesLevel(entries=(entry,)),
    }
    window.apply(model.apply([], levels, 0, model.now_ms + 1))
    window.refresh()


def show_levels(window: MainWindow, levels: dict[object, object]) -> None:
    window.apply(window.cluster.apply([], levels, 0, window.cluster.now_ms + 1))
    window.refresh()


def count_group(window: MainWindow, topic: str, skipped: int = 0) -> None:
    show_levels(window, {lg.LedgerKey(topic): lg.LedgerLevel(groups=(lg.GroupCounts("billing", skipped=skipped),))})


def read_without_group(window: MainWindow, topic: str) -> None:
    show_levels(window, {ApplicationKey("tail.py"): ApplicationSummary(name="tail.py", reads=(TopicReads(topic, records=5),))})


def counts(window: MainWindow) -> list[str]:
    return [link.text() for link in window.findChild(LedgerLine).links.values() if link.isVisible()]


def marks(window: MainWindow) -> list[str]:
    return [row.mark for row in window.context.content(TRACE).picture.rows]


def repeat(window: MainWindow) -> None:
    """Simulate a duplicate in orders-1, and a record that a group fetched twice."""
    model = window.cluster
    first, second = (lg.LedgerStep(model.now_ms - 100 + offset, 1, 4, offset, PRODUCER) for offset in (8, 9))
    entries = (
        lg.LedgerEntry("fetched_again", "orders", 1, 8, 9, 1, "seek", first._replace(client_id="reader"), group="billing"),
        lg.LedgerEntry("duplicated", "orders", 1, 9, 10, 1, "no_answer", second, first, failed_ms=first.at_ms),
    )
    levels = {
        lg.LedgerKey("orders"): lg.LedgerLevel(producers=(lg.ProducerCounts(PRODUCER, 100, duplicated=1),)),
        lg.LedgerEntriesKey("orders", 1): lg.LedgerEntriesLevel(entries=entries),
    }
    window.apply(model.apply([], levels, 0, model.now_ms + 1))
    window.refresh()


def chain(window: MainWindow) -> list[str]:
    panel = window.findChild(WhyPanel)
    assert panel.isVisible()
    return [step.headline for step in panel.shown.steps]


def button(parent: object, text: str) -> QPushButton | None:
    return next(
        (candidate for candidate in parent.findChildren(QPushButton) if text in candidate.text() and candidate.isVisibleTo(parent)), None
    )


def test_an_election_is_explained_from_the_failover_and_the_timeline_and_each_step_is_a_link(window: MainWindow, qtbot: QtBot) -> None:
    window.context.show_page(CLUSTER, "failover")
    view = failover_of(window)
    view.set_span(8_000)
    view.grab()
    region = next(candidate for candidate in view.regions if candidate.name == "Why?" and candidate.link == Link.of_partition("orders", 1))
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=region.rect.center().toPoint())
    steps = chain(window)
    assert steps[:2] == ["broker 2 killed", "broker 2 fenced"] and steps[2].startswith("orders-1 leader 2 → 3")
    assert not obstacles(window.findChild(WhyPanel))

    QTest.keyClick(window.findChild(WhyPanel).rows[0], Qt.Key.Key_Return)
    assert window.stage.page.subject == Link.node(2) and chain(window) == steps

    rows = window.timeline.model
    window.timeline.table.selectRow(next(at for at in range(rows.rowCount()) if rows.row_at(at).kind == "BrokerFenced"))
    window.timeline.why.click()
    assert chain(window) == steps[:2]


def test_a_loss_is_shown_everywhere_until_it_is_dismissed(window: MainWindow, qtbot: QtBot) -> None:
    context, box = window.context, window.stage.diagnosis
    producer = Link.application(PRODUCER)
    assert not errors(window) and first_about(context.findings, producer) is None
    lose(window, 5)
    for link in (Link.topic("orders"), producer):
        found = first_about(context.findings, link)
        assert (found.headline, found.sign.tone) == ("5 acknowledged records are not in the leader's log.", Tone.ERROR)
    assert first_about(context.findings, Link.topic("payments")).sign.tone is Tone.WARN

    show_loss(window)
    tab = context.content(TRACE)
    assert tab.isVisible()
    assert tab.picture.chosen.span == range(8, 13)
    assert tab.records.isHidden()
    assert chain(window)[:3] == [f"broker 2 acknowledged 5 records from {PRODUCER} with acks=1", "broker 2 killed", "broker 2 fenced"]
    assert counts(window) == ["✕ 5 lost"]
    assert window.findChild(LedgerLine).verdict.whole_text() == "100 acknowledged"
    assert not obstacles(window.stage)
    qtbot.waitUntil(lambda: "not found in the captured requests" in tab.warning.text(), timeout=60_000)

    context.show_link(Link.topic("orders"))
    box.dismiss.click()
    window.refresh()
    assert not errors(window) and first_about(context.findings, producer) is None
    assert counts(window) == ["✕ 5 lost"]
    lose(window, 7, limits=("unreported",))
    assert errors(window)[0].startswith("7 acknowledged records") and box.shown.cause.endswith("The actual number may be higher.")
    assert counts(window) == ["✕ at least 7 lost"]


def test_a_selected_loss_and_its_explanation_grow(window: MainWindow) -> None:
    lose(window, 5)
    show_loss(window)
    lose(window, 7)
    assert window.context.content(TRACE).picture.chosen.span == range(8, 15)
    assert "7 records" in chain(window)[0]


def test_a_count_of_zero_that_may_be_too_low_is_explained_instead_of_shown(window: MainWindow, snapshot: SnapshotAssertion) -> None:
    window.context.show_link(Link.topic("orders"))
    lose(window, 0, limits=("unreported",))
    assert counts(window) == []
    verdict = window.findChild(LedgerLine).verdict
    assert str.__str__(verdict.whole_text()) == snapshot
    assert "A leader exited" in verdict.toolTip()


def test_the_verdict_is_about_the_page_that_shows_it(window: MainWindow) -> None:
    lose(window, 5)
    window.show_link(Link.application(PRODUCER))
    assert counts(window) == ["✕ 5 lost"]
    window.show_link(Link.topic("payments"))
    assert counts(window) == []
    window.show_link(Link.node(1))
    assert window.findChild(LedgerLine).isHidden()


def test_a_count_opens_its_records_and_back_returns_to_them(window: MainWindow) -> None:
    repeat(window)
    window.show_link(Link.topic("orders"))
    line = window.findChild(LedgerLine)
    line.links["duplicated"].click()
    assert window.stage.current == TRACE
    assert marks(window) == ["▲ 1 duplicated"]
    line.everything.click()
    assert marks(window) == ["▲ 1 duplicated", "1 fetched again"]
    window.context.selection.back()
    assert marks(window) == ["▲ 1 duplicated"]


def test_a_lesson_opens_the_records_of_its_topic_or_group(window: MainWindow) -> None:
    repeat(window)
    show_sight(window.context, ["group-ledger", "billing"])
    assert marks(window) == ["1 fetched again"]
    show_sight(window.context, ["topic-ledger", "payments"])
    assert marks(window) == []
    assert is_displayed(window.context, ["topic-ledger", "payments"])
    assert not is_displayed(window.context, ["topic-ledger", "orders"])


def test_the_listed_ranges_rewind(qtbot: QtBot, tmp_path: Path) -> None:
    cluster = samples.SampleCluster(topics=[samples.TopicSpec("orders", 2)])
    with hand_fed_window(NotingHost(), tmp_path) as window:
        before_ms = feed(window, cluster, 500)
        feed(window, cluster, 500)
        entry = lg.LedgerEntry("in_doubt", "orders", 1, 8, 9, 1, "no_answer", lg.LedgerStep(cluster.now_ms, 1, 4, 8, PRODUCER))
        levels = {lg.LedgerEntriesKey("orders", 1): lg.LedgerEntriesLevel(entries=(entry,))}
        window.apply(window.history.apply([], levels, 0, cluster.now_ms))
        window.context.show_page(TRACE)
        assert marks(window) == ["1 in doubt"]
        window.context.player.show(before_ms)
        window.refresh()
        assert marks(window) == []


def test_the_rows_name_client_and_group_and_a_retry_leads_to_its_request(window: MainWindow) -> None:
    repeat(window)
    window.context.show_link(Link.topic("orders"))
    window.findChild(LedgerLine).everything.click()
    table = window.facts_of(TRACE)
    assert [[table.index(row, column).data() for column in (5, 6)] for row in (0, 1)] == [[PRODUCER, ""], ["reader", "billing"]]
    panel = window.findChild(WhyPanel)
    links = {row.step.request.offset: link for row in panel.rows if (link := button(row, "Show the request"))}
    assert list(links) == [8, 9] and not obstacles(panel)
    links[9].click()
    assert window.stage.page is window.stage.pages[REQUESTS] and panel.isVisible()


def test_a_loss_diagnosis_keeps_the_fix_for_the_fault_available(window: MainWindow) -> None:
    window.context.show_link(Link.topic("orders"))
    lose(window, 5)
    box, asked = window.stage.diagnosis, []
    assert "not in the leader's log" in box.shown.headline and "under-replicated" in box.shown.others[0].headline
    box.action_requested.connect(asked.append)
    QApplication.processEvents()
    assert box.counter.text() == "1 of 2 ▸"
    box.counter.click()
    window.refresh()
    button(box, "Restart broker 2").click()
    box.counter.click()
    box.dismiss.click()
    window.refresh()
    assert [action.action for action in asked] == ["restart"]
    assert "under-replicated" in box.shown.headline and box.counter.isHidden()


def test_a_hint_is_not_counted_and_is_replaced_by_an_error(window: MainWindow) -> None:
    model, box = window.cluster, window.stage.diagnosis
    hint = replace(finding("tiny-batches", application=PRODUCER), client_id=PRODUCER, severity="hint", text="A hint.")
    window.apply(model.apply([], {FindingsKey(): FindingsLevel(findings=(hint,))}, 0, model.now_ms + 1))
    producer = next(client for client in model.clients.values() if PRODUCER in client.client_ids)
    window.context.show_link(producer.link)
    window.refresh()
    assert box.shown.headline == "A hint."
    assert window.stage.pages[FINDINGS].remark() == "1 warning", "only the outage is counted"
    error = GivenError(
        error="NOT_LEADER_OR_FOLLOWER",
        api="Produce",
        subject="orders-1",
        message="",
        numbers=(),
        first_ms=model.now_ms,
        last_ms=model.now_ms,
    )
    key = next(iter(producer.connections))
    window.apply(
        model.apply([], {key: replace(model.connections[key].level, errors=(error,), last_error=error.error)}, 0, model.now_ms + 1)
    )
    window.refresh()
    assert "NOT_LEADER_OR_FOLLOWER" in box.shown.headline and box.shown.tone is Tone.MUTED


def test_a_growing_loss_has_one_row_and_its_cause_chain_survives_rewind(qtbot: QtBot, tmp_path: Path) -> None:
    cluster = samples.SampleCluster(topics=[samples.TopicSpec("orders", 2)], session_timeout_ms=1_000)
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, cluster, 500)
        cluster.kill(2)
        feed(window, cluster, 2_000)
        facts = {"topic": "orders", "partition": 1, "start_offset": 8, "leader_epoch": 4, "old_leader": 2, "new_leader": 3}
        for records, end_offset in ((2, 10), (3, 13)):
            more = {"new_leader_epoch": 5, "cause": "unreplicated", "client_ids": (PRODUCER,)}
            loss = lg.RecordsLost(at_ms=cluster.now_ms, node_id=-1, records=records, end_offset=end_offset, **facts, **more)
            window.apply(window.history.apply([loss], {}, 0, cluster.now_ms))
        (row,) = (row for row in window.cluster.timeline if row.kind == "RecordsLost")
        assert (row.headline, row.tone) == ("orders-1: 5 acknowledged records lost", Tone.ERROR)

        window.context.ask_why(row.event)
        steps = chain(window)
        window.findChild(WhyPanel).rows[0].chosen.emit()
        window.refresh()
        assert window.context.is_past and not window.cluster.nodes[2].fenced
        assert chain(window) == steps and steps[:2] == ["broker 2 killed", "broker 2 fenced"]


def test_the_ledger_tells_of_skipped_records_that_it_does_not_count(window: MainWindow, snapshot: SnapshotAssertion) -> None:
    model = window.cluster
    window.context.show_link(Link.topic("orders"))
    count_group(window, "orders")
    verdict = window.findChild(LedgerLine).verdict
    before = str.__str__(verdict.whole_text())
    window.apply(model.apply([], {FindingsKey(): FindingsLevel(findings=(skip(model),))}, 0, model.now_ms + 1))
    window.refresh()
    assert [before, str.__str__(verdict.whole_text())] == snapshot


@pytest.mark.parametrize(
    ("has_group", "ungrouped_topic", "link", "denies_skips"),
    [
        (True, "payments", Link.topic("orders"), True),
        (False, "payments", Link.topic("orders"), False),
        (True, "orders", Link.topic("orders"), False),
        (True, "orders", Link.application("tail.py"), False),
    ],
)
def test_the_ledger_denies_skips_only_where_it_counts_them(
    window: MainWindow, has_group: bool, ungrouped_topic: str, link: Link, denies_skips: bool
) -> None:
    if has_group:
        count_group(window, "orders")
    read_without_group(window, ungrouped_topic)
    window.show_link(link)
    assert ("skipped" in window.findChild(LedgerLine).verdict.whole_text()) is denies_skips


@pytest.mark.parametrize(("reader", "is_shown"), [("your-consumer", False), ("billing.py", True)])
def test_a_topics_page_leaves_out_what_a_built_in_consumer_missed(window: MainWindow, reader: str, is_shown: bool) -> None:
    window.show_link(Link.topic("orders"))
    count_group(window, "orders", 94)
    window.cluster.applications.clear()
    window.cluster.applications[reader] = Application(reader, groups=("billing",))
    line = window.findChild(LedgerLine)
    line.refresh()
    assert line.links["skipped"].isVisible() is is_shown
    assert "skipped" not in line.verdict.whole_text()


def test_the_skips_of_a_reader_without_a_group_stay_on_its_own_page(window: MainWindow) -> None:
    read_without_group(window, "orders")
    found = replace(skip(window.cluster), application="tail.py", group="")
    show_levels(window, {FindingsKey(): FindingsLevel(findings=(found,))})
    verdict = window.findChild(LedgerLine).verdict
    window.show_link(Link.application("tail.py"))
    assert found.title in verdict.whole_text()
    show_levels(window, {ApplicationKey("shop.py"): ApplicationSummary(name="shop.py")})
    window.show_link(Link.application("shop.py"))
    assert found.title not in verdict.whole_text()


def test_skips_that_the_ledger_counts_are_not_reported_twice(window: MainWindow) -> None:
    found = replace(skip(window.cluster), group="billing")
    step = lg.LedgerStep()
    entries = tuple(
        lg.LedgerEntry("skipped", "orders", *each, each.records, "seek", step, group="billing") for each in found.skipped.ranges
    )
    window.show_link(Link.topic("orders"))
    count_group(window, "orders", found.skipped.records)
    show_levels(window, {FindingsKey(): FindingsLevel(findings=(found,))})
    verdict = window.findChild(LedgerLine).verdict
    assert found.title in verdict.whole_text()
    show_levels(window, {lg.LedgerEntriesKey("orders", entries[0].partition): lg.LedgerEntriesLevel(entries=entries)})
    assert found.title not in verdict.whole_text()


def test_a_hint_about_the_cluster_is_only_in_the_list(window: MainWindow) -> None:
    model = window.cluster
    hint = replace(finding("acks-all-one-replica"), application="", client_id="", severity="hint", text="A hint.")
    window.apply(model.apply([], {FindingsKey(): FindingsLevel(findings=(hint,))}, 0, model.now_ms + 1))
    model.notice = None
    window.context.show_page(CLUSTER, "metadata")
    assert window.stage.diagnosis.shown is None
    assert [entry.headline for entry in window.context.findings.entries] == ["A hint."]


def test_the_ledger_does_not_deny_skips_after_an_offset_was_moved_forward(window: MainWindow) -> None:
    model = window.cluster
    moves = (OffsetMove("orders", 0, 3, 4), OffsetMove("payments", 0, 4, 3))
    window.apply(model.apply([OffsetsReset(at_ms=model.now_ms, node_id=1, group_id="billing", moves=moves)], {}, 0, model.now_ms + 1))
    count_group(window, "orders")
    count_group(window, "payments")
    verdict = window.findChild(LedgerLine).verdict
    window.show_link(Link.topic("orders"))
    assert "skipped" not in verdict.whole_text()
    window.show_link(Link.topic("payments"))
    assert "skipped" in verdict.whole_text()


@pytest.mark.parametrize("link", [Link.topic("orders"), Link.application(PRODUCER)], ids=["topic", "application"])
def test_a_verdict_without_room_is_reworded_instead_of_cut(window: MainWindow, link: Link) -> None:
    window.show_link(link)
    lose(window, 0)
    verdict = window.findChild(LedgerLine).verdict
    for expected in ("100 acknowledged · none lost", "none lost"):
        verdict.resize(verdict.fontMetrics().horizontalAdvance(expected) + 10, verdict.height())
        assert verdict.text() == expected
        assert verdict.toolTip() == verdict.whole_text()


def test_the_ledgers_rows_are_sorted_and_keep_their_selection(window: MainWindow) -> None:
    repeat(window)
    window.context.show_page(TRACE)
    view = window.context.content(TRACE)
    view.picture.choose(0)
    view.order.click()
    click_in_menu("Partition")
    assert [row.record.offset for row in view.picture.rows] == [8, 9]
    assert view.picture.chosen.record.offset == 9
