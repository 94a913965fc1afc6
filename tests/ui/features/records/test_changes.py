"""Tests the inspector's comparisons and its place among the fields, with a real cluster."""

import json

import pytest
from PySide6.QtCore import QItemSelectionModel, Qt
from PySide6.QtTest import QTest

from kafkalab import Lab
from kafkalab.ui.model.core.links import TRACE
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.record_view import changes_view
from kafkalab.ui.shell.record_view.content import CHANGES
from kafkalab.ui.shell.record_view.path_tree import PathRole
from kafkalab.ui.shell.services.record_columns import columns_of
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import show_trace
from tests.support.clients.sample_records import produce
from tests.support.window.accessibility import obstacles
from tests.support.window.live_window import live
from tests.support.window.records import wait_until_shown

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def event(key, before, after):
    def row(status):
        return status and {f"field{number}": number for number in range(30)} | {"status": status, "tags": {"a": {"b": 1}}}

    return {"key": key, "value": json.dumps({"before": row(before), "after": row(after)})}


@pytest.fixture(scope="module")
def window_lab():
    with Lab(brokers=1, controllers=1, port=0) as lab:
        for topic in ("orders", "notes", "long"):
            lab.create_topic(topic, 1)
        events = [event("o-1", None, "NEW"), event("o-2", None, "HELD"), event("o-1", "NEW", "PAID"), {"key": "o-2", "value": None}]
        produce(lab, "orders", events)
        produce(lab, "notes", [{"key": "o-1", "value": "call back"}])
        others = [{"key": "other", "value": "x" * 20_000}] * 20
        produce(lab, "long", [{"key": "k", "value": "first"}, *others, {"key": "k", "value": "last"}], {"batch.num.messages": 1})
        yield lab


def open_records(live, topic):
    live.wait(lambda: topic in live.context.cluster.topics)
    show_records(live.context, topic)
    view = live.context.content(TOPIC, "records")
    live.wait(lambda: view.records.line(0))
    wait_until_shown(live, view)
    return view


def select(live, view, offset):
    view.table.selectRow(view.records.rowCount() - 1 - offset)
    live.wait(lambda: view.selected.detail and view.selected.detail.record.offset == offset)
    return view.selected.pane


def item_at(tree, path):
    items = tree.findItems("*", Qt.MatchFlag.MatchWildcard | Qt.MatchFlag.MatchRecursive)
    return next(item for item in items if item.data(0, PathRole) == path)


def first_change(live, pane):
    live.wait(lambda: not pane.changes.is_busy)
    item = pane.changes.list.topLevelItem(0)
    return item and item.data(0, Qt.ItemDataRole.AccessibleTextRole)


def choose(menu, text):
    next(action for action in menu.actions() if text in action.text()).trigger()


def test_a_record_is_compared_with_the_previous_one_of_its_key(live):
    view = open_records(live, "orders")
    pane = select(live, view, 2)
    pane.parts.button(CHANGES).click()
    assert first_change(live, pane) == 'after.status: "NEW" → "PAID"'
    assert pane.changes.note.text().startswith("offset 0")
    assert obstacles(pane) == set()
    assert first_change(live, select(live, view, 1)) is None
    assert not pane.changes.further.isVisible()


def test_the_search_for_the_previous_record_stops_at_its_budget_and_continues(live, monkeypatch):
    monkeypatch.setattr(changes_view, "SEARCH_BYTES", 100_000)
    pane = select(live, open_records(live, "long"), 21)
    pane.parts.button(CHANGES).click()
    assert first_change(live, pane) is None
    while pane.changes.further.isVisible():
        pane.changes.further.click()
        first_change(live, pane)
    assert first_change(live, pane) == 'value: "first" → "last"'


def test_two_selected_records_are_compared_from_the_older_to_the_newer(live):
    view = open_records(live, "orders")
    pane = select(live, view, 1)
    pane.parts.button(CHANGES).click()
    flags = QItemSelectionModel.SelectionFlag
    view.table.selectionModel().select(view.records.index(1, 0), flags.Select | flags.Rows)
    live.wait(lambda: first_change(live, pane) == 'after.status: "HELD" → "PAID"')
    assert first_change(live, select(live, view, 0)) is None


def test_a_pinned_record_and_an_event_s_before_can_be_chosen(live):
    view = open_records(live, "orders")
    pane = select(live, view, 0)
    pane.parts.button(CHANGES).click()
    choose(pane.changes.menu(), "Pin")
    assert first_change(live, select(live, view, 1)) == 'after.status: "NEW" → "HELD"'
    choose(pane.changes.menu(), "before")
    assert first_change(live, select(live, view, 2)) == 'status: "NEW" → "PAID"'


def test_the_inspector_keeps_its_place_by_path_even_across_a_tombstone(live):
    view = open_records(live, "orders")
    tree = select(live, view, 1).tree
    item_at(tree, "value.after.tags.a").setExpanded(True)
    tree.setCurrentItem(item_at(tree, "value.after.status"))
    top = tree.visualItemRect(tree.currentItem()).top()
    for offset in (3, 2):
        select(live, view, offset)
    assert (tree.currentItem().data(0, PathRole), tree.currentItem().text(1)) == ("value.after.status", '"PAID"')
    assert tree.visualItemRect(tree.currentItem()).top() == top
    assert [item_at(tree, f"value.{side}.tags.a").isExpanded() for side in ("before", "after")] == [False, True]


def test_a_field_becomes_a_column_of_records_and_trace(live):
    view = open_records(live, "orders")
    pane = select(live, view, 2)
    assert pane.tree.mapTo(pane, pane.tree.rect().topLeft()).y() < view.selected.parties.y()
    columns_of(live.context).choose("orders", ["key"])
    choose(pane.tree.menu_for(item_at(pane.tree, "value.after.field29")), "Add as a column")
    assert view.records.paths == ("key", "value.after.field29")

    show_trace(live.context, "o-1")
    trace = live.context.content(TRACE)
    live.wait(lambda: len(trace.picture.rows) == 3 and trace.picture.shown_row(0).content.startswith("key: o-1 · field29: 29"))
    assert trace.picture.shown_row(0).time
    links = [link for link in trace.counts.links if link.isVisible()]
    assert [link.text() for link in links] == ["orders (2)", "notes (1)"]
    QTest.keyClick(links[1], Qt.Key.Key_Space)
    assert trace.picture.chosen.record.topic == "notes"
