"""Tests for the main window with a sample cluster model and a fake host."""

import json
import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QSettings, Qt, QUrl
from PySide6.QtGui import QGuiApplication, QKeySequence
from PySide6.QtWidgets import QApplication, QDockWidget, QLabel, QLineEdit, QMessageBox, QWidget
from pytestqt.qtbot import QtBot

from kafkalab import __version__
from kafkalab.cluster.command import Call
from kafkalab.cluster.errors import HostError
from kafkalab.engine.telemetry.levels import SegmentFacts, SegmentsKey, SegmentsLevel
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.features.clients.connect_dialog import ConnectDialog
from kafkalab.ui.features.topics.topic_dialogs import CreateTopicDialog
from kafkalab.ui.features.traffic.controls import TrafficControls
from kafkalab.ui.features.why.panel import WhyPanel
from kafkalab.ui.itemmodels.export import write_table
from kafkalab.ui.itemmodels.palette import ReasonRole
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS, CLUSTER, FLOW, GROUP, NODE, TOPIC, TOPICS
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.tokens import DARK, LIGHT
from tests.support.window import telemetry_samples as samples
from tests.support.window.pictures import failover_of, map_of
from tests.ui.window.fakes import NotingHost, NotingTraffic

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

MakeWindow = Callable[[], MainWindow]
VIEWS = (
    (CLUSTER, "main"),
    (CLUSTER, "failover"),
    (TOPICS, "all"),
    (TOPIC, "partitions"),
    (GROUP, "summary"),
    (CLIENTS, "all"),
    (CLIENTS, "transactions"),
)


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> samples.SampleCluster:
    return samples.picture(model)


@pytest.fixture
def host() -> NotingHost:
    return NotingHost()


@pytest.fixture
def gateway(qtbot: QtBot, host: NotingHost, model: ClusterModel) -> Iterator[CommandGateway]:
    made = CommandGateway(host, NotingTraffic, node_name=model.node_name)
    yield made
    made.close()


@pytest.fixture
def make_window(qtbot: QtBot, model: ClusterModel, gateway: CommandGateway, tmp_path: Path) -> Iterator[MakeWindow]:
    made: list[MainWindow] = []

    def make() -> MainWindow:
        settings = QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat)
        if not settings.contains("theme"):
            settings.setValue("theme", "dark")
        window = MainWindow(model, gateway, settings)
        made.append(window)
        window.resize(1440, 900)
        window.show()
        qtbot.waitExposed(window)
        return window

    yield make
    for window in made:
        window.finish_closing()
        window.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


@pytest.fixture
def window(cluster: samples.SampleCluster, make_window: MakeWindow) -> MainWindow:
    return make_window()


def _asked(qtbot: QtBot, gateway: CommandGateway, act: Callable[[], object]) -> None:
    with qtbot.waitSignal(gateway.finished):
        act()


# --- what it shows -----------------------------------------------------------------------------------------


def test_all_parts_of_the_window_agree(window: MainWindow, model: ClusterModel) -> None:
    assert window.top_bar.pill.text() == model.health.text == "Degraded · 9 under-replicated"
    assert window.top_bar.bootstrap.address() == "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"
    assert window.stage.head.facts.whole_text() == "3 brokers · 3 topics · 9 partitions · 4 clients · active controller 102"
    assert window.strip.status.whole_text() == "" and window.strip.newest.whole_text().startswith("Broker 2 is down.")
    assert window.timeline.model.rowCount() == len(model.timeline)


def test_all_clients_are_shown_whatever_was_filtered_before(window: MainWindow, model: ClusterModel) -> None:
    window.stage.show_page(CLIENTS, "all")
    window.context.content(CLIENTS).findChild(QLineEdit).setText("nothing has this name")
    assert window.facts_of(CLIENTS).rowCount() == 0
    window.stage.show_page(CLIENTS, "connections")
    window.context.take_notice_action(NoticeAction("and 36 more clients", "clients", Link.cluster()))
    assert window.stage.current == CLIENTS
    ids = {window.facts_of(CLIENTS).index(row, 0).data() for row in range(window.facts_of(CLIENTS).rowCount())}
    assert len(ids) == model.client_count == 4


