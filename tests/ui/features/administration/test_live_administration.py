"""Tests for managing topics and groups with the mouse and keyboard on a real cluster."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog, QTableView, QWidget

from kafkalab import Lab
from kafkalab.client.configs import describe_topic
from kafkalab.client.groups import positions
from kafkalab.client.share_offsets import alter_start_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record
from kafkalab.ui.features.groups.dialogs import RemoveMembersDialog
from kafkalab.ui.features.topics.move_dialogs import MoveDialog, PlanDialog, ThrottleDialog
from kafkalab.ui.features.topics.partition_dialogs import AddPartitionsDialog, DeleteRecordsDialog
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.groups import group_words
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.parts.stage import CLIENTS, CLUSTER, GROUP, TOPIC, TOPICS
from tests.support.clients.administration import CONFIG, HOUR_MS, client_of, consumer, hourly_topic, offsets_of, write
from tests.support.window.clicks import click_in_sidebar, click_tab
from tests.support.window.live_window import LiveWindow, open_window

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(2, 1, config={**CONFIG, "log.retention.check.interval.ms": 200, "log.initial.task.delay.ms": 0}) as running:
        hourly_topic(running, "orders")
        yield running


@pytest.fixture
def live(qapp: QApplication, lab: Lab, tmp_path: Path) -> Iterator[LiveWindow]:
    with open_window(lab, tmp_path) as shown:
        shown.window.activateWindow()
        shown.wait(shown.window.isActiveWindow)
        yield shown


def overview(live: LiveWindow, view: str) -> Any:
    """Go to a page's overview table, and select the current item there."""
    place = (TOPICS, "all") if view == TOPIC else (CLIENTS, "groups")
    selected = live.context.selection.link
    live.context.show_page(*place)
    live.context.selection.select(selected)
    page: Any = live.context.content(*place)
    return page.panel


def two_clicks(live: LiveWindow, view: str, name: str, tab: str) -> Any:
    """Click a sidebar row and then a tab, and return the tab's content."""
    link = Link.topic(name) if view == TOPIC else Link.group(name)
    live.wait(lambda: live.window.sidebar.model.index_of(link).isValid())
    click_in_sidebar(live.window, link)
    click_tab(live.window, tab)
    return live.context.content(view, tab)


def type_in(window: QWidget, text: str = "", *, enter: bool = False) -> None:
    """Type into the focused widget."""
    QTest.keyClicks(window.focusWidget(), text)
    if enter:
        QTest.keyClick(window.focusWidget(), Qt.Key.Key_Return)


def dialog[D: QDialog](live: LiveWindow, kind: type[D]) -> D:
    (found,) = [widget for widget in live.window.findChildren(kind) if widget.isVisible()]
    return found


def settle(live: LiveWindow) -> None:
    live.wait(lambda: not live.context.gateway.under_way and not live.context.undo.is_busy)


def cells(table: QTableView, *columns: int) -> list[tuple[str, ...]]:
    model = table.model()
    return [tuple(model.index(row, column).data() for column in columns) for row in range(model.rowCount())]


def shown_cells(table: QTableView, *headers: str) -> list[tuple[str, ...]]:
    """Return the cells of those of the named columns that are visible."""
    named = [place for place, column in enumerate(table.model().columns()) if column.header in headers]
    return cells(table, *(place for place in named if not table.isColumnHidden(place)))


@pytest.mark.parametrize("segment_count", [0, 1])
def test_the_configs_get_the_room_that_the_segments_leave(live: LiveWindow, segment_count: int) -> None:
    name = f"notes-{segment_count}"
    live.lab.create_topic(name, 1)
    if segment_count:
        live.lab.produce(name, "first")
    tab = two_clicks(live, TOPIC, name, "settings")
    live.wait(lambda: tab.field.text() == "7 d" and len(cells(tab.segments)) == segment_count)
    QApplication.processEvents()
    assert tab.table.rowAt(tab.table.viewport().height() - 1) > 12


