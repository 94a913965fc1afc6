"""Tests for triggering faults, elections and reassignments from menus, the palette and buttons."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QSettings
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QPushButton
from pytestqt.qtbot import QtBot

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.bridge.calls import COMMANDS
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.features.faults.dialogs import LinkFaultDialog, NodeDialog
from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.features.orders.dialog import AnyCommandDialog
from kafkalab.ui.itemmodels.roles import RemarkRole
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.widgets.form import FormDialog
from tests.support.window import telemetry_samples as samples
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click, click_in_menu
from tests.ui.window.fakes import NotingHost, NotingTraffic

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> samples.SampleCluster:
    return samples.running(model, topics=samples.LOOK_TOPICS)


@pytest.fixture
def host() -> NotingHost:
    return NotingHost()


@pytest.fixture
def window(qtbot: QtBot, model: ClusterModel, cluster: samples.SampleCluster, host: NotingHost, tmp_path: Path) -> Iterator[MainWindow]:
    gateway = CommandGateway(host, NotingTraffic, node_name=model.node_name)
    made = MainWindow(model, gateway, QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    made.resize(1440, 900)
    made.show()
    qtbot.waitExposed(made)
    yield made
    gateway.close()
    made.finish_closing()
    made.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


def _done(qtbot: QtBot, window: MainWindow, act: Callable[[], object]) -> None:
    with qtbot.waitSignal(window.gateway.finished):
        act()


def _dialog(window: MainWindow) -> Any:
    (dialog,) = [candidate for candidate in window.findChildren(FormDialog) if candidate.isVisible()]
    return dialog


def _actions(menu: QMenu) -> dict[str, QAction]:
    return {action.text(): action for action in menu.actions() if action.text()}


def _names_in(menu: QMenu) -> set[str]:
    """Return the ids of the actions in a menu and its submenus."""
    return {action.objectName() for part in (menu, *menu.findChildren(QMenu)) for action in part.actions()}


def test_a_node_is_isolated_from_its_context_menu(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.selection.select(Link.node(102))
    menu = window.context_menu(Link.node(102))
    others = next(action.menu() for action in menu.actions() if action.text() == "Isolate controller 102 from")
    assert isinstance(others, QMenu)
    choices = _actions(others)
    assert list(choices)[:4] == ["all other nodes", "the other controllers", "the brokers", "clients"]
    assert "controller 102" not in choices and {"broker 1", "broker 2", "broker 3", "controller 101"} <= set(choices)
    assert choices["all other nodes"].toolTip() == "Python: lab.isolate(102)"
    _done(qtbot, window, choices["all other nodes"].trigger)
    _done(qtbot, window, choices["broker 2"].trigger)
    assert host.asked == [("isolate", 102, None), ("isolate", 102, 2)]


def test_every_link_fault_is_an_action_with_its_python(window: MainWindow) -> None:
    window.selection.select(Link.node(2))
    window.registry.refresh()
    names = ["link.isolate", "link.cut", "link.delay", "link.slow", "link.lose", "clock.jump", "node.kill", "node.pause"]
    tips = {name: window.registry[name].toolTip() for name in names}
    assert all("Python: lab." in tip for tip in tips.values()), tips
    assert tips["link.isolate"].endswith("lab.isolate(2)") and tips["node.kill"].endswith("lab.kill(2)")
    assert window.registry["link.delay"].text() == "Add latency on a link to broker 2…"
    faults = next(action.menu() for action in window.menus.actions() if action.text() == "Faults")
    assert isinstance(faults, QMenu)
    assert {"link.isolate", "link.heal_all"} <= {action.objectName() for action in faults.actions()}
    assert {"link.heal", "clock.jump"} <= _names_in(window.context_menu(Link.node(2)))


def test_figures_are_entered_in_a_dialog(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.selection.select(Link.between(1, 2))
    window.registry["link.delay"].trigger()
    dialog = _dialog(window)
    assert isinstance(dialog, LinkFaultDialog) and (dialog.first.currentData(), dialog.second.currentData()) == (1, 2)
    dialog.figures[0].setValue(250)
    dialog.one_way.setChecked(True)
    _done(qtbot, window, dialog.submit)
    assert host.asked == [("delay", 1, 2, 250.0, 0.0, True)]
    qtbot.waitUntil(lambda: not any(candidate.isVisible() for candidate in window.findChildren(FormDialog)))


def test_a_fault_asks_for_its_node_when_none_is_selected(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.registry["node.kill"].trigger()
    question = _dialog(window)
    assert isinstance(question, NodeDialog) and question.windowTitle() == "Kill a node" and not window.gateway.under_way
    question.node.setCurrentText("broker 3")
    _done(qtbot, window, question.submit)
    assert host.asked == [("kill", 3)] and window.selection.link == Link.node(3)
    window.selection.select(Link.cluster())
    window.registry["link.isolate"].trigger()
    assert _dialog(window).python() == "lab.isolate(1)"


def test_a_rejection_stays_in_the_dialog(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.selection.select(Link.node(1))
    window.registry["clock.jump"].trigger()
    dialog = _dialog(window)
    host.refuses = "There is no node 1."
    _done(qtbot, window, dialog.submit)
    assert dialog.isVisible() and not window.stage.banner.text()
    dialog.reject()


def test_heal_is_enabled_only_for_faulty_links(
    qtbot: QtBot, window: MainWindow, host: NotingHost, cluster: samples.SampleCluster, model: ClusterModel
) -> None:
    window.selection.select(Link.node(2))
    window.registry.refresh()
    assert window.registry["link.heal"].toolTip() == "broker 2 has no network faults."
    assert not window.registry["link.heal_all"].isEnabled()
    cluster.isolate(2, 3)
    cluster.isolate(2, CLIENTS)
    window.apply(cluster.feed(model))
    window.refresh()
    assert window.registry["link.heal"].text() == "Heal all links to broker 2"
    shown = window.inspector.facts()
    assert [(fact.label, fact.value) for fact in shown[:2]] == [("link to clients", "✕ cut"), ("link to broker 3", "✕ cut")]
    heal = next(button for button in window.inspector.findChildren(QPushButton) if button.accessibleName() == "Heal: link to broker 3")
    _done(qtbot, window, heal.click)
    _done(qtbot, window, window.registry["link.heal"].trigger)
    _done(qtbot, window, window.registry["link.heal_all"].trigger)
    _done(qtbot, window, lambda: window.context.take_notice_action(NoticeAction("Heal all links", "heal", Link.cluster())))
    assert host.asked == [("heal", 2, 3), ("heal", 2, None), ("heal", None, None), ("heal", None, None)]
    assert window.sidebar.model.index_of(Link.node(2)).data(RemarkRole) == "2 links cut"


def test_a_link_has_facts_of_its_own(window: MainWindow, cluster: samples.SampleCluster, model: ClusterModel) -> None:
    cluster.cut(1, 2)
    cluster.delay(2, 1, 50, one_way=True)
    window.apply(cluster.feed(model))
    window.show_link(Link.between(1, 2))
    window.refresh()
    said = window.inspector.shown
    assert said is not None and (said.title, said.badge) == ("broker 1 – broker 2", "✕ cut")
    assert [(fact.label, fact.value) for fact in said.facts[:2]] == [
        ("broker 1 → broker 2", "cut"),
        ("broker 2 → broker 1", "50 ms delay"),
    ]
    menu = window.context_menu(Link.between(1, 2))
    assert [action.objectName() for action in menu.actions() if action.objectName()][-2:] == ["link.heal", "link.heal_all"]


def test_a_node_is_isolated_from_all_of_a_kind_at_once(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    entries = {entry.title: entry for entry in palette_entries(window.context)}
    _done(qtbot, window, entries["Isolate broker 2 from the other brokers"].run)
    _done(qtbot, window, entries["Isolate broker 2 from the controllers"].run)
    assert host.asked == [("isolate", 2, node_id) for node_id in (1, 3, 101, 102, 103)]
    assert entries["Isolate broker 2 from the other brokers"].kind == "for node in [1, 3]: lab.isolate(2, node)"
    assert "Isolate controller 102 from the other controllers" in entries and "Isolate controller 102 from the brokers" in entries


def test_the_palette_isolates_by_name(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    entries = {entry.title: entry for entry in palette_entries(window.context)}
    assert entries["Isolate broker 1 from clients"].kind == "lab.isolate(1, 'clients')"
    _done(qtbot, window, entries["Isolate broker 1 from controller 102"].run)
    assert host.asked == [("isolate", 1, 102)]


def test_disks_break_and_power_fails_from_the_window(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.selection.select(Link.node(2))
    window.registry.refresh()
    assert window.registry["disk.break"].text() == "Inject a disk fault on broker 2…"
    window.registry["disk.break"].trigger()
    dialog = _dialog(window)
    assert isinstance(dialog, NodeDialog) and dialog.python() == "lab.fill_disk(2)"
    dialog.kind.setCurrentIndex(dialog.kind.findData("broken"))
    assert dialog.python() == "lab.break_disk(2)" and dialog.read().text(window.cluster.node_name) == "Inject a disk fault on broker 2"
    dialog.kind.setCurrentIndex(dialog.kind.findData("read_only"))
    dialog.directory.setCurrentText("2")
    assert dialog.python() == "lab.break_disk(2, 2, kind='read_only')"
    _done(qtbot, window, dialog.submit)
    _done(qtbot, window, window.registry["disk.heal"].trigger)
    _done(qtbot, window, window.registry["node.power_loss"].trigger)
    assert host.asked == [("break_disk", 2, 2, "read_only"), ("heal_disk", 2), ("power_loss", 2, 0)]
    assert {"disk.break", "disk.heal", "node.power_loss"} <= _names_in(window.context_menu(Link.node(2)))


def test_leaders_are_elected_and_replicas_moved(
    qtbot: QtBot, window: MainWindow, host: NotingHost, cluster: samples.SampleCluster, model: ClusterModel
) -> None:
    partition = model.topics["orders"].partitions[0]
    window.selection.select(partition.link)
    window.registry.refresh()
    assert "already the leader" in window.registry["partition.elect"].toolTip()
    assert "Unclean elections apply only to" in window.registry["partition.elect_unclean"].toolTip()
    window.registry["partition.reassign"].trigger()
    dialog = _dialog(window)
    dialog.replicas.setText("2, 3")
    _done(qtbot, window, dialog.submit)
    cluster.reassign("orders", 0, (), (1,))
    window.apply(cluster.feed(model))
    window.registry.refresh()
    _done(qtbot, window, window.registry["partition.reassign_back"].trigger)
    _done(qtbot, window, window.registry["cluster.elect"].trigger)
    assert host.asked == [("reassign", "orders", 0, [2, 3]), ("reassign", "orders", 0, None), ("elect_leaders", None, None, False)]


def test_controllers_are_added_and_removed(
    qtbot: QtBot, window: MainWindow, host: NotingHost, cluster: samples.SampleCluster, model: ClusterModel
) -> None:
    window.selection.select(Link.node(1))
    window.registry.refresh()
    assert window.registry["quorum.remove"].toolTip() == "Select a controller first."
    window.selection.select(Link.node(103))
    window.registry.refresh()
    assert window.registry["quorum.remove"].text() == "Remove controller 103"
    assert window.registry["quorum.remove"].toolTip().endswith("Python: lab.remove_controller(103)")
    _done(qtbot, window, window.registry["quorum.remove"].trigger)
    _done(qtbot, window, window.registry["quorum.add"].trigger)
    assert host.asked == [("remove_controller", 103), ("add_controller",)]
    cluster.controllers.remove(103)
    stopped = ev.NodeStopped(at_ms=cluster.now_ms, node_id=103, cause="you")
    model.apply([stopped], {lv.QuorumKey(103): None}, 0, cluster.now_ms)
    cluster.run(model, 200)
    assert [node.node_id for node in model.controllers] == [101, 102]
    assert model.health.text == "Healthy"


def test_every_command_of_the_cluster_has_an_action(window: MainWindow) -> None:
    offered = {name for action in window.registry if not action.id.startswith("command.") for name in action.commands}
    others = COMMANDS.keys() - offered
    titles = {entry.title for entry in palette_entries(window.context)}
    assert all(window.registry[f"command.{name}"].text() in titles for name in others)
    assert COMMANDS.keys() >= offered and "alter_topic" in others
    assert all(f"command.{name}" in window.registry for name in others)


@pytest.mark.parametrize(
    ("name", "action"),
    [
        ("alter_topic", "command.alter_topic"),
        *{"create_topic": "topic.create", "delete_topic": "topic.delete", "reassign": "partition.reassign"}.items(),
        *{"elect_leaders": "cluster.elect", "add_acl": "access.add", "power_loss": "node.power_loss"}.items(),
    ],
)
def test_a_command_has_an_action_in_the_palette(window: MainWindow, name: str, action: str) -> None:
    spec = next(candidate for candidate in window.registry if candidate.id == action)
    assert name in spec.commands
    # An entry that asks for its item cannot name the item yet.
    assert {window.registry[action].text(), spec.title} & {entry.title for entry in palette_entries(window.context)}


def test_settings_of_the_selected_topic_are_changed(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.selection.select(Link.topic("orders"))
    window.registry["command.alter_topic"].trigger()
    dialog = _dialog(window)
    assert isinstance(dialog, AnyCommandDialog)
    dialog.set_value("config", "segment.ms=60000")
    _done(qtbot, window, dialog.submit)
    assert host.asked == [("alter_topic", "orders", {"segment.ms": "60000"})]


def test_a_typed_command_that_deletes_records_asks_first(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    entry = window.context.read_order("empty-topic unseen")
    assert entry is not None
    entry.run()
    (dialog,) = window.findChildren(ConfirmDialog)
    dialog.submit()
    assert not window.gateway.under_way and not host.asked
    dialog.confirmation.setText("unseen")
    _done(qtbot, window, dialog.submit)
    assert host.asked == [("empty_topic", "unseen")]


def test_a_text_command_typed_into_the_palette_is_executed(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.open_palette()
    window.palette_panel.field.setText("delay 1 2 100")
    entry = window.palette_panel.model.entry(0)
    assert entry is not None and (entry.title, entry.kind) == (
        "Delay traffic between broker 1 and broker 2 by 100 ms",
        "lab.delay(1, 2, 100)",
    )
    _done(qtbot, window, entry.run)
    assert host.asked == [("delay", 1, 2, 100.0, 0.0, False)]


def test_a_broker_is_killed_from_the_faults_page(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    window.show_link(Link.place(FAULTS))
    assert window.context.content(FAULTS).empty.isVisible()
    click(window.stage.head.button_of("rules.inject"))
    click_in_menu("Kill a node…")
    _done(qtbot, window, _dialog(window).submit)
    assert host.asked == [("kill", 1)]
    assert window.selection.link == Link.place(FAULTS), "the next fault asks for its node again"


def test_the_faults_page_lists_each_fault_with_the_command_that_ends_it(
    qtbot: QtBot, window: MainWindow, host: NotingHost, cluster: samples.SampleCluster, model: ClusterModel
) -> None:
    cluster.kill(1)
    cluster.pause(2)
    cluster.jump_clock(3, 30)
    cluster.isolate(102)
    cluster.delay(3, CLIENTS, 50)
    window.apply(cluster.feed(model))
    window.apply(model.apply([], {lv.DiskFaultsKey(3): lv.DiskFaultsLevel(kinds=("full",))}, 0, cluster.now_ms))
    window.show_link(Link.place(FAULTS))
    page = window.context.content(FAULTS)
    assert not obstacles(page)
    assert window.stage.page.remark() == "6 active"
    for card in page.fault_cards:
        _done(qtbot, window, card.end.click)
    assert host.asked == [
        ("restart", 1),
        ("resume", 2),
        ("heal_disk", 3),
        ("jump_clock", 3, -30),
        ("heal", 102, None),
        ("heal", 3, "clients"),
    ]
    cluster.heal()
    window.apply(cluster.feed(model))
    window.apply(model.apply([], {lv.DiskFaultsKey(3): None}, 0, cluster.now_ms))
    window.refresh()
    assert [card.fault.ending.name for card in page.fault_cards] == ["restart", "resume", "jump_clock"]


def test_the_faults_page_does_not_solve_a_mystery(window: MainWindow, cluster: samples.SampleCluster, model: ClusterModel) -> None:
    cluster.delay(1, 2, 50)
    window.apply(cluster.feed(model))
    window.context.hide_diagnoses(True)
    window.show_link(Link.place(FAULTS))
    assert not window.context.content(FAULTS).fault_cards
    assert not window.stage.page.remark()
