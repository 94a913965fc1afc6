"""Tests for the Requests page with a real cluster."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QEnterEvent, QFontMetricsF, QGuiApplication
from PySide6.QtTest import QAbstractItemModelTester, QTest
from PySide6.QtWidgets import QFileDialog, QMenu, QTreeWidgetItem, QTreeWidgetItemIterator

from kafkalab import Lab
from kafkalab.analysis.requests.query import parse_filter
from kafkalab.records.formats import FormatChoice, FormatKind
from kafkalab.ui.bridge.request_feed import RequestFeed
from kafkalab.ui.features.requests.filter_bar import EXAMPLES
from kafkalab.ui.features.requests.lanes import LINE_HEIGHT, lines_of_page
from kafkalab.ui.features.requests.model import ANSWERED, API, ASKED, CLIENT, LATENCY
from kafkalab.ui.features.requests.size_dialog import SizeDialog
from kafkalab.ui.features.requests.table import PADDING
from kafkalab.ui.features.requests.view import RequestsView
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.shell.parts import stage
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.requests import REQUEST, REQUESTS, Picked, show_requests, term
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.message_tree import MessageTree
from kafkalab.ui.widgets.painting import text_width
from tests.support.clients.wire import METADATA, Request, Wire, fetch, produce
from tests.support.clusters.retention import LATE_RETENTION
from tests.support.waiting import wait_for
from tests.support.window.clicks import click_in_sidebar, click_tab
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.shown_texts import painted_texts

__all__ = ["live"]
pytestmark = [
    pytest.mark.integration,
    pytest.mark.qt_log_ignore("This plugin does not support"),
    pytest.mark.usefixtures("restored_clusters"),
]
LEFT = Qt.MouseButton.LeftButton
NARROW_WIDTH = 690
"""The width of the table beside a lesson."""


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    small = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}
    with Lab(brokers=2, controllers=1, port=0, identify_processes=False, config={**small, **LATE_RETENTION}) as lab:
        lab.create_topic("payments", partitions=1, replication_factor=1)
        lab.reassign("payments", 0, [1])
        lab.create_topic("replicated", partitions=1, replication_factor=2)
        with Wire(lab.bootstrap_servers, "first") as wire:
            wait_for(lambda: wire.ask(produce("payments", b"x")) and not lab.requests(api="Produce")[-1].error, "a leader")
        yield lab


@pytest.fixture
def view(live: LiveWindow) -> RequestsView:
    live.lab.clear_requests()
    click_in_sidebar(live.window, Link.place(REQUESTS))
    shown = live.context.content(REQUESTS)
    assert isinstance(shown, RequestsView)
    live.wait(shown.table.accessibleDescription)
    return shown


@pytest.fixture
def wire(live: LiveWindow, view: RequestsView) -> Iterator[Wire]:
    with Wire(live.lab.bootstrap_servers, "pay-api") as connection:
        yield connection


def column(view: RequestsView, number: int) -> list[str]:
    return [view.model.index(place, number).data() for place in range(len(view.model.rows))]


def count_of(view: RequestsView, api: str) -> int:
    return sum(row.api == api and row.is_finished for row in view.model.rows)


def select(live: LiveWindow, view: RequestsView, api: str) -> None:
    """Click the last completed request for the given API, and wait for the request's fields to load."""
    live.wait(lambda: count_of(view, api))
    index = view.model.index(max(place for place, row in enumerate(view.model.rows) if row.api == api and row.is_finished), API)
    view.table.scrollTo(index)
    view.table.grab()
    QTest.mouseClick(view.table.viewport(), LEFT, pos=view.table.visualRect(index).center())
    live.wait(lambda: any(field.name == "header" and field.text.startswith(api) for field in view.detail.messages[0].fields))


def field(tree: MessageTree, name: str) -> QTreeWidgetItem | None:
    return next((iterator.value() for iterator in QTreeWidgetItemIterator(tree) if iterator.value().text(0) == name), None)


def fetch_at_end(lab: Lab, wire: Wire) -> Request:
    """Write a record, and return a Fetch request that will wait for the next record."""
    wire.ask(produce("payments", b"x"))
    offset = lab.requests(api="Produce")[-1].response.responses[0].partition_responses[0].base_offset
    return fetch("payments", offset + 1, max_wait=600_000, min_bytes=1)