def test_change_retention_and_see_what_goes_next(live: LiveWindow) -> None:
    hourly_topic(live.lab, "clicks")
    live.lab.set_offsets("slow", {"clicks-0": 5})
    tab = two_clicks(live, TOPIC, "clicks", "settings")
    live.wait(lambda: tab.field.text() == "7 d" and len(cells(tab.segments)) == 10)
    type_in(live.window, "34 min")
    live.wait(lambda: "100 records" in tab.note.whole_text())
    tab.field.selectAll()
    type_in(live.window, "3 h")
    live.wait(lambda: "Deletes 40 records" in tab.note.whole_text() and "have not been read by slow" in tab.note.whole_text())
    assert cells(tab.segments, 0, 1)[0] == ("clicks-0 @ 0", "at the next retention check · retention.ms")
    assert cells(tab.segments, 1)[4][0].startswith("in 2")
    assert "retention.ms=10800000" in tab.tool_line.words()
    assert "If applied: Deletes 40 records" in tab.note.whole_text()
    type_in(live.window, enter=True)
    confirm = dialog(live, ConfirmDialog)
    type_in(confirm, "click", enter=True)
    assert not live.context.gateway.under_way
    type_in(confirm, "s", enter=True)
    live.wait(lambda: ("clicks", "2", "1", "60", "3 h") in cells(overview(live, TOPIC).table, 0, 1, 2, 3, 6))
    live.context.show_page(TOPIC, "settings")
    live.wait(lambda: ("retention.ms", "3 h", "7 d", "this topic") in cells(tab.table, 0, 1, 2, 3))
    settle(live)
    live.context.undo.undo()
    live.wait(lambda: tab.field.text() == "7 d" and not tab.default_button.isEnabled())


def test_a_wrong_value_is_explained_and_kept(live: LiveWindow) -> None:
    live.lab.create_topic("other", 1, 1)
    tab = two_clicks(live, TOPIC, "other", "settings")
    live.wait(lambda: tab.field.text() == "7 d")
    type_in(live.window, "soon", enter=True)
    assert "not a duration" in tab.note.whole_text() and not tab.apply_button.isEnabled()
    live.context.selection.select(Link.topic("orders"))
    live.wait(lambda: tab.field.text() == "7 d")
    live.context.selection.select(Link.topic("other"))
    live.wait(lambda: tab.field.text() == "soon" and cells(tab.table))
    tab.field.selectAll()
    type_in(live.window, "30 days", enter=True)
    live.wait(lambda: tab.field.text() == "30 d")


def test_undo_asks_before_it_shortens_retention(live: LiveWindow) -> None:
    live.lab.create_topic("archive", 1, 1)
    tab = two_clicks(live, TOPIC, "archive", "settings")
    live.wait(lambda: tab.field.text() == "7 d")
    type_in(live.window, "30 days", enter=True)
    live.wait(lambda: tab.field.text() == "30 d")
    settle(live)
    live.context.undo.undo()
    settle(live)
    assert tab.field.text() == "30 d"
    dialog(live, ConfirmDialog).reject()
    assert not live.context.undo.redo_text
    live.context.undo.undo()
    settle(live)
    type_in(dialog(live, ConfirmDialog), "archive", enter=True)
    live.wait(lambda: tab.field.text() == "7 d" and live.context.undo.redo_text)


def test_actions_work_on_the_topic_shown_after_it_was_created_again(live: LiveWindow) -> None:
    live.lab.create_topic("again", 1, 1)
    tab = two_clicks(live, TOPIC, "again", "partitions")
    live.lab.delete_topic("again")
    live.wait(lambda: live.context.stage.current == TOPICS)
    live.context.show_page(TOPIC)
    live.wait(lambda: tab.topic_name == live.context.topic != "again")
    live.lab.create_topic("again", 1, 1)
    live.wait(lambda: "again" in live.context.cluster.topics and tab.topic_name == live.context.topic)


