"""Tests for listing the latest value of each key in a compacted topic, and for deleting a key."""

import threading

import pytest
from confluent_kafka import Producer
from PySide6.QtWidgets import QMenu

from kafkalab import Lab
from kafkalab.records.reading.latest_values import REMOVED_MAX
from kafkalab.records.reading.listing import TAIL_ROWS_MAX
from kafkalab.records.table.columns import side_of
from kafkalab.ui.features.records.model import MORE_ROWS
from kafkalab.ui.features.topics.heading import topic_heading
from kafkalab.ui.features.writing.delete_key_dialog import DeleteKeyDialog
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.records import focus_of, show_records
from tests.support.clients.sample_records import produce
from tests.support.window.live_window import live
from tests.support.window.whole_program import use_program

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab():
    with Lab(brokers=1, controllers=1, port=0, config={"transaction.state.log.num.partitions": 1}) as lab:
        yield lab


def write(lab, topic, *pairs, partition=0):
    produce(lab, topic, [{"key": key, "value": value, "partition": partition} for key, value in pairs])


def show_latest(live, topic, *pairs, policy="compact"):
    live.lab.create_topic(topic, 2, config={"cleanup.policy": policy})
    write(live.lab, topic, *pairs)
    live.wait(lambda: topic in live.context.cluster.topics)
    show_records(live.context, topic)
    view = live.context.content(TOPIC, "records")
    view.bar.latest.click()
    live.wait(lambda: not view.records.is_busy)
    return view


def shown(view):
    rows = range(view.records.rowCount())
    view.records.need(rows.start, rows.stop)
    sides = list(map(side_of, view.records.paths))
    key, value = sides.index("key"), sides.index("value")
    return [(view.records.index(row, key).data(), view.records.index(row, value).data()) for row in rows]


def select(live, view, row):
    view.table.selectRow(row)
    live.wait(lambda: view.selected.detail)


def test_only_a_compacted_topic_says_so_and_offers_the_list(live, snapshot):
    facts = {}
    offered = {}
    for policy in ("delete", "compact", "compact,delete"):
        topic = policy.replace(",", "-")
        live.lab.create_topic(topic, 1, config={"cleanup.policy": policy})
        live.wait(lambda topic=topic: topic in live.context.cluster.topics)
        show_records(live.context, topic)
        facts[policy] = [str(fact) for fact in topic_heading(live.context).facts if "compact" in fact]
        offered[policy] = live.context.content(TOPIC, "records").bar.latest.isVisible()
    assert offered == {"delete": False, "compact": True, "compact,delete": True}
    assert facts == snapshot


def test_the_list_and_the_selected_value_follow_writes(live):
    view = show_latest(live, "follow", ("a", "1"), ("b", "1"), ("gone", "1"), ("c", "1"), ("a", "2"), ("gone", None))
    live.wait(lambda: shown(view) == [("a", "2"), ("c", "1"), ("b", "1")])
    select(live, view, 2)
    write(live.lab, "follow", ("c", None), ("b", "2"), ("d", "1"))
    live.wait(lambda: shown(view) == [("d", "1"), ("a", "2"), ("b", "2")])
    live.wait(lambda: view.selected.detail.record.value == b"2")
    assert view.selected.detail.record.key == b"b"
    exported = focus_of(live.context).sources[0].read(threading.Event(), lambda *_: None)
    assert [record.key for record in exported] == [b"b", b"a", b"d"]


def test_a_search_does_not_find_earlier_values(live):
    view = show_latest(live, "search", ("a", "red"), ("b", "red"), ("c", "red"), ("a", "blue"), ("c", None))
    view.bar.add_condition("value = red")
    live.wait(lambda: shown(view) == [("b", "red")])
    write(live.lab, "search", ("b", "blue"), ("a", "red"))
    live.wait(lambda: shown(view) == [("a", "red")])
    select(live, view, 0)
    menu = QMenu(view)
    view.selected.fill_menu(menu)
    next(action for action in menu.actions() if "with this key" in action.text()).trigger()
    live.wait(lambda: shown(view) == [("a", "red"), ("a", "blue"), ("a", "red")])


@pytest.mark.parametrize(("key", "page"), [("traced-1", "Trace"), ('{"id": 1}', "Topic")])
def test_a_keys_history_is_a_trace_unless_the_key_is_structured(live, key, page):
    view = show_latest(live, f"history-{page}", (key, "red"), (key, "blue"))
    live.wait(lambda: [value for _, value in shown(view)] == ["blue"])
    select(live, view, 0)
    menu = QMenu(view)
    view.selected.fill_menu(menu)
    next(action for action in menu.actions() if "history" in action.text()).trigger()
    if page == "Trace":
        live.wait(lambda: [row.record.value for row in live.context.content(page).picture.rows] == ["red", "blue"])
    else:
        live.wait(lambda: [value for _, value in shown(view)] == ["blue", "red"])
    assert live.context.stage.current == page


