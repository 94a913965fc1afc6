"""Command dialogs: the commands they submit, the Python they show, and the errors they report."""

from __future__ import annotations

import pytest
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.calls import COMMANDS, Call, call, link_of, party
from kafkalab.ui.model.faults import CLIENTS
from kafkalab.ui.model.links import Link
from kafkalab.ui.shell.dialogs.any_command import AnyCommandDialog
from kafkalab.ui.shell.dialogs.command_dialogs import ALL_OTHERS, CommandDialog, JumpClockDialog, LinkFaultDialog, ReassignDialog
from tests.ui.window.fakes import NotingHost

PARTIES = [(101, "controller 101"), (1, "broker 1"), (2, "broker 2")]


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
            "Delay from broker 1 to broker 2 by 100 ms",
            "lab.delay(1, 2, 100, 20, one_way=True)",
            ("delay", 1, 2, 100, 20, True),
        ),
        (
            call("lose", 1, 101, 0.1, one_way=False),
            "Lose 10 % between broker 1 and controller 101",
            "lab.lose(1, 101, 0.1)",
            ("lose", 1, 101, 0.1, False),
        ),
        (
            call("slow", 1, 2, 9_000_000, one_way=False),
            "Slow between broker 1 and broker 2 down to 9000000 bytes/s",
            "lab.slow(1, 2, 9000000)",
            ("slow", 1, 2, 9_000_000, False),
        ),
        (call("heal"), "Heal all links", "lab.heal()", ("heal", None, None)),
        (call("heal", 2), "Heal the links of broker 2", "lab.heal(2)", ("heal", 2, None)),
        (call("heal", 2, 1), "Heal the link between broker 2 and broker 1", "lab.heal(2, 1)", ("heal", 2, 1)),
        (call("jump_clock", 1, -30), "Set the clock of broker 1 back by 30 s", "lab.jump_clock(1, -30)", ("jump_clock", 1, -30)),
        (call("elect_leaders"), "Elect preferred leaders", "lab.elect_leaders()", ("elect_leaders", None, None, False)),
        (
            call("elect_leaders", "orders", 0, unclean=True),
            "Elect any leader of orders-0",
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
            "Cancel the move of orders-0",
            "lab.reassign('orders', 0, None)",
            ("reassign", "orders", 0, None),
        ),
    ],
)
def test_the_text_python_and_effect_of_a_call_agree(made: Call, text: str, python: str, asked: tuple[object, ...]) -> None:
    assert (made.text(name_of), made.python) == (text, python)
    host = NotingHost()
    made.carry_out(host)
    assert host.asked == [asked]


def test_the_python_on_show_is_valid_for_the_lab() -> None:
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
        made.carry_out(host)
        assert host.asked[0] == host.asked[1]


def test_isolate_offers_all_other_ends(qtbot: QtBot) -> None:
    dialog = LinkFaultDialog(None, "isolate", PARTIES, 2)
    qtbot.addWidget(dialog)
    assert (dialog.a, dialog.b) == (2, ALL_OTHERS)
    assert dialog.python() == "lab.isolate(2)"
    dialog.set_values(b=CLIENTS)
    assert dialog.python() == "lab.isolate(2, 'clients')"
    # Clients are not isolated from one another, nor a node from itself.
    dialog.set_values(a=CLIENTS)
    assert dialog.a == CLIENTS and dialog.b in (101, 1, 2)


def test_figures_have_defaults_and_limits(qtbot: QtBot) -> None:
    delay = LinkFaultDialog(None, "delay", PARTIES, 1, 2)
    lose = LinkFaultDialog(None, "lose", PARTIES, 1, 2)
    slow = LinkFaultDialog(None, "slow", PARTIES, 1, 2)
    for dialog in (delay, lose, slow):
        qtbot.addWidget(dialog)
    assert delay.python() == "lab.delay(1, 2, 100)"
    delay.set_values(ms=-5, jitter=10, one_way=True)
    assert delay.python() == "lab.delay(1, 2, 1, 10, one_way=True)"
    assert lose.python() == "lab.lose(1, 2, 0.1)"
    lose.set_values(percent=400)
    assert lose.python() == "lab.lose(1, 2, 1)"
    assert slow.python() == "lab.slow(1, 2, 10000)"


def test_a_dialog_stays_open_until_the_cluster_answers(qtbot: QtBot) -> None:
    dialog = LinkFaultDialog(None, "cut", PARTIES, 1, 2)
    qtbot.addWidget(dialog)
    asked: list[Call] = []
    dialog.submitted.connect(asked.append)
    dialog.submit()
    dialog.submit()
    assert [link_of(one) for one in asked] == [Link.between(1, 2)], "once, however often it is clicked"
    dialog.refused("There is no node 2")
    dialog.submit()
    assert len(asked) == 2


def test_the_default_corrects_a_wrong_clock(qtbot: QtBot) -> None:
    dialog = JumpClockDialog(None, 1, "broker 1", 30.0)
    qtbot.addWidget(dialog)
    assert dialog.python() == "lab.jump_clock(1, -30)"
    dialog.set_seconds(0)
    assert dialog.fault() == "Enter a number other than 0." and not dialog.python()


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("", "Enter at least one broker id."),
        ("1, x", "x is not a broker id."),
        ("1, -2", "-2 is not a broker id."),
        ("1, 9", "There is no broker 9."),
        ("2 2", "A broker can hold only one replica."),
        ("1, 2", "The replicas are already there."),
        ("2, 3", ""),
    ],
)
def test_replicas_are_checked_while_the_user_types(qtbot: QtBot, text: str, fault: str) -> None:
    dialog: CommandDialog = ReassignDialog(None, "orders", 0, (1, 2), {1, 2, 3})
    qtbot.addWidget(dialog)
    assert isinstance(dialog, ReassignDialog)
    dialog.set_replicas(text)
    assert dialog.fault() == fault
    assert dialog.python() == ("" if fault else "lab.reassign('orders', 0, [2, 3])")


def test_a_command_without_a_dialog_of_its_own_asks_for_its_arguments(qtbot: QtBot) -> None:
    dialog = AnyCommandDialog(None, COMMANDS["alter_topic"], PARTIES, {"name": "orders"})
    qtbot.addWidget(dialog)
    assert dialog.form.labelForField(dialog.focusWidget()).text() == "Config"
    assert dialog.fault() == "The config is missing." and not dialog.python()
    dialog.set_value("config", "retention.ms=60000\ncleanup.policy=")
    assert dialog.asked().values["config"] == {"retention.ms": "60000", "cleanup.policy": None}
    dialog.set_value("config", "retention.ms")
    assert "key=value" in dialog.fault()


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_can_be_asked_for_in_a_dialog(qtbot: QtBot, name: str) -> None:
    values = {"node_id": 2, "a": 1, "b": 2, "seconds": 5, "ms": 5, "probability": 0.5, "bytes_per_second": 9}
    values |= {"name": "orders", "topic": "orders", "partition": 1, "replicas": "2,1", "config": "retention.ms=1"}
    values |= {"total": 4, "before": "0=5", "plan": "orders-0=2,1", "group": "billing", "offsets": "orders-0=5"}
    values |= {"principal": "User:alice", "operation": "Read", "resource_type": "Topic"}
    dialog = AnyCommandDialog(None, COMMANDS[name], PARTIES, values)
    qtbot.addWidget(dialog)
    assert dialog.fault() == ""
    host = NotingHost()
    dialog.asked().carry_out(host)
    assert host.asked[0][0] == name