def save_as(live: LiveWindow, action: str, path: Path) -> None:
    live.trigger(action)
    (dialog,) = (candidate for candidate in live.window.findChildren(QFileDialog) if candidate.isVisible())
    dialog.fileSelected.emit(str(path))
    dialog.reject()
    live.wait(lambda: path.name in live.window.stage.banner.text())


def test_empty_fetches_share_a_row_until_a_filter_is_set(live: LiveWindow, view: RequestsView, wire: Wire, tmp_path: Path) -> None:
    api, version, body = fetch_at_end(live.lab, wire)
    for _ in range(5):
        wire.ask((api, version, {**body, "max_wait": 0}))
    live.wait(lambda: "Fetch v11 × 5" in column(view, API))
    assert count_of(view, "Fetch") == 1
    save_as(live, "requests.export", tmp_path / "all.jsonl")
    lines = (tmp_path / "all.jsonl").read_text(encoding="utf-8").splitlines()
    assert [json.loads(line).get("api") for line in lines].count("Fetch") == 5
    view.show_only("is:idle", None)
    live.wait(lambda: column(view, API) == ["Fetch v11"] * 5)
    view.show_only("", None)
    live.wait(lambda: "Fetch v11 × 5" in column(view, API))
    live.lab.clear_requests()
    live.wait(lambda: not view.model.rows)