def test_the_help_menu_opens_existing_directories(window: MainWindow, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    opened: list[str] = []

    def open_url(url: QUrl) -> bool:
        opened.append(url.toLocalFile())
        return True

    monkeypatch.setattr("kafkalab.ui.shell.actions.help.QDesktopServices.openUrl", open_url)
    window.data_folder = tmp_path
    window.registry.refresh()
    assert not window.registry["help.log"].isEnabled() and "terminal" in window.registry["help.log"].toolTip()
    window.log_file = tmp_path / "kafkalab.log"
    window.registry.refresh()
    window.registry["help.data"].trigger()
    window.registry["help.log"].trigger()
    assert opened == [str(tmp_path), str(tmp_path / "kafkalab.log")]


def test_about_names_version_parts_and_places(window: MainWindow, tmp_path: Path) -> None:
    window.data_folder = tmp_path
    window.registry["help.about"].trigger()
    box = window.findChild(QMessageBox)
    assert box is not None and not box.iconPixmap().isNull()
    assert __version__ in box.text() and "Python" in box.informativeText() and str(tmp_path) in box.informativeText()
    box.close()


@pytest.mark.thorough
def test_every_view_paints_in_both_themes(window: MainWindow) -> None:
    for theme in ("light", "dark"):
        window.set_theme_choice(theme)
        for name in VIEWS:
            window.stage.show_page(*name)
            QApplication.processEvents()
            assert not window.grab().isNull()
    assert window.theme is DARK


def test_all_focusable_widgets_have_an_accessible_name(window: MainWindow) -> None:
    for widget in window.findChildren(QWidget):
        if widget.focusPolicy() is Qt.FocusPolicy.NoFocus or not widget.isVisible() or widget.objectName().startswith("qt_"):
            continue
        named = widget.accessibleName() or getattr(widget, "text", lambda: "")() or widget.windowTitle()
        assert named or widget.parent().accessibleName(), widget


def test_an_empty_cluster_shows_empty_panels_and_no_errors(qtbot: QtBot, make_window: MakeWindow) -> None:
    window = make_window()
    for name in VIEWS:
        window.stage.show_page(*name)
        QApplication.processEvents()
    assert window.top_bar.pill.text() == "Starting"
    assert window.registry["node.kill"].text() == "Kill a node…"
    assert not window.registry["link.heal"].isEnabled() and "Select" in window.registry["link.heal"].toolTip()


def test_the_main_window_reflects_cluster_changes(
    qtbot: QtBot, window: MainWindow, model: ClusterModel, cluster: samples.SampleCluster
) -> None:
    cluster.restart(2)
    for _ in range(20):
        cluster.advance(200)
        window.apply(cluster.feed(model))
    qtbot.waitUntil(lambda: window.top_bar.pill.text() == "Healthy")
    assert window.sidebar.model.index_of(Link.node(2)).data(Qt.ItemDataRole.AccessibleTextRole) == "broker 2"


# --- one selection ----------------------------------------------------------------------------------------


def test_a_selection_is_the_same_everywhere(window: MainWindow) -> None:
    link = Link.of_partition("orders", 1)
    map_of(window).selected.emit(link)
    assert window.selection.link == link
    assert failover_of(window).selection == link
    assert window.sidebar.tree.currentIndex().data() == "Flow" and window.inspector.isVisible()
    assert window.inspector.shown is not None and window.inspector.shown.title == "orders-1"
    row = window.timeline.model.row_at(window.timeline.table.currentIndex().row())
    assert row is not None and row.link == link


@pytest.mark.parametrize(
    ("link", "view"),
    [
        (Link.topic("payments"), TOPIC),
        (Link.of_partition("orders", 1), TOPIC),
        (Link.group("billing"), GROUP),
        (Link.client("c:order-producer"), CLIENT),
        (Link.application("order-producer"), CLIENT),
        (Link.node(2), NODE),
        (Link.failover(), CLUSTER),
    ],
)
def test_a_link_leads_to_the_view_that_shows_most(window: MainWindow, link: Link, view: str) -> None:
    window.show_link(link)
    assert window.stage.current == view and (window.stage.tab.key == "failover") == (link == Link.failover())


def test_the_health_pill_leads_to_the_cause(qtbot: QtBot, window: MainWindow) -> None:
    window.stage.show_page(CLIENTS)
    qtbot.mouseClick(window.top_bar.pill, Qt.MouseButton.LeftButton)
    assert window.stage.current == NODE
    assert window.selection.link == Link.node(2)


def test_back_and_forward(window: MainWindow) -> None:
    window.selection.select(Link.node(1))
    window.selection.select(Link.topic("orders"))
    window.registry["go.back"].trigger()
    assert window.selection.link == Link.node(1)
    window.registry["go.forward"].trigger()
    assert window.selection.link == Link.topic("orders")


# --- commands ----------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("link", "name", "asked"),
    [
        (Link.node(1), "node.kill", ("kill", 1)),
        (Link.of_partition("orders", 1), "node.kill", ("kill", 3)),
        (Link.replica("orders", 1, 1), "node.stop", ("stop", 1)),
        (Link.node(103), "node.pause", ("pause", 103)),
        (Link.node(2), "node.restart", ("restart", 2)),
        (Link.quorum(), "node.kill", ("kill", 102)),
    ],
)
def test_node_actions_reach_the_host(
    qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost, link: Link, name: str, asked: tuple[object, ...]
) -> None:
    window.selection.select(link)
    _asked(qtbot, gateway, window.registry[name].trigger)
    assert host.asked == [asked]