def test_a_typed_reset_does_not_pass_to_other_topics_or_groups(live: LiveWindow) -> None:
    live.lab.create_topic("brief", 1, 1)
    for group in ("leaving", "staying"):
        live.lab.set_offsets(group, {"orders-0": 5})
    page = two_clicks(live, GROUP, "leaving", "summary")
    tab = page.reset
    live.wait(lambda: tab.form.scope.findText("brief") >= 0 and "staying" in live.context.cluster.groups)
    tab.form.scope.setCurrentText("brief")
    tab.form.kinds["latest"].click()
    live.lab.delete_topic("brief")
    live.wait(lambda: "brief" not in live.context.cluster.topics)
    tab.refresh()
    assert "--topic brief" in tab.tool_line.words()
    live.lab.delete_group("leaving")
    live.wait(lambda: not tab.status.whole_text())
    assert not tab.button.isEnabled()


def test_partitions_are_added_and_records_deleted(live: LiveWindow) -> None:
    hourly_topic(live.lab, "carts")
    two_clicks(live, TOPIC, "carts", "partitions")
    table = overview(live, TOPIC).table
    live.wait(lambda: ("carts", "2", "100") in cells(table, 0, 1, 3))
    live.trigger("topics.delete_records")
    deletion = dialog(live, DeleteRecordsDialog)
    deletion.before.setText("500")
    live.wait(lambda: "between 0 and 50" in deletion.fault())
    deletion.before.setText("2 h ago")
    live.wait(lambda: "Deletes 60 records" in deletion.effect.text())
    assert deletion.fault()
    deletion.confirmation.setText("carts")
    deletion.submit()
    settle(live)
    live.trigger("topics.add_partitions")
    adding = dialog(live, AddPartitionsDialog)
    type_in(adding, "4", enter=True)
    assert "50% of keys" in adding.effect.text()
    settle(live)
    live.wait(lambda: ("carts", "4", "40") in cells(table, 0, 1, 3))
    live.trigger("topics.empty")
    emptying = dialog(live, DeleteRecordsDialog)
    live.wait(lambda: "Deletes 40 records" in emptying.effect.text())
    with client_of(live.lab) as client:
        write(client, TopicPartition("carts", 0), [Record(0, int(live.context.cluster.now_ms), b"key", b"late")])
    live.wait(lambda: "Deletes 41 records" in emptying.effect.text())
    type_in(emptying, "carts", enter=True)
    live.wait(lambda: ("carts", "4", "0") in cells(table, 0, 1, 3))


def test_replicas_move_by_dragging_and_by_a_plan(live: LiveWindow) -> None:
    hourly_topic(live.lab, "stock", partitions=1, value_bytes=90_000)
    source = live.lab.describe().leader("stock", 0)
    tab = two_clicks(live, TOPIC, "stock", "partitions").table
    live.wait(lambda: cells(tab.grid, 0) == [("stock-0",)] and tab.grid.shown.rows[0].replica_ids)
    partition = tab.grid.shown.rows[0]
    QApplication.processEvents()
    for act, broker in ((QTest.mousePress, source), (QTest.mouseRelease, 3 - source)):
        act(tab.grid.viewport(), LEFT, pos=tab.grid.visualRect(tab.grid.shown.index(0, broker)).center())
    type_in(dialog(live, MoveDialog), "1 kB/s", enter=True)
    live.wait(lambda: tab.status.whole_text().endswith("of 4.50 MB copied · throttled"))
    settle(live)
    live.trigger("topics.throttle")
    dialog(live, ThrottleDialog).submit()
    live.wait(lambda: partition.replica_ids == (3 - source,))
    settle(live)
    with client_of(live.lab) as client:
        live.wait(lambda: client.topic("stock", fresh=True).partitions[0].replicas == (3 - source,))
    live.trigger("topics.plan")
    plan = dialog(live, PlanDialog)
    plan.factor.setText("3")
    live.wait(lambda: "replicas on 2 brokers" in plan.fault())
    plan.factor.setText("2")
    live.wait(lambda: not plan.fault())
    plan.submit()
    live.wait(lambda: len(partition.isr) == 2)
    live.lab.move_replicas({"stock-0": [source, 3 - source]})
    live.wait(lambda: partition.replica_ids[0] == source)
    live.trigger("topics.elect")
    live.wait(lambda: partition.leader == source)