def test_a_request_is_shown_as_summary_fields_and_bytes(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    assert view.table.accessibleDescription().startswith("No requests yet")
    QAbstractItemModelTester(view.model, QAbstractItemModelTester.FailureReportingMode.Warning, view)
    sent = wire.send(produce("payments", b'{"id": 913}'))
    answer = wire.receive()
    select(live, view, "Produce")
    assert (column(view, API), column(view, ASKED)[1]) == (["connection", "Produce v8"], "payments-0, 1 record")
    detail, (request, response) = view.detail, view.detail.trees
    assert detail.delivery.text() == "delivered" and field(request, "id").text(1) == "913"
    request.setCurrentItem(field(request, "acks"))
    assert sent[detail.bytes.lit.start : detail.bytes.lit.stop] == b"\xff\xff"
    response.setCurrentItem(offset := field(response, "base_offset"))
    assert int.from_bytes(answer[detail.bytes.lit.start : detail.bytes.lit.stop]) == int(offset.text(1)) and not request.selectedItems()
    detail.bytes.verticalScrollBar().setValue(0)
    QTest.mouseClick(detail.bytes.viewport(), LEFT, pos=QPoint(40, 5))
    assert response.currentItem().text(0) == "size" and detail.bytes.lit == range(4)


def test_records_have_the_format_of_their_topic(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(produce("payments", b"abcd"))
    select(live, view, "Produce")
    formats_of(live.context).remember("payments", "value", FormatChoice(FormatKind.INT32))
    live.wait(lambda: field(view.detail.trees[0], "value").text(1) == str(int.from_bytes(b"abcd")))


def test_three_clicks_show_that_a_response_was_lost(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    with Wire(live.lab.bootstrap_servers, "other") as other, live.lab.add_rule("Produce", client="pay-api", drop="response"):
        other.ask(produce("payments", b"x"))
        wire.send(produce("payments", b"x"))
        live.wait(lambda: live.window.sidebar.model.index_of(Link.application("pay-api")).isValid())
        click_in_sidebar(live.window, Link.application("pay-api"))
        click_tab(live.window, "requests")
        own = live.context.content(stage.CLIENT)
        select(live, own, "Produce")
        assert set(column(own, CLIENT)) == {"pay-api"}
        assert column(own, ANSWERED)[-1].startswith("▲ offset") and "dropped by rule" in own.detail.delivery.text()
        live.wait(lambda: live.window.sidebar.model.index_of(Link.application("other")).isValid())
        click_in_sidebar(live.window, Link.application("other"))
        assert not own.model.rows and live.context.services.requests.row is None
        live.wait(lambda: set(column(own, CLIENT)) == {"other"})


def test_the_newest_stay_in_view_until_the_user_points_scrolls_or_selects(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    table, bar = view.table, view.table.verticalScrollBar()

    def moves() -> bool:
        top, count = view.model.rows[bar.value()] if view.model.rows else None, count_of(view, "Metadata")
        wire.ask(*[METADATA] * 40)
        live.wait(lambda: count_of(view, "Metadata") == count + 40)
        return view.model.rows[bar.value()] is not top

    assert moves() and not table.rows_below
    QGuiApplication.sendEvent(table.viewport(), QEnterEvent(QPointF(5, 5), QPointF(5, 5), QPointF(5, 5)))
    assert not moves() and view.newest.text() == "↓ 40 newer"
    QGuiApplication.sendEvent(table.viewport(), QEvent(QEvent.Type.Leave))
    assert moves() and not view.newest.isVisible()
    bar.setValue(3)
    assert not moves()
    view.newest.click()
    QTest.keyClick(table, Qt.Key.Key_Up)
    assert table.selected is view.model.rows[-1] and not moves()
    QTest.keyClick(table, Qt.Key.Key_Escape)
    assert table.selected is None and moves()


def test_a_hidden_list_reads_nothing_frees_its_rows_and_keeps_its_place(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(*[METADATA] * 100)
    live.wait(lambda: count_of(view, "Metadata") == 100)
    view.table.selectRow(50)
    top, feed = view.table.rowAt(0), live.context.findChild(RequestFeed)
    live.context.show_link(Link.topic("payments"))
    live.wait(lambda: not live.context.jobs.running)
    feed.unused.start(0)
    live.wait(lambda: not feed.snapshot.all_rows)
    assert feed.listing is None and len(view.model.rows) < 30
    live.context.show_page(REQUESTS)
    live.wait(lambda: count_of(view, "Metadata") == 100)
    assert view.table.selected is view.model.rows[50] and view.table.rowAt(0) == top


def test_a_full_capture_reports_drops_and_keeps_the_rows_being_read(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    view.bar.add_term("Produce")
    wire.ask(produce("payments", b"read me"))
    select(live, view, "Produce")
    chosen = view.table.selected
    live.trigger("requests.size")
    dialog = live.window.findChild(SizeDialog)
    dialog.size_mb.setValue(1)
    dialog.submit()
    live.wait(lambda: "of 1.00 MB" in live.window.stage.head.facts.whole_text())
    for _ in range(20):
        wire.ask(*[produce("payments", bytes(1_800))] * 50)
    kept = [row.id for row in live.lab.requests(api="Produce")]
    live.wait(lambda: [row.id for row in view.model.rows[-len(kept) :]] == kept and "evicted" in view.status.whole_text())
    assert chosen.id not in kept and view.table.selected is chosen and view.table.rowAt(0) == 0
    view.newest.click()
    live.wait(lambda: [row.id for row in view.model.rows] == [row.id for row in live.lab.requests(api="Produce")])
    live.trigger("requests.clear")
    live.wait(lambda: not view.model.rows and view.status.whole_text() == "0 rows")


def test_a_pending_request_row_is_updated_in_place_on_completion(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    view.bar.add_term("is:waiting")
    wire.send(fetch_at_end(live.lab, wire))
    live.wait(lambda: column(view, ANSWERED) == ["no response yet"])
    view.table.selectRow(0)
    with Wire(live.lab.bootstrap_servers, "other") as other:
        other.ask(produce("payments", b"late"))
    live.wait(lambda: view.detail.delivery.text() == "delivered" and field(view.detail.trees[1], "value"))
    assert view.table.selected is view.model.rows[0]


def test_the_latency_column_has_room_for_a_slow_request_after_fast_ones(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(METADATA)
    live.wait(lambda: view.model.rows)
    view.table.measure_columns()
    assert view.table.columnWidth(LATENCY) - 2 * PADDING >= text_width("10,499.1", mono_font())


def test_a_narrow_table_has_room_for_the_name_of_an_error(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    table = view.table
    table.setMaximumWidth(NARROW_WIDTH)
    wire.ask(produce("no-such-topic", b"x"))
    live.wait(lambda: count_of(view, "Produce"))
    table.measure_columns()
    text = next(text for text in column(view, ANSWERED) if "UNKNOWN_TOPIC_OR_PARTITION" in text)
    room = table.columnWidth(ANSWERED) - 2 * PADDING
    assert "UNKNOWN_TOPIC_OR_PARTITION" in QFontMetricsF(ui_font()).elidedText(text, Qt.TextElideMode.ElideRight, room)
    assert table.horizontalHeader().length() <= table.viewport().width()
    assert table.columnWidth(ASKED) >= 48


def test_an_error_in_the_filter_is_explained_and_fixed(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(METADATA, produce("payments", b"x"), produce("missing", b"x"))
    QTest.keyClicks(view.bar.field, "api:Prodcue")
    live.wait(lambda: "Did you mean Produce" in view.status.whole_text())
    assert view.bar.field.property("role") == "invalid"
    view.bar.field.setText("acks=-1 error:any")
    live.wait(lambda: view.status.whole_text() == "1 of 4 shown")
    assert column(view, ANSWERED) == ["✕ UNKNOWN_TOPIC_OR_PARTITION (missing-0)"] and not view.bar.field.property("role")
    view.bar.field.clear()
    next(action for action in view.bar.examples_menu().actions() if action.text().endswith("topic:*")).trigger()
    QTest.keyClicks(view.bar.field, "pay*")
    live.wait(lambda: column(view, ASKED) == ["payments-0, 1 record"])
    assert all(parse_filter(example).tests for example in EXAMPLES)


@pytest.mark.parametrize("name", ["a b, c", 'say "hi"', "<b>&\u202e"])
def test_a_rows_menu_has_other_features_actions_and_terms_for_any_name(live: LiveWindow, view: RequestsView, wire: Wire, name: str) -> None:
    seen = []
    live.context.registry.add(Action("test.note", "Note", lambda: seen.append(live.context.services.requests.row.client_id), on=[REQUEST]))
    with Wire(live.lab.bootstrap_servers, name) as odd:
        wire.ask(METADATA)
        odd.ask(METADATA)
        live.wait(lambda: count_of(view, "Metadata") == 2)
        view.fill_menu(menu := QMenu(view), view.model.index(column(view, CLIENT).index(name), 0))
        next(action for action in menu.actions() if action.objectName() == "test.note").trigger()
        show_requests(live.context, term("client", name))
        live.wait(lambda: column(view, CLIENT) == [name, name])
    assert seen == [name]


def test_lanes_put_responses_in_the_order_of_time(live: LiveWindow, view: RequestsView, wire: Wire, tmp_path: Path) -> None:
    with Wire(live.lab.bootstrap_servers, "reader") as reader:
        reader.send(fetch_at_end(live.lab, wire))
        wait_for(lambda: live.lab.requests(api="Fetch"), "the fetch")
        wire.ask(produce("payments", b"y"))
        reader.receive()
    view.bar.add_term("Produce,Fetch")
    live.wait(lambda: len(view.model.rows) == 3 and count_of(view, "Fetch"))
    lines = [(line.place, line.is_answer) for line in lines_of_page(view.model.rows, 0, 10, is_last=True)]
    assert lines[:4] == [(0, False), (0, True), (1, False), (2, False)] and set(lines[4:]) == {(1, True), (2, True)}
    view.bar.forms.button(1).click()
    with painted_texts() as texts:
        view.grab()
    assert [lane.name for lane in view.table.lanes.lanes] == ["pay-api", "reader", "broker 1"]
    assert "Produce v8 · payments-0, 1 record" in texts
    QTest.mouseClick(view.table.viewport(), LEFT, pos=QPoint(300, 2 * LINE_HEIGHT + 5))
    assert view.table.selected.api == "Fetch"
    QTest.keyClick(view.table, Qt.Key.Key_Down)
    assert view.table.selected is view.model.rows[2]
    save_as(live, "requests.export_lanes", tmp_path / "lanes.svg")
    assert all(text in (tmp_path / "lanes.svg").read_text("utf-8") for text in ("reader", "Fetch v11"))


def test_a_record_a_transaction_and_a_rebalance_are_followed(live: LiveWindow, view: RequestsView) -> None:
    def follow(api: str, action: str, expected: set[str]) -> set[str]:
        view.bar.field.setText(api)
        live.wait(lambda: view.model.rows and count_of(view, api) == len(view.model.rows))
        select(live, view, api)
        if action == "record":
            live.trigger("requests.follow_record")
        else:
            view.links[f"requests.follow_{action}"].click()
        live.wait(lambda: expected <= {row.api for row in view.model.rows})
        clients = set(column(view, CLIENT))
        assert view.table.has_lanes and not view.bar.field.isVisible()
        view.bar.back.click()
        assert not view.table.has_lanes and view.bar.field.text() == api
        return clients

    live.trigger("requests.nodes")
    live.wait(lambda: "inter-node requests" in live.window.stage.head.facts.whole_text())
    common = {"bootstrap.servers": live.lab.bootstrap_servers, "log_level": 0}
    with Producer({**common, "client.id": "pay-api", "transactional.id": "pay-1"}) as producer:
        producer.init_transactions(60)
        producer.begin_transaction()
        producer.produce("replicated", b"x")
        producer.commit_transaction(60)
    with Consumer({**common, "client.id": "billing-1", "group.id": "billing", "auto.offset.reset": "earliest"}) as consumer:
        consumer.subscribe(["replicated"])
        consumer.commit(wait_for(lambda: consumer.poll(0.1), "the record"), asynchronous=False)
        clients = follow("Produce", "record", {"Produce", "Fetch", "OffsetCommit"})
        assert {"pay-api", "billing-1"} <= clients
        follow("EndTxn", "transaction", {"InitProducerId", "Produce", "EndTxn"})
        assert follow("SyncGroup", "rebalance", {"JoinGroup", "SyncGroup"}) == {"billing-1"}
        live.context.show_link(Link.group("billing"))
        live.trigger("requests.show")
        live.wait(lambda: {"JoinGroup", "Fetch"} <= {row.api for row in view.model.rows} and set(column(view, CLIENT)) == {"billing-1"})


def test_the_selected_record_is_followed(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(produce("payments", b"first", b"second"))
    select(live, view, "Produce")
    request, response = view.detail.trees
    first = int(field(response, "base_offset").text(1))
    for item, offset in ((field(request, "record 1").child(0), first + 1), (field(request, "acks"), first)):
        request.setCurrentItem(item)
        assert view.trails["requests.follow_record"].title == f"The record at offset {offset:,} of payments-0"


def test_a_request_leads_to_the_trace_of_its_record_and_back(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    wire.ask(produce("payments", b"traced"))
    select(live, view, "Produce")
    view.trace.click()
    trace = live.context.content(TRACE)
    live.wait(lambda: [(row.record.value, row.writer) for row in trace.picture.rows] == [("traced", "pay-api")])
    trace.picture.choose(0)
    trace.requests.click()
    live.wait(lambda: [row.api for row in view.model.rows] == ["Produce"])
    assert view.table.has_lanes


def test_other_pages_lead_to_their_requests_which_are_exported(live: LiveWindow, view: RequestsView, wire: Wire, tmp_path: Path) -> None:
    wire.ask(METADATA, produce("payments", b"x"), produce("missing", b"x"))
    live.context.show_link(Link.topic("payments"))
    live.trigger("requests.show")
    live.wait(lambda: column(view, API) == ["Produce v8"])
    assert live.context.registry["requests.export"].isEnabled()
    save_as(live, "requests.export", tmp_path / "some.jsonl")
    assert json.loads((tmp_path / "some.jsonl").read_text("utf-8"))["topics"] == ["payments"]
    save_as(live, "requests.export", tmp_path / "some.pcapng")
    assert b"card-17" in (tmp_path / "some.pcapng").read_bytes()
    save_as(live, "requests.export", tmp_path / "some.txt")
    assert "must end with" in live.window.stage.banner.text() and not (tmp_path / "some.txt").exists()
    show_requests(live.context, picked=Picked("Refused", lambda rows: [row for row in rows if row.error]))
    live.wait(lambda: column(view, ASKED) == ["missing-0, 1 record"])


def test_rewind_hides_later_requests_and_shows_later_responses_as_pending(live: LiveWindow, view: RequestsView, wire: Wire) -> None:
    player = live.context.player
    wire.send(fetch_at_end(live.lab, wire))
    live.wait(lambda: any(row.api == "Fetch" and row.at_ms < player.at_ms for row in view.model.rows))
    waiting_ms = player.at_ms
    # Rows and frames are timestamped separately, so leave a margin before the next request.
    live.wait(lambda: player.at_ms > waiting_ms + 500)
    with Wire(live.lab.bootstrap_servers, "later") as later:
        later.ask(produce("payments", b"y"))
    live.wait(lambda: count_of(view, "Fetch") and count_of(view, "Produce") == 2)
    player.show(waiting_ms)
    live.wait(lambda: "later" not in column(view, CLIENT))
    assert (count_of(view, "Produce"), count_of(view, "Fetch"), column(view, API)[-1][:5]) == (1, 0, "Fetch")
    view.bar.field.setText("is:waiting")
    live.wait(lambda: [row.api for row in view.model.rows] == ["Fetch"])
    player.go_live()
    live.wait(lambda: not view.model.rows)
