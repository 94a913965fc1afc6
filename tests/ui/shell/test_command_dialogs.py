"""Tests for command dialogs: the commands they submit, the Python they show, and the errors they report."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QMainWindow
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.calls import COMMANDS, Call, call, party
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.features.faults.dialogs import LinkFaultDialog, NodeDialog
from kafkalab.ui.features.orders.dialog import AnyCommandDialog
from kafkalab.ui.features.topics.move_dialogs import ReassignDialog
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from tests.ui.window.fakes import NotingHost


@pytest.fixture
def context(qtbot: QtBot, model: ClusterModel, healthy: object, tmp_path: Path) -> Iterator[WindowContext]:
    """The context of a window without features."""
    window, gateway = QMainWindow(), CommandGateway(NotingHost())
    qtbot.addWidget(window)
    made = WindowContext(window, model, gateway, WindowSettings(QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat)))
    window.setCentralWidget(made.stage)
    yield made
    gateway.close()


def name_of(node_id: int) -> str:
    return f"{'controller' if node_id > 100 else 'broker'} {node_id}"


@pytest.mark.parametrize(
    ("made", "text", "python", "asked"),
    [
        (call("isolate", 2), "Isolate broker 2 from all other nodes", "lab.isolate(2)", ("isolate", 2, None)),
        (call("isolate", 2, "clients"), "Isolate broker 2 from clients", "lab.isolate(2, 'clients')", ("isolate", 2, "clients")),
        (call("cut", "clients", 1), "Cut the link from clients to broker 1", "lab.cut('clients', 1)", ("cut", "clients", 1)),
        (
            call("delay", 1, 2, 100, 20, one_way=True),
            "Delay traffic from broker 1 to broker 2 by 100 ms",
            "lab.delay(1, 2, 100, 20, one_way=True)",
            ("delay", 1, 2, 100, 20, True),
        ),
        (
            call("lose", 1, 101, 0.1, one_way=False),
            "Drop 10% of packets between broker 1 and controller 101",
            "lab.lose(1, 101, 0.1)",
            ("lose", 1, 101, 0.1, False),
        ),
        (
            call("slow", 1, 2, 9_000_000, one_way=False),
            "Limit bandwidth between broker 1 and broker 2 to 9000000 bytes/s",
            "lab.slow(1, 2, 9000000)",
            ("slow", 1, 2, 9_000_000, False),
        ),
        (call("heal"), "Heal all links", "lab.heal()", ("heal", None, None)),
        (call("heal", 2), "Heal all links to broker 2", "lab.heal(2)", ("heal", 2, None)),
        (call("heal", 2, 1), "Heal the link between broker 2 and broker 1", "lab.heal(2, 1)", ("heal", 2, 1)),
        (call("jump_clock", 1, -30), "Set the clock on broker 1 back by 30 s", "lab.jump_clock(1, -30)", ("jump_clock", 1, -30)),
        (call("elect_leaders"), "Elect preferred leaders", "lab.elect_leaders()", ("elect_leaders", None, None, False)),
        (
            call("elect_leaders", "orders", 0, unclean=True),
            "Run an unclean leader election for orders-0",
            "lab.elect_leaders('orders', 0, unclean=True)",
            ("elect_leaders", "orders", 0, True),
        ),
        (
            call("reassign", "orders", 0, (3, 1)),
            "Move orders-0 to 3, 1",
            "lab.reassign('orders', 0, [3, 1])",
            ("reassign", "orders", 0, (3, 1)),
        ),
        (
            call("reassign", "orders", 0, None),
            "Cancel the reassignment of orders-0",
            "lab.reassign('orders', 0, None)",
            ("reassign", "orders", 0, None),
        ),
    ],
)
def test_the_text_python_and_effect_of_a_call_agree(made: Call, text: str, python: str, asked: tuple[object, ...]) -> None:
    assert (made.text(name_of), made.python) == (text, python)
    host = NotingHost()
    made.execute(host)
    assert host.asked == [asked]


def test_the_displayed_python_is_valid_for_the_lab() -> None:
    host = NotingHost()
    for made in (
        call("isolate", 2),
        call("cut", 1, 2),
        call("delay", 1, 2, 5, 1, one_way=True),
        call("lose", 1, 2, 0.5),
        call("slow", 1, 2, 5),
        call("heal", 1, party(CLIENTS)),
        call("jump_clock", 1, 5),
        call("elect_leaders", "orders", 1),
        call("reassign", "orders", 1, [1]),
        call("break_disk", 1, kind="vanished"),
        call("create_topic", "orders", config={"retention.ms": "1"}),
    ):
        host.asked.clear()
        eval(made.python, {"lab": host})
        made.execute(host)
        assert host.asked[0] == host.asked[1]


@pytest.mark.integration
def test_isolate_offers_all_other_ends(context: WindowContext) -> None:
    dialog = LinkFaultDialog(context, "isolate", 2)
    assert (dialog.first.currentData(), dialog.second.currentText()) == (2, "all other nodes")
    assert dialog.python() == "lab.isolate(2)"
    dialog.second.setCurrentText("the other brokers")
    assert dialog.python() == "for node in [1, 3]: lab.isolate(2, node)"
    dialog.second.setCurrentText("clients")
    assert dialog.python() == "lab.isolate(2, 'clients')"
    # Clients cannot be isolated from each other, and a node cannot be isolated from itself.
    dialog.first.setCurrentText("clients")
    assert dialog.first.currentData() == CLIENTS and dialog.second.currentData() in context.cluster.nodes


def test_figures_have_defaults_and_limits(context: WindowContext) -> None:
    delay = LinkFaultDialog(context, "delay", 1, 2)
    lose = LinkFaultDialog(context, "lose", 1, 2)
    slow = LinkFaultDialog(context, "slow", 1, 2)
    assert delay.python() == "lab.delay(1, 2, 100)"
    delay.figures[0].setValue(-5)
    delay.figures[1].setValue(10)
    delay.one_way.setChecked(True)
    assert delay.python() == "lab.delay(1, 2, 1, 10, one_way=True)"
    assert lose.python() == "lab.lose(1, 2, 0.1)"
    lose.figures[0].setValue(400)
    assert lose.python() == "lab.lose(1, 2, 1)"
    assert slow.python() == "lab.slow(1, 2, 10000)"


@pytest.mark.integration
def test_a_dialog_stays_open_until_the_cluster_answers(context: WindowContext) -> None:
    dialog = LinkFaultDialog(context, "cut", 1, 2)
    dialog.submit()
    dialog.submit()
    assert [command.link for command in context.gateway.under_way] == [Link.between(1, 2)], "once, however often it is clicked"
    dialog.refused("There is no node 2")
    assert not dialog.is_running
    dialog.submit()
    assert dialog.is_running


def test_the_default_corrects_a_wrong_clock(context: WindowContext) -> None:
    context.cluster.nodes[1].clock_offset_s = 30.0
    dialog = NodeDialog(context, "jump_clock", context.cluster.brokers, 1)
    assert dialog.python() == "lab.jump_clock(1, -30)"
    dialog.seconds.setValue(0)
    assert dialog.fault() == "Enter a number other than 0." and not dialog.python()


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("", "Enter at least one broker id."),
        ("1, x", "x is not a broker id."),
        ("1, -2", "-2 is not a broker id."),
        ("1, 9", "There is no broker 9."),
        ("2 2", "A broker can host only one replica of a partition."),
        ("1, 2", "The partition already has this replica assignment."),
        ("2, 3", ""),
    ],
)
def test_replicas_are_checked_while_the_user_types(context: WindowContext, text: str, fault: str) -> None:
    partition = context.cluster.topics["orders"].partitions[0]
    partition.replica_ids = (1, 2)
    dialog = ReassignDialog(context, partition)
    dialog.replicas.setText(text)
    assert dialog.fault() == fault
    assert dialog.python() == ("" if fault else "lab.reassign('orders', 0, [2, 3])")


def test_a_command_without_a_dialog_of_its_own_asks_for_its_arguments(context: WindowContext) -> None:
    dialog = AnyCommandDialog(context, COMMANDS["alter_topic"], {"name": "orders"})
    assert dialog.form.labelForField(dialog.focusWidget()).text() == "Config"
    assert dialog.fault() == "The config is missing." and not dialog.python()
    dialog.set_value("config", "retention.ms=60000\ncleanup.policy=")
    assert dialog.read().values["config"] == {"retention.ms": "60000", "cleanup.policy": None}
    dialog.set_value("config", "retention.ms")
    assert "key=value" in dialog.fault()


def test_the_button_of_a_command_has_its_whole_title(context: WindowContext) -> None:
    dialog = AnyCommandDialog(context, COMMANDS["power_loss"], {"node_id": 2})
    assert dialog.submit_button.text() == COMMANDS["power_loss"].title


@pytest.mark.parametrize("name", COMMANDS)
@pytest.mark.integration
def test_every_command_can_be_asked_for_in_a_dialog(context: WindowContext, name: str) -> None:
    values = {"node_id": 2, "a": 1, "b": 2, "seconds": 5, "ms": 5, "probability": 0.5, "bytes_per_second": 9}
    values |= {"name": "orders", "topic": "orders", "partition": 1, "replicas": "2,1", "config": "retention.ms=1"}
    values |= {"total": 4, "before": "0=5", "plan": "orders-0=2,1", "group": "billing", "offsets": "orders-0=5"}
    values |= {"principal": "User:alice", "operation": "Read", "resource_type": "Topic"}
    values |= {"rule_id": 1, "request_id": 1, "error": "REQUEST_TIMED_OUT", "transactional_id": "invoice-tx"}
    values |= {"program": "connect-1", "connector": "in", "app": "billing.py", "offset": 5}
    dialog = AnyCommandDialog(context, COMMANDS[name], values)
    assert dialog.fault() == ""
    host = NotingHost()
    dialog.read().execute(host)
    assert host.asked[0][0] == name
