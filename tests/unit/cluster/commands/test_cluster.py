"""Tests that each command is defined once and is available in every interface."""

import pytest

import kafkalab
from kafkalab.cluster.command import Call, NodeId, command, commands_of
from kafkalab.cluster.commands.cluster import COMMANDS, ForwardedCommands, call, parse_order
from kafkalab.lab.host_process import HOST_CALLS


class Added:
    """An example of the code needed to add a command."""

    @command("Warm up {node_id}", title="Warm up", tip="It reads its logs once.")
    def warm_up(self, node_id: NodeId, passes: int = 1, *, deep: bool = False) -> None:
        """Read a node's logs."""


def test_command_help_and_usage_derive_from_its_definition() -> None:
    added = commands_of(Added)["warm_up"]
    assert (added.usage, added.title) == ("warm-up NODE [PASSES] [deep]", "Warm up")
    asked = added.read(["2", "3", "deep"])
    assert asked.python == "lab.warm_up(2, 3, deep=True)"
    assert asked.text(lambda node_id: f"broker {node_id}") == "Warm up broker 2"
    assert dict(asked.values) == {"node_id": 2, "passes": 3, "deep": True}
    assert added.call(2).python == "lab.warm_up(2)", "what is left to its default is left out"


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_is_available_in_every_interface(name: str) -> None:
    assert callable(getattr(kafkalab.Lab, name))
    assert name in HOST_CALLS
    assert COMMANDS[name].marks.tip.endswith(".")


def test_a_forwarded_command_keeps_its_arguments() -> None:
    class Noting(ForwardedCommands):
        def execute(self, call: Call) -> object:
            return call

    made = Noting().delay(1, "clients", 5, one_way=True)
    assert isinstance(made, Call)  # type: ignore[unreachable]  # a real cluster returns nothing here
    assert made == call("delay", 1, "clients", 5, one_way=True)


@pytest.mark.parametrize(
    ("line", "python"),
    [
        ("create-topic orders 3 retention.ms=60000 cleanup.policy=compact", "{'retention.ms': '60000', 'cleanup.policy': 'compact'}"),
        ("alter-topic orders retention.ms=none", "lab.alter_topic('orders', {'retention.ms': None})"),
        ("fill-disk 2 free-bytes=1000", "lab.fill_disk(2, free_bytes=1000)"),
        ("break-disk 2 1 kind=vanished", "lab.break_disk(2, 1, kind='vanished')"),
        ("reassign orders 0 3,1", "lab.reassign('orders', 0, [3, 1])"),
        ("reassign orders 0 none", "lab.reassign('orders', 0, None)"),
        ("elect-leaders unclean", "lab.elect_leaders(unclean=True)"),
    ],
)
def test_text_commands_can_express_every_python_call(line: str, python: str) -> None:
    assert python in parse_order(line).python


@pytest.mark.parametrize("line", ["break-disk 2 kind=on-fire", "alter-topic orders", "reassign orders 0 one", "kill 1 2"])
def test_malformed_text_commands_show_their_usage(line: str) -> None:
    with pytest.raises(ValueError, match="Usage: "):
        parse_order(line)
