"""A step's deed with Kafka's tools and in Python, where its file does not have them."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalab.engine.client import tool_lines
from kafkalab.engine.cluster.command import Call
from kafkalab.engine.cluster.commands import COMMANDS
from kafkalab.lessons.orders import CommandOrder, LessonOrder
from kafkalab.lessons.readings import Situation


def equivalents(orders: Sequence[LessonOrder], situation: Situation) -> tuple[str, str]:
    """The command lines and the Python code. Both are empty if an order is to a client, for which there are many ways."""
    try:
        calls = [(order.call(situation), order.text(situation)) for order in orders if isinstance(order, CommandOrder)]
    except ValueError:
        # An order needs a value that an earlier one has yet to bring about.
        return "", ""
    if any(call.name not in COMMANDS for call, _ in calls):
        return "", ""
    address = situation.now.snapshot.bootstrap_servers
    lines = []
    for call, text in calls:
        lines += [tool_lines.command_line(words, address) for words in _tools(call)] or [f"# KafkaLab's order: {text}"]
    return "\n".join(lines), "\n".join(call.python for call, _ in calls)


def _tools(call: Call) -> list[list[str]]:
    values = call.values
    match call.name:
        case "create_topic":
            return [tool_lines.create_topic(values["name"], values["partitions"], values["replication_factor"], values["config"] or {})]
        case "alter_topic" | "alter_brokers":
            return [tool_lines.alter_setting(values.get("name"), name, value) for name, value in values["config"].items()]
        case "delete_topic":
            return [tool_lines.delete_topic(values["name"])]
        case "add_partitions":
            return [tool_lines.add_partitions(values["topic"], values["total"])]
        case "delete_group":
            return [tool_lines.delete_group(values["group"])]
        case "elect_leaders":
            return [tool_lines.elect_leaders(values["topic"], values["partition"], unclean=values["unclean"])]
    return []
