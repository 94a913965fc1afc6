"""Tests for Reset demo in the app."""

from contextlib import closing
from pathlib import Path

import pytest
from confluent_kafka import Producer
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QAbstractButton, QComboBox, QLineEdit, QMessageBox

from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.bridge.programs import ProgramSpec
from kafkalab.ui.features.flow.controls import Press
from kafkalab.ui.features.flow.replica_rows import FOLLOW, GRAB_PIN
from kafkalab.ui.features.traffic.additions import Additions
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Group, GroupPartition
from tests.support.window.pictures import flow_of
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

TOPIC = "demo-orders"


def count_controls(window: MainWindow) -> int:
    """Count the buttons, links and fields of the page, including the painted ones. Records and pins are data."""
    parts = (window.stage.head, flow_of(window))
    widgets = [widget for part in parts for kind in (QAbstractButton, QLineEdit, QComboBox) for widget in part.findChildren(kind)]
    targets = flow_of(window).topic_page.view.drawing.targets
    buttons = [target for target in targets if target.action and target.action.action not in (FOLLOW, GRAB_PIN)]
    return sum(widget.isVisible() for widget in widgets) + len(buttons)


def add_group(cluster: ClusterModel, group_id: str, *users: str) -> None:
    cluster.groups[group_id] = Group(group_id, partitions={TopicPartition(TOPIC, 0): GroupPartition(TOPIC, 0, committed=1)})
    for name in users:
        cluster.applications[name] = Application(name, groups=(group_id,))


def consumer(name: str, group_id: str, topic: str = TOPIC) -> ProgramSpec:
    return ProgramSpec(name, "consumer", topic, {"group.id": group_id})


def test_only_the_groups_that_added_clients_created_count_as_added() -> None:
    cluster = ClusterModel()
    add_group(cluster, "audit")
    additions = Additions()
    additions.note([consumer("consumer-1", "readers"), consumer("consumer-2", "audit"), consumer("other", "x", "mine")], cluster, TOPIC)
    assert additions == Additions({"consumer-1", "consumer-2"}, {"readers"})


@pytest.mark.parametrize(
    ("group_id", "users", "expected"),
    [
        ("readers", ["consumer-1"], []),
        ("readers", ["consumer-1", "billing.py"], ["readers"]),
        ("demo-billing", ["demo-billing", "consumer-1"], []),
        ("demo-billing", ["demo-billing", "billing.py"], ["demo-billing"]),
        ("audit", ["consumer-1"], ["audit"]),
        ("audit", [], ["audit"]),
    ],
)
def test_offsets_are_the_users_unless_only_our_clients_used_our_group(group_id: str, users: list[str], expected: list[str]) -> None:
    cluster = ClusterModel()
    add_group(cluster, group_id, *users)
    assert Additions({"consumer-1"}, {"readers"}).user_data(cluster, TOPIC).groups == expected


@pytest.mark.integration
@pytest.mark.timeout(300)
@pytest.mark.usefixtures("qtbot")
def test_the_reset_asks_only_about_the_users_records_and_removes_what_was_added(tmp_path: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("Default")
        window = user.session.window
        gateway = user.session.gateway
        cluster = user.session.cluster
        page = flow_of(window).topic_page
        yield lambda: len(cluster.groups) == 2 and window.stage.head.button_of("traffic.reset")
        yield lambda: sum(len(group.members) for group in page.view.placed.scene.groups) == 3
        assert count_controls(window) <= 30

        def answer(role: QMessageBox.ButtonRole) -> None:
            user.trigger("traffic.reset")
            box = user.dialog(QMessageBox)
            assert "checkout" in box.informativeText()
            next(button for button in box.buttons() if box.buttonRole(button) == role).click()

        def is_fresh(old_id: str) -> bool:
            topic = cluster.topics.get(TOPIC)
            return gateway.is_demo_topic(topic) and topic.topic_id != old_id and not gateway.under_way

        first_id = cluster.topics[TOPIC].topic_id
        first_color = cluster.topics[TOPIC].colour
        with closing(Producer({"bootstrap.servers": gateway.bootstrap_servers(), "client.id": "checkout"})) as producer:
            producer.produce(TOPIC, b"mine")
            assert producer.flush(60) == 0
        yield lambda: "checkout" in {each.application for each in cluster.ledger.writers(TOPIC)}
        answer(QMessageBox.ButtonRole.RejectRole)
        assert not gateway.under_way
        answer(QMessageBox.ButtonRole.DestructiveRole)
        yield lambda: is_fresh(first_id)

        second_id = cluster.topics[TOPIC].topic_id
        page.view.playground.press(Press("add-group"), QPoint())
        yield lambda: "readers" in cluster.groups and cluster.groups["readers"].members
        assert window.context.services.is_disposable_group(cluster.groups["readers"])
        assert not window.context.services.is_disposable_group(Group("audit"))
        user.trigger("traffic.reset")
        assert "reset_demo" in [command.name for command in gateway.under_way]
        yield lambda: is_fresh(second_id) and cluster.groups.keys() == {"demo-billing", "demo-analytics"}
        assert not window.context.services.programs.all
        assert cluster.topics[TOPIC].colour == first_color
        yield lambda: cluster.applications.keys() == {"checkout", "demo-shop", "demo-billing", "demo-analytics"}

        flow_of(window).show_topic("")
        yield lambda: window.stage.head.button_of("topic.create")

    config = {"offsets.topic.num.partitions": "1"}
    use_program(ClusterOptions(brokers=1, controllers=1, combined=True, port=0, identify_processes=False, config=config), tmp_path, script)
