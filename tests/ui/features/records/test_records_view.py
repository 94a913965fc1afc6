"""Tests for the Records view with a real cluster."""

import json
import threading
import time

import pytest
from PySide6.QtCore import QPoint, QRect, QSignalBlocker, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QInputDialog, QMenu, QTabBar

from kafkalab import Lab
from kafkalab.records.formats import FormatChoice, FormatKind
from kafkalab.records.reading.shown import TEXT_CHARACTERS
from kafkalab.records.table.columns import TIME, VALUE
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.features.records.model import FIRST_ROWS
from kafkalab.ui.language import ENGLISH, use_language
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import CLUSTER, TOPIC
from kafkalab.ui.shell.record_view import content
from kafkalab.ui.shell.services.records import focus_of, show_records
from tests.support.clients.sample_records import orders, produce
from tests.support.window.clicks import click_in_sidebar
from tests.support.window.live_window import open_window
from tests.support.window.records import enter, texts

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

FIRST_MS = int(time.time()) * 1000 - 7_200_000
COUNT = 3000
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, port=0, config={"broker.session.timeout.ms": 60_000}) as lab:
        lab.create_topic("odd", 1, config={"max.message.bytes": 30_000_000})
        lab.create_topic("orders", 3)
        produce(lab, "orders", orders(COUNT, FIRST_MS))
        yield lab


@pytest.fixture
def live(lab, tmp_path):
    with open_window(lab, tmp_path) as live:
        RecordReader.of(live.context).start()
        live.wait(lambda: "orders" in live.context.cluster.topics)
        yield live


@pytest.fixture
def view(live):
    show_records(live.context, "orders")
    view = live.context.content(TOPIC, "records")
    view.bar.live.setChecked(False)
    view.bar.starts.activated.emit(0)
    live.wait(lambda: not view.records.is_busy)
    return view


def select(live, view, row):
    QTest.mouseClick(view.table.viewport(), LEFT, pos=view.table.visualRect(view.records.index(row, 0)).center())
    live.wait(lambda: view.selected.detail)
    return view.selected.pane


def choose(menu, text):
    next(action for action in menu.actions() if action.text() == text).trigger()


def test_a_key_is_found_in_three_clicks_from_the_start(qapp, lab, tmp_path):
    with open_window(lab, tmp_path) as live:
        live.wait(lambda: live.window.sidebar.model.index_of(Link.topic("orders")).isValid())
        click_in_sidebar(live.window, Link.topic("orders"))
        tabs = next(bar for bar in live.window.stage.findChildren(QTabBar) if bar.isVisible())
        QTest.mouseClick(tabs, LEFT, pos=tabs.tabRect([tabs.tabText(index) for index in range(tabs.count())].index("Records")).center())
        view = live.context.content(TOPIC, "records")
        QTest.mouseClick(view.bar.search, LEFT)
        QTest.keyClicks(live.window.focusWidget(), "order-1234")

        live.wait(lambda: view.selected.detail and view.records.listing.query.filter == "order-1234")
        assert texts(live, view) == ["order-1234"]
        assert view.selected.pane.isVisible() and view.selected.pane.title.whole_text() == "orders-1 @ 411"
        view.selected.pane.setFixedWidth(240)
        qapp.processEvents()
        assert [part.text() for part in view.selected.pane.parts.buttons() if part.width() < part.sizeHint().width()] == []
        assert view.summary.whole_text().startswith("1 match · all 3,000 offsets searched")

        RecordReader.of(live.context).process.kill()
        live.wait(lambda: "process exited" in view.message.text())
        live.trigger("records.reload")
        assert texts(live, view) == ["order-1234"], "a new process takes over"


def test_the_name_of_a_field_is_completed(live, view):
    field, popup = view.bar.search, view.completer.popup()
    # Block signals. On a slow machine, a search for the partially typed text would otherwise replace the list before the names in the list
    # are known.
    with QSignalBlocker(view.bar):
        QTest.keyClicks(field, "offset < 9 and value.items[")
        live.wait(lambda: popup.isVisible() and view.completer.currentCompletion() == "value.items[*].sku")
        QTest.keyClick(popup, Qt.Key.Key_Down)
        QTest.keyClick(popup, Qt.Key.Key_Return)
        assert field.text() == "offset < 9 and value.items[*].sku" and not popup.isVisible()
    QTest.keyClicks(field, " = SKU-7")
    QTest.keyClick(field, Qt.Key.Key_Return)
    assert texts(live, view) == ["order-7"]