def test_reset_a_group_by_two_hours(live: LiveWindow) -> None:
    live.lab.set_offsets("billing", {"orders-0": (50, "note"), "orders-1": 45})
    page = two_clicks(live, GROUP, "billing", "summary")
    tab = page.reset
    live.trigger("groups.reset")
    type_in(live.window, "2h")
    live.wait(lambda: shown_cells(page.reads, "Committed", "Reset to", "Shift") == [("50", "30", "−20"), ("45", "30", "−15")])
    assert not any(shown_cells(page.reads, "Lag"))
    assert shown_cells(page.reads, "New lag") == [("20",), ("20",)]
    assert "--group billing --reset-offsets --all-topics --by-duration PT2H --execute" in tab.tool_line.words()
    assert offsets_of(live.lab, "billing") == {"orders-0": 50, "orders-1": 45}
    type_in(live.window, enter=True)
    live.wait(lambda: "billing were reset · 35 records will be read again" in live.window.stage.banner.text())
    assert offsets_of(live.lab, "billing") == {"orders-0": 30, "orders-1": 30}
    assert not tab.form.isVisible()
    group = live.context.cluster.groups["billing"]
    live.wait(lambda: group.lag == 40 and 1.5 * HOUR_MS <= group.lag_ms < 2 * HOUR_MS)
    live.context.undo.undo()
    live.wait(lambda: {(position.committed, position.metadata) for position in group.partitions.values()} == {(50, "note"), (45, "")})


def test_a_share_group_is_reset_like_another_and_its_deletion_is_final(live: LiveWindow) -> None:
    def starts() -> dict[str, int]:
        with client_of(live.lab) as client:
            return {str(partition): position.offset for partition, position in positions(client, "cooks").items()}

    with client_of(live.lab) as client:
        alter_start_offsets(client, "cooks", {TopicPartition("orders", 0): 50})
    page = two_clicks(live, GROUP, "cooks", "summary")
    tab = page.reset
    live.wait(lambda: shown_cells(page.reads, "Partition", "Start offset") == [("orders-0", "50")])
    tab.form.scope.setCurrentText("orders")
    tab.form.kinds["earliest"].click()
    live.wait(tab.button.isEnabled)
    assert "kafka-share-groups" in tab.tool_line.words()
    assert not any(shown_cells(page.reads, "Committed"))
    tab.button.click()
    live.wait(lambda: "cooks were reset · 50 records will be read again" in live.window.stage.banner.text())
    assert starts() == {"orders-0": 0, "orders-1": 0}
    live.context.undo.undo()
    live.wait(lambda: starts() == {"orders-0": 50})
    assert live.lab.reset_offsets("cooks", shift=-8) == starts() == {"orders-0": 42}
    live.trigger("groups.delete")
    deletion = dialog(live, ConfirmDialog)
    assert deletion.undo() is None
    failures = []
    live.context.gateway.finished.connect(lambda result: failures.append(result.failure))
    deletion.submit()
    settle(live)
    assert not any(failures)
    live.wait(lambda: "cooks" not in live.context.cluster.groups)


def test_a_reset_waits_for_the_last_member_and_a_deletion_is_undone(live: LiveWindow, tmp_path: Path) -> None:
    (tmp_path / "offsets.csv").write_text("orders,1,7\r\n", "utf-16")
    with closing(consumer(live.lab, "mailer", "orders", "reader")) as reader:
        live.wait(lambda: reader.poll(0) or reader.assignment())
        page = two_clicks(live, GROUP, "mailer", "summary")
        tab = page.reset
        assert "lag" not in group_words(live.context.cluster.groups["mailer"]), "nothing is committed"
        tab.form.kinds["each"].click()
        tab.form.field.setText(str(tmp_path / "offsets.csv"))
        live.wait(lambda: tab.button.isEnabled() and tab.button.text() == "Reset when group is empty")
        tab.button.click()
        assert "Waiting for 1 member" in tab.status.whole_text()
        (tmp_path / "offsets.csv").write_text("orders,1,9", encoding="utf-8")  # Ignored, because offset 7 was already previewed.
        live.trigger("groups.remove_members")
        dialog(live, RemoveMembersDialog).submit()
        live.wait(lambda: "were reset" in live.window.stage.banner.text())
        live.wait(lambda: [row for row in shown_cells(page.reads, "Partition", "Committed") if row[1].isdigit()] == [("orders-1", "7")])
        live.trigger("groups.delete")
        dialog(live, ConfirmDialog).submit()
        live.wait(lambda: "mailer" not in live.context.cluster.groups)
        settle(live)
        live.context.undo.undo()
        settle(live)
        assert offsets_of(live.lab, "mailer") == {"orders-1": 7}


