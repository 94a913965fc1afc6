"""Generates Kafka CLI commands and Python code that perform the same action as a lesson step. The generated code is shown only if the
lesson file does not provide its own examples.
"""

from collections.abc import Sequence
from typing import Final

from kafkalab.client import tool_lines
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.common.texts import one_line
from kafkalab.learn.lessons.client_code import ClientCode, client_code
from kafkalab.learn.lessons.java_orders import FILE_ORDERS
from kafkalab.learn.lessons.orders import CommandOrder, LessonOrder
from kafkalab.learn.lessons.readings import Situation
from kafkalab.learn.lessons.schema_orders import SCHEMA_ORDERS

ORDER_COMMENT: Final = "# KafkaLab command: "


def equivalents(orders: Sequence[LessonOrder], situation: Situation) -> tuple[str, str]:
    """Return the equivalent POSIX shell commands and Python code. If a lesson command has no direct CLI equivalent, its original text is
    included.
    """
    tools, python = [], []
    try:
        for order in orders:
            if not isinstance(order, CommandOrder):
                continue
            call, comment = order.call(situation), ORDER_COMMENT + one_line(order.text(situation))
            if call.name in COMMANDS:
                tools += [tool_lines.posix_line(words, situation.now.snapshot.bootstrap_servers) for words in _tools(call)] or [comment]
                python.append(call.python)
            else:
                code = ClientCode() if call.name in (*FILE_ORDERS, *SCHEMA_ORDERS) else client_code(call, situation.now)
                # Show the lesson's own command as well as the CLI equivalent. Some steps check the state of a built-in client, so they
                # cannot be completed with the CLI tool.
                tools += [code.tools] if call.name == "write" and code.tools else [comment, code.tools]
                python.append(code.python or comment)
    except ValueError:
        # The code cannot be generated yet, because one command depends on the result of an earlier command that has not run.
        return "", ""
    return "\n".join(filter(None, tools)), "\n".join(python)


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