def test_the_time_sort_arrow_appears_only_if_rows_are_sorted_by_time(live, view):
    header = view.table.horizontalHeader()
    texts(live, view)
    assert header.sortIndicatorSection() == view.records.paths.index(TIME) and "not by time" not in view.summary.whole_text()
    live.lab.create_topic("late", 2)
    produce(live.lab, "late", [{"key": str(hour), "partition": 0, "timestamp": FIRST_MS + hour} for hour in (1, 5, 2)])
    live.wait(lambda: "late" in live.context.cluster.topics)
    show_records(live.context, "late")
    live.wait(lambda: texts(live, view) == ["2", "5", "1"])
    assert header.sortIndicatorSection() == -1 and "not by time" in view.summary.whole_text()


def test_scrolling_loads_more_records(live, view):
    assert texts(live, view)[:2] == ["order-2999", "order-2998"]
    assert view.records.rowCount() == FIRST_ROWS
    view.table.scrollToBottom()
    live.wait(lambda: view.records.rowCount() > FIRST_ROWS and view.rest.isVisible())
    view.rest.click()
    live.wait(lambda: view.records.rowCount() == COUNT)
    view.table.scrollToBottom()
    assert texts(live, view)[-1] == "order-0"
    assert view.records.cached_rows < COUNT / 4


def test_scrolling_paints_only_the_new_rows_and_leaves_the_same_picture(live, view, monkeypatch):
    table, viewport, wholes = view.table, view.table.viewport(), []
    texts(live, view)
    QApplication.processEvents()
    lines = table._lines
    monkeypatch.setattr(table, "_lines", lambda rows, is_whole: wholes.append(is_whole) or lines(rows, is_whole=is_whole))
    for row in (2, 5, 4, 120, 123):
        table.verticalScrollBar().setValue(row)
        texts(live, view)
        QApplication.processEvents()
        area = QRect(viewport.mapTo(table.window(), QPoint()), viewport.size())
        shown = table.screen().grabWindow(table.window().winId()).copy(area).toImage()
        assert shown == viewport.grab().toImage().convertToFormat(shown.format()), row
    assert False in wholes


@pytest.mark.parametrize(("typed", "start"), [("500", "From offset"), (str(FIRST_MS + 1_500_000), "From time")], ids=["offset", "time"])
def test_a_number_is_recognised_as_offset_or_time(live, view, typed, start):
    enter(view.bar.position, typed)
    assert texts(live, view)[:2] == ["order-1500", "order-1501"]
    assert view.bar.starts.currentText() == start


def test_errors_are_explained_and_stay_in_their_fields(live, view):
    enter(view.bar.search, "value.amount >")
    assert texts(live, view)[0] == "order-2999"
    assert "incomplete" in view.message.text() and view.bar.search.text() == "value.amount >"
    enter(view.bar.search, "nowhere")
    assert texts(live, view) == [] and not view.message.isVisible()
    assert "No matching records" in view.table.accessibleDescription()
    enter(view.bar.position, "25:61")
    assert "is not a valid time" in view.message.text()


def test_a_field_of_the_tree_becomes_a_filter_that_can_be_saved(live, view):
    tree = select(live, view, 0).tree
    choose(tree.menu_for(tree.topLevelItem(1).child(0).child(0)), "Show only records with this value")
    assert texts(live, view)[:2] == ["order-2999", "order-2899"]
    choose(view.bar.filters.build_menu(), "Save this filter…")
    dialog = view.findChild(QInputDialog)
    dialog.setTextValue("lamps")
    dialog.accept()
    view.bar.search.clear()
    choose(view.bar.filters.build_menu(), "lamps")
    assert view.bar.search.text() == 'value.items[0].sku = "SKU-99"'
    live.context.undo.undo()
    assert view.bar.filters.saved() == {}


def test_selected_rows_and_matches_are_copied_and_offered_for_export(live, view):
    enter(view.bar.search, "value.amount < 3")
    assert len(texts(live, view)) == 3
    live.window.activateWindow()
    view.table.setFocus()
    live.wait(view.table.hasFocus)
    view.table.selectAll()
    QApplication.clipboard().clear()
    QTest.keyClick(view.table, Qt.Key.Key_C, Qt.KeyboardModifier.ControlModifier)
    live.wait(QApplication.clipboard().text)
    assert [json.loads(line)["value"]["amount"] for line in QApplication.clipboard().text().splitlines()] == [2, 1, 0]
    selected, matches, whole = (list(source.read(threading.Event(), lambda *_: None)) for source in focus_of(live.context).sources)
    assert selected == matches == whole[:3] and len(whole) == COUNT


def test_a_match_is_shown_among_its_neighbours(live, view):
    enter(view.bar.search, "key = order-30")
    live.wait(lambda: view.selected.detail)
    menu = QMenu(view)
    view.selected.fill_menu(menu)
    choose(menu, "Browse partition from this offset")
    assert texts(live, view)[:2] == ["order-30", "order-33"]