@pytest.mark.parametrize(
    ("protocol", "paused"), [pytest.param("range", 2, marks=pytest.mark.thorough), ("cooperative-sticky", 1), ("consumer", 1)]
)
def test_lanes_agree_with_real_consumers(live: LiveWindow, protocol: str, paused: int) -> None:
    with closing(consumer(live.lab, protocol, "orders", "old", protocol)) as old:
        live.wait(lambda: not old.poll(0) and len(old.assignment()) == 2)
        tab = two_clicks(live, GROUP, protocol, "rebalances")
        with closing(consumer(live.lab, protocol, "orders", "new", protocol)) as new:
            live.wait(lambda: [member.poll(0) or len(member.assignment()) for member in (old, new)] == [1, 1])
            held = {f"orders-{member.assignment()[0].partition}": name for name, member in (("old", old), ("new", new))}

            def owners(place: int) -> dict[str, str]:
                return {lane.title: lane.spans[place].words for chart in tab.charts for lane in chart.lanes if lane.title in held}

            live.wait(lambda: owners(-1) == held)
            assert tab.cause.whole_text() == "Cause: member new joined"
            assert owners(0) == dict.fromkeys(held, "old")
            # A gap that is shorter than a millisecond has no span.
            assert sum(span.kind == "unowned" for lane in tab.charts[0].lanes for span in lane.spans) <= paused
            while tab.earlier.isEnabled():
                tab.earlier.click()
            assert tab.cause.whole_text() == "Cause: member old joined"


@pytest.mark.thorough
def test_a_dialog_outlives_the_loss_of_a_broker(live: LiveWindow) -> None:
    hourly_topic(live.lab, "emails")
    two_clicks(live, TOPIC, "emails", "partitions")
    live.trigger("topics.delete_records")
    deletion = dialog(live, DeleteRecordsDialog)
    deletion.confirmation.setText("emails")
    live.lab.isolate(2, "clients")
    deletion.before.setText("10")
    live.wait(lambda: "did not succeed within" in deletion.fault())
    live.lab.heal()
    live.wait(lambda: not deletion.fault())
    deletion.submit()
    live.wait(lambda: ("emails", "80") in cells(overview(live, TOPIC).table, 0, 3))


def test_change_a_setting_of_all_brokers_and_undo_it(live: LiveWindow) -> None:
    def retention() -> str | None:
        with client_of(live.lab) as client:
            return describe_topic(client, "plain")["retention.ms"].value

    live.lab.create_topic("plain", 1)
    click_in_sidebar(live.window, Link.cluster())
    click_tab(live.window, "settings")
    tab: Any = live.context.content(CLUSTER, "settings")
    live.wait(lambda: tab.field.text() == "7 d" and ("metadata.version", "4.4-IV2") in cells(tab.features, 0, 1))
    type_in(live.window, "soon")
    assert not tab.apply_button.isEnabled()
    tab.field.selectAll()
    type_in(live.window, "5 d", enter=True)
    assert "--broker-defaults --add-config log.retention.ms=432000000" in tab.tool_line.words()
    type_in(dialog(live, ConfirmDialog), "brokers", enter=True)
    live.wait(lambda: live.context.undo.undo_text and cells(tab.table, 0, 1, 2, 3)[0] == ("log.retention.ms", "5 d", "7 d", "all brokers"))
    assert retention() == "432000000"
    live.context.undo.undo()
    settle(live)
    live.wait(lambda: cells(tab.table, 1, 3)[0] == ("7 d", "Kafka's default"))
    assert retention() == "604800000"