def test_a_paused_node_is_resumed(
    qtbot: QtBot, window: MainWindow, model: ClusterModel, cluster: samples.SampleCluster, gateway: CommandGateway, host: NotingHost
) -> None:
    cluster.pause(3)
    window.apply(cluster.feed(model))
    window.selection.select(Link.node(3))
    assert window.registry["node.pause"].text() == "Resume broker 3"
    _asked(qtbot, gateway, window.registry["node.pause"].trigger)
    assert host.asked == [("resume", 3)]


def test_disabled_actions_say_why(window: MainWindow) -> None:
    window.selection.select(Link.node(2))
    assert not window.registry["node.kill"].isEnabled()
    assert window.registry["node.kill"].toolTip() == "broker 2 is already killed."
    assert window.registry["node.restart"].isEnabled()


def test_the_notice_restarts_the_broker_and_tells_why(
    qtbot: QtBot, window: MainWindow, model: ClusterModel, gateway: CommandGateway, host: NotingHost
) -> None:
    assert model.notice is not None
    actions = {action.action: action for action in model.notice.actions}
    _asked(qtbot, gateway, lambda: map_of(window).action_requested.emit(actions["restart"]))
    assert host.asked == [("restart", 2)]
    map_of(window).action_requested.emit(NoticeAction("Why?", "why", Link.node(2)))
    panel = window.findChild(WhyPanel)
    assert [step.headline for step in panel.shown.steps] == ["broker 2 killed", "broker 2 fenced"]
    panel.timeline.click()
    row = window.timeline.model.row_at(window.timeline.table.currentIndex().row())
    assert row is not None and row.link == Link.node(2)