def test_huge_binary_and_null_values(live, view):
    produce(live.lab, "odd", [{"value": b"x" * 19_999_997 + b"end"}, {"value": b"caf\xe9 \xff"}, {"key": "gone"}])
    show_records(live.context, "odd")
    assert texts(live, view, VALUE)[:2] == ["∅ null", "63 61 66 e9 20 ff"]
    assert "tombstone" in select(live, view, 0).note.text()
    assert select(live, view, 1).hex.isVisible()
    pane = select(live, view, 2)
    assert len(pane.text.toPlainText()) == TEXT_CHARACTERS and "first 20,000 characters" in pane.note.text()
    pane.forms.button(content.HEX).click()
    pane.hex.verticalScrollBar().setValue(pane.hex.verticalScrollBar().maximum())
    assert pane.hex.lines()[-1][2].endswith("xend")
    pane.forms.button(content.TREE).click()
    live.context.show_page(CLUSTER)
    assert not pane.isVisible()


def test_records_are_decoded_and_searched_by_a_schema(live, view, tmp_path):
    schema = tmp_path / "reading.avsc"
    schema.write_text(json.dumps({"type": "record", "name": "Reading", "fields": [{"name": "degrees", "type": "int"}]}), encoding="utf-8")
    live.lab.create_topic("readings", 1)
    produce(live.lab, "readings", [{"value": b"\x0e"}, {"value": b"\x3c"}, {"value": b"\xff"}])
    live.wait(lambda: "readings" in live.context.cluster.topics)
    show_records(live.context, "readings")
    view.bar.value_format.choose(FormatChoice(FormatKind.AVRO, str(schema)))
    live.wait(lambda: "value.degrees" in view.records.paths)
    assert texts(live, view, "value.degrees") == ["▲ ff", "30", "7"]
    view.columns.add(VALUE)
    enter(view.bar.search, "value.degrees > 20")
    assert list(map(json.loads, texts(live, view, VALUE))) == [{"degrees": 30}]


def test_messages_from_the_reader_process_are_translated(live, view, request):
    request.addfinalizer(lambda: use_language(ENGLISH))
    use_language("ko")
    view.bar.value_format.choose(FormatChoice(FormatKind.INT32))
    request.addfinalizer(lambda: view.bar.value_format.choose(FormatChoice(FormatKind.AUTO)))
    texts(live, view)
    view.columns.add(VALUE)
    assert texts(live, view, VALUE)[0].startswith("▲")
    assert "바이트" in view.records.index(0, view.records.paths.index(VALUE)).data(Qt.ItemDataRole.ToolTipRole)
    enter(view.bar.search, "value.amount >")
    texts(live, view)
    assert "필터" in view.message.text()


def test_the_life_of_a_topic_with_the_live_tail(live, view):
    live.lab.create_topic("news", 1)
    live.wait(lambda: "news" in live.context.cluster.topics)
    show_records(live.context, "news")
    assert texts(live, view) == []
    produce(live.lab, "news", [{"key": "first"}])
    live.wait(view.records.rowCount)
    produce(live.lab, "news", [{"key": "second"}])
    live.wait(lambda: view.again.text() == "Reload (1 newer)")
    select(live, view, 0)
    view.bar.live.click()
    produce(live.lab, "news", [{"key": "third"}])
    live.wait(lambda: view.records.rowCount() == 3)
    assert texts(live, view) == ["third", "second", "first"]
    assert view.table.selected_ranges() == [range(2, 3)] and focus_of(live.context).record.key == b"first"
    live.context.selection.select(None)
    live.lab.delete_topic("news")
    live.wait(lambda: "was deleted" in view.table.accessibleDescription())


@pytest.mark.expects_warnings
def test_a_search_that_waits_for_a_broker_can_be_stopped_and_continued(live, view):
    live.lab.pause(1)
    try:
        enter(view.bar.search, "key = order-5")
        live.wait(lambda: view.stop.isVisible() and view.records.listing.query.filter == "key = order-5")
        view.stop.click()
        live.wait(view.rest.isVisible)
        view.refresh()
        assert view.table.accessibleDescription() == "The search was stopped before any records were found."
    finally:
        live.lab.resume(1)
    view.rest.click()
    live.wait(view.records.rowCount)
    assert texts(live, view) == ["order-5"]


def test_the_metadata_log_is_decoded(live):
    live.context.show_page(CLUSTER, "metadata_log")
    view = live.context.content(CLUSTER)
    enter(view.bar.search, "value.type = TOPIC_RECORD and value.name = orders or key = LEADER_CHANGE")
    values = texts(live, view, VALUE)
    assert '"name":"orders"' in values[0] and "control record" in values[-1] and "leaderId" in values[-1]


def test_the_tab_of_a_topic_follows_the_selected_partition(live, view):
    live.context.show_page(TOPIC, "records")
    live.context.selection.select(Link.of_partition("orders", 1))
    assert texts(live, live.context.content(TOPIC))[:2] == ["order-2998", "order-2995"]