def test_only_committed_transactions_count(live):
    view = show_latest(live, "payments", ("a", "plain"))
    producer = Producer({"bootstrap.servers": live.lab.bootstrap_servers, "transactional.id": "till"})
    producer.init_transactions(60)
    for key, end in (("a", producer.abort_transaction), ("b", producer.flush)):
        producer.begin_transaction()
        producer.produce("payments", "new", key, partition=0)
        producer.flush(60)
        end(60)
    live.wait(lambda: view.records.status.end_offsets == 4)
    view.reload()
    live.wait(lambda: not view.records.is_busy and shown(view) == [("a", "plain")])
    assert view.records.status.latest.undecided == 1
    producer.commit_transaction(60)
    live.wait(lambda: shown(view) == [("b", "new"), ("a", "plain")])


def test_a_burst_is_not_skipped_and_deleted_records_leave_the_list(live):
    view = show_latest(live, "burst", ("old", "1"), ("a", "1"), policy="compact,delete")
    write(live.lab, "burst", ("a", "2"), *(("hot", str(number)) for number in range(4 * TAIL_ROWS_MAX)), ("hot", "last"))
    live.wait(lambda: shown(view) == [("hot", "last"), ("a", "2"), ("old", "1")])
    live.lab.delete_records({"burst-0": 1})
    live.wait(lambda: shown(view) == [("hot", "last"), ("a", "2")])


def test_an_unfinished_list_says_so_and_survives_a_mass_deletion(live, snapshot):
    count = REMOVED_MAX + 10
    view = show_latest(live, "many", *((str(number), "v") for number in range(count)))
    assert view.records.rowCount() == MORE_ROWS
    assert view.summary.whole_text() == snapshot
    view.rest.click()
    live.wait(lambda: view.records.rowCount() == count)
    write(live.lab, "many", *((str(number), None) for number in range(1, count)))
    live.wait(lambda: view.records.rowCount() == 1 and shown(view) == [("0", "v")])


def test_a_key_is_deleted_in_the_partition_of_its_record(live, snapshot):
    view = show_latest(live, "split", ("a", "first"))
    schema_id = ("__key_schema_id", b"\x00\x00\x00\x00\x07")
    produce(live.lab, "split", [{"key": "a", "value": "second", "partition": 1, "headers": [schema_id, ("trace", b"1")]}])
    live.wait(lambda: view.records.status.latest.split_keys == 1)
    assert view.message.text() == snapshot
    for partition, others in ((1, (0,)), (0, ())):
        select(live, view, 0)
        assert view.selected.detail.other_partitions == others
        view.selected.delete_key.click()
        dialog = next(dialog for dialog in live.window.findChildren(DeleteKeyDialog) if dialog.isVisible())
        assert dialog.effect.text() == snapshot
        dialog.submit_button.click()
        live.wait(lambda dialog=dialog, left=partition: dialog.isHidden() and view.records.rowCount() == left)
        assert view.selected.detail is None
    tombstones = live.lab.find_records("split", "value = null")
    assert [(record.partition, record.key, tuple(record.headers)) for record in tombstones] == [(1, b"a", (schema_id,)), (0, b"a", ())]


def test_no_tombstone_goes_to_a_recreated_topic(live):
    view = show_latest(live, "again", ("a", "1"))
    select(live, view, 0)
    live.trigger("records.delete_key")
    dialog = live.window.findChild(DeleteKeyDialog)
    live.lab.delete_topic("again")
    live.wait(lambda: "again" not in live.context.cluster.topics)
    live.lab.create_topic("again", 1, config={"cleanup.policy": "compact"})
    live.wait(lambda: "again" in live.context.cluster.topics)
    dialog.submit_button.click()
    assert dialog.sending is None
    assert dialog.status.property("role") == "error"


def test_a_read_only_attached_cluster_lists_the_values_but_deletes_no_key(qtbot, window_lab, tmp_path):
    def script(user):
        yield user.sees(window_lab.bootstrap_servers)
        context = user.session.window.context
        yield lambda: "remote" in context.cluster.topics
        assert context.cluster.topics["remote"].cleanup_policy == ("compact", "delete")
        show_records(context, "remote")
        view = context.content(TOPIC, "records")
        view.bar.latest.click()
        yield lambda: shown(view) == [("a", "2")]
        write(window_lab, "remote", ("a", "3"))
        yield lambda: shown(view) == [("a", "3")]
        view.table.selectRow(0)
        yield lambda: view.selected.detail
        assert "read-only" in user.why_not("records.delete_key")

    window_lab.create_topic("remote", 1, config={"cleanup.policy": "compact,delete"})
    write(window_lab, "remote", ("a", "1"), ("a", "2"))
    use_program(Attachment(window_lab.bootstrap_servers, is_read_only=True), tmp_path, script)