def test_a_failure_names_the_command(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    host.refuses = "Node 1 cannot be killed because it is stopping."
    window.selection.select(Link.node(1))
    _asked(qtbot, gateway, window.registry["node.kill"].trigger)
    assert "Could not kill broker 1." in window.stage.banner.text()
    assert host.refuses in window.stage.banner.text()


def test_a_failure_goes_when_the_same_command_succeeds(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    for node_id, host.refuses, is_shown in ((1, "It is stopping.", True), (3, "", True), (1, "", False)):
        window.selection.select(Link.node(node_id))
        _asked(qtbot, gateway, window.registry["node.kill"].trigger)
        assert window.stage.banner.is_error == is_shown


def test_a_failure_stays_when_an_earlier_command_succeeds_late(
    qtbot: QtBot, window: MainWindow, gateway: CommandGateway, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_succeed = threading.Event()

    def execute(_: NotingHost, asked: Call) -> None:
        if "soon" in str(asked.values):
            raise HostError("Not a number.")
        may_succeed.wait(60)

    monkeypatch.setattr(NotingHost, "execute", execute)
    gateway.do(call("alter_topic", "orders", {"retention.ms": "-1"}))
    _asked(qtbot, gateway, lambda: gateway.do(call("alter_topic", "orders", {"retention.ms": "soon"})))
    _asked(qtbot, gateway, may_succeed.set)
    assert window.stage.banner.is_error


def test_context_menus_offer_the_same_actions(window: MainWindow) -> None:
    window.selection.select(Link.node(1))
    menu = window.context_menu(Link.node(1))
    names = [action.objectName() for action in menu.actions() if action.objectName()]
    assert names == ["node.kill", "node.stop", "node.pause", "node.restart", "link.heal", "broker.remove"]
    assert menu.actions()[0] is window.registry["node.kill"]
    menu.deleteLater()


def test_the_palette_finds_actions_and_resources(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    window.open_palette()
    qtbot.keyClicks(window.palette_panel.field, "kill broker 2")
    assert window.palette_panel.model.index(0, 0).data(ReasonRole) == "broker 2 is already killed."
    window.palette_panel.field.clear()
    qtbot.keyClicks(window.palette_panel.field, "stop broker 1")
    _asked(qtbot, gateway, lambda: qtbot.keyClick(window.palette_panel.field, Qt.Key.Key_Return))
    assert host.asked == [("stop", 1)]
    window.open_palette()
    qtbot.keyClicks(window.palette_panel.field, "payments-2")
    qtbot.keyClick(window.palette_panel.field, Qt.Key.Key_Return)
    assert window.selection.link == Link.of_partition("payments", 2)
    assert window.stage.current == TOPIC


def test_shortcuts_are_unique(window: MainWindow) -> None:
    keys = [keys.toString() for keys in window.context.shortcuts.defaults.values() if not keys.isEmpty()]
    assert len(keys) == len(set(keys))


def test_a_topic_is_created_through_the_dialog(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    window.registry["topic.create"].trigger()
    dialog = window.findChild(CreateTopicDialog)
    assert dialog is not None
    dialog.submit()
    dialog.name.setText("fresh")
    dialog.partitions.setValue(4)
    dialog.replication.setValue(2)
    for configs in ("nonsense=1", "retention.ms=nonsense"):
        dialog.configs.setPlainText(configs)
        assert configs.partition("=")[0] in dialog.fault()
        dialog.submit()
    dialog.configs.setPlainText("retention.ms=60000")
    closed = []
    dialog.succeeded.connect(lambda _: closed.append(window.selection.link))
    _asked(qtbot, gateway, lambda: (dialog.submit(), dialog.submit()))
    assert not gateway.under_way
    assert host.asked == [("create_topic", "fresh", 4, 2, {"retention.ms": "60000"})]
    assert closed == [Link.topic("fresh")]


def test_a_rejected_topic_keeps_its_dialog(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    host.refuses = "Creating topic 'fresh': INVALID_REPLICATION_FACTOR (38)"
    window.registry["topic.create"].trigger()
    dialog = window.findChild(CreateTopicDialog)
    assert dialog is not None
    dialog.name.setText("fresh")
    _asked(qtbot, gateway, dialog.submit)
    assert dialog.isVisible()
    _asked(qtbot, gateway, dialog.submit)
    assert len(host.asked) == 2
    dialog.reject()


def test_a_topic_is_deleted_by_its_name(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, host: NotingHost) -> None:
    window.selection.select(Link.topic("orders"))
    assert window.registry["topic.delete"].text() == "Delete topic orders…"
    window.registry["topic.delete"].trigger()
    dialog = window.findChild(ConfirmDialog)
    assert dialog is not None
    qtbot.keyClicks(dialog.confirmation, "order")
    dialog.submit()
    assert not gateway.under_way and not host.asked
    qtbot.keyClicks(dialog.confirmation, "s")
    _asked(qtbot, gateway, dialog.submit)
    assert host.asked == [("delete_topic", "orders")]


def test_deleting_a_compacted_topic_names_the_records_that_are_left(window: MainWindow, model: ClusterModel) -> None:
    partitions = model.topics["orders"].sorted_partitions
    level = SegmentsLevel(segments=(SegmentFacts(0, 900, 70, 1, False),), omitted=0, first_dirty_offset=900, empty_offsets=880)
    model.apply([], {SegmentsKey(partitions[0].leader, "orders", 0): level}, 0, model.now_ms)
    window.selection.select(Link.topic("orders"))
    window.registry["topic.delete"].trigger()
    dialog = window.findChild(ConfirmDialog)
    assert f"·  {format_count(sum(partition.log_end_offset for partition in partitions) - 880)} records" in dialog.effect.text()
    dialog.reject()


def test_the_demo_traffic_is_switched_and_set(qtbot: QtBot, window: MainWindow, gateway: CommandGateway) -> None:
    window.registry.refresh()
    _asked(qtbot, gateway, window.registry["traffic.toggle"].trigger)
    assert gateway.workload_running
    assert window.registry["traffic.toggle"].text() == "Stop demo traffic"
    window.registry["traffic.settings"].trigger()
    _asked(qtbot, gateway, lambda: window.findChild(TrafficControls).acks_wanted.emit("1"))
    status = gateway.workload_status()
    assert isinstance(status, NotingTraffic) and status.acks == "1"
    _asked(qtbot, gateway, window.registry["traffic.toggle"].trigger)
    assert not gateway.workload_running


@pytest.mark.parametrize("action", ["traffic.start", "traffic.toggle"])
def test_the_demo_traffic_waits_for_the_cluster(qtbot: QtBot, window: MainWindow, gateway: CommandGateway, action: str) -> None:
    assert window.context.bootstrap
    with qtbot.waitSignal(gateway.finished):
        # The result is delivered by the event loop, so the command is still in progress on the next line.
        gateway.start_cluster()
        assert not window.registry[action].isEnabled()
    assert window.registry[action].isEnabled()


def test_the_bootstrap_address_is_copied(qtbot: QtBot, window: MainWindow) -> None:
    qtbot.mouseClick(window.top_bar.bootstrap, Qt.MouseButton.LeftButton)
    assert QGuiApplication.clipboard().text() == "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094"


def test_each_client_location_has_an_address_or_setup_instructions(qtbot: QtBot, window: MainWindow) -> None:
    window.registry["clients.connect"].trigger()
    (dialog,) = window.findChildren(ConnectDialog)
    copied = []
    for box in dialog.boxes:
        qtbot.mouseClick(box, Qt.MouseButton.LeftButton)
        copied.append(QGuiApplication.clipboard().text())
    assert copied[0] == "127.0.0.1:9092"
    assert copied[1].startswith("kafkalab app --") and copied[2] == "kafkalab app --host 0.0.0.0"
    dialog.close()


def test_the_bar_says_that_other_machines_can_connect(host: NotingHost, window: MainWindow) -> None:
    said = next(label for label in window.top_bar.findChildren(QLabel) if label.text() == "▲ open to the network")
    assert not said.isVisible()
    host.reach = (replace(host.reach[0], host="0.0.0.0", is_wide=True),)
    window.refresh()
    assert said.isVisible()


def test_copy_takes_the_facts_of_what_is_selected(window: MainWindow) -> None:
    window.selection.select(Link.of_partition("orders", 1))
    window.registry["edit.copy"].trigger()
    assert QGuiApplication.clipboard().text().startswith("orders-1\nleader epoch\t4 → 5\n")


def test_every_view_has_its_facts_as_a_table(
    window: MainWindow, cluster: samples.SampleCluster, model: ClusterModel, tmp_path: Path
) -> None:
    cluster.begin_transaction("pay", ("orders", 0))
    cluster.run(model, 300)
    window.refresh()
    for name, tab in VIEWS:
        window.stage.choose_tab(name, tab)
        path = tmp_path / f"{name}-{tab}.json"
        window.exports.write_to(path, lambda path, name=name: write_table(window.facts_of(name), path))  # type: ignore[misc]
        assert json.loads(path.read_text(encoding="utf-8")), name
    window.exports.write_to(tmp_path / "no" / "where.csv", lambda path: write_table(window.timeline.model, path))
    assert "Could not write" in window.stage.banner.text()


# --- what it remembers ---------------------------------------------------------------------------------------


def test_layout_and_choices_are_restored(qtbot: QtBot, window: MainWindow, make_window: MakeWindow) -> None:
    window.stage.show_page(CLUSTER, "failover")
    window.set_theme_choice("light")
    window.set_show_internal(True)
    dock = window.findChild(QDockWidget, "dock.explorer")
    assert isinstance(dock, QDockWidget)
    dock.hide()
    window.save_settings()

    again = make_window()
    assert again.stage.tab.key == "failover"
    assert again.theme is LIGHT
    assert again.registry["view.internal"].isChecked()
    dock = again.findChild(QDockWidget, "dock.explorer")
    assert isinstance(dock, QDockWidget) and dock.isHidden()
    again.registry["view.reset"].trigger()
    assert not dock.isHidden()


def test_invalid_settings_are_ignored(cluster: samples.SampleCluster, make_window: MakeWindow, tmp_path: Path) -> None:
    store = QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat)
    for key in ("theme", "layout/view", "layout/geometry", "layout/docks", "internal_topics", "layout/version"):
        store.setValue(key, "nonsense")
    store.sync()
    window = make_window()
    assert window.stage.current == FLOW
    assert window.size().width() == 1440


# --- leaving ---------------------------------------------------------------------------------------------------


def test_leaving_waits_for_the_cluster(qtbot: QtBot, window: MainWindow, model: ClusterModel, cluster: samples.SampleCluster) -> None:
    with qtbot.waitSignal(window.closing):
        window.close()
    assert window.isVisible()
    window.close()
    assert window.isVisible()
    cluster.stop(1)
    window.apply(cluster.feed(model))
    window.finish_closing()
    assert not window.isVisible()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        *((f"go.groups.{tab}", f"go.client.{tab}") for tab in ("rebalances", "in_flight", "topology")),
        ("go.groups.offsets", "go.client.summary"),
        ("go.cluster", "go.flow"),
        ("go.held.all", "go.faults.all"),
        ("go.groups.ledger", "go.trace.records"),
        ("go.clients.errors", "go.findings.all"),
    ],
)
def test_a_shortcut_follows_its_tab(window, old, new):
    registry = window.context.registry
    window.context.saved.change({f"shortcuts/{old}": "Ctrl+Alt+F9"})
    try:
        registry.added.emit(next(entry for entry in registry if entry.id == new))
        assert registry[new].shortcut() == QKeySequence("Ctrl+Alt+F9")
    finally:
        window.context.shortcuts.reset()
